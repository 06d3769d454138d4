use contract::machine::MachineProblem;

use crate::i18n::MachineTexts;

impl MachineTexts {
    pub fn problem(self, problem: MachineProblem) -> &'static str {
        match problem {
            MachineProblem::Mistyped => self.problem_mistyped(),
            MachineProblem::Unknown => self.problem_unknown(),
            MachineProblem::Used => self.problem_used(),
            MachineProblem::Expired => self.problem_expired(),
            MachineProblem::Unreachable => self.problem_unreachable(),
            MachineProblem::OtherMachine => self.problem_other_machine(),
            MachineProblem::NoPublisher => self.problem_no_publisher(),
            MachineProblem::Publishing => self.problem_publishing(),
            MachineProblem::Paused => self.problem_paused(),
            MachineProblem::CannotMove => self.problem_cannot_move(),
            MachineProblem::CannotCancel => self.problem_cannot_cancel(),
            MachineProblem::CannotTakeBack => self.problem_cannot_take_back(),
            MachineProblem::NotStopped => self.problem_not_stopped(),
            MachineProblem::SameAccount => self.problem_same_account(),
            MachineProblem::RejectedChanges => self.problem_rejected_changes(),
        }
    }
}
