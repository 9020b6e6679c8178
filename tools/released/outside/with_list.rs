//! A program that depends on `labs` without its default features.

pub use labs::snowflake::id::Generator;
pub use labs::{failover, load_balancing, merkle, saga, websocket};

const _: () = assert!(labs::LABS.len() >= 39);

pub fn search(order: &labs::search::Order) -> Result<labs::search::Job, String> {
    labs::search::Job::begin(order, None)
}
