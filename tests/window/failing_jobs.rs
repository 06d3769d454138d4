//! Today names background jobs that keep failing, and says whether posts are affected.

use serde_json::json;

use crate::desk::Desk;

#[test]
fn today_names_the_failing_jobs() {
    let Some(mut desk) = Desk::new() else { return };
    desk.set("SENDOFF_PANIC_IN", "trends,inbox");
    let window = desk.open();
    window.button("Start writing").click();
    window.field("Text of part 1");
    window.show("#/", ".today");
    window.see("Some background work keeps failing: Inbox, Trends.");
    window.see("Scheduled posts still go out.");
    window.see("Sendoff keeps retrying.");
    assert_eq!(window.call("get_program", &json!({}))["failing_jobs"], json!(["inbox", "trends"]));
    window.shot("failing-jobs");
}
