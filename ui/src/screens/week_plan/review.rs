//! One persona's weeks: the header, the posts or the month's grid with the editor beside them, and the bar that schedules them.

use contract::accounts::ListAccounts;
use contract::plan_settings::GetPlanSettings;
use contract::plan_warnings::ListPlanWarnings;
use contract::week_plan::{DiscardPlannedDrafts, PlanRun, PlannedDraftView};
use contract::week_schedule::{GetWeekReels, Hold};
use domain::id::{PersonaId, PostId};
use gloo_timers::callback::Timeout;
use ui_state::screens::week_plan::calendar::title;
use ui_state::screens::week_plan::{PIECE, SCHEDULE_ALL, STOP};
use yew::prelude::*;

use super::acts::{bind, use_acts};
use super::add::use_add;
use super::calendar::use_planned_drafts;
use super::card::{Act, Card, Stage, element_id};
use super::changes::{Changes, use_week_changes};
use super::delivery::DeliveryBar;
use super::details::use_details;
use super::discard::{WhyDiscarded, use_discarded};
use super::entry::use_fix_request;
use super::month::Month;
use super::news::start_message;
use super::notices::{NoAccount, progress, refused, use_connect};
use super::period::{self, day_of, days_and_arrows, elsewhere, use_period, weeks_choice};
use super::reels::{FfmpegHint, ReelNeeds};
use super::scheduling::use_scheduling;
use super::selection::{GRID, Selection, columns, use_selection};
use super::settings::SettingsMenus;
use super::side::{self, Side};
use super::unchecked::{MissedLastLook, Unchecked};
use super::writing::{Shown, use_writing};
use crate::backend::{prefetch, use_query, use_query_for};
use crate::components::{Bar, Glyph, Icon, IconButton, Menu, MenuItem, Skeleton, UnplannedAccounts, view};
use crate::frame::context::{use_commands, use_frame};
use crate::frame::dialogs::{Door, use_door};
use crate::frame::team::use_reads_only;
use crate::platform;
use crate::screens::assistant::{Purpose, failure, use_writer};
use crate::screens::calendar::{EditorPanel, use_panel};
use crate::screens::client_review::{ClientMarks, use_client_marks, use_client_menu};
use crate::screens::looks::{PersonaLookPicker, RedrawQuestion, SuggestedName};

const MORE: &str = "plan-more";
const LOOK_PICKER: &str = "plan-look";

fn stage(draft: &PlannedDraftView, run: Option<&PlanRun>, clients: &ClientMarks) -> Stage {
    let awaits_writer = draft.is_unwritten() && !draft.topic.is_own() && clients.state(draft.post).is_none();
    match run.filter(|run| run.running) {
        Some(run) if run.writing == Some(draft.post) => Stage::Writing,
        Some(run) if run.total > 0 && awaits_writer => Stage::Queued,
        _ => Stage::Ready,
    }
}

const LOOK_AGAIN_MS: u32 = 100;

/// Whether the drafts are being written, or those on the screen are still from the middle of that.
#[hook]
fn use_until_read(is_running: bool, is_fetching: bool) -> bool {
    let was_writing = use_mut_ref(|| false);
    let is_writing = is_running || (*was_writing.borrow() && is_fetching);
    was_writing.replace(is_writing);
    // an answer that changes nothing draws nothing
    let redraw = use_force_update();
    use_effect(move || {
        let timer = (is_writing && !is_running).then(|| Timeout::new(LOOK_AGAIN_MS, move || redraw.force_update()));
        move || drop(timer)
    });
    is_writing
}

/// The editor narrows the grid, which moves the tile of the post that it shows.
#[hook]
fn use_keep_in_view(opened: Option<PostId>) {
    use_effect_with(opened, |opened| {
        let tile = opened.and_then(|post| platform::document()?.get_element_by_id(&element_id(post)));
        platform::after_frame(move || tile.iter().for_each(platform::scroll_near));
    });
}

fn reveal(id: &str) {
    if let Some(element) = platform::document().and_then(|document| document.get_element_by_id(id)) {
        platform::focus_in_place(&element);
        platform::after_frame(move || platform::scroll_near(&element));
    }
}

/// Whether the current card's full tile stands beside the grid.
struct Tile {
    is_open: bool,
    open: Callback<PostId>,
    close: Callback<()>,
}

/// The post's id passes between its card and its tile, and the focus follows it.
fn tile_beside(door: &Door, is_grid: bool, selection: &Selection) -> Tile {
    let follow = |post: Option<PostId>| {
        platform::after_frame(move || post.iter().for_each(|post| platform::focus_id(&element_id(*post))));
    };
    let current = selection.current();
    let select = selection.select.clone();
    let open = door.open.reform(move |post: PostId| {
        select.emit(post);
        follow(Some(post));
    });
    Tile {
        is_open: door.is_open && is_grid && current.is_some(),
        open,
        close: door.close.reform(move |()| follow(current)),
    }
}

