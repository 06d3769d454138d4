//! Puts a card's pictures into a draft. An account that needs another size gets a variant that differs only in its pictures, so
//! sign-off and approval cover exactly the files that go out.

use std::collections::BTreeSet;

use super::CardSize;
use crate::account::Account;
use crate::document::image_card::ImageCard;
use crate::id::{AccountId, MediaId, PersonaId};
use crate::post::{Content, Draft, Image};
use crate::text::{Rule, ellipsis};

/// Where a card goes in a draft.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Spot {
    /// Only this account's text. `None` for all accounts.
    pub only: Option<AccountId>,
    /// The post of the thread that gets it.
    pub part: usize,
    /// A photo or an earlier card. If there are any, the card goes only where one of them is, and takes their place.
    pub replaces: BTreeSet<MediaId>,
}

/// The sizes that the draft's accounts need for a card of so many slides, the most needed first. Never empty.
pub fn sizes_for(draft: &Draft, accounts: &[Account], slides: usize) -> Vec<CardSize> {
    let mut sizes = sizes_for_slide(draft, accounts, 0, slides);
    for size in (1..slides.min(ImageCard::SLIDES_MAX)).flat_map(|slide| sizes_for_slide(draft, accounts, slide, slides))
    {
        if !sizes.contains(&size) {
            sizes.push(size);
        }
    }
    sizes
}

/// As [`sizes_for`], for the slide with this index.
pub fn sizes_for_slide(draft: &Draft, accounts: &[Account], slide: usize, slides: usize) -> Vec<CardSize> {
    let needed: Vec<CardSize> = receivers(draft, accounts)
        .map(|(account, content)| CardSize::for_slide(account, &content.options, slide, slides))
        .collect();
    let mut sizes: Vec<CardSize> = CardSize::ALL.into_iter().filter(|size| needed.contains(size)).collect();
    sizes.sort_by_key(|size| std::cmp::Reverse(needed.iter().filter(|other| *other == size).count()));
    if sizes.is_empty() { vec![CardSize::default()] } else { sizes }
}

/// Whose brand a card in this draft has: the draft's persona, or the only one that has its accounts.
pub fn persona_for(draft: &Draft, accounts: &[Account]) -> Option<PersonaId> {
    let owners: BTreeSet<_> = receivers(draft, accounts).flat_map(|(account, _)| &account.owners.personas).collect();
    draft.persona.or_else(|| owners.first().filter(|_| owners.len() == 1).map(|persona| **persona))
}

pub(super) fn receivers<'a>(
    draft: &'a Draft,
    accounts: &'a [Account],
) -> impl Iterator<Item = (&'a Account, &'a Content)> {
    draft.targets.iter().filter_map(move |target| {
        let account = accounts.iter().find(|account| account.id == target.account)?;
        Some((account, target.variant.as_ref().unwrap_or(&draft.base)))
    })
}

/// Changes what one account gets, or the base and every variant.
pub(super) fn change(draft: &mut Draft, only: Option<AccountId>, change: impl Fn(&mut Content)) {
    let Draft { base, targets, .. } = draft;
    if only.is_none() {
        change(base);
    }
    for target in targets.iter_mut().filter(|target| only.is_none_or(|account| account == target.account)) {
        if let Some(mut content) = target.variant.take().or_else(|| only.map(|_| base.clone())) {
            change(&mut content);
            target.variant = Some(content).filter(|content| content != base);
        }
    }
}

impl ImageCard {
    /// Each slide in its first size, with alt text that all of the draft's accounts accept.
    pub(super) fn images(&self, draft: &Draft, accounts: &[Account]) -> Vec<Image> {
        let limits = receivers(draft, accounts).map(|(account, _)| account.rules().limit(Rule::AltTextLength) as usize);
        let limit = limits.fold(Content::ALT_MAX, usize::min);
        let image = |(slide, alt): (usize, &String)| {
            Some(Image { media: self.pictures_of(slide).next()?.media, alt: ellipsis::within(alt, limit) })
        };
        self.alts.iter().enumerate().filter_map(image).collect()
    }

    /// Adds the card to a draft, and gives each account its size.
    pub fn place(&self, draft: &mut Draft, accounts: &[Account], spot: &Spot) {
        let images = self.images(draft, accounts);
        change(draft, spot.only, |content| {
            let last = content.parts.len().saturating_sub(1);
            let is_replaced = |image: &Image| spot.replaces.contains(&image.media);
            for (index, part) in content.parts.iter_mut().enumerate() {
                let is_new = spot.replaces.is_empty() && index == spot.part.min(last);
                if let Some(at) = part.images.iter().position(is_replaced).or(is_new.then_some(part.images.len())) {
                    part.images.retain(|image| !is_replaced(image));
                    part.images.splice(at..at, images.iter().cloned());
                }
            }
        });
        self.resize(draft, accounts);
    }

    /// Gives each account that shows this card its own size, as far as that has been drawn. A cropped copy stays as it is.
    pub fn resize(&self, draft: &mut Draft, accounts: &[Account]) {
        if self.size.is_some() {
            return;
        }
        let show = |content: &mut Content, size: &dyn Fn(usize) -> CardSize| {
            for image in content.parts.iter_mut().flat_map(|part| &mut part.images) {
                let slide = self.picture(image.media).map(|picture| picture.slide);
                if let Some(sized) = slide.and_then(|slide| self.pictures_of(slide).find(|one| one.size == size(slide)))
                {
                    image.media = sized.media;
                }
            }
        };
        let slides = self.slides.len();
        let common: Vec<CardSize> =
            (0..slides).filter_map(|slide| sizes_for_slide(draft, accounts, slide, slides).first().copied()).collect();
        show(&mut draft.base, &|slide| common.get(slide).copied().unwrap_or_default());
        for account in accounts {
            change(draft, Some(account.id), |content| {
                let options = content.options.clone();
                show(content, &|slide| CardSize::for_slide(account, &options, slide, slides));
            });
        }
    }

    /// The sizes that accounts need instead of those that they show of this card.
    pub fn wanted_sizes(&self, draft: &Draft, accounts: &[Account]) -> BTreeSet<CardSize> {
        let wanted = receivers(draft, accounts).filter(|_| self.size.is_none()).flat_map(|(account, content)| {
            content.pictures().filter_map(|media| self.picture(media)).filter_map(move |shown| {
                let size = CardSize::for_slide(account, &content.options, shown.slide, self.slides.len());
                (shown.size != size).then_some(size)
            })
        });
        wanted.collect()
    }
}
