//! Finds the whole posts and items in a pasted answer, which is untrusted input.

use std::collections::HashSet;

use domain::document::planned_draft::Topic;
use jiff::civil::Date;

use super::answer::post;
use super::brief::HEADING;
use super::code::PlanCode;
use super::ideas::{self, Suggestion};
use super::json::{QUOTES, Reader, key};
use super::left_over::LeftOver;
use super::notes::Answered;
use super::{Plan, Post, Unreadable, changes, marks};
use crate::words::{stems, visible};

/// Four a day, as a week's slots.
const POSTS_MAX: usize = 28;
/// Characters of all of a post's texts. No network's post is that long, with its slides and quotations.
const POST_MAX: usize = 20_000;
/// Of all notes together.
const ITEMS_MAX: usize = 200;
/// Characters of a plan's code, and of its writer's name.
const LABEL_MAX: usize = 60;

/// As [`Plan::read`], with its parsed code. Without one, `today` settles a slot that has no year or can be read in two ways.
///
/// # Errors
/// It has no whole post or item, or far too many.
pub fn read_near(pasted: &str, today: Option<Date>) -> Result<(Plan, Option<PlanCode>), Unreadable> {
    let text = unquoted(pasted);
    let mut answers: Vec<Vec<Post>> = Vec::new();
    let mut posts = Vec::new();
    let mut count = 0;
    let mut plan = Plan::default();
    let mut reader = Reader::new(&text);
    let mut left_over = LeftOver::new(&text);
    let mut is_open = false;
    let mut is_damaged = false;
    let mut are_items_cut = false;
    while let Some(at) = reader.rest.find(['{', '"', '“', '”', '„', '\'', '[', ']']) {
        let here = reader.rest.get(at..).unwrap_or_default();
        // a mark's bracket doesn't end the list of posts
        let after_mark = marks::after_mark(here).filter(|_| !is_empty_list(here));
        reader.rest = after_mark.unwrap_or(here);
        if after_mark.is_some() {
            continue;
        }
        reader.skipped.clear();
        if here.starts_with('{') {
            let fields = reader.object(0, &["posts", "plan"]).unwrap_or_default();
            if fields.contains_key("words") && fields.contains_key("kind") {
                if plan.items.len() >= ITEMS_MAX {
                    return Err(Unreadable::TooLarge);
                }
                if let Some(item) = Answered::of(&fields) {
                    left_over.mark_read(here, reader.rest);
                    plan.items.push(item);
                }
                let next = marks::after_marks(reader.rest);
                are_items_cut = !next.strip_prefix(',').unwrap_or(next).trim_start().starts_with(']');
                continue;
            }
            if fields.contains_key(changes::KEY) {
                if plan.rewrites.len() >= POSTS_MAX || here.len() - reader.rest.len() > 4 * POST_MAX {
                    return Err(Unreadable::TooLarge);
                }
                left_over.mark_read(here, reader.rest);
                plan.add_rewrite(&fields);
                continue;
            }
            if let Some(idea) = Suggestion::of(&fields) {
                left_over.mark_read(here, reader.rest);
                plan.ideas.extend((plan.ideas.len() < ideas::ANSWERED_MAX).then_some(idea));
                continue;
            }
            if let Some(post) = post(&fields) {
                if post.words().len() > 4 * POST_MAX || count >= 4 * POSTS_MAX {
                    return Err(Unreadable::TooLarge);
                }
                left_over.mark_read(here, reader.rest);
                left_over.add_unused(&post, &fields, &reader.skipped);
                posts.push(post);
                count += 1;
                continue;
            }
        } else if let Some((name, rest)) = key(here, true) {
            is_open |= name == "posts";
            are_items_cut &= name != "posts";
            // outside a whole post
            is_damaged |= name == "slot" && !label(rest).0.starts_with("YYYY");
            reader.rest = rest;
            if let Some(after) = read_field(&mut plan, name, &mut reader) {
                left_over.mark_read(here, after);
            }
        }
        is_open &= !here.starts_with(']');
        let is_boundary = here.starts_with(']') || key(here, true).is_some_and(|(name, _)| name == "posts");
        if is_boundary && !posts.is_empty() {
            answers.push(std::mem::take(&mut posts));
        }
        reader.rest = here.get(here.ceil_char_boundary(1)..).unwrap_or_default();
    }
    let code = plan.code.as_deref().map(PlanCode::parse);
    let first = code.as_ref().and_then(|code| code.first_day).or(today);
    answers.into_iter().chain([posts]).for_each(|answer| plan.add(answer, first));
    if are_items_cut {
        // the rest of its note may have been an instruction or a correction
        let last = plan.items.last().map(|item| item.note.clone());
        plan.items.retain(|item| Some(&item.note) != last.as_ref());
        is_damaged = true;
    }
    plan.is_incomplete = is_open || is_damaged;
    plan.quote_named_items();
    plan.add_headlines();
    let weeks = code.as_ref().and_then(|code| code.span).map_or(1, |span| usize::from(span.weeks));
    match plan.posts.len() {
        0 if !plan.items.is_empty() || !plan.rewrites.is_empty() || !plan.ideas.is_empty() => {
            Ok((Plan { left_over: left_over.into_lines(), ..plan }, code))
        }
        0 if is_damaged => Err(Unreadable::CutOff),
        0 if text.contains(HEADING.trim_start_matches("# ")) => Err(Unreadable::IsBrief),
        0 if is_open => Err(Unreadable::CutOff),
        0 => Err(Unreadable::NoPlan),
        count if count <= weeks * POSTS_MAX => Ok((Plan { left_over: left_over.into_lines(), ..plan }, code)),
        _ => Err(Unreadable::TooLarge),
    }
}

