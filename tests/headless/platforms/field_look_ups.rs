//! Stories, documents and polls go out once, and no other post is taken for them.

use std::time::Duration;

use domain::network::Network;
use serde_json::{Value, json};
use testkit::{Fault, until};

use super::field_requests::Scene;
use crate::ada::{self, LONG};

/// Sends a post whose request never arrives, and checks that the user is asked.
fn assert_unconfirmed(s: &Scene, line: &'static str, (text, files, options): (&str, &[Value], &Value)) {
    let before = s.server.posts_with("").len();
    s.server.proxy.fault(Fault::NeverArrives, 1, move |asked| asked.line.contains(line));
    let post = s.write(text, files, options);
    s.studio.send(&post);
    let job = || ada::jobs(&s.studio.app, &post).remove(0);
    until("the first look-up", LONG, || {
        ada::steps(&s.studio.app, &job()).contains(&"looked_up".to_owned()).then_some(())
    });
    s.studio.clock.sleep_through(Duration::from_secs(600));
    let state = until("the look-ups end", LONG, || {
        s.studio.clock.sleep_through(Duration::from_secs(5));
        Some(job()["state"].take()).filter(|state| state != "reconciling")
    });
    assert_eq!((state, s.server.posts_with("").len()), (json!("unsure"), before));
}

#[test]
fn a_story_is_recognised_by_its_file() {
    let s = Scene::new(Network::Facebook);
    let (image, story) = ([s.studio.image(1)], json!({ "story": "yes" }));
    for files in [&image, &s.studio.portrait()] {
        s.publish("", files, &story);
        let lost = s
            .server
            .proxy
            .fault(Fault::AnswerLost, 1, |asked| asked.line.contains("_stories") && !asked.text.contains("=start"));
        let job = s.send("", files, &story);
        let newest = s.server.posts_with("").pop().unwrap().id;
        assert_eq!(job["parts"][0]["remote"]["url"], format!("https://facebook.com/stories/5/{newest}"), "{job}");
        assert_eq!(lost.count(), 1);
    }
    assert_eq!(s.server.posts_with("").len(), 4);
    s.assert_valid();
    assert_unconfirmed(&s, "photo_stories", ("", &image, &story));
}

#[test]
fn a_linkedin_poll_or_document_is_told_from_a_post_with_the_same_text() {
    let s = Scene::new(Network::LinkedIn);
    let (text, line) = ("New this week", s.server.send_line());
    let other = testkit::platforms::Post {
        id: "1".to_owned(),
        text: text.to_owned(),
        parent: String::new(),
        fields: Value::Null,
        at: testkit::scripted::now(),
        is_public: true,
    };
    s.server.state().posts.insert(other.id.clone(), other);
    let lost = s.server.proxy.fault(Fault::AnswerLost, 2, move |asked| asked.line.contains(line));
    let poll = json!({ "poll": ["Rye", "Spelt"], "poll_question": "Which?" });
    s.publish(text, &[], &poll);
    s.publish(
        text,
        &[s.studio.image(1), s.studio.image(2)],
        &json!({ "document_from_images": "yes", "document_title": "Menu" }),
    );
    assert_eq!((lost.count(), s.server.posts_with(text).len()), (2, 3));
    assert_unconfirmed(&s, line, (text, &[], &poll));
}
