use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use contract::ApiError;
use domain::post::Draft;

use super::edit::{Change, Edit, Layer, own_text};
use super::swaps::followers;
use crate::files::Stop;
use crate::i18n::Texts;

#[derive(Debug, Clone, PartialEq)]
pub struct Upload {
    pub id: u64,
    pub layer: Layer,
    pub part: usize,
    pub name: String,
    /// It can be stopped to the end.
    pub video: bool,
    pub state: UploadState,
}

#[derive(Debug, Clone, PartialEq)]
pub enum UploadState {
    Reading {
        percent: u32,
    },
    Storing,
    /// It is made of an image of the part.
    Fitting,
    /// It is coded anew.
    Encoding {
        percent: u32,
    },
    Failed(Failure),
}

#[derive(Debug, Clone, PartialEq)]
pub enum Failure {
    NoImage,
    TooLarge,
    LargeVideo,
    Unreadable,
    Refused(ApiError),
}

impl Failure {
    pub fn sentence(&self, texts: &'static Texts) -> String {
        match self {
            Self::NoImage => texts.compose.upload_no_image().to_owned(),
            Self::TooLarge => texts.compose.upload_too_large().to_owned(),
            Self::LargeVideo => texts.compose.video_too_large().to_owned(),
            Self::Unreadable => texts.compose.upload_unreadable().to_owned(),
            Self::Refused(error) => texts.error(error),
        }
    }
}

#[derive(Debug, Clone, Default, PartialEq)]
pub struct Uploads(pub Vec<Upload>);

#[derive(Debug)]
pub enum Action {
    Add(Upload),
    Set(u64, UploadState),
    Remove(u64),
}

impl Uploads {
    /// Those below a part; the last of `parts` also shows those of parts that are gone.
    pub fn of(&self, layer: Layer, part: usize, parts: usize) -> Vec<Upload> {
        let here = |upload: &&Upload| {
            upload.layer == layer && (upload.part == part || (part + 1 == parts && upload.part > part))
        };
        self.0.iter().filter(here).cloned().collect()
    }

    /// The first that is still on its way.
    pub fn running(&self) -> Option<&Upload> {
        self.0.iter().find(|upload| !matches!(upload.state, UploadState::Failed(_)))
    }

    /// Where a file is meant to go; nowhere once nobody wants it any more.
    pub fn place(&self, id: u64) -> Option<(Layer, usize)> {
        self.0.iter().find(|upload| upload.id == id).map(|upload| (upload.layer, upload.part))
    }

    pub fn update(&mut self, action: Action) {
        match action {
            Action::Add(upload) => self.0.push(upload),
            Action::Set(id, state) => {
                if let Some(upload) = self.0.iter_mut().find(|upload| upload.id == id) {
                    upload.state = state;
                }
            }
            Action::Remove(id) => self.0.retain(|upload| upload.id != id),
        }
    }

    /// Every file stays with its part, wherever `done` put that. `before`: the draft as it was.
    pub fn follow(&mut self, before: &Draft, done: &Edit) {
        let Edit::In { layer, change } = done else { return };
        let following = followers(before, *layer, change);
        for upload in &mut self.0 {
            let along = match upload.layer {
                Layer::Account(account) if *layer == Layer::Base => {
                    own_text(before, account).is_none() || following.contains(&account)
                }
                of => of == *layer,
            };
            if along {
                upload.part = moved(upload.part, change);
            }
        }
    }
}

/// Where a part stands after a change of its text. What is taken away leaves its files to the part above.
pub fn moved(part: usize, change: &Change) -> usize {
    match change {
        Change::Split { part: at, .. } if part > *at => part + 1,
        Change::Rewrite { part: at, texts } if part > *at => part + texts.len().saturating_sub(1),
        Change::Number(thread) => thread.iter().take(part).map(Vec::len).sum(),
        Change::InsertPart { at, .. } if part >= *at => part + 1,
        Change::RemovePart { part: at } | Change::Join { part: at } if part >= *at => part.saturating_sub(1),
        Change::MovePart { part: from, to } if part == *from => *to,
        Change::MovePart { part: from, to } if part > *from && part <= *to => part - 1,
        Change::MovePart { part: from, to } if part < *from && part >= *to => part + 1,
        _ => part,
    }
}

