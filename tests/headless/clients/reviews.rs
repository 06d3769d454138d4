//! A client's approval: the files, the reply, and what may go out.

mod replies;
mod waiting;

use std::time::{Duration, Instant};

use serde_json::{Value, json};
use testkit::{TeamServer, picture};

use super::{draft, persona};
use crate::ada::{self, Program, ask};
use crate::reports::pdf_text;
use crate::teams::bakery;

struct Client<'a, P> {
    app: &'a P,
    persona: Value,
    account: Value,
}

impl<'a, P: Program> Client<'a, P> {
    fn new(app: &'a P, name: &str) -> Self {
        let account = ada::add_manual(app, "linkedin", name);
        Self { app, persona: persona(app, name, &json!([account])), account }
    }

    fn require(&self) -> Value {
        ask(self.app, "require_client_approval", json!({ "persona": self.persona, "required": true }))
    }

    fn draft(&self, text: &str) -> Value {
        draft(text, &self.persona, &[&self.account])
    }

    fn schedule(&self, draft: &Value, ahead_s: i64) -> String {
        let post = ask(self.app, "create_post", json!({ "draft": draft }))["post"].as_str().unwrap().to_owned();
        ada::schedule(self.app, &post, ahead_s).unwrap();
        post
    }

    /// Due in ten minutes, in this order.
    fn posts<const N: usize>(&self) -> [String; N] {
        std::array::from_fn(|n| self.schedule(&self.draft(&format!("Rye {n}")), 600 + 2 * n as i64))
    }

    fn export(&self) -> Value {
        ask(
            self.app,
            "export_review",
            json!({ "persona": self.persona, "from": super::day(-1), "language": "english" }),
        )
    }

    fn tick(&self, sent: &Value, list: &str, numbers: &[u32]) -> Value {
        ask(self.app, "import_review", json!({ "review": sent["review"], list: numbers }))
    }

    fn edit(&self, post: &str, draft: &Value) {
        let read = ask(self.app, "get_post", json!({ "post": post }))["post"]["version"].take();
        let edited = ask(self.app, "edit_draft", json!({ "post": post, "read": read, "draft": draft }));
        ask(self.app, "sign_off", json!({ "post": post, "read": edited["version"] }));
    }

    fn state(&self, post: &str) -> Value {
        ask(self.app, "list_client_posts", json!({}))[post]["state"].clone()
    }

    fn delivery(&self, post: &str) -> Value {
        ada::jobs(self.app, post)[0]["state"].clone()
    }
}

fn page(sent: &Value) -> String {
    std::fs::read_to_string(sent["path"].as_str().unwrap()).unwrap()
}

