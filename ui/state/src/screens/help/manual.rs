//! The pages of `docs/` that ship with the app: their sections, links and search.

use std::sync::LazyLock;

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};

macro_rules! pages {
    ($($file:literal),+) => { [$(($file, include_str!(concat!("../../../../../docs/", $file)))),+] };
}

pub static PAGES: LazyLock<Vec<Page>> = LazyLock::new(|| {
    let sources = pages![
        "user-guide.md",
        "cards.md",
        "editing.md",
        "reposts.md",
        "mentions.md",
        "inbox.md",
        "inbox-replies.md",
        "inbox-sorting.md",
        "inbox-data.md",
        "reference/networks.md",
        "post-options.md",
        "services.md",
        "remote-scheduling.md",
        "import.md",
        "campaigns.md",
        "short-links.md",
        "previews.md",
        "video.md",
        "analytics.md",
        "reports.md",
        "trends.md",
        "listening.md",
        "assistant.md",
        "assistant-checks.md",
        "week-plan.md",
        "text-models.md",
        "facts.md",
        "website.md",
        "ask.md",
        "automations.md",
        "publisher.md",
        "machine-backup.md",
        "alarms.md",
        "phone.md",
        "proxy.md",
        "backup.md",
        "plugin-catalogue.md",
        "privacy.md"
    ];
    sources.into_iter().map(|(file, source)| Page::read(file, source)).collect()
});

#[derive(Debug)]
pub struct Page {
    file: &'static str,
    pub source: &'static str,
    /// One for each heading, in order. The first is the page's title.
    pub sections: Vec<Section>,
}

#[derive(Debug)]
pub struct Section {
    pub level: HeadingLevel,
    pub title: String,
    anchor: String,
    /// In lower case, with the title.
    text: String,
}

/// A section of a page, both by index.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Place {
    pub page: usize,
    pub section: usize,
}

pub fn parse(source: &str) -> Parser<'_> {
    Parser::new_ext(source, Options::ENABLE_TABLES)
}

impl Page {
    fn read(file: &'static str, source: &'static str) -> Self {
        let (mut sections, mut in_heading) = (Vec::<Section>::new(), false);
        for event in parse(source) {
            match (event, sections.last_mut()) {
                (Event::Start(Tag::Heading { level, .. }), _) => {
                    sections.push(Section { level, title: String::new(), anchor: String::new(), text: String::new() });
                    in_heading = true;
                }
                (Event::End(TagEnd::Heading(_)), Some(section)) => {
                    section.anchor = anchor(&section.title);
                    section.text.push(' ');
                    in_heading = false;
                }
                (Event::Text(text) | Event::Code(text), Some(section)) => {
                    if in_heading {
                        section.title.push_str(&text);
                    }
                    section.text.push_str(&text.to_lowercase());
                }
                (_, Some(section)) => section.text.push(' '),
                (_, None) => {}
            }
        }
        Self { file, source, sections }
    }

    pub fn title(&self) -> &str {
        self.sections.first().map_or(self.file, |section| &section.title)
    }
}

/// The fragment that GitHub gives a heading, which is what the links in `docs/` use.
fn anchor(title: &str) -> String {
    let kept = title.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

/// Where a link on page `from` leads. `None` for anything that isn't shipped.
pub fn resolve(from: usize, link: &str) -> Option<Place> {
    let (file, fragment) = link.split_once('#').unwrap_or((link, ""));
    let page = if file.is_empty() {
        from
    } else {
        PAGES.iter().position(|page| page.file.rsplit('/').next() == Some(file))?
    };
    let section = PAGES.get(page)?.sections.iter().position(|section| section.anchor == fragment);
    Some(Place { page, section: section.unwrap_or(0) })
}

/// The sections that contain every word of `query`. Those with all words in their title come first.
pub fn search(query: &str) -> Vec<(Place, &'static Page, &'static Section)> {
    let query = query.to_lowercase();
    let has_all = |text: &str| query.split_whitespace().all(|word| text.contains(word));
    let mut found = Vec::new();
    for (page_index, page) in PAGES.iter().enumerate() {
        let sections = page.sections.iter().enumerate().filter(|(_, section)| has_all(&section.text));
        found.extend(sections.map(|(index, section)| (Place { page: page_index, section: index }, page, section)));
    }
    found.sort_by_cached_key(|(_, _, section)| !has_all(&section.title.to_lowercase()));
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_between_shipped_pages_finds_its_heading() {
        let mut checked = 0;
        for (from, page) in PAGES.iter().enumerate() {
            for event in parse(page.source) {
                let Event::Start(Tag::Link { dest_url, .. }) = event else { continue };
                let (Some(place), Some((_, fragment))) = (resolve(from, &dest_url), dest_url.split_once('#')) else {
                    continue;
                };
                assert_eq!(PAGES[place.page].sections[place.section].anchor, fragment, "{dest_url} in {}", page.file);
                checked += 1;
            }
        }
        assert!(checked > 10);
        assert_eq!(resolve(0, "adr/0060-what-is-not-taken-back.md"), None);
    }

    #[test]
    fn a_search_finds_headings_before_mentions() {
        let found = search("VAULT");
        assert_eq!((found[0].1.title(), found[0].2.title.as_str()), ("User guide", "The vault"));
        assert!(found.iter().any(|(_, _, section)| !section.title.contains("vault")));
        assert!(search("vault xylophone").is_empty());
    }
}
