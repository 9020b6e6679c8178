//! Contents that say what they are of, and whose every byte is digested: what a cache mixes up, cuts or
//! joins is found out by whoever gets it.

use sha2::{Digest, Sha256};

/// Digits of a digest.
const DIGITS: usize = 64;

/// Contents of something, of this size or of the least that hold it.
pub fn sealed(of: &str, size: usize) -> Vec<u8> {
    let mut contents = format!("{of}\n").into_bytes();
    let line = digest(of.as_bytes()) + "\n";
    let filling = size.saturating_sub(contents.len() + DIGITS);
    contents.extend_from_slice(&line.repeat(filling.div_ceil(line.len())).as_bytes()[..filling]);
    contents.extend(digest(&contents).bytes());
    contents
}

/// What contents are of.
///
/// # Errors
///
/// When they are not, byte for byte, what was sealed.
pub fn opened(contents: &[u8]) -> Result<String, String> {
    let shown = || String::from_utf8_lossy(&contents[..contents.len().min(200)]).into_owned();
    let at = contents.len().checked_sub(DIGITS).ok_or_else(|| format!("too short: {}", shown()))?;
    let (contents, seal) = contents.split_at(at);
    if digest(contents).as_bytes() != seal {
        return Err(format!("not what was sealed: {}", shown()));
    }
    let end = contents.iter().position(|byte| *byte == b'\n').ok_or_else(shown)?;
    Ok(String::from_utf8_lossy(&contents[..end]).into_owned())
}

fn digest(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}
