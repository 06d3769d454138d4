//! The sample's ideas, snippets and calendar notes.

use domain::document::Write;
use domain::document::idea_day::IdeaDay;
use domain::document::suggested_idea::{IdeaKind, SuggestedIdea};
use domain::entry::{EntryKind, EntryText};
use domain::id::{EntryId, IdeaId, SnippetId};
use domain::idea::{Board, IdeaText};
use domain::job::plus;
use domain::people::PersonaColor;
use domain::snippet::{SnippetKind, SnippetText};
use domain::{Mutation, Reject};
use jiff::Timestamp;

use super::personas::Persona;
use super::{Both, Builder, DAY_S, fixed};

/// The column, persona, title, note and tags.
#[rustfmt::skip]
const IDEAS: [(usize, Option<Persona>, Both, Both, Both); 7] = [
    (0, Some(Persona::Shop), ["Five uses for old coffee grounds", "Fünf Ideen für Kaffeesatz"], ["Ask the community garden which ones really work.", "Beim Gemeinschaftsgarten fragen, was wirklich funktioniert."], ["tips", "Tipps"]),
    (0, Some(Persona::Shop), ["Show us your coffee corner", "Zeigt uns eure Kaffeeecke"], ["Share the best three, with permission. Each gets a bag.", "Die drei schönsten teilen wir, mit Erlaubnis. Als Dank gibt es einen Beutel."], ["community", "Community"]),
    (0, Some(Persona::Shop), ["Cheap grinder against expensive grinder", "Günstige gegen teure Mühle"], ["A blind tasting with three regulars.", "Blindverkostung mit drei Stammgästen."], ["video|tips", "Video|Tipps"]),
    (1, None, ["A roast in 30 seconds", "Eine Röstung in 30 Sekunden"], ["Time-lapse through the sight glass, with the sound of first crack.", "Zeitraffer durchs Schauglas, mit dem Knacken der Bohnen."], ["video", "Video"]),
    (1, Some(Persona::Founder), ["Interview with Luz about the harvest", "Interview mit Luz zur Ernte"], ["Three questions by voice message. Ask for photos of the drying beds.", "Drei Fragen per Sprachnachricht. Um Fotos der Trockenbeete bitten."], ["origin", "Ursprung"]),
    (2, Some(Persona::Shop), ["Brew guide cards", "Rezeptkarten"], ["One carousel per method. French press and moka pot are done.", "Ein Karussell pro Methode. Stempelkanne und Herdkanne sind fertig."], ["tips", "Tipps"]),
    (2, Some(Persona::Wholesale), ["Customer story: the library café", "Kundenporträt: das Bibliothekscafé"], ["The quotes are approved. We still need a photo.", "Die Zitate sind abgestimmt. Es fehlt noch ein Foto."], ["wholesale", "Geschäftskunden"]),
];

/// The shop's ideas from its writer and its inbox: the column, kind and title.
#[rustfmt::skip]
const SUGGESTED: [(usize, IdeaKind, Both); 6] = [
    (0, IdeaKind::Again, ["A bag of beans as a thank-you", "Ein Beutel Bohnen als Dankeschön"]),
    (0, IdeaKind::Look, ["Why roasted beans differ in colour", "Warum geröstete Bohnen verschieden dunkel sind"]),
    (0, IdeaKind::Doubt, ["Whole beans or ground?", "Ganze Bohnen oder gemahlen?"]),
    (0, IdeaKind::Ask, ["Which roast went wrong, and what did it teach you?", "Welche Röstung ging schief, und was habt ihr daraus gelernt?"]),
    (0, IdeaKind::KnowHow, ["What sour coffee says about the grind", "Was saurer Kaffee über den Mahlgrad verrät"]),
    (1, IdeaKind::Customer, ["Can I freeze my beans?", "Kann ich meine Bohnen einfrieren?"]),
];

/// Ideas that are planned for a day: their number, and the days from today.
const IDEA_DAYS: [(u8, i64); 3] = [(5, 1), (3, 2), (4, 8)];

