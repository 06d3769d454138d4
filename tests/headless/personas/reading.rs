//! Every reading command either follows the persona or is listed as not doing so.

use contract::personas::follows_persona;
use contract::{Access, TABLE};
use serde_json::{Value, json};

use super::{ask_for, list};
use crate::ada::{ask, start};

/// They read what their request names, or are about the whole workspace or this computer.
const UNSCOPED: &str = "
    get_pause get_program open_link export_all list_changes get_encryption connect_progress list_avatars list_senders
    preview_account_removal list_networks list_organisation_apps list_option_choices get_media_host list_uploads
    get_post_cost get_backup_status list_backups check_restore list_personas list_persona_summaries
    get_persona_brand list_fonts list_shared get_fact search_facts check_facts check_post_facts get_voice preview_prompt
    watch_model_job check_voice get_assistant list_models find_model_servers list_sent_prompts get_post find_repeats
    get_service_key get_model_options writer_sign_in_progress check_first_comment get_stay_awake get_proxy check_policies
    list_versions get_version list_shorteners list_post_edits list_reposts get_instagram_grid get_tile_image get_thumbnails
    get_post_summaries get_post_details
    get_image transfer_progress get_post_metrics open_report save_report_as list_services preview_series next_slots
    list_comments find_emoji list_automation_problems dry_run_automation list_automation_recipes export_automation
    save_claude_bundle
    get_reply_form check_reply detect_language list_plugins detect_bursts read_video get_video_preview
    get_story get_reel get_subtitles get_video_tools get_ffmpeg
    encode_progress export_attachment get_video_frame get_teams team_sign_in_progress open_account prove_factor
    get_server_email get_client_guests
    get_machines get_team list_unsent list_invitations list_publishers list_devices list_present list_chains
    get_approval get_single_sign_on list_identity_providers get_sign_in_policy get_scim export_my_data
    prove_factor_at get_privacy preview_retention export_organisation list_api_tokens list_connected_apps
    list_oauth_apps list_webhooks list_webhook_deliveries get_plan get_subscription preview_plan_change get_brand
    get_white_label list_client_links get_phone_link list_guests list_guest_links list_audit export_audit
    get_conversation list_conversation_viewers get_job_log save_images get_machine_backup get_alarms get_phone_posts
    preview_posts_change check_move get_headline_font get_website find_cards get_file_texts list_countries
    get_phone_page get_look preview_look get_card_design list_cards_to_redraw get_suggested_name
    get_replaced_name list_posted_early list_posts_outside_days";

/// They need a model or a file.
const NOT_RUN: [&str; 5] =
    ["get_photo_folder", "get_media", "find_posts_by_meaning", "preview_import", "preview_subtitles"];
/// The sample has nothing that a persona would filter out of them.
const SAME_IN_SAMPLE: [&str; 17] = [
    // for much of the year
    "list_gift_days",
    "get_automatic_publishing",
    "list_outdated_computers",
    "get_week_reels",
    "list_reel_renders",
    "get_missed_posts",
    "list_unplanned_accounts",
    "list_remote_warnings",
    "list_campaigns",
    "get_upcoming",
    "list_trash",
    "list_zone_changes",
    "list_report_presets",
    "list_series",
    "list_reply_bursts",
    "list_searches",
    "list_item_questions",
];

#[test]
fn every_reading_command_says_whether_it_follows_the_persona() {
    let unscoped: Vec<_> = UNSCOPED.split_whitespace().collect();
    let reading = TABLE.iter().filter(|row| matches!(row.access, Access::Reads(_))).map(|row| row.name);
    let undecided: Vec<_> = reading.filter(|name| follows_persona(name) == unscoped.contains(name)).collect();
    assert!(undecided.is_empty(), "list these in either FOLLOWING or UNSCOPED: {undecided:?}");
}

