//! Chooses a photo for a card: from the library, from a file, or none.

use contract::posts::ImportImage;
use contract::{ApiError, BadFile};
use domain::id::{MediaId, PersonaId};
use domain::media::MediaType;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::backend::{PersonaScope, call_for, use_action};
use crate::components::{Button, Icon, Look};
use crate::files;
use crate::frame::persona::use_persona;
use crate::i18n::use_texts;
use crate::later::OnDemand;
use crate::screens::compose::ShelfDialog;

const STILLS: &[MediaType] = &[MediaType::Jpeg, MediaType::Png, MediaType::Webp];

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// Whose photos. By default the chosen persona's.
    pub persona: Option<PersonaId>,
    /// There is a photo that can be taken off.
    pub may_remove: bool,
    pub onpick: Callback<Option<MediaId>>,
    pub onclose: Callback<()>,
}

pub async fn import_photo(file: web_sys::File, persona: Option<PersonaId>) -> Result<MediaId, ApiError> {
    if file.size() > files::BYTES_MAX {
        return Err(BadFile::ManyBytes.into());
    }
    let data = files::read_whole(&file, Callback::noop()).await.ok_or(BadFile::Damaged)?;
    Ok(call_for(persona, ImportImage { name: file.name(), data }).await?.media.id)
}

pub type PhotoPicker = OnDemand<LoadedPhotoPicker>;

#[component]
pub fn LoadedPhotoPicker(props: &Props) -> Html {
    let texts = use_texts();
    let chosen = use_persona();
    let persona = props.persona.or(chosen);
    let input = use_node_ref();
    let action = use_action();
    let onchange = {
        let action = action.clone();
        let onpick = props.onpick.clone();
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = files::files_of(input.files()).pop() else { return };
            input.set_value("");
            let onpick = onpick.clone();
            action.try_spawn(async move { import_photo(file, persona).await.map(|photo| onpick.emit(Some(photo))) });
        })
    };
    let browse = {
        let input = input.clone();
        Callback::from(move |_: MouseEvent| input.cast::<HtmlInputElement>().iter().for_each(|input| input.click()))
    };
    let actions = html! {
        <div class="row wrap grow">
            <Button id="photo-upload" icon={Icon::Folder} busy={action.is_busy()} onclick={browse}>{ texts.cards.upload() }</Button>
            if props.may_remove {
                <Button id="photo-remove" look={Look::Quiet} onclick={props.onpick.reform(|_: MouseEvent| None)}>{ texts.cards.remove_photo() }</Button>
            }
            if let Some(error) = action.error() { <span class="field-error" role="alert">{ texts.error(error) }</span> }
            <input ref={input} id="photo-file" type="file" class="hidden" accept="image/*" tabindex="-1" aria-hidden="true" {onchange} />
        </div>
    };
    let onpick = props.onpick.reform(|media: Vec<MediaId>| media.first().copied());
    html! {
        <ContextProvider<PersonaScope> context={PersonaScope(persona)}>
            <ShelfDialog open=true only={Some(STILLS)} photos=true {actions} {onpick} onclose={props.onclose.clone()} />
        </ContextProvider<PersonaScope>>
    }
}
