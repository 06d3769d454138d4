//! Subtitles in the format that libass draws.

use std::fmt::Write as _;

use domain::clip::{Layout, captions};
use domain::document::subtitles::Sentence;
use domain::media::Size;

/// Bold white text with a black outline, for a picture of this size.
#[deprecated(note = "draw subtitles with `cards::subtitles`, and pass them as an `overlay::Overlay`")]
pub fn script(sentences: &[Sentence], size: Size) -> String {
    let (Size { width, height }, layout) = (size, Layout::of(size));
    let part = |whole: u32, thousandths: u32| u64::from(whole) * u64::from(thousandths) / 1_000;
    let (font, side, bottom) = (part(width, layout.font_size), part(width, layout.side), part(height, layout.bottom));
    let outline = font.div_ceil(14);
    // with the encoding -1, each line has the direction of its own script
    let mut script = format!(
        "[Script Info]\nScriptType: v4.00+\nPlayResX: {width}\nPlayResY: {height}\nScaledBorderAndShadow: yes\n\n\
         [V4+ Styles]\n\
         Format: Name, Fontname, Fontsize, PrimaryColour, OutlineColour, Bold, ScaleX, ScaleY, BorderStyle, Outline, \
         Shadow, Alignment, MarginL, MarginR, MarginV, Encoding\n\
         Style: Default,Arial,{font},&H00FFFFFF,&H00000000,-1,100,100,1,{outline},0,2,{side},{side},{bottom},-1\n\n\
         [Events]\nFormat: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text\n"
    );
    for caption in sentences.iter().flat_map(|sentence| captions(sentence, layout.columns)) {
        let (start, end, text) = (time(caption.start_ms), time(caption.end_ms), escape(&caption.text));
        let _ = writeln!(script, "Dialogue: 0,{start},{end},Default,,0,0,0,,{text}");
    }
    script
}

fn time(ms: u32) -> String {
    format!("{}:{:02}:{:02}.{:02}", ms / 3_600_000, ms / 60_000 % 60, ms / 1_000 % 60, ms / 10 % 100)
}

/// A backslash has no escape, but means nothing before an invisible word joiner.
fn escape(text: &str) -> String {
    // libass would draw a box for a colour emoji
    let text = text.replace(|c| matches!(c, '\u{1f000}'..='\u{1faff}' | '\u{fe0f}'), "");
    let text = text.replace('\\', "\\\u{2060}").replace('{', "\\{").replace('}', "\\}");
    text.replace('\n', "\\N").replace(char::is_control, " ")
}
