//! The model, driven as a page drives it.

mod lesson_claims;
mod scenarios;

use std::collections::BTreeSet;

use kernel::{FaultRates, Model, Recipe, Run, Span, Time, Verdict, World, link};

use super::journal::{Journal, Line};
use super::judge;
use super::messages::{ClientMessage, Event, ServerMessage};
use super::model::Chat;
use super::properties;
use super::replay;
use super::room::{Entry, Position, Resumed};
use super::state::{PersonId, State, Text};
use super::trials::TRIALS;
use ids::written::Id;
use lab_kit::check::Trial;
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Chat> = Driver::NEW;

#[test]
fn both_presets_of_a_resend_have_the_same_user_actions() {
    let (once, twice) = (LAB.recipe("same-number"), LAB.recipe("new-number"));
    let same = once.inputs.len() - 1;
    assert_eq!(twice.inputs[..same], once.inputs[..same]);
}

/// What is between people and servers, by the numbers of its scheduled events, and who is connected.
type Wires = (Vec<(u64, Event)>, Vec<bool>);

fn look(run: &Run) -> Wires {
    let frame = World::<Chat>::frame(run.machine(), run.playhead().at).expect("it is of this lab");
    let scheduled =
        frame.event_queue.in_order().map(|scheduled| (scheduled.number(), scheduled.event.clone()));
    let state: &State = frame.state;
    (scheduled.collect(), state.people.iter().map(|person| person.link.is_some()).collect())
}

/// The line of a message that has arrived.
fn heard(entry: &Entry<Text>) -> Line {
    Line::Heard { at: entry.at, who: Id::new(entry.who + 1) }
}

/// The journal that a page would record if it had all people of a run as members.
fn record(run: &mut Run, steps: usize) -> Journal {
    let mut journal = Journal::new();
    let who = |who: PersonId| Id::new(u64::from(who) + 1);
    let (mut wires, mut linked) = look(run);
    for member in 0..linked.len() as PersonId {
        let (resumed, from) = (Resumed::Whole, Position::START);
        journal.note(member, Line::Joined { who: who(member), resumed, from, past: 0 });
    }
    for _ in 0..steps {
        if !run.step() {
            break;
        }
        let (now, still) = look(run);
        let came = wires.iter().filter(|(number, _)| !now.iter().any(|(other, _)| other == number));
        for (_, event) in came {
            // A message on a connection that broke has not arrived.
            let Event::Down(member, _, tell) = event else { continue };
            if !still[usize::from(*member)] {
                continue;
            }
            match tell {
                ServerMessage::Welcome { resumed, from, past, .. } => {
                    let (resumed, from, count) = (*resumed, *from, past.len() as u32);
                    let line = Line::Joined { who: who(*member), resumed, from, past: count };
                    journal.note(*member, line);
                    past.iter().for_each(|entry| journal.note(*member, heard(entry)));
                }
                ServerMessage::Said(entry) => {
                    if entry.who == u64::from(*member) {
                        journal.note(*member, Line::Stored { mine: entry.mine, at: entry.at });
                    }
                    journal.note(*member, heard(entry));
                }
                ServerMessage::Stored(mine, at) => {
                    journal.note(*member, Line::Stored { mine: *mine, at: *at });
                }
                ServerMessage::Unknown(mine) => {
                    journal.note(*member, Line::Refused { mine: *mine })
                }
            }
        }
        for (member, was) in linked.iter().enumerate() {
            if *was && !still[member] {
                journal.note(member as PersonId, Line::Lost);
            }
        }
        for (number, event) in &now {
            if let Event::Up(member, _, ClientMessage::Say(say)) = event
                && !wires.iter().any(|(other, _)| other == number)
            {
                journal.note(*member, Line::Said { mine: say.mine });
            }
        }
        (wires, linked) = (now, still);
    }
    journal
}

/// The judge of real sessions accepts what the model does: through disconnects, crashes and slow
/// readers.
#[test]
fn every_run_of_the_model_is_found_right_by_the_judge() {
    let mut lines = 0;
    for seed in 0..20 {
        let fault_rates = FaultRates { random_fault_every: Span::secs(4), ..FaultRates::default() };
        let recipe = Recipe { seed, fault_rates, ..LAB.turned("two-servers", &[("talk", 20)]) };
        let mut run = LAB.run(recipe);
        let journal = record(&mut run, 1_500);
        let sentence = judge::judge(&journal);
        let link = link::write(LAB.entry().params, &run);
        assert!(sentence.holds(), "{link}: {sentence:?}");
        assert_eq!(broken(&run), [""; 0], "{link}");
        lines += sentence.lines;
    }
    assert!(lines > 5_000, "{lines}");
}

