//! The built-in templates. A template only names a card's fields, and the look draws them.

#[derive(Debug, Clone, Copy)]
pub struct Template {
    pub id: &'static str,
    /// In reading order.
    pub fields: &'static [Field],
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Field {
    pub id: &'static str,
    pub required: bool,
    /// What still looks good. Longer text gets smaller, and is cut in the end.
    pub max_chars: usize,
    pub kind: FieldKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FieldKind {
    Line,
    /// Line breaks are kept.
    Text,
    /// One item per line.
    List,
}

impl Field {
    const fn required(self) -> Self {
        Self { required: true, ..self }
    }
}

const fn line(id: &'static str, max_chars: usize) -> Field {
    Field { id, required: false, max_chars, kind: FieldKind::Line }
}

const fn text(id: &'static str, max_chars: usize) -> Field {
    Field { kind: FieldKind::Text, ..line(id, max_chars) }
}

const fn list(id: &'static str, max_chars: usize) -> Field {
    Field { kind: FieldKind::List, ..line(id, max_chars) }
}

const LABEL: Field = line("label", 30);
const ACTION: Field = line("action", 30);

static BUILT_IN: [Template; 11] = [
    Template { id: "statement", fields: &[LABEL, text("headline", 120).required(), text("text", 200)] },
    Template { id: "headline", fields: &[LABEL, text("headline", 90).required(), text("text", 140)] },
    Template { id: "photo_panel", fields: &[LABEL, text("headline", 90).required(), text("text", 160)] },
    Template { id: "quote", fields: &[text("headline", 220).required(), line("author", 40), line("role", 60)] },
    Template { id: "list", fields: &[LABEL, text("headline", 70).required(), list("items", 350).required()] },
    Template {
        id: "figure",
        fields: &[LABEL, line("figure", 10).required(), text("headline", 120), line("source", 80)],
    },
    Template {
        id: "event",
        fields: &[LABEL, text("headline", 70).required(), line("date", 50).required(), line("place", 60), ACTION],
    },
    Template {
        id: "offer",
        fields: &[
            LABEL,
            text("headline", 60).required(),
            line("price", 14).required(),
            line("old_price", 14),
            text("text", 100),
            ACTION,
        ],
    },
    Template { id: "carousel_first", fields: &[LABEL, text("headline", 100).required(), text("text", 140)] },
    Template { id: "carousel_middle", fields: &[text("headline", 70), text("text", 340).required()] },
    Template { id: "carousel_last", fields: &[text("headline", 70).required(), text("text", 140), ACTION] },
];

static OF_SEVERAL_PHOTOS: [Template; 2] = [
    Template {
        id: "before_after",
        fields: &[text("headline", 60).required(), line("before", 20).required(), line("after", 20).required()],
    },
    Template { id: "collage", fields: &[text("headline", 60).required(), text("text", 80)] },
];

/// Those that show at most one photo, in the order of a gallery, with the plainest first.
pub fn templates() -> &'static [Template] {
    &BUILT_IN
}

pub fn templates_of_several_photos() -> &'static [Template] {
    &OF_SEVERAL_PHOTOS
}

pub fn all_templates() -> impl Iterator<Item = &'static Template> {
    BUILT_IN.iter().chain(&OF_SEVERAL_PHOTOS)
}

pub fn template(id: &str) -> Option<&'static Template> {
    all_templates().find(|template| template.id == id)
}
