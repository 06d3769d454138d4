/// The server of an address, or all of what is none.
pub fn host(link: &str) -> &str {
    let rest = link.split_once("://").map_or(link, |(_, rest)| rest);
    rest.split(['/', '?', '#']).next().filter(|host| !host.is_empty()).unwrap_or(link).trim_start_matches("www.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_shown_by_its_server() {
        assert_eq!(host("https://www.bread.example/rye?page=2"), "bread.example");
        assert_eq!(host("bread.example"), "bread.example");
        assert_eq!(host("https:///"), "https:///");
    }
}
