//! Databases, caches, brokers and object stores.

use super::{look_up, words};
use design::Kind;
use design::Product::{Dynamodb, Kafka, Memcached, Mongodb, Mysql, Postgres, Rabbitmq, Redis, Sqs};

#[derive(Clone, Copy, PartialEq)]
pub struct Product {
    pub kind: Kind,
    /// The name of its component.
    pub name: &'static str,
    /// Its default port, which tracers may leave out, or 0.
    pub port: u16,
    /// The same product in a design file, if a file can name it.
    pub in_design: Option<design::Product>,
}

const fn product(kind: Kind, name: &'static str, port: u16) -> Product {
    Product { kind, name, port, in_design: None }
}

/// A product whose kind and behaviour the design file defines.
const fn known(product: design::Product, name: &'static str, port: u16) -> Product {
    Product { kind: product.kind(), name, port, in_design: Some(product) }
}

pub const DATABASE: Product = product(Kind::Store, "db", 0);
pub const BROKER: Product = product(Kind::Queue, "queue", 0);
pub const S3: Product = product(Kind::Blobs, "s3", 0);
pub const GCS: Product = product(Kind::Blobs, "gcs", 0);
pub const AZURE_BLOBS: Product = product(Kind::Blobs, "azure-blobs", 0);

/// Each with the words for it in `db.system.name`, in `messaging.system`, and in the names of spans.
const PRODUCTS: &[(Product, &str)] = &[
    (known(Redis, "redis", 6379), "redis"),
    (product(Kind::Cache, "valkey", 6379), "valkey"),
    (known(Memcached, "memcached", 11211), "memcached memcache mmc"),
    (product(Kind::Cache, "cache", 0), "hazelcast geode"),
    (known(Postgres, "postgres", 5432), "postgresql postgres pg"),
    (known(Mysql, "mysql", 3306), "mysql mariadb"),
    (known(Mongodb, "mongo", 27017), "mongodb mongo mongoose"),
    (product(Kind::Store, "cassandra", 9042), "cassandra"),
    (known(Dynamodb, "dynamodb", 443), "dynamodb"),
    (product(Kind::Store, "cosmosdb", 443), "cosmosdb"),
    (product(Kind::Store, "cockroachdb", 26257), "cockroachdb"),
    (product(Kind::Store, "clickhouse", 0), "clickhouse"),
    (product(Kind::Store, "search-index", 9200), "elasticsearch opensearch"),
    (DATABASE, "sql mssql sqlite jdbc db database"),
    (known(Kafka, "kafka", 0), "kafka"),
    (known(Rabbitmq, "rabbitmq", 0), "rabbitmq amqp"),
    (product(Kind::Queue, "activemq", 0), "activemq"),
    (product(Kind::Queue, "rocketmq", 0), "rocketmq"),
    (product(Kind::Queue, "pulsar", 0), "pulsar"),
    (known(Sqs, "sqs", 0), "sqs amazonsqs"),
    (product(Kind::Queue, "sns", 0), "sns simplenotificationservice"),
    (product(Kind::Queue, "pubsub", 0), "pubsub"),
    (product(Kind::Queue, "servicebus", 0), "servicebus"),
    (product(Kind::Queue, "eventhubs", 0), "eventhubs"),
];

/// The product that one of the first words of a text names.
pub fn named_in(text: &str) -> Option<Product> {
    words(text).take(8).filter_map(|word| look_up(PRODUCTS, word)).min_by_key(|it| *it == DATABASE)
}

/// Whether a broker is a partitioned log, whose consumers read in order. In any other, a free worker takes the next job.
pub fn is_log(name: &str) -> bool {
    ["kafka", "eventhubs", "pulsar", "rocketmq"].contains(&name)
}

/// The product of a component, if the component is used as that product's kind.
pub fn in_design(name: &str, kind: Kind) -> Option<design::Product> {
    PRODUCTS.iter().find(|(product, _)| (product.name, product.kind) == (name, kind))?.0.in_design
}
