//! A workspace with accounts on the real PDS, whose proxy records when each request arrives.

use std::sync::Arc;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;
use testkit::inside::{Ground, Inside};
use testkit::process::Process;
use testkit::scripted::now;
use testkit::teams::PASSPHRASE;
use testkit::{BlueskyPerson, Device, HandClock, Pds, until};

const PATIENCE: Duration = Duration::from_secs(300);

pub struct Workspace {
    pub people: Vec<BlueskyPerson>,
    app: Inside,
    device: Device,
}

pub struct Serving {
    pub process: Process,
    _device: Device,
}

impl Workspace {
    pub fn new(pds: &Pds, accounts: usize) -> Self {
        let mut device = Device::new();
        device.set("SENDOFF_PASSPHRASE", PASSPHRASE);
        let app = Inside::start(device.folder(), &Ground::default(), &Arc::new(HandClock::real())).unwrap();
        let call = |command: &str, request| app.call(command, request).expect(command);
        call("name_person", json!({ "name": "Ada" }));
        let vault =
            call("create_vault", json!({ "protection": { "protection": "passphrase", "passphrase": PASSPHRASE } }));
        call("confirm_recovery_key", json!({ "key": vault["key"] }));
        let settings =
            json!({ "private_servers": pds.exceptions(), "plc_directory": pds.plc, "bluesky_server": pds.url });
        call("change_settings", json!({ "settings": settings }));
        let people: Vec<_> = (0..accounts).map(|_| BlueskyPerson::new(pds, "ada")).collect();
        for person in &people {
            let password = person.app_password("sendoff");
            let login =
                json!({ "network": "bluesky", "server": pds.url, "handle": person.handle, "password": password });
            call("connect_with_password", login);
        }
        Self { people, app, device }
    }

    /// Starts `sendoff serve` with a post for each of these times. The accounts take turns, and each text is the word and a number.
    pub fn serve(self, word: &str, due: &[Timestamp]) -> Serving {
        let Self { people, app, device } = self;
        app.end();
        let rows = due.iter().zip(people.iter().cycle()).enumerate();
        let rows: Vec<_> = rows
            .map(|(number, (at, person))| format!("{word} {number},{},{}", at.strftime("%F %T"), person.handle))
            .collect();
        let columns = json!({ "text": 0, "date": 1, "accounts": 2 });
        let import = json!({ "table": rows.join("\n"), "columns": columns, "accounts": [], "zone": "UTC" });
        assert_eq!(device.call("import_posts", import).unwrap()["posts"], due.len());
        assert!(now() < due[0], "this machine is too slow to schedule the posts in time");
        Serving { process: device.serve(), _device: device }
    }
}

impl Serving {
    pub fn wait_until_published(&self, posts: usize) {
        until("all posts are published", PATIENCE, || {
            // rarely, so that looking takes no time from what is measured
            std::thread::sleep(Duration::from_secs(2));
            (self.process.said().matches(r#""state":"published""#).count() >= posts).then_some(())
        });
    }
}

pub fn in_seconds(seconds: i64) -> Timestamp {
    (now() + SignedDuration::from_secs(seconds)).round(jiff::Unit::Second).unwrap()
}

/// How many seconds after its due time each post with this word reached the server.
pub fn arrivals(pds: &Pds, word: &str, due: &[Timestamp]) -> Vec<f64> {
    let (start, mut delays) = (format!(r#""text":"{word} "#), vec![None; due.len()]);
    for request in pds.proxy.asked(|request| request.line.contains("putRecord")) {
        let Some((_, rest)) = request.text.split_once(&start) else { continue };
        let number: usize = rest.split('"').next().unwrap().parse().unwrap();
        let delay = Timestamp::try_from(request.at).unwrap().duration_since(due[number]).as_secs_f64();
        assert!(delay >= 0.0, "post {number} was sent early");
        assert!(delays[number].replace(delay).is_none(), "post {number} was sent twice");
    }
    delays.into_iter().map(|delay| delay.expect("each post was sent")).collect()
}
