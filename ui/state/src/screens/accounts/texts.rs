//! The words of the accounts screen.

use contract::accounts::PublishedBy;

use crate::i18n::AccountsTexts;

impl AccountsTexts {
    /// Characters, images, and megabytes of one image, as far as they are known.
    pub fn limits_are(&self, characters: Option<String>, images: Option<u32>, megabytes: Option<String>) -> String {
        let characters = characters.map(|count| self.limit_characters(&count));
        let images = match (images, megabytes) {
            (Some(images), Some(megabytes)) => Some(self.limit_images_of_size(images, &megabytes)),
            (Some(images), None) => Some(self.limit_images(images)),
            (None, megabytes) => megabytes.map(|megabytes| self.limit_image_size(&megabytes)),
        };
        let known: Vec<String> = characters.into_iter().chain(images).collect();
        if known.is_empty() { self.no_limits().to_owned() } else { known.join(", ") }
    }

    pub fn publishes(&self, by: &PublishedBy) -> String {
        match by {
            PublishedBy::Here => self.publishes_here().to_owned(),
            PublishedBy::Elsewhere => self.publishes_elsewhere().to_owned(),
            PublishedBy::Publisher { name, here: false } => self.publishes_always(name),
            PublishedBy::Publisher { name, here: true } => self.publishes_as_publisher(name),
        }
    }

    pub fn by_hand_premium(&self, network: &str) -> String {
        match network {
            "X" => self.by_hand_premium_x().to_owned(),
            _ => self.by_hand_premium_nitro(network),
        }
    }
}
