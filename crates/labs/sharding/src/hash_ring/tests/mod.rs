//! The model, driven as a page drives it.

mod lesson_claims;
mod random_runs;
mod scenarios;

use kernel::{Recipe, Run, Time, UserAction, Verdict};

use super::comparison::{self, Spreading};
use super::members::{Members, Shard};
use super::movement::Cause;
use super::properties::{WHEN_JOINING, WHEN_LEAVING, WHEN_REWEIGHTED};
use super::{HashRing, properties};
use lab_kit::testing::Driver;
use lab_kit::{Data, Lab};

const LAB: Driver<HashRing> = Driver::NEW;

const END: Time = Time::from_micros(60_000_000);

/// The defaults with some parameters turned and no lookups but those that are typed.
fn quiet(turned: &[(&str, i64)]) -> Recipe {
    LAB.turned("lookups=0&seed=1", turned)
}

fn run_with(recipe: Recipe, data: Option<&Data>) -> Run {
    Run::new(LAB.entry().machine(&recipe, data).expect("these parameters go together"), recipe)
}

fn act(run: &mut Run, action: &str) {
    run.take(UserAction::Say(action.into())).expect("whatever can be read can be asked for");
}

/// A run of the defaults with some parameters turned, after these actions and a rest.
fn after(turned: &[(&str, i64)], actions: &[&str]) -> Run {
    let mut run = run_with(quiet(turned), None);
    actions.iter().for_each(|action| act(&mut run, action));
    run.advance(END, 1_000);
    run
}

fn verdict(run: &Run, law: &str) -> Verdict {
    lab_kit::guide::verdict(run, law).expect(law)
}

fn why_broken(run: &Run, law: &str) -> String {
    match verdict(run, law) {
        Verdict::Broken(breach) => breach.why,
        other => panic!("{law}: {other:?}"),
    }
}

fn last_line(run: &Run) -> String {
    run.log(1).pop().expect("something was told").text
}

#[test]
fn inputs_of_presets_come_in_time() {
    LAB.assert_inputs_in_time();
}

#[test]
fn the_param_names_every_strategy_in_its_order() {
    use super::strategy::Kind;
    let param = LAB.entry().params.iter().find(|param| param.key == "strategy").unwrap();
    for (index, kind) in (0..).zip(Kind::ALL) {
        assert_eq!(param.write(index), kind.slug());
    }
    assert_eq!(param.range.bounds().1 + 1, Kind::ALL.len() as i64);
}

/// An earlier experiment, which was not published: 1,000 shards, 10,000 keys; removing 50 moved
/// 4.95 %, adding 50 moved 4.55 %. Chance in who leaves and in the arcs gives about
/// √(10,000 · 0.05) = 22 keys of standard deviation, and as much again by the unequal arcs.
#[test]
fn the_earlier_experiment_is_met() {
    let mut run = run_with(LAB.recipe("the-report"), None);
    run.advance(END, 60);
    let rows = LAB.look(&run, |_, state| comparison::moved(state));
    let [left, joined, joined_full] = rows.as_slice() else { panic!("{rows:?}") };
    assert_eq!(left.what, "50 of 1,000 shards removed");
    assert_eq!(joined.what, "50 shards joined 950");
    assert_eq!(joined_full.what, "50 shards joined 1,000");
    assert_eq!(
        (left.earlier, joined.earlier, joined_full.earlier),
        (Some(4.95), Some(4.55), Some(4.55))
    );
    for (row, expected) in [(left, 5.0), (joined, 5.0), (joined_full, 100.0 / 21.0)] {
        assert!((row.expected - expected).abs() < 1e-9, "{row:?}");
        assert!((row.ours - row.expected).abs() < 1.0, "{row:?}");
        assert!((row.ours - row.earlier.unwrap()).abs() < 1.0, "{row:?}");
        assert!(row.modulo > 90.0, "{row:?}");
    }
    let moved =
        LAB.look(&run, |_, state| state.movements.iter().map(|m| m.moved).collect::<Vec<_>>());
    assert_eq!(moved, [512, 507, 481]);
}

/// D. Gryski, "Consistent Hashing: Algorithmic Tradeoffs": with 100 virtual nodes a standard
/// deviation of about 10 % and 99 % of the shards within 0.76 to 1.28 of the mean, with 1,000 about
/// 3.2 % and 0.92 to 1.09.
#[test]
fn the_spread_of_virtual_nodes_is_as_published() {
    let run = run_with(LAB.recipe("100-virtual-nodes"), None);
    let rows = LAB.look(&run, |model, _| comparison::virtual_nodes(model).unwrap().to_vec());
    assert_eq!(rows.iter().map(|row| row.virtual_nodes).collect::<Vec<_>>(), [1, 10, 100, 1_000]);
    for row in &rows {
        let Spreading { deviation, low, high } = row.ours;
        assert!((0.7..1.3).contains(&(deviation / row.expected_deviation)), "{row:?}");
        if let Some(published) = row.published {
            assert!((0.85..1.15).contains(&(deviation / published.deviation)), "{row:?}");
            assert!((low - published.low).abs() < 0.05, "{row:?}");
            assert!((high - published.high).abs() < 0.05, "{row:?}");
        }
    }
    // The row of the preset's own number is what the stage shows.
    let spread = LAB.look(&run, |model, state| model.placed(state).load.spread);
    assert_eq!(rows[2].ours.deviation, spread.relative_deviation);
}

