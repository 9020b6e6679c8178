//! A connection that is opened again when it is lost.

use super::Backoff;
use gloo::timers::callback::Timeout;
use lab_kit::web::browser::random_fraction;

/// A connection that lasts this many milliseconds resets the backoff. One that is accepted and closed at once does not,
/// or the page would reconnect without a pause.
const GOOD_MS: f64 = 5_000.0;

/// The state of a connection.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ConnectionState {
    /// There is no connection, and no attempt is planned.
    Off,
    /// It is being opened.
    Calling,
    /// It is open, since so many milliseconds of the page's time.
    Up(f64),
    /// It is lost, and will be opened again at this many milliseconds of the page's time.
    Waits(f64),
}

/// A connection of any kind `C` that is opened again when it is lost. Its owner reports what
/// happens; late events of an earlier connection are told apart by [`Reconnector::is_current`].
pub struct Reconnector<C> {
    backoff: Backoff,
    standing: ConnectionState,
    line: Option<C>,
    /// Failures in a row.
    failures: u32,
    call: u32,
    _again: Option<Timeout>,
}

impl<C> Reconnector<C> {
    /// No connection yet.
    pub fn new(backoff: Backoff) -> Reconnector<C> {
        let standing = ConnectionState::Off;
        Reconnector { backoff, standing, line: None, failures: 0, call: 0, _again: None }
    }

    /// Its state.
    pub fn standing(&self) -> ConnectionState {
        self.standing
    }

    /// How often in a row it has failed.
    pub fn failures(&self) -> u32 {
        self.failures
    }

    /// The connection, once it is open.
    pub fn line(&self) -> Option<&C> {
        self.line.as_ref().filter(|_| matches!(self.standing, ConnectionState::Up(_)))
    }

    /// Whether this is the number of the present connection.
    pub fn is_current(&self, call: u32) -> bool {
        self.call == call
    }

    /// Opens a new connection in place of the old one. `connect` gets its number.
    ///
    /// # Errors
    /// What `connect` returns; then there is no further attempt.
    pub fn call(&mut self, connect: impl FnOnce(u32) -> Result<C, String>) -> Result<(), String> {
        self.hang_up();
        self.line = Some(connect(self.call)?);
        self.standing = ConnectionState::Calling;
        Ok(())
    }

    /// The connection is open.
    pub fn opened(&mut self, now_ms: f64) {
        self.standing = ConnectionState::Up(now_ms);
    }

    /// The connection is lost; `again` is called when it is time to reconnect.
    pub fn lost(&mut self, now_ms: f64, again: impl FnOnce() + 'static) {
        let was_good =
            matches!(self.standing, ConnectionState::Up(since) if now_ms - since >= GOOD_MS);
        self.failures = if was_good { 1 } else { self.failures + 1 };
        self.hang_up();
        let wait_ms = self.backoff.wait_ms(self.failures, random_fraction());
        self.standing = ConnectionState::Waits(now_ms + f64::from(wait_ms));
        self._again = Some(Timeout::new(wait_ms, again));
    }

    /// Closes the connection, and stops reconnecting.
    pub fn give_up(&mut self) {
        self.hang_up();
        self.failures = 0;
    }

    fn hang_up(&mut self) {
        (self.line, self._again, self.standing) = (None, None, ConnectionState::Off);
        self.call += 1;
    }
}
