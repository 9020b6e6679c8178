//! What a session promises, held for every lab in the list.

use super::*;
use kernel::{Time, link};
use lab_kit::document;
use std::sync::atomic::{AtomicU64, Ordering};

/// Frames are never short of time here.
fn always() -> bool {
    true
}

fn each_lab(test: impl Fn(Session)) {
    for entry in labs::entries() {
        test(Session::new(entry).expect("the opening preset makes a machine"));
    }
}

/// Plays for so many seconds of a person's time.
fn play(session: &mut Session, seconds: u32) {
    for _ in 0..seconds * 20 {
        session.frame(50.0, &always);
    }
}

fn link_of(session: &Session) -> String {
    link::write(session.entry().params, session.run())
}

/// Follows a link to its end.
fn arrive(session: &mut Session, link: &str) {
    session.follow(link);
    while session.journey().is_some() {
        session.frame(16.0, &always);
    }
}

#[test]
fn the_timeline_starts_at_the_scale_of_the_run_whatever_speed_is_chosen() {
    each_lab(|mut session| {
        let stretch = session.first_stretch();
        session.apply(Msg::Faster);
        assert_eq!(session.first_stretch(), stretch);
        session.apply(Msg::Slower);
        play(&mut session, 11);
        // Charts need the whole length of a run from the start.
        let is_whole =
            session.workspace().is_some_and(|it| (it.end)(session.run().machine()) == stretch);
        let is_filled = session.is_at_rest() || is_whole || session.run().playhead().at >= stretch;
        assert!(stretch > Time::ZERO && is_filled, "{}", session.entry().card.slug);
    });
}

#[test]
fn the_opening_preset_plays_at_once_and_shows_something_within_ten_seconds() {
    each_lab(|mut session| {
        assert!(session.is_playing());
        play(&mut session, 10);
        assert!(session.run().playhead().step >= 3, "{}", session.entry().card.slug);
        assert!(!session.reading().lines.is_empty());
    });
}

#[test]
fn a_frame_without_time_still_makes_a_little_way() {
    each_lab(|mut session| {
        session.apply(Msg::Seek(Time::from_micros(60_000_000)));
        let before = session.run().playhead();
        assert!(session.frame(16.0, &|| false));
        assert!(session.run().playhead().step <= before.step + STEPS_PER_LOOK);
    });
}

#[test]
fn breaking_it_is_possible_at_once_and_in_the_past_leaves_a_ghost() {
    each_lab(|mut session| {
        session.run.advance(Time::END, 256);
        session.apply(Msg::ToStart);
        let branch = session.branch();
        session.apply(Msg::Break);
        assert_eq!(session.run().ghosts().len(), 1);
        assert!(session.branch() > branch, "the former future can be gone back to");
        assert!(session.reading().notices.is_empty());
        session.apply(Msg::Revive(0));
        assert_eq!(session.run().ghosts().len(), 1);
        session.apply(Msg::Dismiss(0));
        assert!(session.run().ghosts().is_empty());
    });
}

#[test]
fn a_link_leads_to_the_same_moment() {
    each_lab(|mut session| {
        play(&mut session, 5);
        session.apply(Msg::Break);
        play(&mut session, 1);
        let (link, playhead) = (link_of(&session), session.run().playhead());
        let print = session.run().machine().fingerprint();
        let mut other = Session::new(session.entry()).unwrap();
        arrive(&mut other, &link);
        assert!(other.reading().notices.is_empty());
        assert_eq!(other.run().playhead(), playhead);
        assert_eq!(other.run().machine().fingerprint(), print);
        assert!(!other.is_playing(), "a moment stands still");
    });
}

#[test]
fn a_bad_link_leaves_the_last_good_run_and_says_why() {
    each_lab(|mut session| {
        play(&mut session, 3);
        let before = session.run().playhead();
        for bad in ["seed=no", "nothing=1", "cues=", "cues=%00", "at=1", "=&=&=", "seed=1&seed=2"] {
            arrive(&mut session, bad);
            assert_eq!(session.run().playhead(), before, "{bad}");
            let notices = session.reading().notices;
            let last = notices.last().expect("a notice");
            assert_eq!(last.weight, Weight::Error, "{bad}");
        }
    });
}

#[test]
fn a_link_to_data_waits_for_them() {
    each_lab(|mut session| {
        session.follow("data=00000000000000ff");
        assert!(session.journey().is_none());
        assert!(session.parked.is_some());
        assert!(session.reading().notices.last().unwrap().text.contains("load the same file"));
    });
}

