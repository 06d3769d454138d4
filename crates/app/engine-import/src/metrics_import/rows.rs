//! Turns the rows of recognised tables into readings.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use analytics::merge;
use contract::ApiError;
use contract::metrics_import::{MetricField as Field, ReadingNote, SkipReason, SkippedRow, TableKind, TimeExample};
use domain::metrics::{AccountDay, Demographic, Figures, Format, Metric, PostReading};
use domain::network::Network;
use engine_core::transfers::Transfer;
use jiff::Timestamp;
use jiff::civil::{Date, Time};
use jiff::tz::TimeZone;
use tabular::dates::{self, Moment, Order};
use tabular::text::key;
use tabular::{Row, clock};

use super::names::{is_dimension, is_one_of, term};
use super::tables::{Column, Table};
use super::{audience, cells, excerpt, exports, times};

/// Skipped rows that are listed.
const PROBLEMS_MAX: usize = 50;
/// In the order of [`Metric::ALL`].
const FIGURES: [Field; 9] = [
    Field::Views,
    Field::Reach,
    Field::Likes,
    Field::Replies,
    Field::Reposts,
    Field::Quotes,
    Field::Saves,
    Field::Clicks,
    Field::Engagements,
];

#[derive(Debug)]
pub(super) struct Context<'a> {
    pub network: Option<Network>,
    pub order: Option<Order>,
    pub year: Option<i16>,
    /// Of the file's times.
    pub zone: TimeZone,
    /// Of dates without a time, so that they stay on their day.
    pub home: TimeZone,
    pub now: Timestamp,
    /// The keys of the account's handle and name.
    pub names: Vec<String>,
    pub transfer: &'a Transfer,
}

#[derive(Debug, Default)]
pub(super) struct Found {
    /// By id, link, or time and text. One post may be in several tables, with other figures in each.
    pub posts: BTreeMap<String, PostReading>,
    pub days: BTreeMap<Date, AccountDay>,
    pub demographics: Vec<Demographic>,
    pub dates: BTreeSet<Date>,
    pub skipped: u64,
    pub problems: Vec<SkippedRow>,
    pub notes: BTreeSet<ReadingNote>,
    pub year: Option<i16>,
    pub time_example: Option<TimeExample>,
}

/// Why a row is left out, and the field that shows it.
type Skip = (Field, SkipReason);

/// The figures of [`FIGURES`], then followers, follows and unfollows.
type Counts = [Option<i64>; 12];
const FOLLOWERS: usize = 9;

/// The rows of one table that are about the same post or day.
#[derive(Debug, Default)]
struct Subject {
    post: Option<PostReading>,
    day: Date,
    counts: Counts,
    parts: BTreeSet<String>,
}

impl Subject {
    /// `part` tells the row from the others. A total replaces its parts.
    fn add(&mut self, part: String, counts: Counts) -> Result<(), Skip> {
        if self.parts.contains(&part) {
            return Err((Field::Date, SkipReason::Repeated));
        }
        if self.parts.is_empty() || part == "total" {
            self.counts = counts;
        } else if !self.parts.contains("total") {
            for (at, (sum, count)) in self.counts.iter_mut().zip(counts).enumerate() {
                let counts_people = at == Metric::Reach as usize || at == FOLLOWERS;
                *sum = sum.iter().copied().chain(count).reduce(i64::saturating_add).filter(|_| !counts_people);
            }
        }
        self.parts.insert(part);
        Ok(())
    }

    fn as_day(&self) -> AccountDay {
        let [.., followers, follows, unfollows] = self.counts.map(|count| count.map(i64::unsigned_abs));
        let day = AccountDay { day: self.day, followers, follows, unfollows, ..AccountDay::default() };
        day.with_net(|metric| *self.counts.get(metric as usize)?)
    }
}

/// The column by which a table splits its posts or days, as YouTube's chart data and Meta's daily view do.
pub(super) fn breakdown<'t, 'a>(table: &'t Table<'a>, network: Option<Network>) -> Option<&'t Column<'a>> {
    let is_youtube = network == Some(Network::YouTube);
    let mut open = table.columns.iter().filter(|column| matches!(column.field, None | Some(Field::Format)));
    match table.kind().ok()? {
        TableKind::Posts if is_youtube || exports::zone(table).is_some() => {
            open.find(|column| column.term == "date" && column.mostly(times::is_date))
        }
        TableKind::Days => open.find(|column| {
            let has_words = column.mostly(|value| value.contains(char::is_alphabetic));
            is_dimension(column.term) || (is_youtube && column.at == 1 && has_words)
        }),
        _ => None,
    }
}

