//! One folder per screen, and the table that gives each its route, sidebar entry, palette command, keys and lazy loading.

pub mod accounts;
pub mod api;
pub mod approvals;
pub mod ask;
pub mod assistant;
pub mod audiences;
pub mod audit;
pub mod automations;
pub mod backup;
pub mod calendar;
pub mod campaigns;
pub mod compose;
pub mod contacts;
pub mod crop;
pub mod edits;
pub mod export;
pub mod facts;
pub mod help;
pub mod ideas;
pub mod import;
pub mod inbox;
pub mod insights;
pub mod insights_files;
pub mod instagram_grid;
pub mod library;
pub mod listening;
pub mod machine;
pub mod networks;
pub mod personas;
pub mod plan;
pub mod plugins;
pub mod privacy;
pub mod queues;
pub mod recommendations;
pub mod series;
pub mod settings;
pub mod snippets;
pub mod sorting;
pub mod sso;
pub mod start_error;
pub mod team;
pub mod today;
pub mod trash;
pub mod trends;
pub mod vault;
pub mod welcome;
pub mod white_label;
pub mod zones;

/// The frame draws this one itself, so its code is in the first WASM file.
pub use self::today::TodayScreen as FirstScreen;
use crate::components::Icon;
use crate::screen::{Entry, Group, screens};

// in the order of the sidebar; a row without an entry is only reached from other screens
screens! {
    Today "/" => today::TodayScreen,
        Entry::new(Icon::Today, |t| t.frame.today(), "t", |t| t.commands.go_to_today());
    Compose "/compose" => compose::ComposeScreen,
        Entry::new(Icon::Compose, |t| t.frame.compose(), "w", |t| t.commands.go_to_compose())
            .with_shortcuts(compose::SHORTCUTS);
    Calendar "/calendar" => calendar::CalendarScreen,
        Entry::new(Icon::Calendar, |t| t.frame.calendar(), "c", |t| t.commands.go_to_calendar())
            .with_shortcuts(calendar::texts::SHORTCUTS);
    Inbox "/inbox" => inbox::InboxScreen, inbox::ENTRY;
    Approvals "/approvals" => approvals::ApprovalsScreen,
        Entry::new(Icon::Signed, |t| t.approvals.title(), "v", |t| t.commands.go_to_approvals())
            .shown_if(|workspace| workspace.has_chains);
    Insights "/insights" => insights::InsightsScreen, insights::ENTRY;
    Ideas "/ideas" => ideas::IdeasScreen,
        Entry::new(Icon::Idea, |t| t.ideas.title(), "i", |t| t.commands.go_to_ideas())
            .with_shortcuts(&[assistant::PLAN_WEEK])
            .in_group(Group::Content);
    Trends "/trends" => trends::TrendsScreen, trends::ENTRY.in_group(Group::Content);
    Listening "/listening" => listening::ListeningScreen, listening::ENTRY.in_group(Group::Content);
    Library "/library" => library::LibraryScreen,
        Entry::new(Icon::Library, |t| t.library.title(), "l", |t| t.commands.go_to_library()).in_group(Group::Content);
    Automations "/automations" => automations::AutomationsScreen, automations::ENTRY.in_group(Group::Content);
    Accounts "/accounts" => accounts::AccountsScreen,
        Entry::new(Icon::Accounts, |t| t.frame.accounts(), "a", |t| t.commands.go_to_accounts()).in_group(Group::Workspace);
    Personas "/personas" => personas::PersonasScreen,
        Entry::new(Icon::Personas, |t| t.frame.personas(), "p", |t| t.commands.go_to_personas()).in_group(Group::Workspace);
    Audiences "/audiences" => audiences::AudiencesScreen, audiences::ENTRY.in_group(Group::Workspace);
    Facts "/facts" => facts::FactsScreen, facts::ENTRY.in_group(Group::Workspace);
    Team "/team" => team::TeamScreen,
        Entry::new(Icon::Team, |t| t.team.title(), "m", |t| t.commands.go_to_team())
            .in_group(Group::Workspace)
            .shown_if(|workspace| !workspace.is_sample || workspace.has_chains);
    Settings "/settings" => settings::SettingsScreen,
        Entry::new(Icon::Settings, |t| t.frame.settings(), "s", |t| t.commands.go_to_settings()).in_group(Group::Footer);
    Help "/help" => help::HelpScreen, help::ENTRY.in_group(Group::Footer);
    InstagramGrid "/instagram-grid" => instagram_grid::InstagramGridScreen;
    Audit "/audit" => audit::AuditScreen;
    Api "/api" => api::ApiScreen;
    WhiteLabel "/white-label" => white_label::WhiteLabelScreen;
    SingleSignOn "/single-sign-on" => sso::SingleSignOnScreen;
    Privacy "/privacy" => privacy::PrivacyScreen;
    Plan "/plan" => plan::PlanScreen;
    Plugins "/plugins" => plugins::PluginsScreen;
    Vault "/vault" => vault::VaultScreen;
}
