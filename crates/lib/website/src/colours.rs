//! A site's brand colours, from its theme colour, its style sheets and its logo.

use std::collections::{BTreeMap, HashMap};

use url::Url;

pub type Rgb = [u8; 3];

const COLOURS_MAX: usize = 3;
/// Style sheets of frameworks and widgets, which have their own colours.
const LIBRARIES: &str = "bootstrap awesome font icon animate aos swiper slick owl lightbox fancybox magnific normalize \
    reset jquery leaflet cookie print wp-includes /plugins/ /vendor/";
/// The defaults of Bootstrap, WordPress and browsers, and the colours of social networks.
const BORROWED: &str = "0d6efd 007bff 337ab7 198754 28a745 dc3545 ffc107 0dcaf0 17a2b8 6610f2 6f42c1 d63384 e83e8c fd7e14 \
    20c997 cf2e2e ff6900 fcb900 7bdcb5 00d084 8ed1fc 0693e3 9b51e0 f78da7 007cba 0073aa 2271b1 7a00df 0000ee 0000ff \
    ff0000 116dff 3899ec 6ec1e4 61ce70 1877f2 3b5998 4267b2 1da1f2 55acee 25d366 e4405f e1306c c13584 0077b5 bd081c \
    155724 721c24 856404";

pub(crate) fn is_own_style_sheet(url: &Url) -> bool {
    let link =
        format!("{}{}", url.host_str().filter(|host| host.starts_with("fonts.")).unwrap_or_default(), url.path());
    !LIBRARIES.split_whitespace().any(|name| link.to_ascii_lowercase().contains(name))
}

/// Up to three as `#rrggbb`, the main one first. `declared` are theme colours.
pub fn brand<'a>(declared: &[&str], style_sheets: impl Iterator<Item = &'a str>, logo: Option<Rgb>) -> Vec<String> {
    let pieces = style_sheets.flat_map(|css| css.split([';', '{', '}']));
    let declarations: Vec<(&str, &str)> = pieces
        .filter_map(|piece| piece.rsplit("*/").next()?.split_once(':'))
        .map(|(name, value)| (name.trim(), value.trim()))
        .filter(|(name, _)| {
            name.starts_with("--") || name.contains("color") || name.starts_with('b') || *name == "fill"
        })
        .collect();
    // the first definition is usually the light theme's
    let variables: HashMap<&str, &str> =
        declarations.iter().rev().copied().filter(|(name, _)| name.starts_with("--")).collect();
    let mut scores: BTreeMap<Rgb, usize> = BTreeMap::new();
    for (name, value) in declarations {
        if let Some(colour) = resolved(value, &variables) {
            *scores.entry(colour).or_default() += weight(name);
        }
    }
    scores.retain(|colour, score| *score > 0 && !BORROWED.contains(&hex(*colour)));
    let top = scores.values().copied().max().unwrap_or(1);
    for colour in declared.iter().filter_map(|value| parse(value)) {
        *scores.entry(colour).or_default() += top;
    }
    if let Some(logo) = logo {
        let near = scores.iter().filter(|(colour, _)| is_near(**colour, logo)).max_by_key(|(_, score)| **score);
        let (colour, bonus) = near.map_or((logo, top.div_ceil(2)), |(colour, _)| (*colour, top));
        *scores.entry(colour).or_default() += bonus;
    }
    let mut ranked: Vec<(Rgb, usize)> = scores.into_iter().filter(|(colour, _)| is_colourful(*colour)).collect();
    ranked.sort_by_key(|(_, score)| std::cmp::Reverse(*score));
    let best = ranked.first().map_or(0, |(_, score)| *score);
    let mut chosen: Vec<Rgb> = Vec::new();
    for (colour, score) in ranked {
        if chosen.len() < COLOURS_MAX && score * 12 >= best && !chosen.iter().any(|other| is_near(*other, colour)) {
            chosen.push(colour);
        }
    }
    chosen.into_iter().map(|colour| format!("#{}", hex(colour))).collect()
}

