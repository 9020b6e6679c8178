//! From values to pixels, with round ticks in units that a person reads.

use super::Drawing;
use kernel::decimal::{plain, thousands};
use lab_kit::measure::numbers::{duration, large};
use lab_kit::question::Quantity;
use widgets::axis::{Scale, Spacing};

/// Single runs and formulas stretch the axis to so many times the greatest mean at most.
const STRETCH: f64 = 1.5;
/// Where nothing is below this part of the top, the axis of curves does not begin at zero.
const FLAT: f64 = 0.8;
/// The pixels between zero and the first number of a logarithmic axis.
const ZERO_GAP: f64 = 36.0;

/// The axis of the measured values.
pub struct Values {
    scale: Scale,
    /// The pixel at which it begins. On a logarithmic axis, zero stands there.
    pub base: f64,
    /// Each tick's pixel and text.
    pub ticks: Vec<(f64, String)>,
}

impl Values {
    /// The axis for a drawing, from one pixel to another, with a tick about every `pitch` pixels.
    pub fn new(drawing: &Drawing, base: f64, end: f64, pitch: f64, has_bars: bool) -> Values {
        let quantity = drawing.quantity;
        let count = ((end - base).abs() / pitch).clamp(3.0, 8.0).floor();
        let (low, high) = extent(drawing);
        let mut ticks = Vec::new();
        let mut scale = Scale { from: 0.0, to: 1.0, start: base, end, spacing: Spacing::Even };
        if quantity.is_log && low > 0.0 {
            (scale.from, scale.spacing) = (round_down(low), Spacing::Log);
            scale.to = round_up(high).max(2.0 * scale.from);
            if drawing.dots().any(|dot| dot.mean <= 0.0) {
                scale.start += ZERO_GAP.copysign(end - base);
                ticks.push((base, "0".to_owned()));
            }
            let tick = |(value, _)| match quantity.unit {
                "s" if value >= 1e-3 => (scale.at(value), duration(value)),
                _ => (scale.at(value), text(value, unit(quantity, value))),
            };
            ticks.extend(scale.ticks(count as u32 + 1).into_iter().map(tick));
        } else {
            let is_flat = !has_bars && low > FLAT * high && high - low > 1e-4 * high;
            let low = if is_flat { low } else { low.min(0.0) };
            let high = if high > low { high.max(0.0) } else { low + 1.0 };
            let unit = unit(quantity, high.max(-low));
            let step = round_up((high - low) / unit.0 / count) * unit.0;
            let (first, last) = ((low / step + 1e-6).floor(), (high / step - 1e-6).ceil());
            (scale.from, scale.to) = (first * step, last * step);
            let values = (first as i64..=last as i64).map(|nth| nth as f64 * step);
            ticks.extend(values.map(|value| (scale.at(value), text(value, unit))));
        }
        if drawing.dots().next().is_none() {
            ticks.clear();
        }
        Values { scale, base, ticks }
    }

    /// The pixel of a value. One beyond the axis stands at its end.
    pub fn at(&self, value: f64) -> f64 {
        match self.scale.spacing {
            Spacing::Log if value <= 0.0 => self.base,
            _ => self.scale.at(value.clamp(self.scale.from, self.scale.to)),
        }
    }

    /// Whether a value lies on the axis.
    pub fn holds(&self, value: f64) -> bool {
        let Scale { from, to, start, .. } = self.scale;
        let slack = 1e-9 * from.abs();
        (from - slack..=to * (1.0 + 1e-9)).contains(&value) || (value == 0.0 && start != self.base)
    }
}

/// The least and the greatest value that the axis must hold; on a logarithmic axis, of those above zero.
fn extent(drawing: &Drawing) -> (f64, f64) {
    let is_log = drawing.quantity.is_log;
    let (mut low, mut high) = (f64::MAX, f64::MIN);
    for dot in drawing.dots().filter(|dot| !is_log || dot.mean > 0.0) {
        (low, high) = (low.min(dot.mean), high.max(dot.mean));
    }
    if low > high {
        return (0.0, 0.0);
    }
    // No interval may lead below zero, or a share beyond all, where no mean does.
    let floor = if is_log { low / 3.0 } else { (STRETCH * low).min(0.0) };
    let runs = || drawing.dots().flat_map(|dot| &dot.runs);
    let is_share = drawing.quantity.unit == "%" && runs().fold(high, |a, b| a.max(*b)) < 1.000_001;
    let ceiling = if is_share { 1.0 } else { f64::MAX };
    for interval in drawing.dots().filter_map(|dot| dot.interval) {
        (low, high) = (low.min(interval.low.max(floor)), high.max(interval.high.min(ceiling)));
    }
    let within = floor..=(high * if is_log { 3.0 } else { STRETCH }).min(ceiling);
    let formulas = drawing.curves.iter().flat_map(|curve| &curve.formulas);
    let others = runs().chain(formulas.flat_map(|formula| formula.1.iter().flatten()));
    for value in others.filter(|value| within.contains(*value)) {
        (low, high) = (low.min(*value), high.max(*value));
    }
    (low, high)
}

/// Whether a unit is short enough to follow every number.
pub fn is_short(unit: &str) -> bool {
    unit.chars().count() <= 3
}

/// A value as it stands at a dot. A long unit stands below the title instead.
pub fn write(quantity: Quantity, value: f64) -> String {
    if is_short(quantity.unit) { quantity } else { Quantity::new("", "") }.write(value)
}

