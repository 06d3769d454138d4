//! Which templates the card dialog offers. Those that come out as the same picture are offered once.

use std::collections::BTreeMap;

use contract::image_cards::TemplateView;
use domain::image_cards::Slide;

use super::design::drawn;
use crate::i18n::CardsTexts;

/// Each template's thumbnail by its id. One that couldn't be drawn is missing.
pub type Thumbnails = BTreeMap<String, String>;

/// What a thumbnail shows: the user's headline, and whatever sets its template apart from the first, which is the plainest.
pub fn sample(slide: &Slide, templates: &[TemplateView], texts: CardsTexts) -> Slide {
    let mut slide = drawn(slide, templates);
    let plain = templates.first().map(|template| template.fields.as_slice()).unwrap_or_default();
    // otherwise a template would differ just by lacking one of these
    slide.fields.retain(|id, _| plain.iter().all(|usual| usual.required || usual.id != *id));
    let template = templates.iter().find(|template| template.id == slide.template);
    for field in template.iter().flat_map(|template| &template.fields) {
        let example = match plain.iter().find(|usual| usual.id == field.id) {
            _ if !slide.lacks(&field.id) => continue,
            Some(usual) if !usual.required && !field.required => continue,
            None if !field.required => texts.field(&slide.template, &field.id),
            _ => texts.example(&field.id),
        };
        slide.fields.insert(field.id.clone(), example.to_owned());
    }
    // its photos repeat until it has enough to show its arrangement
    let photos = Vec::from_iter(slide.photos());
    slide.with_photos(photos.into_iter().cycle())
}

/// The template that is offered for this one: the first that has its picture. One for several photos differs once it has them.
pub fn offered_for<'a>(id: &'a str, templates: &'a [TemplateView], thumbnails: &Thumbnails) -> &'a str {
    let Some(picture) = thumbnails.get(id).filter(|_| ![Slide::BEFORE_AFTER, Slide::COLLAGE].contains(&id)) else {
        return id;
    };
    let first = templates.iter().find(|template| thumbnails.get(&template.id) == Some(picture));
    first.map_or(id, |template| template.id.as_str())
}

#[cfg(test)]
mod tests {
    use contract::image_cards::{FieldKind, FieldView};

    use super::*;

    /// A star marks a required field.
    fn template(id: &str, fields: &[&str]) -> TemplateView {
        let field = |id: &&str| FieldView {
            id: id.trim_end_matches('*').to_owned(),
            kind: FieldKind::Line,
            required: id.ends_with('*'),
            characters: 60,
        };
        TemplateView { id: id.to_owned(), fields: fields.iter().map(field).collect() }
    }

    fn templates() -> [TemplateView; 3] {
        [
            template("statement", &["label", "headline*", "text"]),
            template("quote", &["headline*", "author"]),
            template("carousel_middle", &["headline", "text*"]),
        ]
    }

    #[test]
    fn a_thumbnail_fills_in_only_what_sets_its_template_apart() {
        let fields = |id: &str| {
            let fields = [("label".to_owned(), "New".to_owned())].into();
            let slide = Slide { template: id.to_owned(), fields, ..Slide::default() };
            sample(&slide, &templates(), crate::i18n::german().cards).fields
        };
        assert_eq!(Vec::from_iter(fields("statement").into_keys()), ["headline"]);
        assert_eq!(Vec::from_iter(fields("quote").into_keys()), ["author", "headline"]);
        assert_eq!(fields("carousel_middle"), fields("statement"));
    }

    #[test]
    fn templates_with_the_same_picture_are_offered_once() {
        let templates = templates();
        let pictures = [("statement", "plain"), ("quote", "marked"), ("carousel_middle", "plain")];
        let thumbnails = Thumbnails::from(pictures.map(|(id, picture)| (id.to_owned(), picture.to_owned())));
        assert_eq!(offered_for("carousel_middle", &templates, &thumbnails), "statement");
        assert_eq!(offered_for("quote", &templates, &thumbnails), "quote");
        assert_eq!(offered_for("quote", &templates, &Thumbnails::new()), "quote");
    }
}
