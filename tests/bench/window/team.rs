//! How soon somebody who joins a large organisation can work, and whether the window answers while it catches up.

use std::path::Path;

use anyhow::Result;
use serde_json::json;
use testkit::teams::PASSPHRASE;
use testkit::window::Window;
use testkit::{TeamServer, until};

use crate::person::{PATIENCE, Person};
use crate::{AT_REST, OURS_READY, draft, page, row, wait};

const POSTS: usize = 100_000;
/// Own changes that wait, and posts that came meanwhile.
const PENDING: usize = 1_000;
const CAME: usize = 10_000;

pub fn measure(program: &Path, folder: &Path) -> Result<()> {
    // who is missing was said
    let Some(mut server) = TeamServer::start() else { return Ok(()) };
    let (of_ada, of_ben) = (tempfile::tempdir()?, folder);
    let ada = Person::registered(of_ada.path(), &server, "Ada", &TeamServer::address("Ada"))?;
    ada.ask("found_team", json!({ "server": server.origin, "name": "Bakery" }))?;
    let writes = |numbers| ada.imports(numbers, &json!({ "text": 0 }), |n| format!("Loaf {n}: rye from the old oven"));
    writes(0..POSTS)?;
    let email = TeamServer::address("Ben");
    Person::registered(of_ben, &server, "Ben", &email)?.leaves();
    ada.ask("invite", json!({ "email": email, "role": "creator", "personas": null }))?;
    let invitation = json!({ "server": server.origin, "code": server.follows_invitation(&email) });
    let open = || {
        let window = Window::open(program, &of_ben.join("profile"), &[]);
        wait(&window, OURS_READY);
        std::thread::sleep(AT_REST);
        window.script("location.hash = '#/'", &[]);
        wait(&window, OURS_READY);
        window
    };

    let window = open();
    window.call("unlock_vault", &json!({ "passphrase": PASSPHRASE }));
    println!("{:<60}{:>10}{:>20}", "milliseconds", "", "target");
    let joined = page::joining(&window, &invitation);
    row(&format!("from joining to the first screen, {POSTS} posts"), &[joined.best()], "<= 2000");
    until("Ben has everything", PATIENCE, || {
        (window.call("count_posts", &json!({})).get("draft") == Some(&json!(POSTS))).then_some(())
    });
    window.kill();

    server.stop();
    let ben = Person::at(of_ben)?;
    for number in 0..PENDING {
        ben.ask("create_post", json!({ "draft": draft(&format!("{number} loaves of rye"), &json!([])) }))?;
    }
    ben.leaves();
    server.begin();
    writes(POSTS..POSTS + CAME)?;
    ada.leaves();

    let window = open();
    let what = format!("milliseconds late: {CAME} posts come, {PENDING} changes wait");
    println!("\n{what:<60}{:>10}{:>10}{:>10}", "p99", "at most", "target");
    for (name, late) in page::catching_up(&window, PASSPHRASE, POSTS + PENDING + CAME) {
        match name.as_str() {
            "duration" => row("the whole catch-up, with an unoptimised server", &[late.worst()], "<= 400"),
            _ => row(&format!("a timer of the window, {name}"), &[late.p99(), late.worst()], "<= 8"),
        }
    }
    window.kill();
    Ok(())
}