#[test]
fn a_turned_param_starts_again_and_a_refused_one_leaves_everything() {
    each_lab(|mut session| {
        play(&mut session, 3);
        let mut taken = 0;
        for (nth, param) in session.entry().params.iter().enumerate() {
            let (low, high) = param.range.bounds();
            let seed = session.run().recipe().seed;
            let before = session.run().playhead();
            session.apply(Msg::Turn(nth, high + 1));
            assert_eq!(session.run().playhead(), before, "{} is refused beyond its end", param.key);
            let old = session.run().recipe().clone();
            let mut new = old.clone();
            new.params[nth] = if old.params[nth] == low { low + 1 } else { low };
            session.apply(Msg::Turn(nth, new.params[nth]));
            let recipe = session.run().recipe();
            let what = format!("{}: {}", session.entry().card.slug, param.key);
            // A model may refuse a value that does not go with its other parameters.
            let is_taken = session.entry().machine(&new, None).is_ok();
            let (expected, step) = if is_taken { (&new, 0) } else { (&old, before.step) };
            assert_eq!((&recipe.params, recipe.seed), (&expected.params, seed), "{what}");
            assert_eq!(session.run().playhead().step, step, "{what}");
            taken += usize::from(is_taken);
            session.apply(Msg::Reset);
            assert!(session.reading().preset.is_some());
            play(&mut session, 1);
        }
        assert!(taken > 0, "{} takes no parameter", session.entry().card.slug);
    });
}

#[test]
fn every_preset_starts_and_is_known_again_by_its_link() {
    each_lab(|mut session| {
        for nth in 0..session.entry().presets.len() {
            session.apply(Msg::Preset(nth));
            assert_eq!(session.reading().preset, Some(nth));
            let link = link_of(&session);
            let mut other = Session::new(session.entry()).unwrap();
            arrive(&mut other, &link);
            assert_eq!(other.reading().preset, Some(nth), "{link}");
            assert!(other.is_playing(), "a start begins to play");
        }
    });
}

#[test]
fn a_scheduled_event_is_found_again_by_its_number() {
    each_lab(|mut session| {
        play(&mut session, 2);
        let offers = session.run().offers().events;
        let Some(last) = offers.last() else { return };
        let number = last.number;
        session.apply(Msg::Event(number, Handling::Fire));
        assert!(session.run().offers().events.iter().all(|offer| offer.number != number));
        session.apply(Msg::Event(number, Handling::Fire));
        assert_eq!(session.reading().notices.last().unwrap().weight, Weight::Error);
    });
}

#[test]
fn stepping_back_undoes_a_step_and_marks_are_met_in_order() {
    each_lab(|mut session| {
        play(&mut session, 6);
        let end = session.run().playhead().step;
        session.apply(Msg::Back);
        assert_eq!(session.run().playhead().step, end - 1);
        session.apply(Msg::Step);
        assert_eq!(session.run().playhead().step, end);
        session.apply(Msg::ToStart);
        let steps: Vec<u64> = session.run().marks().iter().map(|mark| mark.step).collect();
        let mut before = 0;
        for _ in 0..steps.len() {
            session.apply(Msg::MarkAfter);
            let here = session.run().playhead().step;
            assert!(here >= before && (here == before || steps.contains(&here)));
            before = here;
        }
        assert_eq!(Some(&before), steps.last().or(Some(&0)));
    });
}

#[test]
fn a_hand_that_takes_hold_ends_a_journey() {
    each_lab(|mut session| {
        play(&mut session, 5);
        let link = link_of(&session);
        let mut other = Session::new(session.entry()).unwrap();
        other.follow(&link);
        assert!(other.journey().is_some() && other.is_active());
        other.apply(Msg::Toggle);
        assert!(other.journey().is_none() && !other.is_active());
        other.apply(Msg::Toggle);
        assert!(other.is_playing());
    });
}

#[test]
fn by_events_a_run_is_the_same_as_by_the_clock() {
    each_lab(|mut session| {
        session.apply(Msg::Speed(BY_EVENTS));
        play(&mut session, 8);
        let mut plain = session.run_again().unwrap();
        plain.advance(Time::END, session.run().playhead().step);
        let slug = session.entry().card.slug;
        assert!(plain.playhead().step >= 10 || session.has_ended(), "{slug}");
        assert_eq!(plain.machine().fingerprint(), session.run().machine().fingerprint(), "{slug}");
    });
}

