//! The options of `serve` for proxies before it and an origin behind it. They extend options of
//! the library, whose structs callers build field by field, and which therefore get no further field.

use std::time::Duration;

use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Args, Command, Error, FromArgMatches};

use crate::edge::forwarding::Passed;
use crate::edge::proxying::Proxying;
use crate::limits::time;
use crate::proxies::{Proxies, Trust};

/// As nginx's `proxy_read_timeout`.
const READ_TIMEOUT: Duration = Duration::from_secs(60);

/// Lets the switch `--trust-proxy` take addresses.
pub fn with_addresses(switch: Arg) -> Arg {
    switch
        .action(ArgAction::Append)
        .num_args(0..=1)
        .required(false)
        .value_name("ADDRS")
        .value_delimiter(',')
        .default_missing_value("true")
        .default_value("false")
        .hide_default_value(true)
        .value_parser(|text: &str| text.parse().map(|trust: Trust| trust == Trust::Peer(true)))
        .help(
            "Accept X-Forwarded-For, -Proto, -Host and Forwarded from these IP addresses or \
             networks, such as 127.0.0.1,10.0.0.0/8. Without a value, every connection counts as \
             your proxy's: a client that connects directly can then invent its address",
        )
}

/// `--edge-timeout`.
pub fn edge_timeout() -> Arg {
    Arg::new("edge_timeout")
        .long("edge-timeout")
        .env("FAULTLINE_EDGE_TIMEOUT")
        .value_name("TIME")
        .value_parser(time)
        .help_heading("Edge")
        .help(
            "How long the origin may be silent: before its answer, within a body, and on a \
             WebSocket. The default is 60s, or --request-timeout if you set that",
        )
}

/// `--edge-keep-host`.
pub fn edge_keep_host() -> Arg {
    Arg::new("edge_keep_host")
        .long("edge-keep-host")
        .env("FAULTLINE_EDGE_KEEP_HOST")
        .action(ArgAction::SetTrue)
        .help_heading("Edge")
        .help(
            "Send the origin the Host that the client asked for, instead of the host of --origin. \
             Each host has its own stored responses",
        )
}

/// `--edge-pass-header`.
pub fn edge_pass_header() -> Arg {
    Arg::new("edge_pass_header")
        .long("edge-pass-header")
        .env("FAULTLINE_EDGE_PASS_HEADER")
        .action(ArgAction::Append)
        .value_name("NAMES")
        .value_delimiter(',')
        .value_parser(Passed::name)
        .requires("trust_proxy")
        .help_heading("Edge")
        .help(
            "Send the origin these headers of a proxy that --trust-proxy names, such as \
             X-Forwarded-Prefix,X-Forwarded-Port. Other clients cannot set them. Each value has \
             its own stored responses",
        )
}

/// These options, as they were read.
#[derive(Debug)]
pub struct ProxyingFlags(pub Proxying, pub Passed);

impl FromArgMatches for ProxyingFlags {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, Error> {
        let trusted = matches.get_raw("trust_proxy").into_iter().flatten();
        let trusted = trusted.filter_map(|text| text.to_str()?.parse().ok());
        let set = |id| {
            let is_set = matches.value_source(id) != Some(ValueSource::DefaultValue);
            matches.get_one(id).copied().filter(|_| is_set)
        };
        let patience = set("edge_timeout").or(set("request_timeout")).unwrap_or(READ_TIMEOUT);
        let proxying = Proxying {
            proxies: Proxies(trusted.collect()),
            patience,
            keeps_host: matches.get_flag("edge_keep_host"),
            pool: super::balancing::pool(matches)?,
        };
        let passed = matches.get_many("edge_pass_header").into_iter().flatten().cloned();
        Ok(Self(proxying, Passed::new(passed)))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), Error> {
        Self::from_arg_matches(matches).map(|new| *self = new)
    }
}

/// The command adds the options itself, after the library's.
impl Args for ProxyingFlags {
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        command
    }
}
