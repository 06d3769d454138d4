//! The cases of the suite. None of them knows which network it runs against.

use std::path::Path;

use domain::network::Network;
use domain::network::descriptor::DeliveryClass;
use serde_json::{Value, json};
use testkit::people::unique;
use testkit::process::Process;
use testkit::proxy::Hits;
use testkit::{Device, Fault, until};

use super::Subject;
use crate::ada::{self, LONG};

pub(super) struct Scene {
    subject: Box<dyn Subject>,
    class: DeliveryClass,
    /// How long a request may still be on its way.
    settles_after_s: u32,
    device: Device,
    account: String,
    /// How far the device's clock is ahead, in seconds.
    later_s: u32,
}

struct Post {
    id: String,
    words: String,
}

impl Scene {
    pub(super) fn new(network: Network, subject: Box<dyn Subject>) -> Self {
        let mut device = Device::new();
        device.set("SENDOFF_PASSPHRASE", ada::PASSPHRASE);
        ada::make_vault(&device);
        let account = subject.connect(&mut device);
        let (class, settles_after_s) = (subject.class(network), u32::try_from(network.repeat_after_s()).unwrap());
        Self { subject, class, settles_after_s, device, account, later_s: 0 }
    }

    /// Schedules a post for now. Its text has what networks rewrite: a link and markup characters.
    fn schedule(&self) -> Post {
        self.schedule_with("rye & <salt> https://example.com/rye?a=1 🍞")
    }

    fn schedule_with(&self, text: &str) -> Post {
        let words = format!("Conformance {}x{}x", std::process::id(), unique());
        let text = format!("{words} {text}");
        let id = ada::write(&self.device, &self.subject.content(&self.device, &text), &[&self.account]);
        ada::schedule(&self.device, &id, 1).unwrap();
        Post { id, words }
    }

    fn fail_send(&self, post: &Post, fault: Fault) -> Hits {
        self.subject.proxy().fault(fault, 1, self.subject.sends(&post.words))
    }

    fn error(&self, status: u16, text: &str) -> Fault {
        Fault::Instead { status, kind: "application/json", body: self.subject.error(text).to_string() }
    }

    fn job(&self, post: &Post) -> Value {
        ada::jobs(&self.device, &post.id).remove(0)
    }

    fn until_job(&self, serving: &Process, post: &Post, reached: impl Fn(&Value) -> bool) -> Value {
        until("the delivery gets there", LONG, || {
            let job = self.job(post);
            assert!(reached(&job) || !is_settled(&job), "{job}\n{}", serving.said());
            reached(&job).then_some(job)
        })
    }

    /// Publishes until the job reaches a state, then kills the process.
    fn run_until(&self, post: &Post, reached: impl Fn(&Value) -> bool) -> Value {
        self.until_job(&self.device.serve(), post, reached)
    }

    /// The device stays off until no earlier request can still be on its way.
    fn stay_off(&mut self) {
        self.later_s += 240.max(self.settles_after_s + 60);
        self.device.set("SENDOFF_LATER_S", &self.later_s.to_string());
    }

    fn ends_published_once(&self, post: &Post) {
        let job = self.run_until(post, is_settled);
        assert_eq!((job["state"].as_str(), self.subject.count(&post.words)), (Some("published"), 1), "{job}");
    }

    /// After an answer that never arrived: the post is found, or the user is asked where it can't be looked up.
    fn ends_found(&mut self, post: &Post) {
        if self.class != DeliveryClass::Unconfirmable {
            return self.ends_published_once(post);
        }
        let job = self.run_until(post, is_settled);
        assert_eq!((job["state"].as_str(), self.subject.count(&post.words)), (Some("unsure"), 1), "{job}");
    }

    /// After a request that never arrived: a key allows sending again, and without one the user decides.
    fn ends_by_its_class(&mut self, post: &Post) {
        if self.class != DeliveryClass::Key {
            self.stay_off();
        }
        let job = self.run_until(post, is_settled);
        let asked = job["state"] == "unsure";
        match self.class {
            DeliveryClass::Key | DeliveryClass::Staged => assert!(!asked, "{job}"),
            DeliveryClass::ExpiringKey => {}
            DeliveryClass::ReadBack | DeliveryClass::Unconfirmable => assert!(asked, "{job}"),
        }
        if asked {
            assert_eq!(self.subject.count(&post.words), 0);
            let decision = json!({ "job": job["id"], "decision": { "decision": "publish_now" } });
            let decided = self.device.run(&["call", "decide_job", &decision.to_string()]);
            assert!(decided.status.success(), "{decided:?}");
        }
        self.ends_published_once(post);
    }

