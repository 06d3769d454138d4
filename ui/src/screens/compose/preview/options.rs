//! A network's own fields in the preview.

use domain::network::Network;
use domain::network::options::{OptionKind, Quote};
use domain::post::Content;
use yew::prelude::*;

use crate::i18n::Texts;
use crate::screens::networks::{OptionFile, VideoFrame};

/// The options that [`embeds`] shows.
const EMBEDDED: [&str; 6] = ["poll", "poll_question", "quote", "document", "document_from_images", "document_title"];

/// What readers see inside the first post.
pub(super) fn embeds(network: Network, content: &Content, texts: &Texts) -> Html {
    let (t, options) = (&texts.fields, &content.options);
    let document = options.file(network, "document");
    let pages =
        content.parts.first().filter(|_| options.is_on(network, "document_from_images")).map(|part| part.images.len());
    html! {
        <>
            if let Some(poll) = options.poll(network) {
                if !poll.question.is_empty() { <p dir="auto"><b>{ poll.question }</b></p> }
                <ul class="pv-poll">{ for poll.choices.iter().map(|choice| html! { <li dir="auto">{ *choice }</li> }) }</ul>
            }
            if let Some(quote) = options.quote(network) {
                <div class="pv-embed">
                    <b>{ if let Quote::Link { author, .. } = quote { t.quote_of(author) } else { t.quote().to_owned() } }</b>
                    <p class="xs muted" dir="ltr">{ options.text(network, "quote").unwrap_or_default() }</p>
                </div>
            }
            if document.is_some() || pages.is_some() {
                <div class="pv-embed">
                    <b dir="auto">{ options.text(network, "document_title").unwrap_or_default() }</b>
                    if let Some(media) = document { <OptionFile {media} /> }
                    if let Some(pages) = pages { <p class="muted">{ "PDF · " }{ t.pages(pages) }</p> }
                </div>
            }
        </>
    }
}

/// All other options in effect, below the post.
pub(super) fn details(network: Network, content: &Content, texts: &Texts) -> Html {
    let (rules, options) = (network_texts::rules(texts.language), &content.options);
    let video = content.parts.first().and_then(|part| part.images.first()).map(|image| image.media);
    let rows = network.options().iter().filter(|spec| !EMBEDDED.contains(&spec.key)).filter_map(|spec| {
        let value = match options.file(network, spec.key) {
            Some(media) => html! { <OptionFile {media} /> },
            None => rules.value(options, network, spec)?.into(),
        };
        let frame = video.zip(options.cover_ms(network)).filter(|_| matches!(spec.kind, OptionKind::Frame { .. }));
        Some(html! {
            <>
                <dt class="muted">{ rules.label(spec.label) }</dt>
                <dd dir="auto">{ value }if let Some((media, at_ms)) = frame { <VideoFrame {media} {at_ms} /> }</dd>
            </>
        })
    });
    let rows: Vec<Html> = rows.collect();
    html! { if !rows.is_empty() { <dl class="pv-options sm">{ for rows }</dl> } }
}
