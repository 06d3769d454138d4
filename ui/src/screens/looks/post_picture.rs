//! A post's picture, with "Change photo" and "Another design".

use contract::Command;
use contract::image_cards::FindCards;
use contract::looks::{ChangePhoto, NextDesign, PictureChanged};
use domain::id::{MediaId, PersonaId, PostId};
use ui_state::screens::looks::{ANOTHER_DESIGN, CHANGE_PHOTO};
use yew::prelude::*;

use super::PhotoPicker;
use crate::backend::{Action, call, use_action, use_query_if};
use crate::components::{Button, Look};
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::screens::cards::show_warnings;
use crate::state::keys::Cmd;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub persona: PersonaId,
    /// The post's first image.
    pub media: Option<MediaId>,
    pub may_edit: bool,
    /// The keys are for this post.
    pub is_current: bool,
    /// The picture.
    pub children: Html,
}

fn change<C: Command<Reply = PictureChanged>>(command: C, said: &'static str, action: &Action, toaster: &Toaster) {
    if action.is_busy() {
        return;
    }
    let toaster = toaster.clone();
    action.spawn(async move {
        match call(command).await {
            Ok(changed) => {
                changed.card.iter().for_each(|card| show_warnings(card, toaster.texts, &toaster));
                toaster.done_in_steps(said, &changed.undo);
            }
            Err(error) => toaster.fail(&error),
        }
    });
}

#[component]
pub fn PostPicture(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.looks;
    let post = props.post;
    let action = use_action();
    let is_picking = use_state_eq(|| false);
    let set_picking = is_picking.setter().to_callback();
    let media = props.media.filter(|_| props.may_edit);
    let cards = use_query_if(media.map(|media| FindCards { media: [media].into() })).data;
    let card = cards.as_ref().and_then(|cards| cards.first());
    let slide = card.zip(media).and_then(|(card, media)| card.slide_of(media)).unwrap_or_default();
    let may_remove = card.and_then(|found| found.card.text.slides.get(slide)?.photo).is_some();

    let next_design = {
        let action = action.clone();
        let toaster = toaster.clone();
        Callback::from(move |()| change(NextDesign { post }, t.design_changed(), &action, &toaster))
    };
    let onpick = {
        let action = action.clone();
        let set_picking = set_picking.clone();
        Callback::from(move |photo: Option<MediaId>| {
            set_picking.emit(false);
            let said = if photo.is_some() { t.photo_changed() } else { t.photo_removed() };
            change(ChangePhoto { post, photo, slide }, said, &action, &toaster);
        })
    };
    let pick = set_picking.reform(|()| true);
    let mut commands = Vec::new();
    if props.is_current && media.is_some() {
        commands.push(Bound { cmd: Cmd::Own(&CHANGE_PHOTO), run: pick.clone(), title: None });
        commands.extend(card.map(|_| Bound { cmd: Cmd::Own(&ANOTHER_DESIGN), run: next_design.clone(), title: None }));
    }
    use_commands(commands);

    let busy = action.is_busy();
    let keys = |shortcut| props.is_current.then_some(Cmd::Own(shortcut));
    html! {
        <div class="post-picture" aria-busy={busy.then_some("true")}>
            { props.children.clone() }
            if media.is_some() {
                <div class="row wrap post-picture-actions">
                    <Button class="change-photo" look={Look::Quiet} keys={keys(&CHANGE_PHOTO)} {busy} onclick={pick.reform(|_: MouseEvent| ())}>{ t.change_photo() }</Button>
                    if card.is_some() {
                        <Button class="another-design" look={Look::Quiet} keys={keys(&ANOTHER_DESIGN)} {busy} onclick={next_design.reform(|_: MouseEvent| ())}>{ t.another_design() }</Button>
                    }
                </div>
            }
            if *is_picking { <PhotoPicker persona={Some(props.persona)} {may_remove} {onpick} onclose={set_picking.reform(|()| false)} /> }
        </div>
    }
}
