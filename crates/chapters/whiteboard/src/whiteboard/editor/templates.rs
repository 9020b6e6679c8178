//! Ordinary systems to start a design from. The first sentence of each `about` says what it shows.

macro_rules! system {
    ($name:literal) => {
        include_str!(concat!("../../../designs/systems/", $name, ".toml"))
    };
}

/// The texts of the designs under *New*.
pub const TEMPLATES: [&str; 5] =
    [system!("rails"), system!("outbox"), system!("saga"), system!("webhooks"), system!("zones")];
