//! Sessions, API tokens and sign-in limits.

use std::time::Duration;

use serde_json::{Value, json};
use server::limits::Quotas;

use super::{Client, bakery, member, register, signed_in};
use crate::stage::{PASSWORD, Stage, Store, address, has_postgres, token};
use crate::{both, factor, oidc};

both!(a_session_is_short_and_its_refresh_token_works_once, |store| {
    let stage = Stage::new(store).await;
    let (anyone, email) = (Client::new(&stage, ""), address("ada"));
    if register(&stage, &email).await.is_none() {
        return;
    }
    anyone.send("POST /auth/register", json!({ "email": email, "password": "password" })).await.blames(422, "password");
    anyone.send("POST /auth/register", json!({ "email": "ada", "password": PASSWORD })).await.blames(422, "email");
    // a taken address gets the same reply, and no code opens it
    let again = anyone.send("POST /auth/register", json!({ "email": email, "password": PASSWORD })).await.is(202);
    let guess = json!({ "registration_id": again["registration_id"], "code": "AAAA-AAAA" });
    anyone.send("POST /auth/register/confirm", guess).await.blames(422, "code");
    anyone.send("POST /auth/login", json!({ "email": email, "password": "not her password" })).await.is(401);
    let first = anyone.send("POST /auth/login", json!({ "email": email, "password": PASSWORD })).await.is(200);
    signed_in(&stage, &first).get("/organizations").await.is(200);
    stage.clock.advance(Duration::from_secs(11 * 60));
    signed_in(&stage, &first).get("/organizations").await.is(401);

    let refresh = |session: &Value| json!({ "refresh_token": session["refresh_token"] });
    let second = anyone.send("POST /auth/refresh", refresh(&first)).await.is(200);
    signed_in(&stage, &second).get("/organizations").await.is(200);
    // neither a desktop's refresh token nor the API's works in the other's place
    let laptop = stage.register(&address("ben"), PASSWORD).await.unwrap();
    anyone.send("POST /auth/refresh", json!({ "refresh_token": laptop.refresh })).await.is(401);
    let as_desktop = [
        ("grant_type", "refresh_token".to_owned()),
        ("refresh_token", second["refresh_token"].as_str().unwrap().to_owned()),
        ("device_proof", "A".repeat(86)),
    ];
    assert_eq!(token(&stage, &as_desktop).await.0, 400);
    stage.clock.advance(Duration::from_secs(31));
    anyone.send("POST /auth/refresh", refresh(&first)).await.is(401);
    signed_in(&stage, &second).get("/organizations").await.is(401);
});

both!(signing_in_asks_for_the_second_factor, |store| {
    let stage = Stage::new(store).await;
    let (anyone, email) = (Client::new(&stage, ""), address("ada"));
    let Some(laptop) = stage.register(&email, PASSWORD).await else { return };
    let (totp, recovery) = factor::turned_on(&stage, &mut factor::account(&stage, &laptop).await).await;
    let login = async |code: Value| {
        anyone.send("POST /auth/login", json!({ "email": email, "password": PASSWORD, "code": code })).await
    };
    assert_eq!(login(Value::Null).await.is(403)["code"], "factor_needed");
    login(json!("000000")).await.blames(401, "code");
    stage.clock.advance(Duration::from_secs(31));
    let code = factor::shown(&stage, &totp);
    let ada = signed_in(&stage, &login(json!(code)).await.is(200));
    login(json!(code)).await.blames(401, "code");
    login(json!(recovery[0])).await.is(200);

    // a token never counts as the second factor, and creating one needs it afresh
    let org = ada.send("POST /organizations", json!({ "name": "Bakery" })).await.id();
    let admin = ada.token_with(&org, &["organization:admin"]).await;
    let invite = json!({ "email": address("eve"), "role": "administrator" });
    assert_eq!(
        admin.send(&format!("POST /organizations/{org}/members"), invite).await.is(403)["code"],
        "factor_needed"
    );
    stage.clock.advance(Duration::from_secs(6 * 60));
    let new = json!({ "name": "Late", "scopes": ["content:read"] });
    assert_eq!(ada.send(&format!("POST /organizations/{org}/api-tokens"), new).await.is(403)["code"], "factor_needed");
});

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_program_signs_in_with_a_real_identity_provider() {
    let Some((stage, provider)) = oidc::with_provider(Store::Sqlite).await else { return };
    let anyone = Client::new(&stage, "");
    anyone.send("POST /auth/oauth/other", Value::Null).await.blames(404, "provider");
    let elsewhere = json!({ "redirect_uri": "https://eve.example/callback" });
    anyone.send("POST /auth/oauth/corp", elsewhere).await.blames(422, "redirect_uri");
    let started = anyone.send("POST /auth/oauth/corp", Value::Null).await.is(200);
    let mut browser = stage.browser();
    let page = browser.get(started["authorization_url"].as_str().unwrap()).await;
    let page = browser.get(page.headers["location"].to_str().unwrap()).await;
    let back =
        oidc::at_provider(&mut stage.browser(), page.location().unwrap(), &address("ada"), &provider.issuer).await;
    let flow = browser.get(back.as_str()).await.field("flow");
    let code = browser.post("/authorize/provider", &[("flow", &flow)]).await.code();
    let finish = json!({ "code": code, "code_verifier": started["code_verifier"] });
    let session = anyone.send("POST /auth/oauth/corp", finish).await.is(200);
    signed_in(&stage, &session).send("POST /organizations", json!({ "name": "Bakery" })).await.is(201);
    anyone.send("POST /auth/refresh", json!({ "refresh_token": session["refresh_token"] })).await.is(200);
}

