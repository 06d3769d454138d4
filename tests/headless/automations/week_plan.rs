//! The rule that plans next week.

use jiff::SignedDuration;
use jiff::civil::Weekday;
use jiff::tz::TimeZone;
use serde_json::{Value, json};
use testkit::model::{Reply, ScriptedModel};
use testkit::scripted::now;
use testkit::{TeamServer, until};

use super::{Computer, HOUR, PATIENCE, Rules, time};
use crate::ada::Program as _;
use crate::teams::{bakery, passes};

/// A persona with two slots a week and three ideas.
fn bakery_persona(program: &impl Rules, level: &str) -> Value {
    let persona = program.persona(&program.manual_account(), level);
    let slots = json!([{ "time": "12:00:00", "days": ["TU", "FR"] }]);
    let queue = json!({ "name": "Noon", "persona": persona, "accounts": [], "zone": "UTC", "slots": slots });
    program.does("save_queue", json!({ "text": queue }));
    for title in ["Spelt rolls", "Market stall", "New oven"] {
        program.does("save_idea", json!({ "text": { "title": title, "note": "", "link": "", "tags": [] } }));
    }
    persona
}

/// The recipe, due in three minutes and then daily.
fn recipe(program: &impl Rules, persona: &Value) -> Value {
    let recipes = program.does("list_automation_recipes", json!({}));
    let mut text =
        recipes.as_array().unwrap().iter().find(|one| one["key"] == "plan_next_week").unwrap()["text"].clone();
    let time = (now() + SignedDuration::from_mins(3)).strftime("%H:%M").to_string();
    text["persona"] = persona.clone();
    text["when"] = json!({ "on": "schedule", "time": time, "zone": "UTC" });
    text
}

fn planned(program: &impl Rules) -> Vec<Value> {
    program.does("list_planned_drafts", json!({}))["drafts"].as_array().unwrap().clone()
}

#[test]
fn a_rule_drafts_next_week_and_schedules_nothing_even_on_autopilot() {
    let ada = Computer::new();
    let persona = bakery_persona(&ada, "suggest");
    let mut text = recipe(&ada, &persona);
    let rule = ada.rule(text.clone());
    assert_eq!(ada.does("dry_run_automation", json!({ "automation": rule }))["rows"][0]["why"], "level_suggest");
    ada.clock.sleep_through(HOUR);
    let stopped = ada.awaits(&rule, "stopped");
    assert_eq!((&stopped["why"], ada.post_count()), (&json!("level_suggest"), 0));

    ada.does("set_automation_level", json!({ "persona": persona, "level": "autopilot" }));
    ada.signs(&rule, true);
    assert_eq!(ada.does("dry_run_automation", json!({ "automation": rule }))["rows"][0]["outcome"], "done");
    assert_eq!(ada.post_count(), 0, "a dry run plans nothing");
    let done = ada.retries(&rule, stopped["title"].as_str().unwrap());
    assert_eq!(done["detail"], "Next week’s plan is ready. Review its 2 drafts in the calendar.");
    let day = |at: &Value| TimeZone::UTC.to_datetime(time(at)).date();
    let monday = day(&stopped["at"]).nth_weekday(1, Weekday::Monday).unwrap();
    let drafts = planned(&ada);
    let days: Vec<_> = drafts.iter().map(|draft| monday.until(day(&draft["at"])).unwrap().get_days()).collect();
    assert_eq!(days, [1, 4]);
    assert!(drafts.iter().all(|draft| ada.post(&draft["post"])["status"] == "draft"));

    text["when"] = json!({ "on": "post_published" });
    assert_eq!(ada.call("save_automation", json!({ "text": text })).unwrap_err().code, "rejected");
}

#[test]
fn a_rule_whose_writer_fails_adds_no_passages_and_asks_again() {
    let ada = Computer::new();
    let model = ScriptedModel::start();
    let persona = bakery_persona(&ada, "draft");
    ada.does("choose_model", json!({ "url": model.url(), "model": "relayed" }));
    let post = |text: &str, idea: &str| json!({ "text": text, "support": [idea] });
    let posts =
        [post("Have you tried our spelt rolls?", "Spelt rolls"), post("Come and see the new oven.", "New oven")];
    model.will([Reply::Dropped("{".to_owned()), Reply::text(&json!({ "posts": posts }).to_string())]);
    model.will_say(&["All is well."; 2]);
    let rule = ada.rule(recipe(&ada, &persona));

    // the computer was off when the rule was due
    ada.clock.sleep_through(HOUR);
    until("the first attempt fails", PATIENCE, || ada.runs(&rule).into_iter().find(|run| run["why"] == "error"));
    assert_eq!(ada.post_count(), 0);
    ada.clock.sleep_through(HOUR);
    ada.awaits(&rule, "done");
    let drafts = planned(&ada);
    assert_eq!(drafts.len(), 2);
    assert!(drafts.iter().all(|draft| draft["model"] == "relayed" && ada.post(&draft["post"])["status"] == "draft"));
}

#[test]
#[ignore = "full suite"]
fn a_team_gets_one_plan_and_the_rules_owner_is_told() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let persona = bakery_persona(&ada, "draft");
    ada.settles();
    ben.settles();
    let first = ben.rule(recipe(&ben, &persona));
    passes(HOUR / 15, &server, &[&ada, &ben]);
    ben.check(&first);
    ben.is_told("Rule");
    ben.settles();
    ada.settles();
    assert_eq!((planned(&ada).len(), ada.runs(&first).len()), (2, 1));
    assert!(!ada.told().contains(&"Rule".to_owned()));

    // a colleague's rule for the same week finds it full
    let mut text = recipe(&ada, &persona);
    text["when"]["time"] = json!((now() + SignedDuration::from_mins(7)).strftime("%H:%M").to_string());
    let second = ada.rule(text);
    passes(HOUR / 15, &server, &[&ada, &ben]);
    ada.check(&second);
    assert_eq!(ada.awaits(&second, "skipped")["detail"], "Next week has no free slot.");
    assert_eq!(ada.post_count(), 2);
}
