//! A welcome as frames that every client accepts.

use chat_room::protocol::{Tell, Welcome};
use serde::Serialize;
use tokio_tungstenite::tungstenite::Utf8Bytes;

use super::mailbox::frame;

/// The largest frame that the chat sends. Python's `websockets` refuses a larger one by default.
const FRAME_BYTES_MAX: usize = 1 << 20;

/// The messages of one `said`. So many of the longest fit into a frame.
pub const SAID_MAX: usize = 100;

/// The welcome with all that fits into it. Further members follow as `came`, and further messages as `said`.
pub fn frames(mut welcome: Welcome) -> Vec<Utf8Bytes> {
    let (mut here, mut past) =
        (std::mem::take(&mut welcome.here), std::mem::take(&mut welcome.past));
    let mut left = FRAME_BYTES_MAX - frame(&Tell::Welcome(welcome.clone())).len();
    let (own, room) = (welcome.who, welcome.room.clone());
    // The client's own entry stays in the welcome.
    let own_at = here.iter().position(|person| person.who == own);
    let mut own = Vec::from_iter(own_at.map(|at| here.remove(at)));
    split_overflow(&mut own, &mut left);
    let (came, said) = (split_overflow(&mut here, &mut left), split_overflow(&mut past, &mut left));
    let at = own_at.unwrap_or(0).min(here.len());
    here.splice(at..at, own);
    let came = came.into_iter().map(|person| Tell::Came { room: room.clone(), person });
    let said = said.chunks(SAID_MAX).map(|it| Tell::Said { room: room.clone(), said: it.to_vec() });
    let first = Tell::Welcome(Welcome { here, past, ..welcome });
    [first].into_iter().chain(came).chain(said).map(|message| frame(&message)).collect()
}

/// Cuts off the items that do not fit into the bytes that are left.
fn split_overflow<T: Serialize>(items: &mut Vec<T>, left: &mut usize) -> Vec<T> {
    let fits = |item: &&T| {
        let with_comma = serde_json::to_vec(item).map_or(0, |json| json.len()) + 1;
        left.checked_sub(with_comma).map(|rest| *left = rest).is_some()
    };
    let fitting = items.iter().take_while(fits).count();
    items.split_off(fitting)
}

#[cfg(test)]
mod tests {
    use chat_room::protocol::{Person, Said};
    use chat_room::room::{Position, Resumed};
    use ids::written::Id;

    use super::*;

    /// The client is the last member, and names are as long as they can be.
    fn welcome(members: u64, messages: u64, text: &str) -> Welcome {
        let name = || "😀".repeat(40).try_into().unwrap();
        let said = |seq| {
            let id = Id::new(u64::MAX);
            Said { seq, id, who: id, name: name(), text: text.try_into().unwrap() }
        };
        Welcome {
            room: "lobby".try_into().unwrap(),
            who: Id::new(members),
            resumed: Resumed::Whole,
            from: Position::START,
            past: (1..=messages).map(said).collect(),
            here: (1..=members).map(|who| Person { who: Id::new(who), name: name() }).collect(),
        }
    }

    #[test]
    fn a_welcome_that_fits_is_one_frame() {
        let welcome = welcome(1, 1_000, "Hello");
        assert_eq!(frames(welcome.clone()), [frame(&Tell::Welcome(welcome))]);
    }

    #[test]
    fn no_frame_is_too_large_and_nothing_is_missing() {
        for (members, letter) in [(2, "\""), (2, "😀"), (8_000, "a")] {
            let whole = welcome(members, 400, &letter.repeat(2_000));
            let frames = frames(whole.clone());
            assert!(frames.len() > 1 && frames.iter().all(|it| it.len() <= FRAME_BYTES_MAX));
            let mut tells = frames.iter().map(|frame| serde_json::from_str(frame).unwrap());
            let Some(Tell::Welcome(mut got)) = tells.next() else { panic!("no welcome") };
            assert!(got.here.iter().any(|person| person.who == got.who));
            for message in tells {
                match message {
                    Tell::Came { person, .. } => got.here.push(person),
                    Tell::Said { said, .. } => got.past.extend(said),
                    other => panic!("{other:?}"),
                }
            }
            got.here.sort_by_key(|person| person.who);
            assert!(got == whole);
        }
    }
}
