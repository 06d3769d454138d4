//! Cards in a post: the toolbar's buttons, and the one on each image.

mod notices;

use std::collections::BTreeSet;
use std::rc::Rc;

use contract::image_cards::{CardRendered, CarouselProblem, FindCards, FoundCard, RenderCard, SplitIntoSlides};
use contract::library::{DeleteMedia, EditMedia, GetMedia};
use contract::looks::RenderDesign;
use contract::{ApiError, BadInput};
use domain::id::{AccountId, MediaId};
use domain::image_cards::{Source, Spot, persona_for, sizes_for};
use domain::media::{Media, MediaText};
use domain::post::Draft;
use gloo_timers::future::TimeoutFuture;
use ui_state::screens::cards::design::Design;
use ui_state::screens::cards::{ADD, CAROUSEL};
use yew::platform::spawn_local;
use yew::prelude::*;

pub use self::notices::{CardNotices, use_own_sizes};
use super::assist::Subject;
use super::desk::Sheet;
use super::edit::{Edit, Layer};
use super::part::ImageSlot;
use super::part::ImageTool;
use super::toolbar::Tool;
use crate::backend::{call, use_action, use_query_if};
use crate::components::Icon;
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::frame::persona::use_persona;
use crate::i18n::{Texts, use_texts};
use crate::screens::cards::{CardDialog, show_warnings};
use crate::screens::crop::can_be_cropped;
use crate::state::keys::Cmd;

/// How often an edited card looks whether its editor has closed.
const RETIRE_POLL_MS: u32 = 15_000;

fn draft_of(subject: &Subject) -> Draft {
    subject.sheet.pipeline().draft().clone()
}

const fn only(subject: &Subject) -> Option<AccountId> {
    match subject.layer {
        Layer::Base => None,
        Layer::Account(account) => Some(account),
    }
}

/// Writes a draft that shows the card, with an undo.
fn write(subject: &Subject, rendered: &CardRendered, draft: Draft) {
    rendered.files.iter().for_each(|file| subject.hands.known.emit(file.clone()));
    let slides = rendered.card.text.slides.len();
    subject.hands.edit.emit(Edit::Designed { draft: Box::new(draft), slides });
}

fn place(subject: &Subject, rendered: &CardRendered, spot: &Spot) {
    let mut draft = draft_of(subject);
    rendered.card.text.place(&mut draft, &subject.accounts, spot);
    write(subject, rendered, draft);
    subject.hands.focus.emit((spot.part, true));
}

/// Replaces the post's text with a carousel of it.
async fn make_carousel(subject: &Subject, texts: &'static Texts, toaster: &Toaster) -> Result<(), ApiError> {
    let (draft, accounts) = (draft_of(subject), &subject.accounts);
    let source = Source::of(&draft, accounts, only(subject));
    let Source { parts, url, limits } = source.clone();
    let split = call(SplitIntoSlides { parts, url, limits }).await?;
    toaster.say(texts.cards.making_carousel());
    let (persona, sizes) = (persona_for(&draft, accounts), sizes_for(&draft, accounts, split.slides.len()));
    let card = RenderCard { slides: split.slides, persona, sizes, ..RenderCard::default() };
    let rendered = call(RenderDesign { card, ..RenderDesign::default() }).await?;
    show_warnings(&rendered, texts, toaster);
    if split.shortened {
        toaster.point_out(texts.cards.shortened());
    }
    let mut draft = draft_of(subject);
    if Source::of(&draft, accounts, only(subject)) != source {
        // what was typed meanwhile isn't on the slides, so the text stays
        place(subject, &rendered, &Spot { only: only(subject), ..Spot::default() });
        return Ok(());
    }
    let unchanged = rendered.card.text.replace_text(&mut draft, accounts, only(subject));
    let unchanged = accounts.iter().filter(|account| unchanged.contains(&account.id));
    let networks: BTreeSet<&str> = unchanged.map(|account| account.network.name()).collect();
    if !networks.is_empty() {
        toaster.point_out(texts.cards.text_kept(&Vec::from_iter(networks).join(", ")));
    }
    write(subject, &rendered, draft);
    subject.hands.focus.emit((0, true));
    Ok(())
}

