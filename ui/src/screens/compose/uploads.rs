//! Images and videos on their way into the program: chosen, pasted or dropped, read, and taken in; and those that are made of
//! others.

use std::rc::Rc;

use contract::changes::Undo;
use contract::library::{AddMedia, GetMedia};
use contract::looks::FitPhoto;
use contract::posts::{ImageTaken, ImportImage};
use contract::videos::{EncodeProgress, EncodeState, EncodeVideo};
use domain::id::MediaId;
use domain::media::Media;
use domain::post::Image;
use domain::text::film::VideoRoom;
use gloo_timers::callback::{Interval, Timeout};
pub use ui_state::screens::compose::uploads::{Action, Failure, Upload, UploadState, Uploads, dismiss};
use ui_state::screens::compose::uploads::{MAKING, STOPS, next};
use web_sys::File;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::desk::Sheet;
use super::edit::{Change, Edit, Layer};
use super::fitting::Order;
use super::swaps::{Swap, places};
use crate::backend::{call, call_for};
use crate::files::{BYTES_MAX, NoVideo, Stop, is_image, is_video, read_whole, send_video};
use crate::frame::context::Toaster;
use crate::i18n::Texts;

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
            match call(FitPhoto { media, fit, subject: None }).await {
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
    let persona = sheet.pipeline().draft().persona;
    call_for(persona, ImportImage { name: file.name(), data }).await.map(Some).map_err(Failure::Refused)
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
    let persona = sheet.pipeline().draft().persona;
    let read = send_video(&file, persona, false, &stop, progress).await;
    STOPS.with(|stops| stops.borrow_mut().remove(&id));
    let added = match read {
        // one that is in the library is described already
        Ok(read) if read.known.is_some() => described(&sheet, read.media.id).await,
        Ok(read) => {
            let add = AddMedia { media: vec![read.media.id], folder: String::new() };
            call_for(persona, add).await.map(|_| read.media)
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
                crate::screens::video_editor::show_warnings(&toaster, &made.warnings);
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

/// A file as the post's persona describes it.
async fn described(sheet: &Sheet, media: MediaId) -> Result<Media, contract::ApiError> {
    let persona = sheet.pipeline().draft().persona;
    let found = if persona.is_some() { call_for(persona, GetMedia { media }) } else { call(GetMedia { media }) };
    Ok(found.await?.media)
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
            match described(&sheet, media).await {
                Ok(found) => insert(&sheet, (layer, part), found, &known),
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
