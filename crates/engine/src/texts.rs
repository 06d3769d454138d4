//! The engine's texts, from `locales/*/engine-*.ftl`. `Engine::texts` has them in the user's language.

locale::texts! {
    "engine-":
    automations,
    backup,
    best_times,
    campaigns,
    connect,
    connection_check,
    edits,
    feeds,
    inbox,
    listening,
    machine,
    metrics,
    notices,
    publisher,
    recipes,
    recommendations,
    remote_scheduling,
    replies,
    reports,
    semantic_search,
    services,
    sorting,
    trends,
    vault,
}
