//! Chooses between the texts of cards.

use contract::image_cards::{CardWarning, CarouselProblem};
use domain::image_cards::CardSize;

impl crate::i18n::CardsTexts {
    pub fn template(self, id: &str) -> &str {
        match id {
            "headline" => self.template_headline(),
            "photo_panel" => self.template_photo_panel(),
            "statement" => self.template_statement(),
            "quote" => self.template_quote(),
            "list" => self.template_list(),
            "figure" => self.template_figure(),
            "event" => self.template_event(),
            "offer" => self.template_offer(),
            "before_after" => self.template_before_after(),
            "collage" => self.template_collage(),
            "carousel_first" => self.template_carousel_first(),
            "carousel_middle" => self.template_carousel_middle(),
            "carousel_last" => self.template_carousel_last(),
            other => other,
        }
    }

    pub fn field<'a>(self, template: &str, id: &'a str) -> &'a str {
        match id {
            "headline" if template == "quote" => self.template_quote(),
            "headline" => self.field_headline(),
            "label" => self.field_label(),
            "text" => self.field_text(),
            "author" => self.field_author(),
            "role" => self.field_role(),
            "items" => self.field_items(),
            "figure" => self.template_figure(),
            "source" => self.field_source(),
            "date" => self.field_date(),
            "place" => self.field_place(),
            "action" => self.field_action(),
            "price" => self.field_price(),
            "before" => self.field_before(),
            "after" => self.field_after(),
            "old_price" => self.field_old_price(),
            other => other,
        }
    }

    /// What previews show in a required field that is still empty.
    pub fn example(self, id: &str) -> &'static str {
        match id {
            "headline" => self.example_headline(),
            "items" => self.example_items(),
            "figure" => self.example_figure(),
            "date" => self.example_date(),
            "price" => self.example_price(),
            "before" => self.example_before(),
            "after" => self.example_after(),
            _ => self.example_text(),
        }
    }

    pub fn size_name(self, size: CardSize) -> &'static str {
        match size {
            CardSize::Square => self.size_square(),
            CardSize::Portrait => self.size_portrait(),
            CardSize::Story => self.size_story(),
            CardSize::Wide => self.size_wide(),
            CardSize::Link => self.size_link(),
            CardSize::Pin => self.size_pin(),
        }
    }

    /// `templates` has each slide's template.
    pub fn warning(self, warning: &CardWarning, templates: &[&str]) -> String {
        match warning {
            CardWarning::TextCut { slide, field } => {
                let field = self.field(templates.get(*slide).unwrap_or(&""), field);
                if templates.len() > 1 { self.text_cut_on_slide(field, slide + 1) } else { self.text_cut(field) }
            }
            CardWarning::MissingGlyphs { characters, font } => self.missing_glyphs(characters, font),
            CardWarning::MissingFont { family } => self.missing_font(family),
            CardWarning::MissingLogo => self.missing_logo().to_owned(),
        }
    }

    pub fn refusal(self, problem: CarouselProblem) -> String {
        match problem {
            CarouselProblem::NoText => self.no_text().to_owned(),
            CarouselProblem::TooLong { needed, limit } => self.too_long(needed, limit),
            CarouselProblem::Unreadable => self.unreadable().to_owned(),
        }
    }
}
