//! The questions that come from a persona's own data: its products, its inbox, its ideas and its dates.

use std::collections::{BTreeMap, BTreeSet};

use assistant::shortened;
use contract::dates::GetDates;
use contract::ideas::IdeaKind;
use contract::inbox::{Conversation, ListConversations};
use contract::questions::{Question, QuestionKind};
use contract::{ApiError, Code};
use domain::document::Typed;
use domain::document::fact::Fact;
use domain::id::{DocumentId, PersonaId};
use domain::job::{DAY_S, plus};
use domain::sorting::Category;
use engine_assistant::facts::FactPassage;
use engine_core::dispatch::Call;
use jiff::ToSpan as _;
use jiff::civil::Date;
use sha2::{Digest as _, Sha256};

use super::bank::{Bank, Phrases, words};
use crate::ideas::Open;

const PRODUCTS_MAX: usize = 60;
/// With fewer short headings, they are a page's sections.
const CATALOGUE_MIN: usize = 15;
/// Characters of a subject.
const NAME_MAX: usize = 60;
/// A product whose passages have this many words has its story.
const STORY_WORDS: usize = 35;
const EVENT_LEAD_DAYS: i64 = 14;
const CONVERSATIONS_MAX: u32 = 200;
const INBOX_AGE_S: i64 = 60 * DAY_S;
/// This many different people make a question a recurring one.
const ASKERS_MIN: usize = 2;

#[derive(Debug)]
pub(super) struct Product {
    name: String,
    words: Vec<String>,
    has_story: bool,
}

/// Stands for a name in a question's id. Erasing a person wouldn't find their name there.
fn key(words: &[String]) -> String {
    format!("{:08x}", u32::from_be_bytes(Sha256::digest(words.join(" ")).first_chunk().copied().unwrap_or_default()))
}

/// The named items of price lists and catalogues and other offers, those without a story first. `answers` are the facts to leave out.
pub(super) fn products(
    passages: &[FactPassage],
    facts: &[Typed<Fact>],
    answers: &BTreeSet<DocumentId>,
) -> Vec<Product> {
    let passages = || passages.iter().filter(|one| !one.is_hours && !answers.contains(&one.quote.fact));
    let (mut seen, charges) = (BTreeSet::new(), Phrases::of("words/charge"));
    let catalogues = catalogues(passages());
    let named = passages().filter_map(|passage| {
        let heading = passage.heading.as_str();
        let is_listed = catalogues.get(&passage.quote.fact).is_some_and(|names| names.contains(heading));
        let name = match passage.name.as_deref() {
            Some(name) if heading.starts_with(name) => heading,
            Some(name) if !is_listed || has_price(passage) => name,
            _ if is_listed => heading,
            _ => priced_heading(passage)?,
        };
        (is_listed || has_price(passage)).then(|| name.to_owned())
    });
    let unpriced = std::iter::once(facts).flat_map(super::offers::names);
    let named = named.chain(unpriced).filter_map(|name| {
        let name = name.trim_matches([' ', ':', '.', '*', '-']);
        let words = words(name);
        let is_name = name.starts_with(char::is_alphabetic)
            && (3..=NAME_MAX).contains(&name.chars().count())
            && words.len() <= 6
            && !name.contains(['?', '!', '|', '@', ':'])
            && !charges.make_up(&words);
        if !is_name || !seen.insert(words.clone()) {
            return None;
        }
        let own = passages().filter(|other| other.heading == name || other.text.contains(name));
        let has_story = own.map(|other| other.text.split_whitespace().count()).sum::<usize>() >= STORY_WORDS;
        Some(Product { name: name.to_owned(), words, has_story })
    });
    let mut products: Vec<Product> = named.take(PRODUCTS_MAX).collect();
    products.sort_by_key(|product| product.has_story);
    products
}

/// The headings of each fact that lists many things by name, such as a menu without prices or an index of recipes.
fn catalogues<'a>(passages: impl Iterator<Item = &'a FactPassage>) -> BTreeMap<DocumentId, BTreeSet<&'a str>> {
    let mut all = BTreeMap::<DocumentId, BTreeSet<&str>>::new();
    for passage in passages {
        let headings = all.entry(passage.quote.fact).or_default();
        headings.extend((headings.len() < PRODUCTS_MAX).then_some(passage.heading.as_str()));
    }
    all.retain(|_, headings| headings.len() >= CATALOGUE_MIN);
    all.retain(|_, headings| {
        headings.retain(|heading| !website::topics::of_text(&format!("# {heading}\n…"), "").is_empty());
        headings.len() >= CATALOGUE_MIN
    });
    all
}

/// A heading is a product's name if the text under it repeats it, as in "Our seeded rye costs £5."
fn priced_heading(passage: &FactPassage) -> Option<&str> {
    let headings = [passage.heading.as_str(), passage.quote.title.as_str()];
    let heading = headings.into_iter().find(|heading| !heading.is_empty())?;
    let is_repeated = passage.text.to_lowercase().contains(&heading.to_lowercase());
    (is_repeated && !heading.contains(char::is_numeric)).then_some(heading)
}

/// Menus often leave out the currency.
fn has_price(passage: &FactPassage) -> bool {
    let is_amount =
        |cell: &str| cell.len() <= 6 && cell.contains(['.', ',']) && cell.replace(',', ".").parse::<f32>().is_ok();
    let is_money = |fact: &meaning::Fact| fact.value.kind() == meaning::Kind::Money;
    (passage.name.is_some() && passage.text.split_whitespace().next_back().is_some_and(is_amount))
        || (passage.text.contains(char::is_numeric) && meaning::values(&passage.text, None).iter().any(is_money))
}

