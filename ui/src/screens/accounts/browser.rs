use contract::accounts::{ComeBack, ConnectFlow};
use contract::program::OpenLink;
use yew::prelude::*;

use super::connecting::minutes_left;
use super::paste::Paste;
use crate::components::{Button, Icon, Look};
use crate::frame::context::use_frame;
use crate::state::browser::is_in_browser;

#[derive(Properties, PartialEq)]
pub struct BrowserProps {
    pub flow: ConnectFlow,
    pub finishing: bool,
    /// What is to be done there.
    pub what: AttrValue,
    /// How the browser comes back; `None`: through `sendoff://`.
    pub come_back: Option<ComeBack>,
    /// There is no other way back.
    #[prop_or_default]
    pub one_way: bool,
    /// The sign-in can be finished by pasting the URL.
    #[prop_or_default]
    pub paste: bool,
    /// Pasting is the usual way back, so its field is open.
    #[prop_or_default]
    pub expects_paste: bool,
    /// Signs in anew with the other way back.
    pub on_other: Callback<ComeBack>,
    pub on_cancel: Callback<()>,
}

/// The browser is open; this waits for it to come back.
#[component]
pub fn Browser(props: &BrowserProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.accounts;
    let reopen = {
        let (toaster, url) = (toaster.clone(), props.flow.url.clone());
        Callback::from(move |_: MouseEvent| toaster.run_quietly(OpenLink { url: url.clone() }))
    };
    let other = match props.come_back {
        Some(ComeBack::Loopback) => ComeBack::DeepLink,
        _ => ComeBack::Loopback,
    };
    // in a browser the only way back is a loopback port, which a tunnel doesn't forward
    let (one_way, paste) = (props.one_way || is_in_browser(), props.paste || is_in_browser());
    html! {
        <div class="browser-wait stack" role="status">
            <div class="row"><progress aria-label={t.browser_waiting()} /></div>
            if props.finishing {
                <p>{ t.browser_finishing() }</p>
            } else {
                <p>{ props.what.clone() }</p>
                <p class="sm muted num">{ t.browser_time(minutes_left(props.flow.expires_at, clock.now)) }</p>
                <div class="row wrap">
                    <Button icon={Icon::Link} onclick={reopen}>{ t.browser_again() }</Button>
                    <Button icon={Icon::Copy} onclick={toaster.copies(&props.flow.url)}>{ t.browser_copy() }</Button>
                </div>
                if !one_way || paste {
                    <details class="own-server" open={props.expects_paste || is_in_browser()}>
                        <summary>{ t.browser_stuck() }</summary>
                        if !one_way {
                            <p class="sm">{ t.browser_other() }</p>
                            <Button onclick={props.on_other.reform(move |_: MouseEvent| other)}>{ t.browser_other_go() }</Button>
                        }
                        if paste { <Paste /> }
                    </details>
                }
            }
            <div class="row form-foot">
                <Button id="connect-cancel" look={Look::Quiet} onclick={props.on_cancel.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            </div>
        </div>
    }
}
