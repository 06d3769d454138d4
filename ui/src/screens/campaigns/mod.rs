//! Campaigns have no screen of their own. They appear in the calendar, in Compose and in Insights.

mod form;
mod results;

use domain::document::campaign::GoalMetric;

pub use self::form::{CampaignForm, Editing};
pub use self::results::CampaignsSection;
use crate::i18n::CampaignsTexts;

impl CampaignsTexts {
    fn metric(self, metric: GoalMetric) -> &'static str {
        match metric {
            GoalMetric::Engagements => self.engagements(),
            GoalMetric::Views => self.views(),
            GoalMetric::Clicks => self.clicks(),
            GoalMetric::Posts => self.posts(),
        }
    }
}
