use domain::plan::{Feature, Lack, Limit, Refusal};

use crate::i18n::PlanTexts;

impl PlanTexts {
    pub fn limit(&self, limit: Limit) -> &'static str {
        match limit {
            Limit::Members => self.limit_members(),
            Limit::Accounts => self.limit_accounts(),
            Limit::ScheduledPosts => self.limit_scheduled_posts(),
            Limit::Storage => self.limit_storage(),
            Limit::Automations => self.limit_automations(),
            Limit::AiRequests => self.limit_ai_requests(),
        }
    }

    pub fn feature(&self, feature: Feature) -> &'static str {
        match feature {
            Feature::Assistant => self.feature_assistant(),
            Feature::Trends => self.feature_trends(),
            Feature::Automations => self.feature_automations(),
            Feature::ApprovalChains => self.feature_approval_chains(),
            Feature::Reports => self.feature_reports(),
            Feature::SingleSignOn => self.feature_single_sign_on(),
            Feature::Api => self.feature_api(),
            Feature::Branding => self.feature_branding(),
        }
    }

    /// A number in the limit's unit. Storage is rounded up to a tenth.
    pub fn figure(&self, limit: Limit, number: u64) -> String {
        const GIGABYTE: u64 = 1_000 * Limit::MEGABYTE;
        let size = |unit: u64| number.div_ceil(unit / 10) as f64 / 10.0;
        match limit {
            Limit::Storage if number >= GIGABYTE => self.gigabytes(size(GIGABYTE)),
            Limit::Storage => self.megabytes(size(Limit::MEGABYTE)),
            _ => self.root().language.number(number),
        }
    }

    pub fn refusal(&self, Refusal { lack, plan, lifted_by }: &Refusal) -> String {
        let what = match *lack {
            Lack::Feature { feature } => match feature {
                Feature::Assistant => self.lacks_assistant(plan),
                Feature::Trends => self.lacks_trends(plan),
                Feature::Automations => self.lacks_automations(plan),
                Feature::ApprovalChains => self.lacks_approval_chains(plan),
                Feature::Reports => self.lacks_reports(plan),
                Feature::SingleSignOn => self.lacks_single_sign_on(plan),
                Feature::Api => self.lacks_api(plan),
                Feature::Branding => self.lacks_branding(plan),
            },
            Lack::Limit { limit, allowed } => match limit {
                Limit::Members => self.allows_members(plan, allowed),
                Limit::Accounts => self.allows_accounts(plan, allowed),
                Limit::ScheduledPosts => self.allows_scheduled_posts(plan, allowed),
                Limit::Storage => self.allows_storage(plan, &self.figure(limit, allowed)),
                Limit::Automations => self.allows_automations(plan, allowed),
                Limit::AiRequests => self.allows_ai_requests(plan, allowed),
            },
        };
        let advice = match (lifted_by, lack) {
            (Some(larger), Lack::Feature { .. }) => self.upgrade_for_feature(larger),
            (Some(larger), Lack::Limit { .. }) => self.upgrade_for_more(larger),
            (None, _) => self.ask_for_larger_plan().to_owned(),
        };
        format!("{what} {advice}")
    }

    pub fn columns(&self) -> [&'static str; 4] {
        [self.columns_limit(), self.columns_now(), self.columns_after(), self.columns_in_use()]
    }
}
