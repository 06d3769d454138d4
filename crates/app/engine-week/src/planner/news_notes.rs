//! The commands for the owner's notes and their items.

use assistant::items::{usual_end, with_days, with_own_days};
use contract::ApiError;
use contract::news::{
    AddNote, CorrectItem, DeleteNews, DeleteNote, ItemCorrected, ItemKind, ItemView, ListItemQuestions, ListNotes,
    NewsDeleted, NewsSaved, NoteAdded, NotesAndItems, OpenNote, PostAsTyped,
};
use contract::program::Language;
use contract::week_plan::KeepPlannedDraft;
use domain::Reject;
use domain::days::Days;
use domain::document::instruction::{Instruction, Settings};
use domain::document::news::{Item, Kind, News, ReadBy};
use domain::document::owner_note::OwnerNote;
use domain::document::{Body as _, Typed};
use domain::id::PersonaId;
use domain::post::PostStatus;
use engine_assistant::ai::told::instructions;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::{bad_field, storage};
use engine_core::texts::texts;
use jiff::ToSpan as _;
use jiff::civil::Date;

use super::news::{self, Reader, Reminder, checked_text, own_draft};
use super::news_correction::{Followed, correct, remove};
use super::news_items::{Changing, Stored, check_rights, documents, fact_of, instruction_view, today};
use super::persona_of;
use super::stored;
use crate::chat_marks::day_sent;
use crate::undo::one_undo;

fn open_note(note: &Typed<OwnerNote>) -> OpenNote {
    let OwnerNote { written, is_read, .. } = note.text;
    OpenNote { id: note.id, text: note.text.open_words().to_owned(), written, is_read }
}

#[handler]
async fn add_note(call: &Call, command: AddNote) -> Result<NoteAdded, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let note = OwnerNote { persona: Some(persona), text: command.text, written: today(engine), ..OwnerNote::default() };
    let note = note.checked().map_err(|error| Reject::Field { error })?;
    let _alone = engine.state::<Changing>().0.lock().await;
    if command.as_instruction {
        return add_instruction(engine, persona, note).await;
    }
    if let Some(same) = documents::<OwnerNote>(engine, persona).await?.iter().find(|known| known.text == note) {
        return Ok(NoteAdded { note: open_note(same), undo: None });
    }
    let (saved, undo) = engine.save_document(None, &note, None).await?;
    Ok(NoteAdded { note: open_note(&saved), undo })
}

#[boxed::boxed]
async fn add_instruction(engine: &Engine, persona: PersonaId, note: OwnerNote) -> Result<NoteAdded, ApiError> {
    let OwnerNote { text, written, .. } = note;
    let known = instructions(engine, persona).await?.into_iter().find(|known| known.text.text == text);
    let new = Instruction { persona: Some(persona), text, written, days: Days::ALL, ..Instruction::default() };
    let (saved, undo) = match known {
        Some(known) => (known, None),
        None => engine.save_document(None, &new, None).await?,
    };
    let Instruction { text, written, .. } = saved.text;
    Ok(NoteAdded { note: OpenNote { id: saved.id, text, written, is_read: true }, undo })
}

#[handler]
async fn list_notes(call: &Call, command: ListNotes) -> Result<NotesAndItems, ApiError> {
    let engine = &*call.engine;
    let persona = persona_of(call, command.persona).await?;
    let mut notes = Vec::from_iter(documents::<OwnerNote>(engine, persona).await?.iter().map(open_note));
    notes.retain(|note| !note.text.is_empty());
    let current = Stored::current(engine, persona).await?;
    let entries = Stored::entries_since(engine, &current).await?;
    let mut items = Vec::new();
    for item in current {
        let posts = entries.iter().filter(|entry| item.has(entry)).count();
        items.push((item.fact.created_at, item.view(posts)));
    }
    for one in instructions(engine, persona).await? {
        items.push((one.created_at, instruction_view(one.id, persona, one.text)));
    }
    items.sort_by_key(|(created_at, item)| (item.written, *created_at));
    Ok(NotesAndItems { notes, items: items.into_iter().map(|(_, item)| item).collect() })
}

