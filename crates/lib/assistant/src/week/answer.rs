//! Finds the whole posts in a pasted answer. It is untrusted input.

use domain::document::planned_draft::Format;
use domain::image_cards::Fields;
use jiff::civil::{Date, DateTime, Time};
use serde_json::{Map, Value};

use super::brief::HEADING;
use super::formats;
use super::json::{Reader, key};
use super::looks::Remarks;
use super::repeats::USED;
use crate::links::{is_hashtag, split_tail};
use crate::week_plan::shortened;
use crate::words::visible;

/// Four a day, as a week's slots.
const POSTS_MAX: usize = 28;
/// Characters of all of a post's texts. No network's post is that long, with its slides and quotations.
const POST_MAX: usize = 20_000;
/// Characters of a card's headline.
const HEADLINE_MAX: usize = 60;
/// No library that a writer is shown has more photos.
const LISTED_MAX: usize = 500;
/// What chats put after a sentence when they answer from an attached file, as its start and its last character. The brief's own
/// mark may be copied with a quotation.
const CITATIONS: [(&str, char); 6] = [
    (USED, ']'),
    (":contentReference[", '}'),
    ("[cite_start", ']'),
    ("[cite:", ']'),
    ("【", '】'),
    ("\u{e200}", '\u{e201}'),
];

#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plan {
    /// [`super::Week::code`], if the answer has it.
    pub code: Option<String>,
    /// What the writer calls itself.
    pub writer: String,
    pub posts: Vec<Post>,
    /// The answer stops early, or one of its posts can't be read.
    pub is_incomplete: bool,
    pub(super) remarks: Remarks,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Post {
    pub day: Option<Date>,
    pub time: Option<Time>,
    pub format: Option<Format>,
    pub title: String,
    pub text: String,
    /// For networks that `text` is too long for. May be empty.
    pub short: String,
    pub hashtags: Vec<String>,
    /// The source's position, from 0.
    pub source: Option<usize>,
    pub support: Vec<String>,
    pub photo: Option<u32>,
    pub alt: String,
    /// The photo that the owner could take for it. May be empty.
    pub shot: String,
    pub card: Fields,
    /// A headline and a text each.
    pub slides: Vec<(String, String)>,
    pub poll: Vec<String>,
    /// The words of the card's headline to stress. May be empty.
    pub(super) stress: String,
    /// Names of icons for a card without a photo. May be empty.
    pub(super) icon: String,
    /// The photo of each of `slides`.
    pub(super) slide_photos: Vec<Option<u32>>,
    /// As `icon`, by a slide's headline.
    pub(super) slide_icons: Fields,
    /// The writer gave a `card` without words, rather than leaving it out.
    declines_card: bool,
}

/// Why an answer gives no post.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unreadable {
    NoPlan,
    IsBrief,
    CutOff,
    TooLarge,
}

impl Plan {
    /// Takes an answer with any prose around it, or a whole conversation. Of two posts for one slot, the later one counts.
    ///
    /// # Errors
    /// It has no whole post, or far too many.
    pub fn read(pasted: &str) -> Result<Self, Unreadable> {
        let text = unquoted(pasted);
        let (mut plan, mut reader) = (Self::default(), Reader::new(&text));
        let (mut is_open, mut is_damaged) = (false, false);
        while let Some(at) = reader.rest.find(['{', '"', '“', '”', '„', '\'', ']']) {
            let here = reader.rest.get(at..).unwrap_or_default();
            reader.rest = here;
            if here.starts_with('{') {
                if let Some(post) = reader.object(0, &["posts", "plan"]).as_ref().and_then(post) {
                    if post.words().len() > 4 * POST_MAX || plan.posts.len() >= 4 * POSTS_MAX {
                        return Err(Unreadable::TooLarge);
                    }
                    plan.add(post);
                    continue;
                }
            } else if let Some((name, rest)) = key(here, true) {
                let value = || rest.trim_start().chars().skip(1).take(60).take_while(|c| !"\"“”'\n".contains(*c));
                match name {
                    "plan" => plan.code = Some(value().collect()),
                    "writer" => plan.writer = value().collect(),
                    "posts" => is_open = true,
                    "business" | "general" | "poor" => {
                        reader.rest = rest;
                        plan.remark(name, reader.value(0, false).as_ref());
                    }
                    // outside a whole post
                    "slot" => is_damaged |= value().next().is_none_or(|first| first.is_ascii_digit()),
                    _ => {}
                }
            }
            is_open &= !here.starts_with(']');
            reader.rest = here.get(here.ceil_char_boundary(1)..).unwrap_or_default();
        }
        plan.is_incomplete = is_open || is_damaged;
        plan.add_headlines();
        match plan.posts.len() {
            0 if is_damaged => Err(Unreadable::CutOff),
            0 if text.contains(HEADING.trim_start_matches("# ")) => Err(Unreadable::IsBrief),
            0 if is_open => Err(Unreadable::CutOff),
            0 => Err(Unreadable::NoPlan),
            1..=POSTS_MAX => Ok(plan),
            _ => Err(Unreadable::TooLarge),
        }
    }

