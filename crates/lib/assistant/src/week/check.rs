//! Compares a post with the words that support it. It changes nothing: a post with a problem waits for a person.

use domain::assist::{Problem, Source as Text};
use domain::document::draft_checks::{Cause, Finding};
use domain::document::planned_draft::{Format, Topic, TopicKind};
use domain::post::Draft;
use domain::text::phrases::Words;
use facts::page_state::PageState;
use jiff::civil::Date;
use meaning::Value;

use super::names::Names;
use super::passing::{Found, Subjects};
use super::recheck::words_of;
use super::rows::Rows;
use super::statements::Statements;
use super::support::{Evidence, Index, spaced};
use super::values::Values;
use super::{Post, Week, calendar, findings, marks};
use crate::check::{is_garbled, wrong_language};
use crate::links::References;
use crate::topics::{SoldOut, last_day};
use crate::words::{cut, is_near_copy, shortened};

/// Each stays until its words go, so more are kept than are shown at once.
const PROBLEMS_MAX: usize = 12;
/// Of a post's marks, so many are looked for in the material.
const MARKS_MAX: usize = 50;
/// Characters of one text that are compared. A longer one fails its networks' limits.
const TEXT_MAX: usize = 5_000;
/// Of a post's texts, so many are compared one by one.
const TEXTS_MAX: usize = 20;
/// Characters between quotation marks from which they are somebody's words rather than a name.
const QUOTED_MIN: usize = 30;
/// Characters at the start of the first source, which describe the business.
const DESCRIPTION_MAX: usize = 300;

#[derive(Debug, Clone)]
pub struct Checked {
    /// Its source's text is the words that support the post, one quotation a line.
    pub topic: Topic,
    pub problems: Vec<Problem>,
    /// The day that the post is about, if that is over by the post's own.
    pub past: Option<Date>,
    /// The unknown marks in its texts. They are among the problems too.
    pub marks: Vec<String>,
    /// See [`findings::of`].
    pub(super) findings: Vec<Finding>,
}

pub struct Checker<'a> {
    week: &'a Week,
    index: Index,
    /// The persona's name and region.
    own: String,
    /// The business's description, and the networks.
    general: String,
    /// The links, addresses and mentions that the business itself gives.
    references: References,
    sold_out: SoldOut,
}

impl std::fmt::Debug for Checker<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Checker").finish_non_exhaustive()
    }
}

impl<'a> Checker<'a> {
    pub fn new(week: &'a Week) -> Self {
        let own = week.own_names();
        let networks = week.accounts.iter().map(|account| account.network.name());
        let description =
            week.sources.first().map(|first| cut(&first.topic.source.text, DESCRIPTION_MAX)).unwrap_or_default();
        let general =
            networks.chain([description.as_str(), "Facebook Instagram WhatsApp Google"]).collect::<Vec<_>>().join("\n");
        let topics = week.sources.iter().map(|source| &source.topic);
        let given = topics.flat_map(|topic| {
            [topic.source.link.as_str(), if topic.kind == TopicKind::Trend { "" } else { &topic.source.text }]
        });
        let references = References::of(&given.chain([week.site.as_str()]).collect::<Vec<_>>().join("\n"));
        let texts = week.sources.iter().map(|source| source.topic.source.text.as_str());
        let sold_out = SoldOut::of(texts);
        Self { week, index: Index::new(&week.sources, &own), own, general, references, sold_out }
    }

