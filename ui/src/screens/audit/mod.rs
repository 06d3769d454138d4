//! Who did what in the open organisation. Only the server knows all of it.

mod range;

use std::rc::Rc;

use contract::Code;
use contract::guests::{AuditFormat, AuditLine, AuditPage, AuditRange, ExportAudit, ListAudit};
use domain::witness::Topic;
use yew::prelude::*;

use self::range::{Chosen, RangeFields};
use crate::backend::{call, use_action, use_query};
use crate::components::{
    Avatar, Bar, Button, Glyph, Icon, Menu, MenuItem, Notice, NoticeTone, Section, Segmented, Skeleton, To, view,
};
use crate::frame::context::{Clock, use_frame};
use crate::route::Route;
use crate::screens::team::{Absent, Prove, is_offline};

/// What is chosen, and where its newest page ends.
type Behind = (Option<Topic>, AuditRange, Option<u64>);

/// Lines behind the newest page, as far as somebody asked for them.
#[derive(Debug, PartialEq, Default)]
struct Older {
    behind: Behind,
    lines: Vec<AuditLine>,
    /// None before the first of them was asked for.
    before: Option<Option<u64>>,
}

#[component]
pub fn AuditScreen() -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.audit;
    let topic = use_state_eq(|| None::<Topic>);
    let action = use_action();
    let chosen = use_state_eq(Chosen::default);
    let range = chosen.range(&clock);
    let newest = use_query(ListAudit { before: None, topic: *topic, range });
    let behind: Behind = (*topic, range, newest.data.as_ref().and_then(|page| page.before));
    let answered = use_state_eq(Rc::<Older>::default);
    // what stands behind a new first page is another second one, and the answer may be to what was chosen before
    let older = if answered.behind == behind { (*answered).clone() } else { Rc::default() };
    // the server refused more until the person proves their second factor
    let barred = use_state_eq(|| None::<Behind>);
    // a sign-in changes nothing that this computer would hear of. Who reads older lines is left in peace
    let opened = use_mut_ref(|| clock.now);
    use_effect_with(clock.now, {
        let (retry, first_page) = (newest.retry.clone(), older.before.is_none());
        move |now| {
            if first_page && *now != *opened.borrow() {
                retry.emit(());
            }
        }
    });
    // and so with a copy
    let refused = use_state_eq(|| None::<AuditFormat>);
    let export = {
        let (action, refused, toaster, topic) = (action.clone(), refused.setter(), toaster.clone(), *topic);
        Callback::from(move |format: AuditFormat| {
            let (refused, toaster) = (refused.clone(), toaster.clone());
            refused.set(None);
            action.spawn(async move {
                match call(ExportAudit { topic, range, format }).await {
                    Ok(written) => toaster.say(t.exported(written.lines, &written.path)),
                    Err(error) if error.code == Code::FactorNeeded => refused.set(Some(format)),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let item = |text: &'static str, format: AuditFormat| {
        let export = export.clone();
        MenuItem::new(text, move || export.emit(format))
    };
    let items = vec![item(t.table(), AuditFormat::Table), item(t.document(), AuditFormat::Document)];
    let options: Vec<(AttrValue, AttrValue)> = std::iter::once(("all".into(), t.all().into()))
        .chain(Topic::ALL.map(|topic| (topic.name().into(), t.topic(topic).into())))
        .collect();
    let choose = use_callback(topic.setter(), |key: AttrValue, topic| {
        topic.set(Topic::ALL.into_iter().find(|one| one.name() == key));
    });
    let body = match &newest.error {
        Some(error) if is_offline(error.code) => {
            html! { <div class="card quiet-card"><Absent code={error.code} /></div> }
        }
        // nothing of this topic is among the newest lines
        Some(error) if error.code == Code::FactorNeeded => html! { <Prove again={newest.retry.clone()} /> },
        _ => view(&newest, html! { <div class="card"><Skeleton rows=8 /></div> }, |page: &AuditPage| {
            let before = older.before.unwrap_or(page.before);
            let more = {
                let (older, answered, toaster) = (older.clone(), answered.setter(), toaster.clone());
                let (action, barred, topic) = (action.clone(), barred.setter(), *topic);
                Callback::from(move |()| {
                    let (older, answered, toaster) = (older.clone(), answered.clone(), toaster.clone());
                    let barred = barred.clone();
                    barred.set(None);
                    action.spawn(async move {
                        match call(ListAudit { before, topic, range }).await {
                            Ok(page) => {
                                let lines = older.lines.iter().cloned().chain(page.lines).collect();
                                answered.set(Rc::new(Older { behind, lines, before: Some(page.before) }));
                            }
                            Err(error) if error.code == Code::FactorNeeded => barred.set(Some(behind)),
                            Err(error) => toaster.fail(&error),
                        }
                    });
                })
            };
            let lines: Rc<Vec<AuditLine>> = Rc::new(page.lines.iter().chain(&older.lines).cloned().collect());
            html! {
                <>
                    if lines.is_empty() { <p class="card quiet-card">{ t.nothing() }</p> } else { <Lines {lines} /> }
                    if *barred == Some(behind) {
                        <Prove again={more} />
                    } else if before.is_some() {
                        <Button id="audit-older" busy={action.is_busy()} onclick={more.reform(|_: MouseEvent| ())}>{ t.older() }</Button>
                    } else if range.since.is_none() {
                        <p class="sm muted">{ t.end() }</p>
                    }
                </>
            }
        }),
    };
    html! {
        <>
            <Bar title={t.title()}>
                <Menu label={t.export()} trigger={html! { <><Glyph icon={Icon::Download} />{ t.export() }</> }} {items} class="btn" end=true />
            </Bar>
            <div class="team audit">
                if let Some(at) = newest.data.as_ref().and_then(|page| page.history_changed) {
                    <Notice tone={NoticeTone::Warn}>{ t.history_changed(&clock.full(at)) }</Notice>
                }
                if let Some(format) = *refused { <Prove again={export.reform(move |()| format)} /> }
                <Segmented label={t.filter()} {options} value={topic.map_or("all", Topic::name)} onchange={choose} />
                <RangeFields chosen={(*chosen).clone()} onchange={let chosen = chosen.setter(); Callback::from(move |next| chosen.set(next))} />
                { body }
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct LinesProps {
    /// Newest first.
    lines: Rc<Vec<AuditLine>>,
}

/// The lines, day by day.
#[component]
fn Lines(props: &LinesProps) -> Html {
    let (_, clock, _) = use_frame();
    let day = |line: &AuditLine| clock.local(line.at).date();
    let days =
        props.lines.chunk_by(|one, next| day(one) == day(next)).filter_map(|lines| Some((lines.first()?, lines)));
    let days = days.map(|(first, lines)| {
        let name = clock.texts.time.long_day(day(first), clock.today());
        html! {
            <Section key={first.seq} title={name}>
                <ul class="card list">{ for lines.iter().map(|line| row(line, &clock)) }</ul>
            </Section>
        }
    });
    html! { <>{ for days }</> }
}

fn row(line: &AuditLine, clock: &Clock) -> Html {
    let texts = clock.texts;
    let t = &texts.audit;
    let who = match (line.who.as_str(), line.what.as_str()) {
        // Stripe or the operator
        ("", "set_plan" | "start_trial" | "payment_failed" | "cancel_plan") => texts.plan.billing(),
        ("", _) => t.nobody(),
        (who, _) => who,
    };
    let who = if line.what == "retention_applied" { "Sendoff" } else { who };
    let what = t.what(&line.what).map_or_else(|| t.changed(texts.team.change_of(&line.what)), str::to_owned);
    // of a refusal the words are the name of what was tried
    let words = if line.what == "denied" { texts.team.change_of(&line.words) } else { line.words.as_str() };
    let role = line.role.map(|role| line.own_role.as_deref().unwrap_or(texts.team.role(role)));
    let about = (!line.about.is_empty()).then(|| match line.post {
        Some(post) => {
            html! { <To route={Route::Post { post }} class="audit-about"><bdi>{ t.now(&line.about) }</bdi></To> }
        }
        None => html! { <bdi>{ &line.about }</bdi> },
    });
    let said = (!words.is_empty() && words != line.about).then(|| html! { <bdi class="muted">{ words }</bdi> });
    let version = line.version.map(|version| html! { { t.version(version) } });
    let more = [version, about, role.map(|role| html! { { role } }), said].into_iter().flatten().enumerate();
    let more = more.map(|(place, part)| html! { <>{ if place > 0 { " · " } else { "" } }{ part }</> });
    html! {
        <li key={line.seq} class="team-row">
            <Avatar name={who.to_owned()} />
            <span class="grow">
                <span><b><bdi>{ who }</bdi></b>{ " " }{ what }</span>
                <span class="sm cut">{ for more }</span>
            </span>
            <time class="sm muted num" title={clock.full(line.at)}>{ clock.time(line.at) }</time>
        </li>
    }
}
