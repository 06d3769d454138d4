//! A week that a writer plans and code checks (ADR 189). No model and no I/O. Without a writer, [`crate::by_rules`] plans.
//!
//! [`Week::brief`] is the whole prompt. [`Plan::read`] takes the answer as people paste it, [`Checker::check`] compares each post
//! with its sources, [`Week::versions`] lays it out for each account, and [`looks::pictures`] gives it its picture.

mod advice;
mod answer;
pub mod assign;
mod brief;
mod calendar;
pub mod changes;
mod check;
pub mod code;
pub mod edits;
pub mod feedback;
pub mod findings;
pub mod form;
mod formats;
pub mod frequency;
pub mod ideas;
mod json;
mod languages;
pub mod last_look;
mod layout;
mod left_over;
pub mod looks;
mod marks;
mod material;
pub mod notes;
mod parts;
pub mod pasted;
pub mod recheck;
mod repeats;
mod shots;
mod slot;
pub mod span;
pub mod story;
mod support;
mod wording;

use domain::account::Account;
use domain::document::instruction::Instruction;
use domain::document::news::Item;
use domain::document::plan_memory::Lesson;
use domain::document::planned_draft::{Format, Topic};
use domain::id::MediaId;
use domain::language::LanguageCode;
use domain::promotion::Part;
use jiff::civil::{Date, DateTime};

pub use self::answer::{Plan, Post, Unreadable};
pub use self::brief::{corrections, follow_up};
pub use self::check::{Checked, Checker};
pub use self::layout::Version;
pub use self::repeats::is_repeat;
use crate::Brief;

/// Everything that a writer is told, and that its plan is checked against.
#[derive(Debug, Clone)]
pub struct Week {
    /// The answer repeats it, which shows whose plan it is.
    pub code: String,
    pub today: Date,
    /// The persona's name, voice, audience and language.
    pub persona: Brief,
    /// Set if the owner chose the posts' languages. Otherwise the material is read in the persona's.
    pub material_language: Option<LanguageCode>,
    /// Its home page. May be empty.
    pub site: String,
    pub accounts: Vec<Account>,
    pub sources: Vec<Source>,
    /// The owner's unread notes. They are no sources, so no post can rest on them until they are items.
    pub notes: Vec<notes::Note>,
    /// The posts that a note may have a wish for.
    pub planned: Vec<changes::Planned>,
    /// Oldest first.
    pub instructions: Vec<Instruction>,
    /// `None` if the plan takes no ideas, as a long piece's doesn't.
    pub stock: Option<ideas::Stock>,
    pub photos: Vec<Photo>,
    pub slots: Vec<Slot>,
    /// Times that stay empty unless a note has something that can't wait.
    pub extra_slots: Vec<DateTime>,
    /// Topics that were posted, planned or discarded lately.
    pub used: Vec<Topic>,
    /// The topics that have a post, each with its day.
    pub posted: Vec<(Date, Topic)>,
    /// What writers wrote for the parts of promotions, which the next part must not resemble.
    pub written_parts: Vec<String>,
    /// All posts are to be about the last source, which is one long piece.
    pub is_piece: bool,
    /// What writers wrote about those of the `used` topics that are published or scheduled.
    pub written: Vec<(Topic, String)>,
    /// The latest other posts that are published or scheduled.
    pub published: Vec<String>,
    pub lessons: Vec<Lesson>,
    /// How many drafts of a format the user kept, and how many they discarded.
    pub formats: Vec<(Format, usize, usize)>,
    /// Set by [`feedback::show`].
    feedback: feedback::Feedback,
    form: form::Form,
    /// Set by [`looks::ask_for`].
    reels: looks::Reels,
    /// Set by [`span::ask_for`], with the slots of its later weeks.
    span: Option<span::Span>,
    later: Vec<Slot>,
}

impl Week {
    pub fn new(code: String, today: Date, persona: Brief, accounts: Vec<Account>) -> Self {
        Self {
            code,
            today,
            persona,
            material_language: None,
            site: String::new(),
            accounts,
            sources: Vec::new(),
            notes: Vec::new(),
            planned: Vec::new(),
            instructions: Vec::new(),
            stock: None,
            photos: Vec::new(),
            slots: Vec::new(),
            extra_slots: Vec::new(),
            used: Vec::new(),
            posted: Vec::new(),
            written_parts: Vec::new(),
            is_piece: false,
            written: Vec::new(),
            published: Vec::new(),
            lessons: Vec::new(),
            formats: Vec::new(),
            feedback: feedback::Feedback::default(),
            form: form::Form::Full,
            reels: looks::Reels::None,
            span: None,
            later: Vec::new(),
        }
    }

