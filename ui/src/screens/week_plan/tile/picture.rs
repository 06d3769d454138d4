//! A post's pictures one at a time, and the ways to change them.

use contract::image_cards::FoundCard;
use contract::looks::{ChangePhoto, GetCardDesign, NextDesign, PictureChanged};
use contract::posts::{ImageSize, PostView};
use contract::week_plan::PlannedDraftView;
use contract::week_schedule::PostDetails;
use contract::{ApiError, Command};
use domain::document::reel::Reel;
use domain::id::{DocumentId, MediaId, PersonaId, PostId};
use domain::image_cards::Slide;
use domain::looks::Layout;
use domain::post::Image;
use ui_state::screens::looks::{ANOTHER_DESIGN, CHANGE_PHOTO, EDIT_WORDS, NEXT_SLIDE, PREVIOUS_SLIDE};
use web_sys::File;
use yew::prelude::*;

use super::photos::Photos;
use super::reel;
use super::words::Words;
use crate::backend::{Action, call, use_action, use_query};
use crate::components::{Glyph, Icon, Picture};
use crate::files;
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::i18n::{Texts, use_texts};
use crate::screens::cards::{FrameDialog, show_warnings};
use crate::screens::looks::{PhotoPicker, import_photo};
use crate::screens::reels::use_reel;
use crate::state::keys::Cmd;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Panel {
    Photos,
    AllPhotos,
    Words,
    Framing,
    Reel,
}

/// Changes the picture that is shown. The old one stays until the new one is drawn.
#[derive(Clone)]
struct Changer {
    post: PostId,
    persona: PersonaId,
    slide: usize,
    /// Which of the slide's photos.
    place: usize,
    choose_place: Callback<usize>,
    action: Action,
    toaster: Toaster,
    open: Callback<Option<Panel>>,
}

impl Changer {
    fn report(&self, changed: &PictureChanged, said: &'static str) {
        self.toaster.done_in_steps(said, &changed.undo);
        changed.card.iter().for_each(|card| show_warnings(card, self.toaster.texts, &self.toaster));
    }

    fn run<C: Command<Reply = PictureChanged>>(
        &self,
        said: &'static str,
        command: impl Future<Output = Result<C, ApiError>> + 'static,
    ) {
        self.open.emit(None);
        if self.action.is_busy() {
            return;
        }
        let this = self.clone();
        self.action.spawn(async move {
            match async { call(command.await?).await }.await {
                Ok(changed) => this.report(&changed, said),
                Err(error) => this.toaster.fail(&error),
            }
        });
    }

    fn next_design(&self) {
        self.run(self.toaster.texts.looks.design_changed(), std::future::ready(Ok(NextDesign { post: self.post })));
    }

    fn set_photo(&self, photo: Option<MediaId>) {
        let t = self.toaster.texts.looks;
        let said = if photo.is_some() { t.photo_changed() } else { t.photo_removed() };
        self.run(
            said,
            std::future::ready(Ok(ChangePhoto { post: self.post, photo, slide: self.slide, place: self.place })),
        );
    }

    fn use_file(&self, file: File) {
        if files::is_video(&file) {
            return self.toaster.complain(self.toaster.texts.post_tile.not_a_photo());
        }
        let Self { post, persona, slide, place, .. } = *self;
        let command = async move {
            Ok(ChangePhoto { post, photo: Some(import_photo(file, Some(persona)).await?), slide, place })
        };
        self.run(self.toaster.texts.looks.photo_changed(), command);
    }

    fn callback<T: 'static>(&self, run: impl Fn(&Self, T) + 'static) -> Callback<T> {
        let this = self.clone();
        Callback::from(move |value| run(&this, value))
    }

    /// For a panel that has made its change itself.
    fn closing(&self, said: &'static str) -> Callback<PictureChanged> {
        self.callback(move |this, changed: PictureChanged| {
            this.open.emit(None);
            this.report(&changed, said);
        })
    }
}

