//! The built site: which file an address means, and with which headers it is sent.

mod address;
mod caching;
mod contained;
mod packed;
mod policy;
mod source;

use std::fmt;
use std::io;
use std::path::{Path, PathBuf};

use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use tower_http::services::ServeDir;
use tower_http::services::fs::DefaultServeDirFallback;

use crate::error::ServeError;
use contained::Contained;
pub use packed::{PackedFile, PackedSite};
use source::Source;

const INDEX: &str = "index.html";
/// `trunk serve` writes this into its page, and replaces it with its address in each response.
const TRUNK_PLACEHOLDER: &str = "{{__TRUNK_ADDRESS__}}";
const NOT_FOUND: &str = include_str!("not_found.html");
const NO_SITE: &str = include_str!("no_site.html");

/// Which site the companion serves.
#[derive(Clone, Debug)]
pub enum Pages {
    /// The one in a folder: the one that holds `index.html`.
    Folder(PathBuf),
    /// The one that is a part of the program.
    Packed(PackedSite),
    /// None: every address is answered with how to get one.
    None,
}

impl fmt::Display for Pages {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Folder(folder) => folder.display().fmt(f),
            Self::Packed(_) => f.write_str("built into the program"),
            Self::None => f.write_str("none"),
        }
    }
}

/// The files of a site, served as they lie there.
#[derive(Clone, Debug)]
pub struct Site {
    /// None where there is no site.
    files: Option<Files>,
}

#[derive(Clone, Debug)]
struct Files {
    source: Source,
    service: ServeDir<DefaultServeDirFallback, Source>,
}

impl Site {
    /// Takes pages, among which there must be an `index.html`.
    ///
    /// # Errors
    ///
    /// When the folder or its `index.html` cannot be read.
    pub fn open(pages: &Pages) -> Result<Self, ServeError> {
        let source = match pages {
            Pages::Folder(folder) => Source::Folder(open_folder(folder)?),
            Pages::Packed(site) => Source::Program(site),
            Pages::None => return Ok(Self { files: None }),
        };
        let service = ServeDir::with_backend(source.root(), source.clone())
            .precompressed_br()
            .precompressed_gzip()
            // A client may ask for several ranges; a server may answer with the whole.
            .ignore_multi_range_requests(true);
        Ok(Self { files: Some(Files { source, service }) })
    }

    /// Answers GET and HEAD with a file, everything else with 405.
    pub async fn answer(&self, mut request: Request) -> Response {
        let Some(files) = &self.files else { return no_site() };
        let Some(path) = address::path_within_site(request.uri().path()) else {
            return not_found();
        };
        // A range may be ignored (RFC 9110, section 14.2), and must be when the client's
        // condition on it fails; no browser sends such a condition for files of this size.
        if request.headers().contains_key(header::IF_RANGE) {
            request.headers_mut().remove(header::RANGE);
        }
        let response = match files.service.clone().try_call(request).await {
            Ok(response) => response.map(Body::new),
            Err(error) if is_not_found(&error) => return not_found(),
            Err(error) => {
                tracing::error!(%error, "could not read a file of the site");
                return StatusCode::INTERNAL_SERVER_ERROR.into_response();
            }
        };
        match response.status() {
            StatusCode::NOT_FOUND => not_found(),
            StatusCode::OK | StatusCode::PARTIAL_CONTENT | StatusCode::NOT_MODIFIED => {
                files.add_headers(response, &path).await
            }
            _ => response,
        }
    }
}

/// Takes a folder that holds an `index.html`.
fn open_folder(folder: &Path) -> Result<Contained, ServeError> {
    let no_site = |source: io::Error| ServeError::NoSite { folder: folder.to_owned(), source };
    let root = std::path::absolute(folder).map_err(no_site)?;
    let index = std::fs::read_to_string(root.join(INDEX)).map_err(no_site)?;
    if index.contains(TRUNK_PLACEHOLDER) {
        tracing::warn!(
            "{} holds the page of `trunk serve`, which works only under that command; build the site with \
             `cargo xtask build` or `trunk build --release`",
            folder.display()
        );
    } else if policy::of_page(&index).is_none() {
        tracing::warn!(
            "{INDEX} has no content security policy, so its inline scripts will not run; a release \
             build (`trunk build --release`) has one"
        );
    }
    Ok(Contained::new(root))
}

impl Files {
    /// Adds the headers that depend on the file.
    async fn add_headers(&self, mut response: Response, path: &Path) -> Response {
        let headers = response.headers_mut();
        headers.insert(header::CACHE_CONTROL, caching::cache_control(path));
        // A 304 updates a cache's copy, so it must have the same `Vary`.
        headers.insert(header::VARY, HeaderValue::from_static("accept-encoding"));
        if let Some(media_type) = headers.get_mut(header::CONTENT_TYPE) {
            add_charset(media_type);
        }
        if is_page(path) {
            // A cross-origin isolated page may embed a lab only if the lab allows it.
            let anybody = HeaderValue::from_static("cross-origin");
            headers.insert("cross-origin-resource-policy", anybody);
        }
        let policy = self.policy(path).await;
        headers.insert(header::CONTENT_SECURITY_POLICY, policy);
        response
    }

    /// The policy that a page carries, or the one for everything else.
    async fn policy(&self, path: &Path) -> HeaderValue {
        if is_page(path)
            && let Ok(page) = self.source.text(path).await
            && let Some(policy) = policy::of_page(&page)
        {
            return policy;
        }
        HeaderValue::from_static(policy::STRICT)
    }
}

fn is_page(path: &Path) -> bool {
    path.extension().is_some_and(|extension| extension == "html")
}

/// Text is UTF-8 here; a browser that is not told would guess from the first bytes.
fn add_charset(media_type: &mut HeaderValue) {
    let with_charset = match media_type.as_bytes() {
        b"text/html" => "text/html; charset=utf-8",
        b"text/css" => "text/css; charset=utf-8",
        b"text/plain" => "text/plain; charset=utf-8",
        b"text/javascript" | b"application/javascript" => "text/javascript; charset=utf-8",
        _ => return,
    };
    *media_type = HeaderValue::from_static(with_charset);
}

/// Whether reading failed because there is no such file, or, as Windows says of a name with `?` or
/// `*`, because there can be none. One that may not be read is the operator's mistake, and is
/// logged.
fn is_not_found(error: &io::Error) -> bool {
    use io::ErrorKind;
    matches!(
        error.kind(),
        ErrorKind::NotFound | ErrorKind::NotADirectory | ErrorKind::InvalidFilename
    )
}

fn not_found() -> Response {
    page(StatusCode::NOT_FOUND, NOT_FOUND)
}

/// The response without a site: a page that says how to get one.
fn no_site() -> Response {
    page(StatusCode::NOT_FOUND, NO_SITE)
}

fn page(status: StatusCode, html: &'static str) -> Response {
    let headers = [
        (header::CONTENT_TYPE, "text/html; charset=utf-8"),
        (header::CACHE_CONTROL, caching::REVALIDATE),
        (header::CONTENT_SECURITY_POLICY, policy::STRICT),
    ];
    (status, headers, html).into_response()
}
