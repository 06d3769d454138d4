use std::sync::Arc;

use cards::looks::Look;
use cards::{Font, Picture, Rendered, Rgb, Size, Slide, Stamp, contrast};
use image::{DynamicImage, ImageFormat, Rgba, RgbaImage};

use crate::{Draft, drawn, file, lines, photo, pixel, pixels};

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

/// The first mark in Editorial's masthead: its height, and the most contrast along its middle row.
fn mark(card: &Rendered) -> (usize, f32) {
    let ground = pixel(card, 1.0, 100.0);
    let is_marked =
        |y: &u8| pixels(card, [80.0, f32::from(*y), 176.0, f32::from(*y) + 1.0]).iter().any(|one| *one != ground);
    let middle = pixel(card, 128.0, 100.0);
    let row = pixels(card, [80.0, 100.0, 128.0, 101.0]);
    ((40..160).filter(is_marked).count(), row.into_iter().map(|one| contrast(one, middle)).fold(1.0, f32::max))
}

#[test]
fn a_logo_is_trimmed_and_shows_on_every_background() {
    for ground in [None, Some([255; 3]), Some([250, 220, 90])] {
        // pale and dark
        for variation in [1, 6] {
            let mut draft = Draft::new(Look::Editorial, "Rye is back").at(Size::SQUARE);
            draft.brand.logo = Some(logo(ground));
            draft.design.variation = variation;
            // a slide has no grain
            draft.slide = Some(cards::Slide::among(1, 1, &[]));
            let card = draft.draw();
            let (height, contrast) = mark(&card.rendered);
            assert!(card.has_logo && height > 90 && contrast > 7.0, "{ground:?} {variation}: {height}, {contrast}");
            if variation == 1 && ground != Some([250, 220, 90]) {
                assert_eq!(pixel(&card.rendered, 128.0, 100.0), pixel(&card.rendered, 1.0, 500.0), "it has no box");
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
fn the_headline_font_sets_only_headlines() {
    // its A is a red square
    let font = Font::File(Arc::new(include_bytes!("squares.ttf").to_vec()));
    let card = Draft { headline_font: Some(font), ..Draft::new(Look::Editorial, "A") }.with("text", "A").render();
    let is_red = |field| pixels(&card, drawn(&card, field).bounds).contains(&[255, 0, 0]);
    assert!(is_red("headline") && !is_red("text"));
}

#[test]
fn a_turkish_label_keeps_its_dots() {
    let card = Draft::complete(Look::Editorial, "offer").with("label", "yarın indirim").render();
    assert_eq!(lines(&card, "label"), ["YARIN İNDİRİM"]);
}

#[test]
fn a_slide_shows_its_number_apart_from_its_headline() {
    let mut draft = Draft::complete(Look::Editorial, "carousel_middle").with("headline", "3. Weigh");
    draft.slide = Some(Slide::among(2, 4, &[]));
    let card = draft.render();
    assert!(card.texts.iter().any(|text| text.lines == ["03"]));
    assert_eq!(lines(&card, "headline"), ["Weigh"]);
    assert_eq!(draft.words()[0], "3. Weigh");
}

#[test]
fn two_slides_do_not_get_the_same_number() {
    let numbers = |first: u32, points: [&str; 3]| {
        let points = points.map(str::to_owned);
        let shown = (first..).zip(&points).map(|(number, point)| {
            let mut draft = Draft::complete(Look::Editorial, "carousel_middle").with("headline", point);
            draft.slide = Some(Slide::among(number, first + 2, &points));
            let card = draft.render();
            ["01", "02", "03"].into_iter().find(|step| card.texts.iter().any(|text| text.lines == [*step]))
        });
        Vec::from_iter(shown)
    };
    assert_eq!(numbers(2, ["Weigh", "Mix", "Bake"]), [Some("01"), Some("02"), Some("03")]);
    assert_eq!(numbers(1, ["Weigh", "Mix", "Bake"]), [None, Some("01"), Some("02")]);
    assert_eq!(numbers(2, ["Before you start", "1. Weigh", "2. Mix"]), [None, Some("01"), Some("02")]);
}

#[test]
fn a_second_colour_never_outweighs_the_main_one() {
    const PLUM: [u8; 3] = [170, 40, 120];
    let is_plum = |[red, green, blue]: [u8; 3]| red > green.saturating_add(15) && blue > green.saturating_add(8);
    for look in Look::ALL {
        let is_bright = matches!(look, Look::Poster | Look::Editorial);
        // these two looks have black anyway, and need a colour beside it
        for main in [[225, 190, 70], [130, 200, 170]].into_iter().chain((!is_bright).then_some([15; 3])) {
            let mut draft = Draft::new(look, "Resoled while you wait");
            draft.brand.colors = vec![main, PLUM];
            let mut plum = 0;
            for variation in 0..4 {
                draft.design.variation = variation;
                plum += draft.render().rgb.as_chunks().0.iter().filter(|pixel| is_plum(**pixel)).count();
            }
            let share = plum as f32 / (4 * draft.size.width * draft.size.height) as f32;
            assert!(share < 0.15, "{look:?} {main:?}: {share}");
        }
    }
}
