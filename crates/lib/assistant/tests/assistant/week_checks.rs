//! The brief, and the checks of a writer's posts.

use assistant::Brief;
use assistant::week::{Checked, Checker, Photo, Plan, Slot, Source, Week};
use domain::assist::{Problem, Source as Text, Task};
use domain::document::planned_draft::{Topic, TopicKind};
use domain::id::MediaId;
use jiff::civil::{Date, date};
use serde_json::{Value, json};

const TODAY: Date = date(2030, 1, 7);
const MENU: &str = "# Breads\nSeeded rye | £5.20\nSpelt loaf | £4.50\nCardamom bun | £3.40\n\
    # Hours\nWe’re open Tuesday to Saturday, from 7am to 3pm.\n\
    # Workshops\nOur sourdough class is on 19 January 2030. It takes 4 hours and has 8 places.\n\
    # Harvest supper\nThe supper is on 3 October 2029.";
const ABOUT: &str = "# Our story\nWe opened in Whitby in 2011. We don’t deliver.\n\
    # Priya Nandakumar\nPriya Nandakumar runs the ovens, and trained in Lyon.\n\
    # Tom Okafor\nTom Okafor looks after the counter.\n\
    # Reviews\n“The best rye that I have eaten north of the river.” — Helen Marsh\n---\nCall 01947 555 0142";

fn source(title: &str, text: &str) -> Source {
    let link = format!("https://quay.example.com/{}", title.to_lowercase());
    let source = Text { title: title.into(), text: text.into(), link: link.clone() };
    Source::new(Topic { source, url: link, ..Topic::default() }, TODAY, (None, None))
}

fn portrait() -> Photo {
    let mut photo = Photo::new(MediaId::of(b"priya"), String::new());
    photo.context = "Priya Nandakumar\nPriya Nandakumar runs the ovens".into();
    photo
}

pub fn week() -> Week {
    let mut persona = Brief { language: "en".parse().ok(), ..Brief::new(Task::Draft, "", |_| None) };
    persona.style.name = "Quay Bakery".into();
    persona.style.voice.banned = vec!["artisanal".into()];
    let mut week = Week::new("a1b2c3-20300107".into(), TODAY, persona, Vec::new());
    week.sources = vec![source("Menu", MENU), source("About", ABOUT)];
    week.slots = vec![Slot::new(TODAY.at(10, 0, 0, 0), None)];
    week.photos = vec![portrait()];
    week
}

fn check(text: &str, support: &[&str], mut more: Value) -> Checked {
    (more["slot"], more["text"], more["support"]) = (json!("2030-01-07 10:00"), json!(text), json!(support));
    Checker::new(&week()).check(&Plan::read(&more.to_string()).unwrap().posts[0], TODAY, &[])
}

const RYE: &[&str] = &["Seeded rye | £5.20"];
const HOURS: &[&str] = &["We're open Tuesday to Saturday, from 7am to 3pm"];
const CLASS: &[&str] = &["Our sourdough class is on 19 January 2030 … has 8 places"];
const PRIYA: &[&str] = &["Priya Nandakumar runs the ovens, and trained in Lyon."];
const REVIEW: &[&str] = &["The best rye that I have eaten north of the river."];
const STORY: &[&str] = &["We opened in Whitby in 2011. We don't deliver."];

#[test]
fn a_lively_post_that_keeps_to_its_source_passes() {
    for (text, support) in [
        ("Happy Monday! Fancy a seeded rye? It's £5.20 🥖 Call 01947 555 0142.", RYE),
        (
            "Two favourites: seeded rye at £5.20 and the cardamom bun at £3.40.",
            &["Seeded rye | £5.20. Cardamom bun | £3.40"],
        ),
        ("Early bird? We open at 7am, Tuesday to Saturday.", HOURS),
        ("Start 2030 with flour on your hands: 8 places, Saturday 19 January.", CLASS),
        ("Meet Priya! She trained in Lyon, and now runs our ovens.", PRIYA),
        ("Quay Bakery has been part of Whitby since 2011. What was your first loaf?", STORY),
    ] {
        assert_eq!(check(text, support, json!({})).problems, [], "{text}");
    }
    let card = json!({ "headline": "“The best rye that I have eaten north of the river.”", "author": "Helen Marsh" });
    assert_eq!(check("Thank you, Helen!", REVIEW, json!({ "format": "quotation", "card": card })).problems, []);
}

