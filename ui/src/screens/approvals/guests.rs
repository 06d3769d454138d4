//! What guests were sent about a post: people outside, whose word it waits for.

use std::rc::Rc;

use contract::approvals::SaidView;
use contract::guests::{AskGuest, GuestLink, ListGuestLinks, RevokeGuestLink};
use domain::id::{PersonId, PostId};
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Button, Glyph, Icon, IconButton};
use crate::frame::context::use_frame;
use crate::screens::team::email::use_lacks_email;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    /// What was said about it: who has said something about what stands there now is not asked again.
    pub said: Rc<Vec<SaidView>>,
}

/// Nothing where nobody outside was asked, and while the server cannot be asked.
#[component]
pub fn GuestLinks(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.approvals;
    let post = props.post;
    let sent = use_query(ListGuestLinks { post }).data.unwrap_or_default();
    let has_guests = !sent.links.is_empty() || !sent.taken_back.is_empty();
    let lacks_email = use_lacks_email(has_guests);
    if !has_guests {
        return Html::default();
    }
    let again = |person: PersonId, name: &str| {
        let (toaster, said) = (toaster.clone(), t.said_asked_again(name));
        let onclick = move |_: MouseEvent| toaster.run(AskGuest { post, person }, said.clone());
        html! { if !lacks_email { <Button {onclick}>{ t.ask_again() }</Button> } }
    };
    let without = sent.taken_back.iter().map(|(person, name)| {
        html! {
            <li key={person.to_string()} class="guest-link">
                <Glyph icon={Icon::Warning} />
                <span class="grow sm"><bdi>{ if lacks_email { t.guest_without_email(name) } else { t.guest_without_link(name) } }</bdi></span>
                { again(*person, name) }
            </li>
        }
    });
    let rows = sent.links.iter().map(|link: &GuestLink| {
        let (id, person, name) = (link.id, link.person, link.name.clone());
        let revoke = {
            let (toaster, said) = (toaster.clone(), t.said_link_revoked(&name));
            Callback::from(move |_: MouseEvent| toaster.run(RevokeGuestLink { id }, said.clone()))
        };
        let state = match link.opened_at {
            Some(at) => t.guest_opened(&clock.relative(at.min(clock.now))),
            None => t.guest_not_opened().to_owned(),
        };
        html! {
            <li key={id.to_string()} class="guest-link">
                <Glyph icon={Icon::Send} />
                <span class="grow sm"><bdi>{ t.guest_mailed(&name, &clock.relative(link.sent_at.min(clock.now))) }</bdi>{ " · " }<span class="muted">{ state }</span></span>
                if !props.said.iter().any(|said| said.person == person && said.current) {
                    { again(person, &name) }
                }
                <IconButton icon={Icon::Cross} label={t.revoke_link(&name)} onclick={revoke} />
            </li>
        }
    });
    html! { <ul class="guest-links" aria-label={t.guests()}>{ for rows.chain(without) }</ul> }
}
