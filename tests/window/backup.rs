//! Ada backs up to a drive and restores on a new computer, or gets her work back without ever having set a backup up.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use testkit::gotosocial::GoToSocial;
use testkit::until;
use testkit::window::{Window, key};

use crate::desk::{Desk, PATIENCE, add_manual, by_id, create_post};
use crate::week_chat::{answer, menu_posts};
use crate::week_plan::{MENU, drafts, shows};

#[test]
#[ignore = "full suite"]
fn ada_backs_up_and_restores_on_a_new_computer() {
    let Some(desk) = Desk::new() else { return };
    let (drive, server) = (tempfile::tempdir().unwrap(), GoToSocial::start());
    let folder = drive.path().to_str().unwrap();
    let old = desk.open();
    old.see("Welcome to Sendoff");
    let lost = old.call("create_vault", &json!({ "protection": { "protection": "keyring" } }));
    old.call("finish_welcome", &json!({}));
    let data = STANDARD.encode(testkit::picture::png(64, 48, 1));
    old.call("import_image", &json!({ "name": "rye.png", "data": data }));
    let account = server.connect(|command, body| old.call(command, &body));
    let [rye, _] = ["Rye is back", "Closed on Monday"].map(|text| {
        let post = create_post(&old, text, &[json!(account)])["post"].take();
        let now: jiff::Timestamp = old.call("get_program", &json!({}))["now"].as_str().unwrap().parse().unwrap();
        let local = (now + jiff::SignedDuration::from_hours(2)).strftime("%Y-%m-%dT%H:%M:00").to_string();
        old.call(
            "schedule_post",
            &json!({ "post": post, "read": 1, "when": { "local": local, "zone": "UTC", "fold": "first" } }),
        )
    });
    old.show("#/settings/data", "#backups");
    old.button("Set up backups").click();
    old.see("Without it, you can’t restore");
    old.shot("backup-key-first");
    old.button("Show recovery key").click();
    let saved = json!({ "key": old.find("//*[@class='recovery-key']").read().replace('\n', " ") });
    old.shot("backup-key");
    old.button("I’ve saved it").click();
    old.find("//*[@id='backup-folder']").write(folder);
    old.shot("backup-set-up");
    old.press(&[key::ENTER]);
    old.see("Test restore passed");
    old.shot("backup-done");
    old.show("#/", ".today");
    std::fs::remove_dir_all(desk.profile().join("media")).unwrap();
    old.call("back_up_workspace", &json!({}));
    old.see("Missing or damaged files on this computer (1)");
    old.see("rye.png");
    old.shot("backup-repair");
    old.button("Repair from backup").click();
    old.see("All files are intact again");
    old.show("#/settings/data", "#backups");
    old.button("Manage backups").click();
    let repository = std::fs::read_dir(drive.path().join("sendoff-backup")).unwrap().next().unwrap().unwrap().path();
    std::fs::remove_dir_all(repository.join("data")).unwrap();
    old.button("Test a restore").click();
    old.see("missing or truncated");
    old.show("#/", ".today");
    old.see("Your recent work isn’t backed up");
    old.shot("backup-warning");
    old.call("back_up_workspace", &json!({}));
    old.call("publish_now", &json!({ "post": rye["post"], "read": rye["version"] }));
    until("it is published", PATIENCE, || server.thread("Rye").pop());
    old.kill();

    let new = desk.open_other();
    new.see("Welcome to Sendoff");
    new.shot("restore-welcome");
    let find_with = |key: &Value| {
        new.button("Restore a backup").click();
        new.find("//*[@id='backup-folder']").write(folder);
        new.find("//*[@id='restore-key']").write(key["key"].as_str().unwrap());
        new.press(&[key::ENTER]);
    };
    find_with(&lost);
    new.see("This recovery key doesn’t open the backup");
    new.shot("restore-wrong-key");
    new.press(&[key::ESCAPE]);
    new.button("Close anyway").click();
    find_with(&saved);
    new.see("The latest is first");
    new.shot("restore-choose");
    new.find("//*[@id='restore-submit']").click();
    new.see("This workspace is a copy or was restored");
    new.shot("restore-today");
    new.button("Review and resume").click();
    new.see("Already published (1)");
    new.see("Still to go out (1)");
    new.find("//*[@id='restore-stopped']").click();
    new.shot("restore-review");
    new.find("//*[@id='restore-resume']").click();
    until("publishing is resumed", PATIENCE, || {
        (new.call("get_program", &json!({}))["publishing"]["state"] == "running").then_some(())
    });
    assert_eq!(new.call("get_post", &json!({ "post": rye["post"] }))["post"]["status"], "published");
}

