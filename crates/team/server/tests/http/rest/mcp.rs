//! The MCP tools on the team server.

use std::collections::BTreeSet;

use domain::Mutation;
use domain::id::PersonaId;
use domain::people::PersonaText;
use domain::team::Personas;
use jiff::{SignedDuration, Timestamp};
use serde_json::{Value, json};

use super::{Client, tomorrow};
use crate::both;
use crate::organisations::{ORG, id, push};
use crate::stage::Stage;

pub(super) async fn tool(who: &Client, name: &str, arguments: Value) -> Result<Value, String> {
    let call = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": { "name": name, "arguments": arguments } });
    let result = who.send("POST /mcp", call).await.is(200)["result"].take();
    result.get("structuredContent").cloned().ok_or_else(|| result.to_string())
}

/// A scheduled post of a persona, with figures.
async fn measured_post(owner: &Client, account: &str, persona: PersonaId, text: &str, likes: u64) -> String {
    let post =
        json!({ "text": text, "persona_id": persona, "platform_identity_ids": [account], "scheduled_at": tomorrow() });
    let (post, now) = (owner.send("POST /content", post).await.id(), Timestamp::now());
    let then = now - SignedDuration::from_hours(72);
    let measured = json!({
        "id": post, "account": account, "post": post, "remote_id": text, "url": "", "published_at": then, "read_at": now,
        "has_time": true, "text": text, "format": "text", "has_link": false, "figures": { "likes": likes }, "source": "api",
    });
    let day = json!({ "day": then.strftime("%F").to_string(), "followers": 40, "activity": {} });
    let items = json!({ "items": [
        { "kind": "post", "post": measured, "samples": [] },
        { "kind": "day", "account": account, "day": day, "source": "api", "read_at": now },
    ] });
    assert_eq!(owner.send(&format!("POST /v1/orgs/{ORG}/metrics"), items).await.is(200)["stored"], 2);
    post
}

both!(an_agent_sees_and_does_only_what_its_member_may, |store| {
    let stage = Stage::new(store).await;
    let Some((people, _)) = crate::matrix::seven(&stage).await else { return };
    let [owner, creator, viewer] = [0, 3, 4].map(|at| Client::new(&stage, &people[at].access));
    let page = owner.manual_identity("Shop").await;
    let [own, other] = [70, 71].map(|n| PersonaId::new(id(n)));
    let add = |persona, name: &str| Mutation::AddPersona {
        persona,
        text: PersonaText { name: name.into(), accounts: vec![page.parse().unwrap()], ..PersonaText::default() },
    };
    let (person, personas) = (people[3].person.parse().unwrap(), Personas::Only([own].into()));
    let grant = Mutation::GrantPersonas { person, personas, view_only: BTreeSet::new() };
    push(&stage, &people[0], 7, 1, &[add(own, "Sourdough"), add(other, "Oolong"), grant]).await;
    measured_post(&owner, &page, own, "Fresh Sourdough", 3).await;
    let hidden = measured_post(&owner, &page, other, "Fresh Oolong", 50).await;

    for (name, arguments) in [
        ("list_personas", json!({})),
        ("get_calendar", json!({ "zone": "Europe/Berlin" })),
        ("find_posts", json!({ "text": "FRESH" })),
        ("get_insights", json!({})),
    ] {
        for (who, sees_both) in [(&owner, true), (&creator, false)] {
            let reply = tool(who, name, arguments.clone()).await.unwrap().to_string();
            assert_eq!((reply.contains("Sourdough"), reply.contains("Oolong")), (true, sees_both), "{name}: {reply}");
        }
    }
    tool(&creator, "get_post", json!({ "post": hidden })).await.unwrap_err();
    let insights = tool(&owner, "get_insights", json!({ "filter": { "persona": "oolong" } })).await.unwrap();
    assert_eq!(
        json!([insights["totals"]["summary"]["engagements"], insights["by_account"][0]["followers"]]),
        json!([50, 40])
    );
    assert_eq!(tool(&creator, "get_best_times", json!({})).await.unwrap()["posts"], 1);
    for name in ["get_calendar", "get_insights"] {
        for (from, to) in [("2030-01-02", "2030-01-01"), ("-009999-01-01", "9999-12-31"), ("9999-12-31", "9999-12-31")]
        {
            assert!(tool(&owner, name, json!({ "from": from, "to": to })).await.unwrap_err().contains("period"));
        }
    }

    let made =
        tool(&creator, "create_draft", json!({ "text": "a".repeat(3_001), "persona": "sourdough" })).await.unwrap();
    let post = tool(&creator, "get_post", json!({ "post": made["post"] })).await.unwrap();
    assert_eq!(json!([made["check"]["ok"], post["status"], post["draft"]["labels"]]), json!([false, "draft", ["MCP"]]));
    tool(&creator, "create_idea", json!({ "title": "Spelt" })).await.unwrap();
    let reader = owner.token_with(ORG, &["content:read"]).await;
    let ideas = tool(&reader, "list_ideas", json!({})).await.unwrap();
    assert_eq!(ideas["columns"][0]["ideas"][0]["idea"]["text"]["tags"], json!(["MCP"]));
    assert!(tool(&reader, "create_idea", json!({ "title": "No" })).await.unwrap_err().contains("content:write"));
    assert!(tool(&viewer, "create_draft", json!({ "text": "No" })).await.unwrap_err().contains("role"));
    assert!(tool(&owner, "check_text", json!({ "text": "a".repeat(300_000) })).await.unwrap_err().contains("256 KB"));
});
