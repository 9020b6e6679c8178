//! The state and the rules.

use super::collection::{self, Collection, Operator};
use super::index::{self, Index};
use super::messages::{self, Action, Event, Fact, Merge};
use super::observer::{Reply, Text};
use super::params::{Mistake, Settings};
use super::properties;
use super::query::{self, TEXT_WORDS_MAX};
use super::walk::Walk;
use kernel::{
    Allowance, Aside, Budget, Class, Cx, Delay, Draw, Figure, Fold, Law, Metric, Model, Said,
    Search, Span, Time,
};
use std::ops::Range;
use std::rc::Rc;
use text_index::{DocId, Form, Segment, Simple};

/// The most live texts. A further one replaces the oldest.
pub const LIVE_MAX: usize = 8;
/// The changing menu deletes a text when it has so many.
const CHANGING_LIVE: usize = 6;
/// The most texts of a run.
pub const IDS_MAX: usize = 99;

/// The time for one word to reach its list.
const WORD: Span = Span::millis(600);
const LOOK: Span = Span::millis(1_300);
const MERGE: Span = Span::millis(1_200);

const PAUSES: Draw = Draw::next(0);
const VICTIMS: Draw = Draw::next(1);
const PHASE: Draw = Draw::next(2);

/// A search engine with a few short texts.
#[derive(Clone, Debug)]
pub struct FullTextSearch {
    pub(super) settings: Settings,
}

/// What the engine is busy with, and the picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Focus {
    Index,
    /// A look of the query's walk, from 0.
    Walk(u8),
    Ranking,
}

/// How far the run's own writes and its query have come.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Script {
    written: u8,
    /// The words of the next text that the analyzer has read.
    pub words: u8,
    has_begun: bool,
    /// By hand, whether the user has asked.
    pub has_asked: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub index: Index,
    /// The observer's record. Ids count from 1.
    pub texts: Vec<Text>,
    pub query: Rc<str>,
    pub focus: Focus,
    pub script: Script,
    /// The observer asks the query after each change. The reply follows from the fields above.
    pub reply: Aside<Rc<Reply>>,
    written_at: Aside<Vec<Time>>,
    copied: Aside<u32>,
}

impl State {
    pub fn live(&self) -> impl Iterator<Item = &Text> {
        self.texts.iter().filter(|text| !text.is_deleted)
    }

    pub fn next_id(&self) -> DocId {
        self.texts.len() as DocId + 1
    }

    pub fn has_room(&self) -> bool {
        self.texts.len() < IDS_MAX
    }

    /// Makes the buffer a segment, and returns the ids of its texts.
    fn refresh(&mut self) -> Vec<DocId> {
        self.texts.iter_mut().for_each(|text| text.is_refreshed = true);
        self.index.refresh()
    }

    /// The id of the live stuffed text.
    pub fn stuffed(&self) -> Option<DocId> {
        self.live().filter(|text| text.is_stuffed).last().map(|text| text.id)
    }
}

type Step<'a, 'b> = &'a mut Cx<'b, FullTextSearch>;

impl FullTextSearch {
    /// The texts that the run has yet to write.
    pub(super) fn coming_texts(&self, state: &State) -> impl Iterator<Item = Rc<str>> {
        let places = (state.script.written..self.settings.writes).take(IDS_MAX - state.texts.len());
        places.map_while(|nth| self.settings.texts.text(nth.into()))
    }

    pub(super) fn next_text(&self, state: &State) -> Option<Rc<str>> {
        self.coming_texts(state).next()
    }

    pub(super) fn walk(&self, state: &State) -> Walk {
        Walk::new(
            &state.index.segments,
            &query::as_run(&state.query, &self.settings),
            &state.reply.0.hits,
        )
    }

