//! Prices, units and links keep their meaning on a card.

use cards::looks::Look;

use crate::{Draft, lines};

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
