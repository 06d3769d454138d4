use domain::idea::{Idea, IdeaText};

use crate::board::tags;

/// The fields as they are typed.
#[derive(Debug, Clone, PartialEq)]
pub struct Fields {
    pub title: String,
    pub note: String,
    pub link: String,
    pub tags: String,
}

impl Fields {
    pub fn of(text: &IdeaText) -> Self {
        let IdeaText { title, note, link, tags } = text.clone();
        Self { title, note, link, tags: tags.join(", ") }
    }

    /// The note does not fit. It is not cut: nobody would notice what is missing.
    pub fn is_too_long(&self) -> bool {
        self.note.chars().nth(Idea::NOTE_MAX).is_some()
    }

    /// What is to be stored, within its bounds; without a title, or with a note that is too long, the stored one stays.
    pub fn text(&self, stored: &IdeaText) -> IdeaText {
        if *self == Self::of(stored) {
            return stored.clone();
        }
        let cut = |text: &str, most: usize| text.chars().take(most).collect::<String>();
        let title = if self.title.trim().is_empty() { &stored.title } else { &self.title };
        let note = if self.is_too_long() { &stored.note } else { &self.note };
        let tags: Vec<String> = tags(&self.tags).iter().map(|tag| cut(tag, Idea::TAG_MAX)).collect();
        let tags = domain::media::tidy_tags(tags.iter().map(String::as_str)).into_iter().take(Idea::TAGS_MAX);
        IdeaText {
            title: cut(title.trim(), Idea::TITLE_MAX),
            note: note.clone(),
            link: cut(self.link.trim(), Idea::LINK_MAX),
            tags: tags.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_that_is_too_long_is_not_cut_and_everything_else_is_stored() {
        let stored = IdeaText { title: "Rye".into(), note: "Seven loaves.".into(), ..IdeaText::default() };
        let mut fields = Fields::of(&stored);
        fields.title = "Rye week".into();
        fields.note = "é".repeat(Idea::NOTE_MAX + 1);
        assert!(fields.is_too_long());
        assert_eq!(fields.text(&stored), IdeaText { title: "Rye week".into(), ..stored.clone() });
        fields.note.pop();
        assert!(!fields.is_too_long());
        assert_eq!(fields.text(&stored).note, fields.note);
    }
}
