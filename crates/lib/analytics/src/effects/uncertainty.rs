//! The standard error of a weighted sum of results that aren't independent.
//!
//! Posts of one day form a cluster, which also holds their later copies. So copies count once even if nothing shows
//! that they are copies, and so does a day on which everything did well.

use std::collections::BTreeSet;

use super::Origin;
use super::normal::student_quantile;
use super::regression::{add, dot};

/// A day's results may be correlated with those of this many posting days after it.
const LAGS: usize = 6;
/// A copy that isn't recognised may follow this many posting days later.
const COPY_LAGS: usize = 2;
/// Below this, the approximation of Student's distribution fails.
const FREEDOM_MIN: f64 = 3.0;

/// How the results scatter.
#[derive(Debug)]
pub(super) struct Noise {
    residuals: Vec<f64>,
    /// For each post, the number of its day.
    clusters: Vec<usize>,
    days: usize,
    pub variance: f64,
    /// The covariance of two posts of one day.
    same_day: f64,
    /// The same for posts that are 1, 2, … posting days apart.
    lagged: Vec<f64>,
    freedom: f64,
    /// 0 with one account, which has no copies.
    copy_lags: usize,
}

/// Two estimates of one variance, each with its degrees of freedom.
#[derive(Debug)]
pub(super) struct Uncertainty {
    /// From the scatter of all posts. It holds when a feature's few posts happen to agree.
    pooled: (f64, f64),
    /// Cluster-robust. It holds when a feature's posts scatter more than others, or a few days decide.
    robust: (f64, f64),
}

impl Noise {
    /// `fitted` is the number of effects that were estimated.
    pub fn new(mut residuals: Vec<f64>, origins: &[Origin], fitted: f64) -> Self {
        let distinct = origins.iter().map(|origin| origin.original).collect::<BTreeSet<_>>().len();
        let freedom = (distinct as f64 - fitted).max(1.0);
        let inflation = (distinct as f64 / freedom).sqrt();
        residuals.iter_mut().for_each(|residual| *residual *= inflation);
        let mut sorted: Vec<i64> = origins.iter().map(|origin| origin.day).collect();
        sorted.sort_unstable();
        sorted.dedup();
        let clusters: Vec<usize> =
            origins.iter().map(|origin| sorted.partition_point(|day| *day < origin.day)).collect();
        let (mut sums, mut sizes) = (vec![0.0; sorted.len()], vec![0.0; sorted.len()]);
        for (cluster, residual) in clusters.iter().zip(&residuals) {
            add(&mut sums, *cluster, *residual);
            add(&mut sizes, *cluster, 1.0);
        }
        let (posts, squares) = (residuals.len() as f64, dot(&residuals, &residuals));
        let variance = squares / posts.max(1.0);
        let same_day = ((dot(&sums, &sums) - squares) / (dot(&sizes, &sizes) - posts).max(1.0)).min(variance).max(0.0);
        let lagged = (1..=LAGS).map(|lag| lagged(&sums, lag) / lagged(&sizes, lag).max(1.0)).collect();
        let [first, last] = [origins.first(), origins.last()].map(|origin| origin.map(|origin| origin.account));
        let copy_lags = if first == last { 0 } else { COPY_LAGS };
        Self { residuals, clusters, days: sorted.len(), variance, same_day, lagged, freedom, copy_lags }
    }

    pub fn uncertainty(&self, weights: &[f64]) -> Uncertainty {
        let [mut sums, mut squares, mut errors] = [(); 3].map(|()| vec![0.0; self.days]);
        for ((cluster, weight), residual) in self.clusters.iter().zip(weights).zip(&self.residuals) {
            add(&mut sums, *cluster, *weight);
            add(&mut squares, *cluster, weight * weight);
            add(&mut errors, *cluster, weight * residual);
        }
        let of_day = |(sum, square): (&f64, &f64)| self.same_day * sum * sum + (self.variance - self.same_day) * square;
        let by_day: Vec<f64> = sums.iter().zip(&squares).map(of_day).collect();
        let pooled: f64 = by_day.iter().sum();
        let serial: f64 =
            self.lagged.iter().zip(1..).map(|(covariance, lag)| 2.0 * covariance * lagged(&sums, lag)).sum();
        let late_copies: f64 = (1..=self.copy_lags).map(|lag| 2.0 * lagged(&errors, lag)).sum();
        // Satterthwaite: the number of days that the estimate effectively rests on
        let days = pooled * pooled / dot(&by_day, &by_day).max(f64::MIN_POSITIVE);
        // residuals understate the errors of the days that the estimate was fitted to
        let robust = dot(&errors, &errors) * days / (days - 1.0).max(1.0);
        // late copies tie days together, which leaves fewer independent ones
        let tied = late_copies.max(0.0) / (robust + late_copies).max(f64::MIN_POSITIVE);
        let days = days / (1.0 + 2.0 * COPY_LAGS as f64 * tied);
        Uncertainty {
            pooled: (pooled + serial.max(0.0), self.freedom),
            robust: (robust + serial.max(late_copies).max(0.0), days.min(self.freedom)),
        }
    }
}

impl Uncertainty {
    pub fn standard_error(&self) -> f64 {
        self.pooled.0.sqrt()
    }

    /// Half the width of the interval that `z` standard errors would give if the variance were known.
    pub fn margin(&self, z: f64) -> f64 {
        let margin = |(variance, freedom): (f64, f64)| variance.sqrt() * student_quantile(z, freedom.max(FREEDOM_MIN));
        margin(self.pooled).max(margin(self.robust))
    }
}

fn lagged(values: &[f64], lag: usize) -> f64 {
    dot(values, values.get(lag..).unwrap_or_default())
}
