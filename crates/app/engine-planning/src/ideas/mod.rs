use std::collections::BTreeMap;

use contract::ApiError;
use contract::ideas::{
    ColumnView, DatedIdea, DeleteColumn, DeleteIdea, DraftIdea, GetIdeas, IdeaBoard, IdeaKind, IdeaSaved, IdeaView,
    ListDatedIdeas, MoveColumn, MoveIdea, SaveColumn, SaveIdea, SetIdeaDay, TickIdea,
};
use contract::posts::Written;
use contract::program::Saved;
use domain::document::idea_day::IdeaDay;
use domain::document::idea_photo::IdeaPhoto;
use domain::document::suggested_idea::SuggestedIdea;
use domain::id::{ColumnId, IdeaId, PersonaId, PostId};
use domain::idea::{Board, Idea, IdeaText};
use domain::post::{Content, Draft, Image, Target};
use domain::{Key, Mutation, Record, Reject};
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::storage;
use engine_media::library::notes::described_only_by;

#[handler]
async fn get_ideas(call: &Call, _: GetIdeas) -> Result<IdeaBoard, ApiError> {
    let store = &call.engine.store;
    let board = board(call).await?;
    let mut ideas = store.ideas().await.map_err(storage)?;
    ideas.retain(|idea| call.shows(None, &idea.owners));
    let posts: Vec<PostId> = ideas.iter().filter_map(|idea| idea.post).collect();
    let statuses = store.statuses(&posts).await.map_err(storage)?;
    let mut ideas: BTreeMap<IdeaId, Idea> = ideas.into_iter().map(|idea| (idea.id, idea)).collect();
    let photos = call.engine.documents::<IdeaPhoto>().await?;
    let photos: BTreeMap<_, _> = photos.iter().filter_map(|photo| photo.text.idea.zip(photo.text.media)).collect();
    let suggested = suggested_kinds(&call.engine).await?;
    let mut view = |idea: IdeaId| {
        let idea = ideas.remove(&idea)?;
        let status = idea.post.and_then(|post| statuses.get(&post).copied());
        Some(IdeaView {
            status,
            photo: photos.get(&idea.id).copied(),
            suggested: suggested.get(&idea.id).copied(),
            idea,
        })
    };
    let columns = board.columns.into_iter().map(|column| ColumnView {
        column: column.id,
        name: column.name,
        ideas: column.ideas.into_iter().filter_map(&mut view).collect(),
    });
    Ok(IdeaBoard { columns: columns.collect() })
}

/// Of the ideas whose titles a writer or a customer worded, the dropped ones too.
///
/// # Errors
/// The workspace can't be read.
pub async fn suggested_kinds(engine: &Engine) -> Result<BTreeMap<IdeaId, IdeaKind>, ApiError> {
    let marks = engine.documents::<SuggestedIdea>().await?;
    Ok(marks.iter().filter_map(|mark| mark.text.idea.zip(mark.text.kind)).collect())
}

#[handler]
async fn tick_idea(call: &Call, command: TickIdea) -> Result<Saved, ApiError> {
    let TickIdea { idea, ticked } = command;
    let board = board(call).await?;
    let (own, _) = board.place(idea).ok_or(Reject::NotFound)?;
    let is_ticked = board.columns.first().is_some_and(|first| first.id != own);
    if is_ticked == ticked {
        return Ok(Saved { undo: None });
    }
    let mutation = match board.columns.get(usize::from(ticked)) {
        Some(column) => Mutation::MoveIdea { idea, column: column.id, before: None },
        // the other columns were deleted
        None => {
            let column = Board::FIRST.into_iter().skip(1).find(|column| *column != own).ok_or(Reject::NotFound)?;
            Mutation::AddColumn { column, name: String::new(), before: None, ideas: vec![idea] }
        }
    };
    call.saved(mutation).await
}

#[handler]
async fn save_idea(call: &Call, command: SaveIdea) -> Result<IdeaSaved, ApiError> {
    let SaveIdea { idea, text, column, base } = command;
    let (idea, mutation) = match idea {
        Some(idea) => (idea, Mutation::EditIdea { idea, text, base }),
        None => {
            let idea = IdeaId::new(call.engine.fresh_id()?);
            let column = match column {
                Some(column) => column,
                None => board(call).await?.columns.first().map(|column| column.id).ok_or(Reject::NotFound)?,
            };
            (idea, Mutation::AddIdea { idea, text, column, persona: call.persona() })
        }
    };
    Ok(IdeaSaved { idea, undo: call.engine.mutate(mutation).await?.undo() })
}

#[handler]
async fn move_idea(call: &Call, command: MoveIdea) -> Result<Saved, ApiError> {
    let MoveIdea { idea, column, before } = command;
    call.saved(Mutation::MoveIdea { idea, column, before }).await
}

#[handler]
async fn set_idea_day(call: &Call, command: SetIdeaDay) -> Result<Saved, ApiError> {
    let SetIdeaDay { idea, day, time } = command;
    if !matches!(call.engine.record(Key::Idea(idea)).await?, Record::Idea(idea) if !idea.deleted) {
        return Err(Reject::NotFound.into());
    }
    let (id, undated) = (IdeaDay::id(idea), IdeaDay { idea: Some(idea), ..IdeaDay::default() });
    let base = call.engine.document::<IdeaDay>(id).await?.map_or(undated, |stored| stored.text);
    let (_, undo) = call.engine.save_document(Some(id), &IdeaDay { idea: Some(idea), day, time }, Some(&base)).await?;
    Ok(Saved { undo })
}