impl Found {
    pub fn skip(&mut self, table: &Table<'_>, row: &Row, (value, column): (&str, &str), reason: SkipReason) {
        self.skipped += 1;
        if self.problems.len() < PROBLEMS_MAX {
            let [sheet, column, value] = [table.sheet.name.as_str(), column, value].map(excerpt);
            self.problems.push(SkippedRow { sheet, line: row.line, column, value, reason });
        }
    }

    /// Figures from earlier tables stay.
    pub fn read(&mut self, table: &Table<'_>, context: &Context<'_>) -> Result<(), ApiError> {
        let Ok(kind) = table.kind() else { return Ok(()) };
        if kind == TableKind::Demographics {
            audience::read(table, context.network, self);
            return Ok(());
        }
        let accounts: BTreeSet<&str> = table.rows.iter().map(|row| table.cell(row, Field::Account).0).collect();
        let is_shared = accounts.iter().filter(|name| !name.is_empty()).count() > 1;
        let completed = times::complete_years(table, context);
        self.year = self.year.max(completed.iter().flatten().map(|day| day.date.year()).max());
        let split = breakdown(table, context.network);
        let funding = table.columns.iter().find(|column| {
            column.mostly(|value| is_one_of(term(value), "organic sponsored total")) && column.term == "post_type"
        });
        let (mut completed, mut subjects) = (completed.into_iter(), HashMap::<String, Subject>::new());
        for row in &table.rows {
            context.transfer.wanted()?;
            context.transfer.step();
            let reader = Reader { table, row, context, completed: completed.next().flatten() };
            let part = match split.or(funding).map(|column| row.get(column.at)) {
                Some(part) if term(part) == "total" => "total".to_owned(),
                // a post has a row for each campaign
                Some(_) if split.is_none() => row.cells().collect(),
                part => part.unwrap_or_default().to_owned(),
            };
            let outcome = if row.width() > table.header.fields.max(table.header.width()) {
                Err((Field::Date, SkipReason::TooManyFields))
            } else if is_shared && !context.names.contains(&key(reader.text(Field::Account))) {
                Err((Field::Account, SkipReason::OtherAccount))
            } else {
                self.subject(&reader, kind, split.is_some()).and_then(|(name, subject)| {
                    let counts = subject.counts;
                    subjects.entry(name).or_insert(subject).add(part, counts)
                })
            };
            if let Err((field, reason)) = outcome {
                self.skip(table, row, table.cell(row, field), reason);
            }
        }
        let note = if split.is_some() { ReadingNote::RowsAdded } else { ReadingNote::SponsoredIncluded };
        for (name, subject) in subjects {
            self.keep(name, subject, note);
        }
        if kind == TableKind::Days {
            self.add_total_followers(table, context);
        } else if split.is_some() || table.named("video_published").is_some() {
            self.notes.insert(ReadingNote::PeriodFigures);
        }
        Ok(())
    }

    fn subject(&mut self, reader: &Reader<'_>, kind: TableKind, is_split: bool) -> Result<(String, Subject), Skip> {
        let (moment, at) = reader.moment()?;
        // only a change over a day or a period can be negative
        let is_change = kind == TableKind::Days || is_split || reader.context.network == Some(Network::YouTube);
        let mut subject = Subject { day: moment.date, ..Subject::default() };
        for (count, field) in subject.counts.iter_mut().zip(FIGURES) {
            *count = reader.count(field, is_change && field != Field::Reach)?;
        }
        if kind == TableKind::Days {
            let [.., followers, follows, unfollows] = &mut subject.counts;
            *followers = reader.count(Field::Followers, false)?;
            (*follows, *unfollows) = reader.follows()?;
            return Ok((moment.date.to_string(), subject));
        }
        let post = reader.post(at, moment.time.is_some());
        let name = [&post.remote_id, &post.url].into_iter().find(|name| !name.is_empty()).cloned();
        let name = name.or_else(|| (!post.text.is_empty()).then(|| format!("{at} {}", post.text)));
        if post.has_time && moment.zone.is_none() && self.time_example.is_none() {
            let written = format!("{} {}", reader.text(Field::Date), reader.text(Field::Time));
            self.time_example = Some(TimeExample { written: excerpt(written.trim()), read_as: at });
        }
        Ok((name.ok_or((Field::Text, SkipReason::NoPost))?, Subject { post: Some(post), ..subject }))
    }

    /// `note` applies if the subject has several rows and no earlier table has it.
    fn keep(&mut self, name: String, subject: Subject, note: ReadingNote) {
        let (day, known) = (subject.as_day(), self.posts.len() + self.days.len());
        match subject.post {
            Some(post) => {
                let post = self.posts.entry(name).or_insert(post);
                post.figures = post.figures.or(&day.activity);
            }
            None if day.is_empty() => return,
            None => {
                self.days.entry(day.day).and_modify(|known| *known = merge::day(&day, known)).or_insert(day);
            }
        }
        self.dates.insert(day.day);
        if subject.parts.len() > 1 && self.posts.len() + self.days.len() > known {
            self.notes.insert(note);
        }
    }

