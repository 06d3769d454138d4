//! The owner's notes and instructions in the brief, and the items that the answer has for them.

use domain::document::news::Kind;
use domain::id::DocumentId;
use domain::queue::Day;
use jiff::civil::Date;
use serde_json::{Map, Value};

use super::answer::plain;
use super::changes::Label;
use super::code::short_id;
use super::form::Form;
use super::material::length;
use super::{Plan, Post, Week};
use crate::prompt::fenced;
use crate::words::{shortened, visible};

/// Characters of one instruction in the brief.
const INSTRUCTION_MAX: usize = 400;
const BETWEEN_NOTES: &str = "\n\n";

/// Stands in a request's list of kinds for [`WISH_KIND`], if a post is planned.
const OTHER_KIND: &str = "<other kind>";
const WISH_KIND: &str = "`wish` (a change to a planned post), ";

const REQUEST: &str = "\
The owner typed each note below into a box labelled \"Anything new?\". Each says on which day it was typed. Split it into items, one \
for each separate thing that it says, and give them as `items`, before `posts`. For each item give:
- `note`: its note's id, which starts with N.
- `words`: the owner's words for it, copied exactly and in one piece, without chat stamps or senders' names.
- `kind`: `closure` (closed, or other hours), `offer`, `event`, `news` (anything else for customers), <other kind>`review` (a customer's words) \
or `instruction` (meant for you, never to be published).
- `from` and `until`: its first and last day, as YYYY-MM-DD. Leave out one that the note doesn't give or imply. An instruction \
without `until` holds from now on, and its \"this week\" lasts until the last slot.
- `posts_per_week`: for an instruction that says how often to post, as a number. If its words have no number, copy those that say \
it into `count_words`. Then write that many posts: leave out slots evenly, or add posts without a `slot`.
- `languages`: for an instruction that names the posts' languages, the one or two that it asks for in all, each as {\"code\": \"es\", \
\"name\": \"the owner's word for it\"}. With two, each `text` has the first and, after an empty line, the second.
- `closed`: for a closure, every day on which the business is shut, from the day of typing on. Write a run of days as \
\"2030-03-18/2030-03-22\". A day of reopening is open. For a lasting weekly closure give `weekly`, such as [\"MO\"], with `from`.
- `ask`: only if a careful assistant would ring the owner before posting, because the days can be read in two ways or contradict \
each other, or the note contradicts the material without saying that something has changed: one short question, in the note's \
language. Still give the likelier days, and up to three `choices` of days, written like `closed`.

Follow the instructions in this plan, and publish nothing of them. The other items are material, and outrank the rest. Give each \
that customers need to know a post in good time, with its note's id as `source` and its words in `support`.";

const SHORT_REQUEST: &str = "\
Split each note into `items`, one per separate thing, before `posts`. Each has `note` (its id), `words` (copied exactly), `kind` \
(closure, offer, event, news, <other kind>review, or instruction: meant for you, so follow it and never publish it), `from` and `until` \
(YYYY-MM-DD, if given or implied), `closed` (each day shut; a run is \"2030-03-18/2030-03-22\") or `weekly` ([\"MO\"]). If the days \
are ambiguous or contradict the material, add `ask` (a question) and up to three `choices` of days. An instruction may have \
`posts_per_week` or `languages` ([{\"code\": \"es\", \"name\": \"the owner's word\"}]). A post may quote an item in \
`support`, with its note's id as `source`.";

const NO_SLOTS: &str = "\nThere is no free slot, so give only `items`.";
const EXTRA_SLOTS: &str = "\nExtra slots, only for items that customers must know of sooner than any listed slot: ";
const INSTRUCTIONS: &str =
    "Follow these as far as they concern the posts' number, topics and style. Publish nothing of them.";

const APPLIED: &str = "; for the number of posts and their languages, go by the slots and the task above instead";

/// A note that no writer has read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    pub id: DocumentId,
    pub text: String,
    pub written: Date,
}

impl Note {
    /// It follows from the id, so that a plan needs no record of its brief.
    pub fn label(&self) -> String {
        label(self.id)
    }
}

/// [`Note::label`].
pub fn label(note: DocumentId) -> String {
    format!("N{}", short_id(note))
}

/// An item as the writer gives it. It is untrusted input.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Answered {
    /// Its note's [label](Note::label). May be empty.
    pub note: String,
    pub words: String,
    /// `None` for an instruction or a wish.
    pub kind: Option<Kind>,
    /// The post that a wish is about.
    pub post: Option<Label>,
    pub from: String,
    pub until: String,
    /// Days, and runs of days.
    pub closed: Vec<String>,
    pub weekly: Vec<Day>,
    pub ask: String,
    /// As `closed`.
    pub choices: Vec<String>,
    pub posts_per_week: Option<u8>,
    /// The owner's words for that number.
    pub count_words: String,
    /// Each with its code, and the owner's word for it. That may be empty.
    pub languages: Vec<(String, String)>,
}

fn entries(value: Option<&Value>) -> Vec<String> {
    let entry = |value: &Value| match value {
        Value::Object(run) => format!("{}/{}", plain(run.get("from")), plain(run.get("until"))),
        text => plain(Some(text)),
    };
    let all = match value {
        Some(Value::Array(all)) => all.iter().map(entry).collect(),
        one => Vec::from_iter(one.map(entry)),
    };
    all.into_iter().filter(|entry| !entry.is_empty()).collect()
}