    fn remark(&mut self, name: &str, value: Option<&Value>) {
        match name {
            "business" => self.remarks.business = plain(value).split_whitespace().collect::<Vec<_>>().join(" "),
            "general" => self.remarks.general = numbers(value),
            _ => self.remarks.poor = numbers(value).unwrap_or_default(),
        }
    }

    /// A photo without card words gets its post's title as a headline, unless the writer wants it bare.
    fn add_headlines(&mut self) {
        // the brief of version 0.5.0 asked for no remarks, and took a missing card as the wish for a bare photo
        if self.remarks == Remarks::default() {
            return;
        }
        for post in &mut self.posts {
            let suits_words = post.photo.is_some_and(|photo| !self.remarks.poor.contains(&photo));
            let is_short = (1..=HEADLINE_MAX).contains(&post.title.chars().count());
            if suits_words && is_short && !post.declines_card && !post.has_card_words() {
                post.card.insert("headline".to_owned(), post.title.clone());
            }
        }
    }

    /// Adds a post, in place of an earlier one for its slot.
    fn add(&mut self, post: Post) {
        let is_same =
            |old: &&mut Post| **old == post || (post.day.is_some() && (old.day, old.time) == (post.day, post.time));
        match self.posts.iter_mut().find(is_same) {
            Some(old) => *old = post,
            None => self.posts.push(post),
        }
    }
}

impl Post {
    /// Whether the writer meant it for this slot.
    pub fn is_for(&self, slot: DateTime) -> bool {
        self.day == Some(slot.date()) && self.time.is_none_or(|time| time == slot.time())
    }

    /// Each text that readers will see.
    pub(super) fn texts(&self) -> impl Iterator<Item = &str> {
        let slides = self.slides.iter().flat_map(|(headline, text)| [headline, text]);
        let texts = [&self.text, &self.short].into_iter().chain(self.card.values()).chain(slides).chain(&self.poll);
        texts.map(String::as_str).filter(|text| !text.is_empty())
    }

    pub(super) fn words(&self) -> String {
        self.texts().collect::<Vec<_>>().join("\n")
    }
}

/// Without what an email program, a word processor or a Markdown export adds.
fn unquoted(pasted: &str) -> String {
    let text = visible(&pasted.replace("\r\n", "\n").replace(['\r', '\u{2028}'], "\n"));
    let text = if text.contains("&quot;:") { text.replace("&quot;", "\"").replace("&amp;", "&") } else { text };
    let lines = text.lines().map(|line| line.trim_start_matches(|c: char| c == '>' || c.is_whitespace()).trim_end());
    let text = lines.collect::<Vec<_>>().join("\n");
    // so that looking ahead over white space stays cheap
    let mut spaces = 0;
    let is_kept = |letter: &char| {
        spaces = if letter.is_whitespace() { spaces + 1 } else { 0 };
        spaces <= 4
    };
    text.chars().filter(is_kept).collect::<String>().replace("\\[", "[").replace("\\]", "]")
}

/// Plain text, without a chat's citation marks and emphasis.
fn plain(value: Option<&Value>) -> String {
    let mut text = match value {
        Some(Value::String(text)) => visible(text).replace("**", ""),
        Some(Value::Array(_)) => return lines(value).join("\n"),
        _ => return String::new(),
    };
    for (start, end) in CITATIONS {
        let mut pieces = text.split(start);
        let first = pieces.next().unwrap_or_default().to_owned();
        text = pieces.fold(first, |before, piece| match piece.split_once(end) {
            // Japanese uses these brackets for headings
            Some((mark, rest)) if end != '】' || mark.contains('†') => {
                format!("{}{rest}", before.trim_end_matches(' '))
            }
            _ => format!("{before}{start}{piece}"),
        });
    }
    text.trim().to_owned()
}

