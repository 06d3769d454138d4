//! A chain has more branches than a scope can name.

use serde_json::{Value, json};
use testkit::picture::upload;

use super::{Agency, MARKER, draft, persona};
use crate::sweep::Sweep;
use crate::{ada, on_both};

on_both!(what_nine_personas_have_is_seen_by_exactly_those, |server| {
    let agency = Agency::new(&server);
    let Agency { ada, ben, cafe, manager, .. } = &agency;
    let (account, mut logo) = (ada::add_manual(ada, "x", MARKER), upload("zenith.png", 1));
    let branches = Vec::from_iter((0..9).map(|number| persona(ada, &format!("Branch {number}"), &json!([account]))));
    let mut file = Value::Null;
    for branch in &branches {
        logo["for_persona"] = branch.clone();
        file = ada.ask("import_image", logo.clone())["id"].take();
    }
    ada.ask("save_audience", json!({ "text": { "name": MARKER, "personas": branches } }));
    let member = Sweep::new(ben, &server);
    let sees = || {
        ada.settles();
        ben.settles();
        let id = file.as_str().unwrap();
        let has = |reply: Value| [MARKER, id].iter().any(|trace| reply.to_string().contains(trace));
        let commands =
            ["list_accounts", "list_media", "list_audiences"].map(|command| has(ben.ask(command, json!({}))));
        let routes = ["/platform-identities", "/media", &format!("/media/{id}")]
            .map(|path| member.run(&format!("GET {path}"), &Value::Null).is_ok_and(has));
        [commands, routes]
    };
    assert_eq!(sees(), [[false; 3]; 2]);

    let last = branches.iter().max_by_key(|branch| branch.as_str()).unwrap();
    agency.grant(manager, &[last]);
    assert_eq!(sees(), [[true; 3]; 2]);
    let mut text = draft("Open today", &Value::Null, &[&account]);
    text["base"]["parts"][0]["images"] = json!([{ "media": file, "alt": "Logo" }]);
    let post = ben.ask("create_post", json!({ "draft": text }))["post"].take();
    ada::schedule(ben, post.as_str().unwrap(), 86_400).unwrap();
    ben.settles();
    // the survey that this causes leaves the post with its writer
    persona(ada, "Branch 9", &json!([account]));
    assert_eq!(sees(), [[true; 3]; 2]);
    assert_eq!(ben.ask("get_post", json!({ "post": post }))["post"]["status"], "scheduled");

    let alone = json!({ "name": "Alone", "color": "fern", "voice": "", "audience": "", "accounts": [] });
    ada.ask("save_persona", json!({ "persona": last, "text": alone }));
    assert_eq!(sees(), [[false, true, true]; 2]);
    agency.grant(manager, &[cafe]);
    assert_eq!(sees(), [[false; 3]; 2]);
});
