//! The characters and widths of a PDF font (ISO 32000-1, 9.6 and 9.7).

use std::collections::BTreeMap;

use lopdf::{Dictionary, Document, Encoding, Object, dictionary};

use super::pdf::numbers;

/// For the standard fonts, which list no widths.
const AVERAGE_WIDTH: f32 = 500.0;
const RANGES_MAX: usize = 4_096;

pub(super) struct Font<'a> {
    pub code_bytes: usize,
    encoding: Option<Encoding<'a>>,
    /// For a simple font's codes that `encoding` doesn't map.
    named: Vec<Option<String>>,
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
        // where `lopdf` can't read an encoding, it takes glyph numbers for letters
        let is_usable = |encoding: &Encoding<'_>| !matches!(encoding, Encoding::OneByteEncoding(_));
        let encoding = get(font, b"Encoding");
        let changes = encoding.and_then(|encoding| encoding.as_dict().ok());
        let base =
            changes.map_or(encoding, |changes| get(changes, b"BaseEncoding")).and_then(|base| base.as_name().ok());
        // Ghostscript leaves out the encoding of TrueType fonts from Windows
        let is_true_type = get(font, b"Subtype").and_then(|kind| kind.as_name().ok()) == Some(b"TrueType");
        let base = base.unwrap_or(if is_true_type { b"WinAnsiEncoding" } else { b"StandardEncoding" });
        let differences = changes.map_or(&[][..], |changes| list(changes, b"Differences"));
        Self {
            code_bytes: if composite.is_some() { 2 } else { 1 },
            encoding: font.get_font_encoding_with_limit(document, tabular::BYTES_MAX).ok().filter(is_usable),
            named: if composite.is_some() { Vec::new() } else { named(document, base, differences) },
            widths: widths.into_iter().collect(),
            default_width: composite.map_or(AVERAGE_WIDTH, |font| {
                get(font, b"DW").and_then(|width| width.as_float().ok()).unwrap_or(1000.0)
            }),
            unit: numbers(list(font, b"FontMatrix")).first().copied().unwrap_or(0.001),
        }
    }

    pub fn text(&self, code: &[u8]) -> Option<String> {
        let is_unknown =
            |c: char| matches!(c, '\u{FFFD}' | '\u{E000}'..='\u{F8FF}') || (c.is_control() && !c.is_whitespace());
        let is_known = |text: &String| !text.is_empty() && !text.contains(is_unknown);
        let mapped = self.encoding.as_ref().and_then(|encoding| encoding.bytes_to_string(code).ok()).filter(is_known);
        let text = mapped.or_else(|| self.named.get(usize::from(*code.first()?))?.clone().filter(is_known))?;
        let is_ligature = |c: char| matches!(c, '\u{FB00}'..='\u{FB06}');
        Some(if text.contains(is_ligature) { tabular::text::fold(&text) } else { text })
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

/// The text of each code of a simple font. `lopdf` would drop all `differences` if it doesn't know one glyph's name.
fn named(document: &Document, base: &[u8], differences: &[Object]) -> Vec<Option<String>> {
    let decode = |encoding: Object, codes: &[u8]| -> Vec<Option<String>> {
        let (is_name, font) = (encoding.as_name().is_ok(), dictionary! { "Type" => "Font", "Encoding" => encoding });
        let encoding = font.get_font_encoding(document).ok();
        let encoding = encoding.filter(|encoding| is_name || matches!(encoding, Encoding::Differences(_)));
        codes.iter().map(|code| encoding.as_ref()?.bytes_to_string(&[*code]).ok()).collect()
    };
    // names such as `adieresis`, `uni00E4` and `f_i.liga` (Adobe Glyph List Specification)
    let letter = |name: &str| match name.strip_prefix("uni").and_then(|hex| u32::from_str_radix(hex, 16).ok()) {
        Some(unit) => char::from_u32(unit).map(String::from),
        None => decode(dictionary! { "Differences" => vec![0.into(), name.into()] }.into(), &[0]).pop()?,
    };
    let (mut texts, mut code) = (decode(Object::Name(base.to_vec()), &Vec::from_iter(0..=u8::MAX)), 0_usize);
    for item in differences.iter().take(2 * texts.len()) {
        let Ok(name) = item.as_name().map(String::from_utf8_lossy) else {
            code = item.as_i64().ok().and_then(|first| first.try_into().ok()).unwrap_or(usize::MAX);
            continue;
        };
        // TeX names a glyph after its code
        if let Some(text) = texts.get_mut(code).filter(|_| name != format!("a{code}")) {
            *text = name.split('.').take(1).flat_map(|name| name.split('_')).take(4).map(letter).collect();
        }
        code = code.saturating_add(1);
    }
    texts
}
