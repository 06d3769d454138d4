use contract::ideas::IdeaKind;

use crate::i18n::IdeasTexts;

impl IdeasTexts {
    /// The names of the columns that every board begins with.
    pub fn first(&self) -> [&'static str; 3] {
        [self.first_collected(), self.first_next(), self.first_in_progress()]
    }

    /// Where an idea is from, or what it is for.
    pub fn origin(&self, suggested: Option<IdeaKind>) -> &'static str {
        match suggested {
            None => self.kind_own(),
            Some(IdeaKind::KnowHow) => self.kind_know_how(),
            Some(IdeaKind::Doubt) => self.kind_doubt(),
            Some(IdeaKind::Look) => self.kind_look(),
            Some(IdeaKind::Season) => self.kind_season(),
            Some(IdeaKind::Again) => self.kind_again(),
            Some(IdeaKind::Ask) => self.kind_ask(),
            Some(IdeaKind::Customer) => self.kind_customer(),
        }
    }
}
