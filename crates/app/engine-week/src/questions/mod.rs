//! Three questions a week. They follow from the week, the persona's data and what was answered or skipped, so listing them
//! stores nothing.

mod answer;
mod bank;
mod commands;
mod offers;
mod reply;
mod reply_end;
mod reply_lines;
mod sources;

use std::collections::{BTreeMap, BTreeSet};

use contract::ideas::IdeaKind;
use contract::questions::{Question, QuestionKind};
use contract::{ApiError, Code};
use domain::document::asked_question::AskedQuestion;
use domain::document::audience::Audience;
use domain::document::news::News;
use domain::document::{Body as _, Type};
use domain::id::PersonaId;
use engine_assistant::facts::FactPassage;
use engine_core::blocking::blocking;
use engine_core::dispatch::Call;
use engine_core::errors::storage;
use jiff::Timestamp;
use jiff::civil::{Date, date};
use jiff::tz::TimeZone;

use self::bank::Bank;
use crate::persona::persona_of;

const PER_WEEK: usize = 3;
/// A product isn't asked about again for this many weeks.
const PRODUCT_REST: i64 = 7;
/// After this many weeks an answered question may return, but only when no new one is left.
const ANSWER_REST: i64 = 26;
/// The longest passages tell the language best.
const LANGUAGE_PASSAGES: usize = 12;

/// What can be asked of one persona now.
#[derive(Debug)]
struct Interview {
    persona: PersonaId,
    /// The persona's name.
    business: String,
    bank: Bank,
    zone: TimeZone,
    week: i64,
    /// Weeks since the persona was created.
    age: usize,
    /// By the question's id.
    asked: BTreeMap<String, AskedQuestion>,
    introduction: Vec<Question>,
    dates: Vec<Question>,
    inbox: Vec<Question>,
    /// A writer's ideas that only the owner can answer.
    suggested: Vec<Question>,
    /// Those that the owner took from the inbox. They are answered beside the plan.
    of_customers: Vec<Question>,
    products: Vec<Question>,
    general: Vec<Question>,
}

fn week_of(at: Timestamp, zone: &TimeZone) -> i64 {
    const A_MONDAY: Date = date(2001, 1, 1);
    zone.to_datetime(at).date().duration_since(A_MONDAY).as_hours().div_euclid(7 * 24)
}

fn language_of(passages: &[FactPassage]) -> Option<String> {
    let mut texts: Vec<&str> = passages.iter().map(|passage| passage.text.as_str()).collect();
    texts.sort_by_key(|text| std::cmp::Reverse(text.len()));
    texts.truncate(LANGUAGE_PASSAGES);
    networks::language::detect(&texts.join("\n")).map(|code| code.to_string())
}

impl Interview {
    #[boxed::boxed]
    async fn read(call: &Call, named: Option<PersonaId>) -> Result<Self, ApiError> {
        let (engine, persona) = (&*call.engine, persona_of(call, named).await?);
        let (zone, now) = (engine.time_zone(), engine.now());
        let week = week_of(now, &zone);
        let live = engine.live_persona(persona).await?;
        let age = usize::try_from(week - week_of(live.created_at, &zone)).unwrap_or(0);
        let business = live.text.name;
        let stored = engine.store.documents_of(Type::AskedQuestion.wire(), persona).await.map_err(storage)?;
        let asked: BTreeMap<_, _> = stored
            .iter()
            .filter_map(|one| one.read::<AskedQuestion>())
            .map(|one| (one.text.question.id.clone(), one.text))
            .collect();
        let answers: BTreeSet<_> = asked.values().filter_map(|one| one.answer).collect();

        let passages = engine_assistant::facts::passages_of(engine, persona).await?;
        let mut audiences = engine.documents::<Audience>().await?;
        audiences.retain(|one| one.text.personas.contains(&persona) && !one.text.language.is_empty());
        let spoken = audiences.first().map(|one| one.text.language.clone()).or_else(|| language_of(&passages));
        let own = engine.texts().language.code();
        let language = spoken.as_deref().unwrap_or(own).split('-').next().unwrap_or_default();
        let bank = Bank::new(language, own);

        let conversations = sources::conversations(call, persona).await?;
        let mut facts = engine_assistant::facts::stored(engine, persona).await?;
        facts.retain(|fact| !answers.contains(&fact.id) && News::of(&fact.text).is_none());
        let finding = blocking(move || {
            let products = sources::products(&passages, &facts, &answers);
            (sources::from_inbox(bank, &conversations, &products), sources::about_products(bank, &products))
        });
        let (inbox, products) = finding.await?;
        let dates = sources::about_dates(call, persona, bank, language, zone.to_datetime(now).date()).await?;
        let ideas = crate::ideas::open(call, persona, &[]).await?;
        let [suggested, of_customers] = [IdeaKind::Ask, IdeaKind::Customer].map(|kind| sources::of_ideas(&ideas, kind));
        let (introduction, general) = (bank.questions(QuestionKind::Story, "introduction/"), bank.general());
        Ok(Self {
            persona,
            business,
            bank,
            zone,
            week,
            age,
            asked,
            introduction,
            dates,
            inbox,
            suggested,
            of_customers,
            products,
            general,
        })
    }

