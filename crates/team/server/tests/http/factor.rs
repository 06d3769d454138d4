//! A second factor: turned on in the browser, asked for whatever way somebody comes in, and never good twice.

use domain::Mutation;
use domain::approval::ChainText;
use domain::id::ChainId;
use domain::team::Role;
use reqwest::Method;
use serde_json::json;
use std::time::Duration;
use totp_rs::{Builder, Secret, Totp};

use crate::both;
use crate::organisations::{ORG, accept, code, found, id, invite, logged, push};
use crate::stage::{Browser, Desktop, Device, PASSWORD, Page, Stage, address, until};

pub async fn account(stage: &Stage, desktop: &Desktop) -> Browser {
    led(stage, desktop, "/v1/me/account-page").await
}

/// Where a program leads somebody in the browser.
async fn led(stage: &Stage, desktop: &Desktop, ticket: &str) -> Browser {
    let (status, ticket) = stage.call(Method::POST, ticket, Some(&desktop.access), None).await;
    assert_eq!(status, 200, "{ticket}");
    let path = ticket["path"].as_str().unwrap();
    let mut browser = stage.browser();
    assert_eq!(browser.get(path).await.status, 303);
    assert_eq!(stage.browser().get(path).await.status, 404, "a ticket is good once");
    browser
}

/// Confirms that it is them, as the account asks before anything is changed.
pub async fn confirm(browser: &mut Browser, password: &str, code: &str) -> Page {
    browser.post("/account/confirm", &[("password", password), ("code", code)]).await
}

pub fn recovery_codes(page: &Page) -> Vec<String> {
    let codes = page.body.split("<li><code>").skip(1).map(|rest| rest.split('<').next().unwrap().to_owned());
    let codes: Vec<_> = codes.collect();
    assert_eq!(codes.len(), 10, "{page:?}");
    codes
}

fn authenticator(page: &Page) -> Totp {
    let secret = page.body.split("<code class=\"key\">").nth(1).unwrap().split('<').next().unwrap();
    let secret = Secret::try_from_base32(secret).unwrap();
    Builder::new().with_secret(secret).with_account_name("").build().unwrap()
}

pub fn shown(stage: &Stage, totp: &Totp) -> String {
    use server::clock::Clock as _;
    totp.generate(u64::try_from(stage.clock.now().as_second()).unwrap()).to_string()
}

/// Turned on; with the recovery codes.
pub async fn turned_on(stage: &Stage, browser: &mut Browser) -> (Totp, Vec<String>) {
    assert!(browser.get("/account").await.says("It's off"));
    assert_eq!(browser.post("/account/factor/begin", &[]).await.status, 403);
    assert!(confirm(browser, "wrong password", "").await.says("role=\"alert\""));
    assert_eq!(confirm(browser, PASSWORD, "").await.status, 303);
    let page = browser.post("/account/factor/begin", &[]).await;
    assert!(page.says("<svg") && page.says("QR code"), "{page:?}");
    let totp = authenticator(&page);
    let page = browser.post("/account/factor/confirm", &[("code", &shown(stage, &totp))]).await;
    (totp, recovery_codes(&page))
}

const STEP: Duration = Duration::from_secs(31);

async fn factor(browser: &mut Browser, flow: &str, code: &str) -> Page {
    browser.post("/authorize/factor", &[("flow", flow), ("code", code)]).await
}

