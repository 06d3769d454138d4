//! The five looks, in every layout and size.

use cards::looks::{Design, Drawn, Framing, Layout, Look, Photo};
use cards::{CONTRAST_MIN, Finding, Font, Picture, Rendered, Rgb, Size, Slide, contrast};
use image::{ImageFormat, RgbImage, Rgba, RgbaImage};

use crate::{Draft, assert_tidy, file, pixel, pixels, small};

/// A headline, a sentence, and a few words for the other fields.
const TEXTS: [[&str; 3]; 9] = [
    ["Hi", "Yes", "£4"],
    ["Slow mornings start here", "Three fresh roasts from Colombia", "Maya Okafor"],
    [
        "Why we bake every loaf by hand, and what that means for the bread on your table",
        "The dough rests for two days. It gets a darker crust that way, and it keeps for a week in a linen bag.",
        "Saturday 14 March, 7:30 pm",
    ],
    [
        "Größere Frühstücksöffnungszeiten ab Österreichs Nationalfeiertag",
        "Für Stammgäste ändert sich wenig",
        "Jürgen Weiß",
    ],
    ["Мы снова открыты для вас", "Свежий хлеб каждый день с восьми утра", "Анна Щербакова"],
    ["خبز طازج كل صباح من فرننا", "افتتاح الفرع الجديد يوم السبت 14 مارس", "ليلى حسن"],
    ["毎朝焼きたてのパンをお届けします", "土曜日は午前八時から営業しています。", "山田花子"],
    ["Fresh bread 🥖 and coffee ☕️ all day 🎉", "Bring the family 👨‍👩‍👧 along", "See you 👋"],
    ["Which loaf comes back?", "Monday: closed\nSaturday: 8 to 12", "Rye"],
];
const HEAD: Rgb = [214, 160, 128];
/// The least size of large text, on a card 1,080 pixels wide.
const LARGE: f32 = 48.0;

/// A head with hair against a plain wall and floor. `at` is its centre, in shares of the photo.
pub fn portrait(width: u32, height: u32, at: (f32, f32)) -> Photo {
    let copy = Size { width: width / 4, height: height / 4 };
    let radius = copy.width.min(copy.height) as f32 * 0.11;
    let image = RgbImage::from_fn(copy.width, copy.height, |x, y| {
        let across = x as f32 - at.0 * copy.width as f32;
        let down = y as f32 - at.1 * copy.height as f32;
        let shade = (y * 60 / copy.height) as u8;
        image::Rgb(match across.hypot(down) / radius {
            ..0.75 => HEAD,
            ..1.0 => [50 + (x * 7 % 30) as u8, 35, 25],
            _ => [90 + shade, 120 + shade, 150 + shade],
        })
    });
    Photo { picture: Picture::decode(&file(image, ImageFormat::Png)).unwrap(), full_size: Some(Size { width, height }) }
}

/// Black, white and strong colours side by side, as the worst ground for words. The rest is `mostly`.
fn stripes(mostly: Rgb) -> Photo {
    let colors = [[0; 3], [255; 3], mostly, [40, 255, 60], mostly, [0, 60, 255], mostly];
    let image = RgbImage::from_fn(400, 400, |x, y| image::Rgb(colors[(x + y) as usize / 24 % colors.len()]));
    let picture = Picture::decode(&file(image, ImageFormat::Png)).unwrap();
    Photo { picture, full_size: Some(Size { width: 1_600, height: 1_600 }) }
}

pub fn share_of(card: &Rendered, color: Rgb) -> f32 {
    let is_near = |pixel: &&Rgb| pixel.iter().zip(color).all(|(one, other)| one.abs_diff(other) <= 6);
    card.rgb.as_chunks::<3>().0.iter().filter(is_near).count() as f32 / (card.size.width * card.size.height) as f32
}

