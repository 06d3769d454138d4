//! The sample's members and their approval chain.

use std::collections::BTreeSet;

use domain::approval::{ChainStep, ChainText, Condition, Quorum};
use domain::id::{ChainId, PersonId, StepId};
use domain::job::plus;
use domain::team::{Personas, Role};
use domain::{Context, Mutation, Reject};
use jiff::Timestamp;

use super::{Both, Builder, DAY_S, fixed, organisation};

pub(super) const BUSINESS: Both = ["Kestrel Lane", "Rösterei Falkenstieg"];
/// Posts with this label need a price check first.
pub(super) const OFFER: Both = ["Offer", "Angebot"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Person {
    /// The user, who leads marketing and has the final say.
    Me,
    Founder,
    Writer,
    Barista,
    ShopManager,
}

impl Person {
    pub(super) const fn name(self) -> Both {
        match self {
            Self::Me => ["Alex Morgan", "Alex Berger"],
            Self::Founder => ["Maya Okafor", "Maren Vogt"],
            Self::Writer => ["Priya Nair", "Elif Aydın"],
            Self::Barista => ["Sam Ellis", "Jonas Keller"],
            Self::ShopManager => ["Tom Hughes", "Tobias Brandt"],
        }
    }
}

impl Builder {
    pub(super) fn id(&self, person: Person) -> PersonId {
        if person == Person::Me { self.me } else { PersonId::new(fixed(b'M', person as u8)) }
    }

    /// The following steps are this person's.
    pub(super) fn act_as(&mut self, person: Person) {
        let id = self.id(person);
        self.history.act_as(id);
    }

    pub(super) fn add_team(&mut self, at: Timestamp) -> Result<(), Reject> {
        let create = Mutation::FoundOrganisation { name: self.text(BUSINESS), member: self.text(Person::Me.name()) };
        self.history.step(at, create)?;
        for (person, role) in [
            (Person::Founder, Role::Administrator),
            (Person::Writer, Role::Creator),
            (Person::Barista, Role::Creator),
            (Person::ShopManager, Role::Approver),
        ] {
            let at = plus(at, person as i64 * (9 * DAY_S + 7_000));
            let (person, name) = (self.id(person), self.text(person.name()));
            let join = Mutation::AddMember { person, name, role, personas: Personas::All };
            self.history.apply(&Context::invitation(organisation(), self.me, at), &join, "")?;
        }
        let step = |number, name, people: &[Person], only_if| ChainStep {
            id: StepId::new(fixed(b'S', number)),
            name: self.text(name),
            people: people.iter().map(|person| self.id(*person)).collect(),
            roles: BTreeSet::new(),
            quorum: Quorum::Any,
            only_if,
            within_h: None,
            then: BTreeSet::new(),
        };
        let offers = vec![Condition::Labelled([self.text(OFFER)].into())];
        let text = ChainText {
            name: self.text(["All posts", "Alle Beiträge"]),
            // no colleague will ever answer, so the user has to be able to approve their own posts
            own_work: true,
            steps: vec![
                step(0, ["Price check", "Preisprüfung"], &[Person::ShopManager], offers),
                step(1, ["Final approval", "Endabnahme"], &[Person::Me], Vec::new()),
            ],
            ..ChainText::default()
        };
        self.history.step(at, Mutation::AddChain { chain: ChainId::new(fixed(b'C', 0)), text })
    }
}
