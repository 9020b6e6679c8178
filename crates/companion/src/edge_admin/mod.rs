//! The edge's admin API, below `/edge/` on the site's address. It cannot be on the edge's own
//! address, because all paths there belong to the origin.

mod access;
mod events;
mod fetch;
mod local;
mod purge;

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::{Request, State};
use axum::http::{HeaderName, HeaderValue, StatusCode, header};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get, post};
use axum::{Json, Router};
use http_cache::policy::Rules;
use http_cache::protocol::{About, Purged};
use tokio::sync::Semaphore;

use access::Access;

use crate::edge::{Edge, EdgeFlags, EdgeServer};
use crate::error::ServeError;
use crate::open::Open;
use crate::socket::Origins;

/// These responses change with each request.
const NO_STORE: (HeaderName, &str) = (header::CACHE_CONTROL, "no-store");
/// The most event listeners, and the most fetches under way.
const PERMITS: usize = 64;

/// The state of the admin API: the edge, and its access rules.
#[derive(Clone, Debug)]
pub struct Admin(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    edge: Edge,
    address: SocketAddr,
    origin: Option<String>,
    rules: Rules,
    /// How long the edge waits for its origin.
    origin_timeout: Duration,
    access: Access,
    open: Open,
    listening: Arc<Semaphore>,
    fetching: Semaphore,
}

impl Admin {
    /// The admin API of an edge that is about to serve. `origins` are the pages that may call it.
    ///
    /// # Errors
    ///
    /// When a token is to be made and the system has no random bytes.
    pub fn new(
        server: &EdgeServer,
        flags: &EdgeFlags,
        origin_timeout: Duration,
        origins: Origins,
        open: Open,
    ) -> Result<Self, ServeError> {
        Ok(Self(Arc::new(Inner {
            edge: server.edge.clone(),
            address: server.address,
            origin: flags.origin.as_ref().map(ToString::to_string),
            rules: flags.rules(),
            origin_timeout,
            access: Access::new(
                flags.edge_token.as_deref(),
                origins,
                server.edge.proxies().clone(),
            )?,
            open,
            listening: Arc::new(Semaphore::new(PERMITS)),
            fetching: Semaphore::new(PERMITS),
        })))
    }
}

/// The route that waits for the origin, as long as the edge does.
pub fn waiting_route(admin: Admin) -> Router {
    guarded(Router::new().route("/edge/fetch", get(fetch::fetch).post(fetch::fetch)), admin)
}

/// The other routes below `/edge/`. Without an edge, they respond with a hint on how to start one.
pub fn routes(admin: Option<Admin>) -> Router {
    let Some(admin) = admin else {
        let absent = "this companion has no edge: start it with --edge 127.0.0.1:3001";
        let refuse = async move || Refusal(StatusCode::NOT_FOUND, absent.to_owned());
        return Router::new().route("/edge/{*any}", any(refuse));
    };
    let routes = Router::new()
        .route("/edge/about", get(about))
        .route("/edge/events", get(events::listen))
        .route("/edge/purge", post(purge));
    guarded(routes, admin)
}

/// Checks the access to all these routes. A request with an unsafe method counts as a change.
fn guarded(routes: Router<Admin>, admin: Admin) -> Router {
    let guard = async |State(Admin(admin)): State<Admin>, request: Request, next: Next| {
        if request.method().is_safe() {
            admin.access.may_read(&request)?;
        } else {
            admin.access.may_change(&request)?;
        }
        Ok::<_, Refusal>(next.run(request).await)
    };
    routes.route_layer(from_fn_with_state(admin.clone(), guard)).with_state(admin)
}

async fn about(State(Admin(admin)): State<Admin>, request: Request) -> impl IntoResponse {
    let about = About {
        address: admin.address.to_string(),
        origin: admin.origin.clone(),
        is_trusted: admin.access.may_change(&request).is_ok(),
        rules: admin.rules,
    };
    ([NO_STORE], Json(about))
}

async fn purge(
    State(Admin(admin)): State<Admin>,
    request: Request,
) -> Result<impl IntoResponse, Refusal> {
    let query = request.uri().query().unwrap_or_default();
    let usage = "say what to purge, as in /edge/purge?path=/pages/news, or ?prefix=/ for all";
    let target = purge::Target::read(query)
        .ok_or_else(|| Refusal(StatusCode::BAD_REQUEST, usage.to_owned()))?;
    let entries = target.purge(&admin.edge) as u64;
    Ok(([NO_STORE], Json(Purged { entries })))
}

/// An error response: a status, and a text that says what would be right.
#[derive(Debug)]
struct Refusal(StatusCode, String);

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        let Self(status, why) = self;
        let mut response = (status, [NO_STORE], why + "\n").into_response();
        if status == StatusCode::UNAUTHORIZED {
            let scheme = HeaderValue::from_static("Bearer");
            response.headers_mut().insert(header::WWW_AUTHENTICATE, scheme);
        }
        response
    }
}