/// Against what lies around each text, which leaves out the glyphs' own soft edges.
pub fn assert_readable(card: &Rendered, about: &str) {
    let unit = card.size.width.min(card.size.height) as f32 / 1_080.0;
    for text in card.texts.iter().filter(|text| text.lines[0].contains(char::is_alphanumeric)) {
        let [left, top, right, bottom] = text.bounds;
        let mut behind = pixels(card, [left, top, right, bottom]);
        behind.sort_by(|one, other| contrast(*one, text.color).total_cmp(&contrast(*other, text.color)));
        let Some(typical) = behind.get(behind.len() * 9 / 10) else { continue };
        let least = if text.font_size >= LARGE * unit { 3.0 } else { CONTRAST_MIN };
        assert!(contrast(*typical, text.color) >= least, "{about}: {text:?} on {typical:?}");
    }
}

fn letters(text: &str) -> String {
    text.to_uppercase().chars().filter(|letter| letter.is_alphanumeric()).collect()
}

/// Every letter of every field is on the card.
pub fn assert_complete(card: &Rendered, draft: &Draft, about: &str) {
    assert!(!card.findings.iter().any(|finding| matches!(finding, Finding::TextCut { .. })), "{about}: {card:?}");
    for field in
        cards::template(draft.template).unwrap().fields.iter().filter(|field| draft.fields.contains_key(field.id))
    {
        let texts = card.texts.iter().filter(|text| text.field.as_deref() == Some(field.id));
        let sorted = |text: &str| {
            let mut letters: Vec<char> = letters(text).chars().collect();
            letters.sort_unstable();
            letters
        };
        let drawn: String = texts.map(|text| text.lines.concat()).collect();
        assert_eq!(sorted(&drawn), sorted(&draft.fields[field.id]), "{about}: {}", field.id);
    }
}

fn filled(random: &mut fastrand::Rng, look: Look, [headline, sentence, few]: [&str; 3]) -> Draft {
    let template = &cards::templates()[random.usize(..cards::templates().len())];
    let mut draft = Draft { template: template.id, ..Draft::new(look, headline) };
    for field in template.fields {
        if !field.required && random.u8(..3) > 0 {
            continue;
        }
        let text = match field.id {
            "headline" => headline.to_owned(),
            "text" => sentence.to_owned(),
            "items" => [few; 4][..random.usize(2..=4)].join("\n"),
            "price" | "old_price" | "figure" => "12,50 €".to_owned(),
            _ => few.to_owned(),
        };
        draft.fields.insert(field.id.to_owned(), text);
    }
    let hard = [[255; 3], [0; 3], [119; 3], [255, 255, 0], [255, 0, 0], [0, 0, 255], [250, 200, 215]];
    let count = random.usize(..3);
    let mut color = || if random.bool() { hard[random.usize(..hard.len())] } else { [(); 3].map(|()| random.u8(..)) };
    draft.brand.colors = (0..count).map(|_| color()).collect();
    draft.slide = template.id.starts_with("carousel").then(|| Slide::among(random.u32(1..=4), 4, &[]));
    draft.design.variation = random.u16(..);
    draft.size = small(Size::ALL[random.usize(..Size::ALL.len())]);
    draft
}

#[test]
fn the_contrast_ratio_is_that_of_wcag() {
    assert!((contrast([0; 3], [255; 3]) - 21.0).abs() < 0.01);
    assert!((contrast([0x76; 3], [255; 3]) - 4.54).abs() < 0.01);
}

#[test]
fn every_look_and_layout_shows_all_words_readably_in_any_script() {
    let mut random = fastrand::Rng::with_seed(61);
    let photos = [portrait(1_400, 2_000, (0.5, 0.3)), portrait(2_400, 1_600, (0.6, 0.4))];
    let stripes = stripes([120; 3]);
    let mut seen = Vec::new();
    for look in Look::ALL {
        for layout in [None, Some(Layout::Full), Some(Layout::Split), Some(Layout::Inset), Some(Layout::Backdrop)] {
            for texts in TEXTS.iter().cycle().take(suite::size(1, 6) * TEXTS.len()) {
                let mut draft = filled(&mut random, look, *texts);
                draft.design.layout = layout;
                draft.photo = layout.map(|layout| match layout {
                    Layout::Backdrop => stripes.clone(),
                    _ => photos[random.usize(..2)].clone(),
                });
                let drawn = draft.draw();
                let layout = drawn.photo.map(|photo| photo.layout);
                let about = format!("{look:?} {layout:?} {} {:?} {:?}", draft.template, draft.size, draft.brand.colors);
                assert_tidy(&drawn.rendered, &about);
                assert_complete(&drawn.rendered, &draft, &about);
                assert_readable(&drawn.rendered, &about);
                seen.push((look, layout));
            }
            assert!(seen.contains(&(look, layout)), "{look:?} never drew {layout:?}");
        }
    }
}

