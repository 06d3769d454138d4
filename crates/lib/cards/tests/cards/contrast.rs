use cards::{CONTRAST_MIN, Finding, Rendered, Scheme, Size, Slide, contrast};

use crate::{Draft, drawn, photo, pixel, pixels};

/// Against the pixels along each text's top edge, most of which no glyph reaches.
fn assert_readable(card: &Rendered, about: &str) {
    for text in &card.texts {
        let [left, top, right, _] = text.bounds;
        let mut behind = pixels(card, [left, top - 1.0, right, top + 1.0]);
        behind.sort_by(|a, b| contrast(*a, text.color).total_cmp(&contrast(*b, text.color)));
        let typical = behind[behind.len() * 4 / 5];
        assert!(contrast(typical, text.color) >= CONTRAST_MIN, "{about}: {text:?} on {typical:?}");
    }
}

#[test]
fn the_ratio_is_that_of_wcag() {
    assert!((contrast([0; 3], [255; 3]) - 21.0).abs() < 0.01);
    assert!((contrast([0x76; 3], [255; 3]) - 4.54).abs() < 0.01);
}

#[test]
fn every_text_can_be_read_in_any_brand_and_scheme() {
    let mut random = fastrand::Rng::with_seed(181);
    let hard = [[255; 3], [0; 3], [119; 3], [255, 255, 0], [255, 0, 0], [0, 150, 136], [250, 200, 215]];
    for draft in Draft::all() {
        for round in 0..suite::size(8, 100) {
            let mut draft = draft.clone().small(Size::PORTRAIT);
            let mut color =
                || if random.bool() { hard[random.usize(..hard.len())] } else { [(); 3].map(|()| random.u8(..)) };
            draft.brand.colors = (0..1 + round % 3).map(|_| color()).collect();
            draft.variation.scheme = Some(Scheme::ALL[round % 4]);
            draft.slide = Some(Slide { number: 2, count: 3 });
            let shade = color();
            draft.photo = photo(|_, _| shade).filter(|_| round % 8 >= 4);
            assert_readable(&draft.render(), &format!("{} {:?} {round}", draft.template.id, draft.brand.colors));
        }
    }
}

#[test]
fn a_photo_is_shaded_as_much_as_its_brightest_part_needs() {
    let on = |color: &dyn Fn(u32, u32) -> cards::Rgb| {
        Draft { photo: photo(color), ..Draft::new("headline").small(Size::PORTRAIT) }.render()
    };
    // the stripes run on below the text, and the margin shows them without glyphs
    let striped = on(&|_, y| if y % 8 < 4 { [255; 3] } else { [0; 3] });
    let headline = drawn(&striped, "headline");
    for behind in pixels(&striped, [0.0, headline.bounds[1], 4.0, headline.bounds[3]]) {
        assert!(contrast(behind, headline.color) >= CONTRAST_MIN, "{behind:?}");
    }
    let grey = on(&|_, _| [120; 3]);
    assert_eq!(pixel(&grey, 1.0, 1.0), [120; 3], "the top of the photo is untouched");
    assert!(pixel(&grey, 1.0, headline.bounds[1])[0] > 65, "a darker photo is shaded less");
}

#[test]
fn only_a_colour_that_had_to_change_is_reported() {
    let background = |color| {
        let mut draft = Draft::new("statement").small(Size::SQUARE);
        draft.brand.colors = vec![color];
        let card = draft.render();
        (pixel(&card, 1.0, 1.0), card.findings)
    };
    for kept in [[20, 33, 61], [255, 224, 102]] {
        assert_eq!(background(kept), (kept, Vec::new()));
    }
    let (to, findings) = background([255, 0, 0]);
    assert_eq!(findings, [Finding::ColorAdjusted { from: [255, 0, 0], to }]);
    assert!(to[0] > 225, "it stays red: {to:?}");
}
