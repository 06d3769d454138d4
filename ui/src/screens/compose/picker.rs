//! Choosing when: a date, a time, a zone, and what the calendar makes of it.

use contract::queues::NextSlots;
use contract::series::SeriesView;
use domain::schedule::{ClockMark, Fold, ScheduleError};
use jiff::civil::DateTime;
use yew::prelude::*;

use super::audience::AudienceTime;
use super::choice::{Choice, Edit, Quick, Reading, quick};
use super::header::Belongs;
use super::repeat::Repeat;
use super::stay_on::StayOn;
use crate::backend::use_query_if;
use crate::components::policies::PolicyWarnings;
use crate::components::{Button, Choices, DateField, Glyph, Icon, Look, Notice, NoticeTone, TimeField, ZonePicker};
use crate::frame::context::{Clock, use_frame};
use crate::i18n::Texts;
use crate::screens::insights::BestTimeChoice;
use crate::state::keys::Cmd;
use crate::state::rhythm::Rhythm;
use crate::state::time;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub post: Option<domain::id::PostId>,
    /// What decides which queues take the post; `None`: no queue does.
    pub belongs: Option<Belongs>,
    pub choice: Choice,
    pub rhythm: Rhythm,
    /// What the post is part of already.
    pub series: Option<SeriesView>,
    /// A delivery of this post has a time already.
    pub scheduled: bool,
    /// It says something that nobody has signed off yet: whoever plans it does.
    pub signs: bool,
    pub can_clear: bool,
    /// In a team: which computers have to be on.
    pub awake: AttrValue,
    pub on_change: Callback<Choice>,
    /// One field changed. The owner applies it, because `choice` and the other fields may be a render behind.
    pub on_edit: Callback<Edit>,
    pub on_rhythm: Callback<Rhythm>,
    pub on_schedule: Callback<()>,
    pub on_clear: Callback<()>,
    pub on_close: Callback<()>,
    /// The fields for the days on which it is true.
    pub days: Html,
}

/// Free times of queues that are one press away.
const SLOTS_SHOWN: u32 = 3;

#[component]
pub fn Picker(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.compose;
    use_effect_with((), |()| crate::platform::focus_id("schedule-date"));
    let choice = &props.choice;
    let on_date = props.on_edit.reform(Edit::Date);
    let on_time = props.on_edit.reform(Edit::Time);
    let on_zone = props.on_edit.reform(|zone: AttrValue| Edit::Zone(zone.to_string()));
    let on_fold = |fold: Fold| props.on_edit.reform(move |_: Event| Edit::Fold(fold));
    let onkeydown = {
        let (on_close, on_schedule) = (props.on_close.clone(), props.on_schedule.clone());
        Callback::from(move |event: KeyboardEvent| match event.key().as_str() {
            "Escape" => {
                event.prevent_default();
                event.stop_propagation();
                on_close.emit(());
            }
            "Enter" if event.ctrl_key() || event.meta_key() => {
                event.prevent_default();
                event.stop_propagation();
                on_schedule.emit(());
            }
            _ => {}
        })
    };
    let reading = choice.read(clock.now, &clock.zone_name);
    let when = choice.when().filter(|_| matches!(reading, Reading::Ready(_)));
    let repeats = !props.rhythm.is_once();
    let ready = when.as_ref().is_some_and(|when| !repeats || props.rhythm.rule(when.local.date()).is_some());
    let today = clock.today();
    let quicks = quick(clock.now, &choice.zone).into_iter().map(|(name, local)| {
        let (on_change, choice) = (props.on_change.clone(), choice.clone());
        let onclick = Callback::from(move |_: MouseEvent| on_change.emit(Choice::at(local, &choice.zone)));
        let word = match name {
            Quick::InOneHour => t.quick_hour(),
            Quick::ThisEvening => t.quick_evening(),
            Quick::Tomorrow => t.quick_tomorrow(),
            Quick::Monday => t.quick_monday(),
        };
        html! { <button type="button" class="btn quiet quick" {onclick}>{ word }<span class="num muted">{ time::time(local) }</span></button> }
    });
    let slots = use_query_if(props.belongs.as_ref().map(|Belongs { persona, accounts, .. }| NextSlots {
        persona: *persona,
        accounts: accounts.to_vec(),
        limit: SLOTS_SHOWN,
    }));
    let free = slots.data.iter().flat_map(|slots| slots.iter().cloned()).map(|slot| {
        let on_change = props.on_change.clone();
        let shown = clock.moment(slot.at);
        let name = slot.name.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if let Some(choice) = Choice::known(None, Some(&slot.when)) {
                on_change.emit(choice);
            }
        });
        html! { <button type="button" class="btn quiet quick slot" {onclick}><Glyph icon={Icon::Queue} /><bdi class="cut grow">{ name }</bdi><span class="num muted">{ shown }</span></button> }
    });
    let best = props.belongs.as_ref().map(|belongs| {
        let (on_change, zone) = (props.on_change.clone(), choice.zone.clone());
        let onpick =
            Callback::from(move |at| Choice::of(at, &zone).into_iter().for_each(|choice| on_change.emit(choice)));
        html! { <BestTimeChoice accounts={belongs.accounts.to_vec()} {onpick} /> }
    });
    html! {
        <div class="picker card" role="dialog" aria-label={t.when()} {onkeydown}>
            if props.post.is_some() { <PolicyWarnings post={props.post} /> }
            <div class="quicks">{ for quicks }{ for free }{ for best }</div>
            <div class="fields">
                <label>{ t.date() }<DateField id="schedule-date" value={choice.date.clone()} onchange={on_date} ontime={on_time.clone()} /></label>
                <label>{ t.time() }<TimeField id="schedule-time" value={choice.time.clone()} onchange={on_time} /></label>
            </div>
            <label for="schedule-zone">{ t.zone() }</label>
            <ZonePicker id="schedule-zone" value={choice.zone.clone()} onchange={on_zone} own={Some(clock.zone_name.clone())} />
            <div class="reading" aria-live="polite">{ explain(&reading, choice, &clock, texts, today, &on_fold) }</div>
            if let (Some(belongs), Reading::Ready(moment)) = (&props.belongs, &reading) {
                <AudienceTime persona={belongs.persona} audience={belongs.audience} at={moment.schedule.at} />
            }
            <Repeat rhythm={props.rhythm.clone()} {when} series={props.series.clone()} on_change={props.on_rhythm.clone()} />
            { props.days.clone() }
            // once it is scheduled, its deliveries say so
            if !props.scheduled { <StayOn in_team={props.awake.clone()} /> }
            <div class="row wrap">
                if props.can_clear {
                    <Button look={Look::Quiet} onclick={props.on_clear.reform(|_: MouseEvent| ())}>{ if props.scheduled { t.unschedule() } else { t.no_time() } }</Button>
                }
                <span class="grow" />
                <Button look={Look::Quiet} onclick={props.on_close.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
                <Button look={Look::Go} disabled={!ready} keys={Cmd::ComposeSchedule} onclick={props.on_schedule.reform(|_: MouseEvent| ())}>
                    { if repeats { texts.series.schedule() } else if props.scheduled && props.signs { t.sign_and_move() } else if props.scheduled { t.move_to() } else { t.schedule() } }
                </Button>
            </div>
        </div>
    }
}

