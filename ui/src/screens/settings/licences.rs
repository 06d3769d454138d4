//! Sendoff's licence and the third-party notices, from the file that `xtask/src/notices.rs` writes.

use std::rc::Rc;

use contract::{ApiError, Code};
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::components::{Button, Dialog, ErrorPanel, Skeleton};
use crate::i18n::use_texts;
use ui_state::screens::help::manual::fetch_text;

#[component]
pub fn LicencesButton() -> Html {
    let t = use_texts();
    let open = use_state_eq(|| false);
    let set_open = open.setter().to_callback();
    html! {
        <>
            <Button id="licences" onclick={set_open.reform(|_: MouseEvent| true)}>{ t.settings.licences() }</Button>
            <Dialog open={*open} title={t.settings.licences()} onclose={set_open.reform(|()| false)} class="licences" wide=true reading=true>
                <Notices />
            </Dialog>
        </>
    }
}

#[component]
fn Notices() -> Html {
    let outcome = use_state(|| None::<Result<String, Rc<ApiError>>>);
    let setter = outcome.setter();
    let retry = use_callback((), move |(), ()| {
        let setter = setter.clone();
        spawn_local(async move {
            // the server answers a missing file with an error page
            let text = fetch_text("NOTICES.txt").await.filter(|text| text.starts_with("Sendoff\n"));
            setter.set(Some(text.ok_or_else(|| Rc::new(ApiError::new(Code::Internal, "The notices failed to load.")))));
        });
    });
    let load = retry.clone();
    use_effect_with((), move |()| load.emit(()));
    match &*outcome {
        None => html! { <Skeleton /> },
        Some(Err(error)) => html! { <ErrorPanel error={Rc::clone(error)} {retry} /> },
        Some(Ok(text)) => {
            let rule = format!("\n{}\n", "=".repeat(100));
            let sections = text.split(&rule).filter_map(|section| section.split_once("\n\n"));
            html! {
                <div lang="en">
                    { for sections.map(|(title, body)| html! { <details><summary>{ title }</summary><pre class="mono">{ body }</pre></details> }) }
                </div>
            }
        }
    }
}
