//! Shlink, through version 3 of its API: <https://api-spec.shlink.io>.

use plugin_sdk::{Context, Json, Request, Result, Shortener, Value, json};

const SHORT_URLS: &str = "/rest/v3/short-urls";

struct Shlink;

plugin_sdk::export!(shortener: Shlink);

impl Shortener for Shlink {
    fn check(_: &Context) -> Result<()> {
        Request::get(SHORT_URLS).query("itemsPerPage", "1").fetch::<Value>()?["shortUrls"]["data"].list().map(drop)
    }

    fn shorten(context: &Context, url: &str) -> Result<String> {
        let mut body = json!({ "longUrl": url, "findIfExists": true });
        let domain = context.settings.get("domain");
        if !domain.is_empty() {
            body["domain"] = domain.into();
        }
        Request::post(SHORT_URLS).json(body).fetch::<Value>()?["shortUrl"].id()
    }
}
