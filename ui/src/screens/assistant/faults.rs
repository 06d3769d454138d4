//! Failed checks, voice hints and model errors as sentences. The English of checks and errors is in the contract.

use contract::assistant::{Habit, Hint, Problem};
use contract::models::ModelFault;

use crate::i18n::{Localized, Texts};
use crate::platform::language_names;

fn is_german(texts: &Texts) -> bool {
    *Localized { en: false, de: true }.get(texts)
}

pub fn problem(problem: &Problem, texts: &Texts) -> String {
    if let Problem::Language { expected, found } = problem {
        let name = language_names(texts.code);
        let (expected, found) = (name(expected.as_str()), name(found.as_str()));
        return if is_german(texts) {
            format!("Der Text ist auf {found} statt auf {expected}.")
        } else {
            format!("It’s in {found} instead of {expected}.")
        };
    }
    match problem {
        _ if !is_german(texts) => problem.to_string(),
        Problem::Empty => "Die Antwort enthält keinen brauchbaren Text.".into(),
        Problem::CutOff => "Die Antwort war zu lang und wurde abgeschnitten.".into(),
        Problem::Garbled => {
            "Die Antwort wiederholt sich, gibt ihre Anweisungen wieder oder enthält Platzhalter.".into()
        }
        Problem::OffTopic => "Der Text handelt von etwas anderem.".into(),
        Problem::Unchanged => "Der Text gleicht dem Original.".into(),
        Problem::NotShorter => "Der Text ist nicht kürzer als das Original.".into(),
        Problem::NotAThread => "Das ist kein Thread aus 2 bis 25 Beiträgen.".into(),
        Problem::Limit { measure } => {
            format!("Zu viel für {}: {} statt höchstens {}.", measure.network.name(), measure.used, measure.limit)
        }
        Problem::TooLong { used, limit } => format!("Der Text hat {used} Zeichen; erlaubt sind {limit}."),
        Problem::LinkLost { link } => format!("Der Link {link} fehlt."),
        Problem::LinkAdded { link } => format!("Der Link {link} wurde hinzugefügt."),
        Problem::MentionLost { mention } => format!("Die Erwähnung {mention} fehlt."),
        Problem::MentionAdded { mention } => format!("Die Erwähnung {mention} wurde hinzugefügt."),
        Problem::NumberLost { number } => format!("Die Zahl {number} fehlt."),
        Problem::NumberAdded { number } => format!("Die Zahl {number} ist erfunden."),
        Problem::Language { .. } => problem.to_string(),
        Problem::Banned { phrase } => format!("Der Text enthält den verbotenen Ausdruck „{phrase}“."),
        Problem::TooSimilar { to } => format!("Der Text ähnelt zu sehr „{to}“."),
    }
}

pub fn hint(hint: &Hint, texts: &Texts) -> String {
    let (en, de) = match hint {
        Hint::Unusual { habit, seen: 0, posts } => {
            let (en, de) = habit_name(*habit);
            (
                format!("Unusual: {en}. None of the last {posts} posts has that."),
                format!("Ungewohnt: {de}. Keiner der letzten {posts} Beiträge hat das."),
            )
        }
        Hint::Unusual { habit, seen, posts } => {
            let (en, de) = habit_name(*habit);
            (
                format!("Unusual: {en}. It’s in only {seen} of the last {posts} posts."),
                format!("Ungewohnt: {de}. Das kommt nur in {seen} der letzten {posts} Beiträge vor."),
            )
        }
        Hint::Missing { habit, seen, posts } => {
            let (en, de) = habit_name(*habit);
            (
                format!("Missing: {en}. It’s in {seen} of the last {posts} posts."),
                format!("Es fehlt: {de}. Das kommt in {seen} der letzten {posts} Beiträge vor."),
            )
        }
        Hint::Length { characters, low, high } => (
            format!("This has {characters} characters. Most posts have {low} to {high}."),
            format!("Der Text hat {characters} Zeichen. Die meisten Beiträge haben {low} bis {high}."),
        ),
        Hint::Banned { phrase } => {
            (format!("“{phrase}” is a banned phrase."), format!("„{phrase}“ ist ein verbotener Ausdruck."))
        }
    };
    if is_german(texts) { de } else { en }
}

