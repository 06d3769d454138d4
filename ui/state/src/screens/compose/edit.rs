//! Edits of a draft: what a person does in the composer, as a pure function over the draft.
//!
//! An account inherits the base text until something is changed in its own layer; that first change copies the base.
//! An account whose text differs only in which images it shows, or in its closing links and hashtags, goes on following the base in
//! all else, and one with its own text goes on sharing the images. Whatever takes text or images away answers with the edit that brings them back.

mod content;

use domain::id::{AccountId, MediaId};
use domain::language::LanguageCode;
use domain::link_tags::LinkTags;
use domain::merge;
use domain::post::{Card, Content, Draft, Image, Part, Target, Visibility};
use domain::speaker::Speaker;
use domain::text::Fix;

pub use self::content::change;
use super::swaps::{Swap, contents, followers, in_all, keep, swap_all};
use super::{shared_images, shared_words};

/// Whose text is being edited.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Layer {
    #[default]
    Base,
    Account(AccountId),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Edit {
    Title(String),
    /// Another persona speaks in the place of the one before.
    Persona {
        now: Box<Speaker>,
        before: Box<Speaker>,
    },
    /// What its links tell; `None`: nothing.
    LinkTags(Option<LinkTags>),
    ShortLinks(domain::short_links::ShortLinks),
    Mention(super::mentioned::MentionEdit),
    Repost(crate::screens::reposts::PlanEdit),
    /// Adds the label, or takes it away.
    Label(String),
    /// The audience that it is written for.
    Audience(Option<domain::id::DocumentId>),
    Days(domain::days::Days),
    /// Adds the account, or takes it away.
    Toggle(AccountId),
    /// Brings a target back with the text of its own that it had.
    Restore {
        at: usize,
        target: Target,
    },
    /// Gives an account back a text of its own.
    Own {
        account: AccountId,
        content: Content,
    },
    /// Drops an account's own text: it inherits again.
    FollowBase(AccountId),
    In {
        layer: Layer,
        change: Change,
    },
    /// Shows other images in the place of these, wherever they stand.
    Swap(Vec<Swap>),
    /// Shows only the first images of a part: so many of them in each of these texts.
    Keep {
        part: usize,
        kept: Vec<(Layer, usize)>,
    },
    /// Shows these again, behind the others of a part.
    Append {
        part: usize,
        images: Vec<(Layer, Vec<Image>)>,
    },
    /// Puts whole texts back; without one, an account inherits.
    Contents(Vec<(Layer, Option<Content>)>),
    /// Gives each account its thread as one post.
    Joined(Vec<(AccountId, Content)>),
    /// The draft with a card of so many slides put in.
    Designed {
        draft: Box<Draft>,
        slides: usize,
    },
    /// An accepted suggestion of this AI model.
    Suggested {
        model: String,
        changes: Vec<(Layer, Change)>,
    },
    /// An edited video replaces its original, with these changes to the options, such as its caption file.
    Video(Swap, Vec<Change>),
    /// Puts the whole draft back.
    Whole(Box<Draft>),
}