#[test]
fn words_that_cannot_fit_are_cut_and_reported() {
    let long = "Sourdough takes its time and so do we. ".repeat(50);
    for look in Look::ALL {
        for photo in [None, Some(portrait(1_400, 2_000, (0.5, 0.3)))] {
            let mut draft = Draft { template: "list", photo, size: small(Size::LINK), ..Draft::new(look, &long) };
            draft.fields.insert("items".to_owned(), format!("{}\n", "W".repeat(70)).repeat(25));
            let card = draft.draw().rendered;
            assert_tidy(&card, &format!("{look:?}"));
            for field in ["headline", "items"] {
                assert!(card.findings.contains(&Finding::TextCut { field: field.to_owned() }), "{look:?} {card:?}");
            }
        }
    }
}

#[test]
fn a_head_is_whole_and_uncovered_wherever_it_is() {
    let shapes = [(1_400, 2_000), (1_600, 1_600), (2_400, 1_400)];
    let places = [(0.5, 0.16), (0.2, 0.3), (0.8, 0.5), (0.5, 0.8)];
    let mut looks = Look::ALL.into_iter().cycle();
    for ((width, height), at) in shapes.into_iter().flat_map(|shape| places.map(|at| (shape, at))) {
        let photo = Some(portrait(width, height, at));
        for size in [Size::PORTRAIT, Size::SQUARE, Size::STORY, Size::WIDE] {
            let draft = Draft {
                photo: photo.clone(),
                size: small(size),
                ..Draft::new(looks.next().unwrap(), "Meet our baker")
            };
            let drawn = draft.draw();
            let place = drawn.photo.unwrap();
            let [left, _, right, _] = place.frame;
            let [from, _, to, _] = place.shown;
            let drawn_width = (right - left) * draft.size.width as f32 / (to - from);
            let radius = 0.75 * 0.11 * width.min(height) as f32 / width as f32 * drawn_width;
            let whole = std::f32::consts::PI * radius * radius / (draft.size.width * draft.size.height) as f32;
            let shown = share_of(&drawn.rendered, HEAD) / whole;
            assert!(shown > 0.85, "{:?} {size:?}, {width} x {height} at {at:?}: {shown} in {place:?}", draft.look);
        }
    }
}

#[test]
fn a_head_low_in_a_box_that_fills_the_photo_is_not_trimmed_away() {
    let photo = portrait(1_400, 2_000, (0.5, 0.6));
    let photo = Some(Photo { picture: photo.picture.marked(Some([0.0, 0.0, 1.0, 1.0])), ..photo });
    for look in Look::ALL {
        let draft = Draft { photo: photo.clone(), size: small(Size::SQUARE), ..Draft::new(look, "Meet our baker") };
        let place = draft.draw().photo.unwrap();
        assert!(place.clear[3] >= 0.66, "{look:?}: {place:?}");
    }
}

#[test]
fn an_upright_photo_fills_the_card_and_a_small_one_is_framed() {
    for look in Look::ALL {
        let place = |photo| Draft { photo: Some(photo), ..Draft::new(look, "Meet our baker") }.draw().photo.unwrap();
        let upright = place(portrait(1_500, 2_000, (0.5, 0.3)));
        assert_eq!((upright.layout, upright.frame), (Layout::Full, [0.0, 0.0, 1.0, 1.0]), "{look:?}");
        let tiny = place(portrait(320, 400, (0.5, 0.3)));
        assert_eq!(tiny.layout, Layout::Inset, "{look:?}");
        assert!((tiny.frame[2] - tiny.frame[0]) * 1_080.0 <= 1.8 * 320.0, "{look:?} {tiny:?}");
    }
}

