//! Forums, topics, videos and flairs on Discord, Telegram and Reddit.

use super::*;

fn connect(studio: &Studio, platform: &Platform, field: &str, value: &str) -> String {
    set_up(&studio.app, platform);
    let mut request = platform.token().unwrap();
    request[field] = json!(value);
    studio.ask("connect_with_password", request)["account"].as_str().unwrap().to_owned()
}

#[test]
fn a_bot_starts_a_forum_thread_and_finds_it_after_a_lost_reply() {
    let (studio, discord) = (Studio::new(), Platform::start(Network::Discord));
    discord.state().is_forum = true;
    let account = connect(&studio, &discord, "handle", "https://discord.com/channels/10/11/99");
    discord.proxy.fault(Fault::AnswerLost, 1, |asked| asked.line.starts_with("POST"));
    for (options, name) in [(json!({}), "Rye"), (json!({ "discord": { "forum_title": "News" } }), "News")] {
        let post = studio.publish(&account, "Rye\nis back", &[], options, "Rye recipe");
        let [first, reply] = discord.posts_with("Rye").try_into().unwrap();
        assert_eq!((&first.fields["name"], &reply.parent), (&json!(name), &first.id));
        studio.ask("take_down_post", json!({ "post": post }));
        assert!(discord.posts_with("Rye").is_empty());
    }
    assert_eq!(judges::objections(&discord).unwrap_or_default().0, [""; 0]);
}

#[test]
fn a_webhook_keeps_the_thread_of_its_url() {
    let (studio, discord) = (Studio::new(), Platform::start(Network::Discord));
    let url = format!("https://discord.com/api/webhooks/13/{}", platforms::TOKEN);
    let account = connect(&studio, &discord, "password", &format!("{url}?wait=true&thread_id=55"));
    assert_ne!(account, connect(&studio, &discord, "password", &url));
    studio.publish(&account, "Rye", &[], json!({}), "Recipe");
    assert_eq!(discord.state().requests.iter().filter(|request| request.parameter("thread_id") == "55").count(), 2);
}

#[test]
fn a_telegram_video_goes_to_its_topic_with_size_length_and_thumbnail() {
    let (studio, telegram) = (Studio::new(), Platform::start(Network::Telegram));
    let channel = connect(&studio, &telegram, "handle", "https://t.me/bakery/42");
    assert_eq!(channel, studio.connect(&telegram), "without topics, that is a link to a message");
    telegram.state().is_forum = true;
    let topic = connect(&studio, &telegram, "handle", "https://t.me/bakery/42");
    let files = [studio.image(1), add_video(&studio.app, &VIDEO)];
    studio.publish(&topic, "Alone", &files[1..], json!({}), "");
    let sent = telegram.posts_with("Alone").remove(0).fields;
    assert_eq!(
        ["message_thread_id", "width", "height", "duration"].map(|name| sent[name].clone()),
        ["42", "320", "180", "5"]
    );
    assert!(sent[&sent["thumbnail"].as_str().unwrap().replace("attach://", "")].as_u64().unwrap() < 200_000);
    studio.publish(&topic, "Album", &files, json!({}), "");
    let sent = telegram.posts_with("Album").remove(0).fields;
    let video = serde_json::from_str::<Value>(sent["media"].as_str().unwrap()).unwrap()[1].take();
    assert_eq!(json!([video["width"], video["duration"], sent["file1_thumbnail"].is_number()]), json!([320, 5, true]));
}

#[test]
fn reddit_gets_its_user_agent_and_an_unescaped_flair() {
    let (studio, reddit) = (Studio::new(), Platform::start(Network::Reddit));
    let account = studio.connect(&reddit);
    for flair in ["Q&A", "Q&amp;A"] {
        studio.publish(&account, flair, &[], json!({ "reddit": { "subreddit": "Breadit", "flair": flair } }), "");
        assert_eq!(reddit.posts_with(flair)[0].fields["flair_id"], "flair-2");
    }
    let requests = reddit.state().requests.clone();
    let agent = |path: &str| requests.iter().find(|request| request.path() == path).unwrap().header("user-agent");
    assert!(agent("/api/v1/access_token").starts_with("desktop:sendoff:"));
    assert!(agent("/api/submit").ends_with(" (by /u/ada)"));
}
