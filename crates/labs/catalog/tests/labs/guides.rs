//! Every lab teaches: its story is played, and a search solves its challenges.
//!
//! `cargo test -p labs --test labs lab::failover::guides -- --nocapture` prints each stop with the log that leads to
//! it.

use kernel::decimal::{plain, thousands};
use kernel::{Class, Range, Recipe, Run, Span, Time, UserAction, Verdict, link};
use lab_kit::guide::Go::{Do, From, Said};
use lab_kit::guide::{Challenge, Go, Goal, Look, SEEDS, Stop, Task, name_of, told, verdict};
use lab_kit::{Entry, document};
use std::fs;

tests! {
    each_lab: guides_are_complete;
    each_lab: practice_has_titles_and_goals_in_words;
    each_lab: every_stop_is_reached;
    each_lab: break_it_breaks_a_law_or_says_what_protects_it;
    each_lab: a_search_solves_every_challenge;
}

/// How many runs the search for a solution may try.
const ATTEMPTS: u64 = 1_500;

/// Lab, challenge, and the parameters of a solution. A design has too many parameters for a random search, so two
/// different solutions of each are given.
const SOLUTIONS: &[[&str; 3]] = &[
    [
        "architecture",
        "url-shortener",
        "balancers=2&servers=3&caches=2&memory=16&replicas=1&retries=2&cure=jitter&code-length=7&redirect=302",
    ],
    [
        "architecture",
        "url-shortener",
        "balancers=1&servers=3&replicas=2&database-cores=5&code-length=7&redirect=302",
    ],
    [
        "architecture",
        "social-feed",
        "servers=3&caches=6&memory=5&database-cores=12&queues=2&workers=4&fan-out=hybrid",
    ],
    [
        "architecture",
        "social-feed",
        "balancers=2&servers=2&cores=6&caches=6&memory=4&replicas=2&database-cores=7&queues=2&workers=4&\
         fan-out=hybrid",
    ],
    ["architecture", "ticket-sale", "cdn=on&limit=300&balancers=1&servers=2"],
    [
        "architecture",
        "ticket-sale",
        "balancers=1&servers=3&caches=1&memory=1&queues=1&queued-writes=on",
    ],
];

fn ensure(holds: bool, otherwise: &str) -> Result<(), String> {
    if holds { Ok(()) } else { Err(otherwise.to_owned()) }
}

fn is_broken(run: &Run) -> bool {
    run.verdicts().iter().any(|verdict| matches!(verdict, Verdict::Broken(_)))
}

/// Plays to the last of these stops.
fn reach(entry: &Entry, stops: &[Stop]) -> Result<Run, String> {
    let stop = stops.last().expect("a stop");
    let (mut run, directions) =
        Stop::reach(entry, stops).map_err(|why| format!("{}: {why}", stop.say))?;
    let (first, last) = (directions.first, run.playhead().step);
    let mut text = format!("{}, steps {first} to {last}: {}\n", entry.card.slug, stop.say);
    for step in first.max(last.saturating_sub(10)) + 1..=last {
        run.seek(step).expect("a run replays");
        told(&run)
            .iter()
            .for_each(|line| text += &format!("    {step} {} {}\n", line.at, line.text));
    }
    note!("{}", text.trim_end());
    match stop.look {
        Look::Law(law) => _ = verdict(&run, law)?,
        Look::Figure(key) => ensure(run.machine().figures().iter().any(|it| it.key == key), key)?,
        _ => {}
    }
    ensure(run.take_dropped().is_empty(), &format!("{}: an action is left out", stop.say))?;
    Ok(run)
}

