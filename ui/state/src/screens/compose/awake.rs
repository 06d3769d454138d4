//! Which computers have to be awake when a post of an organisation is due. One that is always on is nobody's care.

use contract::accounts::{AccountView, PublishedBy};
use domain::id::AccountId;

use crate::i18n::ComposeTexts;

/// Empty if there is none. Accounts are named where not all of them have the same.
pub fn awake(accounts: &[AccountView], goes_to: &[AccountId], t: &ComposeTexts) -> String {
    let sent =
        |view: &&AccountView| goes_to.contains(&view.account.id) && !view.account.is_by_hand() && !view.account.sample;
    let sent: Vec<&AccountView> = accounts.iter().filter(sent).collect();
    let mut computers: Vec<(&PublishedBy, Vec<String>)> = Vec::new();
    // with remote scheduling it depends on the post, and each delivery names its sender
    let local = sent.iter().filter(|view| !view.account.remote_scheduling);
    for view in local.filter(|view| !matches!(view.published_by, PublishedBy::Publisher { here: false, .. })) {
        let name = view.account.full_handle();
        match computers.iter_mut().find(|(by, _)| **by == view.published_by) {
            Some((_, names)) => names.push(name),
            None => computers.push((&view.published_by, vec![name])),
        }
    }
    let says = |(by, names): &(&PublishedBy, Vec<String>)| {
        let some = if names.len() < sent.len() { names.join(", ") } else { String::new() };
        t.awake(by, &some)
    };
    computers.iter().map(says).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use domain::account::{Account, SignIn};

    use super::super::sample::{bluesky, mastodon};
    use super::*;
    use crate::i18n::english;

    #[test]
    fn a_post_says_whose_computer_has_to_be_awake() {
        let view = |account, published_by| AccountView {
            account,
            waiting: 0,
            published_by,
            scheduler: None,
            refusal: None,
            plugin_problem: None,
        };
        let office = PublishedBy::Publisher { name: "Office".into(), here: false };
        let accounts = [
            view(bluesky(1), PublishedBy::Elsewhere),
            view(mastodon(2, "oslo.town", 500), office),
            view(bluesky(3), PublishedBy::Here),
            view(Account { sign_in: SignIn::ByHand, ..bluesky(4) }, PublishedBy::Here),
        ];
        let says = |picked: &[usize]| {
            let goes_to: Vec<AccountId> = picked.iter().map(|at| accounts[*at].account.id).collect();
            awake(&accounts, &goes_to, &english().compose)
        };
        assert_eq!(says(&[1, 3]), "", "one that is always on, and a person");
        assert_eq!(says(&[0, 3]), "Will be published by a colleague’s computer, which must be awake.");
        assert_eq!(says(&[1, 2]), "@account3: will be published by this computer, which must be awake.");
        let both = says(&[0, 2]);
        assert!(
            both.starts_with("@account1: will be published by a colleague") && both.contains(". @account3: "),
            "{both}"
        );
    }
}
