//! Privacy: exporting and deleting what a team server stores, and an organisation's retention periods.

mod account;
mod export;
mod organisation;
mod retention;

use contract::privacy::GetPrivacy;
use contract::teams::{GetTeam, GetTeams, Teams};
use domain::team::Role;
use yew::prelude::*;

use self::account::Account;
use self::organisation::Organisation;
use self::retention::RetentionForm;
use crate::backend::{use_query, use_query_if};
use crate::components::{Bar, Button, Empty, Icon, Notice, NoticeTone, Section, Skeleton, view};
use crate::frame::context::use_frame;
use crate::route::{Route, use_go};

/// The entry on the Team screen.
#[component]
pub fn PrivacyRow() -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.privacy;
    let onclick = use_go().reform(|_: MouseEvent| Route::Privacy);
    html! {
        <Section title={t.title()}>
            <div class="card team-row">
                <p class="grow muted">{ t.explained() }</p>
                <Button id="privacy" icon={Icon::Vault} {onclick}>{ t.open() }</Button>
            </div>
        </Section>
    }
}

/// A personal workspace's retention periods, for Settings.
#[component]
pub fn PersonalRetention() -> Html {
    view(&use_query(GetPrivacy {}), html! { <Skeleton rows=3 /> }, |privacy| {
        html! { <RetentionForm stored={privacy.retention} may=true personal=true /> }
    })
}

/// Warns every member while the open organisation is about to be deleted.
#[component]
pub fn DeletionNotice() -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.privacy;
    let delete_at = use_query(GetPrivacy {}).data.and_then(|privacy| privacy.delete_at);
    html! {
        if let Some(at) = delete_at {
            <Notice tone={NoticeTone::Warn}><p>{ t.will_be_deleted(&clock.full(at)) }</p></Notice>
        }
    }
}

#[component]
pub fn PrivacyScreen() -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.privacy;
    let (team, teams) = (use_query(GetTeam {}), use_query(GetTeams {}));
    let open = team.data.as_deref().and_then(Option::as_ref);
    let privacy = use_query_if(open.map(|_| GetPrivacy {}));
    let back = use_go().reform(|_: MouseEvent| Route::Team);

    let of_organisation = open.map(|team| {
        let is_owner = team.role == Role::Owner;
        view(&privacy, html! { <Skeleton rows=3 /> }, |privacy| {
            html! {
                <>
                    <DeletionNotice />
                    <Section title={t.retention()}><RetentionForm stored={privacy.retention} may={is_owner} /></Section>
                    if is_owner { <Organisation name={team.name.clone()} scheduled={privacy.delete_at.is_some()} /> }
                </>
            }
        })
    });
    let accounts = |teams: &Teams| {
        let servers = teams.servers.iter().filter(|server| open.is_none_or(|team| team.server == server.server));
        let accounts: Vec<Html> = servers
            .map(|server| html! { <Account key={server.server.clone()} server={server.clone()} may_delete={open.is_none()} /> })
            .collect();
        if accounts.is_empty() {
            return html! { <Empty icon={Icon::Vault} title={t.nothing()} text={t.nothing_text()} /> };
        }
        html! { <>{ for accounts }</> }
    };
    html! {
        <>
            <Bar title={t.title()}><Button icon={Icon::Left} onclick={back}>{ t.back() }</Button></Bar>
            <div class="team">
                { of_organisation.unwrap_or_default() }
                { view(&teams, html! { <Skeleton rows=2 /> }, accounts) }
            </div>
        </>
    }
}