    /// The run reads a word, and writes the text after its last word. The changing menu first makes room.
    fn play_script(&self, state: &mut State, cx: Step<'_, '_>) {
        let is_changing = self.settings.texts == Collection::Changing;
        if !std::mem::replace(&mut state.script.has_begun, true) && self.settings.is_buffered() {
            // With a random phase, a write comes at any point between two refreshes with the same chance.
            let least = if is_changing { Span::ZERO } else { self.settings.refresh };
            let wait = cx.delay(PHASE, Delay::Between(least, self.settings.refresh));
            cx.after_once(wait, Event::Refresh);
        }
        let Some(text) = self.next_text(state) else { return };
        Self::show_index(state, cx);
        // The victim is searchable, so every text that the run writes reaches a refresh.
        let live: Vec<_> =
            state.live().filter(|text| text.is_refreshed).map(|text| text.id).collect();
        let is_full = state.live().count() >= CHANGING_LIVE && !live.is_empty();
        if is_changing && is_full && state.script.words == 0 {
            let victim = live[cx.choose(VICTIMS, live.len() as u32) as usize];
            self.delete(state, victim, cx);
            return cx.after(LOOK, Event::Script);
        }
        let mut terms = query::terms(&text, self.settings.analyzer());
        let (read, count) = (usize::from(state.script.words), terms.len());
        if count <= TEXT_WORDS_MAX {
            cx.tell(Fact::Read { id: state.next_id(), term: terms.swap_remove(read) });
            if read + 1 < count {
                state.script.words += 1;
                return cx.after(WORD, Event::Script);
            }
        }
        state.script.written += 1;
        self.write(state, text, false, cx);
        if self.next_text(state).is_some() {
            let pause =
                cx.delay(PAUSES, Delay::Between(WORD, if is_changing { WORD * 4 } else { WORD }));
            cx.after(pause, Event::Script);
        }
    }

    /// Puts a text into the buffer, and into the observer's record.
    fn store(&self, state: &mut State, words: Rc<str>) -> DocId {
        let (id, analyzer) = (state.next_id(), self.settings.analyzer());
        state.index.buffer.add(id, &words, &analyzer);
        let is_stuffed = query::terms(&words, analyzer).len() >= collection::REPEATS;
        state.texts.push(Text { id, words, is_stuffed, is_refreshed: false, is_deleted: false });
        id
    }

    /// Makes one segment of the first texts, and leaves room for one of the user's.
    fn fill(&self, state: &mut State) {
        for words in Vec::from_iter(self.coming_texts(state).take(LIVE_MAX - 1)) {
            self.store(state, words);
            state.written_at.0.push(Time::ZERO);
        }
        state.script.written = self.settings.writes;
        state.refresh();
    }

    fn write(&self, state: &mut State, words: Rc<str>, is_typed: bool, cx: Step<'_, '_>) {
        let oldest = state.live().next().map(|text| text.id);
        if let Some(oldest) = oldest.filter(|_| state.live().count() >= LIVE_MAX) {
            cx.tell(Fact::Full(oldest));
            self.delete(state, oldest, cx);
        }
        let id = self.store(state, words.clone());
        // A text that the run was reading begins again, under the next id.
        state.script.words = 0;
        let mut at = Time::ZERO;
        cx.record(|now| at = now);
        state.written_at.0.push(at);
        cx.tell(Fact::Written(id, is_typed.then_some(words)));
        if self.settings.is_buffered() {
            cx.after_once(self.settings.refresh, Event::Refresh);
            self.ask(state);
        } else {
            self.refresh(state, cx);
        }
    }

    fn delete(&self, state: &mut State, id: DocId, cx: Step<'_, '_>) {
        state.index.delete(id);
        let text = &mut state.texts[id as usize - 1];
        text.is_deleted = true;
        cx.tell(Fact::Deleted { id, is_marked: text.is_refreshed });
        self.ask(state);
    }

    fn refresh(&self, state: &mut State, cx: Step<'_, '_>) {
        let ids = state.refresh();
        if ids.is_empty() {
            return;
        }
        Self::show_index(state, cx);
        for id in ids {
            let mut wait = Span::ZERO;
            cx.record(|now| wait = now.since(state.written_at.0[id as usize - 1]));
            cx.tell(Fact::Refreshed { id, wait });
        }
        self.ask(state);
        if self.settings.is_buffered() {
            if state.index.due_merge(self.settings.segments).is_some() {
                cx.after_once(MERGE, Event::Merge);
            }
        } else {
            self.merge_due(state, cx);
        }
    }

    fn merge_due(&self, state: &mut State, cx: Step<'_, '_>) {
        while let Some(pair) = state.index.due_merge(self.settings.segments) {
            self.merge(state, pair, cx);
        }
    }

