//! Plans without Stripe: the operator's commands, the demo, and what a plan refuses.

use std::process::Command;
use std::time::Duration;

use domain::Mutation;
use domain::id::PostId;
use domain::mutation::{ImportedPost, PartKeys, When};
use domain::schedule::Fold;
use fakes::stripe::PLANS;
use reqwest::Method;
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};

use crate::organisations::{ORG, accept, code, found, id, invite, logged, pull, push};
use crate::stage::{Desktop, Device, PASSWORD, Stage, Store, address};
use crate::{both, factor, guests};

/// What the program prints, or why it does nothing.
pub fn operator(stage: &Stage, words: &[&str]) -> Result<String, String> {
    let config = &stage.app.config;
    let mut program = Command::new(env!("CARGO_BIN_EXE_sendoff-server"));
    program.arg("--data").arg(&config.data);
    if let Some(serving) = &config.database_url {
        program.env("SENDOFF_DATABASE_URL", serving.expose_secret());
    }
    let output = program.args(words).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    if output.status.success() { Ok(text(output.stdout)) } else { Err(text(output.stderr)) }
}

pub fn define(stage: &Stage, plans: &str) -> Result<String, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, plans).unwrap();
    operator(stage, &["plan", "apply", file.path().to_str().unwrap()])
}

pub async fn get(stage: &Stage, who: &Desktop, what: &str) -> Value {
    let (status, body) =
        stage.call(Method::GET, &format!("/organizations/{ORG}/{what}"), Some(&who.access), None).await;
    assert_eq!(status, 200, "{body}");
    body
}

pub async fn choose(stage: &Stage, who: &Desktop, body: Value) -> (u16, Value) {
    stage.call(Method::PUT, &format!("/organizations/{ORG}/plan"), Some(&who.access), Some(body)).await
}

pub fn scheduled(number: u128) -> Mutation {
    let when = Some(When { local: "2036-12-02T09:00:00".parse().unwrap(), zone: "UTC".into(), fold: Fold::First });
    let post = ImportedPost { post: PostId::new(id(number)), draft: guests::draft("Rye is back."), when };
    Mutation::ImportPosts { posts: vec![post], keys: PartKeys { micros: 1, clock_id: 1 } }
}

pub fn connected() -> Mutation {
    Mutation::ConnectAccount { account: Box::new(guests::account()) }
}

/// The result of a hand-made push of one mutation, from a new client with this number.
pub async fn pushed(stage: &Stage, who: &Desktop, client: u128, mutation: Mutation) -> Value {
    push(stage, who, client, 1, &[mutation]).await.1["results"][0].take()
}

/// The plan that the ledger enforces now, as members' computers pull it.
pub async fn enforced(stage: &Stage) -> String {
    let organisation = stage.app.ledger.organisation(ORG.parse().unwrap()).await.unwrap();
    organisation.subscription.unwrap().grant.at(stage.app.clock.now()).id.clone()
}

