//! Passkeys, with an authenticator in software: made in the browser, used instead of a code, good for this server, once.

use std::time::Duration;

use passkey::authenticator::{Authenticator, UiHint, UserCheck, UserValidationMethod};
use passkey::client::{Client, DefaultClientData};
use passkey::crypto::rust_crypto::RustCryptoBackend;
use passkey::types::ctap2::{Aaguid, Ctap2Error};
use url::Url;

use crate::both;
use crate::factor::{account, confirm, recovery_codes};
use crate::stage::{Browser, Desktop, Device, PASSWORD, Page, Stage, Store, address};

/// Somebody who is there, and whose finger the device knows.
struct Person;

#[async_trait::async_trait]
impl UserValidationMethod for Person {
    type PasskeyItem = passkey::types::Passkey;

    async fn check_user<'a>(
        &self,
        _hint: UiHint<'a, Self::PasskeyItem>,
        presence: bool,
        verification: bool,
    ) -> Result<UserCheck, Ctap2Error> {
        Ok(UserCheck { presence, verification })
    }

    fn is_presence_enabled(&self) -> bool {
        true
    }

    fn is_verification_enabled(&self) -> Option<bool> {
        Some(true)
    }
}

/// A security key that counts. Its clone is a copy of all that is in it.
#[derive(Clone, Default)]
struct SecurityKey(Option<passkey::types::Passkey>);

impl SecurityKey {
    /// What the browser would send for the question of a page of `origin`.
    async fn answer(&mut self, page: &Page, origin: &str) -> String {
        let origin: Url = origin.parse().unwrap();
        let mut authenticator = Authenticator::new(Aaguid::new_empty(), self.0.take(), Person, RustCryptoBackend);
        authenticator.set_make_credentials_with_signature_counter(true);
        let mut client = Client::new(authenticator).allows_insecure_localhost(true);
        let question = question(page);
        let answer = if question["publicKey"]["user"].is_null() {
            let asked = serde_json::from_value(question).unwrap();
            serde_json::to_string(&client.authenticate(&origin, asked, DefaultClientData).await.unwrap()).unwrap()
        } else {
            let asked = serde_json::from_value(question).unwrap();
            serde_json::to_string(&client.register(&origin, asked, DefaultClientData).await.unwrap()).unwrap()
        };
        self.0 = client.authenticator().store().clone();
        answer
    }
}

fn question(page: &Page) -> serde_json::Value {
    let text = page.body.split("data-question=\"").nth(1).unwrap_or_else(|| panic!("asks for none: {page:?}"));
    serde_json::from_str(&text.split('"').next().unwrap().replace("&quot;", "\"").replace("&amp;", "&")).unwrap()
}

/// Browsers bind passkeys to names.
async fn named(store: Store) -> Stage {
    Stage::with(store, |config| config.public_url = "http://localhost:0".parse().unwrap()).await
}

async fn adds(browser: &mut Browser, key: &mut SecurityKey) -> Page {
    let page = browser.get("/account").await;
    let made = key.answer(&page, &browser.origin).await;
    browser.post("/account/passkeys", &[("name", "Blue key"), ("passkey", &made)]).await
}

/// Ada, signed in, with one key and its recovery codes.
async fn ada_with_a_key(stage: &Stage, email: &str) -> Option<(Desktop, Browser, SecurityKey, Vec<String>)> {
    let laptop = stage.register(email, PASSWORD).await?;
    let mut browser = account(stage, &laptop).await;
    assert_eq!(confirm(&mut browser, PASSWORD, "").await.status, 303);
    let mut key = SecurityKey::default();
    let codes = recovery_codes(&adds(&mut browser, &mut key).await);
    Some((laptop, browser, key, codes))
}

/// In front of the page that asks for the second factor.
async fn asked(stage: &Stage, browser: &mut Browser, email: &str) -> (String, Page) {
    let begun = Device::new("Desktop").begin(stage, browser).await;
    let page = browser.sign_in(&begun.flow, email, PASSWORD).await;
    assert!(page.status == 200 && page.says("Use a passkey"), "{page:?}");
    (begun.flow, page)
}