/// What the dialog opened with.
#[derive(Clone, PartialEq)]
struct Opened {
    start: Design,
    draft: Rc<Draft>,
    pasting: bool,
}

#[derive(Properties, PartialEq)]
pub struct ToolsProps {
    pub subject: Subject,
}

#[component]
pub fn CardTools(ToolsProps { subject }: &ToolsProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (opened, action, chosen) = (use_state_eq(|| None::<Opened>), use_action(), use_persona());
    let set_opened = opened.setter().to_callback();
    let part = |subject: &Subject, draft: &Draft| {
        (*subject.part.borrow()).min(subject.layer.content(draft).parts.len().saturating_sub(1))
    };
    let open = {
        let subject = subject.clone();
        set_opened.reform(move |pasting: bool| {
            let draft = draft_of(&subject);
            let text = subject.layer.content(&draft).parts.get(part(&subject, &draft)).map_or("", |part| &part.text);
            let start = Design::new(persona_for(&draft, &subject.accounts).or(chosen), text, None);
            Some(Opened { start, draft: Rc::new(draft), pasting })
        })
    };
    let carousel = {
        let (subject, open, action) = (subject.clone(), open.clone(), action.clone());
        move || {
            if subject.sheet.uploads().running().is_some() {
                return toaster.point_out(texts.compose.blocked_files());
            }
            if action.is_busy() {
                return;
            }
            let (subject, open, toaster) = (subject.clone(), open.clone(), toaster.clone());
            action.spawn(async move {
                let no_text = BadInput::Carousel { problem: CarouselProblem::NoText };
                match make_carousel(&subject, texts, &toaster).await {
                    Err(error) if error.input.as_deref() == Some(&no_text) => open.emit(true),
                    Err(error) => toaster.fail(&error),
                    Ok(()) => {}
                }
            });
        }
    };
    let add = Bound { cmd: Cmd::Own(&ADD), run: open.reform(|()| false), title: None };
    use_commands(vec![add, Bound::new(Cmd::Own(&CAROUSEL), carousel)]);
    let ondone = {
        let (subject, set_opened) = (subject.clone(), set_opened.clone());
        Callback::from(move |rendered: CardRendered| {
            set_opened.emit(None);
            let draft = draft_of(&subject);
            // a photo of the post that is now on the card isn't posted twice
            let photos = rendered.card.text.slides.iter().flat_map(domain::image_cards::Slide::photos);
            let replaces = photos.filter(|photo| subject.layer.content(&draft).pictures().any(|one| one == *photo));
            let spot = Spot { only: only(&subject), part: part(&subject, &draft), replaces: replaces.collect() };
            place(&subject, &rendered, &spot);
        })
    };
    html! {
        <>
            <Tool id="add-card" icon={Icon::Card} label={texts.cards.add_card()} cmd={Cmd::Own(&ADD)} />
            <Tool id="make-carousel" icon={Icon::Carousel} label={texts.cards.make_carousel()} cmd={Cmd::Own(&CAROUSEL)} />
            if let Some(Opened { start, draft, pasting }) = (*opened).clone() {
                <CardDialog {start} {pasting} {draft} post={subject.sheet.pipeline().post()} accounts={subject.accounts.clone()} {ondone} onclose={set_opened.reform(|()| None)} />
            }
        </>
    }
}

/// The photo, and the copies of it that other accounts show in its place.
async fn with_copies(draft: &Draft, photo: &Media, (part, index): (usize, usize)) -> BTreeSet<MediaId> {
    let original = photo.made_from.map_or(photo.id, |made| made.media);
    let versions = call(GetMedia { media: original }).await.map(|view| view.versions).unwrap_or_default();
    let contents = draft.targets.iter().filter_map(|target| target.variant.as_ref()).chain([&draft.base]);
    let in_place = contents.filter_map(|content| Some(content.parts.get(part)?.images.get(index)?.media));
    let copies = in_place.filter(|media| *media == original || versions.iter().any(|version| version.id == *media));
    copies.chain([photo.id]).collect()
}

