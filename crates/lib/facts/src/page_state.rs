//! What a web page tells about its own words: that they are a notice, sold out, an article or small print.
//!
//! The state is part of a fact's text, as marks in square brackets. So it syncs with the fact, a writer sees it, and the user
//! corrects it like any other line. The marks are a stored format, and are the same in every language.

const NOTICE: &str = "[Notice]";
const SOLD_OUT: &str = "[Sold out]";
const PUBLISHED: &str = "[Published]";
const SMALL_PRINT: &str = "[Small print]";
/// It is on the line below its heading. The other marks open the text.
const TEASER: &str = "[Teaser]";
const SECTION_END: &str = "---";

/// Each text is one line.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PageState {
    /// What a bar on the site's pages announces.
    pub notices: Vec<String>,
    /// The names of what can't be bought or booked.
    pub sold_out: Vec<String>,
    /// An article's day, as `2027-01-16`.
    pub published: Option<String>,
    /// The headings of the sections that only lead to an article, which may be years old.
    pub teasers: Vec<String>,
    pub is_small_print: bool,
}

impl PageState {
    /// Reads the marks of a fact's text.
    pub fn of(text: &str) -> Self {
        let mut state = Self::default();
        let mut last_heading = None;
        for line in text.lines().map(str::trim) {
            let after = |mark: &str| Some(line.strip_prefix(mark)?.trim().to_owned()).filter(|rest| !rest.is_empty());
            state.notices.extend(after(NOTICE));
            state.sold_out.extend(after(SOLD_OUT));
            state.published = state.published.or_else(|| after(PUBLISHED));
            state.is_small_print |= line == SMALL_PRINT;
            last_heading = heading(line).or(last_heading);
            if line == TEASER {
                state.teasers.extend(last_heading.take().map(str::to_owned));
            }
        }
        state
    }

    /// A page's text with these marks.
    pub fn mark(&self, text: &str) -> String {
        let mut lines: Vec<String> = Vec::new();
        lines.extend(self.notices.iter().map(|notice| format!("{NOTICE} {notice}")));
        lines.extend(self.sold_out.iter().map(|name| format!("{SOLD_OUT} {name}")));
        lines.extend(self.published.iter().map(|day| format!("{PUBLISHED} {day}")));
        lines.extend(self.is_small_print.then(|| SMALL_PRINT.to_owned()));
        if !lines.is_empty() && !text.is_empty() {
            lines.push(SECTION_END.to_owned());
        }
        for line in text.lines() {
            lines.push(line.to_owned());
            if heading(line).is_some_and(|heading| self.teasers.iter().any(|teaser| teaser == heading)) {
                lines.push(TEASER.to_owned());
            }
        }
        lines.join("\n")
    }

    /// A fact's text without its marks, and without the sections that are teasers.
    pub fn own_words(text: &str) -> String {
        let mut kept: Vec<&str> = Vec::new();
        let mut is_in_teaser = false;
        for line in text.lines() {
            let trimmed = line.trim();
            if trimmed == TEASER {
                kept.pop_if(|last| heading(last).is_some());
                kept.push(SECTION_END);
                is_in_teaser = true;
            } else if heading(trimmed).is_some() || trimmed == SECTION_END {
                is_in_teaser = false;
            }
            let is_mark = [NOTICE, SOLD_OUT, PUBLISHED, SMALL_PRINT].iter().any(|mark| trimmed.starts_with(mark));
            if !is_mark && !is_in_teaser {
                kept.push(line);
            }
        }
        kept.join("\n")
    }
}

fn heading(line: &str) -> Option<&str> {
    line.strip_prefix("# ").map(str::trim)
}