#[test]
fn only_what_the_client_approved_goes_out() {
    let (_folder, _ground, clock, app) = ada::start();
    let (cafe, gym) = (Client::new(&app, "Harbour"), Client::new(&app, "Zenith"));
    let ([approved, refused, edited, unnamed, late], [others]) = (cafe.posts(), gym.posts());
    cafe.require();
    assert_eq!(cafe.state(&late), "not_sent");
    let sent = cafe.export();
    assert_eq!(sent["posts"], json!([approved, refused, edited, unnamed, late]));
    assert!(app.call("export_review", json!({ "persona": cafe.persona, "posts": [others] })).is_err());
    assert!(app.call("import_review", json!({ "review": sent["review"], "approved": [5, 6] })).is_err());
    cafe.tick(&sent, "approved", &[1, 3]);
    cafe.tick(&sent, "changes_requested", &[2]);
    cafe.edit(&edited, &cafe.draft("Spelt"));
    cafe.edit(&unnamed, &draft("Rye 3", &Value::Null, &[&cafe.account]));
    let mut reminded = cafe.draft("Rye 1");
    reminded["base"]["options"] = json!({ "linkedin": { "remind_me": domain::network::options::Options::YES } });
    cafe.edit(&refused, &reminded);
    ada::schedule(&app, &approved, 630).unwrap();
    let all = [&approved, &refused, &edited, &unnamed, &late];
    assert_eq!(all.map(|post| cafe.state(post)), ["approved", "changes_requested", "edited", "edited", "waiting"]);
    for hours in [23, 25] {
        cafe.schedule(&cafe.draft("Tomorrow"), hours * 3_600);
    }
    assert_eq!(ask(&app, "get_today", json!({}))["blocked"].as_array().unwrap().len(), 5);

    cafe.schedule(&draft("Misfiled", &gym.persona, &[&cafe.account]), 20 * 3_600);
    assert!(ask(&app, "get_today", json!({}))["blocked"].to_string().contains("Change its business"));

    clock.sleep_through(Duration::from_secs(700));
    app.wait_for_publisher();
    assert_eq!(all.map(|post| cafe.delivery(post)), ["handed", "scheduled", "scheduled", "scheduled", "scheduled"]);
    assert_eq!(gym.delivery(&others), "handed");
    let required = gym.require();
    assert_eq!(gym.delivery(&others), "scheduled");
    ask(&app, "undo", json!({ "undo": required["undo"] }));
    cafe.tick(&sent, "approved", &[2]);
    assert_eq!(cafe.state(&refused), "changes_requested");
    let mistake = ask(&app, "lift_client_stop", json!({ "post": refused }));
    app.wait_for_publisher();
    assert_eq!([gym.delivery(&others), cafe.delivery(&refused)], ["handed"; 2]);
    ask(&app, "undo", json!({ "undo": mistake["undo"] }));
    assert_eq!(cafe.delivery(&refused), "scheduled");

    clock.sleep_through(Duration::from_secs(4 * 3_600));
    app.wait_for_publisher();
    let now = json!({ "job": ada::jobs(&app, &late)[0]["id"], "decision": { "decision": "publish_now" } });
    assert!(app.call("decide_job", now.clone()).unwrap_err().message.contains("approval"));
    cafe.tick(&sent, "approved", &[5]);
    app.wait_for_publisher();
    assert_eq!(cafe.delivery(&late), "missed");
    ask(&app, "decide_job", now);
    app.wait_for_publisher();
    assert_eq!(cafe.delivery(&late), "handed");
}

#[test]
fn each_recurrence_needs_its_own_approval_and_a_waiting_post_is_never_claimed() {
    let (_folder, _ground, clock, app) = ada::start();
    ada::make_vault(&app);
    let (_network, account) = crate::inbox::connect(&app);
    let cafe = Client { app: &app, persona: persona(&app, "Harbour", &json!([account])), account: json!(account) };
    cafe.require();
    let [first] = cafe.posts();
    let post = ask(&app, "get_post", json!({ "post": first }))["post"].take();
    let when = json!({ "local": post["schedule"]["local"], "zone": "UTC" });
    ask(
        &app,
        "repeat_post",
        json!({ "post": first, "read": post["version"], "when": when, "rule": "FREQ=DAILY;COUNT=2" }),
    );
    let (sent, before) = (cafe.export(), ada::jobs(&app, &first));
    clock.sleep_through(Duration::from_secs(620));
    app.wait_for_publisher();
    assert_eq!(ada::jobs(&app, &first), before);
    cafe.tick(&sent, "approved", &[1]);
    ada::until_status(&app, &first, "published");
    let second = sent["posts"][1].as_str().unwrap();
    ask(&app, "delete_persona", json!({ "persona": cafe.persona }));
    assert_eq!(ask(&app, "list_client_posts", json!({}))[second]["stopped"], true);
}

#[test]
fn publish_now_leaves_a_post_in_its_slot_until_the_client_approves() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    cafe.require();
    let [post] = cafe.posts();
    let stored = || ask(&app, "get_post", json!({ "post": post }))["post"].take();
    let publish = || app.call("publish_now", json!({ "post": post, "read": stored()["version"] }));
    let before = stored();
    assert!(publish().unwrap_err().message.contains("approval"));
    assert_eq!(stored()["schedule"], before["schedule"]);
    cafe.tick(&cafe.export(), "approved", &[1]);
    publish().unwrap();
    app.wait_for_publisher();
    assert_eq!(cafe.delivery(&post), "handed");
}

#[test]
fn the_command_line_says_why_it_did_not_publish() {
    let laptop = testkit::Device::new();
    let cafe = Client::new(&laptop, "Harbour");
    cafe.require();
    let post = ask(&laptop, "create_post", json!({ "draft": cafe.draft("Rye") }))["post"].take();
    let done = ask(&laptop, "publish_now", json!({ "post": post, "read": 1 }));
    assert!(done["warning"].as_str().unwrap().contains("approv"), "{done}");
}

