//! Has a chat or the connected model take a last look at the finished drafts, and applies its fixes.

use assistant::week::Source;
use assistant::week::last_look::{Finished, LastLook, SHOWN_MAX};
use contract::ApiError;
use contract::models::ModelFault;
use contract::plan_warnings::{
    GetLastLook, GetSecondReading, ImportSecondReading, LastLookRequest, PlanWarning, SecondReadingImported,
    TakeLastLook, Why,
};
use domain::document::draft_checks::Finding;
use domain::id::{MediaId, PersonaId, PostId};
use domain::shown;
use engine_assistant::ai::conversation::Conversation;
use engine_assistant::ai::model::{Model, is_local_only};
use engine_assistant::facts::news::{CurrentNews, business_name};
use engine_cards::Reworded;
use engine_core::blocking::blocking;
use engine_core::dispatch::{Call, handler};
use engine_core::engine::Engine;
use engine_core::errors::bad_field;

use super::doubts::{Background, Doubts};
use super::findings::Findings;
use super::runs::Run;
use super::stored::{self, Entry};
use super::{Planner, brief, persona_of, photos};

/// Tokens of the answer about one draft, with room to spare.
const DRAFT_TOKENS: u32 = 350;

#[handler]
async fn get_second_reading(call: &Call, command: GetSecondReading) -> Result<Option<String>, ApiError> {
    let Some((_, look)) = for_chat(call, command.persona).await? else { return Ok(None) };
    blocking(move || Some(look.request())).await
}

#[handler]
async fn get_last_look(call: &Call, command: GetLastLook) -> Result<Option<LastLookRequest>, ApiError> {
    let Some((call, look)) = for_chat(call, command.persona).await? else { return Ok(None) };
    request(&call, look).await.map(Some)
}

#[handler]
async fn import_second_reading(call: &Call, command: ImportSecondReading) -> Result<SecondReadingImported, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    if command.text.len() > ImportSecondReading::TEXT_MAX {
        return Err(bad_field("text", "This text is too long. Paste only the chat’s answer."));
    }
    let imported = import(&call.for_persona(Some(persona)).await?, persona, command.text).await?;
    if imported.read.is_empty() {
        return Err(bad_field("text", "This isn’t an answer about these drafts. Get the request again."));
    }
    Ok(imported)
}

#[handler]
async fn take_last_look(call: &Call, command: TakeLastLook) -> Result<SecondReadingImported, ApiError> {
    let persona = persona_of(call, command.persona).await?;
    let call = &call.for_persona(Some(persona)).await?;
    if !stored::listed(&call.engine, Some(persona)).await?.iter().any(Entry::is_unread) {
        return Ok(SecondReadingImported::default());
    }
    let run = Run::of(&call.engine, persona);
    let cancellation = run.cancellation();
    let model = cancellation.run(Box::pin(Model::open(&call.engine, Some(persona)))).await?;
    let rounds = rounds(&call.engine, persona).await?;
    let answer = cancellation.run(ask(call, persona, &model)).await?.ok_or(ModelFault::ContextFull)?;
    let mut imported = import(call, persona, answer).await?;
    if imported.read.is_empty() {
        return Err(ModelFault::FailedChecks.into());
    }
    for _ in 1..rounds {
        // the rest stay unread, and the plan says so
        let Ok(Some(answer)) = cancellation.run(ask(call, persona, &model)).await else { break };
        let SecondReadingImported { read, doubtful, fixed, undo } = import(call, persona, answer).await?;
        imported.read.extend(read);
        imported.doubtful.extend(doubtful);
        imported.fixed.extend(fixed);
        imported.undo.splice(0..0, undo);
    }
    Ok(imported)
}

async fn for_chat(call: &Call, persona: Option<PersonaId>) -> Result<Option<(Call, LastLook)>, ApiError> {
    let persona = persona_of(call, persona).await?;
    if is_local_only(&call.engine, Some(persona)).await? {
        return Err(ModelFault::LocalOnly.into());
    }
    let call = call.for_persona(Some(persona)).await?;
    Ok(at_unread(&call, persona).await?.map(|look| (call, look)))
}

