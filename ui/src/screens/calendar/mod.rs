//! The calendar: what goes out when, as a month, a week or a list; and the drafts that have no time yet.

mod bulk_edit;
mod campaigns;
mod commands;
mod context_menu;
mod day;
mod day_dialog;
mod drafts;
mod drag;
mod empty;
mod entries;
mod entry_form;
mod event;
mod external;
mod filters;
mod focus;
mod free;
mod grid;
mod head;
mod ideas;
mod legend;
mod list;
mod many;
mod matches;
mod month;
mod move_dialog;
mod moving;
mod neighbours;
mod panel;
mod picked_bar;
mod placed;
mod planning;
mod summaries;
mod timing;
mod unscheduled;
mod week;
mod week_cards;
mod week_day;

use std::rc::Rc;

use contract::calendar::{Calendar, CalendarDay, GetCalendar};
use contract::many::ListPostsOutsideDays;
use contract::personas::ListPersonas;
use contract::phone_page::ListPostedEarly;
use contract::posts::{Filter, PostLine};
use domain::entry::Entry;
use domain::id::PostId;
use jiff::civil::Date;
pub use ui_state::screens::calendar::texts;
use yew::prelude::*;

use self::bulk_edit::{Bulk, BulkDialog};
use self::commands::for_selected;
use self::context_menu::{ContextMenu, Items, Subject, use_context_menu};
use self::day_dialog::DayDialog;
use self::drafts::Drafts;
use self::drag::{day_below, use_dropped};
use self::entries::Pressed;
use self::entry_form::{EntryForm, Form};
use self::filters::Filters;
use self::focus::{VIEW, use_kept_focus};
use self::grid::{Acts, Grid, Marks};
use self::head::Head;
use self::ideas::use_ideas;
use self::legend::Legend;
use self::list::List;
use self::many::{Many, use_carried};
use self::month::Month;
use self::move_dialog::MoveDialog;
use self::moving::{PendingMoves, move_post};
use self::neighbours::Neighbours;
pub use self::panel::{EditorPanel, Panel, use_panel};
use self::picked_bar::PickedBar;
use self::placed::use_with_placed;
pub use self::summaries::use_summaries;
use self::timing::{NUDGES, NewTime, proposed, use_retiming};
pub use self::timing::{time_on, when};
use self::unscheduled::{UnscheduledList, has_words, use_unscheduled};
use self::week::{Week, use_hours, use_top_after_week};
use crate::backend::{use_query, use_query_if};
use crate::components::{Skeleton, use_pace, use_steady, view};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::frame::kept::{CalendarHandle, use_calendar};
use crate::frame::team::use_team;
use crate::platform;
use crate::route::use_go;
use crate::screens::campaigns::{CampaignForm, Editing};
use crate::screens::client_review::use_client_marks;
use crate::screens::dates::DateNote;
use crate::screens::reposts::RepostDialog;
use crate::screens::series::SeriesDialog;
use crate::screens::trash::{DeleteDialog, TrashDialog};
use crate::screens::week_plan::{PlanAhead, use_with_planned};
use crate::state::calendar::{Action, View};
use crate::state::current::{Order, Place, Way};
use crate::state::keys::Cmd;

/// The posts that are shown, and what was asked for to get them.
#[derive(Clone, Default, PartialEq)]
pub struct Shown {
    pub question: Option<(View, Date, Date, Filter)>,
    pub order: Rc<Order>,
}