#[handler]
async fn list_item_questions(call: &Call, _: ListItemQuestions) -> Result<Vec<ItemView>, ApiError> {
    let mut asking = Stored::asking(&call.engine, call.persona()).await?;
    let personas = call.engine.store.personas().await.map_err(storage)?;
    asking.retain(|item| personas.iter().any(|persona| persona.id == item.persona && !persona.deleted));
    Ok(asking.into_iter().map(|item| item.view(0)).collect())
}

fn check_days(engine: &Engine, command: &CorrectItem) -> Result<(), ApiError> {
    let today = today(engine);
    let is_near = |day: &Date| (today.saturating_sub(1.year())..=Item::latest_end(today)).contains(day);
    let are_possible =
        |days: Days| !days.is_empty() && !days.is_over(today) && days.from.iter().chain(&days.until).all(is_near);
    let field = if !command.days.is_none_or(are_possible) {
        "days"
    } else if command
        .closed
        .as_ref()
        .is_some_and(|closed| closed.len() > Item::CLOSED_MAX || !closed.iter().all(is_near))
    {
        "closed"
    } else {
        return Ok(());
    };
    Err(bad_field(field, engine.texts().questions.news_bad_days()))
}

/// The words that the command gives an item, if they are others.
fn new_words(command: &CorrectItem, old: &str) -> Result<Option<String>, Reject> {
    command.text.as_deref().filter(|text| text.trim() != old).map(checked_text).transpose()
}

/// For the place of other days in an item's words. In a `language` that Sendoff has no texts for, they are digits.
fn spelled(language: &str, days: Days) -> String {
    let known = Language::from_tag(language).map(texts);
    let full = |day: Date| known.map_or_else(|| day.to_string(), |t| t.reports.full_day(day));
    match (days.from.map(full), days.until.map(full), known) {
        (Some(from), Some(until), _) if from == until => from,
        (Some(from), None, Some(t)) => t.questions.news_words_from(&from),
        (None, Some(until), Some(t)) => t.questions.news_words_until(&until),
        (None, None, _) => String::new(),
        (from, until, _) => format!("{} – {}", from.unwrap_or_default(), until.unwrap_or_default()).trim().to_owned(),
    }
}

/// What the command makes of an item for customers that is to be of this `kind`.
async fn corrected(
    call: &Call,
    persona: PersonaId,
    old: &News,
    kind: Kind,
    command: &CorrectItem,
) -> Result<News, ApiError> {
    let text = new_words(command, &old.text)?;
    let reader = Reader::new(call, persona, text.as_deref().unwrap_or(&old.text)).await?;
    let mut news = text.map_or_else(|| old.clone(), |text| reader.reworded(old, text));
    if command.kind.is_some() {
        news.item.kind = kind;
    }
    if let Some(days) = command.days {
        news.item = with_days(&news, days, &reader.business, reader.today);
    }
    let item = &mut news.item;
    item.read_by = ReadBy::Person;
    if let Some(closed) = command.closed.as_ref().filter(|closed| command.days.is_some() || **closed != old.item.closed)
    {
        item.closed.clone_from(closed);
        item.question = None;
    }
    if let Some(weekly) = &command.weekly {
        item.weekly.clone_from(weekly);
    }
    if command.kind.is_some() && item.kind != Kind::Closure {
        item.closed.clear();
        item.weekly.clear();
    } else if !item.closed.is_empty() || !item.weekly.is_empty() {
        item.kind = Kind::Closure;
        item.days.from = item.days.from.into_iter().chain(item.closed.first().copied()).min();
        if item.weekly.is_empty() || item.days.until.is_some() {
            item.days.until = item.days.until.max(item.closed.last().copied());
        }
    }
    if item.kind == Kind::Review {
        item.days = Days::ALL;
        item.question = item.question.take().filter(|_| old.item.kind == Kind::Review && old.text == news.text);
    } else if item.days.until.is_none() && item.question.is_none() {
        // an old review may become news
        item.days.until = usual_end(&news.text, &Item { written: reader.today, ..item.clone() });
    }
    if news.item.kind != Kind::Review && (command.days.is_some() || command.closed.is_some()) {
        news.text = with_own_days(old, &news, &reader.language, &|days| spelled(&reader.language, days));
    }
    Ok(news)
}