fn guides_are_complete(entry: &'static Entry) -> Vec<Result<(), String>> {
    let guide = &entry.guide;
    let is_short = |stop: &Stop| stop.say.chars().count() <= 170;
    let is_preset = |key: &&str| entry.presets.iter().any(|preset| preset.key == *key);
    let ungrouped = entry.presets.iter().filter(|preset| preset.group.is_empty()).count();
    vec![
        ensure(ungrouped <= 8, "more than eight presets have groups"),
        ensure((4..=8).contains(&guide.story.len()), "a story has four to eight stops"),
        ensure(guide.story.iter().all(is_short), "a stop says 170 letters at most"),
        ensure(!guide.ending.is_empty(), "a story has an ending"),
        ensure(guide.remember.len() == 3, "there are three sentences to remember"),
        ensure(guide.challenges.len() >= 3, "there are at least three challenges"),
        ensure(guide.challenges.iter().any(|it| it.guess.is_some()), "one has a guess"),
        ensure(guide.paced.iter().all(is_preset), "`paced` names presets"),
        ensure(!guide.next.is_empty(), "a lab leads to another"),
        ensure(!guide.systems.is_empty(), "a real system is named"),
        ensure(!guide.interview.follow_ups.is_empty(), "there is a card for interviews"),
    ]
}

fn practice_has_titles_and_goals_in_words(entry: &'static Entry) -> Vec<Result<(), String>> {
    let guide = &entry.guide;
    let mut results = Vec::from_iter(guide.challenges.iter().map(|Challenge { title, .. }| {
        let is_short = (1..=36).contains(&title.chars().count()) && !title.ends_with('.');
        ensure(is_short, &format!("{title}: a title has at most 36 letters, and no full stop"))
    }));
    for challenge @ Challenge { title, goal_texts: sentences, .. } in guide.challenges {
        let bounds = Vec::from_iter(challenge.task.goals.iter().filter_map(|goal| match goal {
            Goal::AtMost(_, bound) | Goal::AtLeast(_, bound) => Some(*bound),
            _ => None,
        }));
        let is_complete = bounds.len() == sentences.len();
        results
            .push(ensure(is_complete, &format!("{title}: each goal on a figure has a sentence")));
        results.extend(bounds.into_iter().zip(*sentences).map(|(bound, words)| {
            // “No request fails” and “The saga commits the order” need no digit.
            let is_in_words = [0.0, 1.0].contains(&bound) && !words.contains(char::is_numeric);
            let number = thousands(&plain(bound));
            let has_bound = words.split(' ').any(|word| word == number);
            ensure(is_in_words || has_bound, &format!("{words}: the bound is {number}"))
        }));
    }
    results
}

fn every_stop_is_reached(entry: &'static Entry) -> Vec<Result<(), String>> {
    let story = (1..=entry.guide.story.len()).map(|end| &entry.guide.story[..end]);
    story.map(|stops| reach(entry, stops).map(drop)).collect()
}

fn break_it_breaks_a_law_or_says_what_protects_it(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let safeguards = entry.guide.safeguards;
    let removed = safeguards.iter().map(|safeguard| {
        let run = reach(entry, &[safeguard.without])?;
        let is_hurt = match safeguard.without.look {
            Look::Figure(key) if !is_broken(&run) => figure_changes(entry, &run, key)?,
            _ => is_broken(&run),
        };
        ensure(is_hurt, &format!("{}: no law breaks, and no figure changes", safeguard.offer))
    });
    let pressed = entry.presets.iter().map(|preset| {
        let mut run = entry.start(entry.recipe(preset))?;
        if safeguards.iter().any(|safeguard| safeguard.applies(entry.params, &run.recipe().params))
        {
            return Ok(());
        }
        // `choices` pins what the fault does to the opening of *Play*.
        if entry.steps().is_some() && preset.key == entry.play.preset {
            return Ok(());
        }
        run.advance(Time::END, 10);
        let Some(action) = entry.fault_action(run.machine()) else { return Ok(()) };
        run.take(UserAction::Say(action.into())).map_err(|why| why.to_string())?;
        run.advance(Time::END, 300);
        ensure(is_broken(&run), &format!("{}: no law breaks, and no shield applies", preset.key))
    });
    removed.chain(pressed).collect()
}

/// Whether a figure differs from that of the same run without its user actions.
fn figure_changes(entry: &Entry, run: &Run, key: &str) -> Result<bool, String> {
    let mut protected = entry.start(Recipe { inputs: Vec::new(), ..run.recipe().clone() })?;
    protected.advance(run.playhead().at, u64::MAX);
    let figure = |run: &Run| run.machine().figures().into_iter().find(|it| it.key == key)?.value;
    Ok(figure(run).zip(figure(&protected)).is_some_and(|(one, other)| one != other))
}

