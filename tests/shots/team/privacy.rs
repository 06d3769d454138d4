//! Single sign-on, privacy and the API, as an owner sees them.

use serde_json::json;
use testkit::window::key;

use crate::Shots;

pub fn take(shots: &Shots) {
    let window = &shots.window;
    let single_sign_on = || window.show("#/single-sign-on", "#add-provider");
    shots.one("sso-none", single_sign_on);
    window.find("//*[@id='add-provider']").click();
    shots.one("sso-provider", || {
        window.find("//*[@id='provider-client_id']");
    });
    window.press(&[key::ESCAPE]);
    // saving a provider doesn't contact it
    let settings = json!({ "preset": "okta", "issuer": "https://id.harbour.example", "client_id": "sendoff" });
    window.call("save_identity_provider", &json!({ "settings": settings, "client_secret": "not a real secret" }));
    window.call("add_email_domain", &json!({ "domain": "harbour.example" }));
    shots.all("sso", single_sign_on);
    shots.all("privacy", || window.show("#/privacy", "#keep-posts"));
    shots.one("api", || window.show("#/api", "#new-api-token"));
    shots.dialog("#/api", "new-api-token");
    shots.dialog("#/api", "new-webhook");
}