#[boxed::boxed]
async fn correct_news(call: &Call, old: Stored, command: &CorrectItem) -> Result<ItemCorrected, ApiError> {
    let engine = &*call.engine;
    let Some(kind) = command.kind.map_or(Some(old.news.item.kind), ItemKind::for_customers) else {
        return withdraw(call, old, command).await;
    };
    let news = corrected(call, old.persona, &old.news, kind, command).await?;
    let Followed { corrected, stopped, removed, undo } =
        if news == old.news { Followed::default() } else { correct(call, &old, &news).await? };
    let item = Stored::read(engine, old.fact.id).await?;
    let posts = item.posts(engine).await?.len();
    Ok(ItemCorrected { item: item.view(posts), corrected, stopped, removed, undo })
}

/// Makes news an instruction. None of its posts goes out by itself any more.
#[boxed::boxed]
async fn withdraw(call: &Call, old: Stored, command: &CorrectItem) -> Result<ItemCorrected, ApiError> {
    let engine = &*call.engine;
    let instruction = Instruction {
        persona: Some(old.persona),
        text: new_words(command, &old.news.text)?.unwrap_or_else(|| old.news.text.clone()),
        written: old.news.item.written,
        days: command.days.unwrap_or(old.news.item.days),
        note: old.news.item.note,
        is_corrected: true,
        sets: Settings::default(),
    };
    let (saved, added) = engine.save_document(None, &instruction, None).await?;
    let (_, Followed { corrected, stopped, removed, mut undo }) = remove(call, &old).await?;
    undo.extend(added);
    Ok(ItemCorrected { item: instruction_view(saved.id, old.persona, saved.text), corrected, stopped, removed, undo })
}

#[boxed::boxed]
async fn correct_instruction(
    call: &Call,
    persona: PersonaId,
    old: Typed<Instruction>,
    command: &CorrectItem,
) -> Result<ItemCorrected, ApiError> {
    let engine = &*call.engine;
    let text = new_words(command, &old.text.text)?.unwrap_or_else(|| old.text.text.clone());
    let (item, undo) = if let Some(kind) = command.kind.and_then(ItemKind::for_customers) {
        let reader = Reader::new(call, persona, &text).await?;
        let read = Some(reader.item(&text, old.text.written)).filter(|item| !item.days.is_over(reader.today));
        let read = read.unwrap_or_else(|| Item::new(kind, old.text.written, Days::ALL, ReadBy::Rules));
        let read = News { text, item: Item { note: old.text.note, ..read } };
        let news = corrected(call, persona, &read, kind, command).await?;
        let (fact, added) = engine.save_document(None, &fact_of(engine, persona, &news), None).await?;
        let deleted = engine.delete_document::<Instruction>(old.id).await?.undo;
        (Stored { fact, persona, news }.view(0), deleted.into_iter().chain(added).collect())
    } else {
        let days = command.days.unwrap_or(old.text.days);
        let changed = Instruction { text, days, is_corrected: true, ..old.text.clone() };
        let (saved, undo) = save_instruction(engine, &old, changed).await?;
        (instruction_view(saved.id, persona, saved.text), undo)
    };
    Ok(ItemCorrected { item, corrected: Vec::new(), stopped: Vec::new(), removed: Vec::new(), undo })
}

/// Settings that were read in other words, or for good instead of a few days, no longer hold. An edit can't remove a field, so
/// the instruction is then stored anew.
async fn save_instruction(
    engine: &Engine,
    old: &Typed<Instruction>,
    changed: Instruction,
) -> Result<(Typed<Instruction>, Vec<u64>), ApiError> {
    let means_the_same = changed.text == old.text.text && changed.is_lasting() == old.text.is_lasting();
    if means_the_same || changed.sets.is_empty() {
        let (saved, undo) = engine.save_document(Some(old.id), &changed, Some(&old.text)).await?;
        return Ok((saved, Vec::from_iter(undo)));
    }
    let plain = Instruction { sets: Settings::default(), ..changed };
    let (saved, added) = engine.save_document(None, &plain, None).await?;
    let deleted = engine.delete_document::<Instruction>(old.id).await?.undo;
    Ok((saved, deleted.into_iter().chain(added).collect()))
}

