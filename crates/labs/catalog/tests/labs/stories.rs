//! Every story ends its bar after the last motion, and has one stop for the reader's hand.

use lab_kit::Entry;
use lab_kit::guide::{Go, Schedule, Stop};

tests! {
    all_labs: the_card_of_each_story_has_its_sketch;
    each_lab: each_stop_rests_before_its_bar_ends;
    each_lab: one_stop_waits_for_the_reader;
    each_lab: a_story_asks_once_at_most_and_after_it_has_shown_something;
}

fn each_stop_rests_before_its_bar_ends(entry: &'static Entry) {
    for (nth, stop) in entry.guide.story.iter().enumerate() {
        let (mut run, directions) = Stop::reach(entry, &entry.guide.story[..=nth]).unwrap();
        let last = run.playhead().step;
        run.seek(directions.first).unwrap();
        let schedule = Schedule::new(&mut run, last, &directions);
        // A stop without a step has its last picture at once.
        if directions.first == last {
            continue;
        }
        assert!(
            schedule.length_ms() >= schedule.ms_until(last) + directions.settle_ms,
            "{}",
            stop.say
        );

        if let Some(touch) = directions.touch {
            assert!(directions.first <= touch.at.step && touch.at.step < touch.result, "{touch:?}");
            assert_eq!(schedule.beat_after(touch.at.step).unwrap().to.step, touch.result);
            let until_ms = schedule.ms_until(touch.result);
            assert!(
                until_ms <= 9_000.0,
                "the reader waits {until_ms} ms to “{}”",
                touch.gesture.ask
            );
        }
    }
}

fn one_stop_waits_for_the_reader(entry: &'static Entry) {
    let story = entry.guide.story;
    let parts =
        story.iter().enumerate().flat_map(|(nth, stop)| stop.way.iter().map(move |go| (nth, go)));
    let gestures =
        parts.filter_map(|(nth, go)| if let Go::Touch(it) = go { Some((nth, it)) } else { None });
    let [(nth, gesture)] = gestures.collect::<Vec<_>>()[..] else {
        panic!("a story has one `Go::Touch`")
    };
    assert!(
        (1..story.len() - 1).contains(&nth),
        "the first stop is a static page, and the last has no “Next”"
    );
    assert!(gesture.say.chars().count() + gesture.ask.chars().count() <= 135, "{}", gesture.say);
}

fn a_story_asks_once_at_most_and_after_it_has_shown_something(entry: &'static Entry) {
    let stops = entry.guide.story.iter().enumerate();
    let asking = Vec::from_iter(stops.filter_map(|(nth, stop)| Some((nth, stop.ask()?))));
    assert!(asking.len() <= usize::from(entry.steps().is_some()), "{asking:?}");
    for (nth, harm) in asking {
        assert!(nth > 0 && harm.chars().count() <= 120 && harm.ends_with('.'), "{harm}");
    }
}

fn the_card_of_each_story_has_its_sketch() {
    let cards = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/cards");
    for lab in labs::LABS {
        assert!(cards.join(lab.card.slug).with_extension("svg").is_file(), "{}", lab.card.slug);
    }
}
