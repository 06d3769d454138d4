//! The words that this screen's parts share: levels, outcomes, reasons and trouble.

use contract::automations::Trouble;
use domain::automation::{Level, Outcome, Why};
use yew::prelude::*;

use crate::i18n::{Localized, Texts};

/// Picks a text in the interface's language.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Say {
    german: bool,
}

impl Say {
    pub fn of(texts: &Texts) -> Self {
        Self { german: *Localized { en: false, de: true }.get(texts) }
    }

    pub fn t<T>(self, english: T, german: T) -> T {
        if self.german { german } else { english }
    }

    pub fn pair(self, [english, german]: [&'static str; 2]) -> &'static str {
        self.t(english, german)
    }

    pub fn quoted(self, text: &str) -> String {
        self.t(format!("“{text}”"), format!("„{text}“"))
    }

    pub fn level(self, level: Level) -> &'static str {
        self.pair(match level {
            Level::Off => ["Off", "Aus"],
            Level::Suggest => ["Suggest", "Vorschlagen"],
            Level::Draft => ["Draft", "Entwerfen"],
            Level::Prepare => ["Prepare", "Vorbereiten"],
            Level::Autopilot => ["Autopilot", "Autopilot"],
        })
    }

    /// What happens at this level.
    pub fn promise(self, level: Level) -> &'static str {
        self.pair(match level {
            Level::Off => ["Rules do nothing.", "Regeln tun nichts."],
            Level::Suggest => [
                "Rules save ideas and send notifications. They don’t write posts.",
                "Regeln speichern Ideen und benachrichtigen. Sie schreiben keine Beiträge.",
            ],
            Level::Draft => [
                "Rules write drafts. You choose the time and schedule them.",
                "Regeln schreiben Entwürfe. Sie wählen die Zeit und planen sie ein.",
            ],
            Level::Prepare => [
                "Rules write posts and give them a time. Nothing goes out until you approve it.",
                "Regeln schreiben Beiträge und setzen eine Zeit. Nichts geht ohne Ihre Freigabe hinaus.",
            ],
            Level::Autopilot => [
                "Rules that you sign off schedule your own material. Each post waits at least an hour on Today, where you can stop it.",
                "Freigegebene Regeln planen Ihr eigenes Material ein. Jeder Beitrag wartet mindestens eine Stunde unter „Heute“, wo Sie ihn stoppen können.",
            ],
        })
    }

    pub fn outcome(self, outcome: Outcome) -> Html {
        let (class, words) = match outcome {
            Outcome::Waiting => ("held", ["Waiting", "Wartet"]),
            Outcome::Done => ("published", ["Done", "Erledigt"]),
            Outcome::Idea => ("published", ["Idea", "Idee"]),
            Outcome::Drafted => ("draft", ["Drafted", "Entworfen"]),
            Outcome::Prepared => ("in_review", ["Prepared", "Vorbereitet"]),
            Outcome::Scheduled => ("scheduled", ["Scheduled", "Geplant"]),
            Outcome::Skipped => ("draft", ["Skipped", "Übersprungen"]),
            Outcome::Stopped => ("missed", ["Stopped", "Gestoppt"]),
            Outcome::Failed => ("failed", ["Failed", "Fehlgeschlagen"]),
        };
        html! { <span class={classes!("st", class)}>{ self.pair(words) }</span> }
    }

    pub fn trouble(self, trouble: &Trouble) -> String {
        match trouble {
            Trouble::Check { sentence, .. } => format!("{} {sentence}", self.t("The last check failed.", "Die letzte Prüfung ist fehlgeschlagen.")),
            Trouble::Runs { sentence, .. } => format!("{} {sentence}", self.t("A step couldn’t be done.", "Ein Schritt war nicht möglich.")),
            Trouble::Flood { items } => self.t(
                format!("{items} items look new at once. The feed may have been rebuilt, so nothing was posted."),
                format!("{items} Einträge sind auf einmal neu. Vielleicht wurde der Feed neu erzeugt, daher wurde nichts gepostet."),
            ),
            Trouble::WebhookMissing => self
                .t("The webhook’s URL isn’t saved on this computer.", "Die URL des Webhooks ist auf diesem Rechner nicht gespeichert.")
                .to_owned(),
        }
    }

