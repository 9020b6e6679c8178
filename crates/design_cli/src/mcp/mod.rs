//! The command `mcp`: a server of the Model Context Protocol.

mod manual;
mod tools;

use std::process::ExitCode;
use std::sync::Arc;

use command_kit::output::bad_input;
use command_kit::program::Program;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, Implementation,
    ListToolsResult, PaginatedRequestParams, ProgressNotificationParam, ServerCapabilities,
    ServerConfig,
};
use rmcp::service::{RequestContext, ServerInitializeError};
use rmcp::{ErrorData, RoleServer, ServerHandler, ServiceExt};
use tokio::runtime::{Builder, Handle};

pub use manual::Topic;
pub use tools::{Texts, Tool, Watch, given};

/// The stack of a main thread, on which the commands do the same work.
const STACK_BYTES: usize = 8 << 20;

const INSTRUCTIONS: &str = "Faultline simulates a system design under faults. To review a repository \
    or a diagram, call `format`, write the design in TOML, and pass its text to `review`. Mark figures \
    that were not measured with `guess = true`. Give links to the user unchanged. Local links open \
    while `faultline serve` runs.";

struct Server {
    tools: Vec<Tool>,
}

/// Serves on standard input and output until the input closes. The full program adds topics and tools for scripts.
pub fn serve(more_topics: &[Topic], more_tools: Vec<Tool>) -> anyhow::Result<ExitCode> {
    let own = [manual::tool(more_topics), tools::judge_tool(), tools::review_tool()];
    let server = Server { tools: own.into_iter().chain(more_tools).collect() };
    let runtime =
        Builder::new_current_thread().enable_all().thread_stack_size(STACK_BYTES).build()?;
    let served = runtime.block_on(async {
        match server.serve(rmcp::transport::stdio()).await {
            Ok(session) => Ok(session.waiting().await.map(drop)?),
            Err(ServerInitializeError::ConnectionClosed(_)) => Ok(()),
            Err(why) => Err(bad_input(why)),
        }
    });
    // A tool that is still at work has no reader.
    runtime.shutdown_background();
    served.map(|()| ExitCode::SUCCESS)
}

impl ServerHandler for Server {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(Implementation::new(
                Program::running().name,
                env!("CARGO_PKG_VERSION"),
            ))
            .with_instructions(INSTRUCTIONS)
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(self.tools.iter().map(Tool::listing).collect()))
    }

    async fn call_tool(
        &self,
        request: CallToolRequestParams,
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        let unknown = || ErrorData::invalid_params(format!("no tool “{}”", request.name), None);
        let tool = self.tools.iter().find(|tool| tool.name == request.name).ok_or_else(unknown)?;
        let arguments = request.arguments.unwrap_or_default().into();
        let call = Arc::clone(&tool.call);
        let work = move || call(arguments, &mut watcher(context));
        let result = match tokio::task::spawn_blocking(work).await {
            Ok(Ok(texts)) => {
                CallToolResult::success(texts.into_iter().map(ContentBlock::text).collect())
            }
            // An assistant reads a tool's error, and can correct its input.
            Ok(Err(why)) => CallToolResult::error(vec![ContentBlock::text(format!("{why:#}"))]),
            Err(panic) => return Err(ErrorData::internal_error(panic.to_string(), None)),
        };
        Ok(result.into())
    }
}

/// A watcher that sends progress to a client that has asked for it, and stops the work of a cancelled request.
fn watcher(context: RequestContext<RoleServer>) -> impl FnMut(&str) -> bool {
    let mut sent = 0.0;
    move |words| {
        if context.ct.is_cancelled() {
            return true;
        }
        if let Some(token) = context.meta.get_progress_token() {
            sent += 1.0;
            let progress = ProgressNotificationParam::new(token, sent).with_message(words);
            // The client may be gone, and then the request is cancelled.
            let _ = Handle::current().block_on(context.peer.notify_progress(progress));
        }
        false
    }
}
