//! `sendoff verify`, with real processes.

use std::process::{Command, Output};

use domain::network::Network;
use domain::publishing_service::Service;
use serde_json::{Value, json};
use testkit::platforms::{CLIENT_SECRET, NETWORKS, Platform, TOKEN, UPLOAD_SECRET};
use testkit::process::Process;
use testkit::scripted::Response;
use testkit::services::ServiceServer;
use testkit::{BlueskyPerson, Device, Fault, TeamServer, until};

use crate::command_line::json_of;
use crate::platforms::{VIDEO, set_up};
use crate::teams::approvals;
use crate::teams::{bakery, connects};
use crate::{ada, conformance, servers_or_skip};

fn command(device: &Device, arguments: &str) -> Command {
    let _ = std::fs::remove_file(device.folder().join("report.json"));
    let mut command = device.command(&["verify", "--report", "report.json"]);
    command.args(arguments.split(' ')).current_dir(device.folder());
    command
}

fn verify(device: &Device, arguments: &str) -> Output {
    command(device, arguments).output().unwrap()
}

fn saved(device: &Device) -> Value {
    let text = std::fs::read_to_string(device.folder().join("report.json")).unwrap();
    assert!([TOKEN, CLIENT_SECRET, UPLOAD_SECRET].iter().all(|secret| !text.contains(secret)), "{text}");
    serde_json::from_str(&text).unwrap()
}

fn with_vault() -> Device {
    let mut device = Device::new();
    device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
    device.set("SENDOFF_BROWSER", "true");
    ada::make_vault(&device);
    device
}

fn scripted(network: Network) -> (Device, Platform) {
    let (device, platform) = (with_vault(), Platform::start(network));
    set_up(&device, &platform);
    match platform.token() {
        Some(request) => device.call("connect_with_password", request).unwrap(),
        None => conformance::platforms::sign_in(&device, network),
    };
    (device, platform)
}

#[test]
#[ignore = "full suite"]
fn it_passes_on_bluesky_and_mastodon_and_leaves_nothing() {
    let (pds, mastodon) = servers_or_skip!();
    let (proxy, person) = (mastodon.behind_a_proxy(), BlueskyPerson::new(pds, "ada"));
    let mut device = ada::laptop(Device::new(), &proxy.url());
    ada::connect_bluesky(&device, &person);
    pds.app_view.indexes(&[&person]);
    ada::browser(&mut device, "ada", "");
    ada::connect_from_the_command_line(&device, &ada::mastodon_request(&proxy.url(), None));
    let sent = || proxy.asked(|asked| asked.line.starts_with("POST /api/v1/statuses")).len();

    assert_eq!((verify(&device, "mastodon").status.code(), sent()), (Some(2), 0), "it asks first");
    for network in ["bluesky", "mastodon"] {
        json_of(&verify(&device, &format!("{network} --yes")), 0);
        let report = saved(&device);
        let posts = report["posts"].as_array().unwrap();
        let mut kinds = vec!["text", "image", "carousel", "poll", "thread"];
        kinds.retain(|kind| *kind != "poll" || network == "mastodon");
        assert_eq!(posts.iter().map(|post| &post["kind"]).collect::<Vec<_>>(), kinds);
        for step in ["publish", "look_up", "measure", "delete"] {
            assert!(posts.iter().all(|post| post[step]["result"] == "passed"), "{report:#}");
        }
    }
    assert_eq!((sent(), mastodon.statuses_with("Sendoff test").len(), person.posts().len()), (6, 0, 0));
    assert_eq!(device.call("list_trash", json!({})).unwrap()["total"], 9);
}

