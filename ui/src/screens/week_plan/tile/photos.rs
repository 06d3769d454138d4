//! The photos that "Change photo" offers first.

use contract::looks::ListPlanPhotos;
use contract::posts::ImageSize;
use domain::id::{MediaId, PersonaId};
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::popover::{Popover, Side};
use crate::backend::use_query;
use crate::components::{Glyph, Icon, Picture, view};
use crate::i18n::use_texts;
use crate::{files, platform};

/// With "Add", they fill two rows.
const UNUSED_MAX: usize = 7;
const PLANNED_MAX: usize = 8;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub current: Option<MediaId>,
    /// The photos of its card, of which the one at `place` is changed. That may be the next free place, if it `has_room`.
    pub on_card: Vec<MediaId>,
    pub has_room: bool,
    pub place: usize,
    pub onplace: Callback<usize>,
    /// Which photo to take.
    pub shot: Option<AttrValue>,
    pub anchor: NodeRef,
    pub onpick: Callback<MediaId>,
    pub onfile: Callback<File>,
    pub onall: Callback<()>,
    /// `None` unless the photo is on a card.
    pub onframe: Option<Callback<()>>,
    pub onremove: Option<Callback<()>>,
    pub onclose: Callback<()>,
}

#[component]
pub fn Photos(props: &Props) -> Html {
    let texts = use_texts();
    let t = texts.post_tile;
    let photos = use_query(ListPlanPhotos { persona: Some(props.persona) });
    let choice = |(index, &media): (usize, &MediaId)| {
        let is_current = props.current == Some(media);
        let onclick = if is_current { props.onclose.clone() } else { props.onpick.reform(move |()| media) };
        html! {
            <button type="button" class="planned-photo" aria-label={format!("{} {}", texts.cards.photo(), index + 1)} aria-pressed={is_current.to_string()}
                onclick={onclick.reform(|_: MouseEvent| ())}>
                <Picture {media} alt="" size={ImageSize::Thumb} />
                if is_current { <Glyph icon={Icon::Check} /> }
            </button>
        }
    };
    let places = props.on_card.len() + usize::from(props.has_room);
    let place = |place: usize| {
        let is_chosen = place == props.place;
        let photo = props.on_card.get(place).copied();
        html! {
            <button type="button" class={classes!("planned-photo", photo.is_none().then_some("add"))} aria-label={texts.cards.photo_number(place + 1)}
                aria-pressed={is_chosen.to_string()} onclick={props.onplace.reform(move |_: MouseEvent| place)}>
                if let Some(media) = photo { <Picture {media} alt="" size={ImageSize::Thumb} /> } else { { texts.cards.photo_number(place + 1) } }
                if is_chosen { <Glyph icon={Icon::Check} /> }
            </button>
        }
    };
    let onchange = {
        let onfile = props.onfile.clone();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            files::files_of(input.files()).into_iter().take(1).for_each(|file| onfile.emit(file));
        }
    };
    let link = |id: &'static str, text: &'static str, run: &Callback<()>| {
        html! { <button type="button" {id} class="text-link" onclick={run.reform(|_: MouseEvent| ())}>{ text }</button> }
    };
    let data = photos.data.clone().unwrap_or_default();
    let label = if props.current.is_some() { texts.looks.change_photo() } else { t.add_photo() };
    html! {
        <Popover {label} anchor={props.anchor.clone()} side={Side::Beside} onclose={props.onclose.clone()}>
            <p class="row wrap planned-ends"><b>{ label }</b><span class="muted">{ t.drop_hint() }</span></p>
            if let Some(shot) = &props.shot { <p class="planned-shot" dir="auto">{ shot.clone() }</p> }
            if places > 1 {
                <p class="planned-group">{ texts.cards.card() }</p>
                <div id="planned-places" class="planned-photos" role="group" aria-label={texts.cards.card()}>{ for (0..places).map(place) }</div>
            }
            if photos.error.is_some() { { view(&photos, Html::default(), |_| Html::default()) } }
            if !data.others.is_empty() { <p class="planned-group">{ t.unused() }</p> }
            <div class="planned-photos" role="group" aria-label={t.unused()}>
                <>{ for data.others.iter().take(UNUSED_MAX).enumerate().map(choice) }</>
                <button type="button" class="planned-photo add" onclick={|_: MouseEvent| platform::click("#planned-file")}><Glyph icon={Icon::Plus} />{ t.add() }</button>
            </div>
            if !data.planned.is_empty() {
                <p class="planned-group">{ t.in_week() }</p>
                <div class="planned-photos" role="group" aria-label={t.in_week()}>{ for data.planned.iter().take(PLANNED_MAX).enumerate().map(choice) }</div>
            }
            <div class="row wrap planned-ends">
                { link("planned-all-photos", t.all_photos(), &props.onall) }
                if let Some(onframe) = &props.onframe { { link("planned-frame", t.move_and_zoom(), onframe) } }
                if let Some(onremove) = &props.onremove { { link("planned-no-photo", t.no_photo(), onremove) } }
            </div>
            <input id="planned-file" type="file" class="hidden" accept="image/*,.heic,.heif,.hif,.avif" tabindex="-1" aria-hidden="true" {onchange} />
        </Popover>
    }
}