both!(a_second_factor_stands_in_every_way_to_the_program, |store| {
    let stage = Stage::new(store).await;
    let ada = address("ada");
    let Some(mut laptop) = stage.register(&ada, PASSWORD).await else { return };
    let phone = Device::new("Desktop").sign_in(&stage, &ada, PASSWORD).await;
    let mut browser = account(&stage, &laptop).await;
    // so that the authenticator still shows the code that turned it on
    stage.clock.hold();
    let (totp, codes) = turned_on(&stage, &mut browser).await;
    assert_eq!(stage.me(&phone.access).await.0, 401, "others signed in without it");
    assert_eq!(laptop.renew(&stage).await, 200);

    // a password alone
    let (mut own, device) = (stage.browser(), Device::new("Desktop"));
    let begun = device.begin(&stage, &mut own).await;
    let page = own.sign_in(&begun.flow, &ada, PASSWORD).await;
    assert!(page.status == 200 && page.says("authenticator app"), "{page:?}");
    // no other form of the sign-in leads around it
    assert_eq!(own.post("/authorize/provider", &[("flow", &begun.flow)]).await.status, 400);
    assert!(!own.cookies.contains_key("sendoff-known"), "{:?}", own.cookies.keys());
    let code = shown(&stage, &totp);
    assert!(factor(&mut own, &begun.flow, &code).await.says("already been used"), "the code that turned it on");
    assert!(factor(&mut own, &begun.flow, "000000").await.says("is incorrect"));
    stage.clock.advance(STEP);
    let code = shown(&stage, &totp);
    let back = factor(&mut own, &begun.flow, &code).await;
    assert_eq!(back.status, 303, "{back:?}");
    device.redeem(&stage, &begun, &back.code()).await.unwrap();

    // the same code again, at the same time, in two sign-ins
    stage.clock.advance(STEP);
    let code = shown(&stage, &totp);
    let (mut one, mut two) = (stage.browser(), stage.browser());
    let first = Device::new("One").begin(&stage, &mut one).await;
    let second = Device::new("Two").begin(&stage, &mut two).await;
    one.sign_in(&first.flow, &ada, PASSWORD).await;
    two.sign_in(&second.flow, &ada, PASSWORD).await;
    let (first, second) = tokio::join!(factor(&mut one, &first.flow, &code), factor(&mut two, &second.flow, &code));
    assert_eq!([first.status, second.status].iter().filter(|status| **status == 303).count(), 1);

    // a new password by mail proves the mail, not the device
    let device = Device::new("Desktop");
    let begun = device.begin(&stage, &mut own).await;
    let challenge = own.reset(&begun.flow, &ada).await.field("challenge");
    stage.mailbox().wait(&ada, 3).await;
    let mailed = stage.mailbox().code(&ada).await;
    let page = own.reset_code(&begun.flow, &challenge, &mailed, "a wholly different sentence").await;
    assert!(page.says("authenticator app"), "{page:?}");
    // lost: a recovery code, once, however it is typed
    let typed = codes[0].to_lowercase().replace('-', " ");
    let back = factor(&mut own, &begun.flow, &typed).await;
    let desktop = device.redeem(&stage, &begun, &back.code()).await.unwrap();
    let begun = Device::new("Desktop").begin(&stage, &mut own).await;
    own.sign_in(&begun.flow, &ada, "a wholly different sentence").await;
    assert!(factor(&mut own, &begun.flow, &codes[0]).await.says("is incorrect"));

    let mut browser = account(&stage, &desktop).await;
    assert!(browser.get("/account").await.says("9 of your recovery codes"));
    let (password, right) = ("a wholly different sentence", codes[1].as_str());
    assert!(confirm(&mut browser, "wrong password", right).await.says("It's on"));
    assert!(confirm(&mut browser, password, "000000").await.says("It's on"));
    assert_eq!(browser.post("/account/factor/end", &[]).await.status, 403);
    assert_eq!(confirm(&mut browser, password, right).await.status, 303);
    assert_eq!(browser.post("/account/factor/end", &[]).await.status, 303);
    assert!(browser.get("/account").await.says("It's off"));
    Device::new("Desktop").sign_in(&stage, &ada, password).await;
});

