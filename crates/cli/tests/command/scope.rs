//! The scope that `check` and `sweep` print, and the searches that follow a proof.

use serde_json::{Value, json};

use super::faultline;

fn run(line: &str, code: i32) -> String {
    let done = faultline(&line.split(' ').collect::<Vec<_>>(), b"");
    assert_eq!(done.code, Some(code), "{line}: {}{}", done.out, done.err);
    done.out
}

fn json(line: &str, code: i32) -> Value {
    serde_json::from_str(&run(&format!("{line} --json"), code)).unwrap()
}

const STORE: &str = "check replicated-store --small --budget writes=1 --budget reads=1";

#[test]
fn a_proof_names_the_faults_that_it_has_not_tried() {
    let text = run(STORE, 0);
    let head = text.split("distinct states").next().unwrap();
    for line in [
        "replicas N: 3",
        "1 write · 1 read",
        "Faults allowed: none",
        "Not tried:      crashes · partitions",
    ] {
        assert!(head.contains(line), "{line} in {head}");
    }
    let report = json(STORE, 0);
    let budgets =
        json!({ "writes": 1, "reads": 1, "crashes": 0, "partitions": 0, "drops": 0, "copies": 0 });
    assert_eq!((&report["budgets"], &report["beyond"]), (&budgets, &Value::Null));
}

#[test]
fn one_partition_breaks_the_store_and_the_link_shows_it() {
    let line = format!("{STORE} --beyond");
    let report = json(&line, 0);
    let rows = report["beyond"].as_array().unwrap();
    let row = rows.iter().find(|row| row["budget"] == "partitions").unwrap();
    assert_eq!((&row["limit"], &row["verdict"]), (&json!(1), &json!("broken")));
    let replay = run(&format!("replay {}", row["link"].as_str().unwrap()), 0);
    assert!(replay.contains(&format!("VIOLATED  {}", row["law"].as_str().unwrap())), "{replay}");
    let text = run(&line, 0);
    let second = text.lines().nth(1).unwrap();
    assert!(
        second.starts_with("But a property is violated with") && second.contains("1 partition"),
        "{text}"
    );
}

#[test]
fn a_bare_check_tries_one_more_fault_and_keeps_its_own_counts() {
    let (bare, alone) = (json("check saga", 0), json("check saga --no-beyond", 0));
    for key in ["verdict", "distinct", "generated", "depth", "laws", "budgets"] {
        assert_eq!(bare[key], alone[key], "{key}");
    }
    assert!(alone["beyond"].is_null());
    let rows = bare["beyond"].as_array().unwrap();
    let names: Vec<_> = rows.iter().map(|row| row["budget"].as_str().unwrap()).collect();
    assert_eq!(names, ["crashes", "cuts", "drops", "copies"]);
    for (name, row) in names.iter().zip(rows) {
        let asked = json(&format!("check saga --small --budget {name}={}", row["limit"]), 0);
        assert_eq!((&row["verdict"], &row["distinct"]), (&asked["verdict"], &asked["distinct"]));
    }
    let cut = json("check saga --beyond=100", 0);
    assert!(cut["beyond"].as_array().unwrap().iter().all(|row| row["verdict"] == "unfinished"));
}

#[test]
fn a_proof_names_the_switch_that_it_rests_on_and_the_link_shows_why() {
    let (bare, alone) = (json("check login", 0), json("check login --no-beyond", 0));
    assert_eq!((&bare["distinct"], &bare["laws"]), (&alone["distinct"], &alone["laws"]));
    assert!(alone["rests_on"].is_null());
    let rows = bare["rests_on"].as_array().unwrap();
    let phishing = rows.iter().find(|row| row["knob"] == "phishing").unwrap();
    assert_eq!((&phishing["value"], &phishing["changed_to"]), (&json!("off"), &json!("on")));
    let text = run("check login", 0);
    assert!(text.contains("Not tried:      phishing"), "{text}");
    let (_, list) = text.split_once("This proof rests on:").unwrap();
    let login = labs::find("login").unwrap();
    for row in rows {
        let [key, value, other, link, law] =
            ["knob", "value", "changed_to", "link", "law"].map(|key| row[key].as_str().unwrap());
        let param = login.params.iter().find(|param| param.key == key).unwrap();
        let proved = param.setting(param.read(value).unwrap());
        for part in [proved.as_str(), &format!("--param {key}={other}"), link] {
            assert!(list.contains(part), "{part} in {list}");
        }
        let replay = run(&format!("replay {link}"), 0);
        assert!(replay.contains(&format!("VIOLATED  {law}")), "{replay}");
    }
}

