//! An organisation's name, logo and colour in emails and on guest pages.

use std::time::Duration;

use base64::Engine as _;
use domain::Mutation;
use domain::document::Write;
use domain::document::brand::Brand;
use fakes::stripe::PLANS;
use serde_json::json;
use sha2::Digest as _;

use crate::both;
use crate::guests::{link, office, prove};
use crate::organisations::{ORG, invite};
use crate::plans::{define, operator, pushed};
use crate::stage::{Mailbox, Stage, address};

both!(the_brand_is_on_guest_pages_and_emails_while_the_plan_includes_it, |store| {
    let stage = Stage::with(store, |config| config.ask_guests_every = Duration::from_millis(100)).await;
    let client = address("clara");
    let Some((ada, _)) = office(&stage, &address("ada"), &client).await else { return };
    let logo = crate::media::uploads(&stage, &ada).await;
    let logo_url = format!("{}/organizations/{ORG}/logo", stage.origin);
    assert_eq!(stage.http.get(&logo_url).send().await.unwrap().status(), 404);
    let media = json!({ "id": logo, "kind": domain::media::MediaType::Png, "width": 9, "height": 9, "bytes": 1_000,
        "name": "logo.png", "created_at": "2026-01-01T00:00:00Z" });
    let media = serde_json::from_value(media).unwrap();
    assert_eq!(pushed(&stage, &ada, 2, Mutation::AddMedia { media }).await["s"], "applied");
    let brand = Brand { name: "Rye <b> bakery.example".into(), colour: "#FFD400".into(), logo: logo.parse().ok() };
    let saved = pushed(&stage, &ada, 3, Mutation::WriteDocument(Write::edit(Brand::id(), &brand, None))).await;
    assert_eq!(saved["s"], "applied", "{saved}");

    let (mut browser, link) = (stage.browser(), link(&client, &[]).await);
    assert!(browser.get(&link).await.says("<bdi>Rye &lt;b&gt; bakery.example</bdi>"));
    prove(&mut browser, &link, &client).await;
    let page = browser.get(&link).await;
    assert!(page.says("Rye is back.") && page.says(&format!("/organizations/{ORG}/logo?v={logo}")));
    let css = page.body.split_once("<style>").unwrap().1.split_once("</style>").unwrap().0;
    assert!(css.contains("background: rgb(255 212 0); color: #000000;") && !page.says("Sendoff"));
    let hash = base64::engine::general_purpose::STANDARD.encode(sha2::Sha256::digest(css));
    assert!(page.headers["content-security-policy"].to_str().unwrap().contains(&hash));
    let served = stage.http.get(&logo_url).send().await.unwrap();
    assert_eq!(served.headers()["cross-origin-resource-policy"], "cross-origin");
    assert_eq!(served.bytes().await.unwrap().len(), 1_000);

    let ben = address("ben");
    assert_eq!(invite(&stage, &ada, &ben, "creator").await.0, 200);
    let mail = Mailbox::shared().unwrap().wait(&ben, 1).await.remove(0).replace("=\r\n", "").replace("=\n", "");
    assert!(
        mail.contains("Rye &lt;b&gt; bakery") && mail.contains("background:#ffd400") && mail.contains(&logo),
        "{mail}"
    );
    assert!(!mail.contains("bakery.example"), "a mail program would make it a link");

    define(&stage, PLANS).unwrap();
    operator(&stage, &["plan", "assign", ORG, "free"]).unwrap();
    let page = browser.get(&link).await;
    assert!(page.says("Rye is back.") && !page.says("<bdi>Rye &lt;"), "the chain still asks, without the brand");
    assert_eq!(stage.http.get(&logo_url).send().await.unwrap().status(), 404);
});
