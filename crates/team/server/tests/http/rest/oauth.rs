//! Other companies' apps: registration, consent, tokens and revocation.

use std::process::Stdio;
use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};

use super::{Client, bakery, member, register, signed_in};
use crate::both;
use crate::stage::{Browser, PASSWORD, Page, Stage, Store, address};

/// Nothing follows the redirect.
const CALLBACK: &str = "http://127.0.0.1:49152/callback";
/// RFC 7636 appendix B.
const VERIFIER: &str = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
const PKCE: &str = "code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM&code_challenge_method=S256";
const READ: &str = "scope=content:read";

/// Ada, her organisation and her browser, and an app that registered itself.
struct Setup {
    stage: Stage,
    ada: Client,
    email: String,
    org: String,
    browser: Browser,
    client: String,
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap()
}

fn location(page: &Page) -> &str {
    page.headers.get("location").unwrap_or_else(|| panic!("{page:?}")).to_str().unwrap()
}

impl Setup {
    async fn new(store: Store) -> Option<Self> {
        let (stage, email) = (Stage::new(store).await, address("ada"));
        let ada = signed_in(&stage, &register(&stage, &email).await?);
        let org = ada.send("POST /organizations", json!({ "name": "Bakery" })).await.id();
        let metadata = json!({ "client_name": "<b>Planner", "redirect_uris": [CALLBACK], "software_id": "planner" });
        let client = Client::new(&stage, "").send("POST /oauth/register", metadata).await.is(201);
        Some(Self { browser: stage.browser(), client: text(&client["client_id"]).to_owned(), stage, ada, email, org })
    }

    fn url(&self, more: &str) -> String {
        format!("/oauth/authorize?response_type=code&client_id={}&state=a+b%26c&{PKCE}&{more}", self.client)
    }

    /// Signs in if that is asked for.
    async fn open(&mut self, url: &str) -> Page {
        let page = self.browser.get(url).await;
        if page.status != 303 {
            return page;
        }
        let flow = self.browser.get(location(&page)).await.field("flow");
        let back = self.browser.sign_in(&flow, &self.email, PASSWORD).await;
        self.browser.get(location(&back)).await
    }

    async fn decide(&mut self, url: &str, decision: &str) -> Page {
        let proof = self.open(url).await.field("proof");
        self.browser.post(url, &[("proof", &proof), ("organization_id", &self.org), ("decision", decision)]).await
    }

    async fn token(&self, at: &Stage, form: &[(&str, &str)]) -> Value {
        let form = [form, &[("client_id", self.client.as_str())]].concat();
        at.http.post(format!("{}/oauth/token", at.origin)).form(&form).send().await.unwrap().json().await.unwrap()
    }

    async fn redeem(&self, code: &str, verifier: &str) -> Value {
        self.token(&self.stage, &[("grant_type", "authorization_code"), ("code", code), ("code_verifier", verifier)])
            .await
    }

    async fn refresh(&self, at: &Stage, tokens: &Value) -> Value {
        self.token(at, &[("grant_type", "refresh_token"), ("refresh_token", text(&tokens["refresh_token"]))]).await
    }

    async fn connect(&mut self, more: &str) -> Value {
        let code = self.decide(&self.url(more), "allow").await.code();
        self.redeem(&code, VERIFIER).await
    }

    async fn reads(&self, tokens: &Value) -> u16 {
        signed_in(&self.stage, tokens).get("/content").await.status
    }

    async fn lists_tools(&self, tokens: &Value) -> u16 {
        let message = json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/list" });
        signed_in(&self.stage, tokens).send("POST /mcp", message).await.status
    }

    async fn registers(&mut self, mut app: Value) -> Value {
        (app["name"], app["redirect_uris"]) = (json!("Planner"), json!([CALLBACK]));
        let app = self.ada.send(&format!("POST /organizations/{}/oauth-apps", self.org), app).await.is(201);
        text(&app["client_id"]).clone_into(&mut self.client);
        app
    }

