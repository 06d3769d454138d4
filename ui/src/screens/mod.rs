//! One folder per screen. The table of routes and sidebar entries is in [`ui_state::screens`].

pub mod accounts;
pub mod alarms;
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
pub mod cards;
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
pub mod proxy;
pub mod queues;
pub mod recommendations;
pub mod reposts;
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
pub mod video_editor;
pub mod website;
pub mod week_plan;
pub mod welcome;
pub mod white_label;
pub mod zones;

pub use ui_state::screens::Route;
use yew::prelude::*;

use crate::backend::PersonaScope;

/// The frame draws this one itself, so its code is in the first WASM file.
pub use self::today::TodayScreen as FirstScreen;

/// Only [`crate::later`] calls this, which keeps the screens' code out of the first WASM file.
pub fn draw(route: Route) -> Html {
    match route {
        Route::Today => html! { <today::TodayScreen /> },
        Route::Compose => html! { <compose::ComposeScreen /> },
        Route::Calendar => html! { <calendar::CalendarScreen /> },
        Route::Inbox => html! { <inbox::InboxScreen /> },
        Route::Approvals => html! { <approvals::ApprovalsScreen /> },
        Route::Insights => html! { <insights::InsightsScreen /> },
        Route::Ideas => html! { <ideas::IdeasScreen /> },
        Route::Trends => html! { <trends::TrendsScreen /> },
        Route::Listening => html! { <listening::ListeningScreen /> },
        Route::Library => html! { <library::LibraryScreen /> },
        Route::Automations => html! { <automations::AutomationsScreen /> },
        Route::Accounts => html! { <accounts::AccountsScreen /> },
        Route::Personas | Route::Audiences | Route::Facts | Route::Queues | Route::Brand | Route::Shared => {
            html! { <personas::PersonasScreen tab={route} /> }
        }
        Route::Website => html! { <website::WebsiteScreen /> },
        Route::Team => {
            html! { <ContextProvider<PersonaScope> context={PersonaScope(None)}><team::TeamScreen /></ContextProvider<PersonaScope>> }
        }
        Route::Settings
        | Route::Publishing
        | Route::Notifications
        | Route::Ai
        | Route::Data
        | Route::Security
        | Route::Advanced
        | Route::About => html! { <settings::SettingsScreen page={route} /> },
        Route::Help => html! { <help::HelpScreen /> },
        Route::WeekPlan => html! { <week_plan::WeekPlanScreen /> },
        Route::InstagramGrid => html! { <instagram_grid::InstagramGridScreen /> },
        Route::Audit => html! { <audit::AuditScreen /> },
        Route::Api => html! { <api::ApiScreen /> },
        Route::WhiteLabel => html! { <white_label::WhiteLabelScreen /> },
        Route::SingleSignOn => html! { <sso::SingleSignOnScreen /> },
        Route::Privacy => html! { <privacy::PrivacyScreen /> },
        Route::Plan => html! { <plan::PlanScreen /> },
        Route::Plugins => html! { <plugins::PluginsScreen /> },
        Route::Vault => html! { <vault::VaultScreen /> },
        Route::Post { post } if post.is_edit() => html! { <edits::OpenEdit {post} /> },
        Route::Post { post } if post.is_repost() => html! { <reposts::RepostScreen {post} /> },
        Route::Post { post } if post.is_reply() => html! { <inbox::OpenReply {post} /> },
        Route::Post { post } => html! { <compose::ComposeScreen post={Some(post)} /> },
        // the frame draws these itself
        Route::Welcome | Route::Nowhere => Html::default(),
    }
}
