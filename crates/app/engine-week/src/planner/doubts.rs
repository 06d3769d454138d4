//! What is wrong with a planned draft as it is now, with one warning for each mistake.

use std::borrow::Cow;
use std::collections::{BTreeMap, btree_map};

use assistant::week::findings::differing;
use assistant::week::is_repeat;
use assistant::week::recheck::{distinct, overlap, shows, stands, words_of, wrong_weekdays};
use contract::ApiError;
use contract::assistant::Problem;
use contract::facts::{Contradiction, ContradictionKind};
use contract::plan_warnings::{Cause, PlanWarning, Why};
use domain::assist::Warning;
use domain::document::draft_checks::Finding;
use domain::id::PersonaId;
use domain::post::Content;
use domain::shown::{self, FileTexts};
use engine_assistant::ai::told::languages_on;
use engine_assistant::facts::CurrentFacts;
use engine_assistant::facts::confirmed::{Quotation, settles};
use engine_core::engine::Engine;
use tokio::sync::OnceCell;

use super::news_hold::Hold;
use super::news_items::Waiting;
use super::stored::{Entry, recent};

/// Nobody reads more. The others appear as these are settled.
const PROBLEMS_MAX: usize = 6;

pub(super) struct Doubts {
    /// The confirmed ones too. None has its fix yet.
    pub warnings: Vec<PlanWarning>,
    /// The proposal's warnings, which hold nothing back.
    pub hints: Vec<Warning>,
    /// The warnings' words that no typed text has.
    pub on_card: Vec<String>,
    /// The reasons of a last look's findings that no longer apply.
    pub fixed: Vec<String>,
}

/// What all of a persona's drafts are compared with.
pub(super) struct Background {
    pub facts: CurrentFacts,
    waiting: Waiting,
    /// Read once a draft repeats another.
    recent: OnceCell<Vec<Entry>>,
}

impl Background {
    #[boxed::boxed]
    pub(super) async fn read(engine: &Engine, persona: PersonaId) -> Result<Self, ApiError> {
        let facts = CurrentFacts::read(engine, persona).await?;
        Ok(Self { facts, waiting: Waiting::read(engine, persona).await?, recent: OnceCell::new() })
    }
}

impl Doubts {
    /// Of each entry, in order.
    #[boxed::boxed]
    pub(super) async fn of_all(engine: &Engine, entries: &[Entry], files: &FileTexts) -> Result<Vec<Self>, ApiError> {
        let mut backgrounds = BTreeMap::new();
        let mut all = Vec::new();
        for entry in entries {
            let background = match backgrounds.entry(entry.persona) {
                btree_map::Entry::Occupied(known) => known.into_mut(),
                btree_map::Entry::Vacant(place) => place.insert(Background::read(engine, entry.persona).await?),
            };
            all.push(Self::of(engine, background, entry, files).await?);
        }
        Ok(all)
    }

