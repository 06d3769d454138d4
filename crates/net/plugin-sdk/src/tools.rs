//! The kinds of plug-in that don't publish.

use serde::{Deserialize, Serialize};

use crate::{Context, Result, Values};

pub trait Shortener {
    /// Tests the login.
    fn check(_context: &Context) -> Result<()> {
        Ok(())
    }

    /// Returns the short link. It may be asked for the same URL again.
    fn shorten(context: &Context, url: &str) -> Result<String>;
}

pub trait TrendSource {
    /// What is popular now, most popular first.
    fn trends(context: &Context, query: &TrendQuery) -> Result<Vec<Trend>>;
}

/// A step of an automation.
pub trait Step {
    fn run(context: &Context, item: &Item) -> Result<StepResult>;
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TrendQuery {
    /// A language code, or empty.
    pub language: String,
    /// A country code, or empty.
    pub region: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Trend {
    pub title: String,
    pub url: String,
    pub summary: String,
    /// Votes, views or posts, if the source counts any.
    pub count: Option<u64>,
}

/// What an automation is working on.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Item {
    /// The same if the step is tried again for this item.
    pub key: String,
    pub title: String,
    pub text: String,
    pub url: String,
    /// The values of the manifest's fields.
    pub fields: Values,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StepResult {
    Continue,
    /// Continue with this text.
    Text(String),
    /// End the run, for this reason.
    Skip(String),
}
