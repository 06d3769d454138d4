//! The facts as they would be if an item had another price.

use meaning::{Kind, Value};

use crate::check::{CANDIDATES, Conflict};
use crate::claims::{Claim, Role};
use crate::index::{Index, Replaced};
use crate::passages::Passage;
use crate::subject::{Fit, Name};
use crate::values::{is_inside, read};
use crate::words::{Word, has_digit, slice, words};

/// One source after an edit of one price. The edited passage is its first.
#[derive(Debug)]
pub struct Repriced(Index);

impl Repriced {
    pub const fn index(&self) -> &Index {
        &self.0
    }

    /// Where a text contradicts the edited passage.
    pub fn check(&self, text: &str) -> Vec<Conflict<'_>> {
        let mut conflicts = self.0.check(text);
        conflicts.retain(|one| self.0.passages().first().is_some_and(|edited| std::ptr::eq(edited, one.passage)));
        conflicts
    }
}

impl Index {
    /// Gives the item that `naming` names the `new` price, with this `spelling`. `None` unless `old` is its price and `new`
    /// is none of its prices, or an edit has made this very change.
    pub fn repriced(&self, naming: &str, old: &Value, new: &Value, spelling: &str) -> Option<Repriced> {
        let prices = self.prices_of(naming);
        let (passage, price) = match prices.iter().find(|(_, price)| price.agrees(new)) {
            Some((passage, price)) => {
                self.find_replaced(passage, &price.subject.key(), |former| former.is_same_price(old))?;
                (*passage, *price)
            }
            // "from $30" is the start of a range already
            None => *prices.iter().find(|(_, price)| price.agrees(old) && !price.is_minimum)?,
        };
        let before = slice(&passage.text, 0..price.span.start);
        let after = slice(&passage.text, price.span.end..passage.text.len());
        let mut index = self.with_edit(passage, &format!("{before}{spelling}{after}"));
        index.replaced.push(Replaced {
            subject: price.subject.key(),
            spelling: slice(&passage.text, price.span.clone()).to_owned(),
            source: passage.source,
            value: old.clone(),
            successor: Some(new.clone()),
        });
        Some(Repriced(index))
    }

    /// Those of the items whose names have the most words of `naming`.
    fn prices_of(&self, naming: &str) -> Vec<(&Passage, &Claim)> {
        let values = read(naming, None);
        let mut head = words(naming);
        head.retain(|word| word.is_name() && !is_inside(&values, word.span.start));
        let said = Name { head, ..Name::default() };
        let shared = |price: &Claim| {
            let name = price.subject.likely.first().filter(|name| said.fit(name) > Fit::None);
            name.map_or(0, |name| name.words().filter(|word| said.contains(word)).count())
        };
        let mut prices = Vec::new();
        for passage in self.candidates(said.words().filter_map(Word::term), CANDIDATES, |one| has_digit(&one.text)) {
            let claims = self.statements(passage).claims.iter();
            let own = claims.filter(|claim| claim.kind == Kind::Money && claim.role == Role::Plain);
            prices.extend(own.map(|price| (passage, price)));
        }
        let most = prices.iter().map(|(_, price)| shared(price)).max().unwrap_or_default();
        prices.retain(|(_, price)| most > 0 && shared(price) == most);
        prices
    }
}