const fn habit_name(habit: Habit) -> (&'static str, &'static str) {
    match habit {
        Habit::Question => ("a question", "eine Frage"),
        Habit::Exclamation => ("an exclamation mark", "ein Ausrufezeichen"),
        Habit::Colon => ("a colon", "ein Doppelpunkt"),
        Habit::Comma => ("a comma", "ein Komma"),
        Habit::Dash => ("a dash", "ein Gedankenstrich"),
        Habit::Quotes => ("quotation marks", "Anführungszeichen"),
        Habit::Brackets => ("brackets", "Klammern"),
        Habit::Ellipsis => ("an ellipsis", "Auslassungspunkte"),
        Habit::Digits => ("a number", "eine Zahl"),
        Habit::Hashtag => ("a hashtag", "ein Hashtag"),
        Habit::Mention => ("a mention", "eine Erwähnung"),
        Habit::Emoji => ("an emoji", "ein Emoji"),
        Habit::Capitals => ("a word in capitals", "ein Wort in Großbuchstaben"),
        Habit::TitleCase => ("Title Case", "lauter großgeschriebene Wörter"),
        Habit::LowercaseStart => ("a lowercase start", "ein kleingeschriebener Anfang"),
        Habit::EndsWithFullStop => ("a full stop at the end", "ein Punkt am Ende"),
        Habit::EndsWithColon => ("a colon at the end", "ein Doppelpunkt am Ende"),
        Habit::SeveralSentences => ("more than one sentence", "mehr als ein Satz"),
        Habit::LineBreaks => ("a line break", "ein Zeilenumbruch"),
        Habit::We => ("“we”", "„wir“"),
        Habit::You => ("“you”", "„du“"),
        Habit::I => ("“I”", "„ich“"),
    }
}

