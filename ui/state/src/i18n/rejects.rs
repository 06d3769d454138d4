//! Why a change was refused.

use domain::Reject;
use domain::document::Problem;
use domain::reject::Field;

use super::{ErrorsTexts, Texts};

/// What is wrong with a field of a document, as a sentence to show below it.
pub fn problem(problem: Problem, texts: &Texts) -> String {
    match problem {
        Problem::Empty => texts.errors.problem_empty().to_owned(),
        Problem::Invalid => texts.errors.problem_invalid().to_owned(),
        Problem::TooLong { limit } => texts.errors.problem_too_long(limit),
        Problem::TooMany { limit } => texts.errors.problem_too_many(limit),
    }
}

impl ErrorsTexts {
    pub(super) fn reject(self, reject: &Reject) -> String {
        let texts = self.root();
        match reject {
            Reject::NotFound => self.reject_not_found().to_owned(),
            Reject::Exists => self.reject_exists().to_owned(),
            Reject::Stale { .. } => self.reject_stale().to_owned(),
            Reject::Empty { field } => self.reject_empty(self.field(*field)),
            Reject::TooLong { field, measured, limit } => self.reject_too_long(self.field(*field), measured, limit),
            Reject::Field { error } => format!("{}: {}", error.field, problem(error.problem, texts)),
            Reject::Automation { why } => texts.automations.why(*why).to_owned(),
            Reject::Repeated { .. } => self.reject_repeated().to_owned(),
            Reject::AccountUnavailable { .. } => self.reject_account_unavailable().to_owned(),
            Reject::AccountOutOfReach { .. } => self.reject_account_out_of_reach().to_owned(),
            Reject::AccountOfOtherPersona { .. } => self.reject_account_of_other_persona().to_owned(),
            Reject::NoAccounts => self.reject_no_accounts().to_owned(),
            Reject::BreaksRules { violations, .. } if let Some(broken) = violations.first() => {
                format!("{}.", texts.compose.rule(broken.rule, broken.network, broken.measured, broken.limit))
            }
            Reject::BreaksRules { .. } => self.reject_breaks_rules().to_owned(),
            Reject::BadOption { violation, .. } => {
                format!("{}.", network_texts::rules(texts.language).violation(violation))
            }
            Reject::MediaMissing => self.reject_media_missing().to_owned(),
            Reject::Schedule { .. } => self.reject_schedule().to_owned(),
            Reject::InThePast => self.reject_in_the_past().to_owned(),
            Reject::OutsideDays { days } => texts.post_days.refusal(*days),
            Reject::AlreadySent => self.reject_already_sent().to_owned(),
            Reject::BadRule => self.reject_bad_rule().to_owned(),
            Reject::SeriesEnded => self.reject_series_ended().to_owned(),
            Reject::NotYours => self.reject_not_yours().to_owned(),
            Reject::NotScheduled => self.reject_not_scheduled().to_owned(),
            Reject::OnHold => self.reject_on_hold().to_owned(),
            Reject::Paused => self.reject_paused().to_owned(),
            Reject::ReplacedByCopy => self.root().missed.has_copy().to_owned(),
            Reject::NotOnHold => self.reject_not_on_hold().to_owned(),
            Reject::Outdated => self.reject_outdated().to_owned(),
            Reject::NotAsRead => self.reject_not_as_read().to_owned(),
            Reject::OriginalAtService { service } => self.reject_original_at_service(service.name()),
            Reject::MergeUnread => self.reject_merge_unread().to_owned(),
            Reject::NotSignedOff => self.reject_not_signed_off().to_owned(),
            Reject::ChangedAfterSignOff => self.reject_changed_after_sign_off().to_owned(),
            Reject::NotApproved => self.reject_not_approved().to_owned(),
            Reject::NotAsked => self.reject_not_asked().to_owned(),
            Reject::OwnWork => self.reject_own_work().to_owned(),
            Reject::TooLate => self.reject_too_late().to_owned(),
            Reject::NothingToSend => self.reject_nothing_to_send().to_owned(),
            Reject::NotInOrganisation => self.reject_not_in_organisation().to_owned(),
            Reject::NotMember => self.reject_not_member().to_owned(),
            Reject::NotPermitted => self.reject_not_permitted().to_owned(),
            Reject::OwnRole => self.reject_own_role().to_owned(),
            Reject::FactorNeeded => self.reject_factor_needed().to_owned(),
            Reject::LastPasswordOwner => self.reject_last_password_owner().to_owned(),
            Reject::LastOwner => self.reject_last_owner().to_owned(),
            Reject::StillPublishes => self.reject_still_publishes().to_owned(),
            Reject::RoleInUse => self.reject_role_in_use().to_owned(),
            Reject::Plan { refusal } => texts.plan.refusal(refusal),
            Reject::ConversationChanged => self.reject_conversation_changed().to_owned(),
            Reject::CannotEdit { network, why } => self.root().edits.obstacle(*why, *network),
            Reject::EditedMeanwhile => self.root().edits.edited_meanwhile().to_owned(),
            Reject::IsEdit => self.root().edits.is_edit().to_owned(),
            Reject::CannotRepost { network, why } => self.root().reposts.obstacle(*why, *network),
            Reject::IsRepost => self.root().reposts.is_repost().to_owned(),
            Reject::IsReply => self.reject_is_reply().to_owned(),
            Reject::LabelAsked => self.reject_label_asked().to_owned(),
            Reject::LastColumn => self.reject_last_column().to_owned(),
            Reject::OtherAccount => self.reject_other_account().to_owned(),
            // the rest are answers to the publisher, not to a user
            other => self.reject_other(&other.to_string()),
        }
    }

    fn field(self, field: Field) -> &'static str {
        match field {
            Field::Name => self.field_name(),
            Field::Voice => self.field_voice(),
            Field::Audience => self.field_audience(),
            Field::Accounts => self.field_accounts(),
            Field::Title => self.field_title(),
            Field::Text => self.field_text(),
            Field::Parts => self.field_parts(),
            Field::Images => self.field_images(),
            Field::AltText => self.field_alt_text(),
            Field::ContentWarning => self.field_content_warning(),
            Field::Grace => self.field_grace(),
            Field::Posts => self.field_posts(),
            Field::Rule => self.field_rule(),
            Field::Slots => self.field_slots(),
            Field::Note => self.field_note(),
            Field::Link => self.field_link(),
            Field::Card => self.field_card(),
            Field::LinkTag => self.field_link_tag(),
            Field::Wait => self.field_wait(),
            Field::Tags => self.field_tags(),
            Field::Tag => self.field_tag(),
            Field::Ideas => self.field_ideas(),
            Field::Snippets => self.field_snippets(),
            Field::Comments => self.field_comments(),
            Field::Days => self.field_days(),
            Field::Entries => self.field_entries(),
            Field::Columns => self.field_columns(),
            Field::Folder => self.field_folder(),
            Field::Files => self.field_files(),
            Field::Owners => self.field_owners(),
            Field::Personas => self.field_personas(),
            Field::Profile => self.field_profile(),
            Field::Steps => self.field_steps(),
            Field::Approvers => self.field_approvers(),
            Field::Chains => self.field_chains(),
            Field::Conditions => self.field_conditions(),
            Field::Quorum => self.field_quorum(),
            Field::Deadline => self.field_deadline(),
            Field::Request => self.field_request(),
            Field::Roles => self.field_roles(),
            Field::Detail => self.field_detail(),
        }
    }
}
