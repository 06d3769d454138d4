//! Why a rule or a model didn't do its work. Any screen can get these as errors.

use contract::models::ModelFault;
use domain::automation::Why;

use super::{AssistantTexts, AutomationsTexts};

impl AutomationsTexts {
    pub fn why(&self, why: Why) -> &'static str {
        match why {
            Why::Matched => self.why_matched(),
            Why::Baseline => self.why_baseline(),
            Why::Flood => self.why_flood(),
            Why::TooOld => self.why_too_old(),
            Why::Words => self.why_words(),
            Why::ExcludedWords => self.why_excluded_words(),
            Why::Language => self.why_language(),
            Why::Label => self.why_label(),
            Why::Network => self.why_network(),
            Why::Audience => self.why_audience(),
            Why::Age => self.why_age(),
            Why::Hours => self.why_hours(),
            Why::Loop => self.why_loop(),
            Why::Paused => self.why_paused(),
            Why::SwitchedOff => self.why_switched_off(),
            Why::LevelOff => self.why_level_off(),
            Why::LevelSuggest => self.why_level_suggest(),
            Why::LevelDraft => self.why_level_draft(),
            Why::LevelPrepare => self.why_level_prepare(),
            Why::NotSigned => self.why_not_signed(),
            Why::NotOwn => self.why_not_own(),
            Why::ModelWords => self.why_model_words(),
            Why::Doubt => self.why_doubt(),
            Why::ApprovalAsked => self.why_approval_asked(),
            Why::Autopilot => self.why_autopilot(),
            Why::RuleCap => self.why_rule_cap(),
            Why::AccountCap => self.why_account_cap(),
            Why::WaitingCap => self.why_waiting_cap(),
            Why::BadTime => self.why_bad_time(),
            Why::Waits => self.why_waits(),
            Why::RuleChanged => self.why_rule_changed(),
            Why::PostChanged => self.why_post_changed(),
            Why::NothingToRecycle => self.why_nothing_to_recycle(),
            Why::NotPublished => self.why_not_published(),
            Why::SlotTaken => self.why_slot_taken(),
            Why::NoAccounts => self.why_no_accounts(),
            Why::NoChain => self.why_no_chain(),
            Why::ForeignLink => self.why_foreign_link(),
            Why::Expired => self.why_expired(),
            Why::Error => self.why_error(),
            Why::Repeat => self.why_repeat(),
            Why::Category => self.why_category(),
            Why::NoLink => self.why_no_link(),
            Why::Busy => self.why_busy(),
            Why::NotRunner => self.why_not_runner(),
        }
    }
}

impl AssistantTexts {
    pub fn model_fault(&self, fault: ModelFault) -> &'static str {
        match fault {
            ModelFault::NotChosen => self.fault_not_chosen(),
            ModelFault::Sample => self.fault_sample(),
            ModelFault::LocalOnly => self.fault_local_only(),
            ModelFault::MonthlyLimit => self.fault_monthly_limit(),
            ModelFault::Unreachable => self.fault_unreachable(),
            ModelFault::NotAllowed => self.fault_not_allowed(),
            ModelFault::Slow => self.fault_slow(),
            ModelFault::BadKey => self.fault_bad_key(),
            ModelFault::RateLimited => self.fault_rate_limited(),
            ModelFault::Interrupted => self.fault_interrupted(),
            ModelFault::ContextFull => self.fault_context_full(),
            ModelFault::UnknownModel => self.fault_unknown_model(),
            ModelFault::NoVision => self.fault_no_vision(),
            ModelFault::Refused => self.fault_refused(),
            ModelFault::BadAnswer => self.fault_bad_answer(),
            ModelFault::Cancelled => self.fault_cancelled(),
            ModelFault::NoRuntime => self.fault_no_runtime(),
            ModelFault::DidNotStart => self.fault_did_not_start(),
            ModelFault::NotGguf => self.fault_not_gguf(),
            ModelFault::DownloadFailed => self.fault_download_failed(),
            ModelFault::Checksum => self.fault_checksum(),
            ModelFault::Installing => self.fault_installing(),
            ModelFault::PageUnreadable => self.fault_page_unreadable(),
            ModelFault::BadUrl => self.fault_bad_url(),
            ModelFault::WorkspaceKey => self.fault_workspace_key(),
            ModelFault::NoCredit => self.fault_no_credit(),
            ModelFault::Blocked => self.fault_blocked(),
            ModelFault::Forbidden => self.fault_forbidden(),
            ModelFault::NotChat => self.fault_not_chat(),
            ModelFault::NoTools => self.fault_no_tools(),
            ModelFault::ProposalOutdated => self.fault_proposal_outdated(),
            ModelFault::OnlyThinking => self.fault_only_thinking(),
            ModelFault::SampleVault => self.fault_sample_vault(),
            ModelFault::NoText => self.fault_no_text(),
            ModelFault::LongText => self.fault_long_text(),
        }
    }
}
