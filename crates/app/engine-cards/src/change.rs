//! Gives one post another design, another photo or other words on its card.

use std::collections::BTreeMap;

use contract::image_cards::PreviewCard;
use contract::looks::{ChangePhoto, ChangeSlide, FitPhoto, NextDesign, PictureChanged, PreviewDesign};
use contract::{ApiError, Code};
use domain::Reject;
use domain::document::draft_checks::PictureFix;
use domain::id::{MediaId, PostId};
use domain::image_cards::{Focus, Slide, persona_for};
use domain::looks::{Design, Subject};
use domain::media::Media;
use domain::post::{Content, Draft, Image, PostStatus};
use domain::text::fit;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, storage};
use engine_media::library::notes::described_only_by;
use futures::future::try_join_all;

use crate::draw::{Prepared, described_alt_text, prepared, require_complete};
use crate::planned::Reason;
use crate::preview::{self, preview};
use crate::recipe::Recipe;
use crate::render::Destination;
use crate::swap::{Shown, Swap, Swapped, images};
use crate::{brand, invalid};

/// The post, and the first card that it shows.
async fn open(call: &Call, post: PostId) -> Result<(Swap, Option<Shown>), ApiError> {
    let to = Destination::of(call, Some(post), &[]).await?;
    if to.post.as_ref().is_some_and(|post| matches!(post.status, PostStatus::Publishing | PostStatus::Published)) {
        return Err(Reject::AlreadySent.into());
    }
    let card = Shown::in_draft(&call.engine, &to.draft).await?.into_iter().next();
    Ok((Swap::new(to), card))
}

fn no_card() -> ApiError {
    bad_field("post", "This post has no card. Add one, and try again.")
}

fn no_slide() -> ApiError {
    bad_field("slide", "The card has no such slide. Its first slide is number 0.")
}

/// `reason` counts if its words stay.
async fn save_card(
    call: &Call,
    mut swap: Swap,
    old: &Shown,
    recipe: Recipe,
    reason: Reason,
) -> Result<PictureChanged, ApiError> {
    let mut slides = recipe.card.slides.iter().zip(&old.recipe.card.slides);
    let reason = if slides.all(|(new, old)| new.fields == old.fields) { reason } else { Reason::Words };
    let mut card = swap.card(call, old, recipe).await?;
    let Swapped { post, undo } = swap.save(call, reason).await?;
    card.post = post;
    Ok(PictureChanged { card: Some(card), undo })
}

/// What suits a slide depends on its words, its photo and its size, so each is drawn small to find out.
async fn next_designs(call: &Call, old: &Shown) -> Result<Vec<Design>, ApiError> {
    let card = &old.recipe.card;
    let look = Some(old.recipe.design.look);
    let size = old.sizes().first().copied().unwrap_or_default();
    let mut previews = Vec::new();
    for (index, slide) in card.slides.iter().enumerate() {
        let card = PreviewCard {
            persona: card.persona,
            slide: slide.clone(),
            style: card.style,
            size,
            side: Some(preview::SIDE_MIN),
            position: Some((index, card.slides.len())),
            points: card.slides.iter().filter_map(Slide::point).collect(),
        };
        previews.push(preview(call, PreviewDesign { card, look, design: old.recipe.design_of(index) }));
    }
    Ok(try_join_all(previews).await?.into_iter().map(|preview| preview.next).collect())
}

#[handler]
async fn next_design(call: &Call, command: NextDesign) -> Result<PictureChanged, ApiError> {
    let (swap, card) = open(call, command.post).await?;
    let old = card.ok_or_else(no_card)?;
    let call = &call.for_persona(old.recipe.card.persona).await?;
    let mut recipe = old.undrawn();
    recipe.design.designs = next_designs(call, &old).await?;
    save_card(call, swap, &old, recipe, Reason::Choice).await
}

#[handler]
async fn change_photo(call: &Call, command: ChangePhoto) -> Result<PictureChanged, ApiError> {
    set_photo(call, &command, Reason::Choice).await
}

async fn set_photo(call: &Call, command: &ChangePhoto, reason: Reason) -> Result<PictureChanged, ApiError> {
    match open(call, command.post).await? {
        (swap, Some(old)) => change_photo_on_card(call, swap, &old, command, reason).await,
        (swap, None) => change_own_photo(call, swap, command, reason).await,
    }
}

