//! The sentences of a login by hand.

use super::PLAY;
use crate::oauth::Login;
use crate::oauth::properties::{NO_TAKEOVER, NO_TOKEN};
use kernel::Run;
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Login> = Driver::NEW;

/// A login of zoe with these further presses. A minute passes after each.
fn pressed(scene: &str, presses: &[&str]) -> Run {
    let all = ["log-in:zoe"].iter().chain(presses);
    LAB.scripted(scene, &Vec::from_iter(all.map(|press| (*press, 60_000))))
}

#[track_caller]
fn says(run: &Run, words: &str) {
    let text = (PLAY.outcome)(run.machine()).unwrap().text;
    assert!(text.contains(words), "{text}");
}

#[test]
fn the_token_opens_only_what_the_user_has_allowed() {
    for (presses, words) in [
        (&["allow", "exchange"][..], "logged zoe in without seeing the password"),
        (&["allow", "exchange", "read-contacts"], "read zoe’s contacts: 200 OK"),
        (&["allow", "exchange", "read-mail"], "403 Forbidden. Its token lacks the scope mail.read"),
        (&["tick-mail", "allow", "exchange", "read-mail"], "200 OK"),
        (&["tick-contacts", "allow", "exchange", "read-contacts"], "403 Forbidden"),
        (&["deny", "read-contacts"], "401 Unauthorized"),
        (&["allow", "exchange", "log-in:ben", "deny", "read-contacts"], "401 Unauthorized"),
    ] {
        says(&pressed("log-in", presses), words);
    }
}

#[test]
fn the_first_step_is_done_only_with_the_login() {
    let is_used = |presses| PLAY.is_used.unwrap()(pressed("log-in", presses).machine());
    assert!(![&[][..], &["allow"], &["deny"]].into_iter().any(is_used));
    assert!(is_used(&["allow", "exchange"]));
}

#[test]
fn only_pkce_makes_a_stolen_code_useless() {
    for (scene, theft, laws, login) in [
        ("log-in", "Accounts refused it. PKCE", &[][..], "logged zoe in"),
        ("log-in&client=public", "Accounts refused it. PKCE", &[], "logged zoe in"),
        ("log-in&pkce=off", "is logged in as zoe", &[NO_TAKEOVER], "the code is used up"),
        ("basic-login", "She brought it to Photos first", &[NO_TAKEOVER], "the code is used up"),
        ("log-in&pkce=off&client=public", "for a token", &[NO_TOKEN], "the code is used up"),
    ] {
        let run = pressed(scene, &["allow", "steal-code"]);
        says(&run, theft);
        assert_eq!(broken(&run), laws);
        says(&pressed(scene, &["allow", "steal-code", "exchange"]), login);
    }
}

#[test]
fn each_line_of_the_log_has_the_name_of_its_own_login() {
    let run = pressed(
        "log-in&pkce=off",
        &["log-in:Alice", "log-in:Alice B", "log-in:Priya", "allow", "steal-code"],
    );
    let log = Vec::from_iter(run.log(256).into_iter().map(|line| line.text));
    let names = log.iter().filter_map(|line| line.strip_suffix(" begins to log in"));
    assert_eq!(Vec::from_iter(names), ["zoe", "Alice", "Alice B", "Priya"]);
    assert_eq!(log.last().unwrap(), "Mallory is logged in as Priya");
    assert_eq!(run.machine().reword(NO_TAKEOVER.into()), "Mallory is never logged in as Priya");
}

#[test]
fn the_fault_logs_in_with_a_name_that_is_typed_and_not_sent() {
    let mut run = pressed("log-in", &[]);
    LAB.entry().fault_with(run.machine(), Some("Priya")).unwrap().take(&mut run).unwrap();
    LAB.entry().play.finish(LAB.entry(), &mut run);
    says(&run, "stole Priya’s code");
}

#[test]
fn a_second_theft_is_counted() {
    let once = pressed("log-in", &["allow", "steal-code"]);
    assert!((LAB.entry().play.outcome)(once.machine()).unwrap().text.ends_with("which she lacks."));
    says(&pressed("log-in", &["allow", "steal-code", "steal-code"]), "That was her attempt 2.");
}