#[component]
pub fn CalendarScreen() -> Html {
    let (t, clock, toaster) = use_frame();
    let state = use_calendar();
    let go = use_go();
    let today = clock.today();
    let open_day = use_state_eq(|| None::<Date>);
    let legend = use_state_eq(|| false);
    let series = use_state_eq(|| false);
    let bulk = use_state(|| None::<(Bulk, Many)>);
    let ask = use_callback(bulk.setter(), |asked, bulk| bulk.set(Some(asked)));
    let reposting = use_state_eq(|| None::<PostId>);
    let repost = reposting.setter().to_callback();
    let in_team = use_team().is_some();
    let panel = use_panel();
    let (by_hour, onhours) = use_hours();
    use_top_after_week(state.view == View::Week);
    let ideas = use_ideas(&panel);
    let writing = use_state_eq(|| None::<Form>);
    let date = use_state_eq(|| None::<Rc<Entry>>);
    let client = use_client_marks();
    let outside_days = use_query(ListPostsOutsideDays {}).data.unwrap_or_default();
    let posted = use_query(ListPostedEarly {}).data.unwrap_or_default();
    let campaign = use_state_eq(|| None::<Editing>);
    let edit_campaign = campaign.setter().to_callback();
    let filter = use_paced_filter(&state.filter);
    let (from, to) = state.range(today);
    let in_drafts = state.view == View::Drafts;
    let calendar = use_query_if((!in_drafts).then(|| GetCalendar { from, to, filter: filter.clone() }));
    let calendar = use_with_placed(calendar, &filter, panel.opened);
    let calendar = use_with_planned(calendar, &filter);
    let unscheduled = use_unscheduled(&filter, !in_drafts && panel.opened.is_none());
    let shown_ideas = use_memo((ideas.dated.clone(), filter.text.clone()), |(dated, words)| {
        dated.iter().filter(|idea| has_words(&idea.title, words)).cloned().collect::<Vec<_>>()
    });
    let personas = crate::backend::use_query(ListPersonas {}).data;
    let drafts = use_state_eq(drafts::Written::default);
    let calendar_order = use_memo((calendar.data.clone(), clock.now, state.view), |(data, now, view)| {
        Rc::new(order_of(data.as_deref(), *now, *view))
    });
    let shown = match (in_drafts, calendar.previous || calendar.data.is_none()) {
        (true, _) => drafts.filter.as_ref().filter(|asked| **asked == filter).map(|asked| Shown {
            question: Some((View::Drafts, from, to, asked.clone())),
            order: drafts.order.clone(),
        }),
        (false, true) => None,
        (false, false) => {
            Some(Shown { question: Some((state.view, from, to, filter.clone())), order: (*calendar_order).clone() })
        }
    };
    // what is about to be replaced leads nowhere
    let is_shown = shown.is_some();
    let view_shown = use_mut_ref(|| None::<View>);
    if is_shown {
        view_shown.replace(Some(state.view));
    }
    let is_of_another_view = *view_shown.borrow() != Some(state.view);
    let order = shown.as_ref().map(|shown| shown.order.clone()).unwrap_or_default();
    use_selection_among(&state, shown);
    let selected = state.selected.filter(|place| order.find(place.post).is_some());
    let line = selected.and_then(|place| match (in_drafts, &calendar.data) {
        (true, _) => drafts.lines.iter().find(|line| line.post == place.post).cloned(),
        (false, Some(data)) => {
            data.days.iter().flat_map(|day| &day.lines).find(|line| line.post == place.post).cloned()
        }
        (false, None) => None,
    });
    let picked = use_memo((state.picks.clone(), order.clone()), |(picks, order)| Rc::new(picks.among(order)));
    let picked = (*picked).clone();
    let all = || match (in_drafts, &calendar.data) {
        (true, _) => drafts.lines.iter().collect::<Vec<_>>(),
        (false, Some(data)) => data.days.iter().flat_map(|day| &day.lines).collect(),
        (false, None) => Vec::new(),
    };
    let (carried, carry) = use_carried(&state, &order, today);
    let outside = carried.len();
    let several = !picked.is_empty() || outside > 0;
    let together: Vec<PostLine> = match several {
        true => all().into_iter().filter(|line| picked.contains(&line.post)).cloned().chain(carried).collect(),
        false => line.iter().cloned().collect(),
    };
    let pending = use_memo((), |()| PendingMoves::default());
    let many =
        Many::new(Rc::new(together), &toaster, state.dispatcher(), selected, today, pending.clone(), carry.clone());
    let move_one = move_post(&toaster, &clock, &state, pending.clone());
    let move_to = use_steady(many.or_one(&clock, &move_one));
    let retime = use_retiming(&state, &many, carry);
    let write_at = timing::write_at(&clock, &state.filter, &panel.start);
    let onpick = use_steady({
        let (state, order) = (state.dispatcher(), order.clone());
        Callback::from(move |(post, shift): (PostId, bool)| {
            state.dispatch(if shift { Action::PickUpTo { post, order: order.clone() } } else { Action::Pick(post) });
        })
    });
    let focus = use_kept_focus(state.turn, selected.map(|place| place.post), is_shown);

    let pressed = {
        let (writing, campaign, date) = (writing.setter(), campaign.setter(), date.setter());
        use_callback((), move |pressed: Pressed, ()| match pressed {
            Pressed::Entry(entry) if entry.computed => date.set(Some(entry)),
            Pressed::Entry(entry) => writing.set(Some(Form::of(&entry))),
            Pressed::Day(day) => writing.set(Some(Form::on(day))),
            Pressed::Campaign(editing) => campaign.set(Some(*editing)),
        })
    };

    let act = |cmd: Cmd, action: Action| {
        let state = state.dispatcher();
        Bound::new(cmd, move || state.dispatch(action.clone()))
    };
    let step = |(cmd, way): (Cmd, Way)| act(cmd, Action::Move { way, order: order.clone(), today });
    let show_day = {
        let open_day = open_day.setter();
        use_callback((), move |day: Date, ()| open_day.set(Some(day)))
    };
    let close_day = {
        let (open_day, state) = (open_day.setter(), state.dispatcher());
        use_callback((), move |(), ()| {
            open_day.set(None);
            // the current one may be another than the one that it was opened from
            state.dispatch(Action::Stay);
        })
    };
    // between an answer and what the state makes of it nothing is current
    let is_settled = state.selected == selected;
    use_day_left(*open_day, selected, is_settled, &close_day);
    let mut commands = vec![
        act(Cmd::CalendarToday, Action::Today),
        act(Cmd::CalendarEarlier, Action::Step { by: -1, today }),
        act(Cmd::CalendarLater, Action::Step { by: 1, today }),
        act(Cmd::CalendarMonth, Action::Show(View::Month)),
        act(Cmd::CalendarWeek, Action::Show(View::Week)),
        act(Cmd::CalendarList, Action::Show(View::List)),
        act(Cmd::CalendarDrafts, Action::Show(View::Drafts)),
        Bound::new(Cmd::CalendarFilter, || platform::focus_id("calendar-filter")),
        Bound::new(Cmd::CalendarLegend, {
            let legend = legend.setter();
            move || legend.set(true)
        }),
    ];
    if is_shown {
        commands.extend(STEPS.into_iter().map(step));
        let extend = |(cmd, way): (Cmd, Way)| act(cmd, Action::Extend { way, order: order.clone() });
        commands.extend(EXTENDS.into_iter().map(extend));
        if order.len() > 0 {
            commands.push(act(Cmd::CalendarPickAll, Action::PickAll(order.clone())));
        }
    }
    if several {
        commands.push(act(Cmd::CalendarPickNone, Action::PickNone));
    } else if panel.opened.is_some() {
        let title = Some(t.planner.close_panel().into());
        commands.push(Bound { cmd: Cmd::CalendarPickNone, run: panel.close.clone(), title });
    }
    let (run, dispatcher) = (onhours.clone(), state.dispatcher());
    commands.push(Bound::new(Cmd::Own(&texts::HOURS), move || {
        run.emit(!by_hour);
        dispatcher.dispatch(Action::Show(View::Week));
    }));
    if state.is_filtered() {
        commands.push(act(Cmd::CalendarClearFilter, Action::Clear));
    }
    let deleting = use_state_eq(|| None::<PostId>);
    let trash = use_state_eq(|| false);
    let show_trash = trash.setter().to_callback();
    let delete = deleting.setter().to_callback();
    let of_line = |line| for_selected(line, t, &toaster, &panel.open, &move_to, delete.reform(Some));
    let mut of_post = line.as_ref().map(of_line).unwrap_or_default();
    if several {
        // of what is done to one alone, opening it is left
        of_post.retain(|bound| bound.cmd == Cmd::CalendarOpen);
        of_post.extend(many.commands());
    }
    if let Some(place) = selected {
        of_post.push(act(Cmd::CalendarPick, Action::Pick(place.post)));
    }
    if !many.lines.is_empty() {
        of_post.extend(bulk_edit::commands(&many, &ask));
    }
    if let Some(line) = line.as_ref().filter(|line| line.due_at.is_some() && many.contains(line.post)) {
        of_post.extend(NUDGES.map(|(cmd, minutes)| {
            let (retime, line) = (retime.clone(), line.clone());
            Bound::new(cmd, move || retime.emit((line.clone(), NewTime::Minutes(minutes))))
        }));
    }
    if many.have_drafts() {
        let queue = many.queue.clone();
        of_post.push(Bound::new(Cmd::CalendarQueue, move || queue.emit(())));
    }
    commands.extend(of_post.iter().cloned());
    if !in_drafts {
        let (pressed, day) = (pressed.clone(), selected.and_then(|place| place.day).unwrap_or(state.day(today)));
        commands.push(Bound::new(Cmd::CalendarEntry, move || pressed.emit(Pressed::Day(day))));
        let run = edit_campaign.reform(move |()| Some(Editing::starting(day)));
        commands.push(Bound { cmd: Cmd::Own(&texts::NEW_CAMPAIGN), run, title: None });
        if let Some(at) = proposed(line.as_ref().and_then(|line| line.due_at), day, &clock) {
            let write_at = write_at.clone();
            commands.push(Bound::new(Cmd::Own(&texts::NEW_AT), move || write_at.emit(at)));
        }
    }
    if let Some(day) = selected.and_then(|place| place.day) {
        let show_day = show_day.clone();
        commands.push(Bound::new(Cmd::CalendarDay, move || show_day.emit(day)));
    }
    let toggle_unscheduled = {
        // it takes the panel's place
        let (close, toggle) = (panel.opened.map(|_| panel.close.clone()), unscheduled.toggle.clone());
        toggle.reform(move |()| close.iter().for_each(|close| close.emit(())))
    };
    if !in_drafts {
        commands.push(Bound { cmd: Cmd::Own(&texts::UNSCHEDULED), run: toggle_unscheduled.clone(), title: None });
    }

    let acts = Acts {
        dispatch: state.dispatcher(),
        pick: onpick.clone(),
        pressed,
        dropped: use_dropped(
            calendar.data.clone(),
            move_to,
            retime,
            unscheduled.drafts.clone(),
            ideas.run.clone(),
            &panel,
        ),
        write_at,
        start: panel.start.clone(),
        open: panel.open.clone(),
        idea: ideas.run.clone(),
        open_day: show_day,
        in_team,
        go,
        focus: focus.clone(),
        clock: {
            let clock = clock.clone();
            Callback::from(move |()| clock.clone())
        },
    }
    .stable();
    let find_posts = {
        let (many, calendar, listed) = (many.clone(), calendar.data.clone(), unscheduled.drafts.clone());
        let (drafts, toaster, state) = (drafts.lines.clone(), toaster.clone(), state.dispatcher());
        Callback::from(move |post: PostId| {
            if many.contains(post) {
                return Some(many.clone());
            }
            let days = calendar.iter().flat_map(|calendar| &calendar.days).flat_map(|day| &day.lines);
            let mut lines = days.chain(listed.iter().flat_map(|page| &page.lines)).chain(drafts.iter());
            let line = lines.find(|line| line.post == post)?.clone();
            // as in a file manager, a click outside the selection is about that post alone
            state.dispatch(Action::PickNone);
            Some(Many::new(
                Rc::new(vec![line]),
                &toaster,
                state.clone(),
                None,
                today,
                pending.clone(),
                Callback::noop(),
            ))
        })
    };
    let items = Items {
        clock: clock.clone(),
        acts: acts.clone(),
        calendar: calendar.data.clone(),
        ideas: ideas.dated.clone(),
        find_posts,
        ask: ask.clone(),
        delete: delete.reform(Some),
        repost: repost.reform(Some),
    };
    let current = many.lines.first().map_or(Subject::Day(state.day(today)), |line| Subject::Post(line.post));
    let ContextMenu { menu, command, oncontextmenu, onkeydown } = use_context_menu(items, current);
    of_post.push(command.clone());
    commands.push(command);
    use_commands(commands);
    {
        // the panel is behind that dialog
        let open_day = open_day.setter();
        use_effect_with(panel.opened.map(|opened| opened.post), move |_| open_day.set(None));
    }

    let onfocus = {
        let focus = focus.clone();
        // those of the posts in it do not come up here
        Callback::from(move |_: FocusEvent| focus.pass_on())
    };
    let onpointerdown = {
        let focus = focus.clone();
        Callback::from(move |_: PointerEvent| focus.let_go())
    };
    // the list's rows come and go, so drops are taken here
    let takes_drops = state.view == View::List;
    let ondragover = takes_drops.then(|| {
        Callback::from(|event: DragEvent| day_below(&event).into_iter().for_each(|_| event.prevent_default()))
    });
    let ondrop = takes_drops.then(|| {
        let dropped = acts.dropped.clone();
        Callback::from(move |event: DragEvent| {
            if let Some(day) = day_below(&event) {
                event.prevent_default();
                dropped.emit((event, day, None));
            }
        })
    });
    let set_legend = |to: bool| {
        let legend = legend.setter();
        Callback::from(move |()| legend.set(to))
    };
    let pending_at = panel.opened.and_then(|opened| {
        let is_there = |line: &&PostLine| Some(line.post) == opened.post && line.due_at == opened.at;
        let is_idea =
            ideas.dated.iter().any(|idea| idea.post.is_some() && idea.post == opened.post && idea.time.is_some());
        opened.at.filter(|_| !is_idea && !all().iter().any(is_there))
    });
    let body = if in_drafts {
        html! { <Drafts filter={filter.clone()} onopen={panel.open.clone()} personas={personas.clone()} onshown={drafts.setter().to_callback()} focus={focus.clone()} picked={picked.clone()} {onpick} /> }
    } else {
        let skeleton = html! { <div class="calendar-skeleton"><Skeleton rows=8 /></div> };
        view(&calendar, skeleton.clone(), |_| {
            // a month's days make no week
            let Some(data) = calendar.data.clone().filter(|_| !is_of_another_view) else { return skeleton };
            let marks = Marks {
                selected: selected.map(|place| place.post),
                stop: selected.or(order.entry()).map(|place| place.post),
                picked: picked.clone(),
                client: client.clone(),
                outside_days: outside_days.clone(),
                posted: posted.clone(),
            };
            let (day, ideas) = (state.day(today), shown_ideas.clone());
            let grid = Grid { calendar: data, marks, day, today, ideas, pending: pending_at, acts: acts.clone() };
            match state.view {
                View::Month => html! { <Month {grid} personas={personas.clone()} /> },
                View::Week => html! { <Week {grid} {by_hour} personas={personas.clone()} /> },
                View::List | View::Drafts => html! { <List {grid} personas={personas.clone()} sight={state.sight} /> },
            }
        })
    };
    let count = match (in_drafts, &drafts.filter) {
        (true, Some(_)) => usize::try_from(drafts.total).ok(),
        (true, None) => None,
        (false, _) => calendar.data.as_ref().map(|data| data.days.iter().map(CalendarDay::post_count).sum()),
    };
    let edited = writing.as_ref().and_then(|form| form.entry);
    let mut entries = calendar.data.iter().flat_map(|data| &data.entries);
    let owners = entries.find(|entry| Some(entry.id) == edited).map(|entry| entry.owners.clone());
    let (menu, menu_in_day) = if open_day.is_some() { (Html::default(), menu) } else { (menu, Html::default()) };
    let close_bulk = bulk.setter().to_callback().reform(|()| None);
    let moving = bulk.as_ref().filter(|(kind, _)| *kind == Bulk::Move).map(|(_, many)| many.clone());
    // an editor must close, and the other views depend on their scroll position
    let keep = panel.opened.is_none() && (state.view == View::Month || state.view == View::Week && !by_hour);
    html! {
        <>
            <PlanAhead />
            <div class={classes!("planner", panel.opened.map(|_| "with-panel"))} data-keep={keep.then_some("")}>
                <div class="planner-main" {oncontextmenu} {onkeydown}>
                    <Head />
                    <Filters {count} {by_hour} {onhours} unscheduled={(!in_drafts).then_some(unscheduled.is_open)} onunscheduled={toggle_unscheduled} oncampaign={edit_campaign.reform(Some)} onlegend={set_legend(true)} ontrash={show_trash.reform(|()| true)} onseries={let series = series.setter(); Callback::from(move |()| series.set(true))} />
                    if several {
                        <PickedBar {outside} many={many.clone()} personas={personas.clone()} {ask} onnone={let state = state.dispatcher(); Callback::from(move |()| state.dispatch(Action::PickNone))} />
                    }
                    <div class="planner-days">
                        <div class={classes!("calendar", (state.view == View::Month).then_some("of-month"))} id={VIEW} tabindex="-1" {onfocus} {onpointerdown} {ondragover} {ondrop}>{ body }</div>
                        if unscheduled.is_open {
                            <UnscheduledList placed={placed::times().into_keys().collect::<Vec<_>>()} drafts={unscheduled.drafts.clone()} dated={ideas.dated.clone()} words={filter.text.clone()} acts={acts.clone()} />
                        }
                    </div>
                    <DayDialog day={*open_day} calendar={calendar.data.clone()} {personas} commands={of_post} {acts} ideas={shown_ideas} {picked} menu={menu_in_day} onclose={close_day} />
                    { menu }
                </div>
                <EditorPanel panel={panel.clone()} />
            </div>
            <Neighbours />
            { ideas.dialog }
            if let Some(post) = *deleting { <DeleteDialog {post} onclose={delete.reform(|_: bool| None)} /> }
            if let Some(post) = *reposting { <RepostDialog {post} onclose={repost.reform(|()| None)} /> }
            if *trash { <TrashDialog onclose={show_trash.reform(|()| false)} /> }
            if let Some(many) = moving { <MoveDialog open=true {many} onclose={close_bulk.clone()} /> }
            if let Some((kind, many)) = (*bulk).clone().filter(|(kind, _)| *kind != Bulk::Move) { <BulkDialog {kind} {many} onclose={close_bulk} /> }
            if *series { <SeriesDialog onclose={let series = series.setter(); Callback::from(move |()| series.set(false))} /> }
            if writing.is_some() { <EntryForm {owners} start={(*writing).clone()} onclose={let writing = writing.setter(); Callback::from(move |()| writing.set(None))} /> }
            if let Some(start) = (*campaign).clone() { <CampaignForm {start} onclose={edit_campaign.reform(|()| None)} /> }
            if let Some(entry) = (*date).clone() { <DateNote {entry} onclose={date.setter().to_callback().reform(|()| None)} /> }
            if *legend { <Legend open=true onclose={set_legend(false)} /> }
        </>
    }
}

