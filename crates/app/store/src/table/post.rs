use std::collections::{BTreeMap, BTreeSet};

use domain::id::{PersonaId, PostId, SeriesId};
use domain::post::{Content, Draft, Post, PostStatus};
use jiff::Timestamp;
use sea_orm::entity::prelude::*;
use sea_orm::{DbBackend, ExprTrait, QueryOrder, QueryResult, QuerySelect, Select, Statement};

use crate::error::StoreError;
use crate::store::Store;
use crate::table::many::{execute_all, upsert};
use crate::table::{from_json, parsed, post_media, post_target, reply, signs, statement, to_json};
use crate::time::{instant, micros};

pub(crate) const TABLE: &str = "post";

/// As the index has it.
pub(super) const MERGED: &str = "SELECT id FROM post INDEXED BY post_merged WHERE deleted = 0 AND merged = 1";

const WITH_DAYS: &str = "SELECT id, data FROM post WHERE deleted = 0 AND status IN ('scheduled', 'your_turn') \
                         AND json_extract(data, '$.draft.days') IS NOT NULL";

/// Posts that have the same labels count together.
const LABELLED: &str = "SELECT labels, count(*) FROM post INDEXED BY post_labelled WHERE labels IS NOT NULL AND deleted = 0 GROUP BY labels";

/// The same, of some posts.
const LABELLED_OF: &str = "SELECT labels, count(*) FROM post WHERE id IN (SELECT value FROM json_each(?)) AND labels IS NOT NULL \
                           AND deleted = 0 GROUP BY labels";

// Without `n`, the number that the search index knows a post by: it is made by SQLite and never changes.
entity! {
    "post",
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: String,
    pub author: String,
    pub persona: Option<String>,
    pub status: String,
    pub deleted: bool,
    pub version: i64,
    pub due_at: Option<i64>,
    pub zone: Option<String>,
    pub created_at: i64,
    pub updated_at: i64,
    pub title: String,
    pub first_line: String,
    pub body: String,
    pub signs: String,
    pub series: Option<String>,
    pub labels: Option<String>,
    pub audience: Option<String>,
    pub merged: bool,
    pub data: String,
}

/// Those of these posts that are there.
pub(crate) async fn find_all(db: &impl ConnectionTrait, ids: &[PostId]) -> Result<BTreeMap<PostId, Post>, StoreError> {
    if ids.is_empty() {
        return Ok(BTreeMap::new());
    }
    let sql = "SELECT id, data FROM post WHERE id IN (SELECT value FROM json_each(?))";
    let listed = to_json(TABLE, "", &ids)?;
    let rows = db.query_all_raw(Statement::from_sql_and_values(DbBackend::Sqlite, sql, [listed.into()])).await?;
    let read = |row: &QueryResult| {
        let (id, data): (String, String) = (row.try_get_by_index(0)?, row.try_get_by_index(1)?);
        Ok((parsed(TABLE, &id, &id)?, from_json(TABLE, &id, &data)?))
    };
    rows.iter().map(read).collect()
}

/// Rows of one statement: each trip to the thread of the database costs as much as a few rows, and the search index is written to the
/// disk with each statement. SQLite takes 32,766 values.
pub(super) const AT_ONCE: usize = 1_000;

/// Keeps posts, each of them once.
pub(crate) async fn save_all(db: &impl ConnectionTrait, posts: &[&Post]) -> Result<(), StoreError> {
    execute_all(db, posts.chunks(AT_ONCE).map(insert)).await?;
    for posts in posts.chunks(AT_ONCE) {
        let ids = to_json(TABLE, "", &posts.iter().map(|post| post.id).collect::<Vec<_>>())?;
        let of_these = Expr::cust_with_values("post IN (SELECT value FROM json_each(?))", [ids]);
        post_media::save_all(db, posts, &of_these).await?;
        post_target::save_all(db, posts, &of_these).await?;
    }
    Ok(())
}

