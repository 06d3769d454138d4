use std::collections::BTreeSet;

use domain::approval::Condition;

use crate::i18n::ChainsTexts;

pub fn said(condition: &Condition, t: &ChainsTexts) -> String {
    match condition {
        Condition::HasLink => t.has_link().to_owned(),
        Condition::MoreAccountsThan(accounts) => t.more_accounts(*accounts),
        Condition::Mentions(words) => t.mentions(&quoted(words, t)),
        Condition::Labelled(labels) => t.labelled(labels.len(), &quoted(labels, t)),
    }
}

fn quoted(words: &BTreeSet<String>, t: &ChainsTexts) -> String {
    words.iter().map(|word| t.quoted(word)).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::i18n::{english, german};

    #[test]
    fn labels_stand_in_the_quotation_marks_of_the_language() {
        let one = Condition::Labelled(["Anzeige".into()].into());
        let two = Condition::Labelled(["Anzeige".into(), "Kunde".into()].into());
        assert_eq!(said(&one, &german().chains), "das Etikett „Anzeige“ hat");
        assert_eq!(said(&two, &german().chains), "eines dieser Etiketten hat: „Anzeige“, „Kunde“");
        assert_eq!(said(&two, &english().chains), "is labelled “Anzeige”, “Kunde”");
    }
}
