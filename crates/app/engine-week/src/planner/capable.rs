//! Has the connected writer answer the brief. [`Conversation`] does the talking, and the answer is imported while it arrives.

use std::ops::Range;

use assistant::week::{Plan, Week, pasted};
use contract::ApiError;
use contract::week_brief::WeekImported;
use contract::week_plan::{PlanStep, ShortContext};
use domain::id::{AccountId, PersonaId};
use engine_assistant::ai::conversation::Conversation;
use engine_assistant::ai::jobs::Arriving;
use engine_assistant::ai::model::Model;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use jiff::Timestamp;
use jiff::civil::Date;
use tokio::sync::oneshot;

use super::brief::numbers;
use super::import::import_answer;
use super::runs::{Cancellation, Progress};
use super::slots::Place;
use super::steps::{Answer, Asked, Round, Trust};
use super::stored;

/// Tokens of one post in an answer, with room to spare.
const POST_TOKENS: u32 = 650;
/// Bytes of notes whose items take as many tokens as a post.
const NOTES_PER_POST: usize = 400;
/// So many ideas take as many tokens as a post.
const IDEAS_PER_POST: usize = 15;
/// A brief has no room for more.
const NOTE_BYTES_MAX: usize = 12_000;

/// How asking for a plan has ended. What was stored until then stays.
#[derive(Debug)]
pub(super) enum Ending {
    Planned,
    /// The writer failed or was cancelled.
    Stopped(ApiError),
    /// Its answer has neither a post nor an item.
    NoPlan,
    /// The task is too much for the model, or there is no material. Smaller tasks may work.
    Incapable,
    /// As `Incapable`, and nothing was sent.
    ShortContext(ShortContext),
}

/// One run of a persona's planning.
#[derive(Clone, Copy)]
pub(super) struct Drafting<'a> {
    /// Limited to the persona.
    pub call: &'a Call,
    pub persona: PersonaId,
    /// Empty for all of the persona's.
    pub accounts: &'a [AccountId],
    pub progress: &'a Progress<'a>,
    pub cancellation: &'a Cancellation,
}

/// A conversation that starts with the week's brief, and the contact sheet to send with it.
#[boxed::boxed]
async fn prepare<'a>(
    call: &'a Call,
    model: &'a Model,
    week: Week,
) -> Result<Result<(Conversation<'a>, Option<String>), ShortContext>, ApiError> {
    let notes = week.notes.iter().map(|note| note.text.len()).sum::<usize>().min(NOTE_BYTES_MAX);
    let size = week.slots.len() + 1 + notes.div_ceil(NOTES_PER_POST) + week.ideas_wanted().div_ceil(IDEAS_PER_POST);
    let answer_tokens = POST_TOKENS.saturating_mul(count(size));
    let photos = numbers(&week);
    let brief = blocking(move || week.brief()).await?;
    Ok(match Conversation::prepare(&call.engine, model, brief, answer_tokens).await? {
        Ok(conversation) => Ok((conversation, engine_cards::contact_sheet(call, photos).await?)),
        Err(short) => Err(short),
    })
}

/// An unreadable answer is a plan without posts.
async fn read(answer: String, near: Date) -> Result<Plan, ApiError> {
    blocking(move || pasted::read_near(&answer, Some(near)).map(|(plan, _)| plan).unwrap_or_default()).await
}

pub(super) fn count(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

impl Drafting<'_> {
    /// Asks for a post in each of the `places`, which lie in `days`, and once more for those that are missing or doubtful.
    #[boxed::boxed]
    pub(super) async fn ask_for_plan(
        &self,
        model: &Model,
        week: Week,
        days: Range<Timestamp>,
        places: &[Place],
    ) -> Result<(WeekImported, Ending), ApiError> {
        if week.sources.is_empty() && week.notes.is_empty() {
            return Ok((WeekImported::default(), Ending::Incapable));
        }
        let trust = if model.local { Trust::OnTrial } else { Trust::Full };
        let answer = Answer::awaited(&week.code, &model.name, Asked::new(days, places, trust));
        let mut receiver = Receiver { drafting: *self, answer, today: week.today, result: WeekImported::default() };
        let ending = match self.cancellation.run(prepare(self.call, model, week)).await? {
            Ok((conversation, sheet)) => receiver.converse(conversation, sheet, places.len()).await?,
            Err(short) => Ending::ShortContext(short),
        };
        let mut result = receiver.result;
        result.added = stored::by_time(&self.call.engine, self.persona, &result.added).await?;
        Ok((result, ending))
    }
}

/// Imports a conversation's answers.
struct Receiver<'a> {
    drafting: Drafting<'a>,
    answer: Answer,
    today: Date,
    /// Of all imports together, with the latest one's follow-up.
    result: WeekImported,
}

