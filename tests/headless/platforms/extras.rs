//! A cover, captions or tags that fail don't fail or repeat the post, and the user is told.

use std::sync::Arc;
use std::time::Duration;

use domain::network::Network;
use serde_json::{Value, json};
use testkit::inside::{Ground, Inside};
use testkit::scripted::Response;
use testkit::{Fault, HandClock, until};

use super::Studio;
use super::field_requests::Scene;
use crate::ada::LONG;

/// Its vault opens by itself after a restart.
fn scene(network: Network, ground: &Ground, folder: tempfile::TempDir) -> Scene {
    let clock = Arc::new(HandClock::real());
    let studio = Studio { app: Inside::start(folder.path(), ground, &clock).unwrap(), clock, _folder: folder };
    let made = studio.ask("create_vault", json!({ "protection": { "protection": "keyring" } }));
    studio.ask("confirm_recovery_key", json!({ "key": made["key"] }));
    Scene::in_studio(studio, network)
}

/// The entry of the delivery's log that says what is missing.
fn incomplete(s: &Scene, job: &Value) -> String {
    until("the log has it", LONG, || {
        let log = s.studio.ask("get_job_log", json!({ "job": job["id"] }));
        assert_eq!(log["job"]["state"], "published");
        log["entries"].as_array().unwrap().iter().find(|entry| entry["step"] == "incomplete").map(Value::to_string)
    })
}

#[test]
fn a_refused_thumbnail_is_reported_and_the_video_goes_out_once() {
    let ground = Ground::default();
    let s = scene(Network::YouTube, &ground, tempfile::tempdir().unwrap());
    let error =
        s.server.error("The authenticated user doesn't have permissions to upload and set custom video thumbnails.");
    s.server.state().refusals = vec![("/thumbnails/set", Response::new(403, error)); 2];
    s.server.proxy.fault(Fault::NeverArrives, 1, |asked| asked.line.contains("/captions"));
    let job =
        s.send("Rye", &s.studio.landscape(), &json!({ "cover": s.studio.cover(), "captions": s.studio.captions() }));
    assert!(incomplete(&s, &job).contains("youtube.com/verify"));
    until("the notification", LONG, || ground.desktop.bodies().into_iter().find(|body| body.contains("its cover")));
    s.attachment("captions");
    assert_eq!(s.server.state().posts.len(), 1);
}

#[test]
fn dropped_tags_are_reported() {
    let s = Scene::new(Network::Instagram);
    s.server.state().drops_tags = true;
    let job = s.send("Rye", &[s.studio.image(1)], &json!({ "user_tags": ["ben"] }));
    assert!(incomplete(&s, &job).contains("Tag them on Instagram"));
}

#[test]
fn a_cover_that_did_not_arrive_is_added_after_a_restart() {
    let (ground, folder) = (Ground::default(), tempfile::tempdir().unwrap());
    let path = folder.path().to_owned();
    let mut s = scene(Network::Facebook, &ground, folder);
    let lost = s.server.proxy.fault(Fault::NeverArrives, u32::MAX, |asked| asked.line.contains("/thumbnails"));
    s.publish("Rye", &s.studio.landscape(), &json!({ "cover": s.studio.cover() }));
    until("the first attempt", LONG, || (lost.count() > 0).then_some(()));
    s.studio.app.end();
    s.server.proxy.heal();
    s.studio.app = Inside::start(&path, &ground, &s.studio.clock).unwrap();
    until("the cover arrives", LONG, || {
        s.studio.clock.sleep_through(Duration::from_secs(600));
        s.server.state().attachments.pop()
    });
    assert_eq!(s.server.state().posts.len(), 1);
}
