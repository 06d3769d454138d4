//! Hints where the text departs from the persona's habits. They need no model and block nothing.

use contract::assistant::{CheckVoice, Hint};
use domain::id::PersonaId;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::i18n::use_texts;
use crate::screens::cards::use_debounced;

const DEBOUNCE_MS: u32 = 900;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub text: AttrValue,
}

#[component]
pub fn VoiceHints(props: &Props) -> Html {
    let texts = use_texts();
    let hints = use_state_eq(Vec::<Hint>::new);
    // an opened post has its hints at once
    let text = use_debounced(props.text.clone(), DEBOUNCE_MS);
    {
        let hints = hints.setter();
        use_effect_with((props.persona, text), move |(persona, text)| {
            let (persona, text) = (Some(*persona), text.clone());
            spawn_local(async move {
                // the checklist already warns about banned phrases, and a failed hint is not worth a message
                let found = call(CheckVoice { persona, text: text.to_string(), hints_only: true })
                    .await
                    .map(|check| check.hints)
                    .unwrap_or_default();
                hints.set(found.into_iter().filter(|hint| !matches!(hint, Hint::Banned { .. })).collect());
            });
        });
    }
    html! {
        if !hints.is_empty() {
            <section class="box">
                <div class="box-head"><h2>{ texts.assistant.voice() }</h2></div>
                <ul class="sm muted voice-hints">{ for hints.iter().map(|hint| html! { <li>{ texts.assistant.hint(hint) }</li> }) }</ul>
            </section>
        }
    }
}
