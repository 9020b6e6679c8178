//! The cases that ship. Links name them by key and version.

pub struct Shipped {
    pub key: &'static str,
    /// A fix that changes its runs raises it. `fingerprints.txt` has one run for each version.
    pub version: u32,
    pub text: &'static str,
    /// Two designs that solve its third act.
    pub solutions: [&'static str; 2],
}

macro_rules! shipped {
    ($key:literal, version $version:literal) => {
        Shipped {
            key: $key,
            version: $version,
            text: include_str!(concat!("../cases/", $key, ".toml")),
            solutions: [
                include_str!(concat!("../cases/solutions/", $key, "-a.toml")),
                include_str!(concat!("../cases/solutions/", $key, "-b.toml")),
            ],
        }
    };
}

/// From the easiest on.
pub static CASES: [Shipped; 8] = [
    shipped!("square-2017", version 1),
    shipped!("slack-2022", version 1),
    shipped!("stack-exchange-2016", version 1),
    shipped!("twilio-2013", version 1),
    shipped!("circleci-2015", version 1),
    shipped!("dynamodb-2015", version 1),
    shipped!("canva-2024", version 1),
    shipped!("slack-2021", version 1),
];
