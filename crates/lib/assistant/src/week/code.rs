//! The code that ties an answer to its brief, such as `a1b2c3-20300107`: the persona, the first day and, if the plan is about
//! one long piece, that piece. In a plan of several weeks, it also says which one was asked for: `a1b2c3-20300114w2of4`.

use std::fmt::Display;

use jiff::civil::Date;
use sha2::{Digest, Sha256};

use super::span::Span;

const ID_DIGITS: usize = 6;
const DAY_DIGITS: usize = 8;
const DAY_FORMAT: &str = "%Y%m%d";

/// What stands for a persona's or a piece's id in a code.
pub fn short_id(id: impl Display) -> String {
    hex::encode(Sha256::digest(id.to_string())).chars().take(ID_DIGITS).collect()
}

/// The code for a brief. `persona` and `piece` are [short ids](short_id).
pub fn for_brief(persona: &str, first_day: Date, piece: Option<&str>) -> String {
    let day = first_day.strftime(DAY_FORMAT);
    match piece {
        Some(piece) => format!("{persona}-{day}-{piece}"),
        None => format!("{persona}-{day}"),
    }
}

/// The code for the current week of `span`, with the persona of the `other` code.
pub(super) fn for_span(other: &str, span: Span) -> String {
    let persona = other.split('-').next().unwrap_or_default();
    format!("{}w{}of{}", for_brief(persona, span.week_start(), None), span.week, span.weeks)
}

/// `rest` follows the day.
fn span_of(start: Date, rest: &str) -> Option<Span> {
    let rest = rest.to_ascii_lowercase();
    let (week, weeks) = rest.strip_prefix('w')?.split_once("of")?;
    Span::around(start, week.parse().ok()?, weeks.get(..1)?.parse().ok()?)
}

/// A code as a writer repeats it, so any part may be missing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlanCode {
    pub text: String,
    /// Its short id, in lower case.
    pub persona: Option<String>,
    pub first_day: Option<Date>,
    /// Its short id.
    pub piece: Option<String>,
    pub span: Option<Span>,
}

impl PlanCode {
    pub fn parse(text: &str) -> Self {
        let mut parts = text.trim().split('-');
        let persona = parts.next();
        let day = parts.next();
        let piece = parts.next();
        let is_id = |part: &str| part.len() == ID_DIGITS && part.bytes().all(|byte| byte.is_ascii_hexdigit());
        let first_day = day.and_then(|day| Date::strptime(DAY_FORMAT, day.get(..DAY_DIGITS)?).ok());
        Self {
            text: text.to_owned(),
            // a lone word such as "facade" names nobody
            persona: persona.filter(|part| is_id(part) && day.is_some()).map(str::to_ascii_lowercase),
            first_day,
            span: first_day.and_then(|start| span_of(start, day?.get(DAY_DIGITS..)?)),
            piece: piece.map(str::to_owned),
        }
    }

    /// Whether it begins exactly as the codes of this persona's briefs do.
    pub fn is_copied_from(&self, persona: &str) -> bool {
        self.text.starts_with(persona)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: Date = jiff::civil::date(2030, 1, 7);

    #[test]
    fn a_briefs_code_keeps_its_released_form_and_is_read_back() {
        let text = for_brief(&short_id("abc"), DAY, Some("0f0f0f"));
        assert_eq!(text, "ba7816-20300107-0f0f0f");
        let code = PlanCode::parse(&text);
        assert_eq!(code.persona.as_deref(), Some("ba7816"));
        assert_eq!(code.first_day, Some(DAY));
        assert_eq!(code.piece.as_deref(), Some("0f0f0f"));
        assert_eq!(PlanCode::parse(&for_brief("ba7816", DAY, None)).piece, None);
    }

    #[test]
    fn every_week_of_a_span_is_read_back_and_no_cut_code_names_another() {
        for first in DAY.series(jiff::Span::new().days(37)).take(40) {
            for weeks in [2, 4] {
                for span in std::iter::successors(Span::new(first, weeks), |span| span.following()) {
                    let text = for_span("a1b2c3-20300107", span);
                    let code = PlanCode::parse(&text);
                    assert_eq!((code.span, code.first_day, code.piece), (Some(span), Some(span.week_start()), None));
                    assert_eq!(span.at(span.week_start()), span);
                    assert!(
                        (0..text.len())
                            .filter_map(|end| text.get(..end))
                            .all(|cut| PlanCode::parse(cut).span.is_none())
                    );
                }
            }
        }
        for rest in ["w0of4", "w5of4", "w1of3", "w999of4", "w1of四"] {
            assert_eq!(PlanCode::parse(&format!("a1b2c3-20300107{rest}")).span, None, "{rest}");
        }
    }

    #[test]
    fn a_damaged_code_keeps_the_parts_that_can_be_read() {
        for (text, persona, first_day) in [
            (" A1B2C3-20300107 (final)", Some("a1b2c3"), Some(DAY)),
            ("a1b2c3-20301399", Some("a1b2c3"), None),
            ("a1b2c3-2030年1月7日", Some("a1b2c3"), None),
            ("weekly-20300107", None, Some(DAY)),
            ("facade", None, None),
            ("", None, None),
        ] {
            let code = PlanCode::parse(text);
            assert_eq!(code.persona.as_deref(), persona, "{text}");
            assert_eq!(code.first_day, first_day, "{text}");
        }
    }
}
