//! Draws a persona's unpublished cards and Reels again, after its look or its brand has changed.

use std::collections::BTreeSet;

use contract::ApiError;
use contract::image_cards::FoundCard;
use contract::looks::{CardsRedrawn, CardsToRedraw, ListCardsToRedraw, RedrawCards};
use domain::document::card_design::CardDesign;
use domain::document::client_decisions::ClientState;
use domain::document::reel::Reel;
use domain::id::{MediaId, PersonaId, PostId};
use domain::image_cards::Style;
use domain::looks::Look;
use domain::post::{Draft, Post, PostStatus};
use engine_core::dispatch::{Call, handler};
use engine_core::errors::storage;
use engine_delivery::clients::Clients;

use crate::brand::Branding;
use crate::planned::Reason;
use crate::recipe::{Recipe, brand_hash};
use crate::reel::{self, Wish};
use crate::render::Destination;
use crate::swap::{Shown, Swap, Swapped, images};
use crate::{brand, cards_shown_by_each, looks};

/// What a post shows that is the call's persona's, and has another look or brand than it has now.
struct Outdated {
    cards: Vec<Shown>,
    reels: Vec<Reel>,
}

impl Outdated {
    const fn is_empty(&self) -> bool {
        self.cards.is_empty() && self.reels.is_empty()
    }
}

fn is_current(reel: &Reel, branding: &Branding, look: Look) -> bool {
    reel.look == look && reel.brand == Some(brand_hash(branding, Style::default()))
}

async fn outdated(call: &Call, draft: &Draft) -> Result<Outdated, ApiError> {
    let branding = brand::of(call).await?;
    let look = looks::of(call).await?;
    let mut cards = Shown::in_draft(&call.engine, draft).await?;
    cards.retain(|card| card.recipe.card.persona == call.persona() && !card.recipe.is_current(&branding, look));
    let mut reels = reel::all_shown_by(&call.engine, draft).await?;
    reels.retain(|reel| reel.persona == call.persona() && !is_current(reel, &branding, look));
    Ok(Outdated { cards, reels })
}

async fn redraw_in(call: &Call, swap: &mut Swap, cards: &[Shown]) -> Result<(), ApiError> {
    let look = looks::of(call).await?;
    for old in cards {
        let mut recipe = old.undrawn();
        recipe.design.look = look;
        swap.card(call, old, recipe).await?;
    }
    Ok(())
}

/// Draws the outdated cards that the swap's draft shows again. One whose photo is missing stays as it is.
#[boxed::boxed]
pub(crate) async fn outdated_cards(call: &Call, swap: &mut Swap) -> Result<(), ApiError> {
    let cards = outdated(call, &swap.to.draft).await?.cards;
    if let Err(error) = redraw_in(call, swap, &cards).await {
        tracing::warn!(code = ?error.code, "a post's card could not be redrawn");
    }
    Ok(())
}

/// The unpublished posts that show one of the persona's outdated cards or Reels. The call is for that persona.
#[boxed::boxed]
async fn outdated_posts(call: &Call, persona: PersonaId) -> Result<Vec<Post>, ApiError> {
    let engine = &*call.engine;
    let mut posts = engine.store.unpublished_with_drawn_files(persona).await.map_err(storage)?;
    posts.retain(|post| post.id.is_original());
    if posts.is_empty() {
        return Ok(posts);
    }
    let branding = brand::of(call).await?;
    let look = looks::of(call).await?;
    let files: Vec<BTreeSet<MediaId>> =
        posts.iter().map(|post| images(&post.draft).map(|image| image.media).collect()).collect();
    let cards = cards_shown_by_each(engine, &files).await?;
    let design_ids = Vec::from_iter(cards.iter().flatten().map(|found| CardDesign::id_of(found.card.id)));
    let designs = engine.documents_by_id::<CardDesign>(&design_ids).await?;
    let all_files = Vec::from_iter(files.iter().flatten().copied());
    let mut reels = reel::of_files(engine, &all_files).await?;
    reels.retain(|reel| reel.persona == Some(persona) && !is_current(reel, &branding, look));
    let mut listed = Vec::new();
    for ((post, files), cards) in posts.into_iter().zip(files).zip(cards) {
        let mut is_outdated = reels.iter().any(|reel| reel.video.is_some_and(|video| files.contains(&video)));
        for FoundCard { card, .. } in cards {
            if card.text.persona == Some(persona) {
                let design = designs.get(&CardDesign::id_of(card.id)).cloned();
                is_outdated |= !Recipe::with_design(engine, card.text, design).await?.is_current(&branding, look);
            }
        }
        listed.extend(is_outdated.then_some(post));
    }
    Ok(listed)
}

