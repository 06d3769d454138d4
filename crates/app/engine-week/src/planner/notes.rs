//! What an import tells the user about each post that wasn't stored as it was written.

use assistant::by_rules::shortened;
use assistant::week::Post;
use engine_core::engine::Engine;
use jiff::civil::{Date, Time};

use super::slots::Slot;

/// Characters of a post's name, and of a slot that can't be read.
const QUOTED_MAX: usize = 50;

fn name(post: &Post) -> String {
    shortened(if post.title.is_empty() { &post.text } else { &post.title }, QUOTED_MAX)
}

fn moment(engine: &Engine, day: Date, time: Option<Time>) -> String {
    let day = engine.texts().reports.full_day(day);
    match time {
        Some(time) => format!("{day}, {}", time.strftime("%H:%M")),
        None => day,
    }
}

/// `None` if the post has the slot that it names, or names none.
pub(super) fn moved(engine: &Engine, post: &Post, slot: &Slot) -> Option<String> {
    if post.slot.is_empty() || post.is_for(slot.when.local) {
        return None;
    }
    let t = engine.texts().week_plan;
    let to = moment(engine, slot.day(), Some(slot.when.local.time()));
    Some(match post.day {
        Some(day) => t.answer_post_moved(&name(post), &moment(engine, day, post.time), &to),
        None => t.answer_slot_unread(&name(post), &shortened(&post.slot, QUOTED_MAX), &to),
    })
}

pub(super) fn left_out(engine: &Engine, post: &Post) -> String {
    engine.texts().week_plan.answer_post_left(&name(post))
}

pub(super) fn superseded(engine: &Engine, post: &Post) -> String {
    engine.texts().week_plan.answer_superseded(&name(post))
}

pub(super) fn marks(engine: &Engine, post: &Post, marks: &[String]) -> Option<String> {
    (!marks.is_empty()).then(|| engine.texts().week_plan.answer_marks(&name(post), &marks.join(", ")))
}

/// For an answer that stops early or has an unreadable post.
pub(super) fn incomplete(engine: &Engine, missing: usize) -> String {
    let t = engine.texts().week_plan;
    if missing == 0 { t.answer_unread().to_owned() } else { t.answer_incomplete(missing) }
}
