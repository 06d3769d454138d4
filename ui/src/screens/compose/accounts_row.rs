//! The one row of accounts: where the post goes, how it stands with each account, and whose version is being written.

use std::rc::Rc;

use contract::accounts::AccountView;
use domain::account::{Account, Health};
use domain::id::{AccountId, PersonaId};
use yew::prelude::*;

use super::checks::{Standing, Standings};
use super::edit::{Edit, Layer};
use super::outline::Outline;
use super::part::count;
use crate::components::{Avatar, Button, Glyph, Icon, IconButton, Look, Menu, MenuItem};
use crate::frame::context::{Bound, use_commands};
use crate::frame::persona::use_persona;
use crate::i18n::{ComposeTexts, use_texts};
use crate::platform;
use crate::screens::accounts::{Connect, ConnectDialog};
use crate::state::keys::Cmd;

const ROW: &str = "compose-accounts";

/// With at most this many accounts, those that aren't chosen are in the row too, one click away.
const OFFERED_MAX: usize = 4;

#[derive(Properties, PartialEq)]
pub struct RowProps {
    pub accounts: Rc<Vec<AccountView>>,
    pub outline: Rc<Outline>,
    pub standings: Rc<Standings>,
    pub layer: Layer,
    pub locked: bool,
    pub on_layer: Callback<Layer>,
    pub on_edit: Callback<Edit>,
}

/// It renders on every keystroke, for the counts. Its menu and dialog don't.
#[component]
pub fn AccountsRow(props: &RowProps) -> Html {
    let (t, persona, outline) = (&use_texts().compose, use_persona(), &props.outline);
    let offered = offered(&props.accounts, outline, persona);
    let tabs = outline.targets.iter().map(|(id, _)| match offered.iter().find(|account| account.id == *id) {
        Some(account) => tab(props, account, t),
        None => {
            let id = *id;
            let onclick = props.on_edit.reform(move |_: MouseEvent| Edit::Toggle(id));
            html! {
                <button type="button" class="chip on gone" key={id.to_string()} {onclick} disabled={props.locked}>
                    <Avatar name="?" /><span>{ t.account_gone() }</span><Glyph icon={Icon::Cross} />
                </button>
            }
        }
    });
    // another persona's accounts are only in the menu, so that a stray click can't post for the wrong client
    let own = offered.iter().filter(|account| account.owners.shows_for(outline.persona));
    let is_one_click = !props.locked && own.clone().count() <= OFFERED_MAX;
    let others = own.filter(|account| is_one_click && !outline.goes_to(account.id)).map(|account| {
        let (id, label) = (account.id, t.account_add(&name(account)));
        let onclick = props.on_edit.reform(move |_: MouseEvent| Edit::Toggle(id));
        html! {
            <button type="button" class="account-offer" key={id.to_string()} title={label.clone()} aria-label={label} {onclick}>{ avatar(account) }</button>
        }
    });
    html! {
        <div class="acc account-tabs" id={ROW} role="group" aria-label={t.accounts()} tabindex="-1">
            if has_versions(outline) {
                <button type="button" class="account-tab all" aria-pressed={(props.layer == Layer::Base).to_string()}
                    onclick={props.on_layer.reform(|_: MouseEvent| Layer::Base)}>{ t.layer_base() }</button>
            }
            <>{ for tabs }</>
            <>{ for others }</>
            if !props.locked {
                <Chooser accounts={props.accounts.clone()} outline={outline.clone()} on_edit={props.on_edit.clone()} />
            }
        </div>
    }
}

/// A post for one account has only the shared text, unless it had more accounts before.
fn has_versions(outline: &Outline) -> bool {
    outline.targets.len() > 1 || outline.targets.iter().any(|(_, own)| *own)
}

fn offered<'a>(accounts: &'a [AccountView], outline: &Outline, persona: Option<PersonaId>) -> Vec<&'a Account> {
    let is_offered =
        |account: &&Account| outline.goes_to(account.id) || (!account.removed && account.owners.shows_for(persona));
    accounts.iter().map(|view| &view.account).filter(is_offered).collect()
}

pub fn name(account: &Account) -> String {
    format!("{} · {}", account.full_handle(), account.network.name())
}

fn avatar(account: &Account) -> Html {
    html! { <Avatar account={account.id} name={account.profile.display_name.clone()} network={account.network} /> }
}