/// Applies a last look's fix to one slide. That isn't the user's choice of a picture. Returns what undoes it, newest first.
///
/// # Errors
/// The post has no such slide, or has no card that could do without its photo or show it whole.
#[boxed::boxed]
pub async fn fix_picture(call: &Call, post: PostId, slide: usize, fix: PictureFix) -> Result<Vec<u64>, ApiError> {
    let changed = match fix {
        PictureFix::OtherPhoto(photo) => {
            set_photo(call, &ChangePhoto { post, photo: Some(photo), slide, place: 0 }, Reason::Redraw).await
        }
        PictureFix::NoPhoto => {
            set_photo(call, &ChangePhoto { post, photo: None, slide, place: 0 }, Reason::Redraw).await
        }
        PictureFix::WholePhoto => show_whole_photo(call, post, slide).await,
    };
    Ok(changed?.undo)
}

#[boxed::boxed]
async fn show_whole_photo(call: &Call, post: PostId, index: usize) -> Result<PictureChanged, ApiError> {
    let (swap, card) = open(call, post).await?;
    let old = card.ok_or_else(no_card)?;
    let call = &call.for_persona(old.recipe.card.persona).await?;
    let mut recipe = old.undrawn();
    let slide = recipe.card.slides.get_mut(index).ok_or_else(no_slide)?;
    let photo = slide.photo.ok_or_else(no_slide)?;
    slide.subject = Some(Subject { photo, left: 0, top: 0, right: 100, bottom: 100 });
    slide.focus = Focus::Center;
    if let Some(design) = recipe.design.designs.get_mut(index) {
        design.layout = None;
        design.framing = None;
    }
    save_card(call, swap, &old, recipe, Reason::Redraw).await
}

/// Whether an image has the alt text that came with its card, maybe shortened, or none.
pub(crate) fn is_generated(alt: &str, of_card: &str) -> bool {
    alt.is_empty() || alt == of_card || alt.strip_suffix('…').is_some_and(|start| of_card.starts_with(start))
}

#[boxed::boxed]
async fn change_photo_on_card(
    call: &Call,
    mut swap: Swap,
    old: &Shown,
    command: &ChangePhoto,
    reason: Reason,
) -> Result<PictureChanged, ApiError> {
    let call = &call.for_persona(old.recipe.card.persona).await?;
    let index = command.slide;
    let earlier = old.recipe.card.slides.get(index).ok_or_else(no_slide)?;
    let described_start = described_alt_text(earlier, "")?;
    if command.place >= earlier.photos_max() {
        return Err(bad_field("place", "The slide has no such photo. Its first photo is number 0."));
    }
    let slide = earlier.clone().with_photo(command.place, command.photo);
    let mut recipe = old.undrawn();
    let Prepared { slide, alt, .. } = prepared(call, slide).await?;
    let shortened = swap.shortened(&alt);
    let old_alt = std::mem::replace(recipe.card.alts.get_mut(index).ok_or_else(no_slide)?, alt);
    *recipe.card.slides.get_mut(index).ok_or_else(no_slide)? = slide;
    if let Some(design) = recipe.design.designs.get_mut(index) {
        design.layout = None;
        design.framing = None;
    }
    for image in swap.images_mut() {
        let is_slide = old.pictures.iter().any(|picture| picture.media == image.media && picture.slide == index);
        if is_slide && (is_generated(&image.alt, &old_alt) || image.alt.starts_with(&described_start)) {
            image.alt.clone_from(&shortened);
        }
    }
    save_card(call, swap, old, recipe, reason).await
}

#[handler]
async fn change_slide(call: &Call, command: ChangeSlide) -> Result<PictureChanged, ApiError> {
    let (mut swap, card) = open(call, command.post).await?;
    let old = card.ok_or_else(no_card)?;
    let call = &call.for_persona(old.recipe.card.persona).await?;
    let index = command.slide;
    let earlier = old.recipe.card.slides.get(index).ok_or_else(no_slide)?;
    let mut slide = earlier.clone();
    slide.fields.extend(command.fields);
    let Prepared { slide, alt, .. } = prepared(call, slide).await?;
    require_complete(&slide)?;
    let mut recipe = old.undrawn();
    if let Some(design) = command.design {
        *recipe.design.designs.get_mut(index).ok_or_else(no_slide)? = design.checked().map_err(invalid)?;
    }
    let old_alt = std::mem::replace(recipe.card.alts.get_mut(index).ok_or_else(no_slide)?, alt.clone());
    let old_start = described_alt_text(earlier, "")?;
    let mut alts = BTreeMap::new();
    for image in images(&swap.to.draft) {
        // a writer's description of the photo stays, and so does an alt text that the user wrote
        let new_alt = match image.alt.strip_prefix(&old_start) {
            Some(description) => described_alt_text(&slide, description)?,
            None if is_generated(&image.alt, &old_alt) => alt.clone(),
            None => continue,
        };
        alts.insert(image.alt.clone(), swap.shortened(&new_alt));
    }
    for image in swap.images_mut() {
        let is_slide = old.pictures.iter().any(|picture| picture.media == image.media && picture.slide == index);
        if let Some(alt) = alts.get(&image.alt).filter(|_| is_slide && slide != *earlier) {
            image.alt.clone_from(alt);
        }
    }
    *recipe.card.slides.get_mut(index).ok_or_else(no_slide)? = slide;
    save_card(call, swap, &old, recipe, Reason::Choice).await
}

