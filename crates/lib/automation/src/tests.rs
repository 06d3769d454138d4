use std::collections::BTreeMap;
use std::time::Duration;

use domain::automation::{Condition, DAY_S, Item, Level, Outcome, Recycled, Standing, Step, Timing, Trigger, Why};
use domain::document::automation::Automation;
use domain::job::plus;
use domain::network::Network;
use jiff::Timestamp;
use jiff::civil::time;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use crate::dry_run::{Setting, result, simulate};
use crate::matching::{Candidate, Matcher, is_flood};
use crate::{file, recycle, template, times};

const ID: &str = "01a2b2be-0000-7000-8000-00000000000e";

fn at(text: &str) -> Timestamp {
    text.parse().unwrap()
}

fn now() -> Timestamp {
    at("2027-03-10T12:00:00Z")
}

fn item(title: &str) -> Item {
    Item { title: title.to_owned(), link: "https://blog.example/rye".to_owned(), at: now(), ..Item::default() }
}

fn rule(conditions: Vec<Condition>) -> Automation {
    let steps = vec![Step::Draft { template: "{title}".to_owned() }, Step::Schedule { timing: Timing::Queue }];
    let when = Trigger::Feed { url: "https://blog.example/feed".to_owned(), own: true };
    Automation { name: "Blog".to_owned(), when, conditions, steps, ..Automation::default() }
}

fn setting(level: Level) -> Setting<'static> {
    Setting { level, sign_off: None, account_per_day: 5, now: now() }
}

fn any(phrases: &[&str]) -> Vec<String> {
    phrases.iter().map(|phrase| (*phrase).to_owned()).collect()
}

#[test]
fn each_condition_names_itself_when_it_fails() {
    let audience = ID.parse().unwrap();
    let good = Item {
        language: "en".parse().ok(),
        labels: any(&["Bread"]),
        networks: vec![Network::Bluesky],
        audiences: vec![audience],
        ..item("Our RYE bread, 今日は激安です")
    };
    let bad = Item { at: at("2027-03-10T05:00:00Z"), ..item("Ryeland is sponsored") };
    let zone = || "Europe/Oslo".to_owned();
    for (condition, why) in [
        (Condition::Words { any: any(&["spelt", "rye bread"]) }, Why::Words),
        (Condition::Words { any: any(&["激安", "rye"]) }, Why::Words),
        (Condition::WithoutWords { any: any(&["Sponsored"]) }, Why::ExcludedWords),
        (Condition::Language { language: "en".parse().unwrap() }, Why::Language),
        (Condition::Label { label: "bread".to_owned() }, Why::Label),
        (Condition::Network { network: Network::Bluesky }, Why::Network),
        (Condition::Audience { audience }, Why::Audience),
        (Condition::Age { hours: 6 }, Why::Age),
        (Condition::Hours { from: time(9, 0, 0, 0), to: time(17, 0, 0, 0), zone: zone() }, Why::Hours),
        (Condition::Hours { from: time(13, 0, 0, 0), to: time(6, 0, 0, 0), zone: zone() }, Why::Hours),
    ] {
        let rule = rule(vec![condition]);
        let skips = |item: &Item| Matcher::new(&rule).skips(&Candidate::new(item.clone()), now());
        assert_eq!((skips(&good), skips(&bad)), (None, Some(why)), "{:?}", rule.conditions);
    }
    let plain = rule(Vec::new());
    let skips = |item: Item| Matcher::new(&plain).skips(&Candidate::new(item), now());
    assert_eq!(skips(Item { at: plus(now(), -8 * DAY_S), ..item("Old") }), Some(Why::TooOld));
    assert_eq!(skips(Item { automated: true, ..item("Ours") }), Some(Why::Loop));
    assert!(is_flood(50, 11, 11) && is_flood(5, 5, 0) && !is_flood(50, 10, 10) && !is_flood(2, 2, 2));
}

