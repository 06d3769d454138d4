//! Facts: what each persona knows.

mod card;
mod files;
mod form;
mod outdated;
mod page;
mod website;

use contract::facts::{FactKind, FactSaved, FactView, ListFacts, SearchFacts};
use contract::website_pages::GetWebsite;
use domain::id::PersonaId;
use ui_state::screens::facts::NEW;
use yew::prelude::*;

use self::card::FactCard;
pub use self::files::ACCEPTED;
use self::files::use_files;
use self::form::{Editing, FactForm};
use self::outdated::OutdatedPosts;
pub use self::outdated::use_outdated_posts;
use self::page::PageForm;
use self::website::WebsitePanel;
use crate::backend::{use_query, use_query_if};
use crate::components::facts::quote;
use crate::components::{Button, Empty, Icon, Look, Skeleton, TextInput, use_pace, view};
use crate::frame::context::{Bound, Undoable, use_commands};
use crate::frame::team::use_team;
use crate::i18n::use_texts;
use crate::later::OnDemand;
use crate::state::keys::Cmd;
const SEARCH_PACE_MS: u32 = 300;

impl Undoable for FactSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
}

pub type PersonaFacts = OnDemand<LoadedPersonaFacts>;

#[component]
pub fn LoadedPersonaFacts(props: &Props) -> Html {
    let (t, persona) = (use_texts().facts, props.persona);
    let facts = use_query(ListFacts { persona: Some(persona) });
    let website = use_query(GetWebsite { persona }).data.and_then(|site| (*site).clone());
    let is_from_website = |fact: &FactView| website.as_ref().is_some_and(|site| site.read.contains(&fact.source));
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());
    let (editing, adds_page, typed) =
        (use_state_eq(|| None::<Editing>), use_state_eq(|| false), use_state_eq(String::new));
    let query = use_pace(&typed.trim().to_owned(), SEARCH_PACE_MS);
    let is_searching = !query.is_empty();
    let found = use_query_if(is_searching.then_some(SearchFacts { persona, query, limit: None }));
    let files = use_files(persona);
    let edit = use_callback(editing.setter(), |next: Option<Editing>, editing| editing.set(next));
    let add_page = use_callback(adds_page.setter(), |open: bool, adds_page| adds_page.set(open));
    let oninput = use_callback(typed.setter(), |text: String, typed| typed.set(text));
    let add = |kind| edit.reform(move |()| Some(Editing { kind, ..Editing::default() }));
    use_commands(Vec::from_iter(may.then(|| Bound { cmd: Cmd::Own(&NEW), run: add(FactKind::Note), title: None })));

    let body = if is_searching {
        view(&found, html! { <Skeleton /> }, |found| {
            html! {
                <div class="card fact" role="status">
                    if found.passages.is_empty() { <p class="muted">{ t.nothing_found() }</p> }
                    { for found.passages.iter().map(quote) }
                </div>
            }
        })
    } else {
        view(&facts, html! { <Skeleton /> }, |facts| {
            html! {
                if facts.is_empty() {
                    <Empty icon={Icon::Table} title={t.empty()} text={t.empty_text()} />
                } else {
                    <ul class="fact-cards" aria-label={t.title()}>
                        { for facts.iter().map(|fact| html! { <FactCard key={fact.id.to_string()} fact={fact.clone()} is_from_website={is_from_website(fact)} {may} onedit={edit.clone()} /> }) }
                    </ul>
                }
            }
        })
    };
    html! {
        <div class="facts-body" ondrop={files.ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
            <div class="row wrap">
                if may {
                    <Button id="new-fact" look={Look::Go} icon={Icon::Plus} keys={Cmd::Own(&NEW)} onclick={add(FactKind::Note).reform(|_: MouseEvent| ())}>{ t.new_note() }</Button>
                    { files.button }
                    <Button id="add-fact-page" icon={Icon::Link} onclick={add_page.reform(|_: MouseEvent| true)}>{ t.add_page() }</Button>
                    <Button id="add-claims" icon={Icon::Warning} onclick={add(FactKind::Avoid).reform(|_: MouseEvent| ())}>{ t.add_claims() }</Button>
                } else {
                    <p class="muted">{ t.read_only() }</p>
                }
                <div class="fact-search"><TextInput id="fact-search" kind="search" value={(*typed).clone()} {oninput} label={t.search()} placeholder={t.search()} /></div>
            </div>
            { files.notices }
            if let Some(site) = website.clone() { <WebsitePanel key={persona.to_string()} {persona} {site} {may} /> }
            { body }
            if may { <p class="xs muted">{ t.limits() }</p> }
            <OutdatedPosts />
            if let Some(start) = (*editing).clone() { <FactForm {persona} {start} onclose={edit.reform(|()| None)} /> }
            if *adds_page { <PageForm {persona} onclose={add_page.reform(|()| false)} /> }
        </div>
    }
}
