//! The pages of a website that weren't read, and reading it again.

use serde_json::{Value, json};
use testkit::sites::Site;

use super::website::{ABOUT, allow, each};
use crate::ada::{self, Program, ask};

fn read(program: &impl Program, site: &Site) -> Value {
    allow(program, &site.exception());
    ask(program, "read_website", json!({ "url": site.url() }))
}

/// Returns a request that names the persona.
fn accept(program: &impl Program, read: &Value) -> Value {
    let request = json!({ "proposal": read["proposal"], "pages": read["pages"], "unread": read["unread"] });
    json!({ "persona": ask(program, "accept_website", request)["persona"] })
}

fn facts(program: &impl Program) -> String {
    each(&ask(program, "list_facts", json!({})), "/text").concat()
}

fn page(site: &Site, path: &str, reason: &str) -> Value {
    json!({ "url": format!("{}{path}", site.url()), "reason": reason })
}

/// Twelve pages whose links say nothing. Only the last has a price.
fn guest_house() -> Site {
    let site = Site::empty();
    let links: String = (0..12).map(|number| format!("<a href=/s{number}>Strona</a>")).collect();
    site.put("/", 200, format!("<nav>{links}</nav>{ABOUT}"));
    for number in 0..12 {
        let own = if number == 11 { "A sack costs 40 zł".to_owned() } else { format!("This is room {number}") };
        site.put(&format!("/s{number}"), 200, format!("<p>{own}, and we are glad to tell you more when you visit us."));
    }
    site
}

fn publish_prices(site: &Site, rye: u8, oats: u8) {
    site.put("/", 200, format!("{ABOUT}<p>Rye costs £{rye}.</p><p>Oats cost £{oats}.</p>"));
}

#[test]
fn a_page_with_prices_is_kept_in_any_language_and_the_others_can_be_added() {
    let (_folder, _, _, program) = ada::start();
    let site = guest_house();
    let found = read(&program, &site);
    assert!(each(&found["proposal"]["facts"], "/text").concat().contains("40 zł"));
    assert_eq!(found["unread"], json!(["s8", "s9", "s10"].map(|path| page(&site, path, "not_chosen"))));
    assert_eq!(ask(&program, "propose_persona", json!({ "url": site.url() }))["skipped"], json!([]));

    let add = json!([format!("{}s9", site.url())]);
    let more = ask(&program, "read_website", json!({ "url": site.url(), "add": add, "skip_images": true }));
    assert!(each(&more["proposal"]["facts"], "/text").concat().contains("room 9"));

    let of = accept(&program, &found);
    let added = ask(&program, "refresh_website", json!({ "persona": of["persona"], "add": add }));
    assert_eq!(json!(each(&added["changes"], "/url")), add);
    assert_eq!(added["changes"][0]["is_new"], true);
    let unread = ["s8", "s10"].map(|path| page(&site, path, "not_chosen"));
    assert_eq!(ask(&program, "get_website", of.clone())["unread"], json!(unread));

    site.put("/s9", 200, "<p>This is the new sauna, and we are glad to tell you more when you visit us.");
    ask(&program, "refresh_website", of);
    assert!(facts(&program).contains("new sauna"), "an added page is kept current");
}

#[test]
fn a_reading_shows_the_hours_and_some_prices_that_it_found() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    let menu = "<table><tr><td>Seeded rye<td>£5.20<tr><td>Spelt loaf<td>£4.50<tr><td>Bun<td>£3.40</table>";
    site.put("/", 200, format!("{ABOUT}<h2>Menu</h2>{menu}<h2>Visit</h2><p>Open Tuesday to Saturday, 7am to 3pm.</p>"));
    let found = read(&program, &site);
    let lines = ["Open Tuesday to Saturday, 7am to 3pm.", "Seeded rye £5.20 · Spelt loaf £4.50 · Bun £3.40"];
    assert_eq!(found["highlights"].as_array().unwrap()[..2], lines.map(|text| json!({ "fact": 0, "text": text })));
}

