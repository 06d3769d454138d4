use std::rc::Rc;

use contract::calendar::{Calendar, CalendarDay};
use contract::ideas::DatedIdea;
use contract::personas::PersonaView;
use domain::entry::Entry;
use yew::prelude::*;

use super::campaigns;
use super::empty::NothingHere;
use super::entries::Strip;
use super::external::External;
use super::focus::element_id;
use super::grid::{Grid, Mark};
use super::ideas::chip;
use super::month::clock_mark;
use crate::components::{Excerpt, PostRow, VirtualList, use_rem};
use crate::frame::context::{Clock, use_frame};
use crate::state::current::Place;
use crate::state::rows::Layout;
use crate::state::time::days_between;

/// In `rem`, a day's heading and a post; the styles say the same.
const HEAD: f64 = 2.5;
pub const ROW: f64 = 3.75;

#[derive(Properties, PartialEq)]
pub struct ListProps {
    pub grid: Grid,
    pub personas: Option<Rc<Vec<PersonaView>>>,
    /// Changes when the selection has to be brought into view.
    pub sight: u32,
}

/// One row of the list: a day's heading, or a post of it.
#[derive(Clone, Copy)]
enum Row {
    Day(usize),
    Campaign(usize, usize),
    Entry(usize, usize),
    Idea(usize, usize),
    Post(usize, usize),
    External(usize, usize),
}

fn rows(calendar: &Calendar, ideas: &[DatedIdea]) -> Vec<Row> {
    let mut rows = Vec::new();
    for (day, content) in calendar.days.iter().enumerate() {
        // several days are one row here, on the first of them that is shown
        let begins = |entry: &Entry| entry.text.from == content.day || (day == 0 && entry.is_on(content.day));
        let entries = calendar.entries.iter().enumerate().filter(|(_, entry)| begins(entry));
        let starts = calendar.campaigns.iter().map(|campaign| campaign.text.from).enumerate();
        let starts = starts.filter(|(_, from)| *from == content.day || (day == 0 && *from < content.day));
        let entries = entries.map(|(at, _)| Row::Entry(day, at));
        let ideas = ideas.iter().enumerate().filter(|(_, idea)| idea.day == content.day);
        let entries = entries.chain(ideas.map(|(at, _)| Row::Idea(day, at)));
        let entries: Vec<Row> = starts.map(|(at, _)| Row::Campaign(day, at)).chain(entries).collect();
        if content.post_count() == 0 && entries.is_empty() {
            continue;
        }
        rows.push(Row::Day(day));
        rows.extend(entries);
        let own = content.lines.iter().enumerate().map(|(at, line)| (line.due_at, Row::Post(day, at)));
        let external =
            content.external.iter().enumerate().map(|(at, post)| (Some(post.published_at), Row::External(day, at)));
        let mut posts: Vec<_> = own.chain(external).collect();
        posts.sort_by_key(|(at, _)| *at);
        rows.extend(posts.into_iter().map(|(_, row)| row));
    }
    rows
}

