//! Takes a sample post from its draft through approval to its delivery.

use domain::approval::Verdict;
use domain::days::Days;
use domain::id::{CommentId, PostId};
use domain::job::plus;
use domain::post::{Content, Draft, Image, Part, Target};
use domain::{Mutation, Reject};
use jiff::Timestamp;
use jiff::civil::{DateTime, Weekday};

use super::accounts::Channel;
use super::personas::Persona;
use super::posts::{Post, State};
use super::team::{OFFER, Person};
use super::{Both, Builder, DAY_S, pick};
use crate::HOUR_S;
use crate::history::End;

pub(super) const HASHTAGS: Both = ["#specialtycoffee #coffeeroaster", "#Spezialitätenkaffee #Kaffeerösterei"];
/// Networks give their reasons in English.
const REFUSAL: End =
    End::Refused { status: 403, detail: "You are not allowed to create a Tweet with duplicate content." };
/// A post that is due this close to now is still scheduled, a little later.
const MARGIN_S: i64 = 10 * 60;

impl Builder {
    pub(super) fn add_post(&mut self, post: &Post) -> Result<PostId, Reject> {
        let (local, due) = self.time_of(post)?;
        let created = match post.state {
            State::Approved | State::Refused => plus(due.min(self.now), -self.random.between(2 * DAY_S, 6 * DAY_S)),
            _ => plus(self.now, -self.random.between(5 * HOUR_S, 26 * HOUR_S)),
        };
        let author = match post.persona {
            Persona::Founder => Person::Founder,
            Persona::Shop if post.day % 2 == 0 => Person::Barista,
            Persona::Shop | Persona::Wholesale => Person::Writer,
        };
        let (id, draft) = (PostId::new(self.fresh_id(created)), self.with_card(post, self.draft(post)));
        self.act_as(author);
        self.history.create(created, id, draft)?;
        if post.state == State::Draft {
            return Ok(id);
        }
        self.history.schedule(plus(created, HOUR_S), id, local, &self.zone, &mut self.random)?;
        if let Some([question, answer]) = post.comments {
            let asked = self.comment(id, Person::Founder, plus(created, 2 * HOUR_S), question, None)?;
            self.comment(id, author, plus(created, 3 * HOUR_S), answer, Some(asked))?;
        }
        self.approve_and_publish(id, post, plus(created, 3 * HOUR_S))?;
        self.edit_if_chosen(id, post)?;
        self.repost_if_chosen(id, post)?;
        Ok(id)
    }

    /// Takes a submitted post as far as its state says.
    pub(super) fn approve_and_publish(&mut self, id: PostId, post: &Post, at: Timestamp) -> Result<(), Reject> {
        if post.label == Some(OFFER) && post.state != State::WaitsForPriceCheck {
            self.approve(
                id,
                Person::ShopManager,
                at,
                ["The price matches the till.", "Der Preis stimmt mit der Kasse überein."],
            )?;
        }
        if !matches!(post.state, State::Approved | State::Refused) {
            return Ok(());
        }
        self.approve(id, Person::Me, plus(at, HOUR_S), ["", ""])?;
        if self.time_of(post)?.1 > self.now {
            return Ok(());
        }
        for channel in post.channels {
            let is_refused = post.state == State::Refused && post.channels.last() == Some(channel);
            let end = if is_refused { REFUSAL } else { End::Published };
            self.history.deliver(id, &channel.account(self.language, self.now), end, &mut self.random)?;
        }
        Ok(())
    }

    pub(super) fn time_of(&self, post: &Post) -> Result<(DateTime, Timestamp), Reject> {
        // posts for businesses avoid weekends, and never cross today for it
        let shift = match (self.day(post.day).weekday(), post.day > 0) {
            _ if post.persona == Persona::Shop => 0,
            (Weekday::Saturday, true) => 2,
            (Weekday::Sunday, true) => 1,
            (Weekday::Saturday, false) => -1,
            (Weekday::Sunday, false) => -2,
            _ => 0,
        };
        let local = self.day(post.day + shift).at(post.time.0, post.time.1, 0, 0);
        let mut due = self.tz.to_timestamp(local).map_err(|_| Reject::NotFound)?;
        if (due.as_second() - self.now.as_second()).abs() < MARGIN_S {
            due = plus(due, 3 * MARGIN_S);
        }
        Ok((self.tz.to_datetime(due), due))
    }

    pub(super) fn draft(&self, post: &Post) -> Draft {
        let photos = post.photos.iter().filter_map(|photo| self.library.get(photo));
        let images: Vec<Image> = photos.map(|media| Image { media: media.id, alt: media.alt.clone() }).collect();
        let content = |text| Content {
            parts: vec![Part { text, images: images.clone(), ..Part::default() }],
            options: self.options(post.extra),
            ..Content::default()
        };
        let text = self.text(post.text);
        let target = |channel: &Channel| Target {
            account: channel.id(),
            variant: (*channel == Channel::Instagram)
                .then(|| content(format!("{text}\n\n{}", pick(self.language, HASHTAGS)))),
        };
        let links = domain::text::link::with_scheme(&text).into_iter();
        let links = links.map(|link| (link.text.to_owned(), "https://go.example/k7Qd2".to_owned()));
        let own_day = self.time_of(post).ok().filter(|_| post.names_day);
        Draft {
            title: self.text(post.title),
            persona: Some(post.persona.id()),
            targets: post.channels.iter().map(target).collect(),
            base: content(text.clone()),
            mentions: Some(self.bakery()).into_iter().filter(|contact| text.contains(&contact.name)).collect(),
            short_links: domain::short_links::ShortLinks(links.take(1).collect()),
            audience: Some(post.persona.audience()),
            days: own_day.map_or(Days::ALL, |(local, _)| Days::only(local.date())),
            link_tags: (post.label == Some(super::posts::ORIGIN)).then(|| self.campaign().tagged(None)),
            labels: post.label.map(|label| self.text(label)).into_iter().collect(),
            ..Draft::default()
        }
    }

    pub(super) fn approve(&mut self, post: PostId, by: Person, at: Timestamp, note: Both) -> Result<(), Reject> {
        let (read, note) = (self.history.post(post).ok_or(Reject::NotFound)?.version, self.text(note));
        self.act_as(by);
        self.history.step(at, Mutation::Review { post, read, seen: None, verdict: Verdict::Approve, note })
    }

    fn comment(
        &mut self,
        post: PostId,
        by: Person,
        at: Timestamp,
        text: Both,
        reply_to: Option<CommentId>,
    ) -> Result<CommentId, Reject> {
        let (comment, text) = (CommentId::new(self.fresh_id(at)), self.text(text));
        self.act_as(by);
        self.history.step(at, Mutation::AddComment { comment, post, text, anchor: None, reply_to })?;
        Ok(comment)
    }

    fn fresh_id(&mut self, at: Timestamp) -> uuid::Uuid {
        let millis = u64::try_from(at.as_millisecond()).unwrap_or(0);
        uuid::Builder::from_unix_timestamp_millis(millis, &self.random.bytes()).into_uuid()
    }
}
