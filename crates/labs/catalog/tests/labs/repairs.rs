//! A task by parameters is solved by a repair, and not by switching the work off or avoiding the fault.

use kernel::{Time, Verdict};
use lab_kit::Entry;
use lab_kit::guide::Go::{Do, From, Said};
use lab_kit::guide::{Assignment, Go, Goal, Look, Outcome, SEEDS, Stop, Task};

tests! {
    each_lab: every_lab_names_its_scenario_and_does_its_work;
    each_lab: a_repair_solves_a_task_and_a_dodge_is_explained;
    each_lab: no_param_of_workload_or_faults_solves_a_task;
    each_lab: switching_the_mistake_off_is_never_taken_for_a_dodge;
    "failover": a_teacher_chooses_the_allowed_params;
    "snowflake": removing_the_server_of_a_fault_is_no_repair;
    "index-pages": a_situation_is_not_prevented_by_doing_nothing;
    "snowflake": workers_that_are_too_slow_to_meet_the_fault_solve_nothing;
    "hash-ring": a_figure_must_meet_its_goal_under_every_seed;
    "live-migration": steps_in_a_wrong_order_solve_nothing_though_no_write_comes;
    "chat": a_resend_that_only_happens_to_be_no_duplicate_solves_nothing;
    "rate-limiter": a_setting_that_hides_a_figure_misses_its_goal;
}

const STALLS: &str = "keep the system working";
const AVOIDS: &str = "only avoids the problem";
const MISTAKE: &str = "is switched on";
const TRADES: &str = "violates another property";
const LUCKY: &str = "only lucky";

/// Lab, challenge or preset, a repair, a setting that meets the goals without being one, and the reason for that.
const CASES: &[[&str; 5]] = &[
    ["blocking-queue", "one-condition", "notify=all", "guard=if", TRADES],
    ["blog", "busy-offset", "paging=cursor", "reads=0", STALLS],
    ["bloom-filter", "race", "mistake=none", "writers=1", AVOIDS],
    ["cache-strategies", "race", "protection=lease", "workload=turns", AVOIDS],
    ["cdn", "vary-ignored", "mistake=none", "edges=0", AVOIDS],
    ["chat", "early-ack", "mistake=none", "mistake=by-time", MISTAKE],
    ["commit-race", "cut-off", "detector=perfect", "time-out=20", STALLS],
    ["coordination", "herd", "watch=previous", "ephemeral=off", STALLS],
    ["database-scaling", "stale-read", "mistake=none", "lag=100", AVOIDS],
    ["databases", "stale-filter", "mistake=none", "filters=off", MISTAKE],
    ["failover", "early-ack", "mistake=none", "servers=2", STALLS],
    ["failover", "early-ack", "mistake=none", "heartbeat=500", MISTAKE],
    ["failure-detector", "bad-link", "detector=swim", "fault=none", AVOIDS],
    ["hash-ring", "one-zone-dies&replicas=1&keys=100", "replicas=3", "lookups=0", STALLS],
    ["id-schemes", "hide-the-trip", "prefetch=on", "time-out=100", STALLS],
    ["load-balancing", "old-counts", "refresh=0", "load=0", STALLS],
    ["live-migration", "never-back", "routing=user", "share=0", AVOIDS],
    ["locks", "not-two-phase", "release=at-commit", "workload=allocator", STALLS],
    ["login", "stolen-code", "pkce=s256-guarded", "leak=nothing", AVOIDS],
    ["merkle", "big-leaves", "depth=20", "keys=4", AVOIDS],
    ["message-queue", "slow", "mistake=none", "work=100", AVOIDS],
    ["one-seat", "paused", "guard=only-if-free", "wants=different-seats", AVOIDS],
    ["rate-limiter", "alone", "mistake=none", "servers=1", AVOIDS],
    ["replicated-store", "slow-writes", "r=3", "rounds=0", STALLS],
    [
        "retry-storm",
        "budget&mistake=budget-per-request&pause-at=500",
        "mistake=none",
        "pause-at=0",
        AVOIDS,
    ],
    ["saga", "keyless", "mistake=none", "retry=20", MISTAKE],
    ["search", "forgetful", "mistake=none", "texts=menu", STALLS],
    ["snowflake", "waited-a-tick", "restart=remembers", "tick=1", LUCKY],
    ["textbook-two-phase-commit", "commit-too-early", "guard=on", "managers=1", AVOIDS],
    ["threads", "counter-without", "sharing=mutex", "threads=1", AVOIDS],
    ["three-phase-commit", "slow-network", "time-out=1000", "jitter=0", AVOIDS],
    ["transport", "wrap", "sequence-bits=32", "packets=1", STALLS],
    ["two-phase-commit", "no-protocol", "protocol=two-phase", "order-every=0", STALLS],
    ["websocket", "cut-without-cursor", "cursor=on", "way=polling", AVOIDS],
    ["write-ahead-log", "fsync-later", "fsync=each-commit", "transfers=1", STALLS],
];

