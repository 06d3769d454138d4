//! Draws a card in each size that it needs, stores it, and puts it into a post.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::{CardRendered, RenderCard};
use contract::looks::RenderDesign;
use contract::posts::Written;
use domain::account::Account;
use domain::document::image_card::ImageCard;
use domain::document::{FieldError, Problem};
use domain::id::{AccountId, MediaId, PostId};
use domain::image_cards::{CardSize, Slide, Spot, Style, persona_for, sizes_for};
use domain::looks::Design;
use domain::media::Media;
use domain::mutation::Since;
use domain::post::{Draft, Post, Target};
use domain::{Mutation, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, storage};

use crate::draw::{Prepared, prepared, require_complete};
use crate::recipe::Recipe;
use crate::templates::{self, built_in};
use crate::{brand, cards_shown_by, invalid, looks};

/// Whom a card is for: a post, or some accounts.
pub(crate) struct Destination {
    pub post: Option<Post>,
    /// The post's draft, or an empty one for the accounts.
    pub draft: Draft,
    pub accounts: Vec<Account>,
}

impl Destination {
    pub async fn of(call: &Call, post: Option<PostId>, accounts: &[AccountId]) -> Result<Self, ApiError> {
        let post = match post {
            Some(id) => Some(call.engine.live_post(id).await?),
            None => None,
        };
        let mut known = call.engine.accounts().await?;
        if accounts.iter().any(|account| !known.contains_key(account)) {
            return Err(Reject::NotFound.into());
        }
        let targets = accounts.iter().map(|account| Target { account: *account, variant: None }).collect();
        let draft = post.as_ref().map_or(Draft { targets, ..Draft::default() }, |post| post.draft.clone());
        let accounts = draft.targets.iter().filter_map(|target| known.remove(&target.account)).collect();
        Ok(Self { post, draft, accounts })
    }

    /// Saves the draft, if it is a post's and has changed.
    pub async fn save(self, call: &Call) -> Result<Option<Written>, ApiError> {
        self.save_since(call, None).await
    }

    pub async fn save_since(self, call: &Call, since: Option<Since>) -> Result<Option<Written>, ApiError> {
        let Some(post) = self.post.filter(|post| post.draft != self.draft) else { return Ok(None) };
        let since = since.map(Box::new);
        let edit = Mutation::EditDraft { post: post.id, read: post.version, draft: self.draft, since };
        call.write(post.id, edit).await.map(Some)
    }
}

/// The slides and the style that a request describes, starting from `earlier`.
async fn design(call: &Call, command: &RenderCard, earlier: &ImageCard) -> Result<(Vec<Slide>, Style), ApiError> {
    let RenderCard { template, fields, photo, more_photos, focus, slides, style, .. } = command;
    let has_photos = photo.is_some() || more_photos.is_some();
    let is_single = template.is_some() || !fields.is_empty() || has_photos || focus.is_some();
    let given = if slides.is_empty() { &earlier.slides } else { slides };
    if !is_single && !given.is_empty() {
        return Ok((given.clone(), style.unwrap_or(earlier.style)));
    }
    if !slides.is_empty() || given.len() > 1 {
        return Err(bad_field("slides", "Give a carousel’s templates, fields and photos inside `slides`."));
    }
    let default = match (photo, more_photos.as_deref()) {
        (_, Some([_, ..])) => Slide::COLLAGE,
        (Some(_), _) => "headline",
        (None, _) => "statement",
    };
    let mut slide = given.first().cloned().unwrap_or(Slide { template: default.to_owned(), ..Slide::default() });
    let mut own_style = earlier.style;
    if let Some(name) = template {
        let template = templates::find(call, name).await?;
        let built_in = built_in(&template.template)?;
        slide.fields = template.fields.into_iter().chain(slide.fields).collect();
        slide.fields.retain(|id, _| templates::has_field(built_in, id));
        slide.template = template.template;
        slide.more_photos.truncate(slide.photos_max() - 1);
        own_style = if template.name.is_empty() { own_style } else { template.style };
    }
    slide.fields.extend(fields.clone());
    slide.photo = photo.or(slide.photo);
    slide.focus = focus.unwrap_or(slide.focus);
    if let Some(photos) = more_photos {
        slide.more_photos.clone_from(photos);
    }
    Ok((vec![slide], style.unwrap_or(own_style)))
}