#[test]
fn a_reading_shows_no_price_whose_name_is_unclear() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    let columns = "<table><tr><td>Seeded rye<br>Spelt loaf<br>Oat cake<td>£5.20<br>£4.50</table>";
    site.put("/", 200, format!("{ABOUT}<h2>Bread</h2>{columns}"));
    let found = read(&program, &site);
    assert!(!each(&found["highlights"], "/text").concat().contains('£'), "{}", found["highlights"]);
}

#[test]
fn reading_again_keeps_a_correction_and_says_what_changed() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    publish_prices(&site, 4, 5);
    let mut found = read(&program, &site);
    let text = &mut found["proposal"]["facts"][0]["text"];
    *text = json!(text.as_str().unwrap().replace("£4", "£3"));
    let of = accept(&program, &found);
    let refresh = || ask(&program, "refresh_website", of.clone());
    let lines = |refreshed: &Value| json!(["added", "removed", "overruled"].map(|list| &refreshed["changes"][0][list]));
    assert_eq!(refresh(), json!({ "changes": [], "failed": [], "undo": [] }));

    publish_prices(&site, 4, 6);
    let refreshed = refresh();
    assert_eq!(lines(&refreshed), json!([["Oats cost £6."], ["Oats cost £5."], []]));
    assert!(facts(&program).contains("Rye costs £3.\nOats cost £6."));
    for undo in refreshed["undo"].as_array().unwrap() {
        ask(&program, "undo", json!({ "undo": undo }));
    }
    assert!(facts(&program).contains("Rye costs £3.\nOats cost £5."));
    assert_eq!(lines(&refresh()), lines(&refreshed), "an undone reading is no correction");

    publish_prices(&site, 7, 6);
    assert_eq!(lines(&refresh()), json!([["Rye costs £7."], [], ["Rye costs £3."]]));
}

#[test]
fn setting_up_again_keeps_an_edit_of_the_fact() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    allow(&program, &site.exception());
    let set_up = || {
        let proposal = ask(&program, "propose_persona", json!({ "url": site.url() }))["proposal"].take();
        ask(&program, "accept_persona", json!({ "proposal": proposal }));
    };
    publish_prices(&site, 4, 5);
    set_up();
    let listed = ask(&program, "list_facts", json!({}));
    let fact = listed.as_array().unwrap().iter().find(|fact| fact["kind"] == "page").unwrap();
    let text = fact["text"].as_str().unwrap().replace("£4", "£3");
    ask(&program, "save_fact", json!({ "fact": fact["id"], "text": text }));
    publish_prices(&site, 4, 6);
    set_up();
    assert!(facts(&program).contains("Rye costs £3.\nOats cost £6."));
}

#[test]
fn a_single_page_keeps_its_corrections_and_stays_apart_from_the_website() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    publish_prices(&site, 4, 5);
    let of = accept(&program, &read(&program, &site));
    let website = ask(&program, "get_website", of.clone());
    let add = |html: &str| {
        site.put("/cafe.html", 200, html);
        let url = format!("{}cafe.html?key=s3cret", site.url());
        ask(&program, "import_fact", json!({ "persona": of["persona"], "url": url }))
    };
    let fact = add("<p>Tea costs £8.</p>")["fact"]["id"].take();
    let text = || ask(&program, "get_fact", json!({ "fact": fact }))["text"].take();
    let corrected = "Tea costs £2.\nRefills are free.";
    ask(&program, "save_fact", json!({ "fact": fact, "title": "Café", "text": corrected }));
    add("<p>Tea costs £8.</p>");
    assert_eq!(text(), corrected);

    let longer = "<p>Tea costs £8.</p><p>A bun costs £3.</p>";
    ask(&program, "undo", json!({ "undo": add(longer)["undo"] }));
    assert_eq!(text(), corrected);
    add(longer);
    assert_eq!(text(), format!("{corrected}\nA bun costs £3."));
    assert_eq!(add("<p>The café has closed.</p>")["fact"]["id"], fact, "a rewritten page is still the same page");

    assert_eq!(ask(&program, "get_website", of), website);
    let export = ask(&program, "export_all", json!({}));
    let export: Value = serde_json::from_slice(&std::fs::read(export["path"].as_str().unwrap()).unwrap()).unwrap();
    let readings = export["documents"].as_array().unwrap().iter().find(|one| one["type"] == "website_reading");
    assert!(!readings.unwrap().to_string().contains("s3cret"));
}

