//! The words of the import.

use contract::import::{Layout, RowProblem};
use domain::account::Account;
use domain::id::AccountId;
use domain::text::Violation;

use crate::frame::context::Clock;
use crate::i18n::{counted, grouped};
use crate::screens::library::refusals;

pub struct Texts {
    pub title: &'static str,
    pub what: &'static str,
    pub known: &'static str,
    pub choose: &'static str,
    pub other_file: &'static str,
    pub unreadable: &'static str,
    pub layout: fn(Layout) -> String,
    pub header: &'static str,
    pub unused: fn(&str) -> String,
    pub no_column: &'static str,
    pub text: &'static str,
    pub date: &'static str,
    pub time: &'static str,
    pub link: &'static str,
    pub name: &'static str,
    pub accounts: &'static str,
    pub media: &'static str,
    pub alt: &'static str,
    pub labels: &'static str,
    pub persona: &'static str,
    pub comment: &'static str,
    pub warning: &'static str,
    pub files: fn(u32) -> String,
    pub repeats: fn(u32) -> String,
    pub repeats_hint: &'static str,
    pub order: &'static str,
    pub day_first: &'static str,
    pub month_first: &'static str,
    pub zone: &'static str,
    pub go_to: &'static str,
    pub summary: fn(usize, usize) -> String,
    pub bad: fn(usize) -> String,
    pub good: &'static str,
    pub more: fn(usize) -> String,
    pub line: fn(u32) -> String,
    pub draft: &'static str,
    pub untitled: &'static str,
    pub problem: fn(&RowProblem, &[Account], &Clock) -> String,
    pub go: fn(u32) -> String,
    pub came: fn(u32) -> String,
    pub left_out: fn(u32) -> String,
    pub undo: &'static str,
    pub undo_hint: &'static str,
    pub undone: &'static str,
    /// In the settings.
    pub setting_hint: &'static str,
    pub setting: &'static str,
}

fn name(layout: Layout) -> Option<&'static str> {
    match layout {
        Layout::Buffer => Some("Buffer"),
        Layout::Hootsuite => Some("Hootsuite"),
        Layout::Publer => Some("Publer"),
        Layout::Sendoff | Layout::Other => None,
    }
}

fn handle(accounts: &[Account], id: AccountId) -> String {
    accounts.iter().find(|one| one.id == id).map(Account::full_handle).unwrap_or_default()
}

/// The broken rule in the words of the composer.
fn broken(violation: &Violation, clock: &Clock) -> String {
    (clock.texts.compose.rule)(violation.rule, violation.network, violation.measured, violation.limit)
}

