//! The photos and designs of a planned week, and the writer's name for the business.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use jiff::ToSpan as _;
use jiff::civil::Date;
use serde_json::{Value, json};
use testkit::picture::{self, camera_jpeg};
use testkit::sites::Site;

use super::Scene;
use super::week_plan::{drafts, from_site, list, next_week, plan, schedule, set_up};
use crate::ada;

const SOURCES: [&str; 3] = [
    "It is dense and moist, with sunflower and pumpkin seeds.",
    "Knotted by hand each morning from a buttery dough.",
    "Twenty seats stand beneath an old walnut tree.",
];

fn brief(scene: &Scene, from: Date) -> Value {
    scene.ask("get_week_brief", json!({ "from": from, "contact_sheet": true }))
}

fn offered(brief: &Value) -> Vec<Value> {
    list(&brief["photos"]).iter().map(|photo| photo[1].clone()).collect()
}

fn number(brief: &Value, photo: &Value) -> Value {
    list(&brief["photos"]).iter().find(|one| one[1] == *photo).unwrap()[0].clone()
}

/// A post with a card for each of the three slots.
fn answer(brief: &Value) -> Value {
    let post = |(slot, text): (&Value, &str)| json!({ "slot": slot["local"], "title": "A treat", "text": text, "support": [text], "card": { "headline": "Made for slow days" } });
    json!({ "posts": Value::from_iter(list(&brief["slots"]).iter().zip(SOURCES).map(post)) })
}

fn paste(scene: &Scene, answer: &Value) -> Value {
    scene.ask("import_week_plan", json!({ "text": answer.to_string() }))
}

fn add_photo(scene: &Scene, seed: u8) -> Value {
    ada::import(&scene.laptop, "IMG.png", &picture::png(400, 300, seed)).unwrap()["id"].take()
}

fn card(scene: &Scene, draft: &Value) -> Value {
    scene.ask("find_cards", json!({ "media": [draft["image"]["media"]] }))[0]["card"].take()
}

/// The photo of each slide of the draft's card.
fn photos(scene: &Scene, draft: &Value) -> Value {
    list(&card(scene, draft)["text"]["slides"]).iter().map(|slide| slide["photo"].clone()).collect()
}

fn designs(scene: &Scene, draft: &Value) -> Vec<Value> {
    list(&scene.ask("get_card_design", json!({ "card": card(scene, draft)["id"] }))["designs"]).to_vec()
}

/// For each draft, the variations of its slides.
fn variations(scene: &Scene) -> Value {
    let of_draft = |draft: &Value| Value::from_iter(designs(scene, draft).iter().map(|one| one["variation"].clone()));
    drafts(&scene.laptop).iter().map(of_draft).collect()
}

#[test]
fn the_photos_for_a_draft_are_split_by_use_and_have_no_cards() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    paste(&scene, &answer(&brief(&scene, next_week())));
    let [used, unused] = [1, 2].map(|seed| add_photo(&scene, seed));
    scene.ask("change_photo", json!({ "post": drafts(&scene.laptop)[0]["post"], "photo": used }));
    assert_eq!(scene.ask("list_plan_photos", json!({})), json!({ "planned": [used], "others": [unused] }));
}

#[test]
fn the_owners_undescribed_photos_come_first_and_then_some_of_each_page() {
    let scene = Scene::bare();
    let site = Site::empty();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    scene.ask("change_settings", json!({ "settings": { "private_servers": [site.exception()] } }));
    let on_site = |at: u8| {
        let (width, page) = match at {
            0 => (900, "team"),
            1 => (400, "garden"),
            _ => (400, "shop"),
        };
        site.put(&format!("/{at}.png"), 200, picture::png(width, 300, at));
        json!({ "url": format!("{}{at}.png", site.url()), "page": format!("{}{page}", site.url()), "alt": format!("{page} {at}") })
    };
    let photos: Value = (0..14).map(on_site).collect();
    let proposal = json!({ "persona": persona, "name": "Bakery", "url": site.url(), "photos": photos });
    scene.ask("accept_persona", json!({ "proposal": proposal }));
    let mut own: Vec<Value> = (20..31).map(|seed| add_photo(&scene, seed)).collect();
    let sharp = picture::scene(400, 300, 1);
    let blurred = picture::scene(400, 300, 2).blur(3.0);
    let read = [sharp, blurred].map(|photo| {
        scene.ask("read_photo", json!({ "name": "IMG.jpg", "data": BASE64.encode(camera_jpeg(&photo, None)) }))
    });
    scene.ask("add_photos", json!({ "read": read }));
    own.push(read[0].clone());

    let brief = brief(&scene, next_week());
    let offered = offered(&brief);
    assert_eq!(offered.len(), 20);
    assert!(own.iter().all(|photo| offered[..12].contains(photo)) && !offered.contains(&read[1]), "{offered:?}");
    let text = brief["text"].as_str().unwrap();
    assert!(text.contains("team 0") && text.contains("garden 1") && brief["contact_sheet"].is_string(), "{text}");
}

