//! The sentences after sales and faults.

use crate::distributed_locks::OneSeat;
use lab_kit::presses::sentence;

#[track_caller]
fn says(params: &str, actions: &[&str], words: &str) {
    let text = sentence::<OneSeat>(&["buy", params].concat(), actions);
    assert!(text.contains(words), "{text}");
}

#[test]
fn the_seat_of_the_user_is_sold_once() {
    says("", &["buy-b 3"], "Seat 3 is sold to B. Buyer B took the lock");
    says("", &["buy-b 3", "buy-a 3"], "Seat 3 is already sold to B");
}

#[test]
fn only_a_lock_keeps_two_buyers_apart() {
    says("", &["buy-both 7"], "B was refused");
    says("&lock=redlock", &["buy-both 7"], "B was refused");
    says("&lock=row", &["buy-both 7"], "B waited for the row lock");
    says("&lock=none", &["buy-both 7"], "sold twice. No lock");
}

#[test]
fn a_pause_beyond_the_ttl_needs_a_check_in_the_database() {
    says("", &["buy-pause 7"], "Seat 7 is sold twice. A paused for 20 s");
    says("&lock=redlock", &["buy-pause 7"], "its lock expired on all 5 servers");
    says("&guard=token-on-read-too", &["buy-pause 7"], "its fencing token was too old");
    says("&guard=only-if-free", &["buy-pause 7"], "the write of A: the seat was taken");
    says("&lifetime=60", &["buy-pause 7"], "still held the lock");
}

#[test]
fn the_ttl_frees_the_seat_of_a_crashed_buyer() {
    says("", &["buy-crash 7"], "Seat 7 is sold to B. Buyer A crashed");
    says("", &["buy-crash 7", "buy-a 1"], "Seat 1 is sold to A");
}

#[test]
fn the_log_promises_no_retry() {
    let entry = lab_kit::testing::entry::<OneSeat>();
    let log = lab_kit::presses::pressed(entry, "buy", &["buy-both 4"]).0.log(100);
    assert!(log.iter().any(|line| line.text == "buyer B does not get the lock, and gives up"));
    assert!(log.iter().all(|line| !line.text.contains("retry")));
}

#[test]
fn the_last_seat_names_the_limit() {
    says("", &["break"; 10], "All 10 seats are sold. Press “Start again”");
}