/// What the fields mean, in words.
pub fn explain(
    reading: &Reading,
    choice: &Choice,
    clock: &Clock,
    texts: &'static Texts,
    today: jiff::civil::Date,
    on_fold: &dyn Fn(Fold) -> Callback<Event>,
) -> Html {
    let t = &texts.compose;
    let moment = match reading {
        Reading::Unfinished => return html! { <p class="sm muted">{ t.time_unfinished() }</p> },
        Reading::Past => return html! { <Notice tone={NoticeTone::Bad}>{ t.time_past() }</Notice> },
        Reading::Wrong(ScheduleError::UnknownZone { zone }) => {
            return html! { <Notice tone={NoticeTone::Bad}>{ t.zone_unknown(zone) }</Notice> };
        }
        Reading::Wrong(ScheduleError::OutOfRange) => {
            return html! { <Notice tone={NoticeTone::Bad}>{ t.time_range() }</Notice> };
        }
        Reading::Ready(moment) => moment,
    };
    let city = time::city(&choice.zone);
    let chosen = choice.local().map(time::time).unwrap_or_default();
    let local = |at: DateTime| texts.time.full(at);
    html! {
        <>
            <p class="sm"><b class="num">{ local(moment.shown) }</b>{ " " }{ &city }<span class="muted">{ ", " }{ clock.relative(moment.schedule.at) }</span></p>
            if let Some(viewer) = moment.viewer {
                <p class="sm muted num">{ t.your_time(&format!("{}, {}", texts.time.near_day(viewer.date(), today), time::time(viewer))) }</p>
            }
            if moment.mark == ClockMark::Gap {
                <Notice tone={NoticeTone::Warn}>{ t.gap(&chosen, &time::time(moment.shown)) }</Notice>
            }
            if moment.mark == ClockMark::Fold {
                <Choices class="fold" label={t.fold(&chosen)}>
                    <label><input type="radio" name="fold" checked={choice.fold == Fold::First} onchange={on_fold(Fold::First)} />{ t.fold_first() }</label>
                    <label><input type="radio" name="fold" checked={choice.fold == Fold::Second} onchange={on_fold(Fold::Second)} />{ t.fold_second() }</label>
                </Choices>
            }
        </>
    }
}

/// "Sat 28 Nov, 09:00 Oslo"
pub fn label(choice: &Choice, clock: &Clock, texts: &'static Texts) -> String {
    let Some(local) = choice.local() else { return texts.compose.pick_time().to_owned() };
    let city = time::city(&choice.zone);
    format!("{}, {} {city}", texts.time.short_day(local.date(), clock.today()), time::time(local))
}
