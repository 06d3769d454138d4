//! What a chart is made of. The origin is at the top left, and y grows downwards.

/// The space that a chart may use, in pixels or points.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Canvas {
    pub width: f64,
    pub height: f64,
    /// The size of every label.
    pub font_size: f64,
}

impl Canvas {
    pub const fn new(width: f64, height: f64, font_size: f64) -> Self {
        Self { width, height, font_size }
    }

    /// An estimate that is a little too wide for most fonts, since the crate has no font to measure with.
    pub(crate) fn text_width(self, text: &str) -> f64 {
        text.chars().map(char_width).sum::<f64>() * self.font_size
    }

    /// The text, cut with an ellipsis if it is wider than `width`.
    pub(crate) fn fit(self, text: &str, width: f64) -> String {
        if self.text_width(text) <= width {
            return text.to_owned();
        }
        let mut room = width / self.font_size - 1.0;
        let kept = text.chars().take_while(|letter| {
            room -= char_width(*letter);
            room >= 0.0
        });
        format!("{}…", kept.collect::<String>().trim_end())
    }

    /// The baseline of a label that is centred on `y`.
    pub(crate) fn baseline(self, y: f64) -> f64 {
        y + self.font_size * 0.35
    }

    pub(crate) fn figure(self, shapes: Vec<Shape>, targets: Vec<Target>) -> Figure {
        Figure { width: self.width, height: self.height, shapes, targets }
    }
}

/// In ems.
fn char_width(letter: char) -> f64 {
    match letter {
        ' ' | '.' | ',' | ':' | 'i' | 'j' | 'l' | '\u{202f}' => 0.32,
        'm' | 'w' | 'M' | 'W' | '%' | '@' => 0.95,
        '\u{2e80}'.. => 1.2,
        _ => 0.65,
    }
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Point {
    pub x: f64,
    pub y: f64,
}

pub(crate) const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    /// The rectangle with these edges. It is empty if they cross.
    pub(crate) fn between(left: f64, top: f64, right: f64, bottom: f64) -> Self {
        Self { x: left, y: top, width: (right - left).max(0.0), height: (bottom - top).max(0.0) }
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn centre(self) -> Point {
        point(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn contains(self, at: Point) -> bool {
        (self.x..=self.right()).contains(&at.x) && (self.y..=self.bottom()).contains(&at.y)
    }
}

/// The role of a shape. The renderer turns it into a colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ink {
    Primary,
    /// The period before, the usual post, or an estimate that is not clear.
    Comparison,
    Positive,
    Negative,
    Grid,
    Axis,
    Label,
}

/// Which part of a label is at its position.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// A stroked polyline.
    Line {
        points: Vec<Point>,
        ink: Ink,
        width: f64,
        dashed: bool,
    },
    /// A filled polygon.
    Area {
        points: Vec<Point>,
        ink: Ink,
        opacity: f64,
    },
    Rect {
        rect: Rect,
        radius: f64,
        ink: Ink,
        opacity: f64,
    },
    Dot {
        at: Point,
        radius: f64,
        ink: Ink,
    },
    /// `at.y` is the baseline. The size is the canvas's font size and the colour is [`Ink::Label`].
    Text {
        at: Point,
        text: String,
        anchor: Anchor,
    },
}

impl Shape {
    pub(crate) fn rule(from: Point, to: Point, ink: Ink) -> Self {
        Self::Line { points: vec![from, to], ink, width: 1.0, dashed: false }
    }
}

/// The part of a chart that stands for one value, for tooltips and the keyboard.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Target {
    pub area: Rect,
    /// Where the value is drawn; `None` if it is missing.
    pub mark: Option<Point>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Figure {
    pub width: f64,
    pub height: f64,
    /// In painting order.
    pub shapes: Vec<Shape>,
    /// One for each value, in the order of the input.
    pub targets: Vec<Target>,
}

impl Figure {
    /// The index of the value under a pointer.
    pub fn target_at(&self, at: Point) -> Option<usize> {
        self.targets.iter().position(|target| target.area.contains(at))
    }
}