    #[boxed::boxed]
    pub(super) async fn of(
        engine: &Engine,
        background: &Background,
        entry: &Entry,
        files: &FileTexts,
    ) -> Result<Self, ApiError> {
        let [typed, cards, captions] = shown::statements_by_source(&entry.post.draft, files);
        let pictured = cards + &captions;
        let statements = typed + &pictured;
        let day = entry.time.local.date();
        let mut found = background.facts.conflicts_on(&statements, day).await?;
        if !found.is_empty() {
            let facts = engine_assistant::facts::stored(engine, entry.persona).await?;
            let quotation = Quotation::new(&entry.proposal, entry.planned_at, &entry.post.draft);
            found.retain(|one| !quotation.excuses(one, &facts));
        }
        let mut problems = entry.proposal.problems.clone();
        problems.retain(|problem| !background.facts.news_settles(problem, &statements, day));
        if problems.iter().any(|problem| matches!(problem, Problem::Language { .. })) {
            // the owner may have chosen that language since
            let chosen = languages_on(engine, entry.persona, day).await?;
            problems.retain(|problem| !matches!(problem, Problem::Language { found, .. } if chosen.contains(found)));
        }
        if problems.iter().any(is_likeness) {
            let all = background.recent.get_or_try_init(|| recent(engine, Some(entry.persona))).await?;
            if repeats_only_discarded(entry, all) {
                problems.retain(|problem| !is_likeness(problem));
            }
        }
        let draft = Current { entry, texts: Vec::from_iter(shown::texts(&entry.post.draft, files)) };

        // a contradiction shows the right words, so it replaces a problem
        let mut warnings = draft.contradictions(found);
        warnings.extend(draft.problems(problems, &warnings));
        draft.add_readings(&mut warnings);
        draft.add_mismatch(&pictured, &mut warnings);
        warnings.extend(draft.outdated(engine, &warnings));
        draft.add_wrong_weekdays(engine, wrong_weekdays(&statements, day), &mut warnings);
        warnings.extend(Hold::warning(engine, entry, files));
        let waits =
            |reason: String| PlanWarning { why: Why::Note { reason }, words: None, fix: None, confirmed: false };
        warnings.splice(0..0, background.waiting.reasons(engine, entry, &draft.texts).into_iter().map(waits));
        let mut hints = entry.proposal.warnings.clone();
        hints.retain(|hint| !entry.is_edited() || draft.shows(&hint.text));
        let is_on_card = |words: &String| shows(&pictured, words) && !draft.typed().any(|text| shows(&text, words));
        let on_card = warnings.iter().filter_map(|warning| warning.words.clone()).filter(is_on_card).collect();
        Ok(Self { on_card, warnings, hints, fixed: draft.fixed() })
    }

    fn open(&self) -> impl Iterator<Item = &PlanWarning> {
        self.warnings.iter().filter(|warning| !warning.confirmed)
    }

    /// As `list_planned_drafts` has them.
    pub(super) fn problems(&self) -> Vec<Problem> {
        let problem = |warning: &PlanWarning| match &warning.why {
            Why::Check { problem, .. } => Some(problem.clone()),
            Why::Meaning { .. } | Why::Picture { .. } => Some(Problem::Invented { text: warning.words.clone()? }),
            Why::Note { reason } | Why::ReviewGone { reason } => {
                Some(Problem::Invented { text: warning.words.as_ref().unwrap_or(reason).clone() })
            }
            Why::Mismatch { other, .. } => Some(Problem::Changed { from: other.clone(), to: warning.words.clone()? }),
            Why::Contradiction { .. } => None,
        };
        self.open().filter_map(problem).collect()
    }

    pub(super) fn contradictions(&self) -> Vec<Contradiction> {
        self.open().filter_map(|warning| contradiction_of(warning).cloned()).collect()
    }
}

const fn is_likeness(problem: &Problem) -> bool {
    matches!(problem, Problem::TooSimilar { .. })
}

/// Whether the drafts among `all` whose words or topic it repeats have been discarded since.
fn repeats_only_discarded(entry: &Entry, all: &[Entry]) -> bool {
    let own = (entry.proposal.text.as_str(), &entry.proposal.topic);
    let is_alike = |other: &Entry| {
        other.post.id != entry.post.id && is_repeat(own, (other.proposal.text.as_str(), &other.proposal.topic))
    };
    // a draft with such a problem was another repeat, and not the original
    let is_original = |other: &Entry| !other.proposal.problems.iter().any(is_likeness);
    // comparing is slow, and few drafts are discarded
    all.iter().any(|other| other.is_discarded() && is_original(other) && is_alike(other))
        && !all.iter().any(|other| !other.is_discarded() && is_alike(other))
}

pub(super) const fn contradiction_of(warning: &PlanWarning) -> Option<&Contradiction> {
    if let Why::Contradiction { contradiction } = &warning.why { Some(contradiction) } else { None }
}

/// The warning that a finding of a last look makes.
pub(super) fn of_last_look(finding: &Finding) -> Option<PlanWarning> {
    let (why, words, fix) = match finding.clone() {
        Finding::Meaning { words, reason, fix } => (Why::Meaning { reason }, words, fix),
        Finding::Picture { slide, reason, fix, .. } => {
            (Why::Picture { slide, reason: reason.clone(), fix }, reason, Some(fix.wire().to_owned()))
        }
        _ => return None,
    };
    Some(PlanWarning { why, words: Some(words), fix, confirmed: false })
}

