//! The assistant's draft of a reply. Accepting it only fills the reply box.

use std::rc::Rc;

use contract::ApiError;
use contract::assistant::Suggestions;
use contract::replies::DraftReply;
use domain::id::ConversationId;
use yew::prelude::*;

use super::{clicked, setter};
use crate::components::{Button, Dialog, Field, Look, Notice, TextInput};
use crate::frame::persona::use_persona;
use crate::i18n::use_texts;
use crate::screens::assistant::{
    ChatPaste, ModelRequest, Purpose, Streaming, Who, WriterFailure, is_usable, use_writer, verdict,
};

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
    Writing(Rc<DraftReply>),
    Pasting { request: Rc<DraftReply>, copies_at_once: bool },
    Finished(Result<Rc<Suggestions>, ApiError>),
}

#[component]
pub fn Assist(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.inbox_reply;
    let persona = use_persona();
    let writer = use_writer(Purpose::Text, persona);
    let instruction = use_state_eq(String::new);
    let stage = use_state(|| Stage::Idle);
    let request = Rc::new(DraftReply {
        conversation: props.conversation,
        instruction: (*instruction).clone(),
        job: None,
        answer: None,
    });
    let write = {
        let request = request.clone();
        let begin = setter(&stage).reform(move |who| match who {
            Who::Paste => Stage::Pasting { request: request.clone(), copies_at_once: false },
            Who::Connected(_) | Who::Nobody => Stage::Writing(request.clone()),
        });
        let writer = writer.clone();
        Callback::from(move |()| writer.with(begin.clone()))
    };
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
        Stage::Pasting { request, copies_at_once } => {
            let ondone = setter(&stage).reform(|found| Stage::Finished(Ok(found)));
            html! { <ChatPaste<DraftReply> request={request.clone()} {ondone} copies_at_once={*copies_at_once} /> }
        }
        Stage::Writing(request) => {
            let ondone = setter(&stage).reform(|done: Result<Suggestions, _>| Stage::Finished(done.map(Rc::new)));
            html! { <Streaming<DraftReply> request={request.clone()} {ondone} /> }
        }
        Stage::Finished(Ok(found)) => suggestions(found),
        Stage::Finished(Err(error)) => {
            let oncopy =
                setter(&stage).reform(move |()| Stage::Pasting { request: request.clone(), copies_at_once: true });
            html! { <WriterFailure error={error.clone()} {persona} onretry={write.clone()} {oncopy} /> }
        }
    };
    html! {
        <Dialog open={writer.is_loaded} title={t.assist()} onclose={props.onclose.clone()}>
            <div class="stack">
                if let Some(notice) = &props.notice { <Notice>{ notice }</Notice> }
                <Field id="inbox-instruction" label={t.instruction()} hint={writer.who.connected().map(|connected| connected.destination(texts)).unwrap_or_default()} optional=true>
                    <div class="row">
                        <TextInput id="inbox-instruction" class="grow" value={(*instruction).clone()} oninput={setter(&instruction)} onenter={write.clone()} autofocus=true />
                        <Button busy={matches!(*stage, Stage::Writing(_))} onclick={clicked(&write)}>{ t.write_draft() }</Button>
                    </div>
                </Field>
                { result }
                { writer.dialog.clone() }
            </div>
        </Dialog>
    }
}
