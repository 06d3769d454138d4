//! A draft's short links. The box appears only if the post has a link, and a shortener is installed or was used.

use std::rc::Rc;

use contract::short_links::{ListShorteners, ShortenLink, Shortener};
use contract::{ApiError, Code};
use domain::account::Account;
use domain::post::Draft;
use domain::short_links::ShortLinks;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::edit::Edit;
use crate::backend::{call, use_query};
use crate::components::Button;
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: Rc<Draft>,
    /// The accounts that the post goes to.
    pub accounts: Rc<Vec<Account>>,
    pub on_edit: Callback<Edit>,
}

#[component]
pub fn ShortLinksBox(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, draft) = (&texts.short_links, &props.draft);
    let shorteners = use_query(ListShorteners {}).data.unwrap_or_default();
    let busy = use_state_eq(|| false);
    let mounted = use_mut_ref(|| ());
    if shorteners.is_empty() && draft.short_links.is_empty() {
        return Html::default();
    }
    let (mut made, mut missing) = (ShortLinks::default(), Vec::new());
    for long in draft.long_links(&props.accounts) {
        if let Some(short) = draft.short_links.get(&long) {
            made.0.insert(long, short.to_owned());
        } else {
            missing.push(long);
        }
    }
    if made.is_empty() && missing.is_empty() {
        return Html::default();
    }
    let button = |shortener: &Shortener| {
        let work = (shortener.id.clone(), made.clone(), missing.clone());
        let handles = (props.on_edit.clone(), toaster.clone(), busy.setter(), Rc::downgrade(&mounted));
        let onclick = Callback::from(move |_: MouseEvent| {
            let ((plugin, mut links, missing), (on_edit, toaster, busy, mounted)) = (work.clone(), handles.clone());
            busy.set(true);
            spawn_local(async move {
                let before = links.0.len();
                if let Err(error) = shorten(&plugin, missing, &mut links).await {
                    toaster.fail(&error);
                }
                // a late reply must not change a post that was scheduled and closed meanwhile
                if links.0.len() > before && mounted.strong_count() > 0 {
                    on_edit.emit(Edit::ShortLinks(links));
                }
                busy.set(false);
            });
        });
        html! { <Button {onclick} busy={*busy}>{ t.shorten_with(&shortener.name) }</Button> }
    };
    let restore = props.on_edit.reform(|_: MouseEvent| Edit::ShortLinks(ShortLinks::default()));
    html! {
        <section class="box short-links">
            <div class="box-head"><h2>{ t.title() }</h2></div>
            if !made.is_empty() {
                <dl class="sm">
                    { for made.0.iter().map(|(long, short)| html! { <><dt>{ short }</dt><dd class="muted">{ long }</dd></> }) }
                </dl>
            }
            <p class="hint" role="status">{ t.remaining(missing.len()) }</p>
            <div class="row">
                if !missing.is_empty() { { for shorteners.iter().map(button) } }
                if !made.is_empty() { <Button onclick={restore} disabled={*busy}>{ t.use_full() }</Button> }
            </div>
        </section>
    }
}

/// Adds as many as it can: a link that the service refuses doesn't stop the others.
async fn shorten(plugin: &str, missing: Vec<String>, links: &mut ShortLinks) -> Result<(), ApiError> {
    let mut result = Ok(());
    for url in missing.into_iter().take(ShortLinks::MAX.saturating_sub(links.0.len())) {
        match call(ShortenLink { url, plugin: Some(plugin.to_owned()) }).await {
            Ok(link) => links.0.extend([(link.url, link.short_url)]),
            Err(error) if error.code == Code::NetworkRefused => result = Err(error),
            Err(error) => return Err(error),
        }
    }
    result
}
