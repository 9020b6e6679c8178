//! Numbers, times, sizes, shares and settings, from the words of a file and back. An error is a sentence for the user.

use crate::mistake::{choose, quoted};
use crate::schema::{POLICIES, REPLICATIONS, Setting, Share, Unit};
use kernel::{Span, decimal};

/// The units of time, each with the power of ten and the factor that make microseconds of it.
const TIME_UNITS: [(&[&str], i32, u64); 5] = [
    (&["us", "µs", "μs"], 0, 1),
    (&["ms"], 3, 1),
    (&["s", "sec", "second", "seconds"], 6, 1),
    (&["min", "minute", "minutes"], 6, 60),
    (&["h", "hour", "hours"], 6, 3_600),
];

/// The prefixes of sizes, in lower case.
const PREFIXES: [(&str, u64); 9] = [
    ("", 1),
    ("k", 1_000),
    ("m", 1_000_000),
    ("g", 1_000_000_000),
    ("t", 1_000_000_000_000),
    ("ki", 1 << 10),
    ("mi", 1 << 20),
    ("gi", 1 << 30),
    ("ti", 1 << 40),
];

/// A number such as `1_000`, `.5` or `1e3`, times ten to the power of `places`, and whether no digit was rounded off.
/// What 64 bits cannot hold is the greatest number that they can.
fn scaled(text: &str, places: i32) -> Option<(u64, bool)> {
    let text = text.trim().trim_start_matches('+').replace('_', "");
    let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((&text, "0"));
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let digits = [whole, fraction].concat();
    if digits.is_empty() || !digits.bytes().all(|digit| digit.is_ascii_digit()) {
        return None;
    }
    let point = whole.len() as i32 + i32::from(exponent.parse::<i8>().ok()?) + places;
    let digit = |at: i32| {
        let byte = usize::try_from(at).ok().and_then(|at| digits.as_bytes().get(at));
        byte.map_or(0, |byte| u64::from(byte - b'0'))
    };
    let number = (0..point).fold(0_u64, |sum, at| sum.saturating_mul(10).saturating_add(digit(at)));
    let is_exact = (point..digits.len() as i32).all(|at| digit(at) == 0);
    Some((number.saturating_add(u64::from(digit(point) >= 5)), is_exact))
}

/// A whole number. One that is too great for 32 bits is the greatest that fits, and so past each limit.
pub fn read_count(text: &str) -> Result<u32, String> {
    match scaled(text, 0) {
        Some((count, true)) => Ok(u32::try_from(count).unwrap_or(u32::MAX)),
        _ => Err(format!("{} must be a whole number from 0 up, such as 1000.", quoted(text))),
    }
}

/// A number with a fraction, to nine places.
pub fn read_number(text: &str) -> Result<f64, String> {
    match scaled(text, 9) {
        Some((billionths, _)) => Ok(billionths as f64 / 1e9),
        None => Err(format!("{} must be a number from 0 up, such as 1000 or 0.5.", quoted(text))),
    }
}

fn time_unit(word: &str) -> Option<(i32, u64)> {
    let word = word.to_ascii_lowercase();
    let unit = TIME_UNITS.iter().find(|(names, ..)| names.contains(&word.as_str()));
    unit.map(|(_, places, factor)| (*places, *factor))
}

pub(super) fn is_time_unit(word: &str) -> bool {
    time_unit(word).is_some()
}

/// A time such as `250us`, `100 ms` or `0.5s`. Only 0 needs no unit.
pub fn read_time(text: &str) -> Result<Span, String> {
    let number = text.trim().trim_end_matches(char::is_alphabetic);
    let unit = &text.trim()[number.len()..];
    let micros = match time_unit(unit) {
        Some((places, factor)) => scaled(number, places).map(|(it, _)| it.saturating_mul(factor)),
        None => (scaled(text, 0) == Some((0, true))).then_some(0),
    };
    let wrong = || format!("{} must be a time with its unit: us, ms, s or min.", quoted(text));
    micros.map(Span::micros).ok_or_else(wrong)
}

/// The bytes of a number with a prefix and a unit. `units` has the ends that are allowed, each with its bits.
fn bytes(text: &str, units: &[(&str, u64)]) -> Option<u64> {
    let text = text.trim().to_ascii_lowercase();
    let (rest, bits) =
        units.iter().find_map(|(end, bits)| Some((text.strip_suffix(end)?, *bits)))?;
    let number = rest.trim_end_matches(char::is_alphabetic);
    let (_, factor) = PREFIXES.iter().find(|(prefix, _)| *prefix == &rest[number.len()..])?;
    let thousandths = u128::from(scaled(number, 3)?.0) * u128::from(factor * bits);
    Some(u64::try_from(thousandths / 8_000).unwrap_or(u64::MAX))
}

