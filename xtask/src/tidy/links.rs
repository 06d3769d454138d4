//! Every link in a Markdown file finds its file and heading, every picture has alt text, and Help links only to Help.

use super::files::{File, Tracked};
use crate::manual::{PAGES, parse};
use pulldown_cmark::{Event, Tag, TagEnd};
use std::collections::BTreeMap;

/// `exists` is asked about what isn't text: pictures and folders.
pub fn check(tracked: &Tracked, exists: impl Fn(&str) -> bool) -> Vec<String> {
    let pages: Vec<&File> = tracked.with_extension(&["md"]).collect();
    let headings: BTreeMap<_, _> = pages.iter().map(|page| (page.path.as_str(), anchors(&page.text))).collect();
    let problem = |page: &File, url: &str, is_picture: bool| {
        if url.contains(':') {
            return None;
        }
        let (path, fragment) = url.split_once('#').unwrap_or((url, ""));
        let target = if path.is_empty() { page.path.clone() } else { join(&page.path, path) };
        match headings.get(target.as_str()) {
            None if !exists(&target) => Some("leads to no file"),
            Some(found) if !fragment.is_empty() && !found.iter().any(|anchor| anchor == fragment) => {
                Some("leads to no heading")
            }
            _ if !is_picture && PAGES.contains(&page.path.as_str()) && !PAGES.contains(&target.as_str()) => {
                Some("leads to a page that Help lacks")
            }
            _ => None,
        }
    };
    let mut wrong = Vec::new();
    for &page in &pages {
        let mut events = parse(&page.text).peekable();
        while let Some(event) = events.next() {
            let (url, is_picture) = match event {
                Event::Start(Tag::Link { dest_url, .. }) => (dest_url, false),
                Event::Start(Tag::Image { dest_url, .. }) => (dest_url, true),
                // how Help names a page that it lacks
                Event::Code(path) if path.starts_with("docs/") && path.ends_with(".md") && !exists(&path) => {
                    if PAGES.contains(&page.path.as_str()) {
                        wrong.push(format!("{}: `{path}` leads to no file", page.path));
                    }
                    continue;
                }
                _ => continue,
            };
            let lacks_text = matches!(events.peek(), Some(Event::End(TagEnd::Image))) && is_picture;
            let found = problem(page, &url, is_picture).or(lacks_text.then_some("has no alt text"));
            wrong.extend(found.map(|problem| format!("{}: `{url}` {problem}", page.path)));
        }
    }
    let unlisted = tracked.below("docs/guide").filter(|page| !PAGES.contains(&page.path.as_str()));
    wrong.extend(unlisted.map(|page| format!("{}: add it to Help in xtask/src/manual.rs", page.path)));
    wrong
}

/// The fragments that GitHub gives a page's headings.
fn anchors(source: &str) -> Vec<String> {
    let (mut anchors, mut open) = (Vec::new(), None::<String>);
    for event in parse(source) {
        match event {
            Event::Start(Tag::Heading { .. }) => open = Some(String::new()),
            Event::End(TagEnd::Heading(_)) => anchors.extend(open.take()),
            Event::Text(text) | Event::Code(text) => {
                if let Some(anchor) = &mut open {
                    let kept: String =
                        text.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_')).collect();
                    anchor.push_str(&kept.to_lowercase().replace(' ', "-"));
                }
            }
            _ => {}
        }
    }
    anchors
}

/// The path from the top level of what the file `from` calls `relative`.
fn join(from: &str, relative: &str) -> String {
    let mut parts: Vec<&str> = from.split('/').collect();
    parts.pop();
    for part in relative.split('/') {
        match part {
            "" | "." => {}
            ".." if parts.last().is_some_and(|last| *last != "..") => {
                parts.pop();
            }
            name => parts.push(name),
        }
    }
    parts.join("/")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(path: &str, text: &str) -> String {
        let files = [
            ("docs/guide/write.md", "# Write\n\n## It didn't `send`"),
            ("docs/dev/testing.md", "# Tests"),
            (path, text),
        ];
        check(&Tracked::planted(&files), |path| path == "docs/pictures/a.png").join("\n")
    }

    #[test]
    fn a_missing_file_heading_or_alt_text_is_found() {
        let good = "# Top\n[a](docs/guide/write.md#it-didnt-send) [b](#top) [c](https://example.com) ![A](docs/pictures/a.png)";
        assert_eq!(problems("README.md", good), "");
        for (text, problem) in [
            ("[a](docs/write.md)", "no file"),
            ("[a](../docs/guide/write.md)", "no file"),
            ("![A](docs/pictures/b.png)", "no file"),
            ("[a](docs/guide/write.md#send)", "no heading"),
            ("![](docs/pictures/a.png)", "no alt text"),
        ] {
            assert!(problems("README.md", text).ends_with(problem), "{text}");
        }
    }

    #[test]
    fn help_has_the_whole_guide_and_links_only_to_itself() {
        assert_eq!(problems("docs/guide/start.md", "[a](write.md) ![A](../pictures/a.png)"), "");
        assert!(problems("docs/guide/start.md", "[a](../dev/testing.md)").ends_with("that Help lacks"));
        assert!(problems("docs/guide/start.md", "See `docs/server.md`.").ends_with("no file"));
        assert!(problems("docs/guide/new.md", "# New").contains("add it to Help"));
    }
}