async fn request(call: &Call, look: LastLook) -> Result<LastLookRequest, ApiError> {
    let sheet = engine_cards::contact_sheet(call, look.sheet()).await?;
    Ok(LastLookRequest { text: blocking(move || look.request()).await?, sheet })
}

/// The model's answer, in a conversation of its own, so that it doesn't defend what it wrote. It stores nothing.
#[boxed::boxed]
pub(super) async fn ask(call: &Call, persona: PersonaId, model: &Model) -> Result<Option<String>, ApiError> {
    let Some(look) = at_unread(call, persona).await? else { return Ok(None) };
    let answer_tokens = DRAFT_TOKENS.saturating_mul(u32::try_from(look.drafts.len() + 1).unwrap_or(u32::MAX));
    let LastLookRequest { text, sheet } = request(call, look).await?;
    let Ok(mut conversation) = Conversation::prepare(&call.engine, model, text, answer_tokens).await? else {
        return Ok(None);
    };
    conversation.first_answer(sheet).await
}

/// How many requests the unread drafts take.
pub(super) async fn rounds(engine: &Engine, persona: PersonaId) -> Result<usize, ApiError> {
    Ok(unread(engine, persona).await?.len())
}

/// The unread drafts, in as many groups as it takes for each sheet to show every slide.
async fn unread(engine: &Engine, persona: PersonaId) -> Result<Vec<Vec<Entry>>, ApiError> {
    let tiles = |entry: &Entry| entry.pictures().len().max(1);
    let mut groups: Vec<Vec<Entry>> = Vec::new();
    for entry in stored::listed(engine, Some(persona)).await?.into_iter().filter(Entry::is_unread) {
        match groups.last_mut().filter(|group| group.iter().chain([&entry]).map(tiles).sum::<usize>() <= SHOWN_MAX) {
            Some(group) => group.push(entry),
            None => groups.push(vec![entry]),
        }
    }
    Ok(groups)
}

/// `None` if every written draft has had a last look.
async fn at_unread(call: &Call, persona: PersonaId) -> Result<Option<LastLook>, ApiError> {
    let Some(entries) = unread(&call.engine, persona).await?.into_iter().next() else { return Ok(None) };
    at(call, persona, &entries).await.map(Some)
}

#[boxed::boxed]
async fn at(call: &Call, persona: PersonaId, entries: &[Entry]) -> Result<LastLook, ApiError> {
    let engine = &*call.engine;
    let files = engine.file_texts(&entries.iter().flat_map(|entry| entry.post.draft.images()).collect()).await?;
    let finished = |entry: &Entry| {
        let statements = shown::statements(&entry.post.draft, &files);
        let mut finished = Finished::new(&statements, &entry.proposal.topic.source.text, entry.pictures());
        finished.is_general = entry.proposal.topic.is_general;
        finished
    };
    let drafts = entries.iter().map(finished).collect();

    let planner = Planner::new(call, Some(persona), &[], engine.now()).await?;
    let last = planner.history.iter().map(|entry| entry.time.at).fold(planner.around, Ord::max);
    let in_use = photos::in_use(&planner.posts, &planner.history, planner.around..=last, &[]);
    let usable = photos::usable(call, &planner.website, in_use).await?;
    let set_aside = crate::photo_groups::set_aside(call).await?;
    let spare = photos::offered(&usable, &photos::numbered(&usable), &set_aside);

    let today = planner.first_day();
    let mut facts = engine_assistant::facts::stored(engine, persona).await?;
    let business = business_name(engine, persona).await?;
    let instructions = planner.instructions.into_iter().map(|instruction| instruction.text).collect();
    blocking(move || {
        let current = CurrentNews::take(&mut facts, today, &business);
        let news = current.0.into_iter().map(|item| item.reading.source(item.id, item.title));
        let others = facts.into_iter().map(|fact| Source::new(brief::of_fact(fact), today, (None, None)));
        LastLook { business, drafts, sources: others.chain(news).collect(), spare, instructions }
    })
    .await
}

