//! Reads the rules of a style sheet that apply on a desktop's screen.

use std::rc::Rc;

use url::Url;

use super::selector::Selector;
use super::{BACKDROP, Declaration, pieces, pixels, urls};
use crate::links::resolve;

/// The window that media queries are asked about, in pixels.
const WIDTH: f32 = 1_366.0;
const HEIGHT: f32 = 800.0;
/// In bytes. A longer value is an embedded file.
const VALUE_MAX: usize = 1_000;
const KEPT: &[&str] = &[
    "display",
    "visibility",
    "position",
    "clip",
    "left",
    "margin-left",
    "margin-right",
    "flex-direction",
    "font-weight",
    "font-size",
    "letter-spacing",
    "text-transform",
    "text-decoration",
    "color",
    "background-color",
    "background-image",
    "border-color",
    "fill",
    "fill-rule",
    "fill-opacity",
    "clip-rule",
    "clip-path",
    "mask",
    "mask-type",
    "opacity",
    "stop-color",
    "stop-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-linecap",
    "stroke-linejoin",
];

#[derive(Debug)]
pub(super) struct Rule {
    pub selectors: Vec<Selector>,
    pub declarations: Vec<Rc<Declaration>>,
    pub variables: Vec<Rc<Declaration>>,
}

impl Rule {
    /// Gives an element the image of its `::before` or `::after`, which is how a photo is dimmed behind a headline.
    fn for_backdrop(selectors: &str, declarations: &[Rc<Declaration>]) -> Option<Self> {
        let image = declarations.iter().rfind(|one| &*one.name == "background-image" && one.value != "none")?;
        let owners = pieces(selectors, b",")
            .filter_map(|(selector, _)| selector.strip_suffix(":before").or_else(|| selector.strip_suffix(":after")));
        let selectors = owners.flat_map(|owner| Selector::list(owner.trim_end_matches(':'))).collect();
        let backdrop = Declaration { name: BACKDROP.into(), value: image.value.clone(), is_important: false };
        Some(Self { selectors, declarations: vec![Rc::new(backdrop)], variables: Vec::new() })
    }
}

#[derive(Debug, Default)]
pub(crate) struct Sheet {
    pub(super) rules: Vec<Rule>,
    pub imports: Vec<Url>,
}

impl Sheet {
    /// Rules that are nested in others are skipped.
    pub fn parse(css: &str, base: &Url) -> Self {
        let css = without_comments(css);
        let (mut sheet, mut skipped) = (Self::default(), 0_usize);
        let mut open: Option<(&str, Vec<Rc<Declaration>>)> = None;
        for (piece, separator) in pieces(&css, b"{};") {
            match (separator, &mut open) {
                (b'{', _) if skipped > 0 => skipped += 1,
                _ if skipped > 0 => skipped -= usize::from(separator == b'}'),
                (b'{', Some(_)) => skipped = 1,
                (b'{', None) if piece.starts_with('@') => skipped = usize::from(!applies(piece)),
                (b'{', None) => open = Some((piece, Vec::new())),
                (_, Some((_, declarations))) => {
                    declare(declarations, piece, base);
                    if let Some((selectors, declarations)) = open.take_if(|_| separator != b';')
                        && !declarations.is_empty()
                    {
                        sheet.rules.extend(Rule::for_backdrop(selectors, &declarations));
                        let (variables, declarations) =
                            declarations.into_iter().partition(|one| one.name.starts_with("--"));
                        sheet.rules.push(Rule { selectors: Selector::list(selectors), declarations, variables });
                    }
                }
                (_, None) => {
                    let Some(rest) = piece.strip_prefix("@import") else { continue };
                    let link = urls(rest).next().or_else(|| rest.split(['"', '\'']).nth(1));
                    sheet.imports.extend(link.and_then(|link| resolve(link, Some(base))));
                }
            }
        }
        sheet
    }

    pub fn importing(url: Url) -> Self {
        Self { rules: Vec::new(), imports: vec![url] }
    }

    /// Whether the media queries of a sheet or a rule hold.
    pub fn is_for_screen(queries: &str) -> bool {
        queries.to_ascii_lowercase().split(',').any(|query| {
            let (is_negated, query) = query.trim().strip_prefix("not ").map_or((false, query), |rest| (true, rest));
            let is_other = ["print", "speech"].iter().any(|medium| query.contains(medium));
            let mut conditions = query.split('(').skip(1).filter_map(|rest| Some(rest.split_once(')')?.0));
            is_negated != (!is_other && conditions.all(|condition| holds(&condition.replace(' ', ""))))
        })
    }
}

/// The declarations of a `style` attribute.
pub(super) fn inline(css: &str, base: &Url) -> Vec<Rc<Declaration>> {
    let mut declarations = Vec::new();
    pieces(css, b";").for_each(|(piece, _)| declare(&mut declarations, piece, base));
    declarations
}

fn without_comments(css: &str) -> String {
    let (mut kept, mut rest) = (String::new(), css.trim_start_matches('\u{feff}'));
    while let Some((before, comment)) = rest.split_once("/*") {
        kept.push_str(before);
        rest = comment.split_once("*/").map_or("", |(_, after)| after);
    }
    (kept + rest).replace("<!--", "").replace("<![CDATA[", "")
}

fn applies(at_rule: &str) -> bool {
    match at_rule.strip_prefix("@media") {
        Some(queries) => Sheet::is_for_screen(queries),
        None => at_rule.starts_with("@layer") || (at_rule.starts_with("@supports") && !at_rule.contains("not")),
    }
}

fn holds(condition: &str) -> bool {
    let Some((name, value)) = condition.split_once([':', '<', '>']) else { return false };
    let size = if name.ends_with("width") { WIDTH } else { HEIGHT };
    match pixels(value.trim_start_matches('=')).filter(|_| name.ends_with("width") || name.ends_with("height")) {
        Some(limit) if name.starts_with("min-") || condition.contains('>') => size >= limit,
        Some(limit) => size <= limit,
        None => ["light", "landscape", "hover", "fine", "no-preference"].contains(&value),
    }
}

fn declare(declarations: &mut Vec<Rc<Declaration>>, text: &str, base: &Url) {
    let Some((name, value)) = text.split_once(':') else { return };
    let (value, is_important) = value.rsplit_once('!').map_or((value, false), |(value, _)| (value, true));
    let (name, value) = (name.trim(), value.trim());
    let mut add = |name: &str, value: &str| {
        if value.len() <= VALUE_MAX {
            declarations.push(Rc::new(Declaration { name: name.into(), value: value.to_owned(), is_important }));
        }
    };
    if name.starts_with("--") {
        // Tailwind sets dozens of these on every element
        if !name.starts_with("--tw-") || name.ends_with("opacity") || name.contains("gradient") {
            add(name, value);
        }
        return;
    }
    let image = || urls(value).find_map(|link| resolve(link, Some(base))).map_or("none".to_owned(), String::from);
    match name.to_ascii_lowercase().as_str() {
        "background" => {
            add("background-color", value);
            add("background-image", &image());
        }
        "background-image" if value.contains("gradient(") && !value.contains("url(") => add("background-color", value),
        "background-image" => add("background-image", &image()),
        "border" | "border-top" | "border-bottom" | "border-left" => add("border-color", value),
        "font" | "font-family" => add("font-family", value),
        "text-decoration-line" => add("text-decoration", value),
        name @ ("display" | "visibility" | "position") => add(name, &value.to_ascii_lowercase()),
        name if KEPT.contains(&name) => add(name, value),
        _ => {}
    }
}
