//! Proposes new times. The model names the posts as the user did, so it needn't read the calendar first.

use assistant::ask::dates::{self, Direction};
use assistant::ask::listing::Listing;
use contract::ApiError;
use contract::ask::ProposedChange;
use contract::posts::{Filter, PostLine};
use domain::id::PostId;
use domain::job::plus;
use domain::mutation::PostsChange;
use domain::post::{Post, PostStatus};
use domain::schedule::{Fold, Schedule};
use engine_assistant::ai::bad_request;
use jiff::ToSpan as _;
use jiff::civil::DateTime;

use super::Session;
use super::calls::Arguments;
use super::chat::when;
use super::drafts::PROPOSED;
use super::posts::keywords;
use super::scope::spaced;

/// A proposed time is at least this far ahead, so that a move is never a way to send at once.
const NOTICE_S: i64 = 10 * 60;
const MOVES_MAX: usize = 40;

fn quoted<'a>(titles: impl Iterator<Item = &'a String>) -> String {
    Vec::from_iter(titles.take(5).map(|title| format!("“{title}”"))).join(", ")
}

impl Session<'_> {
    pub(super) fn schedule(&mut self, local: DateTime) -> Result<Schedule, ApiError> {
        let engine = &self.call.engine;
        let (schedule, _) = Schedule::resolve(local, &engine.zone(), Fold::default()).map_err(|_| Self::bad_day())?;
        let earliest = plus(engine.now(), NOTICE_S);
        if schedule.at < earliest {
            self.obstacle = Some(engine.texts().ask.too_soon().to_owned());
            return Err(bad_request(&format!("Choose a time after {}.", self.moment(earliest))));
        }
        Ok(schedule)
    }

    /// By handle, by title, by day, or else by the words of their text.
    async fn posts_called(&mut self, name: &str) -> Result<Vec<PostId>, ApiError> {
        let handled = self.handled(name);
        if !handled.is_empty() {
            return Ok(handled);
        }
        let (days, t) = (dates::days(name, self.today, Direction::Future), self.call.engine.texts().ask);
        let calendar = self.tools.calendar(self.today, self.today.saturating_add(364.days())).await?;
        let ahead = calendar.days.iter().flat_map(|day| day.lines.iter().map(move |line| (day.day, line)));
        let ahead = Vec::from_iter(ahead.filter(|(_, line)| line.status.is_ahead()));
        let (words, plain) = (keywords(name), spaced(name).to_lowercase());
        let score = |line: &PostLine| {
            let shared =
                keywords(&line.title).iter().filter(|(_, stem)| words.iter().any(|(_, own)| own == stem)).count();
            (plain.contains(&spaced(&line.title).to_lowercase()), shared)
        };
        let is_meant = |day, line: &PostLine| match days {
            Some((from, to)) if (from..=to).contains(&day) => self.named.has(line.persona, &line.accounts),
            Some(_) => plain == spaced(&line.title).to_lowercase(),
            None => true,
        };
        let scored = Vec::from_iter(
            ahead.iter().filter(|(day, line)| is_meant(*day, line)).map(|(_, line)| (score(line), *line)),
        );
        // one word of several may be chance
        let least = (false, if days.is_some() { 0 } else { words.len().div_ceil(2).max(1) });
        let best = scored.iter().map(|(score, _)| *score).max().unwrap_or_default().max(least);
        let mut lines =
            Vec::from_iter(scored.iter().filter(|(score, _)| *score == best).map(|(_, line)| (*line).clone()));
        if lines.is_empty() && days.is_none() && !words.is_empty() {
            let text = Vec::from_iter(words.iter().map(|(word, _)| *word)).join(" ");
            lines = self.search(Filter { text, statuses: PostStatus::AHEAD.into(), ..Filter::default() }).await?.0;
        }
        if lines.is_empty() {
            self.obstacle = Some(t.no_such_post().to_owned());
            return Err(bad_request("No scheduled post has this title or day. Look with get_calendar."));
        }
        if lines.len() > MOVES_MAX || (lines.len() > 1 && days.is_none()) {
            let titles = quoted(lines.iter().map(|line| &line.title));
            self.obstacle = Some(t.which_post(&titles));
            return Err(bad_request(&format!("Several posts fit: {titles}. Name one, with its day.")));
        }
        Ok(lines.iter().map(|line| line.post).collect())
    }

    pub(super) async fn propose_move(&mut self, arguments: &Arguments) -> Result<Listing, ApiError> {
        let name = arguments.all(&["post", "posts", "id", "title", "from"]).join(", ");
        let to = arguments.all(&["to", "when", "date", "time"]).join(" ");
        let (mut moved, mut refused, mut error) = (0, Vec::new(), Self::bad_day());
        for id in self.posts_called(&name).await? {
            let post = self.tools.post(id).await?;
            match self.move_one(&post, &to).await {
                Ok(()) => moved += 1,
                Err(why) => {
                    refused.push(post.draft.shown_title());
                    error = why;
                }
            }
        }
        if !refused.is_empty() {
            let sentence = self.call.engine.texts().ask.not_moved(&quoted(refused.iter()));
            self.obstacle = Some(Vec::from_iter([sentence].into_iter().chain(self.obstacle.take())).join(" "));
        }
        if moved == 0 { Err(error) } else { Ok(PROPOSED.to_owned().into()) }
    }

    async fn move_one(&mut self, post: &Post, to: &str) -> Result<(), ApiError> {
        // giving any other post a time would sign it off
        let Some(from) = post.schedule.as_ref().filter(|_| post.is_planned()) else {
            self.obstacle = Some(self.call.engine.texts().ask.not_signed_off().to_owned());
            return Err(bad_request("Only a post that a person has scheduled and signed off can be moved."));
        };
        let (old, time) = (self.zone.to_datetime(from.at), dates::time(to));
        let day = dates::moved_to(to, old.date(), self.today).or(time.map(|_| old.date())).ok_or_else(Self::bad_day)?;
        let to = self.schedule(day.to_datetime(time.unwrap_or(old.time())))?;
        // the post keeps its own time zone
        let to = Schedule::at_instant(to.at, &from.zone).unwrap_or(to);
        if to.at == from.at {
            return Err(bad_request("The post already has this time."));
        }
        let change = PostsChange::MoveTo { when: when(&to) };
        if let Some(refusal) = engine_planning::posts::many::refusal(self.call, post.id, &change).await? {
            return Err(refusal.into());
        }
        let id = post.id;
        self.turn
            .proposals
            .retain(|earlier| !matches!(earlier.change, ProposedChange::Move { post, .. } if post == id));
        let title = post.draft.shown_title();
        self.propose(ProposedChange::Move { post: id, title, from: from.at, to, seen: post.seen() }).map(drop)
    }
}