fn a_search_solves_every_challenge(entry: &'static Entry) -> Vec<Result<(), String>> {
    let solved = |it: &Challenge| solve(entry, it).map_err(|why| format!("{}: {why}", it.key));
    entry.guide.challenges.iter().map(solved).collect()
}

fn solve(entry: &Entry, Challenge { key, task, guess, .. }: &Challenge) -> Result<(), String> {
    let (slug, start) = (entry.card.slug, task.start(entry)?);
    if let Some(guess) = guess {
        let mut run = entry.run(guess.scene)?;
        run.advance(Time::END, task.steps);
        note!("{slug}, {key}: {} {:?}", guess.ask, guess.yes.judge(entry, &run)?);
    }
    let untouched = task.judge(entry, &start)?;
    ensure(
        untouched.violated_rule.is_none() && !untouched.is_solved(),
        &format!("at the start: {untouched:?}"),
    )?;
    if task.is_on_text(entry) {
        return confirm_texts(entry, task, key);
    }
    let given: Vec<_> = SOLUTIONS.iter().filter(|it| it[..2] == [slug, key]).collect();
    if !given.is_empty() {
        return given.iter().try_for_each(|it| confirm(entry, task, start.clone(), it[2]));
    }
    let way = WAYS.iter().find(|it| (it.0, it.1) == (slug, key));
    let way = way.map(|it| Stop::reach(entry, &[Stop::new(it.2, Look::Stage, "")])).transpose()?;
    let attempts = (0..ATTEMPTS).filter_map(|seed| attempt(entry, task, start.clone(), seed));
    let mut tried = Vec::new();
    for run in way.map(|(run, _)| run).into_iter().chain(attempts) {
        if tried.contains(run.recipe()) {
            continue;
        }
        tried.push(run.recipe().clone());
        let outcome = task.judge(entry, run.recipe())?;
        if outcome.is_solved() && has_margin(entry, task, &start, run.recipe())? {
            let link = link::write(entry.params, &run);
            note!("{slug}, {key}: solved by run {}: {outcome:?}: {link}", tried.len());
            return Ok(());
        }
    }
    Err(format!("none of {} runs solves it; at the start: {untouched:?}", tried.len()))
}

/// Lab, challenge, and the way to a solution that is too narrow for a random search.
const WAYS: &[(&str, &str, &[Go])] = &[
    (
        "failure-detector",
        "tight-time-out",
        &[From("timeout=2100&jitter=1000&fault=crash&fault-after=12&seed=1")],
    ),
    (
        "live-migration",
        "cut-over",
        &[
            From("by-hand&backlog=6"),
            Do("step-3"),
            Do("step-4"),
            Said("B points at"),
            Do("step-5"),
            Said("proxy switches"),
            Do("step-6"),
            Said("B points at"),
            Do("step-7"),
        ],
    ),
];

/// Whether a repair also solves its task under as many seeds again, which no challenge was tuned to.
fn has_margin(
    entry: &Entry,
    task: &Task<'_>,
    start: &Recipe,
    solution: &Recipe,
) -> Result<bool, String> {
    let is_repair = solution.params != start.params
        && task.may.iter().all(|may| may.ends_with('='))
        && !task.goals.iter().all(|goal| matches!(goal, Goal::Break(_) | Goal::See(_)));
    if !is_repair {
        return Ok(true);
    }
    let start = Recipe { seed: start.seed + SEEDS, ..start.clone() };
    let from = link::write(entry.params, &entry.start(start)?);
    let task = Task { from: &from, ..*task };
    let solution = Recipe { params: solution.params.clone(), ..task.start(entry)? };
    Ok(task.judge(entry, &solution)?.is_solved())
}