#[test]
fn a_post_shows_the_sources_own_words_and_links_to_their_page() {
    let topic = check("We open at 7am.", HOURS, json!({ "source": "S2" })).topic;
    assert_eq!(topic.source.text, "We’re open Tuesday to Saturday, from 7am to 3pm.");
    assert_eq!((topic.origin.as_str(), topic.source.link.as_str()), ("Menu", "https://quay.example.com/menu"));
}

#[test]
fn a_wrong_value_name_link_or_promise_is_found() {
    for (text, support, wrong) in [
        ("Seeded rye is £5.50.", RYE, "£5.50"),
        ("Seeded rye is £4.50.", RYE, "£4.50"),
        ("Seeded rye is £4.50.", &["Seeded rye | £4.50"], "£4.50"),
        ("Seeded rye is £5.", &["Seeded rye | £5"], "£5"),
        ("Seeded rye is €5.20.", RYE, "€5.20"),
        ("We open at 8am.", HOURS, "8am"),
        ("See you on Monday from 7am.", HOURS, "Monday"),
        ("Our class is on 19 February.", CLASS, "19 February"),
        ("Our class is on Sunday 19 January.", CLASS, "Sunday"),
        ("Our class has 6 places.", CLASS, "6"),
        ("We opened in 2012.", STORY, "2012"),
        ("We opened in Scarborough in 2011.", STORY, "Scarborough"),
        ("Meet Priya Venkataraman, who runs the ovens.", PRIYA, "Venkataraman"),
        ("Rye comes with free delivery.", RYE, "free"),
        ("Order rye at https://evil.example.org", RYE, "evil.example.org"),
        ("Our artisanal rye is back.", RYE, "artisanal"),
        ("Rye is our bestseller.", &["Rye is our bestseller"], "bestseller"),
        ("Rye is lovely.", &[], "lovely"),
    ] {
        let problems: Vec<String> = check(text, support, json!({})).problems.iter().map(Problem::to_string).collect();
        assert!(problems.iter().any(|problem| problem.contains(wrong)), "{text}: {problems:?}");
    }
}

#[test]
fn a_value_from_the_next_row_or_the_next_sentence_is_found() {
    let mut week = week();
    let story = format!(
        "We opened in 2011. {}We moved in 2019.",
        "We have baked every single loaf by hand ever since. ".repeat(4)
    );
    let hours = "# Hours\nFriday | 10am – 3pm\nSaturday | 9am – 4pm\nSunday | 10am – 2pm\nThursday | Closed";
    week.sources.extend([
        source("Story", &story),
        source("Hours", hours),
        source("Swiss", "Cake | SFr. 45.00"),
        source("案内", "診療は火曜の9:00からです。"),
    ]);
    for (text, support, is_right) in [
        ("Seeded rye is £5.20, and spelt £4.50.", "Seeded rye | £5.20\nSpelt loaf | £4.50", true),
        ("Seeded rye is £4.50, and spelt £5.20.", "Seeded rye | £5.20\nSpelt loaf | £4.50", false),
        ("We're open Friday to Sunday. Saturday: 9am – 4pm.", hours, true),
        ("On Saturday we open at 10am.", hours, false),
        ("We're open Thursday to Sunday.", hours, false),
        ("Our cake is SFr. 45.00.", "Cake | SFr. 45.00", true),
        ("Our cake is €45.00.", "Cake | SFr. 45.00", false),
        ("We opened in 2019.", "We opened in 2011. We have baked", false),
        ("火曜にお越しください。", "診療は火曜の9:00からです。", true),
        ("水曜にお越しください。", "診療は火曜の9:00からです。", false),
        ("1月6日からです。", "診療は火曜の9:00からです。", false),
    ] {
        let plan = Plan::read(&json!({ "format": "tip", "text": text, "support": support }).to_string()).unwrap();
        let problems = Checker::new(&week).check(&plan.posts[0], TODAY, &[]).problems;
        assert_eq!(problems.is_empty(), is_right, "{text}: {problems:?}");
    }
}

