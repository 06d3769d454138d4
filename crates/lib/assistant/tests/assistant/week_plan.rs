mod passages;

use assistant::by_rules::{Recent, choose, related};
use assistant::lessons::{Decision, learn};
use assistant::topics::Candidate;
use domain::assist::Source;
use domain::document::plan_memory::{Lesson, PlanMemory};
use domain::document::planned_draft::{PictureKind, Proposal, Topic, TopicKind};
use domain::post::Draft;
use jiff::civil::{Date, DateTime, date};
use jiff::{Timestamp, ToSpan as _};

/// A Monday.
const TODAY: Date = date(2027, 5, 10);

fn topic(kind: TopicKind, title: &str, text: &str) -> Topic {
    let source = Source { title: title.to_owned(), text: text.to_owned(), link: String::new() };
    Topic { kind, source, ..Topic::default() }
}

fn fact(title: &str, text: &str) -> Candidate {
    Candidate::new(topic(TopicKind::Fact, title, text))
}

fn week(candidates: Vec<Candidate>, recent: &[Recent], lessons: &[Lesson], days: usize) -> Vec<String> {
    let slots: Vec<DateTime> = TODAY.series(1.day()).take(days).map(|day| day.at(9, 0, 0, 0)).collect();
    let chosen = choose(&slots, candidates, recent, lessons, "en");
    chosen.into_iter().map(|one| one.map(|one| one.topic.source.title).unwrap_or_default()).collect()
}

fn facts() -> Vec<Candidate> {
    vec![
        fact("Leek soup", "With potato, cream and chives."),
        fact("Plum tart", "Almond pastry under ripe fruit from Kent."),
        fact("Garden terrace", "Twenty seats beneath an old walnut tree."),
        fact("Gift vouchers", "Printed on seed paper, valid for any meal."),
    ]
}

#[test]
fn a_week_is_a_mix_with_dated_ideas_on_their_day_and_events_before_theirs() {
    let day = |days: i64| Some(TODAY + days.days());
    let of = |kind, title| Candidate::new(topic(kind, title, ""));
    let mut candidates = facts();
    candidates.extend([
        Candidate { first: day(3), last: day(3), pinned: true, ..of(TopicKind::Idea, "Our birthday") },
        Candidate { first: day(30), last: day(30), pinned: true, ..of(TopicKind::Idea, "Midsummer") },
        Candidate { first: day(5), last: day(20), ..of(TopicKind::Campaign, "Picnic weeks") },
        Candidate { last: day(0), ..fact("Jazz brunch", "A trio plays standards.") },
        of(TopicKind::Article, "How we compost"),
    ]);
    let titles = week(candidates, &[], &[], 9);
    let at = |title: &str| titles.iter().position(|one| one == title);
    assert_eq!((at("Our birthday"), at("Picnic weeks"), at("Midsummer")), (Some(3), Some(5), None), "{titles:?}");
    assert!(at("Jazz brunch").is_none_or(|at| at == 0) && at("How we compost") < at("Leek soup"), "{titles:?}");
    assert_eq!(titles.last().unwrap(), "", "nothing is used twice");
}

#[test]
fn nothing_repeats_a_post_a_discarded_topic_or_another_topic() {
    let post = |text: &str, is_scheduled| Recent { title: String::new(), text: text.to_owned(), is_scheduled };
    let recent = [
        post("Who wants leek soup?", true),
        post("Ripe Kent fruit on almond pastry. Come and get it!", false),
        Recent { title: "Gift Vouchers".to_owned(), ..Recent::default() },
    ];
    let mut candidates = facts();
    candidates.push(fact("Outside", "There are twenty seats beneath the old walnut tree."));
    assert_eq!(week(candidates, &recent, &[], 3), ["Garden terrace", "", ""]);
}

