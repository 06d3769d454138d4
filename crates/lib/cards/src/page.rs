//! Divides a card among its photo, its text and its footer.

use crate::body::{Body, COMFORTABLE, Fit, optically_centered};
use crate::color::{Palette, WHITE, mix, own_dark};
use crate::content::{self, Content};
use crate::decoration::{self, Decorator};
use crate::logo::Logo;
use crate::scene::{Area, Block, Icon, Item, Kind, Scene};
use crate::template::{Decoration, FontRole, Mark, Node, PhotoPlace, Role};
use crate::text::{Look, Typesetter};
use crate::{Align, Card, Finding, PhotoUse, Picture, Scheme, Slide};

pub const SIDE: f32 = 1080.0;
const ARROW_HEIGHT: f32 = 76.0;
/// Of a square logo: as a rule, where there is little room, and under a text that would otherwise be cut.
const LOGO_HEIGHTS: [f32; 3] = [160.0, 132.0, 72.0];
/// Above and below the footer in its band.
const BAND_PADDING: f32 = 34.0;
/// Between a photo and its panel.
const STRIPE: f32 = 14.0;
/// X and Mastodon show two or three pictures in upright tiles, which cut up to an eighth off each side of a square.
const TILE_MARGIN: f32 = 148.0;
const FOOTER_GAP: f32 = 26.0;
const NAME_SIZE: f32 = 36.0;
/// Makes a button about as high as the footer.
const BUTTON_STEP: f32 = 0.5;
/// Around an inset photo or a sheet.
pub const BORDER: f32 = 36.0;
/// The shares of a story's height that Instagram and Facebook cover with their own controls.
const STORY_TOP: f32 = 0.14;
const STORY_BOTTOM: f32 = 0.18;
/// The shares of the card that a photo panel may take. It gives way to a long text.
const PANEL_SHARES: [f32; 5] = [0.54, 0.47, 0.4, 0.33, 0.26];
const NAME_CHARACTERS_MAX: usize = 200;

/// Takes the number off a slide's headline, if the template draws it apart.
pub fn take_number(card: &Card<'_>, content: &mut Content<'_>) -> Option<u32> {
    card.template.layout.body.iter().find(|node| matches!(node, Node::Number(_)))?;
    content.take_number(card.slide?.count)
}

fn palette(card: &Card<'_>, is_on_photo: bool, findings: &mut Vec<Finding>) -> Palette {
    let colors = &card.brand.colors;
    let is_dark = own_dark(colors).is_some_and(|dark| colors.first() == Some(&dark));
    let scheme = match (card.variation.scheme, card.template.scheme) {
        (Some(scheme), _) => scheme,
        (None, Scheme::Dark) if is_dark => Scheme::Brand,
        (None, scheme) => scheme,
    };
    Palette::new(scheme, colors, is_on_photo, findings)
}

/// Where the background would hide the logo, the footer gets a band with the returned colours, or else the logo gets a tile.
fn backed(
    logo: &Logo,
    card: &Card<'_>,
    palette: &Palette,
    is_on_photo: bool,
    takes_band: bool,
) -> (Picture, Option<Palette>) {
    // a little of the photo shows through the scrim
    let behind = [mix(palette.background, WHITE, if is_on_photo { 0.12 } else { 0.0 })];
    let bands = [Scheme::Tint, Scheme::Light, Scheme::Brand, Scheme::Dark]
        .map(|scheme| Palette::new(scheme, &card.brand.colors, false, &mut Vec::new()));
    match logo.backing(&behind, &bands, |band| band.background).filter(|_| takes_band) {
        Some(band) => (logo.picture.clone(), Some(band)),
        None => (logo.on(&behind, palette.dark), None),
    }
}