#[test]
fn cards_slides_and_short_versions_are_checked_too() {
    for more in [
        json!({ "card": { "headline": "Seeded rye", "price": "£4.20" } }),
        json!({ "slides": [{ "headline": "Rye", "text": "Only £4.20" }] }),
        json!({ "short": "Rye: £4.20" }),
    ] {
        assert_eq!(
            check("Rye is back.", RYE, more).problems,
            [Problem::Changed { from: "£5.20".into(), to: "£4.20".into() }]
        );
    }
    let card = json!({ "headline": "The best bread that I have ever eaten.", "author": "Helen Marsh" });
    assert_eq!(check("Thank you!", REVIEW, json!({ "card": card })).problems.len(), 1);
    let card = json!({ "headline": REVIEW[0], "author": "Tom Okafor" });
    assert_eq!(check("Thank you!", &[REVIEW[0], "Tom Okafor"], json!({ "card": card })).problems.len(), 1);
}

#[test]
fn an_event_that_is_over_is_held_unless_it_is_told_as_a_story() {
    let support = &["The supper is on 3 October 2029."];
    for (text, format) in [("Join our harvest supper!", "event"), ("Our supper is on 3 October.", "tip")] {
        assert_eq!(check(text, support, json!({ "format": format })).past, Some(date(2029, 10, 3)), "{text}");
    }
    assert_eq!(
        check("On 3 October 2029 we held a supper.", support, json!({ "format": "behind_the_scenes" })).problems,
        []
    );
}

#[test]
fn what_the_owner_says_of_this_week_holds_until_it_ends() {
    let (mut week, text) = (week(), "We have plum cake this week.");
    let mut own = source("Plums", text);
    own.topic.kind = TopicKind::Idea;
    week.sources.push(own);
    let plan = Plan::read(&json!({ "format": "offer", "text": text, "support": [text] }).to_string()).unwrap();
    let is_over = |day| Checker::new(&week).check(&plan.posts[0], date(2030, 1, day), &[]).past.is_some();
    assert_eq!([11, 14].map(is_over), [false, true]);
}

#[test]
fn a_holiday_is_offered_until_a_post_names_it() {
    let mut week = week();
    week.sources.push(Source::holiday("Burns Night", date(2030, 1, 25), TODAY));
    assert!(week.brief().contains("Burns Night: Friday, 25 January 2030"));
    week.posted.push((TODAY, source("Pies", "We bake pies for Burns Night.").topic));
    assert!(!week.brief().contains("25 January"));
}

#[test]
fn a_count_before_a_month_is_no_date() {
    let problems = |text: &str| check(text, CLASS, json!({})).problems;
    assert_eq!(problems("Our sourdough class has 8 January places."), []);
    assert_ne!(problems("Our sourdough class is on 8 January."), []);
}

#[test]
fn a_photos_description_supports_only_a_post_that_shows_the_photo() {
    let mut week = week();
    week.photos[0].alt = "A plaited loaf with poppy seeds".into();
    let problems = |photo: Option<u32>| {
        let post =
            json!({ "text": "Our plaited loaf has poppy seeds.", "support": [week.photos[0].alt], "photo": photo });
        Checker::new(&week).check(&Plan::read(&post.to_string()).unwrap().posts[0], TODAY, &[]).problems
    };
    assert_eq!(problems(Some(week.photos[0].number)), []);
    assert_ne!(problems(None), []);
}

#[test]
fn a_name_in_general_advice_is_wrong_only_in_another_names_place() {
    let problems = |text: &str| check(text, PRIYA, json!({ "format": "tip", "basis": "general" })).problems;
    assert_eq!(problems("You inherited Grandma's bread tin. Keep it dry."), []);
    assert_ne!(problems("Priya Nandakumar runs the ovens, and trained in Paris."), []);
}

#[test]
fn one_shared_word_does_not_make_a_post_about_a_closure() {
    let quotes = |support: &[&str]| {
        let plan = Plan::read(&json!({ "text": "Come in.", "support": support }).to_string()).unwrap();
        plan.posts[0].quotes("on Friday the workshop is closed")
    };
    assert!(!quotes(&["Workshop", "We build stairs by hand"]));
    assert!(quotes(&["the workshop is closed", "We build stairs by hand"]));
}
