//! Of step 2: puts the parts of promotions on their days, before the other posts get their slots.

use assistant::week::assign::is_made_from;
use assistant::week::{Post, Source};
use contract::ApiError;
use domain::document::news::Kind;
use domain::promotion::{Due, Part};
use jiff::ToSpan as _;

use super::parse::Answer;
use crate::planner::Planner;
use crate::planner::promotions::{Promoted, Promotions, Standing, nearest_in_week};
use crate::planner::slots::{self, Place, Reserved};
use crate::planner::stored::Entry;

/// A closure that is told more than this many days before its announcement is due would be forgotten.
const EARLY_DAYS: i32 = 7;

#[derive(Default)]
pub(super) struct PlacedParts {
    pub posts: Vec<(Place, Post)>,
    /// Of the promotions that those are about.
    pub sources: Vec<Source>,
}

/// Takes the parts out of `posts`, and their slots out of `places`. The posts that are left are no parts.
#[boxed::boxed]
pub(super) async fn place_parts(
    planner: &Planner,
    answer: &Answer,
    posts: &mut Vec<Post>,
    places: &mut Vec<Place>,
) -> Result<PlacedParts, ApiError> {
    let last = places.last().map_or(planner.first_day(), |place| place.slot.day());
    let promotions = planner.promotions(last).await?;
    let mut placed = PlacedParts::default();
    // the plan's week may start after a part is due
    let mut from_now = None;
    let start = slots::week(&planner.call.engine, None)?.start;
    if start < planner.around && !promotions.all.is_empty() && posts.iter().any(|post| post.part.is_some()) {
        from_now = Some(Planner::new(&planner.call, planner.call.persona(), &planner.account_ids(), start).await?);
    }
    let mut placing = Placing {
        planner: from_now.as_ref().unwrap_or(planner),
        promotions: &promotions,
        answer,
        places,
        taken: Vec::new(),
    };
    for mut post in std::mem::take(posts) {
        let found = placing.promotion_of(&post).and_then(|one| Some((one, placing.place(one, &post)?)));
        let Some((one, (part, mut place))) = found else {
            post.part = None;
            posts.push(post);
            continue;
        };
        post.part = Some(part);
        post.is_story = placing.planner.is_story(part);
        place.slot.part = Some(one.reserved(part));
        placing.places.retain(|other| other.slot.at != place.slot.at);
        placing.release(one.reserved(part), post.is_story);
        placing.taken.push(place.clone());
        placed.sources.push(one.source.clone());
        placed.posts.push((place, post));
    }
    Ok(placed)
}

struct Placing<'a> {
    planner: &'a Planner,
    promotions: &'a Promotions,
    answer: &'a Answer,
    /// Those that are still open.
    places: &'a mut Vec<Place>,
    /// By this answer's parts.
    taken: Vec<Place>,
}

impl<'a> Placing<'a> {
    fn named(&self, post: &Post) -> impl Iterator<Item = &Place> {
        self.places.iter().filter(move |place| post.is_for(place.slot.when.local))
    }

