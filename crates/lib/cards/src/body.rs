//! Lays out a template's nodes, and finds the largest text that fits.

use crate::color::Palette;
use crate::content::{Content, Value};
use crate::scene::{Block, Icon, Kind};
use crate::template::{FontRole, Mark, Node, Role, TextSpec};
use crate::text::{CAP_HEIGHT, DESCENT, Look, Typesetter};
use crate::{FieldKind, Picture};

/// Text at this step is still comfortable, so white space gives way before the text gets smaller than that.
pub const COMFORTABLE: f32 = 0.3;
/// No card has room for more lines of one field.
const LINES_MAX: usize = 48;
/// Running text stays this much smaller than the headline above it.
const BELOW_HEADLINE: f32 = 0.58;
const COLUMN_GAP: f32 = 72.0;

/// How far the text gives way.
#[derive(Clone, Copy)]
pub struct Fit {
    /// From each text's smallest size at 0 to its largest at 1.
    pub step: f32,
    /// For each field. The rest is cut.
    lines: usize,
    /// Below 1 only where a single line of each field doesn't fit.
    scale: f32,
}

impl Fit {
    pub fn at(step: f32) -> Self {
        Self { step, lines: usize::MAX, scale: 1.0 }
    }

    /// Gaps and ornaments shrink less than the text.
    fn length(self, length: f32) -> f32 {
        length * (0.65 + 0.35 * self.step) * self.scale
    }
}

pub struct Body<'a> {
    pub content: &'a Content<'a>,
    pub typesetter: &'a mut Typesetter,
    pub palette: Palette,
    pub is_centered: bool,
    pub has_columns: bool,
    pub has_portrait: bool,
    pub logo: Option<Picture>,
    /// Of the point that a slide makes.
    pub number: Option<u32>,
    pub name: String,
    /// Of the headline that was laid out last. Infinite without one.
    pub headline_size: f32,
}

