//! Images that give way to others, and accounts whose text differs only in which images it shows.

use domain::id::{AccountId, MediaId};
use domain::post::{Content, Draft, Image, Target};

use super::edit::{Change, Edit, Layer, change, content_mut, settle};
use super::uploads::moved;
use super::{shared_images, shared_words};

/// One image that gives way to another; its description stays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Swap {
    pub layer: Layer,
    pub from: MediaId,
    pub to: MediaId,
    /// Part and image, if only one place is meant; another one with this image if it moved away meanwhile.
    pub at: Option<(usize, usize)>,
}

/// Nothing but the images that it shows differs: others in the places of these, or only the first of them. A text that is the same for
/// a moment was written for itself: it follows nothing.
pub fn follows(own: &Content, base: &Content) -> bool {
    if own == base {
        return false;
    }
    let mut alike = own.clone();
    for (part, of_base) in alike.parts.iter_mut().zip(&base.parts) {
        let (images, all) = (&mut part.images, &of_base.images);
        if images.len() < all.len() && !are_first(images, all) {
            return false;
        }
        for (image, of_base) in images.iter_mut().zip(all) {
            image.media = of_base.media;
        }
        images.extend(all.iter().skip(images.len()).cloned());
    }
    alike == *base
}

/// Each stands where it stands among `all`, or in the place of another one.
fn are_first(images: &[Image], all: &[Image]) -> bool {
    let is_elsewhere = |image: &Image| all.iter().any(|other| other.media == image.media);
    !images.is_empty()
        && images.iter().zip(all).all(|(image, of_all)| image.media == of_all.media || !is_elsewhere(image))
}

/// The accounts that a change of the base goes to as well.
pub fn followers(draft: &Draft, layer: Layer, wanted: &Change) -> Vec<AccountId> {
    // a whole text brings its own images
    if layer != Layer::Base || matches!(wanted, Change::Replace(_)) {
        return Vec::new();
    }
    let following = |target: &&Target| target.variant.as_ref().is_some_and(|own| follows(own, &draft.base));
    draft.targets.iter().filter(following).map(|target| target.account).collect()
}

/// Changes the base and what follows it. Undone by whole texts: each has images of its own.
pub fn in_all(draft: &mut Draft, followers: &[AccountId], wanted: &Change) -> Option<Edit> {
    let before = contents(draft);
    let base = draft.base.clone();
    let inverse = change(&mut draft.base, wanted.clone());
    for account in with_own_text(draft).into_iter().filter(|account| !followers.contains(account)) {
        let layer = Layer::Account(account);
        let Some(own) = content_mut(draft, layer) else { continue };
        if let Some(wanted) = shared_images::translate(wanted, &base, own) {
            change(own, wanted);
            settle(draft, layer);
        } else if shared_words::follow(own, &base, wanted) {
            settle(draft, layer);
        }
    }
    for account in followers {
        let layer = Layer::Account(*account);
        if let Some(own) = content_mut(draft, layer) {
            change_along(own, &base, wanted);
        }
        settle(draft, layer);
    }
    inverse.map(|_| Edit::Contents(before))
}

fn with_own_text(draft: &Draft) -> Vec<AccountId> {
    draft.targets.iter().filter(|target| target.variant.is_some()).map(|target| target.account).collect()
}

/// Every text as it is now, for an undo.
pub(super) fn contents(draft: &Draft) -> Vec<(Layer, Option<Content>)> {
    let own = draft.targets.iter().map(|target| (Layer::Account(target.account), target.variant.clone()));
    std::iter::once((Layer::Base, Some(draft.base.clone()))).chain(own).collect()
}

/// Changes a text that follows `base`. Where it shows only the first images, it shows as many afterwards.
fn change_along(own: &mut Content, base: &Content, wanted: &Change) {
    let was = own.clone();
    for (part, of_base) in own.parts.iter_mut().zip(&base.parts) {
        part.images.extend(of_base.images.iter().skip(part.images.len()).cloned());
    }
    let whole = own.clone();
    change(own, wanted.clone());
    if *own == whole {
        *own = was;
        return;
    }
    for (place, (part, whole)) in was.parts.iter().zip(&whole.parts).enumerate() {
        let is_gone = matches!(wanted, Change::RemovePart { part } if *part == place);
        if part.images.len() < whole.images.len()
            && !is_gone
            && let Some(now) = own.parts.get_mut(moved(place, wanted))
        {
            now.images.truncate(part.images.len());
        }
    }
}

