use domain::short_links::ShortLinks;

/// One line for each link, for comparing versions.
pub fn described(links: &ShortLinks) -> String {
    links.0.iter().map(|(long, short)| format!("{short} → {long}")).collect::<Vec<_>>().join("\n")
}