/// What the tile places.
pub struct Pictures {
    pub frame: Html,
    /// What the Reel or the card's photo lacks.
    pub hint: Html,
    /// Empty with fewer than two pictures.
    pub thumbnails: Html,
    /// `None` unless the picture is a card that may be edited.
    pub edit_words: Option<Callback<()>>,
    /// Set if the post's video is a Reel.
    pub reel: Option<Reel>,
    /// Opens the dialog that makes or edits the Reel. `None` if there is neither a Reel nor several pictures.
    pub open_reel: Option<Callback<()>>,
    /// `None` if no photo may be dropped on the post.
    pub use_file: Option<Callback<File>>,
}

pub fn images_of(draft: &PlannedDraftView, stored: Option<&PostView>) -> Vec<Image> {
    match stored {
        Some(stored) => stored.post.draft.base.parts.iter().flat_map(|part| &part.images).cloned().collect(),
        None => Vec::from_iter(draft.image.clone()),
    }
}

fn thumbnails(images: &[Image], shown: usize, show: &Callback<usize>, texts: &'static Texts) -> Html {
    let thumbnail = |(index, image): (usize, &Image)| {
        html! {
            <button type="button" tabindex="-1" aria-label={texts.post_tile.show_slide(index + 1)} aria-pressed={(index == shown).to_string()}
                onclick={show.reform(move |_: MouseEvent| index)}>
                <Picture media={image.media} alt="" size={ImageSize::Thumb} />
            </button>
        }
    };
    html! { if images.len() > 1 { <div class="planned-slides">{ for images.iter().enumerate().map(thumbnail) }</div> } }
}

fn tool(class: &'static str, icon: Icon, text: &'static str, run: &Callback<()>) -> Html {
    html! { <button type="button" class={classes!("planned-tool", class)} onclick={run.reform(|_: MouseEvent| ())}><Glyph {icon} /><span>{ text }</span></button> }
}

fn arrow(class: &'static str, icon: Icon, label: &'static str, run: &Callback<()>) -> Html {
    html! { <button type="button" class={classes!("planned-arrow", class)} aria-label={label} title={label} onclick={run.reform(|_: MouseEvent| ())}><Glyph {icon} /></button> }
}

#[derive(Properties, PartialEq)]
struct SmallPhotoProps {
    card: DocumentId,
    slide: usize,
}

/// For a slide whose photo is narrow. Says so unless its layout hides that.
#[component]
fn SmallPhoto(&SmallPhotoProps { card, slide }: &SmallPhotoProps) -> Html {
    let texts = use_texts();
    let design = use_query(GetCardDesign { card }).data;
    let design = design.as_deref().and_then(|card| card.designs.get(slide));
    // a darkened photo bears more enlarging
    let is_limited = design.is_some_and(|design| design.layout != Some(Layout::Backdrop));
    html! { if is_limited { <p class="sm muted planned-hint">{ texts.looks.small_photo() }</p> } }
}

/// The picture that is in view.
struct Shown<'a> {
    media: Option<MediaId>,
    card: Option<(&'a FoundCard, &'a Slide)>,
    /// The card's photo, or the original of the post's own.
    photo: Option<MediaId>,
    /// Which photo the plan suggests taking.
    shot: Option<&'a str>,
}