    pub fn why(self, why: Why) -> String {
        if self.german { german(why).to_owned() } else { why.sentence() }
    }
}

pub const fn german(why: Why) -> &'static str {
    match why {
        Why::Matched => "Die Bedingungen der Regel sind erfüllt.",
        Why::Baseline => "Der Eintrag war schon da, als die Regel eingeschaltet wurde.",
        Why::Flood => "Zu viele Einträge kamen auf einmal, und Sie haben sie übersprungen.",
        Why::TooOld => "Der Eintrag ist älter als sieben Tage.",
        Why::Words => "Keines der verlangten Wörter kommt vor.",
        Why::ExcludedWords => "Ein ausgeschlossenes Wort kommt vor.",
        Why::Language => "Die Sprache passt nicht.",
        Why::Label => "Das verlangte Etikett fehlt.",
        Why::Network => "Das Netzwerk passt nicht.",
        Why::Audience => "Die Zielgruppe passt nicht.",
        Why::Age => "Der Eintrag ist älter, als die Regel erlaubt.",
        Why::Hours => "Es geschah außerhalb der Zeiten der Regel.",
        Why::Loop => "Was eine Regel erzeugt hat, löst keinen weiteren Beitrag aus.",
        Why::Paused => "Die Automatisierungen sind pausiert.",
        Why::SwitchedOff => "Die Regel ist ausgeschaltet.",
        Why::LevelOff => "Die Automatisierungsstufe ist „Aus“.",
        Why::LevelSuggest => "Die Stufe „Vorschlagen“ erlaubt Ideen, aber keine Entwürfe.",
        Why::LevelDraft => "Auf der Stufe „Entwerfen“ setzen Regeln keine Zeit.",
        Why::LevelPrepare => "Auf der Stufe „Vorbereiten“ geben Sie selbst frei.",
        Why::NotSigned => "Niemand hat diese Fassung der Regel für den Autopiloten freigegeben.",
        Why::NotOwn => "Der Autopilot sendet nur Ihr eigenes Material.",
        Why::ModelWords => "Ein Modell hat den Text geschrieben, daher braucht er Ihre Freigabe.",
        Why::Doubt => "Der Text hat nicht jede Prüfung bestanden, daher braucht er Ihre Freigabe.",
        Why::ApprovalAsked => "Die Regel bittet um Ihre Freigabe.",
        Why::Autopilot => "Die Regel ist für den Autopiloten freigegeben.",
        Why::RuleCap => "Die Regel hat ihr Tageslimit erreicht.",
        Why::AccountCap => "Ein Konto hat sein Tageslimit erreicht.",
        Why::WaitingCap => "Zu viele Entwürfe der Regel warten auf Sie.",
        Why::BadTime => "Die Zeit ist keine Stunde entfernt oder liegt zu nah an einem anderen Beitrag.",
        Why::Waits => "Die Regel wartet vor ihrem nächsten Schritt.",
        Why::RuleChanged => "Die Regel wurde geändert, ausgeschaltet oder gelöscht.",
        Why::PostChanged => "Jemand hat den Entwurf bearbeitet, geplant oder gelöscht.",
        Why::NothingToRecycle => "Kein Beitrag ist bereit zur Wiederverwendung.",
        Why::NotPublished => "Der Beitrag, auf den geantwortet wird, ist nicht veröffentlicht.",
        Why::SlotTaken => "Der Platz ist nicht mehr frei.",
        Why::NoAccounts => "Die Persona hat kein Konto für diesen Beitrag.",
        Why::NoChain => "Die Genehmigungskette gilt nicht für diesen Beitrag.",
        Why::ForeignLink => "Der Text des Modells enthielt einen unerlaubten Link oder eine Erwähnung.",
        Why::Expired => "Der Eintrag hat länger als sieben Tage gewartet.",
        Why::Error => "Ein Schritt ist fehlgeschlagen.",
        Why::Repeat => "Der Eintrag scheint einen früheren zu wiederholen.",
        Why::NoLink => "Die Vorlage braucht einen Link, aber der Feed nennt für diesen Eintrag keinen.",
        Why::Busy => "Ein anderes Gerät arbeitet daran.",
        Why::NotRunner => "Nur wem die Regel gehört oder ein Team-Publisher führt sie aus.",
    }
}