#[test]
fn modulo_moves_three_keys_in_four_and_the_law_names_one() {
    let run = after(&[("strategy", 1), ("shards", 3)], &["add:1"]);
    let movement = LAB.look(&run, |_, state| state.movements[0].clone());
    assert_eq!((movement.cause(), movement.shards()), (Cause::Joined, 1));
    assert_eq!(movement.moved, movement.modulo_moved);
    assert!((0.74..0.76).contains(&(f64::from(movement.moved) / 10_000.0)));
    let stray = movement.stray.unwrap();
    assert!(movement.has_moved(stray.key));
    let why = why_broken(&run, WHEN_JOINING);
    assert_eq!(why, "amy moved from s3 to s1 though neither shard was added");
    assert_eq!(verdict(&run, "Every key has exactly one owner"), Verdict::Holds);
}

/// Which strategies keep the laws of moving, under one of each change.
#[test]
fn strategies_move_what_they_must() {
    let changes = ["add:1", "remove-shard:9", "add:2", "remove:2"];
    let kept = |strategy| {
        let run = after(&[("strategy", strategy)], &changes);
        let marked = LAB.look(&run, |_, state| {
            let bits =
                |m: &super::movement::Movement| (0..m.keys).filter(|k| m.has_moved(*k)).count();
            state.movements.iter().all(|m| bits(m) == m.moved as usize && m.moved > 0)
        });
        assert!(marked, "the bits are the moved keys");
        let keeps = |law| verdict(&run, law) == Verdict::Holds;
        (keeps(WHEN_JOINING), keeps(WHEN_LEAVING))
    };
    for strategy in [0, 2, 3, 4, 5] {
        assert_eq!(kept(strategy), (true, true), "strategy {strategy}");
    }
    for strategy in [1, 6] {
        assert_eq!(kept(strategy), (false, false), "strategy {strategy}");
    }
}

#[test]
fn a_new_weight_moves_keys_to_its_shard_alone() {
    let run = after(&[], &["weight:2:3"]);
    assert_eq!(verdict(&run, WHEN_REWEIGHTED), Verdict::Holds);
    assert_eq!(verdict(&run, "A new weight moves keys"), Verdict::Seen(1));
    let movement = LAB.look(&run, |_, state| state.movements[0].clone());
    assert_eq!(movement.cause(), Cause::Reweighted);
    assert!(movement.load_after.counts[1] > 2 * movement.load_before.counts[1]);
}

#[test]
fn the_law_of_the_lists_knows_a_bad_list() {
    let shard = |id| Shard { zone: id % 2, ..Shard::new(id, format!("s{id}")) };
    let members = Members::new((1..=6).map(shard).collect()).unwrap();
    let wrong = |list: &[u32], replicas| properties::wrong_with(list, &members, replicas);
    assert_eq!(wrong(&[1, 2, 3], 3), None);
    assert_eq!(wrong(&[1, 2, 3], 4), Some("their number is not the replication factor"));
    assert_eq!(wrong(&[1, 2, 2], 3), Some("one shard is listed twice"));
    assert_eq!(wrong(&[1, 3], 2), Some("two are in one zone while another zone has none"));
    assert_eq!(wrong(&[1, 9], 2), Some("one of them is not in the cluster"));
}

#[test]
fn rendezvous_refuses_more_than_a_page_can_weigh() {
    let recipe = quiet(&[("strategy", 4), ("shards", 2_000), ("keys", 1_000_000)]);
    let why = LAB.entry().machine(&recipe, None).err().unwrap().to_string();
    assert!(why.contains("1,000,000 times 2,000 is too much for a page"), "{why}");
}

