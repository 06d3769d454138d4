//! A published post through the window: deleted only here, restored from the trash, and taken down.

use std::time::Duration;

use serde_json::json;
use testkit::{BlueskyPerson, servers, until};

use crate::desk::{Desk, create_post, signed_up};

#[test]
#[ignore = "full suite"]
fn ben_deletes_a_published_post_restores_it_and_takes_it_down() {
    let (Some((pds, _)), Some(desk)) = (servers::servers(), Desk::new()) else { return };
    let (window, ben) = (desk.open(), BlueskyPerson::new(pds, "ben"));
    window.see("Welcome to Sendoff");
    let account = signed_up(&window, pds, &ben);
    let post = create_post(&window, "Rye is back", &[json!(account)])["post"].take();
    window.call("publish_now", &json!({ "post": post, "read": 1 }));
    until("it is published", Duration::from_secs(60), || {
        (window.call("get_post", &json!({ "post": post }))["post"]["status"] == "published").then_some(())
    });
    let delete = || {
        window.show(&format!("#/compose/{}", post.as_str().unwrap()), "#deliveries");
        window.command("Delete this post");
        window.see("It stays live on Bluesky.");
    };

    delete();
    window.button("Delete in Sendoff only").click();
    window.see("Post moved to the trash. It stays live on Bluesky.");
    window.see("Your first post is out: “Rye is back”");
    assert_eq!(ben.posts().len(), 1);

    window.command("Show deleted posts");
    window.see("Still live on Bluesky");
    window.button("Restore").click();
    window.see("The trash is empty");
    window.press(&[testkit::window::key::ESCAPE]);

    delete();
    window.find("//*[@id='take-down']//label").click();
    window.button("Take down and delete").click();
    window.see("Post taken down.");
    assert_eq!(ben.posts().len(), 0);
}
