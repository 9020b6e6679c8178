//! The model, driven as a page drives it.

mod guards;
mod lesson_claims;

use kernel::{FaultRates, Recipe, Run, Time, UserAction, World};

use super::model::Blog;
use super::properties;
use super::state::ShardRole;
use lab_kit::guide::measure;
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Blog> = Driver::NEW;

/// The actions that break a law under a mistake break none where the mistake is not made.
#[test]
fn the_same_hands_do_no_harm_without_the_mistake() {
    for (mistake, remedy) in [("offset-repeats", "cursor"), ("skew", "floor")] {
        assert_eq!(LAB.recipe(mistake).inputs, LAB.recipe(remedy).inputs);
        let mut run = LAB.run(LAB.recipe(remedy));
        run.advance(Time::from_micros(60_000_000), u64::MAX);
        assert_eq!((run.take_dropped(), broken(&run)), (Vec::new(), Vec::new()), "{remedy}");
        assert!(run.marks().len() > 2, "{remedy}");
    }
    // The floor puts Bob's post ahead of the clock of his new shard, above his last.
    let mut run = LAB.run(LAB.recipe("floor"));
    run.advance(Time::from_micros(2_000_000), u64::MAX);
    LAB.look(&run, |blog, state| {
        let newest = state.account(1).live_posts[0].id;
        let ticks = super::keys::layout().unpack(newest).ticks;
        let clock = blog.clock(state, 2);
        assert!(clock < ticks && ticks <= clock + blog.ahead(), "{ticks} at {clock}");
    });
}

fn is_told(run: &Run, words: &str) -> bool {
    run.marks().iter().any(|mark| mark.text.contains(words))
}

/// A minute of each preset that goes on by itself: what its note speaks of is seen, and those laws are
/// broken and no others.
#[test]
fn presets_show_what_they_say() {
    let seen: [(&str, &str, &[&str]); 5] = [
        ("at-work", "users move to it", &[]),
        ("busy-offset", "seen before", &[properties::NO_REPEAT, properties::NO_SKIP]),
        ("busy-cursor", "page 3 of the home timeline", &[]),
        (
            "counting",
            "missing",
            &[
                properties::IDS_ARE_UNIQUE,
                properties::COMPLETE,
                properties::IN_TIME,
                properties::NO_SKIP,
            ],
        ),
        ("shard-down", "and the page says so", &[]),
    ];
    for (preset, words, laws) in seen {
        let mut run = LAB.run(LAB.recipe(preset));
        run.advance(Time::from_micros(60_000_000), u64::MAX);
        assert!(is_told(&run, words), "{preset}: nothing says “{words}”");
        assert_eq!(broken(&run), laws, "{preset}");
    }
}

/// By cursor or by offset: the same people write and read the same at the same time, so that what
/// differs is what paging makes of it.
#[test]
fn both_ways_of_paging_meet_the_same_world() {
    let stored = |preset| {
        let mut run = LAB.run(LAB.recipe(preset));
        run.advance(Time::from_micros(60_000_000), u64::MAX);
        LAB.look(&run, |_, state| state.live_posts().copied().collect::<Vec<_>>())
    };
    assert_eq!(stored("busy-offset"), stored("busy-cursor"));
}

/// Shards join, leave, crash and come back, and users write, delete and read, at any time and on any
/// network. With copies first, a floor and cursors no law is broken, and in the end every post that
/// stands is on the shard where the directory looks for it.
#[test]
fn whatever_hands_do_the_laws_hold() {
    let mut moved = 0;
    for seed in 0..20 {
        let busy = [("writes", 30), ("reads", 20), ("deletes", 20), ("skew", 5), ("jitter", 900)];
        // Under every second seed messages are lost and duplicated as well.
        let ppm = if seed % 2 == 1 { 30_000 } else { 0 };
        let fault_rates = FaultRates { loss_ppm: ppm, copy_ppm: ppm, ..FaultRates::default() };
        let mut run = LAB.run(Recipe { seed, fault_rates, ..LAB.turned("busy-cursor", &busy) });
        for nth in 0..60 {
            run.advance(Time::END, 1 + kernel::rng::keyed(seed, 0, 0, nth) % 20);
            let menu = run.offers().actions;
            // Reads and writes come by themselves, so the actions mostly change the shards.
            let is_rare = |text: &str| !text.starts_with("post") && !text.starts_with("home");
            let menu: Vec<_> = menu.iter().filter(|offer| is_rare(&offer.text)).collect();
            let pick = kernel::rng::keyed(seed, 1, 0, nth) % menu.len() as u64;
            run.take(UserAction::Say(menu[pick as usize].text.clone().into()))
                .expect("it is on offer");
        }
        assert_eq!(broken(&run), Vec::<&str>::new(), "{}", link(&run));
        let restart = LAB.look(&run, |_, state| {
            let is_down = |number: &u8| state.shard(*number).power == super::state::Power::Down;
            state.shard_numbers().filter(is_down).collect::<Vec<_>>()
        });
        for shard in restart {
            run.take(UserAction::Say(format!("restart {shard}").into())).expect("it is down");
        }
        let until = run.playhead().at + kernel::Span::secs(20);
        run.advance(until, u64::MAX);
        assert_eq!(broken(&run), Vec::<&str>::new(), "{}", link(&run));
        LAB.look(&run, |_, state| {
            assert!(!state.is_moving(), "{}", link(&run));
            for user in state.users() {
                let account = state.account(user);
                let table = state.shard(account.home).table(user);
                assert_eq!((table.duty, &table.posts), (ShardRole::Serves, &account.live_posts));
                assert!(state.members.has(account.home), "{}", link(&run));
            }
            moved += state.tally.0.moved;
        });
    }
    assert!(moved > 60, "{moved} users were moved");
}

