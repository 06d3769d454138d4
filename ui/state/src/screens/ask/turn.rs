use contract::ask::Tool;

use crate::i18n::AskTexts;

impl AskTexts {
    pub fn tool(&self, tool: Tool) -> &'static str {
        match tool {
            Tool::ListAccounts => self.root().frame.accounts(),
            Tool::ListPersonas => self.root().frame.personas(),
            Tool::GetCalendar => self.root().frame.calendar(),
            Tool::ListIdeas => self.root().ideas.title(),
            Tool::ListTrends => self.root().trends.title(),
            Tool::GetInsights => self.root().insights.title(),
            Tool::GetInbox => self.root().inbox.title(),
            Tool::PlanWeek => self.plan_week(),
            Tool::FindPosts => self.post_search(),
            Tool::GetPost => self.post(),
            Tool::GetBestTimes => self.best_times(),
            Tool::CheckText => self.text_check(),
            Tool::SearchFacts => self.facts(),
            Tool::ReadPage => self.web_page(),
            Tool::CreateIdea => self.new_idea(),
            Tool::CreateDraft => self.new_draft(),
            Tool::MovePost => self.move_post(),
        }
    }
}
