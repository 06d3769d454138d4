//! Lays out the words that Tesseract recognised like those of a PDF.

use super::pdf_layout::Layout;

/// Of 100. Below it, a word is usually a part of a photo or an ornament.
const CONFIDENCE_MIN: f32 = 40.0;
/// A photo of something else also gives a few words.
const WORDS_MIN: usize = 3;

/// The text of one picture, from Tesseract's `tsv` output. Empty if it has none.
pub fn text(tsv: &str) -> String {
    let (mut layout, mut baseline, mut size, mut words) = (Layout::default(), 0.0, 1.0_f32, 0);
    for row in tsv.lines() {
        let Some((numbers, word)) = row.rsplit_once('\t') else { continue };
        let numbers: Vec<f32> = numbers.split('\t').filter_map(|number| number.parse().ok()).collect();
        let &[level, _, _, _, _, _, left, top, width, height, confidence] = numbers.as_slice() else { continue };
        if level < 5.0 {
            // the last of these before a word is its line
            (baseline, size) = (-(top + height), height.max(1.0));
            continue;
        }
        // the dots that lead to a price are read as letters, and spoil the confidence in the word before them
        let name = word.split_once("..").map(|(name, _)| name).filter(|name| name.starts_with(char::is_uppercase));
        let price = word.rsplit_once("..").map(|(_, price)| price).filter(|price| price.parse::<f32>().is_ok());
        let parts = [name, price].into_iter().flatten().collect::<Vec<_>>().join(" ");
        let word = if word.contains("..") { &parts } else { word };
        if !["", "|"].contains(&word) && (confidence >= CONFIDENCE_MIN || !parts.is_empty()) {
            words += usize::from(word.chars().filter(|c| c.is_alphabetic()).count() > 2);
            layout.add(word, left..left + width, baseline, size);
            layout.add(" ", left..left, baseline, size);
        }
    }
    // the height of a line depends on its letters, so it says nothing about headings
    let text = if words < WORDS_MIN { String::new() } else { layout.finish() };
    text.lines().map(|line| line.trim_start_matches("# ")).collect::<Vec<_>>().join("\n")
}
