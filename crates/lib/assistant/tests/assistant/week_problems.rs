//! The checks of a writer's post that need its plan, and how long a problem stays. The crate `meaning` tests the comparison itself.

use assistant::week::recheck::{distinct, shows, stands};
use assistant::week::{Checker, Plan, Post, Source, Week};
use domain::assist::{Problem, Source as Text};
use domain::document::planned_draft::Topic;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

fn topic(text: &str) -> Topic {
    Topic { source: Text { text: text.into(), ..Text::default() }, ..Topic::default() }
}

fn week(language: &str, page: &str) -> Week {
    let mut week = crate::week_checks::week();
    week.persona.language = language.parse().ok();
    week.sources = vec![Source::new(topic(page), week.today, (None, None))];
    week
}

fn post(fields: &Value) -> Post {
    Plan::read(&fields.to_string()).unwrap().posts.remove(0)
}

/// The problems of a post that quotes the whole page.
fn problems(language: &str, page: &str, mut fields: Value) -> Vec<Problem> {
    let week = week(language, page);
    fields["support"] = json!(page.lines().map(|line| line.trim_start_matches("# ")).collect::<Vec<_>>());
    Checker::new(&week).check(&post(&fields), week.today, &[]).problems
}

#[test]
fn a_date_of_history_is_no_correction_for_a_coming_one() {
    let found =
        |text: &str| problems("en", "We opened our bakery on 3 May 2001.", json!({ "format": "tip", "text": text }));
    assert!(matches!(found("Our tasting is on 14 February.").first(), Some(Problem::Invented { .. })));
    assert!(matches!(found("We opened on 4 May 2001.").first(), Some(Problem::Changed { .. })));
}

#[test]
fn a_word_made_from_a_quoted_name_and_a_reply_that_starts_with_not_are_no_mistakes() {
    let page = "Our Rovetta steel frames are made in Italy, by our Milan steel works.";
    let found = |text: &str| problems("en", page, json!({ "format": "tip", "text": text }));
    assert_eq!(found("Take one of our Italian steel frames home."), []);
    assert_eq!(found("Steel must be heavy, right? Not with our Rovetta steel frames."), []);
    assert_ne!(found("Our Rovetta steel frames are not made in Italy."), []);
}

#[test]
fn a_quoted_question_keeps_its_answer() {
    let page = "# Can I bring my dog?\nYes. Dogs are welcome on the terrace.";
    let found = |text: &str| problems("en", page, json!({ "format": "answer", "text": text }));
    assert_eq!(found("Can you bring your dog? Yes, to the terrace."), []);
    assert!(matches!(found("Can you bring your dog? No. Ask us why.").as_slice(), [Problem::Changed { .. }]));
}

#[test]
fn the_price_of_one_item_is_no_correction_for_another() {
    let found = |text: &str| problems("en", "Bouquets are $65.", json!({ "format": "tip", "text": text }));
    assert!(matches!(found("There is a workshop, for $40.").as_slice(), [Problem::Invented { .. }]));
    assert!(matches!(found("Take home a bouquet. It is yours for $40.").as_slice(), [Problem::Changed { .. }]));
}

#[test]
fn posts_about_their_photos_may_quote_the_same_line() {
    let line = "Un cantiere sul lago di Como";
    let mut week = week("it", line);
    week.posted.push((week.today, topic(line)));
    let is_repeat = |text: &str| {
        let post = post(&json!({ "text": text, "support": [line], "photo": 7 }));
        week.repeat(&post, &topic(line), week.today).is_some()
    };
    assert_eq!(["Un mattino di brina a Como.", "Visita il cantiere sul lago."].map(is_repeat), [false, true]);
}

#[test]
fn a_phone_number_may_be_from_anywhere_on_the_site() {
    let week = week("en", "We mend bikes.\n# Contact\nEmail\n(207) 555-0142");
    let check = |text: &str| {
        let post = post(&json!({ "text": text, "support": ["We mend bikes."] }));
        Checker::new(&week).check(&post, week.today, &[]).problems
    };
    assert_eq!(check("Email us, or ring 207-555-0142."), []);
    assert_eq!(check("Ring 207 555 0124."), [Problem::Invented { text: "207 555 0124".into() }]);
}

