//! Each screen's logic, and the table that gives each its route, sidebar entry, palette command and keys.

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
pub mod crop;
pub mod edits;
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
pub mod queues;
pub mod settings;
pub mod snippets;
pub mod sorting;
pub mod team;
pub mod today;
pub mod trends;
pub mod vault;

use crate::components::Icon;
use crate::screen::{Entry, Group, screens};

// in the order of the sidebar; a row without an entry is only reached from other screens
screens! {
    Today "/" =>
        Entry::new(Icon::Today, |t| t.frame.today(), "t", |t| t.commands.go_to_today());
    Compose "/compose" =>
        Entry::new(Icon::Compose, |t| t.frame.compose(), "w", |t| t.commands.go_to_compose())
            .with_shortcuts(compose::SHORTCUTS);
    Calendar "/calendar" =>
        Entry::new(Icon::Calendar, |t| t.frame.calendar(), "c", |t| t.commands.go_to_calendar())
            .with_shortcuts(calendar::texts::SHORTCUTS);
    Inbox "/inbox" => inbox::ENTRY;
    Approvals "/approvals" =>
        Entry::new(Icon::Signed, |t| t.approvals.title(), "v", |t| t.commands.go_to_approvals())
            .shown_if(|workspace| workspace.has_chains);
    Insights "/insights" => insights::ENTRY;
    Ideas "/ideas" =>
        Entry::new(Icon::Idea, |t| t.ideas.title(), "i", |t| t.commands.go_to_ideas())
            .with_shortcuts(&[assistant::PLAN_WEEK])
            .in_group(Group::Content);
    Trends "/trends" => trends::ENTRY.in_group(Group::Content);
    Listening "/listening" => listening::ENTRY.in_group(Group::Content);
    Library "/library" =>
        Entry::new(Icon::Library, |t| t.library.title(), "l", |t| t.commands.go_to_library()).in_group(Group::Content);
    Automations "/automations" => automations::ENTRY.in_group(Group::Content);
    Accounts "/accounts" =>
        Entry::new(Icon::Accounts, |t| t.frame.accounts(), "a", |t| t.commands.go_to_accounts()).in_group(Group::Workspace);
    Personas "/personas" =>
        Entry::new(Icon::Personas, |t| t.frame.personas(), "p", |t| t.commands.go_to_personas()).in_group(Group::Workspace);
    Audiences "/audiences" => audiences::ENTRY.in_group(Group::Workspace);
    Facts "/facts" => facts::ENTRY.in_group(Group::Workspace);
    Team "/team" =>
        Entry::new(Icon::Team, |t| t.team.title(), "m", |t| t.commands.go_to_team())
            .in_group(Group::Workspace)
            .shown_if(|workspace| !workspace.is_sample || workspace.has_chains);
    Settings "/settings" =>
        Entry::new(Icon::Settings, |t| t.frame.settings(), "s", |t| t.commands.go_to_settings()).in_group(Group::Footer);
    Help "/help" => help::ENTRY.in_group(Group::Footer);
    InstagramGrid "/instagram-grid";
    Audit "/audit";
    Api "/api";
    WhiteLabel "/white-label";
    SingleSignOn "/single-sign-on";
    Privacy "/privacy";
    Plan "/plan";
    Plugins "/plugins";
    Vault "/vault";
}

#[cfg(test)]
mod tests {
    use yew_router::Routable;

    use super::*;

    #[test]
    fn every_place_has_an_address_that_leads_back() {
        let post = domain::id::PostId::new(uuid::Uuid::from_u128(7));
        for route in ROUTES.iter().copied().chain([Route::Post { post }, Route::Welcome]) {
            assert_eq!(Route::recognize(&route.to_path()), Some(route));
        }
        assert_eq!(Route::recognize("/compose/not-a-post"), Some(Route::Nowhere));
    }
}
