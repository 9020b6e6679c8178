//! The chat client: it joins rooms, handles the server's messages and returns the requests to send. It depends on
//! neither the connection nor the page, so it is tested without a browser.

use super::talk::{Talk, Undone};
use crate::chat::bounds::{Key, Name, RoomName, Text};
use crate::chat::protocol::{Ask, Join, Refusal, Tell, VERSION};

/// One member, in any number of rooms, over one connection after the other.
#[derive(Clone, Debug, PartialEq)]
pub struct Client {
    /// Its name.
    pub name: Name,
    /// Its secret: a client with this key is this member.
    pub key: Key,
    /// The rooms that it is in or wants to be in, in the order in which it joined.
    pub talks: Vec<Talk>,
    /// Why the server refuses the member altogether, where it does.
    pub refused: Option<String>,
}

impl Client {
    /// A member that is in no room.
    pub fn new(name: Name, key: Key) -> Client {
        Client { name, key, talks: Vec::new(), refused: None }
    }

    /// The conversation in a room.
    pub fn talk(&self, room: &RoomName) -> Option<&Talk> {
        self.talks.iter().find(|talk| talk.room == *room)
    }

    /// The same, to change it.
    pub fn talk_mut(&mut self, room: &RoomName) -> Option<&mut Talk> {
        self.talks.iter_mut().find(|talk| talk.room == *room)
    }

    /// A connection is open: all rooms are joined, each from the member's last position.
    pub fn connected(&mut self) -> Vec<Ask> {
        self.refused = None;
        self.talks.iter().map(|talk| self.join_of(talk)).collect()
    }

    /// The connection is lost.
    pub fn lost(&mut self) {
        self.talks.iter_mut().for_each(Talk::lost);
    }

    /// Joins a room. `now_ms` is the machine's clock.
    pub fn join(&mut self, room: RoomName, now_ms: f64) -> Option<Ask> {
        if self.talk(&room).is_some() {
            return None;
        }
        self.talks.push(Talk::new(room, now_ms));
        self.talks.last().map(|talk| self.join_of(talk))
    }

    /// Leaves a room.
    pub fn leave(&mut self, room: &RoomName) -> Ask {
        self.talks.retain(|talk| talk.room != *room);
        Ask::Leave { room: room.clone() }
    }

    /// Takes another name. Others learn it when the rooms are joined again.
    pub fn rename(&mut self, name: Name) -> Vec<Ask> {
        self.name = name;
        (0..self.talks.len()).map(|nth| self.rejoin(nth)).collect()
    }

    /// Handles a message of the server. Returns the requests that follow from it.
    pub fn hear(&mut self, tell: Tell, now_ms: f64) -> Vec<Ask> {
        let room = room_of(&tell);
        // The server may have sent something for a room before it learnt that the member left.
        let nth = self.talks.iter().position(|talk| Some(&talk.room) == room);
        if let Tell::Refused { mine, why, text, .. } = tell {
            return self.refuse(nth, mine, why, text, now_ms);
        }
        let Some(nth) = nth else { return Vec::new() };
        let talk = &mut self.talks[nth];
        match tell {
            Tell::Welcome(welcome) => {
                talk.welcome(welcome);
                return talk.say_again();
            }
            Tell::Waiting { waiting, .. } => talk.is_waiting = waiting,
            // Messages that arrive before the new welcome belong to the previous join. The server will send them again.
            _ if !talk.is_in => {}
            Tell::Said { said, .. } => {
                if !talk.hear(said) {
                    return vec![self.rejoin(nth)];
                }
            }
            Tell::Stored { mine, at, .. } => talk.stored(mine, at),
            Tell::Past { past, more, .. } => talk.older(past, more),
            Tell::Came { person, .. } => talk.came(person),
            Tell::Left { who, .. } => talk.left(who),
            Tell::Typing { who, .. } => talk.types(who, now_ms),
            Tell::Refused { .. } => {}
        }
        Vec::new()
    }

    /// A request was refused. A client that sends too much is refused before the server has read
    /// the room's name.
    fn refuse(
        &mut self,
        nth: Option<usize>,
        mine: Option<u64>,
        why: Refusal,
        text: String,
        now_ms: f64,
    ) -> Vec<Ask> {
        let has_said = |talk: &Talk| talk.member.pending().any(|own| Some(own.mine) == mine);
        let nth = nth.or_else(|| self.talks.iter().position(has_said));
        match (nth, mine, why) {
            (Some(nth), _, Refusal::NotJoined) => return vec![self.rejoin(nth)],
            (Some(nth), _, Refusal::TooFast | Refusal::Full) => {
                self.talks[nth].put_off(text, now_ms);
            }
            (Some(nth), Some(mine), _) => {
                self.talks[nth].undo(mine, Undone::reason(why, text));
            }
            (Some(nth), None, _) => self.talks[nth].refused = Some(text),
            (None, _, Refusal::TooFast) => {
                let outside = self.talks.iter_mut().filter(|talk| !talk.is_in);
                outside.for_each(|talk| talk.put_off(text.clone(), now_ms));
            }
            (None, ..) => self.refused = Some(text),
        }
        Vec::new()
    }

