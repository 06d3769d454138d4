//! A task for any chat, and what is taken from its reply.

use assistant::Brief;
use assistant::chat::{self, Unusable};
use domain::assist::Task;
use proptest::prelude::*;

const POST: &str = "Our strawberry fields open for picking on Saturday.";
const ANSWER: &str = "Come and pick strawberries on Saturday!\n\n- Baskets: 2*3*4 inches\n#berries @the_berry_farm";

fn brief(task: Task) -> Brief {
    Brief::new(task, POST, |_| None)
}

fn request(brief: &Brief) -> String {
    chat::request(brief, &brief.targets(&[]))
}

/// Puts the first text's marks for `{` and `}`.
fn marked(brief: &Brief, reply: &str) -> String {
    let request = request(brief);
    let mark = |start: &str| request.lines().find(|line| line.starts_with(start)).unwrap();
    reply.replace('{', mark("BEGIN-1")).replace('}', mark("END-1"))
}

fn read(brief: &Brief, reply: &str) -> Result<Vec<String>, Unusable> {
    let targets = brief.targets(&[]);
    Ok(chat::answers(brief, &targets, reply)?.into_iter().map(|(_, text)| text).collect())
}

#[test]
fn only_the_marked_text_is_taken() {
    let brief = brief(Task::Tone);
    for reply in [
        "{\n~\n}",
        "Sure! Here it is:\r\n\r\n```text\r\n{\r\n~\r\n}\r\n```\r\nWant it funnier?",
        "**{**\n\n```\n~\n```\n\n### }",
        "{ ~ }",
        "{\nA first try.\n}\nOr better:\n{\n~\n}\n{\nCut o",
        &format!("You said:\n{}\nThe chat said:\n{{\n~\n}}", request(&brief)),
    ] {
        assert_eq!(read(&brief, &marked(&brief, reply).replace('~', ANSWER)).unwrap(), [ANSWER], "{reply}");
    }
}

#[test]
fn markdown_becomes_plain_text() {
    let brief = brief(Task::Tone);
    for (written, plain) in [
        ("> Come by.\n>\n> *Saturday*, **at ten**.", "Come by.\n\nSaturday, at ten."),
        ("## Berries\n\\#fresh\\\nCome by\\!", "Berries\n#fresh\nCome by!"),
        ("See [farm.example/a\\_b](https://farm.example/a_b).", "See farm.example/a_b."),
        ("[Book here](https://farm.example)", "Book here https://farm.example"),
    ] {
        assert_eq!(read(&brief, &marked(&brief, &format!("{{\n{written}\n}}"))).unwrap(), [plain]);
    }
}

#[test]
fn the_request_and_other_replies_are_refused() {
    let tone = brief(Task::Tone);
    assert_eq!(read(&tone, &request(&tone)), Err(Unusable::Request));
    let other = marked(&brief(Task::Shorten), "{\nBerries on Saturday.\n}");
    for reply in ["", ANSWER, &other, &marked(&tone, "{\nCut o"), &marked(&tone, "{\n}")] {
        assert_eq!(read(&tone, reply), Err(Unusable::Unmarked), "{reply}");
    }
}

#[test]
fn one_request_asks_for_all_alternatives() {
    let brief = brief(Task::Alternatives);
    let reply = request(&brief).replacen("(the text)", "One.", 1).replacen("(the text)", "Two.", 1);
    assert_eq!(read(&brief, &reply).unwrap(), ["One.", "Two."]);
    assert_eq!(read(&brief, &reply.replace("(the text)", "Three.")).unwrap(), ["One.", "Two.", "Three."]);
}

proptest! {
    #[test]
    fn what_stands_around_the_marks_changes_nothing(
        before in "\\PC{0,40}",
        text in "[a-cé🍓 *_#>`\\\\\\[\\]()\n-]{0,60}",
        after in "\\PC{0,40}",
    ) {
        let brief = brief(Task::Tone);
        let block = marked(&brief, &format!("{{\n{text}\n}}"));
        prop_assert_eq!(read(&brief, &format!("{before}\n{block}\n{after}")), read(&brief, &block));
    }
}
