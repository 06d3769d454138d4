use serde_json::json;
use testkit::plugin_services::Service;

use super::Fixture;
use crate::ada;

#[test]
fn a_key_connects_one_account_and_each_mistake_is_explained() {
    let Some(f) = Fixture::new("devto") else { return };
    let listed = f.ask("list_networks", json!({})).as_array_mut().unwrap().pop().unwrap();
    assert_eq!(
        [&listed["network"], &listed["plugin"]["fields"][0]["key"], &listed["options"][0]["key"]],
        ["plugin:dev.to", "api_key", "title"]
    );
    let with = |key: &str, value: &str| f.request_with("fields", json!({ "site": f.server.url, key: value }));
    f.fails("connect_plugin", with("api_key", ""), "valid value for “API key”");
    f.fails("connect_plugin", with("api_key", "another-key"), "didn’t accept this login");
    // this field tells the window that the message is translated
    for (key, problem) in [("", "invalid"), ("another-key", "failed")] {
        let failure = f.app.call("connect_plugin", with("api_key", key)).unwrap_err();
        assert_eq!(failure.answer["plugin"], problem);
    }
    f.fails("connect_plugin", with("token", "another-key"), "only these fields: api_key");
    f.fails("connect_plugin", json!({ "plugin": "ghost" }), "isn’t installed");
    f.fails("start_connect", json!({ "network": "plugin:devto" }), "connect_plugin");
    assert_eq!(f.accounts().len(), 0);

    let account = f.connect();
    assert_eq!(f.connect(), account);
    assert_eq!(f.ask("connect_plugin", f.request_with("reconnect", json!(account)))["account"], account);
    f.fails("switch_to_manual", json!({ "account": account }), "only through the plug-in");
    // the same user number on another site is somebody else
    let other = Service::start("devto");
    ada::also_allow(&f.app, &other.url);
    let elsewhere = json!({ "plugin": "devto", "fields": other.fields(), "reconnect": account });
    f.fails("connect_plugin", elsewhere, "account");

    let check = || f.ask("check_connection", json!({ "account": account }));
    assert_eq!(check()["status"], "ok");
    f.server.revoke();
    assert_eq!(check()["needs_reconnect"], true);
}

#[test]
fn channels_are_chosen_from_a_list_or_by_name() {
    let Some(f) = Fixture::new("slack") else { return };
    let offer = f.ask("connect_plugin", f.request.clone());
    assert_eq!((offer["state"].as_str(), f.accounts().len()), (Some("choosing"), 0));
    let chosen = f.ask("choose_accounts", json!({ "flow": offer["flow"], "ids": [offer["choices"][1]["id"]] }));
    let news = &chosen[0]["account"];
    assert_eq!(f.ask("connect_plugin", f.request_with("reconnect", news.clone()))["account"], *news);
    f.fails("connect_plugin", f.request_with("accounts", json!(["random"])), "#general, #news");
    assert_eq!(f.accounts().len(), 1);
    f.ask("connect_plugin", f.request_with("accounts", json!(["general", "#news"])));
    assert_eq!(f.accounts().len(), 2);
}

#[test]
fn a_browser_sign_in_is_renewed_before_a_post() {
    let Some(f) = Fixture::new("google-business-profile") else { return };
    let begun = f.ask("connect_plugin", f.request.clone());
    f.ask("paste_callback", json!({ "url": testkit::platforms::approve(begun["url"].as_str().unwrap()) }));
    let done = f.ask("connect_progress", json!({ "flow": begun["flow"] }));
    let account = done["account"].as_str().unwrap_or_else(|| panic!("{done}"));
    f.pass(3_600);
    f.ends(&f.send(&[account], &ada::content(&["Rye is back"])), account, "published");
    let renewals = f.server.proxy.asked(|asked| asked.text.contains("grant_type=refresh_token"));
    assert_eq!((renewals.len(), f.server.posts().len()), (1, 1));
}
