//! The colours that words lie on. Over a photo they are pale or deep, since a flat mid-tone looks pasted on.

use std::ops::Range;

use shaping::Area;

use crate::color::contrast;
use crate::looks::api::Look;
use crate::looks::block::{Block, Mark};
use crate::looks::column::Manner;
use crate::looks::headline::Tape;
use crate::looks::oklch::{Oklch, legible, oklch};
use crate::looks::palette::Tone;
use crate::looks::shapes::{between, rectangle};
use crate::looks::sheet::Sheet;
use crate::{CONTRAST_MIN, Rgb};

/// By lightness.
const MID_TONES: Range<f32> = 0.42..0.87;
/// The hues from green to purple, which glare when they are bright.
const COOL_HUES: Range<f32> = 122.0..355.0;
const CHROMA_MAX: f32 = 0.15;
/// What a strip of tape grows by above and below its words, and what all strips together may.
const TAPE_PADDING: f32 = 12.0;
const TAPE_GROWTH_MAX: f32 = 72.0;
/// The part of that growth which the words make room for. The rest takes the place of a plate's padding.
const TAPE_ROOM: f32 = 40.0;

/// For all of a Reel's scenes, and its closing card.
pub fn tone(sheet: &Sheet<'_>, look: Look) -> Tone {
    let paper = sheet.palette.paper;
    let is_mid = MID_TONES.contains(&Oklch::of(sheet.tone.ground).lightness);
    match look {
        Look::Poster => {
            let Tape { stressed, ink, .. } = tape(sheet);
            Tone { patch: stressed, on_patch: ink, ..paper }
        }
        Look::Editorial => {
            let patch = deep(Oklch::of(paper.stress), paper.ground);
            Tone { patch, on_patch: paper.ground, ..paper }
        }
        Look::Classic if is_mid => sheet.palette.dark,
        Look::Soft if is_mid => paper,
        Look::Clean if is_mid => Tone { patch: tint(Oklch::of(paper.patch)), on_patch: paper.ink, ..paper }.legible(),
        Look::Classic | Look::Soft | Look::Clean => sheet.tone,
    }
}

fn tint(color: Oklch) -> Rgb {
    oklch(0.86, color.chroma.min(0.09), color.hue)
}

/// A dark shade of the colour, on which the ink can be read.
fn deep(color: Oklch, ink: Rgb) -> Rgb {
    let chroma = color.chroma.min(if color.turns_muddy() { 0.03 } else { 0.1 });
    legible(oklch(0.38, chroma, color.hue), ink, CONTRAST_MIN)
}

/// A warm colour carries black words, and a cool one is made deep for cream ones.
fn tape(sheet: &Sheet<'_>) -> Tape {
    let [bright, cream, black] = sheet.palette.dark.art;
    let stress = sheet.palette.tone(sheet.variation).stress;
    let is_fit = contrast(stress, black) >= CONTRAST_MIN && !Oklch::of(stress).is_grey();
    let is_cool = COOL_HUES.contains(&Oklch::of(bright).hue);
    let accent = Oklch::of(if is_fit && !is_cool { stress } else { bright });
    if is_cool {
        return Tape { plain: black, stressed: deep(accent, cream), ink: cream };
    }
    let tamed = oklch(accent.lightness, accent.chroma.min(CHROMA_MAX), accent.hue);
    Tape { plain: cream, stressed: legible(tamed, black, CONTRAST_MIN), ink: black }
}

/// Sets each line on its own strip of tape, with room for accents.
pub fn taped(sheet: &mut Sheet<'_>, area: Area, manner: Manner) -> Block {
    let manner = Manner { tone: sheet.palette.dark, tape: Some(tape(sheet)), ..manner };
    let mut block = sheet.set(Area { height: area.height - TAPE_ROOM, ..area }, manner);
    let strips = block.marks.iter().filter_map(|((_, y), mark)| match mark {
        Mark::Fill(Some(path), _) => Some(y + path.bounds().top()),
        _ => None,
    });
    let tops: Vec<f32> = strips.collect();
    let padding = TAPE_PADDING.min(TAPE_GROWTH_MAX / 2.0 / tops.len().max(1) as f32);
    for ((_, y), mark) in &mut block.marks {
        let mut within = *y;
        if let Mark::Fill(Some(path), color) = mark {
            let strip = path.bounds();
            within += strip.top() + 1.0;
            let grown = between(strip.left(), strip.top(), strip.right(), strip.bottom()).inset(-padding);
            *mark = Mark::Fill(rectangle(grown), *color);
        }
        *y += padding * (2.0 * tops.iter().filter(|top| **top <= within).count() as f32 - 1.0);
    }
    block.height += 2.0 * padding * tops.len() as f32;
    block
}