async fn sends(browser: &mut Browser, flow: &str, answer: &str) -> Page {
    browser.post("/authorize/factor", &[("flow", flow), ("code", ""), ("passkey", answer)]).await
}

both!(a_passkey_signs_in_once_and_at_this_server_alone, |store| {
    let stage = named(store).await;
    let ada = address("ada");
    let Some((_, mut account, mut key, codes)) = ada_with_a_key(&stage, &ada).await else { return };
    assert!(account.get("/account").await.says("Blue key"));
    let mut browser = stage.browser();

    let device = Device::new("Desktop");
    let begun = device.begin(&stage, &mut browser).await;
    let page = browser.sign_in(&begun.flow, &ada, PASSWORD).await;
    let answer = key.answer(&page, &stage.origin).await;
    let back = sends(&mut browser, &begun.flow, &answer).await;
    assert_eq!(back.status, 303, "{back:?}");
    device.redeem(&stage, &begun, &back.code()).await.unwrap();

    // what was answered before, in a sign-in that asks something else
    let (flow, page) = asked(&stage, &mut browser, &ada).await;
    assert!(sends(&mut browser, &flow, &answer).await.says("wasn't accepted"));
    // and what that one was asked, which is used up now
    let answer = key.answer(&page, &stage.origin).await;
    let page = sends(&mut browser, &flow, &answer).await;
    assert!(page.says("wasn't accepted"), "{page:?}");

    // a page of another server on this computer, which has the same name
    let elsewhere = key.answer(&page, "http://localhost:1").await;
    let page = sends(&mut browser, &flow, &elsewhere).await;
    assert!(page.says("wasn't accepted"), "{page:?}");

    // too late
    let answer = key.answer(&page, &stage.origin).await;
    stage.clock.advance(Duration::from_secs(5 * 60));
    let page = sends(&mut browser, &flow, &answer).await;
    assert!(page.says("wasn't accepted"), "{page:?}");

    // one answer, sent twice at once
    let answer = key.answer(&page, &stage.origin).await;
    let (mut one, mut two) = (stage.browser(), stage.browser());
    one.cookies.clone_from(&browser.cookies);
    two.cookies.clone_from(&browser.cookies);
    let (one, two) = tokio::join!(sends(&mut one, &flow, &answer), sends(&mut two, &flow, &answer));
    assert_eq!([one.status, two.status].iter().filter(|status| **status == 303).count(), 1, "{one:?} {two:?}");

    // the key is lost
    let (flow, _) = asked(&stage, &mut browser, &ada).await;
    let back = browser.post("/authorize/factor", &[("flow", &flow), ("code", &codes[0])]).await;
    assert_eq!(back.status, 303, "{back:?}");
    for nonsense in ["x", "{}", "[]", "null"] {
        let (flow, _) = asked(&stage, &mut browser, &ada).await;
        assert!(sends(&mut browser, &flow, nonsense).await.says("wasn't accepted"), "{nonsense}");
    }
});

both!(the_copy_of_a_passkey_and_that_of_somebody_else_do_not_count, |store| {
    let stage = named(store).await;
    let (ada, ben) = (address("ada"), address("ben"));
    let Some((_, _, mut key, _)) = ada_with_a_key(&stage, &ada).await else { return };
    let (_, _, mut bens, _) = ada_with_a_key(&stage, &ben).await.unwrap();
    let mut browser = stage.browser();

    // Ben's key, asked as if by a page for him
    let (_, page) = asked(&stage, &mut browser, &ben).await;
    let answer = bens.answer(&page, &stage.origin).await;
    let (flow, page) = asked(&stage, &mut browser, &ada).await;
    assert!(sends(&mut browser, &flow, &answer).await.says("wasn't accepted"));
    drop(page);

    let mut copy = key.clone();
    let (flow, page) = asked(&stage, &mut browser, &ada).await;
    // asked before the key was used, answered after it
    let mut other = stage.browser();
    let (waiting, old) = asked(&stage, &mut other, &ada).await;
    let answer = key.answer(&page, &stage.origin).await;
    assert_eq!(sends(&mut browser, &flow, &answer).await.status, 303);
    let answer = copy.clone().answer(&old, &stage.origin).await;
    assert!(sends(&mut other, &waiting, &answer).await.says("wasn't accepted"));
    let (flow, page) = asked(&stage, &mut browser, &ada).await;
    let answer = copy.answer(&page, &stage.origin).await;
    let page = sends(&mut browser, &flow, &answer).await;
    assert!(page.says("wasn't accepted"), "{page:?}");
    assert_eq!(stage.count("SELECT count(*) FROM event WHERE kind = 'passkey_copied'").await, 2);
    // the key itself goes on
    let answer = key.answer(&page, &stage.origin).await;
    assert_eq!(sends(&mut browser, &flow, &answer).await.status, 303);
});