/// Writes only what differs from the `stored` post, which has the same draft. The steps of a delivery change its status or nothing.
pub(crate) fn update(stored: &Post, post: &Post) -> Result<Option<Statement>, StoreError> {
    if *post != (Post { status: post.status, ..stored.clone() }) {
        return insert(&[post]).map(Some);
    }
    if stored.status == post.status {
        return Ok(None);
    }
    let id = post.id.to_string();
    let values = [post.status.wire().into(), to_json(TABLE, &id, post)?.into(), id.into()];
    Ok(Some(statement("UPDATE post SET status = ?, data = ? WHERE id = ?", values)))
}

fn insert(posts: &[&Post]) -> Result<Statement, StoreError> {
    let rows = posts.iter().map(|post| row(post)).collect::<Result<Vec<_>, _>>()?;
    Ok(upsert(TABLE, COLUMNS, rows))
}

const COLUMNS: [&str; 20] = [
    "id",
    "author",
    "persona",
    "status",
    "deleted",
    "version",
    "due_at",
    "zone",
    "created_at",
    "updated_at",
    "title",
    "first_line",
    "signs",
    "body",
    "series",
    "labels",
    "audience",
    "merged",
    "owners",
    "data",
];

fn row(post: &Post) -> Result<[Value; COLUMNS.len()], StoreError> {
    let id = post.id.to_string();
    let data = to_json(TABLE, &id, post)?;
    let (draft, body) = (&post.draft, body(&post.draft));
    Ok([
        id.into(),
        post.author.to_string().into(),
        draft.persona.map(|persona| persona.to_string()).into(),
        post.status.wire().into(),
        reply::deleted_column(post).into(),
        i64::from(post.version).into(),
        post.shown_at().map(micros).into(),
        post.schedule.as_ref().map(|schedule| schedule.zone.clone()).into(),
        micros(post.created_at).into(),
        micros(post.updated_at).into(),
        draft.title.trim().into(),
        first_line(draft).into(),
        signs::words(&[draft.title.as_str(), body.as_str()]).into(),
        body.into(),
        post.place.as_ref().map(|place| place.series.to_string()).into(),
        lined(&draft.labels).into(),
        draft.audience.map(|audience| audience.to_string()).into(),
        post.merge.is_some().into(),
        post.owners.personas.iter().map(PersonaId::to_string).reduce(|all, one| format!("{all} {one}")).into(),
        data.into(),
    ])
}

/// As the column has them.
fn lined(labels: &BTreeSet<String>) -> Option<String> {
    let lines: String = labels.iter().map(|label| format!("{}\n", label.replace('\n', " "))).collect();
    (!lines.is_empty()).then(|| format!("\n{lines}"))
}

impl Store {
    /// The posts of which nobody has read yet what came of two changes; deleted ones are left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn merged_posts(&self) -> Result<BTreeSet<PostId>, StoreError> {
        let rows = self.readers.query_all_raw(Statement::from_string(DbBackend::Sqlite, MERGED)).await?;
        rows.iter()
            .map(|row| {
                let id: String = row.try_get_by_index(0)?;
                parsed(TABLE, &id, &id)
            })
            .collect()
    }

    /// The posts that are true only on certain days, and wait for their time or for a person to post them.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn waiting_posts_with_days(&self) -> Result<Vec<Post>, StoreError> {
        let rows = self.readers.query_all_raw(Statement::from_string(DbBackend::Sqlite, WITH_DAYS)).await?;
        let read = |row: &QueryResult| {
            let id: String = row.try_get_by_index(0)?;
            let data: String = row.try_get_by_index(1)?;
            from_json(TABLE, &id, &data)
        };
        rows.iter().map(read).collect()
    }

    /// Every label that one of these posts has, or any if none is named, and how many have it; deleted posts are left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn labels(&self, of: &[PostId]) -> Result<BTreeMap<String, u64>, StoreError> {
        let statement = match of {
            [] => Statement::from_string(DbBackend::Sqlite, LABELLED),
            _ => Statement::from_sql_and_values(DbBackend::Sqlite, LABELLED_OF, [to_json(TABLE, "", &of)?.into()]),
        };
        let rows = self.readers.query_all_raw(statement).await?;
        let mut labels = BTreeMap::new();
        for row in rows {
            let (lines, posts): (String, i64) = (row.try_get_by_index(0)?, row.try_get_by_index(1)?);
            for label in lines.lines().filter(|label| !label.is_empty()) {
                let count: &mut u64 = labels.entry(label.to_owned()).or_default();
                *count = count.saturating_add(u64::try_from(posts).unwrap_or(0));
            }
        }
        Ok(labels)
    }

    /// The words of the posts that name somebody (or have an `@` for another reason), the last changed first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn texts_with_mentions(&self, limit: u64) -> Result<Vec<String>, StoreError> {
        use row::Column as C;
        let found = row::Entity::find().select_only().column(C::Body).filter(C::Deleted.eq(false));
        let found = found.filter(C::Body.contains("@")).order_by_desc(C::UpdatedAt).limit(limit);
        Ok(found.into_tuple().all(&self.readers).await?)
    }
}

