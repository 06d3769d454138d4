//! Why a planned draft can't be replaced or scheduled.

use contract::week_plan::PlanProblem;

impl super::PlanProblemsTexts {
    pub fn sentence(self, problem: &PlanProblem) -> String {
        match problem {
            PlanProblem::NoOtherTopic => self.no_other_topic().to_owned(),
            PlanProblem::NoOtherWording => self.no_other_wording().to_owned(),
            PlanProblem::NeedsReview => self.needs_review().to_owned(),
            PlanProblem::StartingPoint => self.starting_point().to_owned(),
            PlanProblem::Contradiction { found } => self.contradiction(found),
            PlanProblem::TimeTaken => self.time_taken().to_owned(),
        }
    }
}
