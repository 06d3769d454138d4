//! Draws a card in each size that it needs, stores it, and puts it into a post.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::{CardRendered, CardWarning, RenderCard};
use contract::posts::Written;
use domain::account::Account;
use domain::document::image_card::ImageCard;
use domain::document::{FieldError, Problem, Typed, Write};
use domain::id::{AccountId, DocumentId, MediaId, PostId};
use domain::image_cards::{CardSize, Slide, Spot, Style, persona_for, sizes_for};
use domain::media::Media;
use domain::post::{Draft, Image, Post, Target};
use domain::{Mutation, Reject};
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::{bad_field, internal, storage};

use crate::draw::{alt_text, prepared};
use crate::pictures::draw_sizes;
use crate::templates::{self, built_in, check_fields};
use crate::{brand, cards_shown_by, invalid};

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
        let Some(post) = self.post.filter(|post| post.draft != self.draft) else { return Ok(None) };
        let edit = Mutation::EditDraft { post: post.id, read: post.version, draft: self.draft, since: None };
        call.write(post.id, edit).await.map(Some)
    }
}

/// The slides and the style that a request describes, starting from `earlier`.
async fn design(call: &Call, command: &RenderCard, earlier: &ImageCard) -> Result<(Vec<Slide>, Style), ApiError> {
    let RenderCard { template, fields, photo, focus, slides, style, .. } = command;
    let is_single = template.is_some() || !fields.is_empty() || photo.is_some() || focus.is_some();
    let given = if slides.is_empty() { &earlier.slides } else { slides };
    if !is_single && !given.is_empty() {
        return Ok((given.clone(), style.unwrap_or(earlier.style)));
    }
    if !slides.is_empty() || given.len() > 1 {
        return Err(bad_field("slides", "Give a carousel’s templates, fields and photos inside `slides`."));
    }
    let default = if photo.is_some() { "headline" } else { "statement" };
    let mut slide = given.first().cloned().unwrap_or(Slide { template: default.to_owned(), ..Slide::default() });
    let mut own_style = earlier.style;
    if let Some(name) = template {
        let template = templates::find(call, name).await?;
        let built_in = built_in(&template.template)?;
        slide.fields = template.fields.into_iter().chain(slide.fields).collect();
        slide.fields.retain(|id, _| templates::has_field(built_in, id));
        slide.template = template.template;
        own_style = if template.name.is_empty() { own_style } else { template.style };
    }
    if photo.is_some() && matches!(built_in(&slide.template)?.photo, cards::PhotoUse::None) {
        return Err(bad_field("photo", "This template shows no photo. Use headline or photo_panel."));
    }
    slide.fields.extend(fields.clone());
    let slide = Slide { photo: photo.or(slide.photo), focus: focus.unwrap_or(slide.focus), ..slide };
    Ok((vec![slide], style.unwrap_or(own_style)))
}

/// Checks the slides, and returns their card without pictures.
async fn new_card(call: &Call, slides: Vec<Slide>, style: Style) -> Result<ImageCard, ApiError> {
    if slides.len() > ImageCard::SLIDES_MAX {
        return Err(invalid(FieldError::new("slides", Problem::TooMany { limit: ImageCard::SLIDES_MAX })));
    }
    let mut card = ImageCard { persona: call.persona(), style, ..ImageCard::default() };
    for slide in slides {
        let template = built_in(slide.template.trim())?;
        check_fields(template, &slide.fields)?;
        let (slide, photo_alt) = prepared(call, slide).await?;
        if let Some(field) = template.fields.iter().find(|one| one.required && slide.lacks(&one.id)) {
            return Err(invalid(FieldError::new(&field.id, Problem::Empty)));
        }
        card.alts.push(alt_text(&slide, &photo_alt)?);
        card.slides.push(slide);
    }
    Ok(card)
}

struct Drawn {
    card: ImageCard,
    warnings: Vec<CardWarning>,
    undo: Option<u64>,
}

/// Draws the sizes that the card lacks, and adds them to it and to the library.
async fn draw(call: &Call, mut card: ImageCard, sizes: Vec<CardSize>) -> Result<Drawn, ApiError> {
    let (folder, now, branding) = (call.engine.content_folder(), call.engine.now(), brand::of(call).await?);
    let place = call.host.image_places().acquire().await.map_err(|error| internal(&error))?;
    let drawing = blocking(move || {
        let (files, warnings) = draw_sizes(&folder, &mut card, branding, &sizes, now)?;
        Ok::<_, ApiError>((card, files, warnings))
    });
    let (card, media, warnings) = drawing.await??;
    drop(place);
    if media.is_empty() {
        return Ok(Drawn { card, warnings, undo: None });
    }
    let undo = match call.engine.mutate(Mutation::ImportMedia { media }).await {
        Err(error) if error.reject.as_deref() == Some(&Reject::Exists) => None,
        done => done?.undo(),
    };
    Ok(Drawn { card, warnings, undo })
}

