//! Frames as bytes, sent over a raw socket: what the protocol allows is answered, everything else ends
//! with the code of RFC 6455, section 7.4.1. The groups are those of the Autobahn suite.

use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;

use super::client::until_closed;
use super::fixture::Server;

/// A request for the echo.
pub const HEAD: &str = "GET /ws/echo HTTP/1.1\r\nHost: test\r\nUpgrade: websocket\r\n\
                    Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\
                    Sec-WebSocket-Version: 13\r\n\r\n";

/// A masked frame of a client's: the first byte as it is, any length.
pub fn frame(first: u8, payload: &[u8]) -> Vec<u8> {
    let mut frame = vec![first];
    match payload.len() {
        length @ 0..126 => frame.push(0x80 | length as u8),
        length @ 126..65_536 => {
            frame.push(0x80 | 126);
            frame.extend((length as u16).to_be_bytes());
        }
        length => {
            frame.push(0x80 | 127);
            frame.extend((length as u64).to_be_bytes());
        }
    }
    let mask = [0x37, 0xfa, 0x21, 0x3d];
    frame.extend(mask);
    frame.extend(payload.iter().zip(mask.iter().cycle()).map(|(byte, mask)| byte ^ mask));
    frame
}

/// A frame of the server's, without a mask.
fn answer(first: u8, payload: &[u8]) -> Vec<u8> {
    let mut answer = frame(first, payload);
    let end = answer.len() - payload.len();
    answer.truncate(end - 4);
    answer[1] &= 0x7f;
    answer.extend(payload);
    answer
}

/// Sends bytes behind the handshake and returns all that comes behind its answer.
async fn exchange(server: &Server, parts: &[Vec<u8>]) -> Vec<u8> {
    let mut stream = TcpStream::connect(server.address).await.unwrap();
    stream.write_all(HEAD.as_bytes()).await.unwrap();
    for part in parts {
        stream.write_all(part).await.unwrap();
        stream.flush().await.unwrap();
    }
    let mut all = until_closed(&mut stream).await.unwrap();
    let end = all.windows(4).position(|four| four == b"\r\n\r\n").expect("a head");
    all.split_off(end + 4)
}

/// The first byte of such a frame, which is whole.
pub const TEXT: u8 = 0x81;
/// The first byte of such a frame, which is whole.
pub const BINARY: u8 = 0x82;
const CLOSE: u8 = 0x88;
const PING: u8 = 0x89;
/// The first byte of such a frame, which is whole.
pub const PONG: u8 = 0x8a;

/// The characters at which a length of UTF-8 begins and ends, and those around the surrogates.
const EDGES: &str =
    "\0\u{7f}\u{80}\u{7ff}\u{800}\u{d7ff}\u{e000}\u{fffe}\u{ffff}\u{10000}\u{10ffff}";

fn bye() -> Vec<u8> {
    frame(CLOSE, &1000_u16.to_be_bytes())
}

#[tokio::test]
async fn what_the_protocol_allows_is_answered() {
    let server = Server::start().await;
    let goodbye = answer(CLOSE, &1000_u16.to_be_bytes());
    let long = vec![b'*'; 65_536];
    for length in [0, 1, 125, 126, 127, 128, 65_535, 65_536] {
        for (case, kind) in [("1.1 a text", TEXT), ("1.2 bytes", BINARY)] {
            let part = &long[..length];
            let found = exchange(&server, &[frame(kind, part), bye()]).await;
            let told = [answer(kind, part), goodbye.clone()].concat();
            assert!(found == told, "{case} of length {length}");
        }
    }
    for (case, sent, told) in [
        ("2 a ping", vec![frame(PING, b"here?")], vec![answer(PONG, b"here?")]),
        ("2 a ping of 125 bytes", vec![frame(PING, &[1; 125])], vec![answer(PONG, &[1; 125])]),
        ("2 ten pings", vec![frame(PING, b"p"); 10], vec![answer(PONG, b"p"); 10]),
        ("2 a pong that nobody asked for", vec![frame(PONG, b"here!")], vec![]),
        (
            "5 a text in parts, with a ping between them",
            vec![frame(0x01, "Hé".as_bytes()), frame(PING, b"p"), frame(0x80, b"llo")],
            vec![answer(PONG, b"p"), answer(TEXT, "Héllo".as_bytes())],
        ),
        (
            "5 parts of which some are empty",
            vec![frame(0x02, b""), frame(0x00, b"a"), frame(0x00, b""), frame(0x80, b"")],
            vec![answer(BINARY, b"a")],
        ),
        (
            "6 the first and the last character of each length",
            vec![frame(TEXT, EDGES.as_bytes())],
            vec![answer(TEXT, EDGES.as_bytes())],
        ),
        (
            "6 a character in two parts",
            vec![frame(0x01, &[0xc3]), frame(0x80, &[0xa9])],
            vec![answer(TEXT, "é".as_bytes())],
        ),
    ] {
        let found = exchange(&server, &[sent, vec![bye()]].concat()).await;
        assert_eq!(found, [told, vec![goodbye.clone()]].concat().concat(), "{case}");
    }
}

