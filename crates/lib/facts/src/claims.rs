//! What a post or a passage states: values with their subjects, and opening hours.

use std::ops::Range;

use meaning::{Fact, Kind, Unit, Value};

use crate::clauses::{self, Clause};
use crate::hours::{self, Hours};
use crate::item::Item;
use crate::passages::Passage;
use crate::prices;
use crate::subject::{Fit, Name, Subject, antecedents, has_article, names};
use crate::table::SEPARATOR;
use crate::words::{Class, Word, slice, words};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Plain,
    Discount,
    Threshold,
    End,
}

#[derive(Debug)]
pub(crate) struct Claim {
    pub span: Range<usize>,
    pub value: Value,
    /// As the value's, except that a bare number in a price list is money.
    pub kind: Kind,
    pub role: Role,
    pub subject: Subject,
    /// What a number counts, or what a price is per.
    unit: Option<String>,
    /// The clause's other values.
    pub beside: Vec<Value>,
    /// The two of "two loaves for €12".
    quantity: Option<f64>,
    /// "From €25".
    pub is_minimum: bool,
}

impl Claim {
    pub fn agrees(&self, value: &Value) -> bool {
        self.value.agrees(value) || (self.kind == Kind::Money && self.value.is_same_price(value))
    }

    /// A year or a rank, which counts nothing.
    pub fn is_bare_number(&self) -> bool {
        self.kind == Kind::Number && self.unit.is_none()
    }

    fn is_year(&self) -> bool {
        self.is_bare_number() && self.value.amount().is_some_and(|number| (1500.0..=2100.0).contains(&number))
    }

    /// Whether both give the same property under the same conditions, whatever their subjects.
    pub fn is_comparable(&self, fact: &Self) -> bool {
        let differs_in = |kind| {
            let own = self.beside.iter().filter(|value| value.kind() == kind);
            let pairs: Vec<bool> =
                own.flat_map(|a| fact.beside.iter().filter(|b| a.comparable(b)).map(|b| a.agrees(b))).collect();
            !pairs.is_empty() && !pairs.contains(&true)
        };
        self.kind == fact.kind
            && match self.kind {
                Kind::Money => {
                    let same_rate = self.unit.is_none() || fact.unit.is_none() || self.unit == fact.unit;
                    let is_listed = |count| fact.beside.contains(&Value::Amount(count, Unit::None));
                    let same_quantity = self.quantity == fact.quantity || self.quantity.is_some_and(is_listed);
                    same_rate && same_quantity && !differs_in(Kind::Measure)
                }
                Kind::Number => self.unit == fact.unit && self.is_year() == fact.is_year(),
                Kind::Time => !differs_in(Kind::Date) && !differs_in(Kind::Weekday),
                _ => self.value.comparable(&fact.value),
            }
    }