#[test]
fn a_missing_permission_a_refusal_and_a_post_left_behind_are_reported() {
    let (device, facebook) = scripted(Network::Facebook);
    facebook.state().granted = Some("pages_show_list pages_read_engagement".to_owned());
    let report = json_of(&verify(&device, "facebook --yes"), 5);
    assert!(saved(&device)["connection"].to_string().contains("pages_manage_posts"), "{report:#}");
    assert!(report["passed"] == false && facebook.state().posts.is_empty());

    facebook.state().granted = None;
    let refusal = facebook.error(&format!("Not with {TOKEN}"));
    facebook.state().refusals.push(("/feed", Response::new(400, refusal.clone())));
    let instead = Fault::Instead { status: 400, kind: "application/json", body: refusal.to_string() };
    facebook.proxy.fault(instead, 1, |asked| asked.line.starts_with("DELETE"));
    let output = verify(&device, "facebook --yes");
    json_of(&output, 5);
    let report = saved(&device);
    assert!(report["posts"][0]["publish"].to_string().contains("Not with [removed]"), "{report:#}");
    assert_eq!((&report["posts"][1]["delete"]["result"], &report["posts"][2]), (&json!("failed"), &Value::Null));
    let [live] = facebook.posts_with("Sendoff test").try_into().unwrap();
    let link = report["left_behind"][0]["urls"][0].as_str().unwrap();
    assert!(link.ends_with(&live.id) && String::from_utf8_lossy(&output.stderr).contains(link));
}

#[test]
fn an_interrupted_run_deletes_its_post() {
    let (device, facebook) = scripted(Network::Facebook);
    let empty = Fault::Instead { status: 200, kind: "application/json", body: r#"{"data":[]}"#.to_owned() };
    let looked = facebook.proxy.fault(empty, u32::MAX, |asked| asked.line.contains("published_posts"));
    let running = Process::start(command(&device, "facebook --yes"));
    until("it waits for the post to appear", ada::LONG, || (looked.count() > 0).then_some(()));
    assert_eq!(saved(&device)["left_behind"][0]["text"], facebook.posts_with("Sendoff test")[0].text);
    assert_eq!(running.end().code(), Some(5));
    assert!(facebook.state().posts.is_empty());
    assert_eq!(saved(&device)["left_behind"], json!([]));
}

#[test]
#[ignore = "full suite"]
fn not_even_an_owner_gets_around_an_approval_chain() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(server) = TeamServer::start() else { return };
    let (mut owner, ben) = bakery(&server);
    let (person, account) = connects(&owner, &server, pds, &mastodon.url);
    pds.app_view.indexes(&[&person]);
    let (profile, folder) = (owner.profile(), tempfile::tempdir().unwrap());
    let run = |report: &str| {
        let mut command = Command::new(testkit::programs::sendoff());
        command
            .arg("--profile")
            .arg(&profile)
            .args(["verify", &account, "--yes", "--only", "text", "--report", report]);
        command.env("SENDOFF_PASSPHRASE", ada::PASSPHRASE).current_dir(&folder).output().unwrap()
    };
    json_of(&run("before.json"), 0);

    approvals::covers_everything(&owner, &[&ben], &json!("any"));
    owner.closes();
    let report = json_of(&run("after.json"), 5);
    assert!(report["stopped"].as_str().unwrap().contains("need approval"), "{report:#}");
    assert_eq!((&report["posts"], person.posts().len()), (&json!([]), 0));
    ben.ask("sync_now", json!({}));
    assert_eq!(ben.ask("get_to_approve", json!({}))["count"], 0);
    assert_eq!(ben.ask("check_connection", json!({ "account": account }))["status"], "unknown");
}

#[test]
#[ignore = "full suite"]
fn it_passes_on_the_scripted_networks_and_lists_what_cannot_be_deleted() {
    passes_on([Network::Instagram]);
}

#[test]
#[ignore = "full suite"]
fn it_passes_on_the_other_scripted_networks() {
    passes_on(NETWORKS.into_iter().filter(|network| *network != Network::Instagram));
}

