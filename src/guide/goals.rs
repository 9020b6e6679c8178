//! The goals of a task as a checklist: a tick, the goal, and its value.

use super::attempt::Stand;
use super::shown::CurrentTask;
use crate::panels::laws::signed;
use kernel::Verdict;
use lab_kit::guide::{Finding, Goal};
use widgets::tag;
use widgets::tag::Tag;

/// The list. Until *Judge* has ruled, it has no ticks, and its values are those of the picture.
pub(super) fn checklist(task: &CurrentTask) -> Tag {
    let (words, findings) = match &task.stand {
        Stand::Judged(ruling) => (&ruling.words[..], &ruling.findings[..]),
        _ => Default::default(),
    };
    let rows = task.goals.iter().enumerate().map(|(nth, (goal, words))| match findings.get(nth) {
        Some(finding) => judged(words, finding),
        None if is_missed_here(task, goal) => {
            row(("tone-lost", "✕", "missed in this run"), words, &value_so_far(task, goal), "")
        }
        None => row(("tone-soft", "○", "not judged yet"), words, &value_so_far(task, goal), ""),
    });
    // The question of a choice comes with its verdict.
    let answers = words.iter().zip(findings).map(|(words, it)| judged(words, it));
    tag!(ul, class: "goals", "aria-label": "Goals").children(rows.chain(answers))
}

fn judged(words: &str, Finding { is_met, value, note, .. }: &Finding) -> Tag {
    let face = if *is_met { ("tone-ok", "✓", "met") } else { ("tone-lost", "✕", "missed") };
    row(face, words, value, note)
}

/// Whether the picture's run shows what the goal forbids.
fn is_missed_here(task: &CurrentTask, goal: &Goal<'_>) -> bool {
    match *goal {
        Goal::Keep(name) => task.laws.iter().any(|it| {
            it.name == name && matches!(it.verdict, Verdict::Broken(_) | Verdict::Seen(_))
        }),
        Goal::AtMost(key, 0.0) => {
            task.figures.iter().any(|it| it.key == key && it.value > Some(0.0))
        }
        _ => false,
    }
}

fn value_so_far(task: &CurrentTask, goal: &Goal<'_>) -> String {
    let law = |name: &str| {
        task.laws.iter().find(|law| law.name == name).map(|law| (law.kind, law.verdict.clone()))
    };
    goal.value(&task.figures, &law)
}

fn row(
    (tone, sign, state): (&str, &'static str, &str),
    goal: &str,
    value: &str,
    note: &str,
) -> Tag {
    tag!(li)
        .child(signed(tone, sign))
        .child(tag!(span).text(goal.to_owned()))
        .child(tag!(b).text(value.to_owned()))
        .child(tag!(span, class: "unseen").text([", ", state].concat()))
        .child(tag!(small, hidden: note.is_empty()).text(note.to_owned()))
}
