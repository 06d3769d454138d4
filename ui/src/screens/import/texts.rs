//! The words of the import.

use contract::import::{DateOrder, ImportNote, Layout, Question, RowProblem};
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
    pub status: &'static str,
    pub sheet: &'static str,
    pub encoding: &'static str,
    pub question: fn(&Question) -> String,
    pub none_of_these: &'static str,
    pub looks_right: &'static str,
    pub note: fn(&ImportNote) -> String,
    pub cards: fn(u32) -> String,
    pub cards_hint: &'static str,
    pub cards_failed: fn(u32) -> String,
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
        Layout::Metricool => Some("Metricool"),
        Layout::SocialBee => Some("SocialBee"),
        Layout::VistaSocial => Some("Vista Social"),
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

fn posts(count: u32) -> String {
    match count {
        1 => "1 post".to_owned(),
        _ => format!("{} posts", grouped(count.into())),
    }
}

fn rows(count: u64) -> String {
    if count == 1 { "1 row".to_owned() } else { format!("{} rows", grouped(count)) }
}

pub const EN: Texts = Texts {
    title: "Import posts",
    what: "Choose a CSV, Excel or ODS file with one post per row, or drop it here. You can also import a JSON export from Sendoff.",
    known: "Templates from Buffer, Hootsuite, Publer, Metricool, SocialBee and Vista Social work as they are. You'll see a preview before anything is saved.",
    choose: "Choose a file",
    other_file: "Change file",
    unreadable: "Couldn't read this file.",
    layout: |layout| match name(layout) {
        Some(name) => format!("This looks like a {name} template. Check the columns below."),
        None if layout == Layout::Sendoff => "This is a Sendoff export. Published posts are skipped.".to_owned(),
        None => "Check the columns below.".to_owned(),
    },
    header: "The file has a header row",
    unused: |names| format!("Ignored columns: {names}."),
    no_column: "None",
    text: "Text",
    date: "Date",
    time: "Time",
    link: "Link",
    name: "Title",
    accounts: "Accounts",
    media: "Images and videos",
    alt: "Alt text",
    labels: "Labels",
    persona: "Persona",
    comment: "First comment",
    warning: "Content warning",
    status: "Status",
    sheet: "Sheet",
    encoding: "Encoding",
    question: |question| match question {
        Question::Sheet { .. } => "Which sheet do you want to import?".to_owned(),
        Question::Encoding { example, .. } => {
            format!("Does “{example}” look right? If not, choose another encoding below.")
        }
        Question::TextColumn { .. } => "Which column has the post text?".to_owned(),
        Question::DateColumn { .. } => {
            "Which column has the publish date? Without one, posts are imported as drafts.".to_owned()
        }
        Question::TimeColumn { .. } => "Which column has the publish time?".to_owned(),
        Question::DateOrder { line, example, suggested } => {
            let first = if *suggested == DateOrder::MonthFirst { "month" } else { "day" };
            format!(
                "“{example}” on line {line} is ambiguous. Does the day or the month come first? The preview puts the {first} first, as is usual in your region."
            )
        }
    },
    none_of_these: "None of these",
    looks_right: "Looks right",
    note: |note| match note {
        ImportNote::Encoding { name } => format!("This file was read as {name}. Check that the text looks right."),
        ImportNote::TitleRows { rows: count } => format!("Skipped {} above the header.", rows((*count).into())),
        ImportNote::DefaultTime { rows } => format!("No time is given for {}, so Sendoff uses 9:00 am.", posts(*rows)),
        ImportNote::KeptAsDrafts { rows: 1 } => "1 post stays a draft because of its status.".to_owned(),
        ImportNote::KeptAsDrafts { rows } => format!("{} stay drafts because of their status.", posts(*rows)),
        ImportNote::Converted { rows } => format!("Converted {} from the file's time zone.", posts(*rows)),
    },
    cards: |count| format!("Fetch link previews for {}", posts(count)),
    cards_hint: "Sendoff visits each link to get its title and image. Public websites only.",
    cards_failed: |count| {
        format!("Couldn't fetch a link preview for {}. The links are still in the text.", posts(count))
    },
    files: |count| match count {
        1 => "1 image or video will be downloaded when you import.".to_owned(),
        _ => format!("{} images and videos will be downloaded when you import.", grouped(count.into())),
    },
    repeats: |count| format!("Also import {}", counted(count.into(), "duplicate", "duplicates")),
    repeats_hint: "A duplicate has the same text as another post for the same account within 24 hours.",
    order: "Date order",
    day_first: "Day first",
    month_first: "Month first",
    zone: "Time zone",
    go_to: "Default accounts",
    summary: |good, all| format!("{} of {} ready to import", grouped(good as u64), rows(all as u64)),
    bad: |count| {
        if count == 1 { "One row has a problem".to_owned() } else { format!("{} have problems", rows(count as u64)) }
    },
    good: "Ready to import",
    more: |count| format!("and {} more", grouped(count as u64)),
    line: |line| format!("Line {line}"),
    draft: "Draft",
    untitled: "Untitled",
    problem: |problem, accounts, clock| match problem {
        RowProblem::NoText => "The text is missing.".to_owned(),
        RowProblem::NoDate { found } => format!("“{found}” isn't a valid date. Use a format like 2031-03-04 09:30."),
        RowProblem::InThePast => "This time is in the past.".to_owned(),
        RowProblem::UnknownAccount { found } => format!("No account matches “{found}”."),
        RowProblem::UnknownPersona { found } => format!("No persona matches “{found}”."),
        RowProblem::NoAccount => "This post has no account. Choose a default account above.".to_owned(),
        RowProblem::TooLong => "This post is too long. Shorten its text, title or labels.".to_owned(),
        RowProblem::Repeats { account, at } => {
            format!("Duplicate: {} already has this post on {}.", handle(accounts, *account), clock.full(*at))
        }
        RowProblem::NoAddress { found } => format!("“{found}” isn't a media URL. It should start with https://."),
        RowProblem::NoFile { found } => format!(
            "Couldn't download “{found}”. It must be on a public server or in a Sendoff export folder, and 30 MB or less."
        ),
        RowProblem::BadFile { found, file } => format!("{found}: {file}"),
        RowProblem::TooMuch => "This post is too large to sync with your team.".to_owned(),
        RowProblem::Unanswered => "Answer the question above to import this row.".to_owned(),
        RowProblem::ExtraCells => {
            "This row has more cells than the header. Put text that contains a comma in quotes.".to_owned()
        }
        RowProblem::Unreadable { found } => format!("“{found}” has a formula error or unreadable characters."),
        RowProblem::NoLink { found } => format!("“{found}” is in the link column but isn't a link."),
        RowProblem::BreaksRule { account, violation } => {
            format!("{}: {}", handle(accounts, *account), broken(violation, clock))
        }
    },
    go: |count| if count == 0 { "Import".to_owned() } else { format!("Import {}", posts(count)) },
    came: |count| format!("Imported {}.", posts(count)),
    left_out: |count| format!("Skipped {}.", rows(count.into())),
    undo: "Undo import",
    undo_hint: "Undo removes the imported posts that haven't been published yet. Images stay in your library.",
    undone: "Import undone",
    setting_hint: "Import a CSV or Excel file, including templates from Buffer, Hootsuite and other tools.",
    setting: "Import posts",
};

