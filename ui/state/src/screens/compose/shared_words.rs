//! A version that has the shared words, with other closing links, hashtags or line breaks, follows an edit under "All accounts".

use domain::id::AccountId;
use domain::post::{Content, Draft};
use domain::text::closing::{self, is_hashtag, same_words};

use super::edit::{Change, Edit, Layer, change, own_text};

fn has_words_of(own: &Content, base: &Content) -> bool {
    own.parts.len() == base.parts.len()
        && own.parts.iter().zip(&base.parts).all(|(own, base)| same_words(&own.text, &base.text))
}

/// A version that is exactly the base for a moment was written for itself, and doesn't follow.
fn follows(own: &Content, base: &Content) -> bool {
    own != base && has_words_of(own, base)
}

pub(super) fn has_followers(draft: &Draft) -> bool {
    draft.targets.iter().filter_map(|target| target.variant.as_ref()).any(|own| follows(own, &draft.base))
}

/// The accounts whose words an edit under "All accounts" doesn't reach.
pub fn with_other_words(draft: &Draft) -> Vec<AccountId> {
    let differs = |own: &Content| !has_words_of(own, &draft.base);
    let targets = draft.targets.iter().filter(|target| target.variant.as_ref().is_some_and(differs));
    targets.map(|target| target.account).collect()
}

/// Gives the shared words to all of them. They keep their options, and where the parts match, their images, links and hashtags.
pub fn share(draft: &Draft) -> Edit {
    let shared = |account| {
        let mut own = own_text(draft, account)?.clone();
        if own.parts.len() == draft.base.parts.len() {
            for (own, base) in own.parts.iter_mut().zip(&draft.base.parts) {
                own.text = match closing::split(&own.text) {
                    (words, closing) if words.is_empty() || closing.trim().is_empty() => base.text.clone(),
                    (_, closing) => format!("{}{closing}", closing::split(&base.text).0),
                };
            }
        } else {
            own.parts.clone_from(&draft.base.parts);
        }
        Some(own).filter(|own| *own != draft.base)
    };
    let accounts = with_other_words(draft).into_iter();
    Edit::Contents(accounts.map(|account| (Layer::Account(account), shared(account))).collect())
}

/// Repeats a change of `base` in a version that follows it. A setting that the version has made for itself stays.
/// Returns whether it was repeated.
pub(super) fn follow(own: &mut Content, base: &Content, wanted: &Change) -> bool {
    if !follows(own, base) {
        return false;
    }
    let has_comment = own.first_comment == base.first_comment;
    let applies = match wanted {
        Change::Mend { part, .. } if *part == base.parts.len() => has_comment,
        Change::Text { .. }
        | Change::Split { .. }
        | Change::Number(_)
        | Change::Rewrite { .. }
        | Change::Mend { .. }
        | Change::MoveLink { .. }
        | Change::Join { .. } => {
            rewrite(own, base, wanted);
            return true;
        }
        Change::InsertPart { .. } | Change::RemovePart { .. } | Change::MovePart { .. } => true,
        Change::FirstComment(_) | Change::RemoveComment => has_comment,
        Change::Wait { part, .. } => {
            own.parts.get(*part).map(|it| it.wait_s) == base.parts.get(*part).map(|it| it.wait_s)
        }
        Change::Card { part, .. } => {
            own.parts.get(*part).map(|it| &it.card) == base.parts.get(*part).map(|it| &it.card)
        }
        Change::CardRead { part, .. } => own.parts.get(*part).is_some_and(|part| part.card.is_none()),
        Change::Warning(_) => own.content_warning == base.content_warning,
        Change::Visibility(_) => own.visibility == base.visibility,
        Change::Language(_) => own.language == base.language,
        Change::Option { network, key, .. } => own.options.get(*network, key) == base.options.get(*network, key),
        _ => false,
    };
    if applies {
        change(own, wanted.clone());
    }
    applies
}

/// Makes the change on the base's texts, and then puts back what was the version's own.
fn rewrite(own: &mut Content, base: &Content, wanted: &Change) {
    let pairs = own.parts.iter_mut().zip(&base.parts);
    let mut before: Vec<(&str, String)> =
        pairs.map(|(own, base)| (base.text.as_str(), std::mem::replace(&mut own.text, base.text.clone()))).collect();
    change(own, wanted.clone());
    let mut last_changed = None;
    for part in &mut own.parts {
        match before.iter().position(|(shared, _)| *shared == part.text) {
            Some(place) => part.text = before.remove(place).1,
            None => last_changed = Some(part),
        }
    }
    if let Some((part, (shared, own))) = last_changed.zip(before.pop()) {
        part.text = merged(shared, &own, &part.text);
    }
}