fn panel(which: Panel, shown: &Shown<'_>, anchor: NodeRef, changer: &Changer) -> Html {
    let t = changer.toaster.texts.post_tile;
    let Changer { post, persona, slide: index, .. } = *changer;
    let onclose = changer.open.reform(|()| None);
    let may_remove = shown.card.is_some() && shown.photo.is_some();
    let onpick = changer.callback(Changer::set_photo);
    match (which, shown.card) {
        (Panel::Photos, _) => {
            let onframe = (may_remove && changer.place == 0).then(|| changer.open.reform(|()| Some(Panel::Framing)));
            let onremove = may_remove.then(|| onpick.reform(|()| None));
            let onall = changer.open.reform(|()| Some(Panel::AllPhotos));
            let onfile = changer.callback(Changer::use_file);
            let on_card = Vec::from_iter(shown.card.iter().flat_map(|(_, slide)| slide.photos()));
            let has_room = shown.card.is_some_and(|(_, slide)| on_card.len() < slide.photos_max());
            html! { <Photos {persona} {on_card} {has_room} place={changer.place} onplace={changer.choose_place.clone()} current={shown.photo} shot={shown.shot.map(|shot| AttrValue::from(changer.toaster.texts.shots.suggestion(shot)))} {anchor} onpick={onpick.reform(Some)} {onfile} {onall} {onframe} {onremove} {onclose} /> }
        }
        (Panel::AllPhotos, _) => html! { <PhotoPicker persona={Some(persona)} {may_remove} {onpick} {onclose} /> },
        (Panel::Words, Some((_, slide))) => {
            html! { <Words {post} {index} slide={slide.clone()} {anchor} onchanged={changer.closing(t.words_changed())} {onclose} /> }
        }
        (Panel::Framing, Some((found, _))) => {
            let size = shown.media.and_then(|media| found.card.text.picture(media)).map(|picture| picture.size);
            html! { <FrameDialog {post} card={found.card.clone()} slide={index} {size} onchanged={changer.closing(t.photo_moved())} {onclose} /> }
        }
        (Panel::Reel, _) => reel::dialog(post, onclose),
        (Panel::Words | Panel::Framing, None) => Html::default(),
    }
}

