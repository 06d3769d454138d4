//! Counting characters as people see them, against the files of the Unicode Consortium.

use domain::text::graphemes;

use super::data;

/// `0061 200D 1F600` as text; none where a code is no character.
fn text_of<'a>(codes: impl Iterator<Item = &'a str>) -> Option<String> {
    codes.map(|code| u32::from_str_radix(code, 16).ok().and_then(char::from_u32)).collect()
}

#[test]
fn grapheme_breaks_are_those_of_unicode() {
    let Some(file) = data::read("unicode/GraphemeBreakTest.txt") else { return };
    let mut cases = 0;
    let mut wrong = Vec::new();
    for line in file.lines() {
        let rule = line.split('#').next().unwrap_or_default().trim();
        // `÷` is a break, `×` is none.
        let Some(text) = text_of(rule.split_whitespace().filter(|word| !matches!(*word, "÷" | "×"))) else {
            continue;
        };
        if text.is_empty() {
            continue;
        }
        cases += 1;
        let expected = rule.split_whitespace().filter(|word| *word == "÷").count() - 1;
        if graphemes::count(&text) as usize != expected {
            wrong.push(line);
        }
    }
    assert_eq!(cases, 602);
    // The file is of Unicode 15.0. In 17.0, which counts here, scissors are no longer pictographs that a joiner joins.
    wrong.retain(|line| !line.starts_with("÷ 2701 × 200D × 2701 ÷"));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// Every sequence of one of the emoji files counts as one.
fn emoji_count_as_one(path: &str, least: usize, is_case: impl Fn(&str) -> bool) {
    let Some(file) = data::read(path) else { return };
    let mut cases = 0;
    for line in file.lines().filter(|line| !line.starts_with('#') && is_case(line)) {
        let Some((codes, _)) = line.split_once(';') else { continue };
        // The files of sequences name some by their first and last.
        let ends: Vec<&str> = codes.trim().split("..").collect();
        let texts: Vec<String> = match ends.as_slice() {
            [first, last] => {
                let code = |hex: &str| u32::from_str_radix(hex, 16).unwrap();
                (code(first)..=code(last)).filter_map(char::from_u32).map(String::from).collect()
            }
            _ => vec![text_of(codes.split_whitespace()).unwrap()],
        };
        for text in texts {
            cases += 1;
            assert_eq!(graphemes::count(&text), 1, "{line}");
            assert_eq!(graphemes::count(&format!("\n{text}b")), 3, "{line}");
        }
    }
    assert!(cases >= least, "{path}: only {cases}");
}

#[test]
fn every_emoji_counts_as_one() {
    emoji_count_as_one("unicode/emoji-test.txt", 4000, |line| line.contains("qualified") || line.contains("component"));
    emoji_count_as_one("unicode/emoji-sequences.txt", 2000, |_| true);
    emoji_count_as_one("unicode/emoji-zwj-sequences.txt", 1000, |_| true);
}