/// A person does not want it any more. What is read already comes into the library all the same, and not into the post.
pub fn dismiss(id: u64) {
    MAKING.with_borrow_mut(|making| making.remove(&id));
    if let Some(stop) = STOPS.with(|stops| stops.borrow_mut().remove(&id)) {
        stop.ask();
    }
}

thread_local! {
    static LAST: Cell<u64> = const { Cell::new(0) };
    /// What is being made and still wanted.
    pub static MAKING: RefCell<BTreeSet<u64>> = const { RefCell::new(BTreeSet::new()) };
    /// Of the videos that are on their way in.
    pub static STOPS: RefCell<BTreeMap<u64, Rc<Stop>>> = const { RefCell::new(BTreeMap::new()) };
}

pub fn next() -> u64 {
    LAST.with(|last| {
        last.set(last.get() + 1);
        last.get()
    })
}

#[cfg(test)]
mod tests {
    use domain::id::MediaId;
    use domain::post::Image;
    use domain::post::{Content, Part, Target};

    use super::super::swaps::places;
    use super::*;
    use crate::screens::compose::edit::edit;
    use crate::screens::compose::sample::account;

    #[test]
    fn a_file_on_its_way_goes_along_with_its_part() {
        let base = Content { parts: vec![Part::default(); 3], ..Content::default() };
        let own = Some(Content { parts: vec![Part::default(); 4], ..Content::default() });
        let [inherits, own] = [(1, None), (2, own)].map(|(id, variant)| Target { account: account(id), variant });
        let before = Draft { base, targets: vec![inherits, own], ..Draft::default() };
        let layers = [Layer::Base, Layer::Account(account(1)), Layer::Account(account(2))];
        let parts = |part, change: Change| {
            let upload = |layer| Upload {
                id: next(),
                layer,
                part,
                name: String::new(),
                video: true,
                state: UploadState::Storing,
            };
            let mut uploads = Uploads(layers.map(upload).to_vec());
            uploads.follow(&before, &Edit::In { layer: Layer::Base, change });
            uploads.0.iter().map(|upload| upload.part).collect::<Vec<_>>()
        };
        assert_eq!(parts(1, Change::MovePart { part: 1, to: 2 }), [2, 2, 1], "whoever has a text of its own stays");
        assert_eq!(parts(1, Change::MovePart { part: 0, to: 2 }), [0, 0, 1]);
        assert_eq!(parts(1, Change::MovePart { part: 2, to: 0 }), [2, 2, 1]);
        assert_eq!(parts(1, Change::Split { part: 0, at: None }), [2, 2, 1]);
        assert_eq!(parts(1, Change::Split { part: 1, at: None }), [1, 1, 1]);
        assert_eq!(parts(1, Change::Join { part: 1 }), [0, 0, 1]);
        assert_eq!(parts(2, Change::RemovePart { part: 0 }), [1, 1, 2]);
        assert_eq!(parts(2, Change::Text { part: 0, text: "Rye".into() }), [2, 2, 2]);
    }

    #[test]
    fn what_was_made_of_a_file_finds_it_in_another_part() {
        let media = MediaId::of(b"webm");
        let shown = Part { images: vec![Image { media, alt: String::new() }], ..Part::default() };
        let base = Content { parts: vec![shown, Part::default()], ..Content::default() };
        let mut draft = Draft { base, ..Draft::default() };
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::MovePart { part: 0, to: 1 } });
        assert_eq!(places(&draft.base, media, Some((0, 0))), [(1, 0)]);
        edit(&mut draft, Edit::In { layer: Layer::Base, change: Change::RemoveImage { part: 1, image: 0 } });
        assert!(places(&draft.base, media, Some((0, 0))).is_empty());
    }
}
