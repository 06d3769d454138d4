//! Value axes: round ticks, short numbers, and the mapping from values to positions.

/// Writes a value as an axis label.
pub type Format<'a> = &'a dyn Fn(f64) -> String;

/// Where a value axis begins.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Baseline {
    /// For amounts, such as views per day.
    Zero,
    /// Near the smallest value. For levels that change slowly, such as followers.
    Fit,
}

/// About `count` evenly spaced, round values that cover `min..=max`. There are always at least two.
pub fn ticks(min: f64, max: f64, count: usize) -> Vec<f64> {
    ticks_from(min, max, count, 0.0)
}

fn ticks_from(min: f64, max: f64, count: usize, least_step: f64) -> Vec<f64> {
    if !(max - min).is_finite() {
        return vec![0.0, 1.0];
    }
    let (min, max) = (min.min(max), min.max(max));
    let span = if max > min { max - min } else { (min.abs() / 10.0).max(least_step) };
    let span = if span > 0.0 { span } else { 1.0 };
    let step = round_step(span / (count.clamp(2, 20) - 1) as f64).max(least_step);
    let first = (min / step + 1e-9).floor();
    let steps = ((max / step - 1e-9).ceil() - first).clamp(1.0, 40.0) as u32;
    // adding zero turns -0 into 0
    (0..=steps).map(|index| (first + f64::from(index)) * step + 0.0).collect()
}

/// The nearest of 1, 2 or 5 times a power of ten.
fn round_step(rough: f64) -> f64 {
    let power = 10_f64.powf(rough.log10().floor());
    let factor = match rough / power {
        ..1.4 => 1.0,
        ..3.0 => 2.0,
        ..7.0 => 5.0,
        _ => 10.0,
    };
    factor * power
}

/// A number with at most three significant digits: 0.25, 950, 1.25K, 34K, 5.6M.
pub fn compact(value: f64, decimal_mark: char) -> String {
    let size = value.abs();
    let units = [(1e9, "B"), (1e6, "M"), (1e3, "K")];
    let (unit, suffix) = units.into_iter().find(|(unit, _)| size >= unit * 0.9995).unwrap_or((1.0, ""));
    let scaled = size / unit;
    let decimals = match scaled {
        ..10.0 => 2,
        ..100.0 => 1,
        _ => 0,
    };
    let digits = format!("{scaled:.decimals$}");
    let digits = if decimals > 0 { digits.trim_end_matches('0').trim_end_matches('.') } else { &digits };
    let sign = if value < 0.0 && digits != "0" { "−" } else { "" };
    format!("{sign}{}{suffix}", digits.replace('.', &decimal_mark.to_string()))
}

/// A value axis with its labels.
#[derive(Debug)]
pub(crate) struct Scale {
    pub ticks: Vec<(f64, String)>,
    min: f64,
    max: f64,
}

impl Scale {
    /// Covers all `values`. The steps grow until every tick has a label of its own.
    pub fn covering(values: impl Iterator<Item = f64>, baseline: Baseline, count: usize, format: Format) -> Self {
        let values: Vec<f64> = values.filter(|value| value.is_finite()).collect();
        let zero = (baseline == Baseline::Zero || values.is_empty()).then_some(0.0);
        let min = values.iter().copied().chain(zero).fold(f64::INFINITY, f64::min);
        let max = values.iter().copied().chain(zero).fold(f64::NEG_INFINITY, f64::max);
        let mut least_step = if values.iter().all(|value| value.fract() == 0.0) { 1.0 } else { 0.0 };
        let mut ticks: Vec<(f64, String)> = Vec::new();
        for _ in 0..12 {
            ticks = ticks_from(min, max, count, least_step).into_iter().map(|tick| (tick, format(tick))).collect();
            match ticks.iter().zip(ticks.iter().skip(1)).find(|(low, high)| low.1 == high.1) {
                Some((low, high)) => least_step = round_step((high.0 - low.0) * 2.0),
                None => break,
            }
        }
        let (min, max) = (ticks.first().map_or(0.0, |tick| tick.0), ticks.last().map_or(1.0, |tick| tick.0));
        Self { ticks, min, max }
    }

    /// From 0 at the lowest tick to 1 at the highest.
    pub fn share(&self, value: f64) -> f64 {
        if self.max > self.min { ((value - self.min) / (self.max - self.min)).clamp(0.0, 1.0) } else { 0.0 }
    }
}

/// The value at `index`, unless it is missing or not a number.
pub(crate) fn value_at(values: &[Option<f64>], index: usize) -> Option<f64> {
    values.get(index).copied().flatten().filter(|value| value.is_finite())
}
