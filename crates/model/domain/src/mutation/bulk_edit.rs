//! The changes of many posts that edit their accounts or their text.

use super::PostsChange;
use crate::id::AccountId;
use crate::post::{Content, Draft, Target};
use crate::record::{Key, Record};
use crate::text::style::{Style, toggled};

impl PostsChange {
    /// Characters of the text to find, and of its replacement.
    pub const REPLACED_MAX: usize = 2_000;

    /// Whether it edits accounts or text.
    pub const fn is_edit(&self) -> bool {
        matches!(
            self,
            Self::AddAccount { .. }
                | Self::RemoveAccount { .. }
                | Self::ReplaceAccount { .. }
                | Self::ReplaceText { .. }
        )
    }

    pub(crate) const fn added_account(&self) -> Option<AccountId> {
        match self {
            Self::AddAccount { account } | Self::ReplaceAccount { to: account, .. } => Some(*account),
            _ => None,
        }
    }

    /// The draft after an [edit](PostsChange::is_edit). It may exceed the limits.
    pub(crate) fn edited(&self, old: &Draft) -> Draft {
        let mut draft = old.clone();
        let has = |account: &AccountId| old.content_for(*account).is_some();
        match self {
            Self::AddAccount { account } if !has(account) => {
                draft.targets.push(Target { account: *account, variant: None });
            }
            Self::RemoveAccount { account } => draft.targets.retain(|target| target.account != *account),
            Self::ReplaceAccount { from, to } if has(to) => {
                draft.targets.retain(|target| target.account != *from || from == to);
            }
            Self::ReplaceAccount { from, to } => {
                draft
                    .targets
                    .iter_mut()
                    .filter(|target| target.account == *from)
                    .for_each(|target| target.account = *to);
            }
            Self::ReplaceText { find, with } if !find.is_empty() => {
                replace(&mut draft.title, find, with);
                let variants = draft.targets.iter_mut().filter_map(|target| target.variant.as_mut());
                variants.chain([&mut draft.base]).for_each(|content| replace_in(content, find, with));
            }
            _ => {}
        }
        draft
    }

    /// An account that leaves a post no longer reposts it. Its replacement does, if it can on the same network.
    pub(crate) fn move_reposts<'a>(&self, old: &Draft, edited: &mut Draft, find: impl Fn(Key) -> Option<&'a Record>) {
        let (Self::RemoveAccount { account: from } | Self::ReplaceAccount { from, .. }) = self else { return };
        if old.content_for(*from).is_none() || edited.content_for(*from).is_some() {
            return;
        }
        let to = self.added_account().map(Key::Account).and_then(find);
        edited.replace_reposters(|account, network| match to {
            _ if account != *from => Some(account),
            Some(Record::Account(to)) if to.network == network && to.repost_obstacle().is_none() => Some(to.id),
            _ => None,
        });
    }
}

fn replace_in(content: &mut Content, find: &str, with: &str) {
    replace(&mut content.content_warning, find, with);
    replace(&mut content.first_comment, find, with);
    for part in &mut content.parts {
        let had_link = part.card.as_ref().is_some_and(|card| part.text.contains(&card.url));
        replace(&mut part.text, find, with);
        // the preview would still lead to the old link
        part.card.take_if(|card| had_link && card.url.contains(find) && find != with);
        part.images.iter_mut().for_each(|image| replace(&mut image.alt, find, with));
    }
}

/// Bold and italic are other letters, so a match in one of those styles is replaced in that style.
fn replace(text: &mut String, find: &str, with: &str) {
    // with more matches the result is refused as too long anyway, and must not fill the memory first
    let most = Content::TEXT_MAX / with.chars().count().max(1) + 1;
    let styles: &[Style] = if text.is_ascii() { &[] } else { &[Style::BOLD, Style::ITALIC, Style::BOTH] };
    let styled = |plain: &str, style| toggled(plain, 0..plain.len(), style, &[]);
    let mut done = vec![find.to_owned()];
    *text = text.replacen(find, with, most);
    for style in styles {
        if let Some(find) = styled(find, *style).filter(|find| !done.contains(find)) {
            *text = text.replacen(&find, styled(with, *style).as_deref().unwrap_or(with), most);
            done.push(find);
        }
    }
}
