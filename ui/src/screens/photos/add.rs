//! Uploads dropped or chosen photos. It continues if the dialog closes.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;

use contract::photo_groups::{AddPhotos, PhotoProblem, PhotosAdded, ReadPhoto};
use contract::{ApiError, BadFile};
use domain::id::{MediaId, PersonaId};
use domain::media::Media;
use jiff::Timestamp;
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::{AsidePhotos, Change, aside_label, error_notice, problem_notices};
use crate::backend::{call, use_action};
use crate::components::{Button, Icon, Look};
use crate::files::{self, files_of, hang_over};
use crate::frame::writing;
use crate::i18n::use_texts;
use crate::platform;
use crate::screens::manual::UploadButton;

pub(super) const CHOOSE: &str = "photos-choose";
/// Each group shows the others.
const ASIDE_NAMED_MAX: usize = 12;

/// The files of a running upload. More can be dropped meanwhile.
#[derive(Default)]
struct Upload {
    queue: RefCell<VecDeque<File>>,
    done: Cell<usize>,
    all: Cell<usize>,
    read: RefCell<Vec<MediaId>>,
    result: RefCell<PhotosAdded>,
}

async fn read(file: &File) -> Result<MediaId, ApiError> {
    if file.size() > files::BYTES_MAX {
        return Err(BadFile::ManyBytes.into());
    }
    let data = files::read_whole(file, Callback::noop()).await.ok_or(BadFile::Damaged)?;
    let modified = Timestamp::from_millisecond(file.last_modified() as i64).ok();
    call(ReadPhoto { name: file.name(), data, modified }).await
}

impl Upload {
    fn push(&self, file: File) {
        if files::is_video(&file) {
            self.result.borrow_mut().videos += 1;
        } else if !file.name().to_lowercase().ends_with(".aae") {
            // an iPhone exports each photo's edits as such a file
            self.all.set(self.all.get() + 1);
            self.queue.borrow_mut().push_back(file);
        }
    }

    /// At most as many as one command takes, with the one that is under way.
    fn next(&self) -> Option<File> {
        if self.read.borrow().len() + 1 < Media::TOGETHER_MAX { self.queue.borrow_mut().pop_front() } else { None }
    }

    async fn read_all(&self, redraw: &UseForceUpdateHandle) {
        while let Some(file) = self.next() {
            match read(&file).await {
                Ok(id) => self.read.borrow_mut().push(id),
                Err(error) => PhotoProblem::add(&mut self.result.borrow_mut().problems, file.name(), error),
            }
            self.done.set(self.done.get() + 1);
            redraw.force_update();
        }
    }

    async fn run(&self, persona: PersonaId, redraw: &UseForceUpdateHandle) -> Result<(), ApiError> {
        while !self.queue.borrow().is_empty() {
            // the engine decodes two at once
            futures::future::join(self.read_all(redraw), self.read_all(redraw)).await;
            let command = AddPhotos { persona: Some(persona), read: self.read.take(), ..AddPhotos::default() };
            let reply = call(command).await?;
            let mut result = self.result.borrow_mut();
            result.added += reply.added;
            result.known += reply.known;
            result.aside.extend(reply.aside);
            result.undo.splice(..0, reply.undo);
        }
        Ok(())
    }
}

/// An upload of photos, for any place that takes them.
#[derive(Clone, PartialEq)]
pub struct Uploading {
    pub add: Callback<Vec<File>>,
    pub is_busy: bool,
    /// The progress, and what was left out.
    pub status: Html,
}

impl Uploading {
    /// For `dragenter` and `dragover`.
    pub fn accept() -> Callback<DragEvent> {
        Callback::from(|event: DragEvent| {
            if hang_over(&event) {
                event.prevent_default();
                // the library behind the dialog takes files too
                event.stop_propagation();
            }
        })
    }

    pub fn ondrop(&self) -> Callback<DragEvent> {
        let add = self.add.clone();
        Callback::from(move |event: DragEvent| {
            if hang_over(&event) {
                event.prevent_default();
                event.stop_propagation();
                add.emit(event.data_transfer().map(|data| files_of(data.files())).unwrap_or_default());
            }
        })
    }

