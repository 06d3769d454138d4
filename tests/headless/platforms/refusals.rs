//! Refusals that pass, and those that Compose must foresee.

use std::time::{Duration, Instant};

use domain::text::NetworkRules;
use domain::text::film::VideoRoom;
use testkit::scripted::Response;

use super::*;

fn meta_error(code: i32, subcode: u32) -> Response {
    Response::new(
        400,
        json!({ "error": { "message": "No", "code": code, "error_subcode": subcode, "is_transient": false } }),
    )
}

fn linkedin_error(status: u16, message: &str) -> Response {
    Response::new(status, json!({ "status": status, "message": message }))
}

#[test]
#[ignore = "full suite"]
fn a_temporary_refusal_is_retried_and_the_post_goes_out_once() {
    let studio = Studio::new();
    // the last number counts posts, comments and unused containers
    let cases = [
        (Network::Threads, "_publish", meta_error(24, 4_279_009), 1, 2),
        (Network::Threads, "_publish", meta_error(24, 4_279_009), 4, 3),
        (Network::Threads, "/threads", meta_error(100, 4_279_004), 1, 2),
        (Network::Instagram, "/media", meta_error(9_004, 2_207_052), 1, 2),
        (Network::Instagram, "/media", meta_error(-1, 2_207_082), 1, 2),
        (Network::Instagram, "_publish", meta_error(9_007, 2_207_027), 1, 2),
        (Network::LinkedIn, "/comments", linkedin_error(404, "Not found"), 2, 2),
    ];
    let cases = cases.map(|(network, path, refusal, times, created)| {
        let platform = Platform::start(network);
        platform.state().refusals = vec![(path, refusal); times];
        let post = studio.write(&studio.connect(&platform), "Rye", &[studio.image(1)], json!({}), "Rye recipe");
        (platform, post, created)
    });
    studio.ask("save_bucket", cases[0].0.bucket());
    cases.iter().for_each(|(_, post, _)| studio.send(post));
    for (platform, post, created) in &cases {
        let job = studio.settled(post);
        assert_eq!((job["state"].as_str(), platform.posts_with("Rye").len()), (Some("published"), 2), "{job}");
        let state = platform.state();
        assert_eq!((state.posts.len(), state.refusals.len()), (*created, 0), "{job}");
    }
}

#[test]
fn a_temporary_refusal_that_lasts_fails_with_the_networks_reason() {
    let (studio, instagram) = (Studio::new(), Platform::start(Network::Instagram));
    let post = studio.write(&studio.connect(&instagram), "Rye", &[studio.image(1)], json!({}), "");
    studio.ask("save_bucket", instagram.bucket());
    instagram.state().refusals = vec![("/media", meta_error(9_004, 2_207_052)); 7];
    studio.send(&post);
    for failures in 1..=6 {
        until("it failed again", LONG, || {
            (ada::jobs(&studio.app, &post)[0]["failures"].as_u64() >= Some(failures)).then_some(())
        });
        studio.clock.sleep_through(Duration::from_secs(1 << failures));
    }
    assert!(studio.settled(&post)["reason"].to_string().contains("reachable from the internet"));
}

#[test]
#[ignore = "full suite"]
fn linkedins_daily_limit_lasts_until_midnight_and_a_profiles_image_gets_time() {
    let (studio, linkedin) = (Studio::new(), Platform::start(Network::LinkedIn));
    let profile = studio.sign_in(&linkedin, "member").1["account"].take();
    let limit = linkedin_error(429, "Resource level throttle limit for calls to this resource is reached.");
    linkedin.state().refusals = vec![("/posts", limit)];
    let post = studio.write(profile.as_str().unwrap(), "Rye", &[studio.image(1)], json!({}), "");
    let begun = Instant::now();
    studio.send(&post);
    let reset = until("it is limited", LONG, || ada::jobs(&studio.app, &post)[0]["reason"].get("until").cloned());
    assert!(reset.to_string().contains("T00:00:00"), "{reset}");
    assert!(begun.elapsed() >= Duration::from_secs(10));
}

#[test]
fn a_facebook_video_is_published_once_it_is_processed_and_has_its_posts_id() {
    let (studio, facebook) = (Studio::new(), Platform::start(Network::Facebook));
    let (account, video) = (studio.connect(&facebook), [add_video(&studio.app, &VIDEO)]);
    let processing = |text: &str| {
        facebook.state().video_status = Some(json!({ "video_status": "processing" }));
        let post = studio.write(&account, text, &video, json!({}), "");
        studio.send(&post);
        until("it is looked up", LONG, || {
            (ada::jobs(&studio.app, &post)[0]["lookups"].as_u64() > Some(0)).then_some(())
        });
        post
    };
    let post = processing("Rye");
    facebook.state().video_status = None;
    assert_eq!(studio.settled(&post)["parts"][0]["remote"]["id"], format!("5_7{}", facebook.posts_with("Rye")[0].id));
    studio.ask("collect_metrics", json!({}));
    assert_eq!(studio.ask("get_insights", json!({ "filter": {} }))["posts"][0]["post"], post);

    let post = processing("Spelt");
    let phase = json!({ "status": "error", "errors": [{ "message": "Resolution too low" }] });
    facebook.state().video_status = Some(json!({ "video_status": "error", "processing_phase": phase }));
    studio.clock.sleep_through(Duration::from_secs(130));
    let job = studio.settled(&post);
    assert!(job["cannot_confirm"].to_string().contains("Resolution too low"), "{job}");
}