pub const DE: Texts = Texts {
    title: "Beiträge importieren",
    what: "Wählen Sie eine Tabelle mit einem Beitrag pro Zeile oder legen Sie sie hier ab: CSV, Excel oder ODS. Auch einen JSON-Export von Sendoff können Sie importieren.",
    known: "Dateien für Buffer, Hootsuite, Publer, Metricool, SocialBee und Vista Social werden erkannt. Nichts wird geschrieben, bevor Sie jede Zeile gesehen haben.",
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
    header: "Die Datei hat eine Kopfzeile",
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
    status: "Status",
    sheet: "Tabellenblatt",
    encoding: "Zeichenkodierung",
    question: |question| match question {
        Question::Sheet { .. } => "Welches Tabellenblatt möchten Sie importieren?".to_owned(),
        Question::Encoding { example, .. } => {
            format!("Sieht „{example}“ richtig aus? Wenn nicht, wählen Sie unten eine andere Zeichenkodierung.")
        }
        Question::TextColumn { .. } => "Welche Spalte enthält den Text der Beiträge?".to_owned(),
        Question::DateColumn { .. } => {
            "Welche Spalte enthält das Veröffentlichungsdatum? Ohne Datum werden Entwürfe importiert.".to_owned()
        }
        Question::TimeColumn { .. } => "Welche Spalte enthält die Uhrzeit?".to_owned(),
        Question::DateOrder { line, example, suggested } => {
            let first = if *suggested == DateOrder::MonthFirst { "Monat" } else { "Tag" };
            format!(
                "„{example}“ in Zeile {line} ist mehrdeutig. Steht der Tag oder der Monat vorn? Die Vorschau liest den {first} zuerst, wie in Ihrer Region üblich."
            )
        }
    },
    none_of_these: "Keine davon",
    looks_right: "Sieht richtig aus",
    note: |note| match note {
        ImportNote::Encoding { name } => format!("Die Datei wurde als {name} gelesen. Prüfen Sie den Text."),
        ImportNote::TitleRows { rows } => format!("Übersprungene Zeilen über der Kopfzeile: {rows}."),
        ImportNote::DefaultTime { rows } => format!("Beiträge ohne Uhrzeit, die für 9:00 Uhr geplant werden: {rows}."),
        ImportNote::KeptAsDrafts { rows } => format!("Beiträge, die wegen ihres Status Entwürfe bleiben: {rows}."),
        ImportNote::Converted { rows } => format!("Beiträge, deren Zeitzone umgerechnet wurde: {rows}."),
    },
    cards: |count| match count {
        1 => "Linkvorschau für einen Beitrag laden".to_owned(),
        _ => format!("Linkvorschau für {count} Beiträge laden"),
    },
    cards_hint: "Sendoff ruft jeden Link auf, um Titel und Bild zu laden. Nur öffentliche Websites.",
    cards_failed: |count| {
        format!("Beiträge, deren Linkvorschau sich nicht laden ließ: {count}. Die Links stehen im Text.")
    },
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
        RowProblem::TooMuch => "Dieser Beitrag ist zu groß für den Abgleich mit dem Team.".to_owned(),
        RowProblem::Unanswered => "Beantworten Sie die Frage oben, um diese Zeile zu importieren.".to_owned(),
        RowProblem::ExtraCells => {
            "Diese Zeile hat mehr Zellen als die Kopfzeile. Setzen Sie Text mit Kommas in Anführungszeichen.".to_owned()
        }
        RowProblem::Unreadable { found } => format!("„{found}“ enthält einen Formelfehler oder unlesbare Zeichen."),
        RowProblem::NoLink { found } => format!("„{found}“ steht in der Link-Spalte, ist aber kein Link."),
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
