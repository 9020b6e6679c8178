//! Addresses: what stands behind the `#` says which page it is, and on a lab's page which run.

use kernel::link::{is_of_page, unstuck};

/// Where a person is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Route {
    /// The list of all labs.
    Gallery,
    /// The board, with its query.
    Board(String),
    /// The list of all terms.
    Terms,
    /// The labs' numbers beside those of their sources.
    Numbers,
    /// The problems of the mock interview, and the plan of eight days.
    Interview,
    /// A mock interview, with the rest of the address: a problem, and perhaps a report.
    MockInterview(String),
    /// A problem step by step, with the rest of the address: the problem, and perhaps a place in it.
    Walkthrough(String),
    /// The interview cards of all labs.
    Cards,
    /// What a teacher can do.
    Teach,
    /// Real outages to play, with the rest of the address: a case and a shift.
    OnCall(String),
    /// One lab.
    Lab {
        /// Which lab.
        slug: String,
        /// The run, as a link carries it; empty for the opening preset.
        link: String,
        /// The options of a frame in another page; `None` for the whole page.
        embed: Option<String>,
        /// What is measured over many runs of it; empty where nothing is.
        many: String,
        /// What the lab's panel of *For real* shows; empty where nothing is said of it.
        real: String,
        /// What the guide shows, with its key: `story=3`, `task=blocked`, `question=crash`; empty where nothing is
        /// said of it. A task may follow another part: see [`with_task`].
        guide: String,
        /// The key of the tab; empty where the rest of the address says which it is. That of the lesson may have a
        /// section: see [`lesson_tab`].
        tab: String,
    },
    /// Two runs of one lab side by side.
    Compare {
        /// Which lab.
        slug: String,
        /// The left run, as a link carries it.
        left: String,
        /// The right run.
        right: String,
        /// What is measured over many runs of both; empty where nothing is.
        many: String,
    },
    /// No page of this site.
    Unknown(String),
}

/// In the place of the right run of a comparison: the left one, with one parameter turned that matters.
pub const CONTRAST: &str = "contrast";

/// The key of a stop of the story.
pub const STORY: &str = "story=";
/// The key of a task.
pub const TASK: &str = "task=";
/// The key of a question of *Check*.
pub const QUESTION: &str = "question=";
/// The key of the run on the stage, where the link is the solution of a task and another run.
const PLAY: &str = "play=";

/// The path of the board.
const BOARD: &str = "board";
/// The path of the list of terms.
const TERMS: &str = "terms";
/// The path of the list of numbers.
const NUMBERS: &str = "numbers";
/// The path of the plan before an interview.
const INTERVIEW: &str = "interview";
/// The path of a mock interview, before its problem.
const MOCK: &str = "interview/mock/";
/// The path of a walkthrough, before its problem.
const WALKTHROUGH: &str = "interview/learn/";
/// The path of the interview cards.
const CARDS: &str = "interview/cards";
/// The path of the page for teachers.
const TEACH: &str = "teach";
/// The path of the outages.
const ON_CALL: &str = "lab/on-call";
/// The flag of a frame, and the key of its options.
const EMBED: &str = "embed";
/// The key of what is measured over many runs.
const MANY: &str = "many=";
/// The key of what is shown for real.
const REAL: &str = "real=";
/// The key of the tab.
const TAB: &str = "tab=";
/// The tab of an address that opens *Learn* at its lesson.
const LESSON: &str = "lesson";
/// The key of a section of that lesson.
const SECTION: &str = "section=";

/// The tab of an address that opens the lesson at the section with this id, or at its beginning.
pub fn lesson_tab(section: &str) -> String {
    if section.is_empty() { LESSON.to_owned() } else { [LESSON, "&", SECTION, section].concat() }
}

/// The section that such a tab names.
pub fn lesson_section(tab: &str) -> Option<&str> {
    let rest = tab.strip_prefix(LESSON)?;
    rest.strip_prefix('&').map_or(rest.is_empty().then_some(""), |part| part.strip_prefix(SECTION))
}

