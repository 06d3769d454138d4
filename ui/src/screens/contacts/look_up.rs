//! Finds the id of a page on LinkedIn or Facebook.

use contract::people::{FindPeople, PeopleFound, PersonFound};
use domain::id::AccountId;
use domain::network::Network;
use yew::prelude::*;

use crate::components::{Button, Icon, Look};
use crate::i18n::use_texts;
use crate::screens::team::use_attempt;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub network: Network,
    pub accounts: Vec<AccountId>,
    /// A name, or a link to the page.
    pub typed: String,
    pub onpick: Callback<PersonFound>,
}

#[component]
pub fn LookUp(props: &Props) -> Html {
    let t = &use_texts().contacts;
    let attempt = use_attempt();
    let found = use_state_eq(|| None::<PeopleFound>);
    let (busy, network) = (attempt.is_busy(), props.network.name());
    let path = props.typed.split_once(".com/").map_or(props.typed.trim(), |(_, path)| path);
    let name = path.trim_start_matches("company/").split(['/', '?']).next().unwrap_or_default();
    let request = FindPeople { text: name.to_owned(), accounts: props.accounts.clone(), ask: true };
    let show = found.setter().to_callback();
    let onclick = Callback::from(move |_: MouseEvent| {
        let show = show.clone();
        attempt.run(request.clone(), move |found| show.emit(Some(found)));
    });
    let page = |page: &PersonFound| {
        let picked = page.clone();
        html! { <Button title={page.handle.clone()} onclick={props.onpick.reform(move |_: MouseEvent| picked.clone())}><bdi>{ page.name.clone() }</bdi></Button> }
    };
    let pages: Vec<Html> = found.iter().flat_map(|found| &found.people).filter(|one| !one.known).map(page).collect();
    html! {
        <div class="row wrap contact-look-up" aria-live="polite">
            <Button look={Look::Quiet} icon={Icon::Search} {busy} {onclick}>{ t.look_up(network) }</Button>
            if found.is_some() && pages.is_empty() { <span class="sm muted">{ t.look_up_failed(network) }</span> }
            { for pages }
        </div>
    }
}
