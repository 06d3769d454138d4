//! The schema of `templates/*.json`, and its limits. Lengths are in units of which a square card has 1080 a side.

use std::ops::RangeInclusive;
use std::sync::LazyLock;

use serde::Deserialize;

use crate::{Align, Error, Scheme, Typeface};

const BYTES_MAX: usize = 16 * 1024;
const FIELDS_MAX: usize = 8;
const NODES_MAX: usize = 48;
const DEPTH_MAX: usize = 2;
const SHAPES_MAX: usize = 8;

/// In the order of a gallery.
const BUILT_IN: [&str; 11] = [
    include_str!("../templates/headline.json"),
    include_str!("../templates/photo_panel.json"),
    include_str!("../templates/statement.json"),
    include_str!("../templates/quote.json"),
    include_str!("../templates/list.json"),
    include_str!("../templates/figure.json"),
    include_str!("../templates/event.json"),
    include_str!("../templates/offer.json"),
    include_str!("../templates/carousel_first.json"),
    include_str!("../templates/carousel_middle.json"),
    include_str!("../templates/carousel_last.json"),
];

/// The built-in templates, in the order of a gallery.
pub fn templates() -> &'static [Template] {
    static PARSED: LazyLock<Vec<Template>> =
        LazyLock::new(|| BUILT_IN.into_iter().filter_map(|json| Template::parse(json).ok()).collect());
    &PARSED
}

pub fn template(id: &str) -> Option<&'static Template> {
    templates().iter().find(|template| template.id == id)
}

#[derive(Debug, Clone)]
pub struct Template {
    pub id: String,
    /// In reading order.
    pub fields: Vec<Field>,
    pub photo: PhotoUse,
    pub scheme: Scheme,
    pub align: Align,
    pub typeface: Typeface,
    pub(crate) layout: Layout,
}

/// Apart from [`Template`], so that none can be made without its checks.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    id: String,
    fields: Vec<Field>,
    photo: PhotoUse,
    scheme: Scheme,
    align: Align,
    typeface: Typeface,
    layout: Layout,
}

