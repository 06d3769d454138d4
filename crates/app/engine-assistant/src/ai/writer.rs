//! Writes a persona's planned posts: with the model, or in the source's own words.

use assistant::Brief;
use assistant::post::{Assignment, HouseStyle};
use contract::ApiError;
use contract::assistant::{Problem, SuggestText, Task, Warning, WarningKind};
use domain::document::audience::Audience;
use domain::document::plan_memory::Preferences;
use domain::document::planned_draft::Topic;
use domain::id::{AccountId, PersonaId};
use domain::network::Network;
use engine_core::engine::Engine;
use jiff::civil::Date;
use networks::language::detect;

use super::brief::{self, Prepared};
use super::jobs::Job;
use super::model::Model;
use super::{told, voice, warnings};

/// Each one makes the first post wait longer on a computer without a graphics card.
const EXAMPLES_MAX: usize = 2;

#[derive(Debug, Clone, Default)]
pub struct Written {
    /// Empty if the model gave nothing to use and the source's words are no post.
    pub text: String,
    /// Only those that differ from `text`.
    pub versions: Vec<(Network, String)>,
    pub headline: String,
    /// Empty if the text is the source's own words.
    pub model: String,
    pub problems: Vec<Problem>,
    pub warnings: Vec<Warning>,
}

#[derive(Debug)]
pub struct Writer {
    prepared: Prepared,
    style: HouseStyle,
}

impl Writer {
    /// No `accounts` means the persona's. It needs no model.
    #[boxed::boxed]
    pub async fn new(
        engine: &Engine,
        persona: Option<PersonaId>,
        accounts: &[AccountId],
        preferences: Preferences,
    ) -> Result<Self, ApiError> {
        let mut prepared = prepare(engine, persona, accounts).await?;
        let posts = voice::posts_of(engine, persona).await?;
        let own: Vec<&str> = posts.iter().filter(|post| post.is_example()).map(|post| post.text.as_str()).collect();
        let brief = &mut prepared.brief;
        // a model that can't plan gets only the first language
        if let Some(persona) = persona {
            brief.language = told::chosen_languages(engine, persona).await?.first().copied().or(brief.language);
        }
        brief.style.examples.truncate(EXAMPLES_MAX.saturating_sub(brief.style.voice.examples.len()));
        brief.language = brief.language.or_else(|| detect(&own.join("\n")));
        Ok(Self { prepared, style: HouseStyle::learn(&own, preferences) })
    }

    fn assignment<'a>(&'a self, topic: &'a Topic) -> Assignment<'a> {
        Assignment::new(&self.prepared.brief, &self.style, self.prepared.rules(), topic)
    }

    /// The source's own words as a post.
    pub fn plain(&self, topic: &Topic) -> Written {
        let assignment = self.assignment(topic);
        finished(&assignment, assignment.own_words())
    }

    /// Asks at most twice, and then falls back to the source's own words. `others` are planned posts that it must not repeat.
    #[boxed::boxed]
    pub async fn write(
        &self,
        engine: &Engine,
        model: &Model,
        topic: &Topic,
        day: Date,
        others: &[String],
        job: &Job<'_>,
    ) -> Result<Written, ApiError> {
        let (assignment, mut problems) = (self.assignment(topic), Vec::new());
        // neither the posts of one week nor the first ones of all weeks open alike
        let turn = others.len() + usize::from(day.iso_week_date().week().unsigned_abs());
        for is_retry in [false, true] {
            let messages = assignment.messages(turn, is_retry);
            let (answer, _) = model.ask(engine, &messages, assignment.max_tokens(), job).await?;
            match assignment.review(&answer.text, answer.cut_off, others) {
                Ok(body) => {
                    let found = warnings::of_post(engine, self.prepared.persona, assignment.brief(), &body);
                    let warnings = job.run(Box::pin(found)).await?;
                    let written = Written { model: model.name.clone(), warnings, ..finished(&assignment, Some(body)) };
                    return Ok(if topic.needs_writing { held_if_wrong(written) } else { written });
                }
                Err(found) => problems = found,
            }
        }
        let written = finished(&assignment, assignment.own_words());
        Ok(if written.text.is_empty() { Written { problems, ..written } } else { written })
    }
}

/// The persona's voice, audience and accounts, without material.
pub async fn persona_brief(
    engine: &Engine,
    persona: Option<PersonaId>,
    accounts: &[AccountId],
) -> Result<Brief, ApiError> {
    Ok(prepare(engine, persona, accounts).await?.brief)
}

async fn prepare(engine: &Engine, persona: Option<PersonaId>, accounts: &[AccountId]) -> Result<Prepared, ApiError> {
    let mut request = SuggestText { task: Task::Draft, persona, accounts: accounts.to_vec(), ..Default::default() };
    if let Some(persona) = persona {
        let audiences = engine.documents::<Audience>().await?;
        request.audience = audiences.iter().find(|one| one.text.personas.contains(&persona)).map(|one| one.id);
        request.link_tags = brief::persona(engine, persona).await?.link_tags;
    }
    Box::pin(brief::prepare(engine, request)).await
}

fn finished(assignment: &Assignment<'_>, body: Option<String>) -> Written {
    let (text, versions) = body.map(|body| assignment.versions(&body)).unwrap_or_default();
    Written { text, versions, headline: assignment.headline(), ..Written::default() }
}

/// An old post or a note may have a price that the facts have since changed. A problem keeps it out of "Schedule all".
fn held_if_wrong(mut written: Written) -> Written {
    let conflicts = written.warnings.extract_if(.., |warning| warning.kind == WarningKind::Fact);
    written.problems.extend(conflicts.map(|warning| Problem::Changed { from: warning.original, to: warning.text }));
    written
}