/// New drafts may come after rows of scheduled posts. In the first row, the notices above them stay in view.
#[hook]
fn use_reveal_added(added: UseStateHandle<Option<PostId>>, place: Option<usize>) {
    use_effect_with(added.zip(place), move |shown| {
        let Some((post, place)) = *shown else { return };
        added.set(None);
        if place >= columns().unsigned_abs() {
            reveal(&element_id(post));
        }
    });
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub persona: PersonaId,
    /// A request to plan can only mean this persona. Otherwise the user chooses one first.
    pub is_certain: bool,
    /// The field that chooses the persona.
    pub choice: Html,
}

#[component]
pub fn Review(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.week_plan;
    let persona = props.persona;
    let planned = use_planned_drafts();
    let panel = use_panel();
    use_keep_in_view(panel.opened.and_then(|opened| opened.post));
    let may_edit = !use_reads_only(Some(persona));
    let clients = use_client_marks();
    let checks = use_query(ListPlanWarnings { persona: Some(persona) }).data.unwrap_or_default();
    let reels = use_query(GetWeekReels { persona: Some(persona) }).data.unwrap_or_default();
    let writer = use_writer(Purpose::Week, Some(persona));
    let has_account = use_query_for(Some(persona), ListAccounts {}).data.map(|accounts| !accounts.is_empty());
    // the header shows its menus only once the accounts are known
    use_memo(may_edit, move |may_edit| {
        if *may_edit {
            prefetch(&GetPlanSettings { persona: Some(persona) }, || ());
        }
    });
    let (connect, connect_dialog) = use_connect(persona);
    let look = use_door();
    let side = use_door();
    let tile_door = use_door();
    let (period, turn) = use_period(persona);
    let is_grid = period.is_grid();

    let data = planned.data.clone().unwrap_or_default();
    let own = data.drafts.iter().filter(|draft| draft.persona == persona).cloned();
    let (drafts, others): (Vec<_>, Vec<_>) = own.partition(|draft| period.has(day_of(draft, &clock)));
    let run = data.runs.iter().find(|run| run.persona == persona);
    let changes = use_week_changes(persona, &writer);
    use_fix_request(&changes, &writer);
    super::entry::use_answer_request(&changes, &writer);
    let scheduling = use_scheduling(persona, period, &drafts, &changes.unsettled());
    let close_panel = panel.opened.map(|_| panel.close.clone());
    let scheduled = (!scheduling.is_loading).then_some(scheduling.scheduled.len());
    let shown = Shown { period, turn, scheduled, missing: scheduling.missing.len() };
    let writing = use_writing(persona, props.is_certain, may_edit, close_panel.clone(), &shown);
    let add = use_add(persona, writing.onpiece.clone());

    let draft_ids: Vec<PostId> = drafts.iter().map(|draft| draft.post).collect();
    let (discarded, ask_why) = use_discarded(drafts.iter().chain(&others).map(|draft| draft.post).collect());
    let discarded = discarded.filter(|gone| period.has(day_of(gone, &clock)) && (!is_grid || tile_door.is_open));
    let mut posts: Vec<&PlannedDraftView> = drafts.iter().chain(&scheduling.scheduled).collect();
    posts.sort_by_key(|post| (post.at, post.post));
    let mut cells: Vec<&PlannedDraftView> = posts.iter().copied().chain(&discarded).collect();
    cells.sort_by_key(|post| (post.at, post.post));
    let lacks_account = has_account == Some(false);
    let page = writing.page.clone().filter(|_| !lacks_account);
    let has_grid = page.is_none() && !cells.is_empty();
    let has_month = page.is_none() && is_grid && (has_grid || !lacks_account);
    let is_active = has_grid && panel.opened.is_none();
    let days_of_cells = cells.iter().map(|cell| (cell.post, day_of(cell, &clock))).collect();
    let selection = use_selection(days_of_cells, period, draft_ids.len(), is_active);
    let tile = tile_beside(&tile_door, has_month && is_active, &selection);
    let has_tile = |post: &PostId| has_grid && (!has_month || (tile.is_open && Some(*post) == selection.current()));
    let details = use_details(posts.iter().map(|post| post.post).filter(has_tile).collect());
    let place = cells.iter().position(|cell| Some(cell.post) == *writing.added);
    use_reveal_added(writing.added.clone(), place.filter(|_| is_active));
    let acts = use_acts(&panel, selection.select.clone(), ask_why.reform(Some));
    let is_writing = use_until_read(writing.is_running, planned.fetching);
    let days = posts
        .first()
        .zip(posts.last())
        .map(|(first, last)| (clock.local(first.at).date(), clock.local(last.at).date()));
    let client_menu = use_client_menu(persona, days);

    let schedule = scheduling.run.reform(move |()| close_panel.iter().for_each(|close| close.emit(())));
    let mut commands = Vec::new();
    if has_grid {
        let open_tile = (is_grid && !tile.is_open).then(|| tile.open.clone());
        commands.extend(acts.keys(&selection, open_tile, may_edit, !drafts.is_empty()));
    }
    if has_grid && may_edit && !is_writing && drafts.len() > scheduling.changing.len() {
        commands.push(bind(&SCHEDULE_ALL, schedule.clone()));
    }
    if panel.opened.is_some() {
        commands.push(bind(&STOP, panel.close.clone()).titled(texts.planner.close_panel()));
    } else if side.is_open {
        commands.push(bind(&STOP, side.close.clone()).titled(texts.frame.close()));
    } else if let Some(stop) = writing.stop.clone().filter(|_| is_writing && !tile.is_open) {
        commands.push(bind(&STOP, stop));
    } else if let Some(stop) = changes.stop(selection.current()) {
        commands.push(bind(&STOP, stop));
    } else if tile.is_open {
        commands.push(bind(&STOP, tile.close.clone()).titled(texts.frame.close()));
    }
    commands.extend(may_edit.then(|| bind(&PIECE, add.open_piece.clone())));
    use_commands(commands);

    let mut menu = Vec::new();
    if may_edit && has_grid {
        let open = look.open.reform(|()| platform::after_frame(|| reveal(LOOK_PICKER)));
        menu.push(MenuItem::emitting(texts.week_bar.change_look(), open).icon(Icon::Card));
    }
    if may_edit {
        menu.extend(writing.menu.iter().chain(&add.menu).chain(&client_menu.item).cloned());
    }
    if may_edit && !drafts.is_empty() {
        let posts = draft_ids.clone();
        let discard = move || toaster.run(DiscardPlannedDrafts { posts: posts.clone() }, t.discarded_all(posts.len()));
        menu.push(MenuItem::new(t.discard_all(), discard).icon(Icon::Trash).danger());
    }

    let full_tile = |draft: &PlannedDraftView| {
        let post = draft.post;
        let is_current = selection.current() == Some(post);
        if discarded.as_ref().is_some_and(|gone| gone.post == post) {
            return html! { <WhyDiscarded key="why" {post} title={title(draft).to_owned()} {is_current} onfocus={selection.select.clone()} onclose={ask_why.reform(|()| None)} /> };
        }
        let scheduled = !draft_ids.contains(&post);
        let stage = if scheduled { Stage::Ready } else { stage(draft, run, &clients) };
        let lacks_word_lists = checks.lacks_word_lists;
        let checks = checks.drafts.iter().chain(&checks.scheduled).find(|checks| checks.post == post).cloned();
        let is_refused = scheduling.held.iter().any(|(_, held)| held.post == post && held.hold == Hold::Rule);
        html! {
            <Card key={post.to_string()} draft={draft.clone()} details={details.get(&post).cloned()} {checks} {lacks_word_lists} {stage} {is_current} may_ask={may_edit} {scheduled}
                may_edit={may_edit && !scheduled} may_confirm={may_edit && scheduled} {is_refused} clients={clients.only(post)} onsend={client_menu.send.clone()}
                is_changing={changes.job(Some(post)).is_some()} onask={changes.ask.clone()} act={acts.run.clone()} />
        }
    };
    let grid = view(&planned, html! { <Skeleton rows=6 /> }, |_| {
        html! {
            if has_month {
                <Month {persona} {period} posts={posts.iter().copied().cloned().collect::<Vec<_>>()} scheduling={scheduling.clone()} clients={clients.clone()}
                    current={selection.current()} has_tile={tile.is_open} writing={writing.week} onselect={selection.select.clone()} onopen={tile.open.clone()} />
            } else if has_grid {
                <div id={GRID} class="planned-posts">{ cells.iter().copied().map(&full_tile).collect::<Html>() }if may_edit && !lacks_account { { add.tile.clone() } }</div>
            } else if !lacks_account {
                <Skeleton rows=6 />
            }
        }
    });
    let opened_tile = cells.iter().copied().filter(|cell| tile.is_open && Some(cell.post) == selection.current());
    let opened_tile: Html = opened_tile.map(&full_tile).collect();
    let close_look = look.close.reform(|_: MouseEvent| platform::focus_id(MORE));
    let shows_look = has_grid && look.is_open;
    let may_show_side = has_account == Some(true) && panel.opened.is_none();
    let with_side = may_show_side && has_month && !tile.is_open;
    let toggle_side = match side.is_open {
        true => side.close.reform(|_: MouseEvent| ()),
        false => side.open.reform(|_: MouseEvent| platform::focus_when_drawn(side::SIDE)),
    };
    let sub = days_and_arrows(period, writing.is_blank, &writing.turn, &clock);
    let has_bar = page.is_none() && !posts.is_empty() && !lacks_account;
    let planned_page = html! {
        <>
            if is_writing { { progress(run, writing.waiting, writing.stop.as_ref(), texts) } }
            <div id="week-plan" class={classes!("week-plan", is_grid.then_some("several"))} tabindex="-1" data-writing={is_writing.to_string()}>
                if shows_look {
                    <section id={LOOK_PICKER} class="card plan-look" tabindex="-1" aria-label={texts.looks.title()}>
                        <PersonaLookPicker {persona} />
                        <IconButton icon={Icon::Cross} label={texts.frame.close()} onclick={close_look} />
                    </section>
                }
                if let Some(error) = &scheduling.error { { failure(error, texts) } }
                { writing.above.clone() }
                if may_edit { <RedrawQuestion {persona} at_once=true /><SuggestedName {persona} /><UnplannedAccounts {persona} /> }
                if lacks_account && (may_edit || !has_grid) { <NoAccount onconnect={connect} /> }
                if may_edit && has_grid { <ReelNeeds {persona} reels={reels.clone()} /> }
                if !is_writing && !lacks_account { { refused(&scheduling, &reels, &acts.run.reform(|post| (post, Act::Edit)), texts, &clock) } }
                if may_edit && !is_writing { <MissedLastLook {persona} checks={checks.clone()} /> }
                { grid }
                if may_edit && has_grid && reels.lacks_ffmpeg.is_some() { <FfmpegHint /> }
                if may_edit { { add.notice.clone() } }
                if !is_writing { <Unchecked {persona} checks={checks.clone()} may_chat={may_edit && !lacks_account && !writer.is_local_only} /> }
            </div>
            if has_grid || has_month { { writing.below.clone() } }
        </>
    };
    let screen = html! {
        <div class={classes!("planner", panel.opened.map(|_| "with-panel"))}>
            <div class="planner-main">
                <Bar title={period::title(period, texts)} {sub}>
                    { props.choice.clone() }
                    if may_edit && may_show_side { <SettingsMenus {persona} /> }
                    { weeks_choice(period, &writing.turn, texts) }
                    { writing.header.clone() }
                    if may_show_side {
                        <button type="button" id={side::TOGGLE} class="btn quiet plan-entry" title={texts.week_bar.side()} aria-expanded={side.is_open.to_string()} onclick={toggle_side}>
                            <Glyph icon={Icon::Idea} /><span>{ texts.week_bar.side() }</span>
                        </button>
                    }
                    if !menu.is_empty() {
                        <Menu id={MORE} label={texts.inbox.more()} trigger={html! { <Glyph icon={Icon::More} /> }} items={menu} class={classes!("btn", "quiet", "icon-only")} end=true />
                    }
                </Bar>
                <div class={classes!("plan-body", with_side.then_some("with-side"))}>
                    <div class="plan-main">
                        if !is_writing { { elsewhere(period, &others, &writing.turn, &clock) } }
                        { page.unwrap_or(planned_page) }
                    </div>
                    if tile.is_open {
                        <div id="plan-tile" class="plan-tile">
                            <IconButton id="plan-tile-close" icon={Icon::Cross} label={texts.frame.close()} onclick={tile.close.reform(|_: MouseEvent| ())} />
                            { opened_tile }
                        </div>
                    }
                    if with_side || (may_show_side && side.is_open) {
                        <Side {persona} days={(period.first, period.last)} {may_edit} onsay={side.close.reform(start_message)} is_open={side.is_open} onclose={side.close.clone()} />
                    }
                </div>
                if has_bar {
                    <DeliveryBar {persona} scheduling={scheduling.clone()} {may_edit} {is_writing} onschedule={schedule} onsend={client_menu.send.clone()} />
                } else {
                    { writing.bar.clone() }
                }
            </div>
            <EditorPanel panel={panel.clone()} />
            { connect_dialog }
            { writer.dialog.clone() }
            { client_menu.dialog.clone() }
            { add.dialog.clone() }
            { writing.dialogs.clone() }
        </div>
    };
    html! { <ContextProvider<Changes> context={changes}>{ screen }</ContextProvider<Changes>> }
}
