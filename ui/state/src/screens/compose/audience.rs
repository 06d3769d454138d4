use domain::document::audience::Audience;
use domain::post::Draft;
use domain::text::phrases::Words;

use super::edit::Layer;
use crate::i18n::ComposeAudienceTexts;

/// A phrase that shouldn't be in the post, and the first place where it is. It never blocks scheduling.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wording {
    pub place: (Layer, usize),
    pub sentence: String,
}

pub fn wording(draft: &Draft, banned: &[String], audiences: &[&Audience], t: &ComposeAudienceTexts) -> Vec<Wording> {
    if banned.is_empty() && audiences.iter().all(|audience| audience.avoid.is_empty()) {
        return Vec::new();
    }
    let variants =
        draft.targets.iter().filter_map(|target| Some((Layer::Account(target.account), target.variant.as_ref()?)));
    let texts = std::iter::once((Layer::Base, &draft.base)).chain(variants).flat_map(|(layer, content)| {
        content.outgoing().enumerate().map(move |(part, outgoing)| ((layer, part), Words::of(outgoing.text)))
    });
    let texts: Vec<_> = texts.collect();
    let find = |phrase: &str| texts.iter().find(|(_, words)| words.contains(phrase)).map(|(place, _)| *place);
    let banned = banned.iter().filter_map(|phrase| Some(Wording { place: find(phrase)?, sentence: t.banned(phrase) }));
    let avoided = audiences.iter().flat_map(|audience| audience.avoid.iter().map(|phrase| (phrase, &audience.name)));
    let avoided =
        avoided.filter_map(|(phrase, name)| Some(Wording { place: find(phrase)?, sentence: t.avoided(phrase, name) }));
    banned.chain(avoided).collect()
}

#[cfg(test)]
mod tests {
    use domain::post::{Content, Target};

    use super::*;
    use crate::screens::compose::sample::account;

    #[test]
    fn phrases_are_found_in_variants_and_first_comments() {
        let variant = Content { first_comment: "A hidden gem.".into(), ..Content::text("Rye.") };
        let targets = vec![Target { account: account(1), variant: Some(variant) }];
        let draft = Draft { base: Content::text("Artisanal rye."), targets, ..Draft::default() };
        let avoid = vec!["hidden gem".into(), "foodie".into()];
        let locals = Audience { name: "Locals".into(), avoid, ..Audience::default() };
        let found = wording(&draft, &["artisanal".into()], &[&locals], &crate::i18n::english().compose_audience);
        let found: Vec<_> = found.iter().map(|one| (one.place, one.sentence.as_str())).collect();
        assert_eq!(
            found,
            [
                ((Layer::Base, 0), "“artisanal” is a banned phrase for this persona."),
                ((Layer::Account(account(1)), 1), "Avoid “hidden gem” for Locals."),
            ]
        );
    }
}
