//! Recipe files: a rule without anything secret or particular to one workspace.

use domain::automation::{Condition, Step, Trigger};
use domain::document::automation::Automation;
use domain::document::{Body as _, FieldError};
use serde::{Deserialize, Serialize};

const VERSION: u32 = 1;
pub const BYTES_MAX: usize = 128 * 1024;

#[derive(Serialize, Deserialize)]
struct File<R> {
    sendoff_recipe: u32,
    rule: R,
}

#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum BadRecipe {
    #[error("This file is too large to be a recipe. The limit is 128 KB.")]
    TooLarge,
    #[error("This file isn’t a Sendoff recipe.")]
    NotARecipe,
    #[error("This recipe needs a newer version of Sendoff.")]
    Newer,
    #[error("This recipe isn’t valid: {0}.")]
    Field(FieldError),
}

/// Switched off, and without people, accounts, webhook URLs or the claim that a source is one's own.
fn shareable(rule: Automation) -> Automation {
    let when = match rule.when {
        // a query or a user name may be a key
        Trigger::Feed { url, .. } if url.contains(['?', '@']) => Trigger::default(),
        Trigger::Feed { url, .. } => Trigger::Feed { url, own: false },
        Trigger::Webhook { .. } => Trigger::Webhook { own: false },
        other => other,
    };
    let steps = rule.steps.into_iter().map(|step| match step {
        Step::CallWebhook { text, .. } => Step::CallWebhook { url: String::new(), secret: None, text },
        Step::EmailReport { .. } => Step::EmailReport { preset: None, to: Vec::new() },
        Step::Assign { .. } => Step::Assign { to: None },
        Step::AskApproval { .. } => Step::AskApproval { chain: None },
        other => other,
    });
    let conditions = rule.conditions.into_iter().filter(|condition| !matches!(condition, Condition::Audience { .. }));
    let (steps, conditions) = (steps.collect(), conditions.collect());
    Automation { name: rule.name, when, conditions, steps, caps: rule.caps, ..Automation::default() }
}

pub fn export(rule: &Automation) -> String {
    serde_json::to_string_pretty(&File { sendoff_recipe: VERSION, rule: shareable(rule.clone()) }).unwrap_or_default()
}

/// # Errors
/// The text is no valid recipe.
pub fn import(text: &str) -> Result<Automation, BadRecipe> {
    if text.len() > BYTES_MAX {
        return Err(BadRecipe::TooLarge);
    }
    let file: File<serde_json::Value> =
        serde_json::from_str(text.trim_start_matches('\u{feff}')).map_err(|_| BadRecipe::NotARecipe)?;
    if file.sendoff_recipe > VERSION {
        return Err(BadRecipe::Newer);
    }
    let rule = serde_json::from_value(file.rule).map_err(|_| BadRecipe::NotARecipe)?;
    shareable(rule).checked().map_err(BadRecipe::Field)
}
