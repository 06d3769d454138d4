//! What a recommendation's draft starts with, before a model has seen it.

use contract::ApiError;
use contract::recommendations::{Recommendation, Subject};
use contract::trends::DraftTrend;
use domain::assist::Source;
use domain::document::planned_draft::{Topic, TopicKind};
use domain::id::{AccountId, PersonaId};
use domain::post::{Content, Draft, Target};
use domain::{Key, Record, Reject};
use engine_core::dispatch::Call;
use engine_core::errors::storage;
use engine_planning::ideas::{draft_of, idea_draft};

use crate::trends::{list, trend_draft};

/// What a model may write about.
#[derive(Debug)]
pub enum About {
    /// The draft stays as it is.
    Nothing,
    Topic(Box<Topic>),
    /// The recommendation names only a time or an account.
    Anything,
}

fn about(kind: TopicKind, title: &str, text: &str, link: &str) -> Topic {
    let is_link = link.starts_with("http") && !link.contains(char::is_whitespace);
    let source = Source {
        title: feeds::one_line(title, Draft::TITLE_MAX),
        text: text.chars().take(Topic::TEXT_MAX).collect(),
        link: if is_link { link.to_owned() } else { String::new() },
    };
    Topic { kind, source, needs_writing: true, ..Topic::default() }
}

/// The unsaved draft, in its source's words.
#[boxed::boxed]
pub async fn start(call: &Call, recommendation: &Recommendation) -> Result<(Draft, About), ApiError> {
    // the chosen persona or the only one, so that the draft has a voice and accounts
    let usual = draft_for(call, None, &[]).await?.persona;
    Ok(match recommendation.subject.clone() {
        Subject::RisingTopic { trend: key, .. } => {
            let trend = list::trend(&call.engine, call.persona(), &key).await?;
            let draft = trend_draft(call, &trend, &DraftTrend { trend: key, audience: None, persona: usual }).await?;
            let headlines = trend.examples.iter().map(|example| example.title.as_str());
            let text = [trend.about.as_str()].into_iter().chain(headlines).collect::<Vec<_>>().join("\n");
            (draft, About::Topic(Box::new(about(TopicKind::Trend, &trend.title, text.trim(), ""))))
        }
        Subject::UnusedIdea { idea: id } => {
            let Record::Idea(idea) = call.engine.record(Key::Idea(id)).await? else {
                return Err(Reject::NotFound.into());
            };
            let topic = about(TopicKind::Idea, &idea.text.title, &idea.text.note, &idea.text.link);
            (idea_draft(call, &idea, usual).await?, About::Topic(Box::new(Topic { idea: Some(id), ..topic })))
        }
        Subject::EmptySlot { slot } => (draft_for(call, slot.persona, &slot.accounts).await?, About::Anything),
        Subject::SilentAccount { account } => (draft_for(call, None, &[account]).await?, About::Anything),
        Subject::PlanWeek { persona } => (draft_for(call, Some(persona), &[]).await?, About::Anything),
        Subject::PostAgain { account, persona, post, text } => {
            let original = match post {
                Some(post) => call.engine.record(Key::Post(post)).await.ok(),
                None => None,
            };
            let (base, mentions, days) = match original {
                Some(Record::Post(post)) => {
                    let own = post.draft.targets.into_iter().find(|target| target.account == account);
                    (
                        own.and_then(|target| target.variant).unwrap_or(post.draft.base),
                        post.draft.mentions,
                        post.draft.days,
                    )
                }
                _ => (Content::text(text), Vec::new(), domain::days::Days::ALL),
            };
            let mut draft = Draft { base, mentions, days, ..draft_for(call, persona, &[account]).await? };
            draft.remove_waivers();
            (draft, About::Nothing)
        }
        Subject::MoreLikeThis { account, persona, text, .. } => {
            let topic = about(TopicKind::TopPost, &feeds::one_line(&text, 60), &text, "");
            let title = feeds::one_line(&recommendation.title, Draft::TITLE_MAX);
            let draft = Draft { title, base: Content::text(text), ..draft_for(call, persona, &[account]).await? };
            (draft, About::Topic(Box::new(topic)))
        }
    })
}

/// An empty draft. Without a persona it takes the first that has one of the accounts; without accounts, the persona's.
async fn draft_for(call: &Call, persona: Option<PersonaId>, accounts: &[AccountId]) -> Result<Draft, ApiError> {
    let mut personas = call.engine.store.personas().await.map_err(storage)?;
    personas.retain(|persona| !persona.deleted);
    let named = personas.iter().find(|known| Some(known.id) == persona.or(call.persona()));
    let owner = personas.iter().find(|known| known.text.accounts.iter().any(|id| accounts.contains(id)));
    let only = personas.first().filter(|_| personas.len() == 1 && accounts.is_empty());
    let mut draft = draft_of(call, named.or(owner).or(only).map(|persona| persona.id)).await?;
    if !accounts.is_empty() {
        draft.targets = accounts.iter().map(|account| Target { account: *account, variant: None }).collect();
    }
    Ok(draft)
}
