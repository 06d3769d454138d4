//! What a person sees of their account in the browser.

use maud::{Markup, html};
use qrcodegen::{QrCode, QrCodeEcc};
use secrecy::{ExposeSecret, SecretString};

use super::Asked;
use super::passkeys::{self, Listed};
use crate::authorize::pages::{self, Page, wrong};

/// White around it, in modules, so that cameras find its edge.
const QUIET: i32 = 4;

/// Asks the browser for the passkey of the page's question, makes one or uses one, and sends the form with what it says. Without it
/// the button stays hidden, and a code can be typed.
pub(crate) const ASKS: &str = r#"
const button = document.getElementById("ask-passkey");
if (button && window.PublicKeyCredential?.parseRequestOptionsFromJSON) {
  const { publicKey } = JSON.parse(button.dataset.question);
  const { elements } = button.form;
  document.getElementById("with-passkey").hidden = false;
  document.getElementById("without-passkey")?.remove();
  // Enter in the name of a new one
  if (publicKey.user) button.form.addEventListener("submit", (event) => (event.preventDefault(), button.click()));
  button.addEventListener("click", async () => {
    if (![...elements].every((field) => field.name === "code" || field.reportValidity())) return;
    document.getElementById("failed").hidden = true;
    try {
      const answer = publicKey.user
        ? await navigator.credentials.create({ publicKey: PublicKeyCredential.parseCreationOptionsFromJSON(publicKey) })
        : await navigator.credentials.get({ publicKey: PublicKeyCredential.parseRequestOptionsFromJSON(publicKey) });
      elements.passkey.value = JSON.stringify(answer);
      button.form.submit();
    } catch {
      document.getElementById("failed").hidden = false;
    }
  });
}
"#;

/// What is known of an account.
pub(super) struct Account {
    pub name: String,
    pub email: Option<String>,
    pub authenticator: bool,
    pub passkeys: Vec<Listed>,
    /// Recovery codes that were not used.
    pub codes_left: i64,
    pub next: Next,
}

/// What the person can do next.
pub(super) enum Next {
    /// They have no password here.
    Elsewhere,
    /// With their password and, if they have not just proved it, the second factor.
    Confirm(Option<Asked>),
    Change {
        /// The question for a new passkey, if there can be one.
        offer: Option<String>,
    },
}

/// The button that asks for a passkey, below what else belongs to it; it shows itself where the browser knows them. Its page runs
/// [`ASKS`].
fn passkey(question: &str, text: &str, above: &Markup) -> Markup {
    html! {
        div #with-passkey hidden {
            (above)
            // the script finds it by this name, and would find a button with this id too
            input type="hidden" name="passkey";
            button #ask-passkey type="button" data-question=(question) { (text) }
            p #failed .wrong role="alert" hidden { "That didn't work. Your browser or device declined, or the request timed out." }
        }
        (pages::script(ASKS))
    }
}

/// The fields in which a form takes a second factor. Its page runs [`ASKS`].
pub(crate) fn proof(asked: &Asked) -> Markup {
    html! {
        @if let Some(question) = &asked.passkey {
            (passkey(question, "Use a passkey", &html! {}))
        }
        (code_field(if asked.authenticator { FROM_DEVICE } else { "Recovery code" }, asked.passkey.is_none()))
        @if asked.authenticator {
            p.hint { "Don't have your device? Enter a recovery code instead. Each one works once." }
        }
    }
}

const FROM_DEVICE: &str = "Code from your authenticator app";

fn code_field(label: &str, focus: bool) -> Markup {
    html! {
        label for="code" { (label) }
        input #code name="code" autocomplete="one-time-code" required maxlength="64" spellcheck="false" autofocus[focus];
    }
}

fn small(title: &str, body: &Markup) -> Page {
    pages::page(title, &html! {}, body, None)
}

fn day(millis: i64) -> String {
    let day = jiff::Timestamp::from_millisecond(millis).unwrap_or_default();
    day.strftime("%-d %B %Y").to_string()
}

pub(super) fn account(account: &Account, error: Option<&str>) -> Page {
    let on = account.authenticator || !account.passkeys.is_empty();
    let body = html! {
        p { strong { (account.name) } @if let Some(email) = &account.email { br; (email) } }
        (wrong(error))
        h2 { "Second factor" }
        @if matches!(account.next, Next::Elsewhere) {
            p { "You use single sign-on. Turn on two-factor authentication with your provider, and it applies here too." }
        } @else if on {
            p { "It's on. Signing in requires one of your passkeys or a code from your authenticator app." }
            p { (account.codes_left) " of your recovery codes are left." }
        } @else {
            p { "It's off. Anyone who knows your password can sign in as you. With a second factor, they'd also need your passkey or phone." }
        }
        @match &account.next {
            Next::Elsewhere => {}
            Next::Confirm(asked) => {
                form method="post" action="/account/confirm" {
                    p { "Confirm it's you to make changes." }
                    label for="password" { "Your password" }
                    input #password name="password" type="password" autocomplete="current-password" required autofocus;
                    @if let Some(asked) = asked { (proof(asked)) }
                    button { "Continue" }
                }
            }
            Next::Change { offer } => (changes(account, offer.as_deref())),
        }
        p.hint { "You can close this page when you are done." }
    };
    small("Your account", &body).running(ASKS)
}

