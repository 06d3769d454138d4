//! Makes a writer's checked post into a draft: each account's version, and its photo, card or carousel.

use assistant::week::{Checked, Post, Version, Week};
use contract::ApiError;
use contract::assistant::Problem;
use contract::image_cards::{CardWarning, RenderCard};
use contract::week_plan::{PictureKind, Topic};
use domain::document::planned_draft::Proposal;
use domain::id::MediaId;
use domain::image_cards::{Scheme, Style};
use domain::post::{Content, Draft, Image};
use domain::text::Rule;
use engine_core::errors::storage;

use super::slots::Place;
use super::stored::Entry;
use super::{Planner, format_name, proposal};
use crate::ai::writer::Written;

/// Pixels of a photo's longer side below which a card would show it blurred.
const ON_CARD_MIN: u32 = 700;
/// Plain cards take turns, so that a week of them doesn't look like one card.
const SCHEMES: [Scheme; 3] = [Scheme::Brand, Scheme::Tint, Scheme::Light];

/// The content that most accounts share, of those that get the whole text.
fn base(versions: &[Version]) -> Option<&Version> {
    let shared = |version: &Version| versions.iter().filter(|other| other.content == version.content).count();
    let has_link = |version: &Version| version.content.words().contains("://");
    versions
        .iter()
        .rev()
        .max_by_key(|version| (version.is_plain, version.pictures > 0, shared(version), has_link(version)))
}

impl Planner {
    /// `writer` is the model's name.
    #[boxed::boxed]
    pub(super) async fn compose(
        &self,
        week: &Week,
        (place, post, checked): (&Place, &Post, Checked),
        writer: &str,
    ) -> Result<(Draft, Proposal), ApiError> {
        let engine = &*self.call.engine;
        let Checked { mut topic, problems, past, .. } = checked;
        let format = post.format.map(|format| format_name(engine, format));
        let past = past.map(|day| engine.texts().week_plan.reason_past(&day.to_string()));
        let reasons = [format, Some(topic.reason.as_str()), past.as_deref()].into_iter().flatten();
        topic.reason = reasons.filter(|reason| !reason.is_empty()).collect::<Vec<_>>().join(" · ");
        let photos = place.entry.as_ref().filter(|_| !week.is_piece).map(Entry::own_photos).unwrap_or_default();
        let written = Written { model: writer.to_owned(), problems, ..Written::default() };
        self.dress(week, (place, post, topic), photos, written).await
    }

    /// With `photos`, the post shows those and no card. `written` has only the writer's name and the problems so far.
    #[boxed::boxed]
    pub(super) async fn dress(
        &self,
        week: &Week,
        (place, post, mut topic): (&Place, &Post, Topic),
        photos: &[Image],
        mut written: Written,
    ) -> Result<(Draft, Proposal), ApiError> {
        let mut draft = self.empty_draft(&topic, &place.slot.accounts).await?;
        self.label(&mut draft, post.format);
        let mut versions = week.versions(post, &topic.source.link);
        for (version, account) in versions.iter_mut().zip(&week.accounts).filter(|_| !photos.is_empty()) {
            version.pictures = version.pictures.min(1) * account.rules().limit(Rule::ImagesPerPost) as usize;
        }
        versions.retain(|version| draft.content_for(version.account).is_some());
        let shared = base(&versions);
        draft.base = shared.map_or_else(|| Content::text(&post.text), |shared| shared.content.clone());
        for (target, version) in draft.targets.iter_mut().zip(&versions) {
            target.variant = Some(version.content.clone()).filter(|content| *content != draft.base);
        }
        let mut picture = None;
        for Image { media, alt } in photos {
            if self.show_photo(&mut draft, Some(*media), alt, &topic.source.title).await? {
                picture = Some(PictureKind::Photo);
            }
        }
        if picture.is_none() && shared.is_none_or(|shared| shared.pictures > 0) {
            let photo = week.photos.iter().find(|photo| Some(photo.number) == post.photo).map(|photo| photo.media);
            picture = self.illustrate(&mut draft, post, &topic, photo, &mut written.problems).await?;
            if photo.is_none() && picture != Some(PictureKind::Photo) && post.poll.is_empty() {
                self.suggest_photo(&mut topic, post.format, &post.shot);
            }
        }
        keep_pictures(&mut draft, &versions, shared);
        if !written.model.is_empty() {
            draft.note_model(&written.model);
        }
        written.text = draft.base.words();
        let proposal = proposal(&draft, topic, written, picture);
        Ok((draft, proposal))
    }

    /// A card that can't be drawn whole is a problem, because a person has to look at it.
    async fn illustrate(
        &self,
        draft: &mut Draft,
        post: &Post,
        topic: &Topic,
        photo: Option<MediaId>,
        problems: &mut Vec<Problem>,
    ) -> Result<Option<PictureKind>, ApiError> {
        let photo = self.idea_photo(topic).await?.or(photo);
        let file = self.call.engine.store.media(&Vec::from_iter(photo)).await.map_err(storage)?.pop();
        let is_sharp = file.as_ref().is_some_and(|file| file.width.max(file.height) >= ON_CARD_MIN);
        let (mut slides, mut shows_photo) = post.slides(file.is_some());
        if slides.is_empty() || (shows_photo && !is_sharp && slides.len() == 1) {
            // the writer's title is for the calendar, and doesn't describe the photo
            match self.show_photo(draft, photo, &post.alt, "").await {
                Ok(true) => return Ok(Some(PictureKind::Photo)),
                Ok(false) => {}
                Err(error) => tracing::warn!(code = ?error.code, "a photo could not be added to a planned draft"),
            }
        }
        if slides.is_empty() || (shows_photo && !is_sharp) {
            (slides, shows_photo) = post.slides(false);
        }
        if let Some(first) = slides.first_mut().filter(|_| shows_photo) {
            first.photo = photo;
        }
        let is_statement = slides.first().is_some_and(|first| first.template == "statement");
        let scheme =
            post.day.and_then(|day| SCHEMES.get(usize::from(day.day_of_year().unsigned_abs()) % SCHEMES.len()));
        let style = Some(Style { scheme: scheme.copied().filter(|_| is_statement), ..Style::default() });
        match engine_cards::add_card(&self.call, draft, RenderCard { slides, style, ..RenderCard::default() }).await {
            Ok(card) => {
                let problem = |warning: &CardWarning| match warning {
                    CardWarning::TextCut { .. } => Some(Problem::CutOff),
                    CardWarning::MissingGlyphs { .. } => Some(Problem::Garbled),
                    CardWarning::MissingFont { .. } | CardWarning::MissingLogo => None,
                };
                problems.extend(card.warnings.iter().find_map(problem));
                Ok(Some(PictureKind::Card))
            }
            Err(error) => {
                tracing::warn!(code = ?error.code, "a planned draft got no card");
                problems.push(Problem::Garbled);
                Ok(None)
            }
        }
    }
}

/// A poll has no picture, and a thread shows only its carousel's cover.
fn keep_pictures(draft: &mut Draft, versions: &[Version], shared: Option<&Version>) {
    let limited = |content: &Content, version: Option<&Version>| {
        let mut content = content.clone();
        if let Some((part, version)) = content.parts.first_mut().zip(version) {
            part.images.truncate(version.pictures);
        }
        content
    };
    let base = limited(&draft.base, shared);
    for (target, version) in draft.targets.iter_mut().zip(versions) {
        let content = limited(target.variant.as_ref().unwrap_or(&draft.base), Some(version));
        target.variant = Some(content).filter(|content| *content != base);
    }
    draft.base = base;
}
