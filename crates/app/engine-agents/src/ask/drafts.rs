//! Proposes drafts, ideas and the week's plan.

use assistant::ask::dates::{self, Direction};
use assistant::ask::listing::{Listing, cut};
use contract::ApiError;
use contract::ask::{Proposal, ProposalState, ProposedChange};
use domain::assist::Problem;
use domain::id::AccountId;
use domain::idea::{Idea, IdeaText};
use domain::people::Persona;
use domain::post::{Content, Draft};
use domain::schedule::Schedule;
use engine_assistant::ai::bad_request;
use engine_assistant::facts::fact_conflicts;
use jiff::ToSpan as _;
use jiff::civil::Time;
use serde_json::{Value, json};

use super::Session;
use super::calls::{Arguments, WHEN};
use super::posts::text_of;
use super::scope::{Scope, listed};
use crate::tools::card;

const REWRITES_MAX: u8 = 3;
const CARD: &str = "card imag pictur graphi visu banner kart zitatk bild grafik kachel tarjeta cart";
const DEFAULT_TIME: Time = Time::constant(9, 0, 0, 0);
pub(super) const PROPOSED: &str = "Proposed. If the user asked for more, call the next tool. Otherwise answer only: OK";

impl Session<'_> {
    /// Returns its id.
    pub(super) fn propose(&mut self, change: ProposedChange) -> Result<String, ApiError> {
        if let Some(earlier) = self.turn.proposals.iter().find(|earlier| earlier.change == change) {
            return Ok(earlier.id.clone());
        }
        let id = self.call.engine.fresh_id()?.to_string();
        self.turn.proposals.push(Proposal { id: id.clone(), state: ProposalState::Open, change, undo: None });
        Ok(id)
    }

    /// The persona that the call names, or else the question, the chat or the named accounts. `None` only if there are none.
    fn author(&mut self, arguments: &Arguments, accounts: &[AccountId]) -> Result<Option<Persona>, ApiError> {
        let (workspace, name) = (&self.tools.workspace, arguments.text(&["persona"]));
        let given = Scope::named(workspace, &name);
        let those =
            |test: &dyn Fn(&Persona) -> bool| workspace.personas.iter().filter(|one| test(one)).cloned().collect();
        // the user may have named one that isn't here, and then no other will do
        let is_missing = given.is_all() && name.len() > 2 && self.turn.question.contains(&format!("for {name}"));
        let candidates: [Vec<Persona>; 4] = [
            given.personas,
            self.named.personas.clone(),
            those(&|persona| self.persona.is_none_or(|id| id == persona.id)),
            those(&|persona| accounts.iter().any(|account| persona.text.accounts.contains(account))),
        ];
        let found = candidates.into_iter().find(|personas| personas.len() == 1 && !is_missing);
        if found.is_some() || workspace.personas.is_empty() {
            return Ok(found.into_iter().flatten().next());
        }
        let names = listed(workspace.personas.iter().map(|persona| persona.text.name.as_str()));
        self.obstacle = Some(self.call.engine.texts().ask.which_persona(&names));
        Err(bad_request(&format!("Not proposed. Call it again with the persona that the user means: {names}.")))
    }

    /// A day without a time gets the persona's first free slot that no other proposal has.
    async fn suggested_time(&mut self, arguments: &Arguments, draft: &Draft) -> Result<Option<Schedule>, ApiError> {
        let (written, question) = (arguments.all(&WHEN).join(" "), &self.turn.question);
        // a small model makes one up
        let has_reason = !self.size.is_small
            || !arguments.0.contains_key("when")
            || self.has_read()
            || dates::days(question, self.today, Direction::Future).is_some()
            || dates::time(question).is_some();
        let time = dates::time(&written);
        let days = dates::days(&written, self.today, Direction::Future).or(time.map(|_| (self.today, self.today)));
        let Some((from, to)) = days.filter(|_| has_reason) else { return Ok(None) };
        let time = time.or_else(|| dates::time(question).filter(|_| from == to));
        let taken = Vec::from_iter(self.turn.proposals.iter().filter_map(|proposal| match &proposal.change {
            ProposedChange::Draft { time: Some(time), draft: other, .. } if other.persona == draft.persona => {
                Some(time.local.date())
            }
            _ => None,
        }));
        let from = if from < to { from.max(self.today.saturating_add(1.day())).min(to) } else { from };
        let days = self.tools.calendar(from, to.min(from.saturating_add(60.days()))).await?.days;
        let open = days.iter().filter(|day| from == to || !taken.contains(&day.day));
        let mut slots = open.clone().flat_map(|day| &day.free).filter(|slot| slot.persona == draft.persona);
        let local = match slots.next().filter(|_| time.is_none()) {
            Some(slot) => self.zone.to_datetime(slot.at),
            None => open.map(|day| day.day).next().unwrap_or(from).to_datetime(time.unwrap_or(DEFAULT_TIME)),
        };
        self.schedule(local).map(Some)
    }

    /// Words that the user put in quotation marks go on the card as they are, without the model's additions.
    fn headline(&self, arguments: &Arguments) -> String {
        let written = arguments.text(&["headline", "card"]);
        let mut quoted =
            self.turn.question.split(['"', '“', '”', '\u{201e}', '«', '»']).skip(1).step_by(2).map(str::trim);
        let own = quoted.find(|words| !words.is_empty() && written.to_lowercase().contains(&words.to_lowercase()));
        own.map_or(written, str::to_owned)
    }

    pub(super) async fn propose_draft(&mut self, arguments: &Arguments) -> Result<Listing, ApiError> {
        let names = arguments.all(&["accounts", "account", "network", "networks"]).join(", ");
        let mut accounts = match names.as_str() {
            "" => self.named.account_ids(),
            names => Scope::of_argument(&self.tools.workspace, names).account_ids(),
        };
        let persona = self.author(arguments, &accounts)?;
        accounts.retain(|account| persona.as_ref().is_none_or(|persona| persona.text.accounts.contains(account)));
        let card = match arguments.0.get("card") {
            Some(Value::Object(fields)) => {
                fields.iter().filter(|(_, text)| !text.is_null()).map(|(id, text)| (id.clone(), text.clone())).collect()
            }
            // a small model makes one unasked
            _ if self.size.is_small && !self.mentions(CARD) => Value::Null,
            _ => json!({ "headline": self.headline(arguments) }),
        };
        let card = card::take(self.call, &mut json!({ "card": card })).await?;
        let fields = json!({
            "text": arguments.text(&["text", "content", "post", "caption", "headline"]),
            "thread": arguments.all(&["thread"]),
            "title": cut(&arguments.text(&["title"]), Draft::TITLE_MAX / 2),
            "persona": persona.as_ref().map(|persona| persona.id),
            "accounts": accounts,
        });
        let (mut draft, check) = self.tools.workspace.draft_with(fields, card.as_ref())?;
        let mut text = text_of(&draft);
        if text.trim().is_empty() || draft.base.parts.len() > Content::PARTS_MAX {
            return Err(bad_request("A draft needs a text, and a thread has at most 25 posts."));
        }
        text.extend(card.iter().flat_map(|card| card.fields.values()).flat_map(|field| ["\n\n", field.as_str()]));
        self.require_known_links(&text)?;
        let mut problems = check.wording;
        if !problems.is_empty() && self.rewrites < REWRITES_MAX {
            self.rewrites += 1;
            let found = check.report.get("problems").unwrap_or(&Value::Null);
            return Err(bad_request(&format!("Not proposed. Fix the text and call the tool again: {found}")));
        }

        let facts = match &persona {
            Some(persona) => self.passages(persona, &format!("{}\n{text}", self.turn.question)).await?,
            None => Vec::new(),
        };
        facts.iter().for_each(|row| self.evidence.add_numbers(&row.text));
        let numbers = self.evidence.without_unknown_numbers(&text).1;
        let needs_facts = !facts.is_empty() && !self.gave_facts && (!numbers.is_empty() || text.contains('['));
        problems.extend(numbers.into_iter().map(|number| Problem::NumberAdded { number }));
        let conflicts = fact_conflicts(&self.call.engine, draft.persona, &text).await?;
        let mut contradicts: Vec<_> = conflicts.into_iter().map(|conflict| conflict.passage).collect();
        contradicts.dedup();
        draft.note_model(&self.turn.model);
        if let Some((flawed, _)) = self.sent_back.take_if(|(_, request)| *request < self.request) {
            self.turn.proposals.retain(|proposal| proposal.id != flawed);
        }
        let change = match card {
            Some(card) => {
                ProposedChange::DraftWithCard { draft: Box::new(draft), card, problems, contradicts, post: None }
            }
            None => {
                let time = self.suggested_time(arguments, &draft).await?;
                ProposedChange::Draft { draft: Box::new(draft), time, problems, contradicts, post: None }
            }
        };
        let id = self.propose(change)?;
        if !needs_facts {
            return Ok(PROPOSED.to_owned().into());
        }
        // it stays, with its warning, unless the model does better
        (self.gave_facts, self.sent_back) = (true, Some((id, self.request)));
        let head = "You made up a detail. Call the tool again with a corrected text that uses only these facts.";
        Ok(Listing::new(head.to_owned(), facts))
    }

    pub(super) fn propose_idea(&mut self, arguments: &Arguments) -> Result<Listing, ApiError> {
        let [title, note, link] =
            [["title", "text"], ["note", "details"], ["link", "url"]].map(|names| arguments.text(&names));
        if title.is_empty() || title.chars().nth(Idea::TITLE_MAX).is_some() {
            return Err(bad_request("An idea needs a short title."));
        }
        let words = format!("{title}\n{note}\n{link}");
        self.require_known_links(&words)?;
        if let Some(number) = self.evidence.without_unknown_numbers(&words).1.first() {
            return Err(bad_request(&format!("Not proposed: no tool returned {number}. Leave it out.")));
        }
        let text = IdeaText { title, note, link, tags: arguments.all(&["tags"]) };
        self.propose(ProposedChange::Idea { text, idea: None })?;
        Ok(PROPOSED.to_owned().into())
    }

    pub(super) fn propose_week(&mut self, arguments: &Arguments) -> Result<Listing, ApiError> {
        let Some(persona) = self.author(arguments, &[])? else {
            self.obstacle = Some(self.call.engine.texts().ask.no_persona().to_owned());
            return Err(bad_request("A plan needs a persona, and there is none."));
        };
        let from = self.days(arguments, Direction::Future)?.map(|(from, _)| from).filter(|from| *from > self.today);
        self.propose(ProposedChange::Week { persona: persona.id, from })?;
        Ok(PROPOSED.to_owned().into())
    }

    /// Opening a draft fetches its link's preview, so a link that the model made up could carry data away.
    fn require_known_links(&self, text: &str) -> Result<(), ApiError> {
        match self.evidence.unknown_reference(text) {
            Some(added) => {
                Err(bad_request(&format!("Not proposed: the user didn't give {added}. Try again without it.")))
            }
            None => Ok(()),
        }
    }
}