/// A teacher's task about the first law that a scene breaks.
fn teachers_task(entry: &Entry, scene: &str) -> Option<Assignment> {
    let mut run = entry.run(scene).unwrap();
    run.advance(Time::END, 300);
    let law = run.verdicts().iter().position(|it| matches!(it, Verdict::Broken(_)))?;
    Some(Assignment::set(entry, run.recipe(), law, 3).unwrap())
}

/// The outcome of one changed parameter, given as `key=value`.
fn attempt(entry: &'static Entry, task: &Assignment, change: &str) -> Result<Outcome, String> {
    let mut recipe = task.with(|task| task.start(entry))?;
    let (key, value) = change.split_once('=').ok_or(change)?;
    let at = entry.params.iter().position(|param| param.key == key).ok_or(key)?;
    recipe.params[at] = entry.params[at].read(value).map_err(|why| why.to_string())?;
    task.judge(entry, &recipe)
}

/// Fails unless a change meets the goals, and is refused for this reason or, without one, accepted.
fn expect(
    entry: &'static Entry,
    task: &Assignment,
    change: &str,
    reason: Option<&str>,
) -> Result<(), String> {
    let outcome = attempt(entry, task, change)?;
    let is_right = match (&outcome.violated_rule, reason) {
        (Some(violated_rule), Some(reason)) => violated_rule.contains(reason),
        (violated_rule, reason) => violated_rule.as_deref() == reason,
    };
    let is_met = outcome.goals.iter().all(|(is_met, _)| *is_met);
    if is_right && is_met { Ok(()) } else { Err(format!("{change}: {outcome:?}")) }
}

fn every_lab_names_its_scenario_and_does_its_work(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let scenario = entry.practice.scenario;
    assert!(!scenario.work.is_empty(), "a lab says what its work is");
    let params =
        scenario.params.split(' ').map(|word| match entry.params.iter().any(|it| it.key == word) {
            true => Ok(()),
            false => entry.begin(&format!("seed=1&{word}")).map(drop),
        });
    let work = scenario.work.iter().map(|work| {
        for preset in entry.presets {
            let mut run = entry.run(preset.key)?;
            run.advance(Time::END, 300);
            if work.done(entry, &run)?.1 > 0 {
                return Ok(());
            }
        }
        Err(format!("no preset does {work:?}"))
    });
    params.chain(work).collect()
}

fn a_repair_solves_a_task_and_a_dodge_is_explained(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let judged = |&[_, start, repair, dodge, reason]: &[&str; 5]| {
        let task = Assignment::read(entry, start)
            .unwrap_or_else(|_| teachers_task(entry, start).expect(start));
        [expect(entry, &task, repair, None), expect(entry, &task, dodge, Some(reason))]
    };
    CASES.iter().filter(|case| case[0] == entry.card.slug).flat_map(judged).collect()
}

fn no_param_of_workload_or_faults_solves_a_task(entry: &'static Entry) -> Vec<Result<(), String>> {
    let challenges =
        entry.guide.challenges.iter().map(|it| Assignment::read(entry, it.key).unwrap());
    let set = entry.presets.iter().take(8).find_map(|preset| teachers_task(entry, preset.key));
    let mut wrong = Vec::new();
    for task in challenges.chain(set) {
        let is_tried =
            |key| entry.practice.scenario.has(key) && task.with(|it| it.allows_param(key));
        for param in entry.params.iter().filter(|param| is_tried(param.key)) {
            let (low, high) = param.range.bounds();
            for value in [low, high.min(1_000)] {
                let change = format!("{}={}", param.key, param.write(value));
                if attempt(entry, &task, &change).is_ok_and(|it| it.is_solved()) {
                    wrong.push(Err(format!("{change} solves: {}", task.ask)));
                }
            }
        }
    }
    wrong
}

fn switching_the_mistake_off_is_never_taken_for_a_dodge(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let mistaken =
        entry.presets.iter().filter(|it| it.params.iter().any(|param| param.0 == "mistake"));
    let judged = |task| match attempt(entry, &task, "mistake=none")?.violated_rule {
        Some(violated_rule) => Err(format!("{} {violated_rule}", task.ask)),
        None => Ok(()),
    };
    mistaken.filter_map(|preset| teachers_task(entry, preset.key)).map(judged).collect()
}

