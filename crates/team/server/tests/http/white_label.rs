//! A custom domain and an email sender.

use serde_json::{Value, json};

use crate::both;
use crate::rest::{Client, bakery, register, signed_in};
use crate::sso::scripted::Scripted;
use crate::stage::{Browser, PASSWORD, Page, Stage, Store, address};

const HOST: &str = "social.agency.localhost";

/// An organisation that has verified `agency.localhost` and uses [`HOST`].
struct Agency {
    stage: Stage,
    ada: Client,
    email: String,
    org: String,
    site: String,
    /// The path of the verified domain.
    verified: String,
}

impl Agency {
    async fn new(store: Store) -> Option<Self> {
        let dns = Scripted::start().await;
        let mut stage = Stage::with(store, |config| {
            config.ask_guests_every = std::time::Duration::from_millis(100);
            config.sso_allow = vec![dns.exception()];
            config.dns_resolver = format!("{}/dns", dns.origin).parse().ok();
        })
        .await;
        let http = reqwest::Client::builder().redirect(reqwest::redirect::Policy::none()).no_proxy();
        stage.http = http.resolve(HOST, stage.address).build().unwrap();
        let email = address("ada");
        let ada = signed_in(&stage, &register(&stage, &email).await?);
        let org = ada.send("POST /organizations", json!({ "name": "North <Star>" })).await.id();
        let added = ada
            .send(&format!("POST /organizations/{org}/domains"), json!({ "domain": "agency.localhost" }))
            .await
            .is(201);
        let verified = format!("/organizations/{org}/domains/{}", added["id"].as_str().unwrap());
        let agency = Self { site: format!("http://{HOST}:{}", stage.address.port()), stage, ada, email, org, verified };
        agency.save(json!({ "domain": HOST })).await.blames(422, "domain");
        agency.save(json!({ "sender_name": "Your bank" })).await.blames(422, "sender_name");
        dns.answers("/dns", json!({ "Answer": [{ "type": 16, "data": added["record_value"] }] }));
        agency.ada.send(&format!("POST {}/verify", agency.verified), json!({})).await.is(200);
        assert_eq!(
            agency.save(json!({ "domain": "https://Social.Agency.localhost/" })).await.is(200)["url"],
            agency.site
        );
        Some(agency)
    }

    async fn save(&self, change: Value) -> crate::rest::Reply {
        self.ada.send(&format!("PATCH /organizations/{}/white-label", self.org), change).await
    }

    /// With the cookies of the custom domain.
    fn browser(&self) -> Browser {
        let mut browser = self.stage.browser();
        browser.origin.clone_from(&self.site);
        browser
    }

    async fn invitation(&self) -> String {
        let to = address("ben");
        self.ada.send(&format!("POST /organizations/{}/members", self.org), json!({ "email": to })).await.is(201);
        self.stage.mailbox().wait(&to, 1).await.remove(0).replace("=\r\n", "")
    }
}

pub fn target(page: &Page) -> &str {
    assert_eq!(page.status, 303, "{page:?}");
    page.headers["location"].to_str().unwrap()
}

/// Follows redirects within one host.
pub async fn follow(browser: &mut Browser, url: &str) -> Page {
    let mut page = browser.get(url).await;
    while page.status == 303 && target(&page).starts_with('/') {
        page = browser.get(target(&page)).await;
    }
    page
}

#[track_caller]
fn assert_branded(page: &Page) {
    assert!(
        page.says("<bdi>North &lt;Star&gt;</bdi>") && page.says("href=\"/source\"") && !page.says("Sendoff"),
        "{page:?}"
    );
}

