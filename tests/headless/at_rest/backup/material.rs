//! Questions, groups of photos, dates and what a plan keeps go wherever their workspace goes.

use std::fs;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};
use testkit::machine::Machine;
use testkit::picture::{camera_jpeg, scene};

use super::Drive;
use crate::ada::ask;
use crate::assistant::week_documents::WeekDocuments;
use crate::assistant::week_plan::{next_week, set_up};
use crate::computer::Computer;

fn material(app: &Computer) -> Value {
    let (dates, groups) = (ask(app, "get_dates", json!({})), ask(app, "list_photo_groups", json!({})));
    let photo = ask(app, "get_image", json!({ "media": groups[0]["photos"][0], "size": "full" }));
    let holidays = dates["holidays"].as_array().unwrap().iter().filter(|holiday| holiday["ticked"] == true);
    let questions = ask(app, "list_questions", json!({ "introduction": true }));
    json!([questions["questions"], groups, photo, holidays.count().min(1), dates["calendars"][0]["events"]])
}

#[test]
#[ignore = "full suite"]
fn questions_photos_and_dates_survive_an_export_a_restore_and_a_move() {
    let (app, folder) = (Computer::with_vault(), tempfile::tempdir().unwrap());
    set_up(&app, &[]);
    fs::write(folder.path().join("a.jpg"), camera_jpeg(&scene(400, 300, 1), Some("2026:05:03 07:00:00"))).unwrap();
    let file =
        format!("BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Open day\nDTSTART:{}\nEND:VEVENT\nEND:VCALENDAR", next_week());
    for (command, body) in [
        ("answer_question", json!({ "question": "introduction/start", "text": "At a market stall" })),
        ("skip_question", json!({ "question": "introduction/work" })),
        ("watch_photo_folder", json!({ "folder": folder.path() })),
        ("check_photo_folder", json!({})),
        ("set_country", json!({ "country": "DE" })),
        ("tick_holiday", json!({ "holiday": "halloween" })),
        ("import_calendar", json!({ "name": "events.ics", "data": BASE64.encode(file) })),
    ] {
        ask(&app, command, body);
    }
    let before = material(&app);
    let export = fs::read_to_string(ask(&app, "export_all", json!({}))["path"].as_str().unwrap()).unwrap();
    for part in ["introduction/work", "At a market stall", "2026-05-03T07:00:00", "halloween", "Open day"] {
        assert!(export.contains(part), "{part}");
    }
    assert_eq!(material(&Computer::restored(&Drive::with_backup(&app))), before);

    let machine = Machine::start();
    ask(&app, "pair_machine", json!({ "code": machine.first_code() }));
    ask(&app, "move_to_machine", json!({}));
    assert_eq!(material(&app), before);
    assert_eq!(ask(&app, "check_photo_folder", json!({}))["added"], 0);
    ask(&app, "watch_photo_folder", json!({ "folder": null }));
    ask(&app, "take_back_workspace", json!({}));
    assert_eq!(material(&app), before);
    assert_eq!(ask(&app, "get_photo_folder", json!({})), Value::Null, "the folder isn't watched again");
}

#[test]
fn a_websites_reading_and_a_plans_feedback_and_checks_survive_an_export_and_a_restore() {
    let app = Computer::with_vault();
    let documents = WeekDocuments::store(&app);
    let export = fs::read_to_string(ask(&app, "export_all", json!({}))["path"].as_str().unwrap()).unwrap();
    for kind in ["website_reading", "plan_feedback", "draft_checks"] {
        assert!(export.contains(kind), "{kind}");
    }
    documents.are_shown_by(&Computer::restored(&Drive::with_backup(&app)));
}
