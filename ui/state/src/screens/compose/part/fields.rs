//! Whoever writes stays in their part when somebody else puts one above it: its field stays the same one and gets another place.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use domain::post::{Draft, Part};

use super::Focus;
use crate::screens::compose::edit::Layer;

/// The fields of the parts that are shown.
#[derive(Debug, Default)]
pub struct Fields {
    shown: Option<(Rc<Draft>, Layer)>,
    /// How often the words of others had come.
    brought: u32,
    /// The number of the first field. Numbers go on behind the greatest one from 0.
    first: usize,
    /// The last wish for the focus that meant the places before.
    past: u32,
}

impl Fields {
    /// Takes what is drawn now, and answers where the part at `at` is. `brought`: how often the words of others came.
    pub fn show(&mut self, draft: &Rc<Draft>, layer: Layer, brought: u32, focus: Option<&Focus>, at: usize) -> usize {
        let before = self.shown.replace((draft.clone(), layer));
        let came = std::mem::replace(&mut self.brought, brought) != brought;
        let Some((old, _)) = before.filter(|(_, shown)| came && *shown == layer) else { return at };
        let (was, now) = (&layer.content(&old).parts, &layer.content(draft).parts);
        // the first comment stands behind the parts and has a field of its own
        let to = if at < was.len() { follow(was, at, now) } else { now.len() };
        if at < was.len() {
            self.first = self.first.wrapping_add(at).wrapping_sub(to);
        }
        if to != at || was.len() != now.len() {
            self.past = focus.map_or(0, |focus| focus.turn);
        }
        to
    }

    /// By which the field at this place is known.
    pub const fn number(&self, place: usize) -> usize {
        self.first.wrapping_add(place)
    }

    /// A wish for the focus that means the places as they are.
    pub const fn is_meant(&self, focus: &Focus) -> bool {
        focus.turn > self.past
    }
}

/// Where the text of a part stands now, or else most of its words; its old place if they are gone.
fn follow(was: &[Part], at: usize, now: &[Part]) -> usize {
    let text = was.get(at).map_or("", |part| part.text.as_str());
    let said = words(text);
    let places = now.iter().enumerate().map(|(place, part)| {
        let shared = words(&part.text).intersection(&said).count();
        ((part.text == text, shared, Reverse(place.abs_diff(at))), place)
    });
    let best = places.max().filter(|((same, shared, _), _)| *same || *shared > 0);
    best.map_or_else(|| at.min(now.len().saturating_sub(1)), |(_, place)| place)
}

fn words(text: &str) -> BTreeSet<&str> {
    text.split_whitespace().collect()
}

#[cfg(test)]
mod tests {
    use domain::post::Content;

    use super::super::Caret;
    use super::*;

    fn thread(parts: &[&str]) -> Rc<Draft> {
        let parts = parts.iter().map(|text| Part { text: (*text).to_owned(), ..Part::default() }).collect();
        Rc::new(Draft { base: Content { parts, ..Content::default() }, ..Draft::default() })
    }

    #[test]
    fn a_part_that_somebody_puts_above_moves_the_field_that_is_written_in() {
        let mut fields = Fields::default();
        let focus = Focus { part: 1, caret: Caret::End, turn: 1 };
        let show = |fields: &mut Fields, parts: &[&str], brought, at| {
            fields.show(&thread(parts), Layer::Base, brought, Some(&focus), at)
        };
        assert_eq!(show(&mut fields, &["Rye is back", "Come ear"], 0, 1), 1);
        let number = fields.number(1);
        // typed here
        assert_eq!(show(&mut fields, &["Rye is back", "Come early"], 0, 1), 1);
        assert!(fields.is_meant(&focus));
        assert_eq!(show(&mut fields, &["News", "Rye is back", "Come early, please"], 1, 1), 2);
        assert_eq!(fields.number(2), number);
        assert!(!fields.is_meant(&focus), "another part stands there now");
        // the part above is taken out, and what was begun is still empty
        assert_eq!(show(&mut fields, &["News", "Rye is back", "Come early", ""], 1, 3), 3);
        let number = fields.number(3);
        assert_eq!(show(&mut fields, &["Rye is back", "Come early", ""], 2, 3), 2);
        assert_eq!(fields.number(2), number);
        // the first comment
        assert_eq!(show(&mut fields, &["Rye is back", "Come early", "", "See you"], 3, 3), 4);
    }

    #[test]
    fn a_part_whose_words_are_gone_leaves_its_place_to_another() {
        let follow = |was: &[&str], at, now: &[&str]| follow(&thread(was).base.parts, at, &thread(now).base.parts);
        assert_eq!(follow(&["One", "Two"], 1, &["One"]), 0);
        assert_eq!(follow(&["One", "Two"], 0, &["Zero", "Two"]), 0);
        assert_eq!(follow(&["One", "Two"], 0, &["Two", "One"]), 1);
    }
}
