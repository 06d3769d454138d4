//! How a suggestion, its checks and its model are shown.

use contract::ApiError;
use contract::assistant::{Check, Problem, Suggestion};
use contract::models::ModelView;
use yew::prelude::*;

use crate::components::facts::Citations;
use crate::components::{Glyph, Icon, Notice, NoticeTone};
use crate::i18n::{Texts, use_texts};

/// Whether it may be accepted at all, with or without a warning.
pub fn is_usable(suggestion: &Suggestion) -> bool {
    !suggestion.problems.iter().any(Problem::refuses)
}

/// What is wrong or doubtful, what was checked, and the facts that it cites.
pub fn verdict(suggestion: &Suggestion, texts: &'static Texts) -> Html {
    let t = texts.assistant;
    let problems = suggestion.problems.iter().map(|problem| t.problem(problem));
    let warnings = suggestion.warnings.iter().filter(|_| is_usable(suggestion)).map(|warning| t.warning(warning));
    let heading = match (suggestion.ok, is_usable(suggestion)) {
        (true, _) => t.warned(),
        (false, true) if suggestion.attempts == 1 => t.failed_once(),
        (false, false) if suggestion.attempts == 1 => t.refused_once(),
        (false, true) => t.failed(),
        (false, false) => t.refused(),
    };
    html! {
        <>
            if !suggestion.is_clean() {
                <Notice tone={NoticeTone::Warn}>
                    <b>{ heading }</b>
                    <ul class="assistant-problems">{ for problems.chain(warnings).map(|line| html! { <li><bdi>{ line }</bdi></li> }) }</ul>
                </Notice>
            }
            if suggestion.ok {
                <p class={classes!("row", "sm", if suggestion.is_clean() { "assistant-passed" } else { "muted" })}>
                    if suggestion.is_clean() { <Glyph icon={Icon::Check} /> }
                    <span>
                        { t.checks(&suggestion.checked) }
                        if !suggestion.checked.contains(&Check::Contradictions) { { " " }<span class="muted">{ t.meaning_unchecked() }</span> }
                    </span>
                </p>
            }
            if is_usable(suggestion) { <Citations passages={suggestion.citations.clone()} /> }
        </>
    }
}

pub fn failure(error: &ApiError, texts: &'static Texts) -> Html {
    failure_saying(&texts.error(error), error, texts)
}

pub(super) fn failure_saying(words: &str, error: &ApiError, texts: &'static Texts) -> Html {
    html! {
        <Notice tone={NoticeTone::Bad}>
            { words }
            if let Some(detail) = &error.detail {
                <details class="sm"><summary>{ texts.assistant.details() }</summary><pre class="assistant-prompt">{ detail }</pre></details>
            }
        </Notice>
    }
}

/// Where prompts go.
pub fn destination(model: &ModelView, texts: &'static Texts) -> String {
    let t = texts.assistant;
    if model.local { t.stays_here().to_owned() } else { t.goes_to(&model.host) }
}

#[derive(Properties, PartialEq)]
pub struct AssistedProps {
    pub models: Vec<String>,
}

/// Tells writers and approvers that a model helped.
#[component]
pub fn Assisted(props: &AssistedProps) -> Html {
    let t = use_texts().assistant;
    html! {
        if !props.models.is_empty() {
            <span class="row sm muted assisted"><Glyph icon={Icon::Sparkle} /><bdi>{ t.assisted(&props.models.join(", ")) }</bdi></span>
        }
    }
}