both!(a_custom_domain_serves_only_its_organisation_and_takes_no_password, |store| {
    let Some(agency) = Agency::new(store).await else { return };
    let Agency { stage, ada, org, site, .. } = &agency;
    let (mut custom, mut main) = (agency.browser(), stage.browser());
    ada.get(&format!("/v1/custom-domain?domain={HOST}")).await.is(200);
    ada.get("/v1/custom-domain?domain=other.agency.localhost").await.is(404);

    let away = follow(&mut custom, "/").await;
    assert!(target(&away).starts_with(&stage.origin));
    let form = follow(&mut main, target(&away)).await;
    assert_branded(&form);
    assert!(form.headers["content-security-policy"].to_str().unwrap().contains(site));
    assert_eq!(custom.sign_in(&form.field("flow"), &agency.email, PASSWORD).await.status, 404);
    let back = main.sign_in(&form.field("flow"), &agency.email, PASSWORD).await;
    let home = follow(&mut custom, target(&back)).await;
    assert_eq!(home.status, 200);
    assert_branded(&home);
    // the domain's code works once, and its cookie nowhere else
    assert_eq!(follow(&mut custom, target(&back)).await.status, 400);
    let mut elsewhere = stage.browser();
    elsewhere.cookies = custom.cookies.clone();
    assert_eq!(elsewhere.get(&format!("/phone/{org}")).await.status, 303);
    assert_eq!(custom.post_from("/phone/sign-out", &[], Some(&stage.origin)).await.status, 403);
    assert_eq!(main.post_from("/phone/sign-out", &[], Some(site)).await.status, 403);
    assert_branded(&custom.post("/phone/sign-out", &[]).await);

    let share = async |owner: &Client, org: &str| {
        owner.manual_identity("Our page").await;
        let link = owner.send(&format!("POST /organizations/{org}/client-links"), json!({ "name": "Café" })).await;
        link.is(201)["url"].as_str().unwrap().to_owned()
    };
    assert_branded(&custom.get(share(ada, org).await.strip_prefix(site.as_str()).unwrap()).await);
    let (other, other_org) = bakery(stage).await.unwrap();
    let foreign = share(&other, &other_org).await.replace(&stage.origin, "");
    assert_eq!((main.get(&foreign).await.status, custom.get(&foreign).await.status), (200, 404));
    assert_branded(&custom.get("/review/expired").await);
    assert_eq!(custom.get("/docs").await.status, 404);

    ada.send(&format!("DELETE {}", agency.verified), Value::Null).await.is(409);
    agency.save(json!({ "domain": "" })).await.is(200);
    ada.send(&format!("DELETE {}", agency.verified), Value::Null).await.is(204);
    assert_eq!(ada.get(&format!("/organizations/{org}/white-label")).await.is(200)["url"], stage.origin);
});

#[tokio::test]
async fn emails_use_the_organisations_sender_except_for_account_codes() {
    let Some(agency) = Agency::new(Store::Sqlite).await else { return };
    for (field, wrong) in [
        ("domain", "notagency.localhost"),
        ("domain", "a b.agency.localhost"),
        ("sender_address", "hello@notagency.localhost"),
        ("sender_address", "a\r\nBcc: b@agency.localhost"),
        ("sender_name", "North\r\nBcc: eve@example.com"),
    ] {
        agency.save(json!({ field: wrong })).await.blames(422, field);
    }
    agency.save(json!({ "sender_name": "North", "sender_address": "hello@agency.localhost" })).await.is(200);
    let email = agency.invitation().await;
    assert!(email.contains("From: North <hello@agency.localhost>") && !email.contains("Sendoff"), "{email}");

    let (mut browser, mailbox) = (agency.stage.browser(), agency.stage.mailbox());
    assert_branded(&browser.get(&format!("/join?brand={}", agency.org)).await);
    let form = follow(&mut browser, &format!("/phone/{}", agency.org)).await;
    assert_branded(&browser.reset(&form.field("flow"), &agency.email).await);
    let code = mailbox.wait(&agency.email, 2).await.remove(1).replace("=\r\n", "");
    assert!(code.contains("From: North <sendoff@example.com>") && !code.contains("Sendoff"), "{code}");

    mailbox.refuse("hello@agency.localhost", true);
    assert!(agency.invitation().await.contains("From: North <sendoff@example.com>"));
}

#[tokio::test]
async fn a_guest_approves_on_the_custom_domain() {
    let Some(agency) = Agency::new(Store::Sqlite).await else { return };
    let (Agency { stage, ada, org, site, .. }, email) = (&agency, address("clara"));
    let guest =
        ada.send(&format!("POST /v1/orgs/{org}/guests"), json!({ "name": "Clara", "email": email })).await.is(200);
    let chain = json!({ "name": "Client", "steps": [{ "approver_ids": [guest["person"]] }] });
    ada.send(&format!("POST /organizations/{org}/approval-chains"), chain).await.is(201);
    let (account, at) = (ada.manual_identity("Our page").await, crate::rest::tomorrow());
    let post = ada
        .send("POST /content", json!({ "text": "Rye", "platform_identity_ids": [account], "scheduled_at": at }))
        .await
        .id();

    let (mut browser, link) = (agency.browser(), crate::guests::link(&email, &[]).await);
    crate::guests::prove(&mut browser, &link, &email).await;
    assert_branded(&browser.get(&link).await);
    browser.post(&format!("{link}/decide"), &[("verdict", "approve"), ("note", "")]).await;
    assert_eq!(ada.get(&format!("/content/{post}")).await.is(200)["status"], "scheduled");
    let emails = stage.mailbox().all(&email).concat().replace("=\r\n", "");
    assert!(emails.contains(&format!("{site}/review/")) && !emails.contains("Sendoff"), "{emails}");
}
