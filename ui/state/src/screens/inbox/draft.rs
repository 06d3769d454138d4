use contract::replies::ReplyDraft;

pub fn merged(mut stored: ReplyDraft, typed: &ReplyDraft) -> ReplyDraft {
    if typed.text.starts_with(&stored.text) {
        stored.text.clone_from(&typed.text);
    } else if !stored.text.contains(&typed.text) {
        stored.text = format!("{}\n{}", stored.text, typed.text);
    }
    stored.images.retain(|image| typed.images.iter().all(|other| other.media != image.media));
    stored.images.extend(typed.images.iter().cloned());
    stored
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn loading_a_draft_loses_and_repeats_nothing() {
        let draft = |text: &str| ReplyDraft { text: text.to_owned(), images: Vec::new() };
        for (stored, typed, both) in
            [("", "Hi", "Hi"), ("Hi", "", "Hi"), ("Hi", "Hi Ben", "Hi Ben"), ("Hi", "Bye", "Hi\nBye")]
        {
            assert_eq!(merged(draft(stored), &draft(typed)), draft(both));
        }
    }
}