/// Reads the value of one of the plan's own fields, and returns what follows it. `None` for any other field.
fn read_field<'a>(plan: &mut Plan, name: &str, reader: &mut Reader<'a>) -> Option<&'a str> {
    let (text, after) = label(reader.rest);
    match name {
        "plan" => plan.code = Some(text.to_owned()),
        "writer" => text.clone_into(&mut plan.writer),
        "posts" | "items" | "ideas" => return Some(reader.rest),
        "business" | "look" | "general" | "backdrops" | "poor" | "shots" | "preferences" => {
            let value = reader.value(0, false);
            plan.remark(name, value.as_ref());
            return value.map(|_| reader.rest);
        }
        _ => return None,
    }
    Some(after)
}

/// The short string that `text` starts with, even if it is cut off, and what follows it.
fn label(text: &str) -> (&str, &str) {
    let Some(inner) = marks::after_marks(text).strip_prefix(QUOTES) else { return ("", text) };
    let letters = inner.chars().take(LABEL_MAX).take_while(|letter| !"\"“”'\n".contains(*letter));
    let (label, rest) = inner.split_at_checked(letters.map(char::len_utf8).sum()).unwrap_or_default();
    (label, rest.strip_prefix(QUOTES).unwrap_or(rest))
}

fn is_empty_list(text: &str) -> bool {
    text.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with(']'))
}

/// Without what an email program, a word processor or a Markdown export adds.
fn unquoted(pasted: &str) -> String {
    let text = visible(&pasted.replace("\r\n", "\n").replace(['\r', '\u{2028}'], "\n"));
    let text = if text.contains("&quot;:") { text.replace("&quot;", "\"").replace("&amp;", "&") } else { text };
    let lines = text.lines().map(|line| line.trim_start_matches(|c: char| c == '>' || c.is_whitespace()).trim_end());
    let text = lines.collect::<Vec<_>>().join("\n");
    // so that looking ahead over white space stays cheap
    let mut spaces = 0;
    let is_kept = |letter: &char| {
        spaces = if letter.is_whitespace() { spaces + 1 } else { 0 };
        spaces <= 4
    };
    text.chars().filter(is_kept).collect::<String>().replace("\\[", "[").replace("\\]", "]")
}

/// Whether the post only tidies the owner's `own` words: it quotes them, and either keeps half of them or is mostly cut from them.
/// An item's words are only material, so any post that quotes them may take their place.
pub fn polishes(post: &Post, own: &Topic) -> bool {
    if own.item.is_some() {
        return post.quotes(&own.source.text);
    }
    // a question or a lead-in isn't the owner's
    let lines = own.source.text.lines().filter(|line| *line != own.origin && !line.ends_with(':'));
    let theirs: HashSet<String> = lines.flat_map(stems).collect();
    let written = stems(&post.text);
    let shared = written.iter().filter(|stem| theirs.contains(*stem)).count();
    post.quotes(&own.source.text) && 2 * shared >= theirs.len().min(written.len().max(1))
}
