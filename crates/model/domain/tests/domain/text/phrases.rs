//! The matcher of approval rules, banned phrases and claims to avoid. The examples are model-labelled.

use domain::text::phrases::Words;

/// A phrase, texts that have it, and texts that don't.
const EXAMPLES: &[(&str, &[&str], &[&str])] = &[
    (
        "ad",
        &["(AD)", "#ad", "ad-free", "これはadです", "1\u{FE0F}\u{20E3}ad"],
        &["bread", "bre\u{AD}ad", "#Bread", "A-D", "a d", "ad2"],
    ),
    (
        "treat yourself",
        &["TREAT\r\n yourself!", "#treatyourself", "#GoTreatYourself2027", "#treat_yourself"],
        &["Treat. Yourself", "#retreatyourself"],
    ),
    ("guilt-free", &["Guilt free", "guiltfree", "guilt–free", "guilt\u{2011}free"], &["guilt—free"]),
    ("guaranteed", &["guaran-\nteed", "guaranteed¹", "results\u{200B}guaranteed"], &["unguaranteed"]),
    ("don't miss", &["Don’t miss", "don´t miss", "DON‘T MISS"], &["don't mission"]),
    ("Rival", &["Rival’s", "Rival™", "@rival", "rival.com", "Rival은"], &["arrival"]),
    ("won", &["We won!"], &["We won’t"]),
    ("a part", &["a\u{A0}part"], &["apart"]),
    ("ha ha", &["aha ha ha"], &["aha ha"]),
    ("0%", &["0\u{202F}%", "０％"], &["10%", "1.0%"]),
    ("€5", &["Only €5.", "€ 5, 6 or 7"], &["€50", "€5,000"]),
    ("schön", &["SCHO\u{308}N"], &["schon"]),
    ("größte", &["GRÖSSTE", "GRÖẞTE"], &["größter"]),
    ("indirim", &["İNDİRİM"], &[]),
    ("δωρεάν", &["ΔΩΡΕΑΝ"], &[]),
    ("مجاني", &["مَجَّانِي", "مجـــاني"], &[]),
    ("أفضل", &["افضل", "والأفضل"], &["أفضلية"]),
    ("جديد", &["الجديد"], &["تجديد"]),
    ("100%", &["١٠٠٪"], &[]),
    ("free", &["ℹ️Free entry"], &[]),
    ("무료배송", &["한정 무료 배송 이벤트"], &[]),
    ("최저가", &["최저가보장제"], &["최저 가격"]),
    ("कम", &["कम दाम"], &["कमी", "कम्पनी"]),
    ("激安", &["今日はパンが激安です", "超激\n安セール"], &["感激。安心"]),
    ("パン", &["ﾊﾟﾝが", "食ハ\u{309A}ン"], &["パンダ", "ジャパン"]),
    ("セール", &["タイムセール中", "ｾｰﾙ"], &["セールス"]),
    ("免费", &["今天免费送货", "100%免费"], &[]),
    ("ฟรี", &["ส่งฟรีวันนี้"], &[]),
    ("ลด", &["วันนี้ลดราคา"], &["ผลดี", "โลด"]),
    (
        "보장",
        &["효과를 보장합니다", "보장은", "효과보장", "\u{1107}\u{1169}\u{110C}\u{1161}\u{11BC}"],
        &["정보장치", "정보 장치"],
    ),
    ("배", &["배가", "배에서도"], &["배송", "택배"]),
    ("특가 할인", &["초특가할인을"], &[]),
    ("🔥", &["On fire🔥"], &[]),
    ("—", &["Rye—again"], &["Rye-again"]),
    (" - ", &[], &["Rye", ""]),
];

#[test]
fn phrases_match_as_whole_words_in_any_script() {
    let mut wrong = Vec::new();
    for (phrase, with, without) in EXAMPLES {
        let texts = with.iter().chain(*without);
        wrong.extend(
            texts.filter(|text| Words::of(text).contains(phrase) != with.contains(*text)).map(|text| (phrase, text)),
        );
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}

fn pick(random: &mut fastrand::Rng, choices: &str) -> String {
    random.choice(Vec::from_iter(choices.split('|'))).unwrap().to_owned()
}

/// The same words as somebody else might type them.
fn retyped(random: &mut fastrand::Rng, text: &str) -> String {
    let mut typed = String::new();
    for c in text.chars() {
        typed += &match c {
            ' ' => pick(random, " |  |\u{A0}|\u{3000}|\n|\r\n|-|\u{2011}|\u{200B}"),
            'é' => pick(random, "é|É|e\u{301}|E\u{301}|𝗲\u{301}"),
            'ß' => pick(random, "ß|SS|ẞ"),
            '\'' => pick(random, "'|’|ʼ|＇"),
            _ => {
                let alphabet = random.choice(['a', 'A', 'ａ', 'Ａ', '𝗮', '𝐀', '𝘢']).unwrap();
                char::from_u32(u32::from(alphabet) + u32::from(c) - u32::from('a')).unwrap().to_string()
            }
        };
        typed += &pick(random, "||||||\u{AD}|\u{2060}|\u{200D}|\u{332}");
    }
    typed
}

#[test]
fn a_phrase_is_found_however_it_is_typed_and_never_inside_a_longer_word() {
    for seed in 0..1_000 {
        let random = &mut fastrand::Rng::with_seed(seed);
        let mut plain = "k".to_owned();
        for _ in 0..random.usize(1..8) {
            plain += &pick(random, "|||| |'");
            plain += &pick(random, "a|e|i|r|s|é|ß");
        }
        let (phrase, typed) = (retyped(random, &plain), retyped(random, &plain));
        let (before, after) = (pick(random, "|Buy |(|#|今日は|🔥|ส่ง"), pick(random, "| now|!|です|를|’s|\n"));
        let found = Vec::from_iter(Words::of(&format!("{before}{typed}{after}")).find(&Words::of(&phrase)));
        assert_eq!(
            Vec::from_iter(found.iter().map(|span| span.start)),
            [before.len()],
            "{seed}: {phrase:?} in {typed:?}"
        );
        let letter = retyped(random, "x");
        for longer in [format!("{letter}{typed}"), format!("{typed}{letter}")] {
            assert!(!Words::of(&longer).contains(&phrase), "{seed}: {phrase:?} in {longer:?}");
        }
    }
}

#[test]
fn any_line_is_found_among_other_lines() {
    for seed in 0..1_000 {
        let mut random = fastrand::Rng::with_seed(seed);
        let [before, line, after] = [(); 3].map(|()| String::from_iter((0..8).map(|_| random.char(' '..'\u{3400}'))));
        let (text, phrase) = (format!("{before}\nx{line}\nx{after}"), Words::of(&format!("x{line}")));
        assert!(Words::of(&text).find(&phrase).any(|span| text.get(span).is_some()), "{seed}: {text:?}");
    }
}
