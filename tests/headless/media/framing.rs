//! Automatic crops keep the subject, or pad the whole photo.

use std::io::Cursor;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use image::{ImageFormat, Rgb, RgbImage};
use serde_json::{Value, json};
use testkit::inside::Inside;

use crate::ada;

const GROUND: Rgb<u8> = Rgb([235, 225, 200]);
const PRODUCT: Rgb<u8> = Rgb([20, 60, 160]);

/// A photo of 600 by 1,000 pixels, with a product between these rows.
fn import(laptop: &Inside, rows: std::ops::Range<u32>) -> Value {
    let colour = |x, y| if (200..400).contains(&x) && rows.contains(&y) { PRODUCT } else { GROUND };
    let mut file = Cursor::new(Vec::new());
    RgbImage::from_fn(600, 1_000, colour).write_to(&mut file, ImageFormat::Png).unwrap();
    ada::import(laptop, "vase.png", file.get_ref()).unwrap()["id"].take()
}

/// The middle, at 4:5.
fn middle() -> Value {
    json!({ "crop": { "left": 0, "top": 125_000, "width": 1_000_000, "height": 750_000 } })
}

fn made(laptop: &Inside, command: &str, media: &Value, fit: Value) -> Value {
    laptop.call(command, json!({ "media": media, "fit": fit })).unwrap()["media"].take()
}

fn pixels(laptop: &Inside, media: &Value) -> RgbImage {
    let image = laptop.call("get_image", json!({ "media": media["id"], "size": "full" })).unwrap();
    image::load_from_memory(&STANDARD.decode(image["data"].as_str().unwrap()).unwrap()).unwrap().into_rgb8()
}

fn product_rows(image: &RgbImage) -> usize {
    (0..image.height()).filter(|y| image.get_pixel(image.width() / 2, *y)[0] < 128).count()
}

#[test]
fn an_automatic_crop_moves_to_the_subject_and_a_given_one_stays() {
    let (_folder, _, _, laptop) = ada::start();
    for rows in [40..340, 660..960] {
        let photo = import(&laptop, rows);
        let automatic = made(&laptop, "fit_photo", &photo, middle());
        let image = pixels(&laptop, &automatic);
        assert_eq!((image.dimensions(), product_rows(&image)), ((600, 750), 300));
        let again = made(&laptop, "fit_image", &photo, automatic["made_from"]["fit"].clone());
        assert_eq!(again["id"], automatic["id"], "it can be made again from its original");

        let given = made(&laptop, "fit_image", &photo, middle());
        assert_eq!(given["made_from"]["fit"], middle());
        assert_eq!(product_rows(&pixels(&laptop, &given)), 215);
    }
}

#[test]
fn a_subject_that_no_crop_holds_is_shown_whole_on_its_own_ground() {
    let (_folder, _, _, laptop) = ada::start();
    let photo = import(&laptop, 40..960);
    let padded = made(&laptop, "fit_photo", &photo, middle());
    let image = pixels(&laptop, &padded);
    assert_eq!((image.dimensions(), product_rows(&image)), ((600, 750), 690));
    assert_eq!([image[(0, 0)], image[(599, 749)]], [GROUND; 2]);
    assert_eq!(padded["made_from"], json!({ "media": photo, "fit": { "size": { "width": 600, "height": 750 } } }));
    assert_eq!(made(&laptop, "fit_photo", &photo, middle())["id"], padded["id"], "it is stored once");
    assert_eq!(made(&laptop, "fit_image", &padded["id"], json!({}))["id"], photo, "the original comes back");

    // the bars are no part of the original, so a crop of them is recorded as made from the padded copy
    let cropped = made(&laptop, "fit_image", &padded["id"], middle());
    assert_eq!(cropped["made_from"], json!({ "media": padded["id"], "fit": middle() }));
}

#[test]
fn without_a_crop_or_with_a_wrong_one_it_answers_as_fit_image_does() {
    let (_folder, _, _, laptop) = ada::start();
    let photo = import(&laptop, 40..960);
    let jpeg = made(&laptop, "fit_photo", &photo, json!({ "kind": "jpeg" }));
    assert_eq!((&jpeg["kind"], &jpeg["width"], &jpeg["height"]), (&json!("jpeg"), &json!(600), &json!(1_000)));
    let outside = json!({ "crop": { "left": 900_000, "top": 0, "width": 500_000, "height": 1_000_000 } });
    for wrong in [json!({ "media": photo, "fit": outside }), json!({ "media": "00".repeat(32), "fit": middle() })] {
        let refusal = |command| format!("{:?}", laptop.call(command, wrong.clone()).unwrap_err());
        assert_eq!(refusal("fit_photo"), refusal("fit_image"));
    }
}

#[test]
fn a_marked_subject_moves_the_crop_and_a_nonsense_mark_is_ignored() {
    let (_folder, _, _, laptop) = ada::start();
    let picture = testkit::picture::camera_jpeg(&testkit::picture::scene(600, 1_000, 1), None);
    let photo = ada::import(&laptop, "shelf.jpg", &picture).unwrap()["id"].take();
    let fit = |top: u8, bottom: u8| {
        let subject = json!({ "photo": photo, "left": 20, "top": top, "right": 80, "bottom": bottom });
        let request = json!({ "media": photo, "fit": middle(), "subject": subject });
        laptop.call("fit_photo", request).unwrap()["media"]["made_from"]["fit"].take()
    };
    assert_eq!([fit(0, 20)["crop"]["top"].take(), fit(80, 100)["crop"]["top"].take()], [0, 250_000]);
    assert_eq!(fit(90, 10), made(&laptop, "fit_photo", &photo, middle())["made_from"]["fit"]);
}
