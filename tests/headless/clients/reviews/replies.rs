//! A pasted reply: what is recorded at once, what waits for the user, and what is left over.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use serde_json::{Value, json};

use super::{Client, page};
use crate::ada::{self, ask};

/// What the page writes for two posts, with a comment on the second. In `verdicts`, "y" approves and "n" rejects.
fn reply(sent: &Value, second: u32, verdicts: &str, comment: &str) -> String {
    let page = page(sent);
    let between = |start: &str, end: char| page.split(start).nth(1).unwrap().split(end).next().unwrap();
    let key: u32 = between("data-review=\"", '"').parse().unwrap();
    let bits = verdicts.chars().fold(0, |bits, verdict| bits * 4 + if verdict == 'y' { 1 } else { 2 });
    let hex = format!("{key:08x}{second:08x}02{bits:x}");
    let sum = hex.chars().fold(1, |sum, digit| (sum * 31 + digit.to_digit(16).unwrap()) % 65_521);
    let letter = |digit: char| char::from(b"BCDFGHJKLMNPQRST"[digit.to_digit(16).unwrap() as usize]);
    let mut lines = vec![between("<title>", '<').to_owned()];
    for (label, verdict) in [("Approved:", 'y'), ("Changes requested:", 'n')] {
        let numbers = Vec::from_iter(verdicts.match_indices(verdict).map(|(at, _)| (at + 1).to_string()));
        lines.extend((!numbers.is_empty()).then(|| format!("{label} {}", numbers.join(", "))));
    }
    lines.extend((!comment.is_empty()).then(|| format!("[#2] “{comment}”")));
    lines.push(format!("[REF1-{}]", String::from_iter(format!("{hex}{sum:04x}").chars().map(letter))));
    lines.join("\n")
}

fn wrapped(text: &str, width: usize, between: &str) -> String {
    Vec::from_iter(Vec::from_iter(text.chars()).chunks(width).map(String::from_iter)).join(between)
}

#[test]
#[ignore = "full suite"]
fn a_reply_survives_email_and_chat_and_damage_approves_nothing() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let [first, second] = cafe.posts();
    let sent = cafe.export();
    let comment = "Größer, <b>bitte</b> & a=3D “so” 🥖";
    let text = reply(&sent, 200, "yn", comment);
    let older = reply(&sent, 100, "nn", "");
    let escape =
        |byte: u8| if byte.is_ascii_alphanumeric() { char::from(byte).to_string() } else { format!("={byte:02X}") };
    let (words, code) = text.rsplit_once('\n').unwrap();
    let paste = |text: &str| app.call("import_review", json!({ "reply": text, "confirmed": true }));
    let answers = |done: &Value| [0, 1].map(|n| done["review"]["posts"][n]["approved"].clone());
    for form in [
        format!("Hi!\r\n{text}\r\n\r\nSent from my phone"),
        format!("> > {}\n> > {}", words.replace([' ', '\n'], " \r\n>\r\n> > "), wrapped(code, 3, "\n> > ")),
        format!("{text}\n\nKim\nhttps://photos.example/harbour?share=YQ==\nHarbour"),
        text.replace('\n', "\n\u{200e}[1/4/27, 7:02\u{202f}PM] Kim: ").replace(' ', "\u{a0}"),
        format!("{words} {}", wrapped(&code.to_lowercase().replace('-', "–"), 4, "\u{200b}")),
        wrapped(&String::from_iter(text.bytes().map(escape)), 75, "=\r\n"),
        format!("Content-Transfer-Encoding: base64\r\n\r\n{}\r\n--end--", wrapped(&BASE64.encode(&text), 76, "\r\n")),
        format!(
            "<div>{}</div>",
            text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&#62;").replace('\n', "<br>")
        ),
    ] {
        let done = paste(&form).expect(&form);
        assert_eq!(answers(&done), [true, false], "{form}");
        assert_eq!(done["review"]["posts"][1]["comment"], comment, "{form}");
        assert_eq!(paste(&form).unwrap()["undo"], Value::Null, "{form}");
        ask(&app, "undo", json!({ "undo": done["undo"] }));
        assert_eq!(cafe.state(&second), "waiting");
    }
    for bad in ["All fine except 2".to_owned(), format!("{code:.20}\n> {older}"), text.repeat(9_000)] {
        assert_eq!(paste(&bad).unwrap_err().code, "bad_request");
    }
    for (from, to) in [("requested: 2", "requested: 1, 2"), ("Approved: 1", ""), ("Approved: 1", "Approved: none")] {
        assert!(paste(&text.replace(from, to)).unwrap_err().message.contains("edited"), "{to}");
    }
    // whichever sign is lost or replaced, the reply is refused or means the same
    let signs = Vec::from_iter(text.chars());
    for (at, new) in (0..signs.len()).flat_map(|at| ["", "H", "=\n", "é"].map(|new| (at, new))) {
        let damaged = String::from_iter(&signs[..at]) + new + &String::from_iter(&signs[at + 1..]);
        match paste(&damaged) {
            Ok(done) => assert_eq!(answers(&done), [true, false], "{damaged}"),
            Err(error) => assert_eq!(error.code, "bad_request", "{damaged}"),
        }
    }
    paste(&older).unwrap();
    assert_eq!(cafe.state(&first), "changes_requested");
}

