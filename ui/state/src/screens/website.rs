//! Setting up a persona from a website: the proposal while the user corrects it.

use std::collections::BTreeSet;

use contract::website::{PersonaProposal, ProposedFact};

use crate::slots::{self, Form, Row};

pub mod keys {
    use crate::keys::Shortcut;
    use crate::screens::Route;

    pub const CONTINUE: Shortcut = Shortcut::new(Route::Website, "Enter", |t| t.assistant.plan_week()).with_main();
}

/// Something of the proposal that the user can leave out. Lists are counted from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Item {
    Logo,
    Feed,
    Fact(usize),
    Photo(usize),
    Topic(usize),
}

/// What is left out stays in `proposal`, so that it can be taken back in.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Review {
    pub proposal: PersonaProposal,
    pub rows: Vec<Row>,
    /// Typed, but not added yet.
    pub topic: String,
    left_out: BTreeSet<Item>,
    /// As it was read. Whatever differs from it was typed by the user.
    proposed: PersonaProposal,
    /// The proposed audience's words before and after the name.
    around_name: Option<(String, String)>,
    /// The fact that has the name as its title.
    named_fact: Option<usize>,
}

impl Review {
    /// Of several free accounts none is chosen, because they may be different clients'.
    pub fn new(mut proposal: PersonaProposal) -> Self {
        if proposal.accounts.len() > 1 || proposal.persona.is_some() {
            proposal.accounts.clear();
        }
        let rows = proposal.slots.iter().cloned().map(Row::of).collect();
        // an existing persona's audience may be in the user's own words
        let around = proposal.audience.split_once(&format!(" {}", proposal.name));
        let around = around.filter(|_| proposal.persona.is_none() && !proposal.name.is_empty());
        let around_name = around.map(|(before, after)| (before.to_owned(), after.to_owned()));
        let named_fact = proposal.facts.iter().position(|fact| fact.title == proposal.name);
        let proposed = proposal.clone();
        Self { proposal, rows, topic: String::new(), left_out: BTreeSet::new(), proposed, around_name, named_fact }
    }

    /// The home page's title follows the name, and so do the description and the audience unless the user changed them.
    pub fn rename(&mut self, name: String) {
        if self.proposal.description == self.description_of(&self.proposal.name) {
            self.proposal.description = self.description_of(&name);
        }
        if self.proposal.audience == self.audience_of(&self.proposal.name) {
            self.proposal.audience = self.audience_of(&name);
        }
        let proposal = &mut self.proposal;
        if let Some(fact) = self.named_fact.and_then(|place| proposal.facts.get_mut(place)) {
            fact.title.clone_from(&name);
        }
        proposal.name = name;
        proposal.guessed_name.clear();
    }

    /// The proposed description with `name` for the proposed name. If it has `name` already, the other was something else,
    /// such as the town.
    fn description_of(&self, name: &str) -> String {
        let PersonaProposal { description, name: old, .. } = &self.proposed;
        let name = name.trim();
        if old.is_empty() || description.split(old.as_str()).any(|part| part.contains(name)) {
            return description.clone();
        }
        let mut described = description.clone();
        for (at, _) in description.rmatch_indices(old.as_str()) {
            let end = at + old.len();
            let goes_on = description.get(..at).is_some_and(|before| before.ends_with(char::is_alphanumeric))
                || description.get(end..).is_some_and(|after| after.starts_with(char::is_alphanumeric));
            let is_whole = description.get(at..).is_some_and(|rest| name.len() > old.len() && rest.starts_with(name))
                || description.get(..end).is_some_and(|start| name.len() > old.len() && start.ends_with(name));
            if !goes_on && !is_whole {
                described.replace_range(at..end, name);
            }
        }
        described
    }

    fn audience_of(&self, name: &str) -> String {
        match &self.around_name {
            Some((before, after)) => format!("{before} {name}{after}"),
            None => self.proposed.audience.clone(),
        }
    }

    /// Whether an `earlier` review may be of the same business: it isn't of another website or another persona.
    pub fn continues(&self, earlier: &Self) -> bool {
        let PersonaProposal { url, persona, .. } = &earlier.proposal;
        (url.is_empty() || *url == self.proposal.url) && *persona == self.proposal.persona
    }

    /// Takes over what the user typed, chose and left out in the review of an `earlier` reading.
    pub fn keep_corrections(&mut self, earlier: Self) {
        let description = earlier.description_of(&earlier.proposal.name);
        let audience = earlier.audience_of(&earlier.proposal.name);
        let Self { proposal: shown, proposed, rows, topic, left_out, .. } = earlier;
        if shown.name != shown.guessed_name {
            self.rename(shown.name);
        }
        for (field, shown, suggested) in [
            (&mut self.proposal.description, shown.description, description),
            (&mut self.proposal.audience, shown.audience, audience),
            (&mut self.proposal.region, shown.region, proposed.region),
            (&mut self.proposal.language, shown.language, proposed.language),
        ] {
            if shown != suggested {
                *field = shown;
            }
        }
        for (field, shown, suggested) in [
            (&mut self.proposal.topics, shown.topics, proposed.topics),
            (&mut self.proposal.colours, shown.colours, proposed.colours),
        ] {
            if shown != suggested {
                *field = shown;
            }
        }
        if !rows.is_empty() {
            self.rows = rows;
        }
        self.topic = topic;
        for (place, photo) in self.proposal.photos.iter().enumerate() {
            let earlier_place = shown.photos.iter().position(|known| known.url == photo.url);
            if earlier_place.is_some_and(|place| left_out.contains(&Item::Photo(place))) {
                self.left_out.insert(Item::Photo(place));
            }
        }
    }