#[handler]
async fn list_dated_ideas(call: &Call, command: ListDatedIdeas) -> Result<Vec<DatedIdea>, ApiError> {
    let store = &call.engine.store;
    let is_asked = |day: &_| command.from.is_none_or(|from| from <= *day) && command.to.is_none_or(|to| *day <= to);
    let mut dated = Vec::new();
    for document in call.engine.documents::<IdeaDay>().await? {
        let IdeaDay { idea, day, time } = document.text;
        let Some((idea, day)) = idea.zip(day.filter(is_asked)) else { continue };
        if let Some(Record::Idea(idea)) = store.record(Key::Idea(idea)).await.map_err(storage)?
            && !idea.deleted
            && call.shows(None, &idea.owners)
        {
            dated.push(DatedIdea { idea: idea.id, title: idea.text.title, day, time, post: idea.post, status: None });
        }
    }
    let posts: Vec<PostId> = dated.iter().filter_map(|idea| idea.post).collect();
    let statuses = store.statuses(&posts).await.map_err(storage)?;
    for idea in &mut dated {
        idea.status = idea.post.and_then(|post| statuses.get(&post).copied());
        idea.post = idea.status.and(idea.post);
    }
    dated.sort_by_key(|idea| (idea.day, idea.time));
    Ok(dated)
}

#[handler]
async fn delete_idea(call: &Call, command: DeleteIdea) -> Result<Saved, ApiError> {
    call.saved(Mutation::DeleteIdea { idea: command.idea }).await
}

#[handler]
async fn draft_idea(call: &Call, command: DraftIdea) -> Result<Written, ApiError> {
    let Record::Idea(idea) = call.engine.record(Key::Idea(command.idea)).await? else {
        return Err(Reject::NotFound.into());
    };
    let draft = idea_draft(call, &idea, command.persona).await?;
    let post = PostId::new(call.engine.fresh_id()?);
    call.write(post, Mutation::DraftIdea { idea: idea.id, post, draft }).await
}

/// An unsaved draft with the idea's words, photo and tags.
pub async fn idea_draft(call: &Call, idea: &Idea, persona: Option<PersonaId>) -> Result<Draft, ApiError> {
    let engine = &call.engine;
    let mut base = Content::text(words(&idea.text));
    let photo = engine.document::<IdeaPhoto>(IdeaPhoto::id(idea.id)).await?.and_then(|photo| photo.text.media);
    if let Some((photo, part)) = photo.zip(base.parts.first_mut())
        && let Some(Record::Media(media)) = engine.store.record(Key::Media(photo)).await.map_err(storage)?
    {
        let owner = persona.or(call.persona()).or(idea.owners.personas.first().copied());
        let alt = described_only_by(engine, owner, media).await?.alt;
        part.images.push(Image { media: photo, alt });
    }
    let personas = engine.store.personas().await.map_err(storage)?;
    let owner = personas.iter().find(|persona| !persona.deleted && idea.owners.personas.contains(&persona.id));
    let chosen = call.persona().filter(|_| idea.owners.shows_for(call.persona()));
    let persona = persona.or(chosen).or(owner.map(|persona| persona.id));
    Ok(Draft {
        title: idea.text.title.clone(),
        base,
        labels: idea.text.tags.iter().take(Draft::LABELS_MAX).cloned().collect(),
        ..draft_of(call, persona).await?
    })
}

#[handler]
async fn save_column(call: &Call, command: SaveColumn) -> Result<Saved, ApiError> {
    let SaveColumn { column, name } = command;
    let mutation = match column {
        Some(column) => Mutation::RenameColumn { column, name },
        None => {
            let column = ColumnId::new(call.engine.fresh_id()?);
            Mutation::AddColumn { column, name, before: None, ideas: Vec::new() }
        }
    };
    call.saved(mutation).await
}

#[handler]
async fn move_column(call: &Call, command: MoveColumn) -> Result<Saved, ApiError> {
    let MoveColumn { column, before } = command;
    call.saved(Mutation::MoveColumn { column, before }).await
}

#[handler]
async fn delete_column(call: &Call, command: DeleteColumn) -> Result<Saved, ApiError> {
    call.saved(Mutation::DeleteColumn { column: command.column }).await
}

/// An empty post in the name of a persona: it goes to her accounts, with her tags on its links.
pub async fn draft_of(call: &Call, persona: Option<PersonaId>) -> Result<Draft, ApiError> {
    let Some(id) = persona else { return Ok(Draft::default()) };
    let text = call.engine.live_persona(id).await?.text;
    let known = call.engine.accounts().await?;
    let usable = text.accounts.into_iter().filter(|id| known.get(id).is_some_and(|account| !account.removed));
    let targets = usable.map(|account| Target { account, variant: None }).collect();
    Ok(Draft { persona, targets, link_tags: text.link_tags, ..Draft::default() })
}

/// # Errors
/// The workspace can't be read.
pub async fn board(call: &Call) -> Result<Board, ApiError> {
    match call.engine.store.record(Key::Board(Board::ID)).await.map_err(storage)? {
        Some(Record::Board(board)) => Ok(board),
        _ => Ok(Board::blank()),
    }
}

/// What a post begins with: the note, or the title of an idea without one, and where it came from.
fn words(idea: &IdeaText) -> String {
    let text = if idea.note.trim().is_empty() { idea.title.as_str() } else { idea.note.trim() };
    if idea.link.is_empty() || text.contains(&idea.link) { text.to_owned() } else { format!("{text}\n\n{}", idea.link) }
}