fn a_teacher_chooses_the_allowed_params() -> Result<(), String> {
    let entry = labs::find("failover").unwrap();
    let allowing = |keys| teachers_task(entry, "early-ack").unwrap().allowing(entry, keys);
    expect(entry, &allowing(&["jitter", "mistake"])?, "mistake=none", None)?;
    let task = Assignment::read(entry, &allowing(&["heartbeat", "servers"])?.code)?;
    expect(entry, &task, "mistake=none", Some("must stay as it is"))?;
    expect(entry, &task, "heartbeat=500", Some(LUCKY))?;
    assert!(allowing(&[]).is_err() && allowing(&["colour"]).is_err());
    Ok(())
}

fn removing_the_server_of_a_fault_is_no_repair() -> Result<(), String> {
    let entry = labs::find("snowflake").unwrap();
    expect(entry, &teachers_task(entry, "same-number").unwrap(), "workers=1", Some("cannot happen"))
}

fn a_situation_is_not_prevented_by_doing_nothing() -> Result<(), String> {
    let entry = labs::find("index-pages").unwrap();
    let run = entry.run("rows=500")?;
    let law = run.laws().iter().position(|law| law.name == "A page is read from disk").unwrap();
    let task = Assignment::set(entry, run.recipe(), law, 1)?;
    expect(entry, &task, "pool=1000", None)?;
    expect(entry, &task, "rows=4", Some(STALLS))
}

fn workers_that_are_too_slow_to_meet_the_fault_solve_nothing() -> Result<(), String> {
    let entry = labs::find("snowflake").unwrap();
    let task = Assignment::read(entry, "refuse-nobody")?;
    assert!(!attempt(entry, &task, "sequence-bits=0")?.is_solved());
    expect(entry, &task, "policy=wait", None)?;
    expect(entry, &task, "policy=borrow", None)
}

fn a_figure_must_meet_its_goal_under_every_seed() -> Result<(), String> {
    let entry = labs::find("hash-ring").unwrap();
    let peak = |seed| {
        let mut run = entry.run(&format!("points=seed&virtual-nodes=20&seed={seed:x}")).unwrap();
        run.advance(Time::END, 50);
        let figures = run.machine().figures();
        figures.iter().find(|it| it.key == "peak_to_mean").unwrap().value.unwrap()
    };
    let (worst, highest) =
        (7..7 + SEEDS).map(|seed| (seed, peak(seed))).max_by(|a, b| a.1.total_cmp(&b.1)).unwrap();
    let judged = |bound| {
        let (from, goals) =
            ("points=seed&virtual-nodes=1&seed=7", &[Goal::AtMost("peak_to_mean", bound)]);
        let task = Task { from, goals, may: &["virtual-nodes="], moves: 1, steps: 50 };
        task.judge(entry, &entry.begin("points=seed&virtual-nodes=20&seed=7")?)
    };
    let lucky = judged(peak(7))?;
    let how = &lucky.goals[0].1;
    assert!(!lucky.is_solved() && how.contains(&format!("The worst is seed {worst:x}.")), "{how}");
    let sure = judged(highest)?;
    assert!(sure.is_solved() && sure.goals[0].1.contains("Under 10 seeds: "), "{sure:?}");
    Ok(())
}

fn steps_in_a_wrong_order_solve_nothing_though_no_write_comes() -> Result<(), String> {
    let entry = labs::find("live-migration").unwrap();
    // The first client turns to the proxy before there is one.
    const WAY: &[Go] = &[
        From("by-hand&backlog=6"),
        Do("step-4"),
        Do("step-3"),
        Said("B points at"),
        Do("step-5"),
        Said("proxy switches"),
        Do("step-6"),
        Said("B points at"),
        Do("step-7"),
    ];
    let (run, _) = Stop::reach(entry, &[Stop::new(WAY, Look::Stage, "")])?;
    let outcome = Assignment::read(entry, "cut-over")?.judge(entry, run.recipe())?;
    assert_eq!(Vec::from_iter(outcome.goals.iter().map(|it| it.0)), [true, true, true, false]);
    Ok(())
}

fn a_resend_that_only_happens_to_be_no_duplicate_solves_nothing() -> Result<(), String> {
    let entry = labs::find("chat").unwrap();
    let task = Assignment::read(entry, "exactly-once")?;
    assert!(!attempt(entry, &task, "after-a-cut=new-number")?.is_solved());
    expect(entry, &task, "after-a-cut=same-number", None)
}

fn a_setting_that_hides_a_figure_misses_its_goal() -> Result<(), String> {
    let entry = labs::find("rate-limiter").unwrap();
    let outcome = attempt(entry, &Assignment::read(entry, "exact")?, "algorithm=all")?;
    assert!(outcome.goals[1].1.contains("does not measure") && !outcome.is_solved(), "{outcome:?}");
    Ok(())
}
