//! What to do with a request, and with what came of it.
//!
//! Questions and answers are heads (see [`Head`]) with an empty line between them:
//!
//! | question | answer |
//! | --- | --- |
//! | `variant`, the request, what is stored | the request's values of the headers that `Vary` names |
//! | `plan NOW WAITED`, the request, what is stored | `hit` or `hit meanwhile` and the client's head, or `forward` with the conditions for the origin |
//! | `settle ASKED ANSWERED MISS`, the request, what is stored, what came | `stored`, `came` or `nothing`, with `keep` where it is to be kept or `drop` where what is stored must go; the client's head; the head to keep |
//! | `origin NOW`, the request | the demo origin's `STATUS DELAY`, with `cut` where it hangs up; its fields and its contents |
//!
//! What is stored begins with `ASKED ANSWERED STATUS`, or is empty; what came begins with its status, or
//! is `unreachable`. Instants are milliseconds since 1970. `MISS` is `uri-miss` or `vary-miss`. `WAITED` is one of
//! these or `stale` for a request that has waited for another one, and else empty.

use crate::demo_origin::{self, DemoOrigin};
use crate::head::{Head, write};
use crate::policy::{
    CachePolicy, CacheStatus, Exchange, Fault, Forwarded, Request, RequestDirectives, Response,
    Reuse, Rules, keep, passing, validation, vary, withheld,
};

/// The cache's name in `Cache-Status`.
const NAME: &str = "service-worker";

/// Answers a question.
pub fn answer(question: &str, origin: &mut Option<DemoOrigin>) -> Vec<u8> {
    let mut heads = question.splitn(4, "\n\n").map(Head::read);
    let mut head = || heads.next().unwrap_or_default();
    let (what, request, stored, came) = (head(), head(), head(), head());
    let stored = Stored::read(stored, &request);
    match what.word(0) {
        "variant" => stored
            .map(|stored| vary::variant(&request.fields, &vary::names(&stored.fields)))
            .unwrap_or_default(),
        "plan" => plan(&request, stored.as_ref(), what.number(1), why(what.word(2))).into_bytes(),
        "settle" => {
            let (asked_ms, answered_ms) = (what.number(1), what.number(2));
            let exchange = Exchange { asked_ms, answered_ms, calendar_ms: answered_ms };
            let forwarded =
                if stored.is_some() { Some(Forwarded::Stale) } else { why(what.word(3)) };
            settle(&request, stored, came, exchange, forwarded).into_bytes()
        }
        "origin" => from_origin(&request, what.number(1), origin),
        _ => Vec::new(),
    }
}

/// Why a request could not be answered from the store, by its word.
fn why(word: &str) -> Option<Forwarded> {
    [Forwarded::UriMiss, Forwarded::VaryMiss, Forwarded::Stale]
        .into_iter()
        .find(|why| why.word() == word)
}

/// A stored response, and what it may be used for.
struct Stored {
    status: u16,
    fields: Vec<(String, String)>,
    exchange: Exchange,
    cache_policy: CachePolicy,
}

impl Stored {
    fn read(head: Head, request: &Head) -> Option<Stored> {
        let (asked_ms, answered_ms) = (head.number(0), head.number(1));
        let exchange = Exchange { asked_ms, answered_ms, calendar_ms: answered_ms };
        Stored::keep(request, u16::try_from(head.number(2)).ok()?, head.fields, exchange).ok()
    }

    /// Keeps a response if that is allowed; else says in a word why not.
    fn keep(
        request: &Head,
        status: u16,
        fields: Vec<(String, String)>,
        exchange: Exchange,
    ) -> Result<Stored, &'static str> {
        let asked =
            Request { method: request.word(0), path: request.word(1), fields: &request.fields };
        let response = Response { status, fields: &fields };
        let cache_policy = keep(&Rules::default(), &asked, &response, exchange);
        let cache_policy = cache_policy
            .map_err(|refusal| http_cache::reasons::refusal_word(refusal, &response))?;
        Ok(Stored { status, fields, exchange, cache_policy })
    }

    /// Its fields without those that speak of one connection or are for one client.
    fn kept(&self) -> Vec<(String, String)> {
        let own: Vec<&[u8]> = withheld(&self.fields).collect();
        let is_kept = |(name, _): &&(String, String)| {
            !passing::is_for_one_connection(name, &self.fields)
                && !own.iter().any(|own| own.eq_ignore_ascii_case(name.as_bytes()))
        };
        self.fields.iter().filter(is_kept).cloned().collect()
    }

    /// The head for the client, with its age. Only the client for which a response came gets its cookie.
    fn head(&self, told: CacheStatus, now_ms: i64) -> String {
        let mut fields = self.fields.clone();
        fields.retain(|(name, _)| {
            name != "age" && !passing::is_for_one_connection(name, &self.fields)
        });
        let is_new = told.forwarded.is_some() && told.status.is_none() && told.detail.is_none();
        // `Age` implies that the origin did not make the response for this request (RFC 9111 §5.1).
        if !is_new || self.fields.iter().any(|(name, _)| name == "age") {
            fields.push(("age".to_owned(), self.cache_policy.age_s(now_ms).to_string()));
        }
        let left_s = (!is_new).then(|| self.cache_policy.left_s(now_ms));
        head(self.status, fields, CacheStatus { left_s, ..told })
    }
}

/// A head for the client, which says last what this cache did.
fn head(status: u16, mut fields: Vec<(String, String)>, told: CacheStatus) -> String {
    fields.push(("cache-status".to_owned(), format!("{NAME}{told}")));
    let mut text = format!("{status}\n");
    write(&mut text, &fields);
    text
}

