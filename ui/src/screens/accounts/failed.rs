use contract::{ApiError, Code};
use yew::prelude::*;

use super::connecting::{Remedy, remedy};
use crate::components::{Button, Icon, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::route::{Route, use_go};
use crate::screens::proxy::ProxyButton;

#[derive(Properties, PartialEq)]
pub struct FailedProps {
    pub error: ApiError,
    /// Replaces the usual sentence for this error.
    #[prop_or_default]
    pub sentence: Option<AttrValue>,
    pub busy: bool,
    pub on_again: Callback<()>,
    /// Goes to where something can be done about it.
    pub on_leave: Callback<()>,
}

/// Why a sign-in did not work, and what helps.
#[component]
pub fn Failed(props: &FailedProps) -> Html {
    let (texts, _, _) = use_frame();
    let go = use_go();
    let leave = |route: Route| {
        let (go, on_leave) = (go.clone(), props.on_leave.clone());
        Callback::from(move |_: MouseEvent| {
            on_leave.emit(());
            go.emit(route);
        })
    };
    let again = || {
        let onclick = props.on_again.reform(|_: MouseEvent| ());
        html! { <Button id="connect-again" icon={Icon::Refresh} busy={props.busy} {onclick}>{ texts.frame.retry() }</Button> }
    };
    let actions = match remedy(props.error.code) {
        Remedy::Again if props.error.code == Code::Unreachable => html! { <><ProxyButton />{ again() }</> },
        Remedy::Again => again(),
        Remedy::Retype => Html::default(),
        Remedy::Allow => {
            html! { <><Button onclick={leave(Route::Advanced)}>{ texts.frame.settings() }</Button>{ again() }</> }
        }
        Remedy::OpenVault => html! { <Button onclick={leave(Route::Vault)}>{ texts.frame.vault_open() }</Button> },
    };
    html! {
        <Notice tone={NoticeTone::Bad} {actions}>
            <p>{ props.sentence.clone().unwrap_or_else(|| texts.error(&props.error).into()) }</p>
            if let Some(detail) = &props.error.detail {
                // it names the cause, such as a proxy or an untrusted certificate
                <details class="raw" open={matches!(props.error.code, Code::Unreachable | Code::NetworkRefused)}><summary>{ texts.frame.details() }</summary><pre>{ detail }</pre></details>
            }
        </Notice>
    }
}
