use contract::teams::Brought;

use crate::i18n::BringTexts;

impl BringTexts {
    pub fn done(&self, brought: &Brought, name: &str) -> String {
        match (brought.posts.len(), brought.already) {
            (0, _) => self.done_before(name),
            (_, 0) => self.done_all(name, brought.posts.len()),
            (_, already) => self.done_some(name, brought.posts.len(), already),
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::id::PostId;

    use super::*;
    use crate::i18n::{english, german};

    #[test]
    fn what_was_done_is_said_in_whole_sentences() {
        let brought = |posts: usize, already| Brought {
            posts: vec![PostId::new(uuid::Uuid::nil()); posts],
            already,
            ..Brought::default()
        };
        assert_eq!(english().bring.done(&brought(1, 0), "Bakery"), "1 post is now in Bakery.");
        assert_eq!(english().bring.done(&brought(2, 3), "Bakery"), "2 posts are now in Bakery; 3 already there.");
        assert_eq!(english().bring.done(&brought(0, 3), "Bakery"), "Everything was already in Bakery.");
        assert_eq!(german().bring.done(&brought(1, 0), "Backstube"), "1 Beitrag ist jetzt in Backstube.");
    }
}