fn original(file: &Media) -> MediaId {
    file.made_from.map_or(file.id, |made| made.media)
}

/// The post's photos, each once, with the copies of it that other accounts show.
async fn own_photos(call: &Call, swap: &Swap) -> Result<Vec<Vec<Media>>, ApiError> {
    let files: Vec<MediaId> = images(&swap.to.draft).map(|image| image.media).collect();
    let mut photos: Vec<Vec<Media>> = Vec::new();
    for file in call.engine.store.media(&files).await.map_err(storage)?.into_iter().filter(brand::is_image) {
        match photos.iter_mut().find(|copies| copies.iter().any(|copy| original(copy) == original(&file))) {
            Some(copies) => copies.push(file),
            None => photos.push(vec![file]),
        }
    }
    Ok(photos)
}

/// The photo in a shape that all accounts take whose content `gets` it.
async fn fitted(
    call: &Call,
    swap: &mut Swap,
    photo: &Media,
    gets: &(dyn Fn(&Content) -> bool + Sync),
) -> Result<MediaId, ApiError> {
    let Destination { draft, accounts, .. } = &swap.to;
    let mut rules = Vec::new();
    for account in accounts {
        let content = draft.content_for(account.id).filter(|content| gets(content));
        rules.extend(content.map(|content| account.rules().placed(&content.options)));
    }
    let unfit = |_| bad_field("photo", "One of this post’s networks can’t take this photo. Choose another one.");
    let Some(plan) = fit::plan(photo, &rules).map_err(unfit)? else { return Ok(photo.id) };
    let fitted = call.run(FitPhoto { media: photo.id, fit: plan.fit, subject: None }).await?;
    swap.undo.extend(fitted.undo);
    Ok(fitted.media.id)
}

async fn add_photo(call: &Call, swap: &mut Swap, photo: &Media, alt: String) -> Result<(), ApiError> {
    let image = Image { media: fitted(call, swap, photo, &|_| true).await?, alt };
    let Draft { base, targets, .. } = &mut swap.to.draft;
    let contents = std::iter::once(base).chain(targets.iter_mut().filter_map(|target| target.variant.as_mut()));
    for part in contents.filter_map(|content| content.parts.first_mut()) {
        part.images.push(image.clone());
    }
    Ok(())
}

async fn swap_photo(
    call: &Call,
    swap: &mut Swap,
    photo: &Media,
    alt: String,
    copies: &[Media],
) -> Result<(), ApiError> {
    let mut new_files = Vec::new();
    for old in copies {
        let shows_old = |content: &Content| content.pictures().any(|file| file == old.id);
        new_files.push((old.id, fitted(call, swap, photo, &shows_old).await?));
    }
    for image in swap.images_mut() {
        if let Some((_, new)) = new_files.iter().find(|(old, new)| *old == image.media && old != new) {
            *image = Image { media: *new, alt: alt.clone() };
        }
    }
    Ok(())
}

#[boxed::boxed]
async fn change_own_photo(
    call: &Call,
    mut swap: Swap,
    command: &ChangePhoto,
    reason: Reason,
) -> Result<PictureChanged, ApiError> {
    let photos = own_photos(call, &swap).await?;
    let is_first_photo = images(&swap.to.draft).next().is_none() && command.slide == 0;
    let copies = photos.get(command.slide);
    if copies.is_none() && !is_first_photo {
        return Err(bad_field("slide", "The post has no such image. Its first image is number 0."));
    }
    let id =
        command.photo.ok_or_else(|| bad_field("photo", "This post has no card, so it needs a photo to swap in."))?;
    let call = &call.for_persona(persona_for(&swap.to.draft, &swap.to.accounts)).await?;
    let missing = || ApiError::new(Code::NotFound, "This photo isn’t in the library. Choose another one.");
    brand::file(&call.engine, id).await?.ok_or_else(missing)?;
    let photo = described_only_by(&call.engine, call.persona(), brand::photo(&call.engine, id).await?).await?;
    // the old alt text describes another photo, whoever wrote it
    let alt = swap.shortened(&photo.alt);
    match copies {
        Some(copies) => swap_photo(call, &mut swap, &photo, alt, copies).await?,
        None => add_photo(call, &mut swap, &photo, alt).await?,
    }
    Ok(PictureChanged { card: None, undo: swap.save(call, reason).await?.undo })
}
