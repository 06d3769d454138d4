//! An option whose value is a file: a cover, a document or captions.

use contract::attachments::{ExportAttachment, ImportAttachment, SaveVideoFrame};
use contract::library::{FitImage, GetMedia};
use contract::posts::{GetImage, ImageSize, ImportImage};
use contract::{ApiError, BadFile};
use domain::id::MediaId;
use domain::media::{Fit, Media, MediaType};
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::frame_field::FramePicker;
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Icon, IconButton, Picture};
use crate::frame::context::use_frame;
use crate::screens::compose::ShelfDialog;
use crate::{files, platform};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub id: String,
    /// The label of the button that removes the file.
    pub remove: AttrValue,
    pub types: &'static [MediaType],
    pub bytes: u32,
    pub value: Option<MediaId>,
    /// Also true for a value that isn't a file's id.
    pub is_set: bool,
    /// Set if a frame of this video can become the image.
    pub video: Option<Media>,
    pub disabled: bool,
    pub onchange: Callback<Option<Media>>,
}

enum Source {
    File(File),
    Library(MediaId),
    Frame(SaveVideoFrame),
}

/// An image is converted and scaled down if the network needs that.
async fn obtain(source: Source, types: &[MediaType], bytes: u32) -> Result<Media, ApiError> {
    let is_image = types.contains(&MediaType::Jpeg);
    let media = match source {
        Source::Library(media) => call(GetMedia { media }).await?.media,
        Source::Frame(frame) => call(frame).await?.media,
        Source::File(file) if file.size() > files::BYTES_MAX => return Err(BadFile::ManyBytes.into()),
        Source::File(file) => {
            let (name, data) = (file.name(), files::read_whole(&file, Callback::noop()).await.unwrap_or_default());
            if is_image {
                call(ImportImage { name, data }).await?.media
            } else {
                call(ImportAttachment { name, data }).await?.media
            }
        }
    };
    if !is_image || (types.contains(&media.kind) && media.bytes <= bytes.into()) {
        return Ok(media);
    }
    let fit = Fit { kind: Some(MediaType::Jpeg), bytes: Some(bytes.min(Media::STILL_BYTES)), ..Fit::default() };
    Ok(call(FitImage { media: media.id, fit }).await?.media)
}

#[component]
pub fn FileField(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.fields;
    let (action, browsing) = (use_action(), use_state_eq(|| false));
    let (id, types, bytes) = (props.id.clone(), props.types, props.bytes);
    let take = {
        let (action, onchange) = (action.clone(), props.onchange.clone());
        Callback::from(move |source: Option<Source>| {
            let Some(source) = source else { return };
            let (onchange, toaster) = (onchange.clone(), toaster.clone());
            action.spawn(async move {
                match obtain(source, types, bytes).await {
                    Ok(media) => onchange.emit(Some(media)),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let onchange = take.reform(|event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let chosen = files::files_of(input.files()).into_iter().next();
        // the same file may be chosen again
        input.set_value("");
        chosen.map(Source::File)
    });
    let frames = props.video.clone().map(|video| {
        let media = video.id;
        let onpick = take.reform(move |at_ms| Some(Source::Frame(SaveVideoFrame { media, at_ms })));
        html! { <FramePicker id={format!("{id}-frame")} {video} needs_picture=true {onpick} /> }
    });
    let browse = |open: bool| {
        let browsing = browsing.setter();
        Callback::from(move |()| browsing.set(open))
    };
    let onpick =
        browse(false).reform(move |picked: Vec<MediaId>| take.emit(picked.first().copied().map(Source::Library)));
    let input = format!("#{id}-file");
    let choose = Callback::from(move |_: MouseEvent| platform::click(&input));
    let remove = props.onchange.reform(move |_: MouseEvent| {
        platform::focus_id(&id);
        None
    });
    let (accept, only) = match types {
        [MediaType::Pdf] => (".pdf,application/pdf", types),
        [MediaType::Srt] => (".srt,.vtt", types),
        _ => ("image/*,.heic,.heif,.avif", [MediaType::Jpeg, MediaType::Png, MediaType::Webp].as_slice()),
    };
    html! {
        <div class="option-list">
            if let Some(media) = props.value { <OptionFile {media} /> }
            if !props.disabled {
                <div class="row wrap">
                    <input id={format!("{}-file", props.id)} type="file" {accept} hidden=true {onchange} />
                    <Button id={props.id.clone()} busy={action.is_busy()} onclick={choose}>{ t.choose_file() }</Button>
                    { frames.unwrap_or_default() }
                    <IconButton icon={Icon::Library} label={t.choose_from_library()} onclick={browse(true).reform(|_: MouseEvent| ())} />
                    if props.is_set { <IconButton icon={Icon::Trash} label={props.remove.clone()} onclick={remove} /> }
                </div>
            }
            if *browsing { <ShelfDialog open=true {only} {onpick} onclose={browse(false)} /> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct FileProps {
    pub media: MediaId,
}

/// An image as itself; any other file as a link that opens it.
#[component]
pub fn OptionFile(&FileProps { media }: &FileProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.fields;
    let query = use_query(GetImage { media, size: ImageSize::Preview });
    let Some(file) = query.data.as_ref().and_then(|image| image.attachment.as_ref()) else {
        return html! { <span class="uncut option-picture"><Picture {media} alt={t.cover()} /></span> };
    };
    let onclick = move |_: MouseEvent| {
        let toaster = toaster.clone();
        spawn_local(async move {
            match call(ExportAttachment { media, open: true }).await {
                Ok(saved) => toaster.say(t.copy_saved(&saved.path)),
                Err(error) => toaster.fail(&error),
            }
        });
    };
    html! {
        <p class="option-file">
            <button type="button" class="text-link" title={t.open_copy()} {onclick}><bdi>{ &file.name }</bdi></button>
            if file.kind == MediaType::Pdf && file.frames > 0 { <span class="muted">{ " · " }{ t.pages(file.frames) }</span> }
        </p>
    }
}
