use contract::metrics_import::{
    LeftOut, MetricField as Field, MetricTable, ReadingNote, SkipReason, SkippedRow, TableKind,
};

use crate::i18n::{Localized, grouped};

pub struct Texts {
    pub button: &'static str,
    pub title: &'static str,
    pub what: &'static str,
    pub known: &'static str,
    pub go: &'static str,
    pub imported: &'static str,
    pub account: &'static str,
    pub choose_account: &'static str,
    pub no_account: fn(network: &str) -> String,
    pub zone: &'static str,
    pub unrecognised: &'static str,
    pub needs_order: &'static str,
    pub posts: &'static str,
    pub days: &'static str,
    pub demographics: &'static str,
    pub changes: fn(new: u64, changed: u64, same: u64) -> String,
    pub linked: fn(u64) -> String,
    pub skipped: fn(u64) -> String,
    pub line: &'static str,
    pub reason: fn(&SkippedRow) -> String,
    pub columns: &'static str,
    pub kind: fn(&MetricTable) -> String,
    pub done: &'static str,
    pub cancelled: &'static str,
    pub zone_example: fn(written: &str, local: &str) -> String,
    pub year: &'static str,
    pub year_hint: &'static str,
    pub unused: &'static str,
    pub replies: fn(u64) -> String,
    pub replies_removed: fn(u64) -> String,
    pub include_replies: &'static str,
    pub history: &'static str,
    pub unnamed: &'static str,
    pub undo: &'static str,
    pub undo_title: &'static str,
    pub undo_yes: &'static str,
    pub undo_effect: fn(name: &str) -> String,
    pub undone: &'static str,
    pub note: fn(ReadingNote) -> &'static str,
    pub ignore: &'static str,
    pub field: fn(Field) -> &'static str,
}

