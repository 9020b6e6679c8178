//! The search of the front page. Ranking, terms and results are a chunk, which comes with the first letter.

use super::lines::{Line, Place};
use super::manual::{self, Absent, Section};
use super::programs::{self, Program};
use super::{card, card_to, first_screen};
#[cfg(not(feature = "all-labs"))]
use crate::first_labs::interviews::{self, Listed};
use crate::shell::browser;
use crate::shell::route::Route;
use crate::shell::styles;
use crate::tabs::lesson;
use crate::terms;
use crate::terms::Explainer;
use crate::ui::hear;
#[cfg(feature = "all-labs")]
use design_catalog::interviews::{self, Listed};
use lab_kit::measure::numbers::counted;
use lab_kit::{Chunk, Listing, Missing, chunk};
use labs::LABS;
use labs::finder::{self, Entry};
use labs::terms::{TERMS, Term};
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

type Find = fn(&Search) -> Found;

static FIND: Chunk<Find> = chunk!(page_search: Find = find);

const STYLE: &str = include_str!("../../style/search.css");

/// The key of the words in the address, and that of a search which began in the manual.
const KEY: &str = "q";
const MANUAL_KEY: &str = "manual";

/// The terms that are shown. The page of terms has the others.
const TERMS_MAX: usize = 5;

/// A page of the site that is no lab.
struct Page {
    route: Route,
    title: &'static str,
    about: &'static str,
    keywords: &'static str,
}

static PAGES: [Page; 7] = [
    Page {
        route: Route::Board(String::new()),
        title: "Review a design",
        about: "Draw or import a system on the board, watch it run, and find out how it fails.",
        keywords: "board whiteboard architecture diagram draw import compose simulator my designs",
    },
    Page {
        route: Route::OnCall(String::new()),
        title: "On call",
        about: "Mitigate eight real outages, and then prevent them.",
        keywords: "outage incident postmortem sre metastable square slack dynamodb circleci twilio canva",
    },
    Page {
        route: Route::Interview,
        title: "Prepare for an interview",
        about: "Design problems, step by step or as a mock interview, and a path through the labs in eight days.",
        keywords: "system design job week plan preparation mock practise practice requirements estimation \
            back-of-the-envelope deep dive",
    },
    Page {
        route: Route::Cards,
        title: "Interview cards",
        about: "The cards of all labs on one page, ready to print.",
        keywords: "system design flashcards cheat sheet questions answers printable",
    },
    Page {
        route: Route::Teach,
        title: "Teach",
        about: "Embed a lab, set a task, judge the links, and work offline.",
        keywords: "teachers embed iframe task judge offline classroom course lecture students homework",
    },
    Page {
        route: Route::Terms,
        title: "Terms",
        about: "The words that the labs use, each in one sentence.",
        keywords: "glossary dictionary definitions",
    },
    Page {
        route: Route::Numbers,
        title: "Check our numbers",
        about: "The labs beside published numbers and formulas.",
        keywords: "published formulas sources",
    },
];

/// The state of the search field.
pub struct Search {
    words: String,
    missing: Option<Missing>,
    /// The search began on a page of the manual, whose sections then come first.
    is_from_manual: bool,
    on: Callback<SearchMsg>,
}

/// What happens to a search.
pub enum SearchMsg {
    /// The user has typed this.
    Typed(String),
    /// More can be searched, or the chunk cannot be loaded.
    Loaded(Option<Missing>),
}

/// The answer to a search.
pub struct Found {
    /// One sentence, for the line below the field.
    pub status: String,
    /// The pages, labs and terms.
    pub results: Option<Tag>,
}

impl Search {
    /// It has the words of the address, if any. `on` must lead to [`Search::update`].
    pub fn new(on: Callback<SearchMsg>) -> Search {
        let fragment = browser::fragment();
        let query = fragment.split_once('?').and_then(|it| it.1.split_once('='));
        let query = query.filter(|(key, _)| [KEY, MANUAL_KEY].contains(key));
        let words = query.and_then(|(_, words)| js_sys::decode_uri_component(words).ok());
        let is_from_manual = query.is_some_and(|(key, _)| key == MANUAL_KEY);
        let mut search = Search { words: String::new(), missing: None, is_from_manual, on };
        if let Some(words) = words {
            search.look_for(words.into());
        }
        search
    }

    /// Takes a message.
    pub fn update(&mut self, msg: SearchMsg) {
        match msg {
            SearchMsg::Typed(words) => {
                // *Back* from a result finds the words in the address.
                let key = if self.is_from_manual { MANUAL_KEY } else { KEY };
                let query =
                    ["?", key, "=", &String::from(js_sys::encode_uri_component(&words))].concat();
                browser::replace_fragment(
                    &(Route::Gallery.write() + if words.is_empty() { "" } else { &query }),
                );
                self.look_for(words);
            }
            SearchMsg::Loaded(missing) => self.missing = missing,
        }
    }

