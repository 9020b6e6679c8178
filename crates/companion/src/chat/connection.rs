//! One client's connection: it routes the client's requests to rooms, and the rooms' frames to the client.

use std::collections::HashMap;
use std::sync::Arc;

use chat_room::bounds::{Key, RoomName};
use chat_room::protocol::{Ask, Join, Refusal, Tell, VERSION, close};
use governor::{DefaultDirectRateLimiter, Quota, RateLimiter};
use ids::written::Id;
use sha2::{Digest, Sha256};
use tokio::sync::mpsc;
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;

use super::hub::Hub;
use super::mailbox::Mailbox;
use super::parse::{self, message_number};
use super::room::{Command, Joiner};
use crate::metrics::{Refused, Why};
use crate::socket::{Caller, Received, Socket};

/// The most rooms that one connection can be in.
const ROOMS_MAX: usize = 16;
/// The connection is closed after more than this many rate-limited requests in a row.
const RATE_LIMITED_MAX: u32 = 100;

/// The state of one client's connection.
struct Client<'a> {
    hub: &'a Arc<Hub>,
    caller: Caller,
    number: u64,
    mailbox: Arc<Mailbox>,
    rate_limiter: DefaultDirectRateLimiter,
    rate_limited: u32,
    memberships: HashMap<RoomName, Membership>,
}

/// The client's membership of a room.
struct Membership {
    who: Id,
    room: mpsc::Sender<Command>,
}

/// Serves a client until one side closes the connection.
pub async fn handle_connection(hub: &Arc<Hub>, mut socket: Socket, caller: Caller, number: u64) {
    let mut client = Client {
        hub,
        caller,
        number,
        mailbox: Arc::new(Mailbox::new(hub.limits.space())),
        rate_limiter: RateLimiter::direct(Quota::per_second(hub.limits.asks_per_second)),
        rate_limited: 0,
        memberships: HashMap::new(),
    };
    let mailbox = Arc::clone(&client.mailbox);
    let end = loop {
        tokio::select! {
            received = socket.recv() => match received {
                Ok(Received::Text(text)) => client.ask(&text).await,
                Ok(Received::Binary(_)) => {
                    let code = CloseCode::Unsupported.into();
                    break Some((code, "this protocol has text messages only".into()));
                }
                Err(end) => break end,
            },
            frames = mailbox.take() => tokio::select! {
                is_connected = socket.send_texts(frames) => if !is_connected { break None },
                end = mailbox.ended() => break Some(end),
            },
            end = mailbox.ended() => break Some(end),
        }
    };
    // Leave the rooms before the close handshake, which may take a while.
    client.leave().await;
    if end.as_ref().is_some_and(|(code, _)| *code == close::TOO_SLOW) {
        hub.metrics.too_slow.inc();
    }
    socket.close(mailbox.rest(), end).await;
}

impl Client<'_> {
    async fn ask(&mut self, text: &str) {
        if !(self.rate_limiter.check().is_ok() && self.hub.check_rate_limit(self.caller.network()))
        {
            self.rate_limited += 1;
            if self.rate_limited > RATE_LIMITED_MAX {
                self.mailbox.end(close::TOO_FAST, "you send far too many requests");
            }
            let mine = message_number(text);
            return self.refuse(None, mine, Refusal::TooFast, "too fast: try again in a second");
        }
        self.rate_limited = 0;
        let request = match parse::read(text) {
            Ok(request) => request,
            Err(why) => return self.refuse(None, message_number(text), Refusal::Invalid, &why),
        };
        let number = self.number;
        match request {
            Ask::Join(join) => self.join(join).await,
            Ask::Leave { room } => {
                if let Some(membership) = self.memberships.remove(&room) {
                    membership.leave(number).await;
                }
            }
            Ask::Say { room, mine, since, text } => {
                let say = |who, mailbox| Command::Say { who, number, mailbox, mine, since, text };
                self.command(room, Some(mine), say).await;
            }
            Ask::Typing { room } => {
                let typing = |who, mailbox| Command::Typing { who, number, mailbox };
                self.command(room, None, typing).await;
            }
            Ask::Past { room, before, most } => {
                let past = |who, mailbox| Command::Past { who, number, mailbox, before, most };
                self.command(room, None, past).await;
            }
        }
    }

    async fn join(&mut self, join: Join) {
        let Join { v, room, name, key, after } = join;
        if v != VERSION {
            let why = format!("this server speaks version {VERSION} of the protocol");
            return self.refuse(Some(room), None, Refusal::Version, &why);
        }
        if self.memberships.len() >= ROOMS_MAX && !self.memberships.contains_key(&room) {
            let why =
                format!("one connection can be in at most {ROOMS_MAX} rooms: leave one first");
            return self.refuse(Some(room), None, Refusal::Full, &why);
        }
        let who = member_id(&key);
        if let Some(membership) = self.memberships.remove(&room) {
            membership.leave(self.number).await;
        }
        let mailbox = Arc::clone(&self.mailbox);
        let mut command =
            Command::Join { joiner: Joiner { who, number: self.number, name, mailbox }, after };
        loop {
            let sender = match self.hub.room(&room, self.caller.network()) {
                Ok(sender) => sender,
                Err(why) => return self.refuse(Some(room), None, Refusal::Full, why),
            };
            match sender.send(command).await {
                Ok(()) => {
                    self.memberships.insert(room, Membership { who, room: sender });
                    return;
                }
                // The room was empty and has just closed, so the loop opens it again.
                Err(mpsc::error::SendError(unsent)) => command = unsent,
            }
        }
    }

    async fn command(
        &self,
        room: RoomName,
        mine: Option<u64>,
        make_command: impl FnOnce(Id, Arc<Mailbox>) -> Command,
    ) {
        let Some(membership) = self.memberships.get(&room) else {
            return self.refuse(Some(room), mine, Refusal::NotJoined, "join the room first");
        };
        // A room that has a member is open.
        let _ = membership.room.send(make_command(membership.who, Arc::clone(&self.mailbox))).await;
    }

    fn refuse(&self, room: Option<RoomName>, mine: Option<u64>, why: Refusal, text: &str) {
        self.hub.metrics.refused.get_or_create(&Refused { why: Why(why) }).inc();
        self.mailbox.send(&Tell::Refused { room, mine, why, text: text.to_owned() });
    }

    async fn leave(&mut self) {
        for (_, membership) in self.memberships.drain() {
            membership.leave(self.number).await;
        }
    }
}

impl Membership {
    async fn leave(self, number: u64) {
        let _ = self.room.send(Command::Leave { who: self.who, number }).await;
    }
}

/// The public id of a member. It does not reveal the key, which is needed to act as that member.
fn member_id(key: &Key) -> Id {
    let digest =
        Sha256::new().chain_update("faultline chat member ").chain_update(&**key).finalize();
    let mut first = [0; 8];
    first.copy_from_slice(&digest[..8]);
    Id::new(u64::from_be_bytes(first))
}