/// A change inside one text.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Change {
    Text {
        part: usize,
        text: String,
    },
    /// Adds an empty part below `part`, or, with `at` characters kept above, moves the rest of the text into it.
    Split {
        part: usize,
        at: Option<usize>,
    },
    /// As `Rewrite`, for every part: the numbered pieces of each.
    Number(Vec<Vec<String>>),
    /// Puts these texts in the place of a part's text: the first keeps its images, the others become parts below it.
    Rewrite {
        part: usize,
        texts: Vec<String>,
    },
    /// What a fix made of the text of a part, or behind them of the first comment.
    Mend {
        part: usize,
        text: String,
        fix: Fix,
    },
    InsertPart {
        at: usize,
        part: Part,
    },
    RemovePart {
        part: usize,
    },
    MovePart {
        part: usize,
        to: usize,
    },
    /// Appends a part to the one above it.
    Join {
        part: usize,
    },
    InsertImage {
        part: usize,
        at: usize,
        image: Image,
    },
    RemoveImage {
        part: usize,
        image: usize,
    },
    MoveImage {
        part: usize,
        image: usize,
        up: bool,
    },
    /// Shows another file in the place of this one, if it still stands there.
    ReplaceImage {
        part: usize,
        image: usize,
        from: MediaId,
        to: Image,
    },
    Alt {
        part: usize,
        image: usize,
        alt: String,
    },
    /// Sets or removes a field that only one network has.
    Option {
        network: domain::network::Network,
        key: String,
        value: Option<domain::network::options::OptionValue>,
    },
    /// The descriptions of all images of a part.
    Alts {
        part: usize,
        alts: Vec<String>,
    },
    /// Seconds that a part waits for the one above it.
    Wait {
        part: usize,
        seconds: u32,
    },
    /// What stands below the link of a part.
    Card {
        part: usize,
        card: Option<Card>,
    },
    /// A link goes from a part into the first comment, and its card with it.
    MoveLink {
        part: usize,
        text: String,
        link: String,
    },
    /// The page of a link was read. The text may say something else by now.
    CardRead {
        part: usize,
        card: Card,
        /// Nobody asked for it.
        by_itself: bool,
    },
    FirstComment(String),
    RemoveComment,
    Warning(String),
    Visibility(Visibility),
    /// `None`: it is detected.
    Language(Option<LanguageCode>),
    /// Puts a whole text back.
    Replace(Content),
}

impl Layer {
    /// What this layer shows of `draft`: an account without its own text shows the base.
    pub fn content(self, draft: &Draft) -> &Content {
        match self {
            Self::Base => &draft.base,
            Self::Account(account) => draft.content_for(account).unwrap_or(&draft.base),
        }
    }

    /// The base, if the account is not a target any more.
    #[must_use]
    pub fn settled(self, draft: &Draft) -> Self {
        match self {
            Self::Account(account) if draft.content_for(account).is_none() => Self::Base,
            layer => layer,
        }
    }
}

/// The text that only `account` gets.
pub fn own_text(draft: &Draft, account: AccountId) -> Option<&Content> {
    draft.targets.iter().find(|target| target.account == account)?.variant.as_ref()
}

