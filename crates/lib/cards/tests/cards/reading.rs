use std::process::Command;

use cards::Size;
use cards::looks::Look;
use image::imageops::FilterType;

use crate::{Draft, photo};

/// Tesseract gets each text's strip of the encoded file, since it overlooks light text beside dark text.
#[test]
#[ignore = "full suite"]
fn tesseract_reads_every_template() {
    if Command::new("tesseract").arg("--version").output().is_err() {
        return suite::missing("tesseract");
    }
    let folder = tempfile::tempdir().unwrap();
    let mut unread = Vec::new();
    for (index, template) in cards::templates().iter().enumerate() {
        let mut draft = Draft::complete(Look::ALL[index % 5], template.id);
        // a line through it is meant to make it hard to read
        draft.fields.remove("old_price");
        draft.photo = photo(|x, y| [255 - y as u8, 120 + (x % 100) as u8, 200]);
        for (size, color) in [(Size::PORTRAIT, [200, 85, 58]), (Size::ALL[index % 6], [255, 224, 102])] {
            draft.size = size;
            draft.brand.colors = vec![color];
            let card = draft.render();
            let image = image::load_from_memory(&card.jpeg().unwrap()).unwrap();
            let mut list = String::new();
            for (index, text) in card.texts.iter().filter(|text| text.field.is_some()).enumerate() {
                let [left, top, right, bottom] = text.bounds.map(|edge| edge as u32);
                let path = folder.path().join(format!("{index}.png"));
                let margin = (text.font_size * 0.25).min(14.0) as u32;
                let strip =
                    image.crop_imm(left - margin, top - margin, right - left + 2 * margin, bottom - top + 2 * margin);
                // it misreads letters that are hundreds of pixels high
                let width = (strip.width() as f32 * (48.0 / text.font_size).min(1.0)) as u32;
                strip.resize(width, strip.height(), FilterType::Triangle).save(&path).unwrap();
                list.push_str(&format!("{}\n", path.display()));
            }
            let path = folder.path().join("list.txt");
            std::fs::write(&path, list).unwrap();
            let mut tesseract = Command::new("tesseract");
            let output = tesseract.arg(path).args(["-", "--psm", "6"]).env("OMP_THREAD_LIMIT", "1").output().unwrap();
            // a look has its own order of fields, and spaces the letters of a label
            let letters = |text: &str| text.to_lowercase().split_whitespace().collect::<String>();
            // it takes a highlighter's corner for a quotation mark
            let read = letters(&String::from_utf8_lossy(&output.stdout)).replace('‘', "");
            let missed = draft.words().into_iter().filter(|words| !read.contains(&letters(words)));
            unread.extend(missed.map(|words| format!("{:?} {} {size:?}: {words} in {read}", draft.look, template.id)));
        }
    }
    assert!(unread.is_empty(), "{unread:#?}");
}
