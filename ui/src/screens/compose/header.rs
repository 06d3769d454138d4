//! The header: what the post is called, whether it is stored, when it goes out, and the next step.

use std::rc::Rc;

use contract::accounts::ListAccounts;
use contract::posts::{CreatePost, DeletePost};
use contract::queues::ListQueues;
use contract::series::SeriesView;
use domain::id::{AccountId, PersonaId};
use domain::mutation::PostsChange;
use domain::post::PostStatus;
use domain::schedule::Schedule;
use jiff::Timestamp;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::audience::AudienceTime;
use super::choice::{Choice, Reading};
use super::days::{asking_before_move, use_manual_stop};
use super::desk::{Sheet, Wish, use_sheet, wish, wish_for};
use super::edit::Edit;
use super::history::History;
use super::host::Hosted;
use super::picker::{Picker, label};
use super::present::PresentPeople;
use super::primary::{Primary, is_locked, primary};
use super::save::{Act, Event};
use super::save_line::SaveLine;
use crate::backend::{call, use_query};
use crate::components::policies::PolicyWarnings;
use crate::components::{
    Bar, Button, Dialog, Glyph, Icon, IconButton, Look, Menu, MenuItem, Status, TextInput, UnlessPosted,
};
use crate::frame::bring::{BringDialog, use_bringable};
use crate::frame::context::{Bound, Toaster, use_commands, use_frame};
use crate::frame::team::{use_reads_only, use_team};
use crate::frame::type_ahead;
use crate::platform;
use crate::route::{Route, use_go};
use crate::screens::client_review::{UnlessStopped, use_client_standing};
use crate::screens::queues::NewQueueDialog;
use crate::screens::trash::{self, DeleteDialog};
use crate::state::keys::Cmd;
use crate::state::rhythm::Rhythm;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sheet: Rc<Sheet>,
    pub schedule: Option<Schedule>,
    /// What it is one of.
    pub series: Option<SeriesView>,
    /// Who speaks; empty for nobody.
    pub persona: AttrValue,
    /// Whose post it is and where it goes: what queues ask for.
    pub belongs: Belongs,
    pub status: PostStatus,
    /// What stands there is what was signed off, as far as those are asked who have to agree.
    pub signed: bool,
    /// Somebody has to agree before it goes out.
    pub asks: bool,
    /// It is on hold.
    pub held: bool,
    /// It was stored at least once.
    pub exists: bool,
    /// Something is being done with it.
    pub acting: bool,
    /// The name as written.
    pub name: AttrValue,
    /// Which computers have to be awake when it is due; empty if that is nobody's care.
    pub awake: AttrValue,
    /// Why it cannot be scheduled now.
    pub blocked: Option<AttrValue>,
    /// Shows the first reason.
    pub on_blocked: Callback<()>,
    /// Another time is chosen, or none.
    pub on_time: Callback<Option<Timestamp>>,
}

/// What decides which queues take a post.
#[derive(Debug, Clone, PartialEq)]
pub struct Belongs {
    pub persona: Option<PersonaId>,
    pub audience: Option<domain::id::DocumentId>,
    pub accounts: Rc<Vec<AccountId>>,
}

