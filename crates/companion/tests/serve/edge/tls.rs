//! An origin behind TLS.

use std::sync::Arc;

use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;

use super::super::client::get;
use super::super::fixture::Folder;
use super::super::program::{Program, serve};

#[tokio::test(flavor = "multi_thread")]
#[expect(deprecated, reason = "the test speaks as the program does, by ring")]
async fn an_origin_is_asked_over_tls_if_its_certificate_is_trusted() {
    let made = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let key = PrivateKeyDer::Pkcs8(made.signing_key.serialize_der().into());
    let config = ServerConfig::builder_with_provider(ring::default_provider().into())
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![made.cert.der().clone()], key)
        .unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let origin = format!("https://localhost:{}", listener.local_addr().unwrap().port());
    tokio::spawn(answer(listener, TlsAcceptor::from(Arc::new(config))));
    let folder = Folder::new();
    folder.write("certificate.pem", &made.cert.pem());
    let by_address = origin.replace("localhost", "127.0.0.1");
    let pool = format!("{origin},{by_address}");
    for (origin, is_trusted, status, words) in [
        (&origin, true, 200, "hi"),
        (&origin, false, 502, "certificate is not trusted"),
        (&by_address, true, 502, "certificate is for another host name"),
        (&pool, false, 502, "certificate is not trusted"),
    ] {
        let mut command = serve(&folder.site(), &["--edge", "127.0.0.1:0", "--origin", origin]);
        command.env_remove("SSL_CERT_DIR");
        if is_trusted {
            command.env("SSL_CERT_FILE", folder.site().join("certificate.pem"));
        }
        let program = Program::start(&mut command);
        let answer = get(program.edge(), "/").await;
        let body = String::from_utf8_lossy(&answer.body);
        assert!(answer.status == status && body.contains(words), "{origin}: {body}");
    }
}

/// Greets whoever trusts it.
async fn answer(listener: TcpListener, acceptor: TlsAcceptor) {
    loop {
        let (stream, _) = listener.accept().await.unwrap();
        if let Ok(mut stream) = acceptor.accept(stream).await {
            let mut request = [0; 1024];
            assert!(stream.read(&mut request).await.unwrap() > 0);
            stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 2\r\n\r\nhi").await.unwrap();
            let _ = stream.shutdown().await;
        }
    }
}