pub fn lay_out(
    card: &Card<'_>,
    content: &Content<'_>,
    number: Option<u32>,
    typesetter: &mut Typesetter,
    findings: &mut Vec<Finding>,
) -> Scene {
    let Card { template, variation, brand, .. } = card;
    let layout = &template.layout;
    let ratio = card.size.width as f32 / card.size.height as f32;
    // a wide card has the area of a square one
    let width = SIDE * ratio.max(1.0).sqrt();
    let page = Area::new(0.0, 0.0, width, width / ratio);
    let is_wide = ratio > 1.25;
    let has_photo = card.photo.is_some() && template.photo != PhotoUse::None;
    let place = layout.photo.filter(|_| has_photo);
    let is_on_photo = place == Some(PhotoPlace::Background);
    let palette = palette(card, is_on_photo, findings);
    let has_brand = !layout.body.iter().any(|node| matches!(node, Node::Brand(_)));
    let logo = brand.logo.as_ref().filter(|_| !variation.hide_logo).and_then(Picture::as_logo);
    let name = content::clean(&brand.name.chars().take(NAME_CHARACTERS_MAX).collect::<String>());
    // a wide logo spells the name already, but no handle or address
    let is_spelled = logo.is_some_and(|logo| logo.picture.ratio() > 2.2) && !name.split(' ').any(is_address);
    let (logo, band) = logo.map(|logo| backed(logo, card, &palette, is_on_photo, has_brand && !is_story(page))).unzip();
    let band = band.flatten();
    let is_mirrored = typesetter.is_right_to_left();
    let mut body = Body {
        content,
        typesetter,
        palette,
        is_centered: variation.align.unwrap_or(template.align) == Align::Center,
        has_columns: is_wide && place.is_none(),
        has_portrait: has_photo && place.is_none(),
        logo,
        number,
        headline_size: f32::INFINITY,
        name: if variation.hide_name || is_spelled { String::new() } else { name },
    };

    let slide = card.slide.filter(|slide| (1..=slide.count).contains(&slide.number));
    let shapes = if place.is_some() { &[] } else { layout.shapes.as_slice() };
    let has_sheet = shapes.iter().any(|shape| matches!(shape, Decoration::Sheet { .. }));
    let mut safe = safe_area(page, if is_wide { 72.0 } else { 88.0 } + if has_sheet { BORDER / 2.0 } else { 0.0 });
    if card.size.width == card.size.height && slide.is_some_and(|slide| (2..=3).contains(&slide.count)) {
        (safe.x, safe.width) = (TILE_MARGIN, page.width - 2.0 * TILE_MARGIN);
    }
    let [large, small, least] = LOGO_HEIGHTS;
    let logo_height = if is_wide || place.is_some() { small } else { large };
    let (mut nodes, mut fill) = (layout.body.clone(), if is_wide { layout.fill.max(0.9) } else { layout.fill });
    if place.is_some() {
        nodes.retain(|node| !matches!(node, Node::Space(_)));
        nodes.insert(0, Node::Space(1.0));
        nodes.extend((!is_on_photo).then_some(Node::Space(1.0)));
        fill = match (is_on_photo, is_wide) {
            (true, true) => 0.72,
            (true, false) => 0.5,
            (false, _) => 0.96,
        };
    }

    // under a photo, a button beside the brand leaves the photo more room
    let is_under_photo = place.is_some() && !is_on_photo && !is_wide && !body.is_centered && slide.is_none();
    let button = button_at_end(&nodes).filter(|at| {
        let brand = Block::beside(body.brand(logo_height, NAME_SIZE, safe.width), FOOTER_GAP);
        let button = body.stack(nodes.get(*at..).unwrap_or_default(), Fit::at(BUTTON_STEP), safe.width, 0.0);
        is_under_photo && !brand.items.is_empty() && brand.width + 3.0 * FOOTER_GAP + button.width <= safe.width
    });
    let button = button.map(|at| nodes.remove(at));
    // a photo behind the text is worth smaller text
    let wanted = if is_on_photo { COMFORTABLE / 3.0 } else { COMFORTABLE };

    let mut arrange = |share: f32, logo_height: f32| {
        let (photo, mut column) = divide(page, safe, place, share, is_wide);
        body.palette = band.unwrap_or(palette);
        let mut footer = footer(&mut body, column.width, has_brand.then_some(logo_height), slide, button.as_slice());
        body.palette = palette;
        let gap = if is_wide { 40.0 } else { 56.0 };
        let mut below = if footer.items.is_empty() { 0.0 } else { footer.height + gap };
        if band.is_some() {
            footer.texts().for_each(|(_, text)| text.is_on_patch = true);
            column.height = page.height - BAND_PADDING - column.y;
            below += BAND_PADDING + if has_sheet { BORDER } else { 0.0 };
        } else if body.logo.is_some() && has_brand && !is_story(page) {
            // a logo brings some white space of its own
            column.height += 20.0;
        }
        let text_width = column.width * if is_on_photo && is_wide { 0.8 } else { 1.0 };
        let room = Area { width: text_width, height: column.height - below, ..column };
        (body.fit(&nodes, room.width, room.height, fill, wanted), photo, column, room, footer)
    };
    let mut shares = PANEL_SHARES.into_iter().skip(usize::from(is_wide));
    let mut taken = shares.next().unwrap_or_default();
    let mut arranged = arrange(taken, logo_height);
    for share in shares.filter(|_| place.is_some() && !is_on_photo) {
        // the photo gives up the first half of its spare room more readily than the second
        if arranged.0.step >= COMFORTABLE + (share - 0.34).max(-0.15) * 1.5 {
            break;
        }
        (arranged, taken) = (arrange(share, logo_height), share);
    }
    if arranged.0.step <= 0.0 {
        arranged = arrange(taken, least);
    }
    let (fit, photo, column, room, footer) = arranged;
    let text = body.stack(&nodes, fit, room.width, room.height);
    let mut front = Block::default();
    front.put(column.x + if body.is_centered { (column.width - text.width) / 2.0 } else { 0.0 }, room.y, text);
    let footer_top = column.bottom() - footer.height;
    front.put(column.x, footer_top, footer);

    let above = Area { height: if band.is_some() { footer_top - BAND_PADDING } else { page.height }, ..page };
    let decorator =
        Decorator { page: above, sheet: sheet(above), palette, brand: &brand.colors, slide, content: &front.items };
    let mut items: Vec<Item> = shapes.iter().flat_map(|shape| decorator.draw(*shape)).collect();
    let band = || band.map(|band| decoration::fill(Area { y: above.height, ..page }, band.background, 0.0));
    items.extend(band().filter(|_| !is_on_photo));
    let radius = if place == Some(PhotoPlace::Inset) { 28.0 } else { 0.0 };
    items.extend(photo.map(|area| Item { area, kind: Kind::Photo { radius } }));
    if let Some(photo) = photo.filter(|_| place == Some(PhotoPlace::Panel)) {
        let edge = if is_wide {
            Area { width: STRIPE, ..photo }
        } else {
            Area { y: photo.bottom() - STRIPE, height: STRIPE, ..photo }
        };
        items.extend(decorator.stripe(edge));
    }
    let top = front.texts().filter(|(_, text)| !text.is_on_patch).map(|(area, _)| area.y).reduce(f32::min);
    if let Some(top) = top.filter(|_| is_on_photo) {
        items.push(Item { area: Area { y: top, height: page.height - top, ..page }, kind: Kind::Scrim });
    }
    items.extend(band().filter(|_| is_on_photo));
    for value in &content.0 {
        if value.is_cut || front.texts().any(|(_, text)| text.is_cut && text.field.as_ref() == Some(&value.field.id)) {
            findings.push(Finding::TextCut { field: value.field.id.clone() });
        }
    }
    items.extend(front.items);
    Scene { width, palette, items, is_mirrored }
}