    fn merge(&self, state: &mut State, of: Range<usize>, cx: Step<'_, '_>) {
        Self::show_index(state, cx);
        let before = state.reply.0.clone();
        if self.settings.mistake == Mistake::MergeForgetsMarks {
            let text = |id: DocId| &*state.texts[id as usize - 1].words;
            state.index.forget_marks(of.clone(), text, self.settings.analyzer());
        }
        let ids = |segment: &Segment| segment.docs().map(|doc| doc.id).collect();
        let sources = state.index.segments[of.clone()].iter().map(ids).collect();
        let dropped = state.index.merge(of.clone());
        self.ask(state);
        let merge = Merge { of, sources, dropped, is_neutral: before.hits == state.reply.0.hits };
        state.copied.0 += merge.copied();
        cx.tell(Fact::Merged(merge));
    }

    /// Writes a text that has the query's words and repeats the last one, in place of an earlier such text.
    fn stuff(&self, state: &mut State, cx: Step<'_, '_>) {
        self.unstuff(state, cx);
        let query = query::parse(&state.query, Simple(Form::AsWritten));
        let wanted = query::words(&query).into_iter().filter(|word| !word.is_excluded);
        self.write(
            state,
            collection::stuffed(&wanted.map(|word| word.term).collect::<Vec<_>>()),
            false,
            cx,
        );
        self.refresh(state, cx);
        Self::rank(state, cx);
    }

    fn unstuff(&self, state: &mut State, cx: Step<'_, '_>) {
        if let Some(id) = state.stuffed() {
            self.delete(state, id, cx);
        }
    }

    /// The observer asks the query.
    fn ask(&self, state: &mut State) {
        let hits = state.index.search(&query::as_run(&state.query, &self.settings), &self.settings);
        state.reply.0 =
            Rc::new(Reply::judged(hits, &state.texts, &state.query, self.settings.analyzer()));
    }

    fn look(&self, state: &mut State, nth: u8, cx: Step<'_, '_>) {
        cx.cancel(&Event::Walk);
        let Some(look) = self.walk(state).looks.into_iter().nth(nth.into()) else {
            return Self::rank(state, cx);
        };
        state.focus = Focus::Walk(nth);
        cx.tell(Fact::Looked { id: look.id, verdict: look.verdict });
        cx.after(LOOK, Event::Walk);
    }

    fn rank(state: &mut State, cx: Step<'_, '_>) {
        cx.cancel(&Event::Walk);
        state.focus = Focus::Ranking;
        let hits = &state.reply.0.hits;
        cx.tell(Fact::Ranked { hits: hits.len() as u32, best: hits.first().map(|hit| hit.id) });
    }

    fn show_index(state: &mut State, cx: Step<'_, '_>) {
        cx.cancel(&Event::Walk);
        state.focus = Focus::Index;
    }

    /// Books the run's own query, once all its texts are searchable and merged.
    fn plan_query(&self, state: &mut State, cx: Step<'_, '_>) {
        let is_settled = state.index.buffer.docs().next().is_none()
            && state.index.due_merge(self.settings.segments).is_none();
        let is_due = !self.settings.by_hand && !state.script.has_asked;
        if is_settled && is_due && self.next_text(state).is_none() {
            state.script.has_asked = true;
            cx.after(LOOK + WORD, Event::Search);
        }
    }
}