#[test]
fn your_keys_take_the_place_of_the_generated() {
    let read =
        |name: &str, bytes: &[u8]| HashRing::SPEC.input.intake.unwrap().read(name, bytes, None);
    let data = read("keys.txt", b"a\n\nb\nc\n").unwrap();
    assert_eq!(data.summary, "3 keys, 1 empty line skipped");
    let recipe = Recipe { data: Some(data.digest), ..quiet(&[("lookups", 6)]) };
    let mut run = run_with(recipe, Some(&data));
    run.advance(END, 20);
    LAB.look(&run, |model, _| assert_eq!(model.places().keys().count(), 3));
    assert!(["a", "b", "c"].iter().any(|key| last_line(&run).ends_with(&format!("of {key}"))));

    let csv = read("Keys.CSV", b"id,key\n1,a\n2,b\n").unwrap();
    assert_eq!(csv.summary, "2 keys");
    let no_column = read("keys.csv", b"id,name\n1,a\n").err();
    assert!(no_column.unwrap().ends_with("holds the keys: choose one of \"id\", \"name\""));
    let of_another_lab = Data { payload: std::rc::Rc::new(5_u8), ..data };
    let recipe = Recipe { data: Some(of_another_lab.digest), ..quiet(&[]) };
    let why = LAB.entry().machine(&recipe, Some(&of_another_lab)).err().unwrap();
    assert_eq!(why.to_string(), "keys.txt holds neither keys nor shards: load such a file");
}

#[test]
fn your_shards_come_with_their_names_weights_and_zones() {
    let read =
        |name: &str, bytes: &[u8]| HashRing::SPEC.input.intake.unwrap().read(name, bytes, None);
    let file = b"[shards]\r\nname,weight,zone\r\neu,3,1\r\nus,,2\r\n[keys]\r\na\r\nb\r\n";
    let data = read("mine.txt", file).unwrap();
    assert_eq!(data.summary, "2 shards, 2 keys");
    let recipe = Recipe { data: Some(data.digest), ..quiet(&[]) };
    let mut run = run_with(recipe, Some(&data));
    for (action, told) in [
        ("kill-zone:2", "us died"),
        ("weight:0:1", "eu got another weight"),
        ("add:1", "s2 joined"),
    ] {
        act(&mut run, action);
        assert!(last_line(&run).starts_with(told), "{}", last_line(&run));
    }
    let alone = read("mine.txt", b"[shards]\na,2\nb").unwrap();
    assert_eq!(alone.summary, "2 shards");
    let recipe = Recipe { data: Some(alone.digest), ..quiet(&[]) };
    let run = run_with(recipe, Some(&alone));
    LAB.look(&run, |model, state| {
        assert_eq!(model.places().keys().count(), 10_000);
        assert_eq!(state.cluster.members().weight(), 3);
    });

    let wrong = |file: &[u8]| read("mine.txt", file).err().unwrap();
    assert_eq!(
        wrong(b"[shards]\na,heavy\n[keys]\nk"),
        "below [shards], the weight on line 1 must be a number, such as 3 or 1.5"
    );
    assert_eq!(
        wrong(b"\xef\xbb\xbf[shards]\na\n[keys]\n\xc3\xa4\n\xff"),
        "below [keys], line 2 is not UTF-8: save the \
        file in that encoding"
    );
    assert!(wrong(b"[shards]\n[keys]\nk").contains("at least one shard"));
    assert_ne!(data.digest, alone.digest);
}

/// The same hands under two strategies see the same lookups.
#[test]
fn strategies_see_the_same_workload() {
    let keys = |strategy| {
        let mut run = run_with(quiet(&[("lookups", 6), ("strategy", strategy)]), None);
        run.advance(END, 100);
        let mut keys: Vec<_> = run
            .log(100)
            .iter()
            .map(|line| line.text.rsplit_once(' ').unwrap().1.to_owned())
            .collect();
        keys.sort_unstable();
        keys
    };
    assert_eq!(keys(0), keys(4));
}

#[test]
fn the_seed_moves_the_points_only_where_the_param_says_so() {
    let machine = |points, seed| {
        let recipe = Recipe { seed, ..quiet(&[("virtual-nodes", 1), ("points", points)]) };
        LAB.entry().machine(&recipe, None).expect("it builds")
    };
    assert_eq!(machine(0, 7).figures(), machine(0, 8).figures());
    assert_ne!(machine(1, 7).figures(), machine(1, 8).figures());
    // The run that many runs measured is the one that its link shows.
    assert_eq!(machine(1, 7).reseeded(8).figures(), machine(1, 8).figures());
}

#[test]
fn what_had_to_move_is_counted_and_what_is_expected_is_computed() {
    for (param, is_consistent) in
        [(("points", 0), true), (("points", 1), true), (("strategy", 1), false)]
    {
        LAB.look(&after(&[param], &["add:1", "remove-shard:3"]), |_, state| {
            let [joined, left] = &state.movements[..] else { panic!("two changes") };
            assert_eq!(joined.had_to, joined.load_after.counts[8]);
            assert_eq!(left.had_to, left.load_before.counts[2]);
            assert_eq!(left.moved == left.had_to, is_consistent, "{param:?}");
            assert_eq!(left.expected.0 * 9, left.expected.1);
        });
    }
}