/// The index of the last node that shows something, if that is a button.
fn button_at_end(nodes: &[Node]) -> Option<usize> {
    let at = nodes.iter().rposition(|node| !matches!(node, Node::Gap(_) | Node::Space(_)))?;
    matches!(nodes.get(at)?, Node::Text(text) if text.mark == Some(Mark::Button)).then_some(at)
}

fn is_address(word: &str) -> bool {
    word.trim_end_matches('.').contains(['@', '.'])
}

fn is_story(page: Area) -> bool {
    page.height >= page.width * 1.7
}

fn safe_area(page: Area, margin: f32) -> Area {
    let area = page.inset(margin);
    if !is_story(page) {
        return area;
    }
    Area { y: page.height * STORY_TOP, height: page.height * (1.0 - STORY_TOP - STORY_BOTTOM), ..area }
}

/// The photo's area, and that of the text with its footer.
fn divide(page: Area, safe: Area, place: Option<PhotoPlace>, share: f32, is_wide: bool) -> (Option<Area>, Area) {
    let border = match place {
        None => return (None, safe),
        Some(PhotoPlace::Background) => return (Some(page), safe),
        Some(PhotoPlace::Panel) => 0.0,
        Some(PhotoPlace::Inset) => BORDER,
    };
    if is_wide {
        let edge = page.width * (1.0 - share);
        let photo = Area { x: edge - border, width: page.width - edge + border, ..page };
        (Some(photo.inset(border)), Area { width: edge - 60.0 - safe.x, ..safe })
    } else {
        let edge = page.height * share;
        let photo = Area { height: edge + border, ..page };
        (Some(photo.inset(border)), Area { y: edge + 60.0, height: safe.bottom() - edge - 60.0, ..safe })
    }
}

