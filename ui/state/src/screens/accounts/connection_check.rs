use contract::connection_check::{Finding, Status};

/// A topic isn't shown as fine beside a problem with it.
pub fn shown(all: &[Finding]) -> impl Iterator<Item = &Finding> {
    let has_problem = move |topic| all.iter().any(|other| other.topic == topic && other.status > Status::Ok);
    all.iter().filter(move |one| one.status != Status::Ok || !has_problem(one.topic))
}

#[cfg(test)]
mod tests {
    use contract::connection_check::Topic;

    use super::*;

    #[test]
    fn a_problem_replaces_the_all_clear_of_its_own_topic() {
        let all = [
            (Topic::Token, Status::Ok),
            (Topic::Permissions, Status::Ok),
            (Topic::Quota, Status::Unknown),
            (Topic::Permissions, Status::Warning),
        ]
        .map(|(topic, status)| Finding { topic, status, message: String::new(), detail: None });
        assert_eq!(shown(&all).collect::<Vec<_>>(), [&all[0], &all[2], &all[3]]);
    }
}