#[component]
pub fn Header(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.compose;
    let go = use_go();
    let hosted = use_context::<Hosted>();
    let (show, leave) = match &hosted {
        Some(hosted) => (hosted.show.clone(), hosted.host.on_close.clone()),
        None => (go.reform(|post| Route::Post { post }), go.reform(|()| Route::Today)),
    };
    let schedule = props.schedule.clone();
    let wished = props.sheet.wished();
    let choice = use_state(|| Choice::known(schedule.as_ref(), wished.as_ref()));
    let rhythm = use_state_eq(Rhythm::default);
    let open = use_state(|| false);
    let naming = use_state(|| false);
    let confirming = use_state(|| false);
    let history = use_state_eq(|| false);
    let bringing = use_state_eq(|| false);
    let deleting = use_state_eq(|| false);
    let new_queue = use_state_eq(|| false);
    let bringable = !use_bringable().is_empty();
    {
        // what was scheduled, moved or unscheduled, here or elsewhere
        let (choice, rhythm, wished) = (choice.clone(), rhythm.setter(), wished.clone());
        use_effect_with(schedule.clone(), move |schedule| {
            rhythm.set(Rhythm::default());
            choice.set(Choice::known(schedule.as_ref(), wished.as_ref()));
        });
    }
    let chosen = (*choice).as_ref().and_then(Choice::when);
    // the full screen starts with the time and the accounts that were chosen in the panel
    let onexpand = {
        let (sheet, go, belongs) = (props.sheet.clone(), go.clone(), props.belongs.clone());
        let when = chosen.clone().filter(|_| props.status == PostStatus::Draft);
        Callback::from(move |_: MouseEvent| {
            match (sheet.post(), when.clone()) {
                (Some(post), Some(when)) => wish_for(post, when),
                (None, Some(when)) => {
                    wish(Wish { when, persona: belongs.persona, accounts: belongs.accounts.to_vec() })
                }
                (_, None) => {}
            }
            go.emit(sheet.post().map_or(Route::Compose, |post| Route::Post { post }));
        })
    };
    {
        let at = chosen.as_ref().and_then(|when| Schedule::resolve(when.local, &when.zone, when.fold).ok());
        let at = at.map(|(schedule, _)| schedule.at);
        use_effect_with((at, props.on_time.clone()), |(at, on_time)| on_time.emit(*at));
    }
    let step = primary(props.status, props.signed, schedule.as_ref(), chosen.as_ref());
    let reads_only = use_reads_only(props.belongs.persona);
    let locked = is_locked(props.status) || reads_only;

    let pick = {
        let (open, choice, schedule) = (open.clone(), choice.clone(), schedule.clone());
        let (now, zone) = (clock.now, clock.zone_name.clone());
        Callback::from(move |()| {
            if choice.is_none() {
                choice.set(Some(Choice::start(schedule.as_ref(), now, &zone)));
            }
            open.set(true);
        })
    };
    // a time that was only looked at is nobody's decision
    let forget = {
        let (open, choice, schedule, rhythm) = (open.clone(), choice.clone(), schedule.clone(), rhythm.setter());
        Callback::from(move |()| {
            open.set(false);
            rhythm.set(Rhythm::default());
            choice.set(Choice::known(schedule.as_ref(), wished.as_ref()));
        })
    };
    // what stands in the way, shown instead of what was asked for
    let obstacle = props.blocked.clone().map(|reason| {
        let (on_blocked, toaster) = (props.on_blocked.clone(), toaster.clone());
        Callback::from(move |()| {
            toaster.point_out(reason.to_string());
            on_blocked.emit(());
        })
    });
    use_effect_with((props.blocked.clone(), toaster.clone()), |(reason, toaster)| {
        let (reason, toaster) = (reason.clone(), toaster.clone());
        move || reason.iter().for_each(|reason| toaster.withdraw(reason))
    });
    let ask = {
        let (sheet, obstacle, is_hosted) = (props.sheet.clone(), obstacle.clone(), hosted.is_some());
        Callback::from(move |act: Act| match &obstacle {
            Some(show) => show.emit(()),
            None => {
                sheet.tell(Event::Asked(act));
                leave_text(&sheet, is_hosted);
            }
        })
    };
    let schedule_now = {
        let choice = choice.clone();
        let open = open.clone();
        let pick = pick.clone();
        let ask = asking_before_move(props.sheet.post().filter(|_| schedule.is_some()), &ask, &forget);
        let rhythm = (*rhythm).clone();
        let clock = clock.clone();
        Callback::from(move |()| match choice.as_ref() {
            Some(chosen) if matches!(chosen.read(clock.now, &clock.zone_name), Reading::Ready(_)) => {
                let Some(when) = chosen.when() else { return };
                match rhythm.rule(when.local.date()) {
                    Some(rule) => {
                        open.set(false);
                        ask.emit(Act::Repeat { rule, when });
                    }
                    None if rhythm.is_once() => {
                        open.set(false);
                        ask.emit(Act::Schedule(when));
                    }
                    // something of it is missing
                    None => pick.emit(()),
                }
            }
            _ => pick.emit(()),
        })
    };
    let again = {
        let (sheet, toaster) = (props.sheet.clone(), toaster.clone());
        Callback::from(move |()| {
            let (draft, toaster, show) = (sheet.pipeline().draft().clone(), toaster.clone(), show.clone());
            spawn_local(async move {
                match call(CreatePost { draft }).await {
                    Ok(written) => {
                        toaster.done(t.said_duplicated(), &written);
                        show.emit(written.post);
                    }
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let forward: Callback<()> = match step {
        // first what stands in the way: the picker would lie over it
        Primary::PickTime => obstacle.clone().unwrap_or_else(|| pick.clone()),
        Primary::Schedule | Primary::Move => schedule_now.clone(),
        Primary::SignOff => ask.reform(|()| Act::SignOff),
        Primary::Again => again.clone(),
        Primary::Decide => super::jobs::show(hosted.as_ref().map(|hosted| hosted.on_preview.clone())),
        Primary::Waits => pick.clone(),
    };
    let deleted = {
        let (deleting, sheet, leave) = (deleting.setter(), props.sheet.clone(), leave.clone());
        Callback::from(move |gone: bool| {
            deleting.set(false);
            if gone {
                sheet.discard();
                leave.emit(());
            }
        })
    };
    let delete = {
        let (sheet, toaster, deleted) = (props.sheet.clone(), toaster.clone(), deleted.clone());
        let (deleting, asks) = (deleting.setter(), trash::may_be_live(props.status));
        Callback::from(move |()| {
            if asks {
                return deleting.set(true);
            }
            if let Some(post) = sheet.post() {
                toaster.run_saying(DeletePost { post }, move |answer| trash::deleted(texts, t.said_deleted(), answer));
            }
            deleted.emit(true);
        })
    };
    let unschedule = {
        let (sheet, open) = (props.sheet.clone(), open.clone());
        Callback::from(move |()| {
            open.set(false);
            sheet.tell(Event::Asked(Act::Unschedule));
        })
    };
    let bring = {
        let bringing = bringing.setter();
        Callback::from(move |()| bringing.set(true))
    };
    let brought = {
        let (bringing, sheet) = (bringing.setter(), props.sheet.clone());
        Callback::from(move |gone: bool| {
            bringing.set(false);
            if gone {
                sheet.discard();
                leave.emit(());
            }
        })
    };
    let look_back = {
        let history = history.setter();
        Callback::from(move |()| history.set(true))
    };
    let confirm = obstacle.unwrap_or_else(|| {
        let confirming = confirming.clone();
        Callback::from(move |()| confirming.set(true))
    });
    let waiting = props.status.is_ahead();
    let queues = use_query(ListQueues {}).data;
    let Belongs { persona, accounts, .. } = &props.belongs;
    let in_a_queue = props.status == PostStatus::Draft
        && queues.iter().flat_map(|all| all.iter()).any(|queue| queue.takes(*persona, accounts));
    let queue = ask.reform(|()| Act::Queue);
    let needs_a_queue = props.status == PostStatus::Draft && queues.is_some() && !in_a_queue && !reads_only;
    let set_up_queue = new_queue.setter().to_callback().reform(|()| true);
    let exists = props.exists;

    let hold = (props.held || waiting || props.status == PostStatus::YourTurn)
        .then(|| holding(&props.sheet, props.held, &toaster))
        .flatten();

    let mut bound = Vec::new();
    if !reads_only {
        let forward = forward.clone();
        bound.push(Bound::new(Cmd::ComposeSchedule, move || forward.emit(())));
    }
    let mut items = Vec::new();
    let mut offer = |cmd: Cmd, icon: Icon, danger: bool, run: &Callback<()>| {
        let (for_key, for_menu) = (run.clone(), run.clone());
        bound.push(Bound::new(cmd, move || for_key.emit(())));
        let item = MenuItem::new(texts.command(cmd), move || for_menu.emit(())).icon(icon);
        items.push(if danger { item.danger() } else { item });
    };
    if !locked && props.status != PostStatus::Unsure {
        offer(Cmd::ComposePickTime, Icon::Clock, false, &pick);
        if !props.held {
            offer(Cmd::ComposePublishNow, Icon::Send, false, &confirm);
        }
    }
    if in_a_queue && !reads_only {
        offer(Cmd::ComposeQueue, Icon::Queue, false, &queue);
    }
    if props.status.is_in_review() && !props.signed && !reads_only {
        offer(Cmd::ComposeSignOff, Icon::Signed, false, &ask.reform(|()| Act::SignOff));
    }
    if let Some(hold) = hold.filter(|_| !reads_only) {
        offer(Cmd::ComposeHold, Icon::Hold, false, &hold);
    }
    if waiting && !reads_only {
        offer(Cmd::ComposeUnschedule, Icon::Undo, false, &unschedule);
    }
    if exists {
        offer(Cmd::ComposeHistory, Icon::Clock, false, &look_back);
    }
    if exists && !reads_only {
        offer(Cmd::ComposeDuplicate, Icon::Copy, false, &again);
        if bringable {
            offer(Cmd::ComposeBring, Icon::Team, false, &bring);
        }
        offer(Cmd::ComposeDelete, Icon::Trash, true, &delete);
    }
    if needs_a_queue {
        bound.push(Bound {
            cmd: Cmd::ComposeQueue,
            run: set_up_queue.clone(),
            title: Some(texts.queues.set_up().into()),
        });
    }
    use_commands(bound);

    // beside the main button: every way in which the post can go out
    let open_to_send = !locked && props.status != PostStatus::Unsure;
    let ways: Vec<MenuItem> = [
        (open_to_send && !props.held, t.publish_now(), Icon::Send, &confirm),
        (in_a_queue && !reads_only, texts.queues.next_free(), Icon::Queue, &queue),
        (needs_a_queue, texts.queues.set_up(), Icon::Queue, &set_up_queue),
        (open_to_send, t.pick_time(), Icon::Clock, &pick),
    ]
    .into_iter()
    .filter(|(offered, ..)| *offered)
    .map(|(_, text, icon, run)| MenuItem { run: run.clone(), ..MenuItem::new(text, || ()).icon(icon) })
    .collect();

    let together = use_team().is_some();
    let rename = {
        let naming = naming.clone();
        Callback::from(move |_: MouseEvent| naming.set(true))
    };
    let beside = html! {
        <>
            if !locked { <IconButton icon={Icon::Compose} label={t.rename()} onclick={rename} /> }
            if exists { <UnlessStopped post={props.sheet.post().filter(|_| props.status == PostStatus::Scheduled)}><UnlessPosted post={props.sheet.post()}><Status status={props.status} /></UnlessPosted></UnlessStopped> }
            if let (true, Some(post)) = (together, props.sheet.post()) { <PresentPeople {post} /> }
        </>
    };
    let time_label = (*choice).as_ref().map_or_else(|| t.pick_time().to_owned(), |choice| label(choice, &clock, texts));
    let is_your_turn = props.status == PostStatus::YourTurn;
    let days_stop = use_manual_stop(props.sheet.post().filter(|_| is_your_turn));
    let (word, icon) = match step {
        Primary::PickTime | Primary::Schedule => (t.schedule(), None),
        Primary::Move => (t.move_to(), None),
        Primary::SignOff => (t.sign_off(), None),
        Primary::Waits => (t.change_time(), None),
        Primary::Decide if is_your_turn && days_stop.is_none() => (texts.today.post_by_hand(), None),
        Primary::Decide => (t.decide(), None),
        Primary::Again => (t.write_again(), Some(Icon::Copy)),
    };
    let is_scheduling = matches!(step, Primary::PickTime | Primary::Schedule);
    let word = hosted
        .as_ref()
        .and_then(|hosted| hosted.host.primary.clone())
        .filter(|_| is_scheduling)
        .unwrap_or_else(|| word.into());
    let more = html! {
        if !items.is_empty() {
            <Menu label={t.more()} trigger={html! { <Glyph icon={Icon::More} /> }} {items} class={classes!("btn", "quiet", "icon-only")} end=true />
        }
    };
    let go_look = if step == Primary::Waits { Look::Plain } else { Look::Go };
    let toggle = {
        let (open, pick) = (open.clone(), pick.clone());
        Callback::from(move |_: MouseEvent| if *open { open.set(false) } else { pick.emit(()) })
    };
    let sub = html! {
        <>
            <SaveLine sheet={props.sheet.clone()} persona={props.persona.clone()} />
            if let Some(schedule) = &props.schedule { <AudienceTime persona={props.belongs.persona} audience={props.belongs.audience} at={schedule.at} /> }
        </>
    };
    html! {
        <>
            <TitleBar sheet={props.sheet.clone()} {beside} {sub} {more} {onexpand}>
                if in_a_queue && !reads_only && step == Primary::PickTime && hosted.is_none() {
                    <Button id="queue-post" icon={Icon::Queue} keys={Cmd::ComposeQueue} onclick={queue.reform(|_: MouseEvent| ())}>{ texts.queues.next_free() }</Button>
                }
                if !locked && props.status != PostStatus::Unsure && step != Primary::Waits {
                    <Button id="pick-time" icon={Icon::Clock} onclick={toggle.clone()}>{ &time_label }</Button>
                }
                if !reads_only {
                    <div class="split-button">
                        if step == Primary::Waits {
                            <Button id="pick-time" icon={Icon::Clock} onclick={toggle}>{ &time_label }</Button>
                        } else {
                            <Button id="compose-go" look={go_look} {icon} keys={Cmd::ComposeSchedule} busy={props.acting} title={props.blocked.clone()} onclick={forward.reform(|_: MouseEvent| ())}>{ word }</Button>
                        }
                        if !ways.is_empty() {
                            <Menu label={t.send_options()} trigger={html! { <Glyph icon={Icon::Down} /> }} items={ways} class={classes!("btn", "icon-only", (go_look == Look::Go).then_some("go"))} end=true />
                        }
                    </div>
                }
            </TitleBar>
            if let (true, Some(chosen)) = (*open, (*choice).clone()) {
                <div class="picker-anchor">
                    <div class="menu-veil" onclick={forget.reform(|_: MouseEvent| ())} />
                    <Picker post={props.sheet.post()} belongs={(props.status != PostStatus::YourTurn).then(|| props.belongs.clone())} choice={chosen} rhythm={(*rhythm).clone()} series={props.series.clone()} scheduled={waiting} signs={props.status.is_in_review() && !props.signed} can_clear={!waiting || exists} awake={props.awake.clone()}
                        on_change={let choice = choice.clone(); Callback::from(move |next| choice.set(Some(next)))}
                        on_edit={let choice = choice.clone(); Callback::from(move |edit| choice.set((*choice).clone().map(|latest| latest.edited(edit))))}
                        on_rhythm={let rhythm = rhythm.setter(); Callback::from(move |next| rhythm.set(next))}
                        on_schedule={schedule_now}
                        days={html! { <super::days::PostDays sheet={props.sheet.clone()} /> }}
                        on_clear={let (choice, open) = (choice.clone(), open.clone()); Callback::from(move |()| if waiting { unschedule.emit(()) } else { choice.set(None); open.set(false) })}
                        on_close={let forget = forget.clone(); Callback::from(move |()| { forget.emit(()); platform::focus_id("pick-time") })} />
                </div>
            }
            if *new_queue { <NewQueueDialog onclose={new_queue.setter().to_callback().reform(|()| false)} /> }
            <Rename open={*naming} name={props.name.clone()} sheet={props.sheet.clone()} onclose={let naming = naming.clone(); Callback::from(move |()| naming.set(false))} />
            <ConfirmNow sheet={props.sheet.clone()} post={props.sheet.post()} open={*confirming} asks={props.asks} accounts={props.belongs.accounts.clone()}
                onclose={let confirming = confirming.clone(); Callback::from(move |()| confirming.set(false))}
                onconfirm={let confirming = confirming.clone(); Callback::from(move |()| { confirming.set(false); ask.emit(Act::PublishNow) })} />
            if let Some(post) = props.sheet.post() {
                if *deleting { <DeleteDialog {post} onclose={deleted} /> }
                <BringDialog open={*bringing} posts={vec![post]} onclose={brought} />
                <History open={*history} {post} sheet={props.sheet.clone()} {locked} onclose={let history = history.clone(); Callback::from(move |()| history.set(false))} />
            }
        </>
    }
}

/// The id of the title in a host.
const COMPACT_TITLE: &str = "compose-title";

/// The post is finished, so the next key is a shortcut and not part of its text.
fn leave_text(sheet: &Rc<Sheet>, is_hosted: bool) {
    let title = if is_hosted { COMPACT_TITLE } else { "screen-title" };
    if platform::dialog_is_open() {
        platform::after_dialog(move || platform::focus_id(title));
    } else {
        platform::focus_id(title);
    }
    if is_hosted {
        // they may be the first letters of the next post
        let sheet = sheet.clone();
        type_ahead::hold(move || {
            let is_refused = sheet.pipeline().refused().is_some();
            // no next post comes, and on the title those letters would be shortcuts
            if let Some(field) = super::insert::field(0).filter(|_| is_refused) {
                platform::focus(&field);
            }
            // the host hears of the answer a drawing later, and holds the keys from then on
            is_refused || sheet.pipeline().acting().is_none() && !sheet.has_done()
        });
    }
}

fn shown_title(sheet: &Sheet) -> String {
    sheet.pipeline().draft().shown_title()
}

#[derive(Properties, PartialEq)]
struct TitleBarProps {
    sheet: Rc<Sheet>,
    beside: Html,
    sub: Html,
    more: Html,
    onexpand: Callback<MouseEvent>,
    children: Html,
}

/// The title follows the text. The header's menus and dialogs aren't rendered again for that.
#[component]
fn TitleBar(props: &TitleBarProps) -> Html {
    let (texts, ..) = use_frame();
    let title = use_sheet(&props.sheet, shown_title);
    let title = if title.is_empty() { texts.compose.new_post().to_owned() } else { (*title).clone() };
    let hosted = use_context::<Hosted>();
    let Some(Hosted { host, previewing, on_preview, .. }) = hosted else {
        return html! { <Bar {title} beside={props.beside.clone()} sub={props.sub.clone()}>{ props.more.clone() }{ props.children.clone() }</Bar> };
    };
    let t = &texts.compose;
    html! {
        <div class="compact-bar">
            <div class="row">
                <h2 id={COMPACT_TITLE} class="cut" tabindex="-1"><bdi>{ title }</bdi></h2>
                { props.beside.clone() }
                <span class="grow" />
                <IconButton id="toggle-preview" icon={Icon::Eye} label={t.inspector()} pressed={previewing} onclick={on_preview.reform(move |_: MouseEvent| !previewing)} />
                <IconButton id="open-in-compose" icon={Icon::Expand} label={t.open_in_compose()} onclick={props.onexpand.clone()} />
                { props.more.clone() }
                <IconButton id="close-editor" icon={Icon::Cross} label={texts.frame.close()} onclick={host.on_close.reform(|_: MouseEvent| ())} />
            </div>
            <div class="bar-sub">{ props.sub.clone() }</div>
            <div class="bar-actions">{ props.children.clone() }</div>
        </div>
    }
}

/// Puts the post on hold, or resumes it: neither touches what is written in it.
pub(super) fn holding(sheet: &Rc<Sheet>, held: bool, toaster: &Toaster) -> Option<Callback<()>> {
    let (post, sheet, toaster) = (sheet.post()?, sheet.clone(), toaster.clone());
    let change = if held { PostsChange::Resume } else { PostsChange::Hold };
    Some(Callback::from(move |()| toaster.change_posts(vec![post], change.clone(), &shown_title(&sheet), |_| {})))
}

#[derive(Properties, PartialEq)]
struct RenameProps {
    open: bool,
    name: AttrValue,
    sheet: Rc<Sheet>,
    onclose: Callback<()>,
}

#[component]
fn Rename(props: &RenameProps) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.compose;
    let oninput = {
        let sheet = props.sheet.clone();
        Callback::from(move |title: String| {
            sheet.edit(Edit::Title(title));
        })
    };
    let footer = html! { <Button look={Look::Go} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.done() }</Button> };
    html! {
        <Dialog open={props.open} title={t.rename()} onclose={props.onclose.clone()} {footer}>
            <div class="field">
                <label for="post-title">{ t.title() }</label>
                <TextInput id="post-title" value={props.name.clone()} {oninput} autofocus=true onenter={props.onclose.clone()} maxlength={200} />
                <p class="hint" id="post-title-hint">{ t.title_hint() }</p>
            </div>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct ConfirmProps {
    sheet: Rc<Sheet>,
    post: Option<domain::id::PostId>,
    open: bool,
    asks: bool,
    accounts: Rc<Vec<AccountId>>,
    onclose: Callback<()>,
    onconfirm: Callback<()>,
}

/// The one thing here that cannot be taken back.
#[component]
fn ConfirmNow(props: &ConfirmProps) -> Html {
    let (texts, _, _) = use_frame();
    let t = &texts.compose;
    let all = use_query(ListAccounts {}).data.unwrap_or_default();
    let is_stopped = use_client_standing(props.post.filter(|_| props.open)).is_some_and(|one| one.summary.stopped);
    let chosen = all.iter().map(|view| &view.account).filter(|account| props.accounts.contains(&account.id));
    let (manual, automatic): (Vec<_>, Vec<_>) =
        chosen.partition(|account| account.is_by_hand() || props.sheet.pipeline().draft().reminds(account));
    let name = |account: &&domain::account::Account| html! { <li><b><bdi dir="ltr">{ super::accounts_row::name(account) }</bdi></b></li> };
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="confirm-publish" look={Look::Go} icon={Icon::Send} disabled={is_stopped} onclick={props.onconfirm.reform(|_: MouseEvent| ())}>{ t.publish_now() }</Button>
        </>
    };
    html! {
        <Dialog open={props.open} title={t.publish_now()} onclose={props.onclose.clone()} {footer}>
            <div id="publish-to" class="stack">
                if is_stopped { <p>{ texts.client_review.stopped() }</p> }
                else if props.asks { <p>{ t.publish_now_asks() }</p> } else if !automatic.is_empty() { <p>{ t.publish_now_what(automatic.len()) }</p> }
                if !automatic.is_empty() { <ul>{ for automatic.iter().map(name) }</ul> }
                if !manual.is_empty() { <p>{ t.publish_now_manual() }</p><ul>{ for manual.iter().map(name) }</ul> }
            </div>
            if props.open && props.post.is_some() { <PolicyWarnings post={props.post} /> }
        </Dialog>
    }
}
