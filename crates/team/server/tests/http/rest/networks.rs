//! Videos and the networks' own options.

use serde_json::{Value, json};

use super::{Client, bakery, tomorrow};
use crate::stage::{Stage, Store};

const BREAD: &[u8] = include_bytes!("../../../../../../tests/support/testkit/films/bread.mp4");

async fn upload(who: &Client, bytes: &[u8]) -> Value {
    let request = who.http.post(format!("{}/media", who.origin)).bearer_auth(&who.token);
    request.header("Idempotency-Key", bytes.len()).body(bytes.to_vec()).send().await.unwrap().json().await.unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_video_is_stored_without_its_location() {
    let stage = Stage::new(Store::Sqlite).await;
    let Some((ada, _)) = bakery(&stage).await else { return };
    // padded beyond what is held in memory
    let padding = u32::try_from(imaging::FILE_MAX).unwrap();
    let large = [BREAD, &(padding + 8).to_be_bytes(), b"free", &vec![7; imaging::FILE_MAX]].concat();
    let has_location = |bytes: &[u8]| bytes[..BREAD.len()].windows(4).any(|word| word == b"Oslo");
    for video in [BREAD, &large] {
        let media = upload(&ada, video).await;
        let facts = json!([media["content_type"], media["width"], media["duration_ms"], media["size"]]);
        assert_eq!(facts, json!(["video/mp4", 320, 2_000, video.len()]), "{media}");
        let file = ada.http.get(format!("{}/media/{}/file", ada.origin, media["id"].as_str().unwrap()));
        let stored = file.bearer_auth(&ada.token).send().await.unwrap().bytes().await.unwrap();
        assert!(has_location(video) && !has_location(&stored));
        assert_eq!(json!(domain::id::MediaId::of(&stored)), media["id"]);
    }
    let damaged = upload(&ada, &BREAD[..BREAD.len() / 2]).await;
    assert_eq!(json!([damaged["status"], damaged["field"]]), json!([422, "body"]));

    let stage = stage.restart(|config| config.media.file_max = 1_000).await;
    assert_eq!(upload(&ada.at(&stage), &BREAD[..2_000]).await["status"], 413);
}

#[tokio::test]
async fn options_change_one_by_one_and_variants_follow() {
    let stage = Stage::new(Store::Sqlite).await;
    let Some((ada, _)) = bakery(&stage).await else { return };
    assert!(ada.get("/platforms").await.is(200).to_string().contains("made_for_kids"));
    let reddit = ada.send("POST /platform-identities", json!({ "platform": "reddit", "handle": "ada" })).await.id();
    let post = json!({
        "text": "Rye", "platform_identity_ids": [reddit],
        "options": { "reddit": { "subreddit": "Bread", "flair": "Recipe" }, "youtube": { "made_for_kids": false, "privacy": "public" } },
        "variants": [{ "platform_identity_id": reddit, "options": { "reddit": { "subreddit": "Baking" } } }],
    });
    let put = format!("PUT /content/{}", ada.send("POST /content", post).await.id());
    let post = ada
        .send(&put, json!({ "text": "Spelt", "options": { "reddit": { "flair": null, "nsfw": true } } }))
        .await
        .is(200);
    assert_eq!(
        post["options"],
        json!({ "reddit": { "subreddit": "Bread", "nsfw": "yes" }, "youtube": { "made_for_kids": "no" } })
    );
    let variant = &post["variants"][0];
    assert_eq!(
        json!([variant["text"], variant["options"]["reddit"]]),
        json!(["Spelt", { "subreddit": "Baking", "nsfw": "yes" }])
    );

    ada.send(&put, json!({ "options": { "reddit": { "board": "Rye" } } })).await.blames(422, "options.reddit.board");
    let invalid = json!({ "options": { "reddit": { "nsfw": "maybe" } }, "scheduled_at": tomorrow() });
    ada.send(&put, invalid).await.blames(409, "options.reddit.nsfw");
}
