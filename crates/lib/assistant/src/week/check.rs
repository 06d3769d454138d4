//! Compares a post with the words that support it. It changes nothing: a post with a problem waits for a person.

use domain::assist::{Problem, Source as Text};
use domain::document::draft_checks::{Cause, Finding};
use domain::document::planned_draft::{Format, Topic, TopicKind};
use domain::post::Draft;
use domain::text::phrases::Words;
use facts::page_state::PageState;
use jiff::civil::Date;
use meaning::{Change, Subject, Value};

use super::calendar::Calendar;
use super::recheck::{GAP, words_of};
use super::support::{Evidence, Index, spaced, tokens};
use super::{Post, Week, marks};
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
/// Bytes of the material that are read as one text, and in all.
const PART_MAX: usize = 4_000;
const MATERIAL_MAX: usize = 400_000;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Checked {
    /// Its source's text is the words that support the post, one quotation a line.
    pub topic: Topic,
    pub problems: Vec<Problem>,
    /// The day that the post is about, if that is over by the post's own.
    pub past: Option<Date>,
    /// The unknown marks in its texts. They are among the problems too.
    pub marks: Vec<String>,
    /// Set once its whole plan is known.
    pub lapses: Vec<super::looks::Lapse>,
    /// See [`super::findings::of`].
    pub(super) findings: Vec<Finding>,
}

