//! The options of `serve` for several origins.

use std::sync::Arc;
use std::time::Duration;

use axum::http::uri::PathAndQuery;
use balance::Policy;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::error::ErrorKind;
use clap::{Arg, ArgAction, ArgMatches, Args, Error, FromArgMatches, value_parser};

use crate::edge::Address;
use crate::edge::pool::Pool;
use crate::limits::time;

/// Each origin is checked over a connection of its own, and a request may try them all.
const ORIGINS_MAX: usize = 256;

/// How requests are shared among several origins.
#[derive(Debug, Args)]
#[command(next_help_heading = "Edge with several origins")]
pub struct Balancing {
    /// How the edge chooses the origin of a request.
    #[arg(
        long,
        env = "FAULTLINE_BALANCE",
        value_name = "POLICY",
        default_value = "round-robin",
        value_parser = policy()
    )]
    balance: Policy,

    /// One weight for each --origin, such as 5,1,1, for the policies weighted and weighted-least.
    #[arg(
        long,
        env = "FAULTLINE_WEIGHTS",
        value_name = "NUMBERS",
        value_delimiter = ',',
        value_parser = value_parser!(u16).range(1..)
    )]
    weights: Vec<u16>,

    /// What a health check asks each origin for. No answer or a status of 5xx fails the check. Three
    /// failed checks in a row take an origin out, and two passed ones bring it back.
    #[arg(
        long,
        env = "FAULTLINE_HEALTH_PATH",
        value_name = "PATH",
        default_value = "/",
        value_parser = path
    )]
    health_path: PathAndQuery,

    /// Time from one health check to the next.
    #[arg(
        long,
        env = "FAULTLINE_HEALTH_EVERY",
        value_name = "TIME",
        default_value = "2s",
        value_parser = time
    )]
    health_every: Duration,
}

/// Lets `--origin` be repeated. The library's own option gets the first one.
pub fn repeatable(origin: Arg) -> Arg {
    let help = origin.get_help().map(ToString::to_string).unwrap_or_default();
    origin.action(ArgAction::Append).value_delimiter(',').help(format!(
        "{help}. Repeat the option, or put commas between URLs, to balance over several servers"
    ))
}

/// The origins, if there are several.
pub fn pool(matches: &ArgMatches) -> Result<Option<Arc<Pool>>, Error> {
    let Balancing { balance, weights, health_path, health_every } =
        Balancing::from_arg_matches(matches)?;
    let origins = matches.get_many::<Address>("origin").unwrap_or_default();
    let count = origins.len();
    let wrong = if count > ORIGINS_MAX {
        format!("--origin names {count} servers, and the edge takes at most {ORIGINS_MAX}")
    } else if !weights.is_empty() && weights.len() != count {
        format!("--weights needs one number for each --origin: {count}, not {}", weights.len())
    } else if !weights.is_empty() && !balance.has_weights() {
        "--weights needs --balance weighted or --balance weighted-least".to_owned()
    } else {
        let origins = origins.cloned().zip(weights.into_iter().chain(std::iter::repeat(1)));
        let pool = || Pool::new(origins.collect(), balance, health_path, health_every);
        return Ok((count > 1).then(pool));
    };
    Err(Error::raw(ErrorKind::ValueValidation, wrong))
}

fn policy() -> impl TypedValueParser<Value = Policy> {
    let all = || Policy::ALL.iter().copied();
    PossibleValuesParser::new(all().map(Policy::name))
        .try_map(move |name| all().find(|it| it.name() == name).ok_or("there is no such policy"))
}

fn path(text: &str) -> Result<PathAndQuery, &'static str> {
    let path = text.parse().ok().filter(|_| text.starts_with('/'));
    path.ok_or("write a path that begins with /, such as /healthz")
}
