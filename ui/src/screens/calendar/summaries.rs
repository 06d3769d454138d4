//! The pictures and first words on the week's cards. One call fetches those that are new or changed.

use std::cell::RefCell;
use std::collections::BTreeMap;

use contract::pictures::{GetPostSummaries, GetThumbnails, PostSummaries};
use contract::posts::PostLine;
use contract::week_plan::ListPlannedDrafts;
use domain::id::PostId;
use jiff::Timestamp;
use ui_state::screens::calendar::week::after_title;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call, use_query};
use crate::frame::context::use_clock;

/// Beyond so many posts, only those that are shown stay in the cache.
const KEPT_MAX: usize = 150;

#[derive(Clone, Default, PartialEq)]
pub struct Summary {
    /// What follows the title.
    pub words: AttrValue,
    pub picture: Option<AttrValue>,
}

/// What a summary was fetched for.
#[derive(Clone, PartialEq)]
struct Revision {
    post: PostId,
    title: String,
    version: (u32, Timestamp),
    /// A planned draft's line doesn't change with its text.
    planned_text: Option<String>,
}

thread_local! {
    /// Without a revision while the picture's file is yet to come from the team server.
    static CACHE: RefCell<BTreeMap<PostId, (Option<Revision>, Summary)>> = RefCell::default();
}

/// The summaries as far as they are known. What didn't come is asked for again when the clock ticks.
#[hook]
pub fn use_summaries(lines: &[PostLine]) -> BTreeMap<PostId, Summary> {
    let (redraw, now) = (use_force_update(), use_clock().now);
    let planned = use_query(ListPlannedDrafts::default()).data.unwrap_or_default();
    let revision = |line: &PostLine| Revision {
        post: line.post,
        title: line.title.clone(),
        version: (line.version, line.updated_at),
        planned_text: planned.drafts.iter().find(|draft| draft.post == line.post).map(|draft| draft.text.clone()),
    };
    let (mut known, mut wanted) = (BTreeMap::new(), Vec::new());
    CACHE.with_borrow_mut(|cache| {
        for revision in lines.iter().map(revision) {
            let cached = cache.get(&revision.post);
            known.extend(cached.map(|(_, summary)| (revision.post, summary.clone())));
            if cached.is_none_or(|(of, _)| of.as_ref() != Some(&revision)) {
                wanted.push(revision);
            }
        }
        if cache.len() > KEPT_MAX {
            cache.retain(|post, _| known.contains_key(post));
        }
    });
    // the others follow when these have come
    wanted.truncate(GetThumbnails::POSTS_MAX);
    use_effect_with((wanted, now), move |(wanted, _)| {
        let wanted = wanted.clone();
        spawn_local(async move {
            let posts: Vec<PostId> = wanted.iter().map(|revision| revision.post).collect();
            if !posts.is_empty()
                && let Ok(reply) = call(GetPostSummaries { posts }).await
            {
                keep(wanted, reply);
                redraw.force_update();
            }
        });
    });
    known
}

fn keep(wanted: Vec<Revision>, reply: PostSummaries) {
    let images: Vec<AttrValue> = reply.pictures.images.into_iter().map(AttrValue::from).collect();
    for revision in wanted {
        let post = revision.post;
        let index = reply.pictures.posts.get(&post).copied();
        let words = reply.texts.get(&post).map(|text| after_title(&revision.title, text)).unwrap_or_default();
        let summary =
            Summary { words: words.into(), picture: index.flatten().and_then(|index| images.get(index).cloned()) };
        CACHE.with_borrow_mut(|cache| cache.insert(post, ((index != Some(None)).then_some(revision), summary)));
    }
}
