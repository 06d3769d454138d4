//! Clips, shapes and captions of the video editor.

use domain::captions;
use domain::clip::{self, Clip, Shape, Span};
use domain::document::subtitles::Sentence;
use domain::media::Size;
use proptest::prelude::*;

const ALL: Span = Span { start_ms: 0, end_ms: 20_000 };

fn sentence(start_ms: u32, end_ms: u32, text: &str) -> Sentence {
    Sentence { start_ms, end_ms, text: text.to_owned() }
}

fn talk() -> [Sentence; 4] {
    [(100, 2_000, "One"), (3_000, 5_000, "Two"), (5_100, 7_000, "Three"), (9_000, 11_000, "Four")]
        .map(|(start, end, text)| sentence(start, end, text))
}

fn times(clip: &Clip) -> Vec<(u32, u32)> {
    clip.spans().iter().map(|span| (span.start_ms, span.end_ms)).collect()
}

#[test]
fn chosen_sentences_are_padded_without_reaching_a_neighbour() {
    let clip = Clip::of(ALL, &talk(), &[3, 0, 1, 1]);
    assert_eq!(times(&clip), [(0, 5_050), (8_800, 11_200)]);
    assert_eq!(clip.retime(&talk()), [talk()[0].clone(), talk()[1].clone(), sentence(5_250, 7_250, "Four")]);
}

#[test]
fn a_trim_cuts_subtitles_and_drops_their_scraps() {
    let clip = Clip::of(Span { start_ms: 1_900, end_ms: 6_000 }, &talk(), &[]);
    assert_eq!(clip.retime(&talk()), [sentence(1_100, 3_100, "Two"), sentence(3_200, 4_100, "Three")]);
    assert_eq!(times(&Clip::of(Span { start_ms: 6_000, end_ms: 8_000 }, &talk(), &[0])), []);
}

#[test]
fn a_long_sentence_becomes_even_captions_of_two_lines() {
    let texts =
        |text| clip::captions(&sentence(0, 4_000, text), 22).into_iter().map(|one| one.text).collect::<Vec<_>>();
    assert_eq!(texts("Come by and taste it."), ["Come by and taste it."]);
    assert_eq!(texts("We roast it in small batches."), ["We roast it in\nsmall batches."]);
    assert_eq!(texts("今日は新しいパンを焼いています。"), ["今日は新しいパン\nを焼いています。"]);
    assert_eq!(texts("Die Umsatzsteuervoranmeldung"), ["Die\nUmsatzsteuervoranmeldung"]);
    assert_eq!(texts("Vous en voulez ? Goûtez-le donc"), ["Vous en voulez ?\nGoûtez-le donc"]);
    assert_eq!(texts("Il nous dit « bonjour Marie »"), ["Il nous dit\n« bonjour Marie »"]);
    assert_eq!(texts("ร้านกาแฟของเราเปิดให้บริการทุกวัน"), ["ร้านกาแฟของเราเปิด\nให้บริการทุกวัน"]);
}

proptest! {
    #[test]
    fn a_frame_is_inside_the_picture_and_comes_out_in_its_exact_shape(width in 1_u32..9_000, height in 1_u32..9_000, position: u8) {
        for shape in Shape::ALL {
            let (frame, out) = (shape.frame(Size::new(width, height), position), shape.output(Size::new(width, height)));
            prop_assert!(frame.left + frame.size.width <= width && frame.top + frame.size.height <= height);
            prop_assert_eq!((out.width * shape.ratio().1, out.width % 2, out.height % 2), (out.height * shape.ratio().0, 0, 0));
        }
    }

    #[test]
    fn a_caption_file_keeps_every_letter_and_the_whole_time(text in "[a-zä日。]{1,60}( [a-z]{1,50}){0,12}", start in 0_u32..9_000_000) {
        let read = captions::sentences(&captions::to_srt(&[sentence(start, start + 9_000, &text)])).unwrap();
        prop_assert_eq!(read.iter().map(|one| one.text.replace(' ', "")).collect::<String>(), text.replace(' ', ""));
        prop_assert_eq!((read[0].start_ms, read[read.len() - 1].end_ms), (start, start + 9_000));
    }
}
