//! What the columns of a table mean: by their names and the network, or else by a known layout.

use contract::metrics_import::{LeftOut, MetricField as Field};
use domain::network::Network;
use tabular::clock;
use tabular::text::fold;

use super::cells::{change, is_number};
use super::exports::is_meta_audience;
use super::names::{is_dimension, is_one_of};
use super::tables::{Column, Table};
use super::times::is_date;

/// The terms that a field is read from, best first.
const fn sources(field: Field, network: Option<Network>) -> &'static str {
    match (field, network) {
        (Field::Date, _) => "published video_published date day time",
        (Field::PostId, Some(Network::YouTube)) => "post_id content id",
        (Field::PostId, _) => "post_id tweet_id video_asset_id id",
        (Field::Link, _) => "post_link pinterest_link link",
        (Field::Text, _) => "text",
        (Field::Format, _) => "content_type post_type",
        (Field::Account, _) => "account_username page_name account",
        // its impressions are thumbnails shown
        (Field::Views, Some(Network::YouTube)) => "views total_views video_views",
        // their views count videos only
        (Field::Views, Some(Network::X | Network::LinkedIn | Network::Pinterest)) => "impressions views total_views",
        (Field::Views, _) => "views total_views impressions video_views",
        (Field::Reach, _) => "reach viewers total_viewers",
        (Field::Likes, _) => "likes reactions",
        (Field::Replies, _) => "replies comments",
        (Field::Reposts, _) => "reposts shares",
        (Field::Quotes, _) => "quotes",
        (Field::Saves, _) => "saves",
        (Field::Clicks, _) => "link_clicks clicks",
        (Field::Engagements, _) => "engagements",
        (Field::Followers, Some(Network::YouTube)) => "followers",
        (Field::Followers, _) => "followers subscribers",
        (Field::Follows, _) => "follows",
        (Field::Unfollows, _) => "unfollows",
        (Field::NetFollows, Some(Network::YouTube)) => "net_growth subscribers",
        (Field::NetFollows, _) => "net_growth",
        (Field::Dimension, _) => "dimension",
        (Field::Group, _) => "value",
        (Field::Share, _) => "percentage",
        (Field::GroupSize | Field::Time, _) => "",
    }
}

/// The usual columns of the networks' exports. `_` is one that isn't read, and `..` stands for any further ones.
const LAYOUTS: [(Network, &str); 14] = [
    (
        Network::Instagram,
        "post_id _ account_username _ text _ published post_link post_type _ _ views reach likes shares follows comments saves",
    ),
    (Network::Instagram, "post_id _ account_username _ text _ published post_link post_type .."),
    (
        Network::Facebook,
        "post_id _ page_name text text _ published _ post_link _ _ post_type _ _ _ _ _ views reach engagements reactions comments shares ..",
    ),
    (
        Network::X,
        "post_id date text post_link impressions likes engagements saves _ follows replies reposts _ _ link_clicks ..",
    ),
    (Network::X, "date impressions likes engagements saves _ follows unfollows replies reposts _ _ _ _"),
    (Network::X, "tweet_id post_link text time impressions engagements _ reposts replies likes _ link_clicks .."),
    (Network::YouTube, "content text video_published _ views _ subscribers .."),
    (Network::YouTube, "date views _ subscribers _ _"),
    (Network::YouTube, "date views _ _"),
    (Network::TikTok, "date video_views _ likes comments shares"),
    (Network::TikTok, "_ text post_link published likes comments shares total_views"),
    (Network::TikTok, "text post_link published video_views likes comments shares saves"),
    (
        Network::LinkedIn,
        "text post_link post_type _ _ published _ _ _ impressions _ _ clicks _ likes comments reposts follows _ content_type",
    ),
    (Network::LinkedIn, "date _ _ impressions reach _ _ clicks _ _ reactions _ _ comments _ _ reposts _ _ _"),
];

pub(super) fn recognise(table: &mut Table<'_>, network: Option<Network>) {
    table.columns.iter_mut().for_each(|column| column.field = None);
    if recognise_audience(table, network) {
        return;
    }
    for field in Field::ALL {
        let ranked =
            table.columns.iter_mut().filter_map(|column| Some((rank(column, sources(field, network))?, column)));
        if let Some((_, best)) = ranked.min_by_key(|(rank, _)| *rank) {
            best.field = Some(field);
        }
    }
    let counts_new = table.named("organic_followers").is_some();
    let has_both = table.has(Field::Follows) && table.has(Field::Unfollows);
    for column in &mut table.columns {
        column.field = match (column.field, column.term) {
            // on a LinkedIn page, "Total followers" is the sum of that day's organic and sponsored new followers
            (Some(Field::Followers), _) if counts_new => Some(Field::Follows),
            (Some(Field::NetFollows), _) if has_both => None,
            // Meta leaves either the title or the description empty
            (None, "text") => Some(Field::Text),
            (None, "time" | "published") if column.mostly(is_time_of_day) => Some(Field::Time),
            (field, _) => field,
        };
    }
}

fn is_time_of_day(value: &str) -> bool {
    value.contains(':') && clock::parse(value).is_some()
}

