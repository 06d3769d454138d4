//! Lifting a rejection, and naming the guests who speak for a client. No rule, assistant or agent has these commands.

use contract::client_stops::{GetClientGuests, GuestChoice, GuestChoices, LiftClientStop, NameClientGuests};
use contract::program::Saved;
use contract::{ApiError, Code};
use domain::document::client_guests::ClientGuests;
use domain::document::client_lifts::{ClientLifts, Lift};
use domain::document::client_rejections::Version;
use domain::id::PersonaId;
use domain::team::Member;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::{bad_field, storage};

use super::Clients;

/// Of a post that several clients rejected, each call lifts one client's rejections, so that each is a decision of its own.
#[handler]
async fn lift_client_stop(call: &Call, command: LiftClientStop) -> Result<Saved, ApiError> {
    let engine = &call.engine;
    let post = engine.live_post(command.post).await?;
    let accounts = engine.accounts().await?;
    let mut rejecting = Clients::load(engine, &accounts, vec![&post]).await?.rejecting(&post);
    // the client whom `list_client_posts` shows
    rejecting.retain(|standing| call.persona().is_none_or(|chosen| chosen == standing.client));
    let standing =
        rejecting.pop().ok_or_else(|| ApiError::new(Code::BadRequest, engine.texts().client_review.not_rejected()))?;
    let lifts = standing.rejections.iter().map(|rejection| Lift {
        rejection: rejection.id,
        of: Version::of(&post),
        by: engine.person,
        at: engine.now(),
        reason: command.reason.clone(),
        answer_removed: false,
    });
    // against an empty base, the merge adds them to those that are stored
    let added = ClientLifts::new(standing.client, lifts.collect());
    let base = ClientLifts::new(standing.client, Vec::new());
    let (_, undo) = engine.save_document(Some(ClientLifts::id_of(standing.client)), &added, Some(&base)).await?;
    engine.wake.notify_one();
    Ok(Saved { undo })
}

#[handler]
async fn name_client_guests(call: &Call, command: NameClientGuests) -> Result<Saved, ApiError> {
    let engine = &call.engine;
    let NameClientGuests { persona, guests } = command;
    engine.live_persona(persona).await?;
    let known = guests_of(engine).await?;
    if guests.iter().any(|guest| known.iter().all(|member| member.person != *guest)) {
        return Err(bad_field("guests", engine.texts().client_review.not_a_guest()));
    }
    let stored = named(engine, persona).await?;
    let changed = ClientGuests::new(persona, guests);
    let (_, undo) = engine.save_document(Some(ClientGuests::id_of(persona)), &changed, Some(&stored)).await?;
    engine.wake.notify_one();
    Ok(Saved { undo })
}

#[handler]
async fn get_client_guests(call: &Call, command: GetClientGuests) -> Result<GuestChoices, ApiError> {
    let engine = &call.engine;
    engine.live_persona(command.persona).await?;
    let named = named(engine, command.persona).await?.guests;
    let choice = |guest: Member| GuestChoice {
        person: guest.person,
        is_client: named.contains(&guest.person),
        name: guest.name,
    };
    Ok(guests_of(engine).await?.into_iter().map(choice).collect())
}

async fn named(engine: &Engine, persona: PersonaId) -> Result<ClientGuests, ApiError> {
    let stored = engine.document::<ClientGuests>(ClientGuests::id_of(persona)).await?;
    Ok(stored.map_or_else(|| ClientGuests::new(persona, Vec::new()), |stored| stored.text))
}

async fn guests_of(engine: &Engine) -> Result<Vec<Member>, ApiError> {
    let mut members = engine.store.members().await.map_err(storage)?;
    members.retain(|member| member.is_active() && member.role.is_outside());
    Ok(members)
}