    /// `day` is when it goes out. `others` are the plan's earlier posts.
    pub fn check(&self, post: &Post, day: Date, others: &[&str]) -> Checked {
        let evidence = self.index.evidence(&post.support, post.source);
        let source = evidence.source.and_then(|at| self.week.sources.get(at));
        let stored = source.map_or(self.week.today, |source| source.stored);
        let last = |text: &str| last_day(text, self.week.language().unwrap_or("en"), stored);
        let event = last(&evidence.quotations.join("\n")).or_else(|| last(&evidence.near));
        let words = cut(&post.words(), 2 * TEXT_MAX);

        let marks = self.marks(post);
        let mut problems: Vec<Problem> = marks.iter().map(|mark| invented(mark)).collect();
        let mut causes = Causes::default();
        let Found { held, underlined } = self.unsupported(post, &words, &evidence, (day, event), &mut causes);
        problems.extend(held);
        // these name whole passages, and so come after the problems that name one word of them
        problems.extend(evidence.unknown.iter().map(|words| causes.note(Cause::QuotationNotFound, invented(words))));
        let has_no_source = post.support.is_empty() || (source.is_none() && evidence.unknown.is_empty());
        problems.extend(has_no_source.then(|| causes.note(Cause::NoSource, invented(&post.text))));
        // the owner's own words may say that it is back
        let is_owners = source.is_some_and(|source| source.topic.is_own() || source.is_news);
        let is_sites_offer = post.format == Some(Format::Offer) && !is_owners;
        let sold_out = self.sold_out(&words).filter(|_| is_sites_offer);
        problems.extend(sold_out.map(|problem| causes.note(Cause::SoldOut, problem)));
        problems.extend(self.wrong_photo(post.photo, &words));
        for ((headline, text), photo) in post.slides.iter().zip(&post.slide_photos) {
            problems.extend(self.wrong_photo(*photo, &cut(&format!("{headline}\n{text}"), TEXT_MAX)));
        }
        problems.extend(self.form(post, &words, others));

        let is_date = |fact: &meaning::Fact| matches!(fact.value, Value::Date { .. });
        let date = meaning::values(&words, self.week.language()).into_iter().find(is_date);
        let announced = event.filter(|event| announces(post, &words, date.as_ref(), *event));
        let announced = announced.filter(|event| !self.is_owners_news(&evidence, *event, day));
        let past = announced.into_iter().chain(source.and_then(|source| source.days.1)).min();
        let past = past.filter(|last| *last < day);
        if let Some(past) = past {
            let written = date.and_then(|date| words.get(date.span));
            problems.push(causes.note(Cause::PastEvent, invented(written.unwrap_or(&past.to_string()))));
        }
        let mut findings = causes.0;
        let texts = Vec::from_iter(post.texts().take(TEXTS_MAX).map(|text| cut(text, TEXT_MAX)));
        let texts = texts.iter().map(String::as_str);
        let shown = post.photo.map(|_| cut(&post.alt, TEXT_MAX)).unwrap_or_default();
        let given = (evidence.near.as_str(), shown.as_str());
        findings.extend(findings::unsourced(&self.index, texts, &underlined, given, self.week.language()));
        Checked { topic: self.topic(post, &evidence), problems: without_repeats(problems), past, marks, findings }
    }

    /// The statements, values, names and quotations that the evidence lacks. `days` are the post's and its event's.
    fn unsupported(
        &self,
        post: &Post,
        words: &str,
        evidence: &Evidence,
        days: (Date, Option<Date>),
        causes: &mut Causes,
    ) -> Found {
        let language = self.week.language();
        let rows = Rows::new(&evidence.near, language);
        let values = Values::new(&self.index, evidence, &rows, language, days);
        let names = Names::new(&self.index, evidence, words, &self.own, &self.general, language);
        let business = format!("{}\n{}", self.own, self.general);
        let subjects = Subjects::new(&evidence.near, &self.own, language);
        let statements = Statements::new(&self.index, evidence, &names, &subjects, &business, language);

        let mut found = statements.problems(words);
        // a comparison reports a statement once, but the card may repeat it in other words
        let has_wrong_statement = !found.held.is_empty() || !found.underlined.is_empty();
        for text in post.texts().take(TEXTS_MAX).filter(|_| has_wrong_statement) {
            found.add(statements.problems(&cut(text, TEXT_MAX)));
        }
        for text in post.texts().map(|text| cut(text, TEXT_MAX)) {
            found.add(values.problems(&text, &subjects));
            found.add(names.problems(&text));
            found.held.extend(calendar::problems(&text, evidence, language.unwrap_or_default(), days.0));
        }
        for text in read_together(post) {
            found.held.extend(rows.problems(&cut(&text, TEXT_MAX)));
        }
        found.held.extend(self.misquotations(post, evidence, &names, causes));
        found
    }

