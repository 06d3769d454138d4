//! One scenario from its seed: an opening that reaches a difficult state, random actions, and a calm end.

use anyhow::Result;
use serde_json::json;

use super::item::{Item, Role};
use super::obstacles::Obstacle;
use super::posts::Shape;
use super::process::switch_job;
use super::site::{Kind, list, text};
use super::stops::Hurdle;
use super::surroundings::HORIZON;
use super::time::{MINUTE, NEVER, SECOND};
use super::traffic::{Fate, UNCONFIRMED};
use super::world::{ADA, BEN, World};
use crate::random::Random;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Opening {
    /// A post is sent now or soon.
    Post,
    Thread,
    /// A post is handed to the network's or the service's scheduler.
    HandOver,
    /// A post is live, and will be corrected.
    Published,
    Reply,
    /// The computer that has prepared a post loses the team's server, and the other one takes over.
    Takeover,
    /// A request gets no answer, and the network has a similar post.
    Similar,
    /// A link or a published post is reposted, or a new post plans its repost.
    Repost,
    /// A post comes due while a lasting fault is in its way.
    Behind(Obstacle),
    /// A post waits for the client's approval, or the client rejects it.
    Client,
    /// A stop has to get past something to reach whoever publishes.
    Stop(Hurdle),
}

#[derive(Debug, Clone, Copy)]
pub struct Plan {
    pub opening: Opening,
    pub kind: Kind,
    pub is_team: bool,
    /// For Zernio, which otherwise publishes to X.
    is_google: bool,
    /// An obstacle appears before the random action of this number, if there are that many.
    obstructed_at: usize,
}

impl Plan {
    pub fn of(seed: u64) -> Self {
        use Opening::{HandOver, Post, Published, Reply, Repost, Similar, Takeover, Thread};
        const OPENINGS: [Opening; 12] =
            [Post, Thread, HandOver, Reply, Published, HandOver, Takeover, Thread, Reply, HandOver, Repost, Similar];
        // in turn, so that any few seeds have all of them
        let (opening, random) = (OPENINGS[(seed % OPENINGS.len() as u64) as usize], Random::new(!seed));
        if seed.is_multiple_of(7) {
            let obstacle = Obstacle::ALL[(seed / 7 % Obstacle::ALL.len() as u64) as usize];
            let kind = [Kind::Mastodon, Kind::Bluesky, Kind::GoToSocial, Kind::Bluesky][(seed % 4) as usize];
            let is_team = obstacle.needs_team() || random.percent(25);
            return Self { opening: Opening::Behind(obstacle), kind, is_team, is_google: false, obstructed_at: 0 };
        }
        if seed.is_multiple_of(17) {
            let kind = [Kind::Bluesky, Kind::Mastodon, Kind::GoToSocial][(seed % 3) as usize];
            return Self {
                opening: Opening::Client,
                kind,
                is_team: seed.is_multiple_of(2),
                is_google: false,
                obstructed_at: 0,
            };
        }
        if seed.is_multiple_of(11) {
            let turn = seed / 11;
            let count = Hurdle::ALL.len() as u64;
            let hurdle = Hurdle::ALL[(turn % count) as usize];
            let kind = hurdle.kind(turn / count);
            return Self {
                opening: Opening::Stop(hurdle),
                kind,
                is_team: hurdle.needs_team(),
                is_google: false,
                obstructed_at: 0,
            };
        }
        let kind = match random.below(16) {
            0..4 if !matches!(opening, Reply | Published | Repost) && seed.is_multiple_of(3) => Kind::Zernio,
            0 | 1 if !matches!(opening, Reply | Published | Repost) => Kind::Postiz,
            2 | 3 if !matches!(opening, Reply | Published | Repost) => Kind::Buffer,
            4..8 if !matches!(opening, Reply | HandOver | Similar) => Kind::Bluesky,
            other if other % 2 == 0 => Kind::Mastodon,
            _ => Kind::GoToSocial,
        };
        let is_google = kind == Kind::Zernio && (seed / OPENINGS.len() as u64).is_multiple_of(2);
        Self {
            opening,
            kind,
            is_team: opening == Takeover || random.percent(25),
            is_google,
            obstructed_at: random.below(25),
        }
    }
}

