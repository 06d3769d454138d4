//! The closing card's logo, name, small line and button.

use shaping::Area;

use crate::content::clean;
use crate::looks::block::{Block, Lines, Measure, Pen, Text};
use crate::looks::capitals::caseless;
use crate::looks::faces::Role;
use crate::looks::shapes::{around, centre};
use crate::looks::sheet::Sheet;
use crate::looks::signature::{WORDMARK_RATIO, legible_logo};
use crate::looks::stress::is_contact;
use crate::{Fields, Picture};

/// Of the card's words.
pub const WIDTH: f32 = 760.0;
const LOGO: Area = Area { x: 0.0, y: 0.0, width: 520.0, height: 180.0 };
/// How much a small logo's file may be enlarged.
const LOGO_SCALE_MAX: f32 = 2.5;
const NAME_SIZE: f32 = 42.0;
/// Without a logo, the name stands for the brand.
const LONE_NAME_SIZE: f32 = 52.0;
const NAME_SIZE_MIN: f32 = 24.0;
const GAP: f32 = 26.0;
const DETAIL_SIZE: f32 = 42.0;
/// A longer text is more than a small line, and follows the headline.
const DETAIL_MAX: usize = 80;
/// Sets the call to action apart from who makes it.
const ACTION_GAP: f32 = 18.0;
/// More characters don't fit a button.
pub const BUTTON_MAX: usize = 40;
const BUTTON_SIZE: f32 = 80.0;
const BUTTON_HEIGHT: f32 = 124.0;
const BUTTON_PADDING: f32 = 36.0;

/// Takes the button's words out of the fields: the action, or else a phone number or an address at the headline's end.
pub fn take_button(fields: &mut Fields) -> Option<String> {
    if let Some(action) = fields.remove("action") {
        return Some(clean(&action)).filter(|action| !action.is_empty());
    }
    let headline = clean(fields.get("headline")?);
    let splits = headline.match_indices(' ').filter_map(|(at, _)| headline.split_at_checked(at));
    let (lead, contact) = splits.map(|(lead, rest)| (lead.trim(), rest.trim())).find(|(lead, rest)| {
        let ends_number = lead.ends_with(|sign: char| sign.is_ascii_digit());
        lead.contains(char::is_alphabetic) && !ends_number && is_contact(rest) && rest.chars().count() <= BUTTON_MAX
    })?;
    fields.insert("headline".to_owned(), lead.to_owned());
    Some(contact.trim_end_matches('.').to_owned())
}

/// Takes the small line out of the fields, such as the trade and the town, so that the headline leads straight to the button.
pub fn take_detail(fields: &mut Fields) -> Option<String> {
    fields.get("headline").filter(|headline| !clean(headline).is_empty())?;
    fields.get("text").filter(|text| !text.contains('\n') && text.chars().count() <= DETAIL_MAX)?;
    Some(clean(&fields.remove("text")?)).filter(|text| !text.is_empty())
}

/// What surrounds the closing words: the logo, the name and the small line above them, and the button below.
pub struct Signature {
    logo: Option<(Picture, Area)>,
    /// With its size. `None` if the logo or the words have it.
    name: Option<(String, f32)>,
    /// With its height.
    detail: Option<(String, f32)>,
    button: Option<String>,
}

impl Signature {
    /// Changes the sheet's tone to paper if the logo can't be read on it.
    pub fn new(sheet: &mut Sheet<'_>, words: &str, detail: Option<String>, button: Option<String>) -> Self {
        let logo = sheet.brand.logo.as_ref().and_then(|logo| {
            legible_logo(logo, sheet.tone, LOGO).or_else(|| {
                let logo = logo.as_logo()?;
                sheet.tone = sheet.palette.paper;
                let picture = logo.on(&[sheet.tone.ground], sheet.palette.dark.ground);
                let ratio = picture.ratio();
                let width = LOGO.width.min(LOGO.height * ratio).min(picture.size().width as f32 * LOGO_SCALE_MAX);
                Some((picture, Area::new(0.0, 0.0, width, width / ratio)))
            })
        });
        let name = clean(&sheet.brand.name);
        let is_wordmark = logo.as_ref().is_some_and(|(picture, _)| picture.ratio() >= WORDMARK_RATIO);
        let is_said = name.is_empty() || is_wordmark || caseless(words).contains(&caseless(&name));
        let size = if logo.is_some() { NAME_SIZE } else { LONE_NAME_SIZE };
        let detail = detail.map(|detail| {
            let height = set_detail(sheet, &detail).block.height;
            (detail, height)
        });
        Self { logo, name: (!is_said).then_some((name, size)), detail, button }
    }

    /// What it takes above and below the words.
    pub fn height(&self) -> f32 {
        self.above() + if self.button.is_some() { GAP + BUTTON_HEIGHT } else { 0.0 }
    }

    pub fn above(&self) -> f32 {
        let logo = self.logo.as_ref().map_or(0.0, |(_, area)| area.height + GAP);
        let name = self.name.as_ref().map_or(0.0, |(_, size)| size + GAP);
        logo + name + self.detail.as_ref().map_or(0.0, |(_, height)| height + GAP + ACTION_GAP)
    }

    /// At the top and the bottom of the area.
    pub fn draw(&self, sheet: &mut Sheet<'_>, area: Area) {
        let (middle, _) = centre(area);
        let mut top = area.y;
        if let Some((picture, size)) = &self.logo {
            sheet.logo(picture, around((middle, top + size.height / 2.0), size.width, size.height));
            top += size.height + GAP;
        }
        if let Some(button) = &self.button {
            draw_button(sheet, button, Area { y: area.bottom() - BUTTON_HEIGHT, height: BUTTON_HEIGHT, ..area });
        }
        if let Some((detail, height)) = &self.detail {
            let lines = set_detail(sheet, detail);
            sheet.cut.extend(lines.is_cut.then_some("text"));
            sheet.draw(lines.block, middle - WIDTH / 2.0, area.y + self.above() - ACTION_GAP - GAP - height);
        }
        let Some((name, size)) = &self.name else { return };
        let name = Text::fitted(&mut sheet.setter, name, Pen::new(Role::Label, *size, sheet.tone.ink), area.width);
        if name.pen.size >= NAME_SIZE_MIN {
            let mut block = Block::default();
            block.text(middle - name.width() / 2.0, top + size * 0.8, name);
            sheet.draw(block, 0.0, 0.0);
        }
    }
}

fn set_detail(sheet: &mut Sheet<'_>, detail: &str) -> Lines {
    let pen = Pen::new(Role::Body, DETAIL_SIZE * sheet.setter.text_scale, sheet.tone.ink).of("text");
    Lines::set(&mut sheet.setter, detail, pen, Measure { width: WIDTH, align: 0.5, lines_max: 4 })
}

fn draw_button(sheet: &mut Sheet<'_>, words: &str, row: Area) {
    let pen = Pen::new(Role::Strong, BUTTON_SIZE, sheet.tone.on_patch).of("action");
    let text = Text::fitted(&mut sheet.setter, words, pen, row.width - 2.0 * BUTTON_PADDING);
    let (x, y) = centre(row);
    let mut block = Block::default();
    block.fill(sheet.style.chip(around((x, y), text.width() + 2.0 * BUTTON_PADDING, row.height)), sheet.tone.patch);
    block.text(x - text.width() / 2.0, y + text.pen.size * 0.33, text);
    sheet.draw(block, 0.0, 0.0);
}
