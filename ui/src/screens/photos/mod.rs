//! Posts from phone photos: add them, and write one line about each group.

mod add;
mod aside;
mod folder;
mod group;

use std::rc::Rc;

use contract::personas::ListPersonas;
use contract::photo_groups::{AsideReason, GetPhotoFolder, ListPhotoGroups, PhotoProblem, SuggestPhotoLine};
use contract::reels::GetReel;
use contract::{ApiError, Code};
use domain::id::{DocumentId, PersonaId, PostId};
use yew::prelude::*;

use self::add::DropZone;
pub use self::add::{Uploading, use_upload};
pub use self::aside::AsidePhotos;
use self::folder::Folder;
use self::group::Group;
use crate::backend::use_query;
use crate::components::{Button, Dialog, Icon, Look, Menu, MenuItem, Notice, NoticeTone, Skeleton, view};
use crate::frame::context::use_toaster;
use crate::frame::persona::use_persona;
use crate::i18n::{Texts, use_texts};
use crate::later::OnDemand;
use crate::platform;
use crate::screens::assistant::job::use_job;
use crate::screens::assistant::{ChatPaste, Purpose, Who, WriterFailure, use_writer};
use crate::screens::reels::ReelDialog;

/// Groups that are shown at first, and with each "Show older photos".
const PAGE: usize = 8;

/// What was done, and the steps that undo it.
type Change = (String, Vec<u64>);

/// The engine words its own refusals in the user's language.
fn sentence(texts: &Texts, error: &ApiError) -> String {
    if error.code == Code::BadRequest && error.model.is_none() { error.message.clone() } else { texts.error(error) }
}

fn error_notice(texts: &Texts, error: Option<&ApiError>) -> Html {
    error.map(|error| html! { <Notice tone={NoticeTone::Bad}>{ sentence(texts, error) }</Notice> }).unwrap_or_default()
}

fn aside_label(texts: &Texts, reason: AsideReason) -> &'static str {
    match reason {
        AsideReason::Blurred => texts.photos.blurred(),
        AsideReason::Similar => texts.photos.similar(),
        AsideReason::Original => texts.photos.original(),
        _ => texts.photos.unused(),
    }
}

fn problem_notices(texts: &Texts, problems: &[PhotoProblem]) -> Html {
    let notice = |problem: &PhotoProblem| {
        let names = problem.names.join(", ") + if problem.files > problem.names.len() { ", …" } else { "" };
        html! {
            <Notice tone={NoticeTone::Warn}>
                <p><b>{ texts.photos.failed(problem.files, &names) }</b></p>
                <p>{ sentence(texts, &problem.error) }</p>
            </Notice>
        }
    };
    problems.iter().map(notice).collect()
}

