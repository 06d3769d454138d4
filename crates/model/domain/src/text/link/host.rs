//! Where the host name of a link ends.

use std::ops::Range;

use super::script::{is_letter, is_unspaced};
use super::{from, leading, until};
use crate::text::tld::is_tld;

/// Bytes of a host name that are looked at. DNS allows 253 in ASCII, and a letter takes up to four in UTF-8.
const HOST_MAX: usize = 1_024;
/// Characters of the longest top-level domain.
const TLD_MAX: usize = 24;

/// Host and port in the text after `https://`. Any name counts, since the scheme says that a link is meant.
pub(super) fn after_scheme(text: &str) -> Option<Range<usize>> {
    let user = leading(text, |c| c.is_ascii_alphanumeric() || "-._~%:+".contains(c));
    let has_user = from(text, user.len()).strip_prefix('@').is_some_and(|host| host.starts_with(is_letter));
    let start = if has_user { user.len() + 1 } else { 0 };
    let rest = from(text, start);
    let length = match rest.strip_prefix('[') {
        Some(address) => {
            let digits = leading(address, |c| c.is_ascii_hexdigit() || matches!(c, ':' | '.'));
            (digits.contains(':') && from(address, digits.len()).starts_with(']')).then_some(digits.len() + 2)?
        }
        None => without_prose(labels(rest, |c| is_letter(c) || c == '_')?).len(),
    };
    Some(start..start + with_port(rest, length))
}

/// Host and port of a link without a scheme. It needs a known top-level domain in lower case: `end.So` is the end of a sentence.
pub(super) fn bare(text: &str) -> Option<Range<usize>> {
    let name = labels(text, |c| is_letter(c) && !is_unspaced(c))?;
    let (front, last) = name.rsplit_once('.')?;
    // `example.org-Seite`
    let tld = last.split('-').next().filter(|tld| is_tld(tld))?;
    // `9.am` is a time, and `ada.no@example.org` an email address
    let is_name = front.contains(char::is_alphabetic) && !from(text, name.len()).starts_with(['@', '_']);
    is_name.then(|| 0..with_port(text, front.len() + 1 + tld.len()))
}

/// The labels at the beginning of `text` that single dots join.
fn labels(text: &str, is_part: impl Fn(char) -> bool) -> Option<&str> {
    let (mut end, mut previous) = (0, '.');
    for (at, c) in text.char_indices().take_while(|(at, _)| *at < HOST_MAX) {
        if is_part(c) {
            end = at + c.len_utf8();
        } else if previous == '.' || !(c == '-' || c == '.' && previous != '-') {
            break;
        }
        previous = c;
    }
    Some(until(text, end).trim_end_matches('_')).filter(|name| !name.is_empty())
}

/// `name` without the words that follow it directly: `example.orgです`, `example.org-Seite`, `example.org.Come`.
fn without_prose(name: &str) -> &str {
    let (mut start, mut after_tld) = (0, false);
    for (place, label) in name.split('.').enumerate() {
        let is_last = start + label.len() == name.len();
        let ascii = leading(label, |c| c.is_ascii_alphanumeric());
        let behind = from(label, ascii.len());
        let known = place > 0 && is_tld(&label.to_lowercase());
        let is_punycode = ascii.eq_ignore_ascii_case("xn") && behind.starts_with("--");
        if behind.starts_with(is_unspaced) && !ascii.is_empty() {
            if is_last || (place > 0 && is_tld(&ascii.to_ascii_lowercase())) {
                return until(name, start + ascii.len());
            }
        } else if is_last && place > 0 && !known && !is_punycode {
            if let Some(tld) = international_tld(label) {
                return until(name, start + tld.len());
            }
            if after_tld && label.starts_with(|c: char| c.is_uppercase() || !c.is_ascii()) {
                return until(name, start - 1);
            }
            if !ascii.is_empty() && is_tld(&ascii.to_ascii_lowercase()) {
                return until(name, start + ascii.len());
            }
        }
        after_tld = known;
        start += label.len() + 1;
    }
    name
}

/// The longest top-level domain in a script without spaces with which `label` begins.
fn international_tld(label: &str) -> Option<&str> {
    let letters = label.char_indices().take_while(|(_, c)| is_unspaced(*c)).take(TLD_MAX);
    letters.map(|(at, c)| until(label, at + c.len_utf8())).filter(|tld| is_tld(tld)).last()
}

/// `host_end`, or the end of the port that follows.
fn with_port(text: &str, host_end: usize) -> usize {
    let port = from(text, host_end).strip_prefix(':').map(|port| leading(port, |c| c.is_ascii_digit()));
    port.filter(|port| port.parse::<u16>().is_ok()).map_or(host_end, |port| host_end + 1 + port.len())
}
