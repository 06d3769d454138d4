//! The rules of a `robots.txt` (RFC 9309).

use std::fmt::Write as _;

use url::{Position, Url};

/// The product token in Sendoff's `User-Agent`.
const AGENT: &str = "sendoff";
/// Section 2.5 allows a limit of 500 KiB or more.
const BYTES_MAX: usize = 512 * 1024;

/// The default allows everything.
#[derive(Debug, Clone, Default)]
pub struct Robots {
    rules: Vec<Rule>,
}

#[derive(Debug, Clone)]
struct Rule {
    pattern: String,
    allows: bool,
}

impl Robots {
    /// Keeps the rules of the groups that name Sendoff or, if there is none, of those for `*`.
    pub fn parse(file: &[u8]) -> Self {
        let text = String::from_utf8_lossy(file.get(..BYTES_MAX).unwrap_or(file));
        let (mut named, mut general) = (None::<Vec<Rule>>, Vec::new());
        let (mut is_named, mut is_general, mut has_rules) = (false, false, false);
        for line in text.trim_start_matches('\u{feff}').split(['\r', '\n']) {
            let Some((key, value)) = line.split('#').next().and_then(|line| line.split_once(':')) else { continue };
            let (key, value) = (key.trim().to_ascii_lowercase(), value.trim());
            if key == "user-agent" {
                if std::mem::take(&mut has_rules) {
                    (is_named, is_general) = (false, false);
                }
                let token = value.split(|c: char| !c.is_ascii_alphabetic() && !"-_".contains(c)).next();
                if token.is_some_and(|token| token.eq_ignore_ascii_case(AGENT)) {
                    is_named = true;
                    named.get_or_insert_default();
                }
                is_general |= value.split_whitespace().next() == Some("*");
            } else if key == "allow" || key == "disallow" {
                has_rules = true;
                let rule = (!value.is_empty()).then(|| Rule { pattern: normalised(value), allows: key == "allow" });
                general.extend(rule.clone().filter(|_| is_general));
                if let Some(named) = named.as_mut().filter(|_| is_named) {
                    named.extend(rule);
                }
            }
        }
        Self { rules: named.unwrap_or(general) }
    }

    /// The longest matching rule decides, and `Allow` wins a tie.
    pub fn allows(&self, url: &Url) -> bool {
        // a pattern has to escape these two to mean them literally
        let path = normalised(&url[Position::BeforePath..Position::AfterQuery]).replace('*', "%2A").replace('$', "%24");
        let matching = self.rules.iter().filter(|rule| matches(&rule.pattern, &path));
        matching.map(|rule| (rule.pattern.len(), rule.allows)).max().is_none_or(|(_, allows)| allows)
    }
}

/// One spelling for each path: unreserved characters are plain, and escapes are in upper case (section 2.2.2).
fn normalised(path: &str) -> String {
    let (mut plain, mut rest) = (String::new(), path.as_bytes());
    while let [first, tail @ ..] = rest {
        let digits = tail.get(..2).filter(|digits| *first == b'%' && digits.iter().all(u8::is_ascii_hexdigit));
        let escaped = digits.and_then(|digits| u8::from_str_radix(std::str::from_utf8(digits).ok()?, 16).ok());
        let byte = escaped.unwrap_or(*first);
        if byte.is_ascii_alphanumeric() || b"-._~".contains(&byte) || (escaped.is_none() && byte.is_ascii_graphic()) {
            plain.push(char::from(byte));
        } else {
            let _ = write!(plain, "%{byte:02X}");
        }
        rest = tail.get(if escaped.is_some() { 2 } else { 0 }..).unwrap_or_default();
    }
    plain
}

fn matches(pattern: &str, path: &str) -> bool {
    let (pattern, to_the_end) = pattern.strip_suffix('$').map_or((pattern, false), |pattern| (pattern, true));
    let mut pieces = pattern.split('*');
    let Some(rest) = path.strip_prefix(pieces.next().unwrap_or_default()) else { return false };
    let Some(last) = pieces.next_back() else { return !to_the_end || rest.is_empty() };
    let rest = pieces.try_fold(rest, |rest, piece| Some(rest.split_once(piece)?.1));
    rest.is_some_and(|rest| if to_the_end { rest.ends_with(last) } else { rest.contains(last) })
}