fn lines(value: Option<&Value>) -> Vec<String> {
    let items = match value {
        Some(Value::Array(items)) => items.iter().map(|item| plain(Some(item))).collect(),
        _ => vec![plain(value)],
    };
    items.into_iter().filter(|item| !item.is_empty()).collect()
}

fn number(value: Option<&Value>) -> Option<u32> {
    plain(value).split(|letter: char| !letter.is_ascii_digit()).find(|digits| !digits.is_empty())?.parse().ok()
}

/// Those of a list, or of a text that stands for one. `None` for mere words, such as the brief's example.
fn numbers(value: Option<&Value>) -> Option<Vec<u32>> {
    let text = value?.to_string();
    let digits = text.split(|letter: char| !letter.is_ascii_digit());
    let numbers: Vec<u32> = digits.filter_map(|digits| digits.parse().ok()).take(LISTED_MAX).collect();
    (!numbers.is_empty() || !text.contains(char::is_alphabetic)).then_some(numbers)
}

/// With commas between them, also if they came as a list.
fn icons(names: &str) -> String {
    shortened(&names.replace('\n', ", "), HEADLINE_MAX)
}

fn slide(value: &Value) -> (String, String) {
    match value {
        Value::Object(fields) => (plain(fields.get("headline").or(fields.get("title"))), plain(fields.get("text"))),
        text => (String::new(), plain(Some(text))),
    }
}

/// `None` for another object, and for the brief's example.
fn post(fields: &Map<String, Value>) -> Option<Post> {
    let text = |name: &str| plain(fields.get(name));
    let slot = text("slot");
    if slot.starts_with("YYYY") || !["slot", "support", "format"].iter().any(|name| fields.contains_key(*name)) {
        return None;
    }
    let mut hashtags: Vec<String> = Vec::new();
    let mut add_tag = |tag: String| {
        if is_hashtag(&tag) && !hashtags.contains(&tag) {
            hashtags.push(tag);
        }
    };
    // each network gets as many closing hashtags as suit it
    let mut body = |name: &str| {
        let whole = text(name);
        let (body, tail) = split_tail(&whole);
        if !tail.split_whitespace().all(is_hashtag) {
            return whole;
        }
        tail.split_whitespace().for_each(|tag| add_tag(tag.to_owned()));
        body.to_owned()
    };
    let (body, short) = (body("text"), body("short"));
    for tags in lines(fields.get("hashtags")) {
        tags.split(['#', ',']).for_each(|tag| add_tag(format!("#{}", tag.replace(' ', ""))));
    }
    let mut card: Fields = match fields.get("card") {
        Some(Value::Object(card)) => card.iter().map(|(id, text)| (id.clone(), plain(Some(text)))).collect(),
        other => Fields::from([("headline".to_owned(), plain(other))]),
    };
    // these may stand in the card or beside it, and are none of its words
    let stress = card.remove("stress").unwrap_or_else(|| text("stress"));
    let icon = card.remove("icon").unwrap_or_else(|| text("icon"));
    let photo_in_card = card.remove("photo").map(Value::String);
    card.retain(|_, text| text.contains(char::is_alphanumeric));
    let points = fields.get("slides").and_then(Value::as_array).into_iter().flatten();
    let icon_of = |point: &Value| Some((slide(point).0, icons(&plain(Some(point.get("icon")?)))));
    let slide_icons = points.clone().filter_map(icon_of).collect();
    let (slides, slide_photos) = points
        .map(|point| (slide(point), number(point.get("photo"))))
        .filter(|((headline, text), _)| [headline, text].iter().any(|one| one.contains(char::is_alphanumeric)))
        .unzip();
    let post = Post {
        day: slot.get(..10).and_then(|day| day.parse().ok()),
        time: slot.get(11..16).and_then(|time| time.parse().ok()),
        format: formats::named(&text("format")),
        title: text("title"),
        text: body,
        short,
        hashtags,
        source: number(fields.get("source")).and_then(|number| (number as usize).checked_sub(1)),
        support: lines(fields.get("support")),
        photo: number(fields.get("photo")).or_else(|| number(photo_in_card.as_ref())),
        alt: text("alt"),
        shot: text("shot"),
        declines_card: card.is_empty() && fields.contains_key("card"),
        card,
        stress: shortened(&stress, HEADLINE_MAX),
        icon: icons(&icon),
        slides,
        slide_photos,
        slide_icons,
        poll: lines(fields.get("poll")),
    };
    Some(post).filter(|post| !post.text.is_empty())
}
