//! The engine's texts, from `locales/*/engine-*.ftl`. `Engine::texts` has them in the user's language.

mod dates;
mod deliveries;
mod edits;
pub mod naming;
mod overdue;
mod remote_scheduling;
mod replies;
mod reports;
mod reposts;

pub use self::dates::Dates;

locale::texts! {
    "engine-":
    alarms,
    ask,
    automations,
    backup,
    best_times,
    campaigns,
    catalogue,
    client_review,
    connect,
    connection_check,
    edits,
    facts,
    feeds,
    inbox,
    listening,
    machine,
    notices,
    overdue,
    pause,
    phone,
    photos,
    plugin_accounts,
    policies,
    proxy,
    publisher,
    questions,
    recommendations,
    remote_scheduling,
    replies,
    reports,
    reposts,
    semantic_search,
    services,
    shots,
    sorting,
    trends,
    vault,
    website,
    week_plan,
}

/// The connect guides, which the window reads too.
pub mod guides {
    locale::texts! { keyed network_guides }
}

impl Texts {
    pub fn network_guide(&self, key: domain::network::descriptor::TextKey) -> &'static str {
        guides::texts(self.language).network_guides.get(key.0)
    }

    pub fn metrics(&self) -> analytics::definitions::MetricsTexts {
        analytics::definitions::texts(self.language).metrics
    }
}
