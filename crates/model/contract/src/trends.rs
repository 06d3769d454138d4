//! Trends: what an audience's sources talk about more than usual.

use domain::document::trend_source::TrendSource;
use domain::id::{DocumentId, PersonaId};
use domain::owners::Owners;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// What the sources said at their last check. It reads stored data and contacts nobody.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ListTrends {
    /// Only the sources of this audience.
    pub audience: Option<DocumentId>,
    /// Only the sources of this persona's audiences.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Trends {
    /// Rising ones first, then by fit and strength. Without muted topics.
    pub trends: Vec<Trend>,
    pub sources: Vec<SourceView>,
    pub muted: Vec<String>,
    pub retention_days: u32,
    /// The figures are sample data.
    pub sample: bool,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Trend {
    /// The same for one topic across sources and devices.
    pub key: String,
    pub title: String,
    /// The description of a link, if it has one.
    pub about: String,
    pub link: Option<String>,
    pub rising: bool,
    /// `None` if the source has no figure for the current period.
    pub count: Option<u64>,
    /// The usual count for such a period. `None` until there is enough history.
    pub usual: Option<f64>,
    /// `count` divided by `usual`. `None` if there usually is next to nothing.
    pub ratio: Option<f64>,
    /// These figures as a sentence in the user's language.
    pub evidence: String,
    pub curve: Curve,
    pub examples: Vec<Example>,
    /// The audiences that its sources are for, best fit first.
    pub audiences: Vec<Fit>,
    /// Names of its sources. The figures are those of the first.
    pub sources: Vec<String>,
    pub checked_at: Timestamp,
}

impl Trend {
    /// It matches a topic of an audience, and none of that audience's words to avoid.
    pub fn fits(&self) -> bool {
        self.audiences.iter().any(Fit::fits)
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Curve {
    pub start: Timestamp,
    pub step_s: u32,
    /// `None` is time that wasn't observed.
    pub counts: Vec<Option<u64>>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Example {
    pub title: String,
    pub url: String,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fit {
    pub audience: DocumentId,
    pub name: String,
    /// The audience's topics that the trend mentions.
    pub topics: Vec<String>,
    /// The audience's words to avoid that the trend mentions.
    pub avoided: Vec<String>,
}

impl Fit {
    pub fn fits(&self) -> bool {
        !self.topics.is_empty() && self.avoided.is_empty()
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceView {
    pub id: DocumentId,
    #[serde(default, skip_serializing_if = "Owners::is_default")]
    pub owners: Owners,
    pub text: TrendSource,
    pub name: String,
    /// The last successful check on this computer.
    pub checked_at: Option<Timestamp>,
    pub next_at: Option<Timestamp>,
    /// Why the last check failed.
    pub error: Option<String>,
}

/// Adds a source, or edits the one that `source` names. While Sendoff runs, a new source is checked right away.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveTrendSource {
    pub source: Option<DocumentId>,
    pub text: TrendSource,
    /// The text that the edit started from. With it, only the differences are saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub base: Option<TrendSource>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrendSourceSaved {
    pub source: DocumentId,
    pub undo: Option<u64>,
}

/// Deletes a trend source.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DeleteTrendSource {
    pub source: DocumentId,
}

/// Checks the sources now, except those that are paused, were read in the last minute, or whose server asked for a wait.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct CheckTrends {
    /// Only this one.
    pub source: Option<DocumentId>,
}

/// Hides trends whose title mentions a word or phrase, on this computer.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MuteTopic {
    pub topic: String,
    /// Shows it again.
    #[serde(default)]
    pub unmute: bool,
}

/// How long this computer keeps trend history.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SetTrendRetention {
    /// 30 to 365.
    pub days: u32,
}

/// Saves a trend as an idea, with its evidence and links.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SaveTrendAsIdea {
    /// [`Trend::key`].
    pub trend: String,
}

/// Starts a draft about a trend.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DraftTrend {
    /// [`Trend::key`].
    pub trend: String,
    /// By default the audience that it fits best.
    pub audience: Option<DocumentId>,
    /// By default that audience's first persona.
    pub persona: Option<PersonaId>,
}

/// Runs the burst detector over any series. An alarm uses no later sample.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DetectBursts {
    /// One count per step, oldest first. `null` is time that wasn't observed.
    pub counts: Vec<Option<f64>>,
    /// Seconds per count; 300 by default.
    pub step_s: Option<u32>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bursts {
    /// Indices into `counts`, from 0.
    pub alarms: Vec<usize>,
}
