//! The readable text of a web page, to draft a post from.

use domain::assist::Source;
use facts::read::{Page, article};

const TEXT_MAX: usize = 20_000;

/// The title, the description and the text. Headings, list items and table rows keep their lines.
pub fn read(html: &str, link: &str) -> Source {
    let Page { title, text: lines } = article(html);
    let mut text = String::new();
    for line in lines.lines().filter(|line| !line.is_empty()) {
        let is_heading = line.starts_with("# ");
        let gap =
            if text.ends_with(['.', '!', '?']) && line.ends_with(['.', '!', '?']) && !is_heading { " " } else { "\n" };
        text.extend([gap, line.trim_start_matches("# ")]);
    }
    let start = |text: &str| text.trim().chars().take(TEXT_MAX).collect();
    Source { title: start(&title), text: start(&text), link: link.to_owned() }
}
