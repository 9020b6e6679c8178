//! A store fails as real ones do, and the chat continues without a restart.

use std::net::SocketAddr;

use chat_room::protocol::Tell;

use super::client::get;
use super::fixture::Folder;
use super::program::Program;
use super::redis::{Redis, companion, endpoint, until};
use super::talk::Client;

/// A companion, and a member whose first message is stored.
pub struct Chat {
    program: Program,
    client: Client,
}

impl Chat {
    pub async fn begin(program: Program) -> Self {
        let (mut client, _) = Client::join(program.address, "Ada", None).await;
        client.say(1, None, "before").await;
        client.said().await.unwrap();
        Self { program, client }
    }

    pub fn address(&self) -> SocketAddr {
        self.program.address
    }

    /// The second message cannot be stored.
    pub async fn waits(&mut self) {
        self.client.say(2, None, "meanwhile").await;
        let waiting = |tell| {
            assert!(!matches!(tell, Tell::Stored { .. } | Tell::Said { .. }), "{tell:?}");
            matches!(tell, Tell::Waiting { waiting: true, .. }).then_some(())
        };
        self.client.until(waiting).await.unwrap();
        assert_eq!(get(self.program.address, "/readyz").await.status, 503);
    }

    /// The second message is stored after all. Returns the log.
    pub async fn continues(mut self) -> String {
        let said = self.client.said().await.unwrap();
        assert_eq!((said.len(), said[0].seq, &*said[0].text), (1, 2, "meanwhile"));
        assert_eq!(get(self.program.address, "/readyz").await.status, 200);
        drop(self.client);
        self.program.end_by("TERM").1
    }
}

/// A replica takes over, and `leave` says what becomes of the old primary.
async fn fail_over(leave: impl FnOnce(&Redis, &Redis)) {
    let Some((old, new)) = Redis::start().zip(Redis::start()) else { return };
    let (url, switch) = endpoint(old.address).await;
    let folder = Folder::new();
    let mut chat = Chat::begin(companion(&folder, &url, &["--backplane-replicas", "0"])).await;
    new.follow(&old).await;
    new.ask("REPLICAOF NO ONE");
    leave(&old, &new);
    chat.waits().await;
    switch.send_replace(new.address);
    until(|| new.ask("PUBSUB CHANNELS").contains("lobby")).await;
    chat.continues().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn the_old_primary_becomes_read_only() {
    fail_over(|old, new| _ = old.ask(&format!("REPLICAOF 127.0.0.1 {}", new.address.port()))).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs redis-server"]
async fn the_old_primary_falls_silent() {
    fail_over(|old, _| old.freeze()).await;
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn the_login_is_refused_for_a_while() {
    let Some(redis) = Redis::start() else { return };
    redis.ask("ACL SETUSER chat on >first-secret ~* &* +@all");
    let (folder, url) = (Folder::new(), format!("redis://chat:first-secret@{}", redis.address));
    let mut chat = Chat::begin(companion(&folder, &url, &[])).await;
    redis.ask("ACL SETUSER chat resetpass >second-secret");
    redis.ask("CLIENT KILL USER chat");
    chat.waits().await;
    until(|| redis.ask("ACL LOG").contains("auth")).await;
    redis.ask("ACL SETUSER chat >first-secret");
    let log = chat.continues().await;
    assert!(log.contains("WRONGPASS") && !log.contains("secret"), "{log}");
}

#[tokio::test]
#[ignore = "needs redis-server"]
async fn without_channel_rights_messages_arrive_and_do_not_wait() {
    let Some(redis) = Redis::start() else { return };
    redis.ask("ACL SETUSER chat on >secret ~faultline:chat:* resetchannels +@all -@dangerous");
    redis.ask("ACL SETUSER chat +info +config|get");
    let (folder, url) = (Folder::new(), format!("redis://chat:secret@{}", redis.address));
    let other = companion(&folder, &url, &[]);
    let (mut bo, _) = Client::join(other.address, "Bo", None).await;
    let mut chat = Chat::begin(companion(&folder, &url, &[])).await;
    assert_eq!(&*bo.said().await.unwrap()[0].text, "before");
    chat.client.say(2, None, "meanwhile").await;
    let log = chat.continues().await;
    assert!(!log.contains("messages wait"), "{log}");
    drop(bo);
    let (_, log) = other.end_by("TERM");
    assert_eq!(log.matches("&faultline:chat:*").count(), 1, "{log}");
}

/// A limit on the size of files makes writes fail as a full disk does, and also sends SIGXFSZ.
#[cfg(target_os = "linux")]
#[tokio::test]
async fn the_disk_is_full_for_a_while() {
    let folder = Folder::new();
    let file = folder.site().join("../chat.redb");
    let mut serve = super::program::serve(&folder.site(), &["--history", file.to_str().unwrap()]);
    let mut chat = Chat::begin(Program::start(&mut serve)).await;
    chat.program.limit_files(0);
    chat.waits().await;
    // Reopening fails, too, for a few times.
    tokio::time::sleep(std::time::Duration::from_millis(500)).await;
    chat.program.limit_files(u64::MAX);
    assert!(chat.continues().await.contains("opened the chat’s file"));
    let program = Program::start(&mut serve);
    let (_, welcome) = Client::join(program.address, "Bo", None).await;
    assert!(welcome.past.iter().map(|said| &*said.text).eq(["before", "meanwhile"]));
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn the_disk_is_full_from_the_start() {
    let folder = Folder::new();
    let file = folder.site().join("../chat.redb");
    let serve = super::program::serve(&folder.site(), &["--history", file.to_str().unwrap()]);
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", "ulimit -S -f 1; exec \"$@\"", "sh"]);
    let program = Program::start(shell.arg(serve.get_program()).args(serve.get_args()));
    assert_eq!(get(program.address, "/").await.status, 200);
    assert_eq!(get(program.address, "/readyz").await.status, 503);
    program.limit_files(u64::MAX);
    Chat::begin(program).await;
}
