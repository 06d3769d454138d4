//! A good review as a post. It becomes an item that names its message, and goes when that message does.

use std::sync::Arc;

use contract::inbox::GetConversation;
use contract::many::ChangePosts;
use contract::news::{PostReview, ReviewPosted};
use contract::{ApiError, Code, Origin, Tag};
use domain::Reject;
use domain::days::Days;
use domain::document::news::{Item, Kind, News, ReadBy};
use domain::document::planned_draft::Format;
use domain::id::{DocumentId, MessageId, PostId};
use domain::inbox::Message;
use domain::mutation::PostsChange;
use domain::post::{Post, PostStatus};
use engine_core::bulk;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::{Engine, Shared};
use engine_core::errors::{bad_field, storage};
use engine_core::host::Host;
use engine_core::ports::{NoticeKind, Opens};
use engine_inbox::tables::{gone_messages, message};
use engine_media::images;

use super::news_correction::remove;
use super::news_items::{Changing, Stored, check_rights, fact_of, today};
use super::own::{OwnWords, draft_own_words};
use super::stored;
use crate::persona::persona_of_account;

/// With the removed ones, whose review may be erased later.
const QUOTING: &str = "SELECT id, data ->> '$.body.item.review' FROM document \
    WHERE type = 'fact' AND data ->> '$.body.item.review' IS NOT NULL";
const PLANNED: &str = "SELECT data ->> '$.body.post' FROM document WHERE type = 'planned_draft' AND instr(data, ?1)";

/// Whether `passage` is in `text`, and cuts no word of a script with spaces in two.
fn is_passage_of(passage: &str, text: &str) -> bool {
    let is_in_word =
        |letter: Option<char>| letter.is_some_and(|one| one.is_lowercase() || one.is_uppercase() || one.is_numeric());
    text.match_indices(passage).any(|(start, _)| {
        let before = text.get(..start).and_then(|before| before.chars().next_back());
        let after = text.get(start + passage.len()..).and_then(|after| after.chars().next());
        let cuts_start = is_in_word(before) && is_in_word(passage.chars().next());
        let cuts_end = is_in_word(after) && is_in_word(passage.chars().next_back());
        !(cuts_start || cuts_end)
    })
}

/// The post's text, in the form that gives it a quotation's card.
fn quotation(engine: &Engine, review: &Message, chosen: Option<&str>) -> Result<String, ApiError> {
    let t = engine.texts().questions;
    let author = &review.author;
    let words = Message::as_quoted(chosen.unwrap_or(&review.text));
    if words.is_empty() || words.chars().count() > Message::QUOTATION_MAX {
        return Err(bad_field("words", t.review_choose_words(Message::QUOTATION_MAX)));
    }
    if !is_passage_of(&words, &Message::as_quoted(&review.text)) {
        return Err(bad_field("words", t.review_not_verbatim()));
    }
    if !author.may_quote(&words) {
        return Err(bad_field("words", t.review_too_personal()));
    }
    let byline = author.first_name().map(str::to_owned).into_iter().chain(review.stars.map(|stars| stars.to_string()));
    Ok(format!("“{words}” — {}", Vec::from_iter(byline).join(", ")))
}

#[handler]
async fn post_review(call: &Call, command: PostReview) -> Result<ReviewPosted, ApiError> {
    let engine = &*call.engine;
    let view = call.run(GetConversation { conversation: command.conversation }).await?;
    let not_good = || ApiError::new(Code::BadRequest, engine.texts().questions.review_not_good());
    let review = view.messages.iter().rfind(|message| message.is_good_review()).ok_or_else(not_good)?;
    let text = quotation(engine, review, command.words.as_deref())?;
    let persona = persona_of_account(call, review.account).await?;
    check_rights(engine).await?;

    let _alone = engine.state::<Changing>().0.lock().await;
    let known = Stored::current(engine, persona).await?;
    let known = known.iter().find(|old| old.news.item.review == Some(review.id) && old.news.text == text);
    let (item, added) = match known {
        Some(old) => (old.fact.id, None),
        None => {
            let item =
                Item { review: Some(review.id), ..Item::new(Kind::Review, today(engine), Days::ALL, ReadBy::Person) };
            let fact = fact_of(engine, persona, &News { text: text.clone(), item });
            let (fact, added) = engine.save_document(None, &fact, None).await?;
            (fact.id, added)
        }
    };
    let reason = engine.texts().questions.review_origin(view.conversation.network.name());
    let own = OwnWords { text, reason, format: Some(Format::Quotation), item: Some(item), ..OwnWords::default() };
    let mut drafts = draft_own_words(call, persona, vec![own]).await?;
    drafts.undo.extend(added);
    let post = *drafts.posts.first().ok_or(Reject::NotFound)?;
    Ok(ReviewPosted { post, item, undo: engine.store.group_changes(&drafts.undo).await.map_err(storage)? })
}