fn changes(account: &Account, offer: Option<&str>) -> Markup {
    html! {
        h2 { "Passkeys" }
        p { "A passkey is stored on your device, in your password manager or on a security key, which verifies you before using it." }
        @for passkey in &account.passkeys {
            form method="post" action="/account/passkeys/remove" {
                input type="hidden" name="id" value=(passkey.id);
                p { strong { (passkey.name) } br; "added on " (day(passkey.added_at)) }
                button.second aria-label=(format!("Remove {}", passkey.name)) { "Remove" }
            }
        }
        @if let Some(question) = offer {
            form method="post" action="/account/passkeys" {
                p #without-passkey { "Your browser can't create passkeys here. It's out of date, or JavaScript is off." }
                (passkey(question, "Add a passkey", &html! {
                    label for="name" { "Name for the new passkey" }
                    input #name name="name" required maxlength=(passkeys::NAME_MAX) placeholder="Laptop";
                }))
            }
        } @else if account.passkeys.is_empty() {
            p { "Passkeys need a domain name, and this server is reached by IP address." }
        }
        h2 { "Authenticator app" }
        p { "An app on your phone or another device that shows a new code every 30 seconds." }
        @if account.authenticator {
            form method="post" action="/account/factor/end" { button.second { "Turn it off" } }
        } @else {
            form method="post" action="/account/factor/begin" { button { "Turn it on" } }
        }
        @if account.authenticator || !account.passkeys.is_empty() {
            h2 { "Recovery codes" }
            p { "Use these to sign in if you lose your devices. New codes replace all your existing ones." }
            form method="post" action="/account/recovery-codes" { button.second { "New recovery codes" } }
        }
    }
}

pub(super) fn prove(asked: &Asked, error: Option<&str>) -> Page {
    let body = html! {
        p { "Sendoff on this computer is requesting an action that needs your second factor. If you didn't start this, close this page." }
        (wrong(error))
        form method="post" action="/account/factor" {
            (proof(asked))
            button { "Confirm" }
        }
    };
    small("Your second factor", &body).running(ASKS)
}

pub(super) fn proved() -> Page {
    let body = html! {
        p { "Go back to Sendoff to continue. You won't be asked again for five minutes." }
        p.hint { "You can close this page." }
    };
    small("Confirmed", &body)
}

pub(super) fn scan(address: &str, secret: &str) -> Page {
    let body = html! {
        p { "Scan this with your authenticator app, then enter the code it shows." }
        (picture(address))
        details {
            summary { "Can't scan it?" }
            p { "Enter this key in your authenticator app:" }
            p { code.key { (secret) } }
        }
        form method="post" action="/account/factor/confirm" {
            (code_field(FROM_DEVICE, false))
            button { "Turn it on" }
        }
        p { a href="/account" { "Leave it off" } }
    };
    small("Set up your authenticator app", &body)
}

/// Recovery codes, and what to do with them.
pub(crate) fn listed(codes: &[SecretString]) -> Markup {
    html! {
        p { strong { "Keep these codes somewhere you can reach without your devices. " } "Each code works once. They won't be shown again." }
        ul.codes { @for code in codes { li { code { (code.expose_secret()) } } } }
    }
}

/// `news`: why there are new ones.
pub(super) fn codes(news: &str, codes: &[SecretString]) -> Page {
    let body = html! {
        p { (news) }
        (listed(codes))
        p { a.button href="/account" { "I've saved them" } }
    };
    small("Your recovery codes", &body)
}

/// The address as a picture that a camera reads, drawn as one path.
fn picture(address: &str) -> Markup {
    let Ok(code) = QrCode::encode_text(address, QrCodeEcc::Medium) else { return html! {} };
    let size = code.size();
    let places = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    let dark = places.filter(|(x, y)| code.get_module(*x, *y));
    let path: String = dark.map(|(x, y)| format!("M{} {}h1v1h-1z", x + QUIET, y + QUIET)).collect();
    let whole = size + 2 * QUIET;
    html! {
        svg.qr viewBox=(format!("0 0 {whole} {whole}")) role="img" aria-label="The key as a QR code" {
            rect width=(whole) height=(whole) fill="#fff" {}
            path d=(path) fill="#000" {}
        }
    }
}
