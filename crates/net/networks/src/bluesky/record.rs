//! Makes the record of a post, and the request that writes it.

use domain::job::Remote;
use domain::media::MediaType;
use domain::network::Network;
use domain::text::bluesky::{Facet, Feature, shown};
use domain::text::handle::is_valid_tid;
use domain::text::{NetworkRules, Rule, waiver};
use egress::Request;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Bluesky;
use super::mentions::Mentioned;
use super::stored::Stored;
use super::{quote, threadgate, xrpc};
use crate::adapter::{CardFile, ImageFile, PrepareInput, Reply};
use crate::error::{CallError, PrepareError};
use crate::extras::Captions;
use crate::platform::refuse;
use crate::wire;

pub(super) const COLLECTION: &str = "app.bsky.feed.post";

#[derive(Deserialize)]
struct Uploaded {
    blob: Value,
}

impl Bluesky {
    /// The body of `com.atproto.repo.putRecord`, complete. `swapRecord: null` means "only if nothing is there"; the same
    /// body again is a success that changes nothing (source: bluesky-social/atproto
    /// packages/pds/src/api/com/atproto/repo/putRecord.ts, read 2026-11). `validate` is left out: servers then check the
    /// record types they know.
    pub(super) async fn freeze(
        &self,
        stored: &Stored,
        input: PrepareInput<'_>,
        captions: Option<Captions<'_>>,
    ) -> Result<String, PrepareError> {
        check(&input)?;
        let gate = self.gate_write(stored, &input).await?;
        if (gate.is_some() || captions.is_some()) && stored.grant.as_ref().is_some_and(|grant| !grant.post_scopes) {
            return Err(refuse(
                "This login can't limit replies or add captions. Reconnect the account, then publish this post.",
            ));
        }
        let quoted = self.quoted(stored, &input).await?;
        let mentioned = self.resolve_mentions(stored, input.text, input.now).await?;
        let mut images = Vec::new();
        for image in input.images {
            images.push(self.upload(stored, image, input.now).await?);
        }
        if let (Some(captions), [Value::Object(video)]) = (captions, images.as_mut_slice()) {
            video.insert("captions".to_owned(), json!([self.upload_captions(stored, captions, input.now).await?]));
        }
        let thumb = match input.card.and_then(|card| card.picture) {
            Some(picture) => self.upload(stored, picture, input.now).await?.get("image").cloned(),
            None => None,
        };
        let embed = embed(images).or_else(|| input.card.map(|card| external(card, thumb)));
        let record = record(&input, &mentioned, quote::embed(quoted, embed));
        let mut body = json!({
            "repo": stored.did,
            "collection": COLLECTION,
            "rkey": input.key,
            "record": record,
            "swapRecord": null,
        });
        if let Some((gate, fields)) = gate.zip(body.as_object_mut()) {
            fields.insert(threadgate::FIELD.to_owned(), gate);
        }
        Ok(body.to_string())
    }

    async fn upload_captions(
        &self,
        stored: &Stored,
        captions: Captions<'_>,
        now: Timestamp,
    ) -> Result<Value, CallError> {
        let url = xrpc::method(&stored.pds, "com.atproto.repo.uploadBlob", &[])?;
        let request = Request::post(&url).body("text/vtt", domain::captions::to_vtt(captions.srt).into_bytes());
        let response = self.send_as(stored, ("POST", &url), request, now).await?;
        xrpc::judge_optional(&response, now, stored).call()?;
        Ok(json!({ "lang": captions.language, "file": wire::read::<Uploaded>(&response)?.blob }))
    }

    /// Uploads one image or video; the server names it by its content, so a second upload is the same blob. A video is worked on
    /// once the post is there, and shows some seconds later (docs.bsky.app/docs/tutorials/video, "Simple method", read 2026-11).
    async fn upload(&self, stored: &Stored, image: &ImageFile, now: Timestamp) -> Result<Value, PrepareError> {
        if image.kind.is_video() {
            self.check_quota(stored, image.bytes.len(), now).await?;
        }
        let url = xrpc::method(&stored.pds, "com.atproto.repo.uploadBlob", &[])?;
        let timeout = wire::upload_timeout(image.bytes.len());
        let request = Request::post(&url).body(image.kind.mime(), image.bytes.clone()).timeout(timeout);
        let response = self.send_as(stored, ("POST", &url), request, now).await.map_err(CallError::from)?;
        if image.kind.is_video() && response.status == 403 {
            // whoever signed in with OAuth before videos were asked for may upload images alone
            let sentence = "This login does not allow video uploads. Reconnect the account, then publish this post.";
            return Err(PrepareError::BreaksRules { sentence: sentence.to_owned() });
        }
        xrpc::judge(&response, now, stored).call()?;
        let answer: Uploaded = wire::read(&response)?;
        let aspect = json!({ "width": image.width.max(1), "height": image.height.max(1) });
        Ok(match image.kind.is_video() {
            true => json!({ "alt": image.alt, "video": answer.blob, "aspectRatio": aspect }),
            false => json!({ "alt": image.alt, "image": answer.blob, "aspectRatio": aspect }),
        })
    }
}

