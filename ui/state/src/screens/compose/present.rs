use std::collections::BTreeSet;

/// The first word of each name, where that tells them apart: there is little room, and the whole names stand in the title.
pub fn given<'a>(names: &[&'a str]) -> Vec<&'a str> {
    let first: Vec<&str> = names.iter().map(|name| name.split_whitespace().next().unwrap_or(name)).collect();
    let told_apart = first.iter().collect::<BTreeSet<_>>().len() == first.len();
    if told_apart { first } else { names.to_vec() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn given_names_are_enough_where_they_tell_people_apart() {
        assert_eq!(given(&["Ben Okafor", "Dagny Sørensen-Valderrama"]), ["Ben", "Dagny"]);
        assert_eq!(given(&["Ben Okafor", "Ben Lind"]), ["Ben Okafor", "Ben Lind"]);
        assert_eq!(given(&["", "李小龙"]), ["", "李小龙"]);
    }
}