/// What becomes of `own` when the shared text goes from `old` to `new`.
fn merged(old: &str, own: &str, new: &str) -> String {
    if own == old {
        return new.to_owned();
    }
    let [old, own, new] = [old, own, new].map(closing::split);
    let mut text = merged_words(old.0, own.0, new.0);
    let (old, own, new) = (spaced(old.1), spaced(own.1), spaced(new.1));
    let find = |list: &[(&'_ str, &'_ str)], word: &str| list.iter().position(|(_, other)| *other == word);
    // a version without the shared link or hashtags gets no others, unless they are part of its last sentence
    let omits = |tags: bool| old.iter().any(|(_, word)| is_hashtag(word) == tags && find(&own, word).is_none());
    let inline = new.iter().take_while(|(space, _)| !space.contains('\n')).count();
    let shared = new.iter().enumerate().filter_map(|(place, &(space, word))| match find(&own, word) {
        Some(at) => own.get(at).copied(),
        None => (find(&old, word).is_none() && (place < inline || !omits(is_hashtag(word)))).then_some((space, word)),
    });
    let is_extra = |(_, word): &(&str, &str)| find(&old, word).is_none() && find(&new, word).is_none();
    let (leading, trailing) = own.split_at(own.iter().position(|one| !is_extra(one)).unwrap_or(0));
    let all = leading.iter().copied().chain(shared).chain(trailing.iter().copied().filter(is_extra));
    for (place, (space, word)) in all.enumerate() {
        let first = own.first().filter(|_| place == 0 && !space.contains('\n') && find(&own, word).is_some());
        let space = first.map_or(space, |(space, _)| space);
        text.push_str(if space.is_empty() && !text.is_empty() { "\n\n" } else { space });
        text.push_str(word);
    }
    text
}

/// The new words, with the version's white space around all that didn't change. `old` and `own` have the same words.
fn merged_words(old: &str, own: &str, new: &str) -> String {
    if own == old {
        return new.to_owned();
    }
    let [old, own, new] =
        [old, own, new].map(|text| spaced(text).into_iter().flat_map(<[&str; 2]>::from).collect::<Vec<_>>());
    let head = old.iter().zip(&new).take_while(|(old, new)| old == new).count();
    let ends = old.iter().skip(head).rev().zip(new.iter().skip(head).rev());
    let tail = ends.take_while(|(old, new)| old == new).count();
    let changed = new.iter().take(new.len() - tail).skip(head);
    own.iter().take(head).chain(changed).chain(own.iter().skip(old.len() - tail)).copied().collect()
}

/// Each word with the white space before it.
fn spaced(mut text: &str) -> Vec<(&str, &str)> {
    let mut words = Vec::new();
    while let Some(start) = text.find(|letter: char| !letter.is_whitespace()) {
        let (space, rest) = text.split_at(start);
        let (word, rest) = rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
        words.push((space, word));
        text = rest;
    }
    words
}

#[cfg(test)]
mod tests {
    use domain::id::MediaId;
    use domain::post::{Image, Target};

    use super::*;
    use crate::screens::compose::edit::{edit, take_back};
    use crate::screens::compose::sample::account;

    const LINK: &str = "https://ada.example/rye";

    fn post(base: &str, versions: &[&str]) -> Draft {
        let target =
            |(own, number): (&&str, u128)| Target { account: account(number), variant: Some(Content::text(*own)) };
        Draft { base: Content::text(base), targets: versions.iter().zip(1..).map(target).collect(), ..Draft::default() }
    }

    fn for_all(post: &mut Draft, change: Change) -> Option<Edit> {
        edit(post, Edit::In { layer: Layer::Base, change })
    }

    fn write(post: &mut Draft, text: &str) {
        for_all(post, Change::Text { part: 0, text: text.into() });
    }

    /// Types `letters` one by one between two texts.
    fn type_in(post: &mut Draft, before: &str, letters: &str, after: &str) {
        let mut typed = before.to_owned();
        for letter in letters.chars() {
            typed.push(letter);
            write(post, &format!("{typed}{after}"));
        }
    }

    fn texts(post: &Draft, number: u128) -> Vec<&str> {
        Layer::Account(account(number)).content(post).parts.iter().map(|part| part.text.as_str()).collect()
    }