    fn new(clause: &Clause<'_>, found: &Fact, subject: Subject) -> Option<Self> {
        let (span, mut value) = (found.span.clone(), found.value.clone());
        if let Some((amount, None)) = value.price() {
            value = Value::Amount(amount, Unit::None);
        }
        let before: Vec<&Word> = clause
            .before(span.start)
            .take(3)
            .take_while(|word| !word.is_name() && !word.is(Class::Conjunction))
            .collect();
        let after: Vec<&Word> = clause.after(span.end).take(2).collect();
        let follows = |class| before.iter().any(|word| word.is(class));
        let has_cents =
            slice(clause.text, span.clone()).rsplit_once(['.', ',']).is_some_and(|(_, cents)| cents.len() == 2);
        let counted = after.first().filter(|word| word.is_name());
        let is_listed = || clause.is_row && prices::is_price_at(clause.text, span.start);
        let is_price = value.kind() == Kind::Number
            && ((counted.is_none() && (follows(Class::Price) || has_cents)) || is_listed());
        let kind = if is_price || value != found.value { Kind::Money } else { value.kind() };
        let is_rest = kind == Kind::Number && after.iter().any(|word| word.is(Class::Hedge));
        // "up by £2", unlike "up to £10"
        let is_difference = kind == Kind::Money
            && !follows(Class::Discount)
            && before.first().is_some_and(|word| word.is(Class::Preposition) && word.is(Class::End));
        if kind == Kind::Period
            || is_rest
            || is_difference
            || follows(Class::Hedge)
            || before.first().is_some_and(|word| word.is(Class::Negation))
        {
            return None;
        }
        let others = || clause.values.iter().filter(|other| other.span != span);
        let is_second = others().any(|other| other.value.kind() == kind && other.span.start < span.start);
        let role = match kind {
            Kind::Time | Kind::Date | Kind::Weekday if follows(Class::End) || is_second => Role::End,
            Kind::Money | Kind::Percent
                if follows(Class::Discount) || after.first().is_some_and(|word| word.is(Class::Discount)) =>
            {
                Role::Discount
            }
            _ if follows(Class::Threshold) => Role::Threshold,
            _ => Role::Plain,
        };
        let rates = || clause.words.iter().filter(|word| word.is(Class::Rate));
        let unit = match kind {
            Kind::Number => counted.copied().or_else(|| label(clause, span.start)),
            _ => label(clause, span.start)
                .filter(|word| word.is(Class::Rate))
                .or_else(|| rates().find(|word| word.span.start >= span.end))
                .or_else(|| rates().next_back()),
        };
        let counts_subject = |other: &&Fact| {
            let next = clause.after(other.span.end).find(|word| !word.is(Class::Filler));
            let is_subject = |word: &Word| {
                word.is(Class::Link) || subject.likely.iter().any(|name| name.span.start == word.span.start)
            };
            other.value.kind() == Kind::Number && other.span.start < span.start && next.is_some_and(is_subject)
        };
        let quantity =
            others().find(counts_subject).and_then(|other| other.value.amount()).filter(|count| *count > 1.0);
        let beside = others().map(|other| other.value.clone()).collect();
        let is_minimum = kind == Kind::Money && before.first().is_some_and(|word| word.is(Class::Minimum));
        let unit = unit.map(|word| word.stem.clone());
        Some(Self { span, value, kind, role, subject, unit, beside, quantity, is_minimum })
    }
}

/// A year that heads a slide or a line of a timeline dates what follows. It says nothing about the subject above it.
fn is_year_heading(text: &str, claim: &Claim) -> bool {
    if !claim.is_year() {
        return false;
    }
    let lead = words(slice(text, 0..claim.span.start).rsplit('\n').next().unwrap_or_default());
    let rest = slice(text, claim.span.end..text.len());
    rest.split_once(char::is_alphabetic).is_some_and(|(gap, _)| {
        lead.is_empty() || (gap.contains('\n') && matches!(lead.as_slice(), [only] if only.is_function_word()))
    })
}

/// The "Seats" of "Seats: 12".
fn label<'a>(clause: &'a Clause<'_>, at: usize) -> Option<&'a Word> {
    clause.before(at).next().filter(|word| slice(clause.text, word.span.end..at).trim() == ":")
}

#[derive(Debug, Default)]
pub(crate) struct Statements {
    pub claims: Vec<Claim>,
    pub hours: Vec<Hours>,
    pub item: Option<Item>,
}

impl Statements {
    pub fn of_post(text: &str) -> Self {
        let clauses = clauses::split(text, false);
        let later =
            clauses.first().filter(|first| topic_of(first).is_none()).and_then(|_| clauses.iter().find_map(topic_of));
        let mut statements = Self::of(&clauses, later, hours::read(&clauses, None));
        statements.claims.retain(|claim| !is_year_heading(text, claim));
        for claim in statements.claims.iter_mut().filter(|claim| claim.kind == Kind::Money) {
            let own = clauses.partition_point(|clause| clause.sentence.end <= claim.span.start);
            let (earlier, rest) = clauses.split_at(own);
            let is_own = |clause: &&Clause<'_>| clause.values.iter().any(|found| found.span == claim.span);
            if let Some(clause) =
                rest.first().filter(is_own).filter(|clause| !names(clause).iter().any(Name::is_specific))
            {
                let sizes = || clause.words.iter().filter(|word| word.is(Class::Variant));
                let found = antecedents(clause, earlier, &claim.span);
                claim.subject.probable.extend(found.into_iter().map(|name| name.extended(sizes())));
            }
        }
        statements
    }