    /// Returns the temporarily refused requests whose retry is due.
    pub fn retry(&mut self, now_ms: f64) -> Vec<Ask> {
        let mut asks = Vec::new();
        for nth in 0..self.talks.len() {
            let talk = &mut self.talks[nth];
            match talk.take_due(now_ms) {
                true if talk.is_in => asks.extend(talk.say_again()),
                true => asks.push(self.rejoin(nth)),
                false => {}
            }
        }
        asks
    }

    /// Sends a message to a room, with a number that no other message of this member has in any
    /// room.
    pub fn say(&mut self, room: &RoomName, text: Text) -> Option<Ask> {
        let last = self.talks.iter().map(|talk| talk.member.last()).max()?;
        let talk = self.talk_mut(room)?;
        talk.member.pass(last);
        talk.say(text)
    }

    fn join_of(&self, talk: &Talk) -> Ask {
        Ask::Join(Join {
            v: VERSION,
            room: talk.room.clone(),
            name: self.name.clone(),
            key: self.key.clone(),
            after: talk.after(),
        })
    }

    /// Joins a room again, from the member's position.
    fn rejoin(&mut self, nth: usize) -> Ask {
        self.talks[nth].is_in = false;
        self.join_of(&self.talks[nth])
    }
}

/// The room that a message is about; a refusal may be about none.
pub fn room_of(tell: &Tell) -> Option<&RoomName> {
    match tell {
        Tell::Welcome(welcome) => Some(&welcome.room),
        Tell::Refused { room, .. } => room.as_ref(),
        Tell::Said { room, .. }
        | Tell::Stored { room, .. }
        | Tell::Past { room, .. }
        | Tell::Came { room, .. }
        | Tell::Left { room, .. }
        | Tell::Typing { room, .. }
        | Tell::Waiting { room, .. } => Some(room),
    }
}

#[cfg(test)]
mod tests {
    use super::super::talk::Own;
    use super::*;
    use crate::chat::protocol::{Said, Welcome};
    use crate::chat::room::{Position, Resumed};
    use ids::written::Id;

    fn room() -> RoomName {
        RoomName::try_from("lobby").unwrap()
    }

    fn text(text: &str) -> Text {
        Text::try_from(text).unwrap()
    }

    fn at(seq: u64) -> Position {
        Position { seq, id: Id::new(if seq == 0 { 0 } else { 100 + seq }) }
    }

    fn said(seq: u64, who: u64, words: &str) -> Said {
        let name = Name::try_from("Ada").unwrap();
        Said { seq, id: at(seq).id, who: Id::new(who), name, text: text(words) }
    }

    fn welcome(resumed: Resumed, from: u64, past: Vec<Said>) -> Tell {
        let (room, who) = (room(), Id::new(7));
        Tell::Welcome(Welcome { room, who, resumed, from: at(from), past, here: Vec::new() })
    }

    fn client() -> Client {
        let key = Key::try_from("abc").unwrap();
        let mut client = Client::new(Name::try_from("Ada").unwrap(), key);
        client.join(room(), 1_000.0);
        client
    }