#[handler]
async fn correct_item(call: &Call, command: CorrectItem) -> Result<ItemCorrected, ApiError> {
    let engine = &*call.engine;
    check_rights(engine).await?;
    let _alone = engine.state::<Changing>().0.lock().await;
    let done = if let Some(old) = engine.document::<Instruction>(command.item).await? {
        let persona = persona_of(call, old.text.persona).await?;
        check_days(engine, &command)?;
        correct_instruction(call, persona, old, &command).await?
    } else {
        let old = Stored::read(engine, command.item).await?;
        persona_of(call, Some(old.persona)).await?;
        check_days(engine, &command)?;
        correct_news(call, old, &command).await?
    };
    Ok(ItemCorrected { undo: one_undo(engine, &done.undo).await?, ..done })
}

#[handler]
async fn delete_note(call: &Call, DeleteNote { id }: DeleteNote) -> Result<NewsDeleted, ApiError> {
    let engine = &*call.engine;
    let deleted = if engine.document::<OwnerNote>(id).await?.is_some() {
        engine.delete_document::<OwnerNote>(id).await?
    } else if engine.document::<Instruction>(id).await?.is_some() {
        engine.delete_document::<Instruction>(id).await?
    } else {
        return call.handle(DeleteNews { news: id }).await;
    };
    Ok(NewsDeleted { remaining: None, undo: Vec::from_iter(deleted.undo) })
}

/// Makes a note's open words news, in the note's place.
#[boxed::boxed]
async fn post_note(call: &Call, note: Typed<OwnerNote>) -> Result<Vec<NewsSaved>, ApiError> {
    let persona = persona_of(call, note.text.persona).await?;
    let words = note.text.open_words();
    let sent = day_sent(words, note.text.written);
    let mut pieces = news::add(call, persona, checked_text(words)?, sent, None, Reminder::Unwanted).await?;
    let deleted = call.engine.delete_document::<OwnerNote>(note.id).await?.undo;
    if let Some(last) = pieces.last_mut() {
        last.undo.splice(0..0, deleted);
    }
    Ok(pieces)
}

/// Gives an item a draft in its own words, unless it has one.
#[boxed::boxed]
async fn post_item(call: &Call, item: Stored) -> Result<NewsSaved, ApiError> {
    persona_of(call, Some(item.persona)).await?;
    let mut posts = item.posts(&call.engine).await?;
    posts.retain(|entry| entry.proposal.model.is_empty() && entry.post.status != PostStatus::Published);
    let (post, undo) = match own_draft(&posts, &item.news) {
        Some(entry) => (Some(entry.post.id), Vec::new()),
        None => news::draft(call, &item, None).await?,
    };
    Ok(NewsSaved { news: news::view(item.fact.id, item.news), post, undo })
}

#[handler]
async fn post_as_typed(call: &Call, PostAsTyped { id }: PostAsTyped) -> Result<NewsSaved, ApiError> {
    let engine = &*call.engine;
    check_rights(engine).await?;
    let _alone = engine.state::<Changing>().0.lock().await;
    if engine.document::<Instruction>(id).await?.is_some() {
        return Err(bad_field("id", engine.texts().questions.news_is_instruction()));
    }
    let pieces = match engine.document::<OwnerNote>(id).await? {
        Some(note) => post_note(call, note).await?,
        None => vec![post_item(call, Stored::read(engine, id).await?).await?],
    };
    let posts = Vec::from_iter(pieces.iter().filter_map(|piece| piece.post));
    let saved = news::together(engine, pieces).await?;
    let mut steps = saved.undo.clone();
    // no writer replaces a draft that was kept
    for post in posts {
        if stored::find(engine, post).await?.is_some_and(|entry| entry.is_open() && !entry.planned.kept) {
            steps.extend(call.run(KeepPlannedDraft { post, kept: true }).await?.undo);
        }
    }
    Ok(NewsSaved { undo: one_undo(engine, &steps).await?, ..saved })
}
