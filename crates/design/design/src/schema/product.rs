//! Products that a file may name in place of a kind. A name chooses behaviour, and promises no speed.

use super::part::SECOND;
use super::{Kind, Part, Setting};

kernel::choices! {
    /// A product, with its word in the file.
    pub enum Product {
        Postgres = "postgres",
        Mysql = "mysql",
        Mongodb = "mongodb",
        Dynamodb = "dynamodb",
        Redis = "redis",
        Memcached = "memcached",
        Kafka = "kafka",
        Sqs = "sqs",
        Rabbitmq = "rabbitmq",
        S3 = "s3",
        Nginx = "nginx",
    }
}

impl Product {
    const fn row(self) -> (&'static str, Kind) {
        match self {
            Product::Postgres => ("Postgres", Kind::Store),
            Product::Mysql => ("MySQL", Kind::Store),
            Product::Mongodb => ("MongoDB", Kind::Store),
            Product::Dynamodb => ("DynamoDB", Kind::Store),
            Product::Redis => ("Redis", Kind::Cache),
            Product::Memcached => ("Memcached", Kind::Cache),
            Product::Kafka => ("Kafka", Kind::Queue),
            Product::Sqs => ("SQS", Kind::Queue),
            Product::Rabbitmq => ("RabbitMQ", Kind::Queue),
            Product::S3 => ("S3", Kind::Blobs),
            Product::Nginx => ("nginx", Kind::LoadBalancer),
        }
    }

    /// Its name as its makers spell it.
    pub fn label(self) -> &'static str {
        self.row().0
    }

    pub const fn kind(self) -> Kind {
        self.row().1
    }

    /// A component with its defaults.
    pub fn part(self, name: &str) -> Part {
        let mut part = Part::new(name, self.kind());
        part.product = Some(self);
        let settings: &[(Setting, u64)] = match self {
            Product::Dynamodb => &[(Setting::Managed, 1)],
            Product::Sqs => &[
                (Setting::Managed, 1),
                (Setting::Ordered, 0),
                (Setting::VisibilityTimeout, 30 * SECOND),
            ],
            Product::Rabbitmq => &[(Setting::Ordered, 0)],
            Product::Nginx => {
                &[(Setting::Timeout, 60 * SECOND), (Setting::FailTimeout, 10 * SECOND)]
            }
            _ => &[],
        };
        settings.iter().for_each(|(setting, value)| part.set(*setting, *value));
        part
    }
}