/// Stores a drawn card. Drawing the same card again, such as after a lost reply, adds no second one.
async fn store(call: &Call, card: ImageCard) -> Result<Typed<ImageCard>, ApiError> {
    let engine = &call.engine;
    let files: Vec<MediaId> = card.pictures.iter().map(|picture| picture.media).collect();
    let is_same = |known: &Typed<ImageCard>| {
        let ImageCard { persona, slides, style, size, .. } = &known.text;
        (persona, slides, style, size) == (&card.persona, &card.slides, &card.style, &card.size)
            && files.iter().any(|file| known.text.picture(*file).is_some())
    };
    let write = match engine.cards_with(&files).await?.into_iter().rfind(is_same) {
        Some(known) if card.pictures.iter().all(|picture| known.text.pictures.contains(picture)) => return Ok(known),
        Some(known) => {
            let others = known.text.pictures.iter().filter(|picture| !card.pictures.contains(picture));
            let pictures = card.pictures.iter().chain(others).copied().collect();
            Write::edit(known.id, &ImageCard { pictures, ..card }, Some(&known.text))
        }
        None => Write::add(DocumentId::new(engine.fresh_id()?), &card),
    };
    let id = write.document;
    engine.mutate(Mutation::WriteDocument(write)).await?;
    Ok(engine.document(id).await?.ok_or(Reject::NotFound)?)
}

/// Makes the card that `command` describes. It leaves the post to the caller.
pub(crate) async fn render(call: &Call, command: &RenderCard, to: &Destination) -> Result<CardRendered, ApiError> {
    let earlier = match command.card {
        Some(id) => call.engine.document::<ImageCard>(id).await?.ok_or(Reject::NotFound)?.text,
        None => ImageCard::default(),
    };
    let persona = match command.card {
        Some(_) => command.persona.or(earlier.persona),
        None => command.persona.or(persona_for(&to.draft, &to.accounts)).or(call.persona()),
    };
    let call = &call.for_persona(persona).await?;
    let (slides, style) = design(call, command, &earlier).await?;
    let mut card = ImageCard { size: command.size.or(earlier.size), ..new_card(call, slides, style).await? };
    let for_accounts = (!to.accounts.is_empty()).then(|| sizes_for(&to.draft, &to.accounts, card.slides.len()));
    let mut wanted: Vec<CardSize> = command.sizes.iter().copied().chain(for_accounts.into_iter().flatten()).collect();
    if let Some(size) = card.size {
        wanted = vec![size];
    } else if wanted.is_empty() {
        wanted.extend(earlier.pictures_of(0).map(|picture| picture.size));
    }
    let mut seen = BTreeSet::new();
    wanted.retain(|size| seen.insert(*size));
    if wanted.is_empty() {
        wanted.push(CardSize::default());
    }
    // a request for more sizes leaves the pictures that posts already show as they are, even if the brand has changed
    let RenderCard { sizes, accounts, card: id, post, .. } = command.clone();
    if *command == (RenderCard { sizes, accounts, card: id, post, ..RenderCard::default() }) {
        let files = call.engine.store.media(&earlier.media).await.map_err(storage)?;
        card.pictures = earlier.pictures;
        card.pictures.retain(|picture| files.iter().any(|file| file.id == picture.media));
    }
    let first = wanted.first().copied();
    let Drawn { card, warnings, undo } = draw(call, card, wanted).await?;
    let image = |(slide, alt): (usize, &String)| {
        let picture = card.pictures_of(slide).find(|picture| Some(picture.size) == first)?;
        Some(Image { media: picture.media, alt: alt.clone() })
    };
    let images = card.alts.iter().enumerate().filter_map(image).collect();
    let card = store(call, card).await?;
    let pictures: Vec<MediaId> = card.text.pictures.iter().map(|picture| picture.media).collect();
    let files = call.engine.store.media(&pictures).await.map_err(storage)?;
    Ok(CardRendered { card, images, files, warnings, post: None, undo })
}

/// Draws a card for a draft that isn't stored yet, and puts it into the draft in each account's size.
///
/// # Errors
/// Those of `render_card`.
#[boxed::boxed]
pub async fn add_card(call: &Call, draft: &mut Draft, command: RenderCard) -> Result<CardRendered, ApiError> {
    let mut known = call.engine.accounts().await?;
    let accounts = draft.targets.iter().filter_map(|target| known.remove(&target.account)).collect();
    let to = Destination { post: None, draft: draft.clone(), accounts };
    let rendered = render(call, &command, &to).await?;
    rendered.card.text.place(draft, &to.accounts, &Spot::default());
    Ok(rendered)
}

/// The files in the draft that a new card replaces: the earlier card, or else its photo, with their copies.
async fn replaced(call: &Call, command: &RenderCard, draft: &Draft) -> Result<BTreeSet<MediaId>, ApiError> {
    let files = draft.images();
    if let Some(earlier) = command.card {
        let mut found = cards_shown_by(&call.engine, &files).await?.into_iter();
        return Ok(found.find(|one| one.card.id == earlier).map(|one| one.files()).unwrap_or_default());
    }
    let Some(photo) = command.photo else { return Ok(BTreeSet::new()) };
    let records = call.engine.store.media(&Vec::from_iter(files)).await.map_err(storage)?;
    let is_photo = |media: &&Media| media.id == photo || media.made_from.is_some_and(|made| made.media == photo);
    Ok(records.iter().filter(is_photo).map(|media| media.id).collect())
}

#[handler]
async fn render_card(call: &Call, command: RenderCard) -> Result<CardRendered, ApiError> {
    let mut to = Destination::of(call, command.post, &command.accounts).await?;
    let mut replaces = replaced(call, &command, &to.draft).await?;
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
