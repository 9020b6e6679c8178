//! The chapter *Sharding and ids*.

pub mod blog;
pub mod hash_ring;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub mod id_schemes;
pub mod snowflake;

lab_kit::chapter! {
    title: "Sharding and ids",
    afterwards: "how keys are spread over servers, and how ids stay unique without one counter",
    labs: [
        hash_ring::HashRing => "histogram sharding partitioning virtual nodes ketama dynamo rendezvous jump maglev modulo replicas zones hash ring rebalancing",
        snowflake::Snowflake => "unique id generator bits tick clock skew ntp twitter timestamp worker id sequence number",
        #[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
        id_schemes::IdSchemes => "uuid uuidv4 uuidv7 guid ulid auto-increment snowflake collision primary key",
        blog::Blog => "sharding database news feed fan-out on read on write paging offset pagination cursor pagination shard key scatter-gather resharding",
    ],
}
