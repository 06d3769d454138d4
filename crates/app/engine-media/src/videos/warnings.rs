//! Compares a new video with what was asked for.

use contract::ffmpeg::{VideoDifference, VideoWarning};
use domain::media::{Media, Size};

use super::input::{Input, Plan};

/// ffmpeg succeeds after these, and the last good frame fills the gap.
const DAMAGE: [&str; 6] =
    ["rror while decoding", "Invalid data found", "Invalid NAL", "partial file", "ended prematurely", "Decoding error"];
/// Sound is encoded in blocks, so a length may be off by this and a frame.
const TOLERANCE_MS: u64 = 100;

/// `log` holds ffmpeg's errors.
pub(super) fn compare(input: &Input<'_>, plan: &Plan, made: &Media, log: &str) -> Vec<VideoWarning> {
    let (source, has_sound) =
        (&input.description, |media: &Media| media.video.is_some_and(|video| video.audio.is_some()));
    let (duration_ms, rate) = made.video.map_or((0, 0), |video| (video.duration_ms, video.rate));
    let (planned_ms, frame_ms) = (u64::from(plan.duration_ms()), 1_000_000 / u64::from(plan.rate.max(1)));
    let change = |both: [String; 2]| Some(both.join(" → "));
    let lengths = [planned_ms, duration_ms].map(|ms| format!("{:.1} s", ms as f64 / 1_000.0));
    let sizes = [plan.frame, made.size()].map(|Size { width, height }| format!("{width} × {height}"));
    let rates = [plan.rate, rate].map(|rate| format!("{} fps", f64::from(rate) / 1_000.0));
    let checks = [
        (source.colour.is_hdr(), VideoDifference::HdrConverted, None),
        (source.tracks.len() > 1, VideoDifference::TracksMixed, None),
        (source.drops_tracks, VideoDifference::TracksDropped, None),
        (source.is_dolby_only, VideoDifference::DolbyVision, None),
        (DAMAGE.iter().any(|sign| log.contains(sign)), VideoDifference::Damaged, None),
        (has_sound(input.media) && !has_sound(made), VideoDifference::NoSound, None),
        (duration_ms.abs_diff(planned_ms) > TOLERANCE_MS + frame_ms, VideoDifference::Length, change(lengths)),
        (made.size() != plan.frame, VideoDifference::Size, change(sizes)),
        (rate.abs_diff(plan.rate) > plan.rate / 50, VideoDifference::Rate, change(rates)),
    ];
    checks
        .into_iter()
        .filter(|(differs, ..)| *differs)
        .map(|(_, kind, detail)| VideoWarning::new(kind, detail))
        .collect()
}
