//! One fact in the list.

use contract::facts::{DeleteFact, FactKind, FactView, GetFact};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::form::Editing;
use super::page;
use crate::backend::call;
use crate::components::{Button, Icon, IconButton, Notice, NoticeTone};
use crate::frame::context::use_frame;

const LINES_SHOWN: usize = 8;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub fact: FactView,
    /// Reading the website again updates it. Reloading it alone would drop its marks and corrections.
    pub is_from_website: bool,
    /// The user may change it.
    pub may: bool,
    pub onedit: Callback<Option<Editing>>,
}

#[component]
pub fn FactCard(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, fact, id) = (texts.facts, &props.fact, props.fact.id);
    let is_from_website = props.is_from_website;
    let edit = {
        let (toaster, onedit) = (toaster.clone(), props.onedit.clone());
        Callback::from(move |_: MouseEvent| {
            let (toaster, onedit) = (toaster.clone(), onedit.clone());
            spawn_local(async move {
                match call(GetFact { fact: id }).await {
                    Ok(fact) => onedit.emit(Some(Editing { is_from_website, ..Editing::of(fact) })),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let reload = fact.persona.filter(|_| fact.kind == FactKind::Page && !props.is_from_website).map(|persona| {
        let (toaster, url) = (toaster.clone(), fact.source.clone());
        Callback::from(move |_: MouseEvent| {
            let (toaster, url) = (toaster.clone(), url.clone());
            spawn_local(async move {
                if let Err(reason) = page::load(persona, url, &toaster).await {
                    toaster.complain(reason);
                }
            });
        })
    });
    let deleted = t.deleted(&fact.title);
    let delete = move |_: MouseEvent| toaster.run(DeleteFact { fact: id }, deleted.clone());
    let (text, warnings) = (fact.without_warnings(), fact.warnings().collect::<Vec<_>>().join(" "));
    let text = fact.news().map_or(text, |news| news.text);
    let mut lines = text.lines().filter(|line| !line.trim().is_empty());
    let mut shown: Vec<&str> = lines.by_ref().take(LINES_SHOWN).collect();
    shown.extend(lines.next().map(|_| "…"));
    html! {
        <li class="card fact">
            <div class="row">
                <h2 class="grow cut" title={fact.title.clone()}><bdi>{ &fact.title }</bdi></h2>
                if props.may {
                    if let Some(onclick) = reload { <IconButton icon={Icon::Refresh} label={t.reload_named(&fact.title)} {onclick} /> }
                    <IconButton icon={Icon::Compose} label={t.edit_named(&fact.title)} onclick={edit.clone()} />
                    <IconButton icon={Icon::Trash} label={t.delete_named(&fact.title)} onclick={delete} />
                }
            </div>
            <p class="xs muted cut">
                { t.changed(t.kind(fact.kind), &clock.relative(fact.updated_at.min(clock.now))) }
                if !fact.source.is_empty() && fact.source != fact.title { { " · " }<bdi>{ &fact.source }</bdi> }
            </p>
            if !warnings.is_empty() {
                <Notice tone={NoticeTone::Warn}>{ warnings }</Notice>
                if props.may { <div><Button onclick={edit}>{ t.check_text() }</Button></div> }
            }
            <p class="sm fact-text" dir="auto">{ shown.join("\n") }</p>
        </li>
    }
}
