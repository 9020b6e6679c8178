//! The command `origin`.

use std::net::SocketAddr;
use std::process::ExitCode;

use command_kit::output::print;

use crate::Limits;
use anyhow::Context;
use clap::Args;

use super::signals;

/// Run a small origin server to try an HTTP cache with, until Ctrl-C (SIGINT), SIGTERM or SIGHUP.
///
/// The URL of a request sets the headers, the delay and the size of its answer, as in
/// `/pages/news?cache-control=max-age=5&delay=300ms`. The front page lists all settings.
/// The command `serve` uses the same origin for its edge, unless --origin names another one.
#[derive(Debug, Args)]
pub struct Origin {
    /// IP address and port to listen on. With port 0, the system picks a free port.
    #[arg(long, value_name = "ADDR", default_value = "127.0.0.1:3002")]
    listen: SocketAddr,

    #[command(flatten)]
    limits: Limits,
}

impl Origin {
    /// Serves until a signal asks for the end.
    #[tokio::main]
    pub async fn run(self) -> anyhow::Result<ExitCode> {
        let stop = signals::stop().context("cannot listen for signals")?;
        let listener = crate::bind(self.listen).await?;
        print(&format!(
            "The origin is at http://{}/ (stop with Ctrl-C).\n",
            listener.local_addr()?
        ))?;
        crate::demo_origin(listener, self.limits, stop).await;
        Ok(ExitCode::SUCCESS)
    }
}
