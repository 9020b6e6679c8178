//! The companion is killed while people talk, again and again: whatever was acknowledged is there
//! afterwards, in order, once.

use std::time::Duration;

use tokio::time::{Instant, sleep_until};

use super::fixture::Folder;
use super::people::{all_have_heard_the_same, gather, people, talk};
use super::program::{Program, serve};

/// How often it is killed.
const KILLS: u64 = 12;

#[tokio::test(flavor = "multi_thread")]
async fn what_was_acknowledged_survives_kill_9() {
    let folder = Folder::new();
    let history = folder.site().join("../chat.redb");
    let flags = ["--history", history.to_str().unwrap(), "--asks-per-second", "100000"];
    let flags = [&flags[..], &["--asks-per-second-and-address", "100000"]].concat();
    let mut people = people(4);
    for kill in 0..KILLS {
        let program = Program::start(&mut serve(&folder.site(), &flags));
        // Between a few commits and some hundreds; the disk decides where in one of them it falls.
        let end = Instant::now() + Duration::from_millis(20 + 37 * kill);
        let address = program.address;
        let talking: Vec<_> =
            people.into_iter().map(|person| tokio::spawn(talk(person, address, kill))).collect();
        sleep_until(end).await;
        program.kill();
        people = gather(talking).await;
    }
    let program = Program::start(&mut serve(&folder.site(), &flags));
    let acknowledged = all_have_heard_the_same(people, &[program.address]).await;
    println!("{KILLS} kills, {acknowledged} messages acknowledged, none lost, none twice");
    assert!(acknowledged as u64 > KILLS, "nearly nothing was said");
}
