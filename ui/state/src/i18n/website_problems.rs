//! Why a website can't be read.

use contract::website::WebsiteProblem;

impl super::WebsiteProblemsTexts {
    pub fn sentence(self, problem: WebsiteProblem) -> &'static str {
        match problem {
            WebsiteProblem::BadUrl => self.bad_url(),
            WebsiteProblem::NotAllowed => self.not_allowed(),
            WebsiteProblem::Unreachable => self.unreachable(),
            WebsiteProblem::NotFound => self.not_found(),
            WebsiteProblem::Blocked => self.blocked(),
            WebsiteProblem::Robots => self.robots(),
            WebsiteProblem::NeedsJavascript => self.needs_javascript(),
            WebsiteProblem::Empty => self.empty(),
            WebsiteProblem::TooLarge => self.too_large(),
            WebsiteProblem::Sample => self.sample(),
        }
    }
}
