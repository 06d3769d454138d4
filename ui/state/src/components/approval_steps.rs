use contract::approvals::StepView;
use domain::id::ChainId;

use crate::i18n::Texts;

/// Who would be asked. Only the steps of one chain come after each other, and not those of an `unordered` one.
pub fn will_need(steps: &[StepView], unordered: &[ChainId], texts: &Texts) -> String {
    let t = &texts.approvals;
    let chains = steps.chunk_by(|one, next| one.chain == next.chain).map(|steps| {
        let named: Vec<String> = steps.iter().map(|step| t.needed_step(&step.name, &who(step, texts))).collect();
        let at_once = steps.iter().any(|step| unordered.contains(&step.chain));
        if at_once { listed(&named, t.and()) } else { named.join(t.then()) }
    });
    t.will_need(&chains.collect::<Vec<_>>().join(t.beside_that()))
}

/// Whose word a step still needs: "Ben or Cara", "an approver", "2 of Ben, Cara and Dana".
pub fn who(step: &StepView, texts: &Texts) -> String {
    let t = &texts.approvals;
    let mut names = step.waits_for.clone();
    names.extend(step.roles.iter().map(|role| t.of_role(*role).to_owned()));
    names.extend(step.own_roles.iter().cloned());
    let missing = (step.needed as usize).saturating_sub(step.approved.len()).max(1);
    match missing {
        1 => listed(&names, t.or()),
        some if step.roles.is_empty() && step.own_roles.is_empty() && some >= names.len() => listed(&names, t.and()),
        some => t.some_of(some, &listed(&names, t.or())),
    }
}

/// "Ben, Cara or Dana"
pub fn listed<T: AsRef<str>>(names: &[T], word: &str) -> String {
    match names {
        [] => String::new(),
        [only] => only.as_ref().to_owned(),
        [first @ .., last] => {
            let first: Vec<&str> = first.iter().map(AsRef::as_ref).collect();
            format!("{} {word} {}", first.join(", "), last.as_ref())
        }
    }
}

#[cfg(test)]
mod tests {
    use domain::approval::StepState;
    use domain::id::StepId;
    use domain::team::Role;
    use uuid::Uuid;

    use super::*;
    use crate::i18n::english;

    fn step(names: &[&str], roles: &[Role], needed: u32, approved: &[&str]) -> StepView {
        StepView {
            chain: ChainId::new(Uuid::nil()),
            of: "All".into(),
            step: StepId::new(Uuid::nil()),
            name: "Legal".into(),
            state: StepState::Open,
            needed,
            approved: approved.iter().map(|&name| name.into()).collect(),
            waits_for: names.iter().map(|&name| name.into()).collect(),
            roles: roles.to_vec(),
            own_roles: Vec::new(),
            deadline: None,
            overdue: false,
            mine: false,
        }
    }

    #[test]
    fn an_order_is_said_only_where_there_is_one() {
        let [house, client] = [1, 2].map(|number| ChainId::new(Uuid::from_u128(number)));
        let steps = [(house, "Marketing", "Ben"), (house, "Legal", "Cara"), (client, "Client", "Dana")]
            .map(|(chain, name, who)| StepView { chain, name: name.into(), ..step(&[who], &[], 1, &[]) });
        let sentence = |who: &str| format!("Once you schedule it, this post needs approval from {who}.");
        assert_eq!(
            will_need(&steps, &[], english()),
            sentence("Ben (Marketing), then Cara (Legal); also from Dana (Client)")
        );
        assert_eq!(will_need(&steps[..2], &[house], english()), sentence("Ben (Marketing) and Cara (Legal)"));
    }

    #[test]
    fn whose_word_is_missing_is_said_in_few_words() {
        for (step, said) in [
            (step(&["Ben", "Cara"], &[], 1, &[]), "Ben or Cara"),
            (step(&["Ben", "Cara"], &[], 2, &[]), "Ben and Cara"),
            (step(&["Cara"], &[], 2, &["Ben"]), "Cara"),
            (step(&["Ben", "Cara", "Dana"], &[], 2, &[]), "2 of Ben, Cara or Dana"),
            (step(&["Ben"], &[Role::Approver], 1, &[]), "Ben or an approver"),
            (step(&[], &[Role::Owner], 1, &[]), "an owner"),
        ] {
            assert_eq!(who(&step, english()), said);
        }
    }
}
