use crate::i18n::IdeasTexts;

impl IdeasTexts {
    /// The names of the columns that every board begins with.
    pub fn first(&self) -> [&'static str; 3] {
        [self.first_collected(), self.first_next(), self.first_in_progress()]
    }
}