both!(a_token_ends_when_it_expires_is_revoked_or_its_creator_leaves, |store| {
    let stage = Stage::new(store).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let tokens = format!("/organizations/{org}/api-tokens");
    let (ben, bens_id) = member(&stage, &ada, &org, "creator").await;
    let (adas, bens) = (ada.token_with(&org, &["content:read"]).await, ben.token_with(&org, &["content:read"]).await);
    adas.get("/content").await.is(200);
    let listed = ada.get(&tokens).await.is(200);
    assert_eq!(listed["data"].as_array().unwrap().len(), 2);
    assert!(!listed.to_string().contains(&adas.token));
    let own = listed["data"].as_array().unwrap().iter().find(|one| one["creator_id"] != bens_id.as_str()).unwrap();
    assert!(own["last_used_at"].is_string(), "{own}");
    assert_eq!(ben.get(&tokens).await.is(200)["data"].as_array().unwrap().len(), 1, "only his own");
    let revoke = format!("DELETE {tokens}/{}", own["id"].as_str().unwrap());
    ben.send(&revoke, Value::Null).await.is(404);
    ada.send(&revoke, Value::Null).await.is(204);
    adas.get("/content").await.is(401);

    bens.get("/content").await.is(200);
    ada.send(&format!("DELETE /organizations/{org}/members/{bens_id}"), Value::Null).await.is(204);
    bens.get("/content").await.is(404);

    // it stays in its organisation, although Ada has another one
    let reads = ada.token_with(&org, &["content:read", "organization:read"]).await;
    let cafe = ada.send("POST /organizations", json!({ "name": "Café" })).await.id();
    ada.send("POST /content", json!({ "text": "Tea" })).await.blames(422, "organization_id");
    let tea = ada.send("POST /content", json!({ "text": "Tea", "organization_id": cafe })).await.id();
    ada.get(&format!("/content/{tea}")).await.is(200);
    for path in
        [format!("/content/{tea}"), format!("/content?organization_id={cafe}"), format!("/organizations/{cafe}")]
    {
        reads.get(&path).await.is(404);
    }
    assert_eq!(reads.get("/organizations").await.is(200)["data"].as_array().unwrap().len(), 1);

    ada.send("POST /v1/sign-out-everywhere", Value::Null).await.is(204);
    reads.get("/content").await.is(401);
    let (cleo, shop) = bakery(&stage).await.unwrap();
    let lasts = cleo.token_with(&shop, &["content:read"]).await;
    stage.clock.advance(Duration::from_secs(89 * 86_400));
    lasts.get("/content").await.is(200);
    stage.clock.advance(Duration::from_secs(2 * 86_400));
    lasts.get("/content").await.is(401);
});

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn sign_in_attempts_count_across_replicas() {
    if !has_postgres() {
        return;
    }
    let one = Stage::with(Store::Postgres, |config| config.quotas = Quotas::default()).await;
    let other = one.beside().await;
    let guess = json!({ "email": address("ada"), "password": "a guess at a password" });
    let mut statuses = Vec::new();
    for stage in [&one, &other].repeat(8) {
        statuses.push(Client::new(stage, "").send("POST /auth/login", guess.clone()).await.status);
    }
    // each replica alone would have let its eight through
    assert_eq!(statuses, [[401; 10].as_slice(), &[429; 6]].concat());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_api_needs_a_plan_that_includes_it() {
    let stage = Stage::new(Store::Sqlite).await;
    let Some((ada, org)) = bakery(&stage).await else { return };
    let token = ada.token_with(&org, &["content:read", "organization:read"]).await;
    let post = format!("/content/{}", ada.send("POST /content", json!({ "text": "Rye" })).await.id());
    crate::plans::define(&stage, fakes::stripe::PLANS).unwrap();
    crate::plans::operator(&stage, &["plan", "assign", &org, "free"]).unwrap();
    crate::stage::until("the plan applies", async || (token.get("/content").await.status == 402).then_some(())).await;
    token.get(&post).await.is(402);
    token.get(&format!("/organizations/{org}/members")).await.is(402);
    ada.send("POST /content", json!({ "text": "Rye" })).await.is(402);
    // the way to a better plan stays open
    token.get(&format!("/organizations/{org}/plan")).await.is(200);
    ada.get(&format!("/organizations/{org}/api-tokens")).await.is(200);
}
