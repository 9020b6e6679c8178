//! The text of a field: numbers with their units, such as `12k`, `1.2 TB`, `40 Mbps` or `10M / 86400`.

use super::notation::{self, DIVIDED_BY, Reader, TIMES};
use crate::problem::SECONDS_A_DAY;
use kernel::decimal::{plain, thousands};
use number_words::{amount, bytes, large};

/// The most characters of a text.
pub const LETTERS_MAX: usize = 60;
const VALUE_MAX: f64 = 1e21;

/// Each factor with its spellings.
const MAGNITUDES: [(f64, &str); 5] = [
    (1e3, "k thousand"),
    (1e6, "m mm mn mil mio million millions"),
    (1e9, "b bn g billion billions"),
    (1e12, "t trillion"),
    (1e15, "p"),
];
/// The prefixes of bytes and bits, each a thousand times the one before.
const PREFIXES: [&str; 7] = ["", "k kilo", "m mega", "g giga", "t tera", "p peta", "e exa"];
/// The seconds of each period, with its spellings.
const PERIODS: [(f64, &str); 7] = [
    (1.0, "s sec second"),
    (60.0, "min minute"),
    (3_600.0, "h hr hour"),
    (SECONDS_A_DAY, "d day daily"),
    (7.0 * SECONDS_A_DAY, "week"),
    (30.0 * SECONDS_A_DAY, "month"),
    (365.0 * SECONDS_A_DAY, "y yr year"),
];
/// Words before a number that do not change it.
const HEDGES: [&str; 9] = ["~", "≈", "=", "+", "about", "around", "approx.", "ca.", "roughly"];
/// Words after a number that only repeat the label of its field.
const NOUNS: &str = "a an per each at the peak user users active dau read reads write writes request requests req \
                     reqs r queries calls ops record records times x ×";

/// What a field takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    Count,
    /// Requests a day.
    Daily,
    /// Requests a second.
    Rate,
    /// Bytes.
    Size,
    /// Bytes a second.
    Bandwidth,
}

fn is_among(word: &str, spellings: &str) -> bool {
    spellings.split(' ').any(|spelling| spelling.eq_ignore_ascii_case(word))
}

fn look_up(table: &[(f64, &str)], word: &str) -> Option<f64> {
    table.iter().find(|(_, spellings)| is_among(word, spellings)).map(|(value, _)| *value)
}

/// Takes the next word, if it has a meaning.
fn take_word(reader: &mut Reader<'_>, meaning: impl Fn(&str) -> Option<f64>) -> Option<f64> {
    let text = reader.rest.trim_start();
    let rest = text.trim_start_matches(char::is_alphabetic);
    meaning(&text[..text.len() - rest.len()]).inspect(|_| reader.rest = rest)
}

