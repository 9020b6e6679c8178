//! The help for a learner who is new to the field: names in their colours, and what the terms mean.

use design::Design;
use design_interview::walkthrough::Run;
use design_review::marks::{distinct, pieces};
use design_sim::goals::Goal;
use whiteboard_picture::draw::colour;
use widgets::tag;
use widgets::tag::Tag;

const LEGEND: [(&str, &str); 13] = [
    ("People", "One kind of request, with its number a second."),
    ("Dots and crosses", "Calls that succeed, and calls that fail."),
    ("Stripes", "Calls that wait in line."),
    (
        "Red frame",
        "A component that is overloaded, has a dead machine, or is where the harm has happened.",
    ),
    ("Blue dashed frame", "A component that your change has added or changed."),
    ("Small second shape", "The component has several machines: copies, or parts of the data."),
    ("Surge", "A sudden rise of the requests."),
    ("34 %", "The share of a machine’s CPU that is in use."),
    (
        "Bottleneck",
        "The component that is too slow. The components before it wait for it. Its CPU can be low, if only one of its machines or rows is overloaded.",
    ),
    (
        "Thread pool exhausted, pool full",
        "A server works on a limited number of requests at once, and all of them wait.",
    ),
    ("Hit ratio, hits", "The share of reads that a cache can answer."),
    ("Queue depth", "The number of jobs that wait in a queue."),
    ("2 shards × 2", "The data is split into two parts, and each part is on two machines."),
];

/// A text whose names have the colour of their component in the first design that has it.
pub fn named(into: Tag, text: &str, designs: &[&Design]) -> Tag {
    pieces(text).fold(into, |into, (is_name, piece)| match is_name {
        true => {
            let design = designs.iter().find(|design| design.component(piece).is_some());
            into.child(
                tag!(code, class: design.map(|design| colour(design, piece).class()))
                    .text(piece.to_owned()),
            )
        }
        false => into.child(tag!(span).text(with_units(piece))),
    })
}

/// A text in which no line ends between a number and its unit.
fn with_units(text: &str) -> String {
    let mut joined = String::new();
    for (nth, word) in text.split(' ').enumerate() {
        let is_unit =
            ["%", "s", "ms", "kB", "MB"].contains(&word.trim_end_matches(['.', ',', ':']));
        joined.extend((nth > 0).then_some(if is_unit { '\u{a0}' } else { ' ' }));
        joined += word;
    }
    joined
}

/// What the goals of a run mean, but for those that the run before the change had too.
pub fn meanings(run: &Run, before: Option<&Run>) -> Tag {
    let of = |run: &Run| {
        distinct(&mut run.slos().into_iter().filter_map(|slo| meaning(slo.goal).map(str::to_owned)))
    };
    let (mut new, known) = (of(run), before.map(of).unwrap_or_default());
    new.retain(|meaning| !known.contains(meaning));
    tag!(small, hidden: new.is_empty()).text(new.join(" "))
}

fn meaning(goal: Goal) -> Option<&'static str> {
    Some(match goal {
        Goal::Answered | Goal::FlowAnswered(_) => {
            "Availability is the share of requests that succeed."
        }
        Goal::P99(_) => {
            "Latency is the time until an answer, and 99 of 100 answers are faster than the p99."
        }
        Goal::Lag | Goal::FlowLag(_) => {
            "Consumer lag is the longest time until a queued job is done."
        }
        Goal::Lost => "A write is acknowledged when its client is told that it is stored.",
        Goal::Stale => "A stale read returns old data.",
        Goal::Partial => "A partial write is a request that is only half stored.",
        Goal::LostUpdates => "In a lost update, one change overwrites another.",
        Goal::DeadLetters => "A dead letter is a job that a queue has given up on.",
        _ => return None,
    })
}

pub fn legend() -> Tag {
    let rows = LEGEND
        .map(|(term, meaning)| tag!(div).child(tag!(dt).text(term)).child(tag!(dd).text(meaning)));
    tag!(details, class: "walk-legend")
        .child(tag!(summary).text("How to read the picture"))
        .child(tag!(dl).children(rows))
}