pub static TEXTS: Localized<Texts> = Localized {
    en: Texts {
        button: "Import",
        title: "Import figures",
        what: "Drop an analytics export here. You’ll see what it changes before anything is imported.",
        known: "Exports from Meta Business Suite, YouTube, TikTok, X, LinkedIn and Pinterest are recognised, also as ZIP files. For other CSV or Excel files, you map the columns.",
        go: "Import figures",
        imported: "The figures were imported.",
        account: "Account",
        choose_account: "Choose an account",
        no_account: |network| {
            format!("This file is from {network}. Add that account under Accounts first; a manual one will do.")
        },
        zone: "Time zone of the file",
        unrecognised: "No figures were recognised. Below, choose the column with the date and at least one with a figure.",
        needs_order: "The day or the month may come first in these dates. Choose which.",
        posts: "Posts",
        days: "Days",
        demographics: "Audience groups",
        changes: |new, changed, same| {
            format!("{} new, {} updated, {} unchanged", grouped(new), grouped(changed), grouped(same))
        },
        linked: |posts| format!("Matched to posts made in Sendoff: {posts}"),
        skipped: |rows| if rows == 1 { "1 row is left out".to_owned() } else { format!("{rows} rows are left out") },
        line: "Line",
        reason: |SkippedRow { column, value, reason, .. }| match reason {
            SkipReason::NotADate if value.is_empty() => format!("It has no date in {column}."),
            SkipReason::NotADate => format!("“{value}” in {column} isn’t a date."),
            SkipReason::InTheFuture => format!("“{value}” is in the future."),
            SkipReason::NotACount => format!("“{value}” in {column} isn’t a valid count."),
            SkipReason::NotAShare => format!("“{value}” in {column} isn’t a percentage."),
            SkipReason::NoPost => "It has no post ID, link or text.".to_owned(),
            SkipReason::TooManyFields => "It has more values than there are columns.".to_owned(),
            SkipReason::OtherAccount => format!("It belongs to another account, “{value}”."),
            SkipReason::Repeated => "An earlier row is about the same post or day.".to_owned(),
        },
        columns: "Columns",
        kind: |MetricTable { kind, rows, left_out, .. }| match kind {
            Some(TableKind::Posts) => format!("read as posts ({rows})"),
            Some(TableKind::Days) => format!("read as days ({rows})"),
            Some(TableKind::Demographics) => format!("read as audience groups ({rows})"),
            None => match left_out {
                Some(LeftOut::NoDates) => "not imported: it has no dates".to_owned(),
                Some(LeftOut::OtherNetwork) => "not imported: it belongs to another network".to_owned(),
                Some(LeftOut::NoFigures) | None => "not imported: it has no figure that Sendoff keeps".to_owned(),
            },
        },
        done: "Done",
        cancelled: "Import cancelled. Nothing was saved.",
        zone_example: |written, local| format!("“{written}” is read as {local} your time."),
        year: "Year of the latest day",
        year_hint: "The dates in this file have no year.",
        unused: "Columns that aren’t imported:",
        replies: |count| format!("Replies and reposts left out: {}", grouped(count)),
        replies_removed: |count| format!("Replies removed from earlier imports: {}", grouped(count)),
        include_replies: "Also import posts that start with “@” or “RT @”",
        history: "Imports on this computer",
        unnamed: "Unnamed file",
        undo: "Undo",
        undo_title: "Undo this import?",
        undo_yes: "Undo import",
        undo_effect: |name| {
            format!("This removes the figures from “{name}” and restores those that it replaced. Newer figures stay.")
        },
        undone: "The import was undone.",
        note: |note| match note {
            ReadingNote::SuggestedColumns => {
                "Sendoff doesn’t know some column names and guessed them from their order and values. Check each column below."
            }
            ReadingNote::RememberedColumns => "The columns are mapped as in your last import of such a file.",
            ReadingNote::ExportZone => "This kind of export uses the time zone above, wherever your account is.",
            ReadingNote::GuessedEncoding => {
                "The file’s text encoding is unclear. If accents look wrong below, save it as UTF-8."
            }
            ReadingNote::PeriodFigures => {
                "The posts’ figures cover only the period that you exported. For their full figures, export “Lifetime”."
            }
            ReadingNote::RowsAdded => {
                "Rows about the same post or day are added up. A chart’s data may list only its largest groups."
            }
            ReadingNote::SponsoredIncluded => "Boosted posts count with their organic and sponsored figures together.",
            ReadingNote::SharesCalculated => "The audience shares are calculated from the counts in the file.",
        },
        ignore: "Ignore",
        field: |field| match field {
            Field::Date => "Date",
            Field::PostId => "Post ID",
            Field::Link => "Link to the post",
            Field::Text => "Text",
            Field::Format => "Format",
            Field::Account => "Account name",
            Field::Views => "Views",
            Field::Reach => "Reach",
            Field::Likes => "Likes",
            Field::Replies => "Replies",
            Field::Reposts => "Reposts",
            Field::Quotes => "Quotes",
            Field::Saves => "Saves",
            Field::Clicks => "Clicks",
            Field::Engagements => "Total engagements",
            Field::Followers => "Total followers",
            Field::Follows => "New followers",
            Field::Unfollows => "Lost followers",
            Field::Dimension => "Audience dimension",
            Field::Group => "Audience group",
            Field::Share => "Share of the audience",
            Field::GroupSize => "Size of the group",
            Field::NetFollows => "Net follower change",
            Field::Time => "Time of day",
        },
    },
    de: Texts {
        button: "Importieren",
        title: "Zahlen importieren",
        what: "Legen Sie hier einen Statistik-Export ab. Vor dem Import sehen Sie, was sich ändert.",
        known: "Exporte von Meta Business Suite, YouTube, TikTok, X, LinkedIn und Pinterest werden erkannt, auch als ZIP-Datei. Bei anderen CSV- oder Excel-Dateien ordnen Sie die Spalten zu.",
        go: "Zahlen importieren",
        imported: "Die Zahlen wurden importiert.",
        account: "Konto",
        choose_account: "Konto wählen",
        no_account: |network| {
            format!(
                "Diese Datei stammt von {network}. Fügen Sie das Konto zuerst unter „Konten“ hinzu; ein manuelles genügt."
            )
        },
        zone: "Zeitzone der Datei",
        unrecognised: "Es wurden keine Zahlen erkannt. Wählen Sie unten die Spalte mit dem Datum und mindestens eine mit einer Zahl.",
        needs_order: "In diesen Datumsangaben kann der Tag oder der Monat zuerst stehen. Wählen Sie die Reihenfolge.",
        posts: "Beiträge",
        days: "Tage",
        demographics: "Gruppen der Zielgruppe",
        changes: |new, changed, same| {
            format!("{} neu, {} aktualisiert, {} unverändert", grouped(new), grouped(changed), grouped(same))
        },
        linked: |posts| format!("Beiträgen aus Sendoff zugeordnet: {posts}"),
        skipped: |rows| {
            if rows == 1 { "1 Zeile wird ausgelassen".to_owned() } else { format!("{rows} Zeilen werden ausgelassen") }
        },
        line: "Zeile",
        reason: |SkippedRow { column, value, reason, .. }| match reason {
            SkipReason::NotADate if value.is_empty() => format!("In {column} fehlt das Datum."),
            SkipReason::NotADate => format!("„{value}“ in {column} ist kein Datum."),
            SkipReason::InTheFuture => format!("„{value}“ liegt in der Zukunft."),
            SkipReason::NotACount => format!("„{value}“ in {column} ist keine gültige Anzahl."),
            SkipReason::NotAShare => format!("„{value}“ in {column} ist kein Prozentwert."),
            SkipReason::NoPost => "Sie hat weder Beitrags-ID noch Link oder Text.".to_owned(),
            SkipReason::TooManyFields => "Sie hat mehr Werte, als es Spalten gibt.".to_owned(),
            SkipReason::OtherAccount => format!("Sie gehört zu einem anderen Konto, „{value}“."),
            SkipReason::Repeated => "Eine frühere Zeile betrifft denselben Beitrag oder Tag.".to_owned(),
        },
        columns: "Spalten",
        kind: |MetricTable { kind, rows, left_out, .. }| match kind {
            Some(TableKind::Posts) => format!("als Beiträge gelesen ({rows})"),
            Some(TableKind::Days) => format!("als Tage gelesen ({rows})"),
            Some(TableKind::Demographics) => format!("als Gruppen gelesen ({rows})"),
            None => match left_out {
                Some(LeftOut::NoDates) => "nicht importiert: ohne Datumsangaben".to_owned(),
                Some(LeftOut::OtherNetwork) => "nicht importiert: gehört zu einem anderen Netzwerk".to_owned(),
                Some(LeftOut::NoFigures) | None => "nicht importiert: ohne Kennzahl, die Sendoff speichert".to_owned(),
            },
        },
        done: "Fertig",
        cancelled: "Import abgebrochen. Es wurde nichts gespeichert.",
        zone_example: |written, local| format!("„{written}“ wird als {local} Ihrer Zeit gelesen."),
        year: "Jahr des letzten Tages",
        year_hint: "Die Datumsangaben in dieser Datei haben kein Jahr.",
        unused: "Nicht importierte Spalten:",
        replies: |count| format!("Ausgelassene Antworten und Reposts: {}", grouped(count)),
        replies_removed: |count| format!("Aus früheren Importen entfernte Antworten: {}", grouped(count)),
        include_replies: "Auch Beiträge importieren, die mit „@“ oder „RT @“ beginnen",
        history: "Importe auf diesem Computer",
        unnamed: "Datei ohne Namen",
        undo: "Rückgängig",
        undo_title: "Diesen Import rückgängig machen?",
        undo_yes: "Import rückgängig machen",
        undo_effect: |name| {
            format!(
                "Die Zahlen aus „{name}“ werden entfernt und ersetzte Zahlen wiederhergestellt. Neuere Zahlen bleiben."
            )
        },
        undone: "Der Import wurde rückgängig gemacht.",
        note: |note| match note {
            ReadingNote::SuggestedColumns => {
                "Sendoff kennt einige Spaltennamen nicht und hat sie nach Reihenfolge und Werten zugeordnet. Prüfen Sie unten jede Spalte."
            }
            ReadingNote::RememberedColumns => {
                "Die Spalten sind wie beim letzten Import einer solchen Datei zugeordnet."
            }
            ReadingNote::ExportZone => "Dieser Export verwendet die Zeitzone oben, unabhängig vom Ort Ihres Kontos.",
            ReadingNote::GuessedEncoding => {
                "Die Zeichenkodierung der Datei ist unklar. Wenn Umlaute unten falsch aussehen, speichern Sie sie als UTF-8."
            }
            ReadingNote::PeriodFigures => {
                "Die Zahlen der Beiträge gelten nur für den exportierten Zeitraum. Exportieren Sie für vollständige Zahlen den gesamten Zeitraum."
            }
            ReadingNote::RowsAdded => {
                "Zeilen zum selben Beitrag oder Tag werden addiert. Diagrammdaten enthalten oft nur die größten Gruppen."
            }
            ReadingNote::SponsoredIncluded => {
                "Bei beworbenen Beiträgen zählen organische und gesponserte Zahlen zusammen."
            }
            ReadingNote::SharesCalculated => "Die Anteile werden aus den Anzahlen in der Datei berechnet.",
        },
        ignore: "Ignorieren",
        field: |field| match field {
            Field::Date => "Datum",
            Field::PostId => "Beitrags-ID",
            Field::Link => "Link zum Beitrag",
            Field::Text => "Text",
            Field::Format => "Format",
            Field::Account => "Kontoname",
            Field::Views => "Aufrufe",
            Field::Reach => "Reichweite",
            Field::Likes => "Likes",
            Field::Replies => "Antworten",
            Field::Reposts => "Reposts",
            Field::Quotes => "Zitate",
            Field::Saves => "Gespeichert",
            Field::Clicks => "Klicks",
            Field::Engagements => "Interaktionen insgesamt",
            Field::Followers => "Follower insgesamt",
            Field::Follows => "Neue Follower",
            Field::Unfollows => "Verlorene Follower",
            Field::Dimension => "Merkmal der Zielgruppe",
            Field::Group => "Gruppe",
            Field::Share => "Anteil an der Zielgruppe",
            Field::GroupSize => "Größe der Gruppe",
            Field::NetFollows => "Follower-Saldo",
            Field::Time => "Uhrzeit",
        },
    },
};