/// Checks the slides, and returns their card without pictures.
async fn new_card(call: &Call, slides: Vec<Slide>, style: Style) -> Result<ImageCard, ApiError> {
    if slides.len() > ImageCard::SLIDES_MAX {
        return Err(invalid(FieldError::new("slides", Problem::TooMany { limit: ImageCard::SLIDES_MAX })));
    }
    let mut card = ImageCard { persona: call.persona(), style, ..ImageCard::default() };
    for slide in slides {
        let Prepared { slide, alt, .. } = prepared(call, slide).await?;
        require_complete(&slide)?;
        card.alts.push(alt);
        card.slides.push(slide);
    }
    Ok(card)
}

/// Each slide's design: the one that is `given`, or else what it had in the earlier card.
fn designs(slides: &[Slide], given: &[Design], earlier: Option<&Recipe>) -> Result<Vec<Design>, ApiError> {
    if given.len() > slides.len() {
        return Err(invalid(FieldError::new("designs", Problem::TooMany { limit: slides.len() })));
    }
    let design = |(index, slide): (usize, &Slide)| match given.get(index) {
        Some(design) => design.clone().checked().map_err(invalid),
        None => Ok(earlier.map(|earlier| earlier.design_for(slide, index)).unwrap_or_default()),
    };
    slides.iter().enumerate().map(design).collect()
}

/// The card that a request describes, without pictures.
async fn recipe(call: &Call, command: &RenderDesign, earlier: Option<&Recipe>) -> Result<Recipe, ApiError> {
    let start = earlier.map(|earlier| earlier.card.clone()).unwrap_or_default();
    let (slides, style) = design(call, &command.card, &start).await?;
    let card = ImageCard { size: command.card.size.or(start.size), ..new_card(call, slides, style).await? };
    let usual = match earlier {
        Some(earlier) => earlier.design.look,
        None => looks::of(call).await?,
    };
    let look = looks::requested(command.look, usual, style)?;
    let designs = designs(&card.slides, &command.designs, earlier)?;
    Ok(Recipe::new(card, look, designs))
}

/// The sizes to draw, without repeats. Never empty.
fn wanted_sizes(command: &RenderCard, to: &Destination, card: &ImageCard, earlier: Option<&Recipe>) -> Vec<CardSize> {
    let mut wanted: Vec<CardSize> = card.size.into_iter().chain(command.sizes.iter().copied()).collect();
    if card.size.is_none() && !to.accounts.is_empty() {
        wanted.extend(sizes_for(&to.draft, &to.accounts, card.slides.len()));
    }
    if let Some(earlier) = earlier.filter(|_| wanted.is_empty()) {
        wanted.extend(earlier.card.pictures_of(0).map(|picture| picture.size));
    }
    let mut seen = BTreeSet::new();
    wanted.retain(|size| seen.insert(*size));
    if wanted.is_empty() {
        wanted.push(CardSize::default());
    }
    wanted
}

/// Whether it asks only for sizes of a card, and changes nothing on it.
fn is_for_sizes(command: &RenderDesign) -> bool {
    let RenderCard { sizes, accounts, card, post, .. } = command.card.clone();
    let card = RenderCard { sizes, accounts, card, post, ..RenderCard::default() };
    *command == RenderDesign { card, ..RenderDesign::default() }
}

/// Makes the card that `command` describes. It leaves the post to the caller.
#[boxed::boxed]
pub(crate) async fn render(call: &Call, command: &RenderDesign, to: &Destination) -> Result<CardRendered, ApiError> {
    render_for(call, command, to, Asker::User).await
}

/// Who wants a card. The plan's cards are deleted once nothing names them.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Asker {
    User,
    Plan,
}

