//! The persona's website: reading it again, what that changed, and its unread pages.

use contract::website_pages::{PageChange, RefreshWebsite, WebsiteRefreshed, WebsiteView};
use domain::id::PersonaId;
use ui_state::screens::website::short_url;
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Button, Dialog, Icon, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::screens::website::unread::{UnreadPages, described};

/// Of each list of a page's changes.
const LINES_SHOWN: usize = 12;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub site: WebsiteView,
    /// The user may change facts.
    pub may: bool,
}

#[component]
pub fn WebsitePanel(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.website;
    let action = use_action();
    let report = use_state_eq(|| None::<WebsiteRefreshed>);
    let refresh = {
        let persona = props.persona;
        let action = action.clone();
        let report = report.setter();
        Callback::from(move |add: Vec<String>| {
            let toaster = toaster.clone();
            let report = report.clone();
            action.run(RefreshWebsite { persona, add, job: None }, move |refreshed| {
                if !refreshed.changes.is_empty() {
                    toaster.done_in_steps(t.facts_updated(), &refreshed.undo);
                } else if refreshed.failed.is_empty() {
                    return toaster.say(t.nothing_changed());
                }
                report.set(Some(refreshed));
            });
        })
    };
    let onadd = props.may.then(|| refresh.reform(|url: String| vec![url]));
    let onclose = report.setter().to_callback().reform(|()| None);
    html! {
        <div class="card fact-website">
            <div class="row wrap">
                <b class="grow cut">{ short_url(&props.site.url) }</b>
                if props.may {
                    <Button id="refresh-website" icon={Icon::Refresh} busy={action.is_busy()} onclick={refresh.reform(|_: MouseEvent| Vec::new())}>{ t.read_again() }</Button>
                }
            </div>
            if let Some(error) = action.error() { <Notice tone={NoticeTone::Warn}>{ texts.error(error) }</Notice> }
            <UnreadPages pages={props.site.unread.clone()} {onadd} busy={action.is_busy()} />
            if let Some(report) = &*report {
                <Dialog open=true reading=true title={t.what_changed()} {onclose}>
                    { for report.changes.iter().map(|page| change(page, texts)) }
                    if !report.failed.is_empty() {
                        <Notice tone={NoticeTone::Warn}>{ t.failed_pages() }</Notice>
                        <ul class="stack">{ for report.failed.iter().map(|page| html! { <li>{ described(page, texts) }</li> }) }</ul>
                    }
                </Dialog>
            }
        </div>
    }
}

fn change(page: &PageChange, texts: &'static Texts) -> Html {
    let t = texts.website;
    let added = if page.is_new { t.new_page() } else { t.lines_added() };
    let lists = [(added, &page.added), (t.lines_removed(), &page.removed), (t.lines_overruled(), &page.overruled)];
    let lists = lists.into_iter().filter(|(_, lines)| !lines.is_empty()).map(|(label, lines)| {
        let mut shown: Vec<&str> = lines.iter().take(LINES_SHOWN).map(String::as_str).collect();
        shown.extend((lines.len() > LINES_SHOWN).then_some("…"));
        html! { <div><p class="xs muted">{ label }</p><p class="sm fact-text" dir="auto">{ shown.join("\n") }</p></div> }
    });
    html! { <section class="stack"><h3><bdi>{ &page.title }</bdi></h3>{ for lists }</section> }
}