/// Shows only the first images of a part; answers with what brings the others back.
pub fn keep(draft: &mut Draft, part: usize, kept: Vec<(Layer, usize)>) -> Option<Edit> {
    let rest = |(layer, count): &(Layer, usize)| {
        let images = &layer.content(draft).parts.get(part)?.images;
        Some((*layer, images.get(*count..)?.to_vec()))
    };
    let images: Vec<(Layer, Vec<Image>)> = kept.iter().filter_map(rest).collect();
    for (layer, count) in kept {
        if let Some(part) = content_mut(draft, layer).and_then(|content| content.parts.get_mut(part)) {
            part.images.truncate(count);
        }
        settle(draft, layer);
    }
    (!images.is_empty()).then_some(Edit::Append { part, images })
}

/// Parts and images where a file stands. `at`: if only one place is meant; another one with this file if it moved away meanwhile.
pub fn places(shown: &Content, media: MediaId, at: Option<(usize, usize)>) -> Vec<(usize, usize)> {
    let all = shown.parts.iter().enumerate().flat_map(|(place, part)| {
        let images = part.images.iter().enumerate().filter(|(_, image)| image.media == media);
        images.map(move |(image, _)| (place, image))
    });
    let places: Vec<(usize, usize)> = all.collect();
    let Some(at) = at else { return places };
    let one = if places.contains(&at) { Some(at) } else { places.first().copied() };
    one.into_iter().collect()
}

/// A swap in the base also reaches the accounts that have their own text and the same image.
pub fn swap_all(draft: &mut Draft, mut swaps: Vec<Swap>) -> Option<Edit> {
    let in_base: Vec<MediaId> = swaps.iter().filter(|swap| swap.layer == Layer::Base).map(|swap| swap.from).collect();
    // an account's own replacement for a shared image comes first, or the shared image would be gone by then
    swaps.sort_by_key(|swap| swap.layer == Layer::Base || !in_base.contains(&swap.from));
    let before = contents(draft);
    let (mut back, mut is_shared) = (Vec::new(), false);
    for wanted in swaps {
        let undo = swap(draft, wanted.clone());
        if wanted.layer == Layer::Base && !undo.is_empty() {
            for layer in with_own_text(draft).into_iter().map(Layer::Account) {
                is_shared = true;
                swap(draft, Swap { layer, ..wanted.clone() });
                settle(draft, layer);
            }
        }
        back.extend(undo);
    }
    back.reverse();
    (!back.is_empty()).then_some(if is_shared { Edit::Contents(before) } else { Edit::Swap(back) })
}

/// Answers with what brings each of the images back.
fn swap(draft: &mut Draft, wanted: Swap) -> Vec<Swap> {
    let Swap { layer, from, to, at } = wanted;
    let places = places(layer.content(draft), from, at);
    // an account that only inherits gets no text of its own for nothing
    if places.is_empty() || from == to {
        return Vec::new();
    }
    let Some(content) = content_mut(draft, layer) else { return Vec::new() };
    for (part, image) in &places {
        if let Some(image) = content.parts.get_mut(*part).and_then(|part| part.images.get_mut(*image)) {
            image.media = to;
        }
    }
    settle(draft, layer);
    places.into_iter().map(|at| Swap { layer, from: to, to: from, at: Some(at) }).collect()
}

#[cfg(test)]
mod tests {
    use domain::post::{Image, Part};
    use uuid::Uuid;

    use super::*;
    use crate::screens::compose::edit::{edit, own_text};

    fn account(number: u128) -> AccountId {
        AccountId::new(Uuid::from_u128(number))
    }

    fn texts(content: &Content) -> Vec<&str> {
        content.parts.iter().map(|part| part.text.as_str()).collect()
    }

    fn inside(layer: Layer, change: Change) -> Edit {
        Edit::In { layer, change }
    }

    fn pictured(names: &[&[u8]]) -> Draft {
        let image = |name: &&[u8]| Image { media: MediaId::of(name), alt: "A loaf".into() };
        let part = Part { text: "Rye".into(), images: names.iter().map(image).collect(), ..Part::default() };
        let mut post = Draft { base: Content { parts: vec![part], ..Content::default() }, ..Draft::default() };
        for number in [1, 2] {
            edit(&mut post, Edit::Toggle(account(number)));
        }
        post
    }

