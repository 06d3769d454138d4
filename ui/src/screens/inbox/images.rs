//! A reply's images.

use contract::library::GetMedia;
use contract::replies::ImportReplyImage;
use domain::id::{ConversationId, MediaId};
use domain::media::Media;
use domain::post::Image;
use web_sys::{File, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::draft::Draft;
use super::keys::{self, bind};
use super::{clicked, setter};
use crate::backend::call;
use crate::components::{Icon, IconButton, Picture, TextInput};
use crate::frame::context::{Toaster, use_commands, use_frame, use_toaster};
use crate::i18n::InboxReplyTexts;
use crate::screens::compose::ShelfDialog;
use crate::{files, platform};

fn attach(draft: &Draft, media: Media, max: usize, toaster: &Toaster) {
    if draft.latest().images.len() < max {
        draft.edit(|draft| draft.images.push(Image { media: media.id, alt: media.alt }));
    } else {
        toaster.point_out(toaster.texts.inbox_reply.image_limit(max));
    }
}

async fn import(file: &File, conversation: ConversationId, t: &InboxReplyTexts) -> Result<Media, String> {
    let unusable = || t.unusable_image(&file.name());
    if !files::is_image(file) || file.size() > files::BYTES_MAX {
        return Err(unusable());
    }
    let data = files::read_whole(file, Callback::noop()).await.ok_or_else(unusable)?;
    call(ImportReplyImage { conversation, name: file.name(), data })
        .await
        .map(|taken| taken.media)
        .map_err(|error| t.root().error(&error))
}

/// Whether files are being read, and what attaches some.
#[hook]
pub fn use_import(draft: &Draft, max: usize) -> (bool, Callback<Vec<File>>) {
    let (toaster, redraw, running) = (use_toaster(), use_force_update(), use_mut_ref(|| 0_u32));
    let (draft, is_running) = (draft.clone(), *running.borrow() > 0);
    let add = Callback::from(move |chosen: Vec<File>| {
        let (draft, toaster, redraw, running) = (draft.clone(), toaster.clone(), redraw.clone(), running.clone());
        spawn_local(async move {
            for file in chosen {
                *running.borrow_mut() += 1;
                redraw.force_update();
                match import(&file, draft.conversation(), &toaster.texts.inbox_reply).await {
                    Ok(media) => attach(&draft, media, max, &toaster),
                    Err(reason) => toaster.complain(reason),
                }
                *running.borrow_mut() -= 1;
                redraw.force_update();
            }
        });
    });
    (is_running, add)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub draft: Draft,
    pub max: usize,
    pub onfiles: Callback<Vec<File>>,
}

#[component]
pub fn ImageButtons(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.inbox_reply;
    let browsing = use_state_eq(|| false);
    let [browse, onclose] = [true, false].map(|open| setter(&browsing).reform(move |()| open));
    let choose = Callback::from(|()| platform::click("#inbox-file"));
    use_commands(vec![bind(keys::IMAGE, choose.clone()), bind(keys::LIBRARY, browse.clone())]);
    let onchange = props.onfiles.reform(|event: Event| {
        let input = event.target_unchecked_into::<HtmlInputElement>();
        let chosen = files::files_of(input.files());
        // the same file may be chosen again
        input.set_value("");
        chosen
    });
    let (draft, max) = (props.draft.clone(), props.max);
    let onpick = onclose.reform(move |picked: Vec<MediaId>| {
        let (draft, toaster) = (draft.clone(), toaster.clone());
        spawn_local(async move {
            for media in picked {
                match call(GetMedia { media }).await {
                    Ok(found) => attach(&draft, found.media, max, &toaster),
                    Err(error) => toaster.fail(&error),
                }
            }
        });
    });
    html! {
        <>
            <input id="inbox-file" type="file" accept="image/*,.heic,.heif,.avif" multiple=true hidden=true {onchange} />
            <IconButton icon={Icon::Image} label={t.add_image()} onclick={clicked(&choose)} />
            <IconButton icon={Icon::Library} label={t.add_from_library()} onclick={clicked(&browse)} />
            if *browsing { <ShelfDialog open=true {onpick} {onclose} /> }
        </>
    }
}

pub fn attached(draft: &Draft, notice: Option<&str>, t: &InboxReplyTexts) -> Html {
    let images = draft.content.images.iter().enumerate().map(|(index, image)| {
        let oninput = draft.on(move |draft, alt: String| {
            if let Some(image) = draft.images.get_mut(index) {
                image.alt = alt;
            }
        });
        let media = image.media;
        let onclick = draft.on(move |draft, _: MouseEvent| draft.images.retain(|image| image.media != media));
        html! {
            <li class="row">
                <span class="inbox-image"><Picture {media} alt="" /></span>
                <TextInput id={format!("inbox-alt-{index}")} class="grow" label={t.alt()} placeholder={t.alt()} value={image.alt.clone()} {oninput} />
                <IconButton icon={Icon::Cross} label={t.remove_image()} {onclick} />
            </li>
        }
    });
    html! {
        if !draft.content.images.is_empty() {
            <ul class="inbox-images">{ for images }</ul>
            if let Some(notice) = notice { <p class="sm muted">{ notice }</p> }
        }
    }
}
