//! Prepares pairs of sentences for an English entailment model.

use crate::tokens::Token;
use crate::{Span, Text};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claim {
    /// A sentence of the new text.
    pub written: String,
    /// The same with its values spelled as in the original. The model would take "19:30" for a contradiction of "7:30 pm".
    pub hypothesis: String,
    /// The original's sentence that is most like it.
    pub premise: String,
}

fn span(tokens: &[Token]) -> Option<Span> {
    Some(tokens.first()?.span.start..tokens.last()?.span.end)
}

/// One for each statement that shares two words with the original: the model calls unrelated sentences
/// contradictions. `None` unless both texts are English.
pub fn claims(original: &str, text: &str) -> Option<Vec<Claim>> {
    let (original, text) = (Text::new(original, None), Text::new(text, None));
    let claim = |tokens: &[Token]| {
        let words = tokens.iter().filter(|token| token.is_content());
        let shared =
            |theirs: &&[Token]| words.clone().filter(|word| theirs.iter().any(|their| their.stem == word.stem)).count();
        let premise = original.sentences().max_by_key(shared).filter(|best| shared(best) >= 2 && tokens.len() > 3)?;
        let own = span(tokens).filter(|own| !text.quote(own).ends_with('?'))?;
        let (mut hypothesis, mut end) = (String::new(), own.start);
        for new in text.values.iter().filter(|new| !new.weak && own.contains(&new.span.start)) {
            let old = original
                .values
                .iter()
                .find(|old| old.value.follows_from(&new.value) && new.value.follows_from(&old.value));
            if let Some(old) = old.filter(|_| new.span.start >= end) {
                hypothesis.extend([text.quote(&(end..new.span.start)), original.quote(&old.span)]);
                end = new.span.end;
            }
        }
        hypothesis.push_str(text.quote(&(end..own.end)));
        Some(Claim {
            written: text.quote(&own).to_owned(),
            hypothesis,
            premise: original.quote(&span(premise)?).to_owned(),
        })
    };
    (original.language() == "en" && text.language() == "en").then(|| text.sentences().filter_map(claim).collect())
}
