//! With a Redis, only what is durable there is acknowledged or broadcast.

use std::fs;
use std::time::Duration;

use chat_room::protocol::Tell;
use chat_room::room::Position;
use tokio::time::sleep;

use super::client::get;
use super::failover::Chat;
use super::fixture::Folder;
use super::people::{all_have_heard_the_same, gather, people, talk};
use super::port::Port;
use super::program::{Program, serve};
use super::redis::{self, DURABLE, Redis, companion, endpoint, until};
use super::talk::{Client, ROOM};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn a_redis_that_is_killed_loses_nothing_that_was_acknowledged() {
    for program in redis::both() {
        let (mut redis, folder, mut people) =
            (Redis::with(&program, DURABLE), Folder::new(), people(4));
        for kill in 0..3 {
            let server = companion(&folder, &redis.url(), &[]);
            let start = |person| tokio::spawn(talk(person, server.address, kill));
            let talking = people.into_iter().map(start).collect();
            let length = || redis.ask(&format!("XLEN faultline:chat:stream:{ROOM}"));
            let before = length();
            until(|| length() != before).await;
            sleep(Duration::from_millis(50 + 40 * kill)).await;
            redis.kill();
            server.kill();
            people = gather(talking).await;
            redis.start_again(DURABLE);
        }
        let server = companion(&folder, &redis.url(), &[]);
        assert!(all_have_heard_the_same(people, &[server.address]).await > 0);
    }
}

