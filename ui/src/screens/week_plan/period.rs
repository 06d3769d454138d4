//! Which weeks the page shows, the header's controls for that, and the drafts that wait in other weeks.

use contract::week_plan::PlannedDraftView;
use contract::week_schedule::GetWeekSchedule;
use domain::id::PersonaId;
use domain::job::{DAY_S, plus};
use jiff::civil::Date;
use ui_state::screens::week_plan::period::{Period, WEEK_DAYS, Weeks};
use yew::prelude::*;

use super::calendar::use_planned_drafts;
use super::entry::requested_day;
use crate::backend::use_query;
use crate::components::{Button, Icon, IconButton, Notice, Segmented};
use crate::frame::context::{Clock, use_clock};
use crate::i18n::Texts;
use crate::platform;
use crate::state::month::moved;

/// The preference that holds the number of weeks.
const PREFERENCE: &str = "plan-weeks";
/// A week starts this long from now.
const LEAD_S: i64 = 30 * 60;

pub fn day_of(draft: &PlannedDraftView, clock: &Clock) -> Date {
    clock.local(draft.at).date()
}

pub fn schedule_request(persona: PersonaId, period: Period) -> GetWeekSchedule {
    GetWeekSchedule { persona: Some(persona), from: period.start(), weeks: Some(period.weeks.count()) }
}

/// The period, and what turns to another first day and number of weeks.
#[hook]
pub fn use_period(persona: PersonaId) -> (Period, Callback<(Date, Weeks)>) {
    let clock = use_clock();
    let today = clock.today();
    let planned = use_planned_drafts();
    let redraw = use_force_update();
    let chosen = use_mut_ref(|| {
        let count = platform::recall(PREFERENCE).and_then(|count| count.parse().ok());
        (requested_day(), Weeks::of(count))
    });
    let (from, weeks) = *chosen.borrow();
    let drafts = || planned.data.iter().flat_map(|planned| &planned.drafts).filter(|draft| draft.persona == persona);
    let this_week_ends = plus(clock.now, i64::from(WEEK_DAYS) * DAY_S + LEAD_S);
    let is_late =
        |draft: &PlannedDraftView| day_of(draft, &clock) == moved(today, WEEK_DAYS) && draft.at < this_week_ends;
    let has_late_draft = drafts().any(is_late);
    let from = from.unwrap_or_else(|| {
        // the owner's own words may stand weeks ahead, and are no plan yet
        let is_planned = |draft: &&PlannedDraftView| draft.model.is_some() || !draft.topic.is_own();
        let ahead = drafts().filter(|draft| draft.at > clock.now).filter(is_planned);
        let waiting: Vec<Date> = ahead.map(|draft| day_of(draft, &clock)).collect();
        Period::new(today, weeks, today, has_late_draft).opening_day(&waiting)
    });
    let schedule = use_query(schedule_request(persona, Period::new(from, weeks, today, false))).data;
    let ends_late = has_late_draft
        || schedule.is_some_and(|schedule| {
            let has_late_slot = schedule.missing.iter().any(|slot| slot.local.date() == moved(today, WEEK_DAYS));
            has_late_slot || schedule.scheduled.iter().any(is_late)
        });
    // from now on it stays, whatever becomes of the drafts
    if planned.data.is_some() && !planned.fetching {
        chosen.replace((Some(from), weeks));
    }
    let turn = Callback::from(move |(from, weeks): (Date, Weeks)| {
        chosen.replace((Some(from), weeks));
        redraw.force_update();
    });
    (Period::new(from, weeks, today, ends_late), turn)
}

pub fn title(period: Period, texts: &'static Texts) -> &'static str {
    match period.weeks {
        Weeks::One => texts.week_plan.title(),
        Weeks::Two => texts.month_plan.two_weeks(),
        Weeks::Four => texts.month_plan.title(),
    }
}

/// The days, between the title and the arrows.
pub fn days_and_arrows(period: Period, is_unwritten: bool, turn: &Callback<(Date, Weeks)>, clock: &Clock) -> Html {
    let texts = clock.texts;
    let days = texts.time.days(period.first, period.last);
    let arrow = |id: &'static str, icon: Icon, label: &'static str, to: Option<Date>| {
        let onclick = turn.reform(move |_: MouseEvent| (to.unwrap_or(period.first), period.weeks));
        html! { <IconButton {id} {icon} {label} disabled={to.is_none()} {onclick} /> }
    };
    html! {
        <div class="plan-turn">
            <span id="plan-days" aria-live="polite">{ if is_unwritten { texts.unwritten_week.not_written(&days) } else { days } }</span>
            { arrow("plan-earlier", Icon::Left, texts.calendar.earlier(), period.earlier(clock.today())) }
            { arrow("plan-later", Icon::Right, texts.calendar.later(), period.later(clock.today())) }
        </div>
    }
}

pub fn weeks_choice(period: Period, turn: &Callback<(Date, Weeks)>, texts: &'static Texts) -> Html {
    let t = texts.month_plan;
    let option = |weeks: Weeks| (weeks.count().to_string().into(), t.weeks(usize::from(weeks.count())).into());
    let options: Vec<(AttrValue, AttrValue)> = Weeks::ALL.into_iter().map(option).collect();
    let onchange = turn.reform(move |count: AttrValue| {
        platform::remember(PREFERENCE, &count);
        (period.first, Weeks::of(count.parse().ok()))
    });
    html! { <div id="plan-weeks"><Segmented label={t.plan()} {options} value={period.weeks.count().to_string()} {onchange} /></div> }
}

/// Counts the `others`, which are by time, and leads to the next of them.
pub fn elsewhere(period: Period, others: &[PlannedDraftView], turn: &Callback<(Date, Weeks)>, clock: &Clock) -> Html {
    let t = clock.texts.month_plan;
    let days = || others.iter().map(|draft| day_of(draft, clock));
    let Some(day) = days().find(|day| *day > period.last).or_else(|| days().next()) else { return Html::default() };
    let onclick = turn.reform(move |_: MouseEvent| (day, period.weeks));
    let actions = html! { <Button id="plan-show-others" {onclick}>{ t.show_others(others.len()) }</Button> };
    html! { <div id="plan-elsewhere"><Notice {actions}>{ t.elsewhere(others.len()) }</Notice></div> }
}