/// Each product has its turn before any comes again, and neighbours are asked different things.
pub(super) fn about_products(bank: Bank, products: &[Product]) -> Vec<Question> {
    let (angles, mut questions) = (Vec::from_iter(bank.rows("product/")), Vec::new());
    for round in 0..angles.len() {
        for (product, angle) in products.iter().zip(angles.iter().cycle().skip(round)) {
            if !(product.has_story && angle.id == "product/story") {
                let id = format!("{}/{}", angle.id, key(&product.words));
                questions.push(bank.question(QuestionKind::Product, id, *angle, &product.name));
            }
        }
    }
    questions
}

/// Empty for a member who may not read the inbox.
pub(super) async fn conversations(call: &Call, persona: PersonaId) -> Result<Vec<Conversation>, ApiError> {
    let request = ListConversations { persona: Some(persona), limit: Some(CONVERSATIONS_MAX), ..Default::default() };
    let mut all = match call.run(request).await {
        Err(error) if error.code == Code::Forbidden => Vec::new(),
        listed => listed?.conversations,
    };
    let since = plus(call.engine.now(), -INBOX_AGE_S);
    all.retain(|one| match one.category {
        _ if one.at < since => false,
        Category::NeedsAnswer => true,
        Category::Spam | Category::Complaint => false,
        Category::Praise | Category::Other => one.text.contains('?'),
    });
    Ok(all)
}

/// The most asked first. Messages only choose among our themes and the persona's products. None of their words is copied,
/// because no filter finds every name.
pub(super) fn from_inbox(bank: Bank, conversations: &[Conversation], products: &[Product]) -> Vec<Question> {
    let prose =
        |text: &str| Vec::from_iter(text.split_whitespace().filter(|one| !one.contains(['@', '/'])).flat_map(words));
    let messages =
        Vec::from_iter(conversations.iter().map(|one| ((&one.author.id, &one.author.handle), prose(&one.text))));
    if messages.len() < ASKERS_MIN {
        return Vec::new();
    }
    let askers = |asks: &dyn Fn(&[String]) -> bool| {
        messages.iter().filter(|(_, words)| asks(words)).map(|(author, _)| author).collect::<BTreeSet<_>>().len()
    };
    let (frame, product_frame, mut found) = (bank.row("message/inbox"), bank.row("message/inbox-product"), Vec::new());
    for theme in bank.rows("inbox/") {
        let phrases = Phrases::of(theme.id);
        let question = bank.question(QuestionKind::Inbox, theme.id.to_owned(), frame, theme.text);
        found.push((askers(&|words| phrases.occur_in(words)), question));
    }
    for Product { name, words: own, .. } in products {
        let question = bank.question(QuestionKind::Inbox, format!("inbox/product/{}", key(own)), product_frame, name);
        found.push((askers(&|words| words.windows(own.len()).any(|some| some == own.as_slice())), question));
    }
    found.retain(|(askers, _)| *askers >= ASKERS_MIN);
    found.sort_by_key(|(askers, _)| std::cmp::Reverse(*askers));
    found.into_iter().map(|(_, question)| question).collect()
}

/// The open ideas of one kind that are questions. The answer to a customer's follows their question in its draft.
pub(super) fn of_ideas(ideas: &[Open], kind: IdeaKind) -> Vec<Question> {
    let question = |one: &Open| {
        let text = one.idea.text.title.clone();
        let asked = Question { id: one.question()?, text: text.clone(), ..Question::default() };
        Some(match kind {
            IdeaKind::Customer => Question { kind: QuestionKind::Inbox, lead_in: text.clone(), subject: text, ..asked },
            _ => asked,
        })
    };
    ideas.iter().filter(|one| one.suggested == Some(kind)).filter_map(question).collect()
}

/// The ticked holidays and events, soonest first, from a week before their lead time.
pub(super) async fn about_dates(
    call: &Call,
    persona: PersonaId,
    bank: Bank,
    language: &str,
    today: Date,
) -> Result<Vec<Question>, ApiError> {
    let (from, to) = (today.saturating_add(1.day()), today.saturating_add(7.days()));
    let question = |row, occasion: String, day: Date, name: &str| {
        let name = shortened(name, NAME_MAX);
        let id = format!("date/{occasion}/{}", key(&words(&name)));
        let mut question = bank.question(QuestionKind::Date, id, bank.row(row), &name);
        question.until = Some(day);
        question
    };
    let holidays = engine_planning::dates::coming(call, persona, from, to, language).await?;
    let mut all =
        Vec::from_iter(holidays.iter().map(|(day, name)| question("message/date", day.to_string(), *day, name)));
    let request = GetDates { persona: Some(persona) };
    let (calendars, soon) = (call.run(request).await?.calendars, from..=to.saturating_add(EVENT_LEAD_DAYS.days()));
    for event in calendars.iter().flat_map(|calendar| &calendar.events).filter(|event| event.ticked) {
        let next = event.times.iter().map(|time| time.day).find(|day| soon.contains(day));
        // a weekly event is asked about once a year
        all.extend(next.map(|day| question("message/event", day.year().to_string(), day, &event.title)));
    }
    all.sort_by_key(|question| question.until);
    Ok(all)
}
