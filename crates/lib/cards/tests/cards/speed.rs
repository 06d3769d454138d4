//! The limit is for the shipped build: `cargo test --profile dist -p cards speed -- --ignored --nocapture`.

use cards::looks::{Design, Framing, Layout, Look, Photo};
use cards::{Picture, Size};
use image::{ImageFormat, RgbImage};

use crate::{Draft, file};

const MILLISECONDS_MAX: f64 = 100.0;

/// As large as the library stores photos, and with a camera's noise.
fn stored_photo() -> Vec<u8> {
    let mut random = fastrand::Rng::with_seed(1);
    let noisy = |x: u32, y: u32| image::Rgb([x / 12, y / 9, (x + y) % 200].map(|level| level as u8 + random.u8(..12)));
    file(RgbImage::from_fn(2560, 1920, noisy), ImageFormat::Jpeg)
}

/// Prints and returns the median CPU time.
fn milliseconds<T>(name: &str, work: impl Fn() -> T) -> f64 {
    let median = suite::median((0..9).map(|_| {
        let start = suite::processor_time();
        work();
        (suite::processor_time() - start).as_secs_f64() * 1000.0
    }));
    println!("{name}: {median:.0} ms");
    median
}

#[test]
#[ignore = "a benchmark"]
fn a_card_takes_under_100_ms() {
    let stored = stored_photo();
    milliseconds("decoding the photo, once for all sizes", || Picture::decode(&stored));
    let picture = Picture::decode(&stored).unwrap();
    let photo = Photo { picture, full_size: None };
    let logo = crate::brands::logo(Some([255; 3]));
    let mut times = Vec::new();
    for look in Look::ALL {
        for layout in [None, Some(Layout::Full), Some(Layout::Split), Some(Layout::Inset), Some(Layout::Backdrop)] {
            let mut draft = Draft::complete(look, "statement").at(Size::PORTRAIT);
            // a framing makes the layout hold wherever the subject is
            let framing = Some(Framing { zoom: 1.0, centre: (0.5, 0.5) });
            draft.design = Design { layout, framing, ..Design::default() };
            draft.photo = layout.map(|_| photo.clone());
            draft.brand.logo = Some(logo.clone());
            assert_eq!(draft.draw().photo.map(|place| place.layout), layout);
            times.push(milliseconds(&format!("{look:?}, {layout:?}"), || draft.render().jpeg().unwrap()));
        }
    }
    let slowest = times.into_iter().fold(0.0, f64::max);
    assert!(slowest < MILLISECONDS_MAX, "{slowest:.0} ms");
}