impl Receiver<'_> {
    #[boxed::boxed]
    async fn converse(
        &mut self,
        mut conversation: Conversation<'_>,
        sheet: Option<String>,
        wanted: usize,
    ) -> Result<Ending, ApiError> {
        let progress = self.drafting.progress;
        progress
            .report(|run| (run.step, run.total) = (Some(PlanStep::Writing), run.total.max(run.done + count(wanted))));
        let first = self.receive(conversation.arriving(), conversation.first_answer(sheet), Round::Whole).await?;
        match first {
            Ok(Some(_)) => {}
            Ok(None) => return Ok(Ending::Incapable),
            Err(error) => return Ok(Ending::Stopped(error)),
        }
        if self.answer.asked.as_ref().is_some_and(|asked| asked.trust == Trust::Lost) {
            conversation.give_up();
            return Ok(Ending::Incapable);
        }
        if self.drafted() == 0 && self.result.items.is_empty() && wanted > 0 {
            conversation.give_up();
            return Ok(Ending::NoPlan);
        }

        let Some(request) = self.result.follow_up.take() else { return Ok(Ending::Planned) };
        let lacks_posts = self.result.missing.is_some();
        progress.report(|run| run.step = Some(if lacks_posts { PlanStep::Writing } else { PlanStep::Correcting }));
        let second = self.receive(conversation.arriving(), conversation.follow_up(request), Round::FollowUp).await?;
        // a doubtful post shows its warning, so only a missing one needs the reason
        Ok(match second {
            Err(error) if lacks_posts || self.drafting.cancellation.is_cancelled() => Ending::Stopped(error),
            _ => Ending::Planned,
        })
    }

    fn drafted(&self) -> usize {
        self.answer.asked.as_ref().map_or(0, Asked::count)
    }

    /// Imports each post as it arrives, and then all that has arrived as the `last` round. Returns what came of `asking`.
    async fn receive(
        &mut self,
        mut arriving: Arriving,
        asking: impl Future<Output = Result<Option<String>, ApiError>>,
        last: Round,
    ) -> Result<Result<Option<String>, ApiError>, ApiError> {
        let cancellation = self.drafting.cancellation;
        let (still_asking, has_ended) = oneshot::channel::<()>();
        let asking = async {
            let answered = cancellation.run(asking).await;
            drop(still_asking);
            Ok(answered)
        };
        let meanwhile = if last == Round::Whole { Round::Arriving } else { last };
        let (answered, ()) = tokio::try_join!(asking, self.import_arriving(&mut arriving, has_ended, meanwhile))?;
        let text = match &answered {
            Ok(Some(whole)) => whole.clone(),
            _ => arriving.so_far(),
        };
        let plan = read(text, self.today).await?;
        self.import(plan, last).await?;
        Ok(answered)
    }

    /// An import that has begun is finished, and the posts that arrive meanwhile share the next one.
    #[boxed::boxed]
    async fn import_arriving(
        &mut self,
        arriving: &mut Arriving,
        mut has_ended: oneshot::Receiver<()>,
        round: Round,
    ) -> Result<(), ApiError> {
        let mut braces = 0;
        let mut imported = Vec::new();
        loop {
            let text = tokio::select! {
                biased;
                _ = &mut has_ended => return Ok(()),
                text = arriving.more() => text,
            };
            // only a closing brace can finish a post
            let before = std::mem::replace(&mut braces, text.matches('}').count());
            if braces == before {
                continue;
            }
            let plan = read(text, self.today).await?;
            if !plan.posts.is_empty() && plan.posts != imported {
                imported.clone_from(&plan.posts);
                self.import(plan, round).await?;
            }
        }
    }

    #[boxed::boxed]
    async fn import(&mut self, plan: Plan, round: Round) -> Result<(), ApiError> {
        if plan == Plan::default() {
            return Ok(());
        }
        let Drafting { call, persona, accounts, progress, .. } = self.drafting;
        self.answer.plan = plan;
        if let Some(asked) = &mut self.answer.asked {
            asked.round = round;
        }
        let before = self.drafted();
        let latest = import_answer(call, persona, accounts, &mut self.answer, None).await?;
        let all = &mut self.result;
        add_new(&mut all.added, latest.added);
        add_new(&mut all.items, latest.items);
        add_new(&mut all.notes, latest.notes);
        all.undo.splice(0..0, latest.undo);
        all.follow_up = latest.follow_up;
        all.missing = latest.missing;
        progress.report(|run| run.done = (run.done + count(self.drafted().saturating_sub(before))).min(run.total));
        Ok(())
    }
}

fn add_new<T: PartialEq>(all: &mut Vec<T>, mut more: Vec<T>) {
    more.retain(|one| !all.contains(one));
    all.append(&mut more);
}