pub struct Checker<'a> {
    week: &'a Week,
    index: Index,
    /// The sources' titles and texts, in parts.
    material: Vec<meaning::Text<'a>>,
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
        let texts = week.sources.iter().flat_map(|source| [&source.topic.source.title, &source.topic.source.text]);
        let texts = texts.filter(|text| !text.is_empty()).map(|text| parts(text));
        // short texts first, so that a long file can't crowd out a note
        let mut texts = Vec::from_iter(texts);
        texts.sort_by_key(Vec::len);
        let mut room = MATERIAL_MAX;
        let has_room = |part: &&str| {
            room = room.saturating_sub(part.len());
            room > 0
        };
        let material = texts.into_iter().flatten().take_while(has_room);
        let material = material.map(|part| meaning::Text::new(part, week.language())).collect();
        let topics = week.sources.iter().map(|source| &source.topic);
        let given = topics.flat_map(|topic| {
            [topic.source.link.as_str(), if topic.kind == TopicKind::Trend { "" } else { &topic.source.text }]
        });
        let references = References::of(&given.chain([week.site.as_str()]).collect::<Vec<_>>().join("\n"));
        let texts = week.sources.iter().map(|source| source.topic.source.text.as_str());
        let sold_out = SoldOut::of(texts);
        Self { week, index: Index::new(&week.sources), material, references, sold_out }
    }

    /// `day` is when it goes out. `others` are the plan's earlier posts.
    pub fn check(&self, post: &Post, day: Date, others: &[&str]) -> Checked {
        let mut evidence = self.index.evidence(&post.support, post.source);
        let shown = post.photos().filter_map(|number| self.week.photo(number));
        evidence.add_descriptions(&Vec::from_iter(shown.flat_map(|one| [one.alt.as_str(), one.context.as_str()])));
        let source = evidence.source.and_then(|at| self.week.sources.get(at));
        let stored = source.map_or(self.week.today, |source| source.stored);
        let last = |text: &str| self.last_day(text, stored);
        let event = last(&evidence.quotations.join("\n")).or_else(|| last(&evidence.near));
        let words = cut(&post.words(), 2 * TEXT_MAX);

        let marks = self.marks(post);
        let mut problems: Vec<Problem> = marks.iter().map(|mark| invented(mark)).collect();
        let mut causes = Causes::default();
        problems.extend(self.mistakes(post, &evidence, day));
        problems.extend(self.misquotations(post, &evidence, &mut causes));
        // these name whole passages, and so come after the problems that name one word of them
        problems.extend(evidence.unknown.iter().map(|words| causes.note(Cause::QuotationNotFound, invented(words))));
        let has_no_source = evidence.quotations.is_empty() && evidence.unknown.is_empty();
        let unsupported = match self.week.idea_of(post) {
            Some(idea) if idea.awaits_answer => Some(post.text.clone()),
            _ if !has_no_source => None,
            _ if self.week.is_advice(post) => self.week.first_claim(&words, day),
            _ => Some(post.text.clone()),
        };
        problems.extend(unsupported.map(|words| causes.note(Cause::NoSource, invented(&words))));
        // the owner's own words may say that it is back
        let is_owners = source.is_some_and(|source| source.topic.is_own() || source.is_news);
        let is_sites_offer = post.format == Some(Format::Offer) && !is_owners;
        let sold_out = self.sold_out(&words).filter(|_| is_sites_offer);
        problems.extend(sold_out.map(|problem| causes.note(Cause::SoldOut, problem)));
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
        let findings = causes.0;
        Checked {
            topic: self.topic(post, &evidence),
            problems: without_repeats(problems),
            past,
            marks,
            lapses: Vec::new(),
            findings,
        }
    }

    /// The values, names and statements of a post that goes out on `day`, which its evidence doesn't bear out.
    fn mistakes(&self, post: &Post, evidence: &Evidence, day: Date) -> Vec<Problem> {
        let language = self.week.language();
        let quotation = meaning::Text::new(&evidence.near, language);
        // "for 16 years" follows from "since 2011"
        let years = tokens(&evidence.near).filter_map(|(_, word)| word.parse::<i16>().ok());
        let ages = years.filter(|year| (1800..day.year()).contains(year)).map(|year| day.year() - year);
        let numbers = Vec::from_iter(ages.chain([day.year()]).map(|number| number.to_string()));
        let networks = Vec::from_iter(self.week.accounts.iter().map(|account| account.network.name()));
        let given = [self.week.own_names(), networks.join("\n"), numbers.join(";\n")];
        let background = given.each_ref().map(|text| meaning::Text::new(text, language));
        let source = evidence.source.and_then(|at| self.week.sources.get(at));
        let calendar = Calendar::new(&evidence.near, source, language, day);
        let announces = matches!(post.format, Some(Format::Event | Format::Reminder));
        // an item is one thing, so its days belong to all of its lines
        let item = source.filter(|source| source.is_news).map(|source| &source.topic.source.text);
        let is_of_item = |span: &meaning::Span| item.is_some_and(|item| item.contains(quotation.quote(span)));
        let sets_scene = self.week.is_advice(post) || post.format == Some(Format::Season);

        let mut problems = Vec::new();
        let texts = read_together(post).into_iter().take(TEXTS_MAX).map(|text| cut(&text, TEXT_MAX));
        for (text, language) in texts.flat_map(|text| self.week.by_language(&text)).take(2 * TEXTS_MAX) {
            let calendar = calendar.in_language(language);
            let written = meaning::Text::new(&text, language);
            let words = |span: &meaning::Span| one_line(written.quote(span));
            let problem = |change: Change| match change {
                Change::Added(span) | Change::Replaced(_, span) if calendar.explains(&text, &span) => None,
                Change::Replaced(from, to) if is_of_item(&from) && calendar.ends_with_own_day(&text, &to) => None,
                Change::Added(span) => Some(invented(&words(&span))),
                Change::Replaced(from, to) => {
                    Some(Problem::Changed { from: cut(quotation.quote(&from), 100), to: words(&to) })
                }
                Change::Swapped(first, second) => {
                    Some(Problem::Swapped { first: words(&first), second: words(&second) })
                }
                Change::Lost(_) => None,
            };
            let mut mistakes = meaning::mistakes(&quotation, &background, &self.material, &written);
            if self.week.is_advice(post) {
                mistakes.retain(|mistake| match (mistake.subject, &mistake.change) {
                    (Subject::Value, Change::Added(span)) => !self.week.is_common_number(post, &text, span, language),
                    _ => true,
                });
            }
            mistakes.retain(|mistake| match (mistake.subject, &mistake.change) {
                (Subject::Name, Change::Added(span) | Change::Replaced(_, span)) if sets_scene => {
                    self.week.is_claimed_name(&text, span, &evidence.near, language)
                }
                _ => true,
            });
            problems.extend(mistakes.into_iter().filter_map(|mistake| problem(mistake.change)));
            problems.extend(calendar.problems(&text, announces));
        }
        problems
    }

    /// The last day that these quotations are about. An item's start isn't over once it has come, so its stored end counts.
    fn last_day(&self, quotations: &str, stored: Date) -> Option<Date> {
        let last = |text: &str| last_day(text, self.week.language().unwrap_or("en"), stored);
        let mut others = Vec::new();
        let mut end = None;
        for line in quotations.lines() {
            let words = spaced(line);
            let mut items = self.week.sources.iter().filter(|source| source.starts.is_some());
            match items.find(|item| spaced(&item.topic.source.text).contains(&words)) {
                Some(item) if last(line).is_some() => end = end.max(item.days.1),
                _ => others.push(line),
            }
        }
        last(&others.join("\n")).or(end)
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
        let is_general = self.week.is_advice(post);
        let named = self.week.idea_of(post).filter(|idea| !idea.awaits_answer).map(|idea| idea.id);
        let Some(from) = from else { return Topic { source, is_general, idea: named, ..Topic::default() } };
        // the owner's own words stay theirs
        let idea = if from.kind == TopicKind::Idea { from.idea } else { named };
        let origin =
            shortened(if from.origin.is_empty() { &from.source.title } else { &from.origin }, Draft::TITLE_MAX);
        let (url, reason) = (from.url.clone(), from.reason.clone());
        Topic { source, origin, url, reason, is_general, idea, ..from.clone() }
    }

    /// Somebody's words must be exactly theirs. Imagined speech is nobody's, and has little in common with the quotations.
    fn misquotations(&self, post: &Post, evidence: &Evidence, causes: &mut Causes) -> Vec<Problem> {
        let author = post.card.get("author");
        if post.format != Some(Format::Quotation) && author.is_none() {
            return Vec::new();
        }
        let near = spaced(&evidence.near);
        let is_from_source = |words: &&str| {
            let shared = tokens(words).filter(|(_, word)| near.contains(&spaced(word))).count();
            words.chars().count() >= QUOTED_MIN && 2 * shared > tokens(words).count()
        };
        let in_text = [&post.text, &post.short]
            .into_iter()
            .flat_map(|text| text.split(['"', '“', '”', '„', '«', '»']).skip(1).step_by(2));
        let on_card = post.card.get("headline").filter(|_| author.is_some()).map(String::as_str);
        let wrong = in_text.filter(is_from_source).chain(on_card).filter(|words| !self.index.has_quotation(words));
        let wrong = wrong.map(|words| causes.note(Cause::QuotationNotFound, invented(words)));
        let stranger = author.zip(on_card).filter(|(author, words)| self.is_stranger(author, words));
        wrong.chain(stranger.map(|(author, _)| invented(author))).collect()
    }

    /// Whether `author` is a name that the source doesn't give beside these `words`. "A customer" is none.
    fn is_stranger(&self, author: &str, words: &str) -> bool {
        let last_piece = words
            .rsplit(['…', '\n'])
            .flat_map(|piece| piece.rsplit("..."))
            .find(|piece| piece.contains(char::is_alphanumeric));
        let lines = self.index.lines_beside(last_piece.unwrap_or(words));
        let byline = lines.first().and_then(|line| line.rsplit_once("” — "));
        let is_credited = byline.is_some_and(|(_, byline)| byline.contains(char::is_alphabetic));
        let given = spaced(&format!("{}\n{}", lines.join("\n"), self.week.own_names()));
        let name = Vec::from_iter(author.split([',', '(', '·', '|']).next().unwrap_or_default().split_whitespace());
        // German has a capital in "Zufriedene Kundin" too
        let is_name = name.iter().all(|word| !word.starts_with(char::is_lowercase))
            && (is_credited || (name.len() > 1 && self.week.language() != Some("de")));
        let mut parts = name.iter().flat_map(|word| tokens(word)).filter(|(_, part)| part.chars().count() > 1);
        let is_given = |part: &str| given.split_whitespace().any(|word| meaning::is_form_of(part, word));
        !lines.is_empty() && is_name && parts.any(|(_, part)| !is_given(&part))
    }

    /// The problem quotes the line that marks the product in the facts.
    fn sold_out(&self, words: &str) -> Option<Problem> {
        let name = self.sold_out.named_in(words)?;
        let state = PageState { sold_out: vec![name.to_owned()], ..PageState::default() };
        Some(Problem::Changed { from: cut(&state.mark(""), 100), to: cut(name, 100) })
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

/// A problem names a moved value with its item, which may be lines above, so that it goes when either is corrected.
fn one_line(words: &str) -> String {
    match words.split_once('\n').zip(words.rsplit_once('\n')) {
        Some(((first, _), (_, last))) => cut(&format!("{}{GAP}{}", first.trim(), last.trim()), 200),
        None => cut(words, 200),
    }
}

/// A text in parts that end before a heading if they can, or else with a line.
fn parts(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let mut rest = text;
    while rest.len() > PART_MAX {
        let (head, _) = rest.split_at(rest.floor_char_boundary(PART_MAX));
        let end = ["\n#", "\n", " "].into_iter().find_map(|mark| head.rfind(mark).filter(|at| *at > 0));
        let (part, next) = rest.split_at(end.unwrap_or(head.len()));
        parts.push(part);
        rest = next;
    }
    parts.push(rest);
    parts
}

/// The text, its short form, the card, each slide and the poll. A headline says what the values below it belong to.
fn read_together(post: &Post) -> Vec<String> {
    let (above, below): (Vec<_>, Vec<_>) =
        post.card.iter().partition(|(id, _)| matches!(id.as_str(), "text" | "headline"));
    // the headline is nearest to the price or the date
    let card: Vec<&str> = above.into_iter().rev().chain(below).map(|(_, text)| text.as_str()).collect();
    let slides = post.slides.iter().map(|(headline, text)| format!("{headline}\n{text}"));
    [post.text.clone(), post.short.clone(), card.join("\n")]
        .into_iter()
        .chain(slides)
        .chain(post.poll.clone())
        .collect()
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
