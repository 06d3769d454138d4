//! The apps that members have allowed to act as them.

use contract::api::{ConnectedApp, ListConnectedApps, RevokeConnectedApp};
use gloo_timers::callback::Interval;
use yew::prelude::*;

use super::removal::{Removal, use_removal};
use super::scope_tags;
use super::tokens::Props;
use crate::backend::use_query;
use crate::components::{Button, Section, Skeleton, view};
use crate::frame::context::use_frame;

/// Consent is given in a browser, so no event announces a new app.
const REFRESH_MS: u32 = 3_000;

#[component]
pub fn ConnectedApps(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.api;
    let apps = use_query(ListConnectedApps {});
    use_effect_with(apps.retry.clone(), |retry| {
        let retry = retry.clone();
        let refreshing = Interval::new(REFRESH_MS, move || retry.emit(()));
        move || drop(refreshing)
    });
    let (ask, confirm) = use_removal();
    let row = |app: &ConnectedApp| {
        let facts = [
            props.names.iter().find(|(person, _)| *person == app.member_id).map(|(_, name)| name.clone()),
            Some(app.host.clone()),
            (!app.registered).then(|| t.unverified().to_owned()),
            app.mcp_only.then(|| t.mcp_only().to_owned()),
            Some(app.last_used_at.map_or_else(|| t.never_used().to_owned(), |at| t.last_used(&clock.relative(at)))),
        ];
        let removal = Removal {
            command: RevokeConnectedApp { id: app.id },
            title: t.revoke_title(&app.name),
            consequence: t.app_revoke_what(),
            yes: t.revoke(),
            done: t.app_revoked(),
        };
        html! {
            <li key={app.id.to_string()} class="team-row connected-app">
                <span class="grow api-item">
                    <b class="cut"><bdi>{ &app.name }</bdi></b>
                    <span class="sm muted">{ facts.into_iter().flatten().collect::<Vec<_>>().join(" · ") }</span>
                    { scope_tags(texts, &app.scopes) }
                </span>
                <Button onclick={ask.reform(move |_: MouseEvent| removal.clone())}>{ t.revoke() }</Button>
            </li>
        }
    };
    let list = view(&apps, html! { <Skeleton rows=2 /> }, |apps| match apps.is_empty() {
        true => html! { <p class="card quiet-card">{ t.no_connected_apps() }</p> },
        false => html! { <ul class="card list">{ for apps.iter().map(&row) }</ul> },
    });
    html! { <Section title={t.connected_apps()}>{ list }{ confirm }</Section> }
}
