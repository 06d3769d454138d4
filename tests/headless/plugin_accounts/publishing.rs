use serde_json::{Value, json};
use testkit::Fault;
use testkit::catalogue::{built_in_files, from_file};
use testkit::plugin_services::Service;
use testkit::wat_plugins::{self, Misbehaviour};

use super::{Fixture, article};
use crate::ada;

#[test]
fn without_its_plugin_a_post_is_still_checked_and_waits_with_the_reason() {
    let Some(f) = Fixture::new("devto") else { return };
    let account = f.connect();
    f.ask("remove_plugin", json!({ "plugin": "devto" }));
    let mut thread = article("Rye");
    thread["first_comment"] = json!("More");
    let broken = [
        (ada::content(&["Rye"]), "Title: dev.to requires this"),
        (article(&"a".repeat(129)), "128 characters"),
        (thread, "Remove the first comment"),
    ];
    for (content, words) in broken {
        let failure = ada::schedule(&f.app, &ada::write(&f.app, &content, &[&account]), 600).unwrap_err();
        assert!(failure.message.contains(words), "{failure:?}");
    }

    let post = f.send(&[&account], &article("Rye is back"));
    let job = f.job_when(&post, &account, |job| job["reason"]["reason"] == "plugin");
    assert!(job["reason"]["detail"].as_str().unwrap().contains("dev.to plug-in isn’t installed"), "{job}");
    assert_eq!(f.accounts()[0]["plugin_problem"], job["reason"]["detail"]);
    assert_eq!(f.ask("get_today", json!({}))["blocked"][0]["by"], "plugin");
    f.ask("collect_metrics", json!({}));

    f.ask("install_plugin", json!({ "plugin": "devto" }));
    f.pass(11);
    f.ends(&post, &account, "published");
    assert_eq!(f.server.posts().len(), 1);
    f.ask("collect_metrics", json!({}));
    let insights = f.ask("get_insights", json!({ "filter": { "networks": ["plugin:devto"] } }));
    assert_eq!(insights["totals"]["summary"]["posts"], 1, "{insights}");
}

#[test]
fn a_prepared_post_gets_no_ticket_once_its_plugin_is_disabled() {
    let Some(f) = Fixture::new("devto") else { return };
    let account = f.connect();
    let post = ada::write(&f.app, &article("Rye"), &[&account]);
    ada::schedule(&f.app, &post, 30).unwrap();
    f.ends(&post, &account, "prepared");
    f.ask("enable_plugin", json!({ "plugin": "devto", "enabled": false }));
    f.pass(31);
    let job = f.job_when(&post, &account, |job| job["reason"]["reason"] == "plugin");
    assert_eq!((&job["attempt"], f.server.posts().len()), (&json!(0), 0));
}

#[test]
fn a_faulty_plugin_fails_only_its_own_delivery() {
    let Some(f) = Fixture::new("devto") else { return };
    let faults = [
        ("loops", Misbehaviour::Loops, "too long"),
        ("traps", Misbehaviour::Traps, "crashed"),
        ("rubbish", Misbehaviour::Rubbish, "can't read"),
        ("hasty", Misbehaviour::SendsWithoutTicket, "publish by itself"),
    ];
    let faulty = faults.map(|(id, fault, words)| {
        f.ask("install_plugin", from_file(&wat_plugins::destination(id, &fault)));
        let request = json!({ "plugin": id, "fields": { "site": f.server.url, "token": "a-long-token" } });
        (f.ask("connect_plugin", request)["account"].as_str().unwrap().to_owned(), words)
    });
    let sound = f.connect();
    let all: Vec<&str> = faulty.iter().map(|(account, _)| account.as_str()).chain([sound.as_str()]).collect();
    let post = f.send(&all, &article("Rye"));
    f.ends(&post, &sound, "published");
    for (account, words) in &faulty {
        let job = f.ends(&post, account, "refused");
        assert!(job["reason"]["detail"].as_str().unwrap().contains(words), "{job}");
    }
    assert_eq!(f.server.proxy.asked(|asked| asked.line.starts_with("POST")).len(), 1);
    assert!(f.accounts().iter().all(|view| view["account"]["health"]["state"] == "healthy"));
}

#[test]
fn a_found_post_that_another_unconfirmed_delivery_could_have_made_is_not_claimed() {
    let Some(f) = Fixture::new("devto") else { return };
    let account = f.connect();
    let state_after = |fault, text| {
        f.server.proxy.fault(fault, 1, Service::is_send);
        let is_looked_up = |job: &Value| ada::steps(&f.app, job).contains(&"looked_up".to_owned());
        let post = f.send(&[&account], &article(text));
        f.job_when(&post, &account, is_looked_up);
        ada::jobs(&f.app, &post)[0]["state"].clone()
    };
    assert_eq!(state_after(Fault::NeverArrives, "Rye"), "reconciling");
    assert_eq!(state_after(Fault::AnswerLost, "Spelt"), "published");
    assert_eq!(state_after(Fault::AnswerLost, "Rye"), "reconciling");
    assert_eq!(f.server.posts().len(), 2);
}

#[test]
fn an_update_brings_its_rules_and_cannot_drop_a_signed_field() {
    let (Some(f), Some((manifest, module))) = (Fixture::new("devto"), built_in_files("devto")) else { return };
    let (account, mut content) = (f.connect(), article("Rye"));
    content["options"]["plugin:devto"]["series"] = json!("Bread");
    let post = ada::write(&f.app, &content, &[&account]);
    ada::schedule(&f.app, &post, 120).unwrap();

    let manifest = manifest
        .replace("version = \"", "version = \"9")
        .replace("\"series\"", "\"collection\"")
        .replace("65_000", "5");
    let mut update = from_file(&plugin_host::pack(&manifest, &module).unwrap());
    update["accept"] = json!(true);
    f.ask("install_plugin", update);
    assert!(ada::schedule(&f.app, &ada::write(&f.app, &article("Barley"), &[&account]), 600).is_err());
    f.pass(121);
    let job = f.ends(&post, &account, "refused");
    assert!(job["reason"]["detail"].as_str().unwrap().contains("“series” changed"), "{job}");
}