#[test]
fn cards_show_only_chosen_photos_and_a_repeat_changes_nothing() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let [loaf, room, flour, oven, dim] = [1, 2, 3, 4, 5].map(|seed| add_photo(&scene, seed));
    let brief = brief(&scene, next_week());
    let mut answer = answer(&brief);
    // an earlier request asked for these
    answer["general"] = [&dim, &room, &flour].map(|photo| number(&brief, photo)).into_iter().collect();
    answer["poor"] = json!([number(&brief, &dim)]);
    answer["posts"][0]["photo"] = number(&brief, &loaf);
    answer["posts"][0]["alt"] = json!("A dark loaf");
    answer["posts"][0]["card"]["stress"] = json!("slow days");
    answer["posts"][1]["slides"] =
        json!([{ "headline": "Bake", "text": "Until golden.", "photo": number(&brief, &oven) }]);
    answer["posts"][2]["photo"] = json!(7);

    let imported = paste(&scene, &answer);
    let note = "A photo that was chosen for “A treat” couldn’t be used. Check the post’s picture.";
    assert_eq!(json!([imported["notes"], imported["doubtful"]]), json!([[note], []]));
    let week = drafts(&scene.laptop);
    let shown: Value = week.iter().map(|draft| photos(&scene, draft)).collect();
    assert_eq!(shown, json!([[loaf], [oven, oven], [null]]));
    assert_eq!(week[0]["image"]["alt"], "Made for slow days – A dark loaf");
    assert_eq!(designs(&scene, &week[0])[0]["stress"], "slow days");
    assert_eq!(variations(&scene), json!([[0], [1, 1], [2]]));

    let again = paste(&scene, &answer);
    assert_eq!(json!([again["added"], again["unchanged"], drafts(&scene.laptop)]), json!([[], 3, week]));
    let unused = offered(&self::brief(&scene, next_week() + 7.days()));
    assert!(unused.len() == 3 && [room, flour, dim].iter().all(|photo| unused.contains(photo)), "{unused:?}");
    assert_eq!(offered(&self::brief(&scene, next_week() + 14.days())).len(), 5, "a photo returns after two weeks");
}

#[test]
fn a_cards_alt_text_follows_a_last_looks_fix_and_keeps_the_writers_description() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let loaf = add_photo(&scene, 1);
    let brief = brief(&scene, next_week());
    let post = json!({
        "slot": brief["slots"][0]["local"], "format": "offer", "text": SOURCES[0], "support": [SOURCES[0]],
        "card": { "headline": "Seeded rye", "price": "£4.20" }, "photo": number(&brief, &loaf), "alt": "A dark loaf",
    });
    paste(&scene, &json!({ "posts": [post] }));
    let alt = || drafts(&scene.laptop)[0]["image"]["alt"].take();
    assert_eq!(alt(), "Seeded rye. £4.20 – A dark loaf");

    let request = scene.ask("get_second_reading", json!({}));
    let id = request.as_str().unwrap().lines().find_map(|line| line.strip_prefix("## Post ")).unwrap();
    let on_card = request.as_str().unwrap().lines().find_map(|line| line.strip_suffix(". Seeded rye £4.20"));
    let number: usize = on_card.unwrap().parse().unwrap();
    let wrong = json!({ "fault": "untrue", "sentence": number, "why": "It costs more.", "fix": "Seeded rye £5.20" });
    let answer = json!({ "checked": [{ "id": id, "wrong": [wrong] }] });
    scene.ask("import_second_reading", json!({ "text": answer.to_string() }));
    assert_eq!(alt(), "Seeded rye. £5.20 – A dark loaf");
}

#[test]
fn the_writers_alt_text_comes_before_the_librarys_and_goes_with_its_photo() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let [loaf, room] = [1, 2].map(|seed| add_photo(&scene, seed));
    let text = json!({ "name": "IMG.png", "alt": "best bakery whitby", "folder": "", "tags": [] });
    scene.ask("edit_media", json!({ "media": loaf, "text": text }));
    let brief = brief(&scene, next_week());
    let mut answer = answer(&brief);
    answer["posts"][0]["photo"] = number(&brief, &loaf);
    answer["posts"][0]["alt"] = json!("A dark loaf");
    paste(&scene, &answer);
    let draft = drafts(&scene.laptop).remove(0);
    assert_eq!(draft["image"]["alt"], "Made for slow days – A dark loaf");
    scene.ask("change_photo", json!({ "post": draft["post"], "photo": room }));
    assert_eq!(drafts(&scene.laptop)[0]["image"]["alt"], "Made for slow days");
}