/// All posts of the days, one below the other.
#[component]
pub fn List(props: &ListProps) -> Html {
    let (t, clock, _) = use_frame();
    let rem = use_rem();
    let grid = &props.grid;
    let days = &grid.calendar.days;
    let rows = use_memo((grid.calendar.clone(), grid.ideas.clone()), |(calendar, ideas)| rows(calendar, ideas));
    let layout = use_memo((grid.calendar.clone(), grid.ideas.clone(), rem.to_bits()), {
        let rows = rows.clone();
        move |_| {
            Layout::new(
                rows.iter().map(|row| rem * if matches!(row, Row::Post(..) | Row::External(..)) { ROW } else { HEAD }),
            )
        }
    });
    if rows.is_empty() {
        return html! { <NothingHere /> };
    }
    let find = |wanted: &dyn Fn(&Row) -> bool| rows.iter().position(wanted);
    let of_selected = grid.marks.selected.and_then(|post| {
        find(&|row| matches!(row, Row::Post(day, line) if line_of(days, *day, *line).is_some_and(|line| line.post == post)))
    });
    let of_today = find(&|row| matches!(row, Row::Day(day) if days.get(*day).is_some_and(|day| day.day >= grid.today)));
    let sticky = {
        let (calendar, rows, clock) = (grid.calendar.clone(), rows.clone(), clock.clone());
        Callback::from(move |index: usize| {
            let day = match rows.get(index) {
                Some(
                    Row::Day(day)
                    | Row::Campaign(day, _)
                    | Row::Entry(day, _)
                    | Row::Idea(day, _)
                    | Row::Post(day, _)
                    | Row::External(day, _),
                ) => calendar.days.get(*day),
                None => None,
            };
            day.map(|day| heading(day, &clock)).unwrap_or_default()
        })
    };
    let row = {
        let (grid, personas, rows) = (grid.clone(), props.personas.clone(), rows.clone());
        Callback::from(move |index: usize| {
            match rows.get(index) {
                Some(Row::Day(day)) => grid.calendar.days.get(*day).map(|day| heading(day, &clock)),
                Some(Row::Campaign(_, at)) => {
                    grid.calendar.campaigns.get(*at).map(|campaign| campaigns::row(campaign, &grid.acts.pressed, t))
                }
                Some(Row::Entry(day, at)) => {
                    let day = grid.calendar.days.get(*day).map(|day| day.day);
                    let entry = grid.calendar.entries.get(*at).cloned();
                    day.zip(entry).map(|(day, entry)| html! {
                        <ul class="list-strip"><li><Strip entry={Rc::new(entry)} {day} pressed={grid.acts.pressed.clone()} whole=true /></li></ul>
                    })
                }
                Some(Row::Idea(_, at)) => {
                    grid.ideas.get(*at).map(|idea| html! { <ul key={idea.idea.to_string()} class="list-strip"><li>{ chip(idea, &grid.acts) }</li></ul> })
                }
                Some(Row::External(day, at)) => {
                    let post = grid.calendar.days.get(*day).and_then(|day| day.external.get(*at));
                    post.map(|post| html! { <ul key={post.id.to_string()} class="list-line"><External post={post.clone()} /></ul> })
                }
                Some(Row::Post(day, line)) => {
                    let day_of = grid.calendar.days.get(*day).map(|day| day.day);
                    line_of(&grid.calendar.days, *day, *line).map(|line| {
                        let post = line.post;
                        let Mark { selected, picked, tabindex, .. } = grid.marks.of(post);
                        html! {
                            <ul key={line.post.to_string()} data-day={day_of.map(|day| day.to_string())} class={classes!("list-line", selected.then_some("selected"), picked.then_some("picked"))}>
                                <PostRow
                                    line={line.clone()}
                                    personas={personas.clone()}
                                    id={element_id(line.post)}
                                    {tabindex}
                                    {selected}
                                    {picked}
                                    onpick={grid.acts.pick.reform(move |shift| (post, shift))}
                                    onfocusin={grid.acts.selects(Place { post, day: day_of })}
                                    within_day=true
                                    excerpt={Some(html! { <><Excerpt post={line.post} version={line.version} />{ grid.marks.badge(post) }</> })}
                                    onopen={grid.acts.open.reform(move |()| post)}
                                />
                            </ul>
                        }
                    })
                }
                None => None,
            }
            .unwrap_or_default()
        })
    };
    let drawn = {
        let focus = grid.acts.focus.clone();
        Callback::from(move |()| focus.settle())
    };
    html! {
        <VirtualList
            {layout}
            {row}
            {sticky}
            reveal={of_selected}
            sight={props.sight}
            start={of_today}
            drawn={drawn}
            label={t.calendar.list()}
            class="calendar-list"
        />
    }
}

/// The heading of a day.
fn heading(day: &CalendarDay, clock: &Clock) -> Html {
    let (t, today) = (clock.texts, clock.today());
    html! {
        <h2 key={day.day.to_string()} data-day={day.day.to_string()} class={classes!("list-day", (day.day == today).then_some("now"))}>
            { t.time.near_day(day.day, today) }
            if (-1..=1).contains(&days_between(today, day.day)) {
                <span class="muted">{ t.time.short_day(day.day, today) }</span>
            }
            { clock_mark(day, t) }
            <span class="grow"></span>
            <span class="muted num">{ day.post_count() }</span>
        </h2>
    }
}

fn line_of(days: &[CalendarDay], day: usize, line: usize) -> Option<&contract::posts::PostLine> {
    days.get(day)?.lines.get(line)
}
