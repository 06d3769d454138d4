//! The subtitles on the stage. The engine draws them, as it does for the saved video.

use std::rc::Rc;

use contract::video_editor::PreviewSubtitles;
use domain::clip::{Clip, Shape, Span};
use domain::document::subtitles::Sentence;
use domain::id::MediaId;
use domain::media::Rect;
use yew::prelude::*;

use crate::backend::use_query_if;
use crate::components::use_pace;

/// While the user types or drags.
const DRAW_EVERY_MS: u32 = 120;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub media: MediaId,
    pub shown: Rc<(Clip, Vec<Sentence>)>,
    pub shape: Option<Shape>,
    pub frame: Rect,
    pub at_ms: u32,
}

#[component]
pub fn Caption(props: &Props) -> Html {
    let Props { media, shape, frame, at_ms, .. } = *props;
    let sentences = use_pace(&around(&props.shown.0, &props.shown.1, at_ms), DRAW_EVERY_MS);
    let query = use_query_if((!sentences.is_empty()).then_some(PreviewSubtitles { media, shape, sentences }));
    let Some(preview) = query.data else { return Html::default() };
    let picture = preview.pictures.iter().find(|picture| (picture.start_ms..picture.end_ms).contains(&at_ms));
    let Some(picture) = picture else { return Html::default() };
    let [x, y, width, height] = preview.area.map(|length| length.to_string());
    html! {
        <svg x={frame.left.to_string()} y={frame.top.to_string()} width={frame.size.width.to_string()} height={frame.size.height.to_string()}
            viewBox={format!("0 0 {} {}", preview.size.width, preview.size.height)}>
            <image class="video-caption" href={picture.image.clone()} data-text={picture.lines.join(" ")} {x} {y} {width} {height} />
        </svg>
    }
}

/// The sentences at this time as the clip cuts them, and the next one, so that playback never waits for its picture.
fn around(clip: &Clip, sentences: &[Sentence], at_ms: u32) -> Vec<Sentence> {
    let remaining = || sentences.iter().filter(|sentence| sentence.end_ms > at_ms);
    let next = remaining().filter(|sentence| sentence.start_ms > at_ms).min_by_key(|sentence| sentence.start_ms);
    let near = remaining().filter(|sentence| sentence.start_ms <= at_ms).chain(next);
    let near: Vec<Sentence> = near.take(PreviewSubtitles::SENTENCES_MAX).cloned().collect();
    let is_current = |span: &&Span| (span.start_ms..span.end_ms).contains(&at_ms);
    let Some(span) = clip.spans().iter().find(is_current) else { return near };
    let mut cut = Clip::of(*span, &[], &[]).retime(&near);
    for sentence in &mut cut {
        sentence.start_ms += span.start_ms;
        sentence.end_ms += span.start_ms;
    }
    cut
}
