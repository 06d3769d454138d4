//! Trims, crops and subtitles a video. The result is a new file in the library.

mod caption;
mod ffmpeg;
mod job;
mod library;
mod settings;
mod stage;
mod subtitles;
mod timeline;
mod transcript;
mod warnings;

use contract::personas::ForPersona;
use contract::video_editor::{EditVideo, SaveCaptionFile};
use domain::clip::{Shape, Span};
use domain::media::Media;
use ui_state::screens::video_editor::clock;
use yew::prelude::*;

pub use self::ffmpeg::FfmpegSetting;
use self::job::JobProgress;
pub use self::library::EditInLibrary;
pub use self::settings::SpeechSettings;
use self::stage::{Seek, Stage};
use self::subtitles::use_subtitles;
use self::transcript::TranscriptPanel;
pub use self::warnings::show_warnings;
use crate::backend::{PersonaScope, call, use_action};
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Segmented, Switch};
use crate::frame::context::use_frame;
use crate::later::OnDemand;

#[derive(Debug, Clone, PartialEq)]
pub struct Edited {
    /// The same video if only a caption file was made.
    pub media: Media,
    /// Takes it out of the library.
    pub undo: Option<u64>,
    pub caption_file: Option<Media>,
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub media: Media,
    /// The label of the switch that also makes a caption file. Without it, there is no such switch.
    #[prop_or_default]
    pub captions_label: Option<AttrValue>,
    /// The video's post already has a caption file.
    #[prop_or_default]
    pub has_captions: bool,
    pub ondone: Callback<Edited>,
    pub onclose: Callback<()>,
}

pub type VideoEditor = OnDemand<LoadedVideoEditor>;

