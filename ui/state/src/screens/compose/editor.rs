use domain::account::Account;
use yew::prelude::*;

use super::checks::Blocker;
use super::outline::Outline;
use super::uploads::Uploads;
use crate::i18n::ComposeTexts;

/// Why the post cannot be scheduled, in one sentence.
pub fn blocked(
    unread: bool,
    outline: &Outline,
    targets: &[Account],
    uploads: &Uploads,
    found: &[Blocker],
    t: &ComposeTexts,
) -> Option<AttrValue> {
    if unread {
        return Some(t.merge_first().into());
    }
    if outline.targets.is_empty() {
        return Some(t.blocked_accounts().into());
    }
    if targets.len() < outline.targets.len() || targets.iter().any(|account| account.removed) {
        return Some(t.blocked_gone().into());
    }
    // it would go out without the file, and what comes after a sign-off withdraws it
    if uploads.running().is_some() {
        return Some(t.blocked_files().into());
    }
    match found.len() {
        0 => None,
        count => Some(t.blocked_rules(count).into()),
    }
}

#[cfg(test)]
mod tests {
    use domain::post::Draft;
    use domain::post::Target;

    use super::super::edit::Layer;
    use super::super::sample::bluesky;
    use super::super::uploads::{Failure, Upload, UploadState};
    use super::*;
    use crate::i18n::english;

    #[test]
    fn nothing_goes_out_while_a_file_is_on_its_way_into_it() {
        let accounts = [bluesky(1)];
        let targets = accounts.iter().map(|account| Target { account: account.id, variant: None }).collect();
        let outline = Outline::of(&Draft { targets, ..Draft::default() });
        let says = |state| {
            let upload = Upload { id: 1, layer: Layer::Base, part: 0, name: "oven.mp4".into(), video: true, state };
            blocked(false, &outline, &accounts, &Uploads(vec![upload]), &[], &english().compose)
        };
        assert_eq!(says(UploadState::Storing).as_deref(), Some(english().compose.blocked_files()));
        assert_eq!(says(UploadState::Failed(Failure::Unreadable)), None);
    }
}
