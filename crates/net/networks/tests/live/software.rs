//! Scripted servers that answer as the source code of Akkoma, GoToSocial and Bluesky's services says.

use domain::account::Limits;
use domain::job::{Claims, Lookup, Outcome, Remote, plus};
use domain::server::{PdsLimits, Software};
use networks::{Adapter, Bluesky, BlueskyConfig, CallError, PrepareError, PrepareInput, TakeDownError};
use serde_json::{Value, json};

use crate::fake::{Answer, Asked, Fake};
use crate::faults::{bluesky_credential, mastodon_credential};
use crate::people::{egress, film, mastodon, now, picture, post, server};

const KEY: &str = "3jzfcijpj2z2a";
const DID: &str = "did:plc:aaaaaaaaaaaaaaaaaaaaaaaa";

fn akkoma(asked: &Asked) -> Answer {
    match asked.target.as_str() {
        "/api/v1/accounts/verify_credentials" => Answer::json(200, &json!({ "id": "7", "username": "ada" })),
        "/api/v1/instance" => Answer::json(
            200,
            &json!({ "version": "2.7.2 (compatible; Akkoma 3.15.2)", "max_toot_chars": 5000,
                "upload_limit": 16_000_000, "description_limit": 5000 }),
        ),
        "/api/v2/media" => Answer::json(202, &json!({ "id": "9", "url": "https://media.example/9.png" })),
        "/api/v1/media/9" => Answer::json(403, &json!({ "error": "Insufficient permissions: read:media." })),
        _ => Answer::json(404, &json!({ "error": "Not implemented" })),
    }
}

#[tokio::test]
async fn akkoma_names_its_limits_at_the_top_level_and_takes_an_image() {
    let fake = Fake::start(akkoma);
    let (adapter, credential) = (mastodon(&fake.url), mastodon_credential(&fake.url));
    let Limits::Mastodon(told) = adapter.check(&credential, now()).await.unwrap().profile.limits else { panic!() };
    assert_eq!((told.software, told.max_characters, told.description_limit), (Software::Akkoma, 5000, 5000));
    assert_eq!((told.image_size_limit, told.video_size_limit), (16_000_000, 16_000_000));
    let images = [picture("Rye")];
    let request = adapter.prepare(&credential, PrepareInput { images: &images, ..post(KEY, "Rye") }).await.unwrap();
    let request: Value = serde_json::from_str(&request).unwrap();
    assert_eq!(request["media_ids"], json!(["9"]));
    assert_eq!(request.get("sensitive"), None, "the account's own default applies");
}

#[tokio::test]
async fn akkoma_says_with_403_that_a_token_was_revoked() {
    let fake = Fake::always(Answer::json(403, &json!({ "error": "Invalid credentials." })));
    let (adapter, credential) = (mastodon(&fake.url), mastodon_credential(&fake.url));
    assert_eq!(adapter.check(&credential, now()).await, Err(CallError::SignInRefused));
    assert_eq!(adapter.send(&credential, "{}", KEY, now()).await, Outcome::SignInRefused);
}

/// Looks for a public, sensitive "Rye" on a server that lists one status: the equal one, but for `differs`.
async fn look_for_rye(differs: Value, claims: &Claims) -> Lookup {
    let mut status = json!({ "id": "1", "created_at": now().to_string(), "content": "<p>Rye</p>",
        "visibility": "public", "sensitive": true, "spoiler_text": "Bread", "language": "en" });
    status.as_object_mut().unwrap().extend(differs.as_object().unwrap().clone());
    let fake = Fake::start(move |asked: &Asked| match asked.target.as_str() {
        path if path.contains("max_id") => Answer::json(200, &json!([])),
        path if path.contains("/accounts/") => Answer::json(200, &json!([status])),
        _ => Answer::json(404, &json!({ "error": "Not Found" })),
    });
    mastodon(&fake.url).look_up_among(&mastodon_credential(&fake.url), RYE, KEY, claims, now(), now()).await
}

const RYE: &str =
    r#"{"status":"Rye","visibility":"public","sensitive":true,"spoiler_text":"Bread","language":"en-GB"}"#;

