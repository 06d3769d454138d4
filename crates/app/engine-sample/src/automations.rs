//! The sample's rules and their log. Their runs are recorded without posts, so the sample keeps its number of posts.

use domain::Mutation;
use domain::automation::{
    Automate, Condition, DAY_S, Effect, Item, Level, Operation, Outcome, Run, Step, Timing, Trigger, Why,
};
use domain::document::Write;
use domain::document::automation::Automation;
use domain::document::automation_level::AutomationLevel;
use domain::id::DocumentId;
use domain::job::plus;
use jiff::Timestamp;

use super::people::{Voice, fixed};

const HOUR_S: i64 = 60 * 60;

/// A rule's index, hours ago, the item's title and what became of it.
const LOG: [(u8, i64, &str, Outcome, Why); 8] = [
    (0, 290, "Why our rye rests for two days", Outcome::Prepared, Why::LevelPrepare),
    (0, 170, "Sponsored: the flour mill’s open day", Outcome::Skipped, Why::ExcludedWords),
    (0, 98, "Cardamom buns, step by step", Outcome::Prepared, Why::LevelPrepare),
    (0, 27, "Meet the night shift", Outcome::Prepared, Why::LevelPrepare),
    (1, 220, "Weekly recycling", Outcome::Skipped, Why::NothingToRecycle),
    (1, 52, "Weekly recycling", Outcome::Scheduled, Why::Autopilot),
    (2, 75, "Sourdough discard", Outcome::Idea, Why::Matched),
    (2, 30, "Saffron buns", Outcome::Idea, Why::Matched),
];

fn rules(zone: &str) -> Vec<Automation> {
    let recipe = |key: &str, voice: Voice| {
        let found = automation::recipes::in_language(locale::Language::English, zone, false)
            .into_iter()
            .find(|recipe| recipe.key == key);
        found.map(|recipe| Automation { enabled: true, persona: Some(voice.persona()), ..recipe.rule })
    };
    let blog = recipe("blog_to_social", Voice::Bakery).map(|rule| Automation {
        when: Trigger::Feed { url: "https://harbourbakery.example/feed.xml".to_owned(), own: true },
        conditions: vec![Condition::WithoutWords { any: vec!["sponsored".to_owned()] }],
        steps: vec![
            Step::Draft { template: "New on the blog: {title}\n\n{link}".to_owned() },
            Step::Label { label: "Blog".to_owned() },
            Step::Schedule { timing: Timing::Queue },
        ],
        ..rule
    });
    let hit = recipe("follow_up_on_a_hit", Voice::Bakery).map(|rule| Automation { enabled: false, ..rule });
    [blog, recipe("evergreen_recycling", Voice::Ines), recipe("trend_to_idea", Voice::Bakery), hit]
        .into_iter()
        .flatten()
        .collect()
}

/// The mutations, each with its time.
pub(super) fn all(now: Timestamp, zone: &str) -> Vec<(Timestamp, Mutation)> {
    let began = plus(now, -40 * DAY_S);
    let id = |number: u8| DocumentId::new(fixed(b'R', number));
    let automate = |number: u8, operation| Mutation::Automate(Box::new(Automate { rule: id(number), operation }));
    let mut all = Vec::new();
    for (voice, level) in [(Voice::Bakery, Level::Prepare), (Voice::Ines, Level::Autopilot)] {
        let text = AutomationLevel { persona: Some(voice.persona()), level };
        all.push((began, Mutation::WriteDocument(Write::edit(AutomationLevel::id_of(voice.persona()), &text, None))));
    }
    for (number, rule) in (0..).zip(rules(zone)) {
        let at = plus(began, i64::from(number) * HOUR_S);
        all.push((at, Mutation::WriteDocument(Write::add(id(number), &rule))));
        if rule.persona == Some(Voice::Ines.persona()) {
            all.push((at, automate(number, Operation::SignOff { version: rule.version(), model_words: false })));
        }
    }
    for (number, hours, title, outcome, why) in LOG {
        let (at, key) = (plus(now, -hours * HOUR_S), format!("sample:{hours}"));
        let link = if number == 0 { format!("https://harbourbakery.example/blog/{hours}") } else { String::new() };
        let item = Item { keys: vec![key.clone()], title: title.to_owned(), link, at, ..Item::default() };
        let effect = Effect::End { outcome, why, detail: String::new() };
        all.push((at, automate(number, Operation::Start { generation: 1, item })));
        all.push((at, automate(number, Operation::Advance { run: Run::id_of(id(number), &key), step: 0, effect })));
    }
    all
}
