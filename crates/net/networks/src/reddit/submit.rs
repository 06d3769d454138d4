//! Builds a submission or a comment, and uploads its files.

use domain::network::Network::Reddit as NETWORK;
use domain::network::options::Options;
use domain::text::markdown::{Dialect, reddit_post};
use domain::text::rulebook::first_line;
use egress::{Multipart, Request, Upload};
use serde_json::{Value, json};

use crate::adapter::{MediaHelp, PrepareInput};
use crate::error::{CallError, PrepareError};
use crate::platform::{Client, Frozen, filled, flag, id_at, option, parent_id, present, refuse, segment};
use crate::reader::{Fields as _, unexpected};
use crate::wire;

pub(super) const GALLERY: &str = "/api/submit_gallery_post.json";

pub(super) fn subreddit(options: &Options) -> &str {
    option(options, NETWORK, "subreddit").unwrap_or_default().trim_matches('/').trim_start_matches("r/")
}

/// Ids and texts.
pub(super) async fn flairs(api: &Client<'_>, subreddit: &str) -> Result<Vec<(String, String)>, CallError> {
    if subreddit.is_empty() {
        return Ok(Vec::new());
    }
    let list =
        api.json(api.get(&format!("/r/{}/api/link_flair_v2", segment(subreddit))).query("raw_json", "1")).await?;
    Ok(list.list("").iter().filter_map(|flair| Some((id_at(flair, "/id")?, flair.text("/text")?.to_owned()))).collect())
}

/// Returns the file's asset id and URL.
async fn upload(api: &Client<'_>, bytes: &Upload, mime: &str, extension: &str) -> Result<(String, String), CallError> {
    let name = format!("file.{extension}");
    let lease =
        api.json(api.post("/api/media/asset.json").form([("filepath", name.as_str()), ("mimetype", mime)])).await?;
    let (id, action) =
        id_at(&lease, "/asset/asset_id").zip(lease.text("/args/action")).ok_or_else(|| unexpected("upload URL"))?;
    let url = if action.starts_with("//") { format!("https:{action}") } else { action.to_owned() };
    let fields: Vec<(&str, &str)> =
        lease.list("/args/fields").iter().filter_map(|field| field.text("/name").zip(field.text("/value"))).collect();
    let key = fields.iter().find(|(name, _)| *name == "key").ok_or_else(|| unexpected("upload key"))?.1;
    let form = fields.iter().fold(Multipart::new(), |form, (name, value)| form.text(*name, *value)).file(
        "file",
        name,
        mime,
        bytes.clone(),
    );
    api.call_unsigned(Request::post(&url).multipart(form).timeout(wire::upload_timeout(bytes.len()))).await?;
    Ok((id, format!("{url}/{key}")))
}

pub(super) async fn prepare(
    api: &Client<'_>,
    input: &PrepareInput<'_>,
    help: &MediaHelp<'_>,
) -> Result<Frozen, PrepareError> {
    if let Some(reply) = input.reply {
        if !input.images.is_empty() {
            return Err(refuse("Sendoff can't add files to a Reddit comment."));
        }
        let root = parent_id(reply.root)?;
        let body = json!({ "api_type": "json", "thing_id": root, "text": Dialect::Reddit.write(input.text) });
        return Ok(Frozen::new("/api/comment", body, input.text).below(root));
    }
    let written = reddit_post(input.text);
    let (subreddit, (title, text)) = (subreddit(input.options), first_line(&written));
    let flair = match option(input.options, NETWORK, "flair") {
        Some(wanted) => {
            // version 0.2.0 suggested flairs with HTML escapes
            let wanted = wanted.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
            let found = flairs(api, subreddit)
                .await?
                .into_iter()
                .find(|(_, text)| text.trim().to_lowercase() == wanted.to_lowercase());
            Some(found.ok_or_else(|| refuse(format!("r/{subreddit} has no flair \u{201c}{wanted}\u{201d}.")))?.0)
        }
        None => None,
    };
    let mut files = Vec::new();
    for file in input.images {
        files.push(upload(api, &file.bytes, file.kind.mime(), file.kind.extension()).await?);
    }
    let mut poster = None;
    if input.images.iter().any(|file| file.kind.is_video()) {
        let image = help
            .poster
            .as_ref()
            .ok_or_else(|| refuse("Reddit needs a thumbnail for a video. Install ffmpeg, then add the video again."))?;
        poster = Some(upload(api, &image.bytes, image.kind.mime(), image.kind.extension()).await?.1);
    }
    let is_link = !text.contains(char::is_whitespace) && (text.starts_with("https://") || text.starts_with("http://"));
    let (kind, url, text) = match files.as_slice() {
        [] if is_link => (Some("link"), Some(text), None),
        [] => (Some("self"), None, Some(text)),
        [(_, url)] => (Some(if poster.is_some() { "video" } else { "image" }), Some(url.as_str()), filled(text)),
        _ => (None, None, filled(text)),
    };
    let item = |(id, _): &(String, String)| json!({ "media_id": id, "caption": "", "outbound_url": "" });
    let items = kind.is_none().then(|| files.iter().map(item).collect::<Value>());
    let body = present(json!({
        "api_type": "json",
        "sr": subreddit,
        "title": title,
        "kind": kind,
        "text": text,
        "url": url,
        "video_poster_url": poster,
        "items": items,
        "flair_id": flair,
        "nsfw": flag(input.options, NETWORK, "nsfw"),
        // refuses a link that is already there
        "resubmit": kind.map(|kind| kind != "link"),
        "sendreplies": true,
    }));
    Ok(Frozen::new(if kind.is_none() { GALLERY } else { "/api/submit" }, body, title))
}