/// What the server would refuse anyway, in words. The text itself was checked by the rules of `domain`.
fn check(input: &PrepareInput<'_>) -> Result<(), PrepareError> {
    let breaks = |sentence: String| Err(PrepareError::BreaksRules { sentence });
    if !is_valid_tid(input.key) {
        return breaks("The key of this post is not valid on Bluesky.".to_owned());
    }
    let limit = |rule| NetworkRules::BLUESKY.limit(rule);
    let (images, bytes) = (limit(Rule::ImagesPerPost), limit(Rule::ImageBytes));
    if input.images.len() > images as usize {
        return breaks(format!("Bluesky allows up to {images} images in one post."));
    }
    let (videos, pictures): (Vec<&ImageFile>, Vec<_>) = input.images.iter().partition(|image| image.kind.is_video());
    if pictures.iter().any(|image| image.bytes.len() > bytes as usize) {
        return breaks(format!("An image is over Bluesky's {} MB limit.", bytes / 1_000_000));
    }
    if !videos.is_empty() && input.images.len() > 1 {
        return breaks("Bluesky does not allow a video with other media.".to_owned());
    }
    if let Some(video) = videos.first() {
        let bytes = limit(Rule::VideoBytes);
        if video.kind != MediaType::Mp4 {
            return breaks("Bluesky only accepts MP4 videos.".to_owned());
        }
        if video.bytes.len() > bytes as usize && !waiver::is_chosen(input.options, Network::Bluesky) {
            return breaks(format!("A video is over Bluesky's {} MB limit.", bytes / 1_000_000));
        }
    }
    let without_cid = |reply: &Reply<'_>| reply.root.cid.is_empty() || reply.parent.cid.is_empty();
    if input.reply.as_ref().is_some_and(without_cid) {
        return breaks(
            "The previous post in the thread could not be identified, so this reply cannot be sent.".to_owned(),
        );
    }
    Ok(())
}

/// Lexicon `app.bsky.feed.post`, read 2026-06-03.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Record {
    #[serde(rename = "$type")]
    kind: &'static str,
    /// Its links are short; what they lead to stands in the facets.
    text: String,
    /// Fixed when the request is frozen, so that every repetition is the same record.
    created_at: String,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    facets: Vec<Value>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    langs: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    embed: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    reply: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    labels: Option<Value>,
}

fn record(input: &PrepareInput<'_>, mentioned: &Mentioned, embed: Option<Value>) -> Record {
    let (text, facets) = shown(input.text);
    let reference = |post: &Remote| json!({ "uri": post.id, "cid": post.cid });
    Record {
        kind: COLLECTION,
        text,
        created_at: input.created_at.strftime("%Y-%m-%dT%H:%M:%S.%3fZ").to_string(),
        facets: facets.into_iter().filter_map(|facet| written(facet, mentioned)).collect(),
        langs: input.language.iter().map(ToString::to_string).collect(),
        labels: labels(input),
        embed,
        reply: input.reply.map(|reply| json!({ "root": reference(reply.root), "parent": reference(reply.parent) })),
    }
}

/// Self-labels (lexicon `com.atproto.label.defs`). They cover a post's media, so every later post of a thread that has some gets them too.
fn labels(input: &PrepareInput<'_>) -> Option<Value> {
    let graphic = input.options.is_on(Network::Bluesky, "graphic_media").then_some("graphic-media");
    let chosen = input.options.text(Network::Bluesky, "adult_content").into_iter().chain(graphic);
    let values: Vec<Value> = chosen.map(|label| json!({ "val": label })).collect();
    let applies = input.reply.is_none() || !input.images.is_empty() || input.card.is_some();
    (applies && !values.is_empty()).then(|| json!({ "$type": "com.atproto.label.defs#selfLabels", "values": values }))
}

/// The most images of `app.bsky.embed.images`. Every client shows that embed, so a gallery is used only for more, as the official
/// client does.
const GRID_MAX: usize = 4;

/// Images together, a video alone (lexicons `app.bsky.embed.images`, `app.bsky.embed.gallery` and `app.bsky.embed.video`).
fn embed(mut images: Vec<Value>) -> Option<Value> {
    match images.as_mut_slice() {
        [] => None,
        [video] if video.get("video").is_some() => {
            if let Some(fields) = video.as_object_mut() {
                fields.insert("$type".to_owned(), "app.bsky.embed.video".into());
            }
            images.pop()
        }
        items if items.len() > GRID_MAX => {
            for fields in items.iter_mut().filter_map(Value::as_object_mut) {
                fields.insert("$type".to_owned(), "app.bsky.embed.gallery#image".into());
            }
            Some(json!({ "$type": "app.bsky.embed.gallery", "items": images }))
        }
        _ => Some(json!({ "$type": "app.bsky.embed.images", "images": images })),
    }
}

/// The card of a link (lexicon `app.bsky.embed.external`, read 2026-06-03).
fn external(card: CardFile<'_>, thumb: Option<Value>) -> Value {
    let mut external = json!({ "uri": card.url, "title": card.title, "description": card.description });
    if let (Some(thumb), Some(fields)) = (thumb, external.as_object_mut()) {
        fields.insert("thumb".to_owned(), thumb);
    }
    json!({ "$type": "app.bsky.embed.external", "external": external })
}

/// A facet as the lexicon wants it; `None` for a mention of nobody.
pub(super) fn written(facet: Facet, mentioned: &Mentioned) -> Option<Value> {
    let feature = match facet.feature {
        Feature::Link { uri } => json!({ "$type": "app.bsky.richtext.facet#link", "uri": uri }),
        Feature::Tag { tag } => json!({ "$type": "app.bsky.richtext.facet#tag", "tag": tag }),
        Feature::Mention { handle } => {
            json!({ "$type": "app.bsky.richtext.facet#mention", "did": mentioned.get(&handle.to_ascii_lowercase())? })
        }
    };
    Some(json!({ "index": { "byteStart": facet.start, "byteEnd": facet.end }, "features": [feature] }))
}
