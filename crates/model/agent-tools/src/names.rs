//! Finds personas and accounts by the names that people and models use for them.

use contract::{ApiError, Code};
use domain::account::Account;
use domain::id::AccountId;
use domain::people::Persona;

pub fn find_persona(all: impl Iterator<Item = Persona>, name: &str) -> Result<Persona, ApiError> {
    let (mut found, others): (Vec<_>, Vec<_>) = all
        .partition(|persona| persona.text.name.to_lowercase() == name.to_lowercase() || persona.id.to_string() == name);
    match (found.pop(), found.is_empty()) {
        (Some(persona), true) => Ok(persona),
        (Some(_), false) => Err(bad_request(format!(
            "Several personas are called \"{name}\". Use an ID from `sendoff call list_personas`."
        ))),
        (None, _) => {
            let names: Vec<&str> = others.iter().map(|persona| persona.text.name.as_str()).collect();
            let names = if names.is_empty() { "none".to_owned() } else { names.join(", ") };
            Err(ApiError::new(Code::NotFound, format!("There's no persona \"{name}\". Your personas: {names}.")))
        }
    }
}

/// The accounts that `--to` names. A name that fits several accounts is an error: a post cannot be taken back.
pub fn find_accounts(known: &[Account], names: &[String]) -> Result<Vec<AccountId>, ApiError> {
    let all: Vec<&Account> = known.iter().collect();
    match (known, names) {
        ([], _) => return Err(ApiError::new(Code::NotFound, "This workspace has no accounts yet. Connect one first.")),
        ([only], []) => return Ok(vec![only.id]),
        (_, []) => return Err(bad_request(format!("Choose accounts with --to: {}, or all.", list(&all)))),
        _ => {}
    }
    let mut chosen = Vec::new();
    for name in names {
        let matching: Vec<&Account> = known.iter().filter(|account| is_called(account, name)).collect();
        let found = match matching.len() {
            0 if name == "all" => all.clone(),
            0 => {
                let message = format!("There's no account \"{name}\". Your accounts: {}.", list(&all));
                return Err(ApiError::new(Code::NotFound, message));
            }
            1 => matching,
            _ => return Err(bad_request(format!("\"{name}\" fits several accounts: {}.", list(&matching)))),
        };
        for account in found {
            if !chosen.contains(&account.id) {
                chosen.push(account.id);
            }
        }
    }
    Ok(chosen)
}

fn is_called(account: &Account, name: &str) -> bool {
    let plain = |handle: &str| handle.trim_start_matches('@').to_lowercase();
    let is_handle = |name: &str| [plain(&account.full_handle()), plain(&account.profile.handle)].contains(&plain(name));
    let is_network = |name: &str| name.eq_ignore_ascii_case(account.network.wire()) || account.is_of_plugin(name);
    let is_both = name.split_once(':').is_some_and(|(network, handle)| is_network(network) && is_handle(handle));
    is_both || is_handle(name) || is_network(name) || account.id.to_string() == name
}

/// Names that `--to` accepts.
fn list(accounts: &[&Account]) -> String {
    let names = accounts.iter().map(|account| format!("{}:{}", account.network_word(), account.full_handle()));
    names.collect::<Vec<_>>().join(", ")
}

fn bad_request(message: String) -> ApiError {
    ApiError::new(Code::BadRequest, message)
}