#[test]
fn a_later_brief_tells_what_a_scheduled_post_said_and_what_its_photo_showed() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    let loaf = add_photo(&scene, 1);
    let first = brief(&scene, next_week());
    let post = json!({
        "slot": first["slots"][0]["local"], "title": "Rye", "text": SOURCES[0], "support": [SOURCES[0]],
        "card": { "headline": "Made for slow days" }, "photo": number(&first, &loaf), "alt": "A dark loaf",
    });
    paste(&scene, &json!({ "posts": [post] }));
    assert_eq!(list(&schedule(&scene.laptop, &drafts(&scene.laptop))["scheduled"]).len(), 1);
    let later = brief(&scene, next_week() + 21.days())["text"].take();
    for told in [format!(": Rye | {}", SOURCES[0]).as_str(), "seen earlier as: A dark loaf"] {
        assert!(later.as_str().unwrap().contains(told), "{told}: {later}");
    }
}

#[test]
fn a_mark_lasts_through_designs_and_looks_until_its_photo_changes() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let [loaf, room] = [1, 2].map(|seed| add_photo(&scene, seed));
    let brief = brief(&scene, next_week());
    let mut answer = answer(&brief);
    answer["posts"][0]["photo"] = number(&brief, &loaf);
    answer["posts"][0]["subject"] = json!("60, 10, 95, 50");
    assert_eq!(paste(&scene, &answer)["left_over"], Value::Null);
    let post = drafts(&scene.laptop)[0]["post"].take();
    let mark = || card(&scene, &drafts(&scene.laptop)[0])["text"]["slides"][0]["subject"].take();

    scene.ask("next_design", json!({ "post": post }));
    scene.ask("change_slide", json!({ "post": post, "design": { "variation": 5 } }));
    scene.ask("save_look", json!({ "persona": persona, "look": "poster" }));
    scene.ask("redraw_cards", json!({ "persona": persona }));
    assert_eq!(mark(), json!({ "photo": loaf, "left": 60, "top": 10, "right": 95, "bottom": 50 }));
    scene.ask("change_photo", json!({ "post": post, "photo": room }));
    assert_eq!(mark(), Value::Null);
}

#[test]
fn an_emoji_that_stands_for_a_word_stays_on_the_card() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["instagram"]);
    scene.ask("save_news", json!({ "text": "Bring your 🐕 and get a biscuit." }));
    let alt = drafts(&scene.laptop)[0]["image"]["alt"].to_string();
    assert!(alt.contains("your 🐕 and"), "{alt}");
}

#[test]
fn variations_go_on_across_weeks_and_stay_with_their_slots() {
    let scene = Scene::bare();
    set_up(&scene.laptop, &["linkedin"]);
    plan(&scene.laptop);
    scene.ask("draft_week", json!({ "from": next_week() + 7.days() }));
    let expected = json!([[0], [1], [2], [3], [4]]);
    assert_eq!(variations(&scene), expected);
    assert_eq!(list(&paste(&scene, &answer(&brief(&scene, next_week())))["added"]).len(), 3);
    assert_eq!(variations(&scene), expected);
}

/// Plans a week without a model from a page with these photos. Returns each draft's text and the name of its card's photo.
fn week_by_rules(page: &str, files: &[&str]) -> Vec<(String, Option<String>)> {
    let scene = Scene::bare();
    let site = Site::empty();
    site.put("/", 200, format!("<!doctype html><html lang=\"en\">{page}"));
    for (seed, file) in (1..).zip(files) {
        site.put(&format!("/{file}"), 200, picture::png(900, 600, seed));
    }
    from_site(&scene, &site);
    plan(&scene.laptop);
    let name = |photo: &Value| scene.ask("get_media", json!({ "media": photo }))["media"]["name"].to_string();
    let read = |draft: &Value| {
        let photo = photos(&scene, draft)[0].take();
        (draft["text"].to_string(), photo.is_string().then(|| name(&photo)))
    };
    drafts(&scene.laptop).iter().map(read).collect()
}

