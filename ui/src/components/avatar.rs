use std::cell::Cell;

use contract::accounts::ListAccounts;
use contract::pictures::{self, ListAvatars, RefreshAvatars};
use domain::account::Account;
use domain::id::AccountId;
use domain::network::Network;
use domain::people::PersonaColor;
use ui_state::components::avatar::initial;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::network_icon::logo;
use crate::backend::{call, use_query_if};
use crate::deferred::use_deferred;

#[derive(Properties, PartialEq)]
pub struct AvatarProps {
    pub name: AttrValue,
    /// Whose profile picture is shown, if there is one.
    #[prop_or_default]
    pub account: Option<AccountId>,
    /// A badge on an account; without an account, the network's icon takes the place of the initial.
    #[prop_or_default]
    pub network: Option<Network>,
    #[prop_or_default]
    pub large: bool,
    /// The network's name isn't beside it, so the badge must say it.
    #[prop_or_default]
    pub labelled: bool,
}

thread_local! {
    static IS_REFRESHING: Cell<bool> = const { Cell::new(false) };
}

/// The stored picture of an account. All who ask share one query, and pictures that are due are downloaded meanwhile.
#[hook]
pub fn use_avatar(account: Option<AccountId>) -> Option<pictures::Avatar> {
    let query = use_deferred(account.map(|_| ListAvatars {}));
    // with the count, so that an account that was connected during a download gets its turn
    let due = query.data.as_ref().filter(|all| all.due).map(|all| all.avatars.len());
    use_effect_with(due, |due| {
        if due.is_some() && !IS_REFRESHING.replace(true) {
            spawn_local(async {
                // the initials stay, and the engine says when to try again
                let _ = call(RefreshAvatars::default()).await;
                IS_REFRESHING.set(false);
            });
        }
    });
    query.data.and_then(|all| all.avatars.iter().find(|avatar| Some(avatar.account) == account).cloned())
}

/// A profile picture, or the first letter of a name on a coloured ground. The page itself loads nothing from a network.
#[component]
pub fn Avatar(props: &AvatarProps) -> Html {
    let picture = use_avatar(props.account);
    let network = props.network.map(|network| format!("network-{}", network.wire()));
    // an account has one initial, whatever a screen calls it
    let accounts = use_query_if((props.account.is_some() && picture.is_none()).then_some(ListAccounts {})).data;
    let account = accounts.iter().flat_map(|list| list.iter()).find(|view| Some(view.account.id) == props.account);
    let name = match account.map(|view| &view.account) {
        Some(account) if account.profile.display_name.trim().is_empty() => account.full_handle(),
        Some(account) => account.profile.display_name.clone(),
        None => props.name.to_string(),
    };
    let ground = if props.account.is_some() { "of-account" } else { network.as_deref().unwrap_or("plain") }.to_owned();
    let badge = props.network.filter(|_| props.account.is_some());
    let face = match (picture, props.network) {
        (Some(picture), _) => html! { <img src={picture.image} alt="" draggable="false" /> },
        (None, Some(network)) if badge.is_none() => html! { <span class="logos" data-logos={logo(network)} /> },
        (None, _) => html! { { initial(&name) } },
    };
    let label = props.network.filter(|_| props.labelled).map(|network| AttrValue::from(network.name().to_owned()));
    html! {
        <span
            class={classes!("av", ground, props.large.then_some("large"), badge.map(|_| "badged"))}
            role={label.as_ref().map(|_| "img")}
            aria-label={label.clone()}
            title={label.clone()}
            aria-hidden={label.is_none().then_some("true")}
        >
            { face }
            if let Some(badge) = badge { <span class={classes!("logos", "av-badge", network)} data-logos={logo(badge)} /> }
        </span>
    }
}

#[derive(Properties, PartialEq)]
pub struct DotProps {
    pub color: PersonaColor,
}

/// The colour of a persona. Its name is always beside it.
#[component]
pub fn Dot(props: &DotProps) -> Html {
    html! { <span class={classes!("dot", format!("persona-{}", props.color.wire()))} aria-hidden="true"></span> }
}

#[derive(Properties, PartialEq)]
pub struct AccountChipProps {
    pub account: Account,
    #[prop_or_default]
    pub on: bool,
    /// A word behind the network's name: "own text".
    #[prop_or_default]
    pub note: Option<AttrValue>,
    /// Without it the chip only shows.
    #[prop_or_default]
    pub onclick: Option<Callback<MouseEvent>>,
}

/// An account to be chosen or named.
#[component]
pub fn AccountChip(props: &AccountChipProps) -> Html {
    let account = &props.account;
    let name = account.full_handle();
    let network = match &props.note {
        Some(note) => format!("{} · {note}", super::network_label(account.network)),
        None => super::network_label(account.network),
    };
    let inner = html! {
        <>
            <Avatar account={account.id} name={account.profile.display_name.clone()} network={account.network} />
            <bdi dir="ltr" class="cut">{ name }</bdi>
            <span class="net">{ network }</span>
        </>
    };
    let class = classes!("chip", props.on.then_some("on"));
    match &props.onclick {
        Some(onclick) => html! {
            <button type="button" {class} onclick={onclick.clone()} aria-pressed={if props.on { "true" } else { "false" }}>
                { inner }
            </button>
        },
        None => html! { <span {class}>{ inner }</span> },
    }
}