/// What an untitled post is called in lists.
fn first_line(draft: &Draft) -> String {
    Draft { base: draft.base.clone(), ..Draft::default() }.shown_title()
}

/// All words of a post: base, variants, warnings and picture descriptions, in ordinary letters.
fn body(draft: &Draft) -> String {
    let variants = draft.targets.iter().filter_map(|target| target.variant.as_ref());
    let mut texts: Vec<&str> = Vec::new();
    for content in std::iter::once(&draft.base).chain(variants) {
        texts.extend(words_of(content).filter(|text| !text.trim().is_empty()));
    }
    domain::text::style::plain(&texts.join("\n")).into_owned()
}

fn words_of(content: &Content) -> impl Iterator<Item = &str> {
    let parts = content
        .parts
        .iter()
        .flat_map(|part| std::iter::once(part.text.as_str()).chain(part.images.iter().map(|image| image.alt.as_str())));
    std::iter::once(content.content_warning.as_str()).chain(parts).chain([content.first_comment.as_str()])
}

/// The state that a stored word names.
pub(crate) fn status_of(id: &str, word: &str) -> Result<PostStatus, StoreError> {
    let status = PostStatus::ALL.into_iter().find(|status| status.wire() == word);
    status.ok_or_else(|| StoreError::Unreadable { table: TABLE, id: id.to_owned() })
}

