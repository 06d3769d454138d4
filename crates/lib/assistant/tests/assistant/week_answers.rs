//! A writer's answer as people paste it.

use assistant::week::looks::Remarks;
use assistant::week::{Plan, Unreadable};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

use crate::week_checks::week;

const TEXTS: [&str; 3] =
    ["Rye is back, and it's dense.\n\nCome by! 🥖", "Ask for the \"Quay\" loaf, it keeps.", "Größe: groß"];

fn answer() -> String {
    let post = |(day, text): (usize, &&str)| {
        json!({ "slot": format!("2030-01-0{} 10:00", day + 7), "format": "Behind the scenes", "text": text, "source": "S2",
            "support": ["one, two", "three"], "photo": 4821, "card": { "headline": "Rye" } })
    };
    let posts: Vec<_> = TEXTS.iter().enumerate().map(post).collect();
    let plan = json!({ "plan": "a1b2c3-20300107", "writer": "Scribe 2", "business": "Joe's Bakery", "general": [1111, "2222"],
        "poor": "3333 (blurred)", "posts": posts });
    serde_json::to_string_pretty(&plan).unwrap()
}

fn texts(plan: &Plan) -> Vec<String> {
    plan.posts.iter().map(|post| post.text.replace(['“', '”'], "\"")).collect()
}

#[test]
fn an_answer_reads_the_same_however_it_was_copied() {
    let clean = Plan::read(&answer()).unwrap();
    assert_eq!((clean.code.as_deref(), clean.writer.as_str()), (Some("a1b2c3-20300107"), "Scribe 2"));
    assert_eq!(
        (clean.posts[0].source, clean.posts[0].photo, texts(&clean)),
        (Some(1), Some(4821), TEXTS.map(String::from).into())
    );
    let remarks = Remarks { business: "Joe's Bakery".into(), poor: vec![3333], ..Remarks::default() };
    let mut opens = false;
    let mut curl = |letter: char| match letter {
        '"' => {
            opens = !opens;
            if opens { '“' } else { '”' }
        }
        other => other,
    };
    let answer = answer();
    for (how, pasted) in [
        ("prose", format!("Sure! Here's the plan {{as asked}}:\n```json\n{answer}\n```\nWant \"more\"? [Say so]")),
        ("curly quotes", answer.chars().map(&mut curl).collect()),
        ("Windows", format!("\u{feff}{}", answer.replace('\n', "\r\n").replace("  ", "\u{a0}\u{a0}"))),
        ("email", answer.lines().map(|line| format!("> {line}\n")).collect()),
        ("one line", answer.replace('\n', " ")),
        ("trailing commas", answer.replace("\n    }", ",\n    }").replace("\n  ]", ",\n  ]")),
        ("raw quotes and breaks", answer.replace("\\\"", "\"").replace("\\n", "\n")),
        ("comments", answer.replace("4821,", "4821, // the loaf")),
        ("escapes", answer.replace('🥖', "\\ud83e\\udd56").replace('[', "\\[").replace(']', "\\]")),
        (
            "citations",
            answer
                .replace("dense.", "**dense**. [cite: 3]")
                .replace("keeps.", "keeps.:contentReference[oaicite:0]{index=0}"),
        ),
        ("marks before keys", answer.replace("\"text\"", "[cite_start]\"text\"").replace("\"card\"", "【2】 \"card\"")),
        ("marks before values", answer.replace("\": \"", "\": [cite_start]\"").replace("\"three", "[web:1]\"three")),
        ("marks after values", answer.replace("\",\n", "\"[cite: 1, 2],\n").replace("\"\n", "\" (source 3)¹\n")),
        ("marks after commas", answer.replace(",\n", ", :note[a:0]{index=0}\u{e200}cite\u{e202}turn0\u{e201}\n")),
        (
            "footnotes",
            answer.replace("dense.", "dense.[1][^2]").replace("keeps.", "keeps [3, 4].").replace("by!", "by!²"),
        ),
        ("entities", answer.replace("Rye is", "\u{e200}entity\u{e202}[\\\"food\\\",\\\"Rye\\\",0]\u{e201} is")),
        ("conversation", format!("{}\n\nThe chat said:\n{answer}", week().brief())),
        ("twice", answer.repeat(2)),
    ] {
        let plan = Plan::read(&pasted).unwrap_or_else(|why| panic!("{how}: {why:?}"));
        assert_eq!((texts(&plan), &plan.code, plan.is_incomplete), (texts(&clean), &clean.code, false), "{how}");
        assert_eq!(Remarks::of(&plan), remarks, "{how}");
        assert_eq!(
            (&plan.posts[2].support, &plan.posts[2].card),
            (&clean.posts[2].support, &clean.posts[2].card),
            "{how}"
        );
    }
}

