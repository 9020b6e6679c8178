//! The chat, as clients meet it.

use chat_room::protocol::{Ask, Refusal, Tell};
use chat_room::room::{Position, Resumed};
use ids::written::Id;
use tokio::io::AsyncWriteExt;
use tokio_tungstenite::MaybeTlsStream;

use super::client::get;
use super::fixture::Server;
use super::frames::{TEXT, frame};
use super::talk::{Client, ROOM, Resuming};

fn texts(said: &[chat_room::protocol::Said]) -> Vec<&str> {
    said.iter().map(|said| &*said.text).collect()
}

#[tokio::test]
async fn everybody_hears_the_same_and_the_author_that_it_is_stored() {
    let server = Server::start().await;
    let (mut ada, welcome) = Client::join(server.address, "Ada", None).await;
    assert_eq!((welcome.resumed, welcome.here.len()), (Resumed::Whole, 1));
    let (mut bo, welcome) = Client::join(server.address, "Bo", None).await;
    assert_eq!(welcome.here.len(), 2);
    let came = ada.tell().await.unwrap();
    assert!(matches!(came, Tell::Came { person, .. } if &*person.name == "Bo"));
    ada.say(1, None, "Hello 👋").await;
    let Tell::Stored { mine: 1, at, .. } = ada.tell().await.unwrap() else { panic!("not stored") };
    let (to_ada, to_bo) = (ada.said().await.unwrap(), bo.said().await.unwrap());
    assert_eq!(to_ada, to_bo);
    assert_eq!((texts(&to_bo), to_bo[0].at()), (vec!["Hello 👋"], at));
    drop(bo);
    assert!(matches!(ada.tell().await.unwrap(), Tell::Left { .. }));
}

#[tokio::test]
async fn whoever_was_away_goes_on_where_they_were() {
    let server = Server::start().await;
    let mut ada = Resuming::new("Ada");
    let (mut bo, _) = Client::join(server.address, "Bo", None).await;
    drop(ada.connect(server.address).await.unwrap());
    for mine in 1..=5 {
        bo.say(mine, None, &format!("{mine}")).await;
        bo.said().await.unwrap();
    }
    ada.connect(server.address).await.unwrap();
    assert_eq!(ada.heard.iter().map(|(_, text)| &**text).collect::<String>(), "12345");
    // A place in another stream is told from one in this.
    let strange = Position { seq: 3, id: Id::new(7) };
    let (_, welcome) = Client::join(server.address, "Cy", Some(strange)).await;
    assert_eq!((welcome.resumed, welcome.past.len()), (Resumed::Anew, 5));
}

#[tokio::test]
async fn what_is_said_again_is_stored_once() {
    let server = Server::start().await;
    let (mut ada, _) = Client::join(server.address, "Ada", None).await;
    ada.say(1, None, "once").await;
    ada.said().await.unwrap();
    drop(ada);
    let (mut ada, welcome) = Client::join(server.address, "Ada", None).await;
    ada.say(1, Some(Position::START), "once").await;
    let stored = ada.tell().await.unwrap();
    assert!(matches!(stored, Tell::Stored { at, .. } if at == welcome.past[0].at()), "{stored:?}");
    ada.say(2, None, "twice").await;
    assert_eq!(ada.said().await.unwrap()[0].seq, 2);
    // As after a restart of the client, which counts from 1 again.
    ada.say(1, Some(Position::START), "another text").await;
    assert_eq!(texts(&ada.said().await.unwrap()), ["another text"]);
}

#[tokio::test]
async fn a_member_who_joins_anew_replaces_the_old_connection() {
    let server = Server::start().await;
    let (mut old, welcome) = Client::join(server.address, "Ada", None).await;
    let (_new, again) = Client::join(server.address, "Ada", None).await;
    assert_eq!(welcome.who, again.who);
    assert_eq!(again.here.len(), 1);
    assert_eq!(old.code().await, Some(4009));
}

/// Whoever is hung up on can read why, and the server takes what they have sent by then.
#[tokio::test]
async fn what_others_say_cuts_no_farewell_short() {
    let server = Server::with_limits(&["--close-timeout", "1m"]).await;
    let (mut bo, _) = Client::join(server.address, "Bo", None).await;
    let (mut ada, _) = Client::join(server.address, "Ada", None).await;
    let MaybeTlsStream::Plain(stream) = ada.0.get_mut() else { unreachable!() };
    stream.write_all(&frame(TEXT, b"no UTF-8: \xff")).await.unwrap();
    for mine in 1..=10 {
        bo.say(mine, None, "meanwhile").await;
        bo.said().await.unwrap();
        stream.write_all(&frame(TEXT, b"on its way")).await.unwrap();
    }
    assert_eq!(ada.code().await, Some(1007));
}