both!(whoever_uses_their_last_recovery_code_gets_new_ones, |store| {
    let stage = Stage::new(store).await;
    let ada = address("ada");
    let Some(laptop) = stage.register(&ada, PASSWORD).await else { return };
    let mut browser = account(&stage, &laptop).await;
    let (_, codes) = turned_on(&stage, &mut browser).await;
    let (last, others) = codes.split_last().unwrap();
    for code in others {
        assert!(browser.post("/account/factor", &[("code", code)]).await.says("Confirmed"));
    }

    // she sees them before the last one is used up, and it counts for as long as she has not gone on
    let mut own = stage.browser();
    let device = Device::new("Desktop");
    let begun = device.begin(&stage, &mut own).await;
    own.sign_in(&begun.flow, &ada, PASSWORD).await;
    assert!(factor(&mut own, &begun.flow, "000000").await.says("is incorrect"));
    let new = recovery_codes(&factor(&mut own, &begun.flow, last).await);
    let back = factor(&mut own, &begun.flow, last).await;
    let desktop = device.redeem(&stage, &begun, &back.code()).await.unwrap();
    assert!(browser.post("/account/factor", &[("code", last)]).await.says("is incorrect"));

    // whatever asks for it: what Sendoff does, and the account
    let (last, others) = new.split_last().unwrap();
    for code in others {
        assert!(browser.post("/account/factor", &[("code", code)]).await.says("Confirmed"));
    }
    let new = recovery_codes(&browser.post("/account/factor", &[("code", last)]).await);
    let (last, others) = new.split_last().unwrap();
    for code in others {
        assert!(browser.post("/account/factor", &[("code", code)]).await.says("Confirmed"));
    }
    stage.clock.advance(Duration::from_secs(5 * 60));
    let mut browser = account(&stage, &desktop).await;
    recovery_codes(&confirm(&mut browser, PASSWORD, last).await);
    assert!(browser.get("/account").await.says("10 of your recovery codes"));

    // whoever did not ask for them is told each time
    let mails = stage.mailbox().wait(&ada, 5).await;
    let renewed = mails.iter().filter(|mail| mail.contains("Subject: Your Sendoff account has new recovery codes"));
    assert_eq!(renewed.count(), 3, "{mails:?}");
});

/// A sign-in of somebody who has the password, and guesses fifty codes.
async fn guessed(stage: &Stage, browser: &mut Browser, email: &str) -> String {
    let begun = Device::new("Eve's").begin(stage, browser).await;
    browser.sign_in(&begun.flow, email, PASSWORD).await;
    for _ in 0..50 {
        assert!(factor(browser, &begun.flow, "000000").await.says("is incorrect"));
    }
    begun.flow
}

both!(codes_that_somebody_guesses_at_count_no_more, |store| {
    let stage = Stage::new(store).await;
    let ada = address("ada");
    let Some(laptop) = stage.register(&ada, PASSWORD).await else { return };
    let (totp, codes) = turned_on(&stage, &mut account(&stage, &laptop).await).await;
    let mut browser = stage.browser();
    let flow = guessed(&stage, &mut browser, &ada).await;
    stage.clock.advance(STEP);
    let page = factor(&mut browser, &flow, &shown(&stage, &totp)).await;
    assert!(page.status == 200 && page.says("Recovery code"), "{page:?}");
    let mails = stage.mailbox().wait(&ada, 3).await;
    assert!(mails.iter().any(|mail| mail.contains("Subject: Someone is trying to guess")), "{mails:?}");
    // a recovery code lets in, and the authenticator counts again
    assert_eq!(factor(&mut browser, &flow, &codes[0]).await.status, 303);
    let begun = Device::new("Desktop").begin(&stage, &mut browser).await;
    browser.sign_in(&begun.flow, &ada, PASSWORD).await;
    assert_eq!(factor(&mut browser, &begun.flow, &shown(&stage, &totp)).await.status, 303);

    // and so it does after a new password, which nobody who guessed knows
    guessed(&stage, &mut browser, &ada).await;
    let begun = Device::new("Desktop").begin(&stage, &mut browser).await;
    let challenge = browser.reset(&begun.flow, &ada).await.field("challenge");
    stage.mailbox().wait(&ada, 5).await;
    let mailed = stage.mailbox().code(&ada).await;
    let page = browser.reset_code(&begun.flow, &challenge, &mailed, "a wholly different sentence").await;
    assert!(page.says("authenticator app"), "{page:?}");
});

