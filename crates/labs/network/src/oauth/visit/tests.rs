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
        ("log-in&pkce=off&client=public", "for a token", &[NO_TOKEN], "the code is used up"),
    ] {
        let run = pressed(scene, &["allow", "steal-code"]);
        says(&run, theft);
        assert_eq!(broken(&run), laws);
        says(&pressed(scene, &["allow", "steal-code", "exchange"]), login);
    }
}
