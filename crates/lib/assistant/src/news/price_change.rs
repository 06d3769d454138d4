//! News that leads from an item's known price to another. The same words give a range, so only the known prices tell a change.

use facts::{Conflict, ConflictKind, Index, Repriced};
use meaning::{Fact, Span, Value};

use super::spoken::Spoken;

#[derive(Debug)]
pub(super) struct PriceChange {
    pub old: Value,
    pub new: Value,
    /// What gave the old price, with the new one in its place.
    pub source: Repriced,
}

fn has(text: &str, price: &Value) -> bool {
    facts::values::read(text, None).iter().any(|found| found.value.is_same_price(price))
}

impl PriceChange {
    /// Those that the `own` words of some news make to the prices of `earlier` news, or else of the other `facts`.
    pub fn all_in<'a>(own: &Spoken<'_>, earlier: &[&Index], facts: impl Fn() -> &'a Index) -> Vec<Self> {
        let mut prices = own.values();
        prices.retain(|found| found.value.kind() == meaning::Kind::Money);
        let change = |[old, new]: &[Fact; 2]| {
            if !own.days.leads_between(&old.span, &new.span) {
                return None;
            }
            // the words before an earlier price name another item
            let ends = prices.iter().map(|other| other.span.end).filter(|end| *end <= old.span.start);
            let start = ends.fold(own.sentence(&old.span).start, usize::max);
            let naming = own.slice(&(start..old.span.start));
            let repriced = |index: &Index| index.repriced(naming, &old.value, &new.value, own.slice(&new.span));
            let source = earlier.iter().copied().find_map(repriced).or_else(|| repriced(facts()))?;
            Some(Self { old: old.value.clone(), new: new.value.clone(), source })
        };
        prices.array_windows().filter_map(change).collect()
    }

    /// Whether `words` are one of its two prices.
    pub fn has_price(&self, words: &str) -> bool {
        has(words, &self.old) || has(words, &self.new)
    }

    /// Where a text gives the item another price than the new one.
    pub fn conflicts(&self, spoken: &Spoken<'_>) -> Vec<Conflict<'_>> {
        let mut conflicts = self.source.check(spoken.text);
        conflicts.retain(|one| one.kind == ConflictKind::Value && has(one.expected, &self.new));
        conflicts.retain(|one| !self.is_told_at(spoken, &one.span));
        conflicts
    }

    /// Whether the price at `span` is the old one, on a line that has the new one too: "Now $32, up from $30."
    fn is_told_at(&self, spoken: &Spoken<'_>, span: &Span) -> bool {
        let start = spoken.slice(&(0..span.start)).rfind('\n').map_or(0, |at| at + 1);
        let line = spoken.slice(&(start..spoken.text.len())).lines().next().unwrap_or_default();
        has(spoken.slice(span), &self.old) && has(line, &self.new)
    }
}