/// The kind, name and text.
#[rustfmt::skip]
const SNIPPETS: [(SnippetKind, Both, Both); 5] = [
    (SnippetKind::Hashtags, ["Instagram", "Instagram"], super::workflow::HASHTAGS),
    (SnippetKind::Template, ["New coffee", "Neuer Kaffee"], ["New on the shelf: NAME, from ORIGIN. It tastes of NOTES. PRICE for 250 g.", "Neu im Regal: NAME aus HERKUNFT. Schmeckt nach AROMEN. PREIS für 250 g."]),
    (SnippetKind::Template, ["Opening hours", "Öffnungszeiten"], ["On DAY we’re open from TIME to TIME. The online shop never closes.", "Am TAG sind wir von ZEIT bis ZEIT für euch da. Der Onlineshop hat immer offen."]),
    (SnippetKind::Reply, ["Thank you", "Danke"], ["Thank you, {name}! We’ll pass that on to the roasters.", "Danke, {name}! Das geben wir an die Rösterei weiter."]),
    (SnippetKind::Reply, ["Problem with an order", "Problem mit einer Bestellung"], ["Sorry about that, {name}. Send us your order number in a direct message and we’ll sort it out.", "Das tut uns leid, {name}. Schick uns deine Bestellnummer als Direktnachricht, dann kümmern wir uns darum."]),
];

/// Days from today, the persona, kind, colour and title.
#[rustfmt::skip]
const ENTRIES: [(i64, Option<Persona>, EntryKind, PersonaColor, Both); 3] = [
    (-12, Some(Persona::Founder), EntryKind::Note, PersonaColor::Sea, ["Photo shoot", "Fototermin"]),
    (3, Some(Persona::Shop), EntryKind::Launch, PersonaColor::Plum, ["Guji launch", "Start für Guji"]),
    (17, None, EntryKind::Note, PersonaColor::Sun, ["Coffee festival", "Kaffeefestival"]),
];

impl Builder {
    fn add_suggested_ideas(&mut self) -> Result<(), Reject> {
        let persona = Persona::Shop.id();
        let at = plus(self.now, -10 * DAY_S);
        for (column, kind, title) in SUGGESTED {
            let text = IdeaText { title: self.text(title), ..IdeaText::default() };
            let idea = SuggestedIdea::idea_id(persona, &text.title);
            let mark =
                SuggestedIdea { persona: Some(persona), idea: Some(idea), kind: Some(kind), shot: String::new() };
            self.history.step(at, Mutation::WriteDocument(Write::edit(SuggestedIdea::id(idea), &mark, None)))?;
            let column = *Board::FIRST.get(column).ok_or(Reject::NotFound)?;
            self.history.step(at, Mutation::AddIdea { idea, text, column, persona: Some(persona) })?;
        }
        Ok(())
    }

    pub(super) fn add_planning(&mut self, began: Timestamp) -> Result<(), Reject> {
        self.add_suggested_ideas()?;
        for (number, (column, persona, title, note, tags)) in (0..).zip(IDEAS) {
            let (title, note, tags) = (self.text(title), self.text(note), self.list(tags));
            let text = IdeaText { title, note, link: String::new(), tags };
            let column = *Board::FIRST.get(column).ok_or(Reject::NotFound)?;
            let at = plus(self.now, (i64::from(number) - 9) * DAY_S);
            self.history.step(
                at,
                Mutation::AddIdea {
                    idea: IdeaId::new(fixed(b'I', number)),
                    text,
                    column,
                    persona: persona.map(Persona::id),
                },
            )?;
        }
        for (number, days) in IDEA_DAYS {
            let idea = IdeaId::new(fixed(b'I', number));
            let day = IdeaDay { idea: Some(idea), day: Some(self.day(days)), time: None };
            let write = Write::edit(IdeaDay::id(idea), &day, None);
            self.history.step(plus(self.now, -2 * DAY_S), Mutation::WriteDocument(write))?;
        }
        for (number, (kind, name, text)) in (0..).zip(SNIPPETS) {
            let (name, parts) = (self.text(name), vec![self.text(text)]);
            let text =
                SnippetText { kind, name, parts, persona: (kind != SnippetKind::Reply).then(|| Persona::Shop.id()) };
            self.history.step(began, Mutation::AddSnippet { snippet: SnippetId::new(fixed(b'N', number)), text })?;
        }
        for (number, (day, persona, kind, color, title)) in (0..).zip(ENTRIES) {
            let day = self.day(day);
            let text = EntryText { kind, title: self.text(title), from: day, to: day, color, note: String::new() };
            self.history.step(
                began,
                Mutation::AddEntry {
                    entry: EntryId::new(fixed(b'E', number)),
                    text,
                    persona: persona.map(Persona::id),
                },
            )?;
        }
        Ok(())
    }
}