fn passes_on(networks: impl IntoIterator<Item = Network>) {
    for network in networks {
        let (device, platform) = scripted(network);
        json_of(&device.run(&["call", "save_bucket", &platform.bucket().to_string()]), 0);
        std::fs::write(device.folder().join("clip.mp4"), &*VIDEO).unwrap();
        let mut arguments = format!("{} --yes --video clip.mp4", network.wire());
        for (key, value) in platform.options()[network.wire()].as_object().into_iter().flatten() {
            arguments += &format!(" --option {key}={}", value.as_str().unwrap());
        }
        let stays = matches!(network, Network::Instagram | Network::TikTok);
        json_of(&verify(&device, &arguments), if stays { 5 } else { 0 });
        let report = saved(&device);
        assert_eq!(report["passed"], true, "{report:#}");
        assert_eq!(report["left_behind"].as_array().unwrap().len(), platform.posts_with("please ignore").len());
    }
}

#[test]
#[ignore = "full suite"]
fn it_follows_a_post_through_a_service() {
    for service in Service::ALL {
        let (device, server) = (with_vault(), ServiceServer::start(service));
        crate::services::allow(&device, &server);
        json_of(&device.run(&["call", "connect_service", &server.connection(&[Network::X]).to_string()]), 0);
        let report = json_of(&verify(&device, "x --yes --only text,thread"), 5);
        assert!(report["passed"] == true && report["posts"][1]["kind"] == "thread", "{report:#}");
        assert_eq!((report["left_behind"].as_array().unwrap().len(), server.posts().len()), (2, 2));
    }
}

#[test]
#[ignore = "full suite"]
fn it_sends_an_image_to_instagram_through_zernio_without_a_bucket() {
    let device = with_vault();
    let server = ServiceServer::start(Service::Zernio);
    crate::services::allow(&device, &server);
    json_of(&device.run(&["call", "connect_service", &server.connection(&[Network::Instagram]).to_string()]), 0);
    let report = json_of(&verify(&device, "instagram --yes"), 5);
    assert_eq!(report["passed"], true, "{report:#}");
    let posts = server.posts();
    assert!(!posts.is_empty() && posts.iter().all(|post| !post.files.is_empty()), "{posts:?}");
}

#[test]
#[ignore = "full suite"]
fn it_tries_a_button_on_google_and_skips_what_google_lacks() {
    let device = with_vault();
    let server = ServiceServer::start(Service::Zernio);
    server.state().channels = vec![Network::GoogleBusiness];
    server.state().zernio.performance.count(3..=9, [2, 5, 7, 0]);
    crate::services::allow(&device, &server);
    let connection = server.connection(&[Network::GoogleBusiness]).to_string();
    json_of(&device.run(&["call", "connect_service", &connection]), 0);
    let arguments = "google_business --yes --option button=book --option link=https://bakery.example/book";
    let report = json_of(&verify(&device, arguments), 5);
    assert_eq!(report["passed"], true, "{report:#}");
    assert!(report["posts"][0]["measure"].to_string().contains("direction_requests"), "{report:#}");
    let sent = |post: &testkit::services::ServicePost| json!([post.files.len(), post.settings["callToAction"]["type"]]);
    assert_eq!(json!(server.posts().iter().map(sent).collect::<Vec<_>>()), json!([[0, "BOOK"], [1, "BOOK"]]));
}

#[test]
#[ignore = "full suite"]
fn it_passes_on_x_with_a_poll_and_mentions_the_cost() {
    let (mut device, x) = (with_vault(), testkit::x::X::start());
    crate::x::set_up(&device, &x);
    ada::browser(&mut device, "ada", "");
    ada::connect_from_the_command_line(&device, &json!({ "network": "x" }));
    assert!(String::from_utf8_lossy(&verify(&device, "x").stderr).contains("X charges your app"));
    let report = json_of(&verify(&device, "x --yes --only poll"), 0);
    assert_eq!((&report["posts"][0]["kind"], x.posts_with("Sendoff test").len()), (&json!("poll"), 0));
}
