//! Tells which network a table comes from, and in which zone that export writes its times.

use domain::network::Network;
use tabular::text::{fold, key};

use super::names::{is_dimension, term};
use super::tables::Table;

/// Columns that only one network's export has together, as terms or as the keys of their names.
const SIGNATURES: [(Network, &str); 6] = [
    (Network::X, "tweet_id, detail_expands"),
    (Network::LinkedIn, "postpublishdate, topdemographics, impressionstotal, clickthroughratectr, organic_followers"),
    (Network::Facebook, "page_id, page_name"),
    (Network::Instagram, "account_username"),
    (Network::Pinterest, "pinterest_link, audience_view"),
    (
        Network::YouTube,
        "video_published, impressions_click_through_rate, watch_time subscribers, watchtimehours, viewerage, viewergender",
    ),
];
/// Other networks have these names too, so they only choose an account and never refuse one.
const TIKTOK: &str = "video_views profile_views, videolink posttime, total_viewers, reachedaudience, topterritories, \
    difference_in_followers_from_previous_day, active_followers, gender distribution";

fn matches(table: &Table<'_>, signatures: &str) -> bool {
    let keys: Vec<String> = table.columns.iter().map(|column| key(column.name)).collect();
    let has = |name: &str| table.named(name).is_some() || keys.iter().any(|key| key == name);
    signatures.split(", ").any(|names| names.split(' ').all(has))
}

pub(super) fn network_in(title: &str) -> Option<Network> {
    let title = fold(title);
    [Network::Facebook, Network::Instagram].into_iter().find(|network| title.contains(network.wire()))
}

fn of_links(table: &Table<'_>) -> Option<Network> {
    // among unknown names, any column may hold the post's link
    let has_links = |column: &&super::tables::Column<'_>| {
        column.term.is_empty() && column.mostly(|value| value.starts_with("https://"))
    };
    let unknown = || table.columns.iter().find(has_links).filter(|_| table.named("text").is_none());
    let column = table.named("post_link").or_else(|| table.named("link")).or_else(unknown)?;
    let url = url::Url::parse(column.values.first()?).ok()?;
    match url.host_str()?.trim_start_matches("www.") {
        "x.com" | "twitter.com" => Some(Network::X),
        "linkedin.com" => Some(Network::LinkedIn),
        "facebook.com" => Some(Network::Facebook),
        "instagram.com" => Some(Network::Instagram),
        "tiktok.com" => Some(Network::TikTok),
        "youtube.com" | "youtu.be" if column.term == "post_link" => Some(Network::YouTube),
        "pinterest.com" => Some(Network::Pinterest),
        _ => None,
    }
}

fn of_names(table: &Table<'_>) -> Option<Network> {
    SIGNATURES.into_iter().find(|(_, signatures)| matches(table, signatures)).map(|(network, _)| network)
}

pub(super) fn network(table: &Table<'_>) -> Option<Network> {
    let is_metas = table.is_meta_daily || table.columns.first().is_some_and(|first| is_dimension(first.term));
    of_links(table).or_else(|| of_names(table)).or_else(|| network_in(table.title).filter(|_| is_metas))
}

/// The networks that a file can be from; empty for any.
pub(super) fn networks(tables: &[Table<'_>]) -> Vec<Network> {
    let named: Vec<Network> = tables.iter().filter_map(network).collect();
    if named.is_empty() && tables.iter().any(|table| table.is_meta_daily || is_meta_audience(table)) {
        return vec![Network::Instagram, Network::Facebook];
    }
    Network::ALL.into_iter().filter(|network| named.contains(network)).collect()
}

pub(super) fn likely_network(tables: &[Table<'_>]) -> Option<Network> {
    tables.iter().any(|table| matches(table, TIKTOK)).then_some(Network::TikTok)
}

/// A part of Audience.csv: the title is the dimension, and the header lists groups.
pub(super) fn is_meta_audience(table: &Table<'_>) -> bool {
    is_dimension(term(table.title)) && table.columns.iter().all(|column| column.term.is_empty())
}

/// The zone of a network's own table of posts. A user's own sheet has none, whatever it links to.
pub(super) fn zone(table: &Table<'_>) -> Option<&'static str> {
    let is_id = |value: &str| value.len() >= 12 && value.bytes().all(|byte| byte.is_ascii_digit());
    let has_two_ids = table.columns.iter().filter(|column| column.mostly(is_id)).count() > 1;
    let has_names =
        (of_names(table).is_some() && table.named("published").is_some()) || matches(table, "publishtime permalink");
    match network(table)? {
        // wherever the account is
        Network::Facebook | Network::Instagram if has_names || has_two_ids => Some("America/Los_Angeles"),
        // the times agree with the Unix time in each video's id
        Network::TikTok if table.named("published").and(table.named("video_views")).is_some() => Some("UTC"),
        Network::X | Network::LinkedIn if of_names(table).is_some() => Some("UTC"),
        _ => None,
    }
}
