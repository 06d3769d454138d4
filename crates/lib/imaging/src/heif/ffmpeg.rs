//! Decodes the tiles of an image as the frames of a video, and puts them together. ffmpeg never sees the container: most of its
//! versions can't open HEIC, or return a single tile.

use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::path::Path;

use image::{DynamicImage, RgbImage};

use super::boxes::Reader;
use super::container::{Codec, Colour, Container, Picture, Tiles};
use super::process::{folder, run, system};
use super::wrong_size;
use crate::{Error, FILE_MAX, Problem};

/// Pixels by which an encoder may pad a side, and a decoder align it.
const PADDING: u32 = 128;
const START_CODE: [u8; 4] = [0, 0, 0, 1];
/// An HEVC unit that makes the next tile independent of this one.
const END_OF_SEQUENCE: [u8; 2] = [36 << 1, 1];
/// An AV1 unit that begins a frame.
const TEMPORAL_DELIMITER: [u8; 2] = [0x12, 0];
/// The same option since ffmpeg 5.1, and before it.
const FRAME_TIMING: [&str; 2] = ["-fps_mode", "-vsync"];
/// What ffmpeg says when it lacks an option or a decoder.
const UNABLE: [&str; 4] =
    ["unrecognized option", "not found for input stream", "no decoder found", "hardware accelerated av1"];

/// The image before its transforms. `None` if this ffmpeg has no decoder for it.
pub(super) fn decode(
    program: &Path,
    container: &Container<'_>,
    picture: &Picture<'_>,
) -> Result<Option<DynamicImage>, Error> {
    let Some(colours) = layer(program, container, picture, &to_rgb(&picture.colour))? else { return Ok(None) };
    let Some((alpha, premultiplied)) = container.alpha()? else { return Ok(Some(colours.into())) };
    let filter = "extractplanes=y,scale=in_range=pc:out_range=pc";
    let Some(alpha) = layer(program, container, &alpha, filter)? else { return Ok(None) };
    if alpha.dimensions() != colours.dimensions() {
        return Err(wrong_size(alpha.dimensions(), colours.dimensions()));
    }
    let mut image = DynamicImage::from(colours).into_rgba8();
    for (pixel, alpha) in image.pixels_mut().zip(alpha.pixels()) {
        let ([red, green, blue, _], [alpha, ..]) = (pixel.0, alpha.0);
        let divisor = if premultiplied { u16::from(alpha).max(1) } else { 255 };
        let plain = |value: u8| u8::try_from(u16::from(value) * 255 / divisor).unwrap_or(u8::MAX);
        pixel.0 = [plain(red), plain(green), plain(blue), alpha];
    }
    Ok(Some(image.into()))
}

/// The filter that converts to RGB. The container's colour codes override those of the stream.
fn to_rgb(colour: &Colour<'_>) -> String {
    let matrix = match colour.codes.map(|codes| codes.matrix) {
        Some(1) => "bt709",
        Some(5 | 6) => "bt601",
        Some(9) => "bt2020",
        _ => "auto",
    };
    let range = colour.codes.map_or("auto", |codes| if codes.full_range { "pc" } else { "tv" });
    format!("scale=in_color_matrix={matrix}:in_range={range}:flags=bicubic+accurate_rnd+full_chroma_int")
}

fn layer(
    program: &Path,
    container: &Container<'_>,
    picture: &Picture<'_>,
    filter: &str,
) -> Result<Option<RgbImage>, Error> {
    let Some(tiles) = container.tiles(picture)? else { return Ok(None) };
    let (format, stream) = match &tiles.codec {
        Codec::Hevc(records) => ("hevc", annex_b(records, &tiles.data)),
        Codec::Av1 => ("ivf", ivf(&tiles)),
    };
    let folder = folder()?;
    std::fs::write(folder.path().join("tiles"), stream.ok_or(Problem::Damaged)?).map_err(system)?;
    // the stream may declare another size than the container
    let pixels = u64::from(tiles.size.0 + PADDING) * u64::from(tiles.size.1 + PADDING);
    for option in FRAME_TIMING {
        let mut command = subprocess::command(program);
        command.args([
            "-nostdin",
            "-hide_banner",
            "-loglevel",
            "error",
            "-xerror",
            "-y",
            "-protocol_whitelist",
            "file",
        ]);
        command.args(["-max_pixels", &pixels.to_string(), "-err_detect", "explode", "-f", format, "-i", "file:tiles"]);
        // by default ffmpeg repeats or drops frames to keep a frame rate, which would put one tile in the place of another
        command.args(["-vf", &format!("{filter},format=rgb24"), option, "passthrough"]);
        command.args(["-frames:v", &tiles.data.len().to_string(), "-c:v", "ppm", "-f", "image2pipe", "file:frames"]);
        if run(&mut command, folder.path(), &UNABLE)? {
            let frames = File::open(folder.path().join("frames")).map_err(system)?;
            return assemble(BufReader::new(frames), &tiles, picture.size).map(Some);
        }
    }
    Ok(None)
}