#[test]
fn the_next_design_steps_through_the_layouts_and_always_differs() {
    for look in Look::ALL {
        for photo in [None, Some(portrait(1_500, 2_000, (0.5, 0.3)))] {
            let mut draft = Draft { photo, ..Draft::new(look, "Meet our baker") };
            let mut layouts = Vec::new();
            let mut pictures = Vec::new();
            for _ in 0..3 {
                let drawn = draft.draw();
                assert!(!pictures.contains(&drawn.rendered.rgb), "{look:?} {:?}", draft.design);
                layouts.extend(drawn.photo.map(|photo| photo.layout));
                pictures.push(drawn.rendered.rgb);
                draft.design = drawn.next;
            }
            assert!(
                draft.photo.is_none() || layouts == [Layout::Full, Layout::Split, Layout::Inset],
                "{look:?} {layouts:?}"
            );
        }
    }
}

/// Detail from edge to edge, as in a workshop or a car's interior.
pub fn busy(width: u32, height: u32) -> Photo {
    let mut random = fastrand::Rng::with_seed(7);
    let shades: Vec<u8> = (0..1_000).map(|_| random.u8(20..235)).collect();
    let image = RgbImage::from_fn(width / 4, height / 4, |x, y| {
        let shade = shades[((x + y) / 11 * 37 + (x + 2 * (height - y)) / 17) as usize % shades.len()];
        image::Rgb([shade / 2, shade / 2 + 20, shade])
    });
    Photo { picture: Picture::decode(&file(image, ImageFormat::Png)).unwrap(), full_size: Some(Size { width, height }) }
}

#[test]
fn a_week_of_similar_photos_varies_and_another_design_moves_the_photo() {
    let mut looks = Look::ALL.into_iter().cycle();
    let marked = |photo: Photo| Photo { picture: photo.picture.marked(Some([0.3, 0.2, 0.7, 0.5])), ..photo };
    let photos = [
        marked(busy(1_000, 1_332)),
        marked(busy(1_600, 900)),
        portrait(1_500, 2_000, (0.5, 0.3)),
        portrait(320, 400, (0.5, 0.3)),
    ];
    for photo in photos {
        let is_large = photo.size().width > 320;
        let mut draft = Draft { photo: Some(photo), ..Draft::new(looks.next().unwrap(), "The towel makes the finish") };
        let mut week = Vec::new();
        for variation in 0..4 {
            draft.design = Design { variation, ..Design::default() };
            let drawn = draft.draw();
            let place = drawn.photo.unwrap();
            draft.design = drawn.next;
            let next = draft.draw().photo.unwrap();
            assert!(next.frame != place.frame && (next.layout != place.layout || !is_large), "{place:?} {next:?}");
            week.push(place);
        }
        assert!(week.iter().any(|place| place.frame != week[0].frame), "{week:?}");
        let framed = week.iter().filter(|place| place.layout == Layout::Inset).count();
        assert!(framed == 0 || !is_large, "{week:?}");
    }
}

