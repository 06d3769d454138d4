use crate::i18n::Localized;

pub struct Texts {
    pub hello: &'static str,
    pub hello_text: &'static str,
    pub write: &'static str,
    pub write_text: &'static str,
    pub connect: &'static str,
    pub connect_text: &'static str,
    pub sample: &'static str,
    pub sample_text: &'static str,
    pub join: &'static str,
    pub restore: &'static str,
}

pub static TEXTS: Localized<Texts> = Localized {
    en: Texts {
        hello: "Welcome to Sendoff",
        hello_text: "Plan, write and publish for all your social accounts. How would you like to start?",
        write: "Start writing",
        write_text: "Draft a post now and choose where it goes later.",
        connect: "Connect an account",
        connect_text: "Bluesky and Mastodon connect right away. For X, LinkedIn, Instagram and others, set up a developer app or post manually.",
        sample: "Explore the sample workspace",
        sample_text: "Try everything in a made-up business. Nothing gets published.",
        join: "Join a team",
        restore: "Import or restore posts",
    },
    de: Texts {
        hello: "Willkommen bei Sendoff",
        hello_text: "Planen, schreiben und veröffentlichen Sie für alle Ihre Konten. Wie möchten Sie beginnen?",
        write: "Beitrag schreiben",
        write_text: "Schreiben Sie jetzt einen Entwurf und wählen Sie die Konten später.",
        connect: "Konto verbinden",
        connect_text: "Bluesky und Mastodon gehen sofort. Für X, LinkedIn, Instagram und andere richten Sie eine Entwickler-App ein oder posten manuell.",
        sample: "Beispiel ansehen",
        sample_text: "Ein erfundener Betrieb zum Ausprobieren. Nichts wird veröffentlicht.",
        join: "Einem Team beitreten",
        restore: "Beiträge importieren oder wiederherstellen",
    },
};
