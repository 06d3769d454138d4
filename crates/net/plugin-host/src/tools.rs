//! The calls of shorteners, trend sources and automation steps.

use serde_json::json;

use crate::output::{link, list, name, sentence, web_url};
use crate::sdk::abi::ToolCall;
use crate::sdk::{Item, StepResult, Trend, TrendQuery};
use crate::session::Grant;
use crate::{Failure, Session, Violation};

impl Session<'_> {
    /// Tests a shortener's login.
    #[boxed::boxed]
    pub async fn check(&self) -> Result<(), Failure> {
        self.call(json!(ToolCall::Check), Grant::default()).await?.result()
    }

    #[boxed::boxed]
    pub async fn shorten(&self, url: &str) -> Result<String, Failure> {
        let short: String = self.call(json!(ToolCall::Shorten(url.into())), self.run_grant()).await?.result()?;
        Ok(web_url(&short).ok_or(Violation::Rubbish)?.into())
    }

    #[boxed::boxed]
    pub async fn trends(&self, query: TrendQuery) -> Result<Vec<Trend>, Failure> {
        let mut trends: Vec<Trend> = self.call(json!(ToolCall::Trends(query)), Grant::default()).await?.result()?;
        trends.retain(|trend| !trend.title.trim().is_empty());
        Ok(list(trends, |trend| {
            Ok(Trend { title: name(&trend.title), url: link(&trend.url), summary: sentence(&trend.summary), ..trend })
        })?)
    }

    #[boxed::boxed]
    pub async fn run_step(&self, item: Item) -> Result<StepResult, Failure> {
        Ok(match self.call(json!(ToolCall::Run(item)), self.run_grant()).await?.result()? {
            StepResult::Skip(reason) => StepResult::Skip(sentence(&reason)),
            other => other,
        })
    }

    fn run_grant(&self) -> Grant<'_> {
        Grant { writes: &self.plugin.manifest().requests.run, files: &[] }
    }
}
