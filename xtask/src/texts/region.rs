//! The English texts, which are British, for other regions: their spelling, and their order of day and month.

use super::Files;

const TIME_FILE: &str = "time.ftl";

/// These replace the patterns of the same name in [`TIME_FILE`].
const MONTH_FIRST: &str = include_str!("../../../locales/month-first.ftl");

/// Stems without their first letter, which may be a capital.
const US_SPELLINGS: [(&str, &str); 13] = [
    ("olour", "olor"),
    ("avour", "avor"),
    ("rganisa", "rganiza"),
    ("rganise", "rganize"),
    ("ecognis", "ecogniz"),
    ("ummaris", "ummariz"),
    ("uthoris", "uthoriz"),
    ("ancelled", "anceled"),
    ("abell", "abel"),
    ("atalogue", "atalog"),
    ("icence", "icense"),
    ("centre", "center"),
    ("grey", "gray"),
];

/// The variants by language tag. `boot.js` chooses among them by the system's region.
pub(super) fn variants(british: &Files) -> [(&'static str, Files); 2] {
    let mut canadian = british.clone();
    if let Some(source) = canadian.get_mut(TIME_FILE) {
        *source = month_first(source);
    }
    let mut american = canadian.clone();
    for source in american.values_mut() {
        *source = source.split_inclusive('\n').map(respelled).collect();
    }
    [("en-CA", canadian), ("en-US", american)]
}

fn patterns() -> impl Iterator<Item = &'static str> {
    MONTH_FIRST.lines().filter(|line| line.contains(" = "))
}

fn month_first(source: &str) -> String {
    let name = |line: &str| line.split_once('=').map(|(name, _)| name.trim().to_owned());
    let lines = source.lines().map(|line| patterns().find(|new| name(new) == name(line)).unwrap_or(line));
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Respells a line's text. Message names, variant keys and whatever is in braces are code, and stay.
fn respelled(line: &str) -> String {
    let is_variant = line.trim_start().starts_with(['[', '*']);
    let text_start = match line.starts_with(' ') {
        true if is_variant => line.find(']'),
        true => Some(0),
        false => line.find('='),
    };
    let Some((code, text)) = text_start.and_then(|at| line.split_at_checked(at)) else { return line.to_owned() };
    let mut result = code.to_owned();
    let mut depth = 0_usize;
    for piece in text.split_inclusive(['{', '}']) {
        let mut spelled = piece.to_owned();
        for (british, american) in US_SPELLINGS {
            if depth == 0 && spelled.contains(british) {
                spelled = spelled.replace(british, american);
            }
        }
        result.push_str(&spelled);
        depth = if piece.ends_with('{') { depth + 1 } else { depth.saturating_sub(1) };
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    fn adapted(file: &str, source: &str, tag: &str) -> String {
        let mut variants = variants(&Files::from([(file.to_owned(), source.to_owned())])).into_iter();
        variants.find(|(other, _)| *other == tag).unwrap().1.remove(file).unwrap()
    }

    #[test]
    fn only_the_text_is_respelled() {
        let source = "colours = Colours of { $organisation }, { colour }\nwhy = { $colour ->\n  [cancelled] Cancelled\n *[grey] A grey\n    catalogue\n}\n";
        let expected = "colours = Colors of { $organisation }, { colour }\nwhy = { $colour ->\n  [cancelled] Canceled\n *[grey] A gray\n    catalog\n}\n";
        assert_eq!(adapted("brand.ftl", source, "en-US"), expected);
        assert_eq!(adapted("brand.ftl", source, "en-CA"), source);
    }

    #[test]
    fn every_date_pattern_has_its_place_in_the_file() {
        let source = include_str!("../../../locales/en/time.ftl");
        let american = adapted(TIME_FILE, source, "en-US");
        assert!(patterns().all(|pattern| american.lines().any(|line| line == pattern)));
        assert_ne!(american, source);
        assert_eq!(adapted(TIME_FILE, source, "en-CA"), american);
    }

    #[test]
    fn any_line_keeps_its_syntax() {
        let pieces = ["{", "}", "[", "]", "*", " ", "=", "colour", "é", "\n"];
        let syntax = |text: &str| text.replace(char::is_alphabetic, "");
        let mut seed = 77_usize;
        for _ in 0..5_000 {
            let mut next = || {
                seed = (seed * 75 + 74) % 65_537;
                seed
            };
            let line: String = (0..next() % 9).map(|_| pieces[next() % pieces.len()]).collect();
            assert_eq!(syntax(&respelled(&line)), syntax(&line), "{line}");
        }
    }
}
