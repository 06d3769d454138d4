//! The video as it will be: its frame, its subtitles, and playback of only the kept parts.
//!
//! While it is paused it shows ffmpeg's stills: they need no loading, and WebKitGTK doesn't always repaint after a seek.

use std::cell::RefCell;
use std::rc::Rc;

use contract::Code;
use contract::attachments::GetVideoFrame;
use contract::playback::GetVideoPreview;
use contract::video_editor::{PreviewSubtitles, VideoProblem};
use domain::clip::{Clip, Shape, Span};
use domain::document::subtitles::Sentence;
use domain::media::{Media, Rect, Size};
use gloo_timers::callback::Interval;
use ui_state::screens::video_editor::playable;
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

use super::caption::Caption;
use super::filtered;
use super::timeline::Timeline;
use crate::backend::{use_action, use_query_if};
use crate::components::{Icon, IconButton, Playback, use_pace};
use crate::i18n::use_texts;

const STILL_EVERY_MS: u32 = 250;
const TICK_MS: u32 = 50;

/// A request to show this time. Each one differs from the one before.
#[derive(Clone, Default)]
pub struct Seek(Rc<u32>);

impl Seek {
    pub fn to(at_ms: u32) -> Self {
        Self(Rc::new(at_ms))
    }
}

impl PartialEq for Seek {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub media: Media,
    pub shown: Rc<(Clip, Vec<Sentence>)>,
    pub burn: bool,
    pub shape: Option<Shape>,
    pub position: u8,
    pub trim: Span,
    pub seek: Seek,
    /// Kept up to date, for those who only need it on a click.
    pub playhead: Rc<RefCell<u32>>,
    pub onmove: Callback<u8>,
    pub ontrim: Callback<Span>,
}