/// Something that a user or the world does. It gets a computer and an item.
type Action = fn(&mut World, usize, usize) -> Result<()>;

/// Each with its weight.
const ANY_TIME: &[(usize, Action)] = &[
    (8, World::wait),
    (3, World::switch_off),
    (3, World::change_connections),
    (2, World::spoil_next_write),
    (1, World::toggle_pause),
    (1, World::change_account),
];
const IN_TEAMS: &[(usize, Action)] = &[(3, World::sync_now), (3, World::assign_publisher), (2, World::demote)];
const WITH_APPROVAL: &[(usize, Action)] = &[(8, World::approve), (12, World::object), (3, World::delete_chain)];
const ON_POSTS: &[(usize, Action)] = &[
    (2, World::undo),
    (2, World::delete),
    (2, World::publish_now),
    (2, World::another_post),
    (1, World::import),
    (1, World::clean_up),
    (1, World::similar_post_appears),
    (3, World::use_other_app),
    (2, World::take_down),
];
const ON_WAITING: &[(usize, Action)] = &[
    (6, World::wait_until_due),
    (2, World::schedule),
    (1, World::queue),
    (2, World::recur),
    (4, World::rewrite),
    (1, World::restore_version),
    (1, World::sign_off),
    (2, World::unschedule),
    (5, World::change),
];
const ON_HANDED_OVER: &[(usize, Action)] =
    &[(8, World::stop_tracking), (3, World::sync_scheduler), (4, World::use_other_app)];
const ON_RECONCILING: &[(usize, Action)] =
    &[(30, World::decide_when_asked), (8, World::unschedule), (3, World::decide)];
const ON_UNCONFIRMED: &[(usize, Action)] = &[(30, World::decide), (12, World::unschedule), (3, World::take_down)];
const ON_SIMILAR: &[(usize, Action)] =
    &[(30, World::decide_on_similar), (20, World::rule_out_others), (10, World::similar_post_appears)];
const ON_SHARED_DRAFTS: &[(usize, Action)] = &[(6, World::merge)];
const ON_PUBLISHED: &[(usize, Action)] =
    &[(12, World::edit_published), (8, World::republish), (4, World::take_down), (1, World::decide)];
const ON_REPOSTS: &[(usize, Action)] = &[
    (8, World::wait_until_due),
    (8, World::decide_when_asked),
    (6, World::change),
    (4, World::take_down),
    (2, World::schedule),
    (2, World::publish_now),
    (2, World::unschedule),
    (2, World::delete),
    (2, World::undo),
    (2, World::delete_original),
];
const ON_EDITS: &[(usize, Action)] = &[(8, World::cancel_edit), (6, World::decide)];
const ON_REPLIES: &[(usize, Action)] = &[
    (14, World::receive_message),
    (5, World::change_message),
    (4, World::reply),
    (6, World::decide_reply),
    (2, World::decide_on_similar),
    (2, World::moderate),
    (1, World::take_down),
    (1, World::use_other_app),
];
const ON_REPEATABLE: &[(usize, Action)] = &[(16, World::repeat)];

