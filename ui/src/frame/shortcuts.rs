use ui_state::frame::shortcuts::matching;
use yew::prelude::*;

use crate::components::{Dialog, Keys, TextInput};
use crate::i18n::use_texts;
use crate::platform::is_mac;
use crate::state::keys::{Cmd, Scope};

#[derive(Properties, PartialEq)]
pub struct ShortcutsProps {
    pub open: bool,
    pub onclose: Callback<()>,
}

/// All keys of the window.
#[component]
pub fn Shortcuts(props: &ShortcutsProps) -> Html {
    let t = use_texts();
    html! {
        <Dialog open={props.open} title={t.frame.shortcuts()} onclose={props.onclose.clone()} wide=true class="shortcut-sheet">
            <Sheet />
        </Dialog>
    }
}

#[component]
fn Sheet() -> Html {
    let t = use_texts();
    let query = use_state_eq(String::new);
    let groups = matching(&query, t, is_mac());
    let nothing = groups.is_empty();
    let group = |(scope, rows): (Scope, Vec<Cmd>)| {
        html! {
            <section class="shortcut-group" key={t.scope(scope)}>
                <h3>{ t.scope(scope) }</h3>
                <dl>
                    { for rows.into_iter().map(|cmd| html! {
                        <div><dt>{ t.command(cmd) }</dt><dd><Keys {cmd} spelled=true /></dd></div>
                    }) }
                </dl>
            </section>
        }
    };
    html! {
        <>
            <TextInput id="shortcut-search" label={t.frame.shortcuts_search()} placeholder={t.frame.shortcuts_search()} autofocus=true
                value={(*query).clone()} oninput={query.setter().to_callback()} />
            <div class="shortcut-list" tabindex="0" role="group" aria-label={t.frame.shortcuts()}>
                <p class="muted" role="status">if nothing { { t.frame.shortcuts_nothing() } }</p>
                <div class="shortcuts">{ for groups.into_iter().map(group) }</div>
            </div>
        </>
    }
}
