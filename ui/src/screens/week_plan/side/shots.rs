//! The photos to take. Each arrives from the phone, or is chosen or dropped here.

use contract::posts::ImageSize;
use contract::shots::{ListShots, ShotPostState, ShotView, SkipShot, TakeShot};
use domain::id::PersonaId;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Glyph, Icon, IconButton, Notice, NoticeTone, Picture, To, view};
use crate::frame::context::use_frame;
use crate::frame::dialogs::use_door;
use crate::i18n::{Texts, use_texts};
use crate::route::Route;
use crate::screens::looks::import_photo;
use crate::screens::manual::{UploadDialog, phone_glyph};
use crate::screens::week_plan::card::use_drop_zone;
use crate::{files, platform};

/// It stays while the rows come and go, so it takes the focus from them.
const FROM_PHONE: &str = "shots-from-phone";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
}

#[component]
pub fn ShotsPanel(&Props { persona }: &Props) -> Html {
    let texts = use_texts();
    let t = texts.shots;
    let dialog = use_door();
    let query = use_query(ListShots { persona: Some(persona) });
    let shots = query.data.clone().unwrap_or_default();
    let (taken, open): (Vec<&ShotView>, Vec<&ShotView>) = shots.iter().partition(|shot| shot.photo.is_some());
    let row = |shot: &&ShotView| html! { <ShotRow key={shot.id.to_string()} {persona} shot={(*shot).clone()} /> };
    let warnings: Html = taken.iter().map(|shot| unconfirmed(shot, texts)).collect();
    let panel = html! {
        if query.error.is_some() || !shots.is_empty() {
            <section id="plan-shots" class="card shots" aria-labelledby="plan-shots-title">
                <h2 id="plan-shots-title">{ if shots.is_empty() { t.noun().to_owned() } else { t.title(open.len()) } }</h2>
                if query.error.is_some() { { view(&query, Html::default(), |_| Html::default()) } }
                { warnings.clone() }
                if !open.is_empty() { <ul class="shots-open">{ for open.iter().map(row) }</ul> }
                if !taken.is_empty() { <ul class="shots-taken">{ for taken.iter().map(row) }</ul> }
                <Button id={FROM_PHONE} onclick={dialog.open.reform(|_: MouseEvent| ())}>{ phone_glyph() }{ t.from_phone() }</Button>
            </section>
        }
    };
    html! {
        <>
            { panel }
            if dialog.is_open { <UploadDialog persona={Some(persona)} shots=true onclose={dialog.close.clone()}>{ warnings }</UploadDialog> }
        </>
    }
}

/// Nothing, unless its post was scheduled and waits for a new sign-off.
fn unconfirmed(shot: &ShotView, texts: &'static Texts) -> Html {
    let post = shot.post.filter(|post| post.state == ShotPostState::Unconfirmed);
    html! {
        if let Some(post) = post {
            <Notice tone={NoticeTone::Warn}>
                <p>{ texts.shots.unconfirmed(&shot.what) }</p>
                <To route={Route::Post { post: post.id }} class="text-link">{ texts.shots.open_post() }</To>
            </Notice>
        }
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    persona: PersonaId,
    shot: ShotView,
}

/// A shot that is taken shows only its photo.
#[component]
fn ShotRow(props: &RowProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.shots;
    let action = use_action();
    let persona = Some(props.persona);
    let shot = &props.shot;
    let id = shot.id;
    let onfile = {
        let action = action.clone();
        let toaster = toaster.clone();
        Callback::from(move |file: File| {
            if files::is_video(&file) {
                return toaster.complain(texts.post_tile.not_a_photo());
            }
            let toaster = toaster.clone();
            action.spawn(async move {
                let taking =
                    async { call(TakeShot { persona, shot: id, photo: import_photo(file, persona).await? }).await };
                match taking.await {
                    Ok(taken) => {
                        let said = if taken.post.is_some() { t.on_post() } else { t.in_library() };
                        toaster.done_in_steps(said, taken.undo.as_slice());
                        platform::focus_id(FROM_PHONE);
                    }
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let zone = use_drop_zone((!action.is_busy()).then(|| onfile.clone()));
    let onchange = move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        files::files_of(input.files()).into_iter().take(1).for_each(|file| onfile.emit(file));
        input.set_value("");
    };
    let onskip = move |_: MouseEvent| {
        toaster.run(SkipShot { persona, shot: id }, t.skipped());
        platform::focus_id(FROM_PHONE);
    };
    let label = if shot.photo.is_some() { t.retake(&shot.what) } else { t.choose(&shot.what) };
    html! {
        <li class={classes!("shot", zone.is_over.then_some("over"))} aria-busy={action.is_busy().then_some("true")}
            ondragenter={zone.ondragover.clone()} ondragover={zone.ondragover} ondragleave={zone.ondragleave} ondrop={zone.ondrop}>
            <button type="button" class="shot-frame" aria-label={label.clone()} title={label}
                onclick={move |_: MouseEvent| platform::click(&format!("#shot-{id}"))}>
                if let Some(media) = shot.photo { <Picture {media} alt="" size={ImageSize::Thumb} /> } else { <Glyph icon={Icon::Camera} /> }
            </button>
            <input id={format!("shot-{id}")} type="file" class="hidden" accept="image/*,.heic,.heif,.hif,.avif" tabindex="-1" aria-hidden="true" {onchange} />
            if shot.photo.is_none() {
                <div class="grow">
                    <p dir="auto">{ &shot.what }</p>
                    <p class="sm muted" dir="auto">{ &shot.how }</p>
                </div>
                <IconButton icon={Icon::Cross} label={t.skip_named(&shot.what)} onclick={onskip} />
            }
        </li>
    }
}
