use std::path::PathBuf;

use assistant::voice::{Habits, closest};
use domain::assist::{Habit, Hint};

#[test]
fn hints_name_what_the_persona_never_or_always_does() {
    let posts: Vec<String> =
        (0..20).map(|day| format!("We bake rye bread again on day {day} of this month. #rye")).collect();
    assert!(Habits::learn(posts.iter().take(9).map(String::as_str)).is_none());
    let habits = Habits::learn(posts.iter().map(String::as_str)).unwrap();
    assert_eq!(habits.hints("We bake spelt rolls again on day 3 of next month. #spelt"), []);
    let hints = habits.hints("We bake spelt rolls again on day 3 of next month!");
    assert_eq!(hints[0], Hint::Unusual { habit: Habit::Exclamation, seen: 0, posts: 20 });
    assert_eq!(hints[1], Hint::Missing { habit: Habit::Hashtag, seen: 20, posts: 20 });
}

/// An outlet's posts, oldest first, without what gives the author away: links, reposts and the names in mentions and hashtags.
fn posts(file: PathBuf) -> Vec<String> {
    let bytes = std::fs::read(file).unwrap();
    let lines = String::from_utf8_lossy(&bytes).into_owned();
    let texts = lines.lines().rev().filter_map(|line| line.splitn(3, '|').nth(2)).filter(|text| !text.contains("RT @"));
    let anonymous = |text: &str| {
        let tokens = text.split_whitespace().filter(|token| !token.contains("http"));
        let tokens = tokens.map(|token| match token.trim_start_matches('.').chars().next() {
            Some('@') => "@name",
            Some('#') => "#topic",
            _ => token,
        });
        tokens.collect::<Vec<_>>().join(" ")
    };
    texts.map(anonymous).collect()
}

/// Five windows, spread over each outlet's history: 30 posts to learn from, and the next 100 to attribute.
#[test]
fn thirty_posts_identify_the_outlet_of_at_least_half_of_later_posts() {
    let Some(folder) = suite::data("voice") else { return };
    let files = std::fs::read_dir(folder).unwrap();
    let outlets: Vec<Vec<String>> = files.map(|file| posts(file.unwrap().path())).collect();
    assert_eq!(outlets.len(), 8);
    let shares: Vec<usize> = (0..5)
        .map(|window| {
            let from = |posts: &[String]| (posts.len() - 130) * window / 4;
            let learn =
                |posts: &Vec<String>| Habits::learn(posts[from(posts)..][..30].iter().map(String::as_str)).unwrap();
            let authors: Vec<(usize, Habits)> = outlets.iter().map(learn).enumerate().collect();
            let right = outlets.iter().enumerate().map(|(outlet, posts)| {
                posts[from(posts) + 30..][..100].iter().filter(|post| closest(post, &authors) == Some(&outlet)).count()
            });
            right.sum::<usize>() / 8
        })
        .collect();
    println!("right outlet, in percent, for each window: {shares:?}");
    assert!(shares.iter().all(|share| *share >= 50), "{shares:?}");
}
