//! Draws an SVG logo as a PNG.
//!
//! The renderer never sees the file. It gets a copy of the shapes, with styles and `use` elements resolved and within limits,
//! so nothing can refer to another file or multiply the work. Filters and patterns are left out.

use std::collections::HashMap;

use percent_encoding::{AsciiSet, CONTROLS, percent_decode_str, utf8_percent_encode};
use resvg::{tiny_skia, usvg};
use url::Url;

use crate::css::{self, Sheet};
use crate::dom::{Dom, Node, escaped};

/// The longer side of the PNG, in pixels.
const SIDE: f32 = 600.0;
const BYTES_MAX: usize = 500_000;
/// A drawing in a page becomes part of the proposal.
const EMBEDDED_MAX: usize = 60_000;
const ELEMENTS_MAX: usize = 2_000;
const DEPTH_MAX: usize = 16;
/// Each of these is drawn apart, with all the shapes of its mask.
const LAYERS_MAX: usize = 100;
const MASK_SHAPES_MAX: usize = 100;
const PREFIX: &str = "data:image/svg+xml,";
const ESCAPED: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b'#').add(b'%').add(b'?').add(b'<').add(b'>');
const ELEMENTS: &str =
    "svg g defs path rect circle ellipse line polyline polygon linearGradient radialGradient stop clipPath mask";
const ATTRIBUTES: &str = "id d x y x1 y1 x2 y2 cx cy r rx ry fx fy width height points offset transform viewBox \
    preserveAspectRatio gradientUnits gradientTransform spreadMethod clipPathUnits maskUnits maskContentUnits";
/// A style sheet or an attribute may set these.
const PROPERTIES: &str = "color fill fill-rule fill-opacity clip-rule stop-color stop-opacity stroke stroke-width \
    stroke-opacity stroke-linecap stroke-linejoin mask-type";
const LAYERS: [&str; 3] = ["clip-path", "mask", "opacity"];

/// Whether a file starts like an SVG.
pub fn is_svg(file: &[u8]) -> bool {
    let start = String::from_utf8_lossy(file.get(..2_000).unwrap_or(file));
    start.trim_start_matches('\u{feff}').trim_start().starts_with('<')
        && start.contains("<svg")
        && !start.contains("<html")
}

/// The file in the `data:` URL of a logo that is drawn in its page.
pub fn embedded(url: &str) -> Option<Vec<u8>> {
    Some(percent_decode_str(url.strip_prefix(PREFIX)?).collect())
}

/// The drawing without its margins. `None` if it is empty or past a limit, or has text or photos, which would be missing.
pub fn to_png(file: &[u8]) -> Option<Vec<u8>> {
    let mut dom = Dom::parse(&String::from_utf8_lossy(Some(file).filter(|file| file.len() <= BYTES_MAX)?));
    let base = Url::parse("about:blank").ok()?;
    let sheets: Vec<Sheet> = dom.named("style").map(|(at, _)| Sheet::parse(&dom.source(at), &base)).collect();
    css::apply(&mut dom, &sheets.iter().collect::<Vec<_>>(), &base);
    let shapes = shapes(&dom, dom.named("svg").next()?.0)?;
    let tree = usvg::Tree::from_str(&shapes, &usvg::Options::default(), &usvg::Resolvers::default()).ok()?;
    let page = tree.size().to_rect(0.0, 0.0)?;
    let area = tree.root().abs_stroke_bounding_box()?.intersect(&page)?;
    let scale = SIDE / area.width().max(area.height());
    // the casts saturate
    let [width, height] = [area.width(), area.height()].map(|side| (side * scale).min(SIDE).round() as u32);
    let mut canvas = tiny_skia::Pixmap::new(width, height)?;
    let placed = tiny_skia::Transform::from_scale(scale, scale).pre_translate(-area.x(), -area.y());
    resvg::render(&tree, placed, &mut canvas.as_mut());
    canvas.encode_png().ok()
}

/// An `svg` element of a page, in the colours that the page gives it.
pub(crate) fn data_url(dom: &Dom, at: usize) -> Option<Url> {
    let shapes = shapes(dom, at).filter(|shapes| shapes.len() <= EMBEDDED_MAX)?;
    Url::parse(&format!("{PREFIX}{}", utf8_percent_encode(&shapes, ESCAPED))).ok()
}

fn shapes(dom: &Dom, root: usize) -> Option<String> {
    let ids = dom.elements().rev().filter(|(_, node)| node.has("id")).map(|(at, node)| (node.get("id"), at)).collect();
    let mut copy = Copy { dom, ids, text: String::new(), elements: 0, layers: 0, mask_shapes: 0 };
    copy.element(root, Place::default())?;
    Some(copy.text)
}

