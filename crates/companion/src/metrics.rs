//! What the server counts, for `/metrics`: Prometheus' text format, as OpenMetrics writes it.

use std::sync::Arc;

use axum::http::{HeaderName, header};
use chat_room::protocol::Refusal;
use prometheus_client::encoding::text::encode;
use prometheus_client::encoding::{EncodeLabelSet, EncodeLabelValue, LabelValueEncoder};
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::Gauge;
use prometheus_client::metrics::histogram::{Histogram, exponential_buckets};
use prometheus_client::registry::{Registry, Unit};

use crate::edge::Outcome;

/// The media type of [`Metrics::text`].
const TEXT: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// All metrics.
#[derive(Debug, Clone)]
pub struct Metrics(Arc<Counts>);

#[derive(Debug)]
struct Counts {
    registry: Registry,
    answers: Family<Status, Counter>,
    sockets: Gauge,
    chat: ChatMetrics,
    edge: EdgeMetrics,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct Status {
    status: u16,
}

/// The chat's metrics.
#[derive(Debug, Clone)]
pub struct ChatMetrics {
    /// Rooms that are open.
    pub rooms: Gauge,
    /// Members of all rooms, connected here.
    pub members: Gauge,
    /// Messages that were stored.
    pub stored: Counter,
    /// Duplicates: messages that a client resent, though they were stored.
    pub recognised: Counter,
    /// Deliveries: each message counts once for each member who receives it.
    pub delivered: Counter,
    /// What was refused.
    pub refused: Family<Refused, Counter>,
    /// Members who were disconnected because they read too slowly.
    pub too_slow: Counter,
    /// From taking a batch until it is stored.
    pub storing: Histogram,
    /// Rooms whose store does not answer.
    pub waiting: Gauge,
}

/// The edge's metrics.
#[derive(Debug, Clone)]
pub struct EdgeMetrics {
    /// One counter for each outcome, so that counting one looks nothing up.
    answers: [Counter; Outcome::ALL.len()],
    /// Bytes that the store holds.
    pub stored_bytes: Gauge,
    /// Requests to the origin.
    pub fetches: Counter,
}

#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct OutcomeLabel {
    outcome: &'static str,
}

/// The label of what was refused.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
pub struct Refused {
    /// Why.
    pub why: Why,
}

/// A reason, as a label.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Why(pub Refusal);

impl EncodeLabelValue for Why {
    fn encode(&self, encoder: &mut LabelValueEncoder<'_>) -> Result<(), std::fmt::Error> {
        let word = match self.0 {
            Refusal::Invalid => "invalid",
            Refusal::Version => "version",
            Refusal::NotJoined => "not-joined",
            Refusal::Full => "full",
            Refusal::TooFast => "too-fast",
            Refusal::Unknown => "unknown",
        };
        word.encode(encoder)
    }
}

impl Default for Metrics {
    fn default() -> Self {
        let mut registry = Registry::with_prefix("faultline");
        let (answers, sockets) = (Family::default(), Gauge::default());
        registry.register("http_answers", "Answers to HTTP requests, by status", answers.clone());
        registry.register("sockets", "WebSockets that are open", sockets.clone());
        let chat = ChatMetrics::register(registry.sub_registry_with_prefix("chat"));
        let edge = EdgeMetrics::register(registry.sub_registry_with_prefix("edge"));
        Self(Arc::new(Counts { registry, answers, sockets, chat, edge }))
    }
}

impl ChatMetrics {
    fn register(registry: &mut Registry) -> Self {
        let seconds = exponential_buckets(0.000_25, 2.0, 16);
        let chat = Self {
            rooms: Gauge::default(),
            members: Gauge::default(),
            stored: Counter::default(),
            recognised: Counter::default(),
            delivered: Counter::default(),
            refused: Family::default(),
            too_slow: Counter::default(),
            storing: Histogram::new(seconds),
            waiting: Gauge::default(),
        };
        registry.register("rooms", "Rooms that are open", chat.rooms.clone());
        registry.register("members", "Members here, counted once per room", chat.members.clone());
        registry.register("stored", "Messages that were stored", chat.stored.clone());
        let help = "Duplicates: messages that a client resent, though they were stored";
        registry.register("recognised", help, chat.recognised.clone());
        let help = "Deliveries: each message counts once for each member who receives it";
        registry.register("delivered", help, chat.delivered.clone());
        registry.register("refused", "Refused requests, by reason", chat.refused.clone());
        let help = "Members who were disconnected because they read too slowly";
        registry.register("too_slow", help, chat.too_slow.clone());
        let help = "Time until a batch of messages is stored";
        registry.register_with_unit("storing", help, Unit::Seconds, chat.storing.clone());
        registry.register("waiting", "Rooms whose store does not answer", chat.waiting.clone());
        chat
    }
}

impl EdgeMetrics {
    fn register(registry: &mut Registry) -> Self {
        let answers = Family::<OutcomeLabel, Counter>::default();
        registry.register("answers", "Answers of the edge, by outcome", answers.clone());
        let label = |outcome: Outcome| OutcomeLabel { outcome: outcome.word() };
        let edge = Self {
            answers: Outcome::ALL.map(|outcome| answers.get_or_create(&label(outcome)).clone()),
            stored_bytes: Gauge::default(),
            fetches: Counter::default(),
        };
        registry.register("stored_bytes", "Bytes that the edge stores", edge.stored_bytes.clone());
        registry.register("fetches", "Requests from the edge to its origin", edge.fetches.clone());
        edge
    }

    /// Counts an answer.
    pub fn answered(&self, outcome: Outcome) {
        self.answers[outcome as usize].inc();
    }
}

impl Metrics {
    /// Counts an answer.
    pub fn answered(&self, status: u16) {
        self.0.answers.get_or_create(&Status { status }).inc();
    }

    /// Counts a WebSocket until the returned guard is dropped.
    pub fn socket(&self) -> impl Drop + use<> {
        GaugeGuard::one(self.0.sockets.clone())
    }

    /// The chat's metrics.
    pub fn chat(&self) -> &ChatMetrics {
        &self.0.chat
    }

    /// The edge's metrics.
    pub fn edge(&self) -> &EdgeMetrics {
        &self.0.edge
    }

    /// The answer to `/metrics`.
    pub fn text(&self) -> ([(HeaderName, &'static str); 2], String) {
        let mut text = String::new();
        // Writing to a string does not fail.
        let _ = encode(&mut text, &self.0.registry);
        ([(header::CONTENT_TYPE, TEXT), (header::CACHE_CONTROL, "no-store")], text)
    }
}

/// A guard that adds one to a gauge until it is dropped.
#[derive(Debug)]
pub struct GaugeGuard(Gauge);

impl GaugeGuard {
    /// Counts one more.
    pub fn one(gauge: Gauge) -> Self {
        gauge.inc();
        Self(gauge)
    }
}

impl Drop for GaugeGuard {
    fn drop(&mut self) {
        self.0.dec();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_has_what_was_counted() {
        let metrics = Metrics::default();
        metrics.answered(200);
        let socket = metrics.socket();
        metrics.chat().refused.get_or_create(&Refused { why: Why(Refusal::TooFast) }).inc();
        let (_, text) = metrics.text();
        for line in [
            "faultline_http_answers_total{status=\"200\"} 1",
            "faultline_sockets 1",
            "faultline_chat_refused_total{why=\"too-fast\"} 1",
        ] {
            assert!(text.contains(line), "{line} in {text}");
        }
        drop(socket);
        assert!(metrics.text().1.contains("faultline_sockets 0"));
    }
}
