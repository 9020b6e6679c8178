//! What the guide says beside the picture: the caption of the run, a stop of the story, or a task.

use super::attempt::Stand;
use super::goals::checklist;
use super::shown::{CurrentTask, Playback};
use super::{Ask, Damage, Mode, Shown};
use crate::place::{Place, Step};
use crate::session::Msg;
use crate::shell::browser;
use crate::shell::route::Route;
use crate::tabs::lesson::prose;
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use crate::ui::icons;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::sentence;
use lab_kit::guide::{Look, Ruling};
use labs::replaced::{has_replacements, replacements};
use labs::roles::{self, Role};
use widgets::diagram::Colour;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// A button: its words, and what it asks where it can be pressed.
type Button = (&'static str, Option<Msg>);

/// The parts of the bar. Each keeps its element from one mode to the next, so the focus stays where it is.
#[derive(Default)]
struct Parts {
    title: String,
    /// The last button leads on.
    buttons: Vec<Button>,
    /// Ways out, of less weight.
    exits: Vec<Button>,
    said: Vec<Tag>,
    /// What follows it. A screen reader does not announce its changes.
    unannounced: Vec<Tag>,
    /// Whether what the run itself says stands below.
    has_note: bool,
}

fn ask(name: &'static str, ask: Ask) -> Button {
    (name, Some(Msg::Guide(ask)))
}

fn said(lab: LabRef, text: &str) -> Tag {
    coloured(lab, text, &Explainer::of_lab())
}

/// A sentence in which names have the colours of their things in the picture.
fn coloured(lab: LabRef, text: &str, terms: &Explainer) -> Tag {
    let mut said = tag!(p, class: "said");
    let mut rest = text;
    while let Some((at, name, colour)) = first_name(lab.0.colours, rest) {
        said = prose(said, &rest[..at], terms).child(tag!(b, class: colour.class()).text(name));
        rest = &rest[at + name.len()..];
    }
    prose(said, rest, terms)
}

/// The first of these names that stands in a text as a whole word, outside of code, and its place.
fn first_name(
    names: &[(&'static str, Colour)],
    text: &str,
) -> Option<(usize, &'static str, Colour)> {
    let is_whole = |at: usize, name: &str| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        let is_joined =
            before.ends_with(char::is_alphanumeric) || after.starts_with(char::is_alphanumeric);
        !is_joined && before.matches('`').count().is_multiple_of(2)
    };
    text.char_indices().find_map(|(at, _)| {
        let here =
            names.iter().filter(|(name, _)| text[at..].starts_with(name) && is_whole(at, name));
        here.max_by_key(|(name, _)| name.len()).map(|&(name, colour)| (at, name, colour))
    })
}

fn small(bold: impl tag::Value, text: &str) -> Tag {
    prose(tag!(p).child(tag!(b).text(bold)), text, &Explainer::of_lab())
}

/// The bar.
pub fn bar(lab: LabRef, shown: &Shown, is_embed: bool, on: &Callback<Msg>) -> Html {
    let guide = &lab.0.guide;
    let (kind, parts) = match (&shown.task, shown.mode) {
        (Some(task), _) => ("task", of_task(lab, task, is_embed)),
        (None, Mode::Free) => ("free", of_run(lab, shown, is_embed, on)),
        (None, Mode::Story(nth)) if nth == guide.story.len() => ("end", of_end(lab, is_embed, on)),
        (None, Mode::Story(nth)) => {
            let mut parts = of_story(lab, nth, shown, &Explainer::of_lab());
            parts.exits.extend(is_embed.then(|| ask("Watch again", Ask::Again)));
            ("story", parts)
        }
        (None, mode) => ("try", of_try(lab, mode, shown)),
    };
    layout(lab, shown, (kind, parts), is_embed, on)
}

/// The bar at a stop of the story, with no term explained. It needs none of the code for other modes.
pub fn story_bar(lab: LabRef, shown: &Shown, on: &Callback<Msg>) -> Html {
    let Mode::Story(nth) = shown.mode else { return Html::default() };
    layout(lab, shown, ("story", of_story(lab, nth, shown, &Explainer::silent())), false, on)
}

/// The bar keeps the room of its longest texts, so what stands below it stays in its place from stop to stop,
/// when the user acts, and when the run ends.
fn layout(
    lab: LabRef,
    shown: &Shown,
    (kind, parts): (&'static str, Parts),
    is_embed: bool,
    on: &Callback<Msg>,
) -> Html {
    let guide = &lab.0.guide;
    let (tone, note) = &shown.note;
    let note = tag!(p, class: ["guide-note ", tone].concat(), hidden: !parts.has_note, title: note.clone())
        .text(note.clone());
    let has_stops = shown.task.is_none() && (kind == "story" || is_embed);
    let stops = guide.story.iter().filter(|_| has_stops);
    let rooms = stops.map(|stop| tag!(span, "data-stop": stop.say));
    let (caption, ending) =
        (kind == "free").then(|| (lab.0.presets[shown.caption.home].note, ending(10))).unzip();
    let said = tag!(div, "aria-live": "polite").children(parts.said);
    let text = tag!(div).child(said).children(parts.unannounced).child(note);
    let look = shown
        .look
        .map(|look| if matches!(look, Look::Named(_) | Look::Part(_)) { "part" } else { "stage" });
    let dots = match shown.mode {
        Mode::Story(nth) => {
            (0..guide.story.len()).map(|at| if at <= nth { '●' } else { '○' }).collect()
        }
        _ => String::new(),
    };
    let title = tag!(h2, hidden: parts.title.is_empty())
        .child(tag!(span, "aria-hidden": "true").text(dots))
        .text(parts.title);
    let has_playback = kind == "story";
    // A frame has the whole player.
    let playback = (has_playback && !is_embed).then(|| playback_button(shown.playback, on));
    let is_underway = matches!(shown.playback, Playback::Playing | Playback::Paused);
    tag!(div, class: "guide", role: "group", "aria-label": "Guide", "data-kind": kind, "data-look": look,
        "data-underway": has_playback && (is_underway || shown.gesture.is_some()),
        "data-waiting": shown.gesture.is_some(), "data-by-events": shown.caption.is_by_events,
        "data-guess": shown.task.as_ref().is_some_and(CurrentTask::is_guess))
        .child(title)
        .child(tag!(div, class: "run-caption", tabindex: "-1", "data-room": caption, "data-ending": ending).child(text).children(rooms))
        .child(tag!(div, class: "story-progress", hidden: !has_playback))
        .child(buttons("guide-keys", parts.buttons, playback, kind != "free", on))
        .child(buttons("guide-exits", parts.exits, None, false, on))
        .into()
}

/// The one button that pauses a stop, goes on with it, and shows it again.
fn playback_button(playback: Playback, on: &Callback<Msg>) -> Tag {
    let (name, sign, ask) = match playback {
        Playback::Playing => ("Pause", icons::pause(), Ask::Pause),
        Playback::Paused => ("Play", icons::play(), Ask::Pause),
        Playback::Over | Playback::Nothing => ("Watch again", icons::again(), Ask::Again),
    };
    let is_off = (playback == Playback::Nothing).then_some("true");
    tag!(button, class: "icon", "aria-label": name, title: name, "aria-disabled": is_off)
        .key("playback")
        .clicked(on_click(on, Msg::Guide(ask)))
        .child(sign)
}

/// A row of buttons, after that of the playback. Where the row leads on, its last button does.
fn buttons(
    class: &'static str,
    buttons: Vec<Button>,
    playback: Option<Tag>,
    leads_on: bool,
    on: &Callback<Msg>,
) -> Tag {
    let count = buttons.len();
    let button = |(nth, (name, msg)): (usize, Button)| {
        let hear = msg.clone().map_or_else(Callback::noop, |msg| on_click(on, msg));
        // Neither answer to a guess is suggested.
        let leads = nth + 1 == count && leads_on && !matches!(msg, Some(Msg::Guide(Ask::Guess(_))));
        tag!(button, class: leads.then_some("go"), "aria-disabled": msg.is_none().then_some("true"))
            .key(count - nth)
            .clicked(hear)
            .text(name)
    };
    tag!(div, class: class, hidden: count == 0)
        .children(playback.into_iter().chain(buttons.into_iter().enumerate().map(button)))
}

fn ending(broken: usize) -> String {
    match broken {
        0 => " The run has ended.".to_owned(),
        1 => " The run has ended: 1 property is violated.".to_owned(),
        _ => format!(" The run has ended: {broken} properties are violated."),
    }
}

fn of_run(lab: LabRef, shown: &Shown, is_embed: bool, on: &Callback<Msg>) -> Parts {
    let caption = &shown.caption;
    let preset = &lab.0.presets[caption.home];
    let note = match caption.is_home {
        true => preset.note,
        false if shown.damage.is_some() => "",
        false if shown.was_led => "The run goes on from the stop that you saw.",
        false => "Your own run. Its link is the address of this page.",
    };
    // In a frame, no list says which preset it is.
    let name = (caption.is_home && is_embed).then(|| sentence(preset.label) + " ");
    let line = small(name, caption.done.as_deref().unwrap_or(note));
    let bold = |text: String| tag!(b).text(text);
    let line = match (shown.damage, caption.ending) {
        (Some(Damage::Safeguarded(Some(nth))), _) => {
            let safeguard = &lab.0.guide.safeguards[nth];
            let offer =
                tag!(button, class: "plain").clicked(on_click(on, Msg::Guide(Ask::Unshield(nth))));
            let line = line.child(tag!(b).text(" No property is violated. "));
            prose(line, safeguard.say, &Explainer::of_lab())
                .text(" ")
                .child(offer.text(safeguard.offer))
        }
        _ if caption.is_cut_off => line.child(tag!(b).text(" Paused after two minutes.")),
        (_, Some(broken)) => line.child(bold(ending(broken))),
        (Some(Damage::Breaks(law)), _) => {
            line.child(bold(format!(" Watch “{law}”: it is violated.")))
        }
        (Some(_), _) => line.text(" At this moment that violates no property. Try another moment."),
        (None, None) => line,
    };
    let exits = is_embed.then(|| ask("Start the story", Ask::Stop(0))).into_iter().collect();
    let latest = &shown.note.1;
    let is_said = !latest.is_empty() && caption.done.as_ref().is_some_and(|it| it.contains(latest));
    let has_note = !is_said && !matches!(shown.damage, Some(Damage::Safeguarded(Some(_))));
    Parts { exits, said: vec![line], has_note, ..Parts::default() }
}

/// *Back* and *Next* in a list of so many stops. At the last stop, `last` takes the place of *Next*.
fn walk(to: fn(usize) -> Ask, nth: usize, count: usize, last: Button) -> Vec<Button> {
    let next = if nth + 1 < count { ask("Next", to(nth + 1)) } else { last };
    vec![("Back", nth.checked_sub(1).map(to).map(Msg::Guide)), next]
}

fn of_story(lab: LabRef, nth: usize, shown: &Shown, terms: &Explainer) -> Parts {
    let count = lab.0.guide.story.len();
    let request = shown.gesture.map(|it| tag!(b, class: "request").text([" ", it.ask].concat()));
    Parts {
        title: format!("{} of {count}", nth + 1),
        buttons: walk(Ask::Stop, nth, count, ask("Finish", Ask::Stop(count))),
        exits: vec![ask("Play on from here", Ask::Leave)],
        said: vec![coloured(lab, shown.say, terms).maybe(request)],
        has_note: true,
        ..Parts::default()
    }
}

/// The title of a line of *Try this* or of a challenge.
fn heading(title: impl tag::Value) -> Tag {
    tag!(h3, class: "guide-title").text(title)
}

fn of_try(lab: LabRef, mode: Mode, shown: &Shown) -> Parts {
    let mut text = Vec::new();
    let (title, mut buttons) = match mode {
        Mode::Try(nth) => {
            text.extend(lab.0.practice.tries.get(nth).copied().map(heading));
            let count = lab.0.guide.tries.len();
            let last = ask("Finish", Ask::Tab("practice"));
            let tick = if shown.progress.has(&super::practice::tried(nth)) { " ✓" } else { "" };
            (format!("Try this · {} of {count}{tick}", nth + 1), walk(Ask::Try, nth, count, last))
        }
        _ => ("Without the protection".to_owned(), Vec::new()),
    };
    buttons.insert(0, ask("Leave", Ask::Leave));
    text.push(said(lab, shown.say));
    Parts { title, buttons, said: text, has_note: true, ..Parts::default() }
}

/// The end of the story, and the ways on: prove it, try a challenge, read the interview card.
fn of_end(lab: LabRef, is_embed: bool, on: &Callback<Msg>) -> Parts {
    let guide = &lab.0.guide;
    let terms = Explainer::of_lab();
    let remember = guide.remember.iter().map(|text| prose(tag!(li), text, &terms));
    let planned = Place::of(lab.card.slug, None).filter(|_| !is_embed);
    let questions = &lab.0.questions;
    let proof = questions.check.get(questions.proof()).filter(|_| !is_embed);
    let judges_code = roles::has(lab.card.slug, Role::CodeJudge);
    let attempt = if judges_code { "Write a script" } else { "Try a challenge" };
    let challenge = match has_replacements(lab.card.slug) {
        true => (!is_embed).then(|| ask("Choose a design problem", Ask::Tab("practice"))),
        false => lab
            .listed_challenges(0)
            .next()
            .map(|first| ask(attempt, Ask::Task(first.key.to_owned()))),
    };
    let ways = [
        proof.map(|_| ask("Prove it", Ask::Tab("check"))),
        challenge,
        (!is_embed).then(|| ask("Read the interview card", Ask::Tab("lesson=interview"))),
    ];
    let ways = buttons("ways-on", ways.into_iter().flatten().collect(), None, false, on);
    let mut text = vec![said(lab, guide.ending)];
    text.extend(proof.map(|question| small("One run proves nothing. ", question.text)));
    text.push(ways);
    text.extend(next_lab(lab, is_embed).filter(|_| planned.is_none()));
    text.extend([tag!(h3).text("Remember"), tag!(ol).children(remember)]);
    text.splice(1..1, planned.map(|it| it.onwards()));
    let exits =
        vec![ask("Back", Ask::Stop(guide.story.len() - 1)), ask("Play on from here", Ask::Leave)];
    Parts { title: "The end".to_owned(), exits, said: text, ..Parts::default() }
}

/// The lab after this one on the path.
fn next_lab(lab: LabRef, is_embed: bool) -> Option<Tag> {
    let next = roles::after(lab.card.slug)?.card;
    let link = tag!(a, class: "button path-next", href: Route::lab(next.slug).write(),
        target: is_embed.then_some("_blank"), title: next.question);
    Some(
        link.text(["Next: ", next.title].concat())
            .child(tag!(span, "aria-hidden": "true").text("→")),
    )
}

fn of_task(lab: LabRef, task: &CurrentTask, is_embed: bool) -> Parts {
    let leave = |name| (!is_embed).then(|| ask(name, Ask::EndTask)).into_iter().collect::<Vec<_>>();
    let word = |is_yes| if is_yes { "yes" } else { "no" };
    let (title, said, answers) = match &task.stand {
        Stand::Guessing(question) => (
            "Guess first",
            vec![said(lab, question)],
            vec![ask("Yes", Ask::Guess(true)), ask("No", Ask::Guess(false))],
        ),
        Stand::Guessed(question, mine, truth, how) => {
            let answers = format!("You guessed {}. The run says {}. ", word(*mine), word(*truth));
            (
                if mine == truth { "✓ Right" } else { "✕ Wrong" },
                vec![said(lab, question), small(answers, &sentence(how))],
                vec![("Start the challenge", Some(Msg::Reset))],
            )
        }
        _ => return of_attempt(lab, task, leave("Leave"), is_embed),
    };
    // Beside “Yes” and “No”, a verb would read as a third answer.
    let buttons = [leave("Cancel"), answers].concat();
    Parts { title: title.to_owned(), buttons, said, ..Parts::default() }
}

/// A task after its guess: what is to be done, how the attempt stands, and the goals.
fn of_attempt(lab: LabRef, task: &CurrentTask, mut buttons: Vec<Button>, is_embed: bool) -> Parts {
    let challenges = lab.0.guide.challenges;
    let challenge = task.nth.and_then(|nth| challenges.get(nth));
    let mut text = Vec::from_iter(challenge.map(|challenge| heading(challenge.title)));
    text.extend(preface(task));
    text.push(said(lab, &task.ask));
    text.push(verdict_kind(task));
    let mut unannounced = vec![checklist(task)];
    let replacement = task.nth.filter(|_| !is_embed).and_then(|nth| replacement(lab, nth));
    let reset = ("Reset", Some(Msg::Reset));
    let ruling = if let Stand::Judged(ruling) = &task.stand { Some(ruling) } else { None };
    let is_solved = ruling.is_some_and(|it| it.outcome.is_solved());
    let copy = (!is_embed).then(|| ask("Copy your solution", Ask::CopyLink));
    let mut exits = Vec::from_iter(copy);
    if is_solved {
        unannounced.extend(task.nth.map(|nth| small("Why: ", challenges[nth].why)));
        unannounced.push(solution_link(is_embed));
        buttons.push(reset);
        match task.nth.filter(|_| !is_embed).map(|nth| lab.listed_challenges(nth + 1).next()) {
            Some(_) if replacement.is_some() => {}
            Some(Some(next)) => buttons.push(ask("Next", Ask::Task(next.key.to_owned()))),
            Some(None) => unannounced.extend(next_lab(lab, is_embed)),
            None => buttons.append(&mut exits),
        }
    } else {
        unannounced.extend(ruling.and_then(|it| it.missed.clone()).map(|link| {
            // In another tab, so that the attempt stays.
            let href = Route::run(lab.card.slug, link).write();
            tag!(p).child(tag!(a, href: href, target: "_blank").text("Open the run that missed"))
        }));
        buttons.extend(task.nth.map(|_| ask("Hint", Ask::Hint)));
        buttons.extend([reset, ask("Judge", Ask::Judge)]);
    }
    unannounced.extend(replacement);
    // The right moment for a move is found by what has just happened.
    let has_note = (task.has_user_actions || task.has_events)
        && matches!(task.stand, Stand::Moving | Stand::Told(_));
    let title = format!("Moves {}/{}", task.moves.0, task.moves.1);
    Parts { title, buttons, exits, said: text, unannounced, has_note }
}

/// The link from a challenge to the design problem that is listed in its place.
fn replacement(lab: LabRef, nth: usize) -> Option<Tag> {
    let problem = replacements(lab.card.slug)?.get(nth)?;
    let link = tag!(a, href: Step::of(problem).address()).text(problem.title);
    Some(tag!(p).text("Draw a similar system on the whiteboard: ").child(link))
}

/// The title and the words that a teacher has given to a task.
fn preface(CurrentTask { preface: [title, words], .. }: &CurrentTask) -> impl Iterator<Item = Tag> {
    let words = (!words.is_empty()).then(|| tag!(p, class: "task-words").text(words.clone()));
    (!title.is_empty()).then(|| heading(title.clone())).into_iter().chain(words)
}

fn solution_link(is_embed: bool) -> Tag {
    let link = if is_embed { "“Open in Faultline”" } else { "The address of this page" };
    small("", &[link, " is the link to your solution."].concat())
}

fn copy_solution(button: Tag, on: &Callback<Msg>) -> Tag {
    button.clicked(on_click(on, Msg::Guide(Ask::CopyLink))).text("Copy your solution")
}

/// The way back to the list of tasks, the solution's link and the words of a teacher, above a lab's own column.
pub fn way_out(task: &CurrentTask, on: &Callback<Msg>) -> Html {
    let leave = on_click(on, Msg::Guide(Ask::EndTask));
    let leave = match crate::on_call::origin(task.digest) {
        Some(outage) => tag!(a, class: "way-out", href: outage).text("← Back to the outage"),
        None => tag!(div, class: "way-out row")
            .child(tag!(button, class: "plain").clicked(leave).text("← All challenges"))
            .child(copy_solution(tag!(button, class: "plain"), on)),
    };
    [leave].into_iter().chain(preface(task)).map(Html::from).collect()
}

/// The ways on from a solved task, for a lab's own column.
pub fn onwards(lab: LabRef, task: &CurrentTask, is_embed: bool, on: &Callback<Msg>) -> Html {
    let next = task.nth.filter(|_| !is_embed).and_then(|nth| {
        if let Some(planned) = Place::of(lab.card.slug, Some(lab.0.guide.challenges[nth].key)) {
            return Some(planned.onwards());
        }
        let Some(next) = lab.0.guide.challenges.get(nth + 1) else {
            return next_lab(lab, is_embed);
        };
        let start = on_click(on, Msg::Guide(Ask::Task(next.key.to_owned())));
        Some(tag!(button).clicked(start).text("Next challenge"))
    });
    if let Some(outage) = crate::on_call::origin(task.digest).filter(|_| !is_embed) {
        let back = tag!(button, class: "go").on_click(move |_| browser::go_to(&outage));
        return tag!(div, class: "board-ways")
            .child(back.text("Back to the outage"))
            .child(copy_solution(tag!(button), on))
            .into();
    }
    [solution_link(is_embed)].into_iter().chain(next).map(Html::from).collect()
}

/// The line above the goals: what to do next, or the verdict.
fn verdict_kind(task: &CurrentTask) -> Tag {
    let how = match (task.has_user_actions, task.has_events, task.params.is_empty()) {
        _ if task.is_choice => "Then press “Judge”.",
        (false, false, _) => "Use the parameters, and keep the system working. Then press “Judge”.",
        (_, _, false) => {
            "Set the parameters first. Step to the right moment and act. Then press “Judge”."
        }
        (false, true, _) => {
            "Step on, and press a message or timer in the picture. Then press “Judge”."
        }
        (true, ..) => "Step to the right moment and make your move. Then press “Judge”.",
    };
    let (tone, bold, rest) = match &task.stand {
        Stand::Told(what) => (None, *what, String::new()),
        Stand::Judging if task.is_choice => (None, "Judging… ", String::new()),
        Stand::Judging => {
            (None, "Judging… ", "The same setting is played under other seeds.".into())
        }
        Stand::Judged(ruling) if ruling.outcome.is_solved() => {
            let scope =
                if ruling.seeds > 1 || task.is_choice { ruling.scope() } else { String::new() };
            (Some("tone-ok"), "✓ Solved. ", scope)
        }
        Stand::Judged(ruling) => (Some("tone-lost"), "✕ Not yet. ", objection(ruling)),
        _ => (None, "", how.to_owned()),
    };
    let line = tag!(p, class: "standing").child(tag!(b, class: tone).text(bold));
    prose(line, &rest, &Explainer::of_lab())
}

/// The rule that a solution does not keep, or else the number of goals that it misses.
fn objection(Ruling { outcome, .. }: &Ruling) -> String {
    let missed = outcome.goals.iter().filter(|(is_met, _)| !is_met).count();
    match (&outcome.violated_rule, missed, outcome.goals.len()) {
        (Some(violated_rule), ..) => sentence(violated_rule),
        (None, _, 1) => "The goal is missed.".to_owned(),
        (None, 1, all) => format!("1 of {all} goals is missed."),
        (None, _, all) => format!("{missed} of {all} goals are missed."),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_word_is_a_name() {
        let names = [("s1", Colour::Owner(0)), ("A", Colour::Ok), ("A B", Colour::Lost)];
        let first = |text| first_name(&names, text).map(|(at, name, _)| (at, name));
        assert_eq!(first("Ada, s10, `s1` and s1’s log"), Some((19, "s1")));
        assert_eq!(first("Write A B."), Some((6, "A B")));
        assert_eq!(first("Über alles"), None);
    }
}
