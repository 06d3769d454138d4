//! A client's answers, as mail and chat programs hand them over.

use jiff::SignedDuration;
use serde_json::json;

use super::Scene;
use super::questions::{midweek, open};
use super::week_plan::{drafts, list};

const ANSWERS: [&str; 3] = ["The rye. Takes 3 days.", "Bread in the fridge, 2-3 days and it’s dry.", "A 1.5 kg scale."];

/// `{m}` is our message, `{>m}` the same quoted and wrapped, `{q1}` a question and `{1}` its answer.
const REPLIES: &[&str] = &[
    "Hi Sam,\n\n1. {1}\n2. {2}\n3. {3}\n\nThanks,\nAda\n\nOn Mon, 4 Jan 2027 at 10:32, Sam <sam@example.com>\nwrote:\n{>m}\n> Sam",
    "On 4 Jan 2027, at 10:32, Sam wrote:\n> 1. {q1}\n\n{1}\n\n> 2. {q2}\n{2}\n>\n> 3. {q3}\n\n{3}\n\nSent from my iPhone",
    "Am 04.01.27 um 10:32 schrieb Sam:\n{>m}\n\nzu 1: {1}\nzu 2: {2}\nzu 3: {3}\n\nLG Ada",
    "1)\t{1}\r\n2)\t{2}\r\n3)\t{3}\r\n\r\nAda Lovelace\r\nOwner\r\n\r\nFrom: Sam\r\nSubject: Posts\r\n\r\n{m}\r\nSam’s studio",
    "See below\n________\nFrom: Sam\n\n1. {q1} {1}\n2. {q2} - {2}\n3. *{q3}*\nA: {3}\n-- \nAda, 0171 555 0199",
    "[10:32, 04/01/2027] Sam: {m}\n[11:00, 04/01/2027] Ada: 3. {3}\n[11:01, 04/01/2027] Ada: 1 - {1}\n\
     [11:02, 04/01/2027] Sam: lovely, and the other?\n[11:03, 04/01/2027] Ada: 2\u{fe0f}\u{20e3} {2}",
    "1/4/27, 11:00\u{202f}AM - Ada: {1}\n1/4/27, 11:01 AM - Ada: <Media omitted>\n1/4/27, 11:01 AM - Ada: {2}\n1/4/27, 11:02 AM - Ada: {3}",
    "Ada, [04.01.27 11:00]\n1 {1}\n\nAda, [04.01.27 11:01]\n2 {2}\n3 {3}",
    "Ada L  11:00 AM\nQ1: {1}\nQ2: {2}\nQ3: {3}\nSam  11:05 AM\ngot them",
    "1. {1}\n2. {2}\n3. {3}\n\nAlso can you call me? I’m away on Tuesday.",
    "1) {1} 2) {2} 3) {3}",
    "Hello!\n\n{1}\n\n{2}\n\n{3}\n\nAda x",
    "> 1. {q1}\n> 2. {q2}\n> 3. {q3}\n\n1. {1}\n2. {2}\n3. {3}",
    "> 1. {q1}\n1. {1}\n> 2. {q2}\n2. {2}\n> 3. {q3}\n3. {3}",
    "1. {1}\n-----\n2. {2}\n___\n3. {3}\n---\nThis email is confidential.",
    "1. {1}\n2. {2}\n1. Make that four days.\n3. {3}\n4. We close early on Friday.",
    "Here they come:\n\n{1}\n{2}\n{3}\n\nAda Lovelace | Baker\n0171 555 0199",
    "1. {1}\n2. {2}\n3. {3}\nGesendet mit der Mail App",
    "[11:00, 04/01/2027] Ada: 1. {1}\n2. {2}\n3. {3}\n[11:01, 04/01/2027] Ada: This message was deleted\n\
     [16:20, 04/01/2027] Ada: We close early today.",
];

struct Sent {
    scene: Scene,
    message: String,
    questions: Vec<String>,
}

impl Sent {
    /// The questions went out a week ago.
    fn new() -> Self {
        let scene = midweek();
        scene.persona("Bakery", &["x"]);
        let questions = open(&scene.laptop).iter().map(|one| one["text"].as_str().unwrap().to_owned()).collect();
        let message = scene.ask("copy_questions", json!({})).as_str().unwrap().to_owned();
        scene.clock.set_by(SignedDuration::from_hours(7 * 24));
        Self { scene, message, questions }
    }

    fn reply(&self, form: &str) -> String {
        let quoted = format!("> {}", self.message.replace(", ", ",\n").replace('\n', "\n> ").replace('’', "'"));
        let mut text = form.replace("{m}", &self.message).replace("{>m}", &quoted);
        for ((question, answer), number) in self.questions.iter().zip(ANSWERS).zip(1..) {
            text = text.replace(&format!("{{q{number}}}"), question).replace(&format!("{{{number}}}"), answer);
        }
        text
    }

