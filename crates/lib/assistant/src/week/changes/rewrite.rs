//! A rewrite as the writer gives it, which is untrusted input: what it keeps of the old post, and what the owner has stated.

use domain::assist::Problem;
use domain::document::planned_draft::Topic;
use domain::document::post_wish::{PostWish, Wish};
use jiff::civil::Date;
use serde_json::{Map, Value};

use super::{Case, Label, Shown};
use crate::items::quotes_instruction;
use crate::week::answer::{plain, post, says_yes};
use crate::week::findings::differing;
use crate::week::recheck::{shows, words_of};
use crate::week::support::tokens;
use crate::week::{Checked, Post, Week};
use crate::words::{cut, shortened};

/// The field that makes an object a rewrite.
pub(in crate::week) const KEY: &str = "rewrite";
/// Characters of a wish that a problem quotes.
const QUOTED_MAX: usize = 200;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Answered {
    pub label: Label,
    pub outcome: Outcome,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outcome {
    Rewritten {
        post: Box<Post>,
        has_new_topic: bool,
        /// It has `"photo": null`, which is more than leaving the field out.
        drops_photo: bool,
    },
    Cannot {
        reason: String,
    },
}

impl Answered {
    /// `None` for the request's example, and without a text or a reason.
    pub(in crate::week) fn of(fields: &Map<String, Value>) -> Option<Self> {
        let label = Label::parse(&plain(fields.get(KEY)))?;
        let reason = plain(fields.get("cannot"));
        if !reason.is_empty() {
            let reason = shortened(&reason, PostWish::REASON_MAX - 1);
            return Some(Self { label, outcome: Outcome::Cannot { reason } });
        }
        let mut own = fields.clone();
        own.entry("support").or_insert(Value::Null);
        own.remove("slot");
        let outcome = Outcome::Rewritten {
            post: Box::new(post(&own)?),
            has_new_topic: says_yes(fields.get("new_topic")),
            drops_photo: fields.get("photo").is_some_and(Value::is_null),
        };
        Some(Self { label, outcome })
    }
}

/// A rewrite with all that it keeps of the old post.
#[derive(Debug, Clone)]
pub struct Completed {
    pub post: Post,
    pub keeps_topic: bool,
    /// Its photos, card and slides are the old ones, so nothing needs drawing.
    pub keeps_pictures: bool,
    pub stated: Stated,
}

/// What the owner has said is true for one post.
#[derive(Debug, Clone, Default)]
pub struct Stated {
    /// The words of their wishes that the writer gives as support, and so read as statements.
    pub cited: Vec<String>,
    /// What they confirmed or stated earlier.
    pub confirmed: Vec<String>,
    /// The texts as they edited them, and as they were proposed.
    pub edit: Option<(String, String)>,
}

impl Stated {
    pub fn has(&self, words: &str) -> bool {
        let is_typed = self.edit.as_ref().is_some_and(|(now, proposed)| shows(now, words) && !shows(proposed, words));
        is_typed
            || self.cited.iter().chain(&self.confirmed).any(|stated| shows(stated, words) || has_amount(stated, words))
    }
}

/// Whether `words` are an amount that `text` has without its sign, as "the price is 6" has "£6.00".
fn has_amount(text: &str, words: &str) -> bool {
    let figures = |word: &str| {
        let mut figures = Vec::from_iter(tokens(word).map(|(_, token)| token));
        figures.pop_if(|last| last == "00");
        figures
    };
    let wanted = figures(words);
    let is_amount = !wanted.is_empty() && wanted.iter().all(|figure| figure.chars().all(char::is_numeric));
    is_amount && text.split_whitespace().any(|word| figures(word) == wanted)
}

impl Case {
    fn words(&self) -> impl Iterator<Item = (&str, bool)> {
        self.wishes.iter().filter_map(|wanted| match &wanted.wish {
            Wish::Words(words) => Some((words.as_str(), wanted.is_clients)),
            Wish::Shorter | Wish::Funnier | Wish::AnotherIdea => None,
        })
    }

    /// Fills in what the writer left out. `stated` is what the owner said before these wishes. `None` if the writer declined.
    pub fn complete(&self, week: &Week, outcome: &Outcome, mut stated: Stated) -> Option<Completed> {
        let Outcome::Rewritten { post, has_new_topic, drops_photo } = outcome else { return None };
        let mut post = (**post).clone();
        let day: Date = self.planned.local.date();
        post.day = Some(day);
        let has_words = self.words().next().is_some();
        let wants_idea = self.wishes.iter().any(|wanted| wanted.wish == Wish::AnotherIdea);
        let keeps_topic = !(wants_idea || (has_words && *has_new_topic));

        let is_owners =
            |quotation: &&String| self.words().any(|(words, is_clients)| !is_clients && shows(words, quotation));
        stated.cited = post.support.iter().filter(is_owners).cloned().collect();
        if !keeps_topic {
            return Some(Completed { post, keeps_topic, keeps_pictures: false, stated });
        }
        if post.support.len() == stated.cited.len() {
            post.support.extend(self.shown.support.lines().map(str::to_owned));
        }
        // only the owner's or a client's own words can be about the photo
        if !has_words || (post.photo.is_none() && !drops_photo) {
            post.photo = self.shown.photo.and_then(|media| week.number_of(media));
        }
        if !has_words && self.shown.slides.is_empty() {
            post.card.clear();
            post.slides.clear();
        }
        let keeps_pictures = keep_the_rest(week, &self.shown, &mut post);
        if post.title.is_empty() {
            post.title.clone_from(&self.planned.title);
        }
        Some(Completed { post, keeps_topic, keeps_pictures, stated })
    }

    /// Drops the problems about what the owner has stated, and returns their words. Adds those that only a rewrite can have.
    pub fn settle(&self, completed: &Completed, checked: &mut Checked) -> Vec<String> {
        let Completed { post, stated, .. } = completed;
        let is_stated = |problem: &mut Problem| {
            !matches!(problem, Problem::Banned { .. }) && words_of(problem).is_some_and(|words| stated.has(words))
        };
        let settled = Vec::from_iter(checked.problems.extract_if(.., is_stated));
        let settled = Vec::from_iter(settled.iter().filter_map(words_of).map(str::to_owned));

        // the old value is still the material's, so no other check minds it
        for other in post.texts().skip(1) {
            let stale =
                differing(&post.text, other).into_iter().filter(|(new, old)| stated.has(new) && !stated.has(old));
            checked.problems.extend(stale.map(|(from, to)| Problem::Changed { from, to }));
        }
        let written = post.words();
        let before = self.shown.texts.join("\n");
        for (words, _) in self.words() {
            let is_statement = stated.cited.iter().any(|cited| shows(words, cited));
            if !is_statement && quotes_instruction(&written, words) && !quotes_instruction(&before, words) {
                checked.problems.push(Problem::Invented { text: cut(words, QUOTED_MAX) });
            }
        }

        // a last look and the next rewrite read the post's source
        let own = post.support.iter().filter(|quotation| stated.has(quotation)).map(String::as_str);
        let source = &mut checked.topic.source.text;
        let lines = Vec::from_iter(source.lines().chain(own.filter(|quotation| !shows(source, quotation))));
        *source = lines.join("\n").chars().take(Topic::TEXT_MAX).collect();
        settled
    }
}

/// Gives the post the old one's hashtags, card, slides and poll where it has none. Returns whether it then shows the old pictures.
fn keep_the_rest(week: &Week, shown: &Shown, post: &mut Post) -> bool {
    let number = |media: Option<_>| media.and_then(|media| week.number_of(media));
    let slide_photos = Vec::from_iter(shown.slides.iter().skip(1).map(|slide| number(slide.photo)));
    if post.hashtags.is_empty() {
        post.hashtags = shown.hashtags();
    }
    // a card that is declined takes its slides along
    if !post.declines_card {
        if post.card.is_empty() {
            post.card = shown.card();
        }
        if post.slides.is_empty() && post.poll.is_empty() {
            post.slides = shown.points();
            post.poll.clone_from(&shown.poll);
        }
    }
    if post.slide_photos.iter().all(Option::is_none) {
        post.slide_photos = slide_photos.iter().copied().take(post.slides.len()).collect();
    }
    let has_same_photos = post.photo == number(shown.photo) && post.slide_photos == slide_photos;
    has_same_photos && post.card == shown.card() && post.slides == shown.points() && post.poll == shown.poll
}