both!(passkeys_are_changed_by_their_person_alone, |store| {
    let stage = named(store).await;
    let ada = address("ada");
    let Some((laptop, mut browser, mut key, codes)) = ada_with_a_key(&stage, &ada).await else { return };

    // another browser of hers: the password is not enough any more
    let mut other = account(&stage, &laptop).await;
    let page = other.get("/account").await;
    assert!(page.says("Use a passkey") && !page.says("Blue key"), "{page:?}");
    let id = browser.get("/account").await.field("id");
    for (path, form) in [
        ("/account/passkeys/remove", vec![("id", id.as_str())]),
        ("/account/passkeys", vec![("name", "Red key"), ("passkey", "{}")]),
        ("/account/factor/begin", vec![]),
        ("/account/factor/end", vec![]),
        ("/account/recovery-codes", vec![]),
    ] {
        assert_eq!(other.post(path, &form).await.status, 403, "{path}");
    }
    assert_eq!(confirm(&mut other, PASSWORD, "").await.status, 200);
    assert_eq!(confirm(&mut other, "wrong password", &codes[0]).await.status, 200);
    let answer = key.answer(&other.get("/account").await, &stage.origin).await;
    let form = [("password", PASSWORD), ("passkey", answer.as_str())];
    assert_eq!(other.post("/account/confirm", &form).await.status, 303);

    // as many as there can be; none twice, no page's answer for another, and names are names
    let page = other.get("/account").await;
    let mut second = SecurityKey::default();
    let made = second.answer(&page, &stage.origin).await;
    assert!(other.post("/account/passkeys", &[("name", " "), ("passkey", &made)]).await.says("a name"));
    assert!(other.post("/account/passkeys", &[("name", "Late"), ("passkey", &made)]).await.says("wasn't added"));
    for _ in 1..10 {
        let page = adds(&mut other, &mut SecurityKey::default()).await;
        assert_eq!(page.status, 303, "{page:?}");
    }
    let page = other.get("/account").await;
    assert!(!page.says("Add a passkey"), "{page:?}");
    assert_eq!(stage.count("SELECT count(*) FROM passkey").await, 10);

    // it ends by itself
    stage.clock.advance(Duration::from_secs(5 * 60));
    assert_eq!(other.post("/account/passkeys/remove", &[("id", &id)]).await.status, 403);
    assert_eq!(confirm(&mut other, PASSWORD, &codes[1]).await.status, 303);
    for _ in 0..10 {
        let id = other.get("/account").await.field("id");
        assert_eq!(other.post("/account/passkeys/remove", &[("id", &id)]).await.status, 303);
    }
    let page = other.get("/account").await;
    assert!(page.says("It's off"), "{page:?}");
    assert_eq!(stage.count("SELECT count(*) FROM recovery_code").await, 0);
    Device::new("Desktop").sign_in(&stage, &ada, PASSWORD).await;
});

#[tokio::test(flavor = "multi_thread")]
async fn a_server_without_a_name_offers_none() {
    let stage = Stage::new(Store::Sqlite).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    let mut browser = account(&stage, &ada).await;
    confirm(&mut browser, PASSWORD, "").await;
    let page = browser.get("/account").await;
    assert!(page.says("reached by IP address") && !page.says("Add a passkey"), "{page:?}");
    let form = [("name", "Blue key"), ("passkey", "{}")];
    assert!(browser.post("/account/passkeys", &form).await.says("wasn't added"));
}
