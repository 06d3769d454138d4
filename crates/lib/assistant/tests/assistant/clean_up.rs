//! What small models put around their answers, and how they are asked again.

use assistant::check::judge;
use assistant::{Brief, prompt};
use domain::assist::{Problem, Task};
use domain::text::NetworkRules;

const POST: &str = "Our strawberry fields open for picking on Saturday.";
const ANSWER: &str = "Come and pick strawberries on Saturday!";

fn parts(task: Task, answer: &str) -> Vec<String> {
    let brief = Brief::new(task, POST, |_| None);
    judge(&brief, &brief.targets(&[NetworkRules::BLUESKY])[0], answer, false, &[]).parts
}

#[test]
fn labels_and_what_is_left_of_a_fence_are_removed() {
    for wrapped in [
        "\"_",
        "\"\n\n_",
        "\"_\n\"\"",
        "_\"\"",
        "English Translation:\n\"_\"",
        "Post:\n\"\"\"\n_\n\"\"\"\nWrite in English.",
        &format!("\"\"\"\n{POST}\n\"\"\"\nRewritten post: _"),
    ] {
        assert_eq!(parts(Task::Tone, &wrapped.replace('_', ANSWER)), [ANSWER], "{wrapped}");
    }
}

#[test]
fn quotations_inches_and_headings_stay() {
    for answer in
        ["\"Delicious,\" said Ada.", "Our baskets measure 12\"", "New post: strawberries", "Saturday:\npicking"]
    {
        assert_eq!(parts(Task::Tone, answer), [answer]);
    }
}

#[test]
fn a_thread_in_one_paragraph_is_split_between_sentences() {
    let posts = ["We open on Saturday.", "Ask Dr. Berry for a picking basket."];
    assert_eq!(parts(Task::Thread, &posts.join(" ")), posts);
}

#[test]
fn a_copy_is_not_shown_to_the_model_again() {
    let brief = Brief::new(Task::Shorten, POST, |_| None);
    let target = &brief.targets(&[])[0];
    let again = prompt::transcript(&prompt::retry(&brief, target, POST, &[Problem::NotShorter]));
    assert_eq!(again.matches(POST).count(), 1);
    assert_ne!(again, prompt::transcript(&prompt::messages(&brief, target)));
}