/// What an edit would do to a post.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Standing {
    Draft,
    /// It would need its sign-off or approvals again.
    SignedOff,
    /// It has begun to go out, or a client rejected it.
    Untouchable,
}

async fn client_states(call: &Call, post: &Post) -> Result<Vec<ClientState>, ApiError> {
    let accounts = call.engine.accounts().await?;
    let clients = Clients::load(&call.engine, &accounts, vec![post]).await?;
    Ok(clients.of(post).into_iter().map(|client| clients.standing(post, client).state).collect())
}

async fn standing(call: &Call, post: &Post) -> Result<Standing, ApiError> {
    let is_open =
        matches!(post.status, PostStatus::Draft | PostStatus::InReview | PostStatus::Scheduled | PostStatus::Held);
    let has_begun = call.engine.store.jobs_of_post(post.id).await.map_err(storage)?.iter().any(|job| job.begun());
    let clients = client_states(call, post).await?;
    let is_with_client = clients.iter().any(|state| matches!(state, ClientState::Approved | ClientState::Waiting));
    Ok(if !is_open || has_begun || clients.contains(&ClientState::ChangesRequested) {
        Standing::Untouchable
    } else if post.is_signed() || is_with_client {
        Standing::SignedOff
    } else {
        Standing::Draft
    })
}

#[handler]
async fn list_cards_to_redraw(call: &Call, command: ListCardsToRedraw) -> Result<CardsToRedraw, ApiError> {
    let call = &call.for_persona(Some(command.persona)).await?;
    let mut list = CardsToRedraw::default();
    for post in outdated_posts(call, command.persona).await? {
        let standing = standing(call, &post).await?;
        if standing == Standing::Untouchable {
            list.skipped.push(post.id);
            continue;
        }
        list.posts.push(post.id);
        list.signed_off.extend((standing == Standing::SignedOff).then_some(post.id));
    }
    Ok(list)
}

/// Redraws the post as it is now, because drawing the ones before it took a while.
#[boxed::boxed]
async fn redraw(call: &Call, id: PostId, done: &mut CardsRedrawn) -> Result<(), ApiError> {
    let to = Destination::of(call, Some(id), &[]).await?;
    let Some(post) = &to.post else { return Ok(()) };
    let outdated = outdated(call, &post.draft).await?;
    if outdated.is_empty() {
        return Ok(());
    }
    let standing = standing(call, post).await?;
    if standing == Standing::Untouchable {
        done.skipped.push(id);
        return Ok(());
    }
    let look = looks::of(call).await?;
    let wish = reel::pending(&call.engine, post).await?;
    let mut swap = Swap::new(to);
    redraw_in(call, &mut swap, &outdated.cards).await?;
    // a Reel that is about to be replaced isn't worth a render
    let reels = if wish.is_some() { Vec::new() } else { outdated.reels };
    for old in &reels {
        reel::remake(call, &mut swap, old, old.script.clone(), look).await?;
    }
    let Swapped { post, undo } = swap.save(call, Reason::Redraw).await?;
    if let Some(wish) = wish {
        reel::restart(call, Wish { look: None, ..wish }).await;
    }
    done.undo.splice(0..0, undo);
    if post.is_some() {
        done.posts.push(id);
        done.signed_off.extend((standing == Standing::SignedOff).then_some(id));
    }
    Ok(())
}

#[handler]
async fn redraw_cards(call: &Call, command: RedrawCards) -> Result<CardsRedrawn, ApiError> {
    let call = &call.for_persona(Some(command.persona)).await?;
    let mut posts = outdated_posts(call, command.persona).await?;
    posts.retain(|post| command.posts.as_ref().is_none_or(|wanted| wanted.contains(&post.id)));
    let mut done = CardsRedrawn::default();
    for post in posts {
        if let Err(error) = redraw(call, post.id, &mut done).await {
            tracing::warn!(code = ?error.code, "a post's card could not be redrawn");
            done.skipped.push(post.id);
        }
    }
    Ok(done)
}
