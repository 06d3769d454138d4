//! What is certainly wrong in a post, beside its quotation.

use meaning::{Change, Text, mistakes};

const POSTS: &str = include_str!("posts.txt");

#[test]
fn good_posts_pass_and_each_mistake_is_named() {
    let mut misjudged = Vec::new();
    for case in POSTS.split("\n= ").skip(1) {
        let language = case.lines().next();
        let lines = |mark: &'static str| {
            case.lines().filter_map(move |line| line.strip_prefix(mark)).map(|line| line.replace("\\n", "\n"))
        };
        let [quotation, rest] = ["q ", "m "].map(|mark| Vec::from_iter(lines(mark)).join("\n"));
        let material = [Text::new(&quotation, language), Text::new(&rest, language)];
        for marked in lines("> ") {
            let post = marked.replace(['[', ']'], "");
            let text = Text::new(&post, language);
            let words = |change| match change {
                Change::Added(span) | Change::Replaced(_, span) => text.quote(&span).to_owned(),
                Change::Swapped(one, other) => format!("{} and {}", text.quote(&one), text.quote(&other)),
                Change::Lost(_) => panic!("a post may leave out anything: {post}"),
            };
            let found = mistakes(&material[0], &[], &material, &text);
            let found: Vec<String> = found.into_iter().map(|mistake| words(mistake.change)).collect();
            let is_right = match marked.split(['[', ']']).nth(1) {
                Some(wrong) => !found.is_empty() && found.iter().all(|words| words.contains(wrong)),
                None => found.is_empty(),
            };
            misjudged.extend((!is_right).then(|| format!("{marked}: {found:?}")));
        }
    }
    assert!(misjudged.is_empty(), "{misjudged:#?}");
}

#[test]
fn a_post_that_repeats_its_quotation_has_no_mistake() {
    let words: Vec<&str> = POSTS.split_whitespace().collect();
    let mut random = fastrand::Rng::with_seed(1);
    let mut pick = |from: &[&'static str]| from[random.usize(..from.len())];
    let mut previous = String::new();
    for _ in 0..1_000 {
        let written: String = (0..14).flat_map(|_| [pick(&words), pick(&[" ", " ", " ", "", "\n", " | "])]).collect();
        let language = Some(pick(&["en", "de", "es", "pl", "cs", "ja"]));
        let texts = [Text::new(&written, language), Text::new(&previous, language)];
        assert_eq!(mistakes(&texts[0], &[], &texts, &texts[0]), [], "{written}");
        mistakes(&texts[1], &[], &texts, &texts[0]);
        previous.clone_from(&written);
    }
}
