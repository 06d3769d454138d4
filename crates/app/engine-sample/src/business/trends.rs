//! The sample's trend sources and their invented readings.

use contract::ApiError;
use contract::program::Language;
use domain::document::Write;
use domain::document::trend_source::{SourceKind, TrendSource};
use domain::id::DocumentId;
use domain::{Mutation, Reject};
use engine_core::engine::Engine;
use jiff::Timestamp;

use super::personas::Persona;
use super::{Both, Builder, fixed, pick};
use crate::random::Random;
use crate::trends::{Counted, Headlines, counted, feed};

pub(super) const RISING: Both = ["#PourOver", "#Filterkaffee"];

const TAGS: [&[Counted]; 2] = [
    &[
        (pick(Language::English, RISING), "tags/PourOver", 140, [130, 420]),
        ("#Decaf", "tags/Decaf", 60, [120, 330]),
        ("#Espresso", "tags/Espresso", 480, [100, 105]),
        ("#SmallBusiness", "tags/SmallBusiness", 720, [95, 100]),
    ],
    &[
        (pick(Language::German, RISING), "tags/Filterkaffee", 140, [130, 420]),
        ("#entkoffeiniert", "tags/entkoffeiniert", 60, [120, 330]),
        ("#Espresso", "tags/Espresso", 480, [100, 105]),
        ("#Gründung", "tags/Gruendung", 720, [95, 100]),
    ],
];
const ARTICLE: [&[Counted]; 2] = [
    &[("Cold brew coffee", "wiki/Cold_brew_coffee", 830, [110, 290])],
    &[("Cold Brew", "wiki/Cold_Brew", 830, [110, 290])],
];
const NEWS_SITE: &str = "https://coffeenews.example";
const NEWS: [Headlines; 2] = [
    Headlines {
        name: "Coffee Trade News",
        site: NEWS_SITE,
        usual: &[
            "What cafés pay for milk this month",
            "Five grinders compared",
            "How one shop halved its waste",
            "Keeping good staff for longer",
            "A guide to water filters",
        ],
        story: &[
            "Arabica falls after a strong harvest in Brazil",
            "What cheaper arabica means for roasters",
            "Importers expect more arabica next quarter",
            "Will arabica stay this low?",
            "Farmers hold back their arabica",
            "Arabica stocks reach a two-year high",
            "Blends are moving back to arabica",
        ],
    },
    Headlines {
        name: "Kaffeejournal",
        site: NEWS_SITE,
        usual: &[
            "Was Cafés diesen Monat für Milch zahlen",
            "Fünf Mühlen im Vergleich",
            "Wie ein Laden seinen Abfall halbiert hat",
            "So bleiben gute Leute länger",
            "Ratgeber Wasserfilter",
        ],
        story: &[
            "Arabica wird nach starker Ernte in Brasilien billiger",
            "Was günstiger Arabica für Röstereien bedeutet",
            "Importeure erwarten mehr Arabica",
            "Bleibt Arabica so preiswert?",
            "Farmen halten ihren Arabica zurück",
            "Lager für Arabica sind gut gefüllt",
            "Mischungen enthalten wieder mehr Arabica",
        ],
    },
];

fn sources(language: Language) -> [(DocumentId, TrendSource); 3] {
    let source = |number, kind, url: &str, query: &str, readers: &[Persona]| {
        let (url, query) = (url.to_owned(), query.to_owned());
        let audiences = readers.iter().map(|persona| persona.audience()).collect();
        (DocumentId::new(fixed(b'D', number)), TrendSource { kind, url, query, audiences, ..TrendSource::default() })
    };
    let article = pick(language, ARTICLE).first().map_or("", |(title, ..)| title);
    [
        source(0, SourceKind::Mastodon, "https://social.example", "", &[Persona::Shop, Persona::Founder]),
        source(1, SourceKind::Wikipedia, "https://wiki.example", article, &[Persona::Shop]),
        source(2, SourceKind::Feed, &format!("{NEWS_SITE}/feed"), "", &[Persona::Wholesale]),
    ]
}

impl Builder {
    pub(super) fn add_trend_sources(&mut self, at: Timestamp) -> Result<(), Reject> {
        for (id, source) in sources(self.language) {
            self.history.step(at, Mutation::WriteDocument(Write::add(id, &source)))?;
        }
        Ok(())
    }
}

pub(super) async fn fill(engine: &Engine, language: Language) -> Result<(), ApiError> {
    let (now, mut random) = (engine.now().as_second(), Random::new(0x7e4d));
    for (id, source) in sources(language) {
        let reading = match source.kind {
            SourceKind::Mastodon => counted(&source, pick(language, TAGS), now, &mut random),
            SourceKind::Wikipedia => counted(&source, pick(language, ARTICLE), now, &mut random),
            _ => feed(&pick(language, NEWS), now, &mut random),
        };
        engine_insights::trends::record(engine, id, &source, reading).await?;
    }
    Ok(())
}
