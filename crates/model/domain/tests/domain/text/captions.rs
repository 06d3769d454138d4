//! Captions files.

use domain::captions::{BadCaptions, normalize, to_vtt};
use domain::media::MediaType;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

const STORED: &str =
    "1\n00:00:01,000 --> 00:00:02,500\nRye & spelt\n1 < 2\n\n2\n01:00:00,000 --> 01:00:01,000\n1984\n\n";

#[test]
fn subrip_and_webvtt_are_stored_alike() {
    let srt = "\u{feff}7\r\n1:00:00,000 --> 1:00:01,000\r\n1984\r\n3\r\n00:00:01,000 --> 00:00:02,5\r\n<i>Rye</i> & spelt\r\n1 < 2";
    let vtt = "WEBVTT\nKind: captions\n\nSTYLE\n::cue { color: red }\n\nintro\n00:01.000 --> 00:02.500 align:start\n\
        <v Ada>Rye &amp; spelt\n1 &lt; 2\n\nNOTE check this\n\n01:00:00.000 --> 01:00:01.000\n1984\n";
    assert_eq!([srt, vtt].map(|text| normalize(text).unwrap()), [STORED; 2]);
    assert!(to_vtt(STORED).starts_with("WEBVTT\n\n00:00:01.000 --> 00:00:02.500\nRye &amp; spelt\n1 &lt; 2\n\n"));
}

#[test]
fn a_mistyped_time_is_refused_with_its_line() {
    for range in ["00:00:03,000 -> 00:00:04,000", "00:00:03,000 --> 00:00:02,000", "00:61:00,000 --> 02:00:00,000"] {
        assert_eq!(normalize(&format!("{STORED}3\n{range}\nOats")), Err(BadCaptions::Timing { line: 11 }));
    }
    assert_eq!(normalize("Just a transcript."), Err(BadCaptions::Empty));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn what_is_accepted_is_recognised_and_survives_conversion(
        text in "(WEBVTT\n)?(\n0:0[0-4][,.][0-9]{1,3} --> 0:0[4-9],0\n|\n|\r|<i>|<|&|é| |12|-->|Rye){0,30}",
    ) {
        if let Ok(stored) = normalize(&text) {
            prop_assert_eq!(MediaType::of_attachment(stored.as_bytes()), Some(MediaType::Srt));
            prop_assert_eq!(normalize(&to_vtt(&stored)), Ok(stored));
        }
    }
}
