//! A rule: when something happens, if it meets the conditions, then do the steps.

use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, field};
use crate::automation::{Caps, Condition, Level, Standing, Step, Trigger, Why};
use crate::hash::ContentHash;
use crate::id::{AccountId, PersonaId};
use crate::plan::{Feature, Limit};
use crate::post::Draft;
use crate::scope::Scope;
use crate::team::Right;

#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Automation {
    pub name: String,
    pub enabled: bool,
    /// Whose level applies, and who speaks in its posts. Without one, the rule has the Suggest level at most.
    pub persona: Option<PersonaId>,
    /// Where its posts go. Empty means all of the persona's accounts.
    pub accounts: Vec<AccountId>,
    pub when: Trigger,
    pub conditions: Vec<Condition>,
    pub steps: Vec<Step>,
    pub caps: Caps,
}

impl Automation {
    pub const NAME_MAX: usize = 80;
    pub const CONDITIONS_MAX: usize = 10;
    pub const STEPS_MAX: usize = 12;

    pub fn makes_posts(&self) -> bool {
        self.steps.iter().any(Step::makes_post)
    }

    pub fn plans_week(&self) -> bool {
        self.steps.contains(&Step::PlanWeek)
    }

    /// Whether it needs a persona with accounts, and the Draft level.
    pub fn writes_drafts(&self) -> bool {
        self.makes_posts() || self.plans_week()
    }

    pub fn schedules(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::Schedule { .. }))
    }

    pub fn adds_card(&self) -> bool {
        self.steps.iter().any(|step| matches!(step, Step::AddCard { .. }))
    }

    fn may_post_plugin_text(&self) -> bool {
        let mut later = self.steps.iter().skip_while(|step| !matches!(step, Step::RunPlugin { .. }));
        later.any(|step| step.makes_post() || matches!(step, Step::AddCard { .. }))
    }

    /// The version that a standing sign-off covers: everything but the name and the switch.
    pub fn version(&self) -> ContentHash {
        let Self { name: _, enabled: _, persona, accounts, when, conditions, steps, caps } = self;
        hash(&("version", persona, accounts, when, conditions, steps, caps))
    }

    /// What a run depends on. A run that started under another plan is stopped.
    pub fn plan(&self) -> ContentHash {
        hash(&("plan", &self.persona, &self.accounts, &self.when, &self.steps))
    }

    /// [`Why::Autopilot`] if a post of this rule is signed off automatically, or else why it waits for a person.
    pub fn autopilot(&self, level: Level, sign_off: Option<&Standing>, by_model: bool, doubt: bool) -> Why {
        match sign_off {
            _ if level < Level::Autopilot => Why::LevelPrepare,
            _ if self.steps.contains(&Step::AskApproval { chain: None }) => Why::ApprovalAsked,
            _ if !self.when.is_own() || self.may_post_plugin_text() => Why::NotOwn,
            None => Why::NotSigned,
            Some(standing) if by_model && !standing.model_words => Why::ModelWords,
            Some(_) if doubt => Why::Doubt,
            Some(_) => Why::Autopilot,
        }
    }
}

fn hash(parts: &impl Serialize) -> ContentHash {
    ContentHash::of_request(&serde_json::to_vec(parts).unwrap_or_default())
}

impl Body for Automation {
    const RIGHT: Right = Right::Content;
    const COUNT_MAX: usize = 200;
    const FEATURE: Option<Feature> = Some(Feature::Automations);
    const LIMIT: Option<Limit> = Some(Limit::Automations);

    fn checked(self) -> Result<Self, FieldError> {
        let name = field::required("name", &self.name, Self::NAME_MAX)?;
        for (list, count, limit) in [
            ("accounts", self.accounts.len(), Draft::TARGETS_MAX),
            ("conditions", self.conditions.len(), Self::CONDITIONS_MAX),
            ("steps", self.steps.len(), Self::STEPS_MAX),
        ] {
            if count > limit {
                return Err(FieldError::new(list, Problem::TooMany { limit }));
            }
        }
        if self.enabled && self.persona.is_none() && self.writes_drafts() {
            return Err(FieldError::new("persona", Problem::Empty));
        }
        let when = self.when.checked(self.enabled)?;
        let conditions = self.conditions.into_iter().enumerate();
        let conditions = conditions.map(|(at, condition)| condition.checked(&format!("conditions[{at}]")));
        let conditions = conditions.collect::<Result<_, _>>()?;
        if self.steps.is_empty() {
            return Err(FieldError::new("steps", Problem::Empty));
        }
        // whether there is an unscheduled draft, and a post that a follow-up could reply to
        let (mut draft, mut post) = (false, when.is_about_posts());
        let mut steps: Vec<Step> = Vec::new();
        for (at, step) in self.steps.into_iter().enumerate() {
            let at = format!("steps[{at}]");
            let lacks_draft = step.needs_draft() && !draft && !when.is_about_messages();
            // a repost has no text to adapt, and no images
            let adapts_repost = matches!(step, Step::Adapt | Step::AddCard { .. })
                && steps.iter().rfind(|step| step.makes_post()) == Some(&Step::Repost);
            if !when.allows(&step) || lacks_draft || adapts_repost || (matches!(step, Step::FollowUp { .. }) && !post) {
                return Err(FieldError::new(&at, Problem::Invalid));
            }
            let schedules = matches!(step, Step::Schedule { .. });
            draft = (draft || step.makes_post()) && !schedules;
            post |= schedules;
            steps.push(step.checked(&at, self.enabled)?);
        }
        let mut accounts = self.accounts;
        accounts.sort_unstable();
        accounts.dedup();
        let caps = self.caps.checked()?;
        Ok(Self { name, enabled: self.enabled, persona: self.persona, accounts, when, conditions, steps, caps })
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
