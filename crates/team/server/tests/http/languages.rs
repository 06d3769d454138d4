//! Pages and emails in the reader's language.

use std::time::Duration;

use base64::Engine as _;
use reqwest::Method;
use serde_json::json;

use crate::both;
use crate::guests::{link, office, prove};
use crate::organisations::{ORG, invite};
use crate::stage::{Browser, Desktop, Device, Mailbox, PASSWORD, Stage, address};

fn german_browser(stage: &Stage) -> Browser {
    let mut browser = stage.browser();
    browser.language = Some("tlh, de-AT;q=0.9, en;q=0.8");
    browser
}

/// A request as the app sends it.
async fn app_is_in(stage: &Stage, who: &Desktop, language: &str) {
    let request = stage.http.get(format!("{}/v1/me", stage.origin)).bearer_auth(&who.access);
    assert_eq!(request.header("accept-language", language).send().await.unwrap().status(), 200);
}

/// The HTML part of the `nth` email to an address.
async fn email(to: &str, nth: usize) -> String {
    let raw = Mailbox::shared().unwrap().wait(to, nth).await.remove(nth - 1).replace('\r', "");
    let (head, body) = raw.split_once("text/html").unwrap().1.split_once("\n\n").unwrap();
    let body = body.split("\n--").next().unwrap();
    if head.contains("base64") {
        return String::from_utf8(base64::engine::general_purpose::STANDARD.decode(body.replace('\n', "")).unwrap())
            .unwrap();
    }
    percent_encoding::percent_decode_str(&body.replace("=\n", "").replace('=', "%")).decode_utf8().unwrap().into_owned()
}

both!(signing_up_follows_the_browser_and_the_account_keeps_its_language, |store| {
    let Some(mailbox) = Mailbox::shared() else { return };
    let stage = Stage::new(store).await;
    let (mut browser, device, ada) = (german_browser(&stage), Device::new("Laptop"), address("ada"));
    let begun = device.begin(&stage, &mut browser).await;
    let page = browser.sign_in(&begun.flow, &ada, PASSWORD).await;
    assert!(page.says("<html lang=\"de\">") && page.says("E-Mail-Adresse oder Passwort ist falsch."), "{page:?}");
    assert!(page.says(&format!("möchte sich bei <strong>{}</strong> anmelden.", stage.origin)));
    assert_eq!(page.headers["vary"], "accept-language");
    for (path, text) in [
        ("/join", "Organisation beitreten"),
        ("/connect/callback", "Konto verbinden"),
        ("/billing/return", "Zurück zu Sendoff"),
        ("/review/unknown", "Dieser Link ist nicht mehr gültig."),
        ("/v1/me", "Sign in first."),
    ] {
        assert!(browser.get(path).await.says(text), "{path}");
    }
    assert!(stage.browser().get("/join").await.says("<html lang=\"en\">"));
    assert!(browser.register(&begun.flow, "Ada", &ada, "password").await.says("zu leicht zu erraten"));

    let challenge = browser.register(&begun.flow, "Ada", &ada, PASSWORD).await.field("challenge");
    assert!(email(&ada, 1).await.contains("Ihr Bestätigungscode für Sendoff"));
    let back = browser.register_code(&begun.flow, &challenge, &mailbox.code(&ada).await).await;
    let desktop = device.redeem(&stage, &begun, &back.code()).await.unwrap();

    let mut english = stage.browser();
    english.language = Some("en");
    let (_, ticket) = stage.call(Method::POST, "/v1/me/account-page", Some(&desktop.access), Some(json!({}))).await;
    english.get(ticket["path"].as_str().unwrap()).await;
    assert!(english.get("/account").await.says("<h1>Ihr Konto</h1>"));
    let (_, export) = stage.call(Method::GET, "/me/export", Some(&desktop.access), None).await;
    assert_eq!(export["data"][0]["data"]["language"], "de", "{export}");
    app_is_in(&stage, &desktop, "en").await;
    assert!(english.get("/account").await.says("<h1>Your account</h1>"));
});

both!(an_invitation_is_in_the_recipients_language_or_else_the_inviters, |store| {
    let stage = Stage::new(store).await;
    let [inviter, known, stranger] = ["ada", "ben", "cleo"].map(address);
    let Some(ada) = stage.register(&inviter, PASSWORD).await else { return };
    let organisation = json!({ "id": ORG, "name": "<b>{ $inviter }" });
    assert_eq!(stage.call(Method::POST, "/v1/orgs", Some(&ada.access), Some(organisation)).await.0, 200);
    app_is_in(&stage, &ada, "de").await;
    let publisher = Device::new("Publisher").sign_in(&stage, &inviter, PASSWORD).await;
    app_is_in(&stage, &publisher, "en").await;
    app_is_in(&stage, &stage.register(&known, PASSWORD).await.unwrap(), "en").await;

    for to in [&known, &stranger] {
        assert_eq!(invite(&stage, &ada, to, "creator").await.0, 200);
    }
    let german = email(&stranger, 1).await;
    assert!(german.contains("lang=\"de\"") && german.contains("zu „&lt;b&gt;{ $inviter }“ in Sendoff"), "{german}");
    assert!(email(&known, 2).await.contains("has invited you to join"));
});

both!(a_guest_reads_in_the_browsers_language, |store| {
    let stage = Stage::with(store, |config| config.ask_guests_every = Duration::from_millis(100)).await;
    let clara = address("clara");
    let Some(_) = office(&stage, &address("ada"), &clara).await else { return };
    let (mut browser, link) = (german_browser(&stage), link(&clara, &[]).await);
    prove(&mut browser, &link, &clara).await;
    assert!(email(&clara, 2).await.contains("Ihr Code zum Prüfen eines Beitrags"));
    assert_eq!(stage.count("SELECT count(*) FROM guest WHERE language = 'de'").await, 1);
    browser.post(&format!("{link}/decide"), &[("verdict", "hold"), ("note", "<i>Später")]).await;
    let page = browser.get(&link).await;
    assert!(page.says("am Montag, 2. Dezember 2030 um 09:00 Uhr (UTC)") && page.says("„&lt;i&gt;Später“"), "{page:?}");
    browser.language = None;
    assert!(browser.get(&link).await.says("publish this on Monday, 2 December 2030 at 09:00 (UTC)."));
});
