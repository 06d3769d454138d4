//! The posts of one persona: those that name it, and those that name none and belong to it through their accounts.

use std::collections::{BTreeMap, BTreeSet};

use domain::id::{PersonaId, PostId};
use domain::post::PostStatus;
use jiff::Timestamp;

use super::{CALENDAR, DRAFTS, Order, PENDING, Query};
use crate::error::StoreError;
use crate::store::Store;
use crate::table::post::{TABLE, status_of};
use crate::table::{parsed, to_json};
use crate::time::instant;

/// The condition on `post p`, which binds the persona. It skips through the index to find the sets of owners that include it.
macro_rules! is_owned {
    () => {
        "ifnull(p.persona, p.owners) IN (WITH RECURSIVE sets (ids) AS (SELECT '' UNION ALL \
         SELECT (SELECT ifnull(persona, owners) FROM post WHERE ifnull(persona, owners) > ids ORDER BY 1 LIMIT 1) \
         FROM sets WHERE ids IS NOT NULL) SELECT ids FROM sets WHERE instr(ids, ?))"
    };
}

macro_rules! select_owned {
    ($columns:literal, $rest:literal) => {
        concat!("SELECT ", $columns, " FROM post p INDEXED BY post_by_owner WHERE ", is_owned!(), " AND ", $rest)
    };
}

impl Query {
    pub(super) fn of_owner(&mut self, owner: PersonaId) {
        let id = || sea_orm::Value::from(owner.to_string());
        if [CALENDAR, Order::DueFirst.index()].contains(&self.index) {
            // a list by time keeps its index: a second one for owners would slow every write
            self.and(
                "(+p.persona = ? OR p.persona IS NULL) AND (p.persona IS NOT NULL OR instr(p.owners, ?))",
                [id(), id()],
            );
        } else {
            // SQLite uses a partial index only if the query repeats its condition
            match self.index {
                PENDING => self.and("p.deleted = 0 AND p.status NOT IN ('draft', 'published')", []),
                DRAFTS => self.and("p.deleted = 0 AND p.status = 'draft'", []),
                _ => self.index = "post_by_owner",
            }
            self.and(is_owned!(), [id()]);
        }
    }
}

