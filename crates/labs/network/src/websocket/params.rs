//! Every scalar parameter, and how they make a model.

use super::model::WebSocket;
use super::transport::Transport;
use super::wire::HeaderOptions;
use kernel::{Param, Range, Span};

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// The mean time from one text of the server to the next. The times are random.
        major news_every: Span = 1_200, Range::Log(200, 20_000), "the server has news every", "ms";
        /// The mean time from one text of the page to the next. The times are random.
        major words_every: Span = 3_000, Range::Log(200, 20_000), "the page has input every", "ms";
        /// How often the polling page asks for news.
        major poll_every: Span = 2_000, Range::Log(200, 20_000), "polling interval", "ms";
        /// How long every message is on its way, in either direction.
        major latency: Span = 120, Range::Log(5, 500), "one-way latency", "ms";
        /// The cursor is the number of the last text that the page received. The page sends it with
        /// each request and after a reconnect (“since”, Last-Event-ID). A WebSocket server answers
        /// with a cursor of its own.
        major cursor: bool = 1, Range::Switch, "the page sends a cursor";
        /// Whether a connection stays open for the next request, or each request opens a new one.
        minor keep_alive: bool = 1, Range::Switch, "keep-alive";
        /// Bytes of cookies, which a browser sends with every request.
        minor cookies: u32 = 200, Range::Linear(0, 4_096), "cookies", "B";
        /// How long the page waits before it opens a broken connection again.
        minor retry: Span = 1_500, Range::Log(100, 20_000), "reconnect delay", "ms";
        /// Show all four transports, or one alone: model checking of one is much faster. Your own message
        /// always travels by all four, and this chooses the one that is judged.
        minor way: u32 = 0,
            Range::Choice(&["all", "polling", "long-polling", "events", "websocket"]), "transport",
            labels: &["all four", "polling", "long polling", "server-sent events", "WebSocket"];
        /// Nobody sends but you, and the picture follows your one message through all four transports.
        hidden by_hand: bool = 0, Range::Switch, "one message, by hand";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

impl WebSocket {
    /// The model of these parameter values.
    pub(super) fn of(params: &[i64]) -> Result<WebSocket, String> {
        let set = Values::try_read(params)?;
        Ok(WebSocket {
            only: set.way.checked_sub(1).and_then(|nth| Transport::ALL.get(nth as usize)).copied(),
            news_every: set.news_every,
            words_every: set.words_every,
            poll_every: set.poll_every,
            latency: set.latency,
            retry: set.retry,
            heads: HeaderOptions {
                cookies: set.cookies,
                resumes: set.cursor,
                keeps_alive: set.keep_alive,
            },
        })
    }
}
