//! Reading a long piece, and choosing its passages.

use assistant::by_rules::piece::Piece;
use proptest::prelude::*;

#[test]
fn a_changelog_gives_its_newest_release_item_by_item() {
    let piece = Piece::read(
        "# Changelog\n## Unreleased\n- A secret plan for next year\n## [2.1.0] - 2030-01-07\n### Added\n\
         - Orders can be **exported** as\n  a spreadsheet ([#12](https://example.com/12))\n\
         - Fix a typo\n- Search finds misspelt names\n\
         ## [2.0.0]\n- An old change that everybody knows\n",
    );
    assert_eq!(piece.version.as_deref(), Some("2.1.0"));
    let points = Vec::from_iter(piece.points(7).into_iter().map(|point| format!("{}: {}", point.heading, point.text)));
    assert_eq!(points, ["Added: Orders can be exported as a spreadsheet (#12)", "Added: Search finds misspelt names"]);
    let patched = format!("# 2.1.1\n- Fix a crash\n# 2.1.0\n{}", "- Search finds misspelt names\n".repeat(10));
    assert_eq!(Piece::read(&patched).version.as_deref(), Some("2.1.0"));
    assert_eq!(Piece::read("# Guide\n## 1.1 Flour\nRye.\n## 1.2 Water\nWarm.").version, None);
}

#[test]
fn transcripts_lose_their_times_sounds_and_repeated_lines() {
    for transcript in [
        "WEBVTT\n\n00:01.000 --> 00:02.000\n[Music] We bake\n\n00:02.000 --> 00:03.000\n[Music] We bake\n40 loaves a day.\n",
        "0:01\nWe bake\n0:02\n40 loaves\n0:03\na day.",
        "[00:00:01] We bake\n[00:00:02] 40 loaves\n[00:00:03] a day.",
        "[00:00:01.000 --> 00:00:02.000] We bake\n[00:00:02.000 --> 00:00:03.000] 40 loaves\n[00:00:03.000 --> 00:00:04.000] a day.",
    ] {
        assert_eq!(Piece::read(transcript).text, "We bake 40 loaves a day.", "{transcript}");
    }
}

#[test]
fn times_of_day_stay_in_an_article() {
    for lines in [
        "10:00 Doors open\n11:30 Shaping class\n14:00 Tasting",
        "9:00 Our miller explains how rye is ground between two stones\n9:05 Questions from everybody who came early\n9:10 Coffee",
        "7:12 Bus to the mill\n7:43 Bus to the harbour\n8:17 Bus to the station",
        "22:00 Band\n23:30 Raffle\n0:30 Last orders",
    ] {
        assert_eq!(Piece::read(&format!("# Open day\n\n{lines}")).text, format!("# Open day\n{lines}"));
    }
    let excerpt = "12:03 We bake forty loaves\n12:06 on every single day\n12:08 of the week.";
    assert_eq!(Piece::read(excerpt).text, "We bake forty loaves on every single day of the week.");
}

#[test]
fn passages_are_spread_over_the_piece_and_end_with_a_sentence() {
    let first = |day: usize| {
        format!(
            "On day {day}, rye bread is still moist in its linen bag, because rye holds more water than wheat does."
        )
    };
    let endless = "And it goes on and on ".repeat(15);
    let texts = |text: &str| Vec::from_iter(Piece::read(text).points(3).into_iter().map(|point| point.text));
    let days = String::from_iter((0..9).map(|day| format!("{} {endless}\n\nShare this\n\n", first(day))));
    assert_eq!(texts(&days), [0, 3, 6].map(first));
    let [a, b, c, d] = [0, 1, 2, 3].map(first);
    assert_eq!(texts(&format!("# Bag\n{a}\n\n{b}\n# Box\n{c}\n# Tin\n{d}")), [0, 2, 3].map(first));
    assert_eq!(texts(&format!("{a}\n\n{endless}\n\n{a}")), [a]);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: proptest::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_passage_is_the_pieces_own_words(text in "(Rye bread keeps well for a week in a bag of linen\\. |\n\n|\n# |\n- |0:1é|1\\.2 |[\\[\\]*`>]|\\PC){0,60}") {
        let piece = Piece::read(&text);
        for point in piece.points(3) {
            prop_assert!(point.text.lines().all(|line| piece.text.contains(line)));
        }
    }
}
