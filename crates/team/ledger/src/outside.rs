//! What a server asks of a ledger in nobody's name: whom a post waits for who has no account, and who did what.

use std::collections::BTreeSet;

use domain::approval::AskedGuests;
use domain::comment::Comment;
use domain::id::{OrganisationId, PersonId, PostId};
use domain::post::Post;
use domain::record::ReadSet;
use domain::team::Member;
use domain::{Context, Key, Record, Scope, Step, WorkingSet};
use jiff::Timestamp;
use wire::Fault;

use crate::batch::ROUNDS_MAX;
use crate::ledger::Ledger;
use crate::store::{After, LogRow, OrgTx, Page, Stored, StoredRow};

/// Rows that are read at once.
const PAGE: Page = Page { rows: 500, bytes: 4 * 1024 * 1024 };

/// What a post asks of guests.
#[derive(Debug, Clone)]
pub struct Asking {
    pub post: Post,
    /// Whose word it needs now, and who have not said any about what it says now.
    pub guests: Vec<Member>,
    /// Of the steps that ask.
    pub deadline: Option<Timestamp>,
}

/// Posts that wait for somebody's word, as of a number of the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InReview {
    pub posts: BTreeSet<PostId>,
    /// Ask on behind this.
    pub seq: u64,
}

impl Ledger {
    /// Which of the posts that changed behind a number wait for somebody's word. If members or chains changed, all posts did: whom they
    /// ask follows from those.
    ///
    /// # Errors
    /// The store; an organisation that does not exist.
    #[boxed::boxed]
    pub async fn in_review(&self, organisation: OrganisationId, after: u64) -> Result<InReview, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let seq = tx.head().seq;
        let mut posts = BTreeSet::new();
        let everything = changed(tx.as_mut(), after, &mut posts).await?;
        if everything && after > 0 {
            changed(tx.as_mut(), 0, &mut posts).await?;
        }
        Ok(InReview { posts, seq })
    }

    /// Whom outside the organisation a post asks now. `None`: there is no such post, or it asks nobody.
    ///
    /// # Errors
    /// The store.
    #[boxed::boxed]
    pub async fn asking(
        &self,
        organisation: OrganisationId,
        post: PostId,
        now: Timestamp,
    ) -> Result<Option<Asking>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let (mut set, mut missing) = (WorkingSet::default(), ReadSet::from([Key::Post(post)]));
        let context = Context::witness(organisation, PersonId::new(organisation.uuid()), now);
        for _ in 0..ROUNDS_MAX {
            let keys: Vec<Key> = std::mem::take(&mut missing).into_iter().collect();
            for key in &keys {
                set.load(*key, None);
            }
            for row in tx.rows(&keys).await? {
                set.load(row.key, Some(row.record()?));
            }
            match domain::asked_guests(&context, &set, post) {
                Step::Need(keys) => missing = keys,
                Step::Done(AskedGuests { guests, deadline }) => {
                    let Some(Some(Record::Post(post))) = set.get(Key::Post(post)) else { return Ok(None) };
                    return Ok((!guests.is_empty()).then(|| Asking { post: post.clone(), guests, deadline }));
                }
            }
        }
        Err(Fault::Unavailable { retry_after_s: 1 })
    }

    /// What a guest reads of the comments on a post: their own, and the answers to those; the oldest first.
    ///
    /// # Errors
    /// The store; an organisation that does not exist.
    #[boxed::boxed]
    pub async fn comments_for(
        &self,
        organisation: OrganisationId,
        post: PostId,
        guest: PersonId,
    ) -> Result<Vec<Comment>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let mut comments = Vec::new();
        for row in tx.with_posts(&[post]).await? {
            if let Record::Comment(comment) = row.record()? {
                comments.push(comment);
            }
        }
        let own: BTreeSet<_> = comments.iter().filter(|one| one.author == guest).map(|one| one.id).collect();
        comments.retain(|one| !one.deleted && own.contains(&one.reply_to.unwrap_or(one.id)));
        comments.sort_by_key(|one| one.created_at);
        Ok(comments)
    }

    /// Records as they are now; those that are not there are left out.
    ///
    /// # Errors
    /// The store; an organisation that does not exist.
    #[boxed::boxed]
    pub async fn records(&self, organisation: OrganisationId, keys: &[Key]) -> Result<Vec<Record>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        Ok(tx.rows(keys).await?.iter().map(StoredRow::record).collect::<Stored<_>>()?)
    }

    /// At most `limit` lines of the log before a number, or its last ones, the newest first; fewer where they are large.
    ///
    /// # Errors
    /// The store; an organisation that does not exist.
    #[boxed::boxed]
    pub async fn lines(
        &self,
        organisation: OrganisationId,
        before: Option<u64>,
        limit: usize,
    ) -> Result<Vec<LogRow>, Fault> {
        let mut tx = self.store().read(organisation).await?;
        let last = before.map_or(tx.head().seq, |before| before.saturating_sub(1)).min(tx.head().seq);
        let (mut lines, mut count) = (Vec::new(), limit.min(usize::try_from(last).unwrap_or(limit)));
        // a page is cut at its end, which is asked for first: half as many, until all of them fit
        while count > 0 {
            lines = tx.log(last.saturating_sub(count as u64), Page { rows: count, ..PAGE }).await?;
            if lines.last().is_some_and(|line| line.seq == last) {
                break;
            }
            count /= 2;
        }
        lines.reverse();
        Ok(lines)
    }
}

/// Adds the posts that wait for somebody's word, of all rows written behind a number. `true`: so was a member or the organisation.
async fn changed(tx: &mut dyn OrgTx, after: u64, posts: &mut BTreeSet<PostId>) -> Stored<bool> {
    let scopes: Vec<Scope> = tx.sums().await?.into_iter().map(|(scope, _)| scope).collect();
    let (mut place, mut everything) = (After { q: after, key: None }, false);
    loop {
        let places: Vec<(Scope, After)> = scopes.iter().map(|scope| (*scope, place)).collect();
        let rows = tx.rows_after(&places, PAGE).await?;
        let Some(last) = rows.last() else { return Ok(everything) };
        place = After { q: last.q, key: Some(last.key) };
        for row in rows {
            match row.key {
                Key::Organisation(_) | Key::Member(_) => everything = true,
                Key::Post(post) => {
                    if let Record::Post(found) = row.record()?
                        && !found.deleted
                        && found.status.is_in_review()
                    {
                        posts.insert(post);
                    }
                }
                _ => {}
            }
        }
    }
}
