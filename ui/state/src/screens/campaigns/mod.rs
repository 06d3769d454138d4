use domain::document::campaign::GoalMetric;

use crate::i18n::CampaignsTexts;

impl CampaignsTexts {
    pub fn metric(self, metric: GoalMetric) -> &'static str {
        match metric {
            GoalMetric::Engagements => self.engagements(),
            GoalMetric::Views => self.views(),
            GoalMetric::Clicks => self.clicks(),
            GoalMetric::Posts => self.posts(),
        }
    }
}
