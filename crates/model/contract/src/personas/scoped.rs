//! Running a command for one persona (ADR 169).

use domain::id::PersonaId;
use serde::{Deserialize, Serialize};

// every feature module, for the list of commands
use crate::*;

/// The field that any request may have besides its own: a persona's id, or `null` for all.
pub const FOR_PERSONA: &str = "for_persona";

/// A command that lists only what this persona owns or shares, and makes new data for it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ForPersona<C> {
    /// `None` for all personas.
    pub for_persona: Option<PersonaId>,
    #[serde(flatten)]
    pub command: C,
}

impl<C: Command> Command for ForPersona<C> {
    type Reply = C::Reply;
    const NAME: &'static str = C::NAME;
    const ACCESS: Access = C::ACCESS;
}

/// Whether [`FOR_PERSONA`] affects this command. The others ignore it.
pub fn follows_persona(command: &str) -> bool {
    FOLLOWING.contains(&command)
}

const FOLLOWING: &[&str] = &[
    accounts::ListAccounts::NAME,
    analytics::FindExternalPosts::NAME,
    analytics::GetCollection::NAME,
    analytics::GetInsights::NAME,
    approvals::GetToApprove::NAME,
    approvals::ListApprovals::NAME,
    ask::AskAssistant::NAME,
    ask::ClearAssistantChat::NAME,
    ask::GetAssistantChat::NAME,
    assistant::PlanWeek::NAME,
    attachments::ImportAttachment::NAME,
    attachments::SaveVideoFrame::NAME,
    audiences::ListAudiences::NAME,
    automations::GetAutomationInbox::NAME,
    automations::ListAutomationRuns::NAME,
    automations::ListAutomations::NAME,
    bursts::ListReplyBursts::NAME,
    calendar::GetCalendar::NAME,
    campaigns::GetCampaignResults::NAME,
    campaigns::ListCampaigns::NAME,
    cards::ReadCard::NAME,
    contacts::ListContacts::NAME,
    contacts::SaveContact::NAME,
    entries::SaveEntry::NAME,
    export::ExportPosts::NAME,
    facts::ListFacts::NAME,
    facts::ListOutdatedPosts::NAME,
    hashtags::FindHashtags::NAME,
    ideas::DraftIdea::NAME,
    ideas::GetIdeas::NAME,
    ideas::ListDatedIdeas::NAME,
    ideas::SaveIdea::NAME,
    image_cards::ListCardTemplates::NAME,
    image_cards::ListOutdatedCards::NAME,
    image_cards::MakeCarousel::NAME,
    image_cards::PreviewCard::NAME,
    image_cards::RenderCard::NAME,
    image_cards::SaveCardTemplate::NAME,
    import::ImportPosts::NAME,
    import::PreviewImport::NAME,
    inbox::CollectInbox::NAME,
    inbox::GetInboxSummary::NAME,
    inbox::ListConversations::NAME,
    inbox::ListInboxAccounts::NAME,
    inbox_insights::GetInboxInsights::NAME,
    insights::GetAudience::NAME,
    insights::GetBestTimes::NAME,
    library::AddMedia::NAME,
    library::EditMedia::NAME,
    library::FileMedia::NAME,
    library::FitImage::NAME,
    library::GetMedia::NAME,
    library::ListMedia::NAME,
    library::ReadMedia::NAME,
    listening::AddCompetitor::NAME,
    listening::CollectCompetitors::NAME,
    listening::CompareCompetitors::NAME,
    listening::ListSearches::NAME,
    listening::RunSearches::NAME,
    listening::SaveSearch::NAME,
    metrics_import::ListMetricsImports::NAME,
    network::ListCosts::NAME,
    overdue::ListOverdue::NAME,
    people::FindPeople::NAME,
    photos::EditPhoto::NAME,
    photos::GetPhotoLogo::NAME,
    posts::CountPosts::NAME,
    posts::CreatePost::NAME,
    posts::FindPosts::NAME,
    posts::GetToday::NAME,
    posts::ImportImage::NAME,
    posts::ListLabels::NAME,
    posts::ListPosts::NAME,
    queues::ListQueues::NAME,
    recommendations::DismissRecommendation::NAME,
    recommendations::FollowRecommendation::NAME,
    recommendations::ListRecommendations::NAME,
    remote_scheduling::ListRemoteWarnings::NAME,
    replies::ListReplies::NAME,
    reports::ExportReport::NAME,
    reports::GetReportDefaults::NAME,
    reports::ListReportPresets::NAME,
    reports::PreviewReport::NAME,
    semantic_search::FindPostsByMeaning::NAME,
    series::ListSeries::NAME,
    service_import::ImportFromService::NAME,
    snippets::DraftTemplate::NAME,
    snippets::ListSnippets::NAME,
    trash::ListTrash::NAME,
    trends::CheckTrends::NAME,
    trends::DraftTrend::NAME,
    trends::ListTrends::NAME,
    trends::SaveTrendAsIdea::NAME,
    trends::SaveTrendSource::NAME,
    upcoming::GetUpcoming::NAME,
    video_editor::EditVideo::NAME,
    video_editor::SaveCaptionFile::NAME,
    videos::EncodeVideo::NAME,
    videos::FinishVideo::NAME,
    week_brief::GetWeekBrief::NAME,
    week_brief::ImportWeekPlan::NAME,
    week_plan::CancelDraftWeek::NAME,
    week_plan::DraftWeek::NAME,
    week_plan::ForgetPlanLessons::NAME,
    week_plan::ListPlanLessons::NAME,
    week_plan::ListPlannedDrafts::NAME,
    zones::ListZoneChanges::NAME,
];
