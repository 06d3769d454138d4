//! Texts around what descriptors say. A network's own texts are in its descriptor.

use domain::network::cost::{Cost, Prices, dollars};
use domain::network::options::{OptionProblem, OptionViolation};

use crate::i18n::counted;

pub struct Texts {
    // connecting
    pub open_console: &'static str,
    pub copy_callback: &'static str,
    pub keys_hint: &'static str,
    pub keys_saved: &'static str,
    pub missing_key: fn(&str) -> String,
    pub manual_offer: &'static str,
    pub full_guide: &'static str,
    pub approved_app: &'static str,
    pub use_localhost: &'static str,
    pub api_addresses: &'static str,
    pub no_token: &'static str,
    pub by_token: &'static str,
    pub until_revoked: &'static str,
    pub what_to_connect: &'static str,
    pub https_callback_hint: &'static str,
    pub forget_keys: &'static str,
    pub said_forgotten: &'static str,
    pub other_port: &'static str,
    pub port: &'static str,
    pub bad_port: &'static str,
    pub manual_instead: &'static str,
    pub connect_manual: &'static str,
    pub keeps_schedule: &'static str,
    pub paste: &'static str,
    pub paste_hint: &'static str,
    pub paste_go: &'static str,
    pub unverified: fn(&str) -> String,
    pub api_address: fn(&str) -> String,
    pub api_address_hint: &'static str,
    // options
    pub only: fn(&str) -> String,
    pub add: fn(&str) -> String,
    pub remove: fn(&str) -> String,
    pub choice: fn(usize) -> String,
    pub violation: fn(&OptionViolation) -> String,
    // costs
    pub money: fn(u64) -> String,
    pub prices: fn(&str, &Prices) -> String,
    pub cost: &'static str,
    pub cost_parts: fn(&Cost) -> String,
    pub this_month: &'static str,
    /// Published and still scheduled, in mills.
    pub month_sum: fn(u64, u64) -> String,
}

fn usd(mills: impl Into<u64>) -> String {
    format!("${}", dollars(mills.into()))
}

fn usd_de(mills: impl Into<u64>) -> String {
    format!("{}\u{a0}$", dollars(mills.into()).replace('.', ","))
}

/// `posts`, then the other counts that aren't zero.
fn parts(cost: &Cost, posts: [&str; 2], link: &str, alts: [&str; 2]) -> String {
    let links = (cost.with_link > 0).then(|| format!("{} {link}", cost.with_link));
    let alts = (cost.alt_texts > 0).then(|| counted(cost.alt_texts, alts[0], alts[1]));
    [counted(cost.posts, posts[0], posts[1])].into_iter().chain(links).chain(alts).collect::<Vec<_>>().join(", ")
}

pub const EN: Texts = Texts {
    open_console: "Open the developer console",
    copy_callback: "Copy",
    keys_hint: "Your keys are encrypted on this computer.",
    keys_saved: "Your keys are saved. Leave this empty to use them, or enter new ones.",
    missing_key: |label| format!("Enter the {label}."),
    manual_offer: "No setup: Sendoff reminds you when a post is due, and you post it yourself.",
    full_guide: "Detailed guide",
    approved_app: "I have an approved app",
    use_localhost: "Use localhost instead of 127.0.0.1",
    api_addresses: "API addresses of the networks",
    no_token: "Paste the token here.",
    by_token: "token",
    until_revoked: "valid until you revoke it",
    what_to_connect: "What to connect",
    https_callback_hint: "After you approve, your browser may show an error page. That’s expected: the next step asks for that page’s URL.",
    forget_keys: "Remove saved keys",
    said_forgotten: "Keys removed. Connected accounts keep working.",
    other_port: "Use a different port",
    port: "Port of the callback URL",
    bad_port: "Enter a port from 1024 to 65535.",
    manual_instead: "Post manually instead",
    connect_manual: "Connect",
    keeps_schedule: "This account keeps its scheduled posts. Once it's connected, Sendoff publishes them for you.",
    paste: "URL from your browser",
    paste_hint: "If the browser shows an error after you approve, paste the URL from its address bar right away.",
    paste_go: "Finish signing in",
    unverified: |network| {
        format!(
            "Not verified against the live network. Publishing to {network} is tested only against its published specification or documentation."
        )
    },
    api_address: |network| format!("API address for {network}"),
    api_address_hint: "Only change this for a gateway or a test server. It applies to accounts that you connect from now on.",
    only: |network| format!("{network} only"),
    add: |label| format!("Add {}", label.to_lowercase()),
    remove: |label| format!("Remove {}", label.to_lowercase()),
    choice: |number| format!("Choice {number}"),
    violation: OptionViolation::sentence,
    money: usd,
    prices: |network, prices| {
        format!(
            "{network} charges {} per post, {} for a post with a link, and {} per alt text (prices as of {}).",
            usd(prices.post),
            usd(prices.post_with_link),
            usd(prices.alt_text),
            prices.as_of
        )
    },
    cost: "Estimated cost",
    cost_parts: |cost| parts(cost, ["post", "posts"], "with a link", ["alt text", "alt texts"]),
    this_month: "Estimated cost this month",
    month_sum: |published, scheduled| match scheduled {
        0 => usd(published),
        _ => format!("{} so far, {} scheduled", usd(published), usd(scheduled)),
    },
};

