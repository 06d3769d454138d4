//! Turns a request into everything that the prompt and the checks need.

use std::collections::BTreeSet;

use assistant::{Brief, Style, most_similar};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use contract::ApiError;
use contract::assistant::{Source, SuggestText, Task};
use contract::models::ModelFault;
use contract::posts::ImageSize;
use domain::Reject;
use domain::account::Account;
use domain::document::audience::Audience;
use domain::document::fact::Passage;
use domain::id::{MediaId, PersonaId};
use domain::language::LanguageCode;
use domain::network::Network;
use domain::people::PersonaText;
use domain::post::{Card, Content, Draft};
use domain::text::NetworkRules;
use engine_core::blocking::blocking;
use engine_core::engine::Engine;
use engine_media::images;
use engine_planning::campaigns::campaign_brief;
use networks::language::detect;

use super::{bad_request, told, voice};
use crate::facts::claims_to_avoid;
use crate::facts::search::facts_about;

const SOURCE_MAX: usize = 100_000;
const SIMILAR_POSTS: usize = 3;
const PASSAGES: usize = 4;
const BEST_POSTS: usize = 1;

#[derive(Debug)]
pub(super) struct Prepared {
    pub brief: Brief,
    pub accounts: Vec<Account>,
    pub networks: Vec<Network>,
    pub persona: Option<PersonaId>,
    /// The persona's facts that are in the prompt.
    pub passages: Vec<Passage>,
}

impl Prepared {
    pub(super) fn rules(&self) -> Vec<NetworkRules<'_>> {
        let mut rules: Vec<NetworkRules<'_>> = self.accounts.iter().map(Account::rules).collect();
        rules.extend(self.networks.iter().map(|&network| NetworkRules::Api { network, premium: false }));
        rules
    }
}

pub(super) fn check(request: &SuggestText) -> Result<(), ApiError> {
    let exceeds = |text: &str, most: usize| text.chars().nth(most).is_some();
    let blank = Source::default();
    let Source { title, text, link } = request.source.as_ref().unwrap_or(&blank);
    if exceeds(&request.text, SuggestText::TEXT_MAX) || exceeds(&request.instruction, SuggestText::INSTRUCTION_MAX) {
        return Err(ModelFault::LongText.into());
    }
    if exceeds(title, SOURCE_MAX)
        || exceeds(text, SOURCE_MAX)
        || exceeds(&request.content_warning, Content::WARNING_MAX)
    {
        return Err(bad_request("The source or the content warning is too long."));
    }
    let is_link = link.starts_with("https://") || link.starts_with("http://");
    if !link.is_empty() && (!is_link || link.contains(char::is_whitespace) || exceeds(link, Card::URL_MAX)) {
        return Err(bad_request("The link must be one URL that starts with https://."));
    }
    if request.accounts.len() + request.networks.len() > Draft::TARGETS_MAX {
        return Err(bad_request("Name at most 50 accounts and networks."));
    }
    let has_material = [&request.instruction, title, text, link].iter().any(|text| !text.trim().is_empty());
    match request.task {
        Task::AltText if request.media.is_none() => Err(bad_request("Name the image to describe in `media`.")),
        Task::AltText => Ok(()),
        Task::Draft if has_material => Ok(()),
        _ if request.text.trim().is_empty() => Err(ModelFault::NoText.into()),
        Task::Tone if request.instruction.trim().is_empty() => Err(bad_request("Name the tone in `instruction`.")),
        _ => Ok(()),
    }
}

pub(super) async fn persona(engine: &Engine, id: PersonaId) -> Result<PersonaText, ApiError> {
    Ok(engine.live_persona(id).await?.text)
}

