//! The configuration of the manual, in a real nginx.

use std::time::Duration;

use tokio::net::TcpStream;
use tokio::process::Command;
use tokio::time::sleep;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;

use super::fixture::Server;
use super::port::Port;
use super::program::installed;

const MANUAL: &str = include_str!("../../../../docs/companion.md");

#[tokio::test]
#[ignore = "needs nginx"]
async fn the_page_connects_through_the_documented_proxy_on_any_port() {
    let Some(nginx) = installed("nginx") else { return };
    let server = Server::with_limits(&["--trust-proxy"]).await;
    let (location, _) = MANUAL.split_once("```nginx").unwrap().1.split_once("```").unwrap();
    let location = location.replace("127.0.0.1:3000", &server.address.to_string());
    let port = Port::reserve();
    let proxy = port.address;
    let folders = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let folders = folders.map(|name| format!("{name}_temp_path {name};")).concat();
    let all = format!(
        "daemon off; master_process off; pid pid; error_log stderr; events {{}}
         http {{ access_log off; {folders} server {{ listen {proxy}; {location} }} }}"
    );
    server.folder.write("nginx.conf", &all);
    let mut command = Command::new(nginx);
    command.args(["-c", "nginx.conf", "-p"]).arg(server.folder.site()).kill_on_drop(true);
    let mut nginx = command.spawn().unwrap();
    while TcpStream::connect(proxy).await.is_err() {
        assert_eq!(nginx.try_wait().unwrap(), None);
        sleep(Duration::from_millis(20)).await;
    }
    for (page, may) in [(format!("http://{proxy}"), true), ("http://127.0.0.1".into(), false)] {
        let mut request = format!("ws://{proxy}/ws/chat").into_client_request().unwrap();
        request.headers_mut().insert("origin", page.parse().unwrap());
        assert_eq!(connect_async(request).await.is_ok(), may, "{page}");
    }
}
