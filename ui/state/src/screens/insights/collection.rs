use domain::metrics::CollectionSettings;

/// Dollars with at most two decimals, as thousandths. "1,000" is refused, since it means 1 or 1000 depending on the reader.
pub fn parse_dollars(text: &str) -> Option<u64> {
    let text = text.trim().trim_matches('$').trim();
    let (whole, cents) = text.split_once(['.', ',']).unwrap_or((text, ""));
    if cents.len() > 2 || !whole.chars().chain(cents.chars()).all(|digit| digit.is_ascii_digit()) {
        return None;
    }
    let mills = u64::from(whole.parse::<u32>().ok()?) * 1000 + format!("{cents:0<3}").parse::<u64>().ok()?;
    (mills <= CollectionSettings::CAP_MAX_MILLS).then_some(mills)
}

#[cfg(test)]
mod tests {
    use domain::network::cost::dollars;

    use super::parse_dollars;

    #[test]
    fn a_cap_is_read_as_people_type_it() {
        assert_eq!(["3", " $3.5 ", "0,05", "10000"].map(parse_dollars), [3_000, 3_500, 50, 10_000_000].map(Some));
        assert_eq!(["", "-1", "1,000", "1e3", "10000.01", "五"].map(parse_dollars), [None; 6]);
    }

    #[test]
    fn every_amount_in_cents_is_read_back_as_it_is_shown() {
        for mills in (0..=10_000_000_u64).step_by(9_970) {
            assert_eq!(parse_dollars(&dollars(mills)), Some(mills));
        }
    }
}