    /// The one that it quotes, or else the one whose slot and part it names: a campaign's brief isn't quoted.
    fn promotion_of(&self, post: &Post) -> Option<&'a Promoted> {
        let all = &self.promotions.all;
        let is_quoted = |one: &&Promoted| post.quotes(&one.source.topic.source.text);
        let reserved = self.named(post).find_map(|place| place.slot.part);
        let of_slot = reserved.and_then(|reserved| all.iter().find(|one| one.subject == reserved.subject));
        let names_part = reserved.is_some_and(|reserved| Some(reserved.part) == post.part);
        of_slot.filter(is_quoted).or_else(|| all.iter().find(is_quoted)).or(of_slot.filter(|_| names_part))
    }

    /// `None` if it is an ordinary post about the promotion.
    fn place(&mut self, one: &Promoted, post: &Post) -> Option<(Part, Place)> {
        let planner = self.planner;
        let is_its_draft = |entry: &&Entry| {
            !entry.post.deleted
                && entry.story_of.is_none()
                && entry
                    .planned
                    .proposals
                    .iter()
                    .any(|earlier| !earlier.model.is_empty() && is_made_from(&earlier.text, post))
        };
        if let Some(entry) = planner.history.iter().find(is_its_draft) {
            return entry.proposal.topic.part.zip(self.replacing(entry));
        }
        if self.named(post).any(|place| place.own_words().is_some_and(|own| own.subject() == Some(one.subject))) {
            return None;
        }
        // a correction replaces its post, whatever it quotes
        let has_ordinary_draft = |place: &Place| {
            let is_ordinary = |entry: &Entry| !entry.is_unwritten() && entry.proposal.topic.part.is_none();
            place.slot.part.is_none() && place.entry.as_ref().is_some_and(is_ordinary)
        };
        if post.part.is_none() && self.named(post).any(has_ordinary_draft) {
            return None;
        }
        let standing = self.promotions.standing(&planner.call.engine, one, &planner.history);
        let part = self.part_of(one, post, &standing)?;
        let is_given =
            |place: &Place| place.slot.part.is_some_and(|given| (given.subject, given.part) == (one.subject, part));
        if self.taken.iter().any(is_given) {
            return None;
        }
        let place = match standing.posts.iter().find(|(has, _)| *has == part) {
            Some((_, entry)) => {
                // an earlier week's part stays
                let is_in_plan = self.places.iter().any(|place| place.slot.at == entry.time.at);
                self.replacing(entry).filter(|_| is_in_plan || post.is_for(entry.time.local))
            }
            None => self.new_place(one, standing.missing.iter().find(|due| due.part == part)?, post),
        };
        Some((part, place?))
    }

    /// The one that its writer or its slot names. A closure's only post is its announcement.
    fn part_of(&self, one: &Promoted, post: &Post, standing: &Standing<'_>) -> Option<Part> {
        let first = standing.dues.first()?;
        let marked = post.part.and_then(|part| match part {
            _ if standing.dues.iter().any(|due| due.part == part) => Some(part),
            Part::Announce | Part::Start => Some(first.part),
            Part::Remind | Part::LastCall => None,
        });
        let mut reserved = self.named(post).filter_map(|place| place.slot.part);
        let of_slot = reserved.find(|reserved| reserved.subject == one.subject).map(|reserved| reserved.part);
        let is_early = one.promotion.kind == Kind::Closure
            && post.day.is_some_and(|day| day.saturating_add(EARLY_DAYS.days()) < first.day);
        marked.or(of_slot).or(is_early.then_some(first.part))
    }

    /// The part has gone elsewhere. A Story's time was none of the week's slots.
    fn release(&mut self, reserved: Reserved, is_story: bool) {
        self.places.retain(|place| !is_story || place.slot.part != Some(reserved));
        for place in self.places.iter_mut() {
            place.slot.part.take_if(|part| *part == reserved);
        }
    }

    /// The place of a part's draft, if this answer may replace that.
    fn replacing(&self, entry: &Entry) -> Option<Place> {
        let place = Place::from(entry.clone());
        let is_open = entry.is_untouched() && !entry.proposal.topic.is_own() && !self.answer.plan.is_about_changes();
        let is_admitted = self.answer.asked.as_ref().is_none_or(|asked| asked.admits(&place));
        let is_taken = self.taken.iter().any(|taken| taken.slot.at == place.slot.at);
        (is_open && is_admitted && !is_taken).then_some(place)
    }

    /// On the day that it was written for if that suits the part, or else where the part is due. A time outside the slots uses
    /// up the nearest free one. `None` if words such as "tomorrow" tie it to another day.
    fn new_place(&mut self, one: &Promoted, due: &Due, post: &Post) -> Option<Place> {
        let is_story = self.planner.is_story(due.part);
        let reserved = Some(one.reserved(due.part));
        let true_days = post.true_days(post.day.unwrap_or(due.day));
        let kept = self.places.iter().find(|place| place.slot.part == reserved).map(|place| place.slot.day());
        let mut days = [post.day, kept, Some(due.day)].into_iter().flatten();
        let day = days.find(|day| self.promotions.suits(due, *day) && true_days.contains(*day))?;
        let is_usable = |place: &&Place| {
            place.slot.day() == day && (place.slot.part == reserved || (place.is_spare() && !is_story))
        };
        // a writer's draft gives way only to a post that names its slot
        let is_vacant = |place: &&Place| place.entry.as_ref().is_none_or(Entry::is_unwritten);
        let known = self.named(post).find(is_usable).or_else(|| self.places.iter().filter(is_usable).find(is_vacant));
        if let Some(place) = known {
            return Some(place.clone());
        }
        let all = [self.places.as_slice(), self.taken.as_slice()].concat();
        let slot = self.planner.own_time(&Due { day, ..*due }, &all)?;
        let is_free = |place: &Place| place.entry.is_none() && (place.is_spare() || place.slot.part == reserved);
        let free = self.places.iter().enumerate().filter(|(_, place)| is_free(place));
        // the other posts keep the slots that they name
        let is_wanted = |place: &Place| {
            self.answer.plan.posts.iter().any(|other| other.text != post.text && other.is_for(place.slot.when.local))
        };
        let unwanted = free.filter(|(_, place)| !is_wanted(place)).map(|(at, place)| (at, place.slot.day()));
        if let Some(at) = nearest_in_week(day, unwanted).filter(|_| !is_story) {
            self.places.remove(at);
        }
        Some(Place { slot, entry: None })
    }
}
