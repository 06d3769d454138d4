//! Turns what an answer changes, adds or leaves out into problems and warnings.

use domain::assist::{Check, Problem, Task, Warning, WarningKind};
use meaning::{Change, Difference, Keep, Span, Subject, Text};

use crate::Brief;
use crate::words::cut;

/// Of problems, and of warnings.
const LISTED_MAX: usize = 6;
/// Characters of a source that are compared. The prompt has fewer.
const SOURCE_MAX: usize = 12_000;

#[derive(Debug, Default)]
pub(crate) struct Changes {
    pub problems: Vec<Problem>,
    pub warnings: Vec<Warning>,
    pub checked: Vec<Check>,
}

/// The "20" of "20%". A number in words stays whole.
fn number(value: &str) -> String {
    let digits = value.trim_matches(|letter: char| !letter.is_numeric());
    if digits.is_empty() { value } else { digits }.to_owned()
}

pub(crate) fn find(brief: &Brief, answer: &str) -> Changes {
    let keep = match brief.task {
        // these describe an image or a text, or leave the text as it is
        Task::AltText | Task::Review | Task::Hashtags => return Changes::default(),
        Task::Shorten => Keep::Essentials,
        task if task.rewrites() => Keep::Everything,
        _ => Keep::Nothing,
    };
    let source = cut(&format!("{}\n{}", brief.source.title, brief.source.text), SOURCE_MAX);
    let (facts, style) = (brief.facts.join("\n"), &brief.style);
    let audience = style.audience.as_ref().map_or("", |audience| &audience.name);
    let persona = [&style.name, &style.audience_notes, audience, &brief.campaign].join("\n");
    let material = match brief.task {
        Task::Draft => vec![&brief.text, &source, &brief.instruction, &facts, &persona],
        Task::Reply => vec![&brief.instruction, &facts, &persona],
        _ => vec![&brief.text, &brief.instruction, &source, &facts, &persona],
    };
    let detected = (brief.detect_language)(answer).or(brief.language);
    let mut text = Text::new(answer, detected.as_ref().map(|code| code.as_str()));
    let read = |written| Text::new(written, (brief.detect_language)(written).as_ref().map(|code| code.as_str()));
    let mut material = material.into_iter().map(|written| written.trim()).filter(|written| !written.is_empty());
    let original = read(material.next().unwrap_or_default());
    if detected.is_none() && text.language() != original.language() && brief.task.rewrites() {
        text = Text::new(answer, Some(original.language()));
    }
    let mut background: Vec<Text<'_>> = material.map(read).collect();
    let mut differences = meaning::compare(&original, &background, &text, keep);
    if brief.task == Task::Reply {
        // a reply may repeat the other person's names and values, but not grant what they ask for
        background.push(read(&brief.text));
        differences.retain(|difference| difference.subject == Subject::Promise);
        let others = meaning::compare(&original, &background, &text, keep);
        differences.extend(others.into_iter().filter(|difference| difference.subject != Subject::Promise));
    }
    let mut changes = Changes { checked: vec![Check::Numbers], ..Changes::default() };
    if original.is_understood() && text.is_understood() {
        changes.checked.extend([Check::Dates, Check::Names, Check::Negations, Check::Promises]);
    }
    // a summary calls its period "this month", and says "rose" for "+5%"
    let is_expected = |one: &Difference| {
        brief.task == Task::Summarise && one.subject == Subject::Wording && matches!(one.change, Change::Added(_))
    };
    for difference in differences.into_iter().filter(|one| !is_expected(one)) {
        changes.add(difference, (&original, &text), keep);
    }
    changes.warnings.dedup();
    changes.problems.truncate(LISTED_MAX);
    changes.warnings.truncate(LISTED_MAX);
    changes
}

impl Changes {
    fn add(&mut self, difference: Difference, (original, text): (&Text<'_>, &Text<'_>), keep: Keep) {
        let (old, new) = (|span: &Span| cut(original.quote(span), 100), |span: &Span| cut(text.quote(span), 100));
        let Difference { subject, change, certain } = difference;
        let (kind, from, to) = match &change {
            Change::Lost(span) => (WarningKind::Lost, old(span), String::new()),
            Change::Added(span) => (WarningKind::Added, String::new(), new(span)),
            Change::Replaced(from, to) => (WarningKind::Changed, old(from), new(to)),
            Change::Swapped(first, second) => (WarningKind::Swapped, new(second), new(first)),
        };
        if !certain {
            return self.warnings.push(Warning { kind, original: from, text: to });
        }
        match kind {
            _ if subject == Subject::Number && number(&from) != number(&to) => {
                self.problems.extend((!to.is_empty()).then(|| Problem::NumberAdded { number: number(&to) }));
                let is_lost = !from.is_empty() && keep > Keep::Nothing;
                self.problems.extend(is_lost.then(|| Problem::NumberLost { number: number(&from) }));
            }
            WarningKind::Swapped => self.problems.push(Problem::Swapped { first: to, second: from }),
            WarningKind::Added => self.problems.push(Problem::Invented { text: to }),
            _ => self.problems.push(Problem::Changed { from, to }),
        }
    }
}