    /// The material's, as an ISO 639-1 code.
    fn language(&self) -> Option<&str> {
        self.material_language.or(self.persona.language).map(LanguageCode::as_str)
    }

    fn photo(&self, number: u32) -> Option<&Photo> {
        self.photos.iter().find(|photo| photo.number == number)
    }

    /// The persona's name and region.
    fn own_names(&self) -> String {
        let style = &self.persona.style;
        format!("{}\n{}", style.name, style.audience.as_ref().map_or("", |audience| &audience.region))
    }
}

/// A page, a file, a note, an idea, a campaign, an article or a trend.
#[derive(Debug, Clone)]
pub struct Source {
    /// Its `source` has the whole text, and the link for posts about it.
    pub topic: Topic,
    /// When it was read or written, which settles dates without a year.
    pub stored: Date,
    /// The first and the last day for a post about it.
    pub days: (Option<Date>, Option<Date>),
    is_holiday: bool,
    /// The owner's news, which outranks the other sources.
    pub(crate) is_news: bool,
    /// The day on which such news comes into force. A post may announce it before.
    pub(crate) starts: Option<Date>,
    /// Set if that news closes the business.
    pub(crate) closure: Option<Box<Item>>,
}

impl Source {
    pub const fn new(topic: Topic, stored: Date, days: (Option<Date>, Option<Date>)) -> Self {
        Self { topic, stored, days, is_holiday: false, is_news: false, starts: None, closure: None }
    }

    fn closes(&self, day: Date) -> bool {
        self.closure.as_ref().is_some_and(|item| item.is_closed_on(day))
    }

    pub(crate) fn news(topic: Topic, written: Date, starts: Option<Date>, until: Option<Date>) -> Self {
        Self { is_news: true, starts, ..Self::new(topic, written, (None, until)) }
    }

    /// A holiday or a gift day that a post may lead up to.
    pub fn holiday(name: &str, day: Date, today: Date) -> Self {
        let text = format!("{name}: {} ({day})", day.strftime("%A, %-d %B %Y"));
        let source = domain::assist::Source { title: name.to_owned(), text, link: String::new() };
        Self {
            is_holiday: true,
            ..Self::new(Topic { source, holiday: Some(day), ..Topic::default() }, today, (None, Some(day)))
        }
    }
}

#[derive(Debug, Clone)]
pub struct Photo {
    pub media: MediaId,
    pub number: u32,
    pub alt: String,
    /// The text of its own box on the page that it came from.
    pub context: String,
    /// That page's URL.
    pub page: String,
    /// What an earlier post's alt text says of it. A writer may have misread it, so unlike `alt` it supports no claim.
    pub seen_as: String,
    /// It has too few pixels to fill a phone's screen.
    pub is_small: bool,
    /// The title of the planned post that shows it. May be empty.
    pub shown_in: String,
    /// Set while it rests after a post.
    pub free_from: Option<Date>,
}

impl Photo {
    /// Its number follows from the file, so that a plan needs no record of its brief.
    pub fn new(media: MediaId, alt: String) -> Self {
        let hash = media.to_string().bytes().fold(0_u32, |hash, byte| hash.wrapping_mul(31).wrapping_add(byte.into()));
        let number = 1_000 + hash % 9_000;
        Self {
            media,
            number,
            alt,
            context: String::new(),
            page: String::new(),
            seen_as: String::new(),
            is_small: false,
            shown_in: String::new(),
            free_from: None,
        }
    }
}

#[derive(Debug, Clone, Copy)]
pub struct Slot {
    pub local: DateTime,
    /// The position of the source that its post must be about.
    pub source: Option<usize>,
    /// Its post keeps the photos that it has.
    pub has_photos: bool,
    /// What its post does for that source's promotion.
    pub part: Option<Part>,
}

impl Slot {
    pub const fn new(local: DateTime, source: Option<usize>) -> Self {
        Self { local, source, has_photos: false, part: None }
    }
}
