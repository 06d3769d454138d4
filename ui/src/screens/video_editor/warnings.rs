//! Says how a new video differs from what was asked for.

use contract::ffmpeg::{VideoDifference, VideoWarning};

use crate::frame::context::Toaster;

/// Routine conversions share a message that goes by itself. The others stay until they are closed.
pub fn show_warnings(toaster: &Toaster, warnings: &[VideoWarning]) {
    let (routine, serious): (Vec<_>, Vec<_>) = warnings
        .iter()
        .partition(|warning| matches!(warning.kind, VideoDifference::HdrConverted | VideoDifference::TracksMixed));
    let text = |warnings: Vec<&VideoWarning>| {
        warnings.into_iter().map(|warning| toaster.texts.video_editor.warning(warning)).collect::<Vec<_>>().join(" ")
    };
    if !routine.is_empty() {
        toaster.say(text(routine));
    }
    if !serious.is_empty() {
        toaster.complain(text(serious));
    }
}
