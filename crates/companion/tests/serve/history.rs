//! What is stored stays within reach: for clients that are far behind, and beside new rooms.

use std::net::SocketAddr;
use std::ops::RangeInclusive;

use chat_room::protocol::{Ask, Join, Refusal, Tell, VERSION};
use chat_room::room::{Position, Resumed};
use ids::written::Id;
use tempfile::TempDir;

use super::fixture::Server;
use super::talk::{Client, Over, Resuming};

/// A server with a file, and without rate limits.
async fn server(folder: &TempDir, more: &[&str]) -> Server {
    let file = folder.path().join("chat.redb");
    let flags = ["--history", file.to_str().unwrap(), "--asks-per-second", "100000"];
    let flags = [&flags[..], &["--asks-per-second-and-address", "100000"], more].concat();
    Server::with_limits(&flags).await
}

/// The next acknowledgement or refusal, with the client's number of the message.
async fn answer(client: &mut Client) -> (u64, Result<Position, Refusal>) {
    let answer = client.until(|tell| match tell {
        Tell::Stored { mine, at, .. } => Some((mine, Ok(at))),
        Tell::Refused { mine, why, .. } => Some((mine.unwrap(), Err(why))),
        _ => None,
    });
    answer.await.unwrap()
}

/// Sends messages with these numbers, a hundred at a time. Returns their positions.
async fn write(client: &mut Client, numbers: RangeInclusive<u64>, text: &str) -> Vec<Position> {
    let mut positions = Vec::new();
    for numbers in Vec::from_iter(numbers).chunks(100) {
        for mine in numbers {
            client.say(*mine, None, text).await;
        }
        for _ in numbers {
            positions.push(answer(client).await.1.unwrap());
        }
    }
    positions
}

/// A reader resumes while a writer goes on, at a server that holds 150 messages. Hearing panics at a gap.
pub async fn resumes_however_far_behind(address: SocketAddr) {
    let (mut bot, _) = Client::join(address, "Bot", None).await;
    write(&mut bot, 1..=1, "Hi").await;
    let mut ada = Resuming::new("Ada");
    drop(ada.connect(address).await.unwrap());
    let at = write(&mut bot, 2..=1_200, "Built").await;
    let mut client = ada.connect(address).await.unwrap();
    ada.say(&mut client, "Back".to_owned()).await;
    let read = async {
        while ada.heard.len() < 1_501 || ada.stored.is_empty() {
            ada.take(client.tell().await.unwrap());
        }
    };
    tokio::join!(read, write(&mut bot, 1_201..=1_500, "Built"));
    assert!(ada.heard.iter().map(|(at, _)| at.seq).eq(1..=1_501));
    let elsewhere = Position { id: Id::new(7), ..at[3] };
    assert_eq!(Client::join(address, "Cy", Some(elsewhere)).await.1.resumed, Resumed::Anew);
}

/// A client sends its resends right behind its join, at a server that holds 150 messages.
pub async fn finds_first_copies_in_the_store(address: SocketAddr) {
    let (mut ada, _) = Client::join(address, "Ada", None).await;
    let first = write(&mut ada, 1..=3, "Hi").await;
    let (mut bot, _) = Client::join(address, "Bot", None).await;
    let end = *write(&mut bot, 1..=400, "Hi").await.last().unwrap();
    let mut ada = Client::connect(address, "/ws/chat").await.unwrap();
    ada.ask(&join(super::talk::ROOM, "Ada", Some(first[0]))).await;
    let elsewhere = Position { id: Id::new(7), ..first[0] };
    for (mine, since) in
        [(2, Position::START), (3, first[0]), (4, first[1]), (5, end), (6, elsewhere)]
    {
        ada.say(mine, Some(since), "Hi").await;
    }
    let mut answers = Vec::new();
    for _ in 2..=6 {
        let (mine, answer) = answer(&mut ada).await;
        answers.push((mine, answer.map(|at| at.seq)));
    }
    answers.sort_by_key(|(mine, _)| *mine);
    assert_eq!(
        answers,
        [(2, Ok(2)), (3, Ok(3)), (4, Ok(404)), (5, Ok(405)), (6, Err(Refusal::Unknown))]
    );
}

