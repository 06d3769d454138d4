//! Reels, as their frames show them.

use std::process::Command;

use cards::looks::Look;
use cards::looks::reel::{self, FPS, FRAME_BYTES, Footage, Reel, Role, Scene, Shot};
use cards::{Brand, Fields, Finding, Picture, Rgb};
use image::{GrayImage, ImageFormat, RgbImage};

use crate::file;

const WIDTH: usize = 1_080;
const LUMA: usize = WIDTH * 1_920;
/// It has no word so short that Tesseract would misread it alone on a line.
const LINE: &str = "Every chair gets finished with care";

fn reel(look: Look) -> Reel {
    let brand = Brand { name: "Kestrel".to_owned(), colors: vec![[200, 85, 58]], ..Brand::default() };
    Reel { look, brand, headline_font: None, variation: 0 }
}

fn fields(headline: &str) -> Fields {
    Fields::from([("headline".to_owned(), headline.to_owned())])
}

fn scene(role: Role, headline: &str, footage: Footage) -> Scene {
    Scene { role, fields: fields(headline), stress: "with care".to_owned(), footage }
}

fn picture(width: u32, height: u32, color: impl Fn(u32, u32) -> Rgb) -> Picture {
    let image = RgbImage::from_fn(width, height, |x, y| image::Rgb(color(x, y)));
    Picture::decode(&file(image, ImageFormat::Png)).unwrap()
}

/// A chequered thing on a shaded wall. `top` is the share of the height above it.
fn thing(width: u32, height: u32, top: f32) -> Picture {
    let down = (top * height as f32) as u32..((top + 0.25) * height as f32) as u32;
    picture(width, height, |x, y| match (width * 3 / 8..width * 5 / 8).contains(&x) && down.contains(&y) {
        true => [if (x / 12 + y / 12) % 2 == 0 { 250 } else { 20 }, 160, 20],
        false => [20, 30 + (y * 90 / height) as u8, 60 + (x * 120 / width) as u8],
    })
}

fn luma(shot: &mut Shot, number: u32) -> GrayImage {
    GrayImage::from_raw(1_080, 1_920, shot.frame(number, None)[..LUMA].to_vec()).unwrap()
}

#[test]
fn a_scene_lasts_as_long_as_it_takes_to_read() {
    let seconds = |text: &str| reel::frame_count(Role::Point, &fields(text)) as f32 / FPS as f32;
    assert!(seconds("Ribs") >= 2.0);
    assert!((6.0..7.5).contains(&seconds(&"word ".repeat(20))));
    assert!(seconds(&"花".repeat(20)) > 1.5 * seconds(&"a".repeat(20)));
    assert!(seconds(&"word ".repeat(2_000)) <= 30.0);
}

#[test]
fn words_stay_clear_of_the_buttons_whatever_the_footage() {
    let photos = [thing(600, 1_000, 0.15), thing(600, 1_000, 0.6), thing(900, 700, 0.4), thing(900, 200, 0.4)];
    let footages: Vec<_> = photos.into_iter().map(Footage::Photo).chain([Footage::None]).collect();
    let long = "Four dishes that our regulars order again and again, and the one that they would rather keep secret";
    for (turn, look) in Look::ALL.into_iter().enumerate() {
        for (index, footage) in footages.iter().enumerate() {
            let role = [Role::Hook, Role::Point, Role::Closing][(turn + index) % 3];
            let mut scene = scene(role, [LINE, long][index % 2], footage.clone());
            if role == Role::Closing {
                scene.fields.insert("text".to_owned(), "Open from Tuesday to Saturday".to_owned());
            }
            let still = reel(look).still(index, &scene, 270).unwrap();
            assert_eq!(still.findings, [], "{look:?} {index}");
            assert!(still.texts.iter().any(|text| text.field.is_some()));
            for text in &still.texts {
                assert!(reel::is_clear_of_buttons(text.bounds.map(|edge| edge * 4.0)), "{look:?} {index}: {text:?}");
            }
        }
    }
}

#[test]
fn words_avoid_the_subject() {
    let words_top = |subject_top| {
        let scene = scene(Role::Point, LINE, Footage::Photo(thing(608, 1_080, subject_top)));
        let still = reel(Look::Clean).still(1, &scene, 270).unwrap();
        still.texts.iter().find(|text| text.field.is_some()).unwrap().bounds[1] / 480.0
    };
    assert!(words_top(0.12) > 0.5);
    assert!(words_top(0.55) < 0.3);
}