impl Quantity {
    /// What would be right, as a sentence.
    pub fn advice(self) -> &'static str {
        match self {
            Quantity::Count => "Write a number, such as 1,000 or 250M.",
            Quantity::Daily => "Write a number, such as 0.1 or 3 a week.",
            Quantity::Rate => "Write a number, such as 70k or 5M * 3 / 86400.",
            Quantity::Size => "Write a size, such as 300 kB or 75 GB.",
            Quantity::Bandwidth => "Write bytes or bits, such as 50 MB/s or 400 Mbps.",
        }
    }

    /// The value that a text means, or the message for the field.
    pub fn read(self, text: &str) -> Result<f64, String> {
        let (text, advice) = (text.trim(), self.advice());
        if text.is_empty() {
            return Err(format!("The field is empty. {advice}"));
        }
        if text.chars().nth(LETTERS_MAX).is_some() {
            return Err(format!("The text has more than {LETTERS_MAX} characters. {advice}"));
        }
        let bare =
            HEDGES.iter().find_map(|hedge| text.strip_prefix(hedge)).unwrap_or(text).trim_start();
        if bare.starts_with(['-', '−']) {
            return Err("The value cannot be negative.".to_owned());
        }
        if !notation::begins(bare) {
            return Err(format!("“{text}” does not begin with a number. {advice}"));
        }
        let mut reader = Reader { doubtful: None, rest: bare };
        let value = self.product(&mut reader)? * self.period_factor(reader.rest)?;
        if value <= VALUE_MAX { Ok(value) } else { Err(format!("“{text}” is too large.")) }
    }

    /// Takes numbers that are multiplied or divided. One of them may have a unit of size.
    fn product(self, reader: &mut Reader<'_>) -> Result<f64, String> {
        let (mut value, mut unit, mut divides) = (1.0, None, false);
        loop {
            let number = reader.power()?;
            let magnitude = take_word(reader, |word| {
                look_up(&MAGNITUDES, word).filter(|_| self.bytes_of(word).is_none())
            });
            let size = take_word(reader, |word| self.bytes_of(word));
            if let Some(digits) =
                reader.doubtful.take().filter(|_| magnitude.or(size).unwrap_or(1.0) == 1.0)
            {
                return Err(notation::ambiguous(digits));
            }
            if unit.and(size).is_some() {
                return Err("Only one number can be a size. Write a billion as “bn”.".to_owned());
            }
            let factor = number * magnitude.unwrap_or(1.0);
            (value, unit) = (if divides { value / factor } else { value * factor }, unit.or(size));
            divides = reader.take_operator(DIVIDED_BY);
            if !divides && !reader.take_operator(TIMES) {
                return Ok(value * unit.unwrap_or(1.0));
            }
        }
    }

    /// The bytes of a unit. In a bandwidth, `Mb` and `mbps` are bits. `MB`, `mb` and `MBps` are bytes.
    fn bytes_of(self, word: &str) -> Option<f64> {
        let endings: &[&str] = match self {
            Quantity::Size => &["bytes", "byte", "b"],
            Quantity::Bandwidth => &["bytes", "byte", "b", "bits", "bit", "bps"],
            _ => &[],
        };
        let small = word.to_ascii_lowercase();
        let (prefix, ending) =
            endings.iter().find_map(|ending| Some((small.strip_suffix(ending)?, *ending)))?;
        let (prefix, base) =
            prefix.strip_suffix('i').map_or((prefix, 1_000f64), |prefix| (prefix, 1_024.0));
        let power = PREFIXES.iter().position(|spellings| is_among(prefix, spellings))?;
        let is_bits = match ending {
            "b" => self == Quantity::Bandwidth && word.ends_with('b') && word != small,
            "bps" => !word.ends_with("Bps"),
            _ => ending.starts_with("bit"),
        };
        Some(base.powi(power as i32) / if is_bits { 8.0 } else { 1.0 })
    }

    /// The factor for the words after a number. They may name another period, as in `3 a week`.
    fn period_factor(self, words: &str) -> Result<f64, String> {
        let own = match self {
            Quantity::Daily => Some(SECONDS_A_DAY),
            Quantity::Rate | Quantity::Bandwidth => Some(1.0),
            Quantity::Count | Quantity::Size => None,
        };
        let is_label = |word: &str| {
            word.is_empty()
                || is_among(word, NOUNS)
                || (self == Quantity::Rate && is_among(word, "qps rps tps"))
        };
        let mut others = words
            .split(|sign: char| sign == '/' || sign.is_whitespace())
            .filter(|word| !is_label(word));
        let Some(word) = others.next() else { return Ok(1.0) };
        match (own, look_up(&PERIODS, word), others.next()) {
            (Some(own), Some(period), None) => Ok(own / period),
            _ => Err(format!("“{}” is not a unit of this field. {}", words.trim(), self.advice())),
        }
    }

    /// A value with its unit, and as many digits as an estimate needs.
    pub fn write(self, value: f64) -> String {
        match self {
            Quantity::Count | Quantity::Daily if value >= 1e6 => large(value),
            Quantity::Count | Quantity::Daily if value >= 0.1 => {
                thousands(&plain((value * 100.0).round() / 100.0))
            }
            Quantity::Count | Quantity::Daily => amount(value),
            Quantity::Rate => (if value < 1e6 { amount(value) } else { large(value) }) + " req/s",
            Quantity::Size => bytes(value),
            Quantity::Bandwidth => bytes(value) + "/s",
        }
    }

    /// The same, and a bandwidth also in bits.
    pub fn write_in_full(self, value: f64) -> String {
        if self != Quantity::Bandwidth {
            return self.write(value);
        }
        let bits = bytes(value * 8.0).replace("byte", "bit").replace('B', "bit");
        format!("{} ({bits}/s)", self.write(value))
    }
}

#[cfg(test)]
mod tests {
    use super::Quantity::{self, Bandwidth, Count, Daily, Rate, Size};

    const ALL: [Quantity; 5] = [Count, Daily, Rate, Size, Bandwidth];