    /// Whether the owner has just told of the event. A date that was over by then is no forgotten announcement.
    fn is_owners_news(&self, evidence: &Evidence, event: Date, day: Date) -> bool {
        let source = evidence.source.and_then(|at| self.week.sources.get(at));
        // news has a last day of its own
        if source.is_some_and(|source| source.is_news) {
            return true;
        }
        let Some(source) = source.filter(|source| !self.week.is_piece && source.topic.is_own()) else { return false };
        let is_this_week = |fact: &meaning::Fact| matches!(fact.value, Value::Period("this week" | "next week"));
        let in_week = source.stored.iso_week_date().week() == day.iso_week_date().week();
        event < source.stored
            || (in_week && meaning::values(&evidence.near, self.week.language()).iter().any(is_this_week))
    }

    /// The marks that a chat has left in the post. Brackets that the material has too are none.
    fn marks(&self, post: &Post) -> Vec<String> {
        let is_given = |mark: &&str| self.week.sources.iter().any(|source| source.topic.source.text.contains(mark));
        let mut found = Vec::from_iter(post.texts().chain([post.alt.as_str()]).flat_map(marks::unknown));
        found.sort_unstable();
        found.dedup();
        let found = found.into_iter().take(MARKS_MAX).filter(|mark| !is_given(mark));
        found.take(PROBLEMS_MAX).map(|mark| cut(&marks::name(mark), 100)).collect()
    }

    fn topic(&self, post: &Post, evidence: &Evidence) -> Topic {
        let from = evidence.source.and_then(|at| self.week.sources.get(at)).map(|source| &source.topic);
        let title = [Some(&post.title), post.card.get("headline"), Some(&post.text)]
            .into_iter()
            .flatten()
            .find(|one| !one.is_empty());
        let source = Text {
            title: shortened(title.map_or("", String::as_str), 70),
            text: evidence.quotations.join("\n").chars().take(Topic::TEXT_MAX).collect(),
            link: from.map(|from| &from.source.link).filter(|link| !link.is_empty()).unwrap_or(&self.week.site).clone(),
        };
        let Some(from) = from else { return Topic { source, ..Topic::default() } };
        let origin =
            shortened(if from.origin.is_empty() { &from.source.title } else { &from.origin }, Draft::TITLE_MAX);
        let (url, reason) = (from.url.clone(), from.reason.clone());
        Topic { source, origin, url, reason, ..*from }
    }

    /// Somebody's words must be exactly theirs.
    fn misquotations(&self, post: &Post, evidence: &Evidence, names: &Names<'_>, causes: &mut Causes) -> Vec<Problem> {
        let author = post.card.get("author");
        if post.format != Some(Format::Quotation) && author.is_none() {
            return Vec::new();
        }
        let in_text = [&post.text, &post.short]
            .into_iter()
            .flat_map(|text| text.split(['"', '“', '”', '„', '«', '»']).skip(1).step_by(2));
        let quoted = in_text.filter(|words| words.chars().count() >= QUOTED_MIN);
        let on_card = post.card.get("headline").filter(|_| author.is_some()).map(String::as_str);
        let wrong = quoted.chain(on_card).filter(|words| !self.index.has_quotation(words));
        let is_stranger = |author: &&str| {
            author
                .split([',', '('])
                .next()
                .is_some_and(|name| name.starts_with(char::is_uppercase) && !names.is_quoted(name))
        };
        // a review's line ends with its author, its year or both
        let credited = on_card.and_then(|words| {
            let words = spaced(words);
            evidence
                .near
                .lines()
                .filter(|line| spaced(line).contains(&words))
                .find_map(|line| Some(spaced(line.rsplit_once("” — ")?.1)))
                .filter(|byline| byline.contains(char::is_alphabetic))
        });
        let is_other = |author: &str| {
            credited
                .as_ref()
                .is_some_and(|credited| !spaced(author).split_whitespace().any(|word| credited.contains(word)))
        };
        let is_stranger = |author: &&str| is_stranger(author) || is_other(author);
        let wrong = wrong.map(|words| causes.note(Cause::QuotationNotFound, invented(words)));
        wrong.chain(author.map(String::as_str).filter(is_stranger).map(invented)).collect()
    }

    /// The problem quotes the line that marks the product in the facts.
    fn sold_out(&self, words: &str) -> Option<Problem> {
        let name = self.sold_out.named_in(words)?;
        let state = PageState { sold_out: vec![name.to_owned()], ..PageState::default() };
        Some(Problem::Changed { from: cut(&state.mark(""), 100), to: cut(name, 100) })
    }

