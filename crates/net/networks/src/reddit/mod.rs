//! Reddit (reddit.com/dev/api). Refusals can come with status 200, and a post with media is accepted without an id.

mod edit;
mod inbox;
mod submit;

use domain::account::Profile;
use domain::job::{Outcome, Remote};
use domain::metrics::Format;
use domain::network::Network::{self, Reddit as NETWORK};
use domain::network::options::Options;
use domain::text::markdown::unescape;
use egress::Request;
use jiff::Timestamp;
use serde_json::Value;

use crate::adapter::{ImageFile, MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError, TakeDownError};
use crate::inspection::{Inspection, Quota, Revokes};
use crate::platform::{
    Class, Client, Evidence, Frozen, Messaging, OAuth, Platform, Problem, Revocation, Seen, Session, data, id_at, page,
    profile, reading, remote, segment,
};
use crate::reader::{AccountReading, Ask, Fields as _, Page, unexpected};

const OAUTH: OAuth = OAuth {
    consent: ("https://www.reddit.com", "/api/v1/authorize"),
    token: ("https://www.reddit.com", "/api/v1/access_token"),
    scopes: ("identity submit history", "read flair edit mysubreddits privatemessages"),
    basic: true,
    extra: &[("duration", "permanent")],
    revocation: Some(Revocation {
        url: ("https://www.reddit.com", "/api/v1/revoke_token"),
        revokes: Revokes::Login,
        by_access_token: false,
    }),
    ..OAuth::USUAL
};

/// The session's `place` is the username.
#[derive(Debug)]
pub(crate) struct Reddit;

/// The items of a listing, and the cursor of its next page.
async fn listing(api: &Client<'_>, path: &str, after: Option<&str>) -> Result<(Vec<Value>, Option<String>), CallError> {
    let request = api.get(path).query("sort", "new").query("limit", "100").query("raw_json", "1");
    let body = api.json(after.into_iter().fold(request, |request, after| request.query("after", after))).await?;
    let children = body.pointer("/data/children").and_then(Value::as_array).ok_or_else(|| unexpected("listing"))?;
    Ok((
        children.iter().filter_map(|child| child.get("data").cloned()).collect(),
        body.text("/data/after").map(str::to_owned),
    ))
}

fn own(api: &Client<'_>, list: &str) -> String {
    format!("/user/{}/{list}", segment(&api.session.place))
}

fn thing(one: &Value) -> Option<Remote> {
    let link = one.text("/permalink").map(|path| format!("https://www.reddit.com{path}"));
    Some(remote(one.text("/name")?, link.as_deref().or(one.text("/url")).unwrap_or_default()))
}

/// A post is known by its title, a comment by its body.
fn seen(one: &Value) -> Option<Seen> {
    let at = Timestamp::from_second(one.get("created_utc")?.as_f64()? as i64).ok()?;
    Some(Seen {
        remote: thing(one)?,
        text: one.text("/title").map(str::to_owned).or_else(|| one.text("/body").map(unescape))?,
        at,
    })
}

#[boxed::async_impl]
impl Platform for Reddit {
    fn network(&self) -> Network {
        NETWORK
    }

    fn editing(&self) -> Option<&dyn crate::platform::Editing> {
        Some(self)
    }

    fn messaging(&self) -> Option<&dyn Messaging> {
        Some(self)
    }

    fn problem(&self, body: &Value) -> Option<Problem> {
        if let Some((code, why)) = body.text("/json/errors/0/0").zip(body.text("/json/errors/0/1")) {
            let wait_s =
                body.pointer("/json/ratelimit").and_then(Value::as_f64).map_or(600, |wait_s| wait_s.ceil() as i64);
            let class = if code == "RATELIMIT" { Class::Throttled(Some(wait_s)) } else { Class::Refused };
            return Some(Problem { text: format!("{why} ({code})"), class });
        }
        let code = body.text("/reason").map(str::to_owned).or_else(|| Some(body.count("/error")?.to_string()))?;
        Some(Problem {
            text: format!("{} ({code})", body.text("/explanation").or(body.text("/message"))?),
            class: Class::ByStatus,
        })
    }

    fn authorize(&self, request: Request, session: &Session) -> Request {
        self.with_headers(request.bearer(session.access.expose()), session)
    }

    fn with_headers(&self, request: Request, session: &Session) -> Request {
        let by = if session.place.is_empty() { String::new() } else { format!(" (by /u/{})", segment(&session.place)) };
        request.header("user-agent", format!("desktop:sendoff:{}{by}", env!("CARGO_PKG_VERSION")))
    }