impl Store {
    /// How many posts stand in each state, without deleted ones; a state without posts is left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn counts_by_status(&self) -> Result<BTreeMap<PostStatus, u64>, StoreError> {
        self.counts_of(None).await
    }

    /// The states of these posts; deleted ones are left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn statuses(&self, posts: &[PostId]) -> Result<BTreeMap<PostId, PostStatus>, StoreError> {
        let mut statuses = BTreeMap::new();
        // fewer than a statement has places for values
        for some in posts.chunks(500) {
            let rows: Vec<(String, String)> = row::Entity::find()
                .select_only()
                .columns([row::Column::Id, row::Column::Status])
                .filter(row::Column::Id.is_in(some.iter().map(PostId::to_string)))
                .filter(row::Column::Deleted.eq(false))
                .into_tuple()
                .all(&self.readers)
                .await?;
            for (id, word) in rows {
                statuses.insert(parsed(TABLE, &id, &id)?, status_of(&id, &word)?);
            }
        }
        Ok(statuses)
    }

    /// The posts that wait for somebody's word, or were sent back, whole; the earliest due first, at most `limit`.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn posts_in_review(&self, limit: u64) -> Result<Vec<Post>, StoreError> {
        let in_review = [PostStatus::InReview, PostStatus::ChangesRequested, PostStatus::Rejected];
        let rows: Vec<(String, String)> = row::Entity::find()
            .select_only()
            .columns([row::Column::Id, row::Column::Data])
            .filter(row::Column::Deleted.is_in(reply::NOT_DELETED))
            .filter(row::Column::Status.is_in(in_review.map(PostStatus::wire)))
            .order_by_asc(row::Column::DueAt)
            .order_by_asc(row::Column::Id)
            .limit(limit)
            .into_tuple()
            .all(&self.readers)
            .await?;
        rows.iter().map(|(id, data)| from_json(TABLE, id, data)).collect()
    }

    /// The posts that are planned, those that somebody was handed to post, and those of which a part may still wait.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn waiting_posts(&self) -> Result<Vec<PostId>, StoreError> {
        let counted = PostStatus::AHEAD.into_iter().chain([PostStatus::YourTurn, PostStatus::Publishing]);
        let ids: Vec<String> = row::Entity::find()
            .select_only()
            .column(row::Column::Id)
            .filter(row::Column::Deleted.is_in(reply::NOT_DELETED))
            .filter(row::Column::Status.is_in(counted.map(PostStatus::wire)))
            .order_by_asc(row::Column::DueAt)
            .into_tuple()
            .all(&self.readers)
            .await?;
        ids.iter().map(|id| parsed(TABLE, id, id)).collect()
    }

    /// How many posts in these states each persona has, without deleted ones; a persona without any is left out.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn counts_by_persona(&self, statuses: &[PostStatus]) -> Result<BTreeMap<PersonaId, u64>, StoreError> {
        let sql = "SELECT owners, sum(posts) FROM post_count WHERE named AND status IN (SELECT value FROM json_each(?)) GROUP BY 1";
        let rows = self.bulk_query(sql, vec![to_json(TABLE, "", &statuses)?.into()]).await?;
        rows.iter()
            .map(|row| Ok((parsed(TABLE, "", &row.get::<String>(0)?)?, row.get::<i64>(1)?.unsigned_abs())))
            .collect()
    }

    /// When the posts of a series that wait are due, without deleted ones, the first first.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn waiting_in_series(&self, series: SeriesId) -> Result<Vec<(PostId, Timestamp)>, StoreError> {
        let rows: Vec<(String, i64)> = waiting_in(series).into_tuple().all(&self.readers).await?;
        rows.iter().map(|(id, due)| Ok((parsed(TABLE, id, id)?, instant(*due)))).collect()
    }

    /// When the posts of one state with a time in `from..to` are due, without deleted ones and reposts, in no order.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn due_times(
        &self,
        status: PostStatus,
        from: Timestamp,
        to: Timestamp,
    ) -> Result<Vec<Timestamp>, StoreError> {
        let rows: Vec<(String, i64)> = due_times(status, from, to).into_tuple().all(&self.readers).await?;
        let originals = rows.into_iter().filter(|(id, _)| id.parse().is_ok_and(PostId::is_original));
        Ok(originals.map(|(_, at)| instant(at)).collect())
    }
}

fn waiting_in(series: SeriesId) -> Select<row::Entity> {
    let waiting = PostStatus::AHEAD.map(PostStatus::wire);
    row::Entity::find()
        .select_only()
        .columns([row::Column::Id, row::Column::DueAt])
        .filter(row::Column::Series.eq(series.to_string()))
        // a series is a small part of all posts, a state a large one: `+` keeps the planner to the first
        .filter(Expr::cust("+\"post\".\"deleted\" = 0"))
        .filter(Expr::cust_with_values("+\"post\".\"status\" IN (?, ?, ?, ?, ?)", waiting))
        .filter(row::Column::DueAt.is_not_null())
        .order_by_asc(row::Column::DueAt)
}

fn due_times(status: PostStatus, from: Timestamp, to: Timestamp) -> Select<row::Entity> {
    // a week is a small part of the calendar, a state a large part of all posts: `+` keeps the planner to the first
    let due = Expr::cust("\"post\".\"due_sort\"");
    row::Entity::find()
        .select_only()
        .columns([row::Column::Id, row::Column::DueAt])
        .filter(row::Column::Deleted.eq(false))
        .filter(due.clone().gte(micros(from)))
        .filter(due.lt(micros(to)))
        .filter(row::Column::DueAt.is_not_null())
        .filter(Expr::cust_with_values("+\"post\".\"status\" = ?", [status.wire()]))
}

#[cfg(test)]
mod tests;
