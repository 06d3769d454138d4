//! Edits a Reel's scenes, closing card and sound, and plays the result.

use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::ffmpeg::GetFfmpeg;
use contract::posts::GetPost;
use contract::reels::{GetReel, ListReelRenders, MakeReel, ReelRender, ReelView, RenderState};
use domain::id::PostId;
use domain::post::PostStatus;
use ui_state::screens::reels::{Change, Editor, missing};
use yew::prelude::*;

use super::closing::Closing;
use super::how_to_get_ffmpeg;
use super::making::{Making, use_making};
use super::progress::{outcome, progress};
use super::scenes::Scenes;
use super::sound::SoundField;
use crate::backend::{use_fresh_query_if, use_query_for, use_query_if};
use crate::components::{Button, Dialog, Glyph, Icon, Look, Notice, NoticeTone, Player, view};
use crate::frame::context::{Toaster, use_frame};
use crate::i18n::{Texts, use_texts};
use crate::later::OnDemand;
use crate::platform;
use crate::screens::cards::use_brand;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What the first script comes from.
    pub source: GetReel,
    /// The post that gets the video. Without it, the video only goes to the library.
    #[prop_or_default]
    pub post: Option<PostId>,
    pub onclose: Callback<()>,
}

/// What the dialog opened with. The video's arrival changes both queries, and must not change the form.
#[derive(PartialEq)]
struct Start {
    view: Rc<ReelView>,
    /// The post's render that is running or has failed, which has a newer script than `view`.
    render: Option<ReelRender>,
}

pub type ReelDialog = OnDemand<LoadedReelDialog>;

#[component]
pub fn LoadedReelDialog(props: &Props) -> Html {
    let texts = use_texts();
    let start = use_mut_ref(|| None::<Rc<Start>>);
    let is_loading = start.borrow().is_none();
    let found = use_fresh_query_if(is_loading.then(|| props.source.clone()));
    let renders = use_query_for(None, ListReelRenders {});
    if let Some(view) = found.data.clone().filter(|_| is_loading && (renders.data.is_some() || renders.error.is_some()))
    {
        let renders = renders.data.unwrap_or_default();
        let render = renders.iter().rfind(|render| props.post.is_some() && render.post == props.post);
        let render =
            render.filter(|render| matches!(render.state, RenderState::Rendering { .. } | RenderState::Failed { .. }));
        start.replace(Some(Rc::new(Start { view, render: render.cloned() })));
    }
    let Some(start) = start.borrow().clone() else {
        let problem = view(&found, Html::default(), |_| Html::default());
        return html! { <Dialog open={found.error.is_some()} title={texts.reels.make()} onclose={props.onclose.clone()}>{ problem }</Dialog> };
    };
    html! { <Form {start} post={props.post} onclose={props.onclose.clone()} /> }
}

fn stage(making: &Making, toaster: &Toaster) -> Html {
    let t = toaster.texts.reels;
    html! {
        <div class="reel-side">
            <div class="reel-stage">
                if let Some(media) = making.video {
                    <Player {media} alt={t.reel()} />
                } else {
                    <p class="sm muted"><Glyph icon={Icon::Play} />{ t.not_made_yet() }</p>
                }
            </div>
            if let Some(render) = &making.render { { progress(render, toaster) } }
        </div>
    }
}

