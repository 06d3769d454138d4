//! Hints where the text departs from the persona's habits. They need no model and block nothing.

use contract::assistant::{CheckVoice, Hint};
use domain::id::PersonaId;
use gloo_timers::callback::Timeout;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::call;
use crate::i18n::use_texts;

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
    {
        let hints = hints.setter();
        use_effect_with((props.persona, props.text.clone()), move |(persona, text)| {
            let (persona, text) = (Some(*persona), text.clone());
            let timer = Timeout::new(DEBOUNCE_MS, move || {
                spawn_local(async move {
                    // the checklist already warns about banned phrases, and a failed hint is not worth a message
                    let found = call(CheckVoice { persona, text: text.to_string(), hints_only: true })
                        .await
                        .map(|check| check.hints)
                        .unwrap_or_default();
                    hints.set(found.into_iter().filter(|hint| !matches!(hint, Hint::Banned { .. })).collect());
                });
            });
            move || drop(timer)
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