#[test]
fn no_reading_command_shows_another_personas_part_of_the_sample() {
    let (_folder, _ground, _clock, app) = start();
    ask(&app, "open_sample", json!({}));
    let today = super::today(&app);
    let conversation =
        ask(&app, "list_conversations", json!({ "network": "bluesky" }))["conversations"][0]["id"].take();
    ask(&app, "reply_to_conversation", json!({ "conversation": conversation, "text": "Thank you" }));
    let campaign = ask(&app, "list_campaigns", json!({}))[0]["id"].take();
    let files = ask(&app, "list_media", json!({}));
    let photo = &list(&files["lines"]).iter().find(|line| line["kind"] == "jpeg").unwrap()["media"];
    let request = |name: &str| match name {
        "preview_photo_logo" => json!({ "edit": { "media": photo, "logo": "top_left" } }),
        "get_photo_logo" => json!({ "media": photo }),
        "list_posts" => json!({ "filter": {}, "limit": 200 }),
        "find_posts" => json!({ "text": "the", "limit": 50 }),
        "find_external_posts" | "find_hashtags" => json!({ "text": "" }),
        "find_people" => json!({ "text": "old", "accounts": [], "ask": false }),
        "get_calendar" => {
            json!({ "from": today - jiff::Span::new().days(20), "to": today + jiff::Span::new().days(20), "filter": {} })
        }
        "preview_card" => json!({ "slide": { "template": "statement" }, "side": 200 }),
        "preview_design" => json!({ "card": { "slide": { "template": "statement" }, "side": 200 } }),
        "get_campaign_results" => json!({ "campaign": campaign }),
        "export_posts" => json!({ "filter": {}, "format": "table" }),
        "export_report" => json!({ "format": "csv" }),
        "get_chat_request" => json!({ "command": { "export_report": {} } }),
        _ => json!({}),
    };
    let read = |persona: &Value, name: &str| {
        let reply = ask_for(&app, persona, name, request(name));
        reply["path"].as_str().map_or_else(|| reply.to_string(), |path| std::fs::read_to_string(path).unwrap())
    };
    let (personas, posts) = (ask(&app, "list_personas", json!({})), ask(&app, "list_posts", request("list_posts")));
    let (shop, founder) = (&personas[0]["persona"], &personas[2]["persona"]);
    let mut same = Vec::new();
    let following = TABLE.iter().filter(|row| matches!(row.access, Access::Reads(_)) && follows_persona(row.name));
    for name in following.map(|row| row.name).filter(|name| !NOT_RUN.contains(name)) {
        // lessons and briefs exist only for one persona at a time
        let baseline = if [
            "list_plan_lessons",
            "list_plan_photos",
            "list_plan_warnings",
            "get_week_schedule",
            "get_week_reels",
            "get_last_look",
            "get_second_reading",
            "list_plan_feedback",
            "get_plan_settings",
            "list_questions",
            "list_open_ideas",
            "list_news",
            "list_notes",
            "list_promotions",
            "list_post_changes",
            "list_shots",
            "get_change_request",
            "get_dates",
            "preview_review",
            "get_week_brief",
        ]
        .contains(&name)
        {
            &shop["id"]
        } else {
            &Value::Null
        };
        let (all, mut differs) = (read(baseline, name), false);
        for (own, other) in [(shop, founder), (founder, shop)] {
            let reply = read(&own["id"], name);
            let posts = list(&posts["lines"]).iter().filter(|line| line["persona"] == other["id"]);
            for id in posts.map(|line| &line["post"]).chain(list(&other["text"]["accounts"])) {
                assert!(!reply.contains(id.as_str().unwrap()), "{name} shows {id}: {reply}");
            }
            for owned in [format!("\"persona\":{}", other["id"]), format!("\"personas\":[{}]", other["id"])] {
                assert!(!reply.contains(&owned), "{name} shows {owned}: {reply}");
            }
            differs |= reply != all;
        }
        same.extend((!differs && !SAME_IN_SAMPLE.contains(&name)).then_some(name));
    }
    assert!(same.is_empty(), "these ignore the persona: {same:?}");

    for row in list(&ask(&app, "list_persona_summaries", json!({}))) {
        let of = |name| ask_for(&app, &row["persona"], name, json!({}));
        let counts = of("count_posts");
        let sum = |states: &[&str]| states.iter().filter_map(|state| counts[state].as_u64()).sum::<u64>();
        assert_eq!(row["inbox"], of("get_inbox_summary")["open"]);
        assert_eq!(row["failed"], sum(&["failed", "missed", "unsure"]));
        assert_eq!(row["approvals"], sum(&["in_review", "changes_requested"]));
        assert_eq!(row["manual"], sum(&["your_turn"]));
    }
}