#[boxed::boxed]
async fn render_for(
    call: &Call,
    command: &RenderDesign,
    to: &Destination,
    asker: Asker,
) -> Result<CardRendered, ApiError> {
    let earlier = match command.card.card {
        Some(id) => Some(Recipe::of(&call.engine, call.engine.document(id).await?.ok_or(Reject::NotFound)?).await?),
        None => None,
    };
    let usual_persona = match &earlier {
        Some(earlier) => earlier.card.persona,
        None => persona_for(&to.draft, &to.accounts).or(call.persona()),
    };
    let call = &call.for_persona(command.card.persona.or(usual_persona)).await?;
    let mut recipe = recipe(call, command, earlier.as_ref()).await?;
    let branding = brand::of(call).await?;
    recipe.note_brand(&branding);
    recipe.card.is_planned = asker == Asker::Plan;
    let wanted = wanted_sizes(&command.card, to, &recipe.card, earlier.as_ref());
    // a request for more sizes leaves the pictures that posts already show as they are, even if the brand has changed
    if let Some(earlier) = earlier.filter(|_| is_for_sizes(command)) {
        let files = call.engine.store.media(&earlier.card.media).await.map_err(storage)?;
        recipe.design = earlier.design;
        recipe.card.is_planned = earlier.card.is_planned;
        recipe.card.pictures = earlier.card.pictures;
        recipe.card.pictures.retain(|picture| files.iter().any(|file| file.id == picture.media));
    }
    recipe.make(call, branding, &wanted).await
}

/// Draws a card for a planned draft that isn't stored yet, and puts it into the draft in each account's size.
///
/// # Errors
/// Those of `render_design`.
#[boxed::boxed]
pub async fn add_designed_card(
    call: &Call,
    draft: &mut Draft,
    command: RenderDesign,
) -> Result<CardRendered, ApiError> {
    add_to_draft(call, draft, &command, Asker::Plan).await
}

async fn add_to_draft(
    call: &Call,
    draft: &mut Draft,
    command: &RenderDesign,
    asker: Asker,
) -> Result<CardRendered, ApiError> {
    let mut known = call.engine.accounts().await?;
    let accounts = draft.targets.iter().filter_map(|target| known.remove(&target.account)).collect();
    let to = Destination { post: None, draft: draft.clone(), accounts };
    let rendered = render_for(call, command, &to, asker).await?;
    rendered.card.text.place(draft, &to.accounts, &Spot::default());
    Ok(rendered)
}

/// As [`add_designed_card`], for any other draft and with the default designs.
///
/// # Errors
/// Those of `render_card`.
#[boxed::boxed]
pub async fn add_card(call: &Call, draft: &mut Draft, card: RenderCard) -> Result<CardRendered, ApiError> {
    add_to_draft(call, draft, &RenderDesign { card, ..RenderDesign::default() }, Asker::User).await
}

/// The files in the draft that a new card replaces: the earlier card, or else its photos, with their copies.
async fn replaced(call: &Call, command: &RenderCard, draft: &Draft) -> Result<BTreeSet<MediaId>, ApiError> {
    let files = draft.images();
    if let Some(earlier) = command.card {
        let mut found = cards_shown_by(&call.engine, &files).await?.into_iter();
        return Ok(found.find(|one| one.card.id == earlier).map(|one| one.files()).unwrap_or_default());
    }
    let photos = Vec::from_iter(command.photo.iter().chain(command.more_photos.iter().flatten()).copied());
    if photos.is_empty() {
        return Ok(BTreeSet::new());
    }
    let records = call.engine.store.media(&Vec::from_iter(files)).await.map_err(storage)?;
    let is_photo =
        |media: &&Media| photos.contains(&media.id) || media.made_from.is_some_and(|made| photos.contains(&made.media));
    Ok(records.iter().filter(is_photo).map(|media| media.id).collect())
}

#[handler]
async fn render_card(call: &Call, card: RenderCard) -> Result<CardRendered, ApiError> {
    render_into_post(call, RenderDesign { card, ..RenderDesign::default() }).await
}

#[handler]
async fn render_design(call: &Call, command: RenderDesign) -> Result<CardRendered, ApiError> {
    render_into_post(call, command).await
}

async fn render_into_post(call: &Call, command: RenderDesign) -> Result<CardRendered, ApiError> {
    let mut to = Destination::of(call, command.card.post, &command.card.accounts).await?;
    let mut replaces = replaced(call, &command.card, &to.draft).await?;
    let rendered = render(call, &command, &to).await?;
    let card = &rendered.card.text;
    let shown: BTreeSet<MediaId> = to.draft.images().into_iter().filter(|file| card.picture(*file).is_some()).collect();
    if !shown.is_empty() && replaces.iter().all(|file| card.picture(*file).is_some()) {
        // the post has this card already, maybe with its own alt text
        card.resize(&mut to.draft, &to.accounts);
    } else {
        replaces.extend(shown);
        card.place(&mut to.draft, &to.accounts, &Spot { replaces, ..Spot::default() });
    }
    Ok(CardRendered { post: to.save(call).await?, ..rendered })
}
