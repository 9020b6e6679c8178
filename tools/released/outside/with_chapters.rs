//! A program that depends on four chapters without their default features, and not on `labs`.

pub use labs_network::websocket;
pub use labs_sharding::id_schemes;
pub use labs_traffic::{load_balancing, whole_system};
pub use labs_transactions::{commit_race, saga, textbook_two_phase_commit, three_phase_commit};

const _: () = assert!(labs_network::LABS.len() >= 4 && labs_traffic::LABS.len() >= 6);