    fn words(client: &Client) -> String {
        client.talks[0].said.iter().map(|said| &*said.text).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn what_was_said_without_a_connection_is_said_once_there_is_one() {
        let mut client = client();
        assert_eq!(client.say(&room(), text("one")), None);
        let asks = client.hear(welcome(Resumed::Whole, 0, vec![]), 0.0);
        // It is sent for the first time from here.
        let [Ask::Say { mine, since: Some(Position::START), .. }] = &asks[..] else {
            panic!("{asks:?}")
        };
        client.hear(Tell::Stored { room: room(), mine: *mine, at: at(1) }, 0.0);
        let shown: Vec<Own> = client.talks[0].pending().map(|(.., own)| own).collect();
        assert_eq!(shown, [Own::Stored]);
        client.hear(Tell::Said { room: room(), said: vec![said(1, 7, "one")] }, 0.0);
        assert_eq!(client.talks[0].pending().count(), 0);
    }

    #[test]
    fn whoever_is_let_in_waits_no_more() {
        let mut client = client();
        client.hear(Tell::Waiting { room: room(), waiting: true }, 0.0);
        assert!(client.talks[0].is_waiting);
        client.hear(welcome(Resumed::Whole, 0, vec![]), 0.0);
        assert!(!client.talks[0].is_waiting);
    }

    #[test]
    fn what_may_have_been_stored_is_said_again_with_its_place() {
        let mut client = client();
        client.hear(welcome(Resumed::Whole, 3, vec![said(4, 9, "hello")]), 0.0);
        assert!(client.say(&room(), text("one")).is_some());
        client.lost();
        let join = &client.connected()[0];
        assert!(matches!(join, Ask::Join(Join { after: Some(place), .. }) if *place == at(4)));
        let asks = client.hear(welcome(Resumed::Whole, 4, vec![said(5, 7, "one")]), 0.0);
        assert!(matches!(&asks[..], [Ask::Say { since: Some(place), .. }] if *place == at(4)));
        assert_eq!(words(&client), "hello one");
        // It is in the stream already, so it does not wait below it as well.
        assert_eq!(client.talks[0].pending().count(), 0);
    }

    #[test]
    fn a_gap_makes_it_join_again_from_where_it_stands() {
        let mut client = client();
        client.hear(welcome(Resumed::Whole, 0, vec![said(1, 9, "a")]), 0.0);
        let asks = client.hear(Tell::Said { room: room(), said: vec![said(3, 9, "c")] }, 0.0);
        let [Ask::Join(join)] = &asks[..] else { panic!("{asks:?}") };
        assert_eq!(join.after, Some(at(1)));
        // This was on its way before the server knew.
        client.hear(Tell::Said { room: room(), said: vec![said(2, 9, "b")] }, 0.0);
        client.hear(welcome(Resumed::Whole, 1, vec![said(2, 9, "b"), said(3, 9, "c")]), 0.0);
        assert_eq!(words(&client), "a b c");
    }

    #[test]
    fn what_nobody_can_know_is_left_to_its_author() {
        let mut client = client();
        client.hear(welcome(Resumed::Whole, 0, vec![]), 0.0);
        let Some(Ask::Say { mine, .. }) = client.say(&room(), text("one")) else {
            panic!("no ask")
        };
        let refuse = |why| {
            let (room, mine, text) = (Some(room()), Some(mine), "Why.".to_owned());
            Tell::Refused { room, mine, why, text }
        };
        client.hear(refuse(Refusal::TooFast), 0.0);
        // The next message waits behind it.
        assert_eq!(client.say(&room(), text("two")), None);
        assert_eq!(client.talks[0].pending().count(), 2);
        assert_eq!(client.retry(0.0), []);
        let again = client.retry(60_000.0);
        let [Ask::Say { mine: first, .. }, Ask::Say { mine: second, .. }] = &again[..] else {
            panic!("{again:?}")
        };
        assert!(*first == mine && *second > mine);
        client.hear(Tell::Stored { room: room(), mine: *second, at: at(1) }, 0.0);
        client.hear(refuse(Refusal::Unknown), 0.0);
        let waits = client.talks[0].member.pending().count();
        assert_eq!((waits, client.talks[0].undone.len()), (0, 1));
    }

    #[test]
    fn what_came_while_nobody_looked_is_marked() {
        let mut client = client();
        client.hear(welcome(Resumed::Whole, 0, vec![said(1, 9, "a")]), 0.0);
        client.talks[0].look();
        client.hear(Tell::Said { room: room(), said: vec![said(2, 9, "b")] }, 0.0);
        client.talks[0].come_back();
        client.talks[0].look();
        assert_eq!((client.talks[0].mark, client.talks[0].unread()), (Some(1), 0));
        client.talks[0].come_back();
        assert_eq!(client.talks[0].mark, None);
    }

    #[test]
    fn haste_is_refused_without_a_room_and_put_off_where_it_was() {
        let mut client = client();
        let haste = |mine| Tell::Refused {
            room: None,
            mine,
            why: Refusal::TooFast,
            text: "Too fast.".to_owned(),
        };
        client.hear(haste(None), 0.0);
        assert!(matches!(&client.retry(60_000.0)[..], [Ask::Join(_)]));
        client.hear(welcome(Resumed::Whole, 0, vec![]), 0.0);
        let other = RoomName::try_from("other").unwrap();
        client.join(other.clone(), 1_000.0);
        let Some(Ask::Say { mine, .. }) = client.say(&room(), text("one")) else {
            panic!("no ask")
        };
        client.say(&other, text("two"));
        client.hear(haste(Some(mine)), 0.0);
        let asks = client.retry(60_000.0);
        assert!(matches!(&asks[..], [Ask::Say { mine: again, .. }] if *again == mine), "{asks:?}");
    }

    #[test]
    fn another_stream_is_read_from_its_beginning() {
        let mut client = client();
        client.hear(welcome(Resumed::Missed, 4, vec![said(5, 9, "old")]), 0.0);
        client.lost();
        client.hear(welcome(Resumed::Anew, 0, vec![said(1, 9, "new")]), 0.0);
        assert_eq!(words(&client), "new");
        assert!(!client.talks[0].has_older);
    }
}
