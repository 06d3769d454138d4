//! Writing a week, by a chat, a model or the rules. It decides when the unwritten week is shown instead of the posts.

use contract::accounts::ListAccounts;
use contract::news::ListNotes;
use contract::week_brief::{PieceDrafted, WeekImported};
use contract::week_plan::{CancelDraftWeek, DraftWeek, DraftedBy, PlanStep, PlannedDraftView, ShortContext, Shortfall};
use contract::week_schedule::GetWeekSchedule;
use domain::document::client_decisions::ClientState;
use domain::id::{PersonaId, PostId};
use domain::job::{DAY_S, plus};
use jiff::civil::Date;
use ui_state::screens::week_plan::CHAT;
use yew::prelude::*;

use super::answer::{left_over, remarks, use_answer};
use super::calendar::use_planned_drafts;
use super::chat::{COPY, brief_request};
use super::days::{DAYS, days_of};
use super::entry::take_request;
use super::lessons::Lessons;
use super::notes_panel::NotesPanel;
use super::notices::progress;
use super::stopped::Stopped;
use super::stuck::QuestionsDialog;
use super::unwritten::{Unwritten, WRITE};
use crate::backend::{use_action, use_query, use_query_for, use_query_if};
use crate::components::{Button, Dialog, Icon, Look, MenuItem, Notice, Skeleton};
use crate::frame::context::{Bound, use_commands, use_frame};
use crate::platform;
use crate::screens::assistant::{Purpose, WeeklyOffer, Who, use_writer};
use crate::screens::client_review::use_client_marks;
use crate::screens::reels::Renders;
use crate::state::keys::Cmd;
use crate::state::month::moved;

/// A week starts this long from now.
const LEAD_S: i64 = 30 * 60;

