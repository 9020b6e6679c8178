//! A site that is a part of the program is served as one in a folder is.

use std::io::Write;
use std::sync::LazyLock;

use companion::{PackedFile, Pages};
use flate2::Compression;
use flate2::write::GzEncoder;

use super::client::{ask, get};
use super::fixture::{POLICY, Server};

static PAGE: LazyLock<String> = LazyLock::new(|| {
    format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\"><h1>Faultline</h1>")
});

static PACKED: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
    gzip.write_all(PAGE.as_bytes()).unwrap();
    gzip.finish().unwrap()
});

static SITE: LazyLock<[PackedFile; 3]> = LazyLock::new(|| {
    [
        PackedFile { path: "index.html", bytes: &PACKED, unpacked: Some(PAGE.len() as u64) },
        PackedFile { path: "lab/cdn/index.html", bytes: b"a lab", unpacked: None },
        PackedFile { path: "v/1/picture.jpg", bytes: b"a picture", unpacked: None },
    ]
});

#[tokio::test]
async fn files_come_packed_or_plain_with_the_headers_of_a_folder() {
    let server = Server::with_pages(Pages::Packed(&*SITE)).await;
    let plain = get(server.address, "/").await;
    assert_eq!((plain.status, &plain.body[..]), (200, PAGE.as_bytes()));
    assert!(plain.header("content-security-policy").starts_with(POLICY));
    let packed = ask(server.address, "GET", "/", &["Accept-Encoding: br, gzip"]).await;
    assert_eq!((packed.header("content-encoding"), &packed.body), ("gzip", &*PACKED));
    let part = ask(server.address, "GET", "/v/1/picture.jpg", &["Range: bytes=2-4"]).await;
    assert_eq!((part.status, &part.body[..]), (206, &b"pic"[..]));
    let again = [&*format!("If-None-Match: {}", plain.header("etag"))];
    assert_eq!(ask(server.address, "GET", "/", &again).await.status, 304);
    let lab = get(server.address, "/lab/cdn/").await;
    assert_eq!((lab.status, &lab.body[..]), (200, &b"a lab"[..]));
    for absent in ["/v/1/", "/v", "/index.html.br", "/../index.html", "/secret.txt"] {
        let status = get(server.address, absent).await.status;
        assert!([404, 307].contains(&status), "{absent}: {status}");
    }
}
