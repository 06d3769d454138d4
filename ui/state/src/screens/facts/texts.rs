//! Chooses between the texts of facts.

use contract::facts::{FactKind, FactSaved, SourceProblem};

impl crate::i18n::FactsTexts {
    pub fn kind(self, kind: FactKind) -> &'static str {
        match kind {
            FactKind::Note => self.kind_note(),
            FactKind::File => self.kind_file(),
            FactKind::Page => self.kind_page(),
            FactKind::Avoid => self.kind_avoid(),
        }
    }

    pub fn outcome(self, saved: &FactSaved) -> String {
        match (saved.undo, saved.fact.warnings().next()) {
            (None, _) => self.unchanged(&saved.fact.title),
            (Some(_), None) => self.saved(&saved.fact.title),
            (Some(_), Some(_)) => self.saved_to_check(&saved.fact.title),
        }
    }

    pub fn refusal(self, name: &str, problem: SourceProblem) -> String {
        match problem {
            SourceProblem::TooLarge => self.too_large(name),
            SourceProblem::TooLong => self.too_long(name),
            SourceProblem::NoText => self.no_text(name),
            SourceProblem::Encrypted => self.encrypted(name),
            SourceProblem::Damaged => self.damaged(name),
            SourceProblem::Unsupported => self.unsupported(name),
            SourceProblem::OldWord => self.old_word(name),
            SourceProblem::NeedsRecognition => self.needs_recognition(name),
            SourceProblem::Unreachable => self.not_loaded(name),
        }
    }
}
