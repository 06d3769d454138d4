//! What networks change without notice: API versions, metric names, scopes, and the advice for their errors (`data.json`).

use std::collections::BTreeMap;
use std::sync::LazyLock;

use domain::metrics::{Figures, Metric};
use domain::network::Network;
use serde::Deserialize;

use crate::inspection::{AppMode, Purpose};

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Data {
    version: String,
    app_mode: Option<AppMode>,
    /// What Sendoff uses each optional scope for.
    #[serde(default)]
    scopes: BTreeMap<String, Purpose>,
    /// The network's name of each metric of a post.
    metrics: BTreeMap<String, Metric>,
    /// What to do about an error that contains the key.
    advice: BTreeMap<String, String>,
}

static DATA: LazyLock<BTreeMap<Network, Data>> = LazyLock::new(|| {
    #[expect(clippy::expect_used, reason = "the file is part of the program, and a test reads it")]
    serde_json::from_str(include_str!("data.json")).expect("the file is valid")
});

pub(crate) fn version(network: Network) -> &'static str {
    DATA.get(&network).map_or("", |data| &data.version)
}

pub(crate) fn app_mode(network: Network) -> Option<AppMode> {
    DATA.get(&network)?.app_mode
}

pub(crate) fn purpose(network: Network, scope: &str) -> Option<Purpose> {
    DATA.get(&network)?.scopes.get(scope).copied()
}

pub(crate) fn metric_names(network: Network) -> Vec<&'static str> {
    DATA.get(&network).iter().flat_map(|data| data.metrics.keys()).map(String::as_str).collect()
}

/// `count` reads the metric of a name.
pub(crate) fn figures(network: Network, count: impl Fn(&str) -> Option<u64>) -> Figures {
    Figures::from_fn(|wanted| count(DATA.get(&network)?.metrics.iter().find(|(_, metric)| **metric == wanted)?.0))
}

pub(crate) fn with_advice(network: Network, error: &str) -> String {
    let advice = DATA.get(&network).and_then(|data| data.advice.iter().find(|(key, _)| error.contains(key.as_str())));
    advice.map_or_else(|| error.to_owned(), |(_, advice)| format!("{}. {advice}", error.trim_end_matches('.')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_metric_that_is_not_reported_stays_missing() {
        let figures = figures(Network::TikTok, |name| (name == "share_count").then_some(4));
        assert_eq!(figures, Figures { reposts: Some(4), ..Figures::default() });
    }
}