impl Model for FullTextSearch {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const BUDGETS: &'static [Allowance] = messages::BUDGETS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = &[Metric {
        key: "wait",
        label: "Time until a text is searchable",
        unit: "s",
        fold: Fold::Spans(
            |fact| if let Fact::Refreshed { wait, .. } = fact { Some(*wait) } else { None },
        ),
    }];
    const MEASURED_FIGURES: &'static [&'static str] = &["copies", "marked", "best_score"];

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let mut state = State {
            index: Index::default(),
            texts: Vec::new(),
            query: self.settings.texts.query(self.settings.operator).into(),
            focus: Focus::Index,
            script: Script::default(),
            reply: Aside::default(),
            written_at: Aside::default(),
            copied: Aside::default(),
        };
        if self.settings.by_hand {
            self.fill(&mut state);
            return (state, Vec::new());
        }
        (state, vec![(WORD, Event::Script)])
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match (event, state.focus) {
            (Event::Script, _) => self.play_script(state, cx),
            (Event::Refresh, _) => {
                self.refresh(state, cx);
                if self.next_text(state).is_some() {
                    cx.after_once(self.settings.refresh, Event::Refresh);
                }
            }
            (Event::Merge, _) => self.merge_due(state, cx),
            (Event::Search, Focus::Index) => self.look(state, 0, cx),
            (Event::Walk, Focus::Walk(nth)) => self.look(state, nth + 1, cx),
            (Event::Search | Event::Walk, _) => {}
        }
        self.plan_query(state, cx);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        Self::show_index(state, cx);
        if self.settings.by_hand
            && matches!(action, Action::Search | Action::Ask(_) | Action::Stuff)
        {
            state.script.has_asked = true;
            self.ask(state);
        }
        match action {
            Action::Search => {
                cx.tell(Fact::Asked { query: state.query.clone(), is_again: true });
                self.look(state, 0, cx);
            }
            Action::Write => self.write(
                state,
                self.settings.texts.further_text(state.texts.len()).into(),
                false,
                cx,
            ),
            Action::Add(text) => self.write(state, text, true, cx),
            Action::Merge => {
                let segments = state.index.segments.len();
                cx.tell(Fact::Forced { is_merge: true, is_idle: segments == 0 });
                if segments > 0 {
                    // By hand, the observer may have no answer yet to compare with that after the merge.
                    self.ask(state);
                    self.merge(state, 0..segments, cx);
                }
            }
            Action::Refresh => {
                let is_idle = state.index.buffer.docs().next().is_none();
                cx.tell(Fact::Forced { is_merge: false, is_idle });
                self.refresh(state, cx);
            }
            Action::Delete(id) => self.delete(state, id, cx),
            Action::Stuff => self.stuff(state, cx),
            Action::Unstuff => self.unstuff(state, cx),
            Action::Ask(query) => {
                cx.tell(Fact::Asked { query: query.clone(), is_again: false });
                state.query = query;
                self.ask(state);
                if self.settings.by_hand { self.look(state, 0, cx) } else { Self::rank(state, cx) }
            }
            Action::Browse => {}
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        out.push(Action::Search);
        out.extend(state.has_room().then_some(Action::Write));
        out.push(Action::Merge);
        out.extend(self.settings.is_buffered().then_some(Action::Refresh));
        out.extend(state.live().map(|text| Action::Delete(text.id)));
        out.extend(state.has_room().then_some(Action::Stuff));
        out.extend(
            Operator::ALL.iter().map(|it| Action::Ask(self.settings.texts.query(*it).into())),
        );
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(state.stuffed().map(|_| Action::Unstuff));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::Search | Action::Merge | Action::Refresh | Action::Browse => true,
            Action::Write | Action::Stuff => state.has_room(),
            Action::Unstuff => state.stuffed().is_some(),
            Action::Add(text) => state.has_room() && query::check_text(text).is_ok(),
            Action::Ask(query) => query::check_query(query).is_ok(),
            Action::Delete(id) => state.live().any(|text| text.id == *id),
        }
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        action.price()
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        *action == Action::Stuff
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.said()
    }

    fn name_event(&self, event: &Event) -> String {
        event.words()
    }

    fn name_action(&self, action: &Action) -> String {
        action.words()
    }

    fn write_action(&self, action: &Action) -> String {
        action.text()
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figure = |key, label, value| Figure { key, label, value, unit: "" };
        let count = |count: usize| Some(count as f64);
        let (hits, written) = (&state.reply.0.hits, state.texts.len());
        let copies = (written > 0).then(|| f64::from(state.copied.0) / written as f64);
        vec![
            figure("hits", "Hits", count(hits.len())),
            figure("best_score", "Best score", hits.first().map(|hit| hit.score)),
            figure("written", "Texts written", count(written)),
            figure("copies", "Merge copies per text", copies),
            figure(
                "marked",
                "Deleted texts in the index",
                count(index::marked(&state.index.segments).len()),
            ),
        ]
    }
}
