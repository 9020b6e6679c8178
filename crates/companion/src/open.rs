//! Graceful shutdown of connections, and of the WebSockets that they were upgraded to.

use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// The server's running tasks, and the signal that stops them.
#[derive(Debug, Clone, Default)]
pub struct Open {
    /// Cancelled when the server stops. Every task then finishes its work.
    pub stop: CancellationToken,
    /// The tasks that are waited for.
    pub tasks: TaskTracker,
}

impl Open {
    /// Signals all tasks to stop, and waits until they have.
    pub async fn close(self) {
        self.stop.cancel();
        self.tasks.close();
        tracing::info!(tasks = self.tasks.len(), "stopping");
        self.tasks.wait().await;
        tracing::info!("stopped");
    }
}
