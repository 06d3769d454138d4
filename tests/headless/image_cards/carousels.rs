use serde_json::{Value, json};
use testkit::scripted::{self, Response};

use super::{accounts, column, images, parts, sizes, stored, write};
use crate::ada::{self, ask};

#[test]
fn a_thread_becomes_a_carousel_where_it_fits_and_undo_brings_it_back() {
    let (_folder, _, _, app) = ada::start();
    let [x, instagram] = accounts(&app, ["x", "instagram"]);
    let tip = |number| format!("Tip {number}. {}{number}/7", "Fold the dough and let it rest. ".repeat(8));
    let mut thread = vec!["Six things about rye 1/7".to_owned()];
    thread.extend((2..=7).map(tip));
    thread[3] = format!("https://example.org/rye {}", thread[3]);
    let thread: Vec<&str> = thread.iter().map(String::as_str).collect();
    let post = write(&app, &Value::Null, &thread, &[x.clone(), instagram.clone()]);
    let before = stored(&app, &post)["draft"].take();

    let made = ask(&app, "make_carousel", json!({ "post": post }));
    assert_eq!(made["unchanged"], json!([x]), "X takes four images");
    assert_eq!(column(&json!(parts(&app, &post, &x)), "/text"), thread);
    let caption = column(&json!(parts(&app, &post, &instagram)), "/text");
    assert_eq!(caption, ["Six things about rye\n\nhttps://example.org/rye"]);
    assert_eq!(sizes(&app, &post, &instagram), [(1_080, 1_350); 7]);
    let words = column(&json!(images(&app, &post, &instagram)), "/alt").join(" ");
    assert_eq!(words.matches("Fold the dough").count(), 48);
    assert!(!words.contains("/7") && !words.contains("https"), "{words}");

    ask(&app, "undo", json!({ "undo": made["post"]["undo"] }));
    assert_eq!(stored(&app, &post)["draft"], before);
}

#[test]
fn a_linked_article_is_shortened_to_fit_and_a_pasted_one_is_refused() {
    let (_folder, _, _, app) = ada::start();
    let paragraph = "Rye flour has little gluten, so the dough stays sticky. ".repeat(5);
    let article = format!("<p>{paragraph}</p>").repeat(30);
    let page = format!(
        "<!doctype html><html><title>Blog</title><p>Accept all cookies.</p><article><h1>Why rye sticks</h1>{article}</article>"
    );
    let url = format!("http://127.0.0.1:{}", scripted::serve(move |_| Response::file(page.clone().into_bytes())));
    ada::also_allow(&app, &url);

    let split = ask(&app, "split_into_slides", json!({ "url": url, "limits": [4] }));
    assert_eq!((split["slides"].as_array().unwrap().len(), &split["shortened"]), (4, &json!(true)));
    assert_eq!(split["slides"][0]["fields"]["headline"], "Why rye sticks");

    let refusal = |text: String| app.call("make_carousel", json!({ "text": text })).unwrap_err().message;
    assert!(refusal(paragraph.repeat(30)).contains("there is room for 10"));
    assert!(refusal("Rye.\n\n#rye #bread".to_owned()).contains("enough text"));
}

#[test]
fn each_point_gets_a_slide_and_what_can_be_clicked_stays_in_the_post() {
    let (_folder, _, _, app) = ada::start();
    let [x, instagram] = accounts(&app, ["x", "instagram"]);
    let text = "Three #baking tips 👇\n\n1. Feed it. A #sourdough starter is hungry. #Baking\n2. Buy from @oldmill at https://www.example.com/a\n\
        3. Weigh it: https://example.org/@scales#top\n\nWhat would you add? Read more:\nhttps://example.org/rye\n.\n#rye #パン @ada";
    let post = write(&app, &Value::Null, &[text], &[x, instagram.clone()]);
    ask(&app, "make_carousel", json!({ "post": post }));
    let slides = [
        "Three baking tips",
        "1. Feed it. A sourdough starter is hungry.",
        "2. Buy from @oldmill at example.com",
        "3. Weigh it",
        "What would you add? Read more: example.org",
    ];
    assert_eq!(column(&json!(images(&app, &post, &instagram)), "/alt"), slides);
    let caption = "Three #baking tips 👇\n\nhttps://www.example.com/a\n\nhttps://example.org/@scales#top\n\nRead more:\nhttps://example.org/rye\n\n\
        @oldmill @ada #sourdough #rye #パン";
    assert_eq!(parts(&app, &post, &instagram)[0]["text"], caption);
}

#[test]
fn three_slides_have_the_shapes_of_xs_tiles() {
    let (_folder, _, _, app) = ada::start();
    let [x, linkedin] = accounts(&app, ["x", "linkedin"]);
    let post = write(&app, &Value::Null, &["Two tips", "Weigh it.", "Let it rest."], &[x.clone(), linkedin.clone()]);
    ask(&app, "make_carousel", json!({ "post": post }));
    assert_eq!(sizes(&app, &post, &x), [(1_080, 1_080), (1_600, 900), (1_600, 900)]);
    assert_eq!(sizes(&app, &post, &linkedin), [(1_080, 1_080); 3]);
}