impl World {
    pub fn play(&mut self, plan: Plan) -> Result<()> {
        self.note(format!("{plan:?}"));
        self.site.is_google = plan.is_google;
        self.hands_over = plan.opening == Opening::HandOver || plan.kind.is_service() || self.random.percent(15);
        self.hands_over |= plan.opening == Opening::Client && plan.kind.has_mastodon_api();
        switch_job("remote_scheduling", self.hands_over)?;
        switch_job("inbox", plan.opening == Opening::Reply)?;
        self.connect(ADA)?;
        if let Opening::Stop(hurdle) = plan.opening {
            return self.meet_hurdle(hurdle);
        }
        if matches!(plan.opening, Opening::Behind(_) | Opening::Client) {
            return self.open(plan.opening);
        }
        if plan.is_team {
            self.start(BEN)?;
            if plan.opening == Opening::Takeover || self.random.percent(40) {
                self.connect(BEN)?;
            }
            if plan.opening != Opening::Takeover && self.random.percent(35) {
                self.require_approval()?;
            }
        }
        self.open(plan.opening)?;
        self.trouble = self.choose(&[0, 0, 15, 40]);
        for turn in 0..1 + self.random.below(9) {
            if turn == plan.obstructed_at {
                self.obstruct()?;
            }
            self.do_something()?;
        }
        // a planned post has a card, which needs a place for files
        if !plan.is_team && plan.kind != Kind::Buffer && self.random.percent(10) {
            self.plan_week(ADA)?;
        }
        self.calm_down()?;
        let may_stay_off = !plan.is_team && !self.hands_over && plan.kind.has_mastodon_api();
        if may_stay_off && self.random.percent(25) { self.miss_a_day() } else { Ok(()) }
    }

    fn anybody(&self) -> usize {
        self.random.below(self.computers.len())
    }

    fn open(&mut self, opening: Opening) -> Result<()> {
        let (who, is_spoilt) = (self.anybody(), self.random.percent(65));
        if self.site.kind.is_service() && opening != Opening::Similar && self.random.percent(40) {
            self.note("the service's queue is stalled");
            self.site.stalled_until = NEVER;
        }
        let shape = match opening {
            Opening::Reply => return self.answer_a_message(who),
            Opening::Similar => return self.meet_a_similar_post(who),
            Opening::Repost => return self.open_repost(who),
            Opening::Behind(obstacle) => return self.meet_obstacle(obstacle),
            Opening::Client => return self.ask_the_client(),
            Opening::Thread => Shape::Thread,
            Opening::HandOver => self.choose(&[Shape::Text, Shape::Poll, Shape::Poll, Shape::Image]),
            _ => self.choose(&[Shape::Text, Shape::Image, Shape::Poll, Shape::Thread]),
        };
        let item = self.write(who, shape)?;
        if is_spoilt && !matches!(opening, Opening::Published | Opening::Takeover) {
            let answered = std::iter::repeat_n(Fate::Answered, self.random.below(self.items[item].parts));
            self.next_writes.extend(answered.chain([self.choose(UNCONFIRMED)]));
        }
        match opening {
            Opening::Takeover => return self.take_over(who, item),
            Opening::HandOver => {
                self.set_remote_scheduling(who, true)?;
                self.schedule_in(who, item, self.choose(&[20 * MINUTE, 60 * MINUTE]))?;
            }
            Opening::Post if self.random.percent(60) => self.send_somehow(who, item)?,
            _ => self.publish_now(who, item)?,
        }
        if opening == Opening::Published || self.random.percent(70) {
            self.approve(who, item)?;
        }
        let steps = [SECOND, 6 * SECOND, 35 * SECOND, 35 * SECOND, 65 * SECOND];
        steps.into_iter().take(1 + self.random.below(steps.len())).try_for_each(|by| self.step(by))
    }

    fn answer_a_message(&mut self, who: usize) -> Result<()> {
        for _ in 0..=self.random.below(2) {
            self.message_arrives(&["public", "unlisted", "private", "private", "private", "direct", "direct"])?;
        }
        self.collect(who, 0)?;
        match self.random.below(6) {
            0 | 1 => self.next_writes.push_back(self.choose(UNCONFIRMED)),
            2 => self.set_connections(ADA, true, false),
            _ => {}
        }
        self.reply(who, 0)?;
        self.step(SECOND)?;
        if self.items.is_empty() || self.random.percent(20) {
            return Ok(());
        }
        let news = self.choose::<Action>(&[Self::receive_message, Self::receive_message, Self::change_message]);
        news(self, who, 0)?;
        if self.random.percent(70) { self.repeat(who, 0) } else { self.step(2 * MINUTE) }
    }

