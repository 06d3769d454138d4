use std::cell::Cell;
use std::rc::Rc;

use contract::calendar::{Calendar, CalendarDay};
use contract::ideas::DatedIdea;
use contract::personas::PersonaView;
use domain::document::Typed;
use domain::document::campaign::Campaign;
use domain::entry::Entry;
use domain::post::PostStatus;
use jiff::Timestamp;
use jiff::civil::Date;
use ui_state::screens::calendar::day::room;
use yew::prelude::*;

use super::campaigns::{lanes, segment};
use super::day::{Split, write_on};
use super::drag::{on_drop, use_hover};
use super::empty::EmptyNote;
use super::entries::{Strip, add_entry};
use super::event::{Event, Owners, use_owners};
use super::external::External;
use super::free::{Free, slot_key};
use super::grid::{Acts, Grid, Marks};
use super::ideas::chip;
use super::neighbours::WeekAhead;
use crate::components::{retry_thumbnails, use_overflow, use_rem, use_window};
use crate::frame::context::{Clock, use_clock, use_program};
use crate::frame::retained::{Retained, Slot, use_return, use_steps};
use crate::i18n::use_texts;
use crate::platform;
use crate::state::current::Place;
use crate::state::month::{days, moved, problems_first, urgency, week_start};
use web_sys::Element;

/// So many campaigns, notes and ideas are shown on a day. Its button counts the rest.
const STRIPS_MAX: usize = 3;
/// In a month with few posts, a busy day can take the height that the other weeks leave.
const QUIET_POSTS: usize = 60;
const QUIET_ROOM: usize = 5;
/// Free slots fill a day up to so many rows.
const FREE_MAX: usize = 2;

thread_local! {
    /// Whether the last month scrolled: the next one is drawn once, and not again when it has been measured.
    static SCROLLS: Cell<bool> = const { Cell::new(false) };
}

#[derive(Properties, PartialEq)]
pub struct MonthProps {
    pub grid: Grid,
    pub personas: Option<Rc<Vec<PersonaView>>>,
}