    /// Each question's answer, or an empty text.
    fn read(&self, form: &str) -> Vec<String> {
        let found = self.scene.laptop.call("import_answers", json!({ "text": self.reply(form), "preview": true }));
        let found = found.inspect_err(|failure| assert_eq!(failure.code, "bad_request", "{form}")).unwrap_or(json!([]));
        let of = |question: &String| list(&found).iter().find(|one| one["question"]["text"] == *question);
        self.questions
            .iter()
            .map(|question| of(question).map_or("", |one| one["text"].as_str().unwrap()).to_owned())
            .collect()
    }
}

#[test]
fn answers_are_found_however_they_were_quoted_and_saved_once() {
    let sent = Sent::new();
    let wrong =
        Vec::from_iter(REPLIES.iter().map(|form| (form, sent.read(form))).filter(|(_, found)| *found != ANSWERS));
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert_eq!(sent.read("1. no idea sorry, skip that one\n3. {3}"), ["", "", ANSWERS[2]]);
    assert_eq!(sent.read("1. Rye:\n1. Mix\n2. Wait\n2. {2}"), ["Rye:\n1. Mix\n2. Wait", ANSWERS[1], ""]);
    let times = "Classes:\nMonday — 17:30\n[18:30] Yoga\nFrom: 9am";
    let paragraphs = "A scale.\n\nIt was my grandmother’s.";
    let form = format!("1. {times}\n2. {{2}}\n3. {paragraphs}\n\nAda Lovelace");
    assert_eq!(sent.read(&form), [times, ANSWERS[1], paragraphs]);
    for unanswered in ["{m}\n\nSam’s studio", "Will do tomorrow!\n\n{>m}", "{1}\n\n{2}"] {
        assert_eq!(sent.read(unanswered), ["", "", ""], "{unanswered}");
    }
    assert!(drafts(&sent.scene.laptop).is_empty());
    for _ in 0..2 {
        sent.scene.ask("import_answers", json!({ "text": sent.reply(REPLIES[0]) }));
        assert_eq!((drafts(&sent.scene.laptop).len(), open(&sent.scene.laptop).len()), (3, 3));
    }
}

#[test]
fn what_is_not_read_is_named() {
    let sent = Sent::new();
    let paste = |text: &str| sent.scene.laptop.call("import_answers", json!({ "text": text, "preview": true }));
    let found = paste(&sent.reply("Hi!\n1. no idea\n2. {2}\n3. {3}\n\nAda Lovelace\n\n{>m}")).unwrap();
    assert_eq!(found[1]["left_over"], json!(["no idea", "Hi!", "Ada Lovelace"]));
    assert!(paste(&"1. Rye\n".repeat(8_000)).unwrap_err().message.contains("50,000"));
    let other = sent.scene.persona("Old Bakery", &[]);
    let refused = sent.scene.laptop.call("import_answers", json!({ "persona": other, "text": sent.reply(REPLIES[0]) }));
    assert!(refused.unwrap_err().message.contains("questions for Bakery"));
}

#[test]
fn no_mix_of_replies_fails_or_takes_a_question_for_an_answer() {
    let (sent, mut seed) = (Sent::new(), 7_u64);
    let pieces = Vec::from_iter(REPLIES.iter().flat_map(|form| form.split_inclusive('\n')).chain([
        "İß\u{301}",
        "\0",
        "999.",
        "[",
    ]));
    let mut next = || {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        pieces[(seed >> 33) as usize % pieces.len()]
    };
    for _ in 0..suite::size(30, 1_000) {
        let form = Vec::from_iter((0..10).map(|_| next())).join(" ");
        let found = sent.read(&form).concat();
        assert!(sent.questions.iter().all(|question| !found.contains(question)), "{form}");
    }
}

#[test]
fn prose_at_the_very_end_of_a_mail_is_left_over() {
    let sent = Sent::new();
    for ending in [
        "This email is confidential.",
        "Legal notice:\nOnly the addressee may read this message and its attachments. If it\nreached you in error, delete it.",
        "*** Diese Nachricht ist vertraulich. ***",
        "AVISO LEGAL\nEste mensaje es confidencial.",
    ] {
        for (gap, quoted) in [("\n", ""), ("\n\n", ""), ("\n\n", "\n\nFrom: Sam\n\n{m}\nSam")] {
            let text = sent.reply(&format!("1. {{1}}\n2. {{2}}\n3. {{3}}{gap}{ending}{quoted}"));
            let found = sent.scene.ask("import_answers", json!({ "text": text, "preview": true }));
            assert_eq!(found[2]["text"], ANSWERS[2], "{text}");
            assert!(ending.lines().all(|line| list(&found[2]["left_over"]).contains(&json!(line))), "{found}");
        }
    }
    for (more, ending) in [
        ("It is very old.", "Thanks,\nAda\n\nThis email is confidential."),
        ("It is very old.", "Sent from my iPhone"),
        ("It cost £40.", "This email is confidential."),
        ("We love it!", ""),
    ] {
        let found = sent.read(&format!("1. {{1}}\n2. {{2}}\n3. A scale.\n\n{more}\n\n{ending}"));
        assert_eq!(found[2], format!("A scale.\n\n{more}"));
    }
}