impl Route {
    /// Reads a fragment, with or without its `#`.
    pub fn read(fragment: &str) -> Route {
        let fragment = unstuck(fragment);
        let text = fragment.strip_prefix('#').unwrap_or(&fragment);
        let (path, query) = text.split_once('?').unwrap_or((text, ""));
        let path = path.trim_matches('/');
        if let Some(slug) = path.strip_prefix("compare/").filter(|slug| !slug.contains('/')) {
            let run = |key: &str| {
                let value = query.split('&').find_map(|part| part.strip_prefix(key));
                unwrapped(value.unwrap_or_default())
            };
            let (left, right, many) = (run("a="), run("b="), run(MANY));
            return Route::Compare { slug: slug.to_owned(), left, right, many };
        }
        let with_query = |rest| [rest, if query.is_empty() { "" } else { "?" }, query].concat();
        if let Some(problem) = path.strip_prefix(MOCK) {
            return Route::MockInterview(with_query(problem));
        }
        if let Some(problem) = path.strip_prefix(WALKTHROUGH) {
            return Route::Walkthrough(with_query(problem));
        }
        if let Some(case) =
            path.strip_prefix(ON_CALL).filter(|it| it.is_empty() || it.starts_with('/'))
        {
            return Route::OnCall(with_query(case));
        }
        match path.strip_prefix("lab/") {
            _ if path.is_empty() => Route::Gallery,
            _ if path == BOARD => Route::Board(query.to_owned()),
            _ if path == TERMS => Route::Terms,
            _ if path == NUMBERS => Route::Numbers,
            _ if [INTERVIEW, MOCK, WALKTHROUGH]
                .iter()
                .any(|list| list.trim_end_matches('/') == path) =>
            {
                Route::Interview
            }
            _ if path == CARDS => Route::Cards,
            _ if path == TEACH => Route::Teach,
            Some(slug) if !slug.contains('/') => {
                let parts = query.split('&').filter(|part| !part.is_empty());
                let (of_page, link): (Vec<_>, Vec<_>) =
                    parts.partition(|part| is_of_page(part) || part.starts_with(PLAY));
                let embed = of_page.iter().find_map(|part| part.strip_prefix(EMBED));
                let embed = embed.map(|options| options.trim_start_matches('=').to_owned());
                let value = |key: &str| {
                    let value = of_page.iter().find_map(|part| part.strip_prefix(key));
                    value.unwrap_or_default().to_owned()
                };
                let (slug, many, real) = (slug.to_owned(), value(MANY), value(REAL));
                let first = |keys: &[&str]| {
                    of_page
                        .iter()
                        .copied()
                        .find(|part| keys.iter().any(|key| part.starts_with(key)))
                };
                let guide = [first(&[STORY, QUESTION, PLAY]), first(&[TASK])];
                let guide = Vec::from_iter(guide.into_iter().flatten()).join("&");
                let tab = match (value(TAB), value(SECTION)) {
                    (tab, section) if !section.is_empty() && ["", LESSON].contains(&&*tab) => {
                        lesson_tab(&section)
                    }
                    (tab, _) => tab,
                };
                Route::Lab { slug, link: link.join("&"), embed, many, real, guide, tab }
            }
            _ => Route::Unknown(path.to_owned()),
        }
    }

    /// Whether it is a lab's whole page at a stop of the story, and says nothing else.
    pub fn is_stop(&self) -> bool {
        let Route::Lab { link, embed: None, many, real, guide, tab, .. } = self else {
            return false;
        };
        let is_number = |stop: &str| stop.parse::<usize>().is_ok();
        [link, many, real, tab].iter().all(|part| part.is_empty())
            && (guide.is_empty() || guide.strip_prefix(STORY).is_some_and(is_number))
    }

    /// Whether it is a lab's whole page at the opening of *Play*, and says nothing else.
    pub fn opens_play(&self) -> bool {
        let Route::Lab { link, embed: None, many, real, guide, tab, .. } = self else {
            return false;
        };
        tab == "play" && [link, many, real, guide].iter().all(|part| part.is_empty())
    }

