//! Least squares on the differences between neighbouring posts of an account.
//!
//! Neighbours had nearly the same audience, so its size cancels out, whether it grew, shrank or followed the seasons.

use std::ops::Range;

/// A post is compared with this many posts on either side. More are more precise, and let more of a jump through.
const NEIGHBOURS_STEADY: usize = 6;
const NEIGHBOURS_CHANGING: usize = 3;
/// The audience counts as changing if results vary this many times more overall than from one post to the next.
const CHANGING_FROM: f64 = 1.15;
/// A residual is measured against this many posts on either side, so that good and bad weeks stay in it.
const BASELINE_POSTS: usize = 12;
/// Keeps the equations solvable when features always occur together.
const RIDGE: f64 = 1e-4;

#[derive(Debug)]
pub(super) struct Regression<'a> {
    /// For each post, the numbers of its features.
    rows: &'a [Vec<usize>],
    /// The rows of each account, which are in order of time.
    accounts: &'a [Range<usize>],
    neighbours: usize,
    normal: Vec<Vec<f64>>,
    inverse: Vec<Vec<f64>>,
}

/// An estimate as a weighted sum of the posts' results.
#[derive(Debug)]
pub(super) struct Contrast {
    pub weights: Vec<f64>,
    /// How much of it the posts can't tell apart from other features: 0 for none, about 1 for all.
    pub confounded: f64,
}

impl<'a> Regression<'a> {
    pub fn new(rows: &'a [Vec<usize>], accounts: &'a [Range<usize>], features: usize, results: &[f64]) -> Self {
        let neighbours = if is_changing(results, accounts) { NEIGHBOURS_CHANGING } else { NEIGHBOURS_STEADY };
        let mut regression = Self { rows, accounts, neighbours, normal: Vec::new(), inverse: Vec::new() };
        let equation = |feature| {
            let has: Vec<f64> = rows.iter().map(|row| f64::from(row.contains(&feature))).collect();
            regression.totals(&has, features)
        };
        regression.normal = (0..features).map(equation).collect();
        regression.inverse = invert(&regression.normal);
        regression
    }

    /// How many independent effects are estimated.
    pub fn rank(&self) -> f64 {
        self.inverse.iter().enumerate().map(|(index, row)| 1.0 - RIDGE * at(row, index)).sum()
    }

    /// What neither the features nor the account's level at the time explain.
    pub fn residuals(&self, results: &[f64]) -> Vec<f64> {
        let fitted = self.fitted(&self.solve(&self.totals(results, self.normal.len())));
        let rest: Vec<f64> = results.iter().zip(fitted).map(|(result, fitted)| result - fitted).collect();
        // scaled so that independent results keep their variance
        self.differences(&rest, BASELINE_POSTS, |sum, others| sum / (others * (others + 1.0)).sqrt().max(1.0))
    }

    /// Posts with `feature` against their neighbours without it, at equal values of all features outside `factor`.
    pub fn contrast(&self, feature: usize, factor: &Range<usize>) -> Contrast {
        let Some(pairs) = self.normal.get(feature).filter(|pairs| at(pairs, feature) > 0.0) else {
            return Contrast { weights: vec![0.0; self.rows.len()], confounded: 1.0 };
        };
        let share = |(other, count): (usize, &f64)| f64::from(factor.contains(&other)) * count / at(pairs, feature);
        let solved = self.solve(&pairs.iter().enumerate().map(share).collect::<Vec<_>>());
        Contrast {
            weights: self.differences(&self.fitted(&solved), self.neighbours, |sum, _| sum),
            confounded: RIDGE * dot(&solved, &solved).sqrt(),
        }
    }

    fn solve(&self, totals: &[f64]) -> Vec<f64> {
        self.inverse.iter().map(|row| dot(row, totals)).collect()
    }

    fn fitted(&self, effects: &[f64]) -> Vec<f64> {
        self.rows.iter().map(|row| row.iter().fold(0.0, |sum, feature| sum + at(effects, *feature))).collect()
    }

    /// For each feature, by how much its posts' values exceed their neighbours'.
    fn totals(&self, values: &[f64], features: usize) -> Vec<f64> {
        let mut totals = vec![0.0; features];
        let differences = self.differences(values, self.neighbours, |sum, _| sum);
        for (row, difference) in self.rows.iter().zip(differences).filter(|(_, difference)| *difference != 0.0) {
            for feature in row {
                add(&mut totals, *feature, difference);
            }
        }
        totals
    }

    /// For each post, `scale` of its summed differences from the posts within `reach`, and of their number.
    fn differences(&self, values: &[f64], reach: usize, scale: impl Fn(f64, f64) -> f64) -> Vec<f64> {
        let mut differences = Vec::with_capacity(values.len());
        for values in self.accounts.iter().filter_map(|account| values.get(account.clone())) {
            let (mut sum, mut count) = (values.iter().take(reach).sum::<f64>(), reach.min(values.len()) as f64);
            for (index, value) in values.iter().enumerate() {
                if let Some(entering) = values.get(index + reach) {
                    (sum, count) = (sum + entering, count + 1.0);
                }
                differences.push(scale(value * count - sum, count - 1.0));
                if index >= reach {
                    (sum, count) = (sum - at(values, index - reach), count - 1.0);
                }
            }
        }
        differences
    }
}

/// By von Neumann's ratio.
fn is_changing(results: &[f64], accounts: &[Range<usize>]) -> bool {
    let (mut overall, mut successive) = (0.0, 0.0);
    for results in accounts.iter().filter_map(|account| results.get(account.clone())) {
        let mean = super::mean(results.iter().copied());
        overall += results.iter().map(|result| (result - mean).powi(2)).sum::<f64>();
        successive +=
            results.iter().zip(results.iter().skip(1)).map(|(one, next)| (one - next).powi(2) / 2.0).sum::<f64>();
    }
    overall > CHANGING_FROM * successive
}

/// Gauss-Jordan elimination in place. With the ridge the matrix is positive definite, so it needs no pivoting.
fn invert(matrix: &[Vec<f64>]) -> Vec<Vec<f64>> {
    let mut rows = matrix.to_vec();
    for column in 0..rows.len() {
        let mut pivot_row = rows.get(column).cloned().unwrap_or_default();
        let pivot = pivot_row.get_mut(column).map_or(0.0, |cell| std::mem::replace(cell, 1.0)) + RIDGE;
        pivot_row.iter_mut().for_each(|cell| *cell /= pivot);
        for (index, row) in rows.iter_mut().enumerate() {
            if index == column {
                row.clone_from(&pivot_row);
            } else {
                let multiple = row.get_mut(column).map_or(0.0, std::mem::take);
                row.iter_mut().zip(&pivot_row).for_each(|(cell, above)| *cell -= multiple * above);
            }
        }
    }
    rows
}

pub(super) fn dot(one: &[f64], other: &[f64]) -> f64 {
    one.iter().zip(other).fold(0.0, |sum, (one, other)| sum + one * other)
}

pub(super) fn add(values: &mut [f64], index: usize, amount: f64) {
    if let Some(value) = values.get_mut(index) {
        *value += amount;
    }
}

fn at(values: &[f64], index: usize) -> f64 {
    if let Some(value) = values.get(index) { *value } else { 0.0 }
}
