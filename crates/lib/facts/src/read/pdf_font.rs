//! The characters and widths of a PDF font (ISO 32000-1, 9.6 and 9.7).

use std::collections::BTreeMap;

use lopdf::{Dictionary, Document, Encoding, Object};

use super::pdf::numbers;

/// For the standard fonts, which list no widths.
const AVERAGE_WIDTH: f32 = 500.0;
const RANGES_MAX: usize = 4_096;

pub(super) struct Font<'a> {
    pub code_bytes: usize,
    encoding: Option<Encoding<'a>>,
    /// By the first code of a range: its last code, and either one width for each code or one for all.
    widths: BTreeMap<i64, (i64, &'a [Object])>,
    default_width: f32,
    unit: f32,
}

impl<'a> Font<'a> {
    pub fn new(document: &'a Document, font: &'a Dictionary) -> Self {
        let resolve = |object: &'a Object| document.dereference(object).map_or(object, |(_, object)| object);
        let get = |parent: &'a Dictionary, key: &[u8]| parent.get(key).ok().map(resolve);
        let list =
            |parent, key: &[u8]| get(parent, key).and_then(|list| list.as_array().ok()).map_or(&[][..], Vec::as_slice);
        let each = |first: i64, widths: &'a [Object]| (first, (first.saturating_add(widths.len() as i64 - 1), widths));
        let composite = list(font, b"DescendantFonts").first().and_then(|font| resolve(font).as_dict().ok());
        let first = get(font, b"FirstChar").and_then(|first| first.as_i64().ok()).unwrap_or(0);
        let mut widths = vec![each(first, list(font, b"Widths"))];
        let mut items = composite.iter().flat_map(|font| list(font, b"W")).map(resolve).take(3 * RANGES_MAX);
        while let (Some(Object::Integer(first)), Some(next)) = (items.next(), items.next()) {
            widths.extend(match next {
                Object::Array(list) => Some(each(*first, list)),
                Object::Integer(last) => items.next().map(|width| (*first, (*last, std::slice::from_ref(width)))),
                _ => None,
            });
        }
        // without a map, `lopdf` would read a composite font's glyph numbers as letters
        let is_usable =
            |encoding: &Encoding<'_>| composite.is_none() || !matches!(encoding, Encoding::OneByteEncoding(_));
        Self {
            code_bytes: if composite.is_some() { 2 } else { 1 },
            encoding: font.get_font_encoding_with_limit(document, tabular::BYTES_MAX).ok().filter(is_usable),
            widths: widths.into_iter().collect(),
            default_width: composite.map_or(AVERAGE_WIDTH, |font| {
                get(font, b"DW").and_then(|width| width.as_float().ok()).unwrap_or(1000.0)
            }),
            unit: numbers(list(font, b"FontMatrix")).first().copied().unwrap_or(0.001),
        }
    }

    pub fn text(&self, code: &[u8]) -> Option<String> {
        let text = self.encoding.as_ref()?.bytes_to_string(code).ok()?;
        let is_unknown = |c: char| c == '\u{FFFD}' || (c.is_control() && !c.is_whitespace());
        let is_ligature = |c: char| matches!(c, '\u{FB00}'..='\u{FB06}');
        let text = if text.contains(is_ligature) { tabular::text::fold(&text) } else { text };
        Some(text).filter(|text| !text.is_empty() && !text.contains(is_unknown))
    }

    /// As a fraction of the font size.
    pub fn width(&self, code: &[u8]) -> f32 {
        let code = code.iter().fold(0, |code, byte| code * 256 + i64::from(*byte));
        let range = self.widths.range(0..=code).next_back().filter(|(_, (last, _))| code <= *last);
        let width =
            range.and_then(|(first, (_, widths))| widths.get(usize::try_from(code - first).ok()?).or(widths.first()));
        width.and_then(|width| width.as_float().ok()).unwrap_or(self.default_width) * self.unit
    }
}
