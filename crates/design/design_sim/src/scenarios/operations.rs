//! Actions, probes, the autoscaler and recovery. The lab's trials compare each with a closed form.

use super::{Played, assert_near, edited, file, play};
use crate::gauges::timeline::Quantity;
use crate::goals::{self, Goal};
use crate::system::call::Outcome;
use crate::system::events::Fact;

impl Played {
    fn at(&self, second: u64, quantity: Quantity) -> f64 {
        quantity.of(self.state.gauges.0.timeline.at(second * 1_000_000_000).unwrap())
    }

    fn seconds_of(&self, fact: Fact) -> Vec<f64> {
        self.state
            .gauges
            .0
            .timeline
            .marks
            .iter()
            .filter(|it| it.1 == fact)
            .map(|it| it.0 as f64 / 1e9)
            .collect()
    }
}

/// A design in which an action is done at a second.
fn with_action(text: &str, action: &str, at: u32) -> String {
    format!(
        "{}\n[actions]\nact = '{action}'",
        edited(text, "faults = [", &format!("faults = ['do act at {at}s', "))
    )
}

#[test]
fn a_storm_of_retries_ends_once_less_than_the_capacity_is_admitted() {
    let storm = edited(shipped!("retry-limit"), "rate = 100", "rate = 280");
    // The server works as hard as ever, for nobody.
    assert_near(play(&storm).at(60, Quantity::TooLate(0)), 300.0, 5.0);
    let answers = |share| {
        play(&with_action(&storm, &format!("admit get {share}%"), 4)).at(60, Quantity::Answers)
    };
    assert!(answers(48) > 150.0 && answers(56) == 0.0);
}

#[test]
fn recovery_counts_until_the_last_relapse_and_never_ends_behind_a_throttle() {
    let text = shipped!("pause").to_owned() + "goals = { recovers = '10s' }";
    let recovery = |text: &str| {
        let played = play(text);
        goals::lines(&played.model, &played.state).remove(0).value
    };
    assert_eq!(recovery(&text), "9 s");
    assert_eq!(
        recovery(&with_action(
            &edited(&text, "cores = 1", "cores = 1, start-up = '1.2s'"),
            "restart api",
            22
        )),
        "12.5 s"
    );
    assert_eq!(recovery(&with_action(&text, "admit get 90%", 12)), "never");
    assert!(play(&text).why(Goal::Recovers).contains("api"));
}

#[test]
fn each_setting_changes_the_run_from_its_moment_on() {
    let text = file(
        "api = { kind = 'service', threads = 8, backlog = 0 }\ndb = { kind = 'store', cores = 1 }",
        "item = { keys = 9 }",
        "api.go = ['read item from db takes 20ms spread 1us']",
        "rate = 100, arrivals = 'steady'",
        "seconds = 6\nfaults = []",
    );
    for (action, answers) in [
        ("set db cores 4", 100.0),
        ("set go limit 20/s", 20.0),
        ("set api.go limit 20/s", 20.0),
        ("set api.go timeout 10ms", 0.0),
        ("set go timeout 10ms", 0.0),
        ("pause db", 0.0),
    ] {
        let played = play(&with_action(&text, &format!("{action} takes 2s"), 1));
        assert_near(played.at(3, Quantity::Answers), 50.0, 2.0);
        assert_near(played.at(6, Quantity::Answers), answers, 2.0);
    }
}

#[test]
fn a_stuck_machine_is_out_after_three_probes_and_back_after_one() {
    let played = play(&edited(shipped!("probe"), "at 10s", "at 10s for 35s"));
    assert_near(played.seconds_of(Fact::Probed(0, false))[0], 36.0, 5.0);
    assert_near(played.seconds_of(Fact::Probed(0, true))[0], 51.0, 6.0);
    let played =
        play(&edited(shipped!("probe"), "api.get\" }", "api.get restart\", start-up = '7s' }"));
    assert_near(
        played.seconds_of(Fact::Restarted(0))[0] - played.seconds_of(Fact::Died(0))[0],
        7.0,
        0.03,
    );
}

#[test]
fn no_spare_machine_answers_when_all_others_are_out() {
    let text = edited(shipped!("probe"), "slow api", "slow all api").replace("\"1s\"", "'30s'");
    let text = edited(&edited(&text, "rate = 10", "rate = 2"), "seconds = 60", "seconds = 100");
    let text = edited(&text, "at 10s", "at 10s for 50s");
    let played = play(&with_action(&text, "set api machines 8", 59));
    let is_answering = |second| played.at(second, Quantity::Answers) > 0.0;
    // Before the fault, while both machines are out, and after the fault.
    let phases = [1..10, 48..59, 60..100].map(|mut seconds| seconds.any(is_answering));
    assert_eq!(phases, [true, false, true]);
}

#[test]
fn four_machines_at_16_percent_become_two_after_five_minutes() {
    let text = file(
        "api = { kind = 'service', machines = 4, cores = 1, autoscale = 9 }",
        "",
        "api.go = ['work 64ms exactly']",
        "rate = 10, arrivals = 'steady'",
        "seconds = 340\nfaults = []",
    );
    let played = play(&text);
    assert_eq!([299, 340].map(|second| played.at(second, Quantity::Machines(0))), [4.0, 2.0]);
    assert_eq!((played.at(299, Quantity::Wanted(0)), played.share(Outcome::Done)), (2.0, 1.0));
    let frozen = play(&with_action(&text, "set api autoscale off", 20));
    assert_eq!(frozen.at(340, Quantity::Machines(0)), 4.0);
    assert!(frozen.at(340, Quantity::Wanted(0)).is_nan());
}

#[test]
fn a_paused_queue_takes_jobs_and_delivers_none() {
    let played = play(&file(
        "api = { kind = 'service' }\njobs = { kind = 'queue' }",
        "",
        "api.go = ['send api.job via jobs']\napi.job = ['work 1ms']",
        "rate = 100, arrivals = 'steady', timeout = '1s'",
        "seconds = 6\nfaults = ['pause jobs at 1s for 4s']",
    ));
    assert_near(played.at(4, Quantity::Waiting(Some(1))), 300.0, 2.0);
    assert_eq!((played.share(Outcome::Done), played.at(6, Quantity::Waiting(Some(1)))), (1.0, 0.0));
}

#[test]
fn a_machine_that_starts_gets_no_call_before_it_passes_its_probe() {
    let played = play(&with_action(shipped!("probe"), "restart api", 12));
    assert_eq!(played.at(24, Quantity::Machines(0)), 1.0);
}

#[test]
fn a_machine_that_was_dead_already_stays_dead_with_all_others() {
    let played = play(&edited(
        shipped!("slow-fleet"),
        "\"slow all api 3x at 0s\"",
        "'kill api at 1s for 2s', 'kill all api at 2s for 5s'",
    ));
    assert_eq!([5, 8].map(|second| played.at(second, Quantity::Machines(0))), [0.0, 2.0]);
}
