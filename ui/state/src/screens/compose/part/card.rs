use domain::text::bluesky::{Feature, facets};

/// The first link of a text, as a card is made of it.
pub fn link(text: &str) -> Option<String> {
    let mut facets = facets(text).into_iter();
    facets.find_map(|facet| match facet.feature {
        Feature::Link { uri } => Some(uri),
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_link_makes_the_card() {
        assert_eq!(link("See ada.com/rye and https://b.example").as_deref(), Some("https://ada.com/rye"));
        assert_eq!(link("No link, @ada.example #tag"), None);
    }
}