    fn look_for(&mut self, words: String) {
        self.words = words;
        if FIND.here().is_none() {
            let on = self.on.clone();
            spawn_local(async move { on.emit(SearchMsg::Loaded(FIND.load(|_| ()).await.err())) });
        }
    }

    /// The field.
    pub fn field(&self) -> Tag {
        tag!(input, "type": "search", "aria-label": "Search the labs and the manual", placeholder: "Search: quorum, B-tree, lock …",
            autocorrect: "off", autocapitalize: "off", spellcheck: "false")
            .value(self.words.clone().into())
            .typed(self.on.reform(|event: InputEvent| SearchMsg::Typed(hear::input(&event).value())))
    }

    /// What is found, unless the field is empty.
    pub fn found(&self) -> Option<Found> {
        if self.words.trim_ascii().is_empty() {
            return None;
        }
        let status = match (FIND.here(), self.missing) {
            (Some(find), _) => return Some(find(self)),
            (None, None) => "Searching…".to_owned(),
            (None, Some(why)) => {
                ["The search could not be loaded: ", &why.to_string(), "."].concat()
            }
        };
        Some(Found { status, results: None })
    }
}

/// What a search finds of each kind, best first.
#[derive(Default)]
struct Hits {
    labs: Vec<&'static Listing>,
    pages: Vec<&'static Page>,
    problems: Vec<&'static Listed>,
    programs: Vec<&'static Program>,
    terms: Vec<&'static Term>,
    is_corrected: bool,
}

impl Hits {
    /// All kinds are searched together, so that a correct term is not taken for a mistyped lab.
    fn of(search: &str) -> Hits {
        let mut entries = finder::labs();
        entries.extend(PAGES.iter().map(|page| Entry::new(page.title, &[page.keywords], &[])));
        entries.extend(TERMS.iter().map(|term| Entry::new(term.name, term.forms, &[])));
        let first_problem = entries.len();
        entries.extend(
            interviews::LIST
                .iter()
                .map(|problem| Entry::new(problem.name, &[problem.also, "design"], &[])),
        );
        let (first_program, programs) = (entries.len(), programs::all());
        entries.extend(programs.iter().map(|program| program.entry()));
        let ranking = finder::rank(&entries, search);
        let from = |first| ranking.places.iter().filter_map(move |place| place.checked_sub(first));
        if ranking.is_corrected {
            // No card has these words, but a story or a lesson may.
            let lines =
                Vec::from_iter(LABS.iter().filter_map(|lab| Some((lab, line(lab, search)?))));
            let entries =
                Vec::from_iter(lines.iter().map(|(_, line)| Entry::new("", &[], &[line.text])));
            let labs = Vec::from_iter(
                finder::best_first(&entries, search).into_iter().map(|nth| lines[nth].0),
            );
            if !labs.is_empty() {
                return Hits { labs, ..Hits::default() };
            }
        }
        Hits {
            labs: from(0).filter_map(|nth| LABS.get(nth)).collect(),
            pages: from(LABS.len()).filter_map(|nth| PAGES.get(nth)).collect(),
            terms: from(LABS.len() + PAGES.len()).filter_map(|nth| TERMS.get(nth)).collect(),
            problems: from(first_problem).filter_map(|nth| interviews::LIST.get(nth)).collect(),
            programs: from(first_program).map(|nth| programs[nth]).collect(),
            is_corrected: ranking.is_corrected,
        }
    }

    fn status(&self, sections: &Result<Vec<Section>, Absent>) -> String {
        let kinds = [
            (self.pages.len(), "page"),
            (self.problems.len(), "mock interview"),
            (self.labs.len(), "lab"),
            (self.programs.len(), "program"),
            (self.terms.len(), "term"),
        ];
        let counts = kinds.into_iter().filter(|(count, _)| *count > 0);
        let counts: Vec<_> = counts.map(|(count, kind)| counted(count as u64, kind)).collect();
        let spelling = if self.is_corrected { " with a similar spelling" } else { "" };
        let found = (!counts.is_empty()).then(|| counts.join(", ") + spelling);
        match (found, sections.as_ref().map(Vec::len)) {
            (None, Ok(0)) => "Nothing has these words. Try fewer.".to_owned(),
            (None, Err(Absent::Loading)) => "Searching…".to_owned(),
            (Some(found), Ok(0) | Err(Absent::Loading)) => found,
            (found, Err(Absent::Failed)) => {
                found.unwrap_or_else(|| "No lab has these words".to_owned())
                    + ". The manual could not be loaded."
            }
            (found, Ok(count)) => {
                let before = found.map(|it| it + ", ").unwrap_or_default();
                before + &counted(count as u64, "section") + " of the manual"
            }
        }
    }
}