fn sheet(page: Area) -> Area {
    let sheet = safe_area(page, BORDER);
    let reach = if is_story(page) { 2.0 * BORDER } else { 0.0 };
    Area { y: sheet.y - reach, height: sheet.height + 2.0 * reach, ..sheet }
}

/// The brand at the start, if its logo has a height. At the end is a button, or the slide's number and an arrow to the next.
fn footer(body: &mut Body<'_>, width: f32, logo_height: Option<f32>, slide: Option<Slide>, button: &[Node]) -> Block {
    let mut end = vec![body.stack(button, Fit::at(BUTTON_STEP), width, 0.0)];
    if let Some(Slide { number, count }) = slide.filter(|slide| slide.number < slide.count) {
        let (disc, on_disc) = body.palette.patch(Role::Fill);
        let mut arrow = Block::default();
        let color = if number == 1 { on_disc } else { body.palette.get(Role::Accent) };
        if number == 1 {
            arrow = Block::fill(ARROW_HEIGHT * 1.7, ARROW_HEIGHT, disc, ARROW_HEIGHT / 2.0);
        } else {
            let color = body.palette.get(Role::Muted);
            let look = Look { field: None, font: FontRole::Bold, size: 32.0, color, is_centered: false };
            end.push(optically_centered(body.typesetter.set(&format!("{number} / {count}"), look, width / 2.0, 1)));
        }
        let (x, y) = (((arrow.width - 42.0) / 2.0).max(0.0), ((arrow.height - 42.0) / 2.0).max(0.0));
        arrow.put(x, y, Block::of(42.0, 42.0, Kind::Icon { color, icon: Icon::Arrow }));
        end.push(arrow);
    }
    let end = Block::beside(end.into_iter().filter(|block| !block.items.is_empty()), FOOTER_GAP);
    let room = width - if end.items.is_empty() { 0.0 } else { end.width + FOOTER_GAP };
    let start =
        Block::beside(logo_height.map(|height| body.brand(height, NAME_SIZE, room)).unwrap_or_default(), FOOTER_GAP);
    let height = start.height.max(end.height);
    let mut footer = Block::default();
    let x = if body.is_centered && end.items.is_empty() { (width - start.width) / 2.0 } else { 0.0 };
    footer.put(x, (height - start.height) / 2.0, start);
    footer.put(width - end.width, (height - end.height) / 2.0, end);
    footer
}