#[test]
fn outside_text_stays_text() {
    let hostile = Item { summary: "\"}<!channel> @everyone".to_owned(), ..item("{link} {summary}") };
    let text = template::fill("{title} {unknown} {{date}", &hostile, "today");
    assert_eq!(text, "{link} {summary} {unknown} {today");
    let body = template::webhook_body("Rule", &template::fill("{summary}", &hostile, ""), &hostile);
    assert_eq!(body["text"], "\"}&lt;!channel&gt; @\u{2060}everyone");
    assert_eq!(body["item"]["summary"], hostile.summary);
    let allowed = "Thank @ada https://blog.example/rye";
    assert!(!template::has_foreign_link("Thanks, @Ada! https://blog.example/rye", allowed));
    for text in ["https://evil.example/x", "see evil.com", "@eve", "@ada@evil.social", "https://blog.example/rye2"] {
        assert!(template::has_foreign_link(text, allowed), "{text}");
    }
}

#[test]
fn schedules_follow_the_wall_clock_and_posts_keep_their_distance() {
    let schedule = |month_day| Trigger::Schedule {
        time: time(9, 0, 0, 0),
        zone: "Europe/Oslo".to_owned(),
        days: [domain::queue::Day::Mo].into(),
        month_day,
    };
    let found = |month_day, from, to| -> Vec<Timestamp> {
        times::occurrences(&schedule(month_day), at(from), at(to)).iter().map(|time| time.at).collect()
    };
    let weekly = found(None, "2027-03-20T00:00:00Z", "2027-03-30T00:00:00Z");
    assert_eq!(weekly, [at("2027-03-22T08:00:00Z"), at("2027-03-29T07:00:00Z")]);
    assert_eq!(found(Some(31), "2027-02-01T00:00:00Z", "2027-03-05T00:00:00Z"), [at("2027-02-28T08:00:00Z")]);
    assert_eq!(times::earliest(now()), at("2027-03-10T13:05:00Z"));
    let taken = [plus(now(), 1_200), plus(now(), 60), plus(now(), 9_000)];
    assert_eq!(times::first_clear(now(), &taken), plus(now(), 2_100));
}

#[test]
fn recycling_has_a_rest_a_count_and_an_end() {
    let post = ID.parse().unwrap();
    let step = |until| Step::Recycle { label: "Evergreen".to_owned(), rest_days: 30, times: 2, until };
    let ago = |days: i64| plus(now(), -days * DAY_S);
    let choose = |until, published, before: Option<(u32, i64)>| {
        let recycled: BTreeMap<_, _> =
            before.map(|(times, days)| (post, Recycled { times, at: ago(days) })).into_iter().collect();
        recycle::choose(&step(until), &[(post, ago(published))], &recycled, now()).is_some()
    };
    assert!(choose(None, 31, None) && choose(None, 99, Some((1, 31))));
    assert!(!choose(None, 29, None) && !choose(None, 99, Some((1, 29))) && !choose(None, 99, Some((2, 60))));
    assert!(!choose("2027-03-09".parse().ok(), 99, None));
}

#[test]
fn a_dry_run_follows_the_level_the_sign_off_and_the_caps() {
    let blog = rule(Vec::new());
    let outcomes = Level::ALL.map(|level| result(&blog, setting(level)).0);
    assert_eq!(outcomes, [Outcome::Skipped, Outcome::Idea, Outcome::Drafted, Outcome::Prepared, Outcome::Prepared]);
    let standing = Standing { by: ID.parse().unwrap(), at: now(), model_words: false };
    let signed = Setting { sign_off: Some(&standing), ..setting(Level::Autopilot) };
    assert_eq!(result(&blog, signed), (Outcome::Scheduled, Why::Autopilot));
    assert_eq!(result(&Automation { when: Trigger::Trend, ..blog.clone() }, signed).1, Why::NotOwn);
    let steps = [blog.steps.clone(), vec![Step::Adapt]].concat();
    assert_eq!(result(&Automation { steps, ..blog.clone() }, signed).1, Why::ModelWords);
    let items = vec![Candidate::new(item("Rye")); 30];
    let all = simulate(&blog, signed, &items, &mut |_| true);
    let count = |outcome| all.iter().filter(|(other, _)| *other == outcome).count();
    assert_eq!([Outcome::Scheduled, Outcome::Waiting, Outcome::Stopped].map(count), [3, 21, 6]);
}