pub const DE: Texts = Texts {
    open_console: "Entwicklerkonsole öffnen",
    copy_callback: "Kopieren",
    keys_hint: "Ihre Schlüssel werden auf diesem Computer verschlüsselt gespeichert.",
    keys_saved: "Ihre Schlüssel sind gespeichert. Lassen Sie das Feld leer, um sie zu verwenden, oder geben Sie neue ein.",
    api_addresses: "API-Adressen der Netzwerke",
    no_token: "Fügen Sie hier das Token ein.",
    by_token: "Token",
    until_revoked: "gültig bis zum Widerruf",
    what_to_connect: "Was verbunden wird",
    https_callback_hint: "Nach der Zustimmung zeigt Ihr Browser vielleicht eine Fehlerseite. Das ist normal: Der nächste Schritt fragt nach ihrer URL.",
    missing_key: |label| format!("Füllen Sie das Feld „{label}“ aus."),
    manual_offer: "Ohne Einrichtung: Sendoff erinnert Sie, wenn ein Beitrag fällig ist, und Sie posten ihn selbst.",
    full_guide: "Ausführliche Anleitung (Englisch)",
    approved_app: "Ich habe eine genehmigte App",
    use_localhost: "localhost statt 127.0.0.1 verwenden",
    forget_keys: "Gespeicherte Schlüssel entfernen",
    said_forgotten: "Schlüssel entfernt. Verbundene Konten funktionieren weiter.",
    other_port: "Anderen Port verwenden",
    port: "Port der Callback-URL",
    bad_port: "Geben Sie einen Port von 1024 bis 65535 ein.",
    manual_instead: "Stattdessen manuell veröffentlichen",
    connect_manual: "Verbinden",
    keeps_schedule: "Dieses Konto behält seine geplanten Beiträge. Sobald es verbunden ist, veröffentlicht Sendoff sie für Sie.",
    paste: "URL aus Ihrem Browser",
    paste_hint: "Zeigt der Browser nach der Zustimmung einen Fehler, fügen Sie sofort die URL aus seiner Adressleiste ein.",
    paste_go: "Anmeldung abschließen",
    unverified: |network| {
        format!(
            "Nicht mit dem echten Netzwerk geprüft. Das Veröffentlichen bei {network} ist nur gegen die offizielle API-Spezifikation getestet."
        )
    },
    api_address: |network| format!("API-Adresse für {network}"),
    api_address_hint: "Ändern Sie das nur für ein Gateway oder einen Testserver. Es gilt für Konten, die Sie ab jetzt verbinden.",
    only: |network| format!("Nur {network}"),
    add: |label| format!("{label} hinzufügen"),
    remove: |label| format!("{label} entfernen"),
    choice: |number| format!("Antwort {number}"),
    violation: |violation| {
        if let Some(message) = violation.restriction("de") {
            return message;
        }
        let (name, label) = (violation.network.name(), violation.label("de"));
        match violation.problem {
            OptionProblem::Unknown => format!("{name} hat keine Option \u{201e}{label}\u{201c}"),
            OptionProblem::Invalid => format!("{label}: {name} akzeptiert diesen Wert nicht"),
            OptionProblem::Count { least, most } => format!("{label}: {name} braucht {least} bis {most} Antworten"),
            OptionProblem::TooLong { limit } => format!("{label}: {name} erlaubt {limit} Zeichen je Antwort"),
            OptionProblem::OutOfRange { least, most } => format!("{label}: {name} erlaubt {least} bis {most} Minuten"),
            OptionProblem::Missing => format!("{label}: {name} braucht diese Angabe"),
            OptionProblem::FollowUps => format!(
                "{name} lässt Apps keine Kommentare hinzufügen. Entfernen Sie den ersten Kommentar und weitere Teile"
            ),
            OptionProblem::WithMedia => format!("{label}: {name} erlaubt das nicht zusammen mit Bildern oder Videos"),
        }
    },
    money: usd_de,
    prices: |network, prices| {
        format!(
            "{network} berechnet {} je Beitrag, {} für einen Beitrag mit Link und {} je Alternativtext (Stand: {}).",
            usd_de(prices.post),
            usd_de(prices.post_with_link),
            usd_de(prices.alt_text),
            prices.as_of
        )
    },
    cost: "Geschätzte Kosten",
    cost_parts: |cost| parts(cost, ["Beitrag", "Beiträge"], "mit Link", ["Alternativtext", "Alternativtexte"]),
    this_month: "Geschätzte Kosten in diesem Monat",
    month_sum: |published, scheduled| match scheduled {
        0 => usd_de(published),
        _ => format!("bisher {}, {} geplant", usd_de(published), usd_de(scheduled)),
    },
};
