//! The week's days as columns of cards, each with its post's picture and first words.

use std::rc::Rc;

use contract::calendar::CalendarDay;
use contract::posts::PostLine;
use jiff::civil::Date;
use yew::prelude::*;

use super::day::{Split, write_on};
use super::drag::on_drop;
use super::event::{Event, Owners, pending};
use super::external::External;
use super::free::{Free, slot_key};
use super::grid::Grid;
use super::ideas::{chip, time_of};
use super::month::Daily;
use super::summaries::use_summaries;
use crate::components::{Glyph, Icon};
use crate::frame::context::use_frame;
use crate::frame::retained::{Retained, Slot, use_steps};
use crate::platform;
use crate::state::current::Place;

/// A day with more posts than this ends with the button for the rest.
const ROOM: usize = 7;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub grid: Grid,
    pub owners: Rc<Owners>,
    /// The day that something is dragged over.
    pub over: Option<Date>,
    pub hover: Callback<Option<Date>>,
    /// They are only built, for when the week is opened.
    #[prop_or_default]
    pub ahead: bool,
}

/// The cards stay mounted while another view is shown.
#[component]
pub fn WeekCards(Props { grid, owners, over, hover, ahead }: &Props) -> Html {
    let (t, clock, _) = use_frame();
    let (acts, days) = (&grid.acts, &grid.calendar.days);
    let built = use_steps(days.len(), *ahead);
    let skipped = use_mut_ref(|| [0_usize; 7]);
    let split = |(day, skipped): (&CalendarDay, &mut usize)| {
        Split::of(day, ROOM, day.lines.iter().position(|line| Some(line.post) == grid.marks.selected), skipped)
    };
    let splits: Vec<Split> = days.iter().zip(skipped.borrow_mut().iter_mut()).map(split).collect();
    let shown: Vec<PostLine> =
        days.iter().zip(&splits).flat_map(|(day, split)| split.shown(&day.lines)).cloned().collect();
    let summaries = use_summaries(&shown);
    {
        let focus = acts.focus.clone();
        use_effect(move || focus.settle());
    }
    // pictures that arrive push the cards down
    use_effect_with(summaries.len(), |_| {
        let card = platform::focused().filter(|focused| focused.matches(".ev-large").unwrap_or_default());
        card.iter().for_each(platform::scroll_near);
    });
    let column = |(content, split): (&CalendarDay, &Split)| {
        let day = content.day;
        let own = split.shown(&content.lines).iter().map(|line| {
            let (place, mark) = (Place { post: line.post, day: Some(day) }, grid.marks.of(line.post));
            let (owner, summary) = (owners.of(line), Some(summaries.get(&line.post).cloned().unwrap_or_default()));
            (line.due_at, html! { <Event key={line.post.to_string()} line={line.clone()} {place} {mark} acts={acts.clone()} {owner} {summary} client={grid.marks.badge(line.post)} /> })
        });
        let external = content.external.iter().take(split.external).map(|post| {
            (Some(post.published_at), html! { <External key={post.id.to_string()} post={post.clone()} as_card=true /> })
        });
        let slots = content.free.iter().filter(|slot| Some(slot.at) != grid.pending).map(|slot| {
            (Some(slot.at), html! { <Free key={slot_key(slot)} slot={slot.clone()} start={acts.start.clone()} /> })
        });
        let ideas = grid.ideas.iter().filter(|idea| idea.day == day && idea.time.is_some());
        let ideas = ideas.map(|idea| (time_of(idea, &clock), chip(idea, acts)));
        let written =
            grid.pending.filter(|at| clock.local(*at).date() == day).map(|at| (Some(at), pending(at, &clock)));
        let mut rows: Vec<_> = own.chain(external).chain(slots).chain(ideas).chain(written).collect();
        rows.sort_by_key(|(at, _)| *at);
        let drop = on_drop(acts, day, hover);
        html! {
            <section
                key={day.to_string()}
                class={classes!("week-stack", (day < grid.today).then_some("past"), (*over == Some(day)).then_some("over"))}
                data-day={day.to_string()}
                aria-label={t.calendar.day_posts(&t.time.long_day(day, grid.today), content.post_count())}
                aria-current={(day == grid.today).then_some("date")}
                onclick={write_on(day, acts)}
                ondragover={drop.over}
                ondragleave={drop.leave}
                ondrop={drop.drop}
            >
                { rows.into_iter().map(|(_, row)| row).collect::<Html>() }
                { split.button(content, acts, t) }
                if day >= grid.today { <span class="week-add" aria-hidden="true"><Glyph icon={Icon::Plus} />{ t.frame.new_post() }</span> }
            </section>
        }
    };
    // without posts nothing in it takes the focus, and the keyboard must still be able to scroll
    let tabindex = shown.is_empty().then_some("0");
    html! {
        <Retained slot={Slot::Week} ahead={*ahead}>
            <Daily>
                <div class="week-cards" role="group" aria-label={t.calendar.week()} {tabindex}>{ for days.iter().zip(&splits).take(built).map(column) }</div>
            </Daily>
        </Retained>
    }
}