#[test]
fn the_first_frame_is_the_cover_in_bt_709() {
    // an odd size, with a photo that is transposed in incomplete squares
    let scene = scene(Role::Hook, LINE, Footage::Photo(thing(901, 703, 0.4)));
    let reel = reel(Look::Soft);
    let cover = reel.still(0, &scene, 1_080).unwrap();
    let mut shot = reel.shot(0, &scene, 90).unwrap();
    let frame = shot.frame(0, None);
    assert_eq!(frame.len(), FRAME_BYTES);
    let differs = |(index, pixel): &(usize, &Rgb)| {
        let [red, green, blue] = pixel.map(f32::from);
        let light = 0.2126 * red + 0.7152 * green + 0.0722 * blue;
        let colour = LUMA + index / WIDTH / 2 * WIDTH / 2 + index % WIDTH / 2;
        let wanted = [
            (*index, 16.0 + light * 219.0 / 255.0),
            (colour, 128.0 + (blue - light) / 1.8556 * 224.0 / 255.0),
            (colour + LUMA / 4, 128.0 + (red - light) / 1.5748 * 224.0 / 255.0),
        ];
        wanted.into_iter().any(|(place, value)| (f32::from(frame[place]) - value).abs() > 3.0)
    };
    // edges differ, since colour has half the resolution
    let different = cover.rgb.as_chunks::<3>().0.iter().enumerate().step_by(97).filter(differs).count();
    assert!(different * 97 < LUMA / 12, "{different}");
}

#[test]
fn the_camera_moves_evenly_and_keeps_its_sharpness() {
    let mut noise = fastrand::Rng::with_seed(5);
    let grain: Vec<u8> = std::iter::repeat_with(|| noise.u8(..60)).take(1_300).collect();
    // a bright bar in the upper half, and fine stripes in the lower
    let photo = picture(1_300, 2_300, |x, y| match (y < 1_150, (250..290).contains(&x)) {
        (true, true) => [220; 3],
        (true, false) => [40; 3],
        (false, _) => [90 + grain[x as usize]; 3],
    });
    let scene = Scene { footage: Footage::Photo(photo), ..Scene::default() };
    let mut shot = reel(Look::Clean).shot(1, &scene, 90).unwrap();
    let mut places = Vec::new();
    let mut sharpness = Vec::new();
    for number in 70..90 {
        let frame = shot.frame(number, None);
        let row = |y: usize| &frame[y * WIDTH..][..WIDTH];
        let bar = || row(700).iter().map(|value| f32::from(value.saturating_sub(52)));
        places.push(bar().zip(0_u16..).map(|(value, x)| value * f32::from(x)).sum::<f32>() / bar().sum::<f32>());
        sharpness.push(row(1_500).windows(2).map(|pair| f32::from(pair[0].abs_diff(pair[1])).powi(2)).sum::<f32>());
    }
    let steps: Vec<f32> = places.windows(2).map(|pair| pair[1] - pair[0]).collect();
    let mean = steps.iter().sum::<f32>() / steps.len() as f32;
    assert!(mean.abs() > 0.1 && steps.iter().all(|step| (step - mean).abs() < 0.08), "{steps:?}");
    assert!(sharpness.windows(2).all(|pair| (pair[1] / pair[0] - 1.0).abs() < 0.06), "{sharpness:?}");
}

#[test]
fn a_clip_keeps_its_shape_and_shows_under_the_words() {
    for (width, height, shown_min) in [(540, 960, 0.99), (960, 540, 0.65)] {
        let scene = scene(Role::Point, LINE, Footage::Clip(thing(width, height, 0.2)));
        let mut shot = reel(Look::Editorial).shot(1, &scene, 60).unwrap();
        let crop = shot.clip().unwrap();
        let [left, top, right, bottom] = crop.part;
        let ratio = (right - left) * width as f32 / ((bottom - top) * height as f32);
        assert!((ratio * crop.size.height as f32 / crop.size.width as f32 - 1.0).abs() < 0.01, "{crop:?}");
        assert!((right - left) * (bottom - top) >= shown_min, "{crop:?}");

        let pixels = (crop.size.width * crop.size.height) as usize;
        let still = shot.frame(20, None).to_vec();
        let shown = shot.frame(20, Some(&vec![3; pixels * 3 / 2]))[..LUMA].iter().filter(|value| **value == 3).count();
        assert!((pixels * 3 / 4..=pixels).contains(&shown), "{shown} of {pixels}");
        assert!(shot.frame(20, Some(&[3; 10])) == still);
    }
}

#[test]
fn odd_scenes_are_drawn_and_what_is_lost_is_reported() {
    let reel = reel(Look::Poster);
    for (width, height) in [(1, 1), (2_000, 3), (3, 2_000)] {
        let scene = scene(Role::Point, "", Footage::Photo(picture(width, height, |_, _| [9, 99, 199])));
        assert_eq!(reel.shot(1, &scene, 0).unwrap().frame(5, None).len(), FRAME_BYTES);
    }
    let endless = scene(Role::Hook, &"endless words ".repeat(80), Footage::Photo(thing(300, 200, 0.4)));
    let findings = reel.still(0, &endless, 270).unwrap().findings;
    assert_eq!(findings, [Finding::TextCut { field: "headline".to_owned() }]);
    let unknown = reel.shot(0, &scene(Role::Hook, "Sale \u{10FFF0}", Footage::None), 60).unwrap();
    assert!(matches!(unknown.findings(), [Finding::MissingGlyphs { .. }]));
    assert_eq!(reel.still(0, &endless, 0).unwrap_err(), cards::Error::Size);
}

