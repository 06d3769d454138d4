//! The assistant's draft of a reply. Accepting it only fills the reply box.

use std::rc::Rc;

use contract::ApiError;
use contract::assistant::Suggestions;
use contract::models::GetAssistant;
use contract::replies::DraftReply;
use domain::id::ConversationId;
use yew::prelude::*;

use super::{clicked, setter};
use crate::backend::use_query;
use crate::components::{Button, Dialog, Field, Look, Notice, TextInput};
use crate::i18n::use_texts;
use crate::screens::assistant::{ModelRequest, ModelSetup, Streaming, destination, failure, is_usable, verdict};

impl ModelRequest for DraftReply {
    fn with_job(&self, job: u32) -> Self {
        Self { job: Some(job), ..self.clone() }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub conversation: ConversationId,
    pub notice: Option<String>,
    /// With the text and the model's name.
    pub onaccept: Callback<(String, String)>,
    pub onclose: Callback<()>,
}

enum Stage {
    Idle,
    /// Writes as soon as a model is set up.
    Waiting,
    Writing(Rc<DraftReply>),
    Finished(Result<Suggestions, ApiError>),
}

#[component]
pub fn Assist(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.inbox_reply;
    let assistant = use_query(GetAssistant {}).data;
    let model = assistant.as_ref().and_then(|assistant| assistant.model.as_ref());
    let instruction = use_state_eq(String::new);
    let stage = use_state(|| Stage::Idle);
    let request = Rc::new(DraftReply {
        conversation: props.conversation,
        instruction: (*instruction).clone(),
        job: None,
        answer: None,
    });
    let has_model = model.is_some();
    let write =
        setter(&stage).reform(move |()| if has_model { Stage::Writing(request.clone()) } else { Stage::Waiting });
    let suggestions = |found: &Suggestions| -> Html {
        let cards = found.suggestions.iter().map(|suggestion| {
            let (onaccept, accepted) = (props.onaccept.clone(), (suggestion.text.clone(), found.model.clone()));
            let onclick = props.onclose.reform(move |_: MouseEvent| onaccept.emit(accepted.clone()));
            html! {
                <div class="card stack inbox-suggestion">
                    <p class="assistant-text" dir="auto">{ &suggestion.text }</p>
                    { verdict(suggestion, texts) }
                    if is_usable(suggestion) { <div><Button look={Look::Go} {onclick}>{ t.use_draft() }</Button></div> }
                </div>
            }
        });
        cards.collect()
    };
    let result = match &*stage {
        Stage::Idle => Html::default(),
        Stage::Waiting => html! { <ModelSetup onready={write.clone()} /> },
        Stage::Writing(request) => {
            html! { <Streaming<DraftReply> request={request.clone()} ondone={setter(&stage).reform(Stage::Finished)} /> }
        }
        Stage::Finished(Ok(found)) => suggestions(found),
        Stage::Finished(Err(error)) => failure(error, texts),
    };
    html! {
        <Dialog open={assistant.is_some()} title={t.assist()} onclose={props.onclose.clone()}>
            <div class="stack">
                if let Some(notice) = &props.notice { <Notice>{ notice }</Notice> }
                <Field id="inbox-instruction" label={t.instruction()} hint={model.map(|model| destination(model, texts)).unwrap_or_default()} optional=true>
                    <div class="row">
                        <TextInput id="inbox-instruction" class="grow" value={(*instruction).clone()} oninput={setter(&instruction)} onenter={write.clone()} autofocus=true />
                        <Button busy={matches!(*stage, Stage::Writing(_))} onclick={clicked(&write)}>{ t.write_draft() }</Button>
                    </div>
                </Field>
                { result }
            </div>
        </Dialog>
    }
}