#[tokio::test]
async fn whoever_is_refused_at_a_full_room_is_told_so_when_they_speak() {
    let server = Server::with_limits(&["--members-max", "1"]).await;
    let (_ada, _) = Client::join(server.address, "Ada", None).await;
    let mut bo = Client::connect(server.address, "/ws/chat").await.unwrap();
    bo.send(&format!(r#"{{"join":{{"v":1,"room":"{ROOM}","name":"Bo","key":"Bo"}}}}"#)).await;
    bo.say(7, None, "Hello").await;
    bo.send(&format!(r#"{{"typing":{{"room":"{ROOM}"}}}}"#)).await;
    let not_joined = |mine| (Refusal::NotJoined, mine);
    for expected in [(Refusal::Full, None), not_joined(Some(7)), not_joined(None)] {
        let Tell::Refused { why, mine, .. } = bo.tell().await.unwrap() else { panic!("let in") };
        assert_eq!((why, mine), expected);
    }
}

#[tokio::test]
async fn refusals_say_what_would_be_right() {
    let server = Server::start().await;
    let (mut ada, _) = Client::join(server.address, "Ada", None).await;
    let long = "x".repeat(2_001);
    for (frame, why, text, mine) in [
        ("{", Refusal::Invalid, "not JSON at line 1, column 1", None),
        ("{\"shout\":{}}", Refusal::Invalid, "one of the keys join, say", None),
        ("{\"typing\":{\"room\":\"elsewhere\"}}", Refusal::NotJoined, "join", None),
        (
            &format!("{{\"say\":{{\"room\":\"{ROOM}\",\"mine\":7,\"text\":\"{long}\"}}}}"),
            Refusal::Invalid,
            "at most 2000",
            Some(7),
        ),
        (
            "{\"join\":{\"v\":2,\"room\":\"a\",\"name\":\"a\",\"key\":\"a\"}}",
            Refusal::Version,
            "version 1",
            None,
        ),
    ] {
        ada.send(frame).await;
        let Tell::Refused { why: found, text: said, mine: of, .. } = ada.tell().await.unwrap()
        else {
            panic!("{frame} was not refused")
        };
        assert!(found == why && said.contains(text) && of == mine, "{frame}: {found:?}: {said}");
    }
}

#[tokio::test]
async fn older_messages_are_told_by_their_numbers() {
    let server = Server::with_limits(&["--asks-per-second", "1000"]).await;
    let (mut ada, _) = Client::join(server.address, "Ada", None).await;
    for mine in 1..=60 {
        ada.say(mine, None, &mine.to_string()).await;
    }
    while ada.said().await.unwrap().last().unwrap().seq < 60 {}
    let (mut bo, welcome) = Client::join(server.address, "Bo", None).await;
    assert_eq!((welcome.past.len(), welcome.past[0].seq), (50, 11));
    for (before, first, more) in [(11, 6, true), (6, 1, false)] {
        bo.ask(&Ask::Past { room: ROOM.try_into().unwrap(), before, most: 5 }).await;
        let told = bo.until(|tell| match tell {
            Tell::Past { past, more, .. } => Some((past[0].seq, past.len(), more)),
            _ => None,
        });
        assert_eq!(told.await.unwrap(), (first, 5, more));
    }
}

#[tokio::test]
async fn history_outlives_the_server_and_goes_back_beyond_what_is_held() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("chat.redb");
    let flags = ["--history", file.to_str().unwrap(), "--held-messages", "10"];
    let flags = [&flags[..], &["--asks-per-second", "1000"]].concat();
    let server = Server::with_limits(&flags).await;
    let mut ada = Resuming::new("Ada");
    let mut client = ada.connect(server.address).await.unwrap();
    for number in 1..=30 {
        ada.say(&mut client, number.to_string()).await;
    }
    while ada.heard.len() < 30 {
        ada.take(client.tell().await.unwrap());
    }
    let (_site, task) = server.stop();
    drop(client);
    task.await.unwrap();

    let server = Server::with_limits(&flags).await;
    let mut client = ada.connect(server.address).await.unwrap();
    let id = ada.member.heard().id;
    ada.say(&mut client, "31".to_owned()).await;
    while ada.heard.len() < 31 {
        ada.take(client.tell().await.unwrap());
    }
    assert!(ada.member.heard().id > id, "an id has to be later than those before the restart");
    client.ask(&Ask::Past { room: ROOM.try_into().unwrap(), before: 24, most: 20 }).await;
    let told = client.until(|tell| match tell {
        Tell::Past { past, more, .. } => Some((past[0].seq, past.len(), more)),
        _ => None,
    });
    assert_eq!(told.await.unwrap(), (4, 20, true));
}

#[tokio::test]
async fn any_page_may_ask_whether_messages_survive_a_crash() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("chat.redb");
    for (history, json) in
        [("memory", r#"{"durable":false}"#), (file.to_str().unwrap(), r#"{"durable":true}"#)]
    {
        let server = Server::with_limits(&["--history", history]).await;
        let about = get(server.address, "/chat/about").await;
        assert_eq!(about.body, json.as_bytes());
        assert_eq!(about.header("cache-control"), "no-store");
        assert_eq!(about.header("access-control-allow-origin"), "*");
    }
}