/// Tesseract gets each line's strip, since it overlooks light text beside dark text.
#[test]
#[ignore = "full suite"]
fn tesseract_reads_every_look() {
    if Command::new("tesseract").arg("--version").output().is_err() {
        return suite::missing("tesseract");
    }
    let folder = tempfile::tempdir().unwrap();
    let scenes = [
        scene(Role::Hook, LINE, Footage::Photo(thing(608, 1_080, 0.15))),
        scene(Role::Point, LINE, Footage::Photo(thing(900, 600, 0.4))),
        scene(Role::Closing, LINE, Footage::Photo(thing(900, 900, 0.4))),
    ];
    for look in Look::ALL {
        for (index, scene) in scenes.iter().enumerate() {
            let mut shot = reel(look).shot(index, scene, 90).unwrap();
            let frame = luma(&mut shot, if index == 0 { 0 } else { 45 });
            let mut list = String::new();
            for (part, text) in shot.texts().iter().filter(|text| text.field.is_some()).enumerate() {
                let [left, top, right, bottom] = text.bounds.map(|edge| edge as u32);
                let strip =
                    image::imageops::crop_imm(&frame, left - 10, top - 12, right - left + 20, bottom - top + 24);
                // it misreads letters that are hundreds of pixels high
                let [width, height] =
                    [right - left + 20, bottom - top + 24].map(|side| side * 48 / text.font_size as u32);
                let path = folder.path().join(format!("{part}.png"));
                image::imageops::thumbnail(&strip.to_image(), width, height).save(&path).unwrap();
                list.push_str(&format!("{}\n", path.display()));
            }
            let path = folder.path().join("list.txt");
            std::fs::write(&path, list).unwrap();
            let mut tesseract = Command::new("tesseract");
            let output = tesseract.arg(path).args(["-", "--psm", "6"]).env("OMP_THREAD_LIMIT", "1").output().unwrap();
            let letters = |text: &str| text.to_lowercase().replace(|c: char| !c.is_alphabetic(), "");
            assert_eq!(letters(&String::from_utf8_lossy(&output.stdout)), letters(LINE), "{look:?} {index}");
        }
    }
}

#[test]
fn the_closing_card_has_the_name_once_and_a_contact_on_its_button() {
    let drawn = |line| {
        let scene = scene(Role::Closing, line, Footage::Photo(thing(608, 1_080, 0.1)));
        reel(Look::Editorial).still(3, &scene, 270).unwrap().texts
    };
    let button = |line| drawn(line).into_iter().find(|text| text.field.as_deref() == Some("action"));
    assert_eq!(button("Yours next? +44 20 7946 0000").unwrap().lines, ["+44 20 7946 0000"]);
    assert_eq!(button("Book at kestrel.example.").unwrap().lines, ["kestrel.example"]);
    assert!(button("Open until 10.30").is_none());
    for line in ["Follow Kestrel", "Come by"] {
        let words: String = drawn(line).into_iter().flat_map(|text| text.lines).collect();
        assert_eq!(words.to_lowercase().matches("kestrel").count(), 1, "{words}");
    }
}

#[test]
fn a_name_is_stressed_whole() {
    for look in [Look::Editorial, Look::Poster] {
        let scene = Scene { fields: fields("Wines from the Colli Orientali"), ..Scene::default() };
        let texts = reel(look).still(1, &scene, 270).unwrap().texts;
        let color = |word| texts.iter().find(|text| text.lines[0].to_lowercase().contains(word)).unwrap().color;
        assert!(color("colli") == color("orientali") && color("colli") != color("wines"), "{texts:?}");
    }
}

#[test]
fn the_call_to_action_leads_straight_to_a_large_contact() {
    for look in Look::ALL {
        let mut scene = scene(Role::Closing, "Call us: 020 7946 0000", Footage::Photo(thing(608, 1_080, 0.1)));
        scene.fields.insert("text".to_owned(), "Chairs from Leeds".to_owned());
        let texts = reel(look).still(3, &scene, 270).unwrap().texts;
        let drawn = |field| texts.iter().find(|text| text.field.as_deref() == Some(field)).unwrap();
        assert!(["text", "headline", "action"].map(|field| drawn(field).bounds[1]).is_sorted(), "{texts:?}");
        assert!(drawn("action").font_size * 4.0 >= 72.0, "{texts:?}");
    }
}