fn link(run: &Run) -> String {
    format!("#/lab/blog?{}", kernel::link::write(LAB.entry().params, run))
}

/// A person's own posts are written in their order, each with its text, until there is none left.
#[test]
fn posts_of_a_file_are_written_in_their_order() {
    let line = |nth: u32| format!("{{\"user\":\"u{}\",\"text\":\"text {nth}\"}}\n", nth % 3);
    let file: String = (0..12).map(line).collect();
    let intake = LAB.entry().input.intake.expect("the lab takes data");
    let data = intake.read("posts.jsonl", file.as_bytes(), None).expect("these are posts");
    assert_eq!(data.summary, "12 posts of 3 users");
    let recipe = Recipe { data: Some(data.digest), ..LAB.turned("at-work", &[("writes", 40)]) };
    let mut run = Run::new(LAB.entry().machine(&recipe, Some(&data)).expect("it builds"), recipe);
    run.advance(Time::from_micros(60_000_000), u64::MAX);
    assert_eq!(broken(&run), Vec::<&str>::new());
    LAB.look(&run, |blog, state| {
        assert_eq!((state.entries, state.tally.0.stored), (12, 12));
        for user in 0..3 {
            let posts = state.account(user).live_posts.iter().rev();
            let texts: Vec<_> = posts.map(|post| blog.text(post.number, post.entry)).collect();
            let expected = (0..4).map(|nth| format!("text {}", nth * 3 + u32::from(user)));
            assert_eq!(texts, expected.collect::<Vec<_>>(), "{}", blog.user_name(user));
        }
    });
}

#[test]
fn preloaded_posts_are_on_their_shards_at_the_start() {
    let rows: String = (0..5_000).map(|nth| format!("u{},text {nth}\n", nth % 16)).collect();
    let data = super::data::INTAKE.read("", format!("user,text\n{rows}").as_bytes(), None).unwrap();
    let mut recipe = LAB.recipe("at-work");
    LAB.entry().set_data(&mut recipe, Some(data.digest));
    let mut run = Run::new(LAB.entry().machine(&recipe, Some(&data)).expect("it builds"), recipe);
    for _ in ["at the start", "later"] {
        LAB.look(&run, |blog, state| {
            let newest = state.shard(state.account(7).home).table(7).posts[0];
            assert_eq!((state.tally.0.stored, blog.text(0, newest.entry)), (5_000, "text 4999"));
        });
        run.advance(Time::from_micros(20_000_000), u64::MAX);
    }
    assert_eq!(broken(&run), Vec::<&str>::new());
}

/// However long a run lasts, it holds as much as it held before.
#[test]
fn what_is_held_is_bounded() {
    let mut run =
        LAB.run(LAB.turned("busy-cursor", &[("writes", 100), ("reads", 100), ("deletes", 0)]));
    run.advance(Time::from_micros(600_000_000), u64::MAX);
    LAB.look(&run, |blog, state| {
        assert!(state.tally.0.stored > 1_500, "{} were stored", state.tally.0.stored);
        let most = usize::from(blog.kept);
        for user in state.users() {
            assert_eq!(state.account(user).live_posts.len(), most);
            let held = |number| state.shard(number).table(user).posts.len();
            assert_eq!(state.shard_numbers().map(held).sum::<usize>(), most);
        }
    });
    let frame = World::<Blog>::frame(run.machine(), run.playhead().at).expect("a run of this lab");
    assert!(frame.event_queue.len() < 200, "{} are booked", frame.event_queue.len());
}

/// What a page of one shard takes is what its closed form says.
#[test]
fn a_round_trip_takes_what_its_formula_says() {
    let recipe = LAB.turned("busy-cursor", &[("shards", 1)]);
    let formula = LAB.entry().formulas_of("latency").next().expect("there is one");
    let expected = formula.of(&recipe).expect("it holds for one shard");
    let latency = |seed| measure(LAB.entry(), &Recipe { seed, ..recipe.clone() }, "latency");
    let measured = (1..=4).filter_map(|seed| latency(seed).unwrap()).sum::<f64>() / 4.0;
    assert!((measured / expected - 1.0).abs() < 0.02, "{measured} beside {expected}");
}