#[test]
fn the_bar_of_a_stop_fills_evenly_and_is_full_at_its_end() {
    each_lab(|mut session| {
        let entry = session.entry();
        let stop = &entry.guide.story[..1];
        let (run, directions) = lab_kit::guide::Stop::reach(entry, stop).unwrap();
        let last = run.playhead();
        session.show(run, Some(&directions));
        let mut walked = vec![session.walked()];
        while session.is_playing() {
            assert!(session.frame(50.0, &always));
            walked.push(session.walked());
        }
        let slug = entry.card.slug;
        assert_eq!((session.run().playhead(), session.walked()), (last, 1.0), "{slug}");
        let most = 1.5 / (walked.len() - 1) as f64;
        assert!(walked.windows(2).all(|two| (0.0..most).contains(&(two[1] - two[0]))), "{slug}");
    });
}

#[test]
fn every_run_ends_or_pauses_within_two_minutes() {
    each_lab(|session| {
        let mut session = session.with_pacing(Pacing::Presets);
        session.apply(Msg::Speed(0));
        play(&mut session, 121);
        if !session.has_ended() {
            assert!(session.is_cut_off() && !session.is_playing());
            session.apply(Msg::Toggle);
            play(&mut session, 1);
            assert!(session.is_playing());
        }
    });
}

/// Tests each lab whose system is a text, with a function that makes the message for a new text.
fn each_lab_with_a_text(test: impl Fn(Session, &dyn Fn(&str) -> Msg)) {
    let labs: Vec<_> = labs::entries().filter_map(|it| Some((it, it.input.document?))).collect();
    assert!(!labs.is_empty());
    for (entry, key) in labs {
        let write = |text: &str| Msg::of_view(entry, [key, "=", &document::pack(text)].concat());
        test(Session::new(entry).expect("the opening preset makes a machine"), &write);
    }
}

/// A text without anything in it.
const BLANK: &str = "format = 1\n";

#[test]
fn a_written_text_starts_again_without_actions_and_keeps_seed_and_params() {
    each_lab_with_a_text(|mut session, write| {
        session.apply(Msg::Reseed(0xabc));
        play(&mut session, 1);
        session.apply(Msg::Break);
        let before = session.run().recipe().clone();
        assert!(!before.inputs.is_empty());
        session.apply(write(BLANK));
        let after = session.run().recipe();
        assert_eq!((after.seed, &after.params), (0xabc, &before.params));
        assert!(after.inputs.is_empty() && after.data.is_some());
        assert!(session.run().playhead().step == 0 && session.is_playing());
        assert!(!session.has_loaded_data() && session.reading().data.is_none());
    });
}

#[test]
fn a_text_that_does_not_build_is_refused_with_its_reason_and_the_run_stays() {
    each_lab_with_a_text(|mut session, write| {
        play(&mut session, 1);
        let before = link_of(&session);
        // A script with a syntax error builds, and fails in its first step.
        let (text, reason) = match session.entry().input.document {
            Some("script") => (" ".repeat(17_000), "16 kib"),
            _ => ("format = 1\n[[".to_owned(), "line 2"),
        };
        session.apply(write(&text));
        assert_eq!(link_of(&session), before);
        let notices = session.reading().notices;
        assert!(notices[0].text.to_lowercase().contains(reason), "{notices:?}");
    });
}

#[test]
fn a_text_outlasts_params_seeds_and_links_and_gives_way_to_a_preset() {
    each_lab_with_a_text(|mut session, write| {
        let entry = session.entry();
        session.apply(write(BLANK));
        let text = session.run().recipe().data;
        let (_, most) = entry.params[0].range.bounds();
        for msg in [Msg::Turn(0, most), Msg::Reseed(5)] {
            session.apply(msg);
            assert_eq!(session.run().recipe().data, text);
        }
        let mut other = Session::new(entry).unwrap();
        arrive(&mut other, &link_of(&session));
        assert_eq!(other.run().recipe(), session.run().recipe());
        session.apply(Msg::Preset(0));
        assert_eq!(*session.run().recipe(), entry.recipe(&entry.presets[0]));
    });
}

#[test]
fn the_end_of_a_judged_run_has_the_text_and_the_seed_but_no_turned_param() {
    each_lab_with_a_text(|mut session, write| {
        let entry = session.entry();
        session.apply(write(BLANK));
        let text = session.run().recipe().data;
        session.apply(Msg::Turn(0, entry.params[0].range.bounds().1));
        session.apply(Msg::ShowEnd(3));
        session.frame(16.0, &always);
        let recipe = session.run().recipe();
        assert_eq!(
            (recipe.data, recipe.seed, recipe.params[0]),
            (text, 3, entry.params[0].default)
        );
        assert!(session.is_at_rest() && !session.is_active());
    });
}