#[tokio::test]
async fn large_messages_come_back_whole_however_they_are_cut() {
    let server = Server::with_limits(&["--message-bytes-max", "4194304"]).await;
    let text = "Hällo 👋 ".repeat(350_000);
    let large = &text.as_bytes()[..4 << 20];
    // The first part says what it is, and the last that it is the last.
    let cut = |kind: u8, payload: &[u8], size: usize| {
        let mut parts: Vec<_> = payload.chunks(size).map(|part| frame(0x00, part)).collect();
        parts[0][0] = kind & 0x0f;
        parts.last_mut().unwrap()[0] |= 0x80;
        parts.concat()
    };
    let mega = &text.as_bytes()[..1 << 20];
    for (case, sent, told) in [
        ("9.1 a text of 1 MiB", frame(TEXT, mega), answer(TEXT, mega)),
        ("9.2 4 MiB", frame(BINARY, large), answer(BINARY, large)),
        ("9.3 a text in parts of 64 bytes", cut(TEXT, mega, 64), answer(TEXT, mega)),
        ("9.4 4 MiB in parts of 64 KiB", cut(BINARY, large, 1 << 16), answer(BINARY, large)),
        (
            "9.7 1,000 texts",
            frame(TEXT, &[b'*'; 64]).repeat(1_000),
            answer(TEXT, &[b'*'; 64]).repeat(1_000),
        ),
        (
            "10.1 a text that a client cuts by itself",
            cut(TEXT, &[b'*'; 65_536], 1_300),
            answer(TEXT, &[b'*'; 65_536]),
        ),
    ] {
        let found = exchange(&server, &[sent, bye()]).await;
        assert!(found == [told, answer(CLOSE, &1000_u16.to_be_bytes())].concat(), "{case}");
    }
}

#[tokio::test]
async fn farewells_are_answered_with_themselves_and_end_the_talk() {
    let server = Server::start().await;
    let code = |code: u16, reason: &[u8]| [&code.to_be_bytes()[..], reason].concat();
    let mut farewells = vec![vec![], code(1000, b"bye"), code(1000, &[b'*'; 123])];
    let given = (1000..=1003).chain(1007..=1011).chain([3000, 3999, 4000, 4999]);
    farewells.extend(given.map(|given| code(given, b"")));
    for farewell in farewells {
        // Whatever follows a farewell is not heard (case 7.1).
        let sent = [frame(CLOSE, &farewell), frame(TEXT, b"one more thing"), frame(PING, b"")];
        assert_eq!(exchange(&server, &sent).await, answer(CLOSE, &farewell), "7 {farewell:?}");
    }
}

#[tokio::test]
async fn bytes_may_come_one_by_one() {
    let server = Server::start().await;
    let bytes = [frame(TEXT, b"slow"), bye()].concat();
    let parts: Vec<_> = bytes.iter().map(|byte| vec![*byte]).collect();
    assert!(exchange(&server, &parts).await.starts_with(&answer(TEXT, b"slow")));
}

#[tokio::test]
async fn everything_else_ends_with_its_code() {
    let server = Server::start().await;
    let unmasked = answer(TEXT, b"bare");
    let cases = [
        ("2 a ping of 126 bytes", vec![frame(PING, &[0; 126])], 1002),
        ("3 a reserved bit", vec![frame(0xc1, b"x")], 1002),
        ("3 a reserved bit of a ping", vec![frame(0xa9, b"x")], 1002),
        ("3 the last reserved bit", vec![frame(0x91, b"x")], 1002),
        ("4 a reserved kind of data", vec![frame(0x83, b"")], 1002),
        ("4 a reserved kind of control", vec![frame(0x8b, b"")], 1002),
        ("5 a ping in parts", vec![frame(0x09, b"")], 1002),
        ("5 a pong in parts", vec![frame(0x0a, b"")], 1002),
        ("5 a part that continues nothing", vec![frame(0x80, b"x")], 1002),
        ("5 a text within another", vec![frame(0x01, b"a"), frame(TEXT, b"b")], 1002),
        ("6 bytes that are no UTF-8", vec![frame(TEXT, &[0xff])], 1007),
        ("6 half of a surrogate pair", vec![frame(TEXT, &[0xed, 0xa0, 0x80])], 1007),
        ("6 a character that is longer than it need be", vec![frame(TEXT, &[0xc0, 0xaf])], 1007),
        ("6 beyond the last character", vec![frame(TEXT, &[0xf4, 0x90, 0x80, 0x80])], 1007),
        ("6 half a character at the end", vec![frame(TEXT, &[0xce])], 1007),
        // The rest of the text need not come.
        ("6 no UTF-8 in the first part", vec![frame(0x01, &[0xff])], 1007),
        ("7 a farewell whose reason is no UTF-8", vec![frame(CLOSE, &[3, 232, 0xff])], 1007),
        ("7 a farewell of 126 bytes", vec![frame(CLOSE, &[3; 126])], 1002),
        ("7 a farewell with half a code", vec![frame(CLOSE, &[3])], 1002),
        ("9 more than is taken", vec![frame(BINARY, &[0; 65_537])], 1009),
        ("a frame without a mask", vec![unmasked], 1002),
        ("a length of 2^63", vec![vec![BINARY, 0xff, 0x80, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3, 4]], 1009),
    ];
    let codes = [0_u16, 999, 1004, 1005, 1006, 1016, 1100, 2000, 2999, 5000, u16::MAX];
    let codes =
        codes.map(|code| ("7 a code of nobody", vec![frame(CLOSE, &code.to_be_bytes())], 1002));
    for (case, sent, code) in cases.into_iter().chain(codes) {
        let found = exchange(&server, &sent).await;
        let [CLOSE, _, high, low, ..] = found[..] else { panic!("{case}: {found:?}") };
        assert_eq!(u16::from_be_bytes([high, low]), code, "{case}");
    }
}
