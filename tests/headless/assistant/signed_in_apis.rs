//! The model client against the scripted APIs of a ChatGPT plan and of OpenRouter.

use std::time::Duration;

use llm::open_router::Providers;
use llm::tool_calls::ToolDefinition;
use llm::{Answer, Connections, Endpoint, Error, Message, Role};
use serde_json::{Value, json};
use testkit::block_on;
use testkit::model::chatgpt::{self, MODELS};
use testkit::model::open_router::{self, Offer, PRIVATE, TRAINS};
use testkit::model::{Reply, ScriptedModel, TOKENS};
use testkit::scripted::Request;

const TOKEN: &str = "a-valid-token";
const PATIENCE: Duration = Duration::from_secs(30);

fn endpoint(server: &ScriptedModel) -> Endpoint {
    Connections::default().endpoint(&server.url(), &[]).unwrap().with_retries(|_| async {})
}

fn plan() -> (ScriptedModel, Endpoint) {
    let server = ScriptedModel::chatgpt(|token| token == TOKEN);
    let endpoint = endpoint(&server).with_plan_token(TOKEN);
    (server, endpoint)
}

fn router(offer: Offer) -> (ScriptedModel, Endpoint) {
    let server = ScriptedModel::open_router(offer, |key| key == TOKEN);
    let endpoint = endpoint(&server).with_key(TOKEN).with_providers(Providers::default());
    (server, endpoint)
}

fn message(role: Role, text: &str) -> Message {
    Message::new(role, text.to_owned())
}

/// The answer or the name of the error, and the last text that was shown.
fn chat(endpoint: &Endpoint, model: &str) -> (Result<Answer, String>, String) {
    let mut shown = String::new();
    let messages = [message(Role::System, "Be brief."), message(Role::User, "What is back?")];
    let answer = block_on(endpoint.chat(model, &messages, 100, PATIENCE, |text| text.clone_into(&mut shown)));
    (answer.map_err(|error| name_of(&error)), shown)
}

fn name_of(error: &Error) -> String {
    format!("{error:?}").split('(').next().unwrap().to_owned()
}

fn bodies(server: &ScriptedModel) -> Vec<Value> {
    server.take_requests().iter().map(Request::json).collect()
}

#[test]
fn a_plan_lists_its_models_and_none_counts_as_local() {
    let (server, plan) = plan();
    assert_eq!(block_on(plan.list()).unwrap().models, MODELS.map(|model| (model.to_owned(), false)));
    assert!(!block_on(plan.is_local(MODELS[0])).unwrap() && !plan.is_self_hosted());
    let expired = endpoint(&server).with_plan_token("expired");
    assert_eq!(name_of(&block_on(expired.list()).unwrap_err()), "LoginEnded");
}

#[test]
fn a_plan_sees_a_picture_and_calls_tools_in_requests_that_openais_types_allow() {
    let (server, plan) = plan();
    let parameters = json!({ "type": "object", "properties": { "words": { "type": "string" } } });
    let tools = [ToolDefinition { name: "find_posts", description: "Finds posts.", parameters }];
    let picture = Message { image: Some("data:image/png;base64,AAAA".to_owned()), ..message(Role::User, "Like this?") };
    let mut messages = vec![message(Role::System, "Be brief."), message(Role::System, "Be kind."), picture];
    let calls = [("find_posts", json!({ "words": "rye bread" })), ("find_posts", json!({}))];
    server.will([Reply::calls(&calls), Reply::text("Two posts."), Reply::text("Yes.")]);
    let ask = |messages: &[Message]| {
        let shown = |text: &str| assert!(!text.contains(chatgpt::COMMENTARY));
        block_on(plan.chat_with_tools(MODELS[0], messages, &tools, 100, PATIENCE, shown)).unwrap()
    };

    let first = ask(&messages);
    let read = first.tool_calls.calls.iter().map(|call| (call.name.as_str(), json!(call.arguments())));
    assert_eq!(read.collect::<Vec<_>>(), calls);
    messages.push(Message { tool_calls: first.tool_calls.clone(), ..message(Role::Assistant, &first.text) });
    messages.extend(first.tool_calls.calls.iter().map(|call| Message::result_of(call, "[]".to_owned())));
    let second = ask(&messages);
    assert_eq!((second.text.as_str(), second.tokens), ("Two posts.", Some(TOKENS)));
    messages.extend([message(Role::Assistant, &second.text), message(Role::System, "Answer now.")]);
    assert_eq!(ask(&messages).text, "Yes.");

    let mut sent = bodies(&server);
    assert_eq!(sent[0]["instructions"], "Be brief.\n\nBe kind.");
    assert_eq!(sent[0]["input"][0]["content"][1]["image_url"], "data:image/png;base64,AAAA");
    // the last request shows that the check can object
    sent.push(json!({ "model": MODELS[0], "stream": true, "input": [], "max_tokens": 1 }));
    let Some(objections) = chatgpt::objections(&sent) else { return };
    assert!(objections.lines().count() == 1 && objections.contains("max_tokens"), "{objections}");
}