#[test]
fn exported_files_hold_no_secret() {
    let hook = Step::CallWebhook {
        url: "https://chat.example/s3cret".to_owned(),
        secret: ID.parse().ok(),
        text: "Hi".to_owned(),
    };
    let when = Trigger::Feed { url: "https://blog.example/feed?key=s3cret".to_owned(), own: true };
    let private = Automation { enabled: true, persona: ID.parse().ok(), when, steps: vec![hook], ..rule(Vec::new()) };
    let text = file::export(&private);
    assert!(!text.contains("s3cret") && !text.contains(ID), "{text}");
    let forged = format!(r#"{{"sendoff_recipe":1,"rule":{}}}"#, serde_json::to_string(&private).unwrap());
    let imported = file::import(&forged).unwrap();
    assert!(!imported.enabled && !imported.when.is_own() && imported.persona.is_none());
    assert_eq!(file::import(r#"{"sendoff_recipe":2,"rule":7}"#), Err(file::BadRecipe::Newer));
}

/// The time includes preparing the items.
#[test]
fn a_dry_run_of_100_rules_over_10_000_items_takes_under_a_second() {
    let rules: Vec<Automation> = (0..100)
        .map(|number| {
            rule(vec![
                Condition::WithoutWords { any: any(&["sponsored", "paid partnership"]) },
                Condition::Words { any: any(&[&format!("topic{number}"), "rye bread"]) },
                Condition::Hours { from: time(6, 0, 0, 0), to: time(22, 0, 0, 0), zone: "Europe/Oslo".to_owned() },
            ])
        })
        .collect();
    let measure = |count: i64| {
        let summary = "We bake every loaf by hand, with flour from a mill that is ten miles away. ".repeat(4);
        let made = |number: i64| Item {
            summary: summary.clone(),
            at: plus(now(), (number - count) * 30 * DAY_S / count),
            ..item(&format!("News about topic{}", number % 100))
        };
        let items: Vec<Item> = (0..count).map(made).collect();
        let once = || {
            let began = suite::processor_time();
            let items: Vec<Candidate> = items.iter().cloned().map(Candidate::new).collect();
            let all = rules.iter().flat_map(|rule| simulate(rule, setting(Level::Prepare), &items, &mut |_| true));
            assert!(all.filter(|(outcome, _)| *outcome == Outcome::Prepared).count() > 1_000);
            suite::processor_time() - began
        };
        // the best of three: other work on the machine only ever adds time
        once().min(once()).min(once())
    };
    let [half, whole, double] = [5_000, 10_000, 20_000].map(measure);
    println!("100 rules: 5,000 items {half:?}, 10,000 items {whole:?}, 20,000 items {double:?}");
    assert!(whole < Duration::from_secs(1), "{whole:?}");
    assert!(double < half * 12, "quadratic growth would be 16 times: {half:?}, {double:?}");
}

#[test]
fn the_run_of_a_message_lacks_the_field_that_version_0_2_needs_to_read_it() {
    use domain::automation::{Managed as _, Run};
    let stored = |is_message| {
        let run = serde_json::json!({
            "rule": "00000000-0000-7000-8000-000000000001", "item": Item { is_message, ..item("Rye") }, "plan": rule(Vec::new()).plan(),
            "generation": 1, "step": 0, "since": Timestamp::UNIX_EPOCH, "open": true, "outcome": "waiting", "why": "matched",
            "detail": "", "attempts": 0, "by_model": false, "doubt": false, "notice": "", "notice_step": 0,
        });
        let run: Run = serde_json::from_value(run).unwrap();
        assert_eq!(serde_json::from_value::<Run>(run.body()).unwrap(), run);
        run.body().get("item").is_some()
    };
    assert_eq!([false, true].map(stored), [true, false]);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]
    #[test]
    fn a_filled_template_fits_and_keeps_its_link(title in "\\PC{0,300}", summary in "[a-z {}…]{0,900}") {
        let item = Item { summary, ..item(&title) };
        let text = template::fill_to_fit("{title}: {summary} {link}", &item, "", |text| text.chars().count() <= 120);
        prop_assert!(text.chars().count() <= 120 && text.ends_with(&item.link), "{}", text);
    }

    #[test]
    fn a_damaged_recipe_is_refused_or_off(cut in 0_usize..400, noise in "\\PC{0,8}") {
        let text = file::export(&rule(Vec::new())).replace("false", "true");
        let damaged: String = text.chars().take(cut).chain(noise.chars()).chain(text.chars().skip(cut + 1)).collect();
        prop_assert!(file::import(&damaged).ok().is_none_or(|rule| !rule.enabled));
    }
}