impl Body<'_> {
    /// The largest text that takes `fill` of the height, or all of it to reach the step `wanted`.
    pub fn fit(&mut self, nodes: &[Node], width: f32, height: f32, fill: f32, wanted: f32) -> Fit {
        let mut fits = |fit: Fit, height: f32| self.stack(nodes, fit, width, 0.0).height <= height;
        let smallest = Fit::at(0.0);
        if !fits(smallest, height) {
            let counts: Vec<usize> = (2..=LINES_MAX).collect();
            let lines = 1 + counts.partition_point(|lines| fits(Fit { lines: *lines, ..smallest }, height));
            let mut cut = Fit { lines, ..smallest };
            while cut.scale > 0.1 && !fits(cut, height) {
                cut.scale *= 0.92;
            }
            return cut;
        }
        let (mut good, mut bad) = (0.0, 1.0 + 1.0 / 64.0);
        for _ in 0..7 {
            let step: f32 = (good + bad) / 2.0;
            let room = if step <= wanted { height } else { height * fill };
            *(if fits(Fit::at(step.min(1.0)), room) { &mut good } else { &mut bad }) = step;
        }
        Fit::at(good.min(1.0))
    }

    /// Its spaces stretch it to `height`.
    pub fn stack(&mut self, nodes: &[Node], fit: Fit, width: f32, height: f32) -> Block {
        let (mut rows, mut gap, mut weight) = (Vec::new(), 0.0_f32, 0.0);
        for node in nodes {
            match node {
                Node::Gap(length) => gap = gap.max(fit.length(*length)),
                Node::Space(more) => weight += more,
                node => {
                    if let Some(block) = self.node(node, fit, width).filter(|block| !block.items.is_empty()) {
                        rows.push((if rows.is_empty() { 0.0 } else { gap }, weight, block));
                        gap = 0.0;
                    }
                }
            }
        }
        let spare = (height - rows.iter().map(|(gap, _, block)| gap + block.height).sum::<f32>()).max(0.0);
        let share = |before: f32| if weight > 0.0 { spare * before / weight } else { 0.0 };
        let widest = rows.iter().map(|(.., block)| block.width).fold(0.0, f32::max);
        let (mut stack, mut y) = (Block::default(), 0.0);
        for (gap, before, block) in rows {
            let (x, top) = (if self.is_centered { (widest - block.width) / 2.0 } else { 0.0 }, y + gap);
            y = top + block.height;
            stack.put(x, top + share(before), block);
        }
        stack
    }

    fn node(&mut self, node: &Node, fit: Fit, width: f32) -> Option<Block> {
        Some(match node {
            Node::Gap(_) | Node::Space(_) => return None,
            Node::Text(spec) => {
                let value = self.content.get(&spec.field)?;
                match value.field.kind {
                    FieldKind::List => self.list(spec, value, fit, width),
                    FieldKind::Line | FieldKind::Text => self.marked(spec, value, fit, width),
                }
            }
            Node::Rule { width: own, height, color } => {
                Block::fill(own.map_or(width, |own| fit.length(own).min(width)), *height, self.palette.get(*color), 0.0)
            }
            Node::Number(side) => match self.number {
                Some(number) => self.disc(number, fit.length(*side)),
                None => Block::fill(fit.length(120.0), 12.0, self.palette.get(Role::Fill), 0.0),
            },
            Node::QuoteMark(height) => {
                let icon = Kind::Icon { color: self.palette.get(Role::Fill), icon: Icon::Quote };
                Block::of(fit.length(*height) * 1.3, fit.length(*height), icon)
            }
            Node::Brand(height) => {
                let parts = self.brand(fit.length(*height), 40.0 * fit.scale, width);
                Block::stack(parts.into_iter().map(|part| (fit.length(28.0), part)), self.is_centered)
            }
            Node::Row(nodes) => self.row(nodes, fit, width),
            Node::Columns(first, second) => self.columns([first, second], fit, width),
            Node::Byline(nodes) if self.has_portrait => {
                let (side, gap) = (fit.length(148.0), fit.length(32.0));
                let portrait = Block::of(side, side, Kind::Photo { radius: side / 2.0 });
                let text = self.starting(|body| body.stack(nodes, fit, width - side - gap, 0.0));
                Block::beside([portrait, text], gap)
            }
            Node::Byline(nodes) => self.stack(nodes, fit, width, 0.0),
        })
    }

    /// Lays out a part that is never centred.
    fn starting(&mut self, lay_out: impl FnOnce(&mut Self) -> Block) -> Block {
        let was_centered = std::mem::replace(&mut self.is_centered, false);
        let block = lay_out(self);
        self.is_centered = was_centered;
        block
    }

    /// The logo and the name, as far as there are any. Together they are at most `width` wide.
    pub fn brand(&mut self, logo_height: f32, size: f32, width: f32) -> Vec<Block> {
        let logo = self.logo.clone().map(|logo| {
            // a wide logo of the same height would look much larger
            let ratio = logo.ratio();
            let height = (logo_height / ratio.max(0.7).powf(0.42)).min(width * 0.6 / ratio);
            Block::of(height * ratio, height, Kind::Logo(logo))
        });
        let room = width - logo.as_ref().map_or(0.0, |logo| logo.width + size);
        let name = (!self.name.is_empty()).then(|| {
            let needed = self.typesetter.paragraph(&self.name, FontRole::Bold).lines(room / size).len();
            let size = if needed > 1 { size * 0.8 } else { size };
            let look = Look { field: None, font: FontRole::Bold, size, color: self.palette.ink, is_centered: false };
            self.typesetter.set(&self.name, look, room, 2)
        });
        logo.into_iter().chain(name.map(optically_centered)).collect()
    }

    fn row(&mut self, nodes: &[Node], fit: Fit, width: f32) -> Block {
        let mut blocks: Vec<_> = nodes.iter().filter_map(|node| self.node(node, fit, width)).collect();
        let gap = fit.length(32.0);
        if blocks.iter().map(|block| block.width + gap).sum::<f32>() - gap > width {
            return Block::stack(blocks.into_iter().map(|block| (gap / 2.0, block)), self.is_centered);
        }
        let baseline = blocks.iter_mut().map(Block::baseline).fold(0.0, f32::max);
        let (mut row, mut x) = (Block::default(), 0.0);
        for mut block in blocks {
            row.put(x, baseline - block.baseline(), block);
            x = row.width + gap;
        }
        row
    }

    fn columns(&mut self, [first, second]: [&[Node]; 2], fit: Fit, width: f32) -> Block {
        let both = [first, second].map(|nodes| self.stack(nodes, fit, width, 0.0));
        if !self.has_columns || self.is_centered || both.iter().any(|block| block.items.is_empty()) {
            let gap = if let Some(Node::Gap(gap)) = second.first() { fit.length(*gap) } else { 0.0 };
            let visible = both.into_iter().filter(|block| !block.items.is_empty());
            return Block::stack(visible.map(|block| (gap, block)), self.is_centered);
        }
        let narrow = (width - COLUMN_GAP) * (0.35 + 0.12 * fit.step);
        let mut start = self.stack(first, fit, narrow, 0.0);
        start.width = narrow;
        Block::beside([start, self.stack(second, fit, width - COLUMN_GAP - narrow, 0.0)], COLUMN_GAP)
    }

    /// The fit's size, or less if that keeps words whole or saves lines. `padding` is in em, and is taken from the width.
    fn size(&mut self, spec: &TextSpec, value: &Value<'_>, fit: Fit, width: f32, padding: f32) -> f32 {
        let [least, most] = spec.size.map(|size| size * fit.scale);
        let most = most * self.typesetter.proportions(spec.font).scale;
        let paragraphs: Vec<_> =
            value.paragraphs.iter().map(|text| self.typesetter.paragraph(text, spec.font)).collect();
        let widest = paragraphs.iter().map(|paragraph| paragraph.widest_word()).fold(0.0, f32::max);
        let mut size = least * (most / least).powf(fit.step);
        // an address may be too long for any size that can be read
        let whole = width / (widest + padding);
        size = if whole >= (least * 0.6).max(24.0) { size.min(whole) } else { least };
        let lines = |size: f32| paragraphs.iter().map(|text| text.lines(width / size - padding).len()).sum::<usize>();
        // a single line is worth the smallest size, and fewer lines of a long text are not
        let comfortable = least * (most / least).powf(COMFORTABLE);
        let floor = if spec.lines == Some(1) { least } else { comfortable };
        while size > floor && spec.lines.is_some_and(|most| lines(size) > most.max(paragraphs.len())) {
            size = (size * 0.96).max(floor);
        }
        if spec.font == FontRole::Regular {
            size = size.min(comfortable.max(self.headline_size * BELOW_HEADLINE));
        } else if spec.font == FontRole::Display && value.field.kind == FieldKind::Text {
            self.headline_size = size;
        }
        size.min(width / (padding + 1.2))
    }

    /// A field's paragraphs, with its patch or icon.
    fn marked(&mut self, spec: &TextSpec, value: &Value<'_>, fit: Fit, width: f32) -> Block {
        let padding = match spec.mark {
            Some(Mark::Tag) => 1.4,
            Some(Mark::Button) => 2.4,
            Some(Mark::Calendar | Mark::Pin) => 1.6,
            Some(Mark::Strike) | None => 0.0,
        };
        let size = self.size(spec, value, fit, width, padding);
        let patch = matches!(spec.mark, Some(Mark::Tag | Mark::Button)).then(|| self.palette.patch(spec.color));
        let color = patch.map_or(self.palette.get(spec.color), |(_, text)| text);
        let is_centered = self.is_centered && !matches!(spec.mark, Some(Mark::Calendar | Mark::Pin));
        let look = Look { field: Some(&spec.field), font: spec.font, size, color, is_centered };
        let paragraphs = self.paragraphs(value, look, width - padding * size, fit.lines);
        let gap = size * if spec.font == FontRole::Display { 0.24 } else { 0.85 };
        let mut text = Block::stack(paragraphs.into_iter().map(|block| (gap, block)), is_centered);
        for (_, text) in text.texts() {
            (text.is_struck, text.is_on_patch) = (spec.mark == Some(Mark::Strike), patch.is_some());
        }
        match (spec.mark, patch) {
            (mark, Some((color, _))) => {
                let (above, radius) = if mark == Some(Mark::Tag) { (0.55, 0.3) } else { (0.88, 1.25) };
                let height = text.height + (2.0 * above - DESCENT) * size;
                let mut block = Block::fill(text.width + padding * size, height, color, radius * size);
                block.put(padding * size / 2.0, above * size, text);
                block
            }
            (Some(mark @ (Mark::Calendar | Mark::Pin)), _) => {
                let icon = if mark == Mark::Pin { Icon::Pin } else { Icon::Calendar };
                let side = 1.1 * size;
                let mut block = Block::of(side, side, Kind::Icon { color: self.palette.get(Role::Accent), icon });
                block.put(padding * size, (side - CAP_HEIGHT * size) / 2.0, text);
                block
            }
            _ => text,
        }
    }

    /// As many as fit in `lines`. If others are left out, the last ends in an ellipsis.
    fn paragraphs(&mut self, value: &Value<'_>, look: Look<'_>, width: f32, mut lines: usize) -> Vec<Block> {
        let mut blocks: Vec<Block> = Vec::new();
        for paragraph in &value.paragraphs {
            if lines == 0 {
                if let Some(last) = blocks.last_mut() {
                    last.width = width;
                    last.texts().for_each(|(area, text)| (area.width, text.is_cut) = (width, true));
                }
                break;
            }
            let mut block = self.typesetter.set(paragraph, look, width, lines);
            lines = lines.saturating_sub(block.texts().map(|(_, text)| text.lines.len()).sum());
            blocks.push(block);
        }
        blocks
    }

    fn disc(&mut self, number: u32, side: f32) -> Block {
        let (patch, color) = self.palette.patch(Role::Fill);
        let look = Look { field: None, font: FontRole::Bold, size: side * 0.52, color, is_centered: true };
        let digits = optically_centered(self.typesetter.set(&number.to_string(), look, 4.0 * side, 1));
        let mut disc = Block::fill(side, side, patch, side / 2.0);
        disc.put((side - digits.width) / 2.0, (side - digits.height) / 2.0, digits);
        disc
    }

    /// Numbered items with rules between them.
    fn list(&mut self, spec: &TextSpec, value: &Value<'_>, fit: Fit, width: f32) -> Block {
        const INDENT: f32 = 2.1;
        let size = self.size(spec, value, fit, width, INDENT);
        let color = self.palette.get(spec.color);
        let look = Look { field: Some(&spec.field), font: spec.font, size, color, is_centered: false };
        let (side, gap) = (1.45 * size, size * (0.28 + 0.3 * fit.step));
        let mut rows = Vec::new();
        for (number, item) in (1..).zip(self.paragraphs(value, look, width - INDENT * size, fit.lines)) {
            let mut row = self.disc(number, side);
            row.put(INDENT * size, (side - CAP_HEIGHT * size) / 2.0, item);
            rows.push(row);
        }
        let width = if self.is_centered { rows.iter().map(|row| row.width).fold(0.0, f32::max) } else { width };
        let rule = || Block::fill(width, 2.0, self.palette.get(Role::Line), 0.0);
        Block::stack(rows.into_iter().flat_map(|row| [rule(), row]).skip(1).map(|block| (gap, block)), false)
    }
}

/// With as much room above its capitals as below its baseline.
pub fn optically_centered(mut text: Block) -> Block {
    let above = text.texts().next().map_or(0.0, |(_, text)| text.size * DESCENT);
    let mut block = Block::default();
    block.put(0.0, above, text);
    block
}