#[test]
fn an_approval_beside_other_words_counts_only_once_it_is_confirmed() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let posts = cafe.posts::<2>();
    let sent = cafe.export();
    let states = || posts.each_ref().map(|post| cafe.state(post));
    let paste = |text: &str| ask(&app, "import_review", json!({ "reply": text }));
    let all = reply(&sent, 100, "yy", "Nice");
    let quoted = format!("> {}", all.replace('\n', "\n> "));
    for alone in [
        quoted.replace(' ', "\n> "),
        format!("[04/01/2027, 09:12:01] Kim: {all}\n---"),
        format!("1/4/27, 9:12 PM - Kim Lee: {all}"),
        format!("Kim, [04.01.27 09:12]\n{all}"),
    ] {
        let done = paste(&alone);
        assert_eq!(done["other_words"], json!([]), "{alone}");
        assert_eq!(states(), ["approved"; 2], "{alone}");
        ask(&app, "undo", json!({ "undo": done["undo"] }));
    }
    for (text, words) in [
        (format!("Den zweiten bitte nicht.\n\n{quoted}"), "Den zweiten bitte nicht."),
        (all.replace("1, 2", "1, 2 but wait with 2"), "but wait with 2"),
        (all.replace("\n[#2]", "\nNot approved: 2\n[#2]"), "Not approved: 2"),
        (all.replace("\n[REF1", "\nDrop “cheap”\n[REF1"), "Drop “cheap”"),
        (format!("{all}\n[09:13] Kim: 👎"), "[09:13] Kim: 👎"),
        (format!("Subject: not 2\n\n{}", BASE64.encode(&all)), "Subject: not 2"),
    ] {
        let done = paste(&text);
        assert_eq!(done["other_words"], json!([words]), "{text}");
        assert_eq!(done["unconfirmed"][0]["posts"][1]["comment"], "Nice", "{text}");
        assert_eq!(states(), ["waiting"; 2], "{text}");
    }
    let rejection = paste(&format!("Hello\n{}", reply(&sent, 100, "yn", "")));
    assert_eq!(states(), ["waiting", "changes_requested"]);
    ask(&app, "undo", json!({ "undo": rejection["undo"] }));

    let text = format!("Not the first.\n{quoted}");
    let corrected = json!({ "reply": text, "confirmed": true, "review": sent["review"], "changes_requested": [1] });
    assert_eq!(ask(&app, "import_review", corrected)["review"]["posts"][0]["comment"], "Not the first.");
    assert_eq!(states(), ["changes_requested", "approved"]);
}

#[test]
fn every_review_in_a_chat_is_recorded_and_no_objection_is_erased() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let posts = cafe.posts::<4>();
    let export = |posts: &[String]| {
        ask(&app, "export_review", json!({ "persona": cafe.persona, "posts": posts, "language": "english" }))
    };
    let early = export(&posts[..2]);
    let late = export(&posts[2..]);
    let states = || posts.each_ref().map(|post| cafe.state(post));
    let replies = [
        reply(&early, 100, "yn", "It has nuts"),
        reply(&early, 200, "yn", "Wrong day"),
        reply(&early, 300, "yy", ""),
        reply(&late, 400, "yy", ""),
    ];
    let chat = Vec::from_iter(replies.iter().map(|reply| format!("[10:01] Kim: {reply}"))).join("\n");
    let done = ask(&app, "import_review", json!({ "reply": chat }));
    assert_eq!(states(), ["approved", "changes_requested", "approved", "approved"]);
    assert_eq!([&done["other_reviews"][0]["id"], &done["review"]["id"]], [&early["review"], &late["review"]]);
    assert_eq!(done["still_rejected"][0]["comment"], "It has nuts\nWrong day");
    for undo in done["undo_steps"].as_array().unwrap() {
        ask(&app, "undo", json!({ "undo": undo }));
    }
    assert_eq!(states(), ["waiting"; 4]);

    ask(&app, "import_review", json!({ "reply": replies[0] }));
    let later = ask(&app, "import_review", json!({ "reply": reply(&early, 300, "yy", "Fine"), "confirmed": true }));
    assert_eq!(later["other_words"], json!(["[#2] “Fine”"]));
    assert_eq!(later["still_rejected"][0]["post"], posts[1]);
    assert_eq!(later["review"]["posts"][1]["comment"], "It has nuts");
    cafe.edit(&posts[1], &cafe.draft("Spelt"));
    let standing = || ask(&app, "list_client_posts", json!({}))[&posts[1]].take();
    assert_eq!([&standing()["state"], &standing()["comment"]], ["changes_requested", "It has nuts"]);
    ask(&app, "lift_client_stop", json!({ "post": posts[1], "reason": "No nuts now" }));
    assert_eq!([&standing()["state"], &standing()["lift_reason"]], ["lifted", "No nuts now"]);
}