#[test]
fn without_a_model_a_photo_from_another_box_gets_on_no_card() {
    let page = "<title>Reed Boats</title><h1>Reed Boats</h1><div><img src=\"a.png\"><img src=\"b.png\"></div>\
        <section><h2>About us</h2><p>We have built wooden boats beside the river for three generations. We still steam every plank by hand.</p></section>";
    let week = week_by_rules(page, &["a.png", "b.png"]);
    assert!(week.iter().any(|(text, photo)| text.contains("wooden boats") && photo.is_none()), "{week:?}");
}

#[test]
fn without_a_model_no_card_shows_another_product_or_person() {
    let page = "<title>Reed Boats</title><h1>Reed Boats</h1>\
        <div><img src=\"paddle.png\" alt=\"Heron paddle\"><h3>Heron paddle</h3><p>Carved from one piece of ash, and oiled twice. It costs £90.</p></div>\
        <div><h3>Heron cushion</h3><p>Sewn from old sailcloth, and filled with cork. It costs £35.</p></div>\
        <div><img src=\"marta.png\" alt=\"Head boat builder\"><h3>Marta Lindqvist</h3></div>\
        <section><h2>Rowing lessons</h2><p>Owen, our head boat builder, teaches beginners to row on calm evenings.</p></section>";
    let week = week_by_rules(page, &["paddle.png", "marta.png"]);
    let photo_of = |words: &str| week.iter().find(|(text, _)| text.contains(words)).map(|(_, photo)| photo.as_deref());
    assert!(photo_of("Heron paddle").flatten().is_some_and(|name| name.contains("paddle")), "{week:?}");
    assert_eq!([photo_of("Heron cushion"), photo_of("Owen")], [Some(None), Some(None)], "{week:?}");
}

#[test]
#[ignore = "full suite"]
fn a_writers_name_for_the_business_waits_for_one_answer() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let text = "Bakery Ltd trades as Nora’s Oven, and was once called The Crumb.";
    scene.ask("save_fact", json!({ "persona": persona, "title": "About", "text": text }));
    let answer = answer(&brief(&scene, next_week()));
    let suggest = |scene: &Scene, name: &str| {
        paste(scene, &json!({ "business": name, "posts": answer["posts"] }))["suggested_name"].take()
    };
    let waiting = |scene: &Scene| scene.ask("get_suggested_name", json!({ "persona": persona }));
    for name in ["BAKERY, Ltd.", "Pixel Studio", ""] {
        assert_eq!(json!([suggest(&scene, name), waiting(&scene)]), json!([null, null]), "{name}");
    }
    assert_eq!(suggest(&scene, "The Crumb"), "The Crumb");
    let scene = scene.restarted();
    assert_eq!(waiting(&scene), "The Crumb");
    scene.ask("answer_suggested_name", json!({ "persona": persona, "accept": false }));
    assert_eq!(json!([suggest(&scene, "the crumb"), waiting(&scene)]), json!([null, null]));

    scene.choose("relayed");
    scene.ask(
        "discard_planned_drafts",
        json!({ "posts": Value::from_iter(drafts(&scene.laptop).iter().map(|one| one["post"].clone())) }),
    );
    scene.model.will_say(&[&json!({ "business": "Nora’s Oven", "posts": answer["posts"] }).to_string()]);
    plan(&scene.laptop);
    assert_eq!(waiting(&scene), "Nora’s Oven", "a connected model suggests it too");
    let accepted = scene.ask("answer_suggested_name", json!({ "persona": persona, "accept": true }));
    let name = || scene.ask("list_personas", json!({}))[0]["persona"]["text"]["name"].take();
    assert_eq!(json!([name(), waiting(&scene)]), json!(["Nora’s Oven", null]));
    scene.ask("undo", json!({ "undo": accepted["undo"] }));
    assert_eq!(name(), "Bakery");
}