#[tokio::test]
async fn a_status_is_ours_only_if_all_that_was_sent_is_equal_and_nobody_else_claims_it() {
    let none = Claims::default();
    assert!(matches!(look_for_rye(json!({}), &none).await, Lookup::Found { .. }));
    for other in [json!({ "visibility": "private" }), json!({ "poll": { "id": "3" } })] {
        assert_eq!(look_for_rye(other.clone(), &none).await, Lookup::Absent, "{other}");
    }
    for doubtful in [
        json!({ "visibility": "unlisted" }),
        json!({ "sensitive": false }),
        json!({ "language": "de" }),
        json!({ "spoiler_text": "" }),
        json!({ "created_at": plus(now(), -24).to_string() }),
    ] {
        assert!(matches!(look_for_rye(doubtful.clone(), &none).await, Lookup::Similar { .. }), "{doubtful}");
    }
    let taken = Claims { taken: ["1".to_owned()].into(), ..Claims::default() };
    assert_eq!(look_for_rye(json!({}), &taken).await, Lookup::Absent);
    let pending = Claims { pending: [RYE.to_owned()].into(), ..Claims::default() };
    assert!(matches!(look_for_rye(json!({}), &pending).await, Lookup::Unknown { .. }));
    let unrelated = Claims { pending: [RYE.replace("Rye", "Spelt")].into(), ..Claims::default() };
    assert!(matches!(look_for_rye(json!({}), &unrelated).await, Lookup::Found { .. }));
}

#[tokio::test]
async fn a_page_from_somebody_in_between_is_no_deletion() {
    for status in [200, 404] {
        let fake = Fake::always(Answer::text(status, "text/html", "<h1>Hotel Wi-Fi</h1>"));
        let remote = |id: String| Remote { id, url: String::new(), cid: String::new() };
        let status = remote("1".to_owned());
        assert!(mastodon(&fake.url).take_down(&mastodon_credential(&fake.url), &status, now()).await.is_err());
        let record = remote(format!("at://{DID}/app.bsky.feed.post/{KEY}"));
        assert!(hosted(&fake.url).take_down(&bluesky_credential(&fake.url), &record, now()).await.is_err());
    }
}

#[tokio::test]
async fn a_sign_in_from_before_deleting_was_asked_for_says_so() {
    let message = "Missing required scope \"repo:app.bsky.feed.post?action=delete\"";
    let fake = Fake::always(Answer::json(403, &json!({ "error": "ScopeMissingError", "message": message })));
    let record = Remote { id: format!("at://{DID}/app.bsky.feed.post/{KEY}"), url: String::new(), cid: String::new() };
    let refused = hosted(&fake.url).take_down(&bluesky_credential(&fake.url), &record, now()).await;
    assert_eq!(refused, Err(TakeDownError::NotPermitted));
}

/// An adapter for which the server at `url` is one of Bluesky's own, and the video service too.
fn hosted(url: &str) -> Bluesky {
    let (video, hosted_suffix) = (server(url), server(url).host().to_owned());
    Bluesky::new(egress(&[url]), BlueskyConfig { video, hosted_suffix, ..BlueskyConfig::default() })
}

#[tokio::test]
async fn bluesky_takes_a_video_within_the_servers_limit_and_the_accounts_quota() {
    for (quota, refusal) in [
        (json!({ "canUpload": true, "remainingDailyBytes": 10_000_000_000_u64 }), None),
        (json!({ "error": "InternalServerError" }), None),
        (json!({ "canUpload": true, "remainingDailyBytes": 1 }), Some("daily video quota")),
        (json!({ "canUpload": false, "message": "Verify your email first" }), Some("Verify your email first")),
    ] {
        let fake = Fake::start(move |asked: &Asked| {
            let body = match asked.target.split('?').next().unwrap().rsplit('.').next().unwrap() {
                "getSession" => json!({ "did": DID, "handle": "ada.example", "emailConfirmed": false }),
                "describeServer" => json!({ "blobUploadLimit": 52_428_800 }),
                "getServiceAuth" => json!({ "token": "for-the-video-service" }),
                "getUploadLimits" if asked.header("authorization") == "Bearer for-the-video-service" => quota.clone(),
                _ => json!({ "blob": {} }),
            };
            Answer::json(200, &body)
        });
        let (adapter, credential) = (hosted(&fake.url), bluesky_credential(&fake.url));
        let told = PdsLimits { upload_limit: Some(52_428_800), email_unverified: true, post_scopes: false };
        assert_eq!(adapter.check(&credential, now()).await.unwrap().profile.limits, Limits::Pds(told));
        let films = [film("Loaves rise")];
        match (adapter.prepare(&credential, PrepareInput { images: &films, ..post(KEY, "Rye") }).await, refusal) {
            (Ok(_), None) => {}
            (Err(PrepareError::BreaksRules { sentence }), Some(words)) => {
                assert!(sentence.contains(words), "{sentence}")
            }
            other => panic!("{other:?}"),
        }
    }
}
