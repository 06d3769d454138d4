use crate::i18n::{counted, grouped};

pub struct Texts {
    pub title: &'static str,
    pub as_what: &'static str,
    pub table: &'static str,
    pub document: &'static str,
    pub calendar: &'static str,
    pub table_hint: &'static str,
    pub document_hint: &'static str,
    pub calendar_hint: &'static str,
    pub which: &'static str,
    pub all: &'static str,
    pub drafts: &'static str,
    pub planned: &'static str,
    pub published: &'static str,
    pub go: &'static str,
    pub exported: fn(u32, u32, &str) -> String,
    /// Of an export or an import that takes long.
    pub reading: &'static str,
    pub transferred: fn(u32, u32) -> String,
    // in the settings
    pub setting: &'static str,
    pub setting_hint: &'static str,
}

pub const EN: Texts = Texts {
    title: "Export posts",
    as_what: "Format",
    table: "CSV",
    document: "JSON",
    calendar: "Calendar",
    table_hint: "CSV for Excel, Numbers or LibreOffice. One row per post, with images saved alongside.",
    document_hint: "All post data, including per-account versions and deliveries, with images saved alongside.",
    calendar_hint: "An iCalendar file of all dated posts, for Outlook, Google Calendar or Apple Calendar.",
    which: "Posts",
    all: "All",
    drafts: "Drafts",
    planned: "Scheduled",
    published: "Published",
    go: "Export",
    exported: |posts, missing, path| {
        let gone = match missing {
            0 => String::new(),
            n => format!(" {} could not be read.", counted(n.into(), "file", "files")),
        };
        format!("{} exported to {path}.{gone}", counted(posts.into(), "post", "posts"))
    },
    reading: "Reading",
    transferred: |done, all| format!("{} of {} files", grouped(done.into()), grouped(all.into())),
    setting: "Export posts",
    setting_hint: "As CSV, JSON or a calendar.",
};

pub const DE: Texts = Texts {
    title: "Beiträge exportieren",
    as_what: "Format",
    table: "Tabelle",
    document: "JSON",
    calendar: "Kalender",
    table_hint: "CSV für Excel, Numbers oder LibreOffice, eine Zeile pro Beitrag, mit den Bildern daneben.",
    document_hint: "Alles, was ein Beitrag hat, auch Varianten und Zustellungen, mit den Bildern daneben.",
    calendar_hint: "iCalendar: jeder Beitrag mit einer Zeit, für Outlook, Google Kalender oder Apple Kalender.",
    which: "Beiträge",
    all: "Alle",
    drafts: "Entwürfe",
    planned: "Geplante",
    published: "Veröffentlichte",
    go: "Exportieren",
    exported: |posts, missing, path| {
        let gone = match missing {
            0 => String::new(),
            1 => " Eine Datei ließ sich nicht lesen.".to_owned(),
            n => format!(" {} Dateien ließen sich nicht lesen.", grouped(n.into())),
        };
        format!("{} exportiert nach {path}.{gone}", counted(posts.into(), "Beitrag", "Beiträge"))
    },
    reading: "Wird gelesen",
    transferred: |done, all| format!("{} von {} Dateien", grouped(done.into()), grouped(all.into())),
    setting: "Beiträge exportieren",
    setting_hint: "Als Tabelle, als JSON oder als Kalender.",
};