fn hex([red, green, blue]: Rgb) -> String {
    format!("{red:02x}{green:02x}{blue:02x}")
}

fn weight(property: &str) -> usize {
    let has = |parts: &[&str]| parts.iter().any(|part| property.contains(part));
    match property.strip_prefix("--") {
        Some(_) if has(&["--bs-", "--tw-", "admin", "error", "success", "warning", "danger"]) => 0,
        Some(_) if has(&["primary", "brand"]) => 12,
        Some(_) if has(&["accent", "secondary", "button"]) => 8,
        Some(_) => 0,
        None if property.starts_with("background") => 2,
        None => usize::from(!has(&["shadow"])),
    }
}

fn resolved<'a>(mut value: &'a str, variables: &HashMap<&str, &'a str>) -> Option<Rgb> {
    for _ in 0..4 {
        let Some((_, reference)) = value.split_once("var(") else { return parse(value) };
        value = variables.get(reference.split([')', ',']).next()?.trim())?;
    }
    None
}

/// The first colour in a CSS value: `#rgb`, `#rrggbb`, `rgb()`, `hsl()`, or the bare three numbers that site builders keep in
/// variables. `None` if it is mostly transparent.
pub fn parse(value: &str) -> Option<Rgb> {
    let value = value.split("!important").next()?.trim().to_ascii_lowercase();
    if value.contains("url(") {
        return None;
    }
    if let Some((_, rest)) = value.split_once('#') {
        let digits: Vec<u8> = rest.chars().map_while(|c| u8::try_from(c.to_digit(16)?).ok()).collect();
        return match *digits.as_slice() {
            [red, green, blue] | [red, green, blue, 12..=15] => Some([red * 17, green * 17, blue * 17]),
            [a, b, c, d, e, f] | [a, b, c, d, e, f, 12..=15, _] => Some([a * 16 + b, c * 16 + d, e * 16 + f]),
            _ => None,
        };
    }
    let function = ["rgb(", "rgba(", "hsl(", "hsla("].iter().find_map(|name| value.split_once(name));
    let inside = function.map_or(Some(value.as_str()), |(_, rest)| rest.split(')').next())?;
    let parts = inside.split([',', ' ', '/']).filter(|part| !part.is_empty());
    let numbers = parts.map(|part| part.trim_end_matches("deg").trim_end_matches('%').parse::<f32>().ok());
    let numbers: Vec<f32> = numbers.collect::<Option<_>>()?;
    let (first, second, third) = match *numbers.as_slice() {
        [first, second, third] => (first, second, third),
        [first, second, third, alpha] if function.is_some() && alpha >= 0.75 => (first, second, third),
        _ => return None,
    };
    let is_hsl = !value.contains("rgb") && inside.matches('%').count() >= 2;
    let channels = if is_hsl { from_hsl(first, second / 100.0, third / 100.0) } else { [first, second, third] };
    // the cast saturates
    Some(channels.map(|channel| channel.round() as u8))
}

/// CSS Color 4, section 7.1.
fn from_hsl(hue: f32, saturation: f32, lightness: f32) -> [f32; 3] {
    [0.0, 8.0, 4.0].map(|offset: f32| {
        let sector = (offset + hue / 30.0).rem_euclid(12.0);
        let reach = saturation * lightness.min(1.0 - lightness);
        255.0 * (lightness - reach * (sector - 3.0).min(9.0 - sector).clamp(-1.0, 1.0))
    })
}

/// Not black, white, grey or a pale background.
pub(crate) fn is_colourful([red, green, blue]: Rgb) -> bool {
    let (low, high) = (red.min(green).min(blue), red.max(green).max(blue));
    high - low >= 30 && low < 200
}

fn is_near(one: Rgb, other: Rgb) -> bool {
    one.into_iter().zip(other).map(|(one, other)| u32::from(one.abs_diff(other))).sum::<u32>() < 90
}