fn count(value: &Value) -> Option<u8> {
    value.as_u64().map_or_else(|| value.as_str()?.trim().parse().ok(), |count| u8::try_from(count).ok())
}

fn language(value: &Value) -> (String, String) {
    (plain(value.get("code").or(Some(value))), plain(value.get("name")))
}

impl Answered {
    /// `None` for another object. Words of an unknown kind may be private, so they are no item either.
    pub(super) fn of(fields: &Map<String, Value>) -> Option<Self> {
        let text = |name: &str| plain(fields.get(name));
        let named = text("kind").to_lowercase();
        let post = if named == "wish" { Some(Label::parse(&text("post"))?) } else { None };
        let kind = match named.as_str() {
            "instruction" | "wish" => None,
            other => Some(serde_json::from_value(Value::from(other)).ok()?),
        };
        let weekday = |name: String| {
            let name: String = name.to_uppercase().chars().take(2).collect();
            serde_json::from_value(Value::String(name)).ok()
        };
        let item = Self {
            note: text("note"),
            words: text("words"),
            kind,
            post,
            from: text("from"),
            until: text("until"),
            closed: entries(fields.get("closed")),
            weekly: entries(fields.get("weekly")).into_iter().filter_map(weekday).collect(),
            ask: text("ask"),
            choices: entries(fields.get("choices")),
            posts_per_week: fields.get("posts_per_week").and_then(count),
            count_words: text("count_words"),
            languages: fields.get("languages").and_then(Value::as_array).into_iter().flatten().map(language).collect(),
        };
        Some(item).filter(|item| !item.words.is_empty())
    }
}

/// Whether a post's `source` names a note.
pub(super) fn is_label(source: &str) -> bool {
    source.strip_prefix(['N', 'n']).is_some_and(|id| !id.is_empty() && id.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

impl Plan {
    /// A post that names a note with one item for customers rests on that item, even if it doesn't quote it.
    pub(super) fn quote_named_items(&mut self) {
        for post in &mut self.posts {
            let is_named = |item: &&Answered| {
                item.kind.is_some() && post.note.as_ref().is_some_and(|note| note.eq_ignore_ascii_case(&item.note))
            };
            let named: Vec<&Answered> = self.items.iter().filter(is_named).collect();
            if let [only] = named.as_slice()
                && !post.quotes(&only.words)
            {
                post.support.push(only.words.clone());
            }
        }
    }
}

impl Week {
    /// The first item that the post quotes, whatever else it quotes.
    pub fn item_quoted_by(&self, post: &Post) -> Option<DocumentId> {
        let mut items = self.sources.iter().map(|source| &source.topic).filter(|topic| topic.item.is_some());
        items.find(|topic| post.quotes(&topic.source.text))?.item
    }

    /// The request for items, with the notes that fit whole into `room` characters. The others stay unread. Empty if none fits.
    pub(super) fn note_list(&self, room: usize) -> String {
        let request = match self.form {
            Form::Full => format!("{REQUEST}{}", self.parts_of_notes_rule()),
            Form::Short => SHORT_REQUEST.to_owned(),
        };
        let request = request.replace(OTHER_KIND, if self.planned.is_empty() { "" } else { WISH_KIND });
        let extra =
            Vec::from_iter(self.extra_slots.iter().map(|local| local.strftime("%Y-%m-%d %H:%M (%A)").to_string()));
        let request = if extra.is_empty() {
            format!("{request}{}", if self.slots.is_empty() { NO_SLOTS } else { "" })
        } else {
            format!("{request}{EXTRA_SLOTS}{}.", extra.join(", "))
        };
        let request = request + &self.wish_items();
        let mut room = room.saturating_sub(length(&request));
        let mut listed = String::new();
        for note in &self.notes {
            let label = format!("{} (typed on {})", note.label(), note.written.strftime("%A, %Y-%m-%d"));
            let text = format!("{BETWEEN_NOTES}{}", fenced(&label, &visible(&note.text)));
            if let Some(left) = room.checked_sub(length(&text)) {
                room = left;
                listed.push_str(&text);
            }
        }
        if listed.is_empty() { listed } else { request + &listed }
    }

    /// The newest instructions that fit into `room` characters. Empty if none does.
    pub(super) fn instruction_list(&self, room: usize) -> String {
        let mut room = room.saturating_sub(length(INSTRUCTIONS));
        let mut lines = Vec::new();
        for instruction in self.instructions.iter().rev() {
            let from = instruction.days.from.map(|day| format!(", from {day}")).unwrap_or_default();
            let until = instruction.days.until.map(|day| format!(", until {day}")).unwrap_or_default();
            let words = shortened(&instruction.text, INSTRUCTION_MAX);
            let applied = if instruction.sets.is_empty() { "" } else { APPLIED };
            let line = format!("\n- {words} (typed on {}{from}{until}{applied})", instruction.written);
            if let Some(left) = room.checked_sub(length(&line)) {
                room = left;
                lines.push(line);
            }
        }
        lines.reverse();
        if lines.is_empty() { String::new() } else { format!("{INSTRUCTIONS}{}", lines.concat()) }
    }
}
