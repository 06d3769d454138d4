//! What is wrong with something that was typed or chosen. The program itself says it in English.

use contract::BadInput;

pub fn input(input: &BadInput) -> String {
    match input {
        BadInput::LongRule => "Diese Regel ist zu lang.".into(),
        BadInput::NoRulePart { part } => {
            format!("„{part}“ ist kein Teil einer Regel: Ein Teil wird NAME=WERT geschrieben.")
        }
        BadInput::UnknownRulePart { name, parts } => {
            format!("„{name}“ ist hier nicht möglich. Eine Regel hat diese Teile: {parts}.")
        }
        BadInput::RepeatedRulePart { name } => format!("„{name}“ steht zweimal da."),
        BadInput::RuleNumber { name, max } => format!("{name} ist eine Zahl von 1 bis {max}."),
        BadInput::TwoRuleEnds => "Eine Regel endet an einem Tag oder nach einer Zahl von Beiträgen, nicht beides.".into(),
        BadInput::NoRuleEnd => "UNTIL ist ein Tag wie 20271231 oder eine Zeit wie 20271231T090000.".into(),
        BadInput::PlaceInWeek => "BYSETPOS wählt unter den Tagen eines Monats oder eines Jahres.".into(),
        BadInput::DayWithoutMonth => "BYMONTHDAY braucht in einer jährlichen Regel BYMONTH.".into(),
        BadInput::NoFrequency => "Eine Regel sagt, wie oft: FREQ ist DAILY, WEEKLY, MONTHLY oder YEARLY.".into(),
        BadInput::UnclearRule => {
            "Diese Regel ist nicht verständlich. Prüfen Sie sie, oder wählen Sie einen Rhythmus aus der Liste.".into()
        }
        BadInput::LeadsNowhere => "Dieser Rhythmus führt zu keinem einzigen Tag. Wählen Sie einen anderen.".into(),
        BadInput::UnknownZone { zone } => format!("{zone} ist keine Zeitzone."),
        BadInput::LargeTable => {
            "Diese Datei ist größer als 20 MB, gepackt oder entpackt. Teilen Sie sie auf und importieren Sie die Teile.".into()
        }
        BadInput::NoTable => {
            "Diese Datei ist weder eine Tabelle noch ein Export von Sendoff. Wählen Sie eine CSV-, Excel- oder ODS-Datei.".into()
        }
        BadInput::NotASpreadsheet { name, kind } => {
            let kind = kind.as_ref().map(|kind| format!(", sondern wohl eine .{kind}-Datei")).unwrap_or_default();
            format!("„{name}“ ist keine lesbare Tabelle{kind}. Wählen Sie eine CSV-, XLSX-, XLS- oder ODS-Datei.")
        }
        BadInput::DamagedSpreadsheet { name } => {
            format!("„{name}“ ist beschädigt oder hat ein Passwort. Importieren Sie eine Kopie ohne Passwort.")
        }
        BadInput::UnclosedQuote { line } => format!(
            "In Zeile {line} wird ein Anführungszeichen nicht geschlossen. Schließen Sie es, oder verdoppeln Sie es, wenn es zum Text gehört."
        ),
        BadInput::UnknownSheet { name } => format!("Diese Datei hat kein Blatt „{name}“."),
        BadInput::UnknownEncoding { name } => {
            format!("„{name}“ ist keine bekannte Zeichenkodierung. Versuchen Sie utf-8, windows-1252 oder shift_jis.")
        }
        BadInput::EmptyTable => "Diese Datei ist leer.".into(),
        BadInput::ManyColumns => "Diese Tabelle hat mehr als 256 Spalten. Entfernen Sie, was nicht gebraucht wird.".into(),
        BadInput::ManyPosts => {
            "Diese Datei hat mehr als 50.000 Zeilen. Teilen Sie sie auf und importieren Sie die Teile.".into()
        }
        BadInput::ManyFiles => {
            "Diese Datei nennt mehr als 1.000 Bilder und Videos. Teilen Sie sie auf und importieren Sie die Teile.".into()
        }
        BadInput::NoFreeTime => {
            "Keine Warteschlange für diesen Beitrag hat eine freie Zeit. Fügen Sie eine hinzu, oder wählen Sie eine Zeit.".into()
        }
    }
}