    /// Words about one person with the photo of another.
    fn wrong_photo(&self, number: Option<u32>, words: &str) -> Option<Problem> {
        let photo = self.week.photo(number?)?;
        let shown = self.week.people(&photo.caption());
        let named = self.week.people(words);
        let is_same =
            shown.iter().any(|name| words.contains(name)) || named.iter().any(|name| photo.context.contains(name));
        (!is_same).then_some(Problem::Changed { from: shown.first()?.clone(), to: named.first()?.clone() })
    }

    /// Links, mentions, language, banned phrases, placeholders and repeats.
    fn form(&self, post: &Post, words: &str, others: &[&str]) -> Vec<Problem> {
        let (persona, mut problems) = (&self.week.persona, Vec::new());
        let References { links, mentions } = References::of(words);
        let bare = |link: &'_ str| link.trim_start_matches("www.").to_owned();
        let links =
            links.into_iter().filter(|(link, _)| !self.references.links.keys().any(|known| bare(known) == bare(link)));
        problems.extend(links.map(|(_, link)| Problem::LinkAdded { link: cut(&link, 100) }));
        let mentions = mentions.into_iter().filter(|(mention, _)| !self.references.mentions.contains_key(mention));
        problems.extend(mentions.map(|(_, mention)| Problem::MentionAdded { mention: cut(&mention, 100) }));
        problems.extend(post.texts().any(|text| is_garbled(persona, text)).then_some(Problem::Garbled));
        problems.extend(wrong_language(persona, &post.text));
        let written = Words::of(&format!("{words}\n{}", post.hashtags.join(" ")));
        let banned = persona.banned().filter(|phrase| written.contains(phrase));
        problems.extend(banned.map(|phrase| Problem::Banned { phrase: phrase.clone() }));
        let mut earlier = persona.style.recent.iter().map(String::as_str).chain(others.iter().copied());
        problems.extend(
            earlier
                .find(|other| is_near_copy(&post.text, other))
                .map(|other| Problem::TooSimilar { to: cut(other, 50) }),
        );
        problems
    }
}

/// Names the problems that [`Problem`] has no variant for.
#[derive(Default)]
struct Causes(Vec<Finding>);

impl Causes {
    fn note(&mut self, cause: Cause, problem: Problem) -> Problem {
        self.0.extend(words_of(&problem).map(|words| Finding::Cause { words: words.to_owned(), cause }));
        problem
    }
}

fn invented(words: &str) -> Problem {
    Problem::Invented { text: cut(words.trim(), 100) }
}

/// The text, its short form, the card and each slide. A headline says what the values below it belong to.
fn read_together(post: &Post) -> Vec<String> {
    let (above, below): (Vec<_>, Vec<_>) =
        post.card.iter().partition(|(id, _)| matches!(id.as_str(), "text" | "headline"));
    // the headline is nearest to the price or the date
    let card: Vec<&str> = above.into_iter().rev().chain(below).map(|(_, text)| text.as_str()).collect();
    let slides = post.slides.iter().map(|(headline, text)| format!("{headline}\n{text}"));
    [post.text.clone(), post.short.clone(), card.join("\n")].into_iter().chain(slides).collect()
}

/// Whether a reader takes the `event` for a coming one. `date` is the first that the post names.
fn announces(post: &Post, words: &str, date: Option<&meaning::Fact>, event: Date) -> bool {
    let has_year = words.contains(&event.year().to_string());
    let has_only_month = date.is_some_and(|date| matches!(date.value, Value::Date { day: None, .. }));
    match post.format {
        Some(Format::Event | Format::Reminder) => true,
        // "in March 2022" dates an article, and invites nobody
        Some(Format::Offer) | None => !(has_year && has_only_month),
        // a story may name a past date, but then with its year
        Some(_) => date.is_some() && !has_year,
    }
}

/// Keeps the first problem about each wording.
fn without_repeats(problems: Vec<Problem>) -> Vec<Problem> {
    let mut listed: Vec<Problem> = Vec::new();
    for problem in problems {
        let words = words_of(&problem);
        let is_listed = listed.iter().any(|other| *other == problem || (words.is_some() && words_of(other) == words));
        if !is_listed && listed.len() < PROBLEMS_MAX {
            listed.push(problem);
        }
    }
    listed
}
