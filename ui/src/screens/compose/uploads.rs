//! Images and videos on their way into the program: chosen, pasted or dropped, read, and taken in; and those that are made of
//! others.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use contract::ApiError;
use contract::changes::Undo;
use contract::library::{AddMedia, FitImage, GetMedia};
use contract::posts::{ImageTaken, ImportImage};
use contract::videos::{EncodeProgress, EncodeState, EncodeVideo};
use domain::id::MediaId;
use domain::media::Media;
use domain::post::{Draft, Image};
use domain::text::film::VideoRoom;
use gloo_timers::callback::{Interval, Timeout};
use web_sys::File;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::desk::Sheet;
use super::edit::{Change, Edit, Layer, own_text};
use super::fitting::Order;
use super::swaps::{Swap, followers, places};
use crate::backend::call;
use crate::files::{BYTES_MAX, NoVideo, Stop, is_image, is_video, read_whole, send_video};
use crate::frame::context::Toaster;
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
pub(super) fn moved(part: usize, change: &Change) -> usize {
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

thread_local! {
    static LAST: Cell<u64> = const { Cell::new(0) };
    /// What is being made and still wanted.
    static MAKING: RefCell<BTreeSet<u64>> = const { RefCell::new(BTreeSet::new()) };
    /// Of the videos that are on their way in.
    static STOPS: RefCell<BTreeMap<u64, Rc<Stop>>> = const { RefCell::new(BTreeMap::new()) };
}

fn next() -> u64 {
    LAST.with(|last| {
        last.set(last.get() + 1);
        last.get()
    })
}

/// Work that takes longer is shown, and can be cancelled, in milliseconds.
const SHOWN_AFTER_MS: u32 = 300;

/// What one text needs of images, and how they come into it.
#[derive(Debug, Clone)]
pub struct Making {
    pub orders: Vec<Order>,
    /// Where its progress shows.
    pub layer: Layer,
    pub part: usize,
    pub name: String,
}

/// Makes images and puts them where they are needed, in one edit, also when the screen was left meanwhile.
pub fn make(making: Making, sheet: Rc<Sheet>, edit: Callback<Edit>, known: Callback<Media>, toaster: Toaster) {
    let Making { orders, layer, part, name } = making;
    let id = next();
    MAKING.with_borrow_mut(|making| making.insert(id));
    let is_wanted = move || MAKING.with_borrow(|making| making.contains(&id));
    let waiting = {
        let sheet = sheet.clone();
        let upload = Upload { id, layer, part, name, video: false, state: UploadState::Fitting };
        Timeout::new(SHOWN_AFTER_MS, move || sheet.tell_upload(Action::Add(upload)))
    };
    spawn_local(async move {
        let mut swaps = Vec::new();
        for Order { media, fit, layers, .. } in orders {
            if !is_wanted() {
                break;
            }
            match call(FitImage { media, fit }).await {
                // nothing stays of what nobody waits for
                Ok(fitted) if !is_wanted() => {
                    if let Some(undo) = fitted.undo {
                        call(Undo { undo }).await.ok();
                    }
                }
                Ok(fitted) => {
                    let to = fitted.media.id;
                    known.emit(fitted.media);
                    swaps.extend(layers.into_iter().map(|layer| Swap { layer, from: media, to, at: None }));
                }
                Err(error) => toaster.fail(&error),
            }
        }
        drop(waiting);
        if is_wanted() && !swaps.is_empty() {
            edit.emit(Edit::Swap(swaps));
        }
        MAKING.with_borrow_mut(|making| making.remove(&id));
        // last: a post that nobody looks at lies on the desk only as long as something is on its way into it
        sheet.tell_upload(Action::Remove(id));
    });
}

/// A person does not want it any more. What is read already comes into the library all the same, and not into the post.
pub fn dismiss(id: u64) {
    MAKING.with_borrow_mut(|making| making.remove(&id));
    if let Some(stop) = STOPS.with(|stops| stops.borrow_mut().remove(&id)) {
        stop.ask();
    }
}

/// Takes files into the program and puts them into the part they were meant for, also when the screen was left meanwhile. Images come
/// in one after the other, so that they stand in the order in which they were chosen.
pub fn take_in(
    files: Vec<File>,
    sheet: &Rc<Sheet>,
    (layer, part): (Layer, usize),
    known: &Callback<Media>,
    toaster: Toaster,
    texts: &'static Texts,
) {
    let mut images = Vec::new();
    for file in files {
        let (id, name, video) = (next(), file.name(), is_video(&file));
        let refused = refused(&file);
        let waits = refused.is_none();
        let state = refused.map_or(UploadState::Reading { percent: 0 }, UploadState::Failed);
        sheet.tell_upload(Action::Add(Upload { id, layer, part, name, video, state }));
        match (waits, video) {
            (true, true) => spawn_local(take_video(id, file, sheet.clone(), known.clone())),
            (true, false) => images.push((id, file)),
            (false, _) => {}
        }
    }
    let (sheet, known) = (sheet.clone(), known.clone());
    spawn_local(async move {
        for (id, file) in images {
            match take_image(id, &file, &sheet).await {
                Ok(Some(ImageTaken { media, first_only })) => {
                    arrive(&sheet, id, media, &known);
                    if first_only {
                        toaster.say(texts.library.first_only());
                    }
                }
                Ok(None) => {}
                Err(failure) => failed(&sheet, id, failure),
            }
        }
    });
}

/// Why a file is not even read.
fn refused(file: &File) -> Option<Failure> {
    if is_video(file) {
        None
    } else if !is_image(file) {
        Some(Failure::NoImage)
    } else {
        (file.size() > BYTES_MAX).then_some(Failure::TooLarge)
    }
}

/// `None`: nobody wants it any more.
async fn take_image(id: u64, file: &File, sheet: &Rc<Sheet>) -> Result<Option<ImageTaken>, Failure> {
    let progress = {
        let sheet = sheet.clone();
        Callback::from(move |percent| sheet.tell_upload(Action::Set(id, UploadState::Reading { percent })))
    };
    let data = read_whole(file, progress).await.ok_or(Failure::Unreadable)?;
    if sheet.uploads().place(id).is_none() {
        return Ok(None);
    }
    sheet.tell_upload(Action::Set(id, UploadState::Storing));
    call(ImportImage { name: file.name(), data }).await.map(Some).map_err(Failure::Refused)
}

async fn take_video(id: u64, file: File, sheet: Rc<Sheet>, known: Callback<Media>) {
    let stop = Rc::new(Stop::default());
    STOPS.with(|stops| stops.borrow_mut().insert(id, Rc::clone(&stop)));
    let progress = {
        let sheet = sheet.clone();
        Callback::from(move |percent: Option<u32>| {
            let state = percent.map_or(UploadState::Storing, |percent| UploadState::Reading { percent });
            sheet.tell_upload(Action::Set(id, state));
        })
    };
    let read = send_video(&file, false, &stop, progress).await;
    STOPS.with(|stops| stops.borrow_mut().remove(&id));
    let added = match read {
        // one that is in the library is described already
        Ok(read) if read.known.is_some() => call(GetMedia { media: read.media.id }).await.map(|found| found.media),
        Ok(read) => {
            let add = AddMedia { media: vec![read.media.id], folder: String::new() };
            call(add).await.map(|_| read.media)
        }
        Err(NoVideo::Stopped) => return sheet.tell_upload(Action::Remove(id)),
        Err(NoVideo::TooLarge) => return failed(&sheet, id, Failure::LargeVideo),
        Err(NoVideo::Unreadable) => return failed(&sheet, id, Failure::Unreadable),
        Err(NoVideo::Refused(error)) => Err(error),
    };
    match added {
        Ok(media) => arrive(&sheet, id, media, &known),
        Err(error) => failed(&sheet, id, Failure::Refused(error)),
    }
}

fn failed(sheet: &Rc<Sheet>, id: u64, failure: Failure) {
    sheet.tell_upload(Action::Set(id, UploadState::Failed(failure)));
}

/// Puts what came in where it is meant to go by now.
fn arrive(sheet: &Rc<Sheet>, id: u64, media: Media, known: &Callback<Media>) {
    let place = sheet.uploads().place(id);
    if let Some(place) = place {
        insert(sheet, place, media, known);
    }
    sheet.tell_upload(Action::Remove(id));
}

/// How often is asked how far a video is, in milliseconds.
const ASK_MS: u32 = 400;

/// What is coded anew, for whom, and where it stands.
#[derive(Debug, Clone)]
pub struct Reencode {
    pub image: Image,
    /// Of its file.
    pub name: String,
    pub room: VideoRoom,
    pub cut: bool,
    pub layer: Layer,
    pub part: usize,
    /// Among the images of the part.
    pub place: usize,
}

/// Codes a video of a part anew and shows the new one in its place, also when the screen was left meanwhile.
pub fn reencode(
    wanted: Reencode,
    sheet: Rc<Sheet>,
    edit: Callback<Edit>,
    known: Callback<Media>,
    toaster: Toaster,
    texts: &'static Texts,
) {
    spawn_local(async move {
        let Reencode { image, name, room, cut, layer, part, place } = wanted;
        let id = next();
        let stop = Rc::new(Stop::default());
        stop.encoding(image.media);
        STOPS.with(|stops| stops.borrow_mut().insert(id, Rc::clone(&stop)));
        sheet.tell_upload(Action::Add(Upload {
            id,
            layer,
            part,
            name,
            video: true,
            state: UploadState::Encoding { percent: 0 },
        }));
        let asking = {
            let (sheet, media) = (sheet.clone(), image.media);
            Interval::new(ASK_MS, move || {
                let sheet = sheet.clone();
                spawn_local(async move {
                    if let Ok(EncodeState { percent: Some(percent) }) = call(EncodeProgress { media }).await {
                        sheet.tell_upload(Action::Set(id, UploadState::Encoding { percent }));
                    }
                });
            })
        };
        let made = call(EncodeVideo { media: image.media, room, cut }).await;
        drop(asking);
        STOPS.with(|stops| stops.borrow_mut().remove(&id));
        match made {
            // it stays in the library, and the post as it was
            Ok(_) if stop.is_asked() => sheet.tell_upload(Action::Remove(id)),
            Ok(made) => {
                let new = Image { media: made.media.id, alt: image.alt.clone() };
                known.emit(made.media);
                // it may have gone elsewhere meanwhile, alone or with its part
                let stands = places(layer.content(sheet.pipeline().draft()), image.media, Some((part, place)));
                match stands.first() {
                    Some((part, place)) => {
                        let change = Change::ReplaceImage { part: *part, image: *place, from: image.media, to: new };
                        edit.emit(Edit::In { layer, change });
                    }
                    None => toaster.complain(texts.compose.video_gone()),
                }
                sheet.tell_upload(Action::Remove(id));
            }
            Err(_) if stop.is_asked() => sheet.tell_upload(Action::Remove(id)),
            Err(error) => failed(&sheet, id, Failure::Refused(error)),
        }
    });
}

/// Puts files of the library into a part, each with the description that it has there.
pub fn from_library(
    media: Vec<MediaId>,
    sheet: Rc<Sheet>,
    (layer, part): (Layer, usize),
    known: Callback<Media>,
    toaster: Toaster,
) {
    spawn_local(async move {
        for media in media {
            match call(GetMedia { media }).await {
                Ok(found) => insert(&sheet, (layer, part), found.media, &known),
                Err(error) => toaster.fail(&error),
            }
        }
    });
}

/// At the end of the part, or of the last one if that is gone.
fn insert(sheet: &Rc<Sheet>, (layer, part): (Layer, usize), media: Media, known: &Callback<Media>) {
    let parts = layer.content(sheet.pipeline().draft()).parts.len();
    let part = part.min(parts.saturating_sub(1));
    let image = Image { media: media.id, alt: media.alt.clone() };
    known.emit(media);
    sheet.edit(Edit::In { layer, change: Change::InsertImage { part, at: usize::MAX, image } });
}

#[cfg(test)]
mod tests {
    use domain::post::{Content, Part, Target};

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