/// Fails unless every tile is there and has the size that the file declares.
fn assemble(mut frames: impl BufRead, tiles: &Tiles<'_>, (width, height): (u32, u32)) -> Result<RgbImage, Error> {
    let mut image = RgbImage::new(width, height);
    let bytes = |pixels: u32| pixels as usize * 3;
    for (place, _) in (0_u32..).zip(&tiles.data) {
        let size = frame_size(&mut frames).ok_or(Problem::Damaged)?;
        let fits = |decoded: u32, declared: u32| (declared..=declared + PADDING).contains(&decoded);
        if !fits(size.0, tiles.size.0) || !fits(size.1, tiles.size.1) {
            return Err(wrong_size(size, tiles.size));
        }
        let (left, top) = (place % tiles.columns * tiles.size.0, place / tiles.columns * tiles.size.1);
        let mut rows = image.chunks_exact_mut(bytes(width)).skip(top as usize).take(tiles.size.1 as usize);
        let mut line = vec![0; bytes(size.0)];
        for _ in 0..size.1 {
            frames.read_exact(&mut line).map_err(|error| Error::caused(Problem::Damaged, &error))?;
            let row = rows.next().into_iter().flatten().skip(bytes(left)).take(bytes(tiles.size.0));
            row.zip(&line).for_each(|(to, from)| *to = *from);
        }
    }
    Ok(image)
}

/// Reads the three lines of a PPM header.
fn frame_size(frames: &mut impl BufRead) -> Option<(u32, u32)> {
    let mut header = String::new();
    for _ in 0..3 {
        frames.by_ref().take(32).read_line(&mut header).ok()?;
    }
    match header.split_whitespace().collect::<Vec<_>>().as_slice() {
        ["P6", width, height, "255"] => Some((width.parse().ok()?, height.parse().ok()?)),
        _ => None,
    }
}

/// The tiles as an HEVC byte stream (ITU-T H.265, Annex B), each behind its parameter sets (ISO/IEC 14496-15, 8.3.3).
fn annex_b(records: &[Reader<'_>], tiles: &[Vec<u8>]) -> Option<Vec<u8>> {
    let mut stream = Vec::new();
    let mut push = |unit: &[u8]| {
        stream.extend_from_slice(&START_CODE);
        stream.extend_from_slice(unit);
        (stream.len() <= 2 * FILE_MAX).then_some(())
    };
    for (mut record, tile) in records.iter().copied().zip(tiles) {
        record.bytes(21)?;
        let length_size = (record.number(1)? & 3) + 1;
        for _ in 0..record.number(1)? {
            record.bytes(1)?;
            for _ in 0..record.number(2)? {
                let length = record.number(2)?;
                push(record.bytes(length)?)?;
            }
        }
        let mut tile = Reader(tile);
        while !tile.0.is_empty() {
            let length = tile.number(length_size)?;
            push(tile.bytes(length)?)?;
        }
        push(&END_OF_SEQUENCE)?;
    }
    Some(stream)
}

/// The tiles as AV1 frames in an IVF file.
fn ivf(tiles: &Tiles<'_>) -> Option<Vec<u8>> {
    let mut stream = b"DKIF\0\0\x20\0AV01".to_vec();
    for side in [tiles.size.0, tiles.size.1] {
        stream.extend(u16::try_from(side).ok()?.to_le_bytes());
    }
    // frame rate, time scale, frames, reserved
    stream.extend([1, 1, u32::try_from(tiles.data.len()).ok()?, 0].into_iter().flat_map(u32::to_le_bytes));
    for (time, tile) in (0_u64..).zip(&tiles.data) {
        let tile = tile.strip_prefix(&TEMPORAL_DELIMITER).unwrap_or(tile);
        stream.extend(u32::try_from(tile.len() + TEMPORAL_DELIMITER.len()).ok()?.to_le_bytes());
        stream.extend(time.to_le_bytes());
        stream.extend(TEMPORAL_DELIMITER);
        stream.extend_from_slice(tile);
    }
    Some(stream)
}
