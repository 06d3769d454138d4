use std::sync::Arc;

use cards::{Font, Picture, Rendered, Rgb, Scheme, Size, Slide, Stamp, contrast};
use image::{DynamicImage, ImageFormat, Rgba, RgbaImage};

use crate::{Draft, drawn, file, photo, pixel, pixels};

const NAVY: Rgb = [0, 0, 110];

/// A navy ring with wide margins. It is a JPEG if it has a ground.
pub fn logo(ground: Option<Rgb>) -> Picture {
    let ring = |x: u32, y: u32| (60..120).contains(&((x as f32 - 350.0).hypot(y as f32 - 420.0) as u32));
    let color = |color: Option<Rgb>| Rgba(color.map_or([0; 4], |[red, green, blue]| [red, green, blue, 255]));
    let image = DynamicImage::from(RgbaImage::from_fn(800, 800, |x, y| color(ring(x, y).then_some(NAVY).or(ground))));
    let file =
        if ground.is_some() { file(image.into_rgb8(), ImageFormat::Jpeg) } else { file(image, ImageFormat::Png) };
    Picture::decode(&file).unwrap()
}

/// Its height, and the colour in its middle.
fn ring(card: &Rendered) -> (usize, Rgb) {
    let (all, width) = (card.rgb.as_chunks::<3>().0, card.size.width as usize);
    let is_navy = |color: &Rgb| matches!(color, [..20, ..20, 90..130]);
    let (first, last) = (all.iter().position(is_navy).unwrap(), all.iter().rposition(is_navy).unwrap());
    let height = last / width - first / width;
    (height, all[first + height / 2 * width])
}

#[test]
fn a_logo_is_trimmed_and_shows_on_every_background() {
    for ground in [None, Some([255; 3]), Some([250, 220, 90])] {
        let mut draft = Draft::new("figure");
        draft.brand.logo = Some(logo(ground));
        for (scheme, size) in [(Scheme::Tint, Size::SQUARE), (Scheme::Dark, Size::SQUARE), (Scheme::Dark, Size::STORY)]
        {
            (draft.variation.scheme, draft.size) = (Some(scheme), size);
            let card = draft.render();
            let (height, behind) = ring(&card);
            assert!(height > 100 && contrast(behind, NAVY) > 7.0, "{ground:?} {scheme:?}: {height} on {behind:?}");
            if scheme == Scheme::Tint && ground != Some([250, 220, 90]) {
                assert_eq!(behind, pixel(&card, 1.0, 500.0), "it has no box");
            }
        }
    }
}

#[test]
fn a_logo_gets_a_tile_only_on_a_photo_that_would_hide_it() {
    let photo = photo(|x, _| if x < 150 { [20; 3] } else { [235; 3] }).unwrap().picture;
    let middle = |left| {
        let Stamp { png, size, .. } = Stamp::new(&logo(None), &photo, &|_, _| [left, 10, 40, 40]).unwrap();
        image::load_from_memory(&png).unwrap().into_rgba8().get_pixel(size.width / 2, size.height / 2).0
    };
    assert_eq!((middle(10), middle(250)[3]), ([255; 4], 0));
}

#[test]
fn cards_show_the_brands_own_colours() {
    let [brown, cream, gold] = [[90, 45, 26], [246, 234, 210], [217, 160, 43]];
    for template in ["statement", "quote", "figure", "event", "offer", "carousel_first", "carousel_middle"] {
        let mut draft = Draft::new(template).small(Size::PORTRAIT);
        draft.brand.colors = vec![brown, cream, gold];
        let card = draft.render();
        assert!([brown, cream].contains(&pixel(&card, 1.0, 200.0)), "{template}");
        assert!(draft.brand.colors.iter().all(|color| card.rgb.as_chunks::<3>().0.contains(color)), "{template}");
    }
}

#[test]
fn the_headline_font_sets_only_headlines() {
    let draft = Draft::new("statement").with("headline", "A").with("text", "A").small(Size::SQUARE);
    // its A is a red square
    let font = Font::File(Arc::new(include_bytes!("squares.ttf").to_vec()));
    let card = cards::render_with_headline_font(&draft.card(), Some(&font)).unwrap();
    let is_red = |field| pixels(&card, drawn(&card, field).bounds).contains(&[255, 0, 0]);
    assert!(is_red("headline") && !is_red("text"));
}

#[test]
fn a_turkish_label_keeps_its_dots() {
    let card = Draft::new("offer").with("label", "indirim").small(Size::SQUARE).render();
    assert_eq!(drawn(&card, "label").lines, ["indirim"]);
}

#[test]
fn the_text_of_two_square_slides_survives_an_upright_crop() {
    let draft = Draft::new("carousel_middle").with("headline", "1. Weigh").with("text", &"on and ".repeat(20));
    let card = Draft { size: Size::SQUARE, slide: Some(Slide { number: 2, count: 2 }), ..draft }.render();
    assert!(card.texts.iter().all(|text| text.bounds[0] > 135.0 && text.bounds[2] < 945.0));
    assert_eq!([&card.texts[0].lines[0], &card.texts[1].lines[0], &card.words[0]], ["1", "Weigh", "1. Weigh"]);
}