    /// The hidden field that a button clicks.
    pub fn input(&self, id: &'static str) -> Html {
        let onchange = self.add.reform(|event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let files = files_of(input.files());
            // the same file may be chosen again
            input.set_value("");
            files
        });
        html! { <input type="file" class="hidden" {id} accept="image/*,.heic,.heif,.hif,.avif" multiple=true tabindex="-1" aria-hidden="true" {onchange} /> }
    }
}

#[hook]
pub fn use_upload(persona: PersonaId, ondone: Callback<Change>) -> Uploading {
    let texts = use_texts();
    let t = texts.photos;
    let (action, redraw) = (use_action(), use_force_update());
    let upload = use_memo((), |()| Upload::default());
    let add = {
        let (upload, action) = (upload.clone(), action.clone());
        Callback::from(move |files: Vec<File>| {
            let is_running = upload.all.get() > 0;
            if !is_running {
                upload.result.take();
            }
            files.into_iter().for_each(|file| upload.push(file));
            redraw.force_update();
            if is_running {
                return;
            }
            let (upload, redraw, ondone) = (upload.clone(), redraw.clone(), ondone.clone());
            action.try_spawn(async move {
                writing::tell_intake(true);
                let outcome = upload.run(persona, &redraw).await;
                writing::tell_intake(false);
                upload.queue.take();
                upload.all.set(0);
                upload.done.set(0);
                let result = upload.result.borrow().clone();
                if result.added > 0 {
                    ondone.emit((t.added(result.added), result.undo));
                }
                outcome
            });
        })
    };
    let (done, all, result) = (upload.done.get(), upload.all.get(), upload.result.borrow().clone());
    let aside = result.aside.iter().map(|one| format!("{} ({})", one.name, aside_label(texts, one.reason)));
    let mut aside: Vec<String> = aside.collect();
    if aside.len() > ASIDE_NAMED_MAX {
        aside.splice(ASIDE_NAMED_MAX.., ["…".to_owned()]);
    }
    let cancel = move |_: MouseEvent| {
        upload.queue.take();
        platform::focus_id(CHOOSE);
    };
    let status = html! {
        <>
            if all > 0 {
                <div class="row">
                    { progress(done, all, &texts.library.adding(done, all)) }
                    <Button look={Look::Quiet} onclick={cancel}>{ texts.frame.cancel() }</Button>
                </div>
            }
            if !aside.is_empty() { <p class="sm muted" role="status">{ t.aside_names(&aside.join(", ")) }</p> }
            if result.known > 0 { <p class="sm muted" role="status">{ t.known(result.known) }</p> }
            if result.videos > 0 { <p class="sm muted" role="status">{ t.videos(result.videos) }</p> }
            { problem_notices(texts, &result.problems) }
            { error_notice(texts, action.error()) }
        </>
    };
    Uploading { add, is_busy: all > 0, status }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    pub ondone: Callback<Change>,
    /// Photos can be dropped on these too.
    pub children: Html,
}

#[component]
pub fn DropZone(props: &Props) -> Html {
    let t = use_texts().photos;
    let photos = use_upload(props.persona, props.ondone.clone());
    html! {
        <div class="stack photos" ondragenter={Uploading::accept()} ondragover={Uploading::accept()} ondrop={photos.ondrop()}>
            <div class="row photos-drop">
                <div class="grow"><p><b>{ t.drop_here() }</b></p><p class="sm muted">{ t.how() }</p></div>
                <Button id={CHOOSE} icon={Icon::Image} onclick={|_: MouseEvent| platform::click("#photos-files")}>{ t.choose() }</Button>
                <UploadButton persona={Some(props.persona)} />
                { photos.input("photos-files") }
            </div>
            { photos.status.clone() }
            { props.children.clone() }
            <AsidePhotos persona={props.persona} only_described=true />
        </div>
    }
}

pub(super) fn progress(done: usize, all: usize, label: &str) -> Html {
    html! {
        <>
            <progress class="grow" max={all.to_string()} value={done.to_string()} aria-label={label.to_owned()} />
            <span class="sm num">{ label }</span>
        </>
    }
}