/// Removes the items whose review was changed, deleted or erased, on any computer that may do so.
#[boxed::boxed]
pub async fn follow_reviews(host: &Host, engine: &Shared) {
    loop {
        let mut events = engine.events.subscribe();
        let tags: &[Tag] = if follow(host, engine).await { &[Tag::Inbox] } else { &[Tag::Inbox, Tag::Jobs] };
        engine_core::events::changed(&mut events, tags).await;
    }
}

/// The same once, so that an erasure is complete when its command ends.
pub async fn forget_reviews(host: &Host, engine: &Shared) {
    follow(host, engine).await;
}

/// Returns `false` if an erasure waits for a delivery.
async fn follow(host: &Host, engine: &Shared) -> bool {
    let call = Call::background(host.clone(), Arc::clone(engine));
    remove_outdated(&call).await.unwrap_or_else(|error| {
        tracing::info!(error.code = ?error.code, "posts could not follow their reviews");
        true
    })
}

#[boxed::boxed]
async fn remove_outdated(call: &Call) -> Result<bool, ApiError> {
    let engine = &*call.engine;
    let quoting =
        engine.bulk_rows(QUOTING, Vec::new(), |row| Ok((row.parsed::<DocumentId>()?, row.parsed::<MessageId>()?)));
    let quoting = quoting.await?;
    if quoting.is_empty() || check_rights(engine).await.is_err() {
        return Ok(true);
    }
    let gone = gone_messages(engine, &Vec::from_iter(quoting.iter().map(|(_, review)| *review))).await?;
    let mut is_complete = true;
    for (id, review) in quoting.into_iter().filter(|(_, review)| gone.contains(review)) {
        let _alone = engine.state::<Changing>().0.lock().await;
        if message(engine, review).await?.is_some() {
            remove_item(call, id).await?;
        } else {
            is_complete &= erase_item(call, id).await?;
        }
    }
    Ok(is_complete)
}

#[boxed::boxed]
async fn remove_item(call: &Call, id: DocumentId) -> Result<(), ApiError> {
    let engine = &*call.engine;
    let Some(item) = Stored::find(engine, id).await? else { return Ok(()) };
    let (kept, _) = remove(call, &item).await?;
    engine.announce(&[Tag::Documents, Tag::Posts, Tag::Jobs], Origin::Scheduler);
    if let Some(entry) = kept.first().filter(|_| engine.settings().notify_trouble) {
        let t = engine.texts().questions;
        let opens = Opens::Post { post: entry.post.id, job: None, seen: None };
        engine.notify(NoticeKind::Failed, t.review_gone_title().to_owned(), t.review_gone().to_owned(), opens);
    }
    Ok(())
}

/// An item's posts and their Stories, in the trash or not, of which nothing has gone out.
#[boxed::boxed]
async fn unpublished_posts(engine: &Engine, item: DocumentId) -> Result<Vec<Post>, ApiError> {
    let mut ids = Vec::new();
    for post in engine.bulk_rows(PLANNED, vec![bulk::text(item)], |row| row.parsed::<PostId>()).await? {
        // one that was replaced tells of something else now
        if stored::find(engine, post).await?.is_none_or(|entry| entry.proposal.topic.item == Some(item)) {
            ids.extend([post, post.story()]);
        }
    }
    let jobs = engine.store.jobs_of_posts(&ids).await.map_err(storage)?;
    ids.retain(|post| !jobs.iter().any(|job| job.post == *post && (job.is_out() || job.is_live())));
    Ok(engine.store.posts(&ids).await.map_err(storage)?.into_values().collect())
}

/// Deletes an item and its unpublished posts for good. In a team they only go to the trash, because its server alone can erase
/// records. Returns `false` while one of them may still go out.
#[boxed::boxed]
async fn erase_item(call: &Call, item: DocumentId) -> Result<bool, ApiError> {
    let engine = &*call.engine;
    let posts = unpublished_posts(engine, item).await?;
    let is_settled = |post: &&Post| !matches!(post.status, PostStatus::Publishing | PostStatus::Unsure);
    for post in posts.iter().filter(|post| !post.deleted).filter(is_settled) {
        engine_cards::reel::cancel(&call.engine, post.id).await?;
        match call.run(ChangePosts { posts: vec![post.id], change: PostsChange::Delete }).await {
            Ok(_) => engine.announce(&[Tag::Posts, Tag::Jobs], Origin::Scheduler),
            // it is being sent
            Err(error) if error.reject.is_some() => {}
            Err(error) => return Err(error),
        }
    }
    remove_item(call, item).await?;
    if engine.team.is_some() {
        return Ok(true);
    }
    let ids = Vec::from_iter(posts.iter().map(|post| post.id));
    let _removing = images::lock_removal(&engine.folder).await?;
    let Some(files) = engine.store.erase_item(item, &ids).await.map_err(storage)? else { return Ok(false) };
    for file in files {
        images::remove(&engine.folder, file).await?;
    }
    bulk::compact_later(engine).await?;
    engine.announce(&Tag::ALL, Origin::Scheduler);
    Ok(true)
}
