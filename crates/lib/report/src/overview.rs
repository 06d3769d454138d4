//! A report of exactly two pages: the result and the best posts, then everything that went out and what comes next.
//!
//! Nothing flows on to another page. Texts are cut after a number of lines, and the grid's pictures shrink until they fit.

mod canvas;

use shaping::{BOLD, Fonts, REGULAR, Style};

use self::canvas::{Canvas, Colors, Faces, MARGIN};
use crate::pages::{Area, INK, Item, MUTED, Page, RULE};
use crate::svg::SvgPage;
use crate::{Error, KeyFigure, Pdf, Picture, Report, Theme, paint, svg};

const WHITE: crate::Rgb = [255; 3];
const TEXT: Style = Style { font: REGULAR, size: 10.5, color: INK };
const STRONG: Style = Style { font: BOLD, ..TEXT };
const DETAIL: Style = Style { font: REGULAR, size: 9.5, color: MUTED };
const SMALL: Style = Style { font: REGULAR, size: 8.5, color: MUTED };

/// A picture's height as a share of its width.
const PORTRAIT: f32 = 1.25;
const LANDSCAPE: f32 = 0.66;
const HEADING_HEIGHT: f32 = 56.0;
const FOOTER_HEIGHT: f32 = 44.0;
const FIGURES_HEIGHT: f32 = 100.0;
const CAPTIONS_HEIGHT: f32 = 38.0;
const RATING_HEIGHT: f32 = 84.0;
const AGENDA_ROW: f32 = 24.0;
const NOTE_WIDTH: f32 = 168.0;
const NOTE_HEIGHT: f32 = 104.0;
const GAP: f32 = 6.0;

