//! Quantiles of the standard normal distribution and of Student's.

/// The value that is exceeded with this probability, which is at most 0.5.
/// Abramowitz and Stegun, formula 26.2.23; the error is below 0.00045.
pub fn upper_quantile(probability: f64) -> f64 {
    let t = (-2.0 * probability.ln()).sqrt();
    t - (2.515_517 + t * (0.802_853 + t * 0.010_328)) / (1.0 + t * (1.432_788 + t * (0.189_269 + t * 0.001_308)))
}

/// The quantile of Student's distribution that corresponds to the normal quantile `z`: the first terms of its
/// Cornish-Fisher expansion.
pub fn student_quantile(z: f64, freedom: f64) -> f64 {
    let square = z * z;
    let first = (square + 1.0) / 4.0;
    let second = ((5.0 * square + 16.0) * square + 3.0) / 96.0;
    let third = (((3.0 * square + 19.0) * square + 17.0) * square - 15.0) / 384.0;
    z * (1.0 + (first + (second + third / freedom) / freedom) / freedom)
}

#[cfg(test)]
mod tests {
    #[test]
    fn quantiles_match_the_tables() {
        for (probability, z) in [(0.05, 1.6449), (0.025, 1.96), (0.001, 3.0902)] {
            assert!((super::upper_quantile(probability) - z).abs() < 0.0005, "{probability}");
        }
        for (z, freedom, t) in [(1.96, 3.0, 3.182), (3.0902, 10.0, 4.144), (3.0902, 60.0, 3.232)] {
            assert!((super::student_quantile(z, freedom) / t - 1.0).abs() < 0.01, "{freedom}");
        }
    }
}