#[test]
fn a_kind_that_is_discarded_comes_last() {
    let candidates = || [facts(), vec![Candidate::new(topic(TopicKind::Trend, "Oat milk", ""))]].concat();
    assert_eq!(week(candidates(), &[], &[], 5)[0], "Oat milk");
    assert_eq!(week(candidates(), &[], &[Lesson::LessOf { kind: TopicKind::Trend }], 5)[4], "Oat milk");
}

#[test]
fn an_audiences_topic_leads_to_the_fact_that_is_named_after_it() {
    let candidates = [fact("Bread by bike", "Every Friday."), fact("No wasted bread", "Pastries go to the larder.")];
    assert_eq!(related(&["Bread", "Bread by bike", "Pastries"], &candidates, "en"), [Some(1), Some(0), None]);
}

#[test]
fn a_week_takes_turns_between_pages_and_ends_with_two_prompts_at_most() {
    let prompt = |title: &str| Candidate::new(Topic { needs_writing: true, ..topic(TopicKind::Audience, title, "") });
    let mut candidates = facts();
    for (candidate, page) in candidates.iter_mut().zip(["Menu", "Menu", "Visit", "Visit"]) {
        candidate.topic.origin = page.to_owned();
    }
    candidates.extend(["About us", "Otters", "Herons", "Locks"].map(prompt));
    let expected = ["Leek soup", "Garden terrace", "Plum tart", "Gift vouchers", "Otters", "Herons", ""];
    assert_eq!(week(candidates, &[], &[], 7), expected);
}

fn proposal(kind: TopicKind, text: &str) -> Proposal {
    Proposal {
        topic: topic(kind, "Soup", "Leek soup"),
        text: text.to_owned(),
        hash: Proposal::hash_of(&Draft::default()),
        picture: Some(PictureKind::Card),
        model: "tiny".to_owned(),
        problems: Vec::new(),
        warnings: Vec::new(),
    }
}

fn lessons(cases: &[(&Proposal, Option<&str>, usize)], memory: &PlanMemory) -> Vec<Lesson> {
    let decisions = cases.iter().flat_map(|(proposal, kept, times)| {
        let kept = kept.map(|text| (text, proposal.picture));
        vec![Decision { planned_at: Timestamp::UNIX_EPOCH, proposal, kept }; *times]
    });
    learn(&decisions.collect::<Vec<_>>(), memory, "en").into_iter().map(|one| one.lesson).collect()
}

#[test]
fn edits_teach_only_with_enough_evidence_and_can_be_forgotten() {
    let long = proposal(TopicKind::Fact, "Our delightful leek soup is here, and it is for all of you 🥣 #soup");
    let (short, mut memory) = (Some("Our leek soup is here. #soup"), PlanMemory::default());
    assert_eq!(lessons(&[(&long, short, 2)], &memory), []);
    let word = Lesson::AvoidWord { word: "delightful".to_owned() };
    let learned = [Lesson::Shorter { characters: 40 }, Lesson::Emoji { wanted: false }, word];
    assert_eq!(lessons(&[(&long, short, 3)], &memory), learned);
    assert_eq!(
        lessons(&[(&long, short, 3), (&long, Some(&long.text), 3)], &memory),
        learned[..1],
        "half were left alone"
    );
    memory.forgotten.push(("length".to_owned(), Timestamp::UNIX_EPOCH));
    assert_eq!(lessons(&[(&long, short, 3)], &memory), learned[1..]);
}

#[test]
fn a_kind_is_disliked_only_if_others_are_kept() {
    let (trend, fact) = (proposal(TopicKind::Trend, "Text"), proposal(TopicKind::Fact, "Text"));
    let memory = PlanMemory::default();
    assert_eq!(lessons(&[(&trend, None, 7), (&fact, None, 7)], &memory), []);
    assert_eq!(
        lessons(&[(&trend, None, 4), (&fact, Some("Text"), 3)], &memory),
        [Lesson::LessOf { kind: TopicKind::Trend }]
    );
}