#[test]
fn a_correction_stays_whether_its_page_is_read_alone_or_with_the_website() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    publish_prices(&site, 4, 5);
    let mut found = read(&program, &site);
    let home = &mut found["proposal"]["facts"][0];
    home["text"] = json!(home["text"].as_str().unwrap().replace("£4", "£3"));
    let url = home["url"].clone();
    let of = accept(&program, &found);

    publish_prices(&site, 4, 6);
    ask(&program, "import_fact", json!({ "persona": of["persona"], "url": url }));
    assert!(facts(&program).contains("Rye costs £3.\nOats cost £6."));
    publish_prices(&site, 4, 5);
    ask(&program, "refresh_website", of);
    assert!(facts(&program).contains("Rye costs £3.\nOats cost £5."));
}

#[test]
fn a_page_that_was_left_out_stays_out_and_one_that_is_gone_keeps_its_fact() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    site.put("/", 200, format!("<nav><a href=/menu>Menu</a><a href=/about>About</a></nav>{ABOUT}"));
    site.put("/menu", 200, "<p>A sack of rye costs £40, and we bring it to your door on any day of the week.");
    site.put("/about", 200, "<p>Our grandmother bought the mill after the great flood, and rebuilt its wheel.");
    let mut found = read(&program, &site);
    found["proposal"]["facts"].as_array_mut().unwrap().retain(|fact| !fact["url"].as_str().unwrap().ends_with("about"));
    let of = accept(&program, &found);

    site.put("/menu", 404, "");
    let refreshed = ask(&program, "refresh_website", of.clone());
    assert_eq!(refreshed["changes"], json!([]));
    assert_eq!(refreshed["failed"], json!([page(&site, "menu", "not_found")]));
    assert!(facts(&program).contains("£40") && !facts(&program).contains("grandmother"));
    let unread = json!([page(&site, "about", "left_out"), page(&site, "menu", "not_found")]);
    assert_eq!(ask(&program, "get_website", of.clone())["unread"], unread);

    ask(&program, "refresh_website", json!({ "persona": of["persona"], "add": [unread[0]["url"]] }));
    assert!(facts(&program).contains("grandmother"));
}

#[test]
fn a_persona_without_a_website_has_none_to_read_again() {
    let (_folder, _, _, program) = ada::start();
    let of = accept(&program, &ask(&program, "read_website", json!({ "text": "Stone Wheel\nWe mill rye." })));
    assert_eq!(ask(&program, "get_website", of.clone()), Value::Null);
    program.call("refresh_website", of).unwrap_err();
}

fn profiles(program: &impl Program, site: &Site, links: &[String]) -> Vec<Value> {
    let links: String = links.iter().map(|link| format!("<a href=\"https://{link}\"></a>")).collect();
    site.put("/", 200, format!("<title>Tansy Cafe</title>{ABOUT}<footer>{links}</footer>"));
    read(program, site)["profiles"].as_array().unwrap().clone()
}

#[test]
fn a_sites_own_profiles_are_found_and_can_become_manual_accounts() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    let links = "www.instagram.com/p/Cx1/ instagram.com/webstudio instagram.com/webstudio instagram.com/tansycafe/?hl=en \
        facebook.com/sharer.php?u=a de-de.facebook.com/Tansy-Caf%C3%A9-1234567/ twitter.com/intent/tweet x.com/share \
        linkedin.com/shareArticle youtube.com/watch?v=1 tiktok.com/ notinstagram.com/a pinterest.com/pin/create/button";
    let found = json!(profiles(&program, &site, &Vec::from_iter(links.split(' ').map(str::to_owned))));
    assert_eq!(each(&found, "/handle"), ["tansycafe", "Tansy Café"]);
    assert_eq!(found[0]["url"], "https://instagram.com/tansycafe");

    // whatever the links are, each profile is one that `add_by_hand` takes
    let hosts = ["instagram.com", "m.facebook.com", "linkedin.com", "youtube.com", "bsky.app", "tiktok.com"];
    let long = "é".repeat(120);
    let parts = ["", "@", "@a", "pages", "in", "channel", "profile", "profile.php?id=1", "%00", "%ff-1", "..", &long];
    let mut seed = 104_usize;
    let mut below = |count: usize| {
        seed = (seed * 75 + 74) % 65_537;
        seed % count
    };
    for _ in 0..8 {
        let link =
            |_| format!("{}/{}/{}", hosts[below(hosts.len())], parts[below(parts.len())], parts[below(parts.len())]);
        for profile in profiles(&program, &site, &Vec::from_iter((0..40).map(link))) {
            let handle = profile["handle"].as_str().filter(|handle| !handle.is_empty()).unwrap_or("Tansy Cafe");
            let account =
                json!({ "network": profile["network"], "handle": handle, "url": profile["url"], "premium": false });
            ask(&program, "add_by_hand", account);
        }
    }
}