#[test]
fn a_wide_video_is_converted_for_a_reel_and_one_that_fails_at_once_is_refused() {
    let (studio, facebook) = (Studio::new(), Platform::start(Network::Facebook));
    let (account, options) = (studio.connect(&facebook), json!({ "facebook": { "reel": "yes" } }));
    let rules = NetworkRules::Api { network: Network::Facebook, premium: false };
    let room = VideoRoom::of([rules.placed(&serde_json::from_value(options.clone()).unwrap())]);
    let convert = json!({ "media": add_video(&studio.app, &VIDEO)["media"], "room": room, "cut": false });
    let reel = [json!({ "media": studio.ask("encode_video", convert)["media"]["id"], "alt": "" })];
    let post = studio.publish(&account, "Rye", &reel, options.clone(), "");
    assert!(facebook.state().requests.iter().any(|request| request.path().ends_with("/video_reels")));
    studio.ask("take_down_post", json!({ "post": post }));
    assert!(facebook.posts_with("Rye").is_empty());

    facebook.state().video_status = Some(json!({ "video_status": "error" }));
    let post = studio.write(&account, "Spelt", &reel, options, "");
    studio.send(&post);
    assert_eq!(studio.settled(&post)["state"], "refused");
}

#[test]
fn what_a_network_would_refuse_cannot_be_scheduled() {
    let studio = Studio::new();
    let servers = [
        Network::LinkedIn,
        Network::Instagram,
        Network::Threads,
        Network::Pinterest,
        Network::Facebook,
        Network::YouTube,
    ]
    .map(Platform::start);
    let [page, instagram, threads, pinterest, facebook, youtube] = servers.each_ref().map(|one| studio.connect(one));
    let profile = studio.sign_in(&servers[0], "member").1["account"].as_str().unwrap().to_owned();
    let x_server = testkit::x::X::start();
    crate::x::set_up(&studio.app, &x_server);
    let x = ada::connect_in_browser(&studio.app, json!({ "network": "x" }), testkit::x::USERNAME, "").unwrap();

    let file = |name, bytes: &[u8]| json!({ "media": ada::import(&studio.app, name, bytes).unwrap()["id"], "alt": "" });
    let mut tall = std::io::Cursor::new(Vec::new());
    image::RgbImage::new(360, 640).write_to(&mut tall, image::ImageFormat::Jpeg).unwrap();
    let images = [file("tall.jpg", tall.get_ref()), studio.image(1), studio.image(2)];
    let (gif, video) = ([file("rise.gif", include_bytes!("../inputs/moving.gif"))], [add_video(&studio.app, &VIDEO)]);
    let links = |count| (0..count).map(|at| format!("https://example.com/{at} ")).collect::<String>();
    let (five, six) = (links(5).repeat(2), links(6));
    let usual = json!({ "pinterest": { "board": "Bread" }, "youtube": { "made_for_kids": "no" } });
    let placed = json!({ "instagram": { "placement": "story" }, "facebook": { "reel": "yes" } });
    let other = json!({ "instagram": { "placement": "reel_only" }, "youtube": { "made_for_kids": "yes" } });
    let none: &[Value] = &[];
    for (account, text, files, options, comment, refusal) in [
        (&page, "Rye", none, &usual, "Recipe", ""),
        (&profile, "Rye", none, &usual, "Recipe", "company pages"),
        (&instagram, "Rye", &images[..1], &usual, "", "too tall"),
        (&instagram, "#a #b #c #d #e #f", &images[..1], &placed, "", ""),
        (&instagram, "Rye", &images[..1], &placed, "Recipe", "story can't have comments"),
        (&instagram, "Rye", &images[1..], &placed, "", "over the 1 allowed"),
        (&instagram, "Rye", &images[2..], &other, "", "exactly one video"),
        (&facebook, "Rye", &video[..], &placed, "", "the limit is 9:16"),
        (&threads, five.as_str(), none, &usual, "", ""),
        (&threads, "Rye", none, &usual, six.as_str(), "5 different links"),
        (&x, "$RYE at $5 or $6", none, &usual, "$OAT", ""),
        (&x, "$RYE and $OAT", none, &usual, "", "one cashtag"),
        (&pinterest, "Rye", &images[1..], &usual, "", ""),
        (&pinterest, "Rye", &images[..2], &usual, "", "same aspect ratio"),
        (&pinterest, "Rye", &gif[..], &usual, "", "type of image"),
        (&youtube, "Rye <3", &video[..], &usual, "", "< or >"),
        (&youtube, "", &video[..], &usual, "", "requires a title"),
        (&youtube, "Rye", &video[..], &other, "Recipe", "turns comments off"),
    ] {
        let post = studio.write(account, text, files, options.clone(), comment);
        let message = ada::schedule(&studio.app, &post, 3_600).err().map(|failure| failure.message).unwrap_or_default();
        assert!(message.contains(refusal) && message.is_empty() == refusal.is_empty(), "{text}, {refusal}: {message}");
    }
}
