//! The persona's watched folder.

use contract::backup::ChooseBackupFolder;
use contract::photo_groups::{CheckPhotoFolder, GetPhotoFolder, WatchPhotoFolder};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::add::progress;
use super::{Props, error_notice, problem_notices};
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Field, Icon, TextInput};
use crate::i18n::use_texts;
use crate::state::browser::is_in_browser;

#[component]
pub fn Folder(props: &Props) -> Html {
    let (texts, action) = (use_texts(), use_action());
    let (t, persona) = (texts.photos, Some(props.persona));
    let query = use_query(GetPhotoFolder { persona });
    let typed = use_state_eq(String::new);
    let watched = query.data.as_deref().and_then(Option::as_ref);
    let path = watched.map(|watched| watched.folder.clone());
    use_effect_with(path.clone(), move |path| {
        if path.is_some() {
            // the folder's status shows a failure
            spawn_local(async move { drop(call(CheckPhotoFolder { persona }).await) });
        }
    });
    let is_watched = path.is_some();
    let value = path.unwrap_or_else(|| (*typed).clone());
    let toggle = {
        let (action, typed, value) = (action.clone(), typed.setter(), value.clone());
        Callback::from(move |()| {
            typed.set(value.clone());
            action.run(WatchPhotoFolder { persona, folder: (!is_watched).then(|| value.clone()) }, |()| ());
        })
    };
    let browse = {
        let (action, typed) = (action.clone(), typed.setter());
        move |_: MouseEvent| {
            let typed = typed.clone();
            action.run(ChooseBackupFolder {}, move |chosen| chosen.into_iter().for_each(|folder| typed.set(folder)));
        }
    };
    let is_empty = value.trim().is_empty();
    let onenter = (!is_watched && !is_empty).then(|| toggle.clone());
    let running = watched.and_then(|watched| watched.progress).map(|state| (state.done as usize, state.all as usize));
    html! {
        <>
            <Field id="photos-folder" label={t.folder()} hint={t.folder_hint()} optional=true>
                <div class="row">
                    <TextInput id="photos-folder" class="grow" readonly={is_watched} {value} oninput={typed.setter().to_callback()} {onenter} />
                    if !is_watched && !is_in_browser() { <Button icon={Icon::Folder} onclick={browse}>{ texts.backup.browse() }</Button> }
                    <Button disabled={is_empty} busy={action.is_busy()} onclick={toggle.reform(|_: MouseEvent| ())}>{ if is_watched { t.stop_watching() } else { t.watch() } }</Button>
                </div>
            </Field>
            if !is_watched && is_in_browser() { <p class="hint">{ texts.browser.on_server() }</p> }
            if let Some((done, all)) = running {
                <div class="row">{ progress(done, all, &texts.library.adding(done, all)) }</div>
            } else if let Some(watched) = watched {
                if watched.waiting > 0 { <p class="sm" role="status">{ t.syncing(watched.waiting) }</p> }
                if !watched.skipped.is_empty() { <p class="sm muted">{ t.skipped_names(&watched.skipped.join(", ")) }</p> }
                { problem_notices(texts, &watched.problems) }
                { error_notice(texts, watched.error.as_ref()) }
            }
            { error_notice(texts, action.error()) }
        </>
    }
}
