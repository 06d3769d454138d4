//! Mentions on LinkedIn and Facebook, which Buffer takes beside the text.

use domain::network::Network;
use serde_json::{Value, json};

use crate::mentions::spans;
use crate::services::NewPost;

/// The network's metadata, with the post's mentions.
pub(super) fn added_to(metadata: Option<Value>, post: &NewPost<'_>) -> Option<Value> {
    if post.input.mentions.is_empty() {
        return metadata;
    }
    let annotations = spans(post.text, post.input.mentions).map(|(name, id, place)| {
        if post.network == Network::Facebook {
            let url = format!("https://www.facebook.com/{id}");
            return json!({ "content": id, "indices": [place.start, place.end], "text": name, "url": url });
        }
        // a contact doesn't hold the name in the page's URL, and the id leads to the same page
        let number = id.rsplit(':').next().unwrap_or(id);
        let folder = if id.contains(":person:") { "in" } else { "company" };
        json!({
            "id": number, "entity": id, "vanityName": number, "link": format!("https://www.linkedin.com/{folder}/{number}"),
            "localizedName": name, "start": place.start, "length": place.len(),
        })
    });
    let mut metadata = metadata.unwrap_or_else(|| json!({}));
    metadata.as_object_mut()?.insert("annotations".to_owned(), annotations.collect());
    Some(metadata)
}