/// `request` has passed [`check`].
pub(super) async fn prepare(engine: &Engine, request: SuggestText) -> Result<Prepared, ApiError> {
    let persona = match request.persona {
        Some(id) => persona(engine, id).await?,
        None => PersonaText::default(),
    };
    let known = engine.accounts().await?;
    let accounts: Vec<Account> = if request.accounts.is_empty() && request.networks.is_empty() {
        persona.accounts.iter().filter_map(|id| known.get(id).filter(|account| !account.removed).cloned()).collect()
    } else {
        request.accounts.iter().map(|id| known.get(id).cloned().ok_or(Reject::NotFound)).collect::<Result<_, _>>()?
    };
    let mut style = style(engine, &request, persona).await?;
    style.voice.donts.extend(claims_to_avoid(engine, request.persona).await?);
    let language = language(&request, style.audience.as_ref());
    let has_audience = style.audience.is_some() || !style.audience_notes.is_empty() || !request.instruction.is_empty();
    match request.task {
        Task::Translate if language.is_none() => return Err(bad_request("Name the `language` to translate into.")),
        Task::Adapt if !has_audience => return Err(bad_request("Choose an audience, or describe one.")),
        Task::Variants if accounts.is_empty() && request.networks.is_empty() => {
            return Err(bad_request("Choose the accounts or networks to write variants for."));
        }
        _ => {}
    }
    let image = match request.media.filter(|_| request.task == Task::AltText) {
        Some(media) => Some(image(engine, media).await?),
        None => None,
    };
    let mut passages = Vec::new();
    if matches!(request.task, Task::Draft | Task::Reply) {
        let title = request.source.as_ref().map_or("", |source| &source.title);
        let about = [&request.instruction, title, &request.text].join("\n");
        passages = facts_about(engine, request.persona, &about, PASSAGES).await?;
    }
    let campaign = match request.task {
        Task::Draft => campaign_brief(engine, request.campaign, request.post).await?,
        _ => String::new(),
    };
    let brief = Brief {
        campaign,
        facts: passages.iter().map(|passage| passage.text.clone()).collect(),
        instruction: request.instruction,
        source: request.source.unwrap_or_default(),
        style,
        language,
        max_characters: request.max_characters,
        content_warning: request.content_warning,
        link_tags: request.link_tags,
        image,
        ..Brief::new(request.task, &domain::text::style::plain(&request.text), detect)
    };
    Ok(Prepared { brief, accounts, networks: request.networks, persona: request.persona, passages })
}

async fn style(engine: &Engine, request: &SuggestText, persona: PersonaText) -> Result<Style, ApiError> {
    let audience = match request.audience {
        // a post keeps its audience's id after the audience is deleted
        Some(id) => engine.document::<Audience>(id).await?.map(|audience| audience.text),
        None => None,
    };
    let voice = match request.persona {
        Some(id) => engine_planning::audiences::voice(engine, id).await?,
        None => Default::default(),
    };
    let mut posts = voice::posts_of(engine, request.persona).await?;
    posts.retain(|post| request.post.is_none() || post.id != request.post);
    let source = request.source.as_ref().map(|source| source.title.as_str()).unwrap_or_default();
    let examples = examples(&posts, &[request.text.as_str(), request.instruction.as_str(), source].join("\n"));
    let recent = posts.into_iter().map(|post| post.text).collect();
    Ok(Style {
        name: persona.name,
        notes: persona.voice,
        audience_notes: persona.audience,
        voice,
        instructions: told::for_any_text(engine, request.persona).await?,
        audience,
        examples,
        recent,
    })
}

/// The posts that are most like what the request is `about`, and one that did best. A plan has no topic, and gets the best ones.
fn examples(posts: &[voice::OwnPost], about: &str) -> Vec<String> {
    let mut usable: Vec<&voice::OwnPost> = posts.iter().filter(|post| post.is_example()).collect();
    let texts: Vec<&str> = usable.iter().map(|post| post.text.as_str()).collect();
    usable.sort_by_key(|post| std::cmp::Reverse(post.engagements));
    if about.trim().is_empty() {
        let mut seen = BTreeSet::new();
        let best = usable.into_iter().map(|post| &post.text).filter(|text| seen.insert(*text));
        return best.take(SIMILAR_POSTS + BEST_POSTS).cloned().collect();
    }
    let mut examples: Vec<String> = most_similar(about, &texts, SIMILAR_POSTS).into_iter().map(str::to_owned).collect();
    for post in usable.into_iter().filter(|post| post.engagements > 0) {
        if examples.len() < SIMILAR_POSTS + BEST_POSTS && !examples.contains(&post.text) {
            // after the most similar one, because the prompt may have room for only a few
            examples.insert(examples.len().min(1), post.text.clone());
        }
    }
    examples
}

fn language(request: &SuggestText, audience: Option<&Audience>) -> Option<LanguageCode> {
    let of_audience = audience.and_then(|audience| audience.language.split('-').next()?.parse().ok());
    request.language.or_else(|| match request.task {
        Task::Translate => of_audience,
        Task::Draft => of_audience.or_else(|| detect(&request.text)).or_else(|| detect(&request.instruction)),
        Task::Adapt => of_audience.or_else(|| detect(&request.text)),
        _ => detect(&request.text),
    })
}

/// The preview, which is small and has no location or camera data.
async fn image(engine: &Engine, media: MediaId) -> Result<String, ApiError> {
    let folder = engine.content_folder();
    let loaded = blocking(move || images::load(&folder, media, ImageSize::Preview)).await;
    let bytes = loaded??.ok_or(Reject::NotFound)?;
    let kind = if bytes.starts_with(b"\xff\xd8") { "jpeg" } else { "png" };
    Ok(format!("data:image/{kind};base64,{}", BASE64.encode(bytes)))
}
