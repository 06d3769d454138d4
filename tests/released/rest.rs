//! The REST API on a release's data, by password and by an API token that the release issued.

use engine::ports::Clock as _;
use serde_json::json;
use testkit::{HandClock, http};

use crate::compare::differences_by;
use crate::release;

#[test]
fn the_rest_api_gives_the_recorded_replies() {
    // the first release had no REST API
    for release in release::all().skip(1) {
        let port = u16::try_from(release.facts["port"].as_u64().unwrap()).unwrap();
        let (_server, origin) = (release.serve(port), format!("http://127.0.0.1:{port}"));
        let login = json!({ "email": release.fact("/owner/email"), "password": release.fact("/owner/password") });
        let session = http::json(http::client().post(format!("{origin}/auth/login")).json(&login));
        let token_lasts = HandClock::real().now().as_second() < release.facts["api_token_ends"].as_i64().unwrap();
        let wrong = differences_by(&release, "rest-answers.json", |one| {
            let by_token = one["by"] == "api_token" && token_lasts;
            let token = if by_token { &release.facts["api_token"] } else { &session["access_token"] };
            let url = one["command"].as_str().unwrap().replace("GET ", &origin);
            Ok(http::json(http::client().get(url).query(&one["request"]).bearer_auth(token.as_str().unwrap())))
        });
        assert!(wrong.is_empty(), "since {}:\n{}", release.name, wrong.join("\n"));
    }
}
