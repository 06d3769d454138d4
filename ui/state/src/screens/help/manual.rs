//! The manual's pages: their sections, links and search. `cargo xtask ui` writes them into the interface's folder `help`,
//! and they are fetched when Help opens, so that they take no memory until then.

use std::cell::OnceCell;

use pulldown_cmark::{Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use wasm_bindgen::prelude::*;

/// A list of file names and their Markdown, in reading order.
const PAGES: &str = "help/pages.json";

#[wasm_bindgen]
extern "C" {
    type Fetched;

    #[wasm_bindgen(catch, js_name = fetch)]
    async fn fetch_file(path: &str) -> Result<JsValue, JsValue>;

    #[wasm_bindgen(method, catch)]
    async fn text(this: &Fetched) -> Result<JsValue, JsValue>;
}

/// Reads one of the interface's own files.
pub async fn fetch_text(path: &str) -> Option<String> {
    let response: Fetched = fetch_file(path).await.ok()?.unchecked_into();
    response.text().await.ok()?.as_string()
}

#[derive(Debug, PartialEq, Eq)]
pub struct Manual {
    pub pages: Vec<Page>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Page {
    file: String,
    title: String,
    pub source: String,
    sections: OnceCell<Vec<Section>>,
}

#[derive(Debug, PartialEq, Eq)]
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

fn sections_of(source: &str) -> Vec<Section> {
    let mut sections = Vec::<Section>::new();
    let mut in_heading = false;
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
                section.text.push_str(&folded(&text));
            }
            (_, Some(section)) => section.text.push(' '),
            (_, None) => {}
        }
    }
    sections
}

impl Page {
    fn read(file: String, source: String) -> Self {
        let heading = source.lines().find(|line| line.starts_with("# ")).and_then(|line| sections_of(line).pop());
        let title = heading.map_or_else(|| file.clone(), |heading| heading.title);
        Self { file, title, source, sections: OnceCell::new() }
    }

    pub fn title(&self) -> &str {
        &self.title
    }

    /// One for each heading, in order. The first is the page's title. The page is parsed when they are first needed.
    pub fn sections(&self) -> &[Section] {
        self.sections.get_or_init(|| sections_of(&self.source))
    }
}

/// The fragment that GitHub gives a heading, which is what the links in `docs/` use.
fn anchor(title: &str) -> String {
    let kept = title.chars().filter(|c| c.is_alphanumeric() || matches!(c, ' ' | '-' | '_'));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

fn file_name(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// The URL of a picture that a page shows.
pub fn picture(path: &str) -> String {
    format!("help/{}", file_name(path))
}

impl Manual {
    pub async fn load() -> Option<Self> {
        Self::read(&fetch_text(PAGES).await?)
    }

    fn read(json: &str) -> Option<Self> {
        let pages: Vec<(String, String)> = serde_json::from_str(json).ok()?;
        Some(Self { pages: pages.into_iter().map(|(file, source)| Page::read(file, source)).collect() })
    }

    pub fn source(&self, page: usize) -> &str {
        self.pages.get(page).map_or("", |page| &page.source)
    }

    /// The page that a link on page `from` leads to, without parsing it. `None` for anything outside the manual.
    pub fn page_of(&self, from: usize, link: &str) -> Option<usize> {
        if link.contains("://") {
            return None;
        }
        let file = file_name(link.split_once('#').map_or(link, |(path, _)| path));
        if file.is_empty() { Some(from) } else { self.pages.iter().position(|page| page.file == file) }
    }

    /// As [`Self::page_of`], with the section.
    pub fn resolve(&self, from: usize, link: &str) -> Option<Place> {
        let page = self.page_of(from, link)?;
        let fragment = link.split_once('#').map_or("", |(_, fragment)| fragment);
        let section = self.pages.get(page)?.sections().iter().position(|section| section.anchor == fragment);
        Some(Place { page, section: section.unwrap_or(0) })
    }

    /// The sections that contain every word of `query`. Those with all words in their title come first.
    pub fn search(&self, query: &str) -> Vec<(Place, &Page, &Section)> {
        let query = folded(query);
        let has_all = |text: &str| query.split_whitespace().all(|word| text.contains(word));
        let mut found = Vec::new();
        for (page_index, page) in self.pages.iter().enumerate() {
            let sections = page.sections().iter().enumerate().filter(|(_, section)| has_all(&section.text));
            found.extend(sections.map(|(index, section)| (Place { page: page_index, section: index }, page, section)));
        }
        found.sort_by_cached_key(|(_, _, section)| !has_all(&folded(&section.title)));
        found
    }
}

/// A message that is pasted from the window has typographic apostrophes, and the manual has plain ones.
fn folded(text: &str) -> String {
    text.to_lowercase().replace('’', "'")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn manual() -> Manual {
        let pages = json!([
            ["start.md", "# Start\n\nA post didn't go out?\n\n## Logins\n\nThey are in the vault."],
            ["networks.md", "# Networks\n\n## The vault\n\nIt is `locked`.\n\n### Set up X (paid)"],
        ]);
        Manual::read(&pages.to_string()).unwrap()
    }

    #[test]
    fn a_link_finds_its_page_and_heading() {
        let manual = manual();
        let place = |page, section| Some(Place { page, section });
        assert_eq!(manual.resolve(0, "../reference/networks.md#set-up-x-paid"), place(1, 2));
        assert_eq!(manual.resolve(1, "../guide/start.md"), place(0, 0));
        assert_eq!(manual.resolve(1, "#the-vault"), place(1, 1));
        assert_eq!(manual.resolve(0, "../dev/testing.md"), None);
        assert_eq!(manual.resolve(0, "https://example.com/networks.md"), None);
    }

    #[test]
    fn titles_and_the_pages_of_links_are_known_without_parsing_a_page() {
        let manual = manual();
        assert_eq!(manual.pages.iter().map(Page::title).collect::<Vec<_>>(), ["Start", "Networks"]);
        assert_eq!(manual.page_of(0, "networks.md#the-vault"), Some(1));
        assert!(manual.pages.iter().all(|page| page.sections.get().is_none()));
    }

    #[test]
    fn a_search_finds_headings_before_mentions() {
        let manual = manual();
        let titles = |query| manual.search(query).iter().map(|found| found.2.title.clone()).collect::<Vec<_>>();
        assert_eq!(titles("VAULT"), ["The vault", "Logins"]);
        assert_eq!(titles("locked vault"), ["The vault"]);
        assert_eq!(titles("didn’t go"), ["Start"]);
        assert!(titles("vault xylophone").is_empty());
    }

    #[test]
    fn the_page_that_stands_in_for_a_missing_file_is_no_manual() {
        assert_eq!(Manual::read("<!doctype html>"), None);
    }
}
