//! Requiring a second factor, and limiting a session's age.

use std::time::Duration;

use serde_json::json;

use super::company::Company;
use super::profiles::{Profile, email};
use super::{OTHER, call, reads};
use crate::organisations::ORG;
use crate::rest::Client;
use crate::stage::{Desktop, Device, PASSWORD, Stage};
use crate::{both, factor};

async fn sets_up_a_factor(stage: &Stage, who: &Desktop, password: &str) {
    let change = json!({ "current_password": password, "new_password": PASSWORD });
    assert_eq!(call(stage, who, "POST /v1/me/password", Some(change)).await.0, 204);
    factor::turned_on(stage, &mut factor::account(stage, who).await).await;
}

/// The error code, which must be the same for sync and for the REST API.
async fn refusal(stage: &Stage, who: &Desktop) -> String {
    let (status, code) = reads(stage, who, ORG).await;
    let rest = call(stage, who, &format!("GET /content?organization_id={ORG}"), None).await;
    assert_eq!((rest.0, rest.1["code"].as_str().unwrap_or_default()), (status, code.as_str()));
    code
}

both!(a_password_is_not_enough_where_a_factor_is_required, |store| {
    let company = Company::new(store, Profile::Okta).await;
    let (stage, (ben, password)) = (&company.stage, company.hires("Ben", "creator").await);
    let require = async || company.asks("PATCH sign-in-policy", Some(json!({ "require_second_factor": true }))).await;
    assert_eq!(require().await.0, 409);
    sets_up_a_factor(stage, &company.owner, &company.owner_password).await;
    assert_eq!(require().await.1["without_second_factor"], json!([ben.person]));
    assert_eq!(refusal(stage, &ben).await, "factor_required");
    // linking an identity would be a way around it
    let link = format!("POST /organizations/{ORG}/identity-providers/{}/sign-in", company.provider);
    assert_eq!(call(stage, &ben, &link, None).await.0, 403);
    assert_eq!(refusal(stage, &company.signs_in("Cleo").await.unwrap()).await, "");
    sets_up_a_factor(stage, &ben, &password).await;
    assert_eq!(refusal(stage, &ben).await, "");
});

both!(an_old_session_signs_in_again_for_this_organisation_only, |store| {
    let company = Company::new(store, Profile::Okta).await;
    let (stage, (mut ben, password)) = (&company.stage, company.hires("Ben", "creator").await);
    let mut cleo = company.signs_in("Cleo").await.unwrap();
    call(stage, &ben, "POST /v1/orgs", Some(json!({ "id": OTHER, "name": "Mill" }))).await;
    let token = Client::new(stage, &ben.access).token_with(ORG, &["content:read"]).await;
    for (hours, status) in [(721, 422), (8, 200)] {
        assert_eq!(company.asks("PATCH sign-in-policy", Some(json!({ "max_session_hours": hours }))).await.0, status);
    }
    for expected in ["", "session_too_old"] {
        stage.clock.advance(Duration::from_secs(5 * 3_600));
        for who in [&mut ben, &mut cleo] {
            assert_eq!(who.renew(stage).await, 200);
            assert_eq!(refusal(stage, who).await, expected);
        }
    }
    assert_eq!(reads(stage, &ben, OTHER).await.0, 200);
    token.get("/content").await.is(200);
    assert_eq!(refusal(stage, &Device::new("Laptop").sign_in(stage, &email("Ben"), &password).await).await, "");
});
