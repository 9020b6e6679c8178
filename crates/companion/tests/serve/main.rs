//! The companion's server, asked over real sockets.

mod addresses;
#[cfg(unix)]
mod backplane;
mod chat;
mod client;
mod conditions;
mod demo_origin;
#[cfg(unix)]
mod durability;
mod edge;
mod edge_admin;
#[cfg(unix)]
mod edge_hostile;
#[cfg(unix)]
mod failover;
mod fixture;
mod frames;
mod headers;
mod history;
#[cfg(unix)]
mod hostile;
#[cfg(unix)]
mod kill;
mod limits;
#[cfg(unix)]
mod nginx;
mod packed;
#[cfg(unix)]
mod people;
#[path = "../common/port.rs"]
mod port;
#[cfg(unix)]
mod program;
#[cfg(unix)]
mod redis;
#[cfg(unix)]
mod released;
mod shutdown;
#[cfg(unix)]
#[path = "../common/skip.rs"]
mod skip;
mod slow;
mod talk;
mod upgrade;
