//! Step 3: compares each post with its sources, with the other posts and with its accounts' limits.

use std::sync::Arc;

use assistant::news::with_news_quoted;
use assistant::week::looks::{self, Lapse, Remarks};
use assistant::week::pasted::polishes;
use assistant::week::{Checked, Checker, Post, Week};
use contract::ApiError;
use contract::assistant::Problem;
use contract::week_plan::Topic;
use engine_core::blocking::blocking;
use jiff::civil::DateTime;

use crate::planner::slots::{Place, Reserved};

/// A post with its slot and what the checks found.
pub(in crate::planner) struct Placed {
    pub place: Place,
    pub post: Post,
    pub checked: Checked,
}

pub(in crate::planner) struct CheckedPlan {
    pub week: Arc<Week>,
    pub remarks: Remarks,
    /// In the order of their times.
    pub placed: Vec<Placed>,
    /// The posts that would have displaced the owner's own words.
    pub left_out: Vec<Post>,
}

/// Checks each post for its slot's day.
#[boxed::boxed]
pub(in crate::planner) async fn check(
    week: Arc<Week>,
    remarks: Remarks,
    posts: Vec<(Place, Post)>,
) -> Result<CheckedPlan, ApiError> {
    blocking(move || {
        let checker = Checker::new(&week);
        let mut plan = CheckedPlan { week: Arc::clone(&week), remarks, placed: Vec::new(), left_out: Vec::new() };
        for (place, post) in posts {
            plan.add(&checker, place, post);
        }
        plan.check_pictures();
        plan
    })
    .await
}

impl CheckedPlan {
    fn add(&mut self, checker: &Checker<'_>, place: Place, mut post: Post) {
        let own = place.own_words().filter(|_| !self.week.is_piece);
        if let Some(own) = &own {
            if !polishes(&post, own) {
                self.left_out.push(post);
                return;
            }
            bind_to_own_words(&self.week, &place, own, &mut post);
        }
        let mut earlier: Vec<&str> = self.placed.iter().map(|one| one.post.text.as_str()).collect();
        if post.part.is_some() {
            earlier.extend(self.week.written_parts.iter().map(String::as_str));
        }
        let mut checked = checker.check(&post, place.slot.day(), &earlier);
        // the owner's news is true even if the writer forgot to quote it
        let quoting = with_news_quoted(&self.week, &post).filter(|_| !checked.problems.is_empty());
        let rechecked = quoting.map(|quoting| checker.check(&quoting, place.slot.day(), &earlier));
        if let Some(better) = rechecked.filter(|again| again.problems.len() < checked.problems.len()) {
            checked = better;
        }
        checked.topic.item = checked.topic.item.or_else(|| self.week.item_quoted_by(&post));
        let is_part = |reserved: &Reserved| post.part.is_some() || checked.topic.subject() == Some(reserved.subject);
        let reserved = place.slot.part.filter(is_part);
        match (own, reserved) {
            (Some(own), _) => checked.topic = Topic { source: checked.topic.source, ..own },
            // the parts of a promotion share their topic
            (None, Some(reserved)) => checked.topic.make_part(reserved.subject, reserved.part),
            (None, None) => self.check_repeat(&place, &post, &mut checked),
        }
        checked.topic.item = checked.topic.item.or_else(|| self.week.item_quoted_by(&post));
        check_limits(&self.week, &place, &post, &mut checked);
        self.placed.push(Placed { place, post, checked });
    }

    /// A post that repeats another's words isn't also marked for repeating its topic.
    fn check_repeat(&self, place: &Place, post: &Post, checked: &mut Checked) {
        if checked.problems.iter().any(|problem| matches!(problem, Problem::TooSimilar { .. })) {
            return;
        }
        checked.problems.extend(self.week.repeat(post, &checked.topic, place.slot.day()));
    }

    /// The owner's own words and news keep their topic, so they count towards the posts without a photo but needn't get one.
    fn check_pictures(&mut self) {
        let week = &self.week;
        let is_owners = |one: &Placed| one.checked.topic.is_own() || one.checked.topic.item.is_some();
        let has_own_photo =
            |one: &Placed| !one.place.own_photos(week).is_empty() || one.checked.topic.owners_idea().is_some();
        let mut placed = Vec::from_iter(self.placed.iter_mut().filter(|one| !has_own_photo(one)));
        placed.sort_by_key(|one| !is_owners(one));
        let posts = Vec::from_iter(placed.iter().map(|one| (one.place.slot.day(), &one.post)));
        for (index, lapse) in looks::lapses(week, &self.remarks, &posts) {
            let needs_topic = lapse == Lapse::NoPhoto;
            if let Some(one) = placed.get_mut(index).filter(|one| !(needs_topic && (week.is_piece || is_owners(one)))) {
                one.checked.lapses.push(lapse);
            }
        }
    }

    /// The slot of each post that goes back to its writer, with the reasons.
    pub fn returned(&self) -> Vec<(DateTime, Vec<String>)> {
        let returned = |Placed { place, checked, .. }: &Placed| {
            let problems = checked.problems.iter().map(ToString::to_string);
            (place.slot.when.local, Vec::from_iter(problems.chain(checked.lapses.iter().map(ToString::to_string))))
        };
        self.placed.iter().map(returned).filter(|(_, reasons)| !reasons.is_empty()).collect()
    }

    /// The slot and the problems of each post that has any.
    pub fn failures(&self) -> Vec<(DateTime, Vec<Problem>)> {
        let failed = self.placed.iter().filter(|one| !one.checked.problems.is_empty());
        failed.map(|one| (one.place.slot.when.local, one.checked.problems.clone())).collect()
    }

    /// It has posts, and none of them quotes the persona's material.
    pub fn quotes_no_source(&self) -> bool {
        !self.placed.is_empty() && self.placed.iter().all(|one| one.checked.topic.source.text.is_empty())
    }
}

/// Makes the owner's words the post's source, and keeps the owner's photos in place of the writer's picture.
fn bind_to_own_words(week: &Week, place: &Place, own: &Topic, post: &mut Post) {
    // an answer leaves out what its question names
    post.support.push(own.origin.clone());
    post.is_general = false;
    post.source = week.sources.iter().position(|source| source.topic == *own);
    if !place.own_photos(week).is_empty() {
        post.drop_photos();
        post.card.clear();
        post.slides.clear();
        post.poll.clear();
    }
}

/// Adds the problems of the version that each of the slot's accounts would get.
fn check_limits(week: &Week, place: &Place, post: &Post, checked: &mut Checked) {
    let receives = |account| place.slot.accounts.is_empty() || place.slot.accounts.contains(&account);
    let versions = week.versions(post, &checked.topic.source.link).into_iter();
    for problem in versions.filter(|version| receives(version.account)).flat_map(|version| version.problems) {
        if !checked.problems.contains(&problem) {
            checked.problems.push(problem);
        }
    }
}
