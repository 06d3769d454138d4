//! Decides which slot each of a writer's posts gets.

use domain::document::planned_draft::Topic;
use jiff::civil::DateTime;

use super::Post;
use super::pasted::polishes;

/// A slot that is empty, or whose draft may be replaced.
#[derive(Debug, Clone)]
pub struct Opening<'a> {
    pub local: DateTime,
    /// The text of its draft, if a writer wrote that.
    pub written: Option<&'a str>,
    pub takes: Takes,
}

/// Which new post a slot takes.
#[derive(Debug, Clone)]
pub enum Takes {
    AnyPost,
    /// Only one that names this slot.
    NamedPost,
    /// Only one that names this slot and tidies these words of the owner's.
    PolishOf(Box<Topic>),
}

/// What becomes of a post. A number is the position of an [`Opening`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// In the slot that it names, or where its draft is.
    Placed(usize),
    /// In another slot.
    Moved(usize),
    /// It has a draft already, which can't be replaced.
    Unchanged,
    NoRoom,
}

/// The outcome for each post of a pasted answer. Slots have come and gone since its brief, and it may have been pasted before.
///
/// `openings` are in the order of their times. `written` has the texts of all drafts that writers have made.
pub fn pasted(posts: &[Post], openings: &[Opening<'_>], written: &[&str]) -> Vec<Outcome> {
    let mut free = Free(openings.iter().enumerate().collect());
    // each round serves all posts before the next begins, so a post that moves never takes a slot that another one names
    let mut outcomes: Vec<Option<Outcome>> = posts.iter().map(|post| free.own_draft(post, written)).collect();
    for (post, outcome) in posts.iter().zip(&mut outcomes) {
        *outcome = outcome.or_else(|| free.named_slot(post));
    }
    posts.iter().zip(outcomes).map(|(post, outcome)| outcome.unwrap_or_else(|| free.other_slot(post))).collect()
}

/// Drops the posts beyond `count`. News always stays, and then those that have a draft or a slot.
pub fn keep_first(
    posts: &mut Vec<Post>,
    count: usize,
    is_news: impl Fn(&Post) -> bool,
    openings: &[Opening<'_>],
    written: &[&str],
) {
    let has_slot = |outcome: Outcome| matches!(outcome, Outcome::Placed(_) | Outcome::Unchanged);
    let outcomes = pasted(posts, openings, written);
    let mut ranked = Vec::from_iter(posts.drain(..).zip(outcomes).enumerate());
    ranked.sort_by_key(|(_, (post, outcome))| (!is_news(post), !has_slot(*outcome)));
    let news = ranked.iter().filter(|(_, (post, _))| is_news(post)).count();
    ranked.truncate(count.max(news));
    ranked.sort_by_key(|(at, _)| *at);
    posts.extend(ranked.into_iter().map(|(_, (post, _))| post));
}

/// The openings that no post has taken yet, with their positions.
struct Free<'a>(Vec<(usize, &'a Opening<'a>)>);

impl Free<'_> {
    fn take(&mut self, suits: impl Fn(&Opening<'_>) -> bool) -> Option<usize> {
        let at = self.0.iter().position(|(_, opening)| suits(opening))?;
        Some(self.0.remove(at).0)
    }

    fn own_draft(&mut self, post: &Post, written: &[&str]) -> Option<Outcome> {
        match self.take(|opening| opening.written.is_some_and(|draft| is_made_from(draft, post))) {
            Some(at) => Some(Outcome::Placed(at)),
            None => written.iter().any(|draft| is_made_from(draft, post)).then_some(Outcome::Unchanged),
        }
    }

    fn named_slot(&mut self, post: &Post) -> Option<Outcome> {
        let accepts = |takes: &Takes| match takes {
            Takes::AnyPost | Takes::NamedPost => true,
            Takes::PolishOf(own) => polishes(post, own),
        };
        self.take(|opening| post.is_for(opening.local) && accepts(&opening.takes)).map(Outcome::Placed)
    }

    /// The first vacant one from the post's day on, or else the first of all.
    fn other_slot(&mut self, post: &Post) -> Outcome {
        let is_vacant = |opening: &Opening<'_>| matches!(opening.takes, Takes::AnyPost);
        let later = self.take(|opening| is_vacant(opening) && post.day.is_none_or(|day| opening.local.date() >= day));
        later.or_else(|| self.take(is_vacant)).map_or(Outcome::NoRoom, Outcome::Moved)
    }
}

/// A draft may add a link and hashtags to the post's text, and break its lines differently.
pub fn is_made_from(draft: &str, post: &Post) -> bool {
    let letters = |text: &str| text.split_whitespace().collect::<String>();
    let draft = letters(draft);
    [&post.text, &post.short].into_iter().any(|text| !text.is_empty() && draft.contains(&letters(text)))
}

#[cfg(test)]
mod tests {
    use super::Outcome::{Moved, NoRoom, Placed, Unchanged};
    use super::*;

    fn slot(day: i8) -> DateTime {
        jiff::civil::date(2030, 1, day).at(10, 0, 0, 0)
    }

    fn post(day: i8, text: &str) -> Post {
        Post { day: Some(slot(day).date()), text: text.to_owned(), ..Post::default() }
    }

    fn empty(day: i8) -> Opening<'static> {
        Opening { local: slot(day), written: None, takes: Takes::AnyPost }
    }

    fn drafted(day: i8, text: &str) -> Opening<'_> {
        Opening { local: slot(day), written: Some(text), takes: Takes::NamedPost }
    }

    #[test]
    fn a_post_that_moves_leaves_the_others_their_slots() {
        let posts = [post(7, "Rye"), post(8, "Spelt")];
        assert_eq!(pasted(&posts, &[empty(8), empty(9)], &[]), [Moved(1), Placed(0)]);
    }

    #[test]
    fn posts_for_one_slot_move_later_then_earlier_and_then_have_no_room() {
        let posts = ["Rye", "Spelt", "Oats", "Barley"].map(|text| post(8, text));
        assert_eq!(pasted(&posts, &[empty(7), empty(8), empty(9)], &[]), [Placed(1), Moved(2), Moved(0), NoRoom]);
    }

    #[test]
    fn a_post_that_is_pasted_again_follows_its_draft() {
        let draft = "Rye is\nback. #bread";
        let posts = [post(9, "Spelt"), post(7, "Rye is back.")];
        assert_eq!(pasted(&posts, &[empty(7), drafted(9, draft)], &[draft]), [Moved(0), Placed(1)]);
    }

    #[test]
    fn a_post_whose_draft_must_stay_gets_no_second_one() {
        assert_eq!(pasted(&[post(7, "Rye")], &[empty(7)], &["Rye"]), [Unchanged]);
    }

    #[test]
    fn a_writers_draft_gives_way_only_to_a_post_that_names_its_slot() {
        let openings = [drafted(8, "Rye")];
        assert_eq!(pasted(&[post(7, "Spelt")], &openings, &["Rye"]), [NoRoom]);
        assert_eq!(pasted(&[post(8, "Spelt")], &openings, &["Rye"]), [Placed(0)]);
    }

    #[test]
    fn the_owners_words_give_way_only_to_a_post_that_tidies_them() {
        let words = "our new oven arrived from Sweden this morning";
        let mut own = Topic::default();
        own.source.text = words.to_owned();
        let mut tidied = post(7, "Our new oven arrived from Sweden this morning!");
        tidied.support.push(words.to_owned());
        let openings = [Opening { takes: Takes::PolishOf(Box::new(own)), ..empty(7) }];
        assert_eq!(pasted(&[post(7, "Rye"), tidied], &openings, &[]), [NoRoom, Placed(0)]);
    }

    #[test]
    fn a_spare_post_fills_the_first_slot_that_no_post_names() {
        let posts = [post(20, "Rye"), post(7, "Spelt")];
        assert_eq!(pasted(&posts, &[7, 8, 9].map(empty), &[]), [Moved(1), Placed(0)]);
    }
}