/// Takes an edited card's old pictures out of the library, unless a post still shows one.
async fn retire(card: FoundCard) -> Result<(), ApiError> {
    let mut media = Vec::new();
    for picture in &card.card.text.pictures {
        if !crate::backend::call_for(None, GetMedia { media: picture.media }).await?.uses.is_empty() {
            return Ok(());
        }
        media.push(picture.media);
    }
    call(DeleteMedia { media }).await.map(drop)
}

#[derive(Properties, PartialEq)]
pub struct ButtonProps {
    pub slot: ImageSlot,
}

/// "Edit card" on a card, and "Add headline" on any other still image.
#[component]
pub fn CardButton(ButtonProps { slot }: &ButtonProps) -> Html {
    let (texts, subject, chosen) = (use_texts(), use_context::<Subject>(), use_persona());
    let found =
        use_query_if(subject.as_ref().map(|subject| FindCards { media: subject.sheet.pipeline().draft().images() }));
    let opened = use_state_eq(|| None::<Opened>);
    let set_opened = opened.setter().to_callback();
    let (Some(subject), Some(file), Some(cards)) = (subject, slot.file.clone().filter(can_be_cropped), found.data)
    else {
        return Html::default();
    };
    let card = cards.iter().find_map(|card| Some((card.clone(), card.slide_of(file.id)?)));
    let (editing, (part, index)) = (card.is_some(), (slot.part, slot.index));
    let stored = card.as_ref().map(|(found, _)| found.card.id);
    let onclick = {
        let (subject, card, photo) = (subject.clone(), card.clone(), file.id);
        // a card's alt text ends with its photo's description in the library
        let alt = Some(slot.image.alt.clone()).filter(|alt| !editing && file.alt.is_empty() && !alt.is_empty());
        let describe =
            alt.map(|alt| EditMedia { media: photo, text: MediaText { alt, ..file.text() }, base: Some(file.text()) });
        set_opened.reform(move |_: MouseEvent| {
            if let Some(describe) = describe.clone() {
                spawn_local(async { drop(call(describe).await) });
            }
            let draft = draft_of(&subject);
            let text = subject.layer.content(&draft).parts.get(part).map_or("", |part| &part.text);
            let start = match &card {
                Some((found, slide)) => Design::of(&found.card.text, *slide),
                None => Design::new(persona_for(&draft, &subject.accounts).or(chosen), text, Some(photo)),
            };
            Some(Opened { start, draft: Rc::new(draft), pasting: false })
        })
    };
    let ondone = {
        let (subject, set_opened) = (subject.clone(), set_opened.clone());
        Callback::from(move |rendered: CardRendered| {
            set_opened.emit(None);
            let (subject, card, file) = (subject.clone(), card.clone(), file.clone());
            spawn_local(async move {
                let draft = draft_of(&subject);
                let replaces = match &card {
                    // copies may have been made since the card was looked up
                    Some((old, _)) => {
                        let now = call(FindCards { media: draft.images() }).await.unwrap_or_default();
                        now.iter().find(|one| one.card.id == old.card.id).unwrap_or(old).files()
                    }
                    None => with_copies(&draft, &file, (part, index)).await,
                };
                place(&subject, &rendered, &Spot { only: only(&subject), part, replaces });
                if let Some((old, _)) = card.filter(|(old, _)| old.card.id != rendered.card.id) {
                    // undo can bring the old card back for as long as the post is open
                    while subject.sheet.post().and_then(Sheet::find).is_some() {
                        TimeoutFuture::new(RETIRE_POLL_MS).await;
                    }
                    drop(retire(old).await);
                }
            });
        })
    };
    let label = if editing { texts.cards.edit_card() } else { texts.cards.add_headline() };
    let class = if editing { "edit-card" } else { "add-headline" };
    html! {
        <>
            <ImageTool {class} text={label} icon={Icon::Card} label={texts.compose.of_image(label, index + 1)} {onclick} />
            if let Some(Opened { start, draft, .. }) = (*opened).clone() {
                <CardDialog {start} {stored} {draft} post={subject.sheet.pipeline().post()} accounts={subject.accounts.clone()} {ondone} onclose={set_opened.reform(|()| None)} />
            }
        </>
    }
}
