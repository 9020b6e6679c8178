//! People who talk while servers come and go, and what must be so when all is quiet again.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use chat_room::protocol::{Refusal, Tell};
use tokio::task::JoinHandle;
use tokio::time::sleep;

use super::talk::{Client, Over, Resuming};

/// How many messages each has on the way at once.
const PENDING: usize = 8;

/// So many people.
pub fn people(count: usize) -> Vec<Resuming> {
    (0..count).map(|number| Resuming::new(&format!("member-{number}"))).collect()
}

/// Talks until the server is gone. What is said names this part of the person's life.
pub async fn talk(mut person: Resuming, address: SocketAddr, life: u64) -> Resuming {
    let Ok(mut client) = person.connect(address).await else { return person };
    let mut number = 0;
    loop {
        while person.member.pending().len() < PENDING {
            number += 1;
            let text = format!("{number} of {} in life {life}", person.name());
            person.say(&mut client, text).await;
        }
        match client.tell().await {
            // Nothing can be stored for a while, as when a busy machine is late with its lease.
            Ok(Tell::Refused { why: Refusal::Full, .. }) | Err(Over(_)) => return person,
            Ok(tell) => person.take(tell),
        }
    }
}

/// Waits for all who talk.
pub async fn gather(talking: Vec<JoinHandle<Resuming>>) -> Vec<Resuming> {
    let mut people = Vec::new();
    for one in talking {
        people.push(one.await.unwrap());
    }
    people
}

/// Connects until all that is pending is stored.
async fn settle(person: &mut Resuming, server: SocketAddr) -> Client {
    let mut client = person.connect(server).await.unwrap();
    while person.member.pending().len() > 0 {
        match client.tell().await.unwrap() {
            Tell::Refused { why: Refusal::Full, .. } => {
                sleep(Duration::from_millis(200)).await;
                client = person.connect(server).await.unwrap();
            }
            tell => person.take(tell),
        }
    }
    client
}

/// Everybody connects to one of the servers, says again what is pending and hears the rest. Then all
/// have heard the same, without a gap, nothing twice, and whatever was acknowledged where it was said
/// to stand. Returns how many messages were acknowledged.
pub async fn all_have_heard_the_same(mut people: Vec<Resuming>, servers: &[SocketAddr]) -> usize {
    let mut clients = Vec::new();
    for (person, server) in people.iter_mut().zip(servers.iter().cycle()) {
        clients.push(settle(person, *server).await);
    }
    // An author may know that something is stored before anybody hears it.
    let last = |person: &Resuming| {
        let stored = person.stored.iter().map(|(at, _)| *at).max();
        stored.max(Some(person.member.heard()))
    };
    let end = people.iter().filter_map(last).max().unwrap();
    for (person, client) in people.iter_mut().zip(&mut clients) {
        while person.member.heard() < end {
            person.take(client.tell().await.unwrap());
        }
    }
    let heard = &people[0].heard;
    for person in &people {
        assert!(person.heard == *heard, "two people have heard different things");
    }
    assert!(heard.iter().map(|(at, _)| at.seq).eq(1..=heard.len() as u64), "a place is missing");
    let mut texts: Vec<_> = heard.iter().map(|(_, text)| text).collect();
    texts.sort_unstable();
    texts.dedup();
    assert_eq!(texts.len(), heard.len(), "something was stored twice");
    let places: BTreeMap<_, _> = heard.iter().cloned().collect();
    let mut acknowledged = 0;
    for (at, text) in people.iter().flat_map(|person| &person.stored) {
        assert_eq!(places.get(at), Some(text), "an acknowledged message is lost");
        acknowledged += 1;
    }
    assert_eq!(acknowledged, heard.len());
    acknowledged
}
