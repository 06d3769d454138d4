//! Before and after, and the collage.

use cards::looks::{Look, Photo};
use cards::{Picture, Rgb, Size};
use image::{ImageFormat, RgbImage};

use crate::looks::{assert_complete, assert_readable, portrait, share_of};
use crate::{Draft, assert_tidy, file, small};

const SIZES: [Size; 4] = [Size::SQUARE, Size::PORTRAIT, Size::STORY, Size::WIDE];
const COLORS: [Rgb; 4] = [[255, 0, 255], [0, 255, 0], [0, 255, 255], [0, 0, 255]];

/// A marked square of this colour on grey. `at` is its centre, in shares of the photo.
fn thing(color: Rgb, (width, height): (u32, u32), at: (f32, f32)) -> Photo {
    let reach = (20.0 / width as f32, 20.0 / height as f32);
    let image = RgbImage::from_fn(width, height, |x, y| {
        let is_thing =
            (x as f32 / width as f32 - at.0).abs() < reach.0 && (y as f32 / height as f32 - at.1).abs() < reach.1;
        image::Rgb(if is_thing { color } else { [60 + (x / 3 + y / 3) as u8 / 2; 3] })
    });
    let marked = Some([at.0 - reach.0, at.1 - reach.1, at.0 + reach.0, at.1 + reach.1]);
    let picture = Picture::decode(&file(image, ImageFormat::Png)).unwrap().marked(marked);
    Photo { picture, full_size: Some(Size { width: 8 * width, height: 8 * height }) }
}

#[test]
fn a_collage_shows_every_subject() {
    let shapes =
        [((300, 200), (0.12, 0.5)), ((200, 300), (0.5, 0.85)), ((300, 170), (0.88, 0.3)), ((200, 200), (0.5, 0.5))];
    let photos = Vec::from_iter(COLORS.into_iter().zip(shapes).map(|(color, (size, at))| thing(color, size, at)));
    for (variation, (look, size)) in (0..).zip(Look::ALL.into_iter().flat_map(|look| SIZES.map(|size| (look, size)))) {
        for count in 2..=4 {
            let mut draft = Draft { template: "collage", ..Draft::new(look, "On the counter") }.at(small(size));
            draft.photo = Some(photos[0].clone());
            draft.more_photos = photos[1..count].to_vec();
            draft.design.variation = variation;
            let card = draft.render();
            let about = format!("{look:?} {size:?} {count}");
            assert_tidy(&card, &about);
            assert_complete(&card, &draft, &about);
            for color in &COLORS[..count] {
                assert!(share_of(&card, *color) > 0.001, "{about}: {color:?}");
            }
        }
    }
}

#[test]
fn before_and_after_are_labelled_and_of_one_size_and_one_photo_has_no_label() {
    for (look, size) in Look::ALL.into_iter().flat_map(|look| SIZES.map(|size| (look, size))) {
        let draft = Draft { template: "before_after", ..Draft::new(look, "Five days later") }.at(small(size));
        let mut draft = draft.with("before", "Before").with("after", "After");
        draft.photo = Some(portrait(1_600, 1_600, (0.5, 0.5)));
        assert!(draft.render().texts.iter().all(|text| text.field.as_deref() != Some("before")));

        draft.photo = Some(thing(COLORS[0], (200, 200), (0.5, 0.5)));
        draft.more_photos = vec![thing(COLORS[1], (200, 200), (0.5, 0.5))];
        let card = draft.render();
        let about = format!("{look:?} {size:?}");
        assert_tidy(&card, &about);
        assert_complete(&card, &draft, &about);
        assert_readable(&card, &about);
        let ratio = share_of(&card, COLORS[0]) / share_of(&card, COLORS[1]);
        assert!((0.8..1.25).contains(&ratio), "{about}: {ratio}");
    }
}

#[test]
fn before_and_after_keep_all_of_a_subject_that_fills_its_photo() {
    let mark = [0.12, 0.04, 0.85, 0.92];
    let photo = crate::looks::busy(2_000, 1_500);
    let photo = Photo { picture: photo.picture.marked(Some(mark)), ..photo };
    for (look, size) in Look::ALL.into_iter().flat_map(|look| SIZES.map(|size| (look, size))) {
        let draft = Draft { template: "before_after", ..Draft::new(look, "The same car") }.at(small(size));
        let mut draft = draft.with("before", "Before").with("after", "After");
        draft.photo = Some(photo.clone());
        draft.more_photos = vec![photo.clone()];
        let drawn = draft.draw();
        let [left, top, right, bottom] = drawn.photo.unwrap().clear;
        assert!(left <= mark[0] && top <= mark[1] && right >= mark[2] && bottom >= mark[3], "{look:?} {size:?}");
        assert_tidy(&drawn.rendered, &format!("{look:?}"));
    }
}