#[test]
fn both_files_are_in_the_clients_language_and_show_nothing_internal() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let mut post = cafe.draft(
        "Ab Montag gibt es wieder frisches Roggenbrot aus unserem Holzofen, und wir freuen uns auf euch. </script><i>",
    );
    (post["title"], post["labels"]) = (json!("secret title"), json!(["secret label"]));
    let image = ask(&app, "import_image", picture::upload("secret.png", 1))["id"].take();
    post["base"]["parts"][0]["images"] = json!([{ "media": image, "alt": "\"><i>Brot" }]);
    post["base"]["first_comment"] = json!("Nur samstags");
    let post = cafe.schedule(&post, 600);
    ask(&app, "add_comment", json!({ "post": post, "text": "secret comment" }));
    cafe.schedule(&cafe.draft("A secret for later"), 9 * 86_400);
    let sent = ask(&app, "export_review", json!({ "persona": cafe.persona, "note": "Hallo <i>" }));
    let (html, pdf) = (page(&sent), pdf_text(sent["pdf"].as_str().unwrap()));
    for file in [&html, &pdf] {
        for shown in ["Beiträge zur Freigabe", "Roggenbrot", "Nur samstags", "LinkedIn", "Hallo"] {
            assert!(file.contains(shown), "{shown} is missing: {file}");
        }
        assert!(!file.contains("secret") && !file.contains(&post));
    }
    assert!(pdf.contains("<i>") && !html.contains("<i>") && !html.contains("://"));
    assert_eq!(html.matches("data:image/").count(), 1);
}

#[test]
#[ignore = "full suite"]
fn a_reported_approval_syncs_and_is_no_approvers_own() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let hers = Client::new(&ada, "Harbour");
    hers.require();
    let step = json!({ "id": "00000000-0000-0000-0000-000000000000", "name": "Lead", "people": [ada.team()["me"]] });
    ada.ask(
        "save_chain",
        json!({ "chain": null, "read": 0, "text": { "name": "All", "covers": {}, "time_counts": false, "steps": [step] } }),
    );
    let sync = || [&ada, &ben, &ada].into_iter().for_each(|laptop| laptop.settles());
    sync();
    let his = Client { app: &ben, persona: hers.persona.clone(), account: hers.account.clone() };
    assert!(ben.call("require_client_approval", json!({ "persona": his.persona, "required": false })).is_err());
    let [first, second] = his.posts();
    let sent = his.export();
    sync();
    hers.tick(&sent, "approved", &[1]);
    his.tick(&sent, "changes_requested", &[2]);
    sync();
    assert_eq!([his.state(&first), hers.state(&second)], ["approved", "changes_requested"]);
    assert_eq!(ben.ask("list_client_posts", json!({}))[&first]["reported_by"], "Ada");
    assert_eq!(ben.ask("get_post", json!({ "post": first }))["post"]["status"], "in_review");
}

#[test]
#[ignore = "full suite"]
fn thirty_posts_with_photos_fit_in_an_email() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    for number in 0..30 {
        let photo = picture::camera_jpeg(&picture::scene(1_080, 1_350, number), None);
        let image = ada::import(&app, "photo.jpg", &photo).unwrap()["id"].take();
        let mut post = cafe.draft(&format!("Loaf {number} has a dark crust and a soft crumb. ").repeat(6));
        post["base"]["parts"][0]["images"] = json!([{ "media": image, "alt": "A loaf" }]);
        cafe.schedule(&post, 3_600);
    }
    let begun = Instant::now();
    let (sent, took) = (cafe.export(), begun.elapsed());
    let sizes = ["path", "pdf"].map(|file| std::fs::metadata(sent[file].as_str().unwrap()).unwrap().len());
    // printed only: the time depends on the build and on what else the machine does
    println!("review of 30 posts: {took:?}, {sizes:?} bytes");
    assert_eq!(page(&sent).matches("data:image/").count(), 30);
    assert!(sizes.iter().sum::<u64>() < 10_000_000);
}
