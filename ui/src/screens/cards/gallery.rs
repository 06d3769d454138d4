//! The templates that look different, each drawn with the user's words and brand.

use std::cell::Cell;
use std::rc::Rc;

use contract::image_cards::{CardTemplates, DeleteCardTemplate, PreviewCard};
use contract::looks::PreviewDesign;
use domain::id::DocumentId;
use domain::image_cards::Slide;
use futures::future::join_all;
use ui_state::screens::cards::design::{Change, drawn};
use ui_state::screens::cards::gallery::{Thumbnails, offered_for, sample};
use ui_state::screens::looks::editor::{Edit, Editor};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::use_debounced;
use crate::backend::call;
use crate::components::{Icon, IconButton};
use crate::frame::context::use_frame;

/// Longer than the large preview waits, which comes first.
const DEBOUNCE_MS: u32 = 700;
const THUMBNAIL_SIDE: u32 = 200;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
    pub templates: Rc<CardTemplates>,
    pub onchange: Callback<Change>,
}

/// `None` until the first are drawn. They all change at once, so that those that are alike stay so.
#[hook]
fn use_thumbnails(requests: Vec<(String, PreviewDesign)>) -> Option<Rc<Thumbnails>> {
    let thumbnails = use_state_eq(|| None::<Rc<Thumbnails>>);
    let setter = thumbnails.setter();
    use_effect_with(requests, move |requests| {
        let drawings = requests.clone().into_iter().map(|(key, request)| async move {
            let drawn = call(request).await.ok()?;
            Some((key, drawn.preview.image))
        });
        let is_stale = Rc::new(Cell::new(false));
        let set_stale = is_stale.clone();
        spawn_local(async move {
            let drawn: Thumbnails = join_all(drawings).await.into_iter().flatten().collect();
            if !is_stale.get() {
                setter.set(Some(Rc::new(drawn)));
            }
        });
        move || set_stale.set(true)
    });
    (*thumbnails).clone()
}

#[component]
pub fn Gallery(Props { editor, templates, onchange }: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.cards;
    let settled = use_debounced(editor.clone(), DEBOUNCE_MS);
    let request = |change: Change| {
        let is_saved = matches!(change, Change::Saved(_));
        let shown = settled.clone().with(Edit::Card(change));
        let card = &shown.card;
        let mut slide = sample(&card.slide(), &templates.built_in, t);
        if is_saved {
            // its own words are what sets it apart
            slide.fields.extend(drawn(&card.slide(), &templates.built_in).fields);
        }
        shown.preview(PreviewCard {
            persona: card.persona,
            slide,
            style: card.style,
            side: Some(THUMBNAIL_SIDE),
            position: Some((card.current, card.slides.len())),
            ..PreviewCard::default()
        })
    };
    let own = templates.saved.iter().map(|one| (one.id.to_string(), request(Change::Saved(one.text.clone()))));
    let built_in = templates.built_in.iter().map(|one| (one.id.clone(), request(Change::Template(one.id.clone()))));
    let thumbnails = use_thumbnails(own.chain(built_in).collect());
    let picked = use_state_eq(|| None::<DocumentId>);
    let Some(thumbnails) = thumbnails else {
        return html! {
            <div class="designer-gallery">
                <div class="designer-template"><span class="designer-thumbnail" /></div>
            </div>
        };
    };
    let current = editor.card.slide().template;
    let saved = templates.saved.iter().find(|saved| Some(saved.id) == *picked && saved.text.template == current);
    let choice = |key: String, name: &str, id: Option<DocumentId>, checked: bool, change: Change| {
        let thumbnail = match thumbnails.get(&key) {
            Some(image) => html! { <img class="designer-thumbnail" src={image.clone()} alt="" draggable="false" /> },
            None => html! { <span class="designer-thumbnail" /> },
        };
        let onchange = onchange.clone();
        let picked = picked.setter();
        let has_labels = change == Change::Template(Slide::BEFORE_AFTER.to_owned());
        let labels =
            Vec::from_iter(Slide::PHOTO_LABELS.into_iter().filter(|id| has_labels && editor.card.slide().lacks(id)));
        let onchange = move |_: Event| {
            picked.set(id);
            onchange.emit(change.clone());
            for label in &labels {
                onchange.emit(Change::Field((*label).to_owned(), t.example(label).to_owned()));
            }
        };
        let delete = id.filter(|_| checked).map(|template| {
            let toaster = toaster.clone();
            Callback::from(move |_: MouseEvent| toaster.run(DeleteCardTemplate { template }, t.template_deleted()))
        });
        html! {
            <div class="designer-template" key={key.clone()}>
                <label class={classes!(checked.then_some("on"))} title={name.to_owned()}>
                    <input type="radio" name="card-template" value={key} {checked} {onchange} />
                    { thumbnail }
                    <bdi class="xs cut">{ name }</bdi>
                </label>
                if let Some(onclick) = delete { <IconButton id="card-delete-template" icon={Icon::Trash} label={t.delete_template()} {onclick} /> }
            </div>
        }
    };
    let own = templates.saved.iter().map(|one| {
        let checked = saved.is_some_and(|saved| saved.id == one.id);
        choice(one.id.to_string(), &one.text.name, Some(one.id), checked, Change::Saved(one.text.clone()))
    });
    let all = &templates.built_in;
    let built_in = all.iter().filter(|one| offered_for(&one.id, all, &thumbnails) == one.id).map(|one| {
        let checked = saved.is_none() && offered_for(&current, all, &thumbnails) == one.id;
        choice(one.id.clone(), t.template(&one.id), None, checked, Change::Template(one.id.clone()))
    });
    html! { <div class="designer-gallery" role="radiogroup" aria-label={t.templates()}>{ for own.chain(built_in) }</div> }
}
