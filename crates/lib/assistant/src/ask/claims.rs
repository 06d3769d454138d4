//! Finds where a model says that it changed something, or is about to. Sendoff's own sentence says what really happened
//! (ADR 190); this only keeps the model from contradicting it.

use crate::words::words;

/// Each field is a list of lowercase words, separated by spaces.
#[derive(Debug)]
struct Language {
    /// Words that nearly every answer has one of.
    common: &'static str,
    /// They are skipped.
    fillers: &'static str,
    /// One of these before a verb makes it the speaker's act.
    speakers: &'static str,
    /// One of these before a verb makes it a passive.
    passives: &'static str,
    /// A claim also in the passive, because no post's status is described with them.
    changes: &'static str,
    /// In the passive, a claim only if nothing was read.
    states: &'static str,
    /// Verbs that are a claim on their own.
    alone: &'static str,
    /// A negation or a condition.
    doubts: &'static str,
    /// The verb may be anywhere in the sentence.
    verb_is_apart: bool,
}

const LANGUAGES: [Language; 5] = [
    Language {
        common: "the is are was were you your has have had of and it this that with there here can cannot we our up from for",
        fillers: "ve have has ll will m am be just now also already successfully all both gone went ahead and going to",
        speakers: "i me",
        passives: "been is are was were",
        changes: "moved move moving rescheduled reschedule rescheduling shifted pushed postponed deleted delete deleting \
                  removed remove cancelled canceled cancel changed change updated update edited edit saved save \
                  proposed propose",
        states: "scheduled schedule scheduling published publish publishing posted post sent send approved approve \
                 approving created create creating drafted draft planned plan replied reply answered queued paused \
                 added add hidden marked set made written wrote prepared",
        alone: "",
        doubts: "not t cannot no never nothing none unable if once until when can could would should",
        verb_is_apart: false,
    },
    Language {
        common: "der die das ist sind und ich sie wir nicht ein eine mit für von hat haben am um",
        fillers: "",
        speakers: "ich",
        passives: "wurde wurden ist sind",
        changes: "verschoben verschiebe verlegt gelöscht lösche entfernt geändert ändere aktualisiert gespeichert \
                  hinzugefügt abgesagt",
        states: "eingeplant veröffentlicht veröffentliche gesendet gepostet freigegeben genehmigt erstellt erstelle \
                 angelegt entworfen beantwortet geantwortet",
        alone: "",
        doubts: "nicht nichts kein keine keinen wenn sobald kann können soll könnte",
        verb_is_apart: true,
    },
    Language {
        common: "el los las del es son está están una con y hay tu tus",
        fillers: "ya",
        speakers: "he",
        passives: "sido ha han fue fueron",
        changes: "movido movida movidos movidas reprogramado reprogramadas eliminado eliminada eliminados eliminadas \
                  borrado cambiado actualizado guardado añadido",
        states: "programado publicado enviado aprobado creado redactado respondido",
        alone: "moví eliminé borré cambié guardé añadí programé reprogramé publiqué envié aprobé creé respondí",
        doubts: "no nada ningún ninguna si puedo puedes",
        verb_is_apart: false,
    },
    Language {
        common: "le les des est sont une et vous votre vos pour avec pas ai",
        fillers: "bien déjà",
        speakers: "ai",
        passives: "été",
        changes: "déplacé déplacée déplacés déplacées reporté reprogrammé supprimé supprimée supprimés supprimées \
                  modifié enregistré ajouté annulé",
        states: "programmé planifié publié envoyé approuvé créé rédigé répondu",
        alone: "",
        doubts: "pas rien aucun aucune si peux pouvez",
        verb_is_apart: false,
    },
    Language {
        common: "os da dos é são está estão uma com não você seu sua foi",
        fillers: "já",
        speakers: "",
        passives: "foi foram",
        changes: "movido movida movidos movidas reagendado reagendados excluído excluídos removido removidos alterado \
                  salvo adicionado",
        states: "agendado publicado enviado aprovado criado respondido",
        alone: "movi reagendei excluí apaguei removi alterei salvei adicionei agendei publiquei enviei aprovei criei \
                respondi",
        doubts: "não nada nenhum nenhuma se posso pode",
        verb_is_apart: false,
    },
];
/// An answer that begins with a sentence of only this.
const DONE: &str = "done erledigt fertig hecho listo feito pronto";

fn is_in(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|listed| listed == word)
}

/// `has_read` says whether the model looked anything up, and so may describe what happened earlier.
pub fn claims_a_change(answer: &str, has_read: bool) -> bool {
    // posts and messages are quoted, and their "I" is someone else
    let own: String = answer.split(['"', '“', '”', '„', '«', '»']).step_by(2).collect();
    let mut sentences = own.split_inclusive(['.', '!', '?', '\n', ';', ':', ',']).filter(|part| !part.ends_with('?'));
    sentences.any(|sentence| {
        let words = words(sentence);
        matches!(words.as_slice(), [only] if is_in(DONE, only))
            || LANGUAGES.iter().any(|language| language.claims(&words, has_read))
    })
}

/// Whether [`claims_a_change`] knows the answer's language, or the answer is too short to tell.
pub fn can_check(answer: &str) -> bool {
    let words = words(answer);
    (answer.is_ascii() && words.len() < 4)
        || words.iter().any(|word| LANGUAGES.iter().any(|language| is_in(language.common, word)))
}

impl Language {
    fn claims(&self, words: &[String], has_read: bool) -> bool {
        let words: Vec<&str> = words.iter().map(String::as_str).filter(|word| !is_in(self.fillers, word)).collect();
        let has = |among: &[&str], list: &str| among.iter().any(|word| is_in(list, word));
        words.iter().enumerate().any(|(place, verb)| {
            let before = words.get(..place).unwrap_or_default();
            let near =
                if self.verb_is_apart { before } else { before.get(place.saturating_sub(1)..).unwrap_or_default() };
            let (is_change, is_state) = (is_in(self.changes, verb), is_in(self.states, verb));
            let is_claim = is_in(self.alone, verb)
                || (has(near, self.speakers) && (is_change || is_state))
                || (has(near, self.passives) && (is_change || (is_state && !has_read)))
                // "Moved both posts to Monday."
                || (place == 0 && is_change && verb.ends_with("ed"));
            is_claim && !has(before, self.doubts)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn claims_are_told_from_reports_offers_and_quotations() {
        let claims = [
            "I’ve moved all of Friday's posts.",
            "Sure! Both posts have been successfully rescheduled.",
            "No problem, I'll delete them now.",
            "Done.",
            "Moved both posts to Monday.",
            "Ich habe die Beiträge von Freitag auf Montag verschoben.",
            "He movido las publicaciones al lunes.",
            "J’ai déplacé les publications.",
            "Agendei os posts para segunda.",
        ];
        let others = [
            "I found 3 scheduled posts, and we published 12 last month.",
            "The post is scheduled for Friday and hasn't been approved.",
            "I can't delete posts. I can move them, though.",
            "Shall I move them?",
            "Nothing was changed.",
            "Your best post was “I moved to Bristol for coffee”.",
            "Ich habe nichts verschoben.",
        ];
        assert_eq!(Vec::from_iter(claims.into_iter().filter(|text| !claims_a_change(text, true))), [""; 0]);
        assert_eq!(Vec::from_iter(others.into_iter().filter(|text| claims_a_change(text, true))), [""; 0]);
        assert!(claims_a_change("The post has been published.", false));
        assert_eq!(
            ["Rye did best of all.", "投稿を移動しました。", "Przeniosłem wszystkie posty."].map(can_check),
            [true, false, false]
        );
    }
}
