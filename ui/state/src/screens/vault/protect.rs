use contract::vault::{Protection, Secret};

/// The shortest passphrase; the contract says the same.
const PASSPHRASE_MIN: usize = 8;

/// How the key of the vault shall be kept, as far as it was typed.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Choice {
    pub by_passphrase: bool,
    pub passphrase: String,
    pub again: String,
}

impl Choice {
    /// The protection, once it is complete.
    pub fn protection(&self) -> Option<Protection> {
        if !self.by_passphrase {
            return Some(Protection::Keyring);
        }
        let complete = self.passphrase.chars().count() >= PASSPHRASE_MIN && self.passphrase == self.again;
        complete.then(|| Protection::Passphrase { passphrase: Secret(self.passphrase.clone()) })
    }

    pub fn too_short(&self) -> bool {
        !self.again.is_empty() && self.passphrase.chars().count() < PASSPHRASE_MIN
    }

    /// The second is complained about only where it can no longer become the first.
    pub fn differs(&self) -> bool {
        !self.again.is_empty() && !self.passphrase.starts_with(&self.again)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn typed(passphrase: &str, again: &str) -> Choice {
        Choice { by_passphrase: true, passphrase: passphrase.into(), again: again.into() }
    }

    #[test]
    fn a_passphrase_is_long_enough_and_typed_twice() {
        assert!(matches!(Choice::default().protection(), Some(Protection::Keyring)));
        assert!(typed("correct horse", "correct horse").protection().is_some());
        assert!(typed("short", "short").protection().is_none());
        assert!(typed("correct horse", "correct h").protection().is_none());
        assert!(typed("пароль12", "пароль12").protection().is_some(), "characters count, not bytes");
    }

    #[test]
    fn typing_the_second_is_not_complained_about_too_early() {
        assert!(!typed("correct horse", "corr").differs());
        assert!(typed("correct horse", "cx").differs());
        assert!(typed("short", "s").too_short());
        assert!(!typed("short", "").too_short());
    }
}