fn tab(props: &RowProps, account: &Account, t: &ComposeTexts) -> Html {
    let (id, outline) = (account.id, &props.outline);
    let layer = if has_versions(outline) { Layer::Account(id) } else { Layer::Base };
    let Standing { measure, is_broken } = props.standings.get(&id).copied().unwrap_or_default();
    let trouble = match account.health {
        _ if account.removed => Some(t.note_removed()),
        Health::ReconnectNeeded { .. } => Some(t.note_reconnect()),
        _ => None,
    };
    // an empty post is a beginning, not a mistake
    let is_broken = is_broken && !outline.blank && !props.locked;
    let own = if outline.pictured.contains(&id) { t.note_own_images() } else { t.note_own() };
    let marks = [
        (is_broken, Icon::Warning, "bad", t.note_problem()),
        (outline.has_own_text(id), Icon::Compose, "own-mark", own),
        (account.is_by_hand(), Icon::Bell, "manual", t.manual()),
    ];
    let marks = marks.into_iter().filter(|(applies, ..)| *applies);
    let title = marks.clone().fold(name(account), |title, (.., words)| format!("{title} · {words}"));
    let onkeydown = {
        let (on_edit, locked) = (props.on_edit.clone(), props.locked);
        move |event: KeyboardEvent| {
            if !locked && matches!(event.key().as_str(), "Delete" | "Backspace") && !event.repeat() {
                event.prevent_default();
                on_edit.emit(Edit::Toggle(id));
            }
        }
    };
    html! {
        <button type="button" key={id.to_string()} class={classes!("account-tab", (is_broken || trouble.is_some()).then_some("broken"))} {title}
            aria-pressed={(layer == props.layer).to_string()} onclick={props.on_layer.reform(move |_: MouseEvent| layer)} {onkeydown}>
            { avatar(account) }
            <bdi class="account-name cut" dir="ltr">{ account.full_handle() }</bdi>
            <span class="visually-hidden">{ account.network.name() }</span>
            <span class="account-count">
                if let Some(trouble) = trouble {
                    <span class="cut bad">{ trouble }</span>
                } else if let Some(measure) = measure {
                    { count(account.network, &measure, t) }
                }
                { for marks.map(|(_, icon, class, words)| html! { <span {class}><Glyph {icon} /><span class="visually-hidden">{ words }</span></span> }) }
            </span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct ChooserProps {
    accounts: Rc<Vec<AccountView>>,
    outline: Rc<Outline>,
    on_edit: Callback<Edit>,
}

/// Adds and removes accounts. The first one is connected without leaving the post, and is then selected.
#[component]
fn Chooser(props: &ChooserProps) -> Html {
    let (t, persona) = (&use_texts().compose, use_persona());
    let connecting = use_state_eq(|| false);
    let onclose = {
        let (connecting, outline, on_edit) = (connecting.setter(), props.outline.clone(), props.on_edit.clone());
        Callback::from(move |accounts: Vec<AccountId>| {
            connecting.set(false);
            for account in accounts.into_iter().filter(|account| !outline.goes_to(*account)) {
                on_edit.emit(Edit::Toggle(account));
                platform::focus_when_drawn(ROW);
            }
        })
    };
    let connect = connecting.setter().to_callback().reform(|_: MouseEvent| true);
    let item = |account: &Account| {
        let id = account.id;
        let toggle = props.on_edit.reform(move |()| Edit::Toggle(id));
        MenuItem::emitting(name(account), toggle).mark(avatar(account)).checked(props.outline.goes_to(id))
    };
    let items: Vec<MenuItem> = offered(&props.accounts, &props.outline, persona).into_iter().map(item).collect();
    let trigger = html! { <><Glyph icon={Icon::Plus} />if props.outline.targets.is_empty() { { t.accounts() } }</> };
    html! {
        <>
            if items.is_empty() {
                <span class="muted">{ t.no_accounts() }</span>
                <Button id="compose-connect" icon={Icon::Plus} onclick={connect}>{ t.connect_account() }</Button>
            } else {
                <Menu id="choose-accounts" label={t.choose_accounts()} {trigger} {items} class={classes!("btn", "quiet", "add")} many=true />
            }
            if *connecting { <ConnectDialog start={Connect::new()} {onclose} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct VersionProps {
    pub account: Account,
    pub has_other_words: bool,
    pub outline: Rc<Outline>,
    pub locked: bool,
    pub on_edit: Callback<Edit>,
}

/// Says whose version is open. Its height is fixed, so the first keystroke there moves nothing.
#[component]
pub fn VersionLine(VersionProps { account, has_other_words, outline, locked, on_edit }: &VersionProps) -> Html {
    let t = &use_texts().compose;
    let (id, handle) = (account.id, account.full_handle());
    let differs = outline.has_own_text(id);
    let follow = on_edit.reform(move |()| Edit::FollowBase(id));
    let bound = Bound { cmd: Cmd::ComposeFollowBase, run: follow.clone(), title: None };
    use_commands(if differs && !locked { vec![bound] } else { Vec::new() });
    let said = match (differs, outline.pictured.contains(&id)) {
        (true, true) => t.differs_in_images(&handle),
        (true, false) if *has_other_words => t.differs(&handle),
        (true, false) => t.same_words(&handle),
        (false, _) => t.inherits(&handle),
    };
    html! {
        <div class={classes!("layer-says", differs.then_some("differs"))}>
            <span class="grow" dir="auto" title={said.clone()}>{ said }</span>
            if differs && !locked {
                <Button look={Look::Quiet} icon={Icon::Undo} keys={Cmd::ComposeFollowBase} onclick={follow.reform(|_: MouseEvent| ())}>{ t.follow_base() }</Button>
            }
            if !locked {
                <IconButton id="remove-account" icon={Icon::Trash} label={t.account_remove(&handle)} onclick={on_edit.reform(move |_: MouseEvent| Edit::Toggle(id))} />
            }
        </div>
    }
}