fn line(lab: &Listing, search: &str) -> Option<Line> {
    Line::find(lab.card.slug, lab.card.title, search)
}

/// A featured lab's shortcut and line, where a search has words of these, and none but those of the lab's name besides.
fn shortcut(lab: &Listing, search: &str) -> Option<(&'static str, &'static str, Route)> {
    let ((label, route), line) = first_screen::shortcut(lab).zip(first_screen::tagline(lab))?;
    let has = |more: &[&str]| Entry::new(lab.card.title, &[lab.card.slug], more).matches(search);
    (has(&[label, line]) && !has(&[])).then_some((label, line, route))
}

/// The card of a lab with the line that has matched. It opens at that line.
fn result(lab: &'static Listing, search: &str) -> Tag {
    if let Some((label, line, route)) = shortcut(lab, search) {
        let label = tag!(b).text([label, ": "].concat());
        return card_to(lab, &route).child(tag!(p, class: "matched").child(label).text(line));
    }
    let Some(line) = line(lab, search) else { return card(lab) };
    let place = match line.place {
        Place::Stop(stop) => format!("Stop {stop}: "),
        Place::Topic(_) | Place::Lesson => "Lesson: ".to_owned(),
        Place::Interview => "Interview: ".to_owned(),
    };
    let quote = lesson::prose(
        tag!(p, class: "matched").child(tag!(b).text(place)),
        line.text,
        &Explainer::silent(),
    );
    card_to(lab, &line.route(lab.card.slug)).child(quote).on_click(move |event| {
        let is_sentence = matches!(line.place, Place::Lesson | Place::Interview);
        lesson::open_at(
            (is_sentence && hear::is_plain(&event)).then_some(lesson::Wanted::Sentence(line.text)),
        )
    })
}

fn find(state: &Search) -> Found {
    styles::adopt(STYLE);
    let search = state.words.as_str();
    let hits = Hits::of(search);
    let sections = manual::find(search, state.on.reform(|()| SearchMsg::Loaded(None)));
    let status = hits.status(&sections);
    let sections = sections.unwrap_or_default();
    let page = |page: &&Page| {
        let link = tag!(a, href: page.route.write()).text(page.title);
        tag!(li).child(link).child(tag!(p).text(page.about))
    };
    let pages = tag!(ul).children(hits.pages.iter().map(page));
    let problems = tag!(ul).children(hits.problems.iter().map(|problem| {
        let link =
            tag!(a, href: Route::MockInterview(problem.key.to_owned()).write()).text(problem.name);
        let steps = tag!(a, href: Route::Walkthrough(problem.key.to_owned()).write())
            .text("Learn it step by step");
        tag!(li).child(link).child(tag!(p).text([problem.prompt, " "].concat()).child(steps))
    }));
    let labs =
        tag!(div, class: "cards beside").children(hits.labs.iter().map(|lab| result(lab, search)));
    let programs = tag!(ul).children(hits.programs.iter().map(|program| program.row()));
    let entries = finder::labs();
    let term = |term: &&'static Term| terms::row(term, finder::lab_of(term, &entries));
    let terms = tag!(dl).children(hits.terms.iter().take(TERMS_MAX).map(term));
    let more = (hits.terms.len() > TERMS_MAX)
        .then(|| tag!(a, href: terms::address(search)).text("More terms"));
    let section = |class: &'static str, title: &'static str, is_empty: bool| {
        tag!(section, class: class, hidden: is_empty).child(tag!(h2).text(title))
    };
    let manual = section("found-manual", "Manual", sections.is_empty());
    let mut manual = Some(manual::list(manual, &sections, search));
    let results = tag!(div, class: "found")
        .maybe(manual.take_if(|_| state.is_from_manual || hits.is_corrected))
        .child(section("found-pages", "Pages", hits.pages.is_empty()).child(pages))
        .child(section("found-pages", "Mock interviews", hits.problems.is_empty()).child(problems))
        .child(section("found-labs", "Labs", hits.labs.is_empty()).child(labs))
        .child(
            section("found-programs", "Programs of one file", hits.programs.is_empty())
                .child(programs),
        )
        .child(section("found-terms", "Terms", hits.terms.is_empty()).child(terms).maybe(more))
        .maybe(manual);
    Found { status, results: Some(results) }
}
