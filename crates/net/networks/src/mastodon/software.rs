//! Tells from a server's instance document which program runs it.

use domain::server::Software;

/// Many programs give a Mastodon version so that apps accept them, such as `4.0.0 (not true; really snac)` or, with a setting,
/// GoToSocial's `3.5.3+0.20.0`. So a server counts as Mastodon only if it gives a plain version from 4 on and also names
/// Mastodon's source code. `source_url` is empty where the document has none.
pub(super) fn detect(version: &str, source_url: &str) -> Software {
    let (version, source) = (version.to_ascii_lowercase(), source_url.to_ascii_lowercase());
    let named = [("gotosocial", Software::GoToSocial), ("akkoma", Software::Akkoma), ("pleroma", Software::Pleroma)];
    if let Some((_, software)) = named.iter().find(|(name, _)| version.contains(name) || source.contains(name)) {
        return *software;
    }
    let major = version.split('.').next().and_then(|major| major.parse::<u32>().ok());
    let plain = !version.contains([' ', '(']) && major.is_some_and(|major| major >= 4);
    let repository = source.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
    if plain && (repository.starts_with("mastodon") || repository == "hometown") {
        Software::Mastodon
    } else {
        Software::Unknown
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_mastodon_counts_as_mastodon() {
        let gts = "https://codeberg.org/superseriousbusiness/gotosocial";
        let mastodon = "https://github.com/mastodon/mastodon";
        for (version, source, software) in [
            ("4.5.0", mastodon, Software::Mastodon),
            ("4.4.0-alpha.4+glitch", "https://github.com/glitch-soc/mastodon", Software::Mastodon),
            ("4.2.17+hometown-1.1.2", "https://github.com/hometown-fork/hometown/", Software::Mastodon),
            ("0.20.0+git-57cb4fe", gts, Software::GoToSocial),
            ("3.5.3+0.20.0+git-57cb4fe", gts, Software::GoToSocial),
            ("2.7.2 (compatible; Akkoma 3.15.2)", "", Software::Akkoma),
            ("2.7.2 (compatible; Pleroma 2.9.1)", "", Software::Pleroma),
            ("4.0.0 (not true; really snac/2.75)", mastodon, Software::Unknown),
            ("0.20.0+git-57cb4fe", mastodon, Software::Unknown),
            ("4.5.0", "https://mastodon.example/about/source", Software::Unknown),
            ("4.5.0", "", Software::Unknown),
            ("", "", Software::Unknown),
        ] {
            assert_eq!(detect(version, source), software, "{version} {source}");
        }
    }
}