/// The size and the sign of the unit in which ticks up to a value are written.
fn unit(quantity: Quantity, top: f64) -> (f64, &'static str) {
    const TIMES: [(f64, &str); 6] = [
        (31_557_600.0, "years"),
        (86_400.0, "days"),
        (3_600.0, "h"),
        (60.0, "min"),
        (1.0, "s"),
        (1e-3, "ms"),
    ];
    let suits = |(size, _): &(f64, _)| top >= size * if *size > 1.0 { 3.0 } else { 1.0 };
    match quantity.unit {
        "%" => (0.01, "%"),
        "s" => TIMES.into_iter().find(suits).unwrap_or((1e-6, "µs")),
        unit => (1.0, if is_short(unit) { unit } else { "" }),
    }
}

fn text(value: f64, (size, sign): (f64, &str)) -> String {
    let number = value / size;
    let number = if number >= 1e6 { large(number) } else { thousands(&plain(number)) };
    [&number.replace('-', "−"), " ", sign].concat().trim_end().to_owned()
}

/// The greatest power of ten that is no greater than a number above zero, times 1, 2, 5 and 10.
fn round_numbers(number: f64) -> [f64; 4] {
    let mut power = 1e-12;
    while power * 10.0 <= number && power < 1e300 {
        power *= 10.0;
    }
    [1.0, 2.0, 5.0, 10.0].map(|digit| digit * power)
}

fn round_up(number: f64) -> f64 {
    round_numbers(number).into_iter().find(|round| round * 1.000_001 >= number).unwrap_or(number)
}

fn round_down(number: f64) -> f64 {
    round_numbers(number).into_iter().rfind(|round| *round <= number * 1.000_001).unwrap_or(number)
}

/// Where the points stand from 0 to 1, and whether that is by their logarithm: it is where they go by ratios.
/// A leading zero then stands one step before the others.
pub fn spread(numbers: &[f64]) -> (Vec<f64>, bool) {
    let shares = |mut values: Vec<f64>| {
        let (first, last) = (values[0], values[values.len() - 1]);
        values.iter_mut().for_each(|value| *value = (*value - first) / (last - first));
        values
    };
    let least_gap = |shares: &[f64]| shares.windows(2).map(|it| it[1] - it[0]).fold(1.0, f64::min);
    let even = shares(numbers.to_vec());
    if !even[0].is_finite() || least_gap(&even) <= 0.0 {
        return (shares((0..numbers.len()).map(|nth| nth as f64).collect()), false);
    }
    let has_zero = numbers[0] == 0.0;
    let rest = &numbers[usize::from(has_zero)..];
    if rest.len() < 3 || rest.iter().any(|number| *number <= 0.0) {
        return (even, false);
    }
    let mut logs: Vec<f64> = rest.iter().map(|number| number.ln()).collect();
    if has_zero {
        logs.insert(0, logs[0] - (logs[rest.len() - 1] - logs[0]) / (rest.len() - 1) as f64);
    }
    let logs = shares(logs);
    // Zero has no true place there, so it takes a crowd to give up the even axis.
    let is_log = least_gap(&logs) > least_gap(&even) * if has_zero { 3.0 } else { 2.0 };
    (if is_log { logs } else { even }, is_log)
}

#[cfg(test)]
mod tests {
    use super::super::{Curve, Dot};
    use super::*;

    fn ticks(quantity: Quantity, means: &[f64]) -> String {
        let dot = |mean: &f64| {
            Some(Dot { mean: *mean, interval: None, runs: Vec::new(), varies: true, left_out: 0.0 })
        };
        let dots = means.iter().map(dot).collect();
        let drawing = Drawing {
            title: String::new(),
            quantity,
            across: String::new(),
            places: Vec::new(),
            numbers: None,
            curves: vec![Curve { label: "", dots, formulas: Vec::new() }],
            marked: Vec::new(),
        };
        let values = Values::new(&drawing, 400.0, 0.0, 100.0, false);
        assert!(means.iter().all(|mean| values.holds(*mean)), "{means:?}");
        values.ticks.into_iter().map(|tick| tick.1).collect::<Vec<_>>().join("; ")
    }

    #[test]
    fn ticks_are_round_in_the_unit_that_suits_them() {
        let [share, time, plain] = ["%", "s", "requests a second"].map(|it| Quantity::new("", it));
        assert_eq!(ticks(share, &[0.1, 0.73]), "0 %; 20 %; 40 %; 60 %; 80 %");
        assert_eq!(ticks(share, &[0.97, 1.0]), "97 %; 98 %; 99 %; 100 %");
        assert_eq!(ticks(time, &[0.002, 0.14]), "0 ms; 50 ms; 100 ms; 150 ms");
        assert_eq!(ticks(time, &[30.0, 500.0]), "0 min; 5 min; 10 min");
        assert_eq!(ticks(plain, &[0.0, 1_800.0]), "0; 500; 1,000; 1,500; 2,000");
        assert_eq!(ticks(plain, &[0.0, 0.0]), "0; 0.5; 1");
    }

    #[test]
    fn zero_has_a_place_of_its_own_on_a_logarithmic_axis() {
        let time = Quantity::new("", "s").logarithmic();
        assert_eq!(ticks(time, &[0.0, 0.01, 9.0]), "0; 10 ms; 100 ms; 1 s; 10 s");
    }

    #[test]
    fn only_values_that_go_by_ratios_stand_by_their_logarithm() {
        assert!(spread(&[1.0, 2.0, 4.0, 8.0]).1);
        assert!(spread(&[0.0, 1.0, 2.0, 5.0, 10.0, 20.0, 50.0]).1);
        assert_eq!(spread(&[10.0, 20.0, 30.0, 50.0]), (vec![0.0, 0.25, 0.5, 1.0], false));
        assert_eq!(spread(&[1.0, 9.0, 2.0]), (vec![0.0, 0.5, 1.0], false));
    }
}
