//! Running a command for one persona (ADR 169).

use domain::id::PersonaId;
use serde::{Deserialize, Serialize};

use crate::{Access, Command};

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
    "add_competitor",
    "add_media",
    "ask_assistant",
    "check_trends",
    "clear_assistant_chat",
    "collect_competitors",
    "collect_inbox",
    "compare_competitors",
    "count_posts",
    "create_post",
    "dismiss_recommendation",
    "draft_idea",
    "draft_template",
    "draft_trend",
    "encode_video",
    "export_posts",
    "export_report",
    "find_external_posts",
    "find_people",
    "find_posts",
    "find_posts_by_meaning",
    "finish_video",
    "follow_recommendation",
    "get_assistant_chat",
    "get_audience",
    "get_automation_inbox",
    "get_best_times",
    "get_calendar",
    "get_campaign_results",
    "get_collection",
    "get_ideas",
    "get_inbox_insights",
    "get_inbox_summary",
    "get_insights",
    "get_report_defaults",
    "get_to_approve",
    "get_today",
    "get_upcoming",
    "import_attachment",
    "import_from_service",
    "import_image",
    "import_posts",
    "list_accounts",
    "list_approvals",
    "list_audiences",
    "list_automation_runs",
    "list_automations",
    "list_campaigns",
    "list_contacts",
    "list_conversations",
    "list_costs",
    "list_facts",
    "list_inbox_accounts",
    "list_labels",
    "list_media",
    "list_metrics_imports",
    "list_outdated_posts",
    "list_posts",
    "list_queues",
    "list_recommendations",
    "list_remote_warnings",
    "list_replies",
    "list_reply_bursts",
    "list_report_presets",
    "list_searches",
    "list_series",
    "list_snippets",
    "list_trash",
    "list_trends",
    "list_zone_changes",
    "plan_week",
    "preview_import",
    "read_card",
    "read_media",
    "run_searches",
    "save_contact",
    "save_entry",
    "save_idea",
    "save_search",
    "save_trend_as_idea",
    "save_trend_source",
    "save_video_frame",
];
