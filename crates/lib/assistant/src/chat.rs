//! A task as one message for any AI chat, and the texts in the reply that is pasted back.
//!
//! The chat puts each text between two marks, so nothing that it says around them gets into a post. The marks hold a digest of the
//! task, so the reply to another request, which may still be on the clipboard, isn't taken.

use std::ops::Range;

use pulldown_cmark::{Event, LinkType, Parser, Tag};
use sha2::{Digest as _, Sha256};

use crate::{Brief, Target, prompt};

/// What the request has between the marks.
const PLACEHOLDER: &str = "(the text)";

/// Why a reply has nothing to use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unusable {
    /// It is the request itself.
    Request,
    /// It has no text between this request's marks.
    Unmarked,
}

/// One message that asks for the texts of all `targets`.
pub fn request(brief: &Brief, targets: &[Target<'_>]) -> String {
    let mut paragraphs = Vec::new();
    let mut form = Vec::new();
    for (index, (target, marks)) in targets.iter().zip(marks(brief)).enumerate() {
        // the turns between the first and the last are examples for small models
        let messages = prompt::messages(brief, target);
        paragraphs.extend(messages.first().filter(|_| index == 0).map(|rules| rules.text.clone()));
        let heading = if targets.len() > 1 { format!("Text {}\n", index + 1) } else { String::new() };
        paragraphs.extend(messages.last().map(|task| format!("{heading}{}", task.text)));
        form.push(format!("{}\n{PLACEHOLDER}\n{}", marks.begin, marks.end));
    }
    if brief.image.is_some() {
        paragraphs.push("The image is attached. If it is missing, ask for it and write nothing else.".to_owned());
    }
    paragraphs.push(format!(
        "A program reads your reply. Answer in one code block, in this form, and keep the BEGIN and END lines as they are:\n{}",
        form.join("\n")
    ));
    paragraphs.join("\n\n")
}

/// The text for each of the targets that the reply answers, which are at least one. Of several tries, it is the last.
pub fn answers<'a, 'b>(
    brief: &Brief,
    targets: &'a [Target<'b>],
    reply: &str,
) -> Result<Vec<(&'a Target<'b>, String)>, Unusable> {
    let reply = reply.replace("\r\n", "\n").replace("\\-", "-");
    let marked = targets.iter().zip(marks(brief)).filter_map(|(target, marks)| Some((target, marks.last_in(&reply)?)));
    let (unfilled, written): (Vec<_>, Vec<_>) = marked.partition(|(_, text)| text == PLACEHOLDER);
    match (written.is_empty(), unfilled.is_empty()) {
        (false, _) => Ok(written),
        (true, false) => Err(Unusable::Request),
        (true, true) => Err(Unusable::Unmarked),
    }
}

struct Marks {
    begin: String,
    end: String,
}

/// For each target in turn. They leave out the voice and the examples, which may change while the user is in the chat.
fn marks(brief: &Brief) -> impl Iterator<Item = Marks> {
    let source = if brief.source.link.is_empty() { &brief.source.text } else { &brief.source.link };
    let task = (brief.task, &brief.text, &brief.instruction, source, brief.language, &brief.image);
    let code: String = hex::encode_upper(Sha256::digest(format!("{task:?}"))).chars().take(6).collect();
    // the code comes last, so that no mark is the start of another
    (1..u32::MAX)
        .map(move |number| Marks { begin: format!("BEGIN-{number}-{code}"), end: format!("END-{number}-{code}") })
}

impl Marks {
    /// A mark needn't have its own line, because a chat that shows Markdown joins lines.
    fn last_in(&self, reply: &str) -> Option<String> {
        let (before, _) = reply.rsplit_once(&self.end)?;
        let (_, between) = before.rsplit_once(&self.begin)?;
        let is_decoration = |line: &&str| line.chars().all(|sign| sign.is_ascii_punctuation() || sign.is_whitespace());
        let mut lines: Vec<&str> = between.split('\n').collect();
        lines.pop_if(|last| is_decoration(last));
        let lines = lines.into_iter().skip_while(is_decoration).filter(|line| !line.trim_start().starts_with("```"));
        let lines: Vec<&str> = lines.collect();
        let is_quotation = lines.iter().all(|line| line.is_empty() || line.starts_with('>'));
        let lines = lines.into_iter().map(|line| if is_quotation { line.trim_start_matches(['>', ' ']) } else { line });
        let text = without_markdown(&lines.map(str::trim_end).collect::<Vec<_>>().join("\n"));
        Some(text.trim().to_owned()).filter(|text| !text.is_empty())
    }
}

/// Removes emphasis, headings and escapes, and writes links out. Lists and line breaks stay as they are.
fn without_markdown(text: &str) -> String {
    let mut edits: Vec<(Range<usize>, String)> = Vec::new();
    for (event, Range { start, end }) in Parser::new(text).into_offset_iter() {
        let before = text.get(..start).unwrap_or_default();
        let written = text.get(start..end).unwrap_or_default();
        let mut remove = |range: Range<usize>| edits.push((range, String::new()));
        match event {
            // underscores belong to handles, and a star within a word multiplies
            Event::Start(tag @ (Tag::Emphasis | Tag::Strong))
                if written.starts_with('*') && !before.ends_with(char::is_alphanumeric) =>
            {
                let stars = if tag == Tag::Strong { 2 } else { 1 };
                remove(start..start + stars);
                remove(end - stars..end);
            }
            Event::Start(Tag::Heading { .. }) if written.starts_with('#') => {
                remove(start..end - written.trim_start_matches('#').trim_start_matches(' ').len());
            }
            Event::Text(_) if before.ends_with('\\') => remove(start - 1..start),
            Event::HardBreak if written.starts_with('\\') => remove(start..start + 1),
            Event::Start(Tag::Link { link_type: LinkType::Inline, dest_url, .. }) => {
                let label = written.trim_start_matches('[').split("](").next().unwrap_or_default().replace('\\', "");
                let plain = if dest_url.contains(&label) { label } else { format!("{label} {dest_url}") };
                edits.push((start..end, plain));
            }
            _ => {}
        }
    }
    edits.sort_by_key(|(range, _)| range.start);
    let mut plain = String::new();
    let mut done = 0;
    for (range, replacement) in edits {
        // an edit within a link is skipped
        if let Some(kept) = text.get(done..range.start) {
            plain.extend([kept, &replacement]);
            done = range.end;
        }
    }
    plain + text.get(done..).unwrap_or_default()
}
