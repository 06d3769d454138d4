//! News in the owner's own words: it is read by the rules, stored as an item, and gets a draft and maybe a reminder.

use assistant::items::{depends_on_day, reworded};
use assistant::news::{pieces, read};
use contract::ApiError;
use contract::news::{DeleteNews, ListNews, NewsDeleted, NewsSaved, NewsView, SaveNews};
use contract::program::Language;
use domain::Reject;
use domain::days::Days;
use domain::document::audience::Audience;
use domain::document::field;
use domain::document::news::{Item, Kind, News, Question, ReadBy};
use domain::id::{DocumentId, PersonaId, PostId};
use engine_assistant::facts::news::business_name;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::bad_field;
use jiff::civil::Date;

use super::news_correction::{correct, remove};
use super::news_items::{Changing, Stored, check_rights, fact_of, start_of, today};
use super::news_reminder::{first_draft, is_reminder, lead_in, reminder, reminder_day};
use super::stored::Entry;
use super::{draft_own_words, persona_of, sources};
use crate::chat_marks::{day_sent, without_chat_marks};
use crate::undo::one_undo;

pub(super) fn view(id: DocumentId, news: News) -> NewsView {
    let from = start_of(&news);
    let News { text, item } = news;
    let until = item.days.until.unwrap_or_else(|| Item::latest_end(item.written));
    NewsView {
        id,
        text,
        written: item.written,
        from,
        until,
        closed: item.closed.into_iter().collect(),
        question: item.question,
    }
}

pub(super) fn checked_text(text: &str) -> Result<String, Reject> {
    let text = field::required("text", &without_chat_marks(text), SaveNews::TEXT_MAX);
    text.map_err(|error| Reject::Field { error })
}

/// What the rules need to know to read a persona's text.
#[derive(Debug, Clone)]
pub(super) struct Reader {
    pub language: String,
    pub business: String,
    pub today: Date,
}

impl Reader {
    /// Its language is the text's, or else the persona's.
    #[boxed::boxed]
    pub(super) async fn new(call: &Call, persona: PersonaId, text: &str) -> Result<Self, ApiError> {
        let language = match sources::language_of(text) {
            Some(language) => language,
            None => {
                let call = call.for_persona(Some(persona)).await?;
                let audiences: Vec<Audience> =
                    call.documents().await?.into_iter().map(|audience| audience.text).collect();
                sources::language(&call, &audiences).await?
            }
        };
        Ok(Self { language, business: business_name(&call.engine, persona).await?, today: today(&call.engine) })
    }

    pub(super) fn item(&self, text: &str, written: Date) -> Item {
        read(text, Some(&self.language), &self.business, written)
    }

    pub(super) fn reworded(&self, old: &News, text: String) -> News {
        News { item: reworded(old, &text, Some(&self.language), &self.business, self.today), text }
    }

    /// As of today. If the words were `sent` earlier and meant other days then, the owner is asked.
    fn news(&self, text: &str, sent: Date) -> News {
        let mut item = self.item(text, self.today);
        if depends_on_day(text, Some(&self.language), sent, self.today) {
            let mut choices = vec![self.item(text, sent).days, item.days];
            choices.retain(|days| !days.is_all() && !days.is_over(self.today));
            choices.dedup();
            let question = Some(Question { text: None, choices });
            item = Item { question, ..Item::new(item.kind, self.today, Days::ALL, ReadBy::Rules) };
        }
        News { text: text.to_owned(), item }
    }
}

/// Gives it the last day that the user chose.
fn end_on(engine: &Engine, item: &mut Item, until: Date) -> Result<(), ApiError> {
    let today = today(engine);
    if !(today..=Item::latest_end(today)).contains(&until) {
        return Err(bad_field("until", engine.texts().questions.news_bad_day()));
    }
    item.days = Days { from: item.days.from.filter(|from| *from <= until), until: Some(until) };
    item.closed.retain(|day| *day <= until);
    // a last day doesn't say which days are closed
    item.question = item.question.take().filter(|_| item.kind == Kind::Closure);
    Ok(())
}

/// The first of an item's `posts` that was made from the owner's words.
pub(super) fn own_draft<'a>(posts: &'a [Entry], news: &News) -> Option<&'a Entry> {
    posts.iter().find(|entry| entry.own_words().is_some_and(|own| !is_reminder(&own.source.text, news)))
}

/// Whether news about a later week gets a second draft.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reminder {
    Wanted,
    Unwanted,
}

/// Drafts an item in its own words, and a reminder if it is given that one's language. Returns its first draft and the undo,
/// newest first.
#[boxed::boxed]
pub(super) async fn draft(
    call: &Call,
    item: &Stored,
    reminder_language: Option<String>,
) -> Result<(Option<PostId>, Vec<u64>), ApiError> {
    let engine = &*call.engine;
    let Stored { fact, persona, news } = item;
    let mut all = vec![first_draft(engine, fact.id, news, news.text.clone())];
    if let Some((language, day)) = reminder_language.zip(reminder_day(engine, news)) {
        let text = format!("{}{}", lead_in(Language::from_tag(&language)), news.text);
        all.push(reminder(engine, fact.id, news, text, day));
    }
    let drafts = draft_own_words(call, *persona, all).await?;
    Ok((drafts.posts.first().copied(), drafts.undo))
}

