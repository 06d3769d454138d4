use domain::approval::Condition;
use domain::hash::ContentHash;
use domain::id::AccountId;
use domain::link_tags::LinkTags;
use domain::network::Network::{Bluesky, X};
use domain::post::{Content, Draft, Target};
use domain::short_links::ShortLinks;

const RYE: (&str, &str) = ("https://ada.example/rye", "https://s.example/1");
const SPELT: (&str, &str) = ("https://ada.example/spelt", "https://s.example/2");

fn draft(links: &[(&str, &str)]) -> Draft {
    let targets = vec![Target { account: AccountId::new(uuid::Uuid::from_u128(1)), variant: None }];
    let short_links = ShortLinks(links.iter().map(|&(long, short)| (long.into(), short.into())).collect());
    Draft { base: Content::text(RYE.0), targets, short_links, ..Draft::default() }
}

#[test]
fn only_a_whole_link_is_replaced_and_only_by_a_link() {
    let text = "Grüße: https://ada.example/rye, [mehr](https://ada.example/spelt) https://ada.example/rye/2";
    let sent = "Grüße: https://s.example/1, [mehr](https://s.example/2) https://ada.example/rye/2";
    assert_eq!(draft(&[RYE, SPELT]).with_sent_links(text, X), sent);
    for other in ["", "free bread", "https://s.example/1 free bread", "javascript:alert(1)"] {
        assert_eq!(draft(&[(RYE.0, other)]).with_sent_links(text, X), text);
    }
}

#[test]
fn a_short_link_is_used_only_with_the_tags_that_it_was_made_for() {
    let link_tags = Some(LinkTags { source: "{network}".into(), ..LinkTags::default() });
    let draft = Draft { link_tags, ..draft(&[RYE, ("https://ada.example/rye?utm_source=x", "https://s.example/x")]) };
    assert_eq!(draft.with_sent_links(RYE.0, X), "https://s.example/x");
    assert_eq!(draft.with_sent_links(RYE.0, Bluesky), "https://ada.example/rye?utm_source=bluesky");
}

#[test]
fn sign_offs_and_approval_chains_cover_short_links() {
    let (signed, swapped) = (draft(&[RYE]), draft(&[(RYE.0, "https://s.example/discount")]));
    for other in [&swapped, &draft(&[])] {
        assert_ne!(ContentHash::of_text(&signed), ContentHash::of_text(other));
        assert_ne!(ContentHash::of_seen(&signed, None), ContentHash::of_seen(other, None));
        assert!(!signed.sends_the_same(other));
    }
    let condition = Condition::Mentions(["discount".to_owned()].into());
    assert!(condition.holds(&swapped) && !condition.holds(&signed));
}

#[test]
fn concurrent_changes_are_merged_link_by_link() {
    let merged = |base, mine, theirs| domain::merge::draft(&base, &mine, &theirs).draft;
    assert_eq!(merged(draft(&[]), draft(&[RYE]), draft(&[SPELT])), draft(&[RYE, SPELT]));
    assert_eq!(merged(draft(&[RYE]), draft(&[]), draft(&[RYE, SPELT])), draft(&[SPELT]));
    assert_eq!(merged(draft(&[RYE]), draft(&[RYE, SPELT]), draft(&[])), draft(&[SPELT]));
}