both!(what_matters_most_asks_for_it_anew, |store| {
    let stage = Stage::new(store).await;
    let email = address("ada");
    let Some(mut laptop) = stage.register(&email, PASSWORD).await else { return };
    found(&stage, &laptop).await;
    let minutes = |minutes: u64| stage.clock.advance(Duration::from_secs(60 * minutes));
    let exports = async |who: &Desktop| {
        let path = format!("/v1/orgs/{ORG}/audit?export=true");
        let (status, answer) = stage.call(Method::GET, &path, Some(&who.access), None).await;
        assert!(status == 200 || answer["code"] == "factor_needed", "{answer}");
        status
    };
    minutes(5);
    assert_eq!(exports(&laptop).await, 200, "nobody is asked for what they do not have");
    let mut browser = account(&stage, &laptop).await;
    let (totp, codes) = turned_on(&stage, &mut browser).await;
    minutes(5);
    assert_eq!(exports(&laptop).await, 403);
    for role in ["owner", "administrator"] {
        assert_eq!(invite(&stage, &laptop, &address("ben"), role).await.1["code"], "factor_needed", "{role}");
    }
    assert_eq!(invite(&stage, &laptop, &address("ben"), "creator").await.0, 200);
    let body = json!({ "current_password": PASSWORD, "new_password": "a wholly different sentence" });
    let (_, refused) = stage.call(Method::POST, "/v1/me/password", Some(&laptop.access), Some(body)).await;
    assert_eq!(refused["code"], "factor_needed");

    let mut browser = led(&stage, &laptop, "/v1/me/factor-page").await;
    assert!(browser.get("/account/factor").await.says("needs your second factor"));
    assert!(browser.post("/account/factor", &[("code", "000000")]).await.says("is incorrect"));
    assert_eq!(exports(&laptop).await, 403);
    assert!(browser.post("/account/factor", &[("code", &shown(&stage, &totp))]).await.says("Confirmed"));
    assert_eq!(exports(&laptop).await, 200);
    assert_eq!(invite(&stage, &laptop, &address("cleo"), "owner").await.0, 200);

    // it counts for that program alone; a sign-in proves it too
    let device = Device::new("Desktop");
    let begun = device.begin(&stage, &mut browser).await;
    browser.sign_in(&begun.flow, &email, PASSWORD).await;
    let back = browser.post("/authorize/factor", &[("flow", &begun.flow), ("code", &codes[0])]).await;
    let desktop = device.redeem(&stage, &begun, &back.code()).await.unwrap();
    assert_eq!(exports(&desktop).await, 200);
    minutes(4);
    assert_eq!(laptop.renew(&stage).await, 200);
    let mut browser = led(&stage, &laptop, "/v1/me/factor-page").await;
    assert!(browser.post("/account/factor", &[("code", &codes[1])]).await.says("Confirmed"));
    minutes(1);
    assert_eq!((exports(&laptop).await, exports(&desktop).await), (200, 403));

    // whoever reads on, page by page, has a copy in the end
    let path = format!("/v1/orgs/{ORG}/audit?before=2");
    assert_eq!(stage.call(Method::GET, &path, Some(&laptop.access), None).await.0, 200);
    minutes(60);
    assert_eq!(laptop.renew(&stage).await, 200);
    let (_, refused) = stage.call(Method::GET, &path, Some(&laptop.access), None).await;
    assert_eq!(refused["code"], "factor_needed");
});

