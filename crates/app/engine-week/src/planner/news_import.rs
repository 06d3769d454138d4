//! Stores the items that a writer read in the owner's notes, before its posts are checked against them.
//!
//! Only an unread note gets items, and their ids follow from it. So an answer changes no item, and a repeat adds none.

use std::ops::Range;

use assistant::items::{self, ReadItem, ReadNote};
use assistant::news::Reading;
use assistant::week::Source;
use assistant::week::notes::{Answered, Note};
use contract::ApiError;
use contract::week_brief::WeekImported;
use domain::document::instruction::Instruction;
use domain::document::news::News;
use domain::document::owner_note::OwnerNote;
use domain::document::post_wish::{Asker, PostWish, Wish};
use domain::document::{Body, Change, Document, Typed, Write};
use domain::id::{DocumentId, PersonaId, PostId};
use domain::{Key, Mutation, Record};
use engine_assistant::facts::news::Item;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_core::engine::Engine;
use engine_core::errors::storage;

use super::changes::wishes;
use super::news::Reader;
use super::news_items::{documents, fact_of, may_change_facts, source_of};
use super::settings;
use crate::chat_marks::without_chat_marks;

fn for_writer(note: &Typed<OwnerNote>) -> Note {
    Note { id: note.id, text: note.text.text.clone(), written: note.text.written }
}

/// None for a user who couldn't store their items.
pub(super) async fn unread_notes(engine: &Engine, persona: PersonaId) -> Result<Vec<Note>, ApiError> {
    if !may_change_facts(engine).await? {
        return Ok(Vec::new());
    }
    let stored = engine.store.unread_notes(persona).await.map_err(storage)?;
    Ok(stored.iter().filter_map(Document::read::<OwnerNote>).map(|note| for_writer(&note)).collect())
}

/// What an answer's items came to.
#[derive(Debug, Default)]
pub(super) struct StoredItems {
    /// The new ones that are for customers.
    pub sources: Vec<Source>,
    /// Some are from this persona's notes, even if those were read before.
    pub are_own: bool,
}

#[boxed::boxed]
pub(super) async fn store_items(
    call: &Call,
    persona: PersonaId,
    answered: &[Answered],
    result: &mut WeekImported,
) -> Result<StoredItems, ApiError> {
    let engine = &*call.engine;
    let mut stored = StoredItems::default();
    if answered.is_empty() {
        return Ok(stored);
    }
    let mut notes = documents::<OwnerNote>(engine, persona).await?;
    let given = answered.to_vec();
    let mut notes = blocking(move || {
        notes.retain(|note| items::has_words(&for_writer(note), &given));
        notes
    })
    .await?;
    stored.are_own = !notes.is_empty();
    notes.retain(|note| !note.text.is_read);
    if !notes.is_empty() && !may_change_facts(engine).await? {
        result.notes.push(engine.texts().questions.news_not_permitted().to_owned());
        return Ok(stored);
    }
    let posts = wishes::post_ids(engine, persona).await?;
    // a wish about no post stays among its note's open words
    let has_post =
        |item: &&Answered| item.post.as_ref().is_none_or(|label| posts.iter().any(|post| label.is_of(*post)));
    let mut read_notes = Vec::new();
    for note in notes {
        let reader = Reader::new(call, persona, &note.text.text).await?;
        let asked = for_writer(&note);
        let given = Vec::from_iter(answered.iter().filter(has_post).cloned());
        let read = blocking(move || items::read(&asked, &given, Some(&reader.language), &reader.business)).await?;
        if let Some(read) = read {
            store_wishes(engine, persona, &note, &read, &posts, result).await?;
            read_notes.push((note, read));
        }
    }
    // after all wishes, so that an instruction for fewer posts leaves their drafts
    for (note, read) in read_notes {
        stored.sources.extend(store_note(call, persona, &note, read, result).await?);
    }
    Ok(stored)
}