    fn shown(content: &Content) -> Vec<MediaId> {
        content.parts.iter().flat_map(|part| &part.images).map(|image| image.media).collect()
    }

    #[test]
    fn an_image_of_its_own_does_not_cut_an_account_off_from_the_text() {
        let (mut post, instagram) = (pictured(&[b"loaf", b"oven"]), Layer::Account(account(1)));
        let (loaf, oven, crop) = (MediaId::of(b"loaf"), MediaId::of(b"oven"), MediaId::of(b"crop"));
        let whole = post.clone();
        let swapping = Edit::Swap(vec![Swap { layer: instagram, from: loaf, to: crop, at: None }]);
        let back = edit(&mut post, swapping.clone()).unwrap();
        assert_eq!((shown(&post.base), shown(instagram.content(&post))), (vec![loaf, oven], vec![crop, oven]));
        assert_eq!(own_text(&post, account(2)), None, "whom the image suits keeps it");
        assert_eq!(instagram.content(&post).parts[0].images[0].alt, "A loaf");
        edit(&mut post, back.clone());
        assert_eq!(post, whole, "and inherits again");

        edit(&mut post, swapping);
        edit(&mut post, inside(Layer::Base, Change::Text { part: 0, text: "Rye bread".into() }));
        edit(&mut post, inside(Layer::Base, Change::Alt { part: 0, image: 1, alt: "The oven".into() }));
        edit(&mut post, inside(Layer::Base, Change::Split { part: 0, at: Some(3) }));
        assert_eq!(texts(instagram.content(&post)), ["Rye", "bread"]);
        assert_eq!(instagram.content(&post).parts[0].images[1].alt, "The oven");
        // what is taken away in both comes back in both, each with its image
        let before = post.clone();
        let undo = edit(&mut post, inside(Layer::Base, Change::RemoveImage { part: 0, image: 0 })).unwrap();
        assert_eq!(own_text(&post, account(1)), None, "nothing differs any more");
        edit(&mut post, undo);
        assert_eq!(post, before);
        // typed for this account alone, it stands for itself
        edit(&mut post, inside(instagram, Change::Text { part: 0, text: "Only here".into() }));
        edit(&mut post, inside(Layer::Base, Change::Text { part: 0, text: "For all".into() }));
        assert_eq!(texts(instagram.content(&post)), ["Only here", "bread"]);
        // the way back of the image loses no word
        edit(&mut post, back);
        assert_eq!(
            (texts(instagram.content(&post))[0], shown(instagram.content(&post))),
            ("Only here", vec![loaf, oven])
        );
    }

    #[test]
    fn a_text_of_its_own_stays_when_the_shared_one_says_the_same_for_a_moment() {
        let mut post = pictured(&[b"loaf"]);
        let type_all = |post: &mut Draft, text: &str| {
            edit(post, inside(Layer::Base, Change::Text { part: 0, text: text.into() }));
        };
        edit(&mut post, inside(Layer::Account(account(1)), Change::Text { part: 0, text: "Rye!".into() }));
        type_all(&mut post, "Rye!");
        type_all(&mut post, "Rye! Fresh today");
        assert_eq!(texts(Layer::Account(account(1)).content(&post)), ["Rye!"]);
        assert_eq!(texts(Layer::Account(account(2)).content(&post)), ["Rye! Fresh today"]);
    }

    #[test]
    fn only_the_place_that_was_meant_gets_the_other_image() {
        let mut post = pictured(&[b"loaf", b"loaf"]);
        let (loaf, crop) = (MediaId::of(b"loaf"), MediaId::of(b"crop"));
        let swap = |at| Edit::Swap(vec![Swap { layer: Layer::Base, from: loaf, to: crop, at }]);
        let back = edit(&mut post, swap(Some((0, 1)))).unwrap();
        assert_eq!(shown(&post.base), [loaf, crop]);
        edit(&mut post, swap(Some((0, 1))));
        assert_eq!(shown(&post.base), [crop, crop], "it was moved meanwhile");
        assert_eq!(edit(&mut post, swap(Some((7, 7)))), None, "it is gone");
        edit(&mut post, back);
        assert_eq!(shown(&post.base), [crop, loaf]);
    }
}
