//! Refusals of an option's value that show the right form, in the place of a parser's own words.

use std::error::Error;
use std::net::AddrParseError;
use std::num::{IntErrorKind, ParseFloatError, ParseIntError, TryFromIntError};

use clap::error::{ContextKind, ErrorKind};

/// The same refusal, with the right form where its parser shows none.
pub fn with_form(error: clap::Error) -> clap::Error {
    let reworded = || {
        let [option, value] = [ContextKind::InvalidArg, ContextKind::InvalidValue]
            .map(|kind| error.get(kind).map(ToString::to_string));
        let option = option?;
        let text = if error.kind() == ErrorKind::UnknownArgument && is_negative(&option) {
            "a number with a minus sign is read as an option: write 0 or more".to_owned()
        } else {
            let value = value?;
            format!(
                "invalid value '{value}' for '{option}': {}",
                form(&option, &value, error.source()?)?
            )
        };
        Some(clap::Error::raw(
            error.kind(),
            format!("{text}\n\nFor more information, try '--help'.\n"),
        ))
    };
    reworded().unwrap_or(error)
}

fn is_negative(word: &str) -> bool {
    word.strip_prefix('-').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// What to write for an option such as `--tick <MS>`.
fn form(option: &str, value: &str, cause: &(dyn Error + 'static)) -> Option<String> {
    if value.starts_with(' ') && (option.contains(',') || cause.is::<ParseIntError>()) {
        return Some("write it without spaces".to_owned());
    }
    if cause.is::<AddrParseError>() {
        let port = value.rsplit(':').next().and_then(|it| it.trim_matches('/').parse::<u16>().ok());
        let port = port.unwrap_or(3000);
        return Some(format!(
            "write an IP address and a port, such as 127.0.0.1:{port} or [::1]:{port}"
        ));
    }
    let form = match cause.downcast_ref::<ParseIntError>().map(ParseIntError::kind) {
        Some(IntErrorKind::PosOverflow) => "this number is too large",
        Some(IntErrorKind::Zero) => "write a whole number of at least 1",
        Some(_) if option.contains("<BYTES>") => {
            "write a number of bytes in digits alone, such as 1048576 for 1 MiB"
        }
        Some(_) if option.contains("<MS>") => {
            "write a number of milliseconds in digits alone, such as 1000 for 1 s"
        }
        Some(_) => "write a whole number in digits alone, without a sign, separators or a unit",
        None if cause.is::<TryFromIntError>() => "this number is out of range",
        None if cause.is::<ParseFloatError>() => "write a number such as 2 or 0.5, without a unit",
        None => return range(&cause.to_string()),
    };
    Some(form.to_owned())
}

/// The words for clap's “0 is not in 1..=9”. It writes an open end as the largest number of the type.
fn range(cause: &str) -> Option<String> {
    let (least, end) = cause.split_once(" is not in ")?.1.split_once("..")?;
    let is_open = |most: &u64| [u32::MAX.into(), i64::MAX.unsigned_abs(), u64::MAX].contains(most);
    let most = match end.strip_prefix('=') {
        Some(most) => most.parse().ok(),
        None => end.parse().ok().filter(|end| !is_open(end)).map(|end: u64| end.saturating_sub(1)),
    };
    let is_too_large =
        |most: &u64| cause.split(' ').next().and_then(|it| it.parse().ok()) > Some(*most);
    Some(match most.filter(|most| !is_open(most) || is_too_large(most)) {
        Some(most) => format!("write a whole number from {least} to {most}"),
        None => format!("write a whole number of at least {least}"),
    })
}