    fn kill_at(&mut self, step: &str) {
        self.device.set("SENDOFF_STOP_AT", step);
        let mut serving = self.device.serve();
        until(&format!("{step} is reached"), LONG, || {
            assert!(serving.ended().is_none(), "{}", serving.said());
            serving.said().contains(&format!("stopped at {step}")).then_some(())
        });
        serving.kill();
        self.device.unset("SENDOFF_STOP_AT");
    }
}

fn is_settled(job: &Value) -> bool {
    ["published", "unsure", "refused", "missed"].iter().any(|state| job["state"] == *state)
}

pub(super) fn lost_answer(scene: &mut Scene) {
    let post = scene.schedule();
    let lost = scene.fail_send(&post, Fault::AnswerLost);
    scene.ends_found(&post);
    assert_eq!(lost.count(), 1);
    assert!(ada::steps(&scene.device, &scene.job(&post)).contains(&"looked_up".to_owned()));
}

pub(super) fn lost_request(scene: &mut Scene) {
    let post = scene.schedule();
    let lost = scene.fail_send(&post, Fault::NeverArrives);
    scene.run_until(&post, |_| lost.count() == 1);
    scene.ends_by_its_class(&post);
}

pub(super) fn killed_at_each_step(scene: &mut Scene) {
    for steps in [&["claimed"][..], &["prepared"], &["ticket"], &["sent"], &["sent", "looked-up"], &["reported"]] {
        let post = scene.schedule();
        for step in steps {
            scene.kill_at(&format!("publisher-{step}"));
        }
        if steps == ["ticket"] {
            scene.ends_by_its_class(&post);
        } else if steps[0] == "sent" {
            scene.ends_found(&post);
        } else {
            scene.ends_published_once(&post);
        }
    }
}

pub(super) fn revoked_sign_in(scene: &mut Scene) {
    let post = scene.schedule();
    scene.subject.revoke(&post.words);
    let health = || scene.device.call("list_accounts", json!({})).unwrap()[0]["account"]["health"]["state"].clone();
    let job = scene.run_until(&post, |job| job["state"] == "scheduled" && health() == "reconnect_needed");
    assert!(job["parts"][0]["first_ticket_at"].is_null(), "the post waits and is known not to be out: {job}");
    assert_eq!(scene.subject.count(&post.words), 0);
}

pub(super) fn rate_limit(scene: &mut Scene) {
    let post = scene.schedule();
    scene.fail_send(&post, scene.error(429, "Too Many Requests"));
    let job = scene.run_until(&post, |job| job["reason"]["reason"] == "rate_limited");
    assert_eq!((job["state"].as_str(), scene.subject.count(&post.words)), (Some("scheduled"), 0));
    assert_eq!(job["not_before"], job["reason"]["until"]);
    scene.stay_off();
    scene.ends_published_once(&post);
}

pub(super) fn secrets_stay_in_the_vault(scene: &mut Scene) {
    scene.device.set("SENDOFF_LOG", "trace");
    let published = scene.schedule();
    let mut serving = scene.device.serve();
    scene.until_job(&serving, &published, |job| job["state"] == "published");
    serving.kill();
    let token = scene.subject.token(&scene.subject.proxy().asked(scene.subject.sends(&published.words)).remove(0));

    // A server that repeats the token in its refusal. Other words, because Meta's refusal isn't trusted beside a similar new post.
    let refused = scene.schedule_with("The shop stays closed on Monday for repairs to the oven.");
    scene.fail_send(&refused, scene.error(400, &format!("Bad request with {token}")));
    let again = scene.device.serve();
    let job = scene.until_job(&again, &refused, |job| job["state"] == "refused");
    assert!(job["reason"]["detail"].as_str().unwrap().contains("Bad request with"), "{job}");

    let mut visible = format!("{}{}{job}{}", serving.said(), again.said(), scene.job(&published));
    drop(again);
    read_all(&scene.device.profile(), &mut visible);
    assert!(visible.contains(&published.words), "the database was read");
    for secret in scene.subject.secrets().into_iter().chain([token]) {
        assert!(
            secret.len() >= 8 && !visible.contains(&secret),
            "{secret} is in a log, a job or a file of the profile"
        );
    }
}

fn read_all(folder: &Path, into: &mut String) {
    for path in std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            read_all(&path, into);
        } else {
            into.push_str(&String::from_utf8_lossy(&std::fs::read(path).unwrap_or_default()));
        }
    }
}
