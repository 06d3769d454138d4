//! Pictures that ffmpeg lays over a video. They are sent uncompressed in a Matroska stream, which gives each its own time, so
//! a picture is sent once however long it stays.

use domain::media::Rect;

const EBML: &[u8] = b"\x1a\x45\xdf\xa3";
const DOC_TYPE: &[u8] = b"\x42\x82";
const SEGMENT_OF_UNKNOWN_SIZE: &[u8] = b"\x18\x53\x80\x67\x01\xff\xff\xff\xff\xff\xff\xff";
const INFO: &[u8] = b"\x15\x49\xa9\x66";
const TIMESTAMP_SCALE: &[u8] = b"\x2a\xd7\xb1";
const TRACKS: &[u8] = b"\x16\x54\xae\x6b";
const TRACK_ENTRY: &[u8] = b"\xae";
const TRACK_NUMBER: &[u8] = b"\xd7";
const TRACK_TYPE: &[u8] = b"\x83";
const CODEC_ID: &[u8] = b"\x86";
const VIDEO: &[u8] = b"\xe0";
const PIXEL_WIDTH: &[u8] = b"\xb0";
const PIXEL_HEIGHT: &[u8] = b"\xba";
const FOURCC: &[u8] = b"\x2e\xb5\x24";
const CLUSTER: &[u8] = b"\x1f\x43\xb6\x75";
const TIMESTAMP: &[u8] = b"\xe7";
const SIMPLE_BLOCK: &[u8] = b"\xa3";
/// A key frame of track 1, at its cluster's time.
const BLOCK_HEADER: &[u8] = b"\x81\x00\x00\x80";

/// ffmpeg's second input.
#[derive(Debug, Clone, Copy)]
pub struct Overlay(Rect);

impl Overlay {
    /// Its pictures fill this part of the video.
    pub const fn new(area: Rect) -> Self {
        Self(area)
    }

    /// The part of a filter graph between two labels. The video must be BT.709 with limited range.
    pub fn filter(&self, from: &str, to: &str) -> String {
        let Rect { left, top, .. } = self.0;
        format!(
            "[1:v]scale=out_color_matrix=bt709:out_range=tv,format=yuva420p[over];\
             [{from}][over]overlay={left}:{top}:eof_action=pass[{to}]"
        )
    }

    /// The start of the stream.
    pub fn header(&self) -> Vec<u8> {
        let (width, height) = (number(PIXEL_WIDTH, self.0.size.width), number(PIXEL_HEIGHT, self.0.size.height));
        let video = element(VIDEO, &[&width, &height, &element(FOURCC, &[b"RGBA"])]);
        let codec = element(CODEC_ID, &[b"V_UNCOMPRESSED"]);
        let track = element(TRACK_ENTRY, &[&number(TRACK_NUMBER, 1), &number(TRACK_TYPE, 1), &codec, &video]);
        let start = element(EBML, &[&element(DOC_TYPE, &[b"matroska"])]);
        let in_milliseconds = element(INFO, &[&number(TIMESTAMP_SCALE, 1_000_000)]);
        [start, SEGMENT_OF_UNKNOWN_SIZE.to_vec(), in_milliseconds, element(TRACKS, &[&track])].concat()
    }

    /// A picture that stays until the next one. The first must be at 0, and the last must be clear.
    pub fn picture(at_ms: u32, rgba: &[u8]) -> Vec<u8> {
        element(CLUSTER, &[&number(TIMESTAMP, at_ms), &element(SIMPLE_BLOCK, &[BLOCK_HEADER, rgba])])
    }
}

fn number(id: &[u8], value: u32) -> Vec<u8> {
    element(id, &[&value.to_be_bytes()])
}

fn element(id: &[u8], parts: &[&[u8]]) -> Vec<u8> {
    let length: u64 = parts.iter().map(|part| part.len() as u64).sum();
    // the first byte says that the length takes eight
    let mut element = [id, (length | (1 << 56)).to_be_bytes().as_slice()].concat();
    parts.iter().for_each(|part| element.extend_from_slice(part));
    element
}
