//! The sample's campaign, which is under way.

use domain::document::Write;
use domain::document::campaign::{Campaign, Goal, GoalMetric};
use domain::id::DocumentId;
use domain::people::PersonaColor;
use domain::{Mutation, Reject};
use jiff::Timestamp;

use super::posts::ORIGIN;
use super::{Builder, fixed};

impl Builder {
    pub(super) fn campaign(&self) -> Campaign {
        Campaign {
            name: self.text(["From farm to cup", "Von der Finca in die Tasse"]),
            label: self.text(ORIGIN),
            from: self.day(-15),
            to: self.day(11),
            brief: self.text([
                "Show who grows our coffee and what we pay for it. Name the farm in every post. No discounts.",
                "Wir zeigen, wer unseren Kaffee anbaut und was wir dafür zahlen. Jeder Beitrag nennt die Finca. Keine Rabatte.",
            ]),
            goal: Some(Goal { metric: GoalMetric::Engagements, target: 2_000 }),
            utm_campaign: self.text(["farm-to-cup", "finca-tasse"]),
            color: PersonaColor::Fern,
            persona: None,
        }
    }

    pub(super) fn add_campaign(&mut self, began: Timestamp) -> Result<(), Reject> {
        let write = Write::add(DocumentId::new(fixed(b'U', 230)), &self.campaign());
        self.history.step(began, Mutation::WriteDocument(write))
    }
}