/// Fails unless these parameters solve a task.
fn confirm(entry: &Entry, task: &Task<'_>, mut recipe: Recipe, params: &str) -> Result<(), String> {
    for (key, value) in params.split('&').filter_map(|part| part.split_once('=')) {
        let at = entry.params.iter().position(|param| param.key == key).ok_or(key)?;
        recipe.params[at] = entry.params[at].read(value).map_err(|why| why.to_string())?;
    }
    let outcome = task.judge(entry, &recipe)?;
    let link = link::write(entry.params, &entry.start(recipe)?);
    note!("{}: {outcome:?}: {link}", entry.card.slug);
    ensure(outcome.is_solved(), &format!("{params}: {outcome:?}"))
}

/// Fails unless a task on a text has two solutions among the files of its lab, and the first solves it.
fn confirm_texts(entry: &Entry, task: &Task<'_>, key: &str) -> Result<(), String> {
    let (folder, name) = match entry.card.slug {
        "own-protocol" => (format!("labs/own_protocol/scripts/{key}"), "solution"),
        _ => ("design/catalog/designs/solutions".to_owned(), key),
    };
    let folder = format!("{}/../../{folder}", env!("CARGO_MANIFEST_DIR"));
    let files = fs::read_dir(&folder).map_err(|why| format!("{folder}: {why}"))?.flatten();
    let files: Vec<_> =
        files.filter(|it| it.file_name().to_string_lossy().starts_with(name)).collect();
    ensure(files.len() >= 2, "a task on a text has two solutions")?;
    // A verdict takes seconds, and the lab's own tests have the other solutions.
    let paths = files.iter().map(fs::DirEntry::path);
    let path = paths.min_by_key(|it| (it.as_os_str().len(), it.clone())).expect("there are two");
    let text = fs::read_to_string(&path).map_err(|why| why.to_string())?;
    let scene = format!("{}&{}{}", task.from, task.may[0], document::pack(&text));
    let outcome = task.judge(entry, &entry.begin(&scene)?)?;
    ensure(outcome.is_solved(), &format!("{}: {outcome:?}", path.display()))
}

/// A run with random moves among those that are allowed.
fn attempt(entry: &Entry, task: &Task<'_>, mut recipe: Recipe, mut seed: u64) -> Option<Run> {
    let mut below = |count: usize| {
        seed = xxhash_rust::xxh3::xxh3_64(&seed.to_le_bytes());
        (seed % count.max(1) as u64) as usize
    };
    let mut user_actions = 0;
    for _ in 0..=below(task.moves) {
        let key = task.may[below(task.may.len())].strip_suffix('=');
        let Some(at) = entry.params.iter().position(|param| Some(param.key) == key) else {
            user_actions += 1;
            continue;
        };
        let (range, part) = (entry.params[at].range, below(17) as i64);
        let (low, high) = range.bounds();
        recipe.params[at] = match range {
            _ if high - low <= 32 => low + below((high - low + 1) as usize) as i64,
            Range::Log(..) => low + ((high - low + 1) as f64).powf(part as f64 / 16.0) as i64 - 1,
            _ => low + (high - low) * part / 16,
        };
    }
    let given = recipe.inputs.last().map_or(0, |input| input.step);
    let mut run = entry.start(recipe).ok()?;
    run.advance(Time::END, given);
    let within = [1, 4, 12, 40, 120][below(5)];
    for _ in 0..user_actions {
        run.advance(Time::END, below(within) as u64);
        let offers = run.offers();
        let mut user_actions: Vec<_> =
            offers.actions.iter().map(|it| UserAction::Say(it.text.as_str().into())).collect();
        user_actions.extend(entry.fault_action(run.machine()).map(|it| UserAction::Say(it.into())));
        // An action that is on no menu is found if the task names all of it.
        user_actions.extend(task.may.iter().filter_map(|may| run.machine().resolve(may).ok()));
        for (at, event) in (0..).zip(&offers.events) {
            user_actions.push(UserAction::Fire(at));
            if event.class == Class::Message {
                let more = event.due.since(run.playhead().at).max(Span::millis(10));
                user_actions.extend([
                    UserAction::Drop(at),
                    UserAction::Copy(at),
                    UserAction::Delay(at, more),
                ]);
            }
        }
        user_actions.retain(|user_action| task.allows(&name_of(&run, user_action)));
        run.take(user_actions.get(below(user_actions.len()))?.clone()).ok()?;
    }
    Some(run)
}