#[test]
fn a_bio_without_its_header_gives_a_name_and_a_description() {
    let (_folder, _, _, program) = ada::start();
    for (bio, name, description) in [
        (
            "🌿 Tansy Café 🌿\n☕ Coffee and cakes, baked here\n📍 Alderwick",
            "Tansy Café",
            "Coffee and cakes, baked here",
        ),
        ("Mia Brown | Handmade ceramics\n👇 Shop", "Mia Brown", "Handmade ceramics"),
        ("I make mugs.", "", "I make mugs."),
        (
            "Maya Ortiz 🌷 floral artist\n📍 Brooklyn, NY\nBouquets from $65 | workshops every Saturday\nDM to order 💌 @mayablooms",
            "Maya Ortiz",
            "floral artist",
        ),
        ("Maya Ortiz / Floral artist in Brooklyn, NY / DM to order", "Maya Ortiz", "Floral artist in Brooklyn, NY"),
        ("📍 Old Town\nLéa’s Atelier ✂️ Tailor\nDM to order", "Léa’s Atelier", "Tailor"),
        ("Maya Ortiz\nDM to order 💌 @mayablooms", "Maya Ortiz", ""),
        ("Mia Torres (@mia.wanders)\nSlow travel by train", "Mia Torres", "Slow travel by train"),
        ("Mia Torres @mia.wanders 🌍 Slow travel by train", "Mia Torres", "Slow travel by train"),
    ] {
        let proposal = ask(&program, "read_website", json!({ "text": bio }))["proposal"].take();
        assert_eq!([&proposal["name"], &proposal["description"]], [name, description]);
    }
}

#[test]
fn a_bio_gives_its_owners_handle_and_nobody_elses() {
    let (_folder, _, _, program) = ada::start();
    for (bio, handle) in [
        ("Maya Ortiz 🌷 floral artist\nDM to order 💌 @mayablooms", "mayablooms"),
        ("Maya Ortiz\nPhotos by @jon.lens, orders at @ortiz_flowers.", "ortiz_flowers"),
        ("Maya Ortiz | Florist | @petal.works", "petal.works"),
        ("petal.works\n12 posts\n340 followers\nMaya Ortiz\nFlorist", "petal.works"),
        ("Maya Ortiz (@petal.works)\nPhotos by Jon (@jon.lens)", "petal.works"),
        ("Maya Ortiz\nPhotos by Jon (@jon.lens)", ""),
        ("Maya Ortiz\nPhotos by @jon.lens", ""),
        ("Maya Ortiz\nmaya@example.com", ""),
    ] {
        assert_eq!(ask(&program, "read_website", json!({ "text": bio }))["handle"], handle, "{bio}");
    }
}

#[test]
fn a_home_page_without_text_is_listed_as_unread() {
    let (_folder, _, _, program) = ada::start();
    let site = Site::empty();
    site.put("/", 200, "<h1>Stone Wheel</h1><nav><a href=/about>About</a></nav>");
    site.put("/about", 200, ABOUT);
    assert_eq!(read(&program, &site)["unread"], json!([page(&site, "", "no_text")]));

    // it is listed once, with the reason that helps
    let head = "<meta name=description content='We mill rye and spelt between two stones.'>";
    site.put("/", 200, format!("{head}<div id=root></div><script src=app.js></script>"));
    assert_eq!(read(&program, &site)["unread"], json!([page(&site, "", "needs_javascript")]));
}