fn join(room: &str, name: &str, after: Option<Position>) -> Ask {
    let (room, key) = (room.try_into().unwrap(), name.try_into().unwrap());
    Ask::Join(Join { v: VERSION, room, name: name.try_into().unwrap(), key, after })
}

#[tokio::test]
async fn a_client_resumes_from_the_file_however_far_behind_it_is() {
    let folder = tempfile::tempdir().unwrap();
    resumes_however_far_behind(server(&folder, &["--held-messages", "150"]).await.address).await;
}

#[tokio::test]
async fn a_resend_is_stored_once_if_only_the_file_has_its_first_copy() {
    let folder = tempfile::tempdir().unwrap();
    finds_first_copies_in_the_store(server(&folder, &["--held-messages", "150"]).await.address)
        .await;
}

#[tokio::test]
async fn a_client_misses_only_what_retention_has_removed() {
    let folder = tempfile::tempdir().unwrap();
    let server = server(&folder, &["--history-messages", "100", "--held-messages", "10"]).await;
    let (mut bot, _) = Client::join(server.address, "Bot", None).await;
    let at = write(&mut bot, 1..=150, "Built").await;
    for (after, resumed, first) in
        [(49, Resumed::Missed, 51), (50, Resumed::Whole, 51), (51, Resumed::Whole, 52)]
    {
        let (_, welcome) = Client::join(server.address, "Ada", Some(at[after - 1])).await;
        assert_eq!(
            (welcome.resumed, welcome.from.seq + 1, welcome.past[0].seq),
            (resumed, first, first)
        );
    }
    // The first copy of one is gone, and that of the other is left.
    for (mine, expected) in [(20, Err(Refusal::Unknown)), (60, Ok(at[59]))] {
        bot.say(mine, Some(at[9]), "Built").await;
        assert_eq!(answer(&mut bot).await, (mine, expected));
    }
}

#[tokio::test]
async fn a_slow_reader_resumes_without_a_gap_under_the_default_limits() {
    const MESSAGES: u64 = 1_500;
    let folder = tempfile::tempdir().unwrap();
    let server = server(&folder, &[]).await;
    let (mut ada, mut slow) =
        (Resuming::new("Ada"), Client::narrow(server.address, "/ws/chat").await);
    slow.enter("Ada", None).await.unwrap();
    let (mut bot, _) = Client::join(server.address, "Bot", None).await;
    write(&mut bot, 1..=MESSAGES, &"x".repeat(1_920)).await;
    let end = loop {
        match slow.tell().await {
            Ok(tell) => ada.take(tell),
            Err(Over(end)) => break end,
        }
    };
    assert!(end.is_none_or(|end| u16::from(end.code) == 4008));
    // The backlog is larger than the send queue.
    assert!(ada.heard.len() < 500);
    let mut client = ada.connect(server.address).await.unwrap();
    while ada.member.heard().seq < MESSAGES {
        ada.take(client.tell().await.unwrap());
    }
    assert_eq!(ada.heard.len() as u64, MESSAGES);
}

#[tokio::test]
async fn a_new_room_is_refused_as_full_and_erases_no_other() {
    let folder = tempfile::tempdir().unwrap();
    // A restart stands for the minute after which an empty room closes.
    for (mine, room, expected) in
        [(1, "team", Ok(1)), (2, "new", Err(Refusal::Full)), (3, "team", Ok(2))]
    {
        let server = server(&folder, &["--rooms-max", "1"]).await;
        let mut client = Client::connect(server.address, "/ws/chat").await.unwrap();
        client.ask(&join(room, "Ada", None)).await;
        let (room, text) = (room.try_into().unwrap(), "Hi".try_into().unwrap());
        client.ask(&Ask::Say { room, mine, since: None, text }).await;
        assert_eq!(answer(&mut client).await.1.map(|at| at.seq), expected);
        drop(client);
        server.stop().1.await.unwrap();
    }
}
