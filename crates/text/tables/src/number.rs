//! Numbers as people and spreadsheets write them: `3`, `3.0`, `1,5`, `1,200`, `1 200`, `1.2E+03`.

use super::Separator;

/// One, in the unit of [`millionths`].
pub const ONE: u128 = 1_000_000;

/// A number of digits alone.
pub fn digits(text: &[u8]) -> Option<u64> {
    text.first()?;
    text.iter().try_fold(0_u64, |number, digit| {
        let digit = digit.checked_sub(b'0').filter(|&digit| digit < 10)?;
        number.checked_mul(10)?.checked_add(u64::from(digit))
    })
}

/// A whole number in any spelling.
pub fn whole(text: &[u8], separator: Separator) -> Option<u64> {
    digits(text).or_else(|| {
        let number = millionths(str::from_utf8(text).ok()?, separator)?;
        u64::try_from(number / ONE).ok().filter(|_| number % ONE == 0)
    })
}

/// A number that is not negative, in millionths.
///
/// `1.200` has two meanings, and the file's separator decides: spreadsheets write semicolons where
/// the comma is the decimal mark.
pub fn millionths(text: &str, separator: Separator) -> Option<u128> {
    let (number, exponent) = decimal(text, separator == Separator::Semicolon)?;
    let (number, shift) = (u128::from(digits(number.as_bytes())?), 6 + exponent);
    let power = 10_u128.checked_pow(shift.unsigned_abs())?;
    if shift < 0 { Some((number + power / 2) / power) } else { number.checked_mul(power) }
}

/// One text for all spellings of a number. No digit is rounded away, so long ids stay different.
/// `has_decimal_comma` decides between the two meanings of `1.200`.
///
/// ```
/// use tables::number::canonical;
///
/// assert_eq!(canonical("-1,200.0", false), canonical("-1,2E3", true));
/// assert_eq!(canonical("10.0.0.1", false), None);
/// ```
pub fn canonical(text: &str, has_decimal_comma: bool) -> Option<String> {
    let (sign, text) = text.trim().strip_prefix(['-', '−']).map_or(("", text), |rest| ("-", rest));
    let (number, exponent) = decimal(text, has_decimal_comma)?;
    let zeros = number.len() - number.trim_end_matches('0').len();
    Some(match number.trim_matches('0') {
        "" => "0".to_owned(),
        number => format!("{sign}{number}e{}", exponent + zeros as i32),
    })
}

/// The digits of a number that is not negative, and the power of ten that multiplies them.
fn decimal(text: &str, has_decimal_comma: bool) -> Option<(String, i32)> {
    let text = text.trim().trim_start_matches('+');
    let (text, exponent) = match text.split_once(['e', 'E']) {
        Some((text, exponent)) => (text, exponent.parse::<i16>().ok()?),
        None => (text, 0),
    };
    let marks = if has_decimal_comma { [',', '.'] } else { ['.', ','] };
    marks.into_iter().find_map(|mark| {
        let (whole, fraction) = text.split_once(mark).unwrap_or((text, ""));
        let groups: Vec<_> =
            whole.split([',', '.', ' ', '\'', '’', '\u{a0}', '\u{202f}']).collect();
        let is_grouped = (1..=3).contains(&groups[0].len())
            && exponent == 0
            && !whole.starts_with('0')
            && groups[1..].iter().all(|group| group.len() == 3);
        let number = groups.concat() + fraction;
        let is_number = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
        (is_number && (groups.len() == 1 || is_grouped))
            .then(|| (number, i32::from(exponent) - fraction.len() as i32))
    })
}
