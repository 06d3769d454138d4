//! The texts of a post that its tile edits in place.

use domain::merge;
use domain::post::{Content, Draft};

use crate::screens::compose::edit::{Change, Edit, Layer, edit};
use crate::screens::compose::shared_words::share;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Place {
    Part(usize),
    FirstComment,
}

/// In the order in which they go out.
pub fn texts_of(content: &Content) -> Vec<(Place, &str)> {
    let parts = content.parts.iter().enumerate().map(|(index, part)| (Place::Part(index), part.text.as_str()));
    let comment = Some((Place::FirstComment, content.first_comment.as_str())).filter(|(_, text)| !text.is_empty());
    parts.chain(comment).collect()
}

/// Changes a shared text from `before` to `typed`, as the editor would. What somebody else changed meanwhile stays.
pub fn retype(draft: &mut Draft, place: Place, before: &str, typed: &str) {
    let merged =
        |stored: &str| if stored == before { typed.to_owned() } else { merge::text(before, typed, stored).text };
    let change = match place {
        Place::FirstComment => Change::FirstComment(merged(&draft.base.first_comment)),
        Place::Part(index) => {
            // if its part was removed meanwhile, the words go to the last one
            let part = index.min(draft.base.parts.len().saturating_sub(1));
            Change::Text { part, text: merged(draft.base.parts.get(part).map_or("", |part| &part.text)) }
        }
    };
    edit(draft, Edit::In { layer: Layer::Base, change });
}

/// Gives the caption's words to the versions that have others. Their links and hashtags stay.
pub fn share_caption(draft: &mut Draft) {
    let shared = share(draft);
    edit(draft, shared);
}

#[cfg(test)]
mod tests {
    use domain::id::AccountId;
    use domain::post::Target;
    use uuid::Uuid;

    use super::*;

    #[test]
    fn a_version_with_other_hashtags_follows_and_one_with_other_words_stays() {
        let target = |number, text| Target {
            account: AccountId::new(Uuid::from_u128(number)),
            variant: Some(Content::text(text)),
        };
        let targets = vec![target(1, "Rye is back.\n\n#rye"), target(2, "Rye!")];
        let mut draft = Draft { base: Content::text("Rye is back."), targets, ..Draft::default() };
        retype(&mut draft, Place::Part(0), "Rye is back.", "Spelt is back.");
        let versions: Vec<String> = draft.targets.iter().flat_map(|one| &one.variant).map(Content::words).collect();
        assert_eq!(versions, ["Spelt is back.\n\n#rye", "Rye!"]);
        share_caption(&mut draft);
        assert_eq!(draft.targets[1].variant, None);
    }

    #[test]
    fn a_colleagues_change_stays() {
        let mut draft = Draft { base: Content::text("Rye is back on Friday."), ..Draft::default() };
        retype(&mut draft, Place::Part(0), "Rye is back on Monday.", "Spelt is back on Monday.");
        assert_eq!(draft.base.words(), "Spelt is back on Friday.");
    }
}
