/// Helps while typing; the server decides.
pub fn looks_like_mail(text: &str) -> bool {
    text.split_once('@').is_some_and(|(name, host)| {
        !name.is_empty() && host.contains('.') && !host.starts_with('.') && !host.ends_with('.')
            || host == "localhost" && !name.is_empty()
    }) && !text.contains(char::is_whitespace)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mail_address_has_a_name_and_a_place() {
        assert!(looks_like_mail("ben@example.org") && looks_like_mail("ben@localhost"));
        for wrong in ["", "ben", "@example.org", "ben@", "ben@org", "ben @example.org", "ben@.org"] {
            assert!(!looks_like_mail(wrong), "{wrong}");
        }
    }
}
