//! Which photo and which words a writer's posts show.

use assistant::week::looks::{Picture, Remarks, Spare, Wanted, pictures};
use assistant::week::{Checker, Photo, Plan, Week};
use domain::assist::Problem;
use domain::id::MediaId;
use domain::looks::Layout;
use serde_json::{Value, json};

const SHOP: u32 = 1001;
const FLOUR: u32 = 1002;
const OVEN: u32 = 1003;
const RYE: u32 = 1004;
const PRIYA: u32 = 1005;

fn media(number: u32) -> MediaId {
    MediaId::of(&number.to_be_bytes())
}

fn week() -> Week {
    let mut week = crate::week_checks::week();
    let boxes = [(SHOP, ""), (FLOUR, ""), (OVEN, ""), (RYE, "Seeded rye\n£5.20"), (PRIYA, "Priya Nandakumar")];
    let photo = |(number, context): (u32, &str)| {
        let mut photo = Photo::new(media(number), String::new());
        photo.number = number;
        photo.context = context.to_owned();
        photo.page = "https://quay.example.com/".to_owned();
        photo
    };
    week.photos = boxes.map(photo).into();
    week
}

/// `plan` has what stands above the posts. Each post gets a slot and a text.
fn read(mut plan: Value, mut posts: Value) -> Plan {
    for (at, post) in posts.as_array_mut().unwrap().iter_mut().enumerate() {
        post["slot"] = json!(format!("2030-01-{} 10:00", at + 10));
        post["text"] = json!("Come in.");
    }
    plan["posts"] = posts;
    Plan::read(&plan.to_string()).unwrap()
}

fn pictures_of(above: Value, posts: Value) -> Vec<Picture> {
    let week = week();
    let plan = read(above, posts);
    let checker = Checker::new(&week);
    let topics: Vec<_> = plan.posts.iter().map(|post| checker.check(post, week.today, &[]).topic).collect();
    let wanted = plan.posts.iter().zip(&topics).map(|(post, topic)| Wanted { post, topic, own_photo: None });
    let spare = Spare { media: week.photos.iter().map(|photo| photo.media).collect() };
    pictures(&week, &Remarks::of(&plan), spare, &Vec::from_iter(wanted))
}

/// The number of each slide's photo.
fn photos(picture: &Picture) -> Vec<Option<u32>> {
    let number = |photo: MediaId| (SHOP..=PRIYA).find(|number| media(*number) == photo);
    picture.slides.iter().map(|slide| slide.photo.and_then(number)).collect()
}

fn covers(pictures: &[Picture]) -> Vec<Option<u32>> {
    pictures.iter().map(|picture| photos(picture)[0]).collect()
}

#[test]
fn every_kind_of_card_shows_the_chosen_photo_and_words() {
    for (template, mut post) in [
        ("statement", json!({})),
        ("offer", json!({ "card": { "price": "£5.20" } })),
        ("event", json!({ "card": { "date": "19 January" } })),
        ("list", json!({ "card": { "items": ["Rye", "Spelt"] } })),
        ("list", json!({ "poll": ["Rye", "Spelt"] })),
        ("quote", json!({ "card": { "author": "Helen Marsh" } })),
        ("carousel_first", json!({ "slides": [{ "headline": "Mix", "text": "Flour meets water." }] })),
    ] {
        post["card"]["headline"] = json!("Worth the ferry ride");
        post["card"]["stress"] = json!(["ferry", "ride"]);
        post["card"]["icon"] = json!("boat, anchor");
        post["card"]["photo"] = json!(RYE);
        let picture = pictures_of(json!({}), json!([post])).remove(0);
        let first = &picture.slides[0];
        assert_eq!((first.template.as_str(), first.photo, picture.bare), (template, Some(media(RYE)), None));
        assert_eq!((first.title(), picture.design.stress.as_str()), ("Worth the ferry ride", "ferry ride"));
        assert_eq!(picture.design.icon, "boat, anchor");
    }
}

#[test]
fn a_photo_without_words_gets_its_title_unless_the_writer_wants_it_bare() {
    let post = json!({ "title": "Fresh from the oven", "photo": OVEN });
    let titled = pictures_of(json!({ "general": [] }), json!([post])).remove(0);
    assert_eq!((titled.bare, titled.slides[0].title()), (None, "Fresh from the oven"));
    for (why, above, post) in [
        ("an answer to an older brief", json!({}), post.clone()),
        ("lettering", json!({ "poor": [OVEN] }), post),
        ("no card", json!({ "general": [] }), json!({ "title": "Fresh", "photo": OVEN, "card": null })),
        ("no title", json!({ "general": [] }), json!({ "photo": OVEN })),
    ] {
        assert_eq!(pictures_of(above, json!([post]))[0].bare, Some(media(OVEN)), "{why}");
    }
}

