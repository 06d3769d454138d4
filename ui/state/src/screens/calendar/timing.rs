use jiff::Timestamp;
use jiff::tz::TimeZone;

/// Where a post at `due` goes when the one that leads the selection goes `from` one time `to` another: as far on the wall clock.
pub fn alongside(due: Timestamp, from: Timestamp, to: Timestamp, zone: &TimeZone) -> Option<Timestamp> {
    if due == from {
        return Some(to);
    }
    let by = zone.to_datetime(to).duration_since(zone.to_datetime(from));
    zone.to_timestamp(zone.to_datetime(due).checked_add(by).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_selection_keeps_its_times_of_day_across_a_clock_change() {
        let zone = TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap();
        let at = |text: &str| text.parse::<Timestamp>().unwrap();
        let (from, to) = (at("2026-10-22T09:00+02:00"), at("2026-10-23T10:00+02:00"));
        assert_eq!(alongside(from, from, to, &zone), Some(to));
        assert_eq!(alongside(at("2026-10-24T12:00+02:00"), from, to, &zone), Some(at("2026-10-25T13:00+01:00")));
    }
}
