//! Who wrote what into a post, as it is told to somebody who sees it.

use domain::Mutation;
use domain::post::Draft;

use crate::desk::{
    ADA, BAKERY, BEN, CAFE, CARA, Desk, Laptop, create, draft, edit, new_text, on_all_stores, person, post,
};

on_all_stores!(who_wrote_what_is_told_to_those_who_saw_it);

async fn who_wrote_what_is_told_to_those_who_saw_it(mut desk: Desk) {
    let (rye, other) = (post(), post());
    desk.does(&create(rye, Some(CAFE))).await;
    desk.does(&create(other, Some(CAFE))).await;
    let mut ben = Laptop::of(BEN);
    // as if it named another post, and with a character that PostgreSQL has in no text
    let quoted = format!("\"post\":\"{other}\" \0");
    desk.tries(&mut ben, &edit(rye, 1, new_text(Some(CAFE)), &quoted, Some(BAKERY))).await;
    desk.does(&edit(rye, 2, draft(&quoted, Some(BAKERY)), "Rye at nine", Some(BAKERY))).await;
    let told = async |who: u128, post| {
        let lines = desk.ledger.written(desk.org, person(who), post).await.unwrap();
        let words = |line: wire::written::Line| match serde_json::from_str(line.body.get()).unwrap() {
            Mutation::CreatePost { draft, .. } | Mutation::EditDraft { draft, .. } => (line.actor, text(&draft)),
            other => panic!("{other:?}"),
        };
        lines.into_iter().map(words).collect::<Vec<_>>()
    };
    let all = [
        (person(ADA), "Rye is back.".to_owned()),
        (person(BEN), quoted.clone()),
        (person(ADA), "Rye at nine".to_owned()),
    ];
    assert_eq!(told(ADA, rye).await, all);
    assert_eq!(told(BEN, rye).await, all);
    // it was the café's when she did not see it yet
    assert_eq!(told(CARA, rye).await, all[1..]);
    let lines = desk.ledger.written(desk.org, person(CARA), rye).await.unwrap();
    assert!(
        lines.iter().all(|line| !line.body.get().contains("Rye is back.")),
        "not as what an edit was made of either"
    );
    assert_eq!(told(CARA, other).await, []);
    assert_eq!(told(CARA, post()).await, []);
    assert!(desk.ledger.written(desk.org, person(99), rye).await.is_err());
}

fn text(draft: &Draft) -> String {
    draft.base.parts[0].text.clone()
}