#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    pub id: String,
    #[serde(default)]
    pub required: bool,
    /// What still looks good. Longer text gets smaller, and is cut in the end.
    pub max_chars: usize,
    pub kind: FieldKind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FieldKind {
    Line,
    /// Line breaks are kept.
    Text,
    /// One item per line.
    List,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PhotoUse {
    None,
    Optional,
    /// The template is made for a photo, but works without one.
    Expected,
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Layout {
    /// Without it, only a byline shows the photo.
    pub photo: Option<PhotoPlace>,
    /// The share of its room that the text takes before it gets smaller.
    pub fill: f32,
    /// Drawn only where no photo is.
    #[serde(default)]
    pub shapes: Vec<Decoration>,
    /// From top to bottom.
    pub body: Vec<Node>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum PhotoPlace {
    /// Behind the text, which moves to the bottom.
    Background,
    /// Above the text, or beside it on a wide card.
    Panel,
    /// As a panel, with a margin and round corners.
    Inset,
}

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Decoration {
    /// Its centre is given in shares of the card's width and height. With a `line` it is a ring.
    Circle { at: [f32; 2], radius: f32, line: Option<f32>, color: Role },
    /// Rings in the brand's colours around a corner. They shrink to stay clear of the content.
    Rings { at: [f32; 2], radius: f32 },
    /// The brand's colours side by side, along the top edge.
    Stripe { height: f32 },
    /// Along the top edge. In a carousel it grows from slide to slide.
    Bar { height: f32, color: Role },
    /// A rounded sheet under the text, on a border of this colour.
    Sheet { color: Role },
}

#[derive(Debug, Clone, Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Node {
    Text(TextSpec),
    /// Between two visible nodes, the largest gap counts.
    Gap(f32),
    /// Takes the spare height, in proportion to this weight.
    Space(f32),
    /// Without a width it is as wide as the text.
    Rule {
        width: Option<f32>,
        height: f32,
        color: Role,
    },
    /// A slide's headline gives its leading number to a disc of this height. Without one, it is a short rule.
    Number(f32),
    /// An opening quotation mark of this height.
    QuoteMark(f32),
    /// The logo at this height, above the brand's name. They leave the footer.
    Brand(f32),
    /// On one baseline if they fit, else stacked.
    Row(Vec<Node>),
    /// Side by side on a wide card, else stacked.
    Columns(Vec<Node>, Vec<Node>),
    /// With the photo as a round portrait.
    Byline(Vec<Node>),
}

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TextSpec {
    pub field: String,
    pub font: FontRole,
    /// The smallest and the largest.
    pub size: [f32; 2],
    pub color: Role,
    /// The text gets smaller before it takes more lines than this.
    pub lines: Option<usize>,
    pub mark: Option<Mark>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum FontRole {
    Display,
    Bold,
    Regular,
    /// Bold, and as it was typed: capitals depend on the language, which a few words don't tell.
    Label,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Mark {
    /// On a small patch of its colour.
    Tag,
    /// On a large, round patch of its colour.
    Button,
    Strike,
    Calendar,
    Pin,
}

/// A colour's job. The scheme and the brand decide the colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Role {
    Ink,
    /// The main colour where it can be read on a light card, else the ink.
    Heading,
    /// The main colour, for shapes.
    Main,
    Muted,
    /// A brand colour that can be read as text.
    Accent,
    /// A brand colour for shapes.
    Fill,
    /// Barely different from the background.
    Soft,
    /// For thin rules.
    Line,
}

impl Template {
    /// # Errors
    /// What is wrong with it.
    pub fn parse(json: &str) -> Result<Self, Error> {
        require(json.len() <= BYTES_MAX, || format!("it is larger than {BYTES_MAX} bytes"))?;
        let File { id, fields, photo, scheme, align, typeface, layout } =
            serde_json::from_str(json.trim_start_matches('\u{FEFF}'))
                .map_err(|error| Error::Template(error.to_string()))?;
        within("the number of fields", fields.len(), 1..=FIELDS_MAX)?;
        for id in fields.iter().map(|field| &field.id).chain([&id]) {
            let is_plain = (1..=40).contains(&id.len()) && id.bytes().all(|b| b.is_ascii_lowercase() || b == b'_');
            require(is_plain, || "an id must be 1 to 40 small letters or underscores".to_owned())?;
        }
        for field in &fields {
            within("max_chars", field.max_chars, 1..=crate::content::CHARACTERS_MAX)?;
            let is_unique = fields.iter().filter(|other| other.id == field.id).count() == 1;
            require(is_unique, || format!("there are two fields named {}", field.id))?;
        }
        within("fill", layout.fill, 0.3..=1.0)?;
        within("the number of shapes", layout.shapes.len(), 0..=SHAPES_MAX)?;
        layout.shapes.iter().try_for_each(Decoration::check)?;
        let mut nodes = Vec::new();
        check(&layout.body, 0, &mut nodes)?;
        within("the number of nodes", nodes.len(), 1..=NODES_MAX)?;
        let shown = nodes.iter().filter_map(|node| if let Node::Text(text) = node { Some(&text.field) } else { None });
        let is_in_order = shown.eq(fields.iter().map(|field| &field.id));
        require(is_in_order, || "the body must show each field once, in their order".to_owned())?;
        Ok(Self { id, fields, photo, scheme, align, typeface, layout })
    }
}

impl Decoration {
    fn check(&self) -> Result<(), Error> {
        match *self {
            Self::Circle { at, radius, line, color } => {
                at.into_iter().try_for_each(|share| within("at", share, -0.5..=1.5))?;
                within("radius", radius, 1.0..=1500.0)?;
                within("line", line.unwrap_or(1.0), 1.0..=radius)?;
                require(color == Role::Soft, || "a circle may be behind text, so it must be soft".to_owned())
            }
            Self::Rings { at, radius } => {
                at.into_iter().try_for_each(|share| within("at", share, 0.0..=1.0))?;
                within("radius", radius, 1.0..=1500.0)
            }
            Self::Bar { height, .. } | Self::Stripe { height } => within("height", height, 1.0..=32.0),
            Self::Sheet { .. } => Ok(()),
        }
    }
}

/// Also collects the nodes, in reading order.
fn check<'a>(nodes: &'a [Node], depth: usize, all: &mut Vec<&'a Node>) -> Result<(), Error> {
    within("the depth", depth, 0..=DEPTH_MAX)?;
    for node in nodes {
        all.push(node);
        match node {
            Node::Text(TextSpec { size: [least, most], lines, .. }) => {
                within("size", *least, 20.0..=200.0)?;
                within("size", *most, *least..=480.0)?;
                within("lines", lines.unwrap_or(1), 1..=20)?;
            }
            Node::Gap(gap) => within("gap", *gap, 0.0..=200.0)?,
            Node::Space(weight) => within("space", *weight, 0.1..=10.0)?,
            Node::Rule { width, height, .. } => {
                within("width", width.unwrap_or(1.0), 1.0..=400.0)?;
                within("height", *height, 1.0..=32.0)?;
            }
            Node::QuoteMark(height) | Node::Number(height) | Node::Brand(height) => {
                within("height", *height, 20.0..=240.0)?
            }
            Node::Row(nodes) | Node::Byline(nodes) => check(nodes, depth + 1, all)?,
            Node::Columns(first, second) => {
                check(first, depth + 1, all)?;
                check(second, depth + 1, all)?;
            }
        }
    }
    Ok(())
}

fn require(holds: bool, problem: impl FnOnce() -> String) -> Result<(), Error> {
    if holds { Ok(()) } else { Err(Error::Template(problem())) }
}

fn within<T: PartialOrd + std::fmt::Display>(name: &str, value: T, range: RangeInclusive<T>) -> Result<(), Error> {
    require(range.contains(&value), || format!("{name} must be from {} to {}", range.start(), range.end()))
}
