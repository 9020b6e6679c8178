//! Several companions share rooms through a Redis, of which one or the other goes away.

use std::time::Duration;

use chat_room::protocol::Tell;
use chat_room::room::Resumed;
use ids::layout::TWITTER;
use ids::written::Id;
use tokio::time::sleep;

use super::client::get;
use super::fixture::Folder;
use super::history;
use super::people::{all_have_heard_the_same, gather, people, talk};
use super::program::Program;
use super::redis::{DURABLE, Redis};
use super::talk::{Client, Resuming};

/// A companion of several.
fn companion(folder: &Folder, redis: &Redis) -> Program {
    super::redis::companion(folder, &redis.url(), &["--held-messages", "150"])
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_client_resumes_from_the_redis_however_far_behind_it_is() {
    let Some(redis) = Redis::start() else { return };
    history::resumes_however_far_behind(companion(&Folder::new(), &redis).address).await;
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_resend_is_stored_once_if_only_the_redis_has_its_first_copy() {
    let Some(redis) = Redis::start() else { return };
    history::finds_first_copies_in_the_store(companion(&Folder::new(), &redis).address).await;
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_room_is_the_same_at_every_companion() {
    let Some(redis) = Redis::start() else { return };
    let folder = Folder::new();
    let (one, two) = (companion(&folder, &redis), companion(&folder, &redis));
    let (mut ada, _) = Client::join(one.address, "Ada", None).await;
    let (mut bo, _) = Client::join(two.address, "Bo", None).await;
    let came =
        |tell| matches!(tell, Tell::Came { person, .. } if &*person.name == "Bo").then_some(());
    ada.until(came).await.unwrap();
    ada.say(1, None, "from one").await;
    assert_eq!(&*bo.said().await.unwrap()[0].text, "from one");
    bo.say(1, None, "from two").await;
    let heard = ada.said().await.unwrap();
    let heard = if heard.len() < 2 { ada.said().await.unwrap() } else { heard };
    assert_eq!(heard.last().map(|said| (said.seq, &*said.text)), Some((2, "from two")));
    // Each companion makes ids under a number of its own.
    let worker = |id: Id| TWITTER.unpack(id.get()).worker;
    let (_, welcome) = Client::join(one.address, "Cy", None).await;
    assert_ne!(worker(welcome.past[0].id), worker(welcome.past[1].id));
    // Whoever moves takes their place along.
    let (_ada, welcome) = Client::join(two.address, "Ada", Some(heard[0].at())).await;
    assert_eq!(welcome.resumed, Resumed::Whole);
    assert_eq!(ada.code().await, Some(4009));
    drop(bo);
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_killed_companion_leaves_only_keys_of_its_own_that_expire() {
    let Some(redis) = Redis::start() else { return };
    let folder = Folder::new();
    let program = companion(&folder, &redis);
    let (mut ada, _) = Client::join(program.address, "Ada", None).await;
    ada.say(1, None, "hello").await;
    ada.said().await.unwrap();
    program.kill();
    assert!(redis.ask("INFO keyspace").contains("keys=2,expires=2"));
    assert_eq!(redis.ask("KEYS *").matches("faultline:chat:").count(), 2);
    let commands = redis.ask("INFO commandstats");
    assert!(commands.contains("cmdstat_xadd") && !commands.contains("cmdstat_config|set"));
}

/// Whoever has heard something at one companion may be at another before the news are.
#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_companion_that_knows_less_than_its_guest_catches_up_first() {
    let Some(redis) = Redis::start() else { return };
    let folder = Folder::new();
    let (one, two) = (companion(&folder, &redis), companion(&folder, &redis));
    let (_bo, _) = Client::join(two.address, "Bo", None).await;
    let mut ada = Resuming::new("Ada");
    let mut client = ada.connect(one.address).await.unwrap();
    // For a while no companion hears any news.
    redis.ask("CLIENT KILL TYPE pubsub");
    ada.say(&mut client, "news".to_owned()).await;
    while ada.heard.is_empty() {
        ada.take(client.tell().await.unwrap());
    }
    let (_client, welcome) = Client::join(two.address, "Ada", Some(ada.member.heard())).await;
    assert_eq!((welcome.resumed, welcome.past.len()), (Resumed::Whole, 0));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn a_companion_that_is_killed_loses_nothing_that_was_acknowledged() {
    const KILLS: u64 = 6;
    let Some(redis) = Redis::start() else { return };
    let folder = Folder::new();
    let mut companions = [companion(&folder, &redis), companion(&folder, &redis)];
    let mut people = people(6);
    for kill in 0..KILLS {
        let victim = (kill % 2) as usize;
        let talking: Vec<_> = people
            .into_iter()
            .enumerate()
            .map(|(index, person)| {
                // Half of them talk where nobody dies, and are asked to stop by a signal afterwards.
                tokio::spawn(talk(person, companions[index % 2].address, kill))
            })
            .collect();
        sleep(Duration::from_millis(150 + 40 * kill)).await;
        let killed = std::mem::replace(&mut companions[victim], companion(&folder, &redis));
        killed.kill();
        sleep(Duration::from_millis(50)).await;
        let other = std::mem::replace(&mut companions[1 - victim], companion(&folder, &redis));
        assert!(other.end_by("TERM").0);
        people = gather(talking).await;
        // They go on elsewhere than they were.
        people.rotate_left(1);
    }
    let servers = [companions[0].address, companions[1].address];
    let acknowledged = all_have_heard_the_same(people, &servers).await;
    println!("{KILLS} kills of two, {acknowledged} messages acknowledged, none lost, none twice");
    assert!(acknowledged as u64 > KILLS, "nearly nothing was said");
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_backplane_may_be_away_for_a_while() {
    let Some(mut redis) = Redis::start() else { return };
    let folder = Folder::new();
    let program = companion(&folder, &redis);
    let mut ada = Resuming::new("Ada");
    let mut client = ada.connect(program.address).await.unwrap();
    ada.say(&mut client, "before".to_owned()).await;
    while ada.heard.is_empty() {
        ada.take(client.tell().await.unwrap());
    }
    redis.kill();
    ada.say(&mut client, "meanwhile".to_owned()).await;
    let waiting = |wanted| {
        move |tell| matches!(tell, Tell::Waiting { waiting, .. } if waiting == wanted).then_some(())
    };
    client.until(waiting(true)).await.unwrap();
    assert_eq!(get(program.address, "/readyz").await.status, 503);
    redis.start_again(DURABLE);
    while ada.heard.len() < 2 {
        ada.take(client.tell().await.unwrap());
    }
    assert_eq!((&*ada.heard[1].1, ada.member.pending().len()), ("meanwhile", 0));
    assert_eq!(get(program.address, "/readyz").await.status, 200);
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_lost_history_is_told_to_those_who_have_heard_it() {
    let Some(redis) = Redis::start() else { return };
    let folder = Folder::new();
    let program = companion(&folder, &redis);
    let mut ada = Resuming::new("Ada");
    let mut client = ada.connect(program.address).await.unwrap();
    ada.say(&mut client, "lost".to_owned()).await;
    while ada.heard.is_empty() {
        ada.take(client.tell().await.unwrap());
    }
    redis.ask("FLUSHALL");
    ada.say(&mut client, "kept".to_owned()).await;
    assert_eq!(client.code().await, Some(4010));
    let (_client, welcome) = Client::join(program.address, "Ada", Some(ada.member.heard())).await;
    assert_eq!(welcome.resumed, Resumed::Anew);
}

/// Two companions under one number would make the same ids.
#[test]
#[ignore = "needs redis-server"]
fn everybody_keeps_their_number_when_the_backplane_has_lost_its_data() {
    let Some(redis) = Redis::start() else { return };
    let client = redis::Client::open(redis.url()).unwrap();
    let mut connection = client.get_connection().unwrap();
    let script = redis::Script::new(include_str!("../../src/chat/store/backplane/lease.lua"));
    let mut lease = |holder: &str, number: u64| -> Option<u64> {
        let mut call = script.key("workers");
        call.arg(holder).arg(60_000).arg(1_000).arg(2_000).arg(number).arg(3).arg(3_600);
        call.invoke(&mut connection).unwrap()
    };
    assert_eq!([lease("a", 1), lease("b", 1), lease("c", 2)], [Some(1), Some(2), Some(0)]);
    assert_eq!(lease("d", 1), None);
    redis.ask("FLUSHALL");
    assert_eq!([lease("c", 0), lease("b", 2), lease("a", 1)], [Some(0), Some(2), Some(1)]);
}

/// A companion that had to retry after each conflict would wait for the disk each time, and could starve.
#[test]
#[ignore = "needs redis-server"]
fn a_batch_moves_up_behind_newer_entries_unless_one_may_be_its_copy() {
    let Some(redis) = Redis::start() else { return };
    let mut connection = redis::Client::open(redis.url()).unwrap().get_connection().unwrap();
    let script = redis::Script::new(concat!(
        include_str!("../../src/chat/store/backplane/touch.lua"),
        include_str!("../../src/chat/store/backplane/append.lua")
    ));
    // The message's id is its author's number for it. At most three entries are read.
    let mut append = |(seq, id): (u64, u64), mine: u64| {
        let mut call = script.key("stream");
        call.arg(seq).arg(id).arg(3).arg(100).arg(3_600);
        call.arg(mine).arg(format!(r#"{{"who":"7","mine":{mine}}}"#));
        call.invoke::<(u64, redis::Value)>(&mut connection).unwrap().0
    };
    assert_eq!([append((0, 0), 11), append((0, 0), 12)], [1, 2]);
    assert_eq!(append((1, 11), 12), 0, "a copy");
    assert_eq!(append((1, 99), 13), 0, "another stream");
    assert_eq!(append((1, 11), 13), 3);
    assert_eq!(append((1, 11), 14), 0, "a copy may be among the entries that were not read");
}
