//! An origin that does as a test tells it, and notes what reaches it.

use std::net::SocketAddr;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::io::{AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::sleep;

use super::seal::sealed;
use super::wire::{self, Message};

/// What to send back, and when.
#[derive(Debug, Default)]
pub struct Reply {
    pieces: Vec<(Duration, Vec<u8>)>,
    /// What follows the pieces, once the test releases it.
    held: Option<(watch::Receiver<bool>, Vec<u8>)>,
    closes: bool,
}

impl Reply {
    /// These bytes, at once.
    pub fn raw(bytes: impl Into<Vec<u8>>) -> Self {
        Self { pieces: vec![(Duration::ZERO, bytes.into())], ..Self::default() }
    }

    /// A whole answer with these header fields, each with its line end.
    pub fn whole(fields: &str, body: &[u8]) -> Self {
        let head = format!("HTTP/1.1 200 OK\r\n{fields}Content-Length: {}\r\n\r\n", body.len());
        Self::raw([head.as_bytes(), body].concat())
    }

    /// Contents that say what they are of, kept for an hour.
    pub fn kept(of: &str) -> Self {
        Self::whole("Cache-Control: max-age=3600\r\n", &sealed(of, 0))
    }

    /// More bytes after a pause.
    pub fn then(mut self, pause: Duration, bytes: impl Into<Vec<u8>>) -> Self {
        self.pieces.push((pause, bytes.into()));
        self
    }

    /// The last bytes, once `released` is true.
    pub fn held(mut self, released: &watch::Receiver<bool>, bytes: impl Into<Vec<u8>>) -> Self {
        self.held = Some((released.clone(), bytes.into()));
        self
    }

    /// All of it after a pause.
    pub fn late(mut self, pause: Duration) -> Self {
        self.pieces.insert(0, (pause, Vec::new()));
        self
    }

    /// And then hangs up.
    pub fn closing(mut self) -> Self {
        self.closes = true;
        self
    }
}

type Script = dyn Fn(&Message) -> Reply + Send + Sync;

/// The origin; it ends with this value.
pub struct Origin {
    /// Where it listens.
    pub address: SocketAddr,
    notes: Arc<Notes>,
    task: JoinHandle<()>,
}

/// What reached it.
#[derive(Default)]
struct Notes {
    seen: Mutex<Vec<Message>>,
    faults: Mutex<Vec<String>>,
    closed: AtomicUsize,
}

impl Origin {
    /// An origin on a free port.
    pub async fn new(script: impl Fn(&Message) -> Reply + Send + Sync + 'static) -> Self {
        Self::at(SocketAddr::from(([127, 0, 0, 1], 0)), script).await
    }

    /// An origin at an address that the test has reserved.
    pub async fn at(
        address: SocketAddr,
        script: impl Fn(&Message) -> Reply + Send + Sync + 'static,
    ) -> Self {
        let listener = TcpListener::bind(address).await.unwrap();
        let address = listener.local_addr().unwrap();
        let notes = Arc::<Notes>::default();
        let script: Arc<Script> = Arc::new(script);
        let task = tokio::spawn(accept(listener, script, Arc::clone(&notes)));
        Self { address, notes, task }
    }

    /// Ends it now, with all its connections.
    pub async fn end(&mut self) {
        self.task.abort();
        // It ends by being told to.
        let _ = (&mut self.task).await;
    }

    /// The requests that came so far.
    pub fn seen(&self) -> Vec<Message> {
        self.notes.seen.lock().unwrap().clone()
    }

    /// How many of them were for an address.
    pub fn asked(&self, target: &str) -> usize {
        self.notes.seen.lock().unwrap().iter().filter(|seen| seen.word(1) == target).count()
    }

    /// The number of connections that the edge has closed.
    pub fn closed(&self) -> usize {
        self.notes.closed.load(Ordering::Relaxed)
    }

    /// Whatever a client sends, what the edge passes on has to be well made.
    #[track_caller]
    pub fn is_well(&self) {
        assert_eq!(
            *self.notes.faults.lock().unwrap(),
            Vec::<String>::new(),
            "malformed requests came"
        );
    }
}

impl Drop for Origin {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn accept(listener: TcpListener, script: Arc<Script>, notes: Arc<Notes>) {
    // Connections end with the task that accepts them.
    let mut open = tokio::task::JoinSet::new();
    loop {
        let (stream, _) = listener.accept().await.unwrap();
        open.spawn(converse(stream, Arc::clone(&script), Arc::clone(&notes)));
    }
}

async fn converse(stream: TcpStream, script: Arc<Script>, notes: Arc<Notes>) {
    stream.set_nodelay(true).unwrap();
    let mut stream = BufReader::new(stream);
    let mut login = None;
    loop {
        let mut request = match wire::read(&mut stream, true, false).await {
            Ok(Some(request)) => request,
            Ok(None) => {
                notes.closed.fetch_add(1, Ordering::Relaxed);
                return;
            }
            Err(error) => {
                if error.kind() == std::io::ErrorKind::InvalidData {
                    notes.faults.lock().unwrap().push(error.to_string());
                }
                return;
            }
        };
        login = request.field("authorization").map(str::to_owned).or(login);
        request.login.clone_from(&login);
        let reply = script(&request);
        notes.seen.lock().unwrap().push(request);
        for (pause, bytes) in reply.pieces {
            sleep(pause).await;
            // The edge may have given up.
            if stream.get_mut().write_all(&bytes).await.is_err() {
                return;
            }
        }
        if let Some((mut released, bytes)) = reply.held {
            let is_released = released.wait_for(|it| *it).await.is_ok();
            if !is_released || stream.get_mut().write_all(&bytes).await.is_err() {
                return;
            }
        }
        if reply.closes {
            return;
        }
    }
}