#[test]
fn a_long_sentence_is_set_calmly_and_only_its_price_is_stressed() {
    let set = |headline: &str| {
        let mut draft = Draft::new(Look::Poster, headline);
        draft.design.variation = 3;
        let mut texts = draft.draw().rendered.texts;
        texts.retain(|text| text.field.is_some());
        let plain = texts[0].color;
        let stressed: String =
            texts.iter().filter(|text| text.color != plain).map(|text| text.lines.concat()).collect();
        (texts.into_iter().flat_map(|text| text.lines).collect::<Vec<_>>(), stressed)
    };
    let (lines, stressed) = set("Students get $15 off an In & Out Detail until Jan 17, just show your Gator 1 card.");
    assert_eq!(stressed, "$15");
    assert!(lines[0].starts_with("Students"), "{lines:?}");
    assert!(lines.iter().any(|line| line.contains("In\u{a0}&\u{a0}Out")), "{lines:?}");
    assert_eq!(letters(&set("Ab Februar kostet die Wäsche für alle Limousinen bei uns 25 € mehr").1), "25");
    assert_eq!(set("Students get a free wash until Jan 17, just show your Gator 1 card.").1, "");
    assert_eq!(set("Students pay $15 for a wash and everybody else pays $20 until Jan 17.").1, "");
    assert!(set("Closed on Monday").0[0].starts_with("CLOSED"));
}

#[test]
fn a_detailed_round_logo_signs_every_look_and_the_posters_tape() {
    let badge = RgbaImage::from_fn(600, 600, |x, y| {
        let shade = if (x / 4 + y / 4).is_multiple_of(2) { 15 } else { 90 };
        Rgba([shade, shade, 2 * shade, if (x as f32 - 300.0).hypot(y as f32 - 300.0) < 300.0 { 255 } else { 0 }])
    });
    let logo = Picture::decode(&file(badge, ImageFormat::Png)).ok();
    let photo = Some(portrait(1_500, 2_000, (0.5, 0.3)));
    for (variation, look) in (0..).zip(Look::ALL) {
        let mut draft = Draft { photo: photo.clone(), ..Draft::new(look, "Meet our baker") };
        draft.brand.logo.clone_from(&logo);
        draft.design = Design { layout: Some(Layout::Split), variation, ..Design::default() };
        assert!(draft.draw().has_logo && cards::looks::can_show_logo(look, &draft.brand), "{look:?}");
    }
}

#[test]
fn a_solid_mark_keeps_its_colours_on_a_dark_card() {
    const LETTER: Rgb = [150, 0, 0];
    let disc = RgbaImage::from_fn(600, 600, |x, y| {
        let [red, green, blue] = if x.abs_diff(300) < 90 && y.abs_diff(300) < 150 { LETTER } else { [10, 20, 80] };
        Rgba([red, green, blue, if (x as f32 - 300.0).hypot(y as f32 - 300.0) < 300.0 { 255 } else { 0 }])
    });
    let mut draft = Draft::new(Look::Editorial, "Closed on Monday");
    draft.brand.colors = vec![[20, 50, 110]];
    draft.brand.logo = Picture::decode(&file(disc, ImageFormat::Png)).ok();
    assert!(share_of(&draft.draw().rendered, LETTER) > 0.0);
}

#[test]
fn words_can_be_read_on_every_pixel_of_a_backdrop_and_never_lie_on_a_face() {
    for look in Look::ALL {
        for (variation, mostly) in [(0, [20; 3]), (1, [240; 3])] {
            let mut draft = Draft { photo: Some(stripes(mostly)), ..Draft::new(look, "Closed on Monday") };
            draft.design = Design { layout: Some(Layout::Backdrop), variation, ..Design::default() };
            let worded = draft.draw().rendered;
            draft.fields.clear();
            let bare = draft.draw().rendered;
            let ink = worded.texts.iter().find(|text| text.lines[0].to_lowercase().contains("closed")).unwrap();
            let worst = pixels(&bare, ink.bounds).iter().map(|pixel| contrast(*pixel, ink.color)).fold(21.0, f32::min);
            assert!(worst >= CONTRAST_MIN, "{look:?} {variation}: {worst}");

            draft.photo = Some(portrait(1_600, 1_600, (0.5, 0.4)));
            assert_ne!(draft.draw().photo.unwrap().layout, Layout::Backdrop, "{look:?}");
        }
    }
}

