//! The parameters for the shop's size and workload.

use super::{DISHES, Number, Row, Service};
use crate::cluster::{Node, params::GROUND};
use kernel::{Delay, Param, Range, Span};

/// The shop's size and workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Shop {
    /// Services that take part, from 2 to 5.
    pub services: u8,
    /// Dishes on the menu, from 1 to 4.
    pub dishes: u8,
    /// Units of each dish.
    pub stock: u8,
    /// Riders.
    pub riders: u8,
    /// Orders that customers have open at once, at most.
    pub at_once: u8,
    /// The mean time between two orders, in milliseconds; zero if the user places them.
    pub pace_ms: u16,
    /// How long a customer waits for an answer before asking again, in milliseconds.
    pub patience_ms: u16,
    /// After how long a rider is back and a dish is cooked again, in milliseconds; zero for never.
    pub back_ms: u16,
    /// Of a thousand orders, how many a service refuses for reasons of its own.
    pub refusal: u16,
}

kernel::params! {
    /// The values of the parameters, by their keys.
    struct Values {
        /// How many services take part in an order: inventory and delivery, then also payment,
        /// loyalty and receipt.
        minor services: u8 = 2, Range::Linear(2, 5), "participants";
        /// How many dishes are on the menu.
        minor dishes: u8 = 2, Range::Linear(1, DISHES.len() as i64), "dishes";
        /// How many portions of each dish the InventoryService has.
        minor stock: u8 = 20, Range::Linear(0, 100), "stock per dish";
        /// How many riders the DeliveryService has.
        major riders: u8 = 3, Range::Linear(0, 8), "riders";
        /// How many orders may be open at the same time.
        minor at_once: u8 = 2, Range::Linear(1, 4), "orders at once";
        /// The mean time between two orders. With zero, you place them yourself.
        major order_every: u16 = 600, Range::Linear(0, 5_000), "an order every", "ms",
            zero: "orders only by hand";
        /// How long a customer waits for a response before it retries. With zero, a customer never
        /// retries.
        minor patience: u16 = 1_500, Range::Linear(0, 10_000), "customer retries after", "ms",
            zero: "customers never retry";
        /// How long it takes until a rider is back and a dish is cooked again. With zero, that
        /// never happens.
        minor back_after: u16 = 1_200, Range::Linear(0, 10_000), "rider back after", "ms",
            zero: "riders do not come back";
        /// How many of a thousand orders a participant refuses for a reason of its own. A dish is
        /// burnt, for example, or a card is declined.
        minor refusals: u16 = 30, Range::Linear(0, 1_000), "orders refused", "‰";
    }
}

/// The parameters of [`Shop`], in the order of [`Shop::read`].
pub const SHOP: [Param; 9] = *Values::PARAMS.first_chunk().unwrap();

/// A lab's own parameters, then those of the shop, then those of the environment.
pub const fn after<const OWN: usize, const ALL: usize>(own: [Param; OWN]) -> [Param; ALL] {
    assert!(ALL == OWN + SHOP.len() + GROUND.len(), "all parameters are as many as there are");
    let mut params = [SHOP[0]; ALL];
    let mut at = 0;
    while at < ALL {
        params[at] = if at < OWN {
            own[at]
        } else if at < OWN + SHOP.len() {
            SHOP[at - OWN]
        } else {
            GROUND[at - OWN - SHOP.len()]
        };
        at += 1;
    }
    params
}

impl Shop {
    /// From the values of `SHOP`, in its order.
    ///
    /// # Panics
    /// If the number of values differs from the number of parameters.
    pub fn read(values: &[i64]) -> Shop {
        assert_eq!(values.len(), SHOP.len(), "as many values as parameters");
        let param = Values::read(values);
        Shop {
            services: param.services,
            dishes: param.dishes,
            stock: param.stock,
            riders: param.riders,
            at_once: param.at_once,
            pace_ms: param.order_every,
            patience_ms: param.patience,
            back_ms: param.back_after,
            refusal: param.refusals,
        }
    }

    /// The node at which customers order: after the coordinator and the services.
    pub fn customers(&self) -> Node {
        self.services + 1
    }

    /// How many nodes there are in all.
    pub fn nodes(&self) -> u8 {
        self.services + 2
    }

    /// The nodes of the services.
    pub fn services(&self) -> std::ops::RangeInclusive<Node> {
        1..=self.services
    }

    /// A node's name.
    pub fn name(&self, node: Node) -> &'static str {
        match node {
            super::COORDINATOR => "Coordinator",
            node if node == self.customers() => "Customers",
            node => Service::of(node).name(),
        }
    }

    /// Rows of a service's table.
    pub fn rows(&self, service: Service) -> u8 {
        match service {
            Service::Inventory => self.dishes,
            Service::Delivery => self.riders,
            _ => self.at_once,
        }
    }

    /// Units in each row of a service's table.
    pub fn units(&self, service: Service) -> i8 {
        match service {
            Service::Inventory => i8::try_from(self.stock).unwrap_or(i8::MAX),
            Service::Delivery => 1,
            _ => i8::MAX,
        }
    }

    /// Whether a service's units run out: money, points and paper do not.
    pub fn is_counted(&self, service: Service) -> bool {
        matches!(service, Service::Inventory | Service::Delivery)
    }

    /// The row of the customer who placed an order.
    pub fn account(&self, number: Number) -> Row {
        (number % Number::from(self.at_once.max(1))) as Row
    }

    /// The time between two orders.
    pub fn pace(&self) -> Delay {
        let mean = Span::millis(u64::from(self.pace_ms));
        Delay::Exponential { mean, most: Span::millis(10 * u64::from(self.pace_ms)) }
    }

    /// How long a customer waits before asking again.
    pub fn patience(&self) -> Delay {
        Delay::Exactly(Span::millis(u64::from(self.patience_ms)))
    }

    /// How long it takes until a taken unit is available again.
    pub fn release_delay(&self) -> Delay {
        let half = u64::from(self.back_ms) / 2;
        Delay::Between(Span::millis(half), Span::millis(u64::from(self.back_ms) + half))
    }

    /// A row's name: "ramen", "rider 2", "account 1".
    pub fn row_name(&self, service: Service, row: Row) -> String {
        match service {
            Service::Inventory => DISHES[usize::from(row)].to_owned(),
            service => format!("{} {}", service.unit(), row + 1),
        }
    }
}
