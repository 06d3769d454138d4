//! Chooses and shows a frame of a video.

use contract::Code;
use contract::attachments::GetVideoFrame;
use domain::id::MediaId;
use domain::media::Media;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::backend::{use_query, use_query_if};
use crate::components::{Button, Dialog, Field, Look, use_pace};
use crate::i18n::use_texts;

/// The slider's smallest step.
const STEP_MS: u32 = 100;
/// Each picture starts ffmpeg.
const THROTTLE_MS: u32 = 300;

#[derive(Properties, PartialEq)]
pub struct FrameProps {
    pub media: MediaId,
    pub at_ms: u32,
}

/// Nothing without ffmpeg.
#[component]
pub fn VideoFrame(&FrameProps { media, at_ms }: &FrameProps) -> Html {
    let t = &use_texts().fields;
    let query = use_query(GetVideoFrame { media, at_ms });
    html! {
        if let Some(frame) = query.data.as_ref().filter(|_| query.error.is_none()) {
            <span class="uncut option-picture"><img class="picture" src={frame.data_url.clone()} alt={t.cover()} /></span>
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: AttrValue,
    pub video: Media,
    #[prop_or_default]
    pub at_ms: u32,
    #[prop_or(STEP_MS)]
    pub step_ms: u32,
    /// The network gets an image, not a time.
    #[prop_or_default]
    pub needs_picture: bool,
    pub onpick: Callback<u32>,
}

/// A button and its dialog.
#[component]
pub fn FramePicker(props: &Props) -> Html {
    let texts = use_texts();
    let t = &texts.fields;
    // `None` while the dialog is closed
    let position = use_state_eq(|| None::<u32>);
    let shown = use_pace(&*position, THROTTLE_MS);
    let query = use_query_if(shown.map(|at_ms| GetVideoFrame { media: props.video.id, at_ms }));
    let setter = position.setter();
    let set = Callback::from(move |at_ms: Option<u32>| setter.set(at_ms));
    let step = props.step_ms.max(STEP_MS);
    let duration = props.video.video.map_or(0, |video| u32::try_from(video.duration_ms).unwrap_or(u32::MAX));
    let last = duration.saturating_sub(1) / step * step;
    let first = props.at_ms.min(last) / step * step;
    let dialog = position.map(|at_ms| {
        let oninput = set.reform(move |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value().parse().ok().or(Some(at_ms)));
        let onpick = props.onpick.clone();
        let pick = set.reform(move |_: MouseEvent| {
            onpick.emit(at_ms);
            None
        });
        let footer = html! {
            <>
                <Button look={Look::Quiet} onclick={set.reform(|_: MouseEvent| None)}>{ texts.frame.cancel() }</Button>
                <Button id="use-frame" look={Look::Go} disabled={props.needs_picture && query.error.is_some()} onclick={pick}>{ t.use_frame() }</Button>
            </>
        };
        let picture = match (&query.error, &query.data) {
            (Some(error), _) if error.code != Code::ProgramMissing || error.detail.is_some() => html! { <p role="alert">{ texts.error(error) }</p> },
            (Some(_), _) => html! { <p>{ if props.needs_picture { t.frame_needs_ffmpeg() } else { t.frame_without_ffmpeg() } }</p> },
            (None, frame) => html! {
                <span class="uncut">if let Some(frame) = frame { <img class="picture" src={frame.data_url.clone()} alt={t.cover()} /> }</span>
            },
        };
        let time = network_texts::rules(texts.language).frame_time(at_ms);
        html! {
            <Dialog open=true title={t.frame_title()} class="frame-dialog" onclose={set.reform(|()| None)} {footer}>
                { picture }
                <Field id="frame-time" label={t.position()} hint={time.clone()}>
                    <input id="frame-time" type="range" min="0" max={last.to_string()} step={step.to_string()} value={at_ms.to_string()} aria-valuetext={time.clone()} {oninput} />
                </Field>
            </Dialog>
        }
    });
    html! {
        <>
            <Button id={props.id.clone()} onclick={set.reform(move |_: MouseEvent| Some(first))}>{ t.choose_frame() }</Button>
            { dialog.unwrap_or_default() }
        </>
    }
}
