//! The networks' own fields through a service, checked by Buffer's client and Postiz's specification.

use domain::network::Network::{self, Facebook, Instagram, LinkedIn, X, YouTube};
use domain::publishing_service::Service;
use serde_json::{Value, json};

use super::Fixture;
use crate::ada;
use crate::platforms::{VIDEO, add_video};

/// Publishes a post, and returns what the request that created it has at `pointer`.
fn sent(f: &Fixture, network: Network, files: &[Value], options: &Value, pointer: &str) -> Value {
    f.server.state().channels = vec![network];
    let mut content = ada::content(&["Fresh rye"]);
    (content["parts"][0]["images"], content["options"]) = (json!(files), json!({ network.wire(): options }));
    f.ends(&f.send(&f.connect(network), &content), "published");
    let state = f.server.state();
    let body = state
        .requests
        .iter()
        .map(testkit::scripted::Request::json)
        .rfind(|body| body.to_string().contains("Fresh rye"));
    body.unwrap().pointer(pointer).unwrap().clone()
}

#[test]
#[ignore = "full suite"]
fn buffer_carries_tags_places_frames_stories_and_labels() {
    let f = Fixture::new(Service::Buffer);
    f.ask("save_bucket", f.server.bucket());
    let (image, video) = ([f.image()], [add_video(&f.app, &VIDEO)]);
    let input = |network, files: &[Value], options: Value| sent(&f, network, files, &options, "/variables/input");
    assert_eq!(input(X, &[], json!({ "ai": "yes" }))["metadata"], json!({ "twitter": { "isAiGenerated": true } }));
    assert_eq!(input(Facebook, &image, json!({ "story": "yes" }))["metadata"]["facebook"]["type"], "story");
    let post = input(Instagram, &image, json!({ "user_tags": ["@ben"], "location": "213131048", "ai": "yes" }));
    assert_eq!(post["assets"][0]["image"]["metadata"]["userTags"], json!([{ "handle": "ben", "x": 0.5, "y": 0.5 }]));
    assert_eq!(post["metadata"]["instagram"]["geolocation"]["id"], "213131048");
    assert_eq!(post["metadata"]["instagram"]["isAiGenerated"], true);
    let reel = input(Instagram, &video, json!({ "cover_ms": 1_500 }));
    assert_eq!(reel["assets"][0]["video"]["metadata"]["thumbnailOffset"], 1_500);
    assert_eq!(f.server.objections().unwrap_or_default(), [""; 0]);
}

#[test]
fn postiz_carries_collaborators_thumbnails_documents_stories_and_labels() {
    let f = Fixture::new(Service::Postiz);
    let (images, video) = ([f.image(), f.image()], [add_video(&f.app, &VIDEO)]);
    let settings = |network, files: &[Value], options: Value| sent(&f, network, files, &options, "/posts/0/settings");
    let x = settings(X, &[], json!({ "ai": "yes", "paid_partnership": "yes" }));
    assert_eq!([&x["made_with_ai"], &x["paid_partnership"]], [true, true]);
    assert_eq!(settings(Facebook, &images[..1], json!({ "story": "yes" }))["post_type"], "story");
    let instagram = settings(Instagram, &images[..1], json!({ "collaborators": ["@mill"] }));
    assert_eq!(instagram["collaborators"], json!([{ "label": "mill" }]));
    let linkedin = settings(LinkedIn, &images, json!({ "document_from_images": "yes", "document_title": "Menu" }));
    assert!(linkedin["post_as_images_carousel"] == true && linkedin["carousel_name"] == "Menu");
    let youtube = settings(YouTube, &video, json!({ "made_for_kids": "no", "cover": images[0]["media"] }));
    let files = f.server.posts().pop().unwrap().files;
    assert!(files.len() == 1 && youtube["thumbnail"]["path"].as_str().unwrap() != files[0]);
    // Prism takes long to start
    if suite::is_full() {
        assert_eq!(f.server.objections().unwrap_or_default(), [""; 0]);
    }
}
