//! What the picture shows of a run, and how it is laid out.

use super::anatomy::Part;
use super::clocks::{Face, Focus, headline};
use super::layout::Layout;
use super::shown::Shown;
use crate::snowflake::Snowflake;
use crate::snowflake::layout::{LAYOUTS, Parts, Role};
use kernel::{Machine, Model, Recipe, RecordedInput, Time, World};
use lab_kit::Lab;
use lab_kit::guide::Stop;
use widgets::diagram::{Canvas, Colour};

fn world(turned: &[(&str, i64)]) -> World<Snowflake> {
    let value = |param: &kernel::Param| {
        let turned = turned.iter().find(|(key, _)| *key == param.key);
        turned.map_or(param.default, |(_, value)| *value)
    };
    let params: Vec<i64> = Snowflake::SPEC.params.iter().map(value).collect();
    let model = Snowflake::build(&params, None).expect("these parameters make a model");
    World::new(model, 7, Recipe::default().fault_rates)
}

fn shown(world: &World<Snowflake>) -> Shown {
    Shown::of(&World::<Snowflake>::frame(world, world.now()).expect("it is of this model"))
}

fn act(world: &mut World<Snowflake>, text: &str) {
    let user_action = world.resolve(text).expect(text);
    let input =
        RecordedInput { step: world.step() + 1, at: world.now(), user_action, picks: Vec::new() };
    world.apply(&input, None).expect(text);
}

#[test]
fn every_choice_that_is_offered_is_accepted() {
    let mut world = world(&[]);
    for text in ["freeze:0", "crash:1", "drift:2:200", "number:2:0", "thaw:0", "restart:1"] {
        world.advance(Time::END, 5, None);
        act(&mut world, text);
        let (model, state) = (world.model(), world.state());
        let mut count = 0;
        for (_, text, _) in shown(&world).lanes.iter().flat_map(|lane| &lane.menu) {
            let action = model.read_action(state, text).expect(text);
            assert!(model.accepts(state, &action), "{text}");
            count += 1;
        }
        assert!(count > 20, "after {text:?} there is little to do");
    }
}

#[test]
fn a_clock_behind_its_last_id_is_said() {
    let mut world = world(&[("workers", 1), ("load", 10)]);
    world.advance(Time::END, 6, None);
    assert_eq!((&shown(&world).lanes[0].status, shown(&world).ids.len()), (&None, 6));
    act(&mut world, "jump:0:-2");
    let lane = shown(&world).lanes.remove(0);
    assert_eq!((lane.error_us, lane.jump_us), (-500_000, -500_000));
    assert_eq!(lane.status.unwrap().1, "would refuse: 2 ticks behind its last id");
    act(&mut world, "ask:0");
    let lane = shown(&world).lanes.remove(0);
    assert_eq!(lane.refused, [lane.last_us.unwrap() - 500_000]);
    act(&mut world, "sync:0");
    act(&mut world, "crash:0");
    assert_eq!(shown(&world).lanes[0].status, Some((Colour::Lost, "crashed".to_owned())));
}

#[test]
fn twins_are_marked_once_and_both_workers_say_why() {
    let mut world = world(&[("numbers", 1), ("load", 40)]);
    world.advance(Time::END, 12, None);
    let shown = shown(&world);
    let alike: Vec<bool> = shown.lanes.iter().map(|lane| lane.is_alike).collect();
    assert_eq!(alike, [true, true, false]);
    let twins = shown.ids.iter().filter(|id| id.is_twin).count();
    let mut ids: Vec<u64> = shown.ids.iter().map(|id| id.id).collect();
    ids.sort_unstable();
    let made = ids.len();
    ids.dedup();
    assert!(twins > 0);
    assert_eq!(twins, made - ids.len());
    let callout = shown.callout.expect("a duplicate is pointed out");
    let other = callout.other.expect("with the id that it repeats");
    assert_eq!((other.id, other.by + callout.id.by), (callout.id.id, 1));
}

#[test]
fn the_parts_fill_64_bits_and_hold_what_was_packed() {
    for layout in LAYOUTS {
        let id = layout.pack(Parts { ticks: 77, worker: 19, sequence: 5 }).unwrap();
        let parts = Part::all(layout);
        assert_eq!(parts.iter().map(|part| part.bits).sum::<u32>(), 64);
        let value = |role| parts.iter().find(|part| part.role == role).unwrap().value(id);
        assert_eq!([Role::Time, Role::Worker, Role::Sequence].map(value), [77, 19, 5]);
    }
}

#[test]
fn every_clock_is_in_sight() {
    for skew in [0, 40, -300] {
        let mut world = world(&[("workers", 4), ("skew", skew), ("layout", 2)]);
        world.advance(Time::END, 20, None);
        let shown = shown(&world);
        let layout = Layout::of(&shown, Canvas::NARROW, None);
        for clock_us in shown.lanes.iter().map(|lane| shown.right_us + lane.error_us) {
            assert_eq!(layout.x(clock_us), layout.within(clock_us));
        }
    }
}

/// What is shown at a stop of the story, counted from 1.
fn stop(nth: usize) -> Shown {
    let entry = lab_kit::testing::entry::<Snowflake>();
    let (run, _) = Stop::reach(entry, &Snowflake::SPEC.guide.story[..nth]).unwrap();
    Shown::of(&World::<Snowflake>::frame(run.machine(), run.playhead().at).unwrap())
}

#[test]
fn the_pictures_say_what_the_story_says() {
    let ids = |nth| Vec::from_iter(stop(nth).ids.iter().map(|id| id.id));
    assert_eq!([ids(3), ids(7)], [[64, 68], [64, 64]]);
    assert_eq!(headline(&stop(4), Focus::Order).0, "80 was made after 132, but is smaller");
    assert_eq!([5, 6].map(|nth| headline(&stop(nth), Focus::LastId).1), [Colour::Lost, Colour::Ok]);
    let set_back = stop(5);
    assert_eq!(set_back.tick(set_back.lanes[1].jumped_from_us), 8);
    assert_eq!(stop(6).lanes[1].refused.len(), 2);
}

#[test]
fn a_skewed_clock_has_another_face_until_it_is_corrected() {
    let [right, skewed] = [0, 1].map(|place| Face::of(&stop(4), place));
    assert_eq!((right.note, skewed.note), (None, Some("clock skew")));
    assert_ne!(right.colour, skewed.colour);
    assert!(((skewed.turn - right.turn).rem_euclid(1.0) - 0.25).abs() < 1e-9);
    assert_eq!(Face::of(&stop(5), 0), Face::of(&stop(5), 1));
}

#[test]
fn a_tick_of_one_millisecond_is_called_a_millisecond() {
    let mut world = world(&[("tick", 1), ("workers", 1)]);
    for text in ["ask:0", "jump:0:-1", "ask:0", "load:1"] {
        act(&mut world, text);
    }
    let frame = World::<Snowflake>::frame(&world, world.now()).expect("it is of this model");
    let mut words: Vec<_> =
        frame.recent.iter().map(|told| frame.model.say(&told.fact).text).collect();
    words.push(frame.model.summary(frame.state));
    let lane = shown(&world).lanes.remove(0);
    words.extend(lane.status.map(|(_, status)| status));
    words.extend(lane.menu.into_iter().map(|(_, _, label)| label));
    let words = words.join("\n");
    assert!(words.contains("Ahead a millisecond") && words.contains("1 worker makes"), "{words}");
    assert!(!words.contains("tick") && !words.contains(" 1 ids"), "{words}");
}