both!(who_copied_a_sign_in_makes_nobody_an_owner, |store| {
    let stage = Stage::new(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    let ben_mail = address("ben");
    let ben = stage.register(&ben_mail, PASSWORD).await.unwrap();
    found(&stage, &ada).await;
    assert_eq!(invite(&stage, &ada, &ben_mail, "creator").await.0, 200);
    assert_eq!(accept(&stage, &ben, &code(&stage, &ben_mail).await).await.0, 200);
    let person = domain::id::PersonId::new(ben.person.parse().unwrap());
    let made = async |n: u64, role: Role| {
        let (status, reply) = push(&stage, &ada, 1, n, &[Mutation::ChangeRole { person, role }]).await;
        assert_eq!(status, 200, "{reply}");
        reply["results"][0]["code"].as_str().unwrap_or("applied").to_owned()
    };
    assert_eq!(made(1, Role::Administrator).await, "applied", "nobody is asked for what they do not have");
    assert_eq!(made(2, Role::Creator).await, "applied");
    let (totp, _) = turned_on(&stage, &mut account(&stage, &ada).await).await;
    stage.clock.advance(Duration::from_secs(5 * 60));
    for (n, role) in [(3, Role::Owner), (4, Role::Administrator)] {
        assert_eq!(made(n, role).await, "factor_needed", "{role:?}");
    }
    assert_eq!(made(5, Role::Viewer).await, "applied");
    // nor do they get round a chain
    let chain = ChainId::new(id(50));
    let text = ChainText { name: "Ben agrees".into(), steps: vec![crate::guests::step(person)], ..Default::default() };
    let deletes = Mutation::DeleteChain { chain, read: 1 };
    let (_, reply) = push(&stage, &ada, 1, 6, &[Mutation::AddChain { chain, text }, deletes.clone()]).await;
    assert_eq!([&reply["results"][0]["s"], &reply["results"][1]["code"]], ["applied", "factor_needed"]);
    // the same number is answered alike; after a proof the person does it once more
    let mut browser = led(&stage, &ada, "/v1/me/factor-page").await;
    assert!(browser.post("/account/factor", &[("code", &shown(&stage, &totp))]).await.says("Confirmed"));
    assert_eq!(made(3, Role::Owner).await, "factor_needed");
    assert_eq!(made(8, Role::Owner).await, "applied");
    assert_eq!(push(&stage, &ada, 1, 9, &[deletes]).await.1["results"][0]["s"], "applied");
});

both!(the_page_of_an_account_ends_with_the_session_that_led_there, |store| {
    let stage = Stage::new(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    let mut browser = account(&stage, &ada).await;
    assert_eq!(browser.get("/account").await.status, 200);
    assert_eq!(stage.browser().get("/account").await.status, 404);
    stage.call(Method::POST, "/v1/sign-out", Some(&ada.access), None).await;
    assert_eq!(browser.get("/account").await.status, 404);
    assert_eq!(confirm(&mut browser, PASSWORD, "").await.status, 404);
});

both!(the_organisation_learns_of_wrong_tries_and_is_not_flooded_by_them, |store| {
    let stage = Stage::new(store).await;
    let email = address("ada");
    let Some(ada) = stage.register(&email, PASSWORD).await else { return };
    found(&stage, &ada).await;
    let (_, codes) = turned_on(&stage, &mut account(&stage, &ada).await).await;
    let stands = async |what| until(what, async || (logged(&stage, &ada, what).await > 0).then_some(())).await;
    let mut browser = stage.browser();
    let flow = Device::new("Desktop").begin(&stage, &mut browser).await.flow;
    for _ in 0..2 {
        assert!(browser.sign_in(&flow, &email, "a guess at her password").await.says("is incorrect"));
        stands("password_refused").await;
    }
    browser.sign_in(&flow, &email, PASSWORD).await;
    for code in ["000000", "000001", &codes[0]] {
        factor(&mut browser, &flow, code).await;
    }
    stands("recovery_code_used").await;
    for what in ["password_refused", "factor_refused"] {
        assert_eq!(logged(&stage, &ada, what).await, 1, "{what}");
    }
});
