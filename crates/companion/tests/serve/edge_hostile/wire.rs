//! Messages of HTTP/1.1 as they cross the wire, read strictly: what one server takes in another way than
//! the next is how requests and answers are smuggled.

use std::io;

use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, BufReader};

/// A request or an answer.
#[derive(Clone, Debug, Default)]
pub struct Message {
    /// Its first line.
    pub start: String,
    /// Its header fields, with names in small letters, in their order.
    pub fields: Vec<(String, String)>,
    /// What came of its body.
    pub body: Vec<u8>,
    /// Whether the body came to its end.
    pub is_whole: bool,
    /// The latest `Authorization` of a request's connection, from this request or an earlier one.
    pub login: Option<String>,
}

impl Message {
    /// The first value of a field.
    pub fn field(&self, name: &str) -> Option<&str> {
        self.fields.iter().find(|(found, _)| found == name).map(|(_, value)| value.as_str())
    }

    /// How many lines a field has.
    pub fn count(&self, name: &str) -> usize {
        self.fields.iter().filter(|(found, _)| found == name).count()
    }

    /// The words of the first line.
    pub fn word(&self, index: usize) -> &str {
        self.start.split(' ').nth(index).unwrap_or_default()
    }

    /// The status of an answer.
    pub fn status(&self) -> u16 {
        self.word(1).parse().unwrap_or_default()
    }
}

/// Reads the next message; none where the other side has closed before it. A body that ends with the
/// connection is whole only where `ends_by_close`, which holds of answers.
///
/// # Errors
///
/// When the connection fails, or what comes is no message by the letter of RFC 9112.
pub async fn read<S: AsyncRead + Unpin>(
    stream: &mut BufReader<S>,
    has_body: bool,
    ends_by_close: bool,
) -> io::Result<Option<Message>> {
    let Some(start) = line(stream).await? else { return Ok(None) };
    let mut message = Message { start, ..Message::default() };
    loop {
        let line = line(stream).await?.ok_or_else(|| wrong("the head has no end"))?;
        if line.is_empty() {
            break;
        }
        let (name, value) = line.split_once(':').ok_or_else(|| wrong("a field has no colon"))?;
        if name.is_empty() || !name.bytes().all(|byte| byte.is_ascii_graphic()) {
            return Err(wrong("a field's name has a space"));
        }
        message.fields.push((name.to_ascii_lowercase(), value.trim().to_owned()));
    }
    let is_interim = message.word(1).starts_with('1');
    if has_body && !is_interim {
        body(stream, &mut message, ends_by_close).await?;
    } else {
        message.is_whole = true;
    }
    Ok(Some(message))
}

async fn body<S: AsyncRead + Unpin>(
    stream: &mut BufReader<S>,
    message: &mut Message,
    ends_by_close: bool,
) -> io::Result<()> {
    let lengths = message.count("content-length");
    match (message.field("transfer-encoding"), lengths) {
        (Some("chunked"), 0) => message.is_whole = chunks(stream, &mut message.body).await?,
        (None, 1) => {
            let length = message.field("content-length").unwrap_or_default().parse();
            let length: u64 = length.map_err(|_| wrong("a length is no number"))?;
            let read = stream.take(length).read_to_end(&mut message.body).await;
            message.is_whole = read.is_ok_and(|read| read as u64 == length);
        }
        (None, 0) if ends_by_close => {
            message.is_whole = stream.read_to_end(&mut message.body).await.is_ok();
        }
        (None, 0) => message.is_whole = true,
        _ => return Err(wrong("a body has two lengths")),
    }
    Ok(())
}

async fn chunks<S: AsyncRead + Unpin>(
    stream: &mut BufReader<S>,
    body: &mut Vec<u8>,
) -> io::Result<bool> {
    loop {
        let Ok(Some(size)) = line(stream).await else { return Ok(false) };
        let size = u64::from_str_radix(&size, 16).map_err(|_| wrong("a chunk has no size"))?;
        let read = (&mut *stream).take(size).read_to_end(body).await;
        if !read.is_ok_and(|read| read as u64 == size) {
            return Ok(false);
        }
        match line(stream).await {
            Ok(Some(line)) if line.is_empty() && size == 0 => return Ok(true),
            Ok(Some(line)) if line.is_empty() => {}
            Ok(Some(_)) => return Err(wrong("a chunk is longer than it says")),
            _ => return Ok(false),
        }
    }
}

/// A line without its end; none at the end of the stream.
async fn line<S: AsyncRead + Unpin>(stream: &mut BufReader<S>) -> io::Result<Option<String>> {
    let mut bytes = Vec::new();
    stream.read_until(b'\n', &mut bytes).await?;
    if bytes.is_empty() {
        return Ok(None);
    }
    let line = bytes.strip_suffix(b"\r\n").ok_or_else(|| wrong("a line ends without CR LF"))?;
    if line.iter().any(|byte| matches!(byte, b'\r' | b'\0')) {
        return Err(wrong("a line holds what ends one elsewhere"));
    }
    Ok(Some(String::from_utf8_lossy(line).into_owned()))
}

fn wrong(what: &'static str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, what)
}