    fn oauth(&self, _: &str) -> Option<&'static OAuth> {
        Some(&OAUTH)
    }

    async fn accounts(&self, api: &Client<'_>) -> Result<Vec<(Session, Profile)>, CallError> {
        let profile = self.profile(api).await?;
        Ok(vec![(
            Session { id: profile.remote_id.clone(), place: profile.handle.clone(), ..api.session.clone() },
            profile,
        )])
    }

    async fn profile(&self, api: &Client<'_>) -> Result<Profile, CallError> {
        let me = api.json(api.get("/api/v1/me")).await?;
        let (id, name) = id_at(&me, "/id").zip(me.text("/name")).ok_or_else(|| unexpected("profile"))?;
        Ok(profile(&id, name, name, format!("https://www.reddit.com/user/{}", segment(name))))
    }

    async fn inspect(&self, api: &Client<'_>) -> Result<Inspection, CallError> {
        let quota = Quota::of_headers(&api.call(api.get("/api/v1/me")).await?);
        Ok(Inspection { quota, ..api.inspect_sign_in() })
    }

    async fn avatar_url(&self, api: &Client<'_>) -> Result<Option<String>, CallError> {
        // Reddit escapes the URL as HTML
        Ok(api.json(api.get("/api/v1/me")).await?.text("/icon_img").map(|url| url.replace("&amp;", "&")))
    }

    async fn prepare(
        &self,
        api: &Client<'_>,
        input: &PrepareInput<'_>,
        help: &MediaHelp<'_>,
    ) -> Result<Frozen, PrepareError> {
        submit::prepare(api, input, help).await
    }

    async fn send(&self, api: &Client<'_>, frozen: &Frozen, _: &[ImageFile]) -> Outcome {
        let request = match frozen.path == submit::GALLERY {
            true => api.post(&frozen.path).json(&frozen.body),
            false => api.form(&frozen.path, &frozen.body),
        };
        api.publish(request, |body, _| {
            let data = body.pointer("/json/data")?;
            let gallery = || Some(remote(data.text("/id").filter(|id| id.starts_with("t3_"))?, data.text("/url")?));
            thing(data.pointer("/things/0/data").unwrap_or(data)).or_else(gallery)
        })
        .await
    }

    async fn look_up(&self, api: &Client<'_>, frozen: &Frozen) -> Result<Evidence, CallError> {
        let (list, field, wanted) = match frozen.is_follow_up() {
            true => ("comments", "/parent_id", frozen.parent.as_str()),
            false => ("submitted", "/subreddit", frozen.body.text("/sr").unwrap_or_default()),
        };
        let (things, _) = listing(api, &own(api, list), None).await?;
        let there = things.iter().filter(|one| one.text(field).is_some_and(|value| value.eq_ignore_ascii_case(wanted)));
        Ok(Evidence::Latest(there.filter_map(seen).collect()))
    }

    async fn delete(&self, api: &Client<'_>, remote: &Remote) -> Result<(), TakeDownError> {
        Ok(api.remove(api.post("/api/del").form([("id", &remote.id)])).await?)
    }

    async fn choices(&self, api: &Client<'_>, key: &str, options: &Options) -> Result<Vec<String>, CallError> {
        if key == "flair" {
            return Ok(submit::flairs(api, submit::subreddit(options))
                .await?
                .into_iter()
                .map(|(_, text)| text)
                .collect());
        }
        let (subreddits, _) = listing(api, "/subreddits/mine/subscriber", None).await?;
        Ok(subreddits.iter().filter_map(|one| Some(one.text("/display_name")?.to_owned())).collect())
    }

    async fn account_figures(&self, api: &Client<'_>) -> Result<AccountReading, CallError> {
        let followers = api.json(api.get("/api/v1/me")).await?.count("/subreddit/subscribers");
        Ok(AccountReading { followers, ..AccountReading::default() })
    }

    async fn post_figures(&self, api: &Client<'_>, ask: Ask<'_>) -> Result<Page, CallError> {
        let (posts, next) = listing(api, &own(api, "submitted"), ask.cursor).await?;
        let readings = posts.iter().map(|one| {
            let is = |field: &str| one.get(field) == Some(&Value::Bool(true));
            let images = if is("is_gallery") { 2 } else { usize::from(one.text("/post_hint") == Some("image")) };
            let figures = data::figures(NETWORK, |name| one.get(name)?.as_u64());
            Some(reading(seen(one)?, Format::of_media(images, is("is_video")), figures))
        });
        Ok(page(readings, next, ask))
    }
}
