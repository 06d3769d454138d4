//! Bitly: <https://dev.bitly.com/api-reference>.

use plugin_sdk::{Context, Error, Json, Request, Result, Shortener, Value, json};

struct Bitly;

plugin_sdk::export!(shortener: Bitly);

impl Shortener for Bitly {
    fn check(_: &Context) -> Result<()> {
        let response = Request::get("/user").send()?;
        // Bitly's status for a wrong token
        if response.status == 403 {
            return Err(Error::SignIn);
        }
        response.success()?.json::<Value>()?["login"].id().map(drop)
    }

    fn shorten(context: &Context, url: &str) -> Result<String> {
        let mut body = json!({ "long_url": url });
        for key in ["domain", "group_guid"] {
            if !context.settings.get(key).is_empty() {
                body[key] = context.settings.get(key).into();
            }
        }
        let response = Request::post("/shorten").json(body).send()?;
        let body: Value = response.json().unwrap_or_default();
        match body["message"].text() {
            "ALREADY_A_BITLY_LINK" => Ok(url.into()),
            "FORBIDDEN" => {
                Self::check(context).and(Err(Error::refused("This token can't use that Bitly domain or group.")))
            }
            // its status is 429, but a short wait won't help
            limit if limit.starts_with("MONTHLY_") => {
                Err(Error::refused("Your Bitly plan has no links left this month."))
            }
            _ => response.success().and_then(|_| body["link"].id()),
        }
    }
}