const STEPS: [(Cmd, Way); 6] = [
    (Cmd::CalendarNext, Way::Next),
    (Cmd::CalendarPrevious, Way::Previous),
    (Cmd::CalendarUp, Way::Up),
    (Cmd::CalendarDown, Way::Down),
    (Cmd::CalendarLeft, Way::Left),
    (Cmd::CalendarRight, Way::Right),
];

const EXTENDS: [(Cmd, Way); 4] = [
    (Cmd::CalendarExtendNext, Way::Next),
    (Cmd::CalendarExtendPrevious, Way::Previous),
    (Cmd::CalendarExtendDown, Way::Down),
    (Cmd::CalendarExtendUp, Way::Up),
];

/// The posts of all days; the next one is the first that is due after `now`.
fn order_of(calendar: Option<&Calendar>, now: jiff::Timestamp, view: View) -> Order {
    let lines = || {
        calendar.into_iter().flat_map(|calendar| &calendar.days).flat_map(|day| {
            let lines = match view {
                View::Month => crate::state::month::problems_first(&day.lines),
                _ => day.lines.iter().collect(),
            };
            lines.into_iter().map(|line| (day.day, line))
        })
    };
    let places: Vec<Place> = lines().map(|(day, line)| Place { post: line.post, day: Some(day) }).collect();
    let next = lines().position(|(_, line)| line.due_at.is_some_and(|due| due >= now)).unwrap_or(places.len());
    Order::new(places, next)
}

