//! The REST API on a release's data, by password and by each kind of token that the release issued.

use serde_json::json;
use testkit::http;

use crate::compare::differences_by;
use crate::release::{self, lasts};

#[test]
fn the_rest_api_gives_the_recorded_replies() {
    // the first release had no REST API
    for release in release::all().skip(1) {
        let port = release.port();
        let (_server, origin) = (release.serve(port), format!("http://127.0.0.1:{port}"));
        let login = json!({ "email": release.fact("/owner/email"), "password": release.fact("/owner/password") });
        let session = http::json(http::client().post(format!("{origin}/auth/login")).json(&login));
        let refresh = || http::json(http::client().post(format!("{origin}/oauth/token")).form(&release.facts["app"]));
        let app = lasts(&release.facts["app_ends"]).then(refresh);
        let wrong = differences_by(&release, "rest-answers.json", |one| {
            let token = match one["by"].as_str().unwrap() {
                "api_token" if lasts(&release.facts["api_token_ends"]) => &release.facts["api_token"],
                "scim_token" => &release.facts["scim_token"],
                "app" => &app.as_ref().unwrap()["access_token"],
                _ => &session["access_token"],
            };
            let url = one["command"].as_str().unwrap().replace("GET ", &origin);
            Ok(http::json(http::client().get(url).query(&one["request"]).bearer_auth(token.as_str().unwrap())))
        });
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
    }
}
