//! A tool's result as lines of text. If it is too long, whole rows go, those that the question is least about first.

use std::cmp::Reverse;

use crate::words::{stems, visible};

/// Bytes for the sentence about what was left out.
const NOTE: usize = 160;

#[derive(Debug, Default)]
pub struct Listing {
    /// Always kept.
    pub head: String,
    /// Among rows that fit the question equally well, earlier ones are kept.
    pub rows: Vec<Row>,
    /// Rows that exist but weren't loaded.
    pub more: usize,
}

#[derive(Debug, Default)]
pub struct Row {
    /// A heading for the rows that share it, such as their day.
    pub group: String,
    pub text: String,
    /// Follows the text. All details go before any row does.
    pub detail: String,
}

impl From<String> for Row {
    fn from(text: String) -> Self {
        Self { text, ..Self::default() }
    }
}

impl From<String> for Listing {
    fn from(head: String) -> Self {
        Self { head, ..Self::default() }
    }
}

impl Listing {
    pub fn new(head: String, rows: impl IntoIterator<Item = impl Into<Row>>) -> Self {
        Self { head, rows: rows.into_iter().map(Into::into).collect(), more: 0 }
    }

    /// The text, in at most `room` bytes if the head allows, and the number of rows that it lacks.
    pub fn fit(&self, question: &str, room: usize) -> (String, usize) {
        let all: Vec<&Row> = self.rows.iter().collect();
        for with_details in [true, false] {
            let text = self.text(&all, &[], with_details);
            if text.len() <= room {
                return (text, self.more);
            }
        }
        let wanted = stems(question);
        let mut ranked: Vec<(usize, &Row)> = self.rows.iter().enumerate().collect();
        ranked.sort_by_cached_key(|(_, row)| Reverse(stems(&row.text).intersection(&wanted).count()));
        let (mut size, mut groups) = (self.head.len() + NOTE, Vec::new());
        let fits = ranked.iter().take_while(|(_, row)| {
            if !groups.contains(&&row.group) {
                groups.push(&row.group);
                size += row.group.len() + 2;
            }
            size += row.text.len() + 1;
            size <= room
        });
        let mut dropped = ranked.split_off(fits.count());
        let [kept, dropped] = [&mut ranked, &mut dropped].map(|rows| {
            rows.sort_by_key(|(place, _)| *place);
            Vec::from_iter(rows.iter().map(|(_, row)| *row))
        });
        (self.text(&kept, &dropped, false), dropped.len() + self.more)
    }

    fn text(&self, kept: &[&Row], dropped: &[&Row], with_details: bool) -> String {
        let (mut text, mut group) = (self.head.clone(), "");
        for row in kept {
            if row.group != group {
                group = &row.group;
                text.extend(["\n", group, ":"]);
            }
            text.extend(["\n", &row.text, if with_details { &row.detail } else { "" }]);
        }
        let place = match (dropped.first(), dropped.last()) {
            (Some(first), Some(last)) if first.group != last.group => {
                format!(", from {} to {}", first.group, last.group)
            }
            (Some(first), _) if !first.group.is_empty() => format!(", of {}", first.group),
            _ => String::new(),
        };
        match dropped.len() + self.more {
            0 => visible(&text),
            count => visible(&format!("{text}\nLeft out for lack of room: {count} more{place}.")),
        }
    }
}

/// On one line, and cut between words where there are any, so that no half of a number or a link remains.
pub fn cut(text: &str, bytes: usize) -> String {
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    if text.len() <= bytes {
        return text;
    }
    let start = (0..=bytes).rev().find_map(|end| text.get(..end)).unwrap_or_default();
    format!("{} …", start.rsplit_once(' ').map_or(start, |(words, _)| words))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), cases: 100, ..ProptestConfig::default() })]
        #[test]
        fn the_row_that_is_asked_about_stays_and_the_rest_is_counted(count in 1..60_usize, asked in 0..60_usize, room in 250..900_usize) {
            let row = |place: usize| Row {
                group: format!("Day {}", place / 3),
                text: format!("* {}", if place == asked % count { "Pumpernickel" } else { "Another loaf" }),
                detail: " on Mastodon".to_owned(),
            };
            let (text, left_out) = Listing::new("Posts".to_owned(), (0..count).map(row)).fit("When is pumpernickel?", room);
            prop_assert!(text.len() <= room && text.contains("Pumpernickel"));
            prop_assert_eq!(text.matches('*').count() + left_out, count);
            prop_assert_eq!(text.contains(&format!(": {left_out} more")), left_out > 0);
        }
    }
}