    pub fn keeps(&self, item: Item) -> bool {
        !self.left_out.contains(&item)
    }

    pub fn toggle(&mut self, item: Item) {
        if !self.left_out.remove(&item) {
            self.left_out.insert(item);
        }
    }

    /// Adds what was typed. Commas separate topics.
    pub fn add_topics(&mut self) {
        for topic in std::mem::take(&mut self.topic).split(',').map(str::trim).filter(|topic| !topic.is_empty()) {
            match self.proposal.topics.iter().position(|known| known.to_lowercase() == topic.to_lowercase()) {
                Some(place) => self.left_out.retain(|item| *item != Item::Topic(place)),
                None => self.proposal.topics.push(topic.to_owned()),
            }
        }
    }

    /// The proposal to accept, or the first thing to correct.
    pub fn accepted(&self) -> Result<PersonaProposal, slots::Fault> {
        let mut review = self.clone();
        review.add_topics();
        // a persona's name has the same rules as a queue's
        let queue = Form { name: self.proposal.name.clone(), rows: self.rows.clone(), ..Form::blank("") }.text()?;
        let proposal = &review.proposal;
        Ok(PersonaProposal {
            name: queue.name,
            slots: queue.slots,
            logo: proposal.logo.clone().filter(|_| review.keeps(Item::Logo)),
            feed: proposal.feed.clone().filter(|_| review.keeps(Item::Feed)),
            facts: review.kept(&proposal.facts, Item::Fact),
            photos: review.kept(&proposal.photos, Item::Photo),
            topics: review.kept(&proposal.topics, Item::Topic),
            ..proposal.clone()
        })
    }

    fn kept<T: Clone>(&self, all: &[T], item: fn(usize) -> Item) -> Vec<T> {
        all.iter().enumerate().filter(|(place, _)| self.keeps(item(*place))).map(|(_, one)| one.clone()).collect()
    }
}

/// A URL as people say it: `example.com/menu`.
pub fn short_url(url: &str) -> &str {
    url.split_once("://").map_or(url, |(_, rest)| rest).trim_start_matches("www.").trim_end_matches('/')
}

/// The beginning of a fact on one line, without Markdown's marks and without its title.
pub fn excerpt(fact: &ProposedFact) -> String {
    const LINES: usize = 8;
    const CHARACTERS: usize = 200;
    let lines = fact.text.lines().map(|line| line.trim_matches(['#', '|', '-', '*', ' ']));
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty() && *line != fact.title).take(LINES).collect();
    lines.join(" · ").replace(" | ", " ").chars().take(CHARACTERS).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(name: &str, description: &str) -> Review {
        Review::new(PersonaProposal {
            name: name.to_owned(),
            guessed_name: name.to_owned(),
            description: description.to_owned(),
            photos: vec![contract::website::ProposedPhoto::default()],
            ..PersonaProposal::default()
        })
    }

    #[test]
    fn the_description_follows_a_corrected_name() {
        for (guessed, description, corrected) in [
            ("Mill", "Milling is what Mill does.", "Milling is what Stone Wheel does."),
            ("Stone Wheel Ltd", "Stone Wheel Ltd mills rye.", "Stone Wheel mills rye."),
            ("Stone", "Stone Wheel mills rye.", "Stone Wheel mills rye."),
            ("Otterby", "Stone Wheel is in Otterby.", "Stone Wheel is in Otterby."),
        ] {
            let mut review = read(guessed, description);
            for typed in ["", "St", "Stone Wheel"] {
                review.rename(typed.to_owned());
            }
            assert_eq!(review.proposal.description, corrected);
            assert_eq!(review.proposal.guessed_name, "");
        }
    }

    #[test]
    fn reading_again_keeps_the_corrections_but_not_the_guesses() {
        let mut earlier = read("Mill", "Mill sells rye.");
        let mut review = read("Wheel", "Wheel sells oats.");
        review.keep_corrections(earlier.clone());
        assert_eq!(review, read("Wheel", "Wheel sells oats."));

        earlier.rename("Old Forge".to_owned());
        earlier.toggle(Item::Photo(0));
        review.keep_corrections(earlier);
        assert_eq!([&review.proposal.name, &review.proposal.description], ["Old Forge", "Old Forge sells oats."]);
        assert!(!review.keeps(Item::Photo(0)));
    }

    #[test]
    fn accepting_drops_what_was_left_out_and_keeps_a_topic_that_was_only_typed() {
        let topics = ["Rye", "Cakes", "Coffee"].map(str::to_owned).to_vec();
        let logo = Some("https://bakery.example/logo.png".to_owned());
        let mut review = Review::new(PersonaProposal { topics, logo, ..PersonaProposal::default() });
        assert_eq!(review.accepted(), Err(slots::Fault::NoName));
        review.proposal.name = " Harbour Bakery ".to_owned();
        for item in [Item::Logo, Item::Topic(0), Item::Topic(1)] {
            review.toggle(item);
        }
        review.topic = "cakes, Baking classes,".to_owned();
        let accepted = review.accepted().unwrap();
        assert_eq!((accepted.name.as_str(), accepted.logo), ("Harbour Bakery", None));
        assert_eq!(accepted.topics, ["Cakes", "Coffee", "Baking classes"]);
    }
}