/// What the proposed script has no room for.
fn left_out(view: &ReelView, texts: &Texts) -> Html {
    let t = texts.reels;
    html! {
        <>
            if view.unused > 0 { <Notice>{ t.unused(view.unused) }</Notice> }
            if !view.left_out.is_empty() { <Notice><bdi>{ t.left_out(&view.left_out.join(" · ")) }</bdi></Notice> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct FormProps {
    start: Rc<Start>,
    post: Option<PostId>,
    onclose: Callback<()>,
}

#[component]
fn Form(props: &FormProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.reels;
    let post = props.post;
    let made = props.start.view.made.as_ref();
    let begun = props.start.render.as_ref();
    let first = begun.map_or(&props.start.view.script, |render| &render.script);
    let editor = use_reducer(|| Editor(first.clone()));
    let script = &editor.0;
    let onchange = use_callback(editor.dispatcher(), |change: Change, editor| editor.dispatch(change));
    use_effect_with((), |()| platform::after_frame(|| platform::focus_id("reel-line-0")));

    let stored = use_query_if(post.map(|post| GetPost { post })).data;
    let draft = stored.as_ref().map(|stored| &stored.post.draft);
    let brand = use_brand();
    let persona = draft.map_or(made.and_then(|reel| reel.persona).or(brand), |draft| draft.persona);
    let accounts = use_query_for(None, ListAccounts {}).data.unwrap_or_default();
    let is_manual = draft
        .iter()
        .flat_map(|draft| &draft.targets)
        .any(|target| accounts.iter().any(|view| view.account.id == target.account && view.account.is_by_hand()));
    let lacks_ffmpeg = use_fresh_query_if(Some(GetFfmpeg {})).data.is_some_and(|status| status.version.is_none());
    let request = MakeReel {
        post,
        script: Some(script.clone()),
        look: made.map(|reel| reel.look),
        persona: persona.filter(|_| post.is_none()),
        background: true,
    };
    let making = use_making(request, made, begun);

    let gap = missing(script);
    let is_past_draft = stored.as_ref().is_some_and(|stored| {
        !matches!(stored.post.status, PostStatus::Draft | PostStatus::ChangesRequested | PostStatus::Rejected)
    });
    let problem = match (&making.error, &making.render) {
        _ if is_past_draft => Some((NoticeTone::Warn, t.not_draft().to_owned())),
        _ if lacks_ffmpeg && making.render.is_none() => Some((NoticeTone::Warn, how_to_get_ffmpeg(texts))),
        (Some(error), _) => Some((NoticeTone::Bad, texts.error(error))),
        (None, Some(render)) => outcome(render, texts),
        (None, None) => None,
    };
    let gap_text = gap.map(|gap| texts.error(&gap.into()));
    let status = match gap_text.as_deref() {
        Some(gap) => gap,
        None if making.is_running => t.goes_on(),
        None if making.is_up_to_date && post.is_some() => t.in_post(),
        None if making.is_up_to_date => t.in_library(),
        None => "",
    };
    let may_make = gap.is_none() && !making.is_running && !making.is_up_to_date;
    let onkeydown = {
        let make = making.make.clone();
        move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) && !event.default_prevented() {
                event.prevent_default();
                event.stop_propagation();
                if may_make {
                    make.emit(());
                }
            }
        }
    };
    let close = props.onclose.reform(|_: MouseEvent| ());
    // one button throughout, so that it keeps the focus
    let (label, onclick) = match making.video {
        _ if making.is_up_to_date => (texts.frame.close(), close.clone()),
        Some(_) => (t.make_again(), making.make.reform(|_: MouseEvent| ())),
        None => (t.make(), making.make.reform(|_: MouseEvent| ())),
    };
    let footer = html! {
        <>
            <span id="reel-status" class="grow sm muted" role="status">{ status.to_owned() }</span>
            if !making.is_up_to_date { <Button id="reel-close" look={Look::Quiet} onclick={close}>{ texts.frame.close() }</Button> }
            <Button id="reel-make" look={Look::Go} busy={making.is_running} disabled={gap.is_some()} {onclick}>{ label }</Button>
        </>
    };
    let sticky = script != first && !making.is_running && !making.is_up_to_date;
    html! {
        <div class="reel-keys" {onkeydown}>
            <Dialog open=true title={if made.is_some() { t.edit() } else { t.make() }} wide=true class="reel-dialog" {sticky} onclose={props.onclose.clone()} {footer}>
                if let Some((tone, text)) = problem { <Notice {tone}>{ text }</Notice> }
                <div class="reel-editor">
                    <div class="stack">
                        <p class="sm muted">{ t.scenes_hint() }</p>
                        <Scenes scenes={script.scenes.clone()} {persona} onchange={onchange.clone()} />
                        { left_out(&props.start.view, texts) }
                        <Closing card={script.closing.clone()} {persona} onchange={onchange.clone()} />
                        <SoundField sound={script.sound} {persona} {is_manual} onchange={onchange.reform(Change::Sound)} />
                    </div>
                    { stage(&making, &toaster) }
                </div>
            </Dialog>
        </div>
    }
}