/// Opens the dialog, after asking for which persona if that isn't clear.
#[component]
pub fn PhotosButton() -> Html {
    let (title, chosen) = (use_texts().photos.title(), use_persona());
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let open = use_state_eq(|| None::<PersonaId>);
    let show = |persona: Option<PersonaId>| open.setter().to_callback().reform(move |()| persona);
    let all = || personas.iter().map(|view| &view.persona);
    let items: Vec<_> = all().map(|one| MenuItem::emitting(one.text.name.clone(), show(Some(one.id)))).collect();
    let only = chosen.or(all().next().filter(|_| items.len() == 1).map(|one| one.id));
    html! {
        <>
            if only.is_some() {
                <Button id="open-photos" icon={Icon::Image} onclick={show(only).reform(|_: MouseEvent| ())}>{ title }</Button>
            } else if !items.is_empty() {
                <Menu label={title} trigger={Html::from(title)} {items} />
            }
            if let Some(persona) = *open { <PhotosDialog {persona} onclose={show(None)} /> }
        </>
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct DialogProps {
    pub persona: PersonaId,
    pub onclose: Callback<()>,
}

pub type PhotosDialog = OnDemand<LoadedPhotosDialog>;

#[component]
pub fn LoadedPhotosDialog(props: &DialogProps) -> Html {
    let texts = use_texts();
    html! {
        <Dialog open=true wide=true title={texts.photos.title()} onclose={props.onclose.clone()}>
            <Photos persona={props.persona} />
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
}

#[component]
pub fn Photos(&Props { persona }: &Props) -> Html {
    let texts = use_texts();
    let groups = use_query(ListPhotoGroups { persona: Some(persona), described: false });
    let count = use_state_eq(|| PAGE);
    let (toaster, last) = (use_toaster(), use_state_eq(|| None::<Change>));
    let ondone = {
        let (toaster, last) = (toaster.clone(), last.setter());
        Callback::from(move |(text, undo): Change| {
            toaster.done_in_steps(text.clone(), &undo);
            last.set(Some((text, undo)));
        })
    };
    // the group leaves the list when it becomes a draft, so its Reel's dialog is kept here
    let reel_post = use_state_eq(|| None::<PostId>);
    let show_reel = reel_post.setter().to_callback();
    // the dialog covers the toast
    let status = (*last).clone().map(|(text, undo)| {
        let onclick = move |_: MouseEvent| {
            undo.first().into_iter().for_each(|first| toaster.undo(*first));
            last.set(None);
            platform::focus_id(add::CHOOSE);
        };
        let actions = html! { <Button id="photos-undo" icon={Icon::Undo} {onclick}>{ texts.frame.undo() }</Button> };
        html! { <div class="photos-status"><Notice {actions}>{ text }</Notice></div> }
    });
    let body = view(&groups, html! { <Skeleton rows=2 /> }, |groups| {
        let shown = groups.get(..*count).unwrap_or(groups);
        let bare: Vec<_> = shown.iter().filter(|one| one.suggestion.is_empty()).map(|one| one.group).collect();
        let rows = shown.iter().enumerate().map(|(at, group)| {
            let next = shown.get(at + 1).or(shown.first().filter(|_| at > 0)).map(|next| next.group);
            html! { <Group key={group.group.to_string()} view={group.clone()} {next} ondone={ondone.clone()} onreel={show_reel.reform(Some)} /> }
        });
        let more = count.clone();
        html! {
            <>
                <Suggest {persona} groups={bare} />
                if !shown.is_empty() { <div>{ for rows }</div> }
                if groups.len() > shown.len() {
                    <Button look={Look::Quiet} onclick={move |_: MouseEvent| more.set(*more + PAGE)}>{ texts.photos.more() }</Button>
                }
            </>
        }
    });
    html! {
        <>
            <DropZone {persona} {ondone}>{ body }<Folder {persona} />{ status.unwrap_or_default() }</DropZone>
            if let Some(post) = *reel_post {
                <ReelDialog source={GetReel { post: Some(post), media: Vec::new() }} post={Some(post)} onclose={show_reel.reform(|()| None)} />
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct SuggestProps {
    persona: PersonaId,
    groups: Vec<DocumentId>,
}

#[derive(Clone, PartialEq)]
enum Way {
    Model,
    Paste { copies_at_once: bool },
    Failed(ApiError),
}

/// Asks the writer about one group after another. It takes a click, because the model may be a paid one elsewhere.
#[component]
fn Suggest(props: &SuggestProps) -> Html {
    let texts = use_texts();
    let persona = Some(props.persona);
    let writer = use_writer(Purpose::Image, persona);
    let queue = use_state_eq(Vec::<DocumentId>::new);
    let way = use_state_eq(|| Way::Model);
    let set_queue = queue.setter().to_callback();
    let set_way = way.setter().to_callback();
    let dialog = writer.dialog.clone();
    let Some((&group, rest)) = queue.split_first() else {
        let groups = props.groups.clone();
        let begin = Callback::from(move |who| {
            set_way.emit(if who == Who::Paste { Way::Paste { copies_at_once: false } } else { Way::Model });
            set_queue.emit(groups.clone());
        });
        return html! {
            <>
                if !props.groups.is_empty() {
                    <div class="row">
                        <Button id="suggest-lines" icon={Icon::Sparkle} onclick={move |_: MouseEvent| writer.with(begin.clone())}>{ texts.photos.suggest() }</Button>
                        <span class="sm muted">{ texts.photos.suggest_hint() }</span>
                    </div>
                }
                { dialog }
            </>
        };
    };
    let rest = rest.to_vec();
    let next = set_queue.reform(move |()| rest.clone());
    let step = match (*way).clone() {
        Way::Model => {
            let ondone = Callback::from(move |error: Option<ApiError>| match error {
                Some(error) => set_way.emit(Way::Failed(error)),
                None => next.emit(()),
            });
            html! { <Asking {group} {ondone} /> }
        }
        Way::Paste { copies_at_once } => {
            let request = Rc::new(SuggestPhotoLine { group, job: None, answer: None });
            html! { <ChatPaste<SuggestPhotoLine> key={group.to_string()} {request} ondone={next.reform(drop)} {copies_at_once} /> }
        }
        Way::Failed(error) => {
            let oncopy = set_way.reform(|()| Way::Paste { copies_at_once: true });
            html! { <WriterFailure {error} {persona} purpose={Purpose::Image} onretry={set_way.reform(|()| Way::Model)} {oncopy} /> }
        }
    };
    html! {
        <div class="row">
            <div class="grow">{ step }</div>
            <Button look={Look::Quiet} onclick={set_queue.reform(|_: MouseEvent| Vec::new())}>{ texts.frame.cancel() }</Button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct AskingProps {
    group: DocumentId,
    ondone: Callback<Option<ApiError>>,
}

#[component]
fn Asking(props: &AskingProps) -> Html {
    let texts = use_texts();
    let ondone = props.ondone.reform(|answer: Result<String, ApiError>| answer.err());
    let _progress =
        use_job(props.group, |group, job| SuggestPhotoLine { group: *group, job: Some(job), answer: None }, ondone);
    html! { <span class="sm" role="status">{ texts.photos.suggesting() }</span> }
}

#[derive(Properties, PartialEq)]
pub struct WaitingProps {
    pub persona: PersonaId,
    pub onopen: Callback<()>,
}

/// Nothing, unless photos wait for a line or the watched folder has a problem.
#[component]
pub fn WaitingPhotos(props: &WaitingProps) -> Html {
    let (t, persona) = (use_texts().photos, Some(props.persona));
    let groups = use_query(ListPhotoGroups { persona, described: false });
    let folder = use_query(GetPhotoFolder { persona });
    let folder = folder.data.as_deref().and_then(Option::as_ref);
    let (tone, text, label) = match groups.data.map_or(0, |groups| groups.len()) {
        0 if folder.is_none_or(|folder| folder.error.is_none() && folder.problems.is_empty()) => {
            return Html::default();
        }
        0 => (NoticeTone::Warn, t.folder_problem().to_owned(), t.folder()),
        count => (NoticeTone::Info, t.waiting(count), t.describe()),
    };
    let actions =
        html! { <Button icon={Icon::Image} onclick={props.onopen.reform(|_: MouseEvent| ())}>{ label }</Button> };
    html! { <Notice {tone} {actions}>{ text }</Notice> }
}
