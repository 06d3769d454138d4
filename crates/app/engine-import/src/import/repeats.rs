//! Finds the rows that would send an account the same text twice within a day.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use contract::ApiError;
use contract::import::RowProblem;
use domain::id::AccountId;
use domain::job::{Job, plus};
use domain::post::Content;
use engine_core::dispatch::Call;
use engine_planning::posts::repeats::{NEAR_S, going_out};
use jiff::Timestamp;

use super::Planned;

/// What each account gets, by the [`words`] and the time, so that a row is compared only with what may repeat it.
type Said<'a> = BTreeMap<(AccountId, u64, Timestamp), Vec<&'a Content>>;

/// A hash that is equal for contents with the same words.
fn words(content: &Content) -> u64 {
    let mut hasher = DefaultHasher::new();
    let texts = content.parts.iter().map(|part| &part.text).chain([&content.first_comment]);
    texts.flat_map(|text| text.split_whitespace()).for_each(|word| word.hash(&mut hasher));
    hasher.finish()
}

/// Finds the rows that say what an account gets within a day anyway, from the profile or from a row above, and answers how many
/// there are. They stay out unless they are `wanted`.
pub(crate) async fn mark_repeats(call: &Call, rows: &mut [Planned], wanted: bool) -> Result<u32, ApiError> {
    let mut times = BTreeMap::<AccountId, (Timestamp, Timestamp)>::new();
    for (account, at) in rows.iter().filter(|row| row.comes_in()).flat_map(deliveries) {
        let (from, to) = times.entry(account).or_insert((at, at));
        (*from, *to) = (at.min(*from), at.max(*to));
    }
    let mut known = Vec::new();
    for (account, (from, to)) in times {
        known.push((account, going_out(call, account, from, to).await?));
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