/// A month in weeks. A crowded day counts the posts that it leaves out, and shows them when keys go there.
#[component]
pub fn Month(props: &MonthProps) -> Html {
    let t = use_texts();
    let clock = use_clock();
    let grid = &props.grid;
    let node = use_node_ref();
    let height = use_window(platform::window_height);
    let rem = use_rem();
    let overflows = use_overflow(&node);
    let scrolls = overflows.unwrap_or(SCROLLS.get());
    SCROLLS.set(scrolls);
    {
        let focus = grid.acts.focus.clone();
        use_effect(move || focus.settle());
    }
    {
        // in a low window, today's week may lie below the edge
        let (node, is_free) = (node.clone(), grid.marks.selected.is_none());
        let show_today = Callback::from(move |()| {
            let month = node.cast::<Element>().filter(|_| scrolls && is_free);
            month.and_then(|month| month.query_selector(".day.now").ok()?).iter().for_each(platform::scroll_near);
        });
        use_return(show_today.clone());
        use_effect_with((grid.calendar.days.first().map(|day| day.day), overflows), move |_| show_today.emit(()));
    }
    use_effect_with(clock.now, |_| retry_thumbnails());
    let owners = use_owners(props.personas.clone());
    let weeks = grid.calendar.days.len().div_ceil(7).max(1);
    let built = use_steps(weeks, false);
    let room = room(height / rem, weeks);
    let is_quiet = grid.calendar.days.iter().map(CalendarDay::post_count).sum::<usize>() <= QUIET_POSTS;
    let room = if is_quiet { room.max(QUIET_ROOM) } else { room };
    let first = week_start(grid.today);
    html! {
        <div class={classes!("month", scrolls.then_some("scrolls"))} ref={node} role="group" aria-label={t.time.month_title(grid.day)}>
            <div class="month-names" aria-hidden="true">
                { for days(first, moved(first, 6)).into_iter().map(|day| html! {
                    <span key={day.weekday().to_monday_zero_offset()}>{ t.time.weekday_short(day) }</span>
                }) }
            </div>
            <Retained slot={Slot::Month}>
                <Daily><Weeks grid={grid.clone()} owners={owners.clone()} {room} {built} /></Daily>
            </Retained>
            <WeekAhead grid={grid.clone()} {owners} />
            <EmptyNote grid={grid.clone()} />
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct DailyProps {
    pub children: Html,
}

/// Gives its children a clock that doesn't tick. It changes with the date, the zone, the language and the settings, which hold the formats.
#[component]
pub fn Daily(props: &DailyProps) -> Html {
    let clock = use_clock();
    let program = use_program();
    let timeless = Clock { now: Timestamp::UNIX_EPOCH, ..clock.clone() };
    let daily = use_memo((timeless, clock.today(), program.settings.clone()), |_| clock);
    html! { <ContextProvider<Clock> context={(*daily).clone()}>{ props.children.clone() }</ContextProvider<Clock>> }
}

#[derive(Properties, PartialEq)]
struct WeeksProps {
    grid: Grid,
    owners: Rc<Owners>,
    room: usize,
    /// How many weeks are drawn.
    built: usize,
}

/// It stays mounted between visits, so every prop must compare equal while the month looks the same.
#[component]
fn Weeks(WeeksProps { grid, owners, room, built }: &WeeksProps) -> Html {
    let clock = use_clock();
    let (over, hover) = use_hover();
    let month = grid.day.month();
    let pending = grid.pending.map(|at| clock.local(at).date());
    html! {
        <>
            { for grid.calendar.days.chunks(7).take(*built).enumerate().map(|(week, days)| html! {
                <div class="month-week" key={week}>
                    { for days.iter().enumerate().map(|(weekday, day)| html! {
                        <DayCell
                            key={weekday}
                            of={DayOf { calendar: grid.calendar.clone(), index: 7 * week + weekday }}
                            marks={grid.marks.among(&day.lines)}
                            acts={grid.acts.clone()}
                            ideas={grid.ideas_on(day.day)}
                            owners={owners.clone()}
                            pending={pending == Some(day.day)}
                            today={grid.today}
                            room={*room}
                            outside={day.day.month() != month}
                            over={over == Some(day.day)}
                            hover={hover.clone()}
                        />
                    }) }
                </div>
            }) }
        </>
    }
}

/// One day of a calendar. It equals the day of another answer on which the same stands.
struct DayOf {
    calendar: Rc<Calendar>,
    index: usize,
}

impl DayOf {
    fn content(&self) -> Option<&CalendarDay> {
        self.calendar.days.get(self.index)
    }

    fn lanes(&self) -> Vec<Option<&Typed<Campaign>>> {
        self.content().map(|content| lanes(&self.calendar, content.day)).unwrap_or_default()
    }

    fn entries(&self) -> impl Iterator<Item = &Entry> {
        self.content().into_iter().flat_map(|content| self.calendar.entries_on(content.day))
    }
}

impl PartialEq for DayOf {
    fn eq(&self, other: &Self) -> bool {
        (Rc::ptr_eq(&self.calendar, &other.calendar) && self.index == other.index)
            || (self.content() == other.content()
                && self.entries().eq(other.entries())
                && self.lanes() == other.lanes())
    }
}

#[derive(Properties, PartialEq)]
struct DayCellProps {
    of: DayOf,
    marks: Marks,
    acts: Rc<Acts>,
    ideas: Vec<DatedIdea>,
    owners: Rc<Owners>,
    /// The post in the panel is for this day.
    pending: bool,
    today: Date,
    room: usize,
    outside: bool,
    /// A post is dragged above it.
    over: bool,
    hover: Callback<Option<Date>>,
}

#[component]
fn DayCell(props: &DayCellProps) -> Html {
    // from the clock, which also changes with the date format
    let t = use_clock().texts;
    let before = use_mut_ref(|| 0_usize);
    let acts = &props.acts;
    let Some(content) = props.of.content() else { return Html::default() };
    let (day, lines) = (content.day, problems_first(&content.lines));
    let entries: Vec<_> = props.of.entries().collect();
    let lanes = props.of.lanes();
    let bars = lanes.len().min(STRIPS_MAX);
    let strips = entries.len().min(STRIPS_MAX - bars);
    let ideas = props.ideas.len().min(STRIPS_MAX - bars - strips);
    let beside = entries.len() - strips + props.ideas.len() - ideas + lanes.iter().skip(bars).flatten().count();
    let current = props.marks.selected.and_then(|post| lines.iter().position(|line| line.post == post));
    let mut split = Split::of(content, props.room, current, &mut before.borrow_mut());
    split.hidden += beside;
    let free = FREE_MAX.saturating_sub(content.post_count() + strips + ideas);
    // keyed by position, so that an element is handed on to the next month's post
    let own = split.shown(&lines).iter().copied().enumerate().map(|(key, line)| {
        let (place, mark) = (Place { post: line.post, day: Some(day) }, props.marks.of(line.post));
        let owner = props.owners.of(line);
        let row = html! { <Event {key} line={line.clone()} {place} {mark} acts={acts.clone()} {owner} client={props.marks.icon(line.post)} /> };
        (urgency(line.status), line.due_at, row)
    });
    let usual = urgency(PostStatus::Published);
    let external = content.external.iter().take(split.external).map(|post| {
        let row = html! { <External key={post.id.to_string()} post={post.clone()} as_card=true /> };
        (usual, Some(post.published_at), row)
    });
    let slots = content.free.iter().take(free).map(|slot| {
        (usual, Some(slot.at), html! { <Free key={slot_key(slot)} slot={slot.clone()} start={acts.start.clone()} /> })
    });
    let mut rows: Vec<_> = own.chain(external).chain(slots).collect();
    rows.sort_by_key(|(urgency, at, _)| (*urgency, *at));
    let drop = on_drop(acts, day, &props.hover);
    let onclick = write_on(day, acts);
    let now = day == props.today;
    let label = t.calendar.day_posts(&t.time.long_day(day, props.today), content.post_count());
    html! {
        <div
            class={classes!("day", props.outside.then_some("out"), now.then_some("now"), props.over.then_some("over"), props.pending.then_some("pending"))}
            data-day={day.to_string()}
            {onclick}
            role="group"
            aria-label={label}
            aria-current={now.then_some("date")}
            ondragover={drop.over}
            ondragleave={drop.leave}
            ondrop={drop.drop}
        >
            <div class="day-head">
                <b>{ day.day() }</b>
                { clock_mark(content, t) }
                { add_entry(day, &acts.pressed, t) }
            </div>
            { for lanes.into_iter().take(bars).map(|campaign| segment(campaign, day, &acts.pressed, t)) }
            { for entries.into_iter().take(strips).map(|entry| html! {
                <Strip key={format!("entry {}", entry.id)} entry={Rc::new(entry.clone())} {day} pressed={acts.pressed.clone()} />
            }) }
            { for props.ideas.iter().take(ideas).map(|idea| chip(idea, acts)) }
            { for rows.into_iter().map(|(.., row)| row) }
            { split.button(content, acts, t) }
        </div>
    }
}

/// "Clock +1 h" on a day on which the clock changes.
pub fn clock_mark(day: &CalendarDay, t: &'static crate::i18n::Texts) -> Html {
    let minutes = i64::from(day.clock_change_min);
    if minutes == 0 {
        return Html::default();
    }
    let by = t.time.span(minutes.abs() * 60);
    let text = if minutes > 0 { t.calendar.clock_forward(&by) } else { t.calendar.clock_back(&by) };
    html! { <span class="clock-mark">{ text }</span> }
}
