//! Two members change one idea, each without the other's change.

use domain::id::IdeaId;
use domain::idea::{Board, IdeaText};

use super::undo::done_and_back;
use super::*;

fn idea() -> IdeaId {
    IdeaId::new(Uuid::from_u128(5))
}

fn text(title: &str, note: &str, tags: &[&str]) -> IdeaText {
    let tags = tags.iter().map(|tag| (*tag).to_owned()).collect();
    IdeaText { title: title.to_owned(), note: note.to_owned(), link: String::new(), tags }
}

fn change(base: &IdeaText, text: IdeaText) -> Mutation {
    Mutation::EditIdea { idea: idea(), text, base: Some(base.clone()) }
}

fn with_idea(text: &IdeaText) -> Office {
    let mut office = Office::with(BASE);
    let [column, ..] = Board::FIRST;
    office.done(ADA, &Mutation::AddIdea { idea: idea(), text: text.clone(), column, persona: None });
    office
}

fn says(office: &Office) -> &IdeaText {
    match office.0.get(Key::Idea(idea())) {
        Some(Some(Record::Idea(idea))) => &idea.text,
        other => panic!("{other:?}"),
    }
}

#[test]
fn whoever_mends_the_title_leaves_the_note_that_somebody_wrote_meanwhile() {
    let begun = text("Rye wek", "", &["bread"]);
    let mut office = with_idea(&begun);
    office.done(BEN, &change(&begun, text("Rye wek", "Seven loaves.", &["autumn"])));
    office.done(ADA, &change(&begun, text("Rye week", "", &["bread", "rye"])));
    let now = text("Rye week", "Seven loaves.", &["rye", "autumn"]);
    assert_eq!(says(&office), &now);
    // both go on with the note
    office.done(BEN, &change(&now, IdeaText { note: "Seven loaves. Bring a bag.".to_owned(), ..now.clone() }));
    office.done(ADA, &change(&now, IdeaText { note: "Seven rye loaves.".to_owned(), ..now.clone() }));
    assert_eq!(says(&office).note, "Seven rye loaves. Bring a bag.");
}

#[test]
fn an_undo_takes_back_the_title_and_not_the_note_of_somebody_else() {
    let begun = text("Rye", "", &[]);
    let mut office = with_idea(&begun);
    let back = done_and_back(&mut office, ADA, &change(&begun, text("Rye week", "", &[])));
    let seen = says(&office).clone();
    office.done(BEN, &change(&seen, text("Rye week", "Seven loaves.", &[])));
    let again = done_and_back(&mut office, ADA, &back);
    assert_eq!(says(&office), &text("Rye", "Seven loaves.", &[]));
    office.done(ADA, &again);
    assert_eq!(says(&office), &text("Rye week", "Seven loaves.", &[]));
}

#[test]
fn what_does_not_say_what_was_read_gets_it_from_the_desk() {
    let begun = text("Rye", "", &[]);
    let office = with_idea(&begun);
    let blind = Mutation::EditIdea { idea: idea(), text: text("Rye week", "", &[]), base: None };
    let context = Context::team(ORGANISATION, person(ADA), NOW);
    let Step::Done(bound) = blind.bound(&context, &office.0) else { panic!("the idea is there") };
    assert_eq!(bound.into_owned(), change(&begun, text("Rye week", "", &[])));
    // as it was stored before there was a text that was read
    let stored = serde_json::to_string(&blind).unwrap();
    assert!(!stored.contains("base"), "{stored}");
    assert_eq!(serde_json::from_str::<Mutation>(&stored).unwrap(), blind);
}
