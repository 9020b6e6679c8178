//! Sizes on the command line.

/// A number of objects or of bytes, and whether it has the unit that makes it bytes.
pub fn parse(text: &str) -> Result<(u64, bool), &'static str> {
    let end = text.find(|character: char| !character.is_ascii_digit()).unwrap_or(text.len());
    let factor = match text[end..].trim().to_ascii_lowercase().as_str() {
        "" => None,
        "b" => Some(1),
        "kb" => Some(1_000),
        "mb" => Some(1_000_000),
        "gb" => Some(1_000_000_000),
        "tb" => Some(1_000_000_000_000),
        "kib" => Some(1 << 10),
        "mib" => Some(1 << 20),
        "gib" => Some(1 << 30),
        "tib" => Some(1 << 40),
        _ => return Err("give a number of objects, or of bytes as in 64MiB or 2GB"),
    };
    let number = text[..end].parse::<u64>().ok().filter(|&number| number > 0);
    let size = number.and_then(|number| number.checked_mul(factor.unwrap_or(1)));
    Ok((size.ok_or("a size is a whole number from 1 to 2^64")?, factor.is_some()))
}