#[test]
fn a_new_owner_loses_the_workspace_folder_and_gets_the_week_back() {
    let Some(mut desk) = Desk::new() else { return };
    let home = desk.own_home();
    let old = desk.open_standard();
    old.see("Welcome to Sendoff");
    old.resize(1280, 900);
    old.button("Start writing").click();
    old.field("Text of part 1");
    let week = schedule_a_week(&old);
    let before = posts_and_pictures(&old, &week);

    old.find("//nav//a[.='Save the key']").click();
    old.button("Show recovery key").click();
    let recovery_key = old.find("//*[@class='recovery-key']").read().replace('\n', " ");
    let time = |at: &Value| at.as_str().map(|at| at.parse::<jiff::Timestamp>().unwrap());
    let saved_at = time(&old.call("get_program", &json!({}))["now"]);
    old.button("I’ve saved it").click();
    until("the week is backed up", 3 * PATIENCE, || {
        (time(&old.call("get_backup_status", &json!({}))["last_good"]["at"]) > saved_at).then_some(())
    });
    shows(&old, "#backup-location", 1);
    old.shot("backup-offer");
    old.kill();
    std::fs::remove_dir_all(home.join(".local/share/sendoff")).unwrap();

    let new = desk.open_standard();
    new.see("This computer has a backup");
    new.shot("restore-found");
    by_id(&new, "welcome-restore").click();
    new.see("Sendoff found its backups");
    new.shot("restore-default");
    by_id(&new, "restore-submit").click();
    new.see("The latest is first");
    by_id(&new, "restore-submit").click();
    new.see_within("This workspace is a copy or was restored", 3 * PATIENCE);
    assert!(posts_and_pictures(&new, &week) == before, "a post or a picture has changed");
    new.call("confirm_recovery_key", &json!({ "key": recovery_key }));
    until("it is encrypted again", PATIENCE, || {
        (new.call("get_encryption", &json!({}))["state"] == "encrypted").then_some(())
    });
}

#[test]
#[ignore = "full suite"]
fn a_new_owner_without_a_keyring_types_the_passphrase_once_to_restore() {
    const PASSPHRASE: &str = "nine loaves and a lamp";
    let Some(mut desk) = Desk::new() else { return };
    let home = desk.own_home();
    desk.without_keyring();
    let old = desk.open_standard();
    old.see("Welcome to Sendoff");
    old.call("create_vault", &json!({ "protection": { "protection": "passphrase", "passphrase": PASSPHRASE } }));
    old.call("finish_welcome", &json!({}));
    create_post(&old, "Rye is back", &[]);
    until("the draft is backed up", 3 * PATIENCE, || {
        old.call("get_backup_status", &json!({}))["tested_at"].is_string().then_some(())
    });
    old.kill();
    std::fs::remove_dir_all(home.join(".local/share/sendoff")).unwrap();

    let new = desk.open_standard();
    new.see("This computer has a backup");
    by_id(&new, "welcome-restore").click();
    by_id(&new, "restore-passphrase").write(PASSPHRASE);
    by_id(&new, "restore-submit").click();
    new.see("Keep your logins safe");
    by_id(&new, "restore-submit").click();
    new.see_within("This workspace is a copy or was restored", 3 * PATIENCE);
}

#[test]
#[ignore = "full suite"]
fn a_restore_with_the_recovery_key_asks_for_a_new_passphrase_if_there_is_no_keyring() {
    let Some(mut desk) = Desk::new() else { return };
    let home = desk.own_home();
    desk.without_keyring();
    let old = desk.open_standard();
    old.see("Welcome to Sendoff");
    let protection = json!({ "protection": "passphrase", "passphrase": "a forgotten one" });
    let key = old.call("create_vault", &json!({ "protection": protection }))["key"].take();
    old.call("confirm_recovery_key", &json!({ "key": key }));
    old.call("finish_welcome", &json!({}));
    create_post(&old, "Rye is back", &[]);
    until("the draft is backed up", 3 * PATIENCE, || {
        old.call("get_backup_status", &json!({}))["tested_at"].is_string().then_some(())
    });
    old.kill();
    std::fs::remove_dir_all(home.join(".local/share/sendoff")).unwrap();

    let new = desk.open_standard();
    new.see("This computer has a backup");
    by_id(&new, "welcome-restore").click();
    new.see("Sendoff found its backups");
    by_id(&new, "restore-key").write(key.as_str().unwrap());
    by_id(&new, "restore-submit").click();
    new.see("Keep your logins safe");
    by_id(&new, "restore-submit").click();
    new.see("Choose a passphrase");
    shows(&new, "dialog .notice.bad", 0);
    for field in ["passphrase", "passphrase-again"] {
        by_id(&new, field).write("nine loaves and a lamp");
    }
    by_id(&new, "restore-submit").click();
    new.see_within("This workspace is a copy or was restored", 3 * PATIENCE);
}

/// Returns the planned drafts.
fn schedule_a_week(window: &Window) -> Vec<Value> {
    let account = add_manual(window, "linkedin", "Ada bakes");
    let text = json!({ "name": "Bakery", "color": "fern", "voice": "", "audience": "", "accounts": [account] });
    window.call("save_persona", &json!({ "persona": null, "text": text }));
    let persona = window.call("list_personas", &json!({}))[0]["persona"]["id"].take();
    window.call("save_fact", &json!({ "persona": persona, "title": "Menu", "text": MENU }));
    let brief = window.call("get_week_brief", &json!({}))["text"].take();
    window.call("import_week_plan", &json!({ "text": answer(brief.as_str().unwrap(), menu_posts()) }));
    window.show("#/calendar/plan", "#week-plan");
    shows(window, "#week-plan[data-writing='false'] .planned-post img", 7);
    let week = drafts(window);
    by_id(window, "plan-schedule-all").click();
    by_id(window, "plan-outcome");
    assert_eq!(window.call("count_posts", &json!({}))["scheduled"], 7, "{week:#?}");
    week
}

fn posts_and_pictures(window: &Window, week: &[Value]) -> Vec<Value> {
    let read = |planned: &Value| {
        let post = window.call("get_post", &json!({ "post": planned["post"] }))["post"].take();
        let picture = window.call("get_image", &json!({ "media": planned["image"]["media"], "size": "full" }));
        json!([post["draft"], post["status"], picture["data"]])
    };
    week.iter().map(read).collect()
}
