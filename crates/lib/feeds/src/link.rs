//! Links to post, and links to compare.

use url::Url;

const LENGTH_MAX: usize = 2_000;
/// Query parameters that only say where a click came from, beside `utm_*`.
const TRACKING: &[&str] = &[
    "fbclid",
    "gclid",
    "dclid",
    "gbraid",
    "wbraid",
    "msclkid",
    "yclid",
    "twclid",
    "igshid",
    "mc_cid",
    "mc_eid",
    "_hsenc",
    "_hsmi",
    "mkt_tok",
    "wt_mc",
    "at_medium",
    "at_campaign",
];

/// An absolute `http` or `https` link without tracking parameters. `None` for anything else, and for links with a login.
pub fn clean_link(link: &str) -> Option<String> {
    resolve(link, None)
}

/// A form in which two links to the same page are equal: no scheme, `www.`, fragment, tracking parameters or trailing slash.
pub fn normalise_link(link: &str) -> Option<String> {
    let url = Url::parse(&clean_link(link)?).ok()?;
    let host = url.host_str()?;
    let port = url.port().map(|port| format!(":{port}")).unwrap_or_default();
    let mut pairs: Vec<&str> = url.query().unwrap_or_default().split('&').filter(|pair| !pair.is_empty()).collect();
    pairs.sort_unstable();
    let query = if pairs.is_empty() { String::new() } else { format!("?{}", pairs.join("&")) };
    Some(format!("{}{port}{}{query}", host.strip_prefix("www.").unwrap_or(host), url.path().trim_end_matches('/')))
}

pub(crate) fn resolve(link: &str, base: Option<&Url>) -> Option<String> {
    let link = link.trim();
    if link.is_empty() || link.len() > LENGTH_MAX {
        return None;
    }
    let mut url = Url::options().base_url(base).parse(link).ok()?;
    if !matches!(url.scheme(), "http" | "https") || !url.username().is_empty() || url.password().is_some() {
        return None;
    }
    // the other parameters keep their exact spelling
    let kept: Vec<&str> = url.query().unwrap_or_default().split('&').filter(|pair| !is_tracking(pair)).collect();
    let query = kept.join("&");
    url.set_query(Some(query.as_str()).filter(|query| !query.is_empty()));
    Some(String::from(url)).filter(|url| url.len() <= LENGTH_MAX)
}

fn is_tracking(pair: &str) -> bool {
    let name = pair.split('=').next().unwrap_or_default().to_ascii_lowercase();
    name.starts_with("utm_") || TRACKING.contains(&name.as_str())
}
