//! Turns a delivery into its files and texts, one for each message.

use contract::ApiError;
use contract::posts::ImageSize;
use domain::Reject;
use domain::id::MediaId;
use domain::media::MediaType;
use domain::post::Content;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_media::{attachments, images};
use networks::Upload;
use networks::phone::{FileLimits, split};

use super::copies::Delivery;

pub(super) enum Piece {
    File(Source),
    Text(String),
}

#[derive(Clone, Copy)]
pub(super) enum Source {
    Stored(MediaId),
    /// The PDF that is made from the first part's images.
    Slides,
}

/// Each with its label. Files come first, so that the texts are next to the question.
pub(super) fn of(engine: &Engine, one: &Delivery, content: &Content, text_limit: usize) -> Vec<(String, Piece)> {
    let (t, network, mut files, mut texts) = (engine.texts().alarms, one.account.network, Vec::new(), Vec::new());
    let mut alts = Vec::new();
    for (number, part) in (1_usize..).zip(content.outgoing()) {
        let place = (content.parts.len() > 1).then(|| t.phone_part(number));
        for image in part.images {
            let label = t.phone_file(files.len() + 1);
            if !image.alt.trim().is_empty() {
                alts.push((files.len() + 1, image.alt.as_str()));
            }
            files.push((
                place.iter().cloned().chain([label]).collect::<Vec<_>>().join(" · "),
                Source::Stored(image.media),
            ));
        }
        let label = if part.is_comment { Some(t.phone_comment().to_owned()) } else { place };
        if !content.options.is_story(network) {
            texts.push((label.unwrap_or_else(|| t.phone_text().to_owned()), part.text.to_owned()));
        }
    }
    // one message for all of them, because ntfy.sh limits how many it takes
    let alt_texts = match alts.as_slice() {
        [(number, alt)] => (t.phone_alt(*number), (*alt).to_owned()),
        all => {
            let lines: Vec<_> = all.iter().map(|(number, alt)| format!("{}: {alt}", t.phone_file(*number))).collect();
            (t.phone_alts().to_owned(), lines.join("\n\n"))
        }
    };
    texts.insert(0, alt_texts);
    let slides = content.options.is_on(network, "document_from_images").then_some(Source::Slides);
    for source in content.options.files_for(network).map(Source::Stored).chain(slides) {
        files.push((t.phone_file(files.len() + 1), source));
    }
    texts.push((t.phone_warning().to_owned(), content.content_warning.clone()));
    let rules = network_texts::rules(engine.texts().language);
    for spec in network.options() {
        texts.extend(
            rules.value(&content.options, network, spec).map(|value| (rules.label(spec.label).to_owned(), value)),
        );
    }
    let mut pieces: Vec<_> = files.into_iter().map(|(label, source)| (label, Piece::File(source))).collect();
    for (label, text) in texts {
        let mut cuts = split(&text, text_limit);
        cuts.retain(|cut| !cut.trim().is_empty());
        for (number, cut) in (1_usize..).zip(&cuts) {
            let label = if cuts.len() > 1 { format!("{label} ({number}/{})", cuts.len()) } else { label.clone() };
            pieces.push((label, Piece::Text(cut.trim().to_owned())));
        }
    }
    pieces
}

pub(super) struct File {
    pub kind: MediaType,
    pub bytes: Upload,
    pub is_reduced: bool,
}

/// `None` if it is too large for the channel.
#[boxed::boxed]
pub(super) async fn load(
    engine: &Engine,
    one: &Delivery,
    source: Source,
    limits: FileLimits,
) -> Result<Option<File>, ApiError> {
    let fits = |file: &File| file.bytes.len() <= limits.file as usize;
    let Source::Stored(id) = source else {
        let content = one.post.draft.content_for(one.account.id).ok_or(Reject::NotFound)?;
        let pages = content.parts.first().map(|part| part.images.as_slice()).unwrap_or_default();
        let pdf = attachments::document_from_images(engine, one.account.network, &content.options, pages).await?;
        return Ok(pdf.map(|pdf| File { kind: MediaType::Pdf, bytes: pdf.into(), is_reduced: false }).filter(fits));
    };
    let media = engine.media(id).await?;
    let is_reduced = matches!(media.kind, MediaType::Jpeg | MediaType::Png) && media.bytes > u64::from(limits.image);
    if !is_reduced && media.bytes > u64::from(limits.file) {
        return Ok(None);
    }
    if let Some(team) = &engine.team {
        team.client.fetch_file(engine, team, &media).await?;
    }
    let folder = engine.content_folder();
    let loaded = blocking(move || -> Result<Option<File>, ApiError> {
        if !is_reduced {
            let bytes = images::on_disk(&folder, id).ok_or(Reject::MediaMissing)?;
            return Ok(Some(File { kind: media.kind, bytes, is_reduced }));
        }
        let bytes = images::load(&folder, id, ImageSize::Full)?.ok_or(Reject::MediaMissing)?;
        let smaller = images::for_network(media, bytes, Some(limits.image)).ok();
        Ok(smaller.map(|(media, bytes)| File { kind: media.kind, bytes: bytes.into(), is_reduced }))
    });
    Ok(loaded.await??.filter(fits))
}
