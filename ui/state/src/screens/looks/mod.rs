//! Looks, and the designs of cards.

pub mod editor;
pub mod framing;

use contract::looks::{CardsRedrawn, CardsToRedraw};
use domain::looks::Look;

use crate::i18n::Texts;
use crate::keys::Shortcut;
use crate::screens::Route;

pub const ANOTHER_DESIGN: Shortcut = Shortcut::new(Route::WeekPlan, "d", |t| t.looks.another_design());
pub const CHANGE_PHOTO: Shortcut = Shortcut::new(Route::WeekPlan, "f", |t| t.looks.change_photo());
pub const EDIT_WORDS: Shortcut = Shortcut::new(Route::WeekPlan, "w", |t| t.post_tile.edit_words());
pub const STORY: Shortcut = Shortcut::new(Route::WeekPlan, "s", |t| t.post_tile.also_as_story());
pub const STORY_IN_COMPOSE: Shortcut = Shortcut::new(Route::Compose, "", |t| t.post_tile.also_as_story());
pub const NEXT_SLIDE: Shortcut = Shortcut::new(Route::WeekPlan, ".", |t| t.post_tile.next_slide());
pub const PREVIOUS_SLIDE: Shortcut = Shortcut::new(Route::WeekPlan, ",", |t| t.post_tile.previous_slide());

pub fn name(look: Look, texts: &Texts) -> &'static str {
    match look {
        Look::Poster => texts.looks.poster(),
        Look::Editorial => texts.looks.editorial(),
        Look::Soft => texts.looks.soft(),
        Look::Classic => texts.looks.classic(),
        Look::Clean => texts.looks.clean(),
    }
}

/// What the user must know before the cards are redrawn, one sentence each.
pub fn consequences(cards: &CardsToRedraw, texts: &Texts) -> Vec<String> {
    let sign_off = counted(cards.signed_off.len(), |count| texts.looks.redraw_will_need_sign_off(count));
    let skipped = counted(cards.skipped.len(), |count| texts.looks.redraw_will_skip(count));
    sign_off.into_iter().chain(skipped).collect()
}

pub fn outcome(done: &CardsRedrawn, texts: &Texts) -> String {
    let mut sentences = vec![texts.looks.redrawn(done.posts.len())];
    sentences.extend(counted(done.signed_off.len(), |count| texts.looks.redraw_will_need_sign_off(count)));
    sentences.extend(counted(done.skipped.len(), |count| texts.looks.redraw_skipped(count)));
    sentences.join(" ")
}

fn counted(count: usize, sentence: impl FnOnce(usize) -> String) -> Option<String> {
    (count > 0).then(|| sentence(count))
}

#[cfg(test)]
mod tests {
    use domain::id::PostId;
    use uuid::Uuid;

    use super::*;
    use crate::i18n::english;

    fn posts(count: u128) -> Vec<PostId> {
        (0..count).map(|number| PostId::new(Uuid::from_u128(number))).collect()
    }

    #[test]
    fn the_question_names_only_the_consequences_that_there_are() {
        let drafts = CardsToRedraw { posts: posts(7), ..CardsToRedraw::default() };
        assert!(consequences(&drafts, english()).is_empty());
        let mixed = CardsToRedraw { signed_off: posts(2), skipped: posts(1), ..drafts };
        let expected = [
            "2 posts won’t go out until they are confirmed or approved again.",
            "1 post is skipped, because a client rejected it or it has begun to go out.",
        ];
        assert_eq!(consequences(&mixed, english()), expected);
    }

    #[test]
    fn the_outcome_counts_what_was_redrawn_and_skipped() {
        let done = CardsRedrawn { posts: posts(3), skipped: posts(1), ..CardsRedrawn::default() };
        assert_eq!(outcome(&done, english()), "Redrew 3 cards. 1 post was skipped.");
    }
}