/// What doesn't fit is left out: more than five figures, three best posts, and four next posts or lines of the agenda.
#[derive(Debug, Clone, Default)]
pub struct Overview {
    pub client: String,
    pub period: String,
    pub sentence: String,
    /// The part of the sentence that stands out; may be empty.
    pub stress: String,
    pub figures: Vec<KeyFigure>,
    pub best: Gallery,
    pub rating: Option<Rating>,
    /// Where the figures come from.
    pub small_print: String,
    /// With at most [`Self::PUBLISHED_MAX`] tiles.
    pub published: Gallery,
    pub next: Gallery,
    /// Days and what they bring.
    pub agenda: Vec<(String, String)>,
    /// A heading and the sender's own words.
    pub note: Option<(String, String)>,
    /// At the right of each page's footer.
    pub page_labels: [String; 2],
    /// The files and weights of the headings' font and of its stressed form. The theme's font goes before them.
    pub heading_fonts: Option<[(&'static [u8], u16); 2]>,
}

impl Overview {
    pub const PUBLISHED_MAX: usize = 120;
}

#[derive(Debug, Clone, Default)]
pub struct Gallery {
    pub title: String,
    /// Beside the title, or below it if there are no tiles.
    pub detail: String,
    pub tiles: Vec<Tile>,
}

impl Gallery {
    /// Its tiles' height as a share of their width: that of the tallest picture.
    fn shape(&self) -> f32 {
        let photos = self.tiles.iter().filter_map(|tile| tile.photo.as_ref());
        let tallest = photos.map(|photo| photo.height as f32 / photo.width.max(1) as f32).reduce(f32::max);
        tallest.map_or(PORTRAIT, |shape| shape.clamp(LANDSCAPE, PORTRAIT))
    }
}

#[derive(Debug, Clone, Default)]
pub struct Tile {
    pub photo: Option<Photo>,
    /// Takes the place of a missing photo.
    pub text: String,
    pub caption: String,
    /// Only a best post shows it.
    pub detail: String,
}

/// A JPEG or PNG file, which is embedded as it is.
#[derive(Debug, Clone)]
pub struct Photo {
    pub bytes: Vec<u8>,
    pub width: u32,
    pub height: u32,
}

#[derive(Debug, Clone, Default)]
pub struct Rating {
    pub value: String,
    pub detail: String,
    /// May be empty, like `author`.
    pub quote: String,
    pub author: String,
}

/// The report gives the paper, the colour, the logo and the footer. Also returns whether the theme's font could be used.
///
/// # Errors
/// A font or a picture can't be embedded.
pub fn overview_pdf(report: &Report, theme: &Theme, overview: &Overview) -> Result<(Pdf, bool), Error> {
    let mut fonts = crate::fonts()?;
    let has_font = fonts.prefer(&theme.font);
    let pages = lay_out(report, theme, overview, &mut fonts);
    let bytes = paint::document(report, &pages, &fonts)?;
    Ok((Pdf { bytes, pages: pages.len(), missing: fonts.missing() }, has_font))
}

/// As [`crate::svg_page`].
///
/// # Errors
/// The bundled font is damaged.
pub fn overview_svg(
    report: &Report,
    theme: &Theme,
    overview: &Overview,
    number: u32,
    embed: &dyn Fn(&Picture) -> Option<String>,
) -> Result<SvgPage, Error> {
    let mut fonts = crate::fonts()?;
    fonts.prefer(&theme.font);
    let pages = lay_out(report, theme, overview, &mut fonts);
    Ok(svg::draw(report, &pages, &fonts, number, embed))
}

fn lay_out(report: &Report, theme: &Theme, overview: &Overview, fonts: &mut Fonts) -> [Page; 2] {
    let files = overview.heading_fonts.filter(|_| !fonts.has_preferred());
    let [heading, stress] =
        files.map_or([BOLD; 2], |files| files.map(|(data, weight)| fonts.bundle(data, weight).unwrap_or(BOLD)));
    let mut canvas =
        Canvas::new(fonts, report.paper, Colors::new(report.color, &theme.accents), Faces { heading, stress });
    let [first_label, second_label] = &overview.page_labels;
    results(&mut canvas, report, overview);
    let first = footer(&mut canvas, &report.footer, first_label);
    work(&mut canvas, overview);
    [first, footer(&mut canvas, &report.footer, second_label)]
}

fn footer(canvas: &mut Canvas<'_>, left: &str, right: &str) -> Page {
    let y = canvas.height - FOOTER_HEIGHT;
    canvas.rule(MARGIN, y, canvas.width);
    let taken = canvas.right(right, SMALL, y + 9.0, canvas.width / 2.0);
    canvas.text(left, SMALL, (MARGIN, y + 9.0), canvas.width - taken - 2.0 * GAP, 1);
    canvas.turn()
}

/// The first page.
fn results(canvas: &mut Canvas<'_>, report: &Report, overview: &Overview) {
    let mut y = cover(canvas, report.logo.as_ref(), overview);
    y = figures(canvas, y, &overview.figures);

    let small_print = canvas.wrap(&overview.small_print, SMALL, canvas.width, 5);
    let bottom = canvas.height - FOOTER_HEIGHT - 10.0 - crate::pages::height(&small_print);
    canvas.lines(small_print, (MARGIN, bottom), None);

    let rating_height = if overview.rating.is_some() { RATING_HEIGHT } else { 0.0 };
    y = heading(canvas, y, &overview.best);
    let step = (canvas.width + 2.0 * GAP) / 3.0;
    let width = step - 2.0 * GAP;
    let height = (width * overview.best.shape()).min(bottom - GAP - rating_height - CAPTIONS_HEIGHT - y);
    for (column, tile) in (0_u8..3).zip(&overview.best.tiles) {
        let x = MARGIN + f32::from(column) * step;
        canvas.tile(tile, Area::new(x, y, width, height));
        let below = canvas.text(&tile.caption, STRONG, (x, y + height + GAP), width, 1);
        canvas.text(&tile.detail, DETAIL, (x, below), width, 1);
    }
    if !overview.best.tiles.is_empty() {
        y += height + CAPTIONS_HEIGHT;
    }
    if let Some(reviews) = &overview.rating {
        rating(canvas, y + 14.0, reviews);
    }
}

/// Returns the `y` below it, as the other parts do.
fn cover(canvas: &mut Canvas<'_>, logo: Option<&Picture>, overview: &Overview) -> f32 {
    const TOP: f32 = 28.0;
    const LOGO: (f32, f32) = (110.0, 24.0);
    let colors = canvas.colors;
    let mut x = MARGIN;
    if let Some(logo) = logo {
        // on white, because a logo often has the brand's colour
        let scale = (LOGO.0 / logo.width as f32).min(LOGO.1 / logo.height as f32);
        let height = logo.height as f32 * scale;
        let area = Area::new(x + 4.0, TOP + (LOGO.1 - height) / 2.0, logo.width as f32 * scale, height);
        canvas.put(Item::Panel { area: area.inset(-4.0), color: WHITE });
        canvas.put(Item::Picture(area, logo.clone()));
        x = area.right() + 14.0;
    }
    let period = Style { color: colors.on_brand, ..TEXT };
    let taken = canvas.right(&overview.period, period, TOP + 5.0, canvas.width / 2.0);
    let name = Style { font: BOLD, size: 13.0, color: colors.on_brand };
    canvas.text(&overview.client, name, (x, TOP + 3.0), MARGIN + canvas.width - taken - 2.0 * GAP - x, 1);
    let below = canvas.sentence(&overview.sentence, &overview.stress, TOP + LOGO.1 + 22.0) + 28.0;
    canvas.behind(Item::Fill { area: canvas.band(0.0, below), color: colors.brand });
    below
}

fn figures(canvas: &mut Canvas<'_>, top: f32, figures: &[KeyFigure]) -> f32 {
    if figures.is_empty() {
        return top;
    }
    let colors = canvas.colors;
    let columns = figures.len().clamp(3, 5);
    let step = canvas.width / columns as f32;
    let change = Style { font: REGULAR, size: (step / 13.0).min(DETAIL.size), color: colors.deep };
    let mut bottom = top + FIGURES_HEIGHT;
    for (column, figure) in (0_u8..5).zip(figures) {
        let mut x = MARGIN + f32::from(column) * step;
        let mut width = step - GAP;
        if column > 0 {
            canvas.put(Item::Fill { area: Area::new(x, top + 17.0, 0.6, FIGURES_HEIGHT - 34.0), color: colors.line });
            x += 12.0;
            width -= 12.0;
        }
        let value = Style { font: canvas.faces.heading, size: 33.0, color: colors.deep };
        canvas.shrunk(&figure.value, value, (x, top + 48.0), width);
        canvas.shrunk(&figure.label, Style { color: colors.deep, ..STRONG }, (x, top + 66.0), width);
        bottom = bottom.max(canvas.text(&figure.change, change, (x, top + 71.0), width, 3) + 12.0);
    }
    canvas.behind(Item::Fill { area: canvas.band(top, bottom - top), color: colors.pale });
    bottom
}

fn heading(canvas: &mut Canvas<'_>, top: f32, gallery: &Gallery) -> f32 {
    if gallery.title.is_empty() {
        return top;
    }
    canvas.put(Item::Bookmark { y: top, title: gallery.title.clone() });
    let style = Style { font: canvas.faces.heading, size: 20.0, color: canvas.colors.deep };
    let taken = canvas.shrunk(&gallery.title, style, (MARGIN, top + 43.0), canvas.width / 2.0);
    let detail = Style { color: MUTED, ..TEXT };
    if gallery.tiles.is_empty() {
        return canvas.text(&gallery.detail, detail, (MARGIN, top + HEADING_HEIGHT), canvas.width, 1);
    }
    canvas.right(&gallery.detail, detail, top + 32.0, canvas.width - taken - 3.0 * GAP);
    top + HEADING_HEIGHT
}

fn rating(canvas: &mut Canvas<'_>, top: f32, rating: &Rating) {
    const LEFT: f32 = 176.0;
    let deep = canvas.colors.deep;
    canvas.rule(MARGIN, top, canvas.width);
    let value = Style { font: canvas.faces.heading, size: 33.0, color: deep };
    canvas.shrunk(&rating.value, value, (MARGIN, top + 44.0), LEFT);
    canvas.shrunk(&rating.detail, DETAIL, (MARGIN, top + 61.0), LEFT - 2.0 * GAP);
    let quote = Style { font: canvas.faces.stress, size: 14.0, color: deep };
    let below = canvas.text(&rating.quote, quote, (MARGIN + LEFT, top + 12.0), canvas.width - LEFT, 2);
    canvas.text(&rating.author, DETAIL, (MARGIN + LEFT, below + 2.0), canvas.width - LEFT, 1);
}

/// The second page.
fn work(canvas: &mut Canvas<'_>, overview: &Overview) {
    let next = Grid::new(canvas.width, 4, overview.next.shape());
    let next_height = if overview.next.tiles.is_empty() { TEXT.line_height() } else { next.row_height() };
    let agenda_height = AGENDA_ROW * overview.agenda.len().min(4) as f32;
    let closing_height = if overview.note.is_some() { NOTE_HEIGHT } else { agenda_height };
    let bottom = canvas.height - FOOTER_HEIGHT - 10.0;

    let mut y = heading(canvas, 6.0, &overview.published);
    let room = bottom - closing_height - GAP - next_height - HEADING_HEIGHT - y;
    let tiles = &overview.published.tiles;
    let count = tiles.len().min(Overview::PUBLISHED_MAX);
    let shape = overview.published.shape();
    let fitting =
        (4..=u8::MAX).map(|columns| Grid::new(canvas.width, columns, shape)).find(|grid| grid.height(count) <= room);
    y = fitting.map_or(y, |grid| grid.put(canvas, y, tiles.iter().take(count)));

    y = heading(canvas, y - GAP, &overview.next);
    y = next.put(canvas, y, overview.next.tiles.iter().take(4)) + GAP;
    let mut agenda_width = canvas.width;
    if let Some((title, text)) = &overview.note {
        let width = if overview.agenda.is_empty() { canvas.width } else { NOTE_WIDTH };
        agenda_width -= width + 16.0;
        note(canvas, Area::new(MARGIN + canvas.width - width, y, width, bottom - y), title, text);
    }
    for (row, (day, text)) in (0_u8..4).zip(&overview.agenda) {
        let top = y + f32::from(row) * AGENDA_ROW;
        if row > 0 {
            canvas.put(Item::Fill { area: Area::new(MARGIN, top, agenda_width, 0.6), color: RULE });
        }
        canvas.text(day, Style { color: MUTED, ..TEXT }, (MARGIN, top + 5.0), 80.0, 1);
        canvas.text(text, TEXT, (MARGIN + 84.0, top + 5.0), agenda_width - 84.0, 1);
    }
}

fn note(canvas: &mut Canvas<'_>, room: Area, title: &str, text: &str) {
    let colors = canvas.colors;
    let inner = room.inset(11.0);
    let style = Style { size: 10.0, color: colors.deep, ..TEXT };
    let most = (inner.height / style.line_height()) as usize;
    let below = canvas.text(title, Style { font: BOLD, ..style }, (inner.x, inner.y), inner.width, 1);
    let below = canvas.text(text, style, (inner.x, below), inner.width, most.saturating_sub(1));
    canvas.behind(Item::Panel { area: Area { height: below + 11.0 - room.y, ..room }, color: colors.pale });
}

/// Pictures with a caption below each.
struct Grid {
    columns: u8,
    gap: f32,
    width: f32,
    tile_height: f32,
    caption: Style,
}

impl Grid {
    fn new(page_width: f32, columns: u8, shape: f32) -> Self {
        let gap = if columns > 8 { GAP / 2.0 } else { GAP };
        let width = (page_width + gap) / f32::from(columns) - gap;
        Self {
            columns,
            gap,
            width,
            tile_height: width * shape,
            caption: Style { size: (width / 6.0).min(9.0), ..SMALL },
        }
    }

    fn row_height(&self) -> f32 {
        self.tile_height + self.caption.line_height() + 1.5 * self.gap
    }

    fn height(&self, count: usize) -> f32 {
        count.div_ceil(self.columns.into()) as f32 * self.row_height()
    }

    fn put<'a>(&self, canvas: &mut Canvas<'_>, top: f32, tiles: impl Iterator<Item = &'a Tile>) -> f32 {
        let mut below = top;
        for (place, tile) in (0_u8..).zip(tiles) {
            let x = MARGIN + f32::from(place % self.columns) * (self.width + self.gap);
            let y = top + f32::from(place / self.columns) * self.row_height();
            let area = Area::new(x, y, self.width, self.tile_height);
            canvas.tile(tile, area);
            let baseline = area.bottom() + self.gap / 2.0 + self.caption.size * 1.06;
            canvas.shrunk(&tile.caption, self.caption, (x, baseline), self.width);
            below = y + self.row_height();
        }
        below
    }
}
