//! A website's reading, the feedback on a plan and a draft's checks go wherever their persona goes.

use serde_json::{Value, json};
use testkit::TeamServer;
use testkit::sites::Site;

use super::website::{ABOUT, allow};
use super::week_plan::{drafts, next_week, set_up};
use crate::ada::{self, Program, ask};
use crate::teams::bakery;

/// For each kind, the command that shows it and a persona that has one.
pub struct WeekDocuments([(&'static str, Value); 3]);

impl WeekDocuments {
    pub fn store(program: &impl Program) -> Self {
        let planner = set_up(program, &["linkedin"]);
        let brief = ask(program, "get_week_brief", json!({ "from": next_week() }));
        let slot = |at: usize| brief["slots"][at]["local"].as_str().unwrap().replace('T', " ");
        let posts = json!([
            { "slot": slot(0), "text": "Our seeded rye is vegan.", "support": ["Our seeded rye costs £5.20"] },
            { "slot": slot(1), "text": "Sit under our tree.", "support": ["Twenty seats stand beneath an old walnut tree."] },
        ]);
        ask(program, "import_week_plan", json!({ "text": posts.to_string() }));
        let week = drafts(program);
        ask(program, "confirm_plan_warning", json!({ "post": week[0]["post"], "words": "vegan", "confirmed": true }));
        ask(program, "discard_planned_drafts", json!({ "posts": [week[1]["post"]] }));
        ask(program, "explain_discard", json!({ "post": week[1]["post"], "reason": "not_our_voice" }));

        let site = Site::empty();
        site.put("/", 200, format!("<nav><a href=/menu>Menu</a></nav>{ABOUT}"));
        site.put("/menu", 404, "");
        allow(program, &site.exception());
        let read = ask(program, "read_website", json!({ "url": site.url() }));
        let request = json!({ "proposal": read["proposal"], "pages": read["pages"], "unread": read["unread"] });
        let reader = ask(program, "accept_website", request)["persona"].take();
        Self([("get_website", reader), ("list_plan_feedback", planner.clone()), ("list_plan_warnings", planner)])
    }

    #[track_caller]
    pub fn are_shown_by(&self, program: &impl Program) {
        let [website, feedback, checks] =
            self.0.each_ref().map(|(command, persona)| ask(program, command, json!({ "persona": persona })));
        assert_eq!(website["unread"][0]["reason"], "not_found", "{website}");
        assert_eq!(feedback[0]["sentence"], "You discarded 1 draft because of the voice.", "{feedback}");
        assert_eq!(checks["drafts"][0]["warnings"][0]["confirmed"], true, "{checks}");
    }
}

#[test]
#[ignore = "full suite"]
fn a_colleague_gets_them() {
    let Some(server) = TeamServer::start() else { return };
    let (ada, ben) = bakery(&server);
    let documents = WeekDocuments::store(&ada);
    ada.settles();
    ben.settles();
    documents.are_shown_by(&ben);
}

#[test]
fn they_leave_with_their_persona_and_return_with_it() {
    let (_folder, _, _, program) = ada::start();
    let documents = WeekDocuments::store(&program);
    for (command, persona) in &documents.0 {
        let deleted = ask(&program, "delete_persona", json!({ "persona": persona }));
        let shown = program.call(command, json!({ "persona": persona })).ok();
        assert!(shown.as_ref().is_none_or(Value::is_null), "{command}: {shown:?}");
        ask(&program, "undo", json!({ "undo": deleted["undo"] }));
    }
    documents.are_shown_by(&program);
}
