//! What happens in a cluster, for the log and the metrics.

use super::protocol::{Envelope, Node, Period, Protocol};
use kernel::Span;

/// Something that happened in a step.
#[derive(Clone, Debug)]
pub enum Fact<P: Protocol> {
    /// A message was sent.
    Sent(Envelope<P>),
    /// A message was received.
    Arrived(Envelope<P>),
    /// A message was lost.
    Lost(Envelope<P>, Loss),
    /// A message waits for a paused server or in a stalled link.
    Held(Envelope<P>),
    /// A timer fired.
    TimerFired(Node, P::Timer),
    /// A record was written without waiting for the disk.
    Wrote(Node, P::Record),
    /// A record is being written, and the server waits for the disk.
    Forcing(Node, P::Record),
    /// A record that was forced is on disk.
    Forced(Node, P::Record),
    /// A server lost its memory, and this many records that had not reached the disk.
    Crashed(Node, u8),
    /// The first server detected that the second has crashed.
    Noticed(Node, Node),
    /// A server started again, from its disk.
    Restarted(Node),
    /// A server is paused.
    Paused(Node),
    /// A paused server resumes.
    Resumed(Node),
    /// From now on messages in this direction are lost.
    Cut(Node, Node),
    /// From now on messages in this direction wait.
    Clogged(Node, Node),
    /// The link delivers messages again.
    Healed(Node, Node),
    /// What requests have used up is about to be available again.
    Restocked,
    /// A period has ended at a server: its kind, its number and its duration.
    Lasted(Node, Period, u16, Span),
    /// A server reports a fact of its protocol.
    Protocol(Node, P::ProtocolFact),
}

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// The link is cut.
    Cut,
    /// The receiver is down.
    Down,
    /// The receiver was told that the sender is down, and the connection is gone.
    Sender,
    /// The network lost it.
    Chance,
}