/// A lab's *Play* on a day in 2027, where results stand there at once.
fn by_hand(slug: &str, clock: fn() -> f64) -> Session {
    let session = Session::new(labs::find(slug).unwrap()).unwrap();
    let mut session = session.with_autoplay(Autoplay::Never).with_clock(clock);
    session.open_play();
    assert!(session.is_waiting() && session.is_opening(), "{slug}");
    session
}

#[test]
fn an_id_has_the_time_of_its_press_and_its_link_keeps_that_time() {
    static NOW_MS: AtomicU64 = AtomicU64::new(1_799_000_000_250);
    let mut session = by_hand("snowflake", || NOW_MS.load(Ordering::Relaxed) as f64);
    let pressed_ms = NOW_MS.fetch_add(7_000, Ordering::Relaxed) + 7_000;
    session.apply(Msg::Use("ask:0".into()));
    let said = session.run().log(1);
    assert!(said[0].text.contains(&format!("made {}:", pressed_ms << 17)), "{said:?}");
    let mut later = by_hand("snowflake", || 1.9e12);
    arrive(&mut later, &link_of(&session));
    assert_eq!(later.run().log(1), said);
    assert!(later.is_by_hand());
}

#[test]
fn a_press_during_an_order_comes_after_that_order() {
    let mut session = by_hand("two-phase-commit", || 0.0).with_autoplay(Autoplay::Starts);
    session.apply(Msg::Use("order ramen".into()));
    assert!(!session.is_waiting() && session.reading().ordinary.iter().all(Option::is_some));
    session.apply(Msg::Use("order tacos".into()));
    play(&mut session, 60);
    let log = session.run().log(1_000);
    assert_eq!(log.iter().filter(|line| line.text.contains("decides to commit")).count(), 2);
    assert!(session.is_waiting());
}

/// The time in which a session shows what it has to show, in milliseconds.
fn shown_ms(session: &mut Session) -> f64 {
    let frames =
        (0..).take_while(|_| session.is_active() && (session.frame(20.0, &|| true) | true));
    20.0 * frames.take(10_000).count() as f64
}

#[test]
fn each_request_and_each_fault_is_shown_within_five_seconds() {
    for entry in labs::entries() {
        let Some(steps) = entry.steps() else { continue };
        let mut session = Session::new(entry).expect("it opens").with_pacing(Pacing::Presets);
        session.open_play();
        let buttons = session.reading().ordinary.into_iter().flatten().map(|it| it.text);
        let own = steps.fields.iter().flat_map(|field| {
            field.buttons.iter().map(|it| it.1(field.example).expect("the example fits"))
        });
        for msg in buttons.chain(own).map(Msg::Use).chain([Msg::Break]) {
            // An earlier request may have used up what this one needs.
            if matches!(&msg, Msg::Use(it) if session.run().machine().resolve(it).is_err()) {
                session.open_play();
            }
            session.apply(msg);
            let (ms, reading) = (shown_ms(&mut session), session.reading());
            assert!(ms <= 5_000.0, "{}: {ms} ms", entry.card.slug);
            assert!(reading.outcome.is_some_and(|it| it.is_final) && reading.notices.is_empty());
        }
    }
}

#[test]
fn a_press_during_a_preset_keeps_the_actions_that_are_still_to_come() {
    for (slug, key, press, wanted, count) in [
        ("message-queue", "crash", "send", "crash", 1),
        ("retry-storm", "by-hand", "request", "request", 5),
    ] {
        let entry = labs::find(slug).unwrap();
        let mut session = Session::new(entry).unwrap();
        session.apply(Msg::Preset(entry.presets.iter().position(|it| it.key == key).unwrap()));
        for _ in 0..2 {
            let offers = session.run().offers().actions;
            let action = offers.iter().find(|it| it.text.starts_with(press)).unwrap();
            let step = session.run().playhead().step;
            session.apply_freely(Msg::Use(action.text.clone()));
            assert_eq!(session.run().playhead().step, step + 1);
            assert!(session.is_active() && !session.is_by_hand());
        }
        let inputs = session.run.portable_inputs().unwrap();
        let is_wanted = |user_action: &UserAction| matches!(user_action, UserAction::Say(text) if text.starts_with(wanted));
        assert_eq!(
            inputs.iter().filter(|input| is_wanted(&input.user_action)).count(),
            count,
            "{inputs:?}"
        );
    }
}

#[test]
fn heartbeats_wait_for_a_press_on_play() {
    let mut session = Session::new(labs::find("failover").unwrap()).unwrap();
    session.open_play();
    play(&mut session, 2);
    assert_eq!(session.run().playhead().step, 0);
    session.apply(Msg::Toggle);
    play(&mut session, 2);
    assert!(session.run().playhead().step > 0);
}