pub const EN: Texts = Texts {
    title: "Import posts",
    what: "Choose a table with one post per row, or drop it here: CSV, with commas, semicolons or tabs. JSON that Sendoff exported comes back too.",
    known: "Files for Buffer, Hootsuite and Publer are recognised. Nothing is written before you have seen every row.",
    choose: "Choose a file",
    other_file: "Another file",
    unreadable: "This file cannot be read.",
    layout: |layout| match name(layout) {
        Some(name) => format!("This is a file for {name}. Check what the columns mean."),
        None if layout == Layout::Sendoff => {
            "Sendoff exported this file. What was published already stays out.".to_owned()
        }
        None => "Check what the columns mean.".to_owned(),
    },
    header: "The first row names the columns",
    unused: |names| format!("Not brought in: {names}."),
    no_column: "none",
    text: "Text",
    date: "Date",
    time: "Time",
    link: "Link",
    name: "Name",
    accounts: "Accounts",
    media: "Images and videos",
    alt: "Image descriptions",
    labels: "Labels",
    persona: "Persona",
    comment: "First comment",
    warning: "Content warning",
    files: |count| match count {
        1 => "One image or video is loaded from its address when you import.".to_owned(),
        _ => format!("{} images and videos are loaded from their addresses when you import.", grouped(count.into())),
    },
    repeats: |count| {
        let posts = counted(count.into(), "post", "posts");
        format!("Also import {posts} whose text an account gets within 24 hours anyway")
    },
    repeats_hint: "The text is planned or was published already, or stands in the file twice.",
    order: "Order of dates",
    day_first: "Day first",
    month_first: "Month first",
    zone: "Times are in",
    go_to: "Posts that name no account go to",
    summary: |good, all| format!("{} of {} posts come in", grouped(good as u64), grouped(all as u64)),
    bad: |count| if count == 1 { "One row has a problem".to_owned() } else { format!("{count} rows have problems") },
    good: "These come in",
    more: |count| format!("and {count} more"),
    line: |line| format!("Line {line}"),
    draft: "draft",
    untitled: "Untitled",
    problem: |problem, accounts, clock| match problem {
        RowProblem::NoText => "There is no text.".to_owned(),
        RowProblem::NoDate { found } => format!("“{found}” is not a date that can be read."),
        RowProblem::InThePast => "This time has passed.".to_owned(),
        RowProblem::UnknownAccount { found } => format!("There is no account “{found}”."),
        RowProblem::UnknownPersona { found } => format!("There is no persona “{found}”."),
        RowProblem::NoAccount => "It has a time and no account: choose one above.".to_owned(),
        RowProblem::TooLong => {
            "This is more than a post can hold. Shorten its text, its name or its labels.".to_owned()
        }
        RowProblem::Repeats { account, at } => {
            format!("{} gets the same text at this time: {}.", handle(accounts, *account), clock.full(*at))
        }
        RowProblem::NoAddress { found } => {
            format!("“{found}” is not the address of an image. An address begins with https://.")
        }
        RowProblem::NoFile { found } => format!(
            "“{found}” could not be loaded. It must lie on a public server or in a folder that Sendoff exported, and have at most 30 MB."
        ),
        RowProblem::BadFile { found, file } => format!("{found}: {file}"),
        RowProblem::TooMuch => "A team takes no more at once. Import this row with another file.".to_owned(),
        RowProblem::BreaksRule { account, violation } => {
            format!("{}: {}", handle(accounts, *account), broken(violation, clock))
        }
    },
    go: |count| match count {
        0 => "Import".to_owned(),
        1 => "Import one post".to_owned(),
        _ => format!("Import {} posts", grouped(count.into())),
    },
    came: |count| match count {
        1 => "One post came in.".to_owned(),
        _ => format!("{} posts came in.", grouped(count.into())),
    },
    left_out: |count| match count {
        1 => "One row was left out.".to_owned(),
        _ => format!("{} rows were left out.", grouped(count.into())),
    },
    undo: "Undo the import",
    undo_hint: "Undo takes back all posts that have not gone out yet. Images stay in the library.",
    undone: "The import was taken back",
    setting_hint: "Posts from a table, such as one made for Buffer, Hootsuite or Publer.",
    setting: "Import posts",
};