/// Applies `edit`; the answer undoes it where something would otherwise be lost.
pub fn edit(draft: &mut Draft, edit: Edit) -> Option<Edit> {
    match edit {
        Edit::Title(title) => {
            draft.title = title;
            None
        }
        Edit::Persona { now, before } => {
            let whole = draft.clone();
            draft.speak(&now, &[*before]);
            let left = whole.targets.iter().any(|target| draft.content_for(target.account).is_none());
            left.then(|| Edit::Whole(Box::new(whole)))
        }
        Edit::LinkTags(tags) => {
            draft.link_tags = tags;
            None
        }
        Edit::ShortLinks(links) => {
            draft.short_links = links;
            None
        }
        Edit::Days(days) => {
            draft.days = days;
            None
        }
        Edit::Audience(audience) => {
            draft.audience = audience;
            None
        }
        Edit::Label(label) => {
            if !draft.labels.remove(&label) && draft.labels.len() < Draft::LABELS_MAX {
                draft.labels.insert(label);
            }
            None
        }
        Edit::Mention(edit) => edit.apply(draft),
        Edit::Repost(edit) => {
            edit.apply(draft);
            None
        }
        Edit::Toggle(account) => toggle(draft, account),
        Edit::Restore { at, target } => {
            if draft.content_for(target.account).is_none() {
                draft.targets.insert(at.min(draft.targets.len()), target);
            }
            None
        }
        Edit::Own { account, content } => {
            if let Some(target) = draft.targets.iter_mut().find(|target| target.account == account) {
                target.variant = Some(content);
            }
            None
        }
        Edit::FollowBase(account) => {
            let target = draft.targets.iter_mut().find(|target| target.account == account)?;
            let content = target.variant.take()?;
            Some(Edit::Own { account, content })
        }
        Edit::In { layer, change: wanted } => {
            let followers = followers(draft, layer, &wanted);
            let is_shared = || shared_images::is_shared(draft, &wanted) || shared_words::has_followers(draft);
            if !followers.is_empty() || (layer == Layer::Base && is_shared()) {
                return in_all(draft, &followers, &wanted);
            }
            let inverse = change(content_mut(draft, layer)?, wanted);
            settle(draft, layer);
            inverse.map(|change| Edit::In { layer, change })
        }
        Edit::Swap(swaps) => swap_all(draft, swaps),
        Edit::Keep { part, kept } => keep(draft, part, kept),
        Edit::Append { part, images } => {
            for (layer, images) in images {
                // who inherits by now shows all of them
                if matches!(layer, Layer::Account(account) if own_text(draft, account).is_none()) {
                    continue;
                }
                if let Some(part) = content_mut(draft, layer).and_then(|content| content.parts.get_mut(part)) {
                    part.images.extend(images);
                }
                settle(draft, layer);
            }
            None
        }
        Edit::Contents(wanted) => {
            let before = contents(draft);
            for (layer, content) in wanted {
                match (layer, content) {
                    (Layer::Base, Some(content)) => draft.base = content,
                    (Layer::Base, None) => {}
                    (Layer::Account(account), content) => {
                        if let Some(target) = draft.targets.iter_mut().find(|target| target.account == account) {
                            target.variant = content;
                        }
                    }
                }
            }
            Some(Edit::Contents(before))
        }
        Edit::Joined(posts) => {
            let own = |(account, _): &(AccountId, _)| (Layer::Account(*account), own_text(draft, *account).cloned());
            let before = posts.iter().map(own).collect();
            posts.into_iter().for_each(|(account, content)| drop(self::edit(draft, Edit::Own { account, content })));
            Some(Edit::Contents(before))
        }
        Edit::Designed { draft: designed, .. } => Some(Edit::Whole(Box::new(std::mem::replace(draft, *designed)))),
        Edit::Suggested { model, changes } => {
            let whole = draft.clone();
            changes.into_iter().for_each(|(layer, change)| drop(self::edit(draft, Edit::In { layer, change })));
            draft.note_model(&model);
            Some(Edit::Whole(Box::new(whole)))
        }
        Edit::Video(swap, changes) => {
            let (whole, layer) = (draft.clone(), swap.layer);
            self::edit(draft, Edit::Swap(vec![swap]));
            changes.into_iter().for_each(|change| drop(self::edit(draft, Edit::In { layer, change })));
            (*draft != whole).then(|| Edit::Whole(Box::new(whole)))
        }
        Edit::Whole(whole) => {
            *draft = *whole;
            None
        }
    }
}

/// Takes back what a change did; `after`: how it had left the draft. What was written since stays, also where the way back is a whole
/// text.
pub fn take_back(draft: &mut Draft, undo: Edit, after: &Draft) {
    if matches!(undo, Edit::Contents(_) | Edit::Whole(_) | Edit::In { change: Change::Replace(_), .. }) {
        let mut before = after.clone();
        edit(&mut before, undo);
        *draft = merge::draft(after, draft, &before).draft;
    } else {
        edit(draft, undo);
    }
}

/// A text that is the base again differs no more.
pub fn settle(draft: &mut Draft, layer: Layer) {
    if let Layer::Account(account) = layer
        && own_text(draft, account) == Some(&draft.base)
        && let Some(target) = draft.targets.iter_mut().find(|target| target.account == account)
    {
        target.variant = None;
    }
}

fn toggle(draft: &mut Draft, account: AccountId) -> Option<Edit> {
    if let Some(at) = draft.targets.iter().position(|target| target.account == account) {
        let target = draft.targets.remove(at);
        return target.variant.is_some().then_some(Edit::Restore { at, target });
    }
    if draft.targets.len() < Draft::TARGETS_MAX {
        draft.targets.push(Target { account, variant: None });
    }
    None
}

pub fn content_mut(draft: &mut Draft, layer: Layer) -> Option<&mut Content> {
    match layer {
        Layer::Base => Some(&mut draft.base),
        Layer::Account(account) => {
            let Draft { base, targets, .. } = draft;
            let target = targets.iter_mut().find(|target| target.account == account)?;
            Some(target.variant.get_or_insert_with(|| base.clone()))
        }
    }
}

#[cfg(test)]
mod tests;
