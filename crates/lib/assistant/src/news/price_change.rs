//! News that names a price and the one that takes its place.

use domain::document::news::{Kind, News};
use meaning::{Fact, Span, Value};

use super::spoken::Spoken;

/// Two prices that are further apart are taken for a range, unless the words say that a price rises.
const RISE_SHARE_MIN: f64 = 0.8;

#[derive(Debug)]
pub(super) struct PriceChange {
    pub old: Value,
    pub new: Value,
    /// The words that lead from the old price to the new one.
    words: Span,
}

impl PriceChange {
    /// In the order of the text, and without overlap. Only an item with a first day changes anything.
    pub fn all_in(news: &News, own: &Spoken<'_>, values: &[Fact]) -> Vec<Self> {
        let item = &news.item;
        if !matches!(item.kind, Kind::News | Kind::Offer) || item.days.from.is_none() {
            return Vec::new();
        }
        let change = |[old, new]: &[Fact; 2]| {
            let are_prices = [old, new].iter().all(|found| found.value.kind() == meaning::Kind::Money);
            let (first, second) = old.value.amount().zip(new.value.amount()).filter(|_| are_prices)?;
            let around = own.days.around_values(&old.span, &new.span)?;
            // "costs from" and "ranges from" change nothing. The facts' words are only English and German
            let may_move = around.is_romance || facts::is_plain_verb(own.slice(&around.verb));
            let is_small_rise = item.kind == Kind::News && may_move && first >= RISE_SHARE_MIN * second;
            // an unknown verb would count as a part of the item's name
            let start = if around.is_romance { around.verb.start } else { around.start };
            // a range starts with its lower end
            (around.says_change || second < first || is_small_rise).then(|| Self {
                old: old.value.clone(),
                new: new.value.clone(),
                words: start..new.span.start,
            })
        };
        let mut all = Vec::from_iter(values.array_windows().filter_map(change));
        all.dedup_by(|later, earlier| later.words.start < earlier.words.end);
        all
    }

    /// The `text` with only the new price of each of its `changes`.
    pub fn applied(changes: &[Self], text: &str) -> String {
        let mut text = text.to_owned();
        for change in changes.iter().rev() {
            // without a verb it is a row of a price list, and its day part of the name. The index knows "is" in any language
            text.replace_range(change.words.clone(), "is ");
        }
        text
    }

    /// Whether the price at `span` is the old one, on a line that has the new one too: "Now $32, up from $30."
    pub fn is_told_at(&self, spoken: &Spoken<'_>, span: &Span) -> bool {
        let has = |text: &str, price: &Value| {
            facts::values::read(text, None).iter().any(|found| found.value.is_same_price(price))
        };
        let start = spoken.slice(&(0..span.start)).rfind('\n').map_or(0, |at| at + 1);
        let line = spoken.slice(&(start..spoken.text.len())).lines().next().unwrap_or_default();
        has(spoken.slice(span), &self.old) && has(line, &self.new)
    }
}
