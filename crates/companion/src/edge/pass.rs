//! Requests that bypass the cache: unsafe methods, and reads that only the origin can answer.

use std::sync::Arc;

use axum::http::{Response, StatusCode, header};
use http_cache::policy::{self, CacheStatus, Forwarded, invalidation};
use hyper::body::Body as _;
use tokio::time::sleep;

use super::body::Awaited;
use super::fields::Map;
use super::head::Head;
use super::origin::Failure;
use super::orphans::Clients;
use super::stored::response;
use super::upload::Upload;
use super::{Answer, Body, ClientRequest, Edge, Purge, forwarding};
use crate::slots::GRACE;

impl Edge {
    /// Asks the origin for one client.
    pub(super) async fn pass(
        &self,
        request: ClientRequest<'_>,
        body: Upload,
        why: Forwarded,
    ) -> Answer {
        if body.size_hint().lower() > self.0.upload_bytes_max {
            return self.refuse(StatusCode::PAYLOAD_TOO_LARGE);
        }
        let answer = if invalidation::is_safe(request.method.as_str()) {
            self.request_origin(request, body).await
        } else {
            self.forward_unsafe(request, body).await
        };
        match answer {
            Ok(answer) => {
                self.pass_response(answer, why, request.login.map(|_| "connection-login"))
            }
            Err(failure) => self.fail(failure, why),
        }
    }

    /// Forwards an unsafe request, and invalidates the affected responses before the client gets its own. It also
    /// invalidates them if the client has left, or if the outcome is unknown.
    async fn forward_unsafe(
        &self,
        request: ClientRequest<'_>,
        body: Upload,
    ) -> Result<Response<Awaited>, Failure> {
        let (edge, method, site) = (self.clone(), request.method.clone(), request.site.to_owned());
        let (path, mut headers) = (request.path.clone(), request.headers.clone());
        let login = request.login.cloned();
        let clients = Arc::<Clients>::default();
        let _client = clients.join();
        let change = self.spawn_background(async move {
            let request = ClientRequest {
                method: &method,
                site: &site,
                path: &path,
                headers: &headers,
                interim: None,
                login: login.as_ref(),
            };
            let evicted = async {
                // A healthy origin finishes a write whose client has left.
                sleep(GRACE).await;
                edge.0.orphans.evicted(&clients).await;
            };
            let answer = tokio::select! {
                biased;
                answer = edge.request_origin(request, body) => answer,
                () = evicted => Err(Failure::Shed),
            };
            // The answer may name what was changed by the origin's host, or by the site's.
            headers.append(header::HOST, edge.0.origin.upstreams[0].host.clone());
            if let Some(host) = headers.get(forwarding::HOST).cloned() {
                headers.append(header::HOST, host);
            }
            match &answer {
                Ok(answer) => {
                    let (method, path) = (method.as_str(), path.as_str());
                    let sent = policy::Request { method, path, fields: &Map(&headers) };
                    let (status, fields) = (answer.status().as_u16(), &Map(answer.headers()));
                    let answer = policy::Response { status, fields };
                    for target in invalidation::targets(&sent, &answer) {
                        edge.purge(Purge::Address(&target));
                    }
                }
                Err(Failure::Unreachable | Failure::Busy) => {}
                Err(_) => _ = edge.purge(Purge::Address(path.as_str())),
            }
            answer
        });
        change.await.ok().flatten().unwrap_or(Err(Failure::Disconnected))
    }

    /// Passes the origin's response on to one client.
    pub(super) fn pass_response(
        &self,
        answer: Response<Awaited>,
        why: Forwarded,
        detail: Option<&'static str>,
    ) -> Answer {
        let (parts, body) = answer.into_parts();
        let cache_status = CacheStatus { forwarded: Some(why), detail, ..CacheStatus::default() };
        let head = Head::new(parts.status, parts.headers, false);
        let headers = head.into_answer(&self.0.name, &cache_status);
        let response = response(parts.status, headers, Body::Passing(body));
        Answer { response, cache_status, age_s: None, fetch: None }
    }
}
