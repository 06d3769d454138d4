//! A text that is stored while it is typed, one state after the other.

use std::cell::RefCell;

/// What the program has of such a text, and what is on its way there.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Storing<T> {
    /// What was read, or stored last.
    stored: T,
    sent: Option<T>,
    /// The last write did not work.
    failed: bool,
}

impl<T: Clone + PartialEq> Storing<T> {
    pub const fn new(stored: T) -> Self {
        Self { stored, sent: None, failed: false }
    }

    pub const fn stored(&self) -> &T {
        &self.stored
    }

    pub const fn is_busy(&self) -> bool {
        self.sent.is_some()
    }

    pub const fn has_failed(&self) -> bool {
        self.failed
    }

    /// What a text was changed from, and what of it has to be stored now, if anything; one write at a time.
    pub fn send(&mut self, typed: T) -> Option<(T, T)> {
        if self.is_busy() {
            return None;
        }
        self.failed = false;
        if typed == self.stored {
            return None;
        }
        self.sent = Some(typed.clone());
        Some((self.stored.clone(), typed))
    }

    /// The write was answered.
    pub fn answered(&mut self, done: bool) {
        self.failed = !done;
        if let Some(sent) = self.sent.take().filter(|_| done) {
            self.stored = sent;
        }
    }

    /// The program shows this text now. Whether the fields have to show it too: not what they were sent from, which would take
    /// away the blank that somebody has just typed, and nothing as long as something else is typed.
    pub fn arrived(&mut self, text: &T, typed: &T) -> bool {
        if self.is_busy() || *typed != self.stored || *text == self.stored {
            return false;
        }
        self.stored = text.clone();
        true
    }
}

/// Stores what is typed, and what is typed while that is under way. `typed` says what there is to store, seen from what is stored;
/// `write` stores a text, and is told what it was changed from.
pub async fn store<T: Clone + PartialEq, E>(
    storing: &RefCell<Storing<T>>,
    typed: impl Fn(&T) -> T,
    write: impl AsyncFn(T, T) -> Result<(), E>,
) -> Result<(), E> {
    loop {
        let now = typed(storing.borrow().stored());
        let sent = storing.borrow_mut().send(now);
        let Some((base, text)) = sent else { return Ok(()) };
        let answer = write(base, text).await;
        storing.borrow_mut().answered(answer.is_ok());
        answer?;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_could_not_be_stored_is_sent_again_and_does_not_count_as_stored() {
        let mut storing = Storing::new("");
        assert_eq!(storing.send(""), None);
        assert_eq!(storing.send("Rye"), Some(("", "Rye")));
        assert_eq!(storing.send("Rye w"), None, "one write at a time");
        storing.answered(false);
        assert!(storing.has_failed() && !storing.is_busy());
        assert_eq!(*storing.stored(), "");
        assert_eq!(storing.send("Rye w"), Some(("", "Rye w")), "with all that was not stored");
        storing.answered(true);
        assert_eq!((*storing.stored(), storing.has_failed()), ("Rye w", false));
        assert_eq!(storing.send("Rye w"), None);
    }

    #[test]
    fn fields_take_over_what_came_from_elsewhere_and_not_what_they_sent() {
        let mut storing = Storing::new("");
        storing.send("bread");
        assert!(!storing.arrived(&"bread", &"bread"), "before the answer");
        storing.answered(true);
        assert!(!storing.arrived(&"bread", &"bread"), "the field may say more: a comma and a blank");
        assert!(!storing.arrived(&"cake", &"bread, rye"), "something is being typed");
        assert_eq!(storing.send("bread, rye"), Some(("bread", "bread, rye")), "changed from what was read");
        storing.answered(true);
        assert!(storing.arrived(&"cake, rye", &"bread, rye"));
        assert_eq!(storing.send("cake, rye"), None);
    }
}
