use contract::approvals::Reviewed;
use domain::approval::Verdict;

use super::texts::Subject;
use crate::i18n::Texts;

pub fn said(texts: &Texts, verdict: Verdict, of: (usize, &str), offline: bool, answer: &Reviewed) -> String {
    let t = &texts.approvals;
    let subject = match of {
        (1, title) => Subject::One(title),
        _ => Subject::Many(answer.decided.len()),
    };
    let mut text = t.done(verdict, subject);
    if offline && !answer.decided.is_empty() {
        text = format!("{text}. {}", t.done_offline());
    }
    match answer.left.first() {
        Some(first) => format!("{text}. {}", t.left(answer.left.len(), &first.title, &texts.error(&first.why))),
        None => text,
    }
}

#[cfg(test)]
mod tests {
    use contract::many::Left;
    use contract::{ApiError, Code};
    use domain::id::PostId;

    use super::*;
    use crate::i18n::english;

    #[test]
    fn what_stays_as_it_is_is_told_with_its_reason() {
        let post = PostId::new(uuid::Uuid::nil());
        let why = ApiError::new(Code::Rejected, "It was changed meanwhile.");
        let left = vec![Left { post, title: "Rye".into(), why }];
        let answer = Reviewed { decided: vec![post; 2], left, undo: None };
        assert_eq!(
            said(english(), Verdict::Approve, (3, ""), false, &answer),
            "2 posts approved. “Rye” was skipped: It was changed meanwhile."
        );
        let answer = Reviewed { decided: vec![post], left: Vec::new(), undo: Some(1) };
        assert_eq!(said(english(), Verdict::Approve, (1, "Rye"), false, &answer), "“Rye” approved");
        let offline = said(english(), Verdict::RequestChanges, (1, "Rye"), true, &answer);
        assert!(offline.ends_with(english().approvals.done_offline()), "{offline}");
    }
}