    #[test]
    fn an_edit_reaches_versions_that_differ_in_links_hashtags_and_line_breaks() {
        let closing = format!("\n\n{LINK}");
        let tagged = format!("Rye is back. It costs £4.{closing}\n\n#rye");
        let mut post = post(
            &format!("Rye is back. It costs £4.{closing}"),
            &["Rye is back.\n\nIt costs £4.\n\n#rye #bread", &tagged, "Rye: £4."],
        );
        type_in(&mut post, "Rye is back. It costs £4", ".50 at example.com", &closing);
        assert_eq!(texts(&post, 1), ["Rye is back.\n\nIt costs £4.50 at example.com\n\n#rye #bread"]);
        assert_eq!(texts(&post, 2), [format!("Rye is back. It costs £4.50 at example.com{closing}\n\n#rye")]);
        assert_eq!((texts(&post, 3), with_other_words(&post)), (vec!["Rye: £4."], vec![account(3)]));

        write(&mut post, "");
        type_in(&mut post, "", "Closed until spring. #break", "");
        assert_eq!(texts(&post, 1), ["Closed until spring. #break\n\n#rye #bread"]);
        assert_eq!(texts(&post, 2), ["Closed until spring. #break\n\n#rye"]);
    }

    #[test]
    fn a_corrected_link_reaches_only_the_versions_that_had_it() {
        let base = format!("Rye.\n\n{LINK}");
        let mut post = post(&base, &["Rye.\n\n#rye", &format!("{base}\n\n#rye")]);
        type_in(&mut post, &base, "-loaf", "");
        assert_eq!(texts(&post, 1), ["Rye.\n\n#rye"]);
        assert_eq!(texts(&post, 2), [format!("{base}-loaf\n\n#rye")]);
    }

    #[test]
    fn a_thread_and_settings_follow_and_are_undone() {
        let mut post = post("Rye. Spelt.", &["Rye. Spelt. #bread"]);
        for_all(&mut post, Change::Split { part: 0, at: Some(4) });
        for_all(&mut post, Change::FirstComment("Order now".into()));
        assert_eq!(texts(&post, 1), ["Rye.", "Spelt. #bread"]);
        assert_eq!(own_text(&post, account(1)).unwrap().first_comment, "Order now");
        let before = post.clone();
        let undo = for_all(&mut post, Change::Join { part: 1 }).unwrap();
        assert_eq!(texts(&post, 1), ["Rye.\n\nSpelt. #bread"]);
        let after = post.clone();
        take_back(&mut post, undo, &after);
        assert_eq!(post, before);
    }

    #[test]
    fn sharing_the_text_keeps_a_versions_picture_and_hashtags_and_can_be_undone() {
        let mut post = post("Closed until spring.", &["Rye: £4.\n\n#rye", "Rye: £4."]);
        let tall = Image { media: MediaId::of(b"tall"), alt: String::new() };
        post.targets[0].variant.as_mut().unwrap().parts[0].images.push(tall.clone());
        let (before, sharing) = (post.clone(), share(&post));
        let undo = edit(&mut post, sharing).unwrap();
        assert_eq!(texts(&post, 1), ["Closed until spring.\n\n#rye"]);
        assert_eq!(own_text(&post, account(1)).unwrap().parts[0].images, [tall]);
        assert_eq!((own_text(&post, account(2)), with_other_words(&post)), (None, vec![]));
        edit(&mut post, undo);
        assert_eq!(post, before);
    }

    #[test]
    fn a_version_goes_on_following_whatever_is_typed() {
        let pieces = ["#", "rye", " ", "\n\n", "a.com", LINK, "é", ".", "1", " #bread"];
        let mut seed = 7_usize;
        let mut next = |below: usize| {
            seed = seed.wrapping_mul(1_103_515_245).wrapping_add(12_345) % (1 << 31);
            (seed >> 8) % below
        };
        for _ in 0..300 {
            let mut post = post(&format!("Rye is back.\n\n{LINK}"), &["Rye\nis back.\n\n#bread #own"]);
            for _ in 0..8 {
                let text: String = (0..next(8)).map(|_| pieces[next(pieces.len())]).collect();
                write(&mut post, &text);
                assert_eq!(with_other_words(&post), [], "{text:?}: {:?}", texts(&post, 1));
                assert!(texts(&post, 1)[0].contains("#own"), "{text:?}");
            }
        }
    }
}
