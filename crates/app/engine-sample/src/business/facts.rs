//! The shop's facts. The class has become more expensive since its post was written, so Today and Approvals point that out.

use domain::days::Days;
use domain::document::Write;
use domain::document::fact::{Fact, FactKind};
use domain::document::instruction::{Instruction, Settings};
use domain::document::news::{Item, Kind, ReadBy};
use domain::document::owner_note::OwnerNote;
use domain::document::website::Website;
use domain::document::website_reading::{UnreadPage, UnreadReason, WebsiteReading};
use domain::id::DocumentId;
use domain::job::plus;
use domain::{Mutation, Reject};

use super::automations::SITE;
use super::personas::Persona;
use super::{Both, Builder, DAY_S, fixed};

#[rustfmt::skip]
const FACTS: [(FactKind, Both, Both); 5] = [
    (FactKind::Note, ["Opening hours", "Öffnungszeiten"], [
        "Monday to Friday: 7 am to 6 pm\nSaturday: 9 am to 5 pm\nSunday: 10 am to 4 pm",
        "Montag bis Freitag: 7 bis 18 Uhr\nSamstag: 9 bis 17 Uhr\nSonntag: 10 bis 16 Uhr"]),
    (FactKind::File, ["prices.csv", "Preise.csv"], [
        "Product | Size | Price\nGuji | 250 g | £11.50\nHuila | 250 g | £10.50\nDecaf | 250 g | £10.00\nFlat white | 180 ml | £3.60\nCold brew | 300 ml | £4.20",
        "Produkt | Größe | Preis\nGuji | 250 g | 12,90 €\nHuila | 250 g | 11,90 €\nEntkoffeinierter | 250 g | 11,50 €\nFlat White | 180 ml | 4,10 €\nCold Brew | 300 ml | 4,80 €"]),
    (FactKind::Note, ["Classes and shipping", "Kurse und Versand"], [
        "The latte art class costs £49 and has six places.\nShipping costs £3.50.\nWe don’t sell capsules.",
        "Der Latte-Art-Kurs kostet 55 € und hat sechs Plätze.\nDer Versand kostet 3,90 €.\nWir verkaufen keine Kapseln."]),
    (FactKind::Avoid, ["Not certified", "Nicht zertifiziert"], ["organic\nFairtrade\ncarbon neutral", "Bio\nFairtrade\nklimaneutral"]),
    (FactKind::File, ["counter-board.jpg", "Thekentafel.jpg"], [
        "[!] This text was recognised from a picture. Check its names and prices.\nPlum Danish\nwith pearl sugar | 3.40\nBanana Bread\ntoasted, with butter | 3.20",
        "[!] Dieser Text wurde aus einem Bild erkannt. Prüfen Sie Namen und Preise.\nPflaumenplunder\nmit Hagelzucker | 3,90\nBananenbrot\ngetoastet, mit Butter | 3,60"]),
];

const UNREAD: [(Both, UnreadReason); 2] = [
    (["wholesale", "grosshandel"], UnreadReason::NotChosen),
    (["order-form.pdf", "bestellung.pdf"], UnreadReason::BlankForm),
];

const NEWS_TITLE: Both = ["News", "Neuigkeit"];
const NEWS: Both =
    ["Noor has joined us behind the counter. Come and say hello!", "Noor verstärkt uns an der Theke. Sagt gern Hallo!"];
const OFFER_TITLE: Both = ["Offer", "Angebot"];
const OFFER: Both = [
    "Huila fortnight: we grind it for your brewer while you wait.",
    "Huila-Wochen: Wir mahlen ihn frisch für deine Kanne.",
];
const REVIEW_TITLE: Both = ["Review", "Bewertung"];
const REVIEW: Both = ["Jo wrote: “The best flat white in town!”", "Jo schreibt: „Der beste Flat White der Stadt!“"];
const INSTRUCTION: Both = ["Keep the posts short, please.", "Bitte die Beiträge kurz halten."];
const FREQUENCY: Both = ["7 posts a week from now on.", "Ab jetzt 7 Beiträge pro Woche."];

/// The planned week announces it, and its other parts are still to come.
pub(super) fn offer() -> DocumentId {
    DocumentId::new(fixed(b'U', 220))
}

impl Builder {
    pub(super) fn add_facts(&mut self) -> Result<(), Reject> {
        for ((kind, title, text), number) in FACTS.into_iter().zip(210_u8..) {
            let (title, text) = (self.text(title), self.text(text));
            let source = if kind == FactKind::File { title.clone() } else { String::new() };
            let fact = Fact { persona: Some(Persona::Shop.id()), kind, title, text, source, ..Fact::default() };
            let write = Write::add(DocumentId::new(fixed(b'U', number)), &fact);
            self.history.step(plus(self.now, -DAY_S), Mutation::WriteDocument(write))?;
        }
        self.add_website()
    }

    fn add_website(&mut self) -> Result<(), Reject> {
        let shop = Persona::Shop.id();
        let url = self.text(SITE);
        let unread = UNREAD.map(|(path, reason)| UnreadPage { url: format!("{url}/{}", self.text(path)), reason });
        let reading = WebsiteReading { unread: unread.to_vec(), ..WebsiteReading::blank(shop) };
        let site = Website { url, ..Website::blank(shop) };
        for write in [
            Write::edit(Website::id_of(shop), &site, Some(&Website::blank(shop))),
            Write::edit(WebsiteReading::id_of(shop), &reading, Some(&WebsiteReading::blank(shop))),
        ] {
            self.history.step(plus(self.now, -DAY_S), Mutation::WriteDocument(write))?;
        }
        self.add_news()
    }

    /// One note, and the five items that a writer has read in it.
    fn add_news(&mut self) -> Result<(), Reject> {
        let persona = Some(Persona::Shop.id());
        let id = |number| DocumentId::new(fixed(b'U', number));
        let note = id(216);
        let written = self.day(-1);
        let fact = |title: Both, text: Both, kind: Kind, days: Days| Fact {
            persona,
            title: self.text(title),
            text: self.text(text),
            item: Some(Item { note: Some(note), ..Item::new(kind, written, days, ReadBy::Writer) }),
            ..Fact::default()
        };
        let typed = [NEWS, OFFER, REVIEW, INSTRUCTION, FREQUENCY].map(|words| self.text(words)).join("\n");
        let instruction =
            Instruction { persona, text: self.text(INSTRUCTION), written, note: Some(note), ..Instruction::default() };
        let sets = Settings { posts_per_week: Some(7), languages: Vec::new() };
        let frequency = Instruction { text: self.text(FREQUENCY), sets, ..instruction.clone() };
        let writes = [
            Write::add(note, &OwnerNote { persona, text: typed, written, is_read: true, left_over: String::new() }),
            Write::add(id(217), &instruction),
            Write::add(DocumentId::of("frequency", note.uuid()), &frequency),
            Write::add(id(218), &fact(REVIEW_TITLE, REVIEW, Kind::Review, Days::ALL)),
            Write::add(id(219), &fact(NEWS_TITLE, NEWS, Kind::News, Days { from: None, until: Some(self.day(5)) })),
            Write::add(
                offer(),
                &fact(OFFER_TITLE, OFFER, Kind::Offer, Days { from: Some(self.day(9)), until: Some(self.day(22)) }),
            ),
        ];
        for write in writes {
            self.history.step(plus(self.now, -DAY_S), Mutation::WriteDocument(write))?;
        }
        Ok(())
    }
}
