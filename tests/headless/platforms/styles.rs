//! Bold and italic reach each network as its own markup, or else as Unicode letters.

use super::*;
use crate::delivery::edits::{becomes, edit};

const DRAFT: &str = "🍞 𝗥𝘆𝗲\n2*3 𝙡𝙤𝙖𝙫𝙚𝙨 𝘵𝘰𝘥𝘢𝘺";

#[test]
fn markdown_is_sent_and_a_lost_reply_is_settled() {
    let studio = Studio::new();
    let sent = |network| {
        let platform = Platform::start(network);
        let account = studio.connect(&platform);
        let lost = platform.proxy.fault(Fault::AnswerLost, 1, |asked| asked.text.contains("Rye"));
        studio.publish(&account, DRAFT, &[], platform.options(), "");
        assert_eq!(lost.count(), 1);
        let [post] = platform.posts_with("Rye").try_into().unwrap();
        post.fields
    };
    assert_eq!(sent(Network::Discord)["content"], "🍞 **Rye**\n2\\*3 ***loaves*** *today*");
    let reddit = sent(Network::Reddit);
    assert_eq!([&reddit["title"], &reddit["text"]], ["🍞 Rye", "2\\*3 ***loaves*** *today*"]);
}

#[test]
fn telegram_gets_entities_for_texts_captions_and_edits() {
    let (studio, telegram) = (Studio::new(), Platform::start(Network::Telegram));
    let account = studio.connect(&telegram);
    let entity = |kind, offset, length| json!({ "type": kind, "offset": offset, "length": length });
    let entities =
        json!([entity("bold", 3, 3), entity("bold", 11, 6), entity("italic", 11, 6), entity("italic", 18, 5)]);
    let post = studio.publish(&account, DRAFT, &[], json!({}), "");
    let sent = || telegram.posts_with("Rye").pop().unwrap().fields;
    assert_eq!([&sent()["text"], &sent()["entities"]], [&json!("🍞 Rye\n2*3 loaves today"), &entities]);
    edit(&studio.app, &post, "Rye 𝗻𝗼𝘄");
    becomes(&studio.app, &post, "applied");
    assert_eq!(sent()["edits"][0]["entities"], json!([entity("bold", 4, 3)]));

    let form_field = |name: &str| serde_json::from_str::<Value>(sent()[name].as_str().unwrap()).unwrap();
    studio.publish(&account, DRAFT, &[studio.image(1)], json!({}), "");
    assert_eq!(form_field("caption_entities"), entities);
    studio.publish(&account, DRAFT, &[studio.image(1), studio.image(2)], json!({}), "");
    assert_eq!(form_field("media")[0]["caption_entities"], entities);
    assert_eq!(judges::objections(&telegram).unwrap_or_default().0, [""; 0]);
}

#[test]
fn other_networks_get_the_letters_and_search_finds_the_words() {
    let (studio, facebook) = (Studio::new(), Platform::start(Network::Facebook));
    studio.publish(&studio.connect(&facebook), DRAFT, &[], json!({}), "");
    assert_eq!(facebook.posts_with("🍞")[0].text, DRAFT);
    for text in ["loaves", "𝗹𝗼𝗮𝘃𝗲𝘀"] {
        let found = studio.ask("list_posts", json!({ "filter": { "text": text }, "limit": 5 }));
        assert_eq!(found["lines"].as_array().unwrap().len(), 1, "{text}");
    }
}