/// Stores a text for customers that was `sent` on some day. Returns its pieces, of which there is at least one.
#[boxed::boxed]
pub(super) async fn add(
    call: &Call,
    persona: PersonaId,
    text: String,
    sent: Date,
    until: Option<Date>,
    second_draft: Reminder,
) -> Result<Vec<NewsSaved>, ApiError> {
    let engine = &*call.engine;
    let reader = Reader::new(call, persona, &text).await?;
    let reminder_language = (second_draft == Reminder::Wanted).then(|| reader.language.clone());
    let separate = move || {
        let parts = match until {
            Some(_) => vec![text.as_str()],
            None => pieces(&text, Some(&reader.language), &reader.business, reader.today),
        };
        Vec::from_iter(parts.into_iter().map(|part| reader.news(part, sent)))
    };
    let known = Stored::current(engine, persona).await?;
    let mut saved = Vec::new();
    for mut news in blocking(separate).await? {
        let same = known.iter().find(|old| old.news.text == news.text && old.news.item.written == news.item.written);
        if let Some(old) = same {
            saved.push(change(call, old, None, until).await?);
            continue;
        }
        if let Some(until) = until {
            end_on(engine, &mut news.item, until)?;
        }
        let (fact, added) = engine.save_document(None, &fact_of(engine, persona, &news), None).await?;
        let item = Stored { fact, persona, news };
        let (post, mut undo) = draft(call, &item, reminder_language.clone()).await?;
        undo.extend(added);
        saved.push(NewsSaved { news: view(item.fact.id, item.news), post, undo });
    }
    Ok(saved)
}

/// The first piece, with one undo for all.
pub(super) async fn together(engine: &Engine, pieces: Vec<NewsSaved>) -> Result<NewsSaved, ApiError> {
    let steps = Vec::from_iter(pieces.iter().flat_map(|piece| piece.undo.clone()));
    let undo = one_undo(engine, &steps).await?;
    Ok(NewsSaved { undo, ..pieces.into_iter().next().ok_or(Reject::NotFound)? })
}

#[boxed::boxed]
async fn change(call: &Call, old: &Stored, text: Option<String>, until: Option<Date>) -> Result<NewsSaved, ApiError> {
    let engine = &*call.engine;
    let mut news = match text.filter(|text| *text != old.news.text) {
        Some(text) => Reader::new(call, old.persona, &text).await?.reworded(&old.news, text),
        None => old.news.clone(),
    };
    if let Some(until) = until {
        end_on(engine, &mut news.item, until)?;
    }
    let mut undo = Vec::new();
    if news != old.news {
        news.item.read_by = ReadBy::Person;
        undo = one_undo(engine, &correct(call, old, &news).await?.undo).await?;
    }
    let item = Stored::read(engine, old.fact.id).await?;
    let post = own_draft(&item.posts(engine).await?, &item.news).map(|entry| entry.post.id);
    Ok(NewsSaved { news: view(item.fact.id, item.news), post, undo })
}

#[handler]
async fn list_news(call: &Call, command: ListNews) -> Result<Vec<NewsView>, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let mut items = Stored::current(&call.engine, persona).await?;
    items.retain(|item| item.news.item.kind != Kind::Review && item.news.holds_on(today(&call.engine)));
    items.sort_by_key(|item| item.news.item.written);
    Ok(items.into_iter().map(|item| view(item.fact.id, item.news)).collect())
}

#[handler]
async fn save_news(call: &Call, command: SaveNews) -> Result<NewsSaved, ApiError> {
    let engine = &*call.engine;
    let text = command.text.as_deref().map(checked_text).transpose()?;
    let _alone = engine.state::<Changing>().0.lock().await;
    if let Some(id) = command.news {
        let old = Stored::read(engine, id).await?;
        persona_of(call, Some(old.persona)).await?;
        check_rights(engine).await?;
        return change(call, &old, text, command.until).await;
    }
    let persona = persona_of(call, command.persona).await?;
    check_rights(engine).await?;
    let typed = command.text.unwrap_or_default();
    let sent = day_sent(&typed, today(engine));
    together(engine, add(call, persona, checked_text(&typed)?, sent, command.until, Reminder::Wanted).await?).await
}

#[handler]
async fn delete_news(call: &Call, command: DeleteNews) -> Result<NewsDeleted, ApiError> {
    let engine = &*call.engine;
    let _alone = engine.state::<Changing>().0.lock().await;
    let old = Stored::read(engine, command.news).await?;
    check_rights(engine).await?;
    let (remaining, followed) = remove(call, &old).await?;
    let undo = one_undo(engine, &followed.undo).await?;
    Ok(NewsDeleted { remaining: remaining.first().map(|entry| entry.post.id), undo })
}