#[test]
fn a_framing_moves_and_zooms_the_photo_but_leaves_no_gap() {
    let mut draft =
        Draft { photo: Some(portrait(1_600, 1_600, (0.5, 0.4))), ..Draft::new(Look::Clean, "Meet our baker") };
    draft.design.layout = Some(Layout::Full);
    let mut shown = |zoom, centre| {
        draft.design.framing = Some(Framing { zoom, centre });
        draft.draw().photo.unwrap().shown.map(|share| (share * 100.0).round())
    };
    assert_eq!(shown(2.0, (0.5, 0.5)), [30.0, 25.0, 70.0, 75.0]);
    assert_eq!(shown(2.0, (0.0, 1.0)), [0.0, 50.0, 40.0, 100.0]);
    assert_eq!(shown(f32::NAN, (f32::NAN, 7.0)), [0.0, 0.0, 80.0, 100.0]);
}

#[test]
fn a_brand_without_a_colour_is_never_blue() {
    for look in Look::ALL {
        for colors in [vec![], vec![[0; 3]], vec![[255; 3]]] {
            for variation in 0..4 {
                let mut draft = Draft::new(look, "Closed on Monday");
                draft.brand.colors.clone_from(&colors);
                draft.design.variation = variation;
                let card = draft.draw().rendered;
                let is_blue = |[red, green, blue]: &Rgb| blue.saturating_sub(*red.max(green)) > 40;
                assert!(!card.rgb.as_chunks().0.iter().any(is_blue), "{look:?} {colors:?} {variation}");
            }
        }
    }
}

#[test]
fn neighbours_have_different_backgrounds() {
    for look in Look::ALL {
        let ground = |variation| {
            let mut draft =
                Draft { photo: Some(portrait(320, 400, (0.5, 0.3))), ..Draft::new(look, "Closed on Monday") };
            draft.design.variation = variation;
            let Drawn { rendered: card, photo, .. } = draft.draw();
            // the corner on the words' side
            let [_, top, _, bottom] = photo.unwrap().frame;
            pixel(&card, 1.0, if top > 1.0 - bottom { 1.0 } else { card.size.height as f32 - 1.0 })
        };
        let grounds: Vec<Rgb> = (0..5).map(ground).collect();
        assert!(grounds.windows(2).all(|pair| pair[0] != pair[1]), "{look:?} {grounds:?}");
    }
}

#[test]
fn the_writer_chooses_the_stressed_words() {
    let stressed = |stress: &str| {
        let mut draft = Draft::new(Look::Editorial, "Fresh rye every morning");
        draft.design = Design { stress: stress.to_owned(), variation: 2, ..Design::default() };
        let texts = draft.draw().rendered.texts;
        let plain = texts.iter().find(|text| text.lines[0].starts_with("Fresh")).unwrap().color;
        texts
            .into_iter()
            .filter(|text| text.field.is_some() && text.color != plain)
            .flat_map(|text| text.lines)
            .collect::<Vec<_>>()
    };
    assert_eq!(stressed("RYE!"), ["rye"]);
    assert_eq!(stressed("not there"), ["morning"]);
}

#[test]
fn a_logo_with_hairlines_is_left_out_and_a_bold_one_replaces_the_name() {
    const INK: Rgb = [10, 10, 120];
    let signed = |left: u32, right: u32| {
        let bars = RgbaImage::from_fn(1_200, 300, |x, _| {
            let stroke = if x < 600 { left } else { right };
            Rgba([INK[0], INK[1], INK[2], if (x / stroke).is_multiple_of(2) { 255 } else { 0 }])
        });
        let mut draft = Draft::new(Look::Classic, "Closed on Monday");
        draft.brand.logo = Picture::decode(&file(bars, ImageFormat::Png)).ok();
        draft.design.variation = 3;
        draft.photo = Some(portrait(320, 400, (0.5, 0.3)));
        let card = draft.draw().rendered;
        (share_of(&card, INK) > 0.001, card.texts.iter().any(|text| text.lines == ["KESTREL BAKERY"]))
    };
    assert_eq!(signed(60, 60), (true, false));
    assert_eq!(signed(3, 3), (false, true));
    assert_eq!(signed(290, 8), (false, true), "a bold mark beside tiny lettering");
}

