//! The REST API on a release's data, by password and by each kind of token that the release issued.

use serde_json::{Value, json};
use testkit::http;

use crate::compare::differences_by;
use crate::release::{self, Release, lasts};

/// Signs in at the release's running server, and returns what sends a recorded request.
pub fn client(release: &Release) -> impl Fn(&Value) -> Result<Value, String> {
    let origin = format!("http://127.0.0.1:{}", release.port());
    let login = json!({ "email": release.fact("/owner/email"), "password": release.fact("/owner/password") });
    let session = http::json(http::client().post(format!("{origin}/auth/login")).json(&login));
    let refresh = || http::json(http::client().post(format!("{origin}/oauth/token")).form(&release.facts["app"]));
    let app = lasts(&release.facts["app_ends"]).then(refresh);
    move |one: &Value| {
        let token = match one["by"].as_str().unwrap() {
            "api_token" if lasts(&release.facts["api_token_ends"]) => &release.facts["api_token"],
            "scim_token" => &release.facts["scim_token"],
            "app" => &app.as_ref().unwrap()["access_token"],
            _ => &session["access_token"],
        };
        let url = one["command"].as_str().unwrap().replace("GET ", &origin);
        Ok(http::json(http::client().get(url).query(&one["request"]).bearer_auth(token.as_str().unwrap())))
    }
}

#[test]
fn the_rest_api_gives_the_recorded_replies() {
    for release in release::with("rest-answers.json") {
        let _server = release.serve(release.port());
        let wrong = differences_by(&release, "rest-answers.json", client(&release));
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
    }
}