both!(the_free_plan_refuses_a_push_a_member_and_a_file_until_the_operator_assigns_more, |store| {
    let stage = Stage::new(store).await;
    define(&stage, PLANS).unwrap();
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    found(&stage, &ada).await;
    let (_, reply) = push(&stage, &ada, 1, 1, &[connected(), scheduled(1), scheduled(2), scheduled(3)]).await;
    assert_eq!(reply["results"][2]["s"], "applied", "{reply}");
    assert_eq!(reply["results"][3]["code"], "plan", "{reply}");
    assert_eq!(reply["results"][3]["msg"], "the Free plan allows 2 scheduled posts a month. Upgrade to Paid for more");

    // two invitations for the last seat
    let mut invited = Vec::new();
    for email in [address("ben"), address("cleo")] {
        let person = stage.register(&email, PASSWORD).await.unwrap();
        assert_eq!(invite(&stage, &ada, &email, "creator").await.0, 200);
        invited.push((person, code(&stage, &email).await));
    }
    assert_eq!(accept(&stage, &invited[0].0, &invited[0].1).await.0, 200);
    let (status, problem) = accept(&stage, &invited[1].0, &invited[1].1).await;
    assert_eq!((status, problem["code"].as_str()), (402, Some("plan_limit")), "{problem}");
    assert_eq!(problem["detail"], "The Free plan allows 2 members. Upgrade to Paid for more.");
    assert_eq!(invite(&stage, &ada, &address("dan"), "creator").await.0, 402);
    let usage = get(&stage, &invited[0].0, "usage").await;
    assert_eq!(usage["data"][0], json!({ "limit": "members", "used": 2, "allowed": 2, "level": "reached" }));

    let (place, file) =
        (format!("/v1/orgs/{ORG}/media"), json!({ "sha256": "ab".repeat(32), "size": 1_000_001, "mime": "image/png" }));
    let (status, problem) = stage.call(Method::POST, &place, Some(&ada.access), Some(file.clone())).await;
    assert_eq!(
        (status, problem["detail"].as_str()),
        (409, Some("The Free plan allows 1 MB of storage. Upgrade to Paid for more."))
    );
    assert_eq!(choose(&stage, &ada, json!({ "plan_id": "paid" })).await.0, 409, "no Stripe and no trial");

    assert!(operator(&stage, &["plan", "assign", ORG, "paid"]).unwrap().contains(r#""plan":"paid""#));
    assert_eq!(pushed(&stage, &ada, 2, scheduled(3)).await["s"], "applied");
    assert_eq!(accept(&stage, &invited[1].0, &invited[1].1).await.0, 200, "the same link works once there is room");
    assert_eq!(stage.call(Method::POST, &place, Some(&ada.access), Some(file)).await.0, 200);

    let before = pull(&stage, &ada, 1, None).await.1["rows"].as_array().unwrap().len();
    assert_eq!(choose(&stage, &ada, json!({ "plan_id": "free" })).await.1["plan"]["id"], "free");
    assert_eq!(pull(&stage, &ada, 1, None).await.1["rows"].as_array().unwrap().len(), before, "nothing is deleted");
    assert_eq!(get(&stage, &ada, "usage").await["data"][0]["level"], "exceeded");
    assert_eq!(logged(&stage, &ada, "set_plan").await, 3);
    operator(&stage, &["audit", "verify", "--judge"]).unwrap();
});

both!(an_organisation_from_before_the_plans_keeps_everything_until_it_gets_one, |store| {
    let stage = Stage::new(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    found(&stage, &ada).await;
    assert_eq!(stage.call(Method::GET, "/plans", Some(&ada.access), None).await.1["data"], json!([]));
    define(&stage, PLANS).unwrap();
    let (_, reply) = push(&stage, &ada, 1, 1, &[connected(), scheduled(1), scheduled(2), scheduled(3)]).await;
    assert_eq!(reply["results"][3]["s"], "applied", "{reply}");
    assert_eq!(get(&stage, &ada, "plan").await["plan"], Value::Null);
    assert!(!pull(&stage, &ada, 1, None).await.1.to_string().contains("subscription"), "nothing new is synced");

    operator(&stage, &["plan", "assign", ORG, "free"]).unwrap();
    assert_eq!(pushed(&stage, &ada, 2, scheduled(4)).await["code"], "plan", "its posts were counted");
    define(&stage, &PLANS.replace("scheduled_posts = 2", "scheduled_posts = 4")).unwrap();
    assert_eq!(pushed(&stage, &ada, 3, scheduled(4)).await["s"], "applied", "an edited plan applies at once");
});

#[tokio::test(flavor = "multi_thread")]
async fn a_trial_needs_the_second_factor_is_given_once_and_ends_by_itself() {
    let stage = Stage::new(Store::Sqlite).await;
    define(&stage, &PLANS.replace("name = \"Paid\"", "name = \"Paid\"\ntrial_days = 1")).unwrap();
    let email = address("ada");
    let Some(ada) = stage.register(&email, PASSWORD).await else { return };
    found(&stage, &ada).await;
    for (body, field) in
        [(json!({ "plan_id": "gold" }), "plan_id"), (json!({ "plan_id": "paid", "status": "active" }), "status")]
    {
        let (status, problem) = choose(&stage, &ada, body).await;
        assert_eq!(status, 422, "{field}: {problem}");
    }
    let (_, plan) = choose(&stage, &ada, json!({ "plan_id": "paid" })).await;
    assert_eq!((plan["status"].as_str(), enforced(&stage).await.as_str()), (Some("trial"), "paid"), "{plan}");

    stage.clock.advance(Duration::from_secs(25 * 60 * 60));
    let ada = Device::new("Laptop").sign_in(&stage, &email, PASSWORD).await;
    assert_eq!(enforced(&stage).await, "free");
    assert_eq!(get(&stage, &ada, "plan").await["plan"]["id"], "free");
    assert_eq!(choose(&stage, &ada, json!({ "plan_id": "paid" })).await.0, 409, "there is no second trial");

    let mut browser = factor::account(&stage, &ada).await;
    factor::turned_on(&stage, &mut browser).await;
    stage.clock.advance(Duration::from_secs(6 * 60));
    assert_eq!(choose(&stage, &ada, json!({ "plan_id": "free" })).await.1["code"], "factor_needed");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bad_file_names_the_setting_and_changes_nothing() {
    let stage = Stage::new(Store::Sqlite).await;
    let good = define(&stage, PLANS).unwrap();
    for (from, to, named) in [
        ("\"trends\"", "\"trendz\"", "trendz"),
        ("members = 2,", "members = -2,", "members"),
        ("default = \"free\"", "default = \"paid\"", "`default`"),
        ("id = \"paid\"", "id = \"free\"", "used twice"),
        ("\"USD\"", "\"dollars\"", "price.currency"),
        ("stripe_yearly = \"price_paid_year\"", "", "stripe_yearly"),
    ] {
        let refused = define(&stage, &PLANS.replace(from, to)).unwrap_err();
        assert!(refused.contains(named), "{refused}");
    }
    assert_eq!(operator(&stage, &["plan", "list"]).unwrap(), good);
    assert!(operator(&stage, &["plan", "assign", ORG, "paid"]).unwrap_err().contains("no organisation"));
}

both!(the_demo_prints_logins_that_work, |store| {
    let stage = Stage::new(store).await;
    let printed = operator(&stage, &["demo"]).unwrap();
    for role in ["owner", "administrator", "creator"] {
        let line = printed.lines().find(|line| line.contains(&format!("{role}@"))).unwrap();
        let [_, email, password] = line.split_whitespace().collect::<Vec<_>>()[..] else { panic!("{line}") };
        let person = Device::new("Laptop").sign_in(&stage, email, password).await;
        let (_, mine) = stage.call(Method::GET, "/v1/orgs", Some(&person.access), None).await;
        let mut plans = Vec::new();
        for one in mine["organisations"].as_array().unwrap() {
            assert_eq!(one["role"], role);
            let place = format!("/organizations/{}/plan", one["id"].as_str().unwrap());
            plans.push(stage.call(Method::GET, &place, Some(&person.access), None).await.1["plan"]["name"].take());
        }
        assert_eq!(plans, ["Free", "Paid"]);
    }
    assert!(operator(&stage, &["demo"]).unwrap_err().contains("already has people"));
});

both!(each_role_is_answered_as_the_table_says, |store| {
    let stage = Stage::new(store).await;
    let Some((people, _)) = crate::matrix::seven(&stage).await else { return };
    define(&stage, PLANS).unwrap();
    // owner, administrator, approver, creator, viewer, a role of the organisation's own, and a stranger
    let mut table = vec![
        ("GET /plans", None, [200; 7]),
        ("GET /organizations/{id}/plan", None, [200, 200, 200, 200, 200, 200, 404]),
        ("PUT /organizations/{id}/plan", Some(json!({ "plan_id": "free" })), [200, 403, 403, 403, 403, 403, 404]),
        ("GET /organizations/{id}/usage", None, [200, 200, 200, 200, 200, 200, 404]),
        ("POST /organizations/{id}/billing-portal", None, [409, 403, 403, 403, 403, 403, 404]),
    ];
    let signed = server::plans::rows().into_iter().filter(|row| row.policy == server::policy::Policy::Signed);
    for (method, path) in signed.flat_map(|row| row.paths()) {
        let route = format!("{method} {path}");
        let at = table.iter().position(|(known, ..)| *known == route).unwrap_or_else(|| panic!("{route} is in no row"));
        let (_, body, expected) = table.swap_remove(at);
        let ask = async |who: &Desktop, org: &str| {
            let (status, mut reply) =
                stage.call(method.clone(), &path.replace("{id}", org), Some(&who.access), body.clone()).await;
            reply["instance"] = Value::Null;
            (status, reply)
        };
        for (who, expected) in people.iter().zip(expected) {
            assert_eq!(ask(who, ORG).await.0, expected, "{route}");
        }
        assert_eq!(ask(&people[6], ORG).await, ask(&people[6], &id(99).to_string()).await, "{route}: like none");
    }
    assert!(table.is_empty(), "there are no such routes: {table:?}");
});

#[tokio::test(flavor = "multi_thread")]
async fn two_replicas_never_hand_out_more_than_the_limit() {
    if !crate::stage::has_postgres() {
        return;
    }
    let stage = Stage::new(Store::Postgres).await;
    define(&stage, PLANS).unwrap();
    let replicas = [&stage, &stage.beside().await];
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    found(&stage, &ada).await;
    assert_eq!(pushed(&stage, &ada, 1, connected()).await["s"], "applied");
    let pushes = (2..22).zip(replicas.iter().cycle()).map(|(n, replica)| pushed(replica, &ada, n, scheduled(n)));
    let results = futures::future::join_all(pushes).await;
    let count = |field: &str, value: &str| results.iter().filter(|result| result[field] == value).count();
    assert_eq!((count("s", "applied"), count("code", "plan")), (2, 18), "{results:?}");
}
