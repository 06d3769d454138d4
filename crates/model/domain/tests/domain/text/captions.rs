//! Captions files.

use domain::captions::{BadCaptions, normalize, sentences, sentences_for_video, to_vtt};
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
    for range in [
        "00:00:03,000 -> 00:00:04,000",
        "00:00:03,000 --> 00:00:02,000",
        "00:61:00,000 --> 02:00:00,000",
        "00:00:03:12 --> 00:00:04:00",
        "00:00:03,000 —> 00:00:04,000",
        "00:00:03 00:00:04",
        "O0:00:03,000 --> 00:00:04,000",
        "no times",
    ] {
        assert_eq!(normalize(&format!("{STORED}3\n{range}\nOats")), Err(BadCaptions::Timing { line: 11 }));
    }
    assert_eq!(normalize("Just a transcript."), Err(BadCaptions::Empty));
}

fn texts(file: &str) -> Vec<String> {
    sentences(file).unwrap().into_iter().map(|sentence| sentence.text).collect()
}

#[test]
fn markup_is_dropped_and_text_that_resembles_it_stays() {
    for (written, shown) in [
        (r"{\an8}{Y:i}Rye\Nand\h<s>spelt</s><br/>{today}", "Rye and spelt {today}"),
        ("It&#39;s &quot;caf&eacute;&quot;&hellip; R&D; &amp;lt;", "It's \"café\"… R&D; &lt;"),
        ("<ruby>麦<rt>むぎ</rt></ruby> 1 < 2 and 3 > 2", "麦 1 < 2 and 3 > 2"),
        ("Open\n9:00 --> 17:00", "Open 9:00 --> 17:00"),
        ("\nRye\n\nand spelt", "Rye and spelt"),
    ] {
        for header in ["", "WEBVTT\n\n"] {
            assert_eq!(texts(&format!("{header}1\n00:00:01.000 --> 00:00:02.000\n{written}\n")), [shown]);
        }
    }
    assert_eq!(texts("0:01 --> 0:02 ADA: <sighs> Rye"), ["ADA: <sighs> Rye"]);
}

#[test]
fn animated_lines_are_read_once_and_spoken_repeats_stay() {
    let file = |cues: &[&str]| {
        let cues = (0..).zip(cues).map(|(at, text)| format!("00:0{at}.000 --> 00:0{}.000\n{text}", at + 1));
        cues.collect::<Vec<_>>().join("\n\n")
    };
    let youtube = file(&[" \nrye<00:00:00.500><c> now</c>", "rye now\n ", "rye now\nyes", "yes\n ", "yes\nyes"]);
    assert_eq!(texts(&format!("WEBVTT\n\n{youtube}")), ["rye now", "yes", "yes"]);
    assert_eq!(sentences(&youtube).unwrap()[0].end_ms, 2_000);
    assert_eq!(texts(&file(&["A", "A\nB", "A\nB\nC", "B\nC\nD"])), ["A", "B", "C", "D"]);
    assert_eq!(texts(&file(&["<u>Rye</u> now", "Rye now", "Rye <u>now</u>"])), ["Rye now"]);
    assert_eq!(texts(&file(&["Go", "Go", "Go", "Go\nhome"])), ["Go", "Go", "Go", "Go home"]);
}

#[test]
fn a_timelines_first_hour_is_removed_unless_the_video_is_that_long() {
    let srt = "1\n01:00:02,000 --> 01:00:03,000\nRye\n\n2\n01:50:00,000 --> 01:50:01,000\nOats\n";
    let start = |minutes: u64| sentences_for_video(srt, minutes * 60_000).unwrap()[0].start_ms;
    assert_eq!([51, 70, 120].map(start), [2_000, 2_000, 3_602_000]);
    assert!(normalize(srt).unwrap().starts_with("1\n00:00:02,000 --> 00:00:03,000"));
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn every_cue_is_read_however_the_file_is_laid_out(
        cues in prop::collection::vec(("Rye|1984|خبز|- No\\.|10:30", "0?0:00:", ",000|\\.0|\\.000000|:000|"), 1..6),
        header in "(\u{feff})?(WEBVTT\n\n|Our film\n\n)?",
        (arrow, gap, newline) in (" ?--> ?", "( ?\n){0,2}", "\n|\r\n|\r"),
        has_counters in any::<bool>(),
    ) {
        let (mut file, mut expected) = (header, Vec::new());
        for (at, (text, minutes, fraction)) in (1_u32..).zip(cues) {
            let counter = if has_counters { format!("{at}\n") } else { String::new() };
            file += &format!("{counter}{minutes}0{at}{fraction}{arrow}{minutes}09{fraction}\n{text}\n{gap}");
            expected.push((at * 1_000, text));
        }
        let read = sentences(&file.replace('\n', &newline)).unwrap();
        prop_assert_eq!(read.into_iter().map(|one| (one.start_ms, one.text)).collect::<Vec<_>>(), expected);
    }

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