fn item_id(kind: &str, note: &Typed<OwnerNote>, place: &Range<usize>) -> DocumentId {
    DocumentId::of(&format!("{kind}/{}-{}", place.start, place.end), note.id.uuid())
}

fn item_text(note: &Typed<OwnerNote>, place: &Range<usize>) -> String {
    without_chat_marks(note.text.text.get(place.clone()).unwrap_or_default())
}

#[boxed::boxed]
async fn store_wishes(
    engine: &Engine,
    persona: PersonaId,
    note: &Typed<OwnerNote>,
    read: &ReadNote,
    posts: &[PostId],
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    for (place, item) in &read.items {
        let ReadItem::Wish(label) = item else { continue };
        let text = item_text(note, place);
        if text.is_empty() {
            continue;
        }
        let wish = PostWish {
            persona: Some(persona),
            post: posts.iter().copied().find(|post| label.is_of(*post)),
            wish: Some(Wish::Words(text)),
            asker: Some(Asker::Member { person: engine.person }),
            note: Some(note.id),
            ..PostWish::default()
        };
        result.undo.splice(0..0, wishes::save(engine, item_id("wish", note, place), &wish).await?);
    }
    Ok(())
}

/// Its wishes are stored. The note is marked last, and each step before that is safe to repeat.
#[boxed::boxed]
async fn store_note(
    call: &Call,
    persona: PersonaId,
    note: &Typed<OwnerNote>,
    read: ReadNote,
    result: &mut WeekImported,
) -> Result<Vec<Source>, ApiError> {
    let engine = &*call.engine;
    let OwnerNote { text: typed, written, .. } = &note.text;
    let mut sources = Vec::new();
    for (place, item) in read.items {
        let id_of = |kind: &str| item_id(kind, note, &place);
        let text = item_text(note, &place);
        if text.is_empty() {
            continue;
        }
        match item {
            ReadItem::ForCustomers(item) => {
                let id = id_of("item");
                let news = News { text, item };
                let fact = fact_of(engine, persona, &news);
                add(engine, id, &fact, result).await?;
                sources.push(source_of(Item { id, title: fact.title, reading: Reading::new(news) }));
            }
            ReadItem::Wish(_) => {}
            ReadItem::Instruction(days, sets) => {
                let mut instruction = Instruction {
                    persona: Some(persona),
                    text,
                    written: *written,
                    days,
                    note: Some(note.id),
                    is_corrected: false,
                    sets,
                };
                settings::follow(call, persona, &mut instruction, result).await?;
                add(engine, id_of("instruction"), &instruction, result).await?;
            }
        }
    }
    let gaps = read.left_over.into_iter().filter_map(|place| typed.get(place)).map(without_chat_marks);
    let trimmed = |gap: String| gap.trim_start_matches(['.', ',', ';', '!', ' ', '\n']).to_owned();
    let left_over = Vec::from_iter(gaps.map(trimmed).filter(|gap| gap.contains(char::is_alphanumeric))).join("\n");
    let marked = OwnerNote { is_read: true, left_over, ..note.text.clone() };
    result.undo.splice(0..0, engine.save_document(Some(note.id), &marked, Some(&note.text)).await?.1);
    Ok(sources)
}

/// The document may be there from an import that was interrupted, and then stays as it is. After an undo it is deleted.
async fn add<B: Body + Sync>(
    engine: &Engine,
    id: DocumentId,
    body: &B,
    result: &mut WeekImported,
) -> Result<(), ApiError> {
    let writes = match engine.store.record(Key::Document(id)).await.map_err(storage)? {
        Some(Record::Document(old)) if old.deleted => {
            vec![Write { change: Change::Restore, ..Write::delete::<B>(id) }, Write::edit(id, body, None)]
        }
        Some(_) => Vec::new(),
        None => vec![Write::add(id, body)],
    };
    for write in writes {
        result.undo.splice(0..0, engine.mutate(Mutation::WriteDocument(write)).await?.undo());
    }
    result.items.push(id);
    Ok(())
}
