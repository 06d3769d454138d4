//! What can happen in a story, and how often.

use crate::line::Odds;
use crate::random::Random;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Act {
    Type,
    Create,
    Exchange,
    Undo,
    Decide,
    Settle,
    Chain,
    Review,
    Withdraw,
    Others,
    AllAgree,
    Publish,
    Move,
    Grant,
    Probe,
    Restart,
    Copy,
    Restore,
    Twin,
    Backup,
    ServerRestored,
    Sweep,
    Skew,
    FullDisk,
    OtherVersion,
    Flood,
}

impl Act {
    const ALL: [(Self, usize, &'static str); 23] = [
        (Self::Type, 24, "type"),
        (Self::Create, 5, "create"),
        (Self::Exchange, 26, "exchange"),
        (Self::Undo, 5, "undo"),
        (Self::Decide, 9, "decide"),
        (Self::Settle, 4, "settle"),
        (Self::Chain, 3, "chain"),
        (Self::Review, 12, "review"),
        (Self::Withdraw, 1, "withdraw a review"),
        (Self::Others, 30, "others plan and decide"),
        (Self::AllAgree, 5, "all agree"),
        (Self::Publish, 18, "publish"),
        (Self::Move, 4, "move"),
        (Self::Grant, 3, "grant"),
        (Self::Probe, 3, "probe"),
        (Self::Restart, 3, "restart"),
        (Self::Copy, 2, "copy a profile"),
        (Self::Restore, 2, "restore a profile"),
        (Self::Twin, 1, "use a copy"),
        (Self::Backup, 2, "back up the server"),
        (Self::ServerRestored, 2, "restore the server"),
        (Self::Sweep, 1, "sweep"),
        (Self::Skew, 1, "set a clock"),
    ];
}

/// What can happen in this story: never everything, so that what is rare beside others comes by itself too.
pub(super) struct Swarm {
    acts: Vec<(Act, usize, &'static str)>,
    pub(super) odds: Odds,
    pub(super) store_faults: u32,
    /// People have to agree, and something goes out.
    pub(super) agree: bool,
}

impl Swarm {
    pub(super) fn of(random: &Random) -> Self {
        let always = [Act::Type, Act::Create, Act::Exchange];
        // in every other story nobody has to agree: it would leave too little of the rest
        let agree = random.percent(50);
        let of_agreeing = [Act::Chain, Act::Review, Act::Withdraw, Act::Others, Act::AllAgree, Act::Publish];
        let told = |act: &Act| if of_agreeing.contains(act) { agree } else { random.percent(60) };
        let acts = Act::ALL.into_iter().filter(|(act, ..)| always.contains(act) || told(act)).collect();
        let maybe = |percent: u32| if random.percent(60) { percent } else { 0 };
        let odds = Odds {
            cut: maybe(12),
            answer_lost: maybe(15),
            twice: maybe(10),
            late: maybe(10),
            typing: maybe(25),
            interlude: maybe(30),
            page: if random.percent(60) { 3 } else { 0 },
            version: None,
        };
        Self { acts, odds, store_faults: maybe(10), agree }
    }

    /// One story in twenty has what is dear to tell. It is drawn apart, so that another kind of it leaves the other stories as they are.
    pub(super) fn with_rare(mut self, seed: u64) -> Self {
        let random = Random::new(seed.rotate_left(32));
        if random.percent(5) {
            self.acts.extend([(Act::FullDisk, 12, "fill a disk"), (Act::OtherVersion, 8, "speak another version")]);
            self.acts.extend(random.percent(10).then_some((Act::Flood, 4, "import a table")));
        }
        self
    }

    pub(super) fn next(&self, random: &Random) -> (Act, &'static str) {
        let mut at = random.below(self.acts.iter().map(|(_, weight, _)| weight).sum());
        for (act, weight, name) in &self.acts {
            if at < *weight {
                return (*act, name);
            }
            at -= weight;
        }
        (Act::Exchange, "exchange")
    }
}