#[test]
fn a_planned_draft_is_shown_in_the_zone_that_it_is_planned_in() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let answer = json!({ "persona": cafe.persona, "question": "story/tool", "text": "Our bench scraper." });
    let post = ask(&app, "answer_question", answer)["post"].take();
    let when = json!({ "local": format!("{}T10:00:00", crate::clients::day(3)), "zone": "Asia/Tokyo" });
    ask(&app, "move_planned_draft", json!({ "post": post, "when": when }));
    let sent = ask(&app, "export_review", json!({ "persona": cafe.persona, "posts": [post], "language": "german" }));
    assert!(page(&sent).contains("10:00 JST"));
}

#[test]
fn a_no_that_is_repeated_after_a_lift_stops_the_post_again() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let [_, post] = cafe.posts();
    let sent = cafe.export();
    let no = reply(&sent, 100, "yn", "It has nuts");
    ask(&app, "import_review", json!({ "reply": no }));
    let pasted = json!({ "reply": format!("I said NO to 2.\n{no}") });
    let ticked = json!({ "review": sent["review"], "changes_requested": [2] });
    for again in [pasted, ticked] {
        ask(&app, "lift_client_stop", json!({ "post": post }));
        let done = ask(&app, "import_review", again.clone());
        assert_eq!(done["stopped_again"][0]["post"], post);
        ask(&app, "undo", json!({ "undo": done["undo"] }));
        assert_eq!(cafe.state(&post), "lifted");
        ask(&app, "import_review", again.clone());
        assert_eq!(cafe.state(&post), "changes_requested");
        assert!(ask(&app, "import_review", again)["undo"].is_null(), "it is stopped already");
    }
}

#[test]
fn a_stopped_copy_names_the_rejected_post() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let [post] = cafe.posts();
    cafe.tick(&cafe.export(), "changes_requested", &[1]);
    let copied = ask(&app, "duplicate_posts", json!({ "posts": [post] }));
    let copy = copied["changed"][0].as_str().unwrap();
    ask(&app, "edit_draft", json!({ "post": copy, "read": 1, "draft": cafe.draft("Spelt") }));
    let listed = ask(&app, "list_client_posts", json!({}));
    assert_eq!(listed[copy]["copy_of"], listed[&post]["title"].as_str().unwrap());
    assert!(listed[&post]["copy_of"].is_null());
}

#[test]
fn a_reply_in_the_clients_own_words_decides_nothing_and_explains_the_ticked_rejection() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let posts = cafe.posts::<2>();
    let sent = cafe.export();
    let states = || posts.each_ref().map(|post| cafe.state(post));
    let paste = |text: &str| ask(&app, "import_review", json!({ "review": sent["review"], "reply": text }));
    let text = "> Hi! 1 is approved.\r\n> For 2, please change the hours.";
    let words = ["Hi! 1 is approved.", "For 2, please change the hours."];
    let read = paste(text);
    assert_eq!(json!([read["in_own_words"], read["other_words"], read["undo"]]), json!([true, words, null]));
    assert_eq!(states(), ["waiting"; 2]);

    let ticked = json!({ "review": sent["review"], "reply": text, "confirmed": true, "approved": [1], "changes_requested": [2] });
    let done = ask(&app, "import_review", ticked);
    assert_eq!(states(), ["approved", "changes_requested"]);
    assert_eq!([0, 1].map(|n| done["review"]["posts"][n]["comment"].clone()), ["", &words.join("\n")]);
    ask(&app, "undo", json!({ "undo": done["undo"] }));

    // naming the review confirms nothing that the page wrote
    let coded = paste(&format!("Not the first.\n{}", reply(&sent, 100, "yy", "")));
    assert_eq!(coded["in_own_words"], false);
    assert_eq!(states(), ["waiting"; 2]);
}

#[test]
fn an_approval_of_the_rewritten_post_is_not_called_unchanged_while_it_awaits_confirmation() {
    let (_folder, _ground, _clock, app) = ada::start();
    let cafe = Client::new(&app, "Harbour");
    let [_, post] = cafe.posts();
    cafe.tick(&cafe.export(), "changes_requested", &[2]);
    cafe.edit(&post, &cafe.draft("Spelt"));
    let message = format!("Hi Ada,\n{}\nThanks, Kim", reply(&cafe.export(), 100, "yy", ""));
    let read = ask(&app, "import_review", json!({ "reply": message }));
    assert_eq!(
        [read["unconfirmed"].as_array().unwrap().len(), read["still_rejected"].as_array().unwrap().len()],
        [1, 0]
    );
    let saved = ask(&app, "import_review", json!({ "reply": message, "confirmed": true }));
    assert_eq!([&saved["still_rejected"], &cafe.state(&post)], [&json!([]), &json!("approved")]);
}