    fn send_somehow(&mut self, who: usize, item: usize) -> Result<()> {
        let send = self.choose::<Action>(&[Self::schedule, Self::queue, Self::recur, Self::publish_now]);
        send(self, who, item)
    }

    fn another_post(&mut self, who: usize, _: usize) -> Result<()> {
        let item = self.write(who, self.choose(&[Shape::Text, Shape::Poll, Shape::Thread]))?;
        self.send_somehow(who, item)
    }

    fn take_over(&mut self, first: usize, item: usize) -> Result<()> {
        let second = 1 - first;
        let due = self.schedule_in(first, item, 90 * SECOND)?;
        self.sync_now(second, item)?;
        self.set_connections(second, false, true);
        self.step_to(due - 39 * SECOND)?;
        self.set_connections(first, false, true);
        self.step_to(due)?;
        self.step_to(due + self.choose(&[10 * SECOND, 25 * SECOND, 25 * SECOND, 70 * SECOND]))?;
        self.next_writes.push_back(self.choose(&[Fate::Slow, Fate::Slow, Fate::Unanswered, Fate::Late(20 * SECOND)]));
        for who in [second, first] {
            self.set_connections(who, true, true);
            self.sync_now(who, item)?;
            self.step(SECOND)?;
            self.step(self.choose(&[SECOND, 6 * SECOND]))?;
        }
        self.step(11 * SECOND)
    }

    fn do_something(&mut self) -> Result<()> {
        let who = self.anybody();
        let latest = self.items.len().saturating_sub(1);
        let item = if self.random.percent(60) { latest } else { self.random.below(self.items.len()) };
        let mut groups = vec![ANY_TIME];
        groups.extend(self.is_team().then_some(IN_TEAMS));
        match self.items.get(item).map(|one| (one.role, one.command.is_some(), one.id.is_null())) {
            None => groups.push(&[(20, Self::reply), (10, Self::receive_message)]),
            Some((role, is_repeatable, is_unknown)) => {
                groups.extend(is_repeatable.then_some(ON_REPEATABLE));
                groups.extend((self.needs_approval && !is_unknown).then_some(WITH_APPROVAL));
                match role {
                    Role::Reply { .. } => groups.push(ON_REPLIES),
                    _ if is_unknown => {}
                    Role::Edit => groups.push(ON_EDITS),
                    Role::Repost { .. } => groups.push(ON_REPOSTS),
                    Role::Post | Role::Copy { .. } => groups.extend(self.post_actions(who, item)?),
                }
            }
        }
        let actions = groups.into_iter().flatten().flat_map(|(weight, action)| std::iter::repeat_n(*action, *weight));
        let action = self.choose(&actions.collect::<Vec<_>>());
        action(self, who, item)?;
        if self.random.percent(80) { self.step(SECOND) } else { Ok(()) }
    }

