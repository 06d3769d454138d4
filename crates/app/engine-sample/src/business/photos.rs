//! The sample's images. They were drawn for Sendoff and contain no words, so both languages use them.

use std::collections::BTreeMap;

use contract::ApiError;
use contract::program::Language;
use domain::document::Write;
use domain::document::photo_group::{PhotoGroup, Shot};
use domain::id::DocumentId;
use domain::media::Media;
use domain::{Mutation, Reject};
use engine_core::files::Folder;
use engine_media::{avatars, images};
use jiff::Timestamp;

use super::accounts::Channel;
use super::personas::Persona;
use super::{Both, Builder, fixed, pick};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Photo {
    Bags,
    Beans,
    Cherries,
    Cupping,
    Cups,
    Farm,
    FrenchPress,
    Grinder,
    Iced,
    Latte,
    Logo,
    MokaPot,
    Portrait,
    PourOver,
    Roaster,
    Shop,
    Video,
}

pub(super) type Library = BTreeMap<Photo, Media>;

const LOGO: &[u8] = include_bytes!("images/logo.jpg");
const PORTRAIT: &[u8] = include_bytes!("images/founder.jpg");

const CAFE: Both = ["Café", "Café"];
const ROASTERY: Both = ["Roastery", "Rösterei"];
const LOGOS: Both = ["Logos", "Logos"];
const ORIGIN: Both = ["Origin", "Ursprung"];

/// The file, its name, its folder and its alt text.
#[rustfmt::skip]
const FILES: [(Photo, &[u8], Both, Both, Both); 16] = [
    (Photo::Bags, include_bytes!("images/bags.jpg"), ["coffee-bags", "kaffeebeutel"], ROASTERY, ["Three coffee bags in green, brown and yellow, each with a kestrel logo.", "Drei Kaffeebeutel in Grün, Braun und Gelb, jeder mit einem Falken als Logo."]),
    (Photo::Beans, include_bytes!("images/beans.jpg"), ["roast-levels", "roestgrade"], ROASTERY, ["Coffee beans in five columns, from green to dark brown.", "Kaffeebohnen in fünf Spalten, von Grün bis Dunkelbraun."]),
    (Photo::Cherries, include_bytes!("images/cherries.jpg"), ["coffee-cherries", "kaffeekirschen"], ORIGIN, ["A branch with ripe red coffee cherries.", "Ein Zweig mit reifen roten Kaffeekirschen."]),
    (Photo::Cupping, include_bytes!("images/cupping.jpg"), ["tasting-table", "verkostung"], ROASTERY, ["Six bowls of coffee and a tasting spoon, seen from above.", "Sechs Schalen Kaffee und ein Probierlöffel, von oben gesehen."]),
    (Photo::Cups, include_bytes!("images/cups.jpg"), ["two-cups", "zwei-tassen"], CAFE, ["A red cup and a blue cup steaming side by side.", "Eine rote und eine blaue Tasse dampfen nebeneinander."]),
    (Photo::Farm, include_bytes!("images/farm.jpg"), ["huila-farm", "finca-in-huila"], ORIGIN, ["Rows of coffee bushes below mountains and a red sun.", "Reihen von Kaffeesträuchern vor Bergen und einer roten Sonne."]),
    (Photo::FrenchPress, include_bytes!("images/press.jpg"), ["french-press", "french-press"], CAFE, ["A French press full of coffee, beside a white cup.", "Eine French Press voller Kaffee neben einer weißen Tasse."]),
    (Photo::Grinder, include_bytes!("images/grinder.jpg"), ["hand-grinder", "handmuehle"], CAFE, ["A wooden hand grinder with a red knob on its crank.", "Eine Handmühle aus Holz mit rotem Knauf an der Kurbel."]),
    (Photo::Iced, include_bytes!("images/iced.jpg"), ["cold-brew", "cold-brew"], CAFE, ["Two glasses of iced coffee and a slice of orange.", "Zwei Gläser Kaffee auf Eis und eine Orangenscheibe."]),
    (Photo::Latte, include_bytes!("images/latte.jpg"), ["flat-white", "flat-white"], CAFE, ["A flat white with a tulip in the foam, on a pink saucer.", "Ein Flat White mit Tulpenmuster auf einer rosa Untertasse."]),
    (Photo::Logo, LOGO, ["logo", "logo"], LOGOS, ["The roastery’s kestrel logo.", "Das Falkenlogo der Rösterei."]),
    (Photo::MokaPot, include_bytes!("images/moka.jpg"), ["moka-pot", "espressokocher"], CAFE, ["A blue moka pot beside a red cup.", "Ein blauer Espressokocher neben einer roten Tasse."]),
    (Photo::Portrait, PORTRAIT, ["portrait", "portraet"], LOGOS, ["A drawn portrait.", "Ein gezeichnetes Porträt."]),
    (Photo::PourOver, include_bytes!("images/pourover.jpg"), ["pour-over", "handfilter"], CAFE, ["A kettle pours water into a red filter on a glass jug.", "Aus einem Kessel fließt Wasser in einen roten Filter auf einer Glaskanne."]),
    (Photo::Roaster, include_bytes!("images/roaster.jpg"), ["drum-roaster", "trommelroester"], ROASTERY, ["A drum roaster with fresh beans in its cooling tray.", "Ein Trommelröster mit frischen Bohnen im Kühlsieb."]),
    (Photo::Shop, include_bytes!("images/shop.jpg"), ["shopfront", "laden"], CAFE, ["The shopfront, with a striped awning and a green door.", "Der Laden mit gestreifter Markise und grüner Tür."]),
];

/// Stores the images as if they had been imported `then`, and the profile pictures. Blocks.
pub(super) fn store(folder: &Folder, language: Language, then: Timestamp) -> Result<Library, ApiError> {
    let mut library = Library::new();
    for (photo, bytes, name, album, alt) in FILES {
        let taken = images::take(&format!("{}.jpg", pick(language, name)), bytes, false, then)?;
        images::store(folder, &taken)?;
        if photo == Photo::Farm {
            let video = super::video::store(folder, language, &taken.preview, domain::job::plus(then, -1))?;
            library.insert(Photo::Video, Media { folder: pick(language, album).to_owned(), ..video });
        }
        let (alt, folder) = (pick(language, alt).to_owned(), pick(language, album).to_owned());
        library.insert(photo, Media { alt, folder, ..taken.media });
    }
    for channel in Channel::ALL {
        avatars::store(folder, channel.id(), if channel.is_founders() { PORTRAIT } else { LOGO })?;
    }
    Ok(library)
}

impl Builder {
    /// Yesterday's photos of brewing gear, which wait for their line. No post may show them, or the group isn't listed.
    pub(super) fn add_photo_group(&mut self) -> Result<(), Reject> {
        let files =
            [Photo::Grinder, Photo::MokaPot, Photo::FrenchPress].iter().filter_map(|photo| self.library.get(photo));
        let mut group = PhotoGroup {
            persona: Some(Persona::Shop.id()),
            kept: files.map(|file| file.id).collect(),
            ..PhotoGroup::default()
        };
        group.shots = group.kept.iter().map(|file| Shot::new(*file, self.day(-1).at(7, 40, 0, 0))).collect();
        group.aside.extend(group.kept.pop());
        let write = Write::add(DocumentId::new(fixed(b'#', 0)), &group);
        self.history.step(domain::job::plus(self.now, -super::DAY_S), Mutation::WriteDocument(write))
    }
}
