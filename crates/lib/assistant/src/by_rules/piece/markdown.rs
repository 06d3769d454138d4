//! Markdown and plain text, without code, pictures, marks and the line breaks within paragraphs.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};

/// Characters from which a line may have been wrapped.
const WRAPPED_MIN: usize = 56;

/// The title in its front matter, and its text.
pub(super) fn read(text: &str) -> (String, String) {
    let options = Options::ENABLE_YAML_STYLE_METADATA_BLOCKS
        | Options::ENABLE_PLUSES_DELIMITED_METADATA_BLOCKS
        | Options::ENABLE_STRIKETHROUGH
        | Options::ENABLE_FOOTNOTES
        | Options::ENABLE_HEADING_ATTRIBUTES;
    let (mut blocks, mut block, mut matter) = (Vec::new(), String::new(), String::new());
    let mut events = Parser::new_ext(text, options);
    while let Some(event) = events.next() {
        match event {
            Event::Start(tag @ (Tag::CodeBlock(CodeBlockKind::Fenced(_)) | Tag::Image { .. } | Tag::Strikethrough)) => {
                let end = Event::End(tag.to_end());
                events.by_ref().take_while(|event| *event != end).for_each(drop);
            }
            Event::End(TagEnd::MetadataBlock(_)) => matter.push_str(&std::mem::take(&mut block)),
            Event::Start(Tag::Heading { .. }) => blocks.push(std::mem::replace(&mut block, "# ".to_owned())),
            Event::Start(Tag::Item) => blocks.push(std::mem::replace(&mut block, "- ".to_owned())),
            Event::End(TagEnd::Heading(_) | TagEnd::Paragraph | TagEnd::Item | TagEnd::CodeBlock) => {
                blocks.push(std::mem::take(&mut block));
            }
            Event::Text(words) | Event::Code(words) => block.push_str(&words),
            Event::SoftBreak | Event::HardBreak => block.push('\n'),
            _ => {}
        }
    }
    let title = matter.lines().find_map(|line| line.strip_prefix("title")?.trim_start().strip_prefix([':', '=']));
    let lines: Vec<String> = blocks.iter().flat_map(|block| unwrapped(block)).collect();
    (title.unwrap_or_default().trim().trim_matches(['"', '\'']).to_owned(), with_headings(&lines))
}

/// Text that was copied from a page has one line for each paragraph, and a text file has several.
fn unwrapped(block: &str) -> Vec<String> {
    let (mut lines, mut goes_on) = (Vec::<String>::new(), false);
    for line in block.lines().filter(|line| line.contains(char::is_alphanumeric)) {
        let line = line.split_whitespace().collect::<Vec<_>>().join(" ");
        let line = line.strip_prefix("• ").map_or_else(|| line.clone(), |item| format!("- {item}"));
        let is_continued = goes_on || block.starts_with("- ") || line.starts_with(char::is_lowercase);
        let is_in_programme =
            super::speech::after_time(&line).is_some_and(|rest| !rest.starts_with(char::is_lowercase));
        match lines.last_mut().filter(|_| is_continued && !is_in_programme && !line.starts_with(['-', '|'])) {
            Some(last) => last.extend([" ", line.as_str()]),
            None => lines.push(line.clone()),
        }
        goes_on = (WRAPPED_MIN..2 * WRAPPED_MIN).contains(&line.chars().count());
    }
    lines
}

/// In a text without marked headings, a short line without a full stop is one if it comes first, or before a paragraph or a list.
fn with_headings(lines: &[String]) -> String {
    let is_marked = lines.iter().any(|line| line.starts_with("# "));
    let marked = lines.iter().enumerate().map(|(at, line)| {
        let is_label = line.chars().count() < 80 && !line.starts_with("- ") && !line.ends_with(['.', '!', ',', ':']);
        let leads = lines.get(at + 1).is_some_and(|next| at == 0 || next.len() > 100 || next.starts_with("- "));
        if !is_marked && is_label && leads { format!("# {line}") } else { line.clone() }
    });
    marked.collect::<Vec<_>>().join("\n")
}