impl Store {
    /// Those of these posts, replies and edits that are the persona's.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn owned_among(&self, owner: PersonaId, posts: &[PostId]) -> Result<BTreeSet<PostId>, StoreError> {
        let sql =
            "SELECT id FROM post WHERE instr(ifnull(persona, owners), ?) AND id IN (SELECT value FROM json_each(?))";
        let rows = self.bulk_query(sql, vec![owner.to_string().into(), to_json(TABLE, "", &posts)?.into()]).await?;
        rows.iter().map(|row| parsed(TABLE, "", &row.get::<String>(0)?)).collect()
    }

    /// As [`Store::counts_by_status`], of the persona's posts.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn owned_by_status(&self, owner: PersonaId) -> Result<BTreeMap<PostStatus, u64>, StoreError> {
        self.counts_of(Some(owner)).await
    }

    pub(crate) async fn counts_of(&self, owner: Option<PersonaId>) -> Result<BTreeMap<PostStatus, u64>, StoreError> {
        let sql = "SELECT status, sum(posts) FROM post_count WHERE ?1 IS NULL OR instr(owners, ?1) GROUP BY 1";
        let mut counts = BTreeMap::new();
        for row in self.bulk_query(sql, vec![owner.map(|owner| owner.to_string()).into()]).await? {
            counts.insert(status_of("", &row.get::<String>(0)?)?, row.get::<i64>(1)?.unsigned_abs());
        }
        Ok(counts)
    }

    /// Counts the posts that are neither drafts nor published, with the latest of their times. A persona and state may come several times.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn pending_by_owner(&self) -> Result<Vec<(PersonaId, PostStatus, u32, Option<Timestamp>)>, StoreError> {
        let sql = "SELECT c.owners, c.status, sum(c.posts), (SELECT p.due_at FROM post p INDEXED BY post_pending \
              WHERE p.deleted = 0 AND p.status NOT IN ('draft', 'published') AND ifnull(p.persona, p.owners) = +c.owners \
              AND p.status = c.status AND p.due_at IS NOT NULL ORDER BY p.due_sort DESC LIMIT 1) \
            FROM post_count c WHERE c.owners > '' AND c.status NOT IN ('draft', 'published') GROUP BY 1, 2";
        let mut counts = Vec::new();
        for row in self.bulk_query(sql, Vec::new()).await? {
            let (status, last) = (status_of("", &row.get::<String>(1)?)?, row.get::<Option<i64>>(3)?.map(instant));
            for owner in row.get::<String>(0)?.split(' ') {
                counts.push((parsed(TABLE, "", owner)?, status, row.get(2)?, last));
            }
        }
        Ok(counts)
    }

    /// As [`Store::labels`], of the persona's posts.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn owned_labels(&self, owner: PersonaId) -> Result<BTreeMap<String, u64>, StoreError> {
        let sql = select_owned!("labels, count(*)", "deleted = 0 AND labels IS NOT NULL GROUP BY labels");
        let mut labels = BTreeMap::<String, u64>::new();
        for row in self.bulk_query(sql, vec![owner.to_string().into()]).await? {
            for label in row.get::<String>(0)?.lines().filter(|label| !label.is_empty()) {
                *labels.entry(label.to_owned()).or_default() += row.get::<i64>(1)?.unsigned_abs();
            }
        }
        Ok(labels)
    }

    /// As [`Store::texts_with_mentions`], of the persona's posts.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn owned_texts_with_mentions(&self, owner: PersonaId, limit: u64) -> Result<Vec<String>, StoreError> {
        let sql = select_owned!("body", "deleted = 0 AND instr(body, '@') ORDER BY updated_at DESC LIMIT ?");
        let rows = self.bulk_query(sql, vec![owner.to_string().into(), limit.cast_signed().into()]).await?;
        rows.iter().map(|row| row.get(0)).collect()
    }

    /// The words of the most recently changed posts that have a `#`, of one persona or of all.
    ///
    /// # Errors
    /// The database cannot be read.
    #[boxed::boxed]
    pub async fn texts_with_hashtags(
        &self,
        owner: Option<PersonaId>,
        except: Option<PostId>,
        limit: u64,
    ) -> Result<Vec<String>, StoreError> {
        let sql = match owner {
            Some(_) => {
                select_owned!("body", "deleted = 0 AND id != ? AND instr(body, '#') ORDER BY updated_at DESC LIMIT ?")
            }
            None => {
                "SELECT body FROM post WHERE deleted = 0 AND id != ? AND instr(body, '#') ORDER BY updated_at DESC LIMIT ?"
            }
        };
        let mut values: Vec<_> = owner.iter().map(|owner| owner.to_string().into()).collect();
        values.extend([except.map(|post| post.to_string()).unwrap_or_default().into(), limit.cast_signed().into()]);
        self.bulk_query(sql, values).await?.iter().map(|row| row.get(0)).collect()
    }
}

#[cfg(test)]
mod tests {
    use domain::Record;

    use super::*;
    use crate::PostFilter;
    use crate::tests::{Laptop, persona_id, post, post_id};

    #[tokio::test]
    async fn a_personas_posts_are_found_by_an_index() {
        let laptop = Laptop::new();
        let store = laptop.open().await;
        let cases: [(Option<u128>, &[u128]); 6] =
            [(Some(2), &[]), (None, &[2]), (None, &[1, 2]), (Some(1), &[]), (None, &[1, 3]), (None, &[])];
        let posts = (0..).zip(cases).map(|(n, (named, owners))| {
            let mut post = post(n, "rye");
            post.draft.persona = named.map(persona_id);
            post.owners.personas = owners.iter().copied().map(persona_id).collect();
            Record::Post(post)
        });
        store.put(posts).await;
        let filter = PostFilter { owner: Some(persona_id(2)), ..PostFilter::default() };
        for (order, search) in
            [(Order::Changed, "post_by_owner (<expr>=? AND deleted=?"), (Order::DueFirst, "post_by_due (deleted=?")]
        {
            let page = store.posts_page(&filter, order, None, 10).await.unwrap();
            assert_eq!(BTreeSet::from_iter(page.rows.iter().map(|row| row.id)), BTreeSet::from([0, 1, 2].map(post_id)));
            let plan = store.plan(Query::new(&filter, order.index()).page(order, Some(50))).await;
            assert!(plan.contains(search) && !plan.contains("SCAN p"), "{plan}");
        }
    }
}