#[component]
pub fn Stage(props: &Props) -> Html {
    let texts = use_texts();
    let (t, media, size) = (texts.video_editor, props.media.id, props.media.size());
    let duration_ms = props.media.video.map_or(0, |video| u32::try_from(video.duration_ms).unwrap_or(u32::MAX));
    let (node, loading) = (use_node_ref(), use_action());
    let (at, is_playing, playback) = (use_state_eq(|| 0_u32), use_state_eq(|| false), use_state(|| None::<Playback>));
    props.playhead.replace(*at);
    // a small copy has only the video's start
    let is_copy = playback.as_ref().is_some_and(Playback::is_copy);
    let playable_ms = if is_copy { u32::try_from(GetVideoPreview::DURATION_MAX_MS).unwrap_or(0) } else { u32::MAX };
    let still_at = use_pace(&(*at).min(duration_ms.saturating_sub(1)), STILL_EVERY_MS);
    let still = use_query_if((!*is_playing).then_some(GetVideoFrame { media, at_ms: still_at }));
    let fonts = use_query_if(props.burn.then(|| PreviewSubtitles { media, shape: None, sentences: Vec::new() }));

    let onseek = use_callback((at.setter(), (*playback).clone()), |at_ms: u32, (at, playback)| {
        at.set(at_ms);
        playback.iter().for_each(|playback| playback.seek(at_ms));
    });
    {
        let onseek = onseek.clone();
        use_effect_with(props.seek.clone(), move |seek| onseek.emit(*seek.0));
    }
    {
        let (at, stop) = (at.setter(), is_playing.setter());
        use_effect_with(
            (playback.as_ref().filter(|_| *is_playing).cloned(), props.shown.0.clone()),
            move |(playback, clip)| {
                let (running, clip) = (playback.clone(), clip.clone());
                let ticks = running.clone().map(|playback| {
                    playback.play();
                    Interval::new(TICK_MS, move || {
                        let now = playback.time_ms();
                        match playable(&clip, now).filter(|next| *next < playable_ms && !playback.has_ended()) {
                            Some(next) if next > now + TICK_MS => playback.seek(next),
                            Some(_) => at.set(now),
                            None => stop.set(false),
                        }
                    })
                });
                move || {
                    drop(ticks);
                    running.iter().for_each(Playback::pause);
                }
            },
        );
    }
    let toggle = {
        let (is_playing, playback, loading, node, onseek) =
            (is_playing.clone(), playback.clone(), loading.clone(), node.clone(), onseek.clone());
        let (clip, codec) = (&props.shown.0, props.media.video.map(|video| video.codec));
        // from the start again if almost nothing is left
        let from =
            playable(clip, *at + 3 * TICK_MS).and(playable(clip, *at)).or_else(|| playable(clip, 0)).unwrap_or(0);
        move |_: MouseEvent| {
            if *is_playing {
                return is_playing.set(false);
            }
            onseek.emit(from);
            if playback.is_some() {
                return is_playing.set(true);
            }
            let (Some(element), Some(codec), false) = (node.cast::<Element>(), codec, loading.is_busy()) else {
                return;
            };
            let (playback, is_playing) = (playback.setter(), is_playing.setter());
            loading.try_spawn(async move {
                let loaded = Playback::load(element, media, codec, texts).await?;
                loaded.seek(from);
                playback.set(Some(loaded));
                is_playing.set(true);
                Ok(())
            });
        }
    };

    let frame = props.shape.map_or(Rect { left: 0, top: 0, size }, |shape| shape.frame(size, props.position));
    let drag = use_mut_ref(|| None::<(i32, i32, u8)>);
    let position = props.position;
    let onpointerdown = {
        let drag = drag.clone();
        move |event: PointerEvent| {
            if let Some(target) = event.target_dyn_into::<Element>().filter(|_| event.button() == 0) {
                target.set_pointer_capture(event.pointer_id()).ok();
                drag.replace(Some((event.client_x(), event.client_y(), position)));
            }
        }
    };
    let onpointermove = {
        let drag = drag.clone();
        filtered(&props.onmove, move |event: PointerEvent| {
            let ((x, y, from), bounds) =
                ((*drag.borrow())?, event.target_dyn_into::<Element>()?.get_bounding_client_rect());
            let scale = (bounds.width() / f64::from(size.width)).min(bounds.height() / f64::from(size.height));
            let (moved, room) = match size.width - frame.size.width {
                0 => (event.client_y() - y, size.height - frame.size.height),
                room => (event.client_x() - x, room),
            };
            let percent = f64::from(from) + f64::from(moved) * 100.0 / (f64::from(room.max(1)) * scale);
            Some(percent.round().clamp(0.0, 100.0) as u8)
        })
    };
    let end_drag = Callback::from(move |_: PointerEvent| *drag.borrow_mut() = None);
    let onkeydown = filtered(&props.onmove, move |event: KeyboardEvent| {
        let step = if event.shift_key() { 10 } else { 2 };
        let moved = match event.key().as_str() {
            "ArrowLeft" | "ArrowUp" => position.saturating_sub(step),
            "ArrowRight" | "ArrowDown" => (position + step).min(100),
            "Home" => 0,
            "End" => 100,
            _ => return None,
        };
        event.prevent_default();
        Some(moved)
    });
    let note = match (loading.error(), &still.error) {
        (Some(error), _) => Some(texts.error(error)),
        (_, Some(error)) if error.code == Code::ProgramMissing => Some(match error.detail {
            Some(_) => texts.error(error),
            None => t.problem(VideoProblem::NoFfmpeg).to_owned(),
        }),
        _ if loading.is_busy() => Some(texts.player.loading().to_owned()),
        _ if at.saturating_add(STILL_EVERY_MS) >= playable_ms => Some(texts.player.reduced(playable_ms / 1_000)),
        _ => fonts.data.as_ref().and_then(|fonts| fonts.warnings.first()).map(|one| texts.cards.warning(one, &[])),
    };
    let (icon, label) = if *is_playing { (Icon::Hold, t.pause()) } else { (Icon::Play, texts.player.play()) };
    html! {
        <>
            <div class="video-stage">
                <video ref={node} preload="auto" aria-hidden="true" tabindex="-1" />
                if let Some(still) = &still.data { <img src={still.data_url.clone()} alt={props.media.alt.clone()} /> }
                <svg viewBox={format!("0 0 {} {}", size.width, size.height)} aria-hidden="true" focusable="false">
                    if props.shape.is_some() { { shade(size, frame) } }
                    if props.burn { <Caption {media} shown={props.shown.clone()} shape={props.shape} {frame} at_ms={*at} /> }
                </svg>
                if props.shape.is_some() {
                    <div id="video-frame" role="slider" tabindex="0" aria-label={t.frame()} aria-valuemin="0" aria-valuemax="100" aria-valuenow={position.to_string()}
                        {onkeydown} {onpointerdown} {onpointermove} onpointerup={end_drag.clone()} onpointercancel={end_drag}></div>
                }
                if let Some(note) = note { <span class="player-note sm" role="status">{ note }</span> }
            </div>
            <div class="row video-transport">
                <IconButton id="video-play" {icon} {label} onclick={toggle} />
                <Timeline {duration_ms} trim={props.trim} kept={props.shown.0.spans().to_vec()} at_ms={*at} {onseek} ontrim={props.ontrim.clone()} />
            </div>
        </>
    }
}

fn shade(of: Size, Rect { left, top, size }: Rect) -> Html {
    let inner = format!("M{left} {top}v{}h{}V{top}Z", size.height, size.width);
    html! {
        <>
            <path class="video-shade" d={format!("M0 0H{}V{}H0Z {inner}", of.width, of.height)} fill-rule="evenodd" />
            <path class="video-outline" d={inner} />
        </>
    }
}