/// `details` has all of the post's pictures, once it is loaded. The keys are bound while it `is_current`.
#[hook]
pub fn use_pictures(
    draft: &PlannedDraftView,
    details: Option<&PostDetails>,
    may_edit: bool,
    is_current: bool,
) -> Pictures {
    let (texts, _, toaster) = use_frame();
    let t = texts.post_tile;
    let anchor = use_node_ref();
    let action = use_action();
    let opened = use_state_eq(|| None::<Panel>);
    let open = opened.setter().to_callback();
    let chosen = use_state_eq(|| 0_usize);
    let show = chosen.setter().to_callback();
    let chosen_place = use_state_eq(|| 0_usize);
    let choose_place = chosen_place.setter().to_callback();

    let stored = details.map(|details| &details.view);
    let images = images_of(draft, stored);
    let count = images.len();
    let index = (*chosen).min(count.saturating_sub(1));
    let image = images.get(index);
    let media = image.map(|image| image.media);
    let cards = details.filter(|_| may_edit).map(|details| details.cards.as_slice()).unwrap_or_default();
    // the engine changes the first card, and a post's own photos only if it has none
    let first_card = images.iter().find_map(|image| cards.iter().find(|found| found.slide_of(image.media).is_some()));
    let slide = first_card.zip(media).and_then(|(found, media)| found.slide_of(media));
    let card = first_card.zip(slide).and_then(|(found, slide)| Some((found, found.card.text.slides.get(slide)?)));
    let file = stored.and_then(|stored| stored.media.iter().find(|file| Some(file.id) == media));
    let is_video = file.is_some_and(|file| file.kind.is_video() || file.kind.is_attachment());
    let reel = use_reel(media.filter(|_| is_video && count == 1));
    let place = card.map_or(0, |(_, slide)| (*chosen_place).min(slide.photos().count()).min(slide.photos_max() - 1));
    let photo = match card {
        Some((_, slide)) => slide.photos().nth(place),
        None => file.map(|file| file.made_from.map_or(file.id, |made| made.media)),
    };
    let takes_photo = may_edit && !is_video && (card.is_some() || first_card.is_none());
    let changer = Changer {
        post: draft.post,
        persona: draft.persona,
        slide: slide.unwrap_or(index),
        place,
        choose_place,
        action,
        toaster,
        open,
    };

    let is_known = image.is_none() || details.is_some();
    let pick = takes_photo.then(|| changer.open.reform(|()| Some(Panel::Photos)));
    let edit_words = card.filter(|_| may_edit).map(|_| changer.open.reform(|()| Some(Panel::Words)));
    let next_design = card.filter(|_| may_edit).map(|_| changer.callback(|this, ()| this.next_design()));
    let open_reel = (may_edit && (reel.is_some() || count > 1)).then(|| changer.open.reform(|()| Some(Panel::Reel)));
    let edit_reel = open_reel.clone().filter(|_| reel.is_some());
    let edit_any_words = edit_words.clone().or_else(|| edit_reel.clone());
    let next = (count > 1).then(|| show.reform(move |()| (index + 1) % count));
    let previous = (count > 1).then(|| show.reform(move |()| (index + count - 1) % count));
    let keys = [
        (&CHANGE_PHOTO, &pick),
        (&ANOTHER_DESIGN, &next_design),
        (&EDIT_WORDS, &edit_any_words),
        (&NEXT_SLIDE, &next),
        (&PREVIOUS_SLIDE, &previous),
    ];
    let bound =
        keys.into_iter().filter_map(|(key, run)| Some(Bound { cmd: Cmd::Own(key), run: run.clone()?, title: None }));
    use_commands(bound.filter(|_| is_current).collect());

    let onclick = edit_words.as_ref().or(pick.as_ref()).map(|run| run.reform(|_: MouseEvent| ()));
    let shot = draft.topic.shot.as_ref().filter(|_| photo.is_none() && !draft.edited);
    let shot = shot.map(|shot| if shot.what.is_empty() { shot.how.as_str() } else { shot.what.as_str() });
    let shown = Shown { media, card, photo, shot };
    let is_busy = changer.action.is_busy();
    let is_narrow = details.zip(photo).is_some_and(|(details, photo)| details.narrow_photos.contains(&photo));
    let frame = html! {
        <div ref={anchor.clone()} class={classes!("planned-frame", image.is_none().then_some("bare"))} aria-busy={is_busy.then_some("true")}>
            if let Some((reel, image)) = reel.as_ref().zip(image) {
                { reel::player(reel, &image.alt) }
            } else if let Some(image) = image {
                <div class={classes!("planned-picture", edit_words.is_some().then_some("editable"))} title={edit_words.is_some().then(|| t.edit_words())} {onclick}>
                    <Picture media={image.media} alt={image.alt.clone()} />
                </div>
            }
            if let Some((next, previous)) = next.as_ref().zip(previous.as_ref()) {
                <span class="planned-count num" role="status">{ t.slide(index + 1, count) }</span>
                { arrow("previous", Icon::Left, t.previous_slide(), previous) }
                { arrow("next", Icon::Right, t.next_slide(), next) }
            }
            <div class="planned-tools">
                if let Some(pick) = pick.as_ref().filter(|_| is_known) {
                    { tool("change-photo", Icon::Image, if photo.is_some() { texts.looks.change_photo() } else { t.add_photo() }, pick) }
                }
                if let Some(run) = &next_design { { tool("another-design", Icon::Refresh, texts.looks.another_design(), run) } }
                if let Some(run) = &edit_reel { { tool("edit-reel", Icon::Compose, texts.reels.edit(), run) } }
            </div>
            if let Some(which) = *opened { { panel(which, &shown, anchor, &changer) } }
        </div>
    };
    let hint = html! {
        if reel.as_ref().is_some_and(|reel| reel.is_silent) {
            { reel::silence(edit_reel.as_ref(), texts) }
        } else if let Some((found, _)) = card.filter(|(_, slide)| is_narrow && slide.more_photos.is_empty()) {
            <SmallPhoto card={found.card.id} slide={changer.slide} />
        }
    };
    Pictures {
        frame,
        hint,
        thumbnails: thumbnails(&images, index, &show, texts),
        edit_words,
        reel,
        open_reel,
        use_file: takes_photo.then(|| changer.callback(Changer::use_file)),
    }
}