/// How good a source a column is: the lower, the better.
fn rank(column: &Column<'_>, terms: &str) -> Option<(bool, usize, bool)> {
    let place = terms.split_whitespace().position(|term| term == column.term)?;
    let name = fold(column.name);
    // a total is better than its organic or sponsored part
    let is_part = ["(org", "(spons", "(gespons", "(paid", "(patroc"].iter().any(|part| name.contains(part));
    let is_rate = column.term != "percentage"
        && (name.contains('%') || (column.term == "engagements" && column.mostly(|value| value.ends_with('%'))));
    // in Meta's table of posts, "Date" says "Lifetime"
    let is_label = column.term == "date" && column.mostly(|value| !value.contains(char::is_numeric));
    (!is_rate && !is_label && !column.mostly(is_time_of_day)).then_some((column.values.is_empty(), place, is_part))
}

/// Maps a table that splits an audience into groups. Returns whether it is one.
fn recognise_audience(table: &mut Table<'_>, network: Option<Network>) -> bool {
    let is_dated = table.named("published video_published date day time text post_link dimension").is_some();
    if is_dated && table.named("active_followers").is_none() {
        return false;
    }
    let is_by_age_and_gender = matches!(table.columns.as_slice(), [age, rest @ ..]
        if age.term == "age" && rest.len() > 1 && rest.iter().all(|column| column.term.is_empty()));
    if is_meta_audience(table) || is_by_age_and_gender {
        for column in &mut table.columns {
            column.field =
                Some(if column.name.is_empty() || column.term == "age" { Field::Group } else { Field::Share });
        }
        return true;
    }
    // YouTube Studio has many more breakdowns, always in the first column
    let is_breakdown = |first: &Column<'_>| {
        first.term == "content_type"
            || (first.term.is_empty() && !first.mostly(|value| is_date(value) || is_number(&value.replace('-', ""))))
    };
    let other = (network == Some(Network::YouTube)
        && table.columns.first().is_some_and(is_breakdown)
        && !table.columns.iter().any(|column| column.mostly(is_date)))
    .then_some(0);
    let Some(last) = table.columns.iter().rposition(|column| is_dimension(column.term)).or(other) else { return false };
    let (groups, figures) = table.columns.split_at_mut(last + 1);
    let sizes = "percentage value views total_views followers active_followers";
    let Some(size) = figures.iter_mut().find(|column| is_one_of(column.term, sizes)) else { return false };
    let is_share = size.term == "percentage" || size.name.contains('%') || size.mostly(|value| value.ends_with('%'));
    size.field = Some(if is_share { Field::Share } else { Field::GroupSize });
    // a city's id comes before its name
    let mut seen = Vec::new();
    for column in groups.iter_mut().rev() {
        if seen.is_empty() || (is_dimension(column.term) && !seen.contains(&column.term)) {
            column.field = Some(Field::Group);
            seen.push(column.term);
        }
    }
    true
}

/// Maps columns with unknown names by their values. Returns whether it mapped any.
pub(super) fn suggest(table: &mut Table<'_>, network: Option<Network>) -> bool {
    suggest_layout(table, network) || suggest_date(table)
}

/// The only column of dates, in a table whose figures are known.
fn suggest_date(table: &mut Table<'_>) -> bool {
    if table.kind() != Err(LeftOut::NoDates) {
        return false;
    }
    let mut dated = table.columns.iter_mut().filter(|column| column.term.is_empty() && column.mostly(is_date));
    let (Some(column), None) = (dated.next(), dated.next()) else { return false };
    column.field = Some(Field::Date);
    true
}

/// The layout that the values fit, in a table whose names are mostly unknown.
fn suggest_layout(table: &mut Table<'_>, network: Option<Network>) -> bool {
    let unknown = table.columns.iter().filter(|column| column.term.is_empty()).count();
    let has_views = table.kind().is_ok() && table.has(Field::Views);
    if has_views || table.has(Field::Group) || 2 * unknown <= table.columns.len() {
        return false;
    }
    let fits = |layout: &str| {
        let (count, is_open) = (layout.split(' ').count(), layout.ends_with(".."));
        (table.columns.len() == count || (is_open && table.columns.len() + 1 >= count))
            && table.columns.iter().zip(layout.split(' ')).all(|(column, term)| could_be(column, term))
    };
    let found = LAYOUTS.into_iter().find(|(of, layout)| Some(*of) == network && fits(layout));
    let Some((_, layout)) = found else { return false };
    for (column, term) in table.columns.iter_mut().zip(layout.split(' ')).filter(|(column, _)| column.term.is_empty()) {
        column.term = term;
    }
    recognise(table, network);
    true
}

fn could_be(column: &Column<'_>, term: &str) -> bool {
    match term {
        "published" | "video_published" | "date" | "time" => column.mostly(is_date),
        "post_link" => column.mostly(|value| value.starts_with("http")),
        "_" | ".." | "content" => true,
        "text" | "post_type" | "content_type" | "account_username" | "page_name" => !column.mostly(is_number),
        _ if !column.term.is_empty() && column.term != term => false,
        "post_id" | "tweet_id" => column.mostly(is_number),
        _ => column.values.is_empty() || column.mostly(|value| change(value).is_ok()),
    }
}
