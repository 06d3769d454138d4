//! Ghost 5 or later: <https://docs.ghost.org/admin-api>.
//!
//! No `Accept-Version` is sent. With an older one, Ghost answers a missing post with "update your client" and emails the site's owners.

use plugin_sdk::{
    Account, Context, Destination, Error, Json, Media, Part, Post, Remote, Request, Response, Result, Sent, Value,
    encode, format_time, html, json, markdown_to_html,
};

const API: &str = "/ghost/api/admin";
/// Characters of the feature image's alt text.
const ALT_MAX: usize = 191;

struct Ghost;

plugin_sdk::export!(destination: Ghost);

impl Destination for Ghost {
    fn connect(context: &Context) -> Result<Vec<Account>> {
        // `site` is public, so it doesn't test the key
        let response = Request::get(format!("{API}/posts/?limit=1&fields=id")).send()?;
        // on Ghost(Pro), the API has another domain than the site
        if let Some((site, _)) = response.headers.get("location").split_once(API) {
            return Err(Error::Refused(format!("This URL redirects to {site}. Enter that one instead.")));
        }
        if context.account.is_empty() && response.status == 404 {
            return Err(Error::refused("There is no Ghost API at this URL. Enter the integration's API URL."));
        }
        read(&response)?["posts"].list()?;
        let site = &read(&Request::get(format!("{API}/site/")).send()?)?["site"];
        let url = site["url"].text().to_owned();
        let handle = url.split_once("://").ok_or_else(Error::unexpected)?.1.trim_end_matches('/').into();
        Ok(vec![Account { id: "site".into(), handle, name: site["title"].text().into(), url, ..Account::default() }])
    }

    fn prepare(_: &Context, post: &Post) -> Result<Request> {
        let tags: Vec<_> = post.fields.list("tags").iter().map(|name| json!({ "name": name })).collect();
        let mut article = json!({ "status": "published", "title": post.fields.get("title").trim(), "tags": tags });
        for (field, key) in [("excerpt", "custom_excerpt"), ("visibility", "visibility")] {
            if !post.fields.get(field).is_empty() {
                article[key] = post.fields.get(field).into();
            }
        }
        let mut html = markdown_to_html(&post.text);
        for (index, media) in post.media.iter().enumerate() {
            let url = upload(media)?;
            if index == 0 {
                article["feature_image"] = url.into();
                article["feature_image_alt"] = media.alt.chars().take(ALT_MAX).collect::<String>().into();
            } else {
                html += &html::figure(&url, &media.alt);
            }
        }
        article["html"] = html.into();
        // without `source`, Ghost ignores the HTML and publishes an empty post
        Ok(Request::post(format!("{API}/posts/?source=html&formats=html")).json(json!({ "posts": [article] })))
    }

    fn published(_: &Context, _: &Sent, response: &Response) -> Result<Remote> {
        remote(&read(response)?["posts"][0])
    }

    fn look_up(_: &Context, sent: &Sent) -> Result<Vec<Remote>> {
        let filter = format!("status:published+published_at:>'{}'", format_time(sent.earliest()));
        let request = Request::get(format!("{API}/posts/?formats=html&limit=20")).query("filter", &filter);
        let found = read(&request.query("order", "published_at asc").send()?)?;
        let article = &sent.request.json_body()["posts"][0];
        let letters = |post: &Value| html::letters(post["html"].text());
        let same = |post: &&Value| post["title"] == article["title"] && letters(post) == letters(article);
        found["posts"].list()?.iter().filter(same).map(remote).collect()
    }

    /// Ghost has no trash, so the post becomes a draft.
    fn take_down(_: &Context, post: &Remote) -> Result<()> {
        // the default format is many times larger
        let path = format!("{API}/posts/{}/?formats=html", encode(&post.id));
        let response = Request::get(&path).query("fields", "id,updated_at").send()?;
        if error(&response)["type"] == "NotFoundError" {
            return Ok(());
        }
        let change = json!({ "status": "draft", "updated_at": read(&response)?["posts"][0]["updated_at"] });
        read(&Request::put(path).json(json!({ "posts": [change] })).send()?).map(drop)
    }
}

fn upload(media: &Media) -> Result<String> {
    let parts = vec![Part::text("purpose", "image"), Part::file("file", media)];
    let response = Request::post(format!("{API}/images/upload/")).multipart(parts).send()?;
    if response.status == 413 {
        return Err(Error::refused("The image is larger than this site accepts."));
    }
    read(&response)?["images"][0]["url"].id()
}

fn error(response: &Response) -> Value {
    response.json::<Value>().unwrap_or_default()["errors"][0].clone()
}

fn read(response: &Response) -> Result<Value> {
    let Err(Error::Refused(message)) = response.success() else { return response.success()?.json() };
    let error = error(response);
    Err(match error["code"].text() {
        _ if error.is_null() => Error::Unavailable(message),
        "INVALID_JWT" => Error::SignIn,
        // the message is general; the context says what is wrong
        _ => Error::refused(format!("{message} {}", error["context"].text()).trim_end()),
    })
}

fn remote(post: &Value) -> Result<Remote> {
    Ok(Remote { id: post["id"].id()?, url: post["url"].text().into() })
}