#[test]
fn a_setting_whose_search_was_cut_is_not_called_harmless() {
    let report = json("check login --beyond=2", 0);
    let others = report["other_changes"].as_array().unwrap();
    assert!(
        !others.is_empty() && others.iter().all(|row| row["verdict"] == "unfinished"),
        "{report}"
    );
    assert!(run("check login --beyond=2", 0).contains("No verdict for "));
}

#[test]
fn a_tick_of_the_small_system_says_that_a_larger_run_breaks_its_law() {
    let line = "check merkle --small --knob depth=15";
    let report = json(line, 0);
    let laws = report["laws"].as_array().unwrap();
    let law = laws.iter().find(|law| !law["broken_in_run"].is_null()).unwrap();
    assert_eq!(law["verdict"], "holds");
    assert_eq!(
        law["broken_in_run"]["differences"],
        json!(["Keys: 1,048,576 (the model checker has 8)"])
    );
    let (name, link) =
        (law["law"].as_str().unwrap(), law["broken_in_run"]["link"].as_str().unwrap());
    assert!(run(&format!("replay {link}"), 0).contains(&format!("VIOLATED  {name}")));
    let text = run(line, 0);
    assert!(text.starts_with("Every state of the small system was seen"), "{text}");
    assert!(text.contains(&format!("! {name}: proved for the small system")), "{text}");
}

#[test]
fn a_proof_for_single_requests_gives_the_utilisation_after_a_crash() {
    let design = "--knob balancers=2 --knob replicas=1 --knob servers=2 --knob cores=6";
    let text = run(&format!("check architecture --small {design}"), 0);
    let verdict = text.lines().next().unwrap();
    assert!(verdict.contains("the servers would need a utilisation of 135 %"), "{text}");
    assert!(!text.contains("causes an outage"), "{text}");
}

#[test]
fn a_fault_that_cannot_occur_is_not_called_survived() {
    let text = run("check chat --small --budget messages=1 --beyond", 0);
    let row = text.lines().find(|line| line.contains("1 partition from the log")).unwrap();
    assert!(row.ends_with("cannot occur with these settings"), "{text}");
}

#[test]
fn a_mistake_brings_its_budget_and_the_user_can_overrule_it() {
    let report = json("check three-phase-commit --preset hasty", 1);
    assert_eq!(report["budgets"]["crashes"], 2);
    assert_eq!(report["scope"]["mistakes"][0]["fix"], "mistake=none");
    let text = run("check three-phase-commit --preset hasty --budget crashes=0", 0);
    assert!(text.contains("this scope does not expose it. It shows with 2 crashes."), "{text}");
}

#[test]
fn check_and_sweep_say_that_the_protocol_is_switched_off() {
    let mistake = "Mistake:        Two-phase commit is switched off";
    let check = "check two-phase-commit --small --preset no-protocol";
    let text = run(check, 1);
    assert!(text.contains(mistake) && text.contains("use --param protocol=two-phase."), "{text}");
    assert!(!run(&format!("{check} --knob protocol=two-phase"), 0).contains("Mistake"));
    let sweep = "sweep two-phase-commit --preset no-protocol --seeds 2 --steps 50";
    assert!(run(sweep, 0).contains(mistake));
    assert_eq!(json(sweep, 0)["scope"]["mistakes"][0]["knob"], "protocol");
}

#[test]
fn a_default_that_only_old_links_need_is_searched_only_on_request() {
    let line = "check coordination --knob brokers=2";
    assert!(!run(line, 0).contains("forgets the newest epoch"));
    assert!(run(&format!("{line} --knob durable=off"), 1).contains("forgets the newest epoch"));
}