    /// Runs an app that is built on an independent library, and consents for it.
    async fn run_app(&mut self, variables: &[(&str, &str)]) {
        let Some(folder) = fakes::servers::counterparts() else { return };
        let mut node = tokio::process::Command::new(folder.join("bin/node"));
        node.args(["--input-type=module", "--eval", include_str!("../../../../../../tests/counterparts/mcp/apps.mjs")]);
        node.env("SERVER", &self.stage.origin).env("CALLBACK", CALLBACK).envs(variables.iter().copied());
        node.current_dir(folder.join("mcp")).stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true);
        let mut app = node.spawn().unwrap();
        let url = BufReader::new(app.stdout.take().unwrap()).lines().next_line().await.unwrap().unwrap();
        let back = self.decide(&url, "allow").await;
        app.stdin.take().unwrap().write_all(location(&back).as_bytes()).await.unwrap();
        assert!(app.wait().await.unwrap().success());
        assert_eq!(self.ada.get("/content").await.is(200)["data"][0]["text"], "From an app");
    }
}

#[tokio::test]
async fn openid_client_gets_consent_and_calls_the_api() {
    let Some(mut setup) = Setup::new(Store::Sqlite).await else { return };
    let app = setup.registers(json!({})).await;
    setup.run_app(&[("CLIENT_ID", text(&app["client_id"])), ("CLIENT_SECRET", text(&app["client_secret"]))]).await;
    assert_eq!(setup.connect(READ).await["error"], "invalid_client", "without its secret");
}

#[tokio::test]
async fn the_official_mcp_client_connects_with_only_the_url() {
    let Some(mut setup) = Setup::new(Store::Sqlite).await else { return };
    setup.run_app(&[]).await;
}

#[tokio::test]
async fn consent_covers_only_what_the_page_showed() {
    let Some(mut setup) = Setup::new(Store::Sqlite).await else { return };
    let url = setup.url(READ);
    for invalid in
        [url.replace(PKCE, ""), url.replace("S256", "plain"), url.replace(&setup.client, &setup.org)].into_iter().chain(
            ["redirect_uri=http://127.0.0.1/x", "resource=http://127.0.0.1:1", "scope=organization:admin"]
                .map(|more| setup.url(more)),
        )
    {
        assert_eq!(setup.browser.get(&invalid).await.status, 400, "{invalid}");
    }
    let page = setup.open(&url).await;
    assert!(
        ["&lt;b&gt;Planner", "Bakery", "Read posts", "unverified"].iter().all(|words| page.says(words)),
        "{page:?}"
    );
    assert!(!page.headers["content-security-policy"].to_str().unwrap().contains("form-action"));
    assert!(location(&setup.decide(&url, "deny").await).contains("?error=access_denied&state=a+b%26c&iss="));
    let (proof, wider) = (page.field("proof"), setup.url("scope=content:publish"));
    let form = [("proof", proof.as_str()), ("organization_id", &setup.org), ("decision", "allow")];
    assert!(location(&setup.browser.post(&wider, &form).await).starts_with("/oauth/authorize"));
    assert_eq!(setup.stage.count("SELECT count(*) FROM api_token").await, 0);

    let reader = setup.connect(READ).await;
    signed_in(&setup.stage, &reader).send("POST /content", json!({ "text": "Rye" })).await.is(403);
    let agent =
        setup.connect(&format!("scope=content:read+content:publish&resource={}/mcp/", setup.stage.origin)).await;
    assert_eq!((text(&agent["scope"]), setup.reads(&agent).await), ("content:read", 401));

    // an organisation's own app doesn't work in her other one, and no app in someone else's
    setup.registers(json!({ "confidential": false })).await;
    assert_eq!(setup.refresh(&setup.stage, &reader).await["error"], "invalid_grant", "another app's token");
    setup.org = setup.ada.send("POST /organizations", json!({ "name": "Mill" })).await.id();
    assert_eq!(setup.decide(&setup.url(READ), "allow").await.status, 404);
    setup.org = bakery(&setup.stage).await.unwrap().1;
    assert_eq!(setup.decide(&url, "allow").await.status, 404);
}

