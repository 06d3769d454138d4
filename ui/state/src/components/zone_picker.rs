use jiff::tz::TimeZone;

/// "UTC+05:45"
pub fn offset(zone: &TimeZone, at: jiff::Timestamp) -> String {
    let seconds = zone.to_offset(at).seconds();
    let minutes = seconds.abs() / 60;
    let sign = if seconds < 0 { '−' } else { '+' };
    format!("UTC{sign}{:02}:{:02}", minutes / 60, minutes % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_are_written_out() {
        let at = "2026-11-22T12:00:00Z".parse().unwrap();
        let read = |name: &str| offset(&TimeZone::get(name).unwrap(), at);
        assert_eq!(read("Asia/Kathmandu"), "UTC+05:45");
        assert_eq!(read("America/New_York"), "UTC−05:00");
        assert_eq!(read("UTC"), "UTC+00:00");
    }
}