pub const DE: Texts = Texts {
    title: "Beiträge importieren",
    what: "Wählen Sie eine Tabelle mit einem Beitrag pro Zeile oder legen Sie sie hier ab: CSV mit Kommas, Strichpunkten oder Tabulatoren. Auch JSON, das Sendoff exportiert hat, kommt zurück.",
    known: "Dateien für Buffer, Hootsuite und Publer werden erkannt. Nichts wird geschrieben, bevor Sie jede Zeile gesehen haben.",
    choose: "Datei wählen",
    other_file: "Andere Datei",
    unreadable: "Diese Datei kann nicht gelesen werden.",
    layout: |layout| match name(layout) {
        Some(name) => format!("Das ist eine Datei für {name}. Prüfen Sie, was die Spalten bedeuten."),
        None if layout == Layout::Sendoff => {
            "Diese Datei hat Sendoff exportiert. Was schon veröffentlicht ist, bleibt draußen.".to_owned()
        }
        None => "Prüfen Sie, was die Spalten bedeuten.".to_owned(),
    },
    header: "Die erste Zeile benennt die Spalten",
    unused: |names| format!("Nicht übernommen: {names}."),
    no_column: "keine",
    text: "Text",
    date: "Datum",
    time: "Uhrzeit",
    link: "Link",
    name: "Name",
    accounts: "Konten",
    media: "Bilder und Videos",
    alt: "Bildbeschreibungen",
    labels: "Etiketten",
    persona: "Persona",
    comment: "Erster Kommentar",
    warning: "Inhaltswarnung",
    files: |count| match count {
        1 => "Ein Bild oder Video wird beim Import von seiner Adresse geladen.".to_owned(),
        _ => format!("{} Bilder und Videos werden beim Import von ihren Adressen geladen.", grouped(count.into())),
    },
    repeats: |count| match count {
        1 => "Auch einen Beitrag importieren, dessen Text ein Konto binnen 24 Stunden ohnehin bekommt".to_owned(),
        _ => {
            let count = grouped(count.into());
            format!("Auch {count} Beiträge importieren, deren Text ein Konto binnen 24 Stunden ohnehin bekommt")
        }
    },
    repeats_hint: "Der Text ist schon geplant oder veröffentlicht, oder er steht zweimal in der Datei.",
    order: "Reihenfolge im Datum",
    day_first: "Tag zuerst",
    month_first: "Monat zuerst",
    zone: "Zeiten sind in",
    go_to: "Beiträge, die kein Konto nennen, gehen an",
    summary: |good, all| format!("{} von {} Beiträgen werden importiert", grouped(good as u64), grouped(all as u64)),
    bad: |count| {
        if count == 1 { "Eine Zeile hat ein Problem".to_owned() } else { format!("{count} Zeilen haben Probleme") }
    },
    good: "Diese werden importiert",
    more: |count| format!("und {count} weitere"),
    line: |line| format!("Zeile {line}"),
    draft: "Entwurf",
    untitled: "Ohne Titel",
    problem: |problem, accounts, clock| match problem {
        RowProblem::NoText => "Es gibt keinen Text.".to_owned(),
        RowProblem::NoDate { found } => format!("„{found}“ ist kein lesbares Datum."),
        RowProblem::InThePast => "Diese Zeit ist vorbei.".to_owned(),
        RowProblem::UnknownAccount { found } => format!("Ein Konto „{found}“ gibt es nicht."),
        RowProblem::UnknownPersona { found } => format!("Eine Persona „{found}“ gibt es nicht."),
        RowProblem::NoAccount => "Der Beitrag hat eine Zeit und kein Konto: Wählen Sie oben eines.".to_owned(),
        RowProblem::TooLong => "Das ist mehr, als ein Beitrag fasst. Kürzen Sie Text, Name oder Etiketten.".to_owned(),
        RowProblem::Repeats { account, at } => {
            format!("{} bekommt denselben Text zu dieser Zeit: {}.", handle(accounts, *account), clock.full(*at))
        }
        RowProblem::NoAddress { found } => {
            format!("„{found}“ ist keine Adresse eines Bildes. Eine Adresse beginnt mit https://.")
        }
        RowProblem::NoFile { found } => format!(
            "„{found}“ ließ sich nicht laden. Die Datei muss auf einem öffentlichen Server oder in einem Ordner liegen, den Sendoff exportiert hat, und höchstens 30 MB haben."
        ),
        RowProblem::BadFile { found, file } => format!("{found}: {}", refusals::german(*file)),
        RowProblem::TooMuch => {
            "Mehr nimmt ein Team nicht auf einmal an. Importieren Sie diese Zeile mit einer anderen Datei.".to_owned()
        }
        RowProblem::BreaksRule { account, violation } => {
            format!("{}: {}", handle(accounts, *account), broken(violation, clock))
        }
    },
    go: |count| match count {
        0 => "Importieren".to_owned(),
        1 => "Einen Beitrag importieren".to_owned(),
        _ => format!("{} Beiträge importieren", grouped(count.into())),
    },
    came: |count| match count {
        1 => "Ein Beitrag wurde importiert.".to_owned(),
        _ => format!("{} Beiträge wurden importiert.", grouped(count.into())),
    },
    left_out: |count| match count {
        1 => "Eine Zeile wurde ausgelassen.".to_owned(),
        _ => format!("{} Zeilen wurden ausgelassen.", grouped(count.into())),
    },
    undo: "Import rückgängig machen",
    undo_hint: "Zurückgenommen werden alle Beiträge, die noch nicht hinausgingen. Bilder bleiben in der Mediathek.",
    undone: "Der Import wurde zurückgenommen",
    setting_hint: "Beiträge aus einer Tabelle, etwa einer für Buffer, Hootsuite oder Publer.",
    setting: "Beiträge importieren",
};