both!(a_reused_code_or_refresh_token_ends_the_consent_but_a_retry_does_not, |store| {
    let Some(mut setup) = Setup::new(store).await else { return };
    let code = setup.decide(&setup.url(READ), "allow").await.code();
    assert_eq!(setup.redeem(&code, &"x".repeat(43)).await["error"], "invalid_grant");
    let tokens = setup.redeem(&code, VERIFIER).await;
    assert_eq!(setup.reads(&tokens).await, 200);
    assert_eq!(setup.redeem(&code, VERIFIER).await["error"], "invalid_grant");
    assert_eq!(setup.reads(&tokens).await, 401);

    let (first, late) = (setup.connect(READ).await, setup.connect(READ).await);
    let unused = setup.decide(&setup.url(READ), "allow").await.code();
    let here = &setup.stage;
    let replica = if matches!(store, Store::Postgres) { Some(here.beside().await) } else { None };
    let (second, twin) =
        tokio::join!(setup.refresh(here, &first), setup.refresh(replica.as_ref().unwrap_or(here), &first));
    assert_eq!(text(&second["refresh_token"]), text(&twin["refresh_token"]));
    assert_eq!((setup.reads(&first).await, setup.reads(&twin).await), (200, 200));
    let after_late = setup.refresh(here, &late).await;

    here.clock.advance(Duration::from_secs(3_601));
    assert_eq!((setup.reads(&first).await, setup.reads(&second).await), (401, 401));
    assert_eq!(setup.redeem(&unused, VERIFIER).await["error"], "invalid_grant");
    let third = setup.refresh(here, &second).await;
    assert_eq!(setup.reads(&third).await, 200);
    for ended in [&first, &third, &late, &after_late] {
        assert_eq!(setup.refresh(here, ended).await["error"], "invalid_grant");
    }
    assert_eq!(setup.reads(&third).await, 401);
});

both!(a_second_window_catches_up_for_an_hour_after_its_token_was_used, |store| {
    let Some(mut setup) = Setup::new(store).await else { return };
    let shared = setup.connect("").await;
    let (here, mut first) = (&setup.stage, shared.clone());
    for _ in 0..3 {
        first = setup.refresh(here, &first).await;
        here.clock.advance(Duration::from_secs(19 * 60));
        assert_eq!(text(&setup.refresh(here, &shared).await["refresh_token"]), text(&first["refresh_token"]));
        assert_eq!(setup.lists_tools(&first).await, 200);
    }
    here.clock.advance(Duration::from_secs(4 * 60));
    assert_eq!(setup.refresh(here, &shared).await["error"], "invalid_grant");
    assert_eq!(setup.lists_tools(&first).await, 401);
});

both!(an_agent_keeps_its_limits_whatever_it_leaves_out_or_repeats, |store| {
    let Some(mut setup) = Setup::new(store).await else { return };
    let advertised = async |path: &str| {
        let scopes = setup.ada.get(&format!("/.well-known/{path}")).await.is(200)["scopes_supported"].take();
        format!("scope={}", Vec::from_iter(scopes.as_array().unwrap().iter().map(text)).join("+"))
    };
    let (tools, all) =
        (advertised("oauth-protected-resource/mcp").await, advertised("oauth-authorization-server").await);
    let (origin, mcp) = (setup.stage.origin.clone(), format!("{}/mcp", setup.stage.origin));
    // what the REST API answers before and after a call to /mcp
    for (request, before, after) in [
        (tools.clone(), 401, 401),
        (all.clone(), 401, 401),
        (format!("{all}&resource=&redirect_uri="), 401, 401),
        (format!("{all}&resource={mcp}&resource={mcp}"), 401, 401),
        (format!("{all}&resource={mcp}&resource={origin}"), 401, 401),
        ("scope=content:read+content:write".to_owned(), 200, 401),
        (format!("{all}&resource={origin}"), 200, 200),
    ] {
        let tokens = setup.connect(&request).await;
        assert_eq!((setup.reads(&tokens).await, setup.lists_tools(&tokens).await), (before, 200), "{request}");
        let form =
            [("grant_type", "refresh_token"), ("refresh_token", text(&tokens["refresh_token"])), ("resource", &origin)];
        let renewed = setup.token(&setup.stage, &form).await;
        assert_eq!((setup.reads(&tokens).await, setup.reads(&renewed).await), (after, after), "{request}");
    }
    for more in [format!("resource={mcp}&resource=http://127.0.0.1:1"), format!("{READ}&{READ}")] {
        let url = setup.url(&more);
        assert!(setup.browser.get(&url).await.status >= 400, "{more}");
    }

    let code = setup.decide(&setup.url(READ), "allow").await.code();
    let form = [
        ("grant_type", "authorization_code"),
        ("code", &code),
        ("code_verifier", VERIFIER),
        ("resource", &mcp),
        ("resource", &mcp),
    ];
    let late = setup.token(&setup.stage, &form).await;
    setup.registers(json!({ "confidential": false })).await;
    for tokens in [late, setup.connect(&tools).await] {
        assert_eq!((setup.reads(&tokens).await, setup.lists_tools(&tokens).await), (401, 200));
    }
});

