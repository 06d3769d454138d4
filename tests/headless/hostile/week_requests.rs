//! A valid request for each command that plans a week.

use serde_json::{Value, json};

use super::NOBODY;

pub(super) fn all() -> Vec<(&'static str, Value)> {
    vec![
        ("plan_week", json!({ "persona": NOBODY, "outline_only": true })),
        ("accept_planned_post", json!({ "persona": NOBODY, "text": "T", "model": "M", "idea": NOBODY })),
        ("draft_week", json!({ "persona": NOBODY, "accounts": [NOBODY], "from": "2030-01-07", "write_only": false })),
        (
            "get_week_brief",
            json!({ "persona": NOBODY, "accounts": [NOBODY], "from": "2030-01-07", "contact_sheet": true }),
        ),
        ("import_week_plan", json!({ "persona": NOBODY, "text": "T", "accounts": [NOBODY], "model": "M" })),
        ("draft_piece", json!({ "persona": NOBODY, "text": "T", "title": "T" })),
        ("compare_plan_formats", json!({ "filter": { "audience": NOBODY } })),
        ("list_questions", json!({ "persona": NOBODY, "more": 1, "introduction": false })),
        ("answer_question", json!({ "persona": NOBODY, "question": "story/tool", "text": "T" })),
        ("skip_question", json!({ "persona": NOBODY, "question": "story/name" })),
        ("copy_questions", json!({ "persona": NOBODY, "questions": ["story/tool"] })),
        ("import_answers", json!({ "persona": NOBODY, "text": "1. T", "preview": true })),
        ("get_dates", json!({ "persona": NOBODY })),
        ("list_countries", json!({ "within": "DE" })),
        ("set_country", json!({ "persona": NOBODY, "country": "DE" })),
        ("tick_holiday", json!({ "persona": NOBODY, "holiday": "halloween", "ticked": true, "lead_days": 7 })),
        ("import_calendar", json!({ "persona": NOBODY, "name": "a.ics", "data": "VA==" })),
        ("refresh_calendar", json!({ "calendar": NOBODY })),
        ("delete_calendar", json!({ "calendar": NOBODY })),
        ("tick_event", json!({ "calendar": NOBODY, "event": "0", "ticked": true })),
        ("list_photo_groups", json!({ "persona": NOBODY })),
        ("describe_photos", json!({ "group": NOBODY, "line": "T" })),
        ("suggest_photo_line", json!({ "group": NOBODY })),
        ("discard_photo_group", json!({ "group": NOBODY })),
        ("watch_photo_folder", json!({ "persona": NOBODY, "folder": "photos" })),
        ("check_photo_folder", json!({ "persona": NOBODY })),
        ("get_photo_folder", json!({ "persona": NOBODY })),
        ("preview_review", json!({ "persona": NOBODY, "from": "2031-01-01", "to": "2031-01-07" })),
        ("export_review", json!({ "persona": NOBODY, "posts": [NOBODY], "language": "german", "note": "Hello" })),
        ("import_review", json!({ "reply": "[REF1-BCDFG]" })),
        ("list_client_reviews", json!({})),
        ("list_client_posts", json!({ "post": NOBODY })),
        ("require_client_approval", json!({ "persona": NOBODY, "required": true })),
        ("cancel_draft_week", json!({ "persona": NOBODY })),
        ("list_planned_drafts", json!({ "persona": NOBODY })),
        ("keep_planned_draft", json!({ "post": NOBODY, "kept": true })),
        ("move_planned_draft", json!({ "post": NOBODY, "when": { "local": "2030-01-07T09:00:00", "zone": "UTC" } })),
        ("replace_planned_draft", json!({ "post": NOBODY, "with": "topic" })),
        ("discard_planned_drafts", json!({ "posts": [NOBODY] })),
        ("schedule_planned_drafts", json!({ "drafts": [{ "post": NOBODY, "seen": "0".repeat(64) }] })),
        ("list_plan_lessons", json!({ "persona": NOBODY })),
        ("forget_plan_lessons", json!({ "persona": NOBODY, "lesson": "emoji" })),
        ("get_suggested_name", json!({ "persona": NOBODY })),
        ("answer_suggested_name", json!({ "persona": NOBODY, "accept": false })),
    ]
}
