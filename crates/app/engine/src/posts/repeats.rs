//! The same text to the same account within a day.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use contract::ApiError;
use contract::import::RowProblem;
use contract::posts::{FindRepeats, Repeat};
use domain::id::{AccountId, PostId};
use domain::job::{Job, JobState, plus};
use domain::post::{Content, Post, PostStatus};
use domain::{Key, Record, Reject};
use jiff::Timestamp;

use crate::dispatch::{Call, handler};
use crate::errors::storage;
use crate::import::Planned;

/// How near two posts may not say the same, in seconds.
const NEAR_S: i64 = 24 * 60 * 60;
/// So many are shown at most.
const SHOWN: usize = 10;

#[handler]
async fn find_repeats(call: &Call, command: FindRepeats) -> Result<Vec<Repeat>, ApiError> {
    let Record::Post(post) = call.engine.record(Key::Post(command.post)).await? else {
        return Err(Reject::NotFound.into());
    };
    let mut repeats = Vec::new();
    if matches!(post.status, PostStatus::Publishing | PostStatus::Published) {
        return Ok(repeats);
    }
    let planned = post.schedule.as_ref().map(|schedule| schedule.at);
    let at = command.at.or(planned).unwrap_or_else(|| call.engine.now());
    for account in post.draft.targets.iter().map(|target| target.account) {
        let Some(content) = post.draft.content_for(account).filter(|content| !content.is_blank()) else { continue };
        let (jobs, posts) = call.going_out(account, at, at).await?;
        for job in jobs.into_iter().filter(|job| job.post != post.id) {
            let Some(other) = posts.get(&job.post) else { continue };
            if other.draft.content_for(account).is_some_and(|theirs| content.says_the_same(theirs)) {
                repeats.push(Repeat { account, post: other.id, title: other.draft.shown_title(), at: job.due_at });
            }
        }
    }
    repeats.truncate(SHOWN);
    Ok(repeats)
}

/// What each account gets, by the [`words`] and the time, so that a row is compared only with what may repeat it.
type Said<'a> = BTreeMap<(AccountId, u64, Timestamp), Vec<&'a Content>>;

/// A hash that is equal for contents with the same words.
fn words(content: &Content) -> u64 {
    let mut hasher = DefaultHasher::new();
    let texts = content.parts.iter().map(|part| &part.text).chain([&content.first_comment]);
    texts.flat_map(|text| text.split_whitespace()).for_each(|word| word.hash(&mut hasher));
    hasher.finish()
}

impl Call {
    /// Deliveries to an account that are out, may be or will be, from a day before `from` to a day after `to`, and their posts.
    async fn going_out(
        &self,
        account: AccountId,
        from: Timestamp,
        to: Timestamp,
    ) -> Result<(Vec<Job>, BTreeMap<PostId, Post>), ApiError> {
        let store = &self.engine.store;
        let jobs = store.jobs_of_account(account, plus(from, -NEAR_S), plus(to, NEAR_S)).await;
        let mut jobs = jobs.map_err(|error| storage(&error))?;
        jobs.retain(|job| goes_out(job.state) && job.post.is_listed());
        let posts: Vec<PostId> = jobs.iter().map(|job| job.post).collect();
        let mut posts = store.posts(&posts).await.map_err(|error| storage(&error))?;
        posts.retain(|_, post| !post.deleted);
        Ok((jobs, posts))
    }

    /// Finds the rows that say what an account gets within a day anyway, from the profile or from a row above, and answers how many
    /// there are. They stay out unless they are `wanted`.
    pub(crate) async fn mark_repeats(&self, rows: &mut [Planned], wanted: bool) -> Result<u32, ApiError> {
        let mut times = BTreeMap::<AccountId, (Timestamp, Timestamp)>::new();
        for (account, at) in rows.iter().filter(|row| row.comes_in()).flat_map(deliveries) {
            let (from, to) = times.entry(account).or_insert((at, at));
            (*from, *to) = (at.min(*from), at.max(*to));
        }
        let mut known = Vec::new();
        for (account, (from, to)) in times {
            known.push((account, self.going_out(account, from, to).await?));
        }
        let mut said = Said::new();
        for (account, (jobs, posts)) in &known {
            let content = |job: &Job| Some((job.due_at, posts.get(&job.post)?.draft.content_for(*account)?));
            for (at, content) in jobs.iter().filter_map(content) {
                said.entry((*account, words(content), at)).or_default().push(content);
            }
        }
        let found: Vec<Option<RowProblem>> = rows.iter().map(|row| repeated(row, &mut said)).collect();
        let count = u32::try_from(found.iter().flatten().count()).unwrap_or(u32::MAX);
        if !wanted {
            rows.iter_mut().zip(found).for_each(|(row, problem)| row.row.problems.extend(problem));
        }
        Ok(count)
    }
}

/// Where a row goes, and when.
fn deliveries(row: &Planned) -> impl Iterator<Item = (AccountId, Timestamp)> {
    row.at.into_iter().flat_map(move |at| row.row.accounts.iter().map(move |account| (*account, at)))
}

/// What a row repeats; one that repeats nothing is said from now on.
fn repeated<'a>(row: &'a Planned, said: &mut Said<'a>) -> Option<RowProblem> {
    if !row.comes_in() {
        return None;
    }
    let sent = deliveries(row).filter_map(|(account, at)| Some((account, at, row.draft.content_for(account)?)));
    let sent: Vec<_> = sent.map(|(account, at, content)| (account, words(content), at, content)).collect();
    for &(account, words, at, content) in &sent {
        let near = said.range((account, words, plus(at, 1 - NEAR_S))..=(account, words, plus(at, NEAR_S - 1)));
        let mut same = near.filter(|(_, theirs)| theirs.iter().any(|theirs| is_repeat(content, theirs)));
        if let Some((&(.., at), _)) = same.next() {
            return Some(RowProblem::Repeats { account, at });
        }
    }
    for (account, words, at, content) in sent {
        said.entry((account, words, at)).or_default().push(content);
    }
    None
}

/// Images that are still to come are like no others: where there are words, these alone decide.
fn is_repeat(content: &Content, other: &Content) -> bool {
    let has_words = content.parts.iter().any(|part| !part.text.trim().is_empty());
    if has_words { content.has_same_words(other) } else { content.says_the_same(other) }
}

/// It is out, may be, or will be.
const fn goes_out(state: JobState) -> bool {
    state.is_open() || matches!(state, JobState::Held | JobState::Published | JobState::Unsure | JobState::Handed)
}