pub struct Writing {
    /// The unwritten week, with its own bar. It replaces the posts.
    pub page: Option<Html>,
    /// The days of `page`.
    pub sub: Option<String>,
    pub header: Html,
    /// What stands above the posts.
    pub above: Html,
    /// The box for notes, below the posts.
    pub below: Html,
    pub is_running: bool,
    /// What is said while there is nothing to count.
    pub waiting: &'static str,
    /// An import can't be stopped.
    pub stop: Option<Callback<()>>,
    pub menu: Vec<MenuItem>,
    pub plan_following: Callback<()>,
    pub onpiece: Callback<PieceDrafted>,
    pub dialogs: Html,
    /// The first draft that the rules have just added, until it has been shown.
    pub added: UseStateHandle<Option<PostId>>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Week {
    This,
    Following,
}

/// What the user has asked to see.
#[derive(Clone, PartialEq)]
enum Wish {
    /// The unwritten week, until there is a written post. The owner's own drafts don't end it.
    Nothing,
    /// Any drafts, also if all are the owner's own.
    Posts,
    /// "Plan my week" on another page. Once the drafts are known, it means those that wait, or else the unwritten week.
    Plan,
    Unwritten(Week),
    /// The chat's steps, for one long piece.
    Piece(PieceDrafted),
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Sheet {
    Questions,
    Lessons,
}

/// What the user pastes although a writer is connected.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ChatInstead {
    ForWeek,
    /// The posts that the writer didn't finish in the week from this day.
    ForMissing {
        from: Option<Date>,
    },
}

/// A request to plan is followed only if it `is_certain` to mean this persona. `close_panel` is there while the editor is open.
#[hook]
pub fn use_writing(
    persona: PersonaId,
    is_certain: bool,
    may_edit: bool,
    close_panel: Option<Callback<()>>,
    just_scheduled: bool,
) -> Writing {
    let (texts, clock, toaster) = use_frame();
    let t = texts.week_plan;
    let planned = use_planned_drafts();
    let clients = use_client_marks();
    let writer = use_writer(Purpose::Week, Some(persona));
    let has_account = use_query_for(Some(persona), ListAccounts {}).data.map(|accounts| !accounts.is_empty());
    let is_local_only = writer.is_local_only;
    let planning = use_action();
    let shortfall = use_state_eq(|| None::<Shortfall>);
    let short_context = use_state_eq(|| None::<ShortContext>);
    let added = use_state_eq(|| None::<PostId>);
    let sheet = use_state_eq(|| None::<Sheet>);
    let instead = use_state_eq(|| None::<ChatInstead>);
    let is_short = use_state_eq(|| false);
    let wish = use_state_eq(move || match take_request() {
        true if is_certain => Wish::Plan,
        true => Wish::Nothing,
        false => Wish::Posts,
    });

    let data = planned.data.clone().unwrap_or_default();
    let drafts: Vec<&PlannedDraftView> = data.drafts.iter().filter(|draft| draft.persona == persona).collect();
    let run = data.runs.iter().find(|run| run.persona == persona);
    let connected = writer.who.connected();
    let may_plan = may_edit && has_account == Some(true);
    let may_chat = may_plan && !is_local_only;
    let week = if *wish == Wish::Unwritten(Week::Following) { Week::Following } else { Week::This };
    let piece = if let Wish::Piece(piece) = &*wish { Some(piece) } else { None };
    let today = clock.today();
    let schedule = use_query_if(
        (week == Week::Following).then_some(GetWeekSchedule { persona: Some(persona), ..GetWeekSchedule::default() }),
    )
    .data;
    // a week that is planned after today's slot ends on this weekday, so the following one starts a day later
    let this_week_ends = plus(clock.now, i64::from(DAYS) * DAY_S + LEAD_S);
    let is_on_last_day =
        |draft: &PlannedDraftView| draft.when.local.date() == moved(today, DAYS) && draft.at < this_week_ends;
    let scheduled = schedule.iter().flat_map(|schedule| &schedule.scheduled);
    let ends_late = drafts.iter().copied().chain(scheduled).any(is_on_last_day);
    let first_day = move |week: Week| (week == Week::Following).then(|| moved(today, DAYS + i32::from(ends_late)));
    let from = match *instead {
        Some(ChatInstead::ForMissing { from }) => from,
        Some(ChatInstead::ForWeek) | None => first_day(week),
    };

    let onanswer = {
        let wish = wish.clone();
        let shortfall = shortfall.setter();
        let instead = instead.setter();
        Callback::from(move |is_imported: bool| {
            shortfall.set(None);
            if is_imported {
                instead.set(None);
                wish.set(Wish::Nothing);
            } else if !matches!(*wish, Wish::Piece(_)) && !super::wishes::is_chat_shown() {
                // the refused text is shown in its field
                wish.set(Wish::Unwritten(week));
            }
        })
    };
    let answer = use_answer(persona, may_chat, onanswer);
    let needs_chat = instead.is_some() || piece.is_some() || answer.error.is_some();
    let has_chat = !is_local_only && (needs_chat || writer.who == Who::Paste);
    let is_running = planning.is_busy() || answer.is_busy || run.is_some_and(|run| run.running);
    let start = {
        let planning = planning.clone();
        let shortfall = shortfall.setter();
        let added = added.setter();
        let short_context = short_context.setter();
        let imported = answer.imported.setter();
        Callback::from(move |command: DraftWeek| {
            let imported = imported.clone();
            let short_context = short_context.clone();
            let added = added.clone();
            let shortfall = shortfall.clone();
            let write_only = command.write_only;
            planning.run(DraftWeek { persona: Some(persona), ..command }, move |drafted| {
                short_context.set(drafted.short_context);
                if !write_only {
                    shortfall.set(drafted.shortfall);
                    // a model takes long, and the user may be at work on another post by now
                    added.set(drafted.added.first().copied().filter(|_| drafted.written == 0));
                }
                if !drafted.notes.is_empty() {
                    imported.set(Some(WeekImported {
                        added: drafted.added,
                        notes: drafted.notes,
                        ..WeekImported::default()
                    }));
                }
            });
        })
    };
    let fill = {
        let wish = wish.setter();
        let imported = answer.imported.setter();
        let instead = instead.setter();
        start.reform(move |(from, by): (Option<Date>, DraftedBy)| {
            wish.set(Wish::Posts);
            imported.set(None);
            instead.set(None);
            DraftWeek { from, by: Some(by), ..DraftWeek::default() }
        })
    };
    let write_week = {
        let writer = writer.clone();
        let fill = fill.clone();
        let carry_on = Callback::from(move |who: Who| match who {
            Who::Connected(_) => fill.emit((from, DraftedBy::Writer)),
            Who::Paste | Who::Nobody => platform::focus_when_drawn(COPY),
        });
        Callback::from(move |()| writer.with(carry_on.clone()))
    };
    let revise = start.reform(|by: DraftedBy| DraftWeek { write_only: true, by: Some(by), ..DraftWeek::default() });
    // answers that were given before the persona had an account get it now
    let lacks_account =
        drafts.iter().any(|draft| draft.accounts.is_empty() && draft.topic.is_own() && draft.is_unwritten());
    use_effect_with(may_plan && lacks_account, {
        let revise = revise.clone();
        move |is_due: &bool| {
            if *is_due {
                revise.emit(DraftedBy::Rules);
            }
        }
    });

    let is_untouched = |draft: &PlannedDraftView| draft.is_unwritten() && clients.state(draft.post).is_none();
    // posting as typed keeps the draft, and the rest of the week is still unwritten
    let is_material = |draft: &PlannedDraftView| {
        draft.topic.is_own() && draft.model.is_none() && !draft.edited && clients.state(draft.post).is_none()
    };
    let has_only_material = drafts.iter().all(|draft| is_material(draft));
    let ahead = || drafts.iter().filter(|draft| draft.at > clock.now && !is_material(draft));
    let awaits_review = ahead().any(|draft| clients.state(draft.post) != Some(ClientState::ChangesRequested));
    use_effect_with((*wish == Wish::Plan && planned.data.is_some()).then_some(awaits_review), {
        let wish = wish.setter();
        move |awaits_review: &Option<bool>| match awaits_review {
            Some(true) => wish.set(Wish::Posts),
            Some(false) => wish.set(Wish::Unwritten(Week::This)),
            None => {}
        }
    });
    let is_wanted = match *wish {
        Wish::Nothing => !just_scheduled && if may_edit { has_only_material } else { drafts.is_empty() },
        Wish::Posts => !just_scheduled && drafts.is_empty(),
        Wish::Plan if awaits_review => false,
        Wish::Plan | Wish::Unwritten(_) | Wish::Piece(_) => may_edit || drafts.is_empty(),
    };
    let is_shown = is_wanted && planned.data.is_some() && has_account != Some(false) && close_panel.is_none();
    // there were no posts to show, and the draft of the next news mustn't take the page away
    use_effect_with(is_shown && !is_running && *wish == Wish::Posts, {
        let wish = wish.setter();
        move |is_unmet: &bool| {
            if *is_unmet {
                wish.set(Wish::Nothing);
            }
        }
    });
    let mut request = brief_request(persona, from);
    request.missing_only = matches!(*instead, Some(ChatInstead::ForMissing { .. }));
    request.piece = piece.and_then(|done| done.piece);
    request.short = *is_short;
    let told = use_query(ListNotes { persona: Some(persona) });
    let brief = use_query_if((is_shown && may_chat).then(|| request.clone()));

    let open = {
        let wish = wish.setter();
        let shortfall = shortfall.setter();
        let instead = instead.clone();
        Callback::from(move |week: Week| {
            if let Some(close) = &close_panel {
                close.emit(());
            }
            shortfall.set(None);
            instead.set(instead.filter(|instead| *instead == ChatInstead::ForWeek));
            wish.set(Wish::Unwritten(week));
        })
    };
    let main_button = if has_chat { COPY } else { WRITE };
    let reopen = open.reform(move |()| {
        platform::focus_when_drawn(main_button);
        Week::This
    });
    let go_on = Callback::from(|()| platform::click(&format!("#{COPY}, #{WRITE}")));
    let mut commands = Vec::new();
    if may_plan && !is_running {
        commands.push(Bound { cmd: Cmd::PlanWeek, run: reopen.clone(), title: None });
        let run = if is_shown { go_on } else { reopen.clone() };
        commands.push(Bound { cmd: Cmd::Own(&CHAT), run, title: None });
    }
    use_commands(commands);

    let stop = {
        let toaster = toaster.clone();
        let cancel = Callback::from(move |()| toaster.run_quietly(CancelDraftWeek { persona: Some(persona) }));
        (!answer.is_busy).then_some(cancel)
    };
    let waiting = match connected {
        _ if answer.is_busy => t.chat_importing(),
        Some(_) if is_running => t.planning(),
        _ => t.choosing(),
    };
    let unwritten = drafts.iter().filter(|draft| is_untouched(draft) && !draft.topic.is_own()).count();
    let stopped = planning.error().or(run.and_then(|run| run.stopped.as_ref()));
    let stopped = stopped.filter(|_| may_plan && !is_running && !(is_shown && has_chat)).map(|error| {
        let run = run.filter(|_| planning.error().is_none()).cloned();
        let from = run.as_ref().map_or(from, |run| run.from);
        let instead = instead.setter();
        let wish = wish.setter();
        let oncopy = Callback::from(move |()| {
            instead.set(Some(ChatInstead::ForMissing { from }));
            wish.set(Wish::Unwritten(Week::This));
            platform::focus_when_drawn(COPY);
        });
        let onretry = fill.reform(move |()| (from, DraftedBy::Writer));
        html! { <Stopped {persona} error={error.clone()} {run} has_posts={!is_shown} {onretry} oncopy={may_chat.then_some(oncopy)} /> }
    });
    // an undo takes the drafts away, and then the remarks no longer hold
    let is_written = |post: &PostId| drafts.iter().any(|draft| draft.post == *post && draft.model.is_some());
    let imported = answer.imported.as_ref().filter(|done| done.added.is_empty() || done.added.iter().any(is_written));
    let reports = html! {
        <>
            { stopped.unwrap_or_default() }
            if let Some(done) = imported { { remarks(done, &drafts, &toaster) }{ left_over(done, texts) } }
        </>
    };
    let is_idle = may_edit && !is_running;
    let was_refused = run.is_some_and(|run| run.step.is_none() && run.stopped.is_none() && run.done > 0);
    let has_finished = run.is_some_and(|run| run.step == Some(PlanStep::LastLook) && run.done > 0);
    let above = html! {
        <>
            { reports.clone() }
            if is_idle && unwritten > 0 && connected.is_some() {
                <Notice actions={html! { <Button id="plan-write" icon={Icon::Sparkle} onclick={revise.reform(|_: MouseEvent| DraftedBy::Writer)}>{ t.write_them() }</Button> }}>
                    { if was_refused { t.refused(unwritten) } else { t.unwritten(unwritten) } }
                </Notice>
            }
            if let Some(short) = short_context.filter(|_| is_idle && connected.is_some()) {
                <Notice>{ t.short_context(short.available, short.needed.next_multiple_of(1_000)) }</Notice>
            }
            if let Some(shortfall) = shortfall.filter(|_| is_idle) {
                <Notice>{ if shortfall == Shortfall::NoTopics { t.few_topics() } else { t.no_more_slots() } }</Notice>
            }
            if let Some(connected) = connected.filter(|_| is_idle) {
                <WeeklyOffer {persona} writer={connected.name().to_owned()} {has_finished} />
            }
        </>
    };

    let below = html! {
        if may_plan {
            <NotesPanel {persona} {told} answer={answer.clone()} {is_running} />
        }
    };

    let show = sheet.setter().to_callback();
    let ask = show.reform(|()| Some(Sheet::Questions));
    let slots = brief.data.as_ref().filter(|_| brief.error.is_none()).map(|brief| brief.slots.as_slice());
    let days = days_of(slots.unwrap_or_default(), from.unwrap_or(today), &drafts);
    let is_in_week = |draft: &PlannedDraftView| from.is_none_or(|first| draft.when.local.date() >= first);
    let has_written = ahead().any(|draft| is_in_week(draft));
    let existing = drafts.iter().filter(|draft| has_written && is_in_week(draft)).count();
    let period = days.first().zip(days.last()).map(|(first, last)| match first.date == last.date {
        true => texts.time.date(first.date),
        false => texts.time.days(first.date, last.date),
    });
    let sub = period.filter(|_| is_shown).map(|period| match drafts.is_empty() || week == Week::Following {
        true => texts.unwritten_week.not_written(&period),
        false => period,
    });
    let page = is_shown.then(|| {
        if !writer.is_loaded || has_account.is_none() {
            return html! { <Skeleton rows=6 /> };
        }
        let renders = drafts.iter().map(|draft| html! { <Renders key={draft.post.to_string()} post={Some(draft.post)} /> });
        let reports = html! { <>{ reports }{ renders.collect::<Html>() }</> };
        let piece = piece.map(|done| AttrValue::from(done.title.clone()));
        html! {
            <>
                if is_running { { progress(run, waiting, stop.as_ref(), texts) } }
                <Unwritten {persona} {days} {existing} {request} {brief} {piece} answer={answer.clone()} who={writer.who.clone()} {has_chat} {is_local_only} {may_plan} {is_running}
                    shortfall={*shortfall} {reports} onwrite={write_week} onfill={fill.reform(move |()| (from, DraftedBy::Rules))} onask={ask.clone()}
                    onchat={instead.setter().to_callback().reform(|on: bool| on.then_some(ChatInstead::ForWeek))}
                    onshort={is_short.setter().to_callback()} />
            </>
        }
    });
    let (other_week, other_name) = match week {
        Week::This => (Week::Following, t.chat_following_week()),
        Week::Following => (Week::This, t.chat_this_week()),
    };
    let back = wish.setter().to_callback().reform(|_: MouseEvent| Wish::Posts);
    let header = html! {
        if is_shown && may_plan {
            if !drafts.is_empty() || just_scheduled {
                <Button id="plan-back" look={Look::Quiet} onclick={back}>{ texts.unwritten_week.back() }</Button>
            }
            if piece.is_none() {
                <Button id="plan-other-week" look={Look::Quiet} onclick={open.reform(move |_: MouseEvent| other_week)}>{ other_name }</Button>
            }
        } else if may_plan && !is_running && has_only_material && !drafts.is_empty() {
            <Button id="plan-write-rest" icon={Icon::Sparkle} onclick={reopen.reform(|_: MouseEvent| ())}>{ texts.assistant.plan_week() }</Button>
        }
    };

    let plan_following = open.reform(|()| Week::Following);
    let mut menu = Vec::new();
    if may_plan && !is_shown {
        menu.push(MenuItem::emitting(texts.unwritten_week.reopen(), reopen).icon(Icon::Sparkle));
        let by = if connected.is_some() { DraftedBy::Writer } else { DraftedBy::Rules };
        menu.push(MenuItem::emitting(t.fill_slots(), fill.reform(move |()| (None, by))).icon(Icon::Queue));
        menu.push(MenuItem::emitting(t.plan_following(), plan_following.clone()).icon(Icon::Calendar));
    }
    if may_plan {
        menu.push(MenuItem::emitting(texts.questions.title(), ask).icon(Icon::Question));
    }
    if has_account == Some(true) {
        menu.push(MenuItem::emitting(t.told(), show.reform(|()| Some(Sheet::Lessons))).icon(Icon::Idea));
    }
    let onclose = show.reform(|()| None);
    let open_sheet = match *sheet {
        Some(Sheet::Questions) => html! { <QuestionsDialog {persona} {onclose} /> },
        Some(Sheet::Lessons) => {
            html! { <Dialog open=true title={t.told()} {onclose}><Lessons {persona} {may_edit} /></Dialog> }
        }
        None => Html::default(),
    };
    let dialogs = html! { <>{ open_sheet }{ writer.dialog.clone() }</> };
    let onpiece = wish.setter().to_callback().reform(move |done: PieceDrafted| match done.written || is_local_only {
        true => Wish::Posts,
        false => Wish::Piece(done),
    });
    Writing {
        page,
        sub,
        header,
        above,
        below,
        is_running,
        waiting,
        stop,
        menu,
        plan_following,
        onpiece,
        dialogs,
        added,
    }
}