    /// Users mostly do what fits the state that they see. A computer that is off isn't started for a look.
    fn post_actions(&mut self, who: usize, item: usize) -> Result<Vec<&'static [(usize, Action)]>> {
        if self.computers[who].process.is_none() {
            return Ok(vec![ON_POSTS]);
        }
        let job = self.view(who, item)?["jobs"][0].clone();
        let mut groups = vec![ON_POSTS];
        groups.extend((!job["remote_copy"].is_null()).then_some(ON_HANDED_OVER));
        groups.extend((!job["similar"].is_null()).then_some(ON_SIMILAR));
        groups.extend((self.is_team() && job["state"] == "scheduled").then_some(ON_SHARED_DRAFTS));
        groups.extend(match text(&job["state"]) {
            "published" => vec![ON_PUBLISHED],
            "sending" | "reconciling" => vec![ON_RECONCILING, ON_WAITING],
            "unsure" | "missed" | "refused" | "skipped" => vec![ON_UNCONFIRMED, ON_WAITING],
            _ => vec![ON_WAITING],
        });
        Ok(groups)
    }

    /// Ends all trouble, and lets every due time and every late request come.
    pub fn calm_down(&mut self) -> Result<()> {
        self.note("from now on nothing goes wrong");
        self.trouble = 0;
        self.next_writes.clear();
        let was_refused = self.site.refuses_account;
        self.remove_obstacle();
        for who in 0..self.computers.len() {
            (self.computers[who].without_server, self.computers[who].without_network) = (false, false);
            self.start(who)?;
            // only a due post makes Sendoff check by itself, and copies at a scheduler must be taken back before that
            if was_refused && self.hands_over {
                self.command(who, "check_account", "", json!({ "account": self.account }))?;
            }
            // a person alone may stay paused, and nothing must go out then
            if self.computers[who].is_paused && (self.is_team() || self.random.percent(70)) {
                self.resume(who)?;
            }
        }
        self.calm_since = self.time.now();
        self.expect_progress()?;
        for after in [1, 31, 92, 98, 99] {
            self.step_to(self.calm_since + after * SECOND)?;
        }
        if self.is_team() && !self.computers[BEN].has_login && self.sync(BEN)? && self.sync(ADA)? {
            // he has nothing more to add, and his syncs take time
            self.kill(BEN);
        }
        let is_waiting = |world: &Self| world.site.entries.iter().any(|one| one.is_waiting() && one.due < HORIZON);
        if !self.under_way.is_empty() || is_waiting(self) || self.site.statuses.iter().any(is_late) {
            for _ in 0..4 {
                self.step_by_or_until_due(5 * MINUTE + 10 * SECOND)?;
            }
        }
        if self.site.stalled_until == NEVER {
            self.note_warnings()?;
            self.note("the service's queue recovers");
            self.site.stalled_until = self.time.now();
        }
        while let Some(due) = self.due_times().into_iter().min() {
            self.step_to(due - 4 * MINUTE)?;
            self.step_by_or_until_due(5 * MINUTE)?;
        }
        // late posts keep five minutes apart, and retries back off
        for by in [6, 6, 6, 6, 31, 6, 61, 6, 6, 6, 6, 6].map(|minutes| minutes * MINUTE) {
            if self.open_items()?.is_empty() {
                break;
            }
            self.step_by_or_until_due(by)?;
        }
        Ok(())
    }

    fn step_by_or_until_due(&mut self, by: i64) -> Result<()> {
        self.step_to(self.due_times().into_iter().fold(self.time.now() + by, i64::min))?;
        self.expect_progress()?;
        // one computer's sync reaches the other, and that one acts
        let running = self.computers.iter().filter(|computer| computer.process.is_some()).count();
        (0..running).try_for_each(|_| self.step(6 * SECOND))
    }

    fn note_warnings(&mut self) -> Result<()> {
        let warnings = self.read(ADA, "list_remote_warnings", json!({}))?;
        let is_listed = |item: &Item| list(&warnings).iter().any(|warning| warning["post"] == item.id);
        self.items.iter_mut().for_each(|item| item.was_warned_of = is_listed(item));
        Ok(())
    }

    /// The items that Sendoff says it is working on, or is about to send.
    pub fn open_items(&mut self) -> Result<Vec<usize>> {
        let mut open = Vec::new();
        for item in 0..self.items.len() {
            let view = self.view(ADA, item)?;
            let (job, status) = (&view["jobs"][0], text(&view["post"]["status"]));
            let is_due = super::time::parse(text(&job["due_at"])).is_some_and(|due| due < HORIZON);
            let is_open = match text(&job["state"]) {
                "claimed" | "prepared" | "sending" | "reconciling" => true,
                "scheduled" => is_due && view["signed"] == true && matches!(status, "scheduled" | "publishing"),
                _ => false,
            };
            open.extend((is_open && !self.account_removed && !self.computers[ADA].is_paused).then_some(item));
        }
        Ok(open)
    }
}

fn is_late(status: &super::site::Status) -> bool {
    status.first().origin.is_some_and(|origin| origin.is_late)
}
