//! The words of the personas screen.

use domain::people::PersonaColor;

use crate::i18n::PersonasTexts;

impl PersonasTexts {
    pub fn color_name(&self, color: PersonaColor) -> &'static str {
        match color {
            PersonaColor::Clay => self.color_name_clay(),
            PersonaColor::Fern => self.color_name_fern(),
            PersonaColor::Iris => self.color_name_iris(),
            PersonaColor::Sea => self.color_name_sea(),
            PersonaColor::Sun => self.color_name_sun(),
            PersonaColor::Rose => self.color_name_rose(),
            PersonaColor::Slate => self.color_name_slate(),
            PersonaColor::Plum => self.color_name_plum(),
        }
    }
}
