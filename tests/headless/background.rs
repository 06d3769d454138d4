//! Panics injected into the background jobs of `sendoff serve`.

use jiff::Timestamp;
use serde_json::{Value, json};
use testkit::people::unique;
use testkit::process::Process;
use testkit::{BlueskyPerson, Device, TeamServer, until, until_is};

use crate::ada::{self, LONG, Program};
use crate::servers_or_skip;
use crate::teams::{bakery, connects};

/// All jobs of a personal workspace except the publisher.
const OTHER_JOBS: &str = "account_checks,alarms,automations,backups,blocked_posts,calendars,database_copy,inbox,\
    listening,machine_move,metrics,organisations,other_processes,photo_folders,recurring_posts,remote_scheduling,\
    removed_logins,retention,semantic_search,stay_awake,stories,time_zone,trends,vault_reminder";

fn failing_jobs(program: &impl Program) -> String {
    let names = program.call("get_program", json!({})).unwrap()["failing_jobs"].take();
    serde_json::from_value::<Option<Vec<String>>>(names).unwrap().unwrap_or_default().join(",")
}

/// Returns the post and its text.
fn schedule(program: &impl Program, account: &str) -> (String, String) {
    let text = format!("Panic {} {}", std::process::id(), unique());
    let post = ada::write(program, &ada::content(&[&text]), &[account]);
    ada::schedule(program, &post, 5).unwrap();
    (post, text)
}

/// Checks that the post is sent once and within its minute. Returns its delivery.
fn goes_out_once(program: &impl Program, person: &BlueskyPerson, (post, text): &(String, String)) -> Value {
    let job = ada::until_status(program, post, "published")["jobs"][0].take();
    let second = |time: &Value| time.as_str().unwrap().parse::<Timestamp>().unwrap().as_second();
    let late = second(&job["parts"][0]["first_ticket_at"]) - second(&job["due_at"]);
    assert!((0..domain::job::ON_TIME_S).contains(&late), "{job}");
    assert_eq!(person.posts_with(text).len(), 1);
    job
}

fn publish_with_panics(points: &str) -> Option<(Device, Process, Vec<String>)> {
    let (pds, mastodon) = testkit::servers::servers()?;
    let (person, laptop) = (BlueskyPerson::new(pds, "ada"), ada::laptop(Device::new(), &mastodon.url));
    let post = schedule(&laptop, &ada::connect_bluesky(&laptop, &person));
    let mut command = laptop.command(&["serve"]);
    command.env("SENDOFF_PANIC_IN", points);
    let serving = Process::start(command);
    let steps = ada::steps(&laptop, &goes_out_once(&laptop, &person, &post));
    assert_eq!(steps.iter().filter(|step| *step == "begin_send").count(), 1, "{steps:?}");
    Some((laptop, serving, steps))
}

#[test]
#[ignore = "full suite"]
fn a_post_goes_out_while_every_other_job_panics_and_get_program_names_them() {
    let Some((laptop, mut serving, _)) = publish_with_panics(OTHER_JOBS) else { return };
    until_is("the jobs are failing", OTHER_JOBS, LONG, || failing_jobs(&laptop));
    serving.kill();
    assert_eq!(failing_jobs(&laptop), "");
}

#[test]
fn a_restarted_publisher_leaves_its_delivery_in_progress_alone() {
    let Some((laptop, _serving, steps)) = publish_with_panics("publisher-ticked") else { return };
    assert!(!steps.iter().any(|step| step == "release" || step == "lose_answer"), "{steps:?}");
    until_is("the publisher is failing", "publisher", LONG, || failing_jobs(&laptop));
}

#[test]
fn a_delivery_that_panics_after_sending_is_found_and_not_repeated() {
    let Some((_laptop, _serving, steps)) = publish_with_panics("publisher-sent:1") else { return };
    assert!(steps.iter().any(|step| step == "lose_answer"), "{steps:?}");
}

#[test]
#[ignore = "full suite"]
fn a_team_post_goes_out_after_sync_panicked() {
    let (pds, mastodon) = servers_or_skip!();
    let Some(server) = TeamServer::start() else { return };
    let (mut ada, ben) = bakery(&server);
    let (person, account) = connects(&ada, &server, pds, &mastodon.url);
    ada.ask("set_publishing", json!({ "paused": true, "only_here": true }));
    let post = schedule(&ada, &account);
    ada.settles();
    ada.closes();
    ben.reads(&post.0, &post.1);
    let sendoff = |arguments: &[&str]| {
        let mut command = std::process::Command::new(testkit::programs::sendoff());
        command.arg("--profile").arg(ada.profile()).args(arguments);
        command.env("SENDOFF_PASSPHRASE", ada::PASSPHRASE).env("SENDOFF_PANIC_IN", "sync:2");
        command
    };
    let resume = r#"{"paused":false,"only_here":true}"#;
    assert!(sendoff(&["call", "set_publishing", resume]).output().unwrap().status.success());
    let _serving = Process::start(sendoff(&["serve"]));
    let log = || std::fs::read_to_string(ada.profile().join("logs/sendoff.log")).unwrap();
    until("the panic is logged", LONG, || log().contains(r#""job":"sync""#).then_some(()));
    goes_out_once(&ben, &person, &post);
}