#[test]
fn a_headline_says_whose_value_is_below_it() {
    let page = "# Attic room\nThe attic room sleeps 2 guests.\nIt costs £70.\n# Barn room\nThe barn room sleeps 6 guests.\nIt costs £95.";
    let count = |fields: Value| problems("en", page, fields).len();
    let slide = |text: &str| json!({ "text": "Stay with us.", "slides": [{ "headline": "Attic room", "text": text }] });
    assert_eq!(["Sleeps 2 guests.", "Sleeps 6 guests."].map(slide).map(count), [0, 1]);
    let card = |price: &str| json!({ "text": "Stay with us.", "card": { "headline": "Attic room", "price": price } });
    assert_eq!(["£70", "£95"].map(card).map(count), [0, 1]);
}

#[test]
fn two_dates_that_changed_places_are_held() {
    let page = "Entries close on 18 January. The draw is on 25 January.";
    let found = |text: &str| problems("en", page, json!({ "format": "event", "text": text }));
    assert_eq!(found("Sign up by 18 January, and learn who won on 25 January."), []);
    let swapped = Problem::Swapped { first: "25 January".into(), second: "18 January".into() };
    assert_eq!(found("Sign up by 25 January, and learn who won on 18 January."), [swapped]);
}

#[test]
fn a_word_for_a_day_must_mean_the_quoted_day() {
    // today is Monday, 7 January
    for (day, text, is_right) in [
        (8, "Starting tomorrow: our winter sale.", true),
        (11, "Starting tomorrow: our winter sale.", false),
        (11, "Our winter sale starts this Friday.", true),
        (11, "Our winter sale starts on Friday, 11 January.", true),
        (11, "Our winter sale starts on Thursday, 11 January.", false),
    ] {
        let page = format!("The winter sale starts on {day} January 2030.");
        let found = problems("en", &page, json!({ "format": "reminder", "text": text }));
        assert_eq!(found.is_empty(), is_right, "{text}: {found:?}");
    }
}

#[test]
fn a_reviews_author_is_the_sources_and_imagined_speech_is_nobodys() {
    let words = "They trued my wheel while I drank a coffee.";
    let page = format!("“{words}” — Imke Roos\n“Quick and kind.” — Piet Mol");
    let count = |(author, text): (&str, &str)| {
        let card = json!({ "headline": words, "author": author });
        problems("en", &page, json!({ "format": "quotation", "text": text, "card": card })).len()
    };
    let imagined = "“Surely that takes all afternoon, doesn’t it?” Not here.";
    let right = [("Imke R., Google review", "Thank you!"), ("A happy customer", "Thank you!"), ("Imke Roos", imagined)];
    assert_eq!(right.map(count), [0; 3]);
    let reworded = "“They fixed my wheel while I drank a coffee.”";
    assert_eq!([("Piet Mol", "Thank you!"), ("Imke Roos", reworded)].map(count), [1; 2]);
}

#[test]
fn an_old_article_may_be_dated_but_a_past_day_is_not_announced() {
    let page = "Posted 12 June 2025\nWhy we mend nets by hand.";
    let count = |format: &str, text: &str| problems("en", page, json!({ "format": format, "text": text })).len();
    assert_eq!(count("offer", "In June 2025 we wrote about nets."), 0);
    assert_eq!([count("offer", "Nets, on 12 June 2025!"), count("event", "Nets, in June 2025!")], [1, 1]);
}

#[test]
fn what_is_sold_out_is_not_offered() {
    let page = "[Sold out] Quince jelly\n---\nQuince jelly is golden.\nPlum jam is dark.";
    let count = |(format, text): (&str, &str)| problems("en", page, json!({ "format": format, "text": text })).len();
    let posts =
        [("offer", "Try our quince jelly."), ("offer", "Try our plum jam."), ("tip", "Keep quince jelly cool.")];
    assert_eq!(posts.map(count), [1, 0, 0]);
}

