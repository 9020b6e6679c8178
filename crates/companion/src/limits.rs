//! The bounds on connections and requests, each a flag and an environment variable.

use std::time::Duration;

use clap::Args;
use clap::builder::RangedU64ValueParser;

/// hyper's own lower bound on the buffer that holds a request's head, in bytes.
const HEAD_BYTES_FLOOR: u64 = 8 * 1024;

/// The bounds on every connection and request. The defaults suit a small public server.
#[derive(Debug, Clone, Args)]
#[command(next_help_heading = "Limits")]
pub struct Limits {
    /// Maximum number of open connections, of the site and of the edge each. At this limit a new
    /// client takes the place of an idle connection, or of a request for a page that has been
    /// hanging for a second. If there is none, it waits.
    #[arg(
        long,
        env = "FAULTLINE_CONNECTIONS_MAX",
        value_name = "COUNT",
        default_value = "1024",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub connections_max: usize,

    /// Time within which the first line and the headers of a request must arrive. It begins with
    /// the connection, or with the end of the previous request, so it also closes idle connections.
    #[arg(
        long,
        env = "FAULTLINE_HEADER_TIMEOUT",
        value_name = "TIME",
        default_value = "15s",
        value_parser = time
    )]
    pub header_timeout: Duration,

    /// Time within which an answer must begin. After it, the client gets 503.
    #[arg(
        long,
        env = "FAULTLINE_REQUEST_TIMEOUT",
        value_name = "TIME",
        default_value = "10s",
        value_parser = time
    )]
    pub request_timeout: Duration,

    /// Time after which a client that reads nothing of its answer is disconnected.
    #[arg(
        long,
        env = "FAULTLINE_WRITE_TIMEOUT",
        value_name = "TIME",
        default_value = "30s",
        value_parser = time
    )]
    pub write_timeout: Duration,

    /// Age after which a connection accepts no new request. A running answer then has
    /// --drain-timeout to finish. The edge instead closes the connection after a complete answer.
    #[arg(
        long,
        env = "FAULTLINE_CONNECTION_LIFETIME",
        value_name = "TIME",
        default_value = "10m",
        value_parser = time
    )]
    pub connection_lifetime: Duration,

    /// Time that running answers have to finish when the server stops, or when a connection reaches
    /// --connection-lifetime.
    #[arg(
        long,
        env = "FAULTLINE_DRAIN_TIMEOUT",
        value_name = "TIME",
        default_value = "10s",
        value_parser = time
    )]
    pub drain_timeout: Duration,

    /// Maximum size of a request's first line and headers together. A larger request gets 431.
    #[arg(
        long,
        env = "FAULTLINE_HEAD_BYTES_MAX",
        value_name = "BYTES",
        default_value = "16384",
        value_parser = RangedU64ValueParser::<usize>::new().range(HEAD_BYTES_FLOOR..=1024 * 1024)
    )]
    pub head_bytes_max: usize,

    /// Maximum size of a request's body. A larger request gets 413.
    #[arg(
        long,
        env = "FAULTLINE_BODY_BYTES_MAX",
        value_name = "BYTES",
        default_value = "65536",
        value_parser = RangedU64ValueParser::<usize>::new().range(0..=1024 * 1024 * 1024)
    )]
    pub body_bytes_max: usize,

    /// Maximum number of requests that wait at `/slow`. Others get 503.
    #[arg(
        long,
        env = "FAULTLINE_SLOW_WAITS_MAX",
        value_name = "COUNT",
        default_value = "256",
        value_parser = RangedU64ValueParser::<usize>::new().range(1..=1_000_000)
    )]
    pub slow_waits_max: usize,
}

/// The longest time that a flag takes. A longer timer would never fire in practice.
const TIME_MAX: Duration = Duration::from_secs(7 * 24 * 60 * 60);

/// Reads a time with its unit, such as `10s`, `500ms` or `2m`.
pub fn time(text: &str) -> Result<Duration, String> {
    let time = humantime::parse_duration(text)
        .map_err(|_| "write a number and a unit, such as 500ms, 10s or 2m")?;
    if time.is_zero() || time > TIME_MAX {
        return Err("must be above zero and at most 7days".to_owned());
    }
    Ok(time)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_is_a_number_with_a_unit() {
        assert_eq!(time("500ms"), Ok(Duration::from_millis(500)));
        assert_eq!(time("2m"), Ok(Duration::from_secs(120)));
    }

    #[test]
    fn a_time_without_unit_or_bound_is_refused_with_the_reason() {
        assert!(time("10").unwrap_err().contains("10s"));
        assert!(time("soon").unwrap_err().contains("10s"));
        assert!(time("0s").unwrap_err().contains("above zero"));
        assert!(time("8days").unwrap_err().contains("at most 7days"));
    }
}