fn plan(request: &Head, stored: Option<&Stored>, now_ms: i64, waited: Option<Forwarded>) -> String {
    let Some(stored) = stored else { return "forward\n".to_owned() };
    // As at the companion's edge, a client cannot bypass the cache.
    let (how, detail) = match stored.cache_policy.reuse(&RequestDirectives::default(), now_ms) {
        Reuse::Validate if !validation::can_confirm(stored.status) => {
            return "forward\n".to_owned();
        }
        Reuse::Validate => {
            let mut text = "forward\n".to_owned();
            let rules = Rules::default();
            let conditions = validation::conditions_for(
                &rules,
                &request.fields,
                &stored.fields,
                &stored.cache_policy,
            );
            let text_of = |value| String::from_utf8_lossy(value);
            let conditions: Vec<_> =
                conditions.map(|(name, value)| (name, text_of(value))).collect();
            write(&mut text, &conditions);
            return text;
        }
        Reuse::Fresh | Reuse::Stale => ("hit", None),
        Reuse::Revalidating => ("hit meanwhile", Some("stale-while-revalidate")),
    };
    let told = match waited {
        Some(_) => CacheStatus { forwarded: waited, is_collapsed: true, ..CacheStatus::default() },
        None => CacheStatus { detail, ..CacheStatus::default() },
    };
    format!("{how}\n\n{}", stored.head(told, now_ms))
}

fn settle(
    request: &Head,
    stored: Option<Stored>,
    came: Head,
    exchange: Exchange,
    forwarded: Option<Forwarded>,
) -> String {
    let now_ms = exchange.answered_ms;
    let status = came.word(0).parse::<u16>().ok();
    let fault = match status {
        None => Some((Fault::Disconnected, "origin-failed")),
        Some(500 | 502 | 503 | 504) => Some((Fault::Error, "stale-if-error")),
        Some(_) => None,
    };
    if let (Some((fault, detail)), Some(stored)) = (fault, &stored)
        && stored.cache_policy.outlives(fault, now_ms)
    {
        let told =
            CacheStatus { forwarded, status, detail: Some(detail), ..CacheStatus::default() };
        return format!("stored\n\n{}", stored.head(told, now_ms));
    }
    let Some(status) = status else {
        let told = CacheStatus { forwarded, detail: Some("unreachable"), ..CacheStatus::default() };
        return format!("nothing\n\n{}", head(504, Vec::new(), told));
    };
    match stored {
        Some(stored)
            if status == 304
                && validation::can_confirm(stored.status)
                && validation::confirms(&stored.fields, &came.fields) =>
        {
            renew(request, stored, came, exchange, forwarded)
        }
        _ => match Stored::keep(request, status, came.fields.clone(), exchange) {
            Ok(fresh) => {
                let told = CacheStatus { forwarded, ..CacheStatus::default() };
                format!("came keep\n\n{}\n{}", fresh.head(told, now_ms), to_keep(&fresh))
            }
            Err(why) => {
                let told = CacheStatus { forwarded, detail: Some(why), ..CacheStatus::default() };
                // An error of the origin says nothing about the stored response.
                let change = if fault.is_some() { "" } else { " drop" };
                format!("came{change}\n\n{}", head(status, came.fields, told))
            }
        },
    }
}

/// The stored response holds: what the origin said of it now takes the place of what it said before.
fn renew(
    request: &Head,
    stored: Stored,
    came: Head,
    exchange: Exchange,
    forwarded: Option<Forwarded>,
) -> String {
    let is_new = |name: &str| {
        validation::replaces(name, &came.fields) && came.fields.iter().any(|(new, _)| new == name)
    };
    let mut fields: Vec<_> = stored.fields.into_iter().filter(|(name, _)| !is_new(name)).collect();
    let renewing = came.fields.iter().filter(|(name, _)| validation::replaces(name, &came.fields));
    fields.extend(renewing.cloned());
    let told = CacheStatus { forwarded, status: Some(304), ..CacheStatus::default() };
    match Stored::keep(request, stored.status, fields.clone(), exchange) {
        Ok(renewed) => {
            let head = renewed.head(told, exchange.answered_ms);
            format!("stored keep\n\n{head}\n{}", to_keep(&renewed))
        }
        Err(why) => {
            let told = CacheStatus { detail: Some(why), ..told };
            format!("stored drop\n\n{}", head(stored.status, fields, told))
        }
    }
}

/// The head under which a response is kept.
fn to_keep(stored: &Stored) -> String {
    let Exchange { asked_ms, answered_ms, .. } = stored.exchange;
    let mut text = format!("{asked_ms} {answered_ms} {}\n", stored.status);
    write(&mut text, &stored.kept());
    text
}

fn from_origin(request: &Head, now_ms: i64, origin: &mut Option<DemoOrigin>) -> Vec<u8> {
    let now_s = now_ms.max(0).unsigned_abs() / 1000;
    let (path, query) = request.word(1).split_once('?').unwrap_or((request.word(1), ""));
    let header = |name: &str| request.field(name);
    let asked = demo_origin::Request { method: request.word(0), path, query, header: &header };
    let answer = origin.get_or_insert_with(|| DemoOrigin::new(now_s)).answer(&asked, now_s);
    let cut = if answer.is_cut { " cut" } else { "" };
    let mut head = format!("{} {}{cut}\n", answer.status, answer.delay_ms);
    write(&mut head, &answer.headers);
    head.push('\n');
    let mut bytes = head.into_bytes();
    bytes.extend(answer.body.part(0, answer.body.len()));
    bytes
}
