//! A slow endpoint that shows the cost of waiting: `GET /slow?ms=250` responds after that time. The wait is a timer, so
//! it blocks no thread. The number of waiting requests is limited.

use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::{HeaderName, HeaderValue, StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use tokio::sync::Semaphore;
use tokio::time::sleep;

/// The longest wait that can be asked for, in milliseconds.
const WAIT_MS_MAX: u64 = 5_000;
/// A cached response would come without the delay.
const NO_STORE: (HeaderName, &str) = (header::CACHE_CONTROL, "no-store");

/// The permits of waiting requests.
#[derive(Clone, Debug)]
pub struct Waiters(Arc<Semaphore>);

impl Waiters {
    /// Allows this many waiting requests at once.
    pub fn new(waits_max: usize) -> Self {
        Self(Arc::new(Semaphore::new(waits_max)))
    }
}

/// Waits for `ms` milliseconds, then responds. The status is 400 unless `ms` is a whole number up to five seconds, and
/// 503 if too many requests wait already.
pub async fn slow(State(Waiters(permits)): State<Waiters>, uri: Uri) -> Response {
    let Some(ms) = wait_ms(uri.query().unwrap_or_default()) else {
        let what = format!(
            "say how long to wait, as in /slow?ms=250: a whole number of milliseconds from 0 to \
             {WAIT_MS_MAX}\n"
        );
        return (StatusCode::BAD_REQUEST, [NO_STORE], what).into_response();
    };
    let Ok(_permit) = permits.try_acquire() else {
        let later = (header::RETRY_AFTER, HeaderValue::from_static("1"));
        let what = "too many requests are waiting here: try again in a second\n";
        return (StatusCode::SERVICE_UNAVAILABLE, [NO_STORE], [later], what).into_response();
    };
    sleep(Duration::from_millis(ms)).await;
    ([NO_STORE], format!("waited {ms} ms\n")).into_response()
}

/// The delay that a query asks for. Other parameters, such as a cache buster, are ignored.
fn wait_ms(query: &str) -> Option<u64> {
    let digits = query.split('&').find_map(|pair| pair.strip_prefix("ms="))?;
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    let ms = digits.parse().ok().filter(|_| is_number)?;
    (ms <= WAIT_MS_MAX).then_some(ms)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wait_is_a_whole_number_of_milliseconds_up_to_five_seconds() {
        assert_eq!(wait_ms("ms=0"), Some(0));
        assert_eq!(wait_ms("n=7&ms=5000"), Some(5_000));
        let bad = ["", "ms", "ms=", "ms=5001", "ms=-1", "ms=+1", "ms=1.5", "ms=1s", "sms=1"];
        for query in bad.into_iter().chain(["ms=99999999999999999999", "ms=%31"]) {
            assert_eq!(wait_ms(query), None, "{query}");
        }
    }
}
