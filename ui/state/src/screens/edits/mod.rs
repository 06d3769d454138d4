use domain::edit::Obstacle;
use domain::network::Network;

use crate::i18n::EditsTexts;
use crate::keys::Shortcut;
use crate::screens::Route;

pub const EDIT: Shortcut = Shortcut::new(Route::Compose, "", |t| t.edits.title());

impl EditsTexts {
    pub fn obstacle(self, why: Obstacle, network: Network) -> String {
        let network = network.name();
        match why {
            Obstacle::NotPublished => self.not_published(network),
            Obstacle::NotSupported => self.not_supported(network),
            Obstacle::Manual => self.manual(network),
            Obstacle::Service => self.service(network),
            Obstacle::NotIdentified => self.not_identified(network),
            Obstacle::NeedsPremium => self.needs_premium(network),
            Obstacle::WindowClosed => self.window_closed(network),
            Obstacle::KindOfPost => self.kind_of_post(network),
            Obstacle::FixedTitle => self.fixed_title(network),
            Obstacle::EditInProgress => self.in_progress(network),
            Obstacle::Unchanged => self.unchanged(network),
        }
    }
}