/// A journal that a page would have recorded is played again: as many messages are sent, and nobody
/// lacks one.
#[test]
fn what_was_written_down_is_done_again() {
    let mut said = 0;
    for seed in 0..10 {
        let fault_rates = FaultRates { random_fault_every: Span::secs(4), ..FaultRates::default() };
        let recipe = Recipe { seed, fault_rates, ..LAB.turned("two-servers", &[("talk", 20)]) };
        let journal = record(&mut LAB.run(recipe), 300);
        let address = replay::address(&journal).expect("somebody has said something");
        assert!(address.len() <= link::ADDRESS_MAX, "{address}");
        let text = address.strip_prefix("#/lab/chat?").expect("it is of this lab");
        let link = link::read(LAB.entry().params, Chat::VERSION, text).expect("it is a link");
        assert_eq!(link.playhead.step, 0);
        let mut run = LAB.run(link.recipe);
        while run.step() {}
        assert_eq!((run.take_dropped(), broken(&run)), (Vec::new(), Vec::new()), "{address}");
        assert!(!run.verdicts().iter().any(|verdict| matches!(verdict, Verdict::Waiting(_))));
        let frame = World::<Chat>::frame(run.machine(), run.playhead().at).expect("it is a chat");
        let people: u32 = frame.state.people.iter().map(|person| person.said).sum();
        let lines = journal.lines().iter();
        let messages: BTreeSet<_> = lines
            .filter_map(|(member, line)| match line {
                Line::Said { mine } => Some((member, mine)),
                _ => None,
            })
            .collect();
        assert_eq!(people as usize, messages.len(), "{address}");
        said += messages.len();
    }
    assert!(said > 50, "{said}");
}

/// Where the model breaks a law, the judge finds it in the journal that a page would have recorded:
/// a server that takes a position for one of another stream has lost what was there.
#[test]
fn the_judge_finds_what_the_model_broke() {
    for (preset, law) in
        [("no-order", properties::SAME_ORDER), ("early-welcome", properties::NO_LOSS)]
    {
        let mut run = LAB.run(LAB.recipe(preset));
        let sentence = judge::judge(&record(&mut run, 100));
        assert_eq!(sentence.refused, None, "{preset}");
        let verdict = sentence.laws.iter().find(|(name, _)| *name == law);
        assert!(matches!(verdict, Some((_, judge::Verdict::Broken(_)))), "{preset}: {sentence:?}");
    }
}

/// The loss of an acknowledged message is also the loss of a message.
#[test]
fn each_mistake_breaks_one_law() {
    for trial in TRIALS {
        let Trial::Shortest(scene, _, law, steps, _) = *trial else { continue };
        let mut run = LAB.run(LAB.recipe(scene));
        run.advance(Time::END, steps);
        let implied = (law == properties::NO_LOSS).then_some(properties::NOTHING_LOST);
        assert_eq!(broken(&run), Vec::from_iter([law].into_iter().chain(implied)), "{scene}");
    }
}

#[test]
fn a_disconnect_loses_a_message_only_if_it_is_not_stored_and_not_resent() {
    for (policy, cut_after_ms, laws) in [
        ("never-again", 300, &[properties::NOTHING_LOST][..]),
        ("never-again", 950, &[]),
        ("same-number", 300, &[]),
    ] {
        let scene = format!("by-hand&cues=&after-a-cut={policy}");
        let run = LAB.scripted(&scene, &[("say 1", cut_after_ms), ("cut 1", 60_000)]);
        assert_eq!(broken(&run), laws, "{policy}, {cut_after_ms} ms");
    }
}

/// A slow reader sends a message. Before the reader gets it back, it leaves the log and the other's view.
fn reconnected_late(params: &str) -> Run {
    let scene = format!("by-hand&cues=&held=1&outbox=50&latency=1&storing=1&{params}");
    let chatter = [("say 2", 10); super::state::VIEW];
    LAB.scripted(
        &scene,
        &[&[("slow 1", 0), ("say 1", 10)][..], &chatter, &[("cut 1", 0), ("quicken 1", 60_000)]]
            .concat(),
    )
}

#[test]
fn a_duplicate_is_found_after_the_original_has_left_the_view() {
    assert!(broken(&reconnected_late("after-a-cut=new-number")).contains(&properties::NO_DOUBLE));
    assert!(broken(&reconnected_late("after-a-cut=same-number")).is_empty());
}

#[test]
fn a_gap_is_found_after_the_log_has_dropped_the_messages() {
    assert_eq!(
        broken(&reconnected_late("mistake=by-time")),
        [properties::NO_GAP, properties::ALL_HEARD]
    );
}

#[test]
fn an_early_acknowledgement_is_recorded_after_the_log_has_dropped_its_offset() {
    let scene = "mistake=early-ack&talk=100&held=1&outbox=50&nature=0.0.3000000&seed=4";
    let mut run = LAB.run(LAB.recipe(scene));
    let is_recorded = |state: &State| state.notes.0.history.unstored.len() > state.promised.len();
    assert!((0..900).any(|_| run.step() && is_recorded(LAB.state(&run))));
}