    /// Every question that can be answered, also those of other weeks. One may come twice, in two wordings.
    fn known(&self) -> impl Iterator<Item = &Question> {
        let current = [
            &self.introduction,
            &self.dates,
            &self.inbox,
            &self.suggested,
            &self.of_customers,
            &self.products,
            &self.general,
        ];
        current.into_iter().flatten().chain(self.asked.values().map(|one| &one.question))
    }

    fn find(&self, id: &str) -> Result<&Question, ApiError> {
        let missing = || ApiError::new(Code::NotFound, "This persona has no such question.");
        self.known().find(|question| question.id == id).ok_or_else(missing)
    }

    fn weeks_since(&self, at: Timestamp) -> i64 {
        self.week - week_of(at, &self.zone)
    }

    fn weeks_since_answer(&self, question: &Question) -> Option<i64> {
        let answered = self.asked.get(&question.id).filter(|one| one.answer.is_some())?;
        answered.closed_at.map(|at| self.weeks_since(at))
    }

    fn has_answer(&self, question: &Question) -> bool {
        self.weeks_since_answer(question).is_some_and(|weeks| weeks < ANSWER_REST)
    }

    fn is_closed(&self, question: &Question) -> bool {
        self.asked.get(&question.id).is_some_and(|one| one.closed_at.is_some())
    }

    /// Not skipped, and neither answered nor sent before this week. This week's answers keep their places, so that the
    /// other questions don't move.
    fn is_new(&self, question: &Question) -> bool {
        let copied = self.asked.get(&question.id).and_then(|one| one.copied);
        self.weeks_since_answer(question) == Some(0)
            || (!self.is_closed(question) && copied.is_none_or(|(at, _)| self.weeks_since(at) == 0))
    }

    fn answered(&self) -> usize {
        self.asked.values().filter(|one| self.weeks_since_answer(&one.question) == Some(0)).count()
    }

    /// A short list of products gets a question only in some weeks.
    fn product(&self) -> Option<&Question> {
        let names: BTreeSet<&str> = self.products.iter().map(|one| one.subject.as_str()).collect();
        let round = names.len().max(PRODUCT_REST as usize);
        let turn = Some(self.age % round).filter(|turn| *turn < names.len())?;
        let question = self.products.get((self.age / round * names.len() + turn) % self.products.len())?;
        let same = |one: &&AskedQuestion| one.question.subject == question.subject && one.question.id != question.id;
        let mut closed = self.asked.values().filter(same).filter_map(|one| one.closed_at);
        (self.is_new(question) && closed.all(|at| self.weeks_since(at) >= PRODUCT_REST)).then_some(question)
    }

    /// The week's open questions: a date, the inbox, an idea and a product where there are any, and then general ones.
    fn open(&self, more: usize) -> Vec<Question> {
        let [day, inbox, idea] =
            [&self.dates, &self.inbox, &self.suggested].map(|all| all.iter().find(|one| self.is_new(one)));
        let product = self.product().filter(|product| inbox.is_none_or(|other| other.subject != product.subject));
        // each week has its own three, and takes any further ones from the weeks that are furthest away
        let (start, count) = (self.age * PER_WEEK, self.general.len());
        let places = (0..PER_WEEK).chain(count / 2..count).chain(PER_WEEK..count / 2);
        let general = Vec::from_iter(places.filter_map(|place| self.general.get((start + place) % count)));
        let new = general.iter().copied().filter(|one| self.is_new(one));
        let is_skipped = |one: &Question| self.is_closed(one) && self.weeks_since_answer(one).is_none();
        let again = general.iter().copied().filter(|one| !self.is_new(one) && !is_skipped(one));
        let all = [day, inbox, idea, product].into_iter().flatten().chain(new).chain(again);
        // a client's late answers belong to the week in which they were asked for
        let on_time = self.asked.values().filter(|one| one.copied.is_none_or(|(at, _)| self.weeks_since(at) == 0));
        let done = on_time.filter(|one| self.weeks_since_answer(&one.question) == Some(0)).count();
        all.filter(|one| !self.has_answer(one)).take(PER_WEEK.saturating_sub(done) + more).cloned().collect()
    }

    /// The questions of the last message by their numbers, or else those that are open.
    fn numbered(&self) -> BTreeMap<u8, Question> {
        let copied = || self.asked.values().filter_map(|one| Some((one.copied?, &one.question)));
        match copied().map(|((at, _), _)| at).max() {
            Some(last) => {
                copied().filter(|((at, _), _)| *at == last).map(|((_, number), one)| (number, one.clone())).collect()
            }
            None => (1..).zip(self.open(0)).collect(),
        }
    }

    /// Changes what is stored about a question, and returns the undo.
    async fn record(
        &self,
        call: &Call,
        question: &Question,
        change: impl FnOnce(&mut AskedQuestion),
    ) -> Result<Option<u64>, ApiError> {
        let base =
            self.asked.get(&question.id).cloned().unwrap_or_else(|| AskedQuestion::new(self.persona, question.clone()));
        let mut changed = base.clone();
        change(&mut changed);
        Ok(call.engine.save_document(base.derived_id(), &changed, Some(&base)).await?.1)
    }
}
