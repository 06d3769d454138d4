//! Where the full size of a reduced image probably is.

use url::Url;

use crate::images::WIDTH;

/// The parameters with which image servers are asked for a size.
const WIDTHS: [&str; 2] = ["w", "width"];
const HEIGHTS: [&str; 2] = ["h", "height"];

/// `None` if the URL names no size below what a card needs. It is a guess, so keep the URL for when there is nothing there.
pub fn original(url: &Url) -> Option<Url> {
    with_larger_parameter(url).or_else(|| without_size_in_name(url))
}

/// `?width=400` and `?format=500w`.
fn with_larger_parameter(url: &Url) -> Option<Url> {
    let is_small = |number: &str| number.parse().is_ok_and(|width: u32| width < WIDTH);
    let larger = |name: &str, value: &str| match value.strip_suffix('w') {
        Some(number) => is_small(number).then(|| format!("{WIDTH}w")),
        None => (WIDTHS.contains(&name) && is_small(value)).then(|| WIDTH.to_string()),
    };
    url.query_pairs().find_map(|(name, value)| larger(&name, &value))?;
    let mut original = url.clone();
    original.set_query(None);
    for (name, value) in url.query_pairs().filter(|(name, _)| !HEIGHTS.contains(&&**name)) {
        original.query_pairs_mut().append_pair(&name, larger(&name, &value).as_deref().unwrap_or(&value));
    }
    Some(original)
}

/// `rye-768x512.jpg` and `rye_600x.jpg`.
fn without_size_in_name(url: &Url) -> Option<Url> {
    let (stem, extension) = url.path().rsplit_once('.')?;
    let (name, size) = stem.rsplit_once(['-', '_'])?;
    let (width, height) = size.split_once('x')?;
    if width.parse::<u32>().ok()? >= WIDTH || !height.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let mut original = url.clone();
    original.set_path(&format!("{name}.{extension}"));
    Some(original)
}