struct Copy<'a> {
    dom: &'a Dom,
    ids: HashMap<&'a str, usize>,
    text: String,
    elements: usize,
    layers: usize,
    mask_shapes: usize,
}

#[derive(Debug, Clone, Copy, Default)]
struct Place {
    depth: usize,
    is_in_mask: bool,
    is_used: bool,
}

impl Copy<'_> {
    fn target(&self, node: &Node) -> Option<usize> {
        let link = node.attribute("href").or_else(|| node.attribute("xlink:href"))?;
        self.ids.get(link.strip_prefix('#')?).copied()
    }

    fn element(&mut self, at: usize, place: Place) -> Option<()> {
        let node = self.dom.node(at);
        self.elements += 1;
        self.mask_shapes += usize::from(place.is_in_mask);
        let is_within_limits = self.elements <= ELEMENTS_MAX
            && self.text.len() <= BYTES_MAX
            && place.depth <= DEPTH_MAX
            && self.layers <= LAYERS_MAX
            && self.mask_shapes <= MASK_SHAPES_MAX;
        if !is_within_limits || node.is(&["text", "image", "img"]) {
            return None;
        }
        let inner = Place {
            depth: place.depth + 1,
            is_in_mask: place.is_in_mask || node.is(&["mask", "clippath"]),
            is_used: false,
        };
        let name = match node.name.as_str() {
            _ if node.style.get("display") == "none" || node.get("display") == "none" => return Some(()),
            "symbol" if place.is_used => "svg",
            // a clip path can't have groups
            "use" if place.is_in_mask => return self.element(self.target(node)?, inner),
            "a" | "switch" | "use" => "g",
            // the tokenizer has changed the names to lower case
            other => match ELEMENTS.split(' ').find(|name| name.eq_ignore_ascii_case(other)) {
                Some(name) => name,
                None => return Some(()),
            },
        };
        self.text.extend(["<", name]);
        self.attributes(at, place);
        self.text.push('>');
        match self.target(node) {
            Some(target) if node.name == "use" => self.element(target, Place { is_used: true, ..inner })?,
            // a gradient may take its stops from another
            target => {
                let parent = target.filter(|_| name.ends_with("Gradient") && node.end == at + 1).unwrap_or(at);
                for (child, _) in self.dom.children(parent).filter(|(_, child)| !child.name.is_empty()) {
                    self.element(child, inner)?;
                }
            }
        }
        self.text.extend(["</", name, ">"]);
        Some(())
    }

    fn attributes(&mut self, at: usize, place: Place) {
        let (dom, is_root) = (self.dom, place.depth == 0);
        let node = dom.node(at);
        let own =
            |at: usize, name: &str| css::value(dom, at, name).or_else(|| css::filled(dom, at, dom.node(at).get(name)));
        let mut all: Vec<(&str, Option<String>)> = Vec::new();
        for name in ATTRIBUTES.split_whitespace() {
            let value = node.attribute(&name.to_ascii_lowercase());
            let value = match name {
                // the page's layout decides the size, and a sprite's symbol has the view box
                "width" | "height" if is_root && node.has("viewbox") => None,
                "viewBox" if is_root && value.is_none() => {
                    dom.inside(at).find_map(|node| self.target(node)).and_then(|at| dom.node(at).attribute("viewbox"))
                }
                "transform" if node.name == "use" => {
                    let [x, y] = ["x", "y"].map(|name| css::pixels(node.get(name)).unwrap_or(0.0));
                    all.push((name, Some(format!("{} translate({x} {y})", value.unwrap_or_default()))));
                    continue;
                }
                _ => value,
            };
            all.push((name, value.map(str::to_owned)));
        }
        for name in PROPERTIES.split_whitespace() {
            let reach = if is_root { usize::MAX } else { 1 };
            all.push((
                name,
                dom.upwards(at).take(reach).find_map(|(at, _)| own(at, name).filter(|value| value != "inherit")),
            ));
        }
        // a mask in a mask would multiply the work
        for name in LAYERS.into_iter().filter(|_| !place.is_in_mask && !is_root && !node.is(&["mask", "clippath"])) {
            let value = own(at, name).filter(|value| value != "1");
            self.layers += usize::from(value.is_some());
            all.push((name, value));
        }
        all.push(("xmlns", is_root.then(|| "http://www.w3.org/2000/svg".to_owned())));
        for (name, value) in all.into_iter().filter_map(|(name, value)| Some((name, value?))) {
            let value = value.replace("currentcolor", "currentColor").replace(char::is_control, " ");
            self.text.extend([" ", name, "=\"", &escaped(&value), "\""]);
        }
    }
}