pub const fn german(fault: ModelFault) -> &'static str {
    match fault {
        ModelFault::NotChosen => "Es ist kein KI-Modell eingerichtet. Wählen Sie eines in den Einstellungen unter KI.",
        ModelFault::Sample => "Im Beispiel ist der Assistent aus. Schalten Sie ihn in den Einstellungen unter KI ein.",
        ModelFault::LocalOnly => {
            "Diese Persona oder dieses Profil erlaubt nur Modelle auf diesem Computer. Es wurde nichts gesendet."
        }
        ModelFault::MonthlyLimit => {
            "Das Token-Limit dieses Monats ist erreicht. Erhöhen Sie es in den Einstellungen unter KI."
        }
        ModelFault::Unreachable => "Das Modell ist nicht erreichbar. Prüfen Sie, ob es läuft und ob Sie online sind.",
        ModelFault::NotAllowed => {
            "Mit dieser URL verbindet sich Sendoff nicht. Verwenden Sie https, oder erlauben Sie Ihren privaten Server in den Einstellungen."
        }
        ModelFault::Slow => {
            "Das Modell hat zu lange gebraucht. Versuchen Sie es erneut, oder wählen Sie ein kleineres Modell."
        }
        ModelFault::BadKey => {
            "Der Anbieter hat den API-Schlüssel abgelehnt. Geben Sie ihn in den Einstellungen unter KI neu ein."
        }
        ModelFault::RateLimited => {
            "Der Anbieter begrenzt die Anfragen, oder Ihr Guthaben ist aufgebraucht. Prüfen Sie es dort, oder versuchen Sie es später erneut."
        }
        ModelFault::Interrupted => {
            "Die Verbindung zum Modell ist mitten in der Antwort abgebrochen. Versuchen Sie es erneut."
        }
        ModelFault::ContextFull => {
            "Der Text ist für dieses Modell zu lang. Kürzen Sie ihn, oder wählen Sie ein Modell mit größerem Kontext."
        }
        ModelFault::UnknownModel => {
            "Der Server kennt dieses Modell nicht. Prüfen Sie die URL, oder wählen Sie ein anderes Modell."
        }
        ModelFault::NoVision => {
            "Dieses Modell erkennt keine Bilder. Wählen Sie für Alternativtexte ein Modell mit Bilderkennung."
        }
        ModelFault::Refused => "Der Server des Modells hat einen Fehler gemeldet. Versuchen Sie es erneut.",
        ModelFault::BadAnswer => "Die Antwort des Servers hat nicht das OpenAI-Format. Prüfen Sie die URL.",
        ModelFault::Cancelled => "Abgebrochen. Es wurde nichts geändert.",
        ModelFault::NoRuntime => {
            "Eine Modelldatei braucht llama-server. Installieren Sie llama.cpp, oder geben Sie den Pfad in den Einstellungen unter KI ein."
        }
        ModelFault::DidNotStart => {
            "llama-server konnte das Modell nicht laden. Prüfen Sie, ob der Arbeitsspeicher reicht, oder installieren Sie ein aktuelles llama.cpp und geben Sie den Pfad von dessen llama-server in den Einstellungen unter KI ein."
        }
        ModelFault::NotGguf => {
            "Das ist keine GGUF-Modelldatei. Geben Sie den vollständigen Pfad einer .gguf-Datei ein."
        }
        ModelFault::DownloadFailed => "Der Download wurde unterbrochen. Starten Sie ihn erneut, um ihn fortzusetzen.",
        ModelFault::Checksum => {
            "Der Download passt nicht zu seiner SHA-256-Prüfsumme und wurde gelöscht. Versuchen Sie es erneut."
        }
        ModelFault::Installing => "Ein anderes Modell wird gerade geladen. Warten Sie darauf, oder brechen Sie es ab.",
        ModelFault::PageUnreadable => "Die Seite konnte nicht gelesen werden. Fügen Sie stattdessen ihren Text ein.",
        ModelFault::BadUrl => "Geben Sie die Basis-URL des Endpunkts ein, etwa https://api.example.com/v1.",
        ModelFault::WorkspaceKey => {
            "Dieser Anthropic-Schlüssel gehört zu keinem Workspace. Erstellen Sie in der Konsole von Anthropic einen Schlüssel für einen einzelnen Workspace."
        }
        ModelFault::NoCredit => {
            "Ihr Guthaben oder Ausgabenlimit beim Anbieter ist aufgebraucht. Laden Sie dort Guthaben auf, oder erhöhen Sie das Limit."
        }
        ModelFault::Blocked => {
            "Die Moderation oder eine Schutzregel des Anbieters hat die Anfrage blockiert. Ändern Sie den Text, oder wählen Sie ein anderes Modell."
        }
        ModelFault::Forbidden => {
            "Der Anbieter erlaubt das für Ihr Konto oder Ihre Region nicht. Prüfen Sie dort Ihre Berechtigungen, oder wählen Sie ein anderes Modell."
        }
        ModelFault::NotChat => {
            "Das ist kein Chat-Modell, es kann also keine Beiträge schreiben. Wählen Sie ein anderes Modell."
        }
        ModelFault::OnlyThinking => {
            "Das Modell hat alle Tokens zum Nachdenken verbraucht und nicht geantwortet. Schalten Sie das auf seinem Server ab, erhöhen Sie dort die Kontextlänge, oder wählen Sie ein anderes Modell."
        }
        ModelFault::SampleVault => {
            "Ein API-Schlüssel braucht Ihren Tresor. Richten Sie ihn außerhalb des Beispiels ein oder entsperren Sie ihn dort, oder nutzen Sie ein Modell auf diesem Computer."
        }
        ModelFault::NoText => "Schreiben Sie zuerst einen Text oder eine Vorgabe.",
        ModelFault::LongText => "Der Assistent nimmt bis zu 8.000 Zeichen Text und 2.000 Zeichen Anweisungen.",
    }
}
