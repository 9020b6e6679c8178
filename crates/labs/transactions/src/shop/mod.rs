//! A food-delivery shop: what the labs of atomic commit share.
//!
//! An order takes a dish from the InventoryService and a rider from the DeliveryService, both or neither. A parameter
//! adds payment, loyalty points and a receipt. Each lab has its own protocol by which the services agree. They share
//! the stock ([`Table`]), the clients ([`Customers`]) and the parameters ([`Shop`]), so that the protocols can be
//! compared.

mod blocked;
mod common_rules;
mod customers;
mod menu;
pub(crate) mod metrics;
mod order_protocol;
pub(crate) mod outcomes;
pub(crate) mod params;
pub(crate) mod play;
pub(crate) mod remedies;
mod resources;
mod stock;
#[cfg(feature = "view")]
pub(crate) mod view;

pub(crate) use blocked::blocked;
pub(crate) use common_rules::{common_rules, common_state};
pub use customers::{CustomerFact, Customers, OrderRequest, PendingOrder};
pub use menu::PlaceOrder;
pub use order_protocol::{OrderProtocol, served};
pub use params::Shop;
pub use stock::{Row, Shortage, Table};

use crate::cluster::Node;
use lab_kit::check::{BudgetName, FaultParam};

/// The parameters of the shop and its network that belong to a lab's [scenario](lab_kit::guide::Scenario).
pub(crate) const SCENARIO_PARAMS: &str = "services dishes stock riders at-once order-every patience \
                                         back-after refusals delay jitter loss copies disk repair";

/// The shop that a search can finish, under any protocol.
pub(crate) const SMALL: lab_kit::check::Small = lab_kit::check::Small {
    parts: "two participants, one dish and one order at a time",
    preset: Some("one-order"),
    params: &[("services", 2), ("repair", 0)],
    budgets: &[],
    measure: "order-every",
};

/// The size and the faults of a shop.
pub(crate) const COVERAGE: lab_kit::check::Coverage = lab_kit::check::Coverage {
    size: &["services", "dishes", "at-once"],
    budgets: &[
        BudgetName::work("orders", "order"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("partitions", "partition").with_key("cuts"),
    ],
    fault_params: &[
        FaultParam { param: "loss", budget: "lost messages" },
        FaultParam { param: "copies", budget: "duplicated messages" },
    ],
    ..lab_kit::check::Coverage::NONE
};

/// An order's number. Orders are numbered as they are placed, from 1.
pub type Number = u16;

/// What a customer orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Order {
    /// Its number.
    pub number: Number,
    /// Which dish.
    pub dish: u8,
}

/// How an order ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// Every service does its part.
    Commit,
    /// No service does its part.
    Abort,
}

/// The node that runs the orders.
pub const COORDINATOR: Node = 0;

/// A service that takes part in orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Service {
    /// Has dishes.
    Inventory,
    /// Has riders.
    Delivery,
    /// Has the customers' money.
    Payment,
    /// Has their points.
    Loyalty,
    /// Writes receipts.
    Receipt,
}

impl Service {
    /// All of them, in the order of their nodes, which begin at 1.
    pub const ALL: [Service; 5] = [
        Service::Inventory,
        Service::Delivery,
        Service::Payment,
        Service::Loyalty,
        Service::Receipt,
    ];

    /// The service of a node.
    ///
    /// # Panics
    /// When the node is no service.
    pub fn of(node: Node) -> Service {
        Service::ALL[usize::from(node) - 1]
    }

    /// Its node.
    pub const fn node(self) -> Node {
        self as Node + 1
    }

    /// Its name.
    pub const fn name(self) -> &'static str {
        match self {
            Service::Inventory => "InventoryService",
            Service::Delivery => "DeliveryService",
            Service::Payment => "PaymentService",
            Service::Loyalty => "LoyaltyService",
            Service::Receipt => "ReceiptService",
        }
    }

    /// What one of its units is: "dish".
    pub const fn unit(self) -> &'static str {
        match self {
            Service::Inventory => "dish",
            Service::Delivery => "rider",
            Service::Payment => "account",
            Service::Loyalty => "card",
            Service::Receipt => "receipt book",
        }
    }
}

/// The dishes on the menu.
pub const DISHES: [&str; 4] = ["ramen", "tacos", "pizza", "curry"];

impl Outcome {
    /// What is decided: "commit".
    pub const fn word(self) -> &'static str {
        match self {
            Outcome::Commit => "commit",
            Outcome::Abort => "abort",
        }
    }

    /// What was done: "committed".
    pub const fn done(self) -> &'static str {
        match self {
            Outcome::Commit => "committed",
            Outcome::Abort => "aborted",
        }
    }
}