#[test]
fn a_title_on_a_card_and_a_slides_photo_are_checked() {
    let week = week();
    let problems = |mut post: Value| {
        post["support"] = json!(["Tom Okafor looks after the counter."]);
        Checker::new(&week).check(&read(json!({ "general": [] }), json!([post])).posts[0], week.today, &[]).problems
    };
    assert_eq!(problems(json!({ "title": "At the counter", "photo": SHOP })), []);
    assert_ne!(problems(json!({ "title": "Now only £1.99", "photo": SHOP })), []);
    let slide = json!({ "text": "Tom Okafor looks after the counter.", "photo": PRIYA });
    let swapped = Problem::Changed { from: "Priya".into(), to: "Tom".into() };
    assert_eq!(problems(json!({ "slides": [slide] })), [swapped]);
}

#[test]
fn only_good_general_photos_are_borrowed_and_unused_ones_first() {
    let above = json!({ "general": [PRIYA, RYE, OVEN, SHOP, FLOUR, 9999], "poor": [OVEN] });
    let card = json!({ "card": "Baked at dawn" });
    let chosen = json!({ "card": "Our door", "photo": SHOP });
    let week = pictures_of(above.clone(), json!([card, card, card, chosen, card, card]));
    assert_eq!(covers(&week), [Some(FLOUR), Some(SHOP), Some(FLOUR), Some(SHOP), None, None]);

    let quoted = json!({ "card": { "headline": "The best rye", "author": "Helen Marsh" } });
    let person = json!({ "format": "person", "card": "Meet Tom" });
    assert_eq!(covers(&pictures_of(above, json!([quoted, person]))), [None, None]);
}

#[test]
fn a_backdrop_comes_after_an_unused_photo_and_may_lie_behind_a_quotation() {
    let above = json!({ "general": [SHOP], "backdrops": [SHOP, PRIYA, RYE] });
    let card = json!({ "card": { "headline": "Baked at dawn", "icon": "bread" } });
    let quoted = json!({ "card": { "headline": "The best rye", "author": "Helen Marsh" } });
    let week = pictures_of(above, json!([card, card, quoted, card, card, card, card]));
    assert_eq!(covers(&week), [Some(SHOP), None, Some(SHOP), None, Some(SHOP), None, None]);
    let backdrops: Vec<usize> = (0..7).filter(|at| week[*at].design.layout == Some(Layout::Backdrop)).collect();
    assert_eq!(backdrops, [2, 4]);
}

#[test]
fn a_persons_card_gets_no_backdrop_and_both_briefs_say_so() {
    let person = json!({ "format": "person", "card": "Meet Tom" });
    assert_eq!(covers(&pictures_of(json!({ "general": [], "backdrops": [SHOP] }), json!([person]))), [None]);
    let mut short = week();
    assistant::week::form::shorten(&mut short);
    for brief in [week().brief(), short.brief()] {
        assert!(brief.contains("reads as its caption") && brief.contains("takes no backdrop"), "{brief}");
    }
}

#[test]
fn a_number_that_no_photo_has_is_kept_for_the_report() {
    let picture = pictures_of(json!({ "general": [SHOP] }), json!([{ "card": "Hello", "photo": 9999 }])).remove(0);
    assert_eq!((photos(&picture), picture.chosen), (vec![Some(SHOP)], vec![None]));
}

#[test]
fn no_slide_is_nearly_empty() {
    let carousel = |general: Value, slides: Value| {
        pictures_of(json!({ "general": general }), json!([{ "card": "How it is made", "slides": slides }])).remove(0)
    };
    let mix = json!({ "headline": "Mix", "text": "Flour meets water." });
    let bake = json!({ "headline": "Bake", "text": "An hour on stone.", "photo": RYE });

    let with_photos = carousel(json!([SHOP, FLOUR]), json!([mix, "Wait", bake]));
    assert_eq!(photos(&with_photos), [Some(SHOP), None, Some(FLOUR), Some(RYE)], "a mere heading borrows first");

    let merged = carousel(json!([]), json!([mix, "Wait", bake]));
    assert_eq!(photos(&merged), [Some(RYE), None, Some(RYE)], "the cover takes a slide's photo");
    assert_eq!(merged.slides[1].fields["text"], "Flour meets water.\nWait");

    let list = carousel(json!([SHOP, FLOUR]), json!(["Mix", "Wait", "Bake"]));
    assert_eq!((photos(&list), list.slides[0].template.as_str()), (vec![Some(SHOP)], "list"));
    assert_eq!(list.slides[0].fields["items"], "Mix\nWait\nBake");
}

