use cards::looks::Look;
use cards::{Error, FieldKind, Finding, Size, Slide};

use crate::{Draft, assert_tidy, drawn, lines, photo, small};

const PROSE: &str = "We now buy from fourteen family farms and publish every contract so that you can check it. ";

fn prose(length: usize) -> String {
    PROSE.chars().cycle().take(length).collect::<String>().trim().to_owned()
}

fn is_cut(finding: &Finding) -> bool {
    matches!(finding, Finding::TextCut { .. })
}

#[test]
#[ignore = "full suite"]
fn every_template_holds_its_longest_advised_text_in_every_size() {
    let grey = photo(|_, _| [90; 3]);
    let mut cut = Vec::new();
    for mut draft in Draft::all() {
        for field in cards::template(draft.template).unwrap().fields {
            let is_list = field.kind == FieldKind::List;
            let text = if is_list { vec![prose(field.max_chars / 7); 7].join("\n") } else { prose(field.max_chars) };
            draft = draft.with(field.id, &text);
        }
        for (size, photo) in Size::ALL.into_iter().flat_map(|size| [(size, None), (size, grey.clone())]) {
            let about =
                format!("{:?} {} {}x{} {}", draft.look, draft.template, size.width, size.height, photo.is_some());
            // a list's advised length is for the whole card
            let must_fit = draft.template != "list" || photo.is_none();
            let card = Draft { photo, ..draft.clone() }.at(small(size)).render();
            assert_tidy(&card, &about);
            cut.extend((must_fit && card.findings.iter().any(is_cut)).then(|| about.clone()));
            if size == Size::STORY {
                let is_safe = |[_, top, _, bottom]: [f32; 4]| top * 3.0 >= 200.0 && bottom * 3.0 <= 1920.0 - 250.0;
                assert!(card.texts.iter().all(|text| is_safe(text.bounds)), "{about}");
            }
        }
    }
    assert!(cut.is_empty(), "{cut:?}");
}

#[test]
fn longer_text_gets_smaller_and_is_cut_only_in_the_end() {
    // one sentence, because a look gives up size to end its lines with sentences
    let headline = |length| prose(length).replace('.', "");
    let render = |length| Draft::new(Look::Editorial, &headline(length)).with("text", "Three fresh roasts").render();
    let cards = [20, 90, 300, 2_000, 1_000_000].map(render);
    let sizes = cards.each_ref().map(|card| drawn(card, "headline").font_size);
    assert!(sizes[0] > sizes[1] && sizes[1] > sizes[2] && sizes[2] > sizes[3], "{sizes:?}");
    for (card, expected) in cards.iter().zip([false, false, false, true, true]) {
        assert_eq!(card.findings.contains(&Finding::TextCut { field: "headline".to_owned() }), expected);
        assert_eq!(lines(card, "headline").last().unwrap().ends_with('…'), expected);
        assert_eq!(lines(card, "text").join(" "), "Three fresh roasts");
    }
}

#[test]
fn a_list_that_loses_items_says_so() {
    let card = Draft::complete(Look::Editorial, "list").with("items", &"Grind\n".repeat(60)).render();
    assert_eq!(card.findings, [Finding::TextCut { field: "items".to_owned() }]);
}

#[test]
fn words_and_prices_stay_whole() {
    for look in Look::ALL {
        let lines = |text| lines(&Draft::new(look, text).render(), "headline");
        assert_eq!(lines("Donaudampfschifffahrtsgesellschaft").len(), 1, "{look:?}");
        let price = lines("Nur heute 12 €");
        assert!(price.iter().any(|line| line.contains("12") && line.contains('€')), "{look:?} {price:?}");
    }
}

#[test]
fn a_preview_has_the_lines_of_the_full_card() {
    for look in Look::ALL {
        let draft = Draft::complete(look, "quote").with("headline", &prose(150));
        assert_eq!(lines(&draft.render(), "headline"), lines(&draft.at(Size::PORTRAIT).render(), "headline"));
    }
}

#[test]
fn sizes_out_of_range_are_refused() {
    for (width, height) in [(0, 0), (63, 64), (5000, 5000), (400, 100), (u32::MAX, u32::MAX)] {
        let draft = Draft::new(Look::Editorial, "Rye").at(Size { width, height });
        assert_eq!(cards::looks::draw(&draft.card()).unwrap_err(), Error::Size);
    }
}

#[test]
fn markup_is_drawn_as_it_was_typed() {
    let text = "<b>&amp;</b> **{text}** \\n";
    let draft = Draft::complete(Look::Editorial, "carousel_middle").with("text", text);
    assert_eq!(lines(&draft.render(), "text").concat().replace(' ', ""), text.replace(' ', ""));
    assert_eq!(draft.words()[1], text);
}

#[test]
fn words_come_in_reading_order_without_bullets_or_styled_letters() {
    let draft = Draft::complete(Look::Editorial, "list").with("label", "Guide");
    let draft = draft.with("headline", "Two\r\n tips\u{202E}").with("items", "1. Weigh\n\n- 𝗚𝗿𝗶𝗻𝗱\n𝟳. Mai");
    assert_eq!(draft.words(), ["Guide", "Two\ntips", "Weigh", "Grind", "7. Mai"]);
    assert_eq!(draft.with("label", "").words()[0], "Two\ntips");
}

#[test]
fn any_text_stays_on_the_card() {
    let (address, accents) = ("W".repeat(150), format!("e{}", "\u{301}".repeat(80)));
    let pieces = [
        "word ",
        " ",
        "\n",
        "\r\n",
        "\0",
        "\t",
        "\u{202E}",
        "\u{2067}",
        "\u{200D}",
        "\u{FEFF}",
        "\u{A0}",
        "<svg/>",
        "👩‍👩‍👧",
        "مرحبا ",
        "שלום",
        "日本語の",
        "\u{10FFF0}",
        "- ",
        "ß",
        PROSE,
        &address,
        &accents,
    ];
    for seed in 0..suite::size(55, 1_500) {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut draft = Draft::all().cycle().nth(seed as usize).unwrap();
        let mut text = || (0..[0, 1, 4, 30][random.usize(..4)]).map(|_| pieces[random.usize(..pieces.len())]).collect();
        draft.fields.values_mut().for_each(|value| *value = text());
        draft.brand.name = text();
        draft.size = Size { width: random.u32(100..=300), height: random.u32(100..=300) };
        draft.photo = photo(|_, _| [200; 3]).filter(|_| random.bool());
        draft.slide = Some(Slide::among(random.u32(..4), [0, 3, u32::MAX][random.usize(..3)], &[]));
        draft.design.variation = random.u16(..);
        let card = draft.render();
        assert_tidy(&card, &format!("seed {seed}, {:?} {}", draft.look, draft.template));
        for text in card.texts.iter().filter(|text| text.lines.last().is_some_and(|line| line.ends_with('…'))) {
            let is_told = |field: &String| card.findings.contains(&Finding::TextCut { field: field.clone() });
            assert!(text.field.as_ref().is_none_or(is_told), "seed {seed}");
        }
    }
}
