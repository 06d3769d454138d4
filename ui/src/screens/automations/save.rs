//! Saves a rule together with the persona and the level that its editor chose.

use contract::ApiError;
use contract::automations::{AutomationSaved, SaveAutomation, SetAutomationLevel};
use contract::personas::{ListPersonas, SavePersona};
use domain::automation::Level;
use domain::id::PersonaId;
use domain::people::PersonaText;

use crate::backend::call;

/// Finds the persona if an earlier try has already created it.
async fn create(text: PersonaText) -> Result<Option<PersonaId>, ApiError> {
    let find = async || -> Result<Option<PersonaId>, ApiError> {
        let mut all = call(ListPersonas {}).await?.into_iter().map(|view| view.persona);
        Ok(all
            .find(|one| one.text.name.trim() == text.name.trim() && one.text.accounts == text.accounts)
            .map(|one| one.id))
    };
    if let Some(id) = find().await? {
        return Ok(Some(id));
    }
    call(SavePersona { persona: None, text: text.clone(), base: None }).await?;
    find().await
}

pub async fn save(
    mut rule: SaveAutomation,
    persona: Option<PersonaText>,
    level: Option<Level>,
) -> Result<AutomationSaved, ApiError> {
    if let Some(text) = persona {
        (rule.text.persona, rule.text.accounts) = (create(text).await?, Vec::new());
    }
    if let Some((persona, level)) = rule.text.persona.zip(level) {
        call(SetAutomationLevel { persona, level }).await?;
    }
    call(rule).await
}
