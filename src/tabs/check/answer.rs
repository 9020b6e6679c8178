//! A question of the lab: its searches, its answer, and what the picture plays beside it.

use super::props::{Heading, Wish};
use super::report;
use crate::session::{Msg, Watch};
use crate::shell::browser;
use crate::tabs::question::folded;
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use crate::ui::words::{sentence, truth};
use kernel::LawInfo;
use lab_kit::Entry;
use lab_kit::answer::{Reply, Search};
use lab_kit::check::findings::{Findings, Order};
use lab_kit::check::words;
use lab_kit::question::CheckQuestion;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The title of the picture of a counterexample.
pub const SHORTEST: &str = "The shortest run in which it happens";

/// The title of the picture of what a proof rests on.
pub fn without(cure: &str) -> String {
    ["Without this rule, it does happen: “", cure, "”"].concat()
}

/// A question, as far as it is answered.
pub struct Answering {
    question: &'static CheckQuestion,
    /// The search of the question, and then one for each cure.
    searches: Vec<Search>,
    /// The replies of those that are done.
    replies: Vec<Reply>,
    /// All that the first search has found.
    findings: Option<Findings>,
    /// The search whose trace is in the picture.
    pub played: Option<usize>,
    /// Why a search could not be carried out.
    pub failure: Option<String>,
}

impl Answering {
    pub fn new(entry: &Entry, question: &'static CheckQuestion) -> Answering {
        let cures = [None].into_iter().chain(question.cures.iter().map(Some));
        let searches: Result<Vec<_>, _> = cures.map(|cure| question.search(entry, cure)).collect();
        let failure = searches.as_ref().err().cloned();
        let searches = searches.unwrap_or_default();
        Answering { question, searches, replies: Vec::new(), findings: None, played: None, failure }
    }

    /// The next search.
    pub fn next_order(&self) -> Option<Order> {
        Some(self.searches.get(self.replies.len())?.order.clone())
    }

    /// Records the findings of that search.
    pub fn record(&mut self, laws: &[LawInfo], findings: Findings) {
        self.replies.push(self.question.reply(laws, &findings));
        self.findings.get_or_insert(findings);
    }

    /// The first search that has a trace to play.
    pub fn first_trace(&self) -> Option<usize> {
        self.replies.iter().position(|reply| matches!(reply, Reply::Yes(..)))
    }

    /// The picture until there is a trace: the system at its start.
    pub fn start(&self) -> Option<Wish> {
        let link = self.searches.first()?.order.link.clone();
        let title = "The system that is searched".to_owned();
        let watch = Watch { link, first: u64::MAX, note: String::new() };
        Some(Wish::Show(watch, Heading { title, ending: None }))
    }

    /// The picture of a search's trace.
    pub fn trace(&self, nth: usize) -> Option<Wish> {
        let Reply::Yes(why, trace) = self.replies.get(nth)? else { return None };
        let title = match nth.checked_sub(1) {
            Some(cure) => without(self.question.cures[cure].name),
            None => SHORTEST.to_owned(),
        };
        let first = if browser::is_motion_reduced() { u64::MAX } else { trace.first };
        let watch = Watch { link: trace.link.clone()?, first, note: String::new() };
        let ending = Some((trace.first + trace.steps, sentence(why)));
        Some(Wish::Show(watch, Heading { title, ending }))
    }

    /// The answer and its scope. The same element says “Searching” first, so that the answer is read aloud.
    pub fn answer(&self, entry: &Entry) -> Tag {
        let (text, class) = match (self.replies.first(), &self.failure) {
            (Some(reply @ Reply::Yes(..)), _) => (reply.headline(), "answer tone-lost"),
            (Some(reply @ Reply::No(_)), _) => (reply.headline(), "answer tone-ok"),
            (Some(reply), _) => (reply.headline(), "answer"),
            (None, Some(_)) => ("No answer.".to_owned(), "answer tone-soft"),
            (None, None) => ("Searching …".to_owned(), "answer tone-soft"),
        };
        let is_done = self.next_order().is_none();
        let answer = tag!(div, class: "check-answer")
            .child(tag!(p, class: class, role: "status", "data-done": is_done).text(text));
        let (Some(reply), Some(search)) = (self.replies.first(), self.searches.first()) else {
            return answer;
        };
        let terms = Explainer::of_lab();
        let line = |text: &str| terms.text(tag!(p, class: "answer-scope"), text);
        let why = match reply {
            Reply::Yes(why, _) => Some(terms.text(tag!(p, class: "answer-why"), &sentence(why))),
            _ => None,
        };
        let caveat = self.question.caveat;
        answer
            .maybe(why)
            .child(line(&self.question.scope(entry, search, reply)))
            .maybe((!caveat.is_empty()).then(|| line(caveat)))
    }

    /// What a proof rests on and what it has not tried, or what prevents a counterexample.
    pub fn cures(&self, entry: &Entry, on_play: &Callback<usize>) -> Tag {
        let is_proof = matches!(self.replies.first(), Some(Reply::No(_)));
        let rows = (1..).zip(self.question.cures).filter_map(|(nth, cure)| {
            let row = tag!(li).key(nth);
            match (self.replies.get(nth)?, is_proof) {
                (Reply::Yes(..), true) => {
                    let is_played = self.played == Some(nth);
                    let sign = tag!(span, "aria-hidden": "true").text(if is_played { "▶" } else { "▷" });
                    let button = tag!(button, "aria-pressed": truth(is_played), title: "Play what breaks without it");
                    Some(row.child(button.clicked(on_click(on_play, nth)).text(cure.name).child(sign)))
                }
                (Reply::No(states), false) => {
                    let proof = ["✓ proved in ", &words::whole(*states), " states"].concat();
                    Some(row.text(cure.name).child(tag!(small, class: "tone-ok").text(proof)))
                }
                _ => None,
            }
        });
        let rows: Vec<_> = rows.collect();
        let title = match (is_proof, rows.len()) {
            (true, _) => "This proof rests on",
            (false, 1) => "What prevents it",
            (false, _) => "Each of these prevents it",
        };
        let untried = self.searches.first().filter(|_| is_proof).and_then(|it| it.not_tried(entry));
        let untried = untried.map(|text| tag!(p, class: "answer-scope").text(text));
        tag!(section, class: "cures", hidden: rows.is_empty())
            .child(tag!(h2).text(title))
            .child(tag!(ul).children(rows))
            .maybe(untried)
    }

    /// The other laws and the figures of the search.
    pub fn details(&self, entry: &Entry, laws: &[LawInfo], on: &Callback<Msg>) -> Option<Tag> {
        let (findings, search) = (self.findings.as_ref()?, self.searches.first()?);
        let tables = report::all_laws(entry, findings, laws, &entry.unrelated(&search.knobs), on);
        Some(folded("All laws, and the figures of the search", false).child(tables))
    }
}
