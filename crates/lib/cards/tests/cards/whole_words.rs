//! Prices, units and links keep their meaning on a card.

use cards::Size;
use cards::looks::{Look, Photo};

use crate::looks::busy;
use crate::{Draft, drawn, lines, small};

fn headline(draft: &Draft) -> Vec<String> {
    lines(&draft.render(), "headline")
}

#[test]
fn a_price_a_measure_and_a_link_are_each_one_piece() {
    let mut random = fastrand::Rng::with_seed(2);
    for look in Look::ALL {
        for piece in ["14 500 kr", "1 250 €", "3 499,90 zł", "250 ml", "oak.example/x7Kp"] {
            for _ in 0..3 {
                let mut words = vec!["Weekends", "in", "the", "mountains", "from"];
                words.truncate(random.usize(1..=words.len()));
                words.insert(random.usize(1..=words.len()), piece);
                let card = Draft::new(look, &words.join(" ")).render();
                let mut drawn = card.texts.iter().flat_map(|text| &text.lines);
                assert!(drawn.any(|line| line.to_lowercase().contains(&piece.to_lowercase())), "{look:?} {card:?}");
            }
        }
    }
}

#[test]
fn capitals_leave_units_and_links_as_they_are() {
    for (typed, set) in [
        ("Now with 50 µg", "NOW WITH 50 µg"),
        ("Take 5mg or 2 ml", "TAKE 5mg OR 2 ml"),
        ("A 25 m pool", "A 25 m POOL"),
        ("Lasts 3000 mAh", "LASTS 3000 mAh"),
        ("Book at oak.example/x7kp", "BOOK AT oak.example/x7kp"),
        ("Only 2 more. Hurry", "ONLY 2 MORE. HURRY"),
        ("Από 5 μέρες", "ΑΠΟ 5 ΜΕΡΕΣ"),
    ] {
        assert_eq!(headline(&Draft::new(Look::Poster, typed)).join(" "), set);
    }
}

#[test]
fn turkish_capitals_keep_their_dots() {
    let mut draft = Draft::new(Look::Poster, "Yeni filtre kahve");
    assert_eq!(headline(&draft).join(" "), "YENI FILTRE KAHVE");
    draft.brand.language = "tr-TR".to_owned();
    assert_eq!(headline(&draft).join(" "), "YENİ FİLTRE KAHVE");
}

/// A tall subject, which gets the words a narrow column.
fn tall() -> Photo {
    let photo = busy(1_200, 2_000);
    Photo { picture: photo.picture.marked(Some([0.3, 0.02, 0.7, 0.98])), ..photo }
}

#[test]
fn an_address_a_phone_number_and_a_long_word_stay_on_one_line() {
    for look in Look::ALL {
        for piece in ["kestrel-bakery-orders@mail.example", "+48 667 460 068", "Gemeinschaftsschreinerei"] {
            for (field, photo) in [("text", None), ("text", Some(tall())), ("headline", Some(tall()))] {
                let draft = Draft { photo, ..Draft::new(look, "Ask us") }.with(field, &format!("Try {piece}"));
                let lines = lines(&draft.at(small(Size::SQUARE)).render(), field);
                let is_whole = lines.iter().any(|line| line.to_lowercase().contains(&piece.to_lowercase()));
                assert!(is_whole, "{look:?} {field}: {lines:?}");
            }
        }
    }
}

#[test]
fn a_name_takes_two_lines_in_a_narrow_column() {
    let mut draft = Draft { photo: Some(tall()), ..Draft::new(Look::Editorial, "Oak ages well") };
    draft.brand.name = "Kestrel Joinery and Sons".to_owned();
    let name = draft.render().texts.into_iter().filter(|text| text.field.is_none()).flat_map(|text| text.lines);
    assert_eq!(Vec::from_iter(name).join(" "), "KESTREL JOINERY AND SONS");
}

#[test]
fn a_price_without_a_photo_spans_half_of_the_card() {
    for look in [Look::Classic, Look::Editorial, Look::Clean] {
        for size in [Size::PORTRAIT, Size::STORY] {
            let draft = Draft { template: "offer", ..Draft::new(look, "The family box") }.with("price", "35 euro");
            let card = draft.at(small(size)).render();
            let [left, _, right, _] = drawn(&card, "price").bounds;
            assert!(right - left >= card.size.width as f32 / 2.0, "{look:?} {size:?}");
        }
    }
}
