//! Invitations that nobody has followed yet. Only the server knows them.

use std::rc::Rc;

use contract::Code;
use contract::teams::{Invitation, ListInvitations, RevokeInvitation};
use domain::team::OwnRole;
use ui_state::screens::team::invitations::again;
use yew::prelude::*;

use super::devices::{Absent, is_offline};
use super::email::use_lacks_email;
use super::hand_over::HandOver;
use super::prove::Prove;
use super::roles::role_name;
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Icon, IconButton, Notice, Section, Skeleton, view};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The roles that the organisation made for itself.
    pub own: Rc<Vec<OwnRole>>,
}

#[component]
pub fn Invitations(props: &Props) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.team;
    let invitations = use_query(ListInvitations {});
    let lacks_email = use_lacks_email(true);
    // kept here: the server makes a new invitation of one that is sent again, and the row of the old one goes
    let renewed = use_state_eq(|| None::<Invitation>);
    let on_link = {
        let renewed = renewed.setter();
        Callback::from(move |invitation| renewed.set(Some(invitation)))
    };
    let list = match &invitations.error {
        // what was known before may be gone by now: it is not shown as if it were there
        Some(error) if is_offline(error.code) => {
            html! { <div class="card quiet-card"><Absent code={error.code} /></div> }
        }
        _ => view(&invitations, html! { <div class="card"><Skeleton rows=2 /></div> }, |list| {
            if list.is_empty() {
                return html! { <p class="card quiet-card">{ t.no_invitations() }</p> };
            }
            html! {
                <ul class="card list invitations">
                    { for list.iter().map(|invitation| html! { <Row key={invitation.id.to_string()} invitation={invitation.clone()} own={props.own.clone()} {lacks_email} on_link={on_link.clone()} /> }) }
                </ul>
            }
        }),
    };
    html! {
        <Section title={t.invitations()}>
            <div class="stack">
                if lacks_email { <Notice><p>{ t.no_email() }</p></Notice> }
                { list }
            </div>
            if let Some(Invitation { email, link: Some(link), .. }) = (*renewed).clone() {
                <HandOver {email} {link} onclose={let renewed = renewed.setter(); Callback::from(move |()| renewed.set(None))} />
            }
        </Section>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    invitation: Invitation,
    own: Rc<Vec<OwnRole>>,
    lacks_email: bool,
    /// Gets the new invitation if its link has to be handed over.
    on_link: Callback<Invitation>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.team;
    let Invitation { id, email, role, expires_at, .. } = props.invitation.clone();
    let action = use_action();
    // the server refused it until the person proves their second factor
    let barred = use_state_eq(|| false);
    let send = {
        let (toaster, action, barred) = (toaster.clone(), action.clone(), barred.setter());
        let (request, on_link) = (again(&props.invitation), props.on_link.clone());
        Callback::from(move |()| {
            let (toaster, barred) = (toaster.clone(), barred.clone());
            let (request, on_link) = (request.clone(), on_link.clone());
            barred.set(false);
            action.spawn(async move {
                match call(request).await {
                    Ok(Invitation { link: None, email, .. }) => toaster.say(t.said_invited(&email)),
                    Ok(invitation) => on_link.emit(invitation),
                    Err(error) if error.code == Code::FactorNeeded => barred.set(true),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let revoke = {
        let email = email.clone();
        Callback::from(move |_: MouseEvent| toaster.run(RevokeInvitation { id }, t.said_revoked(&email)))
    };
    let expired = expires_at <= clock.now;
    html! {
        <li class="team-row">
            <span class="grow">
                <b class="cut"><bdi dir="ltr">{ &email }</bdi></b>
                <span class="sm muted">
                    <bdi>{ role_name(role, &props.own, t) }</bdi>{ " · " }
                    <time title={clock.full(expires_at)}>{ if expired { t.expired().to_owned() } else { t.expires(&clock.relative(expires_at)) } }</time>
                </span>
            </span>
            <Button icon={Icon::Refresh} busy={action.is_busy()} onclick={send.reform(|_: MouseEvent| ())}>{ if props.lacks_email { t.invite_link_again() } else { t.invite_again() } }</Button>
            <IconButton icon={Icon::Trash} label={t.revoke_named(&email)} onclick={revoke} />
            if *barred { <Prove again={send} /> }
        </li>
    }
}
