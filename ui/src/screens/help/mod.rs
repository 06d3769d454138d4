//! Help: the user's manual, which ships with the app and works offline.

mod article;
mod loading;

use pulldown_cmark::HeadingLevel;
use ui_state::screens::help::{SEARCH, manual};
use yew::prelude::*;

pub use self::article::Excerpt;
use self::article::{Article, heading_id, link};
use self::loading::use_manual;
use self::manual::{Manual, Place};
use crate::components::{Bar, Button, Look, TextInput};
use crate::frame::context::{Bound, Offers, use_commands};
use crate::i18n::use_texts;
use crate::platform;
use crate::state::keys::Cmd;
const FIELD: &str = "help-search";

#[component]
pub fn HelpScreen() -> Html {
    let t = use_texts();
    let offers = use_context::<Offers>().unwrap_or_default();
    let loading = use_manual();
    let query = use_state_eq(String::new);
    // a new value each time, so that a link to the section that was opened last scrolls back to it
    let opened = use_state(|| None::<(Place, f64)>);
    let onopen = use_callback(opened.setter(), |place: Place, opened| opened.set(Some((place, platform::now_ms()))));
    use_effect_with(*opened, |opened| {
        if let Some((place, _)) = opened {
            platform::reveal_id(&heading_id(place.section));
        }
    });
    use_commands(vec![Bound::new(Cmd::Own(&SEARCH), || platform::focus_id(FIELD))]);
    let shortcuts = move |_: MouseEvent| {
        if let Some(bound) = offers.all().into_iter().find(|bound| bound.cmd == Cmd::Shortcuts) {
            bound.run.emit(());
        }
    };

    let here = opened.map(|(place, _)| place).unwrap_or_default();
    let manual = loading.manual();
    let found = manual.as_ref().filter(|_| !query.trim().is_empty()).map(|manual| manual.search(&query));
    let first = found.as_ref().and_then(|found| found.first()).map(|(place, ..)| *place);
    let onenter = first.map(|place| onopen.reform(move |()| place));
    let entries: Html = match &found {
        None => manual.as_ref().map(|manual| contents(manual, here.page, &onopen)).unwrap_or_default(),
        Some(found) => found
            .iter()
            .map(|(place, page, section)| {
                let label = html! { <>{ &section.title }<span class="xs muted">{ page.title() }</span></> };
                html! { <li>{ link(*place, &onopen, *place == here, label) }</li> }
            })
            .collect(),
    };
    let article = match manual.clone() {
        Some(manual) => html! { <Article key={here.page} {manual} page={here.page} {onopen} /> },
        None => loading.placeholder(),
    };
    let is_nothing_found = found.is_some() && first.is_none();
    let label = t.help.search_the_manual();
    html! {
        <>
            <Bar title={t.help.title()} beside={html! { <span class="sm muted">{ t.help.english_only() }</span> }}>
                <Button look={Look::Quiet} keys={Cmd::Shortcuts} onclick={shortcuts}>{ t.frame.shortcuts() }</Button>
            </Bar>
            <div class="help">
                <nav class="help-contents" aria-label={t.help.contents()}>
                    <TextInput id={FIELD} {label} placeholder={label} value={(*query).clone()} oninput={query.setter().to_callback()} {onenter} />
                    <p class="sm muted" role="status">if is_nothing_found { { t.help.nothing_found() } }</p>
                    <ul lang="en">{ entries }</ul>
                </nav>
                <div class="help-page" tabindex="0" role="group" aria-label={t.help.title()}>
                    { article }
                </div>
            </div>
        </>
    }
}

/// Every page, and the chapters of the open one.
fn contents(manual: &Manual, open: usize, onopen: &Callback<Place>) -> Html {
    let pages = manual.pages.iter().enumerate().map(|(index, page)| {
        let sections = if index == open { page.sections() } else { &[] };
        let chapters = sections.iter().enumerate().filter(|(_, section)| section.level == HeadingLevel::H2);
        let chapters = chapters.map(|(section, chapter)| {
            html! { <li>{ link(Place { page: index, section }, onopen, false, Html::from(chapter.title.clone())) }</li> }
        });
        html! {
            <li>
                { link(Place { page: index, section: 0 }, onopen, index == open, Html::from(page.title())) }
                if index == open { <ul>{ for chapters }</ul> }
            </li>
        }
    });
    pages.collect()
}