#[test]
fn a_brands_own_font_replaces_the_looks_and_a_missing_one_is_reported() {
    let with = |font| {
        let mut draft = Draft::new(Look::Poster, "Closed on Monday");
        draft.brand.font = font;
        draft.draw().rendered
    };
    let usual = with(Font::Bundled);
    let own = with(Font::File(std::sync::Arc::new(include_bytes!("../../fonts/DMSerifDisplay-Regular.ttf").to_vec())));
    assert!(own.rgb != usual.rgb && own.findings.is_empty(), "{own:?}");
    let missing = with(Font::Family("No Such Font".to_owned()));
    assert!(missing.rgb == usual.rgb);
    assert_eq!(missing.findings, [Finding::MissingFont { family: "No Such Font".to_owned() }]);
    let damaged = with(Font::File(std::sync::Arc::new(vec![1; 99])));
    assert!(damaged.rgb == usual.rgb);
    assert_eq!(damaged.findings, [Finding::MissingFont { family: String::new() }]);
}

#[test]
fn a_poll_and_a_review_give_half_of_the_card_to_their_photo() {
    let mark = |photo: Photo| Photo { picture: photo.picture.marked(Some([0.25, 0.3, 0.75, 0.65])), ..photo };
    let review = "The whole room fell quiet when the flowers arrived, and they lasted for two weeks";
    for look in Look::ALL {
        let poll = Draft { template: "list", ..Draft::new(look, "Which loaf should stay on the shelf?") };
        let drafts = [
            poll.clone().with("items", "Rye\nWhite\nSeeded"),
            poll.with("items", "Dark rye\nCountry white\nSeeded spelt\nWalnut and fig"),
            Draft { template: "quote", ..Draft::new(look, review) }.with("author", "Maya Okafor"),
        ];
        for mut draft in drafts {
            for (variation, photo) in (0..).zip([busy(2_000, 1_332), mark(busy(1_500, 2_000))].iter().cycle().take(4)) {
                draft.photo = Some(photo.clone());
                draft.design.variation = variation;
                let drawn = draft.draw();
                let place = drawn.photo.unwrap();
                let area = |[left, top, right, bottom]: [f32; 4]| (right - left) * (bottom - top);
                let about = format!("{look:?} {variation} {:?}: {place:?}", draft.fields);
                assert!(area(place.frame) >= 0.5 && place.layout != Layout::Inset, "{about}");
                assert_tidy(&drawn.rendered, &about);
                assert_complete(&drawn.rendered, &draft, &about);
            }
        }
    }
}

#[test]
fn three_short_choices_share_a_row_below_a_photo() {
    for look in Look::ALL {
        let poll = Draft { template: "list", photo: Some(busy(2_000, 1_332)), ..Draft::new(look, "Which loaf stays?") };
        let card = poll.with("items", "Rye\nWhite\nSeeded").render();
        assert_eq!(crate::lines(&card, "items"), ["Rye White Seeded"], "{look:?}");
    }
}

#[test]
fn a_review_beside_a_photo_has_its_languages_quotation_marks_once() {
    for (language, words, expected) in
        [("en", "Best rye", "“Bestrye”"), ("de-AT", "Bestes Brot", "„BestesBrot“"), ("en", "“Best rye”", "“Bestrye”")]
    {
        let mut draft = Draft { template: "quote", photo: Some(busy(2_000, 1_332)), ..Draft::new(Look::Soft, words) };
        draft.brand.language = language.to_owned();
        assert_eq!(crate::lines(&draft.render(), "headline").concat().replace(' ', ""), expected);
    }
}

#[test]
fn a_short_headline_without_a_photo_has_at_most_three_lines() {
    for look in Look::ALL {
        for size in [Size::SQUARE, Size::PORTRAIT, Size::STORY] {
            let card = Draft::new(look, "Come early or go home hungry").at(small(size)).render();
            let lines = crate::lines(&card, "headline");
            assert!(lines.len() <= 3, "{look:?} {size:?} {lines:?}");
        }
    }
}
