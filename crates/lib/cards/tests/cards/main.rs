//! Cards as their pixels and Tesseract show them.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, clippy::panic)]

mod brands;
mod contact_sheet;
mod fitting;
mod fonts;
mod grading;
mod looks;
mod mosaics;
mod reading;
mod reel;
mod speed;
mod splitting;
mod subjects;
mod subtitles;
mod whole_words;

use cards::looks::{Card, Design, Drawn, Look, Photo};
use cards::{Brand, DrawnText, Fields, Font, Picture, Rendered, Rgb, Size, Slide};
use image::{DynamicImage, ImageFormat, RgbImage};

/// A card that owns its parts.
#[derive(Clone)]
struct Draft {
    look: Look,
    design: Design,
    template: &'static str,
    fields: Fields,
    photo: Option<Photo>,
    more_photos: Vec<Photo>,
    brand: Brand,
    headline_font: Option<Font>,
    size: Size,
    slide: Option<Slide>,
}

impl Draft {
    fn new(look: Look, headline: &str) -> Self {
        Self {
            look,
            design: Design::default(),
            template: "statement",
            fields: Fields::from([("headline".to_owned(), headline.to_owned())]),
            photo: None,
            more_photos: Vec::new(),
            brand: Brand { name: "Kestrel Bakery".to_owned(), colors: vec![[200, 85, 58]], ..Brand::default() },
            headline_font: None,
            size: small(Size::PORTRAIT),
            slide: None,
        }
    }

    /// With every field filled.
    fn complete(look: Look, template: &'static str) -> Self {
        let fields = [
            ("label", "New this week"),
            ("text", "Three fresh roasts from Colombia"),
            ("author", "Maya Okafor"),
            ("role", "Head roaster"),
            ("items", "Weigh your beans\nGrind before brewing\nPour slowly"),
            ("figure", "87%"),
            ("source", "Customer survey"),
            ("date", "Saturday 14 March"),
            ("place", "Harbour Street"),
            ("action", "Book your seat"),
            ("price", "$12.50"),
            ("old_price", "$16"),
        ];
        let draft = Self { template, ..Self::new(look, "Slow mornings start here") };
        fields.into_iter().fold(draft, |draft, (field, text)| draft.with(field, text))
    }

    /// Every template in every look.
    fn all() -> impl Iterator<Item = Self> + Clone {
        cards::templates().iter().flat_map(|template| Look::ALL.map(|look| Self::complete(look, template.id)))
    }

    fn with(mut self, field: &str, text: &str) -> Self {
        self.fields.insert(field.to_owned(), text.to_owned());
        self
    }

    fn at(self, size: Size) -> Self {
        Self { size, ..self }
    }

    fn card(&self) -> Card<'_> {
        Card {
            look: self.look,
            design: &self.design,
            template: cards::template(self.template).unwrap(),
            fields: &self.fields,
            photo: self.photo.as_ref(),
            more_photos: &self.more_photos,
            brand: &self.brand,
            headline_font: self.headline_font.as_ref(),
            size: self.size,
            slide: self.slide,
        }
    }

    fn draw(&self) -> Drawn {
        cards::looks::draw(&self.card()).unwrap()
    }

    fn render(&self) -> Rendered {
        self.draw().rendered
    }

    fn words(&self) -> Vec<String> {
        cards::words(self.card().template, &self.fields)
    }
}

/// The layout of `size`, with a ninth of the pixels.
fn small(size: Size) -> Size {
    Size { width: size.width / 3, height: size.height / 3 }
}

fn file(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
    let mut bytes = std::io::Cursor::new(Vec::new());
    image.into().write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

fn photo(color: impl Fn(u32, u32) -> Rgb) -> Option<Photo> {
    let image = RgbImage::from_fn(300, 200, |x, y| image::Rgb(color(x, y)));
    let picture = Picture::decode(&file(image, ImageFormat::Png)).unwrap();
    Some(Photo { picture, full_size: Some(Size { width: 2_400, height: 1_600 }) })
}

fn pixel(card: &Rendered, x: f32, y: f32) -> Rgb {
    card.rgb.as_chunks::<3>().0[y as usize * card.size.width as usize + x as usize]
}

fn pixels(card: &Rendered, [left, top, right, bottom]: [f32; 4]) -> Vec<Rgb> {
    let row = |y| (left as u32..right as u32).map(move |x| pixel(card, x as f32, y as f32));
    (top as u32..bottom as u32).flat_map(row).collect()
}

fn drawn<'a>(card: &'a Rendered, field: &str) -> &'a DrawnText {
    card.texts.iter().find(|text| text.field.as_deref() == Some(field)).unwrap()
}

/// A field's lines as they were drawn. A stressed part is a text of its own, on its line's baseline.
fn lines(card: &Rendered, field: &str) -> Vec<String> {
    let texts: Vec<&DrawnText> = card.texts.iter().filter(|text| text.field.as_deref() == Some(field)).collect();
    let continues =
        |one: &&DrawnText, next: &&DrawnText| next.bounds[0] + 1.0 >= one.bounds[2] && next.bounds[1] < one.bounds[3];
    let line = |parts: &[&DrawnText]| Vec::from_iter(parts.iter().map(|part| part.lines.concat())).join(" ");
    texts.chunk_by(continues).map(line).collect()
}

/// No text leaves the card or covers another.
fn assert_tidy(card: &Rendered, about: &str) {
    for (index, text) in card.texts.iter().enumerate() {
        let [left, top, right, bottom] = text.bounds;
        let is_inside =
            left >= 0.0 && top >= 0.0 && right <= card.size.width as f32 && bottom <= card.size.height as f32;
        assert!(is_inside, "{about} at {:?}: {text:?}", card.size);
        for other in &card.texts[..index] {
            let [x, y, to_x, to_y] = other.bounds;
            // each baseline is rounded to a whole pixel
            let covers = left.max(x) + 0.5 < right.min(to_x) && top.max(y) + 1.0 < bottom.min(to_y);
            assert!(!covers, "{about} at {:?}: {text:?} covers {other:?}", card.size);
        }
    }
}