    /// A LinkedIn member's export has "Total followers on 9/25/2031:" and the count above its table of new followers.
    fn add_total_followers(&mut self, table: &Table<'_>, context: &Context<'_>) {
        let total = |row: &Row| {
            let (label, date) = row.get(0).trim_end_matches([':', ' ', '\u{A0}']).rsplit_once(' ')?;
            label.split([' ', '\'', '’', ':']).find(|word| is_one_of(term(word), "followers subscribers"))?;
            Some((dates::parse(date, context.order).ok()?.date, cells::count(row.get(1)).ok()??))
        };
        if let Some((day, followers)) = table.sheet.rows.iter().take(tabular::HEAD_MAX).find_map(total) {
            self.days.entry(day).or_insert(AccountDay { day, ..AccountDay::default() }).followers = Some(followers);
        }
    }
}

struct Reader<'a> {
    table: &'a Table<'a>,
    row: &'a Row,
    context: &'a Context<'a>,
    /// The row's date, if the file gives no year.
    completed: Option<Moment>,
}

impl Reader<'_> {
    fn text(&self, field: Field) -> &str {
        self.table.cell(self.row, field).0
    }

    fn count(&self, field: Field, can_be_negative: bool) -> Result<Option<i64>, Skip> {
        match cells::change(self.text(field)) {
            Ok(Some(..0)) if !can_be_negative => Err((field, SkipReason::NotACount)),
            count => count.map_err(|reason| (field, reason)),
        }
    }

    /// New and lost followers. A net change counts as one or the other.
    fn follows(&self) -> Result<(Option<i64>, Option<i64>), Skip> {
        let (gained, lost) = (self.count(Field::Follows, true)?, self.count(Field::Unfollows, true)?.map(i64::abs));
        let net = self.count(Field::NetFollows, true)?;
        let net = net.or(gained.filter(|gained| *gained < 0).map(|gained| gained - lost.unwrap_or(0)));
        let Some(net) = net else { return Ok((gained, lost)) };
        let gained = gained.unwrap_or(net + lost.unwrap_or(0)).max(net).max(0);
        Ok((Some(gained), Some(gained - net)))
    }

    fn post(&self, published_at: Timestamp, has_time: bool) -> PostReading {
        let network = self.context.network;
        let text = engine_planning::export::original(self.text(Field::Text));
        let text = if network == Some(Network::X) { merge::unescape(text) } else { text.to_owned() };
        let mut url = cells::link(self.text(Field::Link));
        let (id, id_name) = self.table.cell(self.row, Field::PostId);
        // a video's id isn't its post's, so only the text can match the two
        let is_of_video = network == Some(Network::Facebook) && !text.is_empty() && term(id_name) == "video_asset_id";
        let remote_id = cells::post_id(if is_of_video { "" } else { id }, &url);
        if network == Some(Network::YouTube) && url.is_empty() && remote_id.len() == 11 {
            url = cells::link(&format!("https://www.youtube.com/watch?v={remote_id}"));
        }
        let format = match cells::format(self.text(Field::Format)) {
            Format::Unknown if is_of_video || url.contains("/video/") || url.contains("/watch?") => Format::Video,
            format => format,
        };
        let has_link = text.contains("https://") || text.contains("http://");
        PostReading { remote_id, url, published_at, has_time, text, format, has_link, figures: Figures::default() }
    }

    /// A date without a time counts as noon.
    fn moment(&self) -> Result<(Moment, Timestamp), Skip> {
        let (context, unreadable) = (self.context, (Field::Date, SkipReason::NotADate));
        let moment = self.completed.clone().or_else(|| dates::parse(self.text(Field::Date), context.order).ok());
        let mut moment = moment.ok_or(unreadable)?;
        let time = self.text(Field::Time);
        if !time.is_empty() {
            let clock = clock::parse(time).ok_or((Field::Time, SkipReason::NotADate))?;
            (moment.time, moment.zone) = (Some(clock.time), clock.zone.or(moment.zone));
        }
        let zone = moment.zone.as_ref().unwrap_or(if moment.time.is_some() { &context.zone } else { &context.home });
        let local = moment.date.to_datetime(moment.time.unwrap_or(Time::constant(12, 0, 0, 0)));
        let at = zone.to_timestamp(local).map_err(|_| unreadable)?;
        // the network's day may be ahead of ours
        if at.duration_since(context.now).as_hours() > 36 {
            return Err((Field::Date, SkipReason::InTheFuture));
        }
        Ok((moment, at))
    }
}
