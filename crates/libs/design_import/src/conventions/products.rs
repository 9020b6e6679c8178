//! Databases, caches and brokers.

use super::{look_up, words};
use design::Kind;

#[derive(Clone, Copy, PartialEq)]
pub struct Product {
    pub kind: Kind,
    /// The name of its part.
    pub name: &'static str,
    /// Its default port, which tracers may leave out, or 0.
    pub port: u16,
}

const fn product(kind: Kind, name: &'static str, port: u16) -> Product {
    Product { kind, name, port }
}

pub const DATABASE: Product = product(Kind::Store, "db", 0);
pub const BROKER: Product = product(Kind::Queue, "queue", 0);

/// Each with the words for it in `db.system.name`, in `messaging.system`, and in the names of spans.
const PRODUCTS: &[(Product, &str)] = &[
    (product(Kind::Cache, "redis", 6379), "redis"),
    (product(Kind::Cache, "valkey", 6379), "valkey"),
    (product(Kind::Cache, "memcached", 11211), "memcached memcache mmc"),
    (product(Kind::Cache, "cache", 0), "hazelcast geode"),
    (product(Kind::Store, "postgres", 5432), "postgresql postgres pg"),
    (product(Kind::Store, "mysql", 3306), "mysql mariadb"),
    (product(Kind::Store, "mongo", 27017), "mongodb mongo mongoose"),
    (product(Kind::Store, "cassandra", 9042), "cassandra"),
    (product(Kind::Store, "dynamodb", 443), "dynamodb"),
    (product(Kind::Store, "cosmosdb", 443), "cosmosdb"),
    (product(Kind::Store, "cockroachdb", 26257), "cockroachdb"),
    (product(Kind::Store, "clickhouse", 0), "clickhouse"),
    (product(Kind::Store, "search-index", 9200), "elasticsearch opensearch"),
    (DATABASE, "sql mssql sqlite jdbc db database"),
    (product(Kind::Queue, "kafka", 0), "kafka"),
    (product(Kind::Queue, "rabbitmq", 0), "rabbitmq amqp"),
    (product(Kind::Queue, "activemq", 0), "activemq"),
    (product(Kind::Queue, "rocketmq", 0), "rocketmq"),
    (product(Kind::Queue, "pulsar", 0), "pulsar"),
    (product(Kind::Queue, "sqs", 0), "sqs amazonsqs"),
    (product(Kind::Queue, "sns", 0), "sns"),
    (product(Kind::Queue, "pubsub", 0), "pubsub"),
    (product(Kind::Queue, "servicebus", 0), "servicebus"),
    (product(Kind::Queue, "eventhubs", 0), "eventhubs"),
];

/// The product that one of the first words of a text names.
pub fn named_in(text: &str) -> Option<Product> {
    words(text).take(8).filter_map(|word| look_up(PRODUCTS, word)).min_by_key(|it| *it == DATABASE)
}
