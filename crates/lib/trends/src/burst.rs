//! The burst detector (ADR 84).
//!
//! It sums the counts over a few window lengths, and compares each sum with an exponentially weighted mean and variance of the
//! earlier ones. Surprise is the deviance of a negative binomial distribution, which allows for counts that vary more than chance.

#[cfg(test)]
mod tests;

use std::collections::VecDeque;

/// Window lengths in seconds, and the surprise that each needs. Short windows get more chances and have heavier tails.
const WINDOWS: [(u32, f64); 4] = [(300, 4.0), (900, 3.4), (3_600, 2.5), (14_400, 2.5)];
const DAY_S: u32 = 86_400;
/// The past loses half its weight in a week, or in this many samples if that is longer.
const HALF_LIFE_S: f64 = 7.0 * 86_400.0;
const HALF_LIFE_SAMPLES: f64 = 28.0;
/// A burst is at least this many times the usual, and has at least this many mentions.
pub(crate) const RATIO_MIN: f64 = 2.0;
pub(crate) const COUNT_MIN: f64 = 5.0;
/// A smaller mean counts as this, so that the first mention of a topic isn't infinitely surprising.
pub const USUAL_MIN: f64 = 0.5;
/// After an alarm, the same series raises none for this long.
const PAUSE_S: u32 = 12 * 3_600;

/// How the latest window compares with the usual.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Level {
    pub count: f64,
    pub usual: f64,
    pub window_s: u32,
    /// Surprise as a multiple of its threshold; 0 for a count that is too small to matter.
    pub score: f64,
}

impl Level {
    pub fn is_burst(&self) -> bool {
        self.score >= 1.0
    }
}

/// Takes a series one sample at a time.
#[derive(Debug, Clone)]
pub struct Detector {
    windows: Vec<Window>,
}

impl Detector {
    /// `step_s` is the time that one sample covers.
    pub fn new(step_s: u32) -> Self {
        let step_s = step_s.max(1);
        let mut windows: Vec<Window> = Vec::new();
        for (seconds, threshold) in WINDOWS {
            let window = Window::new((seconds / step_s).max(1), step_s, threshold);
            // with a long step several windows are one sample long, and the longest one's threshold applies
            windows.retain(|shorter| shorter.length != window.length);
            windows.push(window);
        }
        Self { windows }
    }

    /// `None` is time that wasn't observed: nothing is learned from it. Returns the most surprising window, or `None` while
    /// there is too little history.
    pub fn push(&mut self, count: Option<f64>) -> Option<Level> {
        self.push_share(count, 1.0)
    }

    /// As [`Detector::push`], for the last sample of a daily series when only `share` of its day has passed.
    pub fn push_share(&mut self, count: Option<f64>, share: f64) -> Option<Level> {
        let levels = self.windows.iter_mut().filter_map(|window| window.push(count, share));
        levels.max_by(|one, other| one.score.total_cmp(&other.score))
    }
}

/// The indices at which a burst begins. An alarm depends on no later sample.
pub fn alarms(counts: &[Option<f64>], step_s: u32) -> Vec<usize> {
    let mut detector = Detector::new(step_s);
    let pause = PAUSE_S.div_ceil(step_s.max(1)) as usize;
    let mut alarms: Vec<usize> = Vec::new();
    for (index, count) in counts.iter().enumerate() {
        let is_burst = detector.push(*count).is_some_and(|level| level.is_burst());
        if is_burst && alarms.last().is_none_or(|last| index - last >= pause) {
            alarms.push(index);
        }
    }
    alarms
}

#[derive(Debug, Clone)]
struct Window {
    /// In samples.
    length: u32,
    seconds: u32,
    threshold: f64,
    /// The surprise that it also needs if counts varied by chance alone. It keeps a steady series from raising alarms.
    chance_threshold: f64,
    /// The weight of history that it needs, in windows.
    warm_up: f64,
    decay: f64,
    samples: VecDeque<f64>,
    sum: f64,
    /// Sums that still overlap the current window. Learning them now would hide a burst behind its own beginning.
    waiting: VecDeque<f64>,
    weight: f64,
    mean: f64,
    variance: f64,
}

impl Window {
    fn new(length: u32, step_s: u32, threshold: f64) -> Self {
        let half_life = (HALF_LIFE_S / f64::from(step_s)).max(HALF_LIFE_SAMPLES);
        // Mastodon reports only a week, of which a burst may take three days, and a daily series gets few chances to be wrong
        let (warm_up, chance_threshold) = if step_s >= DAY_S { (3.5, 3.5) } else { (11.5, 4.5) };
        Self {
            length,
            seconds: length.saturating_mul(step_s),
            threshold,
            chance_threshold,
            warm_up,
            decay: 0.5_f64.powf(1.0 / half_life),
            samples: VecDeque::new(),
            sum: 0.0,
            waiting: VecDeque::new(),
            weight: 0.0,
            mean: 0.0,
            variance: 0.0,
        }
    }

    fn push(&mut self, count: Option<f64>, share: f64) -> Option<Level> {
        let length = self.length as usize;
        let Some(count) = count.filter(|count| count.is_finite() && *count >= 0.0) else {
            self.samples.clear();
            self.sum = 0.0;
            return None;
        };
        self.samples.push_back(count);
        self.sum += count;
        if self.samples.len() > length {
            self.sum = (self.sum - self.samples.pop_front()?).max(0.0);
        } else if self.samples.len() < length {
            return None;
        }
        self.waiting.push_back(self.sum);
        if self.waiting.len() > length {
            let earlier = self.waiting.pop_front()?;
            self.learn(earlier);
        }
        let history = self.weight / f64::from(self.length);
        (history >= self.warm_up).then(|| Level {
            count: self.sum,
            usual: self.mean * share,
            window_s: self.seconds,
            score: self.score(history, share),
        })
    }

    fn learn(&mut self, sum: f64) {
        self.weight = self.weight * self.decay + 1.0;
        let (rate, error) = (1.0 / self.weight, sum - self.mean);
        self.mean += rate * error;
        self.variance = (1.0 - rate) * (self.variance + rate * error * error);
    }

    fn score(&self, history: f64, share: f64) -> f64 {
        let (count, whole) = (self.sum, self.mean.max(USUAL_MIN));
        let mean = (whole * share).max(USUAL_MIN);
        if count < COUNT_MIN || count < RATIO_MIN * mean {
            return 0.0;
        }
        let excess = count * (count / mean).ln();
        if 2.0 * (excess - (count - mean)) < self.chance_threshold.powi(2) {
            return 0.0;
        }
        // a short history may have underestimated the variance
        let variance = self.variance.max(whole) * (history + 2.0) / (history - 2.0);
        let shape = whole * whole / (variance - whole);
        let deviance = 2.0 * (excess - (count + shape) * ((count - mean) / (mean + shape)).ln_1p());
        deviance.max(0.0).sqrt() / self.threshold
    }
}
