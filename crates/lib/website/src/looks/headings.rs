//! The kind of type that a page sets its headings in.

use std::collections::BTreeMap;

use crate::dom::Dom;
use crate::{css, fonts, words};

const TEXTS_MAX: usize = 2_000;
/// Words in the names of font families. A generic fallback can't tell these kinds apart.
const FAMILIES: [(Typeface, &str); 4] = [
    (
        Typeface::Heavy,
        "condensed narrow compressed slab black stencil oswald bebas* anton impact league_gothic fjalla teko staatliches",
    ),
    (Typeface::Fine, "playfair* bodoni didot prata abril italiana gilda serif_display instrument_serif"),
    (Typeface::Round, "round* script hand handwriting brush comic quicksand nunito comfortaa fredoka baloo fraunces"),
    (Typeface::Serif, "garamond cormorant* baskerville caslon cinzel"),
];
const LIGHT_MAX: u32 = 300;
const BOLD: u32 = 700;
const BLACK: u32 = 900;
/// In pixels, at a size of 16.
const WIDE_SPACING: f32 = 1.5;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Typeface {
    /// Condensed, slab or in bold capitals.
    Heavy,
    /// A serif with high contrast, or a light or widely spaced sans serif.
    Fine,
    /// Rounded or handwritten.
    Round,
    Serif,
    Plain,
}

impl Typeface {
    /// That of most headings, the larger ones counting more. `None` if the page leaves them to the browser.
    pub fn read(dom: &Dom) -> Option<Self> {
        let mut counts: BTreeMap<Self, usize> = BTreeMap::new();
        for (at, node) in dom.all().filter(|(_, node)| node.name.is_empty() && node.letters > 0).take(TEXTS_MAX) {
            let Some(level) = dom.ancestors(at).find_map(|(_, node)| node.heading_level()) else { continue };
            if let Some(typeface) = Self::of_text(dom, at) {
                *counts.entry(typeface).or_default() += node.letters * 4_usize.saturating_sub(level.into()).pow(2);
            }
        }
        counts.into_iter().max_by_key(|(_, count)| *count).map(|(typeface, _)| typeface)
    }

    fn of_text(dom: &Dom, at: usize) -> Option<Self> {
        let stack = css::inherited(dom, at, "font-family")?;
        let family = fonts::family(&stack).map(|name| words::spaced(&name));
        let named = FAMILIES.iter().find(|(_, names)| family.as_ref().is_some_and(|family| words::has(family, names)));
        if let Some((typeface, _)) = named {
            return Some(*typeface);
        }
        let text = &dom.node(at).text;
        let is_capitals = css::inherited(dom, at, "text-transform").is_some_and(|value| value == "uppercase")
            || (text.contains(char::is_uppercase) && !text.contains(char::is_lowercase));
        let spacing = css::inherited(dom, at, "letter-spacing").and_then(|value| css::pixels(&value)).unwrap_or(0.0);
        let weight = weight(dom, at);
        let generic = stack.rsplit([',', ' ']).next().unwrap_or_default().to_ascii_lowercase();
        Some(match generic.as_str() {
            "cursive" => Self::Round,
            "serif" => Self::Serif,
            _ if weight >= BLACK || (weight >= BOLD && is_capitals) => Self::Heavy,
            _ if weight <= LIGHT_MAX || (weight < BOLD && spacing >= WIDE_SPACING) => Self::Fine,
            _ => Self::Plain,
        })
    }
}

/// Browsers make a heading bold, whatever the elements around it say.
fn weight(dom: &Dom, at: usize) -> u32 {
    let within = dom.ancestors(at).position(|(_, node)| node.heading_level().is_some()).map_or(0, |depth| depth + 1);
    match dom.ancestors(at).take(within).find_map(|(at, _)| css::value(dom, at, "font-weight")).as_deref() {
        None | Some("bold" | "bolder") => BOLD,
        Some("lighter") => LIGHT_MAX,
        Some(value) => value.parse().unwrap_or(400),
    }
}
