//! Where the full size of a reduced image probably is.

use url::Url;

use crate::images::WIDTH;
use crate::links::AFTER_FILE;

/// The parameters with which image servers are asked for a size.
const WIDTHS: [&str; 2] = ["w", "width"];
const HEIGHTS: [&str; 2] = ["h", "height"];

/// `None` if the URL names no size below what a card needs. It is a guess, so keep the URL for when there is nothing there.
pub fn original(url: &Url) -> Option<Url> {
    let Some(path) = wix_path(url.path()).or_else(|| godaddy_path(url.path())) else {
        return with_larger_parameter(url).or_else(|| without_size_in_name(url));
    };
    let mut original = url.clone();
    original.set_path(&path);
    Some(original).filter(|original| original != url)
}

/// `/media/rye.jpg/v1/crop/x_0,y_90,w_900,h_600/fill/w_150,h_100/rye.jpg`. The owner's crop stays.
fn wix_path(path: &str) -> Option<String> {
    let (start, steps) = path.split_once("/v1/")?;
    let (_, file) = start.rsplit_once("/media/")?;
    let steps = match steps.split('/').collect::<Vec<_>>().as_slice() {
        ["crop", crop, ..] => {
            let side = |name: &str| crop.split(',').find_map(|part| part.strip_prefix(name)?.parse::<u16>().ok());
            let width = u32::from(side("w_")?);
            let height = u32::from(side("h_")?);
            let [width, height] = [width, height].map(|side| side * WIDTH / width.max(height).max(WIDTH));
            format!("crop/{crop}/fill/w_{width},h_{height}")
        }
        ["fill" | "fit", ..] => format!("fit/w_{WIDTH},h_{WIDTH}"),
        _ => return None,
    };
    Some(format!("{start}/v1/{steps}/{file}"))
}

/// `/rye.jpg/:/cr=t:10%25,l:0%25,w:100%25,h:80%25/rs=w:640`. The owner's crop and rotation come before the resizing, and stay.
fn godaddy_path(path: &str) -> Option<String> {
    let (file, steps) = path.split_once(AFTER_FILE)?;
    let kept: Vec<&str> = steps.split('/').take_while(|step| !step.starts_with("rs=")).collect();
    Some(if kept.is_empty() { file.to_owned() } else { [file, &kept.join("/")].join(AFTER_FILE) })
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