    /// The fragment, with its `#`.
    pub fn write(&self) -> String {
        match self {
            Route::Gallery => "#/".to_owned(),
            Route::Board(query) => {
                ["#/", BOARD, if query.is_empty() { "" } else { "?" }, query].concat()
            }
            Route::Terms => ["#/", TERMS].concat(),
            Route::Numbers => ["#/", NUMBERS].concat(),
            Route::Interview => ["#/", INTERVIEW].concat(),
            Route::MockInterview(rest) => ["#/", MOCK, rest].concat(),
            Route::Walkthrough(rest) => ["#/", WALKTHROUGH, rest].concat(),
            Route::Cards => ["#/", CARDS].concat(),
            Route::Teach => ["#/", TEACH].concat(),
            Route::OnCall(rest) => ["#/", ON_CALL, rest].concat(),
            Route::Unknown(path) => format!("#/{path}"),
            Route::Compare { slug, left, right, many } => {
                let (left, right) = (wrapped(left), wrapped(right));
                let many = if many.is_empty() { String::new() } else { ["&", MANY, many].concat() };
                format!("#/compare/{slug}?a={left}&b={right}{many}")
            }
            Route::Lab { slug, link, embed, many, real, guide, tab } => {
                let embed = match embed.as_deref() {
                    None => String::new(),
                    Some("") => EMBED.to_owned(),
                    Some(options) => [EMBED, "=", options].concat(),
                };
                let value = |key: &str, value: &String| {
                    if value.is_empty() { String::new() } else { [key, value].concat() }
                };
                let (tab, many, real) = (value(TAB, tab), value(MANY, many), value(REAL, real));
                let mut text = ["#/lab/", slug].concat();
                let parts = [&embed, &tab, &many, &real, guide, link]
                    .into_iter()
                    .filter(|part| !part.is_empty());
                for (nth, part) in parts.enumerate() {
                    text.push(if nth == 0 { '?' } else { '&' });
                    text.push_str(part);
                }
                text
            }
        }
    }

    /// The page of a lab at the start of its story.
    pub fn lab(slug: &str) -> Route {
        Route::run(slug, String::new())
    }

    /// A section of a lab's lesson by its id, or the lesson's beginning.
    pub fn lesson(slug: &str, section: &str) -> Route {
        let mut route = Route::lab(slug);
        if let Route::Lab { tab, .. } = &mut route {
            *tab = lesson_tab(section);
        }
        route
    }

    /// The page of a run, as a link carries it.
    pub fn run(slug: &str, link: String) -> Route {
        let (slug, many, real) = (slug.to_owned(), String::new(), String::new());
        Route::Lab { slug, link, embed: None, many, real, guide: String::new(), tab: String::new() }
    }

    /// The same page, on which the guide shows this.
    pub fn guided(mut self, by: String) -> Route {
        if let Route::Lab { guide, .. } = &mut self {
            *guide = by;
        }
        self
    }
}

/// The part on the guide and the link of an address that shows `seen`, and keeps a task with its solution. The link is
/// always the solution, so a teacher can judge the address of any tab.
pub fn with_task(seen: (String, String), code: &str, solution: String) -> (String, String) {
    let (guide, link) = seen;
    let shown = match () {
        () if guide.starts_with(TASK) => String::new(),
        () if !guide.is_empty() => guide + "&",
        () if link.is_empty() || link == solution => String::new(),
        () => [PLAY, &wrapped(&link), "&"].concat(),
    };
    ([&shown, TASK, code].concat(), solution)
}