    #[test]
    fn numbers_are_read_as_people_write_them() {
        for (quantity, texts, value) in [
            (
                Count,
                "1e6|1E+06|1.000e6|10^6|10**6|10⁶|1 x 10^6|0.1×10⁷|1000 * 1000|1.000.000|10,00,000",
                1e6,
            ),
            (
                Count,
                "1_000_000|1'000'000|1\u{2009}000\u{202f}000|~1M|about 1 mil|1M DAU|1e3k|.001bn| 1 MILLION ",
                1e6,
            ),
            (Count, "2.5|2,5|5/2|2.5x|½ * 5", 2.5),
            (
                Daily,
                "0.1|.1|0,1|1/10|1 in 10|1e-1|10^-1|0.1 per day|0.1 writes/user/day|3 a month",
                0.1,
            ),
            (Daily, "2/hour|2 reads per hour", 48.0),
            (
                Rate,
                "20k|~2e4 qps|20,000 req/s|20K RPS|1.2M a minute|1728M/86400|2B / 100k|1bn x 2 / 1e5",
                2e4,
            ),
            (
                Size,
                "1,2 TB|1.2tb|1.200 TB|1,200 Gb|1.2T|1.2 trillion bytes|2.4bn * 500 B|500B x 2400M|6/5 TB",
                1.2e12,
            ),
            (Size, "2^10|1 KiB|2¹⁰ bytes|1\u{a0}KiB per record", 1_024.0),
            (Bandwidth, "40 Mbps|40mbps|40 Mb/s|40 Mbit/s|40 megabits per second", 5e6),
            (Bandwidth, "5 MB/s|5 MBps|5 mb/s|5 MB|10k * 500 B|432 GB a day|432 GB / 86400", 5e6),
        ] {
            for text in texts.split('|') {
                let read = quantity.read(text);
                assert!(
                    read.as_ref().is_ok_and(|read| (read / value - 1.0).abs() < 1e-12),
                    "{text}: {read:?}"
                );
            }
        }
    }

    #[test]
    fn a_message_names_the_cause_and_what_would_be_right() {
        for (quantity, text, message) in [
            (Count, " ", "The field is empty. Write a number, such as 1,000 or 250M."),
            (Count, "many", "“many” does not begin with a number. Write a number"),
            (Count, "1.00.0", "“1.00.0” is ambiguous. Write thousands as in 1,500"),
            (Count, "0,500M", "“0,500” is ambiguous."),
            (Count, "1000,000", "“1000,000” is ambiguous."),
            (Rate, "1.000", "“1.000” is ambiguous."),
            (Rate, "300 KB", "“KB” is not a unit of this field. Write a number"),
            (Rate, "1e999", "“1e999” is too large."),
            (Rate, "0/0", "“0/0” is too large."),
            (Rate, "-5", "The value cannot be negative."),
            (Size, "5 ms", "“ms” is not a unit of this field. Write a size"),
            (Size, "5 TB a year", "“a year” is not a unit"),
            (Size, "2B * 500 B", "Only one number can be a size."),
            (Size, &"9".repeat(100_000), "The text has more than 60 characters."),
        ] {
            let said = quantity.read(text).unwrap_err();
            assert!(said.starts_with(message), "{said}");
        }
    }

    #[test]
    fn every_value_is_read_as_it_is_written() {
        for (quantity, power) in
            ALL.into_iter().flat_map(|quantity| (5..40).map(move |power| (quantity, power)))
        {
            let value = 3f64.powi(power);
            let text = quantity.write(value);
            assert!((quantity.read(&text).unwrap() / value - 1.0).abs() < 0.01, "{text}");
        }
        assert_eq!(Bandwidth.write_in_full(5e6), "5 MB/s (40 Mbit/s)");
    }

    #[test]
    fn any_text_gives_a_message_or_a_value_with_its_digits() {
        const PIECES: [&str; 12] =
            ["", "1", "5", "000", ",", ".", "\u{2009}", "-", "k", "M", "B", "µs"];
        let digits = |text: &str| {
            text.replace(|sign: char| !sign.is_ascii_digit(), "").trim_matches('0').to_owned()
        };
        for pick in 0..12usize.pow(4) {
            let text: String = (0..4).map(|place| PIECES[pick / 12usize.pow(place) % 12]).collect();
            for quantity in ALL {
                match quantity.read(&text) {
                    Ok(value) => {
                        assert_eq!(digits(&format!("{value:.8}")), digits(&text), "{text}")
                    }
                    Err(message) => assert!(message.len() < 150, "{message}"),
                }
            }
        }
    }
}
