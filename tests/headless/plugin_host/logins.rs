use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use plugin_host::sdk::{Request, encode};
use plugin_host::{Failure, Plugin};
use serde_json::json;
use testkit::block_on;
use testkit::scripted::Response;
use testkit::wat_plugins::echo;

use super::{Connected, Site, TOKEN};

const BEARER: &str = "kind = 'bearer', secret = 'token'";

fn manifest(auth: &str) -> String {
    format!(
        "interface = 1\nid = 'echo'\nname = 'Echo'\nversion = '1.0.0'\nkind = 'destination'\ndescription = 'Echoes.'
        site = {{ label = 'Site' }}
        auth = {{ {auth} }}
        requests = {{ publish = ['POST /posts'] }}
        settings = [
            {{ key = 'user', label = 'User' }},
            {{ key = 'client_id', label = 'App' }},
            {{ key = 'token', label = 'Token', kind = 'secret' }},
        ]"
    )
}

/// Returns the response to `GET /me`.
fn plugin(auth: &str) -> Plugin {
    Plugin::new(&manifest(auth), &echo(Some(&json!({ "http": Request::get("/me") })))).unwrap()
}

#[test]
fn the_input_has_no_secret_even_after_an_update_declares_it_open() {
    let site = Site::responding(200);
    let mut connected = Connected::new(plugin(BEARER), &[&site]);
    connected.plugin = Plugin::new(&manifest("kind = 'none'").replace("'secret'", "'text'"), &echo(None)).unwrap();
    let input = connected.echoed();
    assert!(input.contains("'user':'ada'") && !input.contains("s3cret"), "{input}");
}

#[test]
fn the_host_adds_the_login_and_hides_it_when_the_server_quotes_it() {
    let basic = format!("Basic {}", STANDARD.encode(format!("ada:{TOKEN}")));
    for (auth, header, expected) in [
        (BEARER, "authorization", format!("Bearer {TOKEN}")),
        ("kind = 'basic', username = 'user', password = 'token'", "authorization", basic),
        ("kind = 'header', name = 'Api-Key', secret = 'token'", "api-key", TOKEN.to_owned()),
    ] {
        let site = Site::new(move |request| {
            let sent = request.header(header);
            let body =
                format!(r"{sent} {} s3cret\/to\u002Bken\u003d&\u00e9 s3cret&#x2F;to+ken&#61;&amp;é", encode(TOKEN));
            Response::file(body.into_bytes()).with("x-debug", encode(sent)).with("set-cookie", "session=s3cret".into())
        });
        let seen = Connected::new(plugin(auth), &[&site]).echoed();
        assert_eq!(site.requests()[0].header(header), expected);
        assert!(seen.matches("[hidden]").count() == 5 && !seen.contains("s3cret"), "{seen}");
    }
}

#[test]
fn the_host_signs_a_short_lived_token() {
    let site = Site::new(|request| Response::new(200, json!(request.header("authorization"))));
    let auth = "kind = 'jwt', secret = 'token', audience = '/admin/', scheme = 'Ghost'";
    let connect = |plugin, key| Connected::with(plugin, &[&site], &[("token", key)]);
    assert_eq!(connect(plugin(auth), "no hex").err(), Some(Failure::Setting("token".into())));
    let connected = connect(plugin(auth), "key1:00ff10a0b1c2").unwrap();
    assert!(connected.echoed().contains("Ghost [hidden]"));
    block_on(connected.session().send(&json!(Request::post("/posts")).to_string(), "key"));
    // computed with Python's `hmac`
    assert!(site.requests()[1].header("authorization").ends_with(".dljOnmZlbzEZCV8KhKph2caIbptnDXzMl9f8y_0Q99I"));
}

#[test]
fn a_password_is_traded_for_a_token_and_forgotten() {
    let site = Site::new(|request| match request.path() {
        "/login" if request.json()["password"] != TOKEN => Response::new(403, json!({})),
        _ => Response::new(200, json!({ "jwt": "issued-token" })),
    });
    let auth = "kind = 'login', path = '/login', token = '/jwt', \
        body = { who = { name = '{user}' }, password = '{token}', app = '{client_id}' }";
    let connected = Connected::new(plugin(auth), &[&site]);
    assert!(!connected.echoed().contains("issued-token"));
    let seen = site.requests();
    assert_eq!(seen[0].json(), json!({ "who": { "name": "ada" }, "password": TOKEN }));
    assert_eq!(seen[1].header("authorization"), "Bearer issued-token");
    assert!(!json!(connected.connection).to_string().contains("s3cret"));
    assert_eq!(Connected::with(plugin(auth), &[&site], &[("token", "wrong")]).err(), Some(Failure::SignIn));
}

#[test]
fn oauth_uses_pkce_and_keeps_the_refresh_token() {
    let site = Site::new(|request| match (&*request.parameter("code"), &*request.parameter("refresh_token")) {
        ("good", _) => {
            Response::new(200, json!({ "access_token": "first", "refresh_token": "again", "expires_in": 3600 }))
        }
        (_, "again") => Response::new(200, json!({ "access_token": "second" })),
        _ => Response::new(400, json!({ "error": "invalid_grant" })),
    });
    let auth = "kind = 'oauth2', authorize_url = '/consent', token_url = '/token', scopes = ['write']";
    let mut connected = Connected::with(plugin(auth), &[&site], &[("client_id", "app")]).unwrap();
    // RFC 7636, appendix B
    let verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
    let consent = connected.plugin.authorize_url(&connected.connection, &site.url, "state", verifier).unwrap();
    assert!(consent.as_str().contains("code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"), "{consent}");
    assert_eq!(block_on(connected.session().finish_oauth("bad", &site.url, verifier)).err(), Some(Failure::SignIn));
    connected.connection = block_on(connected.session().finish_oauth("good", &site.url, verifier)).unwrap();
    let expires_soon = |at: &str| connected.connection.expires_soon(at.parse().unwrap());
    assert!(!expires_soon("2030-01-01T12:58:00Z") && expires_soon("2030-01-01T12:59:30Z"));
    for _ in 0..2 {
        connected.connection = block_on(connected.session().refresh()).unwrap();
    }
    connected.echoed();
    assert_eq!(site.requests().last().unwrap().header("authorization"), "Bearer second");
}