#[test]
#[ignore = "full suite"]
fn a_writers_name_replaces_a_guess_before_the_cards_are_drawn() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    let sentence = "Nora’s Oven has baked the bread for every household by the harbour since the great storm";
    let text = format!("{sentence}. See noras-oven.com. We were once called The Crumb.");
    scene.ask("save_fact", json!({ "persona": persona, "title": "History", "text": text }));
    let description = "Whitby is our family’s bakery.";
    let proposal =
        json!({ "persona": persona, "name": "Whitby", "guessed_name": "Whitby", "description": description });
    scene.ask("accept_persona", json!({ "proposal": proposal }));
    let answer = answer(&brief(&scene, next_week()));
    let import = |scene: &Scene, name: &str| paste(scene, &json!({ "business": name, "posts": answer["posts"] }));
    let name = |scene: &Scene| scene.ask("list_personas", json!({}))[0]["persona"]["text"]["name"].take();
    let undo = |scene: &Scene, imported: &Value| {
        for undo in list(&imported["undo"]) {
            scene.ask("undo", json!({ "undo": undo }));
        }
    };
    let of_persona = json!({ "persona": persona });

    for hostile in [sentence, "noras-oven.com", "Nora’s\u{7} Oven", "Pixel Studio"] {
        let imported = import(&scene, hostile);
        assert_eq!(json!([name(&scene), imported["suggested_name"]]), json!(["Whitby", null]), "{hostile}");
        undo(&scene, &imported);
    }
    let imported = import(&scene, "Nora’s Oven");
    assert_eq!(imported["notes"][0], "Your business is now called “Nora’s Oven”. Sendoff had guessed “Whitby”.");
    assert_eq!(scene.ask("list_cards_to_redraw", of_persona.clone())["posts"], json!([]));
    let facts = scene.ask("list_facts", of_persona.clone()).to_string();
    assert!(facts.contains("Nora’s Oven is our family’s bakery.") && !facts.contains("About Whitby"), "{facts}");
    undo(&scene, &imported);
    assert_eq!(name(&scene), "Whitby");

    import(&scene, "Nora’s Oven");
    let scene = scene.restarted();
    assert_eq!(scene.ask("get_replaced_name", of_persona.clone()), "Whitby");
    scene.ask("answer_suggested_name", json!({ "persona": persona, "accept": false }));
    assert_eq!(json!([name(&scene), scene.ask("get_replaced_name", of_persona)]), json!(["Whitby", null]));
    let suggested = import(&scene, "The Crumb")["suggested_name"].take();
    assert_eq!(json!([name(&scene), suggested]), json!(["Whitby", "The Crumb"]), "the user has chosen the guess");
}

#[test]
fn an_accepted_name_reaches_the_description_and_is_undone_in_one_step() {
    let scene = Scene::bare();
    let persona = set_up(&scene.laptop, &["linkedin"]);
    scene.ask("save_fact", json!({ "persona": persona, "title": "History", "text": "We trade as Nora’s Oven." }));
    let proposal = json!({ "persona": persona, "name": "Whitby", "description": "Whitby is our family’s bakery." });
    scene.ask("accept_persona", json!({ "proposal": proposal }));
    let answer = answer(&brief(&scene, next_week()));
    let imported = paste(&scene, &json!({ "business": "Nora’s Oven", "posts": answer["posts"] }));
    assert_eq!(imported["suggested_name"], "Nora’s Oven");
    let is_called = |name: &str| {
        assert_eq!(scene.ask("list_personas", json!({}))[0]["persona"]["text"]["name"], name);
        let facts = scene.ask("list_facts", json!({ "persona": persona })).to_string();
        assert!(facts.contains(&format!("{name} is our family’s bakery.")), "{facts}");
    };

    let accepted = scene.ask("answer_suggested_name", json!({ "persona": persona, "accept": true }));
    is_called("Nora’s Oven");
    scene.ask("undo", json!({ "undo": accepted["undo"] }));
    is_called("Whitby");
    scene.ask("undo", json!({ "undo": scene.ask("list_changes", json!({}))["redo"][0]["undo"] }));
    is_called("Nora’s Oven");
}

#[test]
#[ignore = "full suite"]
fn the_writers_look_replaces_a_guessed_one_and_never_a_chosen_one() {
    for (chosen, expected) in [(None, "classic"), (Some("poster"), "poster")] {
        let scene = Scene::bare();
        let site = Site::empty();
        let css = "h1{text-transform:uppercase}";
        site.put("/", 200, format!("<style>{css}</style><h1>Stone Wheel</h1><p>{}</p>", SOURCES.join(" ")));
        scene.ask("change_settings", json!({ "settings": { "private_servers": [site.exception()] } }));
        let proposal = scene.ask("propose_persona", json!({ "url": site.url() }))["proposal"].take();
        let persona = scene.ask("accept_persona", json!({ "proposal": proposal }))["persona"].take();
        if let Some(look) = chosen {
            scene.ask("save_look", json!({ "persona": persona, "look": look }));
        }
        for look in ["classic", "soft"] {
            let mut answer = answer(&scene.ask("get_week_brief", json!({ "persona": persona })));
            answer["look"] = json!(look);
            scene.ask("import_week_plan", json!({ "persona": persona, "text": answer.to_string() }));
            assert_eq!(scene.ask("get_look", json!({ "persona": persona })), expected);
        }
    }
}
