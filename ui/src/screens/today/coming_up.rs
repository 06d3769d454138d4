use std::collections::BTreeSet;
use std::rc::Rc;

use contract::calendar::GetCalendar;
use contract::posts::{Filter, PostLine};
use domain::id::PostId;
use domain::post::PostStatus;
use yew::prelude::*;

use super::{Personas, row};
use crate::backend::use_query;
use crate::components::{Section, To};
use crate::frame::context::use_frame;
use crate::route::Route;
use crate::state::month::moved;

const DAYS: i32 = 14;
const SHOWN_MAX: usize = 10;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The first post after today.
    pub next: PostLine,
    /// Other sections have these.
    pub shown: Rc<BTreeSet<PostId>>,
    pub personas: Personas,
}

/// The next posts, once today has none left.
#[component]
pub fn ComingUp(props: &Props) -> Html {
    let (t, clock, _) = use_frame();
    let from = clock.local(props.next.due_at.unwrap_or(clock.now)).date();
    let statuses = vec![PostStatus::Scheduled, PostStatus::InReview, PostStatus::ChangesRequested];
    let filter = Filter { statuses, ..Filter::default() };
    let calendar = use_query(GetCalendar { from, to: moved(from, DAYS - 1), filter }).data;
    let mut lines: Vec<&PostLine> = match &calendar {
        Some(calendar) => calendar.days.iter().flat_map(|day| &day.lines).collect(),
        None => vec![&props.next],
    };
    lines.retain(|line| !props.shown.contains(&line.post));
    lines.truncate(SHOWN_MAX);
    if lines.is_empty() {
        return Html::default();
    }
    let note = html! { <To route={Route::Calendar} class="more-link">{ t.frame.calendar() }</To> };
    html! {
        <Section title={t.today.coming_up()} {note}>
            <ul class="card list coming-up">{ for lines.into_iter().map(|line| row(line, &props.personas)) }</ul>
        </Section>
    }
}
