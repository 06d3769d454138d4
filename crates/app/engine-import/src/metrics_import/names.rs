//! Looks up the names in `names.txt`.

use std::collections::HashMap;
use std::sync::LazyLock;

use tabular::text::{column_key, fold, key};

/// Longer cells aren't names.
const NAME_MAX: usize = 200;

/// The terms that are dimensions of an audience, named as Insights knows them.
const DIMENSIONS: &str = "age gender country location job_title job_function seniority industry company company_size \
    device interest traffic_source subscription_status active_hour";

static TERMS: LazyLock<HashMap<String, &str>> = LazyLock::new(|| entries().collect());

fn entries() -> impl Iterator<Item = (String, &'static str)> {
    let lines = include_str!("names.txt").lines().filter(|line| !line.starts_with('#'));
    let names = lines.filter_map(|line| line.split_once(':'));
    let names = names.flat_map(|(term, names)| names.split('|').chain([term]).map(move |name| (key(name), term)));
    names.filter(|(key, _)| !key.is_empty())
}

/// What a name stands for in any language; empty if it is unknown.
pub(super) fn term(name: &str) -> &'static str {
    if name.is_empty() || name.len() > NAME_MAX {
        ""
    } else {
        TERMS.get(&column_key(name)).copied().unwrap_or_default()
    }
}

/// The same for a title of Meta's, which may include the network: "Facebook Page reach", "Alcance do Instagram".
pub(super) fn term_of_title(title: &str) -> &'static str {
    let title = fold(title).replace("instagramの", "").replace("facebookの", "");
    let mut words: Vec<&str> = Vec::new();
    for word in title.split([' ', '-']) {
        if matches!(word, "facebook" | "instagram" | "page") {
            words.pop_if(|last| is_one_of(last, "on de do no en sur su di auf op"));
        } else {
            words.push(word);
        }
    }
    term(&words.concat())
}

/// `terms` are separated by spaces.
pub(super) fn is_one_of(term: &str, terms: &str) -> bool {
    terms.split(' ').any(|other| other == term)
}

pub(super) fn is_dimension(term: &str) -> bool {
    is_one_of(term, DIMENSIONS)
}

/// A dimension's name in snake case, in English if it is known.
pub(super) fn dimension(name: &str) -> String {
    match term(name) {
        known if is_dimension(known) => known.to_owned(),
        _ => fold(name).split([' ', '_']).filter(|word| !word.is_empty()).collect::<Vec<_>>().join("_"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_name_has_two_meanings() {
        for (name, meaning) in entries() {
            assert_eq!(term(&name), meaning, "{name}");
        }
    }
}