/// A draft with all the texts that it shows now.
struct Current<'a> {
    entry: &'a Entry,
    texts: Vec<Cow<'a, str>>,
}

impl Current<'_> {
    fn shows(&self, words: &str) -> bool {
        self.texts.iter().any(|text| shows(text, words))
    }

    fn is_confirmed(&self, words: &str) -> bool {
        self.entry
            .findings()
            .any(|finding| matches!(finding, Finding::Confirmed { words: confirmed, .. } if shows(confirmed, words)))
    }

    /// The text, each network's version and the card may all have the same wrong price.
    fn contradictions(&self, found: Vec<Contradiction>) -> Vec<PlanWarning> {
        let mut listed: Vec<PlanWarning> = Vec::new();
        for contradiction in found {
            let is_same = |earlier: &Contradiction| {
                earlier.passage == contradiction.passage && overlap(&earlier.found, &contradiction.found)
            };
            if listed.iter().filter_map(contradiction_of).any(is_same) {
                continue;
            }
            // a claim to avoid may well be true
            let words = (contradiction.kind != ContradictionKind::Avoid).then(|| contradiction.found.clone());
            let confirmed = self.entry.findings().any(|finding| settles(finding, &contradiction));
            listed.push(PlanWarning { why: Why::Contradiction { contradiction }, words, fix: None, confirmed });
        }
        listed
    }

    fn cause(&self, problem: &Problem) -> Option<Cause> {
        self.entry.findings().find_map(|finding| match finding {
            Finding::Cause { words, cause } if words_of(problem) == Some(words) => Some(*cause),
            _ => None,
        })
    }

    fn stands(&self, problem: &Problem) -> bool {
        let has_same_text = self.entry.post.draft.base.words() == self.entry.proposal.text;
        // the post need not have the date that is over, or the quotation that wasn't found
        let is_about_post = |words: &str| {
            matches!(self.cause(problem), Some(Cause::PastEvent | Cause::QuotationNotFound)) && !self.shows(words)
        };
        stands(problem, &self.texts, has_same_text) || (has_same_text && words_of(problem).is_some_and(is_about_post))
    }

    fn problems(&self, mut problems: Vec<Problem>, contradictions: &[PlanWarning]) -> Vec<PlanWarning> {
        let is_contradiction =
            |words: &str| contradictions.iter().filter_map(contradiction_of).any(|one| overlap(&one.found, words));
        let is_edited = self.entry.is_edited();
        problems.retain(|problem| !is_edited || self.stands(problem));
        problems.retain(|problem| !words_of(problem).is_some_and(is_contradiction));
        let claim = |problem: &Problem| {
            words_of(problem).filter(|_| !matches!(problem, Problem::Banned { .. })).map(str::to_owned)
        };
        let is_confirmed = |problem: &Problem| claim(problem).is_some_and(|words| self.is_confirmed(&words));
        let (confirmed, open): (Vec<_>, Vec<_>) = problems.into_iter().partition(is_confirmed);
        let warning = |problem: Problem| PlanWarning {
            words: claim(&problem),
            fix: None,
            confirmed: is_confirmed(&problem),
            why: Why::Check { cause: self.cause(&problem), problem },
        };
        distinct(open).into_iter().take(PROBLEMS_MAX).chain(distinct(confirmed)).map(warning).collect()
    }

    /// The words that couldn't follow a correction of its item, unless one of the `others` is about them.
    fn outdated(&self, engine: &Engine, others: &[PlanWarning]) -> Vec<PlanWarning> {
        let t = engine.texts().questions;
        let reason = |words: &str| {
            let reading = days::read(words, None, self.entry.time.local.date());
            let is_relative = reading.mentions().iter().any(|mention| mention.is_relative);
            if is_relative { t.news_day_changed(words) } else { t.news_outdated(words) }
        };
        let warning = |finding: &Finding| {
            let Finding::Outdated { words } = finding else { return None };
            let is_listed = others.iter().any(|other| other.words.as_ref() == Some(words));
            (self.shows(words) && !is_listed).then(|| PlanWarning {
                why: Why::Note { reason: reason(words) },
                words: Some(words.clone()),
                fix: None,
                confirmed: self.is_confirmed(words),
            })
        };
        self.entry.findings().filter_map(warning).collect()
    }

    /// An edit or a correction may have brought them in since the checks.
    fn add_wrong_weekdays(&self, engine: &Engine, weekdays: Vec<String>, warnings: &mut Vec<PlanWarning>) {
        for words in weekdays {
            if !warnings.iter().filter_map(|other| other.words.as_ref()).any(|other| overlap(other, &words)) {
                let why = Why::Note { reason: engine.texts().questions.wrong_weekday(&words) };
                warnings.push(PlanWarning { why, confirmed: self.is_confirmed(&words), words: Some(words), fix: None });
            }
        }
    }

    /// Whether a last look found this, and it is still there.
    fn has_mistake(&self, finding: &Finding) -> bool {
        match finding {
            Finding::Picture { picture, .. } => self.entry.pictures().contains(picture),
            // a fix may only add to its sentence
            Finding::Meaning { words, fix: Some(fix), .. } if shows(fix, words) => {
                self.shows(words) && !self.shows(fix)
            }
            Finding::Meaning { words, .. } => self.shows(words),
            _ => false,
        }
    }

    /// A card that is drawn again gets a copy of its finding, so a reason is fixed only if none of its findings applies.
    fn fixed(&self) -> Vec<String> {
        let mut is_left = BTreeMap::<&String, bool>::new();
        for finding in self.entry.findings() {
            if let Finding::Meaning { reason, .. } | Finding::Picture { reason, .. } = finding {
                *is_left.entry(reason).or_default() |= self.has_mistake(finding);
            }
        }
        is_left.into_iter().filter(|(_, is_left)| !is_left).map(|(reason, _)| reason.clone()).collect()
    }

    /// Adds what a last look found. Sentences with the same reason are one mistake.
    fn add_readings(&self, warnings: &mut Vec<PlanWarning>) {
        for finding in self.entry.findings() {
            let Some(mut warning) = of_last_look(finding) else { continue };
            let words = warning.words.clone().unwrap_or_default();
            let covers = |earlier: &PlanWarning| {
                let is_inside = earlier.words.as_ref().is_some_and(|earlier| overlap(earlier, &words));
                (earlier.why == warning.why && earlier.fix == warning.fix) || (is_inside && !earlier.confirmed)
            };
            if self.has_mistake(finding) && !warnings.iter().any(covers) {
                warning.confirmed = self.is_confirmed(&words);
                // a Reel's photos are changed in its scenes
                let is_in_reel = matches!(finding, Finding::Picture { .. }) && self.entry.reel.is_some();
                warning.fix = warning.fix.filter(|_| !warning.confirmed && !is_in_reel);
                warnings.push(warning);
            }
        }
    }

    /// The caption, then each network's version.
    fn typed(&self) -> impl Iterator<Item = String> {
        let draft = &self.entry.post.draft;
        let versions = draft.targets.iter().filter_map(|target| target.variant.as_ref());
        std::iter::once(&draft.base).chain(versions).map(Content::words)
    }

    /// Adds a price, date or time that an edit changed in only the caption, or only in what is `pictured` or in a version.
    /// The checks have compared the writer's own texts with one quotation.
    fn add_mismatch(&self, pictured: &str, warnings: &mut Vec<PlanWarning>) {
        if !self.entry.is_edited() {
            return;
        }
        let proposed = &self.entry.proposal.text;
        let quoted = &self.entry.proposal.topic.source.text;
        let mut typed = self.typed();
        let caption = typed.next().unwrap_or_default();
        let others = typed.map(|version| (version, false)).chain([(pictured.to_owned(), true)]);
        for (text, on_card) in others {
            for (words, other) in differing(&caption, &text) {
                let is_edit = match (shows(proposed, &words), shows(proposed, &other)) {
                    (false, true) => true,
                    (true, false) => shows(quoted, &words) && !shows(quoted, &other),
                    _ => false,
                };
                let mut open = warnings.iter().filter(|one| !one.confirmed).filter_map(|one| one.words.as_ref());
                if is_edit && !open.any(|known| overlap(known, &words) || overlap(known, &other)) {
                    let why = Why::Mismatch { other, on_card };
                    warnings.push(PlanWarning { why, words: Some(words), fix: None, confirmed: false });
                }
            }
        }
    }
}