/// Tells the state which posts are shown, so that the selection is always one of them.
#[hook]
fn use_selection_among(state: &CalendarHandle, shown: Option<Shown>) {
    let last = use_mut_ref(Shown::default);
    let dispatch = state.dispatcher();
    use_effect_with(shown, move |shown| {
        if let Some(shown) = shown {
            let before = last.replace(shown.clone());
            let same = before.question == shown.question;
            dispatch.dispatch(Action::Shown { before: before.order, now: shown.order.clone(), same });
        }
    });
}

/// The dialog of a day goes when the current post has left that day.
#[hook]
fn use_day_left(open: Option<Date>, selected: Option<Place>, is_settled: bool, close: &Callback<()>) {
    let close = close.clone();
    // it opens before its first post becomes the current one
    let was_there = use_mut_ref(|| false);
    use_effect_with((open, selected, is_settled), move |(open, selected, is_settled)| {
        if !is_settled {
            return;
        }
        let is_there = open.is_some() && selected.and_then(|place| place.day) == *open;
        if was_there.replace(is_there) && !is_there && open.is_some() {
            close.emit(());
        }
    });
}

/// The filter, whose text changes no faster than a month can be drawn.
#[hook]
fn use_paced_filter(filter: &Filter) -> Filter {
    const EVERY_MS: u32 = 120;
    Filter { text: use_pace(&filter.text, EVERY_MS), ..filter.clone() }
}