both!(revoking_an_app_ends_its_access_at_once, |store| {
    let Some(mut setup) = Setup::new(store).await else { return };
    let (ada, org) = (setup.ada.clone(), format!("/organizations/{}", setup.org));
    let (ben, _) = member(&setup.stage, &ada, &setup.org, "creator").await;
    let (kept, revoked) = (setup.connect(READ).await, setup.connect(READ).await);
    let listed = ada.get(&format!("{org}/connected-apps")).await.is(200)["data"][0].take();
    assert_eq!(
        json!([listed["name"], listed["registered"], listed["host"]]),
        json!(["<b>Planner", false, "127.0.0.1"])
    );
    assert_eq!(ada.get(&format!("{org}/api-tokens")).await.is(200)["data"], json!([]));
    assert_eq!(ben.get(&format!("{org}/connected-apps")).await.is(200)["data"], json!([]));
    let revoke = format!("DELETE {org}/connected-apps/{}", text(&listed["id"]));
    ben.send(&revoke, Value::Null).await.is(404);
    ada.send(&revoke, Value::Null).await.is(204);
    assert_eq!((setup.reads(&kept).await, setup.reads(&revoked).await), (200, 401));
    assert_eq!(setup.refresh(&setup.stage, &revoked).await["error"], "invalid_grant");

    setup.registers(json!({ "confidential": false, "scopes": ["content:read"] })).await;
    let own = setup.connect("scope=content:read+content:write").await;
    assert_eq!((text(&own["scope"]), setup.reads(&own).await), ("content:read", 200));
    ada.send(&format!("DELETE {org}/oauth-apps/{}", setup.client), Value::Null).await.is(204);
    server::housekeeping::clean(&setup.stage.app).await.unwrap();
    assert_eq!((setup.reads(&kept).await, setup.reads(&own).await), (200, 401));
    ada.send("POST /v1/sign-out-everywhere", Value::Null).await.is(204);
    assert_eq!(setup.reads(&kept).await, 401);
});

#[tokio::test]
async fn a_browser_that_signed_in_long_ago_needs_the_second_factor() {
    let Some(mut setup) = Setup::new(Store::Sqlite).await else { return };
    let laptop = crate::stage::Device::new("Laptop").sign_in(&setup.stage, &setup.email, PASSWORD).await;
    let (_, codes) =
        crate::factor::turned_on(&setup.stage, &mut crate::factor::account(&setup.stage, &laptop).await).await;
    let url = setup.url(READ);
    let asked = setup.browser.get(&url).await;
    let flow = setup.browser.get(location(&asked)).await.field("flow");
    setup.browser.sign_in(&flow, &setup.email, PASSWORD).await;
    setup.browser.post("/authorize/factor", &[("flow", &flow), ("code", &codes[0])]).await;
    let proof = setup.browser.get(&url).await.field("proof");
    setup.stage.clock.advance(Duration::from_secs(301));
    let late =
        setup.browser.post(&url, &[("proof", &proof), ("organization_id", &setup.org), ("decision", "allow")]).await;
    assert!(location(&late).starts_with("/authorize/sign-in"), "{late:?}");
}
