//! Compares granted scopes with those that Sendoff uses.

use super::{Client, data};
use crate::inspection::{Inspection, Permissions, Purpose};

impl Client<'_> {
    /// What is known without asking the network or looking at the login.
    pub fn inspection(&self) -> Inspection {
        Inspection { app_mode: data::app_mode(self.session.network), ..Inspection::default() }
    }

    /// By the scopes that came with the token. Not for Meta, which sends none.
    pub fn inspect_sign_in(&self) -> Inspection {
        if self.session.scopes.is_empty() {
            return self.inspection();
        }
        let found = self.inspect_scopes(|scope| self.session.has_scope(scope) == Some(true));
        Inspection { permissions: Permissions::AtSignIn, ..found }
    }

    /// Scopes that Sendoff asks for and doesn't use aren't missed.
    pub fn inspect_scopes(&self, is_granted: impl Fn(&str) -> bool) -> Inspection {
        let (needed, optional) = self.platform.oauth(&self.session.kind).map(|oauth| oauth.scopes).unwrap_or_default();
        let needed = needed.split_whitespace().map(|scope| (scope, Purpose::Publishing));
        let optional =
            optional.split_whitespace().filter_map(|scope| Some((scope, data::purpose(self.session.network, scope)?)));
        let missing = needed.chain(optional).filter(|(scope, _)| !is_granted(scope));
        let missing = missing.map(|(scope, purpose)| (scope.to_owned(), purpose)).collect();
        Inspection { permissions: Permissions::Current, missing, ..self.inspection() }
    }
}
