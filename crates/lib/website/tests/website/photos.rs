//! Which photos are proposed, and in which size.

use std::io::Cursor;

use image::{ImageFormat, Rgb, RgbImage, imageops};
use website::picture::Picture;
use website::structured::Business;
use website::{Manifest, images, logo, looks};

use crate::{page, url};

fn picture(image: &RgbImage) -> Picture {
    let mut file = Cursor::new(Vec::new());
    image.write_to(&mut file, ImageFormat::Png).unwrap();
    Picture::new(file.get_ref(), image.width(), image.height()).unwrap()
}

/// Soft waves of colour, which differ with the phase.
fn waves(x: u32, y: u32, phase: f32) -> Rgb<u8> {
    let wave = |position: u32, length: f32| (128.0 + 110.0 * (position as f32 / length + phase).sin()) as u8;
    Rgb([wave(x, 70.0), wave(y, 50.0), wave(x + y, 90.0)])
}

#[test]
fn each_page_gives_photos_whether_they_are_described_or_not() {
    let samples: String =
        (0..20).map(|n| format!("<div><img src=sample{n}.jpg><h3>Frame</h3><p>£8</p></div>")).collect();
    let gallery: String = (0..5).map(|n| format!("<img src=painting{n}.jpg>")).collect();
    let home = "<meta property=og:image content=/preview.jpg>";
    let photos = images::photos(&[page("/", home), page("/prices", &samples), page("/gallery", &gallery)], &[]);
    assert_eq!(photos.iter().take(10).filter(|photo| photo.page == url("/gallery")).count(), 5);
    assert_eq!(photos.last().unwrap().url, url("/preview.jpg"));
}

#[test]
fn the_original_of_a_reduced_copy_is_guessed() {
    for (copy, original) in [
        ("/rye-768x512.jpg", Some("/rye.jpg")),
        ("/rye_600x.jpg?v=3", Some("/rye.jpg?v=3")),
        ("/rye.jpg?v=3&width=400&height=300", Some("/rye.jpg?v=3&width=2048")),
        ("/rye.jpg?format=500w", Some("/rye.jpg?format=2048w")),
        ("/media/a.jpg/v1/fill/w_147,h_98,blur_2/b.jpg", Some("/media/a.jpg/v1/fit/w_2048,h_2048/a.jpg")),
        (
            "/media/a.jpg/v1/crop/x_9,y_0,w_4096,h_1000/fill/w_82,h_20,al_c/b.jpg",
            Some("/media/a.jpg/v1/crop/x_9,y_0,w_4096,h_1000/fill/w_2048,h_500/a.jpg"),
        ),
        ("/a.jpg/:/cr=t:9%25,h:80%25/rs=w:640,m/cr=w:640,h:300", Some("/a.jpg/:/cr=t:9%25,h:80%25")),
        ("/a.jpg/:/rs=w:640", Some("/a.jpg")),
        ("/a.jpg/:/cr=t:9%25", None),
        ("/rye.jpg?width=3000", None),
        ("/rye-box.jpg", None),
    ] {
        assert_eq!(looks::original(&url(copy)), original.map(url), "{copy}");
    }
}

#[test]
fn a_photo_in_two_sizes_is_proposed_once_under_the_pages_own_url() {
    let html = "<img src=/media/a.jpg/v1/fill/w_600,h_400/a.jpg><img src=/media/a.jpg/v1/fill/w_90,h_60/a.jpg>";
    let found: Vec<_> = images::photos(&[page("/", html)], &[]).into_iter().map(|photo| photo.url).collect();
    assert_eq!(found, [url("/media/a.jpg/v1/fill/w_600,h_400/a.jpg")]);
}

#[test]
fn a_banner_of_text_is_no_photo_but_a_small_product_on_white_is() {
    let is_letter = |x: u32, y: u32| (150..250).contains(&y) && x % 40 < 25;
    let banner = RgbImage::from_fn(600, 400, |x, y| Rgb(if is_letter(x, y) { [255; 3] } else { [160, 20, 20] }));
    let is_product = |x: u32, y: u32| (220..380).contains(&x) && (130..270).contains(&y);
    let product =
        RgbImage::from_fn(600, 400, |x, y| if is_product(x, y) { waves(x * 3, y * 3, 0.0) } else { Rgb([255; 3]) });
    assert_eq!([banner, product].map(|image| picture(&image).is_photo()), [false, true]);
}

