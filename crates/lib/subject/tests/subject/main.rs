//! What is found in drawn pictures, and in any bytes.

mod drawing;

use drawing::{Colour, Drawing};
use subject::{Region, Subject};

const WHOLE: Region = Region { left: 0.0, top: 0.0, right: 1.0, bottom: 1.0 };
const SKINS: [Colour; 5] = [[245, 205, 180], [224, 172, 135], [190, 135, 95], [135, 88, 60], [85, 55, 40]];

fn holds(outer: Region, inner: Region) -> bool {
    let slack = 0.003;
    outer.left <= inner.left + slack
        && outer.top <= inner.top + slack
        && outer.right >= inner.right - slack
        && outer.bottom >= inner.bottom - slack
}

#[test]
fn a_square_crop_of_an_upright_photo_keeps_a_high_head_of_any_skin_tone() {
    for (seed, skin) in (0..).zip(SKINS) {
        let mut drawing = Drawing::room(170, 256, seed);
        let head = drawing.person(85.0, 36.0, 30.0, skin);
        let subject = drawing.subject();
        assert!(subject.has_people() && !subject.is_cut_out(), "{skin:?}");
        assert!(holds(subject.keep(), head), "{skin:?}: {:?}", subject.keep());
        assert!(subject.keep().bottom < 0.75, "the legs may go, {skin:?}: {:?}", subject.keep());
        assert!(holds(subject.window(1.0).unwrap(), head), "{skin:?}");
    }
}

#[test]
fn no_crop_chooses_between_two_people_who_stand_far_apart() {
    for (seed, skins) in (0..).zip(SKINS.iter().zip(SKINS.iter().rev())) {
        let mut drawing = Drawing::room(256, 144, seed);
        let heads = [drawing.person(26.0, 50.0, 22.0, *skins.0), drawing.person(230.0, 50.0, 22.0, *skins.1)];
        let subject = drawing.subject();
        assert!(heads.iter().all(|head| holds(subject.keep(), *head)), "{skins:?}: {:?}", subject.keep());
        assert_eq!(subject.window(1.0), None);
    }
}

#[test]
fn a_crop_follows_a_product_to_either_side() {
    for (seed, x) in [(1, 52.0), (2, 203.0)] {
        let mut drawing = Drawing::room(256, 170, seed);
        let bowl = drawing.bowl(x, 85.0, 42.0);
        let subject = drawing.subject();
        assert!(!subject.has_people() && !subject.is_cut_out());
        assert!(holds(subject.window(4.0 / 3.0).unwrap(), bowl), "{:?}", subject.keep());
        let opposite = Region { left: 1.0 - bowl.right, right: 1.0 - bowl.left, ..bowl };
        assert!(subject.share_in(bowl) > 2.0 * subject.share_in(opposite));
    }
}

#[test]
fn a_product_on_a_plain_ground_is_a_cut_out_and_kept_with_its_thin_parts() {
    for ground in [[255; 3], [250, 200, 40], [0; 3]] {
        let mut drawing = Drawing::plain(200, 256, ground, 3);
        let bowl = drawing.bowl(100.0, 80.0, 45.0);
        let stem = drawing.block(99.0, 120.0, 3.0, 115.0, [120; 3]);
        let subject = drawing.subject();
        assert!(subject.is_cut_out() && holds(subject.keep(), bowl) && holds(subject.keep(), stem), "{ground:?}");
        assert!(subject.keep().left > 0.2 && subject.keep().right < 0.8, "{:?}", subject.keep());
    }
}

#[test]
fn a_graphic_with_lettering_is_shown_whole() {
    let mut drawing = Drawing::plain(256, 256, [240, 230, 120], 4);
    drawing.block(0.0, 128.0, 256.0, 128.0, [150, 220, 240]);
    assert!(!drawing.subject().is_cut_out(), "two colours are no plain ground");
    drawing.line_of_text(30.0, 40.0, 18);
    drawing.line_of_text(30.0, 200.0, 18);
    let subject = drawing.subject();
    assert!(subject.is_cut_out());
    assert_eq!((subject.keep(), subject.window(1.0), subject.window(0.8)), (WHOLE, Some(WHOLE), None));
}

#[test]
fn all_is_kept_of_what_cannot_be_read() {
    let grey = vec![128; 3 * 64 * 64];
    for (width, height) in [(64, 64), (0, 0), (64, 63), (4_096, 1), (u32::MAX, u32::MAX)] {
        assert_eq!(Subject::find(&grey, width, height).keep(), WHOLE, "{width} x {height}");
    }
    let subject = Subject::find(&grey, 64, 64);
    assert!([0.0, -1.0, f32::NAN, f32::INFINITY].iter().all(|ratio| subject.window(*ratio).is_none()));
}

#[test]
fn any_picture_of_any_size_gives_regions_inside_it() {
    for seed in 0..150 {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut side = || random.choice([1..20, 16..64, 64..257, 257..600]).map_or(1, |range| random.u32(range));
        let width = side();
        let height = side();
        let mut drawing = Drawing::plain(width, height, [random.u8(..), random.u8(..), random.u8(..)], seed);
        for _ in 0..random.u8(..40) {
            let [left, across] = [(); 2].map(|()| random.f32() * width as f32);
            let [top, down] = [(); 2].map(|()| random.f32() * height as f32);
            drawing.block(left, top, across, down, [random.u8(..), random.u8(..), random.u8(..)]);
        }
        let subject = drawing.subject();
        let keep = subject.keep();
        assert!(holds(WHOLE, keep) && keep.left < keep.right && keep.top < keep.bottom, "seed {seed}: {keep:?}");
        let cut = random.f32();
        let both = subject.share_in(Region { right: cut, ..WHOLE }) + subject.share_in(Region { left: cut, ..WHOLE });
        assert!((both - 1.0).abs() < 0.001, "seed {seed}: {both}");
        let own_ratio = width as f32 / height as f32;
        assert_eq!(subject.window(own_ratio), Some(WHOLE), "seed {seed}");
        let ratio = own_ratio * (0.6 + random.f32());
        if let Some(window) = subject.window(ratio) {
            let across = window.right - window.left;
            let down = window.bottom - window.top;
            assert!(holds(WHOLE, window) && holds(window, keep), "seed {seed}: {window:?}");
            assert!(across.max(down) > 0.999 && (own_ratio * across / down / ratio - 1.0).abs() < 0.001, "seed {seed}");
        }
    }
}
