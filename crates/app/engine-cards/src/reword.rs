//! Changes the same words in a post's texts, alt texts, polls, cards, slides and Reels.

use std::collections::{BTreeMap, BTreeSet};

use contract::ApiError;
use domain::id::PostId;
use domain::image_cards::Slide;
use domain::network::options::OptionValue;
use domain::post::{Content, Draft, Image};
use engine_core::dispatch::Call;

use crate::change::is_generated;
use crate::draw::described_alt_text;
use crate::planned::Reason;
use crate::recipe::Recipe;
use crate::reel::{self, Wish};
use crate::render::Destination;
use crate::swap::{Shown, Swap, images};

/// Gives a text's new wording.
type Reword<'a> = &'a (dyn Fn(&str) -> String + Sync);

/// A post whose cards and Reels are drawn again, and that isn't saved yet.
pub struct Reworded {
    swap: Swap,
    /// The Reel that the post waits for, in the new wording.
    wish: Option<Wish>,
}

impl std::fmt::Debug for Reworded {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Reworded").finish_non_exhaustive()
    }
}

impl Reworded {
    /// # Errors
    /// The post doesn't exist, or a card or a Reel can't be drawn.
    #[boxed::boxed]
    pub async fn new(call: &Call, post: PostId, reword: Reword<'_>) -> Result<Self, ApiError> {
        let to = Destination::of(call, Some(post), &[]).await?;
        let cards = Shown::in_draft(&call.engine, &to.draft).await?;
        let mut swap = Swap::new(to);
        let mut followed: BTreeSet<String> = BTreeSet::new();
        for old in &cards {
            let recipe = reworded_card(old, reword);
            if recipe.card.slides != old.recipe.card.slides {
                let mut alts = BTreeMap::new();
                for image in images(&swap.to.draft) {
                    if let Some(alt) = followed_alt(image, old, &recipe, reword)? {
                        alts.insert((image.media, image.alt.clone()), swap.shortened(&alt));
                    }
                }
                for image in swap.images_mut() {
                    if let Some(alt) = alts.get(&(image.media, image.alt.clone())) {
                        image.alt.clone_from(alt);
                    }
                }
                followed.extend(alts.into_values());
                swap.card(&call.for_persona(old.recipe.card.persona).await?, old, recipe).await?;
            }
        }
        for old in reel::all_shown_by(&call.engine, &swap.to.draft).await? {
            let script = reel::reworded(&old.script, reword);
            if script != old.script {
                reel::remake(call, &mut swap, &old, script, old.look).await?;
            }
        }
        let mut wish = reel::pending(&call.engine, &call.engine.live_post(post).await?).await?;
        if let Some(wish) = &mut wish {
            wish.render.script = reel::reworded(&wish.render.script, reword);
            // a person has now worked on the draft, which would stop the plan's render
            wish.render.planned = false;
            for content in wish.joining.iter_mut().filter_map(|target| target.variant.as_mut()) {
                reword_content(content, reword);
            }
        }
        // a fix may contain the words that it replaces
        let reword_once = |text: &str| if followed.contains(text) { text.to_owned() } else { reword(text) };
        let Draft { base, targets, .. } = &mut swap.to.draft;
        for content in std::iter::once(base).chain(targets.iter_mut().filter_map(|target| target.variant.as_mut())) {
            reword_content(content, &reword_once);
        }
        Ok(Self { swap, wish })
    }

    pub const fn draft(&self) -> &Draft {
        &self.swap.to.draft
    }

    /// Returns what undoes it, newest first.
    ///
    /// # Errors
    /// The post was changed meanwhile.
    pub async fn save(self, call: &Call) -> Result<Vec<u64>, ApiError> {
        let undo = self.swap.save(call, Reason::Words).await?.undo;
        if let Some(wish) = self.wish {
            reel::restart(call, wish).await;
        }
        Ok(undo)
    }
}

/// The image's alt text for the `new` card. `None` if it shows no slide of the `old` one, or the user wrote its alt text.
fn followed_alt(image: &Image, old: &Shown, new: &Recipe, reword: Reword<'_>) -> Result<Option<String>, ApiError> {
    let card = &old.recipe.card;
    let Some(picture) = old.pictures.iter().find(|picture| picture.media == image.media) else { return Ok(None) };
    let index = picture.slide;
    let Some((before, after)) = card.slides.get(index).zip(new.card.slides.get(index)) else { return Ok(None) };
    let start = described_alt_text(before, "")?;
    if let Some(description) = image.alt.strip_prefix(start.as_str()) {
        return described_alt_text(after, &reword(description)).map(Some);
    }
    let is_its_own = card.alts.get(index).is_some_and(|alt| is_generated(&image.alt, alt));
    Ok(new.card.alts.get(index).filter(|_| is_its_own).cloned())
}

/// A price that is struck through is meant to differ, and stays.
fn reworded_card(old: &Shown, reword: Reword<'_>) -> Recipe {
    let mut recipe = old.undrawn();
    for (position, slide) in recipe.card.slides.iter_mut().enumerate() {
        reword_lead(slide, recipe.card.alts.get_mut(position), reword);
    }
    let fields = recipe.card.slides.iter_mut().flat_map(|slide| &mut slide.fields);
    let texts = fields.filter(|(id, _)| id.as_str() != Slide::OLD_PRICE).map(|(_, text)| text);
    let stressed = recipe.design.designs.iter_mut().map(|design| &mut design.stress);
    for text in texts.chain(&mut recipe.card.alts).chain(stressed) {
        *text = reword(text);
    }
    recipe
}

/// A price or a figure has a field of its own, but is checked in one sentence with the headline.
fn reword_lead(slide: &mut Slide, alt: Option<&mut String>, reword: Reword<'_>) {
    let statements = slide.statements();
    let Some(old_lead) = statements.lines().next() else { return };
    let new_lead = reword(old_lead);
    if new_lead == old_lead {
        return;
    }
    let change = ["price", "figure"].into_iter().find_map(|id| {
        let old = slide.fields.get(id).filter(|old| reword(old) == **old)?;
        let (before, after) = old_lead.rsplit_once(old.as_str())?;
        Some((id, old.clone(), new_lead.strip_prefix(before)?.strip_suffix(after)?.to_owned()))
    });
    let Some((id, old, new)) = change else { return };
    if let Some(alt) = alt {
        *alt = alt.replace(&old, &new);
    }
    slide.fields.insert(id.to_owned(), new);
}

fn reword_content(content: &mut Content, reword: Reword<'_>) {
    for part in &mut content.parts {
        for text in std::iter::once(&mut part.text).chain(part.images.iter_mut().map(|image| &mut image.alt)) {
            *text = reword(text);
        }
    }
    content.first_comment = reword(&content.first_comment);
    let options = content.options.clone();
    let is_shown = |text: &String| options.texts().any(|shown| shown == text);
    for (network, key, value) in options.iter().filter(|(.., value)| value.texts().iter().any(is_shown)) {
        let value = match value {
            OptionValue::Text(text) => OptionValue::Text(reword(text)),
            OptionValue::List(entries) => OptionValue::List(entries.iter().map(|entry| reword(entry)).collect()),
            OptionValue::Number(_) => continue,
        };
        content.options.set(network, key, Some(value));
    }
}