#[test]
fn a_square_cut_from_a_photo_is_the_same_photo() {
    let photo = RgbImage::from_fn(600, 400, |x, y| waves(x, y, 0.0));
    let square = picture(&imageops::crop_imm(&photo, 100, 0, 400, 400).to_image());
    assert!(picture(&photo).is_same(&square) && square.is_same(&picture(&photo)));
    assert!(!picture(&RgbImage::from_fn(600, 400, |x, y| waves(x, y, 1.0))).is_same(&square));
}

#[test]
fn a_gallery_of_buttons_gives_its_photos_and_a_labelled_button_none() {
    let html = "<button><img src=stairs.jpg></button>\
        <button><img src=bench.jpg alt='A restored oak bench'>Bench</button>\
        <button><img src=basket.png alt=Basket>Order</button>";
    let mut found: Vec<_> = images::photos(&[page("/", html)], &[]).into_iter().map(|photo| photo.url).collect();
    found.sort();
    assert_eq!(found, [url("/bench.jpg"), url("/stairs.jpg")]);
}

#[test]
fn a_photo_that_is_credited_to_somebody_else_is_left_out_wherever_it_is_shown() {
    let home = "<title>Stone Wheel</title><meta property=og:site_name content='Stone Wheel'>\
        <meta property=og:image content=/a.jpg><h1>Stone Wheel</h1><img src=a.jpg>";
    for (html, is_kept) in [
        ("<figure><img src=a.jpg><figcaption>Photo © Jane Doe / Getty Images</figcaption></figure>", false),
        ("<div><img src=a.jpg><h2>Rye</h2><p>Dark.</p><small>Foto: Jane Doe</small></div>", false),
        ("<p><img src=a.jpg></p><p>Photo by Jane Doe on Unsplash</p><p>Our rye is dark.</p>", false),
        ("<img src=a.jpg alt='A loaf, courtesy of Jane Doe'>", false),
        ("<figure><img src=a.jpg><figcaption>© 2026 Stone Wheel Ltd</figcaption></figure>", true),
        ("<figure><img src=a.jpg><figcaption>Photo: Our new oven</figcaption></figure>", true),
        ("<div><img src=a.jpg></div><figure><img src=b.jpg><figcaption>© Jane Doe</figcaption></figure>", true),
    ] {
        let photos = images::photos(&[page("/", home), page("/bread", html)], &[]);
        assert_eq!(photos.iter().any(|photo| photo.url == url("/a.jpg")), is_kept, "{html}");
    }
}

#[test]
fn a_photo_behind_a_link_without_a_target_is_a_photo_and_no_logo() {
    for target in ["", "#"] {
        let link = format!("<a href='{target}'><img src=room.jpg></a>");
        let home = [page("/", &format!("<h1>The Mill</h1><p>We mill rye.</p>{link}"))];
        assert_eq!(logo::candidates(&home[0], &Business::default(), &Manifest::default()), []);
        assert_eq!(images::photos(&home, &[]).len(), 1);
        let home = page("/", &format!("<header>{link}</header>"));
        assert_eq!(logo::candidates(&home, &Business::default(), &Manifest::default()).len(), 1);
    }
}

#[test]
fn an_image_that_fills_its_frame_is_the_logo_only_if_the_site_says_so() {
    let scene = RgbImage::from_fn(600, 400, |x, y| waves(x, y, 0.0));
    let is_mark = |x: u32, y: u32| (100..500).contains(&x) && (60..340).contains(&y);
    let mark = RgbImage::from_fn(600, 400, |x, y| if is_mark(x, y) { waves(x, y, 0.0) } else { Rgb([255; 3]) });
    let pictures = [scene, mark].map(|image| {
        let mut file = Cursor::new(Vec::new());
        image.write_to(&mut file, ImageFormat::Jpeg).unwrap();
        Picture::new(file.get_ref(), 600, 400).unwrap()
    });
    for (html, declared, expected) in [
        ("<a href=/><img src=a.jpg></a>", "", [false, true]),
        ("<header><a href=/><img src=a.jpg></a></header>", "", [false, true]),
        ("<a href=/><img src=a.jpg></a>", "/a.jpg", [true, true]),
        ("<img src=a.jpg alt='Our logo'>", "", [true, true]),
        ("<div class=logo><img src=a.jpg></div>", "", [true, true]),
    ] {
        let business = Business::read(&[serde_json::json!({ "@type": "Store", "name": "Mill", "logo": declared })]);
        let logos = logo::candidates(&page("/", html), &business, &Manifest::default());
        assert_eq!(pictures.each_ref().map(|picture| logos[0].accepts(picture)), expected, "{html}");
    }
}
