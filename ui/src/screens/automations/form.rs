//! What the editor holds, and how it becomes a rule.

use domain::automation::Caps;
use domain::document::automation::Automation;
use domain::document::{Body as _, FieldError, Problem};
use domain::id::PersonaId;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use super::words::Say;
use crate::i18n::{Texts, problem};

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Form {
    /// The name, the switch, the persona and the accounts.
    pub head: Automation,
    pub when: Value,
    pub conditions: Vec<Value>,
    pub steps: Vec<Value>,
    pub per_day: Value,
    pub waiting: Value,
}

fn read<T: DeserializeOwned>(field: &str, value: &Value) -> Result<T, FieldError> {
    T::deserialize(value).map_err(|_| FieldError::new(field, Problem::Invalid))
}

fn read_all<T: DeserializeOwned>(field: &str, values: &[Value]) -> Result<Vec<T>, FieldError> {
    values.iter().enumerate().map(|(at, value)| read(&format!("{field}[{at}]"), value)).collect()
}

impl Form {
    pub fn of(rule: &Automation) -> Self {
        Self {
            head: rule.clone(),
            when: json!(rule.when),
            conditions: rule.conditions.iter().map(|one| json!(one)).collect(),
            steps: rule.steps.iter().map(|one| json!(one)).collect(),
            per_day: rule.caps.per_day.into(),
            waiting: rule.caps.waiting.into(),
        }
    }

    /// The parts that can be read, for the sentence.
    pub fn preview(&self) -> Automation {
        Automation {
            when: read("", &self.when).unwrap_or_else(|_| self.head.when.clone()),
            conditions: self.conditions.iter().filter_map(|one| read("", one).ok()).collect(),
            steps: self.steps.iter().filter_map(|one| read("", one).ok()).collect(),
            ..self.head.clone()
        }
    }

    /// `gets_persona`: saving creates the rule's persona, so it may lack one for now.
    pub fn rule(&self, gets_persona: bool) -> Result<Automation, FieldError> {
        let rule = Automation {
            persona: self.head.persona.or(gets_persona.then(|| PersonaId::new(uuid::Uuid::nil()))),
            when: read("when", &self.when)?,
            conditions: read_all("conditions", &self.conditions)?,
            steps: read_all("steps", &self.steps)?,
            caps: Caps { per_day: read("caps.per_day", &self.per_day)?, waiting: read("caps.waiting", &self.waiting)? },
            ..self.head.clone()
        };
        Ok(Automation { persona: self.head.persona, ..rule.checked()? })
    }
}

/// The id of the control that an error names: `steps[1]` is `rule-steps-1`.
pub fn id_of(field: &str) -> String {
    format!("rule-{}", field.replace(['.', '['], "-").replace(']', ""))
}

pub fn explain(error: &FieldError, texts: &Texts) -> String {
    let say = Say::of(texts);
    let sentence = match (error.field.split(['.', '[']).next().unwrap_or_default(), error.problem) {
        ("persona", _) => say.t("Choose the persona or the accounts that these posts are for.", "Wählen Sie die Persona oder die Konten für diese Beiträge."),
        ("caps", _) => say.t("Enter a number from 1 to 500.", "Geben Sie eine Zahl von 1 bis 500 ein."),
        _ if error.field == "when.url" => {
            say.t("Enter the feed’s URL, starting with https://.", "Geben Sie die URL des Feeds ein, mit https:// am Anfang.")
        }
        _ if error.field == "steps" && error.problem == Problem::Empty => say.t("Add a step.", "Fügen Sie einen Schritt hinzu."),
        ("steps", Problem::Invalid) => say.t(
            "Check this step’s fields and its place. Adapting, labelling, approving and scheduling need an unscheduled draft from an earlier step, and a follow-up needs a post.",
            "Prüfen Sie die Felder und die Position dieses Schritts. Anpassen, Etikettieren, Genehmigen und Einplanen brauchen einen ungeplanten Entwurf aus einem früheren Schritt, eine Antwort braucht einen Beitrag.",
        ),
        ("when" | "conditions" | "steps", Problem::Invalid | Problem::Empty) => {
            say.t("Fill in these fields with valid values.", "Füllen Sie diese Felder mit gültigen Werten.")
        }
        (_, other) => return problem(other, texts),
    };
    sentence.to_owned()
}
