//! Logistic regression that starts from a given score for each example.

const ROUNDS: usize = 25;

/// A sparse vector: places and their values.
pub(super) type Features = Vec<(usize, f32)>;

pub(super) struct Example<'a> {
    pub features: &'a Features,
    /// The log-odds before learning.
    pub start: f32,
    /// The probability that it should get.
    pub target: f32,
    pub weight: f32,
}

pub(super) fn probability(score: f32) -> f32 {
    1.0 / (1.0 + (-score).exp())
}

#[derive(Debug, Default)]
pub(super) struct Weights(Vec<f32>);

impl Weights {
    /// Dual coordinate descent with an L2 penalty of 1. The features' scale says how far they may move a score.
    pub(super) fn fit(examples: &[Example<'_>]) -> Self {
        let places = examples.iter().flat_map(|example| example.features).map(|(place, _)| place + 1);
        let mut weights = Self(vec![0.0; places.max().unwrap_or(0)]);
        let square = |example: &Example<'_>| example.features.iter().map(|(_, value)| value * value).sum::<f32>();
        let mut rows: Vec<_> = examples.iter().zip(0_u32..).map(|(one, key)| (key, one, square(one), 0.0)).collect();
        for _ in 0..ROUNDS {
            // a new order in each round, but the same in each run
            rows.iter_mut().for_each(|(key, ..)| *key = key.wrapping_add(1).wrapping_mul(0x9E37_79B9).rotate_left(13));
            rows.sort_by_key(|(key, ..)| *key);
            for (_, example, square, share) in &mut rows {
                let now = probability(example.start + weights.score(example.features));
                let step = (example.weight * (example.target - now) - *share) / (1.0 + example.weight * *square / 4.0);
                *share += step;
                for (place, value) in example.features {
                    if let Some(weight) = weights.0.get_mut(*place) {
                        *weight += step * value;
                    }
                }
            }
        }
        weights
    }

    pub(super) fn at(&self, place: usize) -> f32 {
        self.0.get(place).copied().unwrap_or(0.0)
    }

    pub(super) fn score(&self, features: &Features) -> f32 {
        features.iter().map(|(place, value)| self.at(*place) * value).sum()
    }
}