#[component]
pub fn LoadedVideoEditor(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, media) = (texts.video_editor, props.media.id);
    let duration_ms = props.media.video.map_or(0, |video| u32::try_from(video.duration_ms).unwrap_or(u32::MAX));
    let whole = Span { start_ms: 0, end_ms: duration_ms };
    let (trim, shape, position) = (use_state_eq(|| whole), use_state_eq(|| None::<Shape>), use_state_eq(|| 50_u8));
    let (wants_burn, wants_file) = (use_state_eq(|| None::<bool>), use_state_eq(|| props.has_captions));
    let (seek, playhead) = (use_state(Seek::default), use_mut_ref(|| 0_u32));
    let (subtitles, saving, transcribing) = (use_subtitles(media), use_action(), use_action());
    let is_busy = saving.is_busy() || transcribing.is_busy();
    let (is_open, was_busy) = (use_mut_ref(|| true), use_mut_ref(|| false));
    was_busy.replace(is_busy);
    {
        let is_open = is_open.clone();
        use_effect_with((), move |()| {
            move || {
                is_open.replace(false);
                if *was_busy.borrow() {
                    job::cancel(media);
                }
            }
        });
    }

    let transcript = subtitles.transcript();
    let shown =
        use_memo((transcript.clone(), *trim), |(transcript, trim)| (transcript.clip(*trim), transcript.sentences()));
    let (clip, has_subtitles) = (&shown.0, !shown.1.is_empty());
    let burn = has_subtitles && wants_burn.unwrap_or(!subtitles.burned_in);
    let with_file = has_subtitles && *wants_file && props.captions_label.is_some();
    let is_cut = clip.spans() != [whole];
    let changes_video = is_cut || shape.is_some() || burn;

    // in Compose it is the post's persona, whose brand the preview shows
    let PersonaScope(for_persona) = use_context::<PersonaScope>().unwrap_or_default();
    let save = {
        let (saving, subtitles, ondone, source) =
            (saving.clone(), subtitles.clone(), props.ondone.clone(), props.media.clone());
        let Span { start_ms, end_ms } = *trim;
        let edit = EditVideo {
            start_ms,
            end_ms: (end_ms < duration_ms).then_some(end_ms),
            shape: *shape,
            position: *position,
            burn_subtitles: burn,
            ..EditVideo::of(media)
        };
        Callback::from(move |_: MouseEvent| {
            let (subtitles, ondone, is_open, edit) = (subtitles.clone(), ondone.clone(), is_open.clone(), edit.clone());
            let mut edited = Edited { media: source.clone(), undo: None, caption_file: None };
            let toaster = toaster.clone();
            saving.try_spawn(async move {
                let sentences = subtitles.transcript().chosen_in(&subtitles.save().await?);
                if changes_video && *is_open.borrow() {
                    let made = call(ForPersona { for_persona, command: EditVideo { sentences, ..edit } }).await?;
                    show_warnings(&toaster, &made.warnings);
                    (edited.media, edited.undo) = (made.media, made.undo);
                }
                if with_file && *is_open.borrow() {
                    edited.caption_file = Some(call(SaveCaptionFile { media: edited.media.id }).await?.media);
                }
                if *is_open.borrow() {
                    ondone.emit(edited);
                }
                Ok(())
            });
        })
    };
    let footer = html! {
        <>
            if saving.is_busy() {
                <JobProgress {media} label={t.saving()} />
            } else {
                <span class="grow sm muted">{ t.original_stays() }</span>
                <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.close() }</Button>
            }
            <Button id="video-save" look={Look::Go} busy={saving.is_busy()} disabled={is_busy || clip.spans().is_empty() || !(changes_video || with_file)} onclick={save}>{ t.save() }</Button>
        </>
    };
    let name = |shape: Option<Shape>| {
        shape
            .map(Shape::ratio)
            .map_or_else(|| t.original().into(), |(wide, high)| AttrValue::from(format!("{wide}:{high}")))
    };
    let shapes =
        [None].into_iter().chain(Shape::ALL.map(Some)).map(|shape| (name(shape), name(shape))).collect::<Vec<_>>();
    let onshape = {
        let (shape, names) = (shape.setter(), Shape::ALL.map(|shape| (name(Some(shape)), shape)));
        Callback::from(move |chosen: AttrValue| {
            shape.set(names.iter().find(|(name, _)| *name == chosen).map(|(_, shape)| *shape))
        })
    };
    let onseek = use_callback(seek.setter(), |at_ms: u32, seek| seek.set(Seek::to(at_ms)));
    let error =
        saving.error().cloned().or_else(|| subtitles.error()).filter(|error| error.code != contract::Code::Stopped);
    html! {
        <Dialog open=true title={t.edit()} wide=true class="video-dialog" sticky={is_busy || is_cut || shape.is_some()} warning={t.close_warning()} onclose={props.onclose.clone()} {footer}>
            <fieldset class="video-editor" disabled={saving.is_busy()}>
                <div class="stack">
                    <Stage media={props.media.clone()} shown={shown.clone()} {burn} shape={*shape} position={*position} trim={*trim} seek={(*seek).clone()} playhead={playhead.clone()}
                        onmove={position.setter().to_callback()} ontrim={trim.setter().to_callback()} />
                    <div class="row wrap">
                        <Segmented label={t.shape()} options={shapes} value={name(*shape)} onchange={onshape} />
                        <span class="grow"></span>
                        <span id="video-length" class="sm num">{ t.length(&clock(clip.duration_ms())) }</span>
                    </div>
                    <p class="xs muted video-hint">{ if shape.is_some() { t.frame_hint() } else { "" } }</p>
                </div>
                <div class="video-side">
                    <TranscriptPanel {media} {duration_ms} subtitles={subtitles.clone()} {transcribing} {playhead} {onseek} />
                    if has_subtitles {
                        <Switch id="video-burn" label={t.burn()} hint={if subtitles.burned_in { t.already_burned() } else { "" }} on={burn} onchange={wants_burn.setter().to_callback().reform(Some)} />
                        if let Some(label) = props.captions_label.clone() {
                            <Switch id="video-captions" {label} on={with_file} onchange={wants_file.setter().to_callback()} />
                        }
                    }
                    if props.has_captions && is_cut && !with_file { <Notice tone={NoticeTone::Warn}>{ t.stale_file() }</Notice> }
                    if let Some(error) = error { <Notice tone={NoticeTone::Bad}>{ texts.error(&error) }</Notice> }
                </div>
            </fieldset>
        </Dialog>
    }
}

/// A listener that calls `callback` only for the events that give a value.
fn filtered<E: 'static, T: 'static>(callback: &Callback<T>, value: impl Fn(E) -> Option<T> + 'static) -> Callback<E> {
    let callback = callback.clone();
    Callback::from(move |event| value(event).into_iter().for_each(|value| callback.emit(value)))
}