#[test]
fn a_slide_keeps_its_icon_and_prefers_it_to_a_repeated_photo() {
    let plain = json!({ "card": "Baked at dawn" });
    let slides = json!([
        { "headline": "Mix", "text": "Flour meets water.", "icon": "bowl-food" },
        "Wait",
        { "headline": "Bake", "text": "An hour on stone.", "icon": ["oven", "fire"] },
    ]);
    let with_icons = json!({ "card": { "headline": "How it is made", "icon": "bread" }, "slides": slides });
    let week = pictures_of(json!({ "general": [SHOP] }), json!([plain, plain, with_icons, plain]));
    assert_eq!(covers(&week), [Some(SHOP), None, None, Some(SHOP)]);
    let icons: Vec<String> = week[2].designs().into_iter().map(|design| design.icon).collect();
    assert_eq!(icons, ["bread", "bowl-food", "oven, fire"], "a merged slide shifts none");
}

#[test]
fn a_business_name_counts_only_if_the_material_has_it() {
    let known = |name: &str| Remarks { business: name.into(), ..Remarks::default() }.business_in(&week()).is_some();
    assert_eq!(["harvest SUPPER!", "Harvest Sup", "Pixel Studio", "…"].map(known), [true, false, false, false]);
    let pasted = format!("{}\n{}", week().brief(), json!({ "slot": "2030-01-07 10:00", "text": "Come in." }));
    let example = Remarks::of(&Plan::read(&pasted).unwrap());
    assert_eq!((example.business_in(&week()), &example.general), (None, &None), "the brief's example says nothing");
}

/// A post that its writer meant as a Reel, with these photos on its slides.
fn reel(photos: &[u32]) -> Value {
    let slides = Vec::from_iter(photos[1..].iter().map(|photo| json!({ "headline": "Next", "photo": photo })));
    json!({ "reel": true, "photo": photos[0], "card": { "headline": "Hook" }, "slides": slides })
}

#[test]
fn a_reel_needs_three_good_photos_of_its_own_and_closes_with_a_spare_slide() {
    let read = |above: Value, post: Value| {
        let picture = pictures_of(above, json!([post])).remove(0);
        picture.is_reel.then(|| picture.slides.last().unwrap().template.clone())
    };
    assert_eq!(read(json!({}), reel(&[SHOP, FLOUR, OVEN])).unwrap(), "carousel_middle");
    assert_eq!(read(json!({}), reel(&[SHOP, FLOUR, OVEN, 7])).unwrap(), "carousel_last");
    assert_eq!(read(json!({ "general": [OVEN] }), reel(&[SHOP, FLOUR, 7])), None);
    assert_eq!(read(json!({}), reel(&[SHOP, FLOUR, FLOUR, SHOP])), None);
    assert_eq!(read(json!({ "poor": [FLOUR] }), reel(&[SHOP, FLOUR, OVEN, RYE])), None);
    let mut carousel = reel(&[SHOP, FLOUR, OVEN]);
    carousel["reel"] = json!(false);
    assert_eq!(read(json!({}), carousel), None);
}

#[test]
fn a_reel_leaves_its_later_photos_to_the_other_posts() {
    let plain = json!({ "card": { "headline": "Come in", "icon": "door" } });
    let pictures =
        pictures_of(json!({ "general": [SHOP, FLOUR, OVEN] }), json!([reel(&[SHOP, FLOUR, OVEN]), plain, plain]));
    assert_eq!(covers(&pictures), [Some(SHOP), Some(FLOUR), Some(OVEN)]);
}

#[test]
fn a_borrowed_photo_is_marked_and_has_the_writers_description_from_another_post() {
    let card = json!({ "headline": "Come in" });
    let posts = json!([
        { "card": card, "photo": OVEN, "alt": "A brick oven" },
        { "card": card, "photo": RYE },
        { "card": card },
    ]);
    let pictures = pictures_of(json!({ "general": [OVEN] }), posts);
    assert_eq!(Vec::from_iter(pictures.iter().map(|picture| picture.is_borrowed)), [false, false, true]);
    assert_eq!((covers(&pictures)[2], pictures[2].alt.as_str()), (Some(OVEN), "A brick oven"));
}