/// A size such as `100MB` or `1.5 GiB`. Only 0 needs no unit.
pub fn read_size(text: &str) -> Result<u64, String> {
    let wrong = || format!("{} must be a size with its unit: B, kB, MB or GB.", quoted(text));
    bytes(text, &[("b", 8)]).or((text.trim() == "0").then_some(0)).ok_or_else(wrong)
}

/// The bytes a second of a bandwidth such as `125MB/s`, `1 Gbit/s` or `100Mbps`.
pub fn read_bandwidth(text: &str) -> Result<u64, String> {
    // Writers mean bits or bytes by “Mb/s” and “MBps”, so these are refused.
    let is_unclear = ["b/s", "Bps"].iter().any(|end| text.trim().ends_with(end));
    let wrong =
        || format!("{} must be a bandwidth, such as \"125MB/s\" or \"1Gbit/s\".", quoted(text));
    bytes(text, &[("bit/s", 1), ("bps", 1), ("b/s", 8)]).filter(|_| !is_unclear).ok_or_else(wrong)
}

/// A share such as `99.9%`. Only 0 needs no percent sign.
pub fn read_share(text: &str) -> Result<Share, String> {
    let percent = text.trim().strip_suffix('%');
    match scaled(percent.unwrap_or(text), 4) {
        Some((0, true)) => Ok(Share(0)),
        Some((share @ ..=1_000_000, true)) if percent.is_some() => Ok(Share(share as u32)),
        _ => Err(format!("{} must be a share up to 100%, such as \"99.9%\".", quoted(text))),
    }
}

/// The number of a rate, without its unit.
pub(super) fn per_second(text: &str) -> Result<&str, String> {
    let number = text.trim_end_matches("/s");
    match number.contains('/') {
        true => Err(format!("{} must be a rate per second, such as 500/s.", quoted(text))),
        false => Ok(number),
    }
}

pub(super) fn read_switch(text: &str) -> Result<bool, String> {
    choose("value", text, &["false", "true"]).map(|at| at == 1)
}

/// The value of a setting, in its unit and within its range.
pub fn read_setting(setting: Setting, text: &str) -> Result<u64, String> {
    let value = match setting.range().0 {
        Unit::Count if setting == Setting::Limit => read_count(per_second(text)?)?.into(),
        Unit::Count => read_count(text)?.into(),
        Unit::Micros => read_time(text)?.as_micros(),
        Unit::Millionths => read_share(text)?.0.into(),
        Unit::BytesASecond => read_bandwidth(text)?,
        Unit::Switch => read_switch(text)?.into(),
        Unit::Replication => choose("value", text, &REPLICATIONS)? as u64,
        Unit::Policy => choose("policy", text, &POLICIES.map(|it| it.name()))? as u64,
    };
    check_setting(setting, value).map(|()| value)
}

pub(super) fn check_setting(setting: Setting, value: u64) -> Result<(), String> {
    let (_, least, most) = setting.range();
    if (least..=most).contains(&value) {
        return Ok(());
    }
    let [least, most] = [least, most].map(|bound| setting_text(setting, bound));
    Err(format!("“{}” must be from {least} to {most}.", setting.name()))
}

/// A whole number, with `_` between its thousands from 10_000 on.
pub fn count_text(count: u64) -> String {
    let digits = count.to_string();
    let mut text = String::new();
    for (at, digit) in digits.char_indices() {
        if digits.len() > 4 && at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push('_');
        }
        text.push(digit);
    }
    text
}

/// A time in the greatest of `us`, `ms` and `s` of which it has at least one.
pub fn time_text(time: Span) -> String {
    let (one, unit) = match time.as_micros() {
        1..1_000 => (1.0, "us"),
        1_000..1_000_000 => (1e3, "ms"),
        _ => (1e6, "s"),
    };
    decimal::plain(time.as_micros() as f64 / one) + unit
}

/// A size in the greatest unit that gives it exactly, with up to three places.
pub fn size_text(bytes: u64) -> String {
    let units = [(1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "kB")];
    let fits = |(one, _): &(u64, &str)| bytes >= *one && bytes.is_multiple_of(one / 1_000);
    let (one, unit) = units.into_iter().find(fits).unwrap_or((1, "B"));
    decimal::plain(bytes as f64 / one as f64) + unit
}

pub fn share_text(share: Share) -> String {
    decimal::plain(f64::from(share.0) / 1e4) + "%"
}

/// The value of a setting as [`read_setting`] takes it, without quotes.
pub fn setting_text(setting: Setting, value: u64) -> String {
    match setting.range().0 {
        Unit::Count => count_text(value),
        Unit::Micros => time_text(Span::micros(value)),
        Unit::Millionths => share_text(Share(value as u32)),
        Unit::BytesASecond => size_text(value) + "/s",
        Unit::Switch => (value != 0).to_string(),
        Unit::Replication => REPLICATIONS[value as usize % REPLICATIONS.len()].to_owned(),
        Unit::Policy => POLICIES[value as usize % POLICIES.len()].name().to_owned(),
    }
}
