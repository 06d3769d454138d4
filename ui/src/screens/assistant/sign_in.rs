//! The button that signs in to ChatGPT or OpenRouter, with its wait for the browser and its error.

use std::cell::Cell;
use std::rc::Rc;

use contract::ApiError;
use contract::accounts::ConnectFlow;
use contract::models::ModelFault;
use contract::writers::{
    CancelWriterSignIn, ChangeWriter, StartWriterSignIn, Way, WriterService, WriterSignIn, WriterSignInProgress,
};
use gloo_timers::future::TimeoutFuture;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::suggestion::failure_saying;
use crate::backend::{call, use_action};
use crate::components::{Button, Icon, Look, use_steady};
use crate::frame::context::use_frame;
use crate::platform;

/// Milliseconds between two looks at a sign-in.
const POLL_MS: u32 = 300;

pub(super) const fn service_of(way: Way) -> Option<WriterService> {
    match way {
        Way::Chatgpt => Some(WriterService::Chatgpt),
        Way::Openrouter => Some(WriterService::Openrouter),
        Way::Paste | Way::Model => None,
    }
}

#[derive(Clone, PartialEq)]
enum Stage {
    Idle,
    Running(StartWriterSignIn),
    Failed(ApiError),
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: &'static str,
    pub service: WriterService,
    pub label: &'static str,
    #[prop_or_default]
    pub look: Look,
    pub ondone: Callback<()>,
    /// Offered after an error.
    #[prop_or_default]
    pub onpaste: Option<Callback<()>>,
}

#[component]
pub fn SignIn(props: &Props) -> Html {
    let (texts, ..) = use_frame();
    let t = texts.model_setup;
    let Props { id, service, .. } = *props;
    let stage = use_state_eq(|| Stage::Idle);
    let allowing = use_action();
    let set_stage = stage.setter().to_callback();
    let start = |other_account: bool| {
        set_stage.reform(move |_: MouseEvent| Stage::Running(StartWriterSignIn { service, other_account }))
    };
    let below = match &*stage {
        Stage::Idle => Html::default(),
        Stage::Running(command) => {
            let ondone = props.ondone.clone();
            let onend = set_stage.reform(move |result: Result<(), ApiError>| {
                result.map(|()| ondone.emit(())).map_or_else(Stage::Failed, |()| Stage::Idle)
            });
            let oncancel = set_stage.reform(move |_: MouseEvent| {
                platform::focus_id(id);
                Stage::Idle
            });
            html! { <Waiting command={command.clone()} {onend} {oncancel} /> }
        }
        Stage::Failed(error) => {
            let action = allowing.clone();
            let ondone = props.ondone.clone();
            let allow = move |_: MouseEvent| {
                let ondone = ondone.clone();
                let command = ChangeWriter { allow_retention: Some(true), ..ChangeWriter::default() };
                action.run(command, move |()| ondone.emit(()));
            };
            let shown = allowing.error().unwrap_or(error);
            let words = match (shown.model, service) {
                (Some(ModelFault::Unreachable), WriterService::Chatgpt) => t.sign_in_unreachable("ChatGPT"),
                (Some(ModelFault::Unreachable), WriterService::Openrouter) => t.sign_in_unreachable("OpenRouter"),
                _ => texts.error(shown),
            };
            html! {
                <>
                    { failure_saying(&words, shown, texts) }
                    <div class="row wrap">
                        if error.model == Some(ModelFault::NoPrivateModel) {
                            <Button id="writer-allow-retention" busy={allowing.is_busy()} onclick={allow}>{ t.allow_retention() }</Button>
                        }
                        if service == WriterService::Chatgpt && error.model != Some(ModelFault::SampleVault) {
                            <Button id="writer-other-account" onclick={start(true)}>{ t.other_account() }</Button>
                        }
                        if let Some(onpaste) = &props.onpaste {
                            <Button icon={Icon::Copy} onclick={onpaste.reform(|_: MouseEvent| ())}>{ t.paste_instead() }</Button>
                        }
                    </div>
                </>
            }
        }
    };
    html! {
        <div class="stack writer-sign-in">
            <Button {id} look={props.look} busy={matches!(*stage, Stage::Running(_))} onclick={start(false)}>{ props.label }</Button>
            { below }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct WaitingProps {
    command: StartWriterSignIn,
    onend: Callback<Result<(), ApiError>>,
    oncancel: Callback<MouseEvent>,
}

/// Runs the sign-in. Removing the component cancels it.
#[component]
fn Waiting(props: &WaitingProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let flow = use_state_eq(|| None::<ConnectFlow>);
    let onend = use_steady(props.onend.clone());
    let onbegun = flow.setter().to_callback();
    use_effect_with(props.command.clone(), move |command| {
        let command = command.clone();
        let is_wanted = Rc::new(Cell::new(true));
        let wanted = is_wanted.clone();
        spawn_local(async move {
            let result = sign_in(command, &wanted, &onbegun).await;
            if wanted.get() {
                onend.emit(result);
            }
        });
        move || is_wanted.set(false)
    });
    html! {
        <div class="row wrap">
            <p class="grow sm" role="status">{ texts.model_setup.finish_in_browser() }</p>
            if let Some(flow) = &*flow {
                <Button look={Look::Quiet} icon={Icon::Copy} onclick={toaster.copies(&flow.url)}>{ texts.accounts.browser_copy() }</Button>
            }
            <Button id="writer-cancel" look={Look::Quiet} onclick={props.oncancel.clone()}>{ texts.frame.cancel() }</Button>
        </div>
    }
}

async fn sign_in(
    command: StartWriterSignIn,
    is_wanted: &Cell<bool>,
    onbegun: &Callback<Option<ConnectFlow>>,
) -> Result<(), ApiError> {
    let begun = call(command).await?;
    let flow = begun.flow;
    onbegun.emit(Some(begun));
    while is_wanted.get() {
        match call(WriterSignInProgress { flow }).await? {
            WriterSignIn::Done { .. } => return Ok(()),
            WriterSignIn::Failed { error } => return Err(error),
            WriterSignIn::WaitingForBrowser { .. } | WriterSignIn::Finishing => TimeoutFuture::new(POLL_MS).await,
        }
    }
    call(CancelWriterSignIn { flow }).await
}