#[test]
fn each_error_of_a_plan_is_told_apart_before_and_in_the_stream() {
    use chatgpt::Fault;

    let (server, plan) = plan();
    for (fault, expected, attempts) in [
        (Fault::UsedUp, "PlanUsedUp", 1),
        (Fault::MemberUsedUp, "PlanUsedUp", 1),
        (Fault::Ineligible, "PlanIneligible", 1),
        (Fault::UsageUnavailable, "RateLimited", 4),
        (Fault::UserUnavailable, "RateLimited", 4),
        (Fault::InvalidUser, "LoginEnded", 1),
        (Fault::ScopeMissing, "LoginEnded", 1),
        (Fault::InvalidContext, "LoginEnded", 1),
        (Fault::UnsupportedCapability, "Refused", 1),
        (Fault::UnsupportedRoute, "Refused", 1),
    ] {
        let cases =
            [(fault.at_once(), "", attempts), (fault.after(""), "", attempts), (fault.after("Rye is"), "Rye is", 1)];
        for (reply, text, attempts) in cases {
            server.will(vec![reply; attempts]);
            assert_eq!(chat(&plan, MODELS[0]), (Err(expected.to_owned()), text.to_owned()), "{fault:?}");
            assert_eq!(server.take_requests().len(), attempts, "{fault:?}");
        }
    }
    for (status, expected, attempts) in [(401, "LoginEnded", 1), (403, "PlanIneligible", 1), (503, "RateLimited", 4)] {
        server.will(vec![chatgpt::not_admitted(status); attempts]);
        assert_eq!(chat(&plan, MODELS[0]).0.unwrap_err(), expected);
        assert_eq!(server.take_requests().len(), attempts);
    }
}

#[test]
fn a_stream_that_does_not_complete_is_an_error_and_its_text_has_been_shown() {
    let (server, plan) = plan();
    let ends = |reason| Reply::deltas([json!({ "content": "Rye is" })], reason);
    let dropped = Reply::Dropped("Rye is".to_owned());
    for (reply, expected) in
        [(dropped, "Interrupted"), (ends("length"), "Interrupted"), (ends("content_filter"), "Blocked")]
    {
        server.will([reply]);
        assert_eq!(chat(&plan, MODELS[0]), (Err(expected.to_owned()), "Rye is".to_owned()));
    }
}

#[test]
fn text_is_shown_while_the_stream_is_held() {
    let (server, plan) = plan();
    let (reply, gate) = Reply::held("Rye is ", Reply::text("back."));
    server.will([reply]);
    let release = |text: &str| {
        if text == "Rye is " {
            gate.open();
        }
    };
    let answer = block_on(plan.chat(MODELS[0], &[message(Role::User, "What is back?")], 100, PATIENCE, release));
    assert_eq!(answer.unwrap().text, "Rye is back.");
}

#[test]
fn open_router_says_which_free_models_are_private_and_uses_no_other_unasked() {
    let free = |endpoint: &Endpoint| -> Vec<_> {
        block_on(endpoint.free_models()).unwrap().into_iter().map(|model| (model.id, model.is_private)).collect()
    };
    assert!(free(&router(Offer::NonePrivate).1).iter().all(|(_, is_private)| !is_private));
    let (server, router) = router(Offer::SomePrivate);
    assert_eq!(free(&router), [(PRIVATE.to_owned(), true), (TRAINS.to_owned(), false)]);
    assert!(!block_on(router.is_local(PRIVATE)).unwrap());

    // a refused option brings a second try without options
    server.will([Reply::error(400, "Unknown parameter"), Reply::text("Rye")]);
    assert_eq!(chat(&router, PRIVATE).1, "Rye");
    let preferences: Vec<Value> = bodies(&server).iter().map(|body| body["provider"].clone()).collect();
    assert_eq!(preferences, vec![json!({ "data_collection": "deny", "zdr": true }); 2]);

    server.will_say(&["Rye", "Rye"]);
    assert_eq!(chat(&router, TRAINS).0.unwrap_err(), "DataPolicy");
    let typed_key = endpoint(&server).with_key(TOKEN);
    for allowing in [router.with_providers(Providers::Any), typed_key] {
        assert_eq!(chat(&allowing, TRAINS).1, "Rye");
    }
}

#[test]
fn open_routers_limits_are_told_apart_and_only_that_of_a_minute_is_waited_for() {
    use open_router::Fault;

    let (server, router) = router(Offer::SomePrivate);
    for (fault, expected, attempts) in [
        (Fault::DataPolicy, "DataPolicy", 1),
        (Fault::DailyLimit, "DailyLimit", 1),
        (Fault::NegativeBalance, "NoCredit", 1),
        (Fault::MinuteLimit, "RateLimited", 4),
    ] {
        for (reply, text, attempts) in [(fault.at_once(), "", attempts), (fault.after("Rye is"), "Rye is", 1)] {
            server.will(vec![reply; attempts]);
            assert_eq!(chat(&router, PRIVATE), (Err(expected.to_owned()), text.to_owned()), "{fault:?}");
            assert_eq!(server.take_requests().len(), attempts, "{fault:?}");
        }
    }
}
