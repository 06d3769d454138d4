//! What the user is told. Sendoff says what was proposed; the model never does (ADR 190).

use assistant::ask::claims;
use contract::ask::ProposedChange;

use super::Session;
use super::calls::proposes;

impl Session<'_> {
    pub(super) fn has_read(&self) -> bool {
        self.turn.read.iter().any(|used| used.ok)
    }

    /// Once the model has tried to change something, its words aren't shown, whatever they are.
    pub(super) fn tried_a_change(&self) -> bool {
        !self.turn.proposals.is_empty()
            || !self.obstacles.is_empty()
            || self.turn.read.iter().any(|used| used.tool.is_some_and(proposes))
    }

    pub(super) fn claims_a_change(&self) -> bool {
        claims::claims_a_change(&self.turn.answer, self.has_read())
    }

    pub(super) fn conclude(&mut self) {
        let t = self.call.engine.texts().ask;
        let (mut drafts, mut moves, mut ideas, mut weeks) = (0_usize, 0_usize, 0_usize, 0_usize);
        for proposal in &self.turn.proposals {
            *match proposal.change {
                ProposedChange::Draft { .. } | ProposedChange::DraftWithCard { .. } => &mut drafts,
                ProposedChange::Move { .. } => &mut moves,
                ProposedChange::Idea { .. } => &mut ideas,
                ProposedChange::Week { .. } => &mut weeks,
            } += 1;
        }
        let kinds =
            [(drafts, t.drafts(drafts)), (moves, t.moves(moves)), (ideas, t.ideas(ideas)), (weeks, t.weeks(weeks))];
        let proposed = Vec::from_iter(kinds.into_iter().filter(|(count, _)| *count > 0).map(|(_, words)| words));
        let is_false = !self.tried_a_change() && self.claims_a_change();
        let mut sentences =
            vec![if proposed.is_empty() { t.nothing().to_owned() } else { t.proposed(&proposed.join(", ")) }];
        sentences.extend(is_false.then(|| t.false_claim().to_owned()));
        for (_, sentence) in &self.obstacles {
            if !sentences.contains(sentence) {
                sentences.push(sentence.clone());
            }
        }
        self.turn.outcome = sentences.join(" ");
        if is_false || self.tried_a_change() {
            (self.turn.answer, self.turn.removed_numbers) = (self.turn.outcome.clone(), 0);
        } else if !self.has_read() && !claims::can_check(&self.turn.answer) {
            self.turn.answer = format!("{}\n\n{}", self.turn.outcome, self.turn.answer);
        }
    }
}
