//! What a message's embedding says before anyone has corrected anything. It is learned from `data/sort/examples.txt`.

use std::sync::LazyLock;

use super::Kind;
use super::regression::{Example, Features, Weights};

/// The length of the embedding model's vectors. They take the first places of a message's features.
pub(super) const DIMENSIONS: usize = 384;
const TEXTS: &str = include_str!("../../data/sort/examples.txt");
const VECTORS: &[u8] = include_bytes!("../../data/sort/examples.bin");
const SCALE: f32 = 3.2;

fn unit(bytes: &[u8]) -> Vec<f32> {
    let values = bytes.iter().map(|byte| f32::from(byte.cast_signed()));
    let length = values.clone().map(|value| value * value).sum::<f32>().sqrt().max(1.0);
    values.map(|value| value / length).collect()
}

static MEAN: LazyLock<Vec<f32>> = LazyLock::new(|| {
    let (mut mean, count) = (vec![0.0; DIMENSIONS], (VECTORS.len() / DIMENSIONS) as f32);
    for vector in VECTORS.chunks(DIMENSIONS) {
        mean.iter_mut().zip(unit(vector)).for_each(|(sum, value)| *sum += value / count);
    }
    mean
});

/// Empty for another model's vector.
pub(super) fn features(bytes: &[u8]) -> Features {
    if bytes.len() != DIMENSIONS {
        return Vec::new();
    }
    unit(bytes).into_iter().zip(MEAN.iter()).map(|(value, mean)| SCALE * (value - mean)).enumerate().collect()
}

fn examples() -> impl Iterator<Item = (Option<Kind>, Features)> {
    TEXTS.lines().zip(VECTORS.chunks(DIMENSIONS)).map(|(line, vector)| {
        let kind = match line.split(':').next() {
            Some("spam") => Some(Kind::Spam),
            Some("complaint") => Some(Kind::Complaint),
            Some("answer") => Some(Kind::Question),
            Some("praise") => Some(Kind::Praise),
            _ => None,
        };
        (kind, features(vector).into_iter().chain([(DIMENSIONS, 1.0)]).collect())
    })
}

static WEIGHTS: LazyLock<[Weights; 4]> = LazyLock::new(|| {
    let all: Vec<_> = examples().collect();
    Kind::ALL.map(|kind| {
        let examples = all.iter().filter_map(|(label, features)| {
            Some(Example { features, start: 0.0, target: f32::from(u8::from(kind.answer(*label)?)), weight: 1.0 })
        });
        Weights::fit(&examples.collect::<Vec<_>>())
    })
});

/// What to add to the log-odds of the phrases.
pub(super) fn score(kind: Kind, features: &Features) -> f32 {
    // The phrases' score is below 0 when they find nothing, which the second term makes up for in part.
    // A question mark says more than the model does.
    match WEIGHTS.get(kind as usize) {
        Some(weights) if !features.is_empty() && kind != Kind::Question => {
            0.7 * (weights.score(features) + weights.at(DIMENSIONS)) + 0.5
        }
        _ => 0.0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_example_has_a_vector() {
        assert_eq!(TEXTS.lines().count() * DIMENSIONS, VECTORS.len());
    }
}
