use contract::accounts::AccountView;
use domain::id::AccountId;

/// The accounts that a queue still names, and that are there no more.
pub fn gone(chosen: &[AccountId], known: &[AccountView]) -> Vec<AccountId> {
    chosen.iter().copied().filter(|id| !known.iter().any(|view| view.account.id == *id)).collect()
}

/// What the accounts of a queue are called.
pub fn named(chosen: &[AccountId], known: &[AccountView], removed: &str) -> String {
    let names = known.iter().filter(|view| chosen.contains(&view.account.id)).map(|view| view.account.full_handle());
    names.chain(gone(chosen, known).into_iter().map(|_| removed.to_owned())).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_that_is_gone_is_named_as_what_keeps_posts_from_a_queue() {
        let account = AccountId::new(uuid::Uuid::from_u128(1));
        assert_eq!(gone(&[account], &[]), [account]);
        assert_eq!(named(&[account], &[], "Removed account"), "Removed account");
        assert_eq!(named(&[], &[], "Removed account"), "");
    }
}
