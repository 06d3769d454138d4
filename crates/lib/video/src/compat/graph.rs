//! The ffmpeg filter graph of an edit. Nothing that a user wrote goes into it.

use std::fmt::Write as _;

use domain::clip::{Clip, Shape};
use domain::media::Size;

/// Converts PQ or HLG to BT.709. It needs an ffmpeg with zimg.
const TONE_MAP: &str = "zscale=t=linear:npl=100,format=gbrpf32le,zscale=p=bt709,tonemap=hable:desat=0,\
                        zscale=t=bt709:m=bt709:r=tv";
/// Avoids a click at each cut.
const FADE_MS: u32 = 10;

#[deprecated(note = "it ignores pixel shape and further sound tracks; use the command `edit_video`")]
#[derive(Debug, Clone)]
pub struct Graph<'a> {
    pub clip: &'a Clip,
    /// Of the input, as it is shown.
    pub size: Size,
    /// The input's frames in a thousand seconds; 0 if unknown.
    pub rate: u32,
    pub has_audio: bool,
    pub shape: Option<Shape>,
    pub position: u8,
    pub tone_map: bool,
}

impl Graph<'_> {
    /// Where ffmpeg must seek to in its input. The graph's times count from there.
    pub fn seek_ms(&self) -> u32 {
        self.clip.spans().first().map_or(0, |span| span.start_ms)
    }

    /// H.264 needs even sides.
    pub fn output(&self) -> Size {
        let even = |side: u32| (side & !1).max(2);
        let whole = Size::new(even(self.size.width), even(self.size.height));
        self.shape.map_or(whole, |shape| shape.output(self.size))
    }

    /// Its outputs are `[v]`, and `[a]` if there is sound. `subtitles` is the loopback URL of an ASS script.
    pub fn build(&self, subtitles: Option<&str>) -> String {
        let spans = self.clip.spans();
        let labels = |name: &str| (0..spans.len()).map(|index| format!("[{name}{index}]")).collect::<String>();
        // a screen recording has no frames while nothing moves, but cuts and subtitles need them
        let rate = match self.rate {
            ..23_000 => 30_000,
            rate => rate.min(60_000),
        };
        let mut graph = format!("[0:v:0]fps={rate}/1000:start_time=0,split={}{};", spans.len(), labels("v"));
        if self.has_audio {
            let _ = write!(graph, "[0:a:0]aresample=async=1:first_pts=0,apad,asplit={}{};", spans.len(), labels("a"));
        }
        let mut parts = String::new();
        for (index, span) in spans.iter().enumerate() {
            let times = format!("{}ms:{}ms", span.start_ms - self.seek_ms(), span.end_ms - self.seek_ms());
            let _ = write!(graph, "[v{index}]trim={times},setpts=PTS-STARTPTS[w{index}];");
            let _ = write!(parts, "[w{index}]");
            if self.has_audio {
                let fade_out = span.duration_ms().saturating_sub(FADE_MS);
                let fades = format!("afade=d={FADE_MS}ms,afade=t=out:st={fade_out}ms:d={FADE_MS}ms");
                let _ = write!(graph, "[a{index}]atrim={times},asetpts=PTS-STARTPTS,{fades}[b{index}];");
                let _ = write!(parts, "[b{index}]");
            }
        }
        let audio = if self.has_audio { "1[w][a]" } else { "0[w]" };
        let _ = write!(graph, "{parts}concat=n={}:a={audio};[w]fps={rate}/1000,", spans.len());
        let (Size { width, height }, output) = (self.size, self.output());
        if let Some(frame) = self.shape.map(|shape| shape.frame(self.size, self.position)) {
            // as fractions, because stored pixels may not be square
            let size = format!("iw*{}/{width}:ih*{}/{height}", frame.size.width, frame.size.height);
            let _ = write!(graph, "crop={size}:iw*{}/{width}:ih*{}/{height},", frame.left, frame.top);
        }
        let _ = write!(graph, "scale={}:{},setsar=1,", output.width, output.height);
        if self.tone_map {
            let _ = write!(graph, "{TONE_MAP},");
        }
        graph.push_str("format=yuv420p");
        if let Some(url) = subtitles {
            let _ = write!(graph, ",subtitles='{}'", url.replace(':', "\\:"));
        }
        graph + "[v]"
    }
}