/// Stores what the answer found, and fixes it in the drafts that nobody has touched.
#[boxed::boxed]
pub(super) async fn import(call: &Call, persona: PersonaId, answer: String) -> Result<SecondReadingImported, ApiError> {
    let engine = &*call.engine;
    let entries = stored::listed(engine, Some(persona)).await?;
    let look = at(call, persona, &entries).await?;
    let answers = blocking(move || look.read(&answer)).await?;
    let mut imported = SecondReadingImported::default();
    for (entry, found) in entries.iter().zip(answers) {
        let Some(found) = found else { continue };
        let post = entry.post.id;
        imported.read.push(post);
        imported.undo.splice(0..0, Findings::of(entry).add(engine, found.clone()).await?);
        let faults = Vec::from_iter(found.iter().filter(|finding| !matches!(finding, Finding::Read | Finding::Seen)));
        if faults.is_empty() {
            continue;
        }
        for fault in faults.into_iter().filter(|_| entry.is_untouched()) {
            // what can't be fixed stays a warning
            imported.undo.splice(0..0, fix(call, post, fault).await.unwrap_or_default());
        }
        let now = stored::open(engine, post).await?;
        let files = engine.file_texts(&now.post.draft.images()).await?;
        let is_its_own = |warning: &PlanWarning| matches!(warning.why, Why::Meaning { .. } | Why::Picture { .. });
        let background = Background::read(engine, now.persona).await?;
        let is_doubtful = Doubts::of(engine, &background, &now, &files).await?.warnings.iter().any(is_its_own);
        if is_doubtful { &mut imported.doubtful } else { &mut imported.fixed }.push(post);
    }
    Ok(imported)
}

/// Applies a finding's fix, and returns what undoes it, newest first. That is empty if it changed nothing.
#[boxed::boxed]
pub(super) async fn fix(call: &Call, post: PostId, finding: &Finding) -> Result<Vec<u64>, ApiError> {
    let entry = stored::open(&call.engine, post).await?;
    match finding {
        Finding::Meaning { words, fix: Some(right), .. } => fix_words(call, &entry, words, right).await,
        Finding::Picture { slide, fix, .. } if entry.reel.is_none() => {
            let undo = engine_cards::fix_picture(call, post, *slide, *fix).await?;
            let now = stored::open(&call.engine, post).await?;
            let redrawn = redrawn(&entry, &now, Some(*slide));
            Ok(Findings::of(&now).add(&call.engine, redrawn).await?.into_iter().chain(undo).collect())
        }
        _ => Ok(Vec::new()),
    }
}

/// The findings about the pictures of `before`, except for the slide that was `fixed`, for the files that show those slides `now`.
fn redrawn(before: &Entry, now: &Entry, fixed: Option<usize>) -> Vec<Finding> {
    let old: Vec<MediaId> = before.pictures();
    let new: Vec<MediaId> = now.pictures();
    let follow = |finding: &Finding| match finding {
        Finding::Picture { picture, slide, reason, fix }
            if fixed != Some(*slide) && old.get(*slide) == Some(picture) =>
        {
            Some(Finding::Picture { picture: *new.get(*slide)?, slide: *slide, reason: reason.clone(), fix: *fix })
        }
        _ => None,
    };
    before.findings().filter_map(follow).collect()
}

async fn fix_words(call: &Call, entry: &Entry, words: &str, right: &str) -> Result<Vec<u64>, ApiError> {
    let engine = &*call.engine;
    let reword = |text: &str| {
        if right.is_empty() && text.contains(words) {
            let rest = text.replace(&format!("{words} "), "").replace(words, "");
            return rest.replace(" \n", "\n").replace("\n\n\n\n", "\n\n").trim().to_owned();
        }
        text.replace(words, right)
    };
    let reworded = Reworded::new(call, entry.post.id, &reword).await?;
    if *reworded.draft() == entry.post.draft || reworded.draft().base.words().trim().is_empty() {
        return Ok(Vec::new());
    }
    let noted = if entry.is_edited() {
        Vec::new()
    } else {
        super::warnings::propose(engine, entry, reworded.draft(), None).await?
    };
    let mut undo = reworded.save(call).await?;
    undo.extend(noted);
    let now = stored::open(engine, entry.post.id).await?;
    let redrawn = redrawn(entry, &now, None);
    undo.splice(0..0, Findings::of(&now).add(engine, redrawn).await?);
    Ok(undo)
}
