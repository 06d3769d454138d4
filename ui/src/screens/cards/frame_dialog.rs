//! Moves and zooms the photo on one slide of a stored post.

use std::rc::Rc;

use contract::image_cards::ListCardTemplates;
use contract::looks::{ChangeSlide, GetCardDesign, PictureChanged};
use domain::account::Account;
use domain::document::Typed;
use domain::document::image_card::ImageCard;
use domain::id::PostId;
use domain::image_cards::{CardSize, Fields};
use domain::post::Draft;
use ui_state::screens::cards::design::Design;
use ui_state::screens::looks::editor::{Edit, Editor};
use yew::prelude::*;

use super::stage::Stage;
use crate::backend::{use_action, use_query};
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Skeleton, view};
use crate::i18n::use_texts;
use crate::later::OnDemand;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub post: PostId,
    pub card: Typed<ImageCard>,
    pub slide: usize,
    /// The size to show.
    pub size: Option<CardSize>,
    pub onchanged: Callback<PictureChanged>,
    pub onclose: Callback<()>,
}

pub type FrameDialog = OnDemand<LoadedFrameDialog>;

#[component]
pub fn LoadedFrameDialog(props: &Props) -> Html {
    let texts = use_texts();
    let stored = use_query(GetCardDesign { card: props.card.id });
    let templates = use_query(ListCardTemplates { persona: None, several_photos: true }).data.unwrap_or_default();
    let edited = use_state_eq(|| None::<Editor>);
    let action = use_action();
    let card = Design { size: props.size, ..Design::of(&props.card.text, props.slide) };
    let start = match &stored.data {
        Some(design) => Editor::open(card, design),
        None => Editor::new(card),
    };
    let editor = (*edited).clone().unwrap_or_else(|| start.clone());
    let is_changed = editor.differs_from(&start);
    let onedit = {
        let editor = editor.clone();
        edited.setter().to_callback().reform(move |edit: Edit| Some(editor.clone().with(edit)))
    };
    let save = {
        let action = action.clone();
        let onchanged = props.onchanged.clone();
        let design = Some(editor.design());
        let command = ChangeSlide { post: props.post, slide: props.slide, fields: Fields::new(), design };
        Callback::from(move |_: MouseEvent| {
            let onchanged = onchanged.clone();
            action.run(command.clone(), move |changed| onchanged.emit(changed));
        })
    };
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="frame-save" look={Look::Go} disabled={!is_changed} busy={action.is_busy()} onclick={save}>{ texts.frame.save() }</Button>
        </>
    };
    let draft = Rc::new(Draft::default());
    let accounts = Rc::new(Vec::<Account>::new());
    let stage = html! { <Stage {editor} {templates} {draft} post={Some(props.post)} {accounts} {onedit} /> };
    html! {
        <Dialog open=true title={texts.post_tile.move_and_zoom()} sticky={is_changed} onclose={props.onclose.clone()} {footer}>
            <div class="stack planned-framing">
                { view(&stored, html! { <Skeleton rows=6 /> }, |_| stage) }
                if let Some(error) = action.error() { <Notice tone={NoticeTone::Bad}>{ texts.error(error) }</Notice> }
            </div>
        </Dialog>
    }
}
