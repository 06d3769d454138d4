use contract::posts::Filter;

/// What was typed, if that is all that filters.
pub fn words(filter: &Filter) -> Option<&str> {
    let typed = filter.text.trim();
    let alone = *filter == Filter { text: filter.text.clone(), ..Filter::default() };
    (alone && !typed.is_empty()).then_some(typed)
}

#[cfg(test)]
mod tests {
    use domain::post::PostStatus;

    use super::*;

    #[test]
    fn what_was_typed_is_named_only_if_nothing_else_filters() {
        let typed = Filter { text: " rye ".into(), ..Filter::default() };
        assert_eq!(words(&typed), Some("rye"));
        assert_eq!(words(&Filter { statuses: vec![PostStatus::Missed], ..typed }), None);
        assert_eq!(words(&Filter { text: "  ".into(), ..Filter::default() }), None);
    }
}
