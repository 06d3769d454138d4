//! Draws every template in every size, for a look at their design:
//! `cargo run -p cards --example sheet -- examples/sheet.json OUT_FOLDER [TEMPLATE...]`, in this crate's folder.
//!
//! It reads the templates from their files, so a changed template needs no new build.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs;

use cards::{Brand, Card, Fields, Font, Format, Photo, Picture, Size, Slide, Template, Variation};
use serde::Deserialize;

/// One brand with one set of texts.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Case {
    name: String,
    colors: Vec<cards::Rgb>,
    font: String,
    headline_font: Option<String>,
    logo: Option<String>,
    photo: Option<String>,
    variation: Variation,
    /// All six if empty.
    sizes: Vec<Size>,
    fields: Fields,
}

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [cases, folder, only @ ..] = arguments.as_slice() else {
        return Err("usage: sheet CASES.json OUT_FOLDER [TEMPLATE...]".into());
    };
    let cases: BTreeMap<String, Case> = serde_json::from_slice(&fs::read(cases)?)?;
    let picture = |path: &String| Ok::<_, Box<dyn Error>>(Picture::decode(&fs::read(path)?)?);
    fs::create_dir_all(folder)?;
    for (name, case) in cases {
        let logo = case.logo.as_ref().map(picture).transpose()?;
        let photo = case.photo.as_ref().map(picture).transpose()?.map(|picture| Photo { picture, focus: (0.5, 0.4) });
        let brand = &Brand { name: case.name, logo, colors: case.colors, font: Font::Family(case.font) };
        let headline = case.headline_font.map(Font::Family);
        let ids = cards::templates().iter().map(|template| &template.id).enumerate();
        for (index, id) in ids.filter(|(_, id)| only.is_empty() || only.contains(id)) {
            let template = &Template::parse(&fs::read_to_string(format!("templates/{id}.json"))?)?;
            let slides = [("carousel_first", 1), ("carousel_middle", 3), ("carousel_last", 7)];
            let slide = slides.into_iter().find(|(slide, _)| slide == id).map(|(_, number)| Slide { number, count: 7 });
            for &size in if case.sizes.is_empty() { &Size::ALL[..] } else { &case.sizes } {
                let (variation, fields, photo) = (&case.variation, &case.fields, photo.as_ref());
                let card = Card { template, variation, fields, photo, brand, size, slide };
                let card = cards::render_with_headline_font(&card, headline.as_ref())?;
                let file = card.encode()?;
                let extension = if file.format == Format::Png { "png" } else { "jpg" };
                let path = format!("{folder}/{name}-{index:02}-{id}-{}x{}.{extension}", size.width, size.height);
                fs::write(&path, file.bytes)?;
                println!("{path} {:?}", card.findings);
            }
        }
    }
    Ok(())
}