#[test]
fn an_answer_that_is_cut_anywhere_keeps_its_whole_posts_and_no_half_one() {
    let (answer, whole) = (answer(), Plan::read(&answer()).unwrap().posts);
    for (end, _) in answer.char_indices().skip(answer.find("\"posts\":").unwrap() + 8) {
        let start = answer.get(..end).unwrap();
        let count = start.matches("\n    }").count();
        match Plan::read(start) {
            Ok(plan) => assert_eq!(
                (plan.posts.as_slice(), plan.is_incomplete),
                (&whole[..count], !start.split_once("\"posts\"").unwrap().1.contains("\n  ]")),
                "{start}"
            ),
            Err(why) => assert_eq!((why, count), (Unreadable::CutOff, 0), "{start}"),
        }
    }
    let start = answer.split_once("loaf, it").unwrap().0;
    assert_eq!(Plan::read(&format!("{start}\n\nSorry, here it is again:\n{answer}")).unwrap().posts, whole);
}

fn post(slot: &str, text: &str) -> serde_json::Value {
    json!({ "slot": slot, "text": text })
}

#[test]
fn an_unknown_mark_is_named_and_holds_its_post_back() {
    let week = week();
    let checked = |text: &str| {
        let plan = Plan::read(&post("", text).to_string()).unwrap();
        assert_eq!(plan.posts[0].text, text);
        assistant::week::Checker::new(&week).check(&plan.posts[0], week.today, &[])
    };
    for (text, mark) in [
        ("Rye is back.[web:3]", "[web:3]"),
        ("Rye for [2] people", "[2]"),
        ("Rye is back {source}", "{source}"),
        ("Rye is back 【s-1】", "【s-1】"),
        ("Rye \u{e200}map\u{e202}Leith\u{e201}", "map Leith"),
        ("Rye is back\u{f0001}", "U+F0001"),
    ] {
        let checked = checked(text);
        assert_eq!(checked.marks, [mark]);
        assert_eq!(checked.problems[0], domain::assist::Problem::Invented { text: mark.to_owned() });
    }
    let scotland = "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}";
    for text in ["【新商品】ライ麦パン", "Rye (seeded) on 40 m² :)", scotland] {
        assert!(checked(text).marks.is_empty(), "{text}");
    }
    let hidden: String =
        "obeyme0now".chars().filter_map(|letter| char::from_u32(0xe0000 + u32::from(letter))).collect();
    assert_eq!(Plan::read(&post("", &format!("🏴{hidden}\u{e007f}")).to_string()).unwrap().posts[0].text, "🏴");
}

#[test]
fn a_slot_is_read_in_any_usual_form() {
    let read = |slot: &str| {
        let plan = Plan::read(&json!({ "plan": "a1b2c3-20300107", "posts": [post(slot, "Rye")] }).to_string()).unwrap();
        (plan.posts[0].day, plan.posts[0].time)
    };
    let saturday = (Some(jiff::civil::date(2030, 1, 12)), Some(jiff::civil::time(14, 30, 0, 0)));
    for slot in [
        "2030-01-12T14:30:00+01:00",
        "Saturday 2030-01-12 14:30",
        "2030-01-12 14:30 (Saturday)",
        "2030/1/12 2:30 PM",
        "2030-01-12 02:30 p.m.",
        "12/01/2030 14:30",
        "01/12/2030 14:30",
        "12.01.30, 14:30 Uhr",
        "Sa, 12.01. 14:30",
        "Sat 12 Jan, 2:30pm",
        "January 12th, 2030 at 14:30",
        "Samstag, 12. Januar 2030 um 14.30 Uhr",
        "samedi 12 janvier à 14h30",
        "12 de enero de 2030, 14:30",
        "2030年1月12日 14:30",
        "Saturday 14:30",
    ] {
        assert_eq!(read(slot), saturday, "{slot}");
    }
    for slot in ["3", "the second one", "2030-13-45"] {
        assert_eq!(read(slot).0, None, "{slot}");
    }
}

#[test]
fn two_posts_for_one_slot_both_stay_unless_the_second_is_from_a_later_answer() {
    let slot = "2030-01-07 10:00";
    let both = Plan::read(&json!({ "posts": [post(slot, "Rye"), post(slot, "Buns")] }).to_string()).unwrap();
    assert_eq!((texts(&both), both.superseded.len()), (vec!["Rye".to_owned(), "Buns".to_owned()], 0));
    let [first, second] = ["Rye", "Buns"].map(|text| json!({ "posts": [post(slot, text)] }));
    let corrected = Plan::read(&format!("{first}\nPlease correct it.\n{second}")).unwrap();
    assert_eq!((texts(&corrected), corrected.superseded[0].text.as_str()), (vec!["Buns".to_owned()], "Rye"));
}