/// What such an address shows, as a part on the guide and a link; and the code of the task, if it shows something else.
pub fn without_task<'a>(guide: &'a str, link: &str) -> ((&'a str, String), Option<&'a str>) {
    let Some((shown, task)) = guide.split_once('&') else {
        return ((guide, link.to_owned()), None);
    };
    let seen = shown.strip_prefix(PLAY).map_or((shown, String::new()), |run| ("", unwrapped(run)));
    (seen, task.strip_prefix(TASK))
}

/// A link as the value of a key: its own keys and values do not end it.
fn wrapped(link: &str) -> String {
    link.replace('%', "%25").replace('&', "%26").replace('=', "%3D")
}

/// What [`wrapped`] wrapped.
fn unwrapped(value: &str) -> String {
    value.replace("%3D", "=").replace("%26", "&").replace("%25", "%")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_section_opens_the_lesson_and_is_no_part_of_a_run() {
        let route = Route::lesson("cdn", "your-turn");
        assert_eq!(route.write(), "#/lab/cdn?tab=lesson&section=your-turn");
        assert_eq!(Route::read("#/lab/cdn?section=your-turn"), route);
        assert_eq!(Route::read("#/lab/cdn?tab=play&section=x").write(), "#/lab/cdn?tab=play");
        let sections = ["lesson&section=a", "lesson", "lessons"].map(lesson_section);
        assert_eq!(sections, [Some("a"), Some(""), None]);
    }

    #[test]
    fn a_stop_is_a_lab_alone_or_with_the_number_of_a_stop() {
        let is_stop = |query| Route::read(&["#/lab/a", query].concat()).is_stop();
        assert!(is_stop("") && is_stop("?story=3"));
        for other in ["?story=end", "?story=off", "?seed=1", "?embed", "?story=3&tab=lesson"] {
            assert!(!is_stop(other), "{other}");
        }
    }

    #[test]
    fn every_page_reads_what_it_writes() {
        let lab = |link: &str, embed: Option<&str>| Route::Lab {
            slug: "hash-ring".to_owned(),
            link: link.to_owned(),
            embed: embed.map(str::to_owned),
            many: String::new(),
            real: String::new(),
            guide: String::new(),
            tab: String::new(),
        };
        let measured = |link: &str, many: &str, real: &str| Route::Lab {
            slug: "hash-ring".to_owned(),
            link: link.to_owned(),
            embed: None,
            many: many.to_owned(),
            real: real.to_owned(),
            guide: String::new(),
            tab: "lesson".to_owned(),
        };
        let pages = [
            Route::Gallery,
            Route::Board(String::new()),
            Route::Board("design=abc&review".to_owned()),
            Route::Terms,
            Route::Numbers,
            Route::Interview,
            Route::MockInterview("chat?report=abc".to_owned()),
            Route::Walkthrough("chat?step=end".to_owned()),
            Route::Cards,
            Route::Teach,
            lab("", None),
            lab("", Some("")).guided("story=3".to_owned()),
            lab("seed=1", None).guided("task=a.b".to_owned()),
            lab("", None).guided("question=crash".to_owned()),
            lab("", Some("")),
            lab("shards=9&seed=7f", None),
            lab("shards=9", Some("caption,knobs")),
            measured("shards=9", "runs:1000,turn:shards:1:64:16", ""),
            measured("", "runs:100", ""),
            measured("shards=9", "", "lobby"),
            measured("", "runs:100", "%D0%BC%D0%B8%D1%80"),
            Route::Unknown("somewhere/else".to_owned()),
            Route::Compare {
                slug: "hash-ring".to_owned(),
                left: "shards=9&cues=Sa%3Db".to_owned(),
                right: String::new(),
                many: "runs:100".to_owned(),
            },
        ];
        for page in pages {
            assert_eq!(Route::read(&page.write()), page, "{}", page.write());
        }
    }

    #[test]
    fn an_address_keeps_a_task_and_its_solution_beside_what_it_shows() {
        for seen in [("story=3", ""), ("question=crash", ""), ("", "seed=2&cues=Sa%20b&fp=12ab")] {
            let owned = (seen.0.to_owned(), seen.1.to_owned());
            let (guide, link) = with_task(owned, "a.b", "seed=1".to_owned());
            let address = Route::run("saga", link).guided(guide).write();
            assert_eq!(labs::marking::split(&address).unwrap().1, "seed=1");
            let Route::Lab { guide, link, .. } = Route::read(&address) else { panic!("{address}") };
            assert_eq!(without_task(&guide, &link), ((seen.0, seen.1.to_owned()), Some("a.b")));
        }
    }

    #[test]
    fn an_empty_fragment_is_the_gallery() {
        assert_eq!(Route::read(""), Route::Gallery);
        assert_eq!(Route::read("#"), Route::Gallery);
        assert_eq!(Route::read("#/"), Route::Gallery);
    }

    #[test]
    fn the_embed_flag_is_no_part_of_the_link() {
        let route = Route::read("#/lab/hash-ring?seed=1&embed=1&shards=3");
        let Route::Lab { link, embed, .. } = route else { panic!("a lab's page") };
        assert!(embed.is_some());
        assert_eq!(link, "seed=1&shards=3");
    }

    #[test]
    fn a_deeper_path_is_no_lab() {
        assert_eq!(Route::read("#/lab/a/b"), Route::Unknown("lab/a/b".to_owned()));
    }
}
