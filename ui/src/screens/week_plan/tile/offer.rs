//! A rewrite that replaces its post only when a person accepts it, beside the post as it is.

use contract::post_changes::{AcceptPostChange, DropPostChange, OfferedRewrite};
use contract::reels::GetReel;
use contract::week_plan::{NetworkVersion, PlannedDraftView};
use domain::id::DocumentId;
use domain::post::Image;
use yew::prelude::*;

use super::checked::versions;
use crate::backend::{use_action, use_query_if};
use crate::components::facts::contradictions;
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Picture};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::screens::assistant::failure;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: PlannedDraftView,
    pub change: DocumentId,
    pub rewrite: OfferedRewrite,
    pub onclose: Callback<()>,
}

fn side(name: &'static str, images: &[Image], text: &str, own: &[NetworkVersion], texts: &'static Texts) -> Html {
    html! {
        <section class="stack" aria-label={name}>
            <h3>{ name }</h3>
            <div class="planned-compared-pictures">
                { for images.iter().map(|image| html! { <Picture media={image.media} alt={image.alt.clone()} /> }) }
            </div>
            <p class="planned-text" dir="auto">{ text }</p>
            { versions(own, texts) }
        </section>
    }
}

#[component]
pub fn Offer(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.post_changes;
    let Props { draft, rewrite, .. } = props;
    let change = props.change;
    let action = use_action();
    let accept = {
        let action = action.clone();
        let toaster = toaster.clone();
        let onclose = props.onclose.clone();
        let seen = rewrite.seen;
        move |_: MouseEvent| {
            let toaster = toaster.clone();
            let onclose = onclose.clone();
            action.run(AcceptPostChange { change, seen }, move |accepted| {
                toaster.done_in_steps(t.accepted(), &accepted.undo);
                onclose.emit(());
            });
        }
    };
    let keep = {
        let action = action.clone();
        let onclose = props.onclose.clone();
        move |_: MouseEvent| {
            let toaster = toaster.clone();
            let onclose = onclose.clone();
            action.run(DropPostChange { change }, move |dropped| {
                toaster.done(t.kept_old(), &dropped);
                onclose.emit(());
            });
        }
    };
    let reel = use_query_if(rewrite.is_scheduled.then(|| GetReel { post: Some(draft.post), media: Vec::new() }));
    let video = reel.data.as_deref().and_then(|view| view.made.as_ref()?.video);
    let remakes_reel = video.is_some_and(|video| rewrite.images.iter().all(|image| image.media != video));
    let has_failed = !rewrite.problems.is_empty() || !rewrite.contradictions.is_empty();
    let footer = html! {
        <>
            <Button id="change-keep" disabled={action.is_busy()} onclick={keep}>{ t.keep_old() }</Button>
            <Button id="change-accept" look={if has_failed { Look::Plain } else { Look::Go }} busy={action.is_busy()} onclick={accept}>{ t.accept() }</Button>
        </>
    };
    html! {
        <Dialog open=true title={t.offered()} wide=true reading=true onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                if rewrite.is_scheduled { <p>{ t.stays_scheduled() }</p> }
                if rewrite.replaces_edit { <Notice tone={NoticeTone::Warn}>{ t.replaces_edit() }</Notice> }
                if remakes_reel { <Notice tone={NoticeTone::Warn}>{ t.remakes_reel() }</Notice> }
                if has_failed {
                    <Notice tone={NoticeTone::Warn}>
                        <p>{ t.becomes_draft() }</p>
                        { for rewrite.problems.iter().map(|problem| html! { <p dir="auto">{ texts.assistant.problem(problem) }</p> }) }
                    </Notice>
                    { contradictions(&rewrite.contradictions, texts) }
                }
                if let Some(error) = action.error() { { failure(error, texts) } }
                <div class="planned-compared">
                    { side(t.old(), draft.image.as_slice(), &draft.text, &draft.versions, texts) }
                    { side(t.new_version(), &rewrite.images, &rewrite.text, &rewrite.versions, texts) }
                </div>
            </div>
        </Dialog>
    }
}