/// The settings change under a running companion, which also has to refuse them when it connects again.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn a_setting_that_can_lose_messages_is_named_and_messages_wait() {
    for program in redis::both() {
        for (name, wrong, right) in [
            ("appendonly", "no", "yes"),
            ("appendfsync", "no", "always"),
            ("maxmemory-policy", "volatile-lru", "noeviction"),
        ] {
            let (redis, folder) = (Redis::with(&program, DURABLE), Folder::new());
            let mut chat = Chat::begin(companion(&folder, &redis.url(), &[])).await;
            redis.ask(&format!("CONFIG SET {name} {wrong}"));
            chat.waits().await;
            redis.ask(&format!("CONFIG SET {name} {right}"));
            let log = chat.continues().await;
            assert!(log.lines().any(|line| line.contains(name) && line.contains(right)), "{log}");
        }
    }
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn settings_that_cannot_be_read_are_not_trusted() {
    for program in redis::both() {
        let (redis, folder) = (Redis::with(&program, DURABLE), Folder::new());
        let has_waitaof = redis.ask("COMMAND INFO waitaof").contains("waitaof");
        let url = format!("redis://chat:secret@{}", redis.address);
        for (denied, missing) in
            [("-info", Some("+info")), ("-config", (!has_waitaof).then_some("+config|get"))]
        {
            redis.ask(&format!("ACL SETUSER chat on >secret ~* &* +@all {denied}"));
            let server = companion(&folder, &url, &[]);
            let status = get(server.address, "/readyz").await.status;
            let (_, log) = server.end_by("TERM");
            assert_eq!(status, if missing.is_some() { 503 } else { 200 }, "{log}");
            assert!(missing.is_none_or(|right| log.contains(right)), "{log}");
        }
    }
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn an_option_accepts_the_loss_and_the_page_is_told() {
    let Some(program) = redis::usual() else { return };
    let (redis, folder) = (Redis::with(&program, "--maxmemory-policy allkeys-lru"), Folder::new());
    let strict = companion(&folder, &redis.url(), &[]);
    assert_eq!(get(strict.address, "/readyz").await.status, 503);
    assert_eq!(get(strict.address, "/chat/about").await.body, br#"{"durable":true}"#);
    let lax = companion(&folder, &redis.url(), &["--backplane-accept-loss"]);
    assert_eq!(get(lax.address, "/chat/about").await.body, br#"{"durable":false}"#);
    Chat::begin(lax).await;
}

/// Reads up to the frame that says that the room waits. No message may come before it.
async fn only_waits(client: &mut Client) {
    let waits = client.until(|tell| match tell {
        Tell::Waiting { waiting: true, .. } => Some(()),
        Tell::Came { .. } | Tell::Left { .. } => None,
        other => panic!("before it is durable: {other:?}"),
    });
    waits.await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn no_companion_hands_on_a_message_that_a_replica_lacks() {
    for program in redis::both() {
        let [primary, replica] = [(); 2].map(|()| Redis::with(&program, DURABLE));
        replica.follow(&primary).await;
        let folder = Folder::new();
        let [first, second, third] = [(); 3].map(|()| companion(&folder, &primary.url(), &[]));
        let mut chat = Chat::begin(first).await;
        let (mut bo, _) = Client::join(second.address, "Bo", None).await;
        replica.freeze();
        chat.waits().await;
        until(|| primary.ask(&format!("XLEN faultline:chat:stream:{ROOM}")).contains('2')).await;
        // Ada resends at a companion that has the room open, and Cy opens it at another.
        let (mut ada, welcome) = Client::join(second.address, "Ada", None).await;
        assert_eq!(welcome.past.len(), 1);
        ada.say(2, Some(Position::START), "meanwhile").await;
        let mut cy = Client::connect(third.address, "/ws/chat").await.unwrap();
        cy.send(&format!(r#"{{"join":{{"v":1,"room":"{ROOM}","name":"Cy","key":"Cy"}}}}"#)).await;
        for client in [&mut ada, &mut bo, &mut cy] {
            only_waits(client).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn a_replica_that_was_cut_off_takes_over_with_all_that_was_acknowledged() {
    for program in redis::both() {
        let [mut old, new] = [(); 2].map(|()| Redis::with(&program, DURABLE));
        let ((url, switch), folder) = (endpoint(old.address).await, Folder::new());
        let server = companion(&folder, &url, &[]);
        new.follow(&old).await;
        let mut chat = Chat::begin(server).await;
        new.ask("REPLICAOF NO ONE");
        chat.waits().await;
        old.kill();
        switch.send_replace(new.address);
        // The new primary has no replica yet.
        until(|| new.ask("PUBSUB CHANNELS").contains(ROOM)).await;
        assert_eq!(get(chat.address(), "/readyz").await.status, 503);
        old.start_again(DURABLE);
        old.follow(&new).await;
        assert!(chat.continues().await.contains("--backplane-replicas"));
        for redis in [old, new] {
            let stream = redis.ask(&format!("XRANGE faultline:chat:stream:{ROOM} - +"));
            assert_eq!(["before", "meanwhile"].map(|text| stream.matches(text).count()), [1, 1]);
        }
    }
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn an_option_gives_the_number_of_replicas() {
    let Some((primary, replica)) = Redis::start().zip(Redis::start()) else { return };
    let server = companion(&Folder::new(), &primary.url(), &["--backplane-replicas", "1"]);
    assert_eq!(get(server.address, "/readyz").await.status, 503);
    replica.follow(&primary).await;
    Chat::begin(server).await;
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_redis_that_syncs_once_a_second_needs_waitaof() {
    for program in redis::both() {
        let (redis, folder) = (Redis::with(&program, "--appendonly yes"), Folder::new());
        let server = companion(&folder, &redis.url(), &[]);
        if redis.ask("COMMAND INFO waitaof").contains("waitaof") {
            Chat::begin(server).await;
            assert!(redis.ask("INFO commandstats").contains("cmdstat_waitaof"));
        } else {
            assert_eq!(get(server.address, "/readyz").await.status, 503);
            assert!(server.end_by("TERM").1.contains("appendfsync always"));
        }
    }
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn a_redis_is_reached_over_tls_if_its_certificate_is_trusted() {
    let Some(program) = redis::usual() else { return };
    let (folder, port) = (Folder::new(), Port::reserve());
    let made = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    let [certificate, key] =
        ["redis.crt", "redis.key"].map(|name| folder.site().with_file_name(name));
    fs::write(&certificate, made.cert.pem()).unwrap();
    fs::write(&key, made.signing_key.serialize_pem()).unwrap();
    let tls = format!(
        "{DURABLE} --tls-port {} --tls-auth-clients no --tls-cert-file {} --tls-key-file {}",
        port.address.port(),
        certificate.display(),
        key.display()
    );
    let (_redis, url) = (Redis::with(&program, &tls), format!("rediss://{}", port.address));
    let suspicious = companion(&folder, &url, &[]);
    assert_eq!(get(suspicious.address, "/readyz").await.status, 503);
    assert!(suspicious.end_by("TERM").1.contains("certificate"));
    let mut command = serve(&folder.site(), &["--backplane", &url]);
    command.env_remove("FAULTLINE_HISTORY").env("SSL_CERT_FILE", &certificate);
    Chat::begin(Program::start(&mut command)).await;
}
