//! The owner's news outranks the other facts from its first day to its last, and isn't used after that.

use std::cell::OnceCell;

use assistant::news::{Conflict, Reading};
use assistant::week::recheck::shows;
use contract::ApiError;
use contract::facts::{Contradiction, ContradictionKind, Passage};
use domain::assist::Problem;
use domain::document::Typed;
use domain::document::fact::Fact;
use domain::document::news::News;
use domain::id::{DocumentId, PersonaId};
use engine_core::engine::Engine;
use jiff::civil::Date;

/// Whether the other facts clear what news contradicts, given its [`Conflict::spares_usual`].
type IsSpared<'a> = dyn Fn(&Contradiction, bool) -> bool + 'a;

/// One piece of news, with its fact's id and title.
#[derive(Debug)]
pub struct Item {
    pub id: DocumentId,
    pub title: String,
    pub reading: Reading,
}

/// A persona's news that still holds, oldest first.
#[derive(Debug, Default)]
pub struct CurrentNews(pub Vec<Item>);

/// What the news may call the business. Empty if the persona is gone.
pub async fn business_name(engine: &Engine, persona: PersonaId) -> Result<String, ApiError> {
    Ok(engine.find_persona(persona).await?.map(|persona| persona.text.name).unwrap_or_default())
}

/// Drops the news that is over by `today`.
pub(super) fn drop_expired(facts: &mut Vec<Typed<Fact>>, today: Date) {
    facts.retain(|fact| News::of(&fact.text).is_none_or(|news| news.holds_on(today)));
}

impl CurrentNews {
    /// Takes all news out of `facts`, and keeps what holds `today`. The [`business_name`] tells a closure from that of a part.
    pub fn take(facts: &mut Vec<Typed<Fact>>, today: Date, business: &str) -> Self {
        drop_expired(facts, today);
        let news = Self::among(facts, business);
        facts.retain(|fact| !news.has(fact.id));
        news
    }

    pub(super) fn among(facts: &[Typed<Fact>], business: &str) -> Self {
        let mut marked =
            Vec::from_iter(facts.iter().filter_map(|fact| Some((fact, assistant::news::of(&fact.text, business)?))));
        marked.sort_by_key(|(fact, news)| (news.item.written, fact.created_at, fact.id));
        let ids = Vec::from_iter(marked.iter().map(|(fact, _)| fact.id));
        // few notes name two prices
        let index = OnceCell::new();
        let usual = || index.get_or_init(|| super::index_of(facts, |fact| ids.contains(&fact).then_some("")));
        let mut items: Vec<Item> = Vec::new();
        for (fact, news) in marked {
            let earlier = Vec::from_iter(items.iter().map(|item| &item.reading));
            let reading = Reading::of_business(news, business).after(&earlier, usual);
            items.push(Item { id: fact.id, title: fact.text.title.clone(), reading });
        }
        Self(items)
    }

    pub(super) fn all_hold_on(&self, day: Date) -> bool {
        !self.0.iter().any(|item| item.reading.is_pending_or_over(day))
    }

    pub(super) fn has(&self, fact: DocumentId) -> bool {
        self.0.iter().any(|item| item.id == fact)
    }

    /// The owner's words. Version 0.6 stored a line with dates above them, which is no statement.
    pub(super) fn words_of(&self, fact: DocumentId) -> Option<&str> {
        self.0.iter().find(|item| item.id == fact).map(|item| item.reading.news.text.as_str())
    }

    /// Whether a problem is about words that news makes true, wherever a text that is read on `day` has them.
    pub(super) fn settles(&self, problem: &Problem, text: &str, day: Date) -> bool {
        let (Problem::Invented { text: words } | Problem::Changed { to: words, .. }) = problem else { return false };
        let sentences = meaning::sentences(text).into_iter().filter_map(|sentence| text.get(sentence));
        let statements: Vec<&str> = sentences.filter(|sentence| shows(sentence, words)).collect();
        let is_backed = |statement: &&str| self.0.iter().any(|item| item.reading.backs_on(text, day, statement, words));
        !statements.is_empty() && statements.iter().all(is_backed)
    }

    /// Whether news outranks what was found in a text that is read on `day`, or on any. For what news itself contradicts, see
    /// [`Self::added_to`].
    pub(super) fn excuses(&self, found: &Contradiction, text: &str, day: Option<Date>) -> bool {
        let backs = |item: &Item| match day {
            Some(day) => item.reading.backs_on(text, day, &found.statement, &found.found),
            None => item.reading.backs(&found.statement, &found.found),
        };
        self.has(found.passage.fact) || (found.kind != ContradictionKind::Avoid && self.0.iter().any(backs))
    }

    /// What was `found` in a text that is read on `day`, and where news contradicts it. The news has the right value.
    pub(super) fn added_to(
        &self,
        mut found: Vec<Contradiction>,
        text: &str,
        day: Date,
        is_spared: &IsSpared<'_>,
    ) -> Vec<Contradiction> {
        let mut all = self.check(text, day, is_spared);
        let is_same_place = |one: &Contradiction| all.iter().any(|own| (own.start, own.end) == (one.start, one.end));
        found.retain(|one| one.kind == ContradictionKind::Avoid || !is_same_place(one));
        all.append(&mut found);
        all
    }

    /// Whether other news states the date that `item` was `found` to contradict, and is about something else.
    fn is_stated_beside(&self, item: &Item, found: &Contradiction) -> bool {
        let mut others = self.0.iter().filter(|other| other.id != item.id);
        found.kind == ContradictionKind::Value
            && others.any(|other| other.reading.states_beside(&found.found, &item.reading))
    }

    /// Later news outranks earlier news.
    fn check(&self, text: &str, day: Date, is_spared: &IsSpared<'_>) -> Vec<Contradiction> {
        let mut all: Vec<Contradiction> = Vec::new();
        for item in &self.0 {
            all.retain(|earlier| !item.reading.backs_on(text, day, &earlier.statement, &earlier.found));
            let contradiction = |conflict: Conflict| {
                let spares_usual = conflict.spares_usual;
                let found = item.contradiction(text, conflict).filter(|found| !self.is_stated_beside(item, found));
                found.filter(|found| !is_spared(found, spares_usual))
            };
            for found in item.reading.conflicts(text, day).into_iter().filter_map(contradiction) {
                // the variants of a post repeat its sentences
                if !all.iter().any(|earlier| earlier.statement == found.statement && earlier.found == found.found) {
                    all.push(found);
                }
            }
        }
        all
    }
}

impl Item {
    fn contradiction(&self, text: &str, conflict: Conflict) -> Option<Contradiction> {
        let said = &self.reading.news.text;
        Some(Contradiction {
            kind: if conflict.expected.is_some() { ContradictionKind::Value } else { ContradictionKind::Opposite },
            statement: text.get(conflict.sentence)?.trim().to_owned(),
            start: conflict.span.start,
            end: conflict.span.end,
            found: text.get(conflict.span)?.trim().to_owned(),
            expected: conflict.expected.unwrap_or_else(|| said.clone()),
            passage: Passage { fact: self.id, title: self.title.clone(), text: said.clone() },
            change: conflict.closed_date.map(super::changes::of_closure),
        })
    }
}
