//! The photos that are set aside, each with its reason and a way back.

use contract::photo_groups::{AsideReason, ListPhotoGroups, MovePhoto, PhotoPlace};
use contract::posts::ImageSize;
use domain::id::{DocumentId, MediaId, PersonaId};
use yew::prelude::*;

use super::{aside_label, error_notice};
use crate::backend::{use_action, use_query, use_query_if};
use crate::components::{Button, Picture};
use crate::frame::context::use_toaster;
use crate::i18n::use_texts;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    /// The groups that wait for a line show their own.
    #[prop_or_default]
    pub only_described: bool,
}

#[component]
pub fn AsidePhotos(&Props { persona, only_described }: &Props) -> Html {
    let texts = use_texts();
    let t = texts.photos;
    let toaster = use_toaster();
    let action = use_action();
    let list = |described: bool| ListPhotoGroups { persona: Some(persona), described };
    let waiting = use_query_if((!only_described).then(|| list(false))).data;
    let described = use_query(list(true)).data;
    let groups = waiting.iter().chain(&described).flat_map(|groups| groups.iter());
    let photos = groups.flat_map(|view| view.aside.iter().map(move |(photo, reason)| (view.group, *photo, *reason)));
    let tile = |(group, photo, reason): (DocumentId, MediaId, AsideReason)| {
        let action = action.clone();
        let toaster = toaster.clone();
        let onclick = move |_: MouseEvent| {
            let toaster = toaster.clone();
            let request = MovePhoto { group, photo, to: PhotoPlace::Kept };
            action.run(request, move |done| toaster.done_in_steps(t.moved().to_owned(), &done.undo));
        };
        html! {
            <li key={format!("{group} {photo}")}>
                <span class="photo-tile"><Picture media={photo} alt="" size={ImageSize::Thumb} /></span>
                <span class="xs muted">{ aside_label(texts, reason) }</span>
                <Button class="use-anyway" {onclick}>{ t.use_anyway() }</Button>
            </li>
        }
    };
    let tiles: Vec<Html> = photos.map(tile).collect();
    if tiles.is_empty() {
        return Html::default();
    }
    let summary = t.aside_count(tiles.len());
    html! {
        <details class="aside-photos">
            <summary class="sm">{ summary }</summary>
            <ul class="photo-tiles">{ tiles.into_iter().collect::<Html>() }</ul>
            { error_notice(texts, action.error()) }
        </details>
    }
}