#[test]
fn only_a_post_on_the_same_quotations_is_a_repeat() {
    let nails = "We trim and file nails while you wait.";
    let all = format!("{nails}\nWe wash and dry coats of every length.\nWe clean ears and care for paw pads.");
    let week = week("en", &all);
    let after = |earlier: Topic| {
        let mut week = week.clone();
        week.posted.push((week.today, earlier));
        week
    };
    let is_repeat = |fields: Value, ours: &str, theirs: &str| {
        after(topic(theirs)).repeat(&post(&fields), &topic(ours), week.today).is_some()
    };
    let plain = json!({ "text": "Nails!", "support": [nails] });
    assert!(is_repeat(plain.clone(), nails, nails));
    assert!(!is_repeat(plain, nails, &all));
    assert!(!is_repeat(json!({ "text": "Which?", "support": [nails], "poll": ["Trim", "File"] }), nails, nails));

    let titled = |title: &str| Topic { source: Text { title: title.into(), ..topic(&all).source }, ..Topic::default() };
    let week = after(titled("Washing coats"));
    let plain = post(&json!({ "text": "Come!", "support": [nails] }));
    let is_repeat = |title| week.repeat(&plain, &titled(title), week.today).is_some();
    assert_eq!(["A clean coat", "Nails"].map(is_repeat), [true, false]);
}

#[test]
fn photo_posts_that_quote_only_the_businesss_name_are_no_repeats() {
    let name = "Quay Bakery, Tidewell";
    let mut week = week("en", name);
    week.posted.push((week.today, topic(name)));
    let text = "There is a hammock behind the counter of Quay Bakery in Tidewell.";
    let hammock = post(&json!({ "text": text, "support": [name], "photo": 1234 }));
    assert_eq!(week.repeat(&hammock, &topic(name), week.today), None);
}

#[test]
fn a_problem_stays_while_any_text_has_its_words() {
    let found = problems("en", "Our fudge is soft.", json!({ "text": "Our nut-free fudge is £2." }));
    let left = |texts: &[&str]| found.iter().filter(|problem| stands(problem, texts, false)).count();
    assert_eq!(found.len(), 2, "{found:?}");
    assert_eq!(left(&["Our fudge is £3.", "Nut free\n£2"]), 2);
    assert_eq!(left(&["Our fudge is £2.00."]), 1);
    assert_eq!(left(&["Our fudge is £2.50, or £20 for 2 trays."]), 0);
}

#[test]
fn a_moved_value_is_right_again_beside_its_own_item() {
    let slides = json!([{ "headline": "Wash", "text": "Only £9" }, { "headline": "Polish", "text": "Only £9" }]);
    let found = problems("en", "Wash | £4\nPolish | £9", json!({ "text": "Clean cars.", "slides": slides }));
    let [problem] = found.as_slice() else { panic!("{found:?}") };
    assert!(stands(problem, &["2/3\nWash\nOnly £9", "Polish\nOnly £9"], true));
    assert!(!stands(problem, &["2/3\nWash\nOnly £4", "Polish\nOnly £9"], true));
}

#[test]
fn one_mistake_in_two_spellings_is_one_warning_and_each_spelling_must_go() {
    let fields = json!({ "text": "Our fudge is £2.", "card": { "headline": "Fudge", "price": "£2.00" } });
    let found = problems("en", "Our fudge is soft.", fields);
    assert_eq!((found.len(), distinct(found).len()), (2, 1));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_text_shows_the_words_of_each_of_its_problems(
        text in "(Wash|Polish|vegan|Łódź|8 pies|£4|£9|£2\\.50|14 May|No\\.|[ ,?\n]| is |界){1,14}",
        language in "en|pl",
    ) {
        let page = "Wash | £4\nPolish | £9\nA box has 8 scones and 3 pies.";
        let text = format!("Go {text}");
        let shown = post(&json!({ "text": text, "support": ["Wash"] })).text;
        for problem in problems(&language, page, json!({ "format": "tip", "text": text })) {
            let words = assistant::week::recheck::words_of(&problem).filter(|words| !shows(&shown, words));
            prop_assert_eq!(words, None, "{}", shown);
        }
    }
}

#[test]
fn a_repeat_is_known_by_its_whole_text_or_topic_and_not_by_its_first_words() {
    let opening = "Good morning from all of us at the little salon by the river!";
    let nails = format!("{opening} We trim and file nails while you wait, with no appointment needed.");
    let coats = format!("{opening} Long coats get a wash, a careful dry and a brush every Friday.");
    let own = topic("We trim and file nails while you wait.");
    let other = topic("We wash and dry coats of every length.");
    let repeats = |text: &str, topic: &Topic| assistant::week::is_repeat((&nails, &own), (text, topic));
    assert!(!repeats(&coats, &other));
    assert!(repeats(&format!("Hello! {nails}"), &other));
    assert!(repeats("Nails!", &own));
}
