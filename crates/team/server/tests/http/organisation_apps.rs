//! An organisation's developer apps. `matrix` tests who may use the routes.

use reqwest::Method;
use serde_json::{Value, json};

use crate::both;
use crate::organisations::{ORG, found};
use crate::stage::{PASSWORD, Stage, address};

both!(each_kind_of_app_has_its_own_keys_and_bad_ones_replace_nothing, |store| {
    let stage = Stage::new(store).await;
    let Some(ada) = stage.register(&address("ada"), PASSWORD).await else { return };
    found(&stage, &ada).await;
    let call = async |method: Method, path: &str, body: Option<Value>| {
        stage.call(method, &format!("/v1/orgs/{ORG}/apps{path}"), Some(&ada.access), body).await
    };
    for (path, id, secret, callback, status) in [
        ("/linkedin", "profiles", "old-secret", None, 204),
        ("/linkedin?kind=member", "profiles", " profile-secret\n", None, 204),
        ("/linkedin?kind=organization", "pages", "page-secret", Some("https://bakery.example/back"), 204),
        ("/linkedin", "profiles", "", None, 422),
        ("/linkedin", "two\nlines", "secret", None, 422),
        ("/linkedin", "profiles", "secret", Some("http://bakery.example"), 422),
        ("/linkedin?kind=groups", "profiles", "secret", None, 422),
        ("/bluesky", "profiles", "secret", None, 404),
    ] {
        let body = json!({ "client_id": id, "client_secret": secret, "callback_url": callback });
        assert_eq!(call(Method::PUT, path, Some(body)).await.0, status, "{path} {id} {secret}");
    }
    let (_, apps) = call(Method::GET, "", None).await;
    assert_eq!(apps[0]["callback_url"], "https://localhost/callback");
    assert_eq!(apps[1]["callback_url"], "https://bakery.example/back");
    assert!(!apps.to_string().contains("secret"), "{apps}");

    let keys = async |id: Option<&str>| call(Method::POST, "/linkedin/keys", Some(json!({ "client_id": id }))).await;
    assert_eq!(keys(None).await.1["client_secret"], "profile-secret");
    assert_eq!(keys(Some("pages")).await.1["client_secret"], "page-secret");
    assert_eq!(keys(Some("another")).await.0, 404);
    assert_eq!(call(Method::DELETE, "/linkedin", None).await.0, 204);
    assert_eq!(keys(None).await.0, 404);
    stage.execute("UPDATE organisation_app SET kind = 'member'").await;
    assert_eq!(keys(None).await.0, 409, "keys open only in their own row");
});
