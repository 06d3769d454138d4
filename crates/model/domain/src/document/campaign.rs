//! Campaigns. A post belongs to one by having its label.
//!
//! The UTM tag is copied into the draft when the post joins. The sign-off covers it there, so editing or deleting a campaign
//! never changes what is sent.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use super::{Body, FieldError, Problem, Typed, field};
use crate::id::PersonaId;
use crate::link_tags::LinkTags;
use crate::metrics::Figures;
use crate::people::PersonaColor;
use crate::post::Draft;
use crate::scope::Scope;
use crate::team::Right;

/// The name and both dates are required.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Campaign {
    pub name: String,
    /// The label of its posts; the name by default. It stays when the campaign is renamed.
    pub label: String,
    pub from: Date,
    /// Inclusive.
    pub to: Date,
    pub brief: String,
    pub goal: Option<Goal>,
    /// The value of `utm_campaign` in its posts' links. Empty leaves links as they are.
    pub utm_campaign: String,
    pub color: PersonaColor,
    /// Limits it to one persona's posts, and in an organisation to the members who see that persona.
    pub persona: Option<PersonaId>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Goal {
    pub metric: GoalMetric,
    pub target: u64,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum GoalMetric {
    Engagements,
    Views,
    Clicks,
    Posts,
}

impl GoalMetric {
    pub const ALL: [Self; 4] = [Self::Engagements, Self::Views, Self::Clicks, Self::Posts];

    pub const fn wire(self) -> &'static str {
        match self {
            Self::Engagements => "engagements",
            Self::Views => "views",
            Self::Clicks => "clicks",
            Self::Posts => "posts",
        }
    }
}

impl Campaign {
    pub const NAME_MAX: usize = 80;
    pub const BRIEF_MAX: usize = 4_000;
    /// Two years.
    pub const DAYS_MAX: i32 = 731;

    pub fn overlaps(&self, from: Date, to: Date) -> bool {
        self.from <= to && from <= self.to
    }

    pub fn is_for(&self, persona: Option<PersonaId>) -> bool {
        self.persona.is_none() || self.persona == persona
    }

    pub fn includes(&self, draft: &Draft) -> bool {
        draft.labels.contains(&self.label) && self.is_for(draft.persona)
    }

    pub fn shares_posts_with(&self, other: &Self) -> bool {
        self.label.to_lowercase() == other.label.to_lowercase()
            && (self.is_for(other.persona) || other.is_for(self.persona))
    }

    /// `tags` with this campaign's. Links without tags also get a source and a medium, which web analytics expect.
    pub fn tagged(&self, tags: Option<&LinkTags>) -> LinkTags {
        let usual =
            || LinkTags { source: LinkTags::NETWORK.to_owned(), medium: "social".to_owned(), ..LinkTags::default() };
        LinkTags { campaign: self.utm_campaign.clone(), ..tags.cloned().unwrap_or_else(usual) }
    }
}

/// The link tags for `draft`, which was `before` until now and may have joined or left a campaign. `usual` are its persona's tags.
///
/// A post that joins with a `utm_campaign` of its own keeps it.
pub fn link_tags(
    campaigns: &[Typed<Campaign>],
    before: &Draft,
    draft: &Draft,
    usual: Option<&LinkTags>,
) -> Option<LinkTags> {
    let tagging = || campaigns.iter().map(|campaign| &campaign.text).filter(|text| !text.utm_campaign.is_empty());
    let usual_value = usual.map_or("", |tags| tags.campaign.as_str());
    let mut tags = draft.link_tags.clone();
    let left = tagging().find(|campaign| campaign.includes(before) && !campaign.includes(draft));
    let current = tagging().find(|campaign| campaign.includes(draft));
    if left.is_some() {
        // also if the campaign's tag was edited after the post had joined
        tags = tags.map(|tags| LinkTags { campaign: usual_value.to_owned(), ..tags });
        tags = tags.filter(|tags| usual.is_some() || *tags != Campaign::default().tagged(None));
    }
    let is_free = tags.as_ref().is_none_or(|tags| tags.campaign.is_empty() || tags.campaign == usual_value);
    let is_new = |campaign: &&Campaign| left.is_some() || !campaign.includes(before) || before.persona != draft.persona;
    match current.filter(is_new) {
        Some(campaign) if is_free => Some(campaign.tagged(tags.as_ref())),
        _ => tags,
    }
}

impl Body for Campaign {
    const RIGHT: Right = Right::Content;
    const PROSE: &'static [&'static str] = &["brief"];

    fn checked(self) -> Result<Self, FieldError> {
        let one_line = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        let name = field::required("name", &one_line(&self.name), Self::NAME_MAX)?;
        let mut label = one_line(&self.label);
        if label.is_empty() {
            label = name.chars().take(Draft::LABEL_MAX).collect();
        }
        for (field, day) in [("from", self.from), ("to", self.to)] {
            if !(2000..3000).contains(&day.year()) {
                return Err(FieldError::new(
                    field,
                    if day == Date::default() { Problem::Empty } else { Problem::Invalid },
                ));
            }
        }
        if !self.from.until(self.to).is_ok_and(|span| (0..Self::DAYS_MAX).contains(&span.get_days())) {
            return Err(FieldError::new("to", Problem::Invalid));
        }
        if self.goal.is_some_and(|goal| !(1..=Figures::COUNT_MAX).contains(&goal.target)) {
            return Err(FieldError::new("goal", Problem::Invalid));
        }
        Ok(Self {
            name,
            label: field::text("label", &label, Draft::LABEL_MAX)?,
            brief: field::text("brief", &self.brief, Self::BRIEF_MAX)?,
            utm_campaign: field::text("utm_campaign", &self.utm_campaign, LinkTags::VALUE_MAX)?,
            ..self
        })
    }

    fn title(&self) -> String {
        self.name.clone()
    }

    fn scope(&self) -> Scope {
        Scope::of(self.persona)
    }
}
