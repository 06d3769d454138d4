use domain::entry::{Entry, EntryKind, EntryText};
use domain::id::EntryId;
use domain::people::PersonaColor;
use jiff::civil::Date;

/// What stands in the form.
#[derive(Debug, Clone, PartialEq)]
pub struct Form {
    /// `None`: a new one.
    pub entry: Option<EntryId>,
    pub kind: EntryKind,
    pub title: String,
    pub from: String,
    pub to: String,
    /// The last day as it was chosen, which a half-typed first day must not overwrite. Empty for an entry of one day.
    pub chosen_to: String,
    pub color: PersonaColor,
    pub note: String,
}

impl Form {
    pub fn on(day: Date) -> Self {
        Self {
            entry: None,
            kind: EntryKind::Note,
            title: String::new(),
            from: day.to_string(),
            to: day.to_string(),
            chosen_to: String::new(),
            color: PersonaColor::Sun,
            note: String::new(),
        }
    }

    pub fn of(entry: &Entry) -> Self {
        let EntryText { kind, title, from, to, color, note } = entry.text.clone();
        let mut form = Self { entry: Some(entry.id), kind, title, color, note, ..Self::on(from) };
        form.set_to(to.to_string());
        form
    }

    pub fn set_from(&mut self, from: String) {
        if !from.is_empty() {
            self.to.clone_from(std::cmp::max(&from, &self.chosen_to));
        }
        self.from = from;
    }

    pub fn set_to(&mut self, to: String) {
        self.chosen_to = if to == self.from { String::new() } else { to.clone() };
        self.to = to;
    }

    /// What it says, or which field is wrong.
    pub fn text(&self) -> Result<EntryText, Fault> {
        let title = self.title.trim().to_owned();
        if title.is_empty() {
            return Err(Fault::NoTitle);
        }
        let from: Date = self.from.parse().map_err(|_| Fault::Days)?;
        let to: Date = self.to.parse().map_err(|_| Fault::Days)?;
        let days = from.until(to).map_or(-1, |span| i64::from(span.get_days()));
        if !(0..i64::try_from(Entry::DAYS_MAX).unwrap_or(0)).contains(&days) {
            return Err(Fault::Days);
        }
        Ok(EntryText { kind: self.kind, title, from, to, color: self.color, note: self.note.trim().to_owned() })
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fault {
    NoTitle,
    Days,
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn typing_the_first_day_keeps_a_chosen_last_day() {
        let last_after_typing = |last: &str| {
            let mut form = Form::on(date(2026, 12, 24));
            form.set_to(last.into());
            // "20", "20 Dec", "20 Dec 2", "20 Dec 2026"
            for first in ["", "2027-12-20", "", "2026-12-20"] {
                form.set_from(first.into());
            }
            form.to
        };
        assert_eq!(["2026-12-31", "2026-12-24"].map(last_after_typing), ["2026-12-31", "2026-12-20"]);
    }

    #[test]
    fn an_entry_needs_a_title_and_days_in_their_order() {
        let day = date(2026, 12, 24);
        let form = Form { title: " Christmas ".into(), ..Form::on(day) };
        let text = form.text().unwrap();
        assert_eq!((text.title.as_str(), text.from, text.to), ("Christmas", day, day));
        assert_eq!(Form::on(day).text(), Err(Fault::NoTitle));
        assert_eq!(Form { to: "2026-12-23".into(), ..form.clone() }.text(), Err(Fault::Days));
        assert_eq!(Form { to: "2028-01-01".into(), ..form.clone() }.text(), Err(Fault::Days));
        assert_eq!(Form { from: String::new(), ..form }.text(), Err(Fault::Days));
    }
}