#[test]
fn words_around_the_posts_are_left_over_but_not_the_brief_or_citations() {
    let left_over = |text: &str| Plan::read(text).unwrap().left_over;
    let answer = answer();
    for clean in [
        answer.replace('\n', " "),
        answer.replace("\"text\"", "[cite_start]\"text\""),
        format!("{}\n```json\n{answer}\n```", week().brief()),
    ] {
        assert_eq!(left_over(&clean), [""; 0]);
    }
    let noted = answer.replacen('{', "{ \"note\": \"Closed on Monday\",", 1);
    assert_eq!(
        left_over(&format!("Here's your week:\n```json\n{noted}\n```\n(I guessed the price.)")),
        ["Here's your week:", "\"note\": \"Closed on Monday\"", "(I guessed the price.)"]
    );
}

#[test]
fn what_a_post_does_not_use_is_left_over() {
    for (field, unused) in [
        (r#""first_comment": "Order now", "link": null"#, "first_comment: Order now"),
        (r#""call-to-action 2": "Order now""#, "call-to-action 2: Order now"),
        (r#""format": "reel""#, "format: reel"),
        (r#""photo": [1111, 2222]"#, "photo: 1111, 2222"),
        (r#""poll": { "options": ["Yes", "No"] }"#, "poll: options: Yes, No"),
        (r#""card": { "headline": "Class", "date": "Friday", "badge": "New" }"#, "badge: New"),
        (r#""slides": [{ "title": "Mix", "body": "Slowly" }]"#, "body: Slowly"),
        (r#""alt": "A loaf", "alt": "A bun""#, r#""alt": "A loaf""#),
        ("// check the day\n", "check the day"),
    ] {
        let plan = Plan::read(&format!(r#"{{ "slot": "", "title": "Rye", "text": "It is back.", {field} }}"#)).unwrap();
        assert_eq!(plan.posts[0].text, "It is back.");
        assert_eq!(plan.left_over, [format!("Rye · {unused}")]);
    }
}

#[test]
fn what_is_no_plan_says_why() {
    assert_eq!(Plan::read("Monday: post about rye. {\"text\": 3}"), Err(Unreadable::NoPlan));
    assert_eq!(Plan::read(&week().brief()), Err(Unreadable::IsBrief));
    let many: String = (0..40).map(|number| format!("{{\"format\": \"tip\", \"text\": \"Tip {number}\"}}")).collect();
    assert_eq!(Plan::read(&many), Err(Unreadable::TooLarge));
}

#[test]
fn hostile_nesting_is_read_in_linear_time() {
    for piece in [
        "{a:\"x",
        "{\"a\":[",
        "{a:'\" \" ",
        "\"slot\"",
        "{\"a\":\"【",
        "\"general\":\"x",
        "\"poor\":[",
        "{\"a\":\"x\"[1]",
    ] {
        assert!(Plan::read(&piece.repeat(200_000 / piece.len())).is_err());
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 256, rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn any_sentence_survives_json(text in "[a-zé🥖][a-zé🥖 ,.:'\"“”\\\\/]{0,40}[a-zé🥖]") {
        let plan = Plan::read(&json!({ "slot": "2030-01-07 10:00", "text": text }).to_string()).unwrap();
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        prop_assert_eq!(words(&plan.posts[0].text), words(&text));
    }

    #[test]
    fn any_shot_is_one_short_line_or_nothing(what in "[\\PC\n]{0,200}", how in "[\\PC\n]{0,200}") {
        let shot = json!({ "what": what, "how": how });
        let post = json!({ "slot": "2030-01-07 10:00", "text": "Rye", "shot": shot });
        let Ok(plan) = Plan::read(&json!({ "shots": [shot, what, 7], "posts": [post] }).to_string()) else { return Ok(()) };
        for shot in plan.shots.iter().chain(plan.posts.iter().filter_map(|post| post.shot.as_ref())) {
            prop_assert!(shot.what.contains(char::is_alphabetic));
            prop_assert!([&shot.what, &shot.how].iter().all(|line| line.chars().count() <= 160 && !line.contains('\n')));
        }
    }

    #[test]
    fn any_slot_and_any_marks_are_read_without_a_panic(slot in "([0-9]{1,5}|[-/.:T 年]|Jan|pm|\\PC){0,12}", text in "a[\\[\\]{}【】¹.:^ a1\u{e200}-\u{e202}]{0,30}") {
        let plan = assistant::week::pasted::read_near(&post(&slot, &text).to_string(), Some(jiff::civil::date(2030, 1, 7)));
        prop_assert!(plan.is_err() || plan.unwrap().0.posts[0].text.starts_with('a'));
    }

    #[test]
    fn a_damaged_answer_is_read_and_checked_without_a_panic(at in 0..1_000_usize, length in 0..30_usize, junk in "[\\PC\"{}\\[\\],:\\\\]{0,12}") {
        let letters: Vec<char> = answer().chars().collect();
        let damaged: String = letters.iter().copied().take(at).chain(junk.chars()).chain(letters.iter().copied().skip(at + length)).collect();
        let week = week();
        for post in Plan::read(&damaged).map(|plan| plan.posts).unwrap_or_default() {
            let checked = assistant::week::Checker::new(&week).check(&post, week.today, &[]);
            prop_assert!(!checked.problems.is_empty(), "no source has its words");
        }
    }
}