    pub fn of_passage(passage: &Passage, title: &str) -> Self {
        let clauses = clauses::split(&passage.text, passage.is_row);
        let headings: Vec<Clause<'_>> =
            [&*passage.heading, title].into_iter().flat_map(|text| clauses::split(text, true)).collect();
        let topic = headings.iter().find_map(topic_of);
        let mut statements = Self::of(&clauses, topic.clone(), hours::read(&clauses, Some(&headings)));
        // a review's year dates the review, and not what it praises
        if let Some(byline) = passage.text.rfind("” — ") {
            statements.claims.retain(|claim| claim.span.start < byline || !claim.is_year());
        }
        if let Some(above) = &passage.item {
            statements.item = Some(Item::new(passage, above));
            // an item's number or its allergens
            statements.claims.retain(|claim| claim.kind != Kind::Number || claim.unit.is_some());
            statements.claims.iter_mut().for_each(|claim| claim.quantity = None);
        }
        for claim in &mut statements.claims {
            if let Some(name) = clauses.first().filter(|_| passage.is_row).and_then(|row| row_name(row, &claim.span)) {
                claim.subject = Subject { likely: vec![name], ..Subject::default() };
            }
            // "Dense and moist. It costs €5" is about its heading, but "Our jam is new. It costs €4" isn't
            let mut earlier = clauses.iter().take_while(|clause| clause.sentence.start <= claim.span.start);
            let refers_back = earlier.clone().last().is_some_and(|own| !names(own).iter().any(Name::is_specific));
            if refers_back && !earlier.any(|clause| names(clause).first().is_some_and(|name| has_article(clause, name)))
            {
                claim
                    .subject
                    .likely
                    .extend(headings.first().filter(|_| !passage.heading.is_empty()).and_then(topic_of));
            }
            // "Tickets cost €45" under "Workshop" is also about plain "tickets"
            let Subject { likely, possible, .. } = &mut claim.subject;
            likely.extend(possible.drain(..).filter(|name| !name.is_specific()));
        }
        statements
    }

    fn of(clauses: &[Clause<'_>], mut topic: Option<Name>, hours: Vec<Hours>) -> Self {
        let mut claims = Vec::new();
        for clause in clauses {
            let names = names(clause);
            for found in clause.values.iter().filter(|found| !hours.iter().any(|hours| hours.covers(found))) {
                let mut subject = Subject::of(clause, &names, &found.span, topic.as_ref());
                // "the gala" after "the spring gala"
                let shortens = |topic: &Name| subject.likely.iter().any(|name| name.fit(topic) == Fit::Partial);
                let refers_back = found.value.kind() == Kind::Date && topic.as_ref().is_some_and(shortens);
                if refers_back || clause.words.first().is_some_and(|word| word.is(Class::Pronoun)) {
                    subject.likely.splice(0..0, topic.clone());
                }
                claims.extend(Claim::new(clause, found, subject));
            }
            topic = topic_of(clause).or(topic);
        }
        Self { claims, hours, item: None }
    }
}

/// What the following clauses are about, unless they name something themselves.
fn topic_of(clause: &Clause<'_>) -> Option<Name> {
    clause.words.first().filter(|word| !word.is(Class::Pronoun))?;
    let mut name = names(clause).into_iter().find(Name::is_specific)?;
    name.head.retain(|word| !word.is(Class::Variant) || clause.values.is_empty());
    Some(name)
}

/// The name in a row's first cell, with the size or variant from the value's own cell or a cell without values.
fn row_name(row: &Clause<'_>, value: &Range<usize>) -> Option<Name> {
    let end = row.text.find(SEPARATOR)?;
    let cell = |at: usize| slice(row.text, 0..at).matches(SEPARATOR).count();
    let prices_itself = row.values.iter().any(|found| found.span.start < end && found.value.kind() == Kind::Money);
    let name = names(row).into_iter().find(|name| !prices_itself && name.span.start < end && name.is_specific())?;
    let applies =
        |at| [0, cell(value.start)].contains(&at) || row.values.iter().all(|found| cell(found.span.start) != at);
    Some(name.extended(row.words.iter().filter(|word| word.is(Class::Variant) && applies(cell(word.span.start)))))
}
