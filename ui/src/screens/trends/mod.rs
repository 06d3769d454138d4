//! Trends: what the audiences' sources talk about more than usual.

mod card;
mod form;
mod side;

use contract::assistant::Source;
use contract::audiences::ListAudiences;
use contract::ideas::IdeaSaved;
use contract::trends::{CheckTrends, DraftTrend, ListTrends, MuteTopic, SaveTrendAsIdea, Trend};
use domain::document::trend_source::TrendSource;
use domain::id::DocumentId;
use domain::plan::{Feature, Need};
use ui_state::screens::trends::{ASSIST, CHECK, DRAFT, IDEA, MUTE, NEW, NEXT, PREVIOUS};
use yew::platform::spawn_local;
use yew::prelude::*;

use self::card::{Action, TrendCard, card_id};
use self::form::SourceForm;
use self::side::Side;
use crate::backend::{call, use_query};
use crate::components::{Bar, Button, Empty, FilterMenu, Icon, Look, MenuItem, Notice, Section, Skeleton, view};
use crate::frame::context::{Bound, Toaster, Undoable, use_commands, use_frame};
use crate::frame::team::use_team;
use crate::i18n::Texts;
use crate::platform;
use crate::route::{Route, use_go};
use crate::screens::compose::{DraftFrom, draft_from, write_in};
use crate::screens::plan::PlanGate;
use crate::state::keys::Cmd;

/// Topics that aren't rising are shown up to this number, and the rest on request.
const OTHERS_MAX: usize = 20;

impl Undoable for IdeaSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// What the form edits: a stored source, or a new one.
type Editing = (Option<DocumentId>, TrendSource);

#[component]
pub fn TrendsScreen() -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, go) = (&texts.trends, use_go());
    let audiences = use_query(ListAudiences {}).data.unwrap_or_default();
    let filter = use_state_eq(|| None::<DocumentId>);
    let audience = filter.filter(|id| audiences.iter().any(|audience| audience.id == *id));
    let query = use_query(ListTrends { audience, persona: None });
    let editing = use_state_eq(|| None::<Editing>);
    let chosen = use_state_eq(String::new);
    let (checking, show_all) = (use_state_eq(|| false), use_state_eq(|| false));
    let may = use_team().is_none_or(|team| team.role.may_manage_personas());
    {
        // `sendoff serve` may be the one that checks the sources, and tells this window nothing
        let (retry, first) = (query.retry.clone(), use_mut_ref(|| true));
        use_effect_with(clock.now.as_second() / 120, move |_| {
            if !first.replace(false) {
                retry.emit(());
            }
        });
    }

    let all: &[Trend] = query.data.as_ref().map_or(&[], |data| &data.trends);
    let rising = all.iter().filter(|trend| trend.rising).count();
    let shown = all.get(..rising + OTHERS_MAX).filter(|_| !*show_all).unwrap_or(all);
    let at = shown.iter().position(|trend| trend.key == *chosen).unwrap_or(0);
    let has_sources = query.data.as_ref().is_some_and(|data| !data.sources.is_empty());
    let may_check = has_sources && query.data.as_ref().is_some_and(|data| !data.sample);

    let edit = {
        let editing = editing.setter();
        Callback::from(move |next: Option<Editing>| editing.set(next))
    };
    let add = edit.reform(move |()| {
        Some((None, TrendSource { audiences: audience.into_iter().collect(), ..TrendSource::default() }))
    });
    let check = {
        let (toaster, checking) = (toaster.clone(), checking.setter());
        Callback::from(move |()| {
            let (toaster, checking) = (toaster.clone(), checking.clone());
            checking.set(true);
            spawn_local(async move {
                match call(CheckTrends::default()).await {
                    Ok(sources) => toaster.say(t.checked(sources.iter().filter(|it| it.error.is_some()).count())),
                    Err(error) => toaster.fail(&error),
                }
                checking.set(false);
            });
        })
    };
    let act = {
        let keys: Vec<String> = shown.iter().map(|trend| trend.key.clone()).collect();
        Callback::from(move |(action, trend): (Action, Trend)| {
            if action == Action::Mute {
                // its card is about to go, and the focus with it
                let place = keys.iter().position(|key| *key == trend.key).unwrap_or(0);
                if let Some(neighbour) = keys.get(place + 1).or(keys.get(place.saturating_sub(1))) {
                    platform::focus_id(&card_id(neighbour));
                }
            }
            run(action, trend, audience, &toaster, &go, texts);
        })
    };

    let mut bound = Vec::new();
    for (shortcut, place) in [(&NEXT, at + 1), (&PREVIOUS, at.saturating_sub(1))] {
        let target = shown.get(place).or(shown.get(at)).map(|trend| card_id(&trend.key));
        bound.extend(target.map(|id| Bound::new(Cmd::Own(shortcut), move || platform::focus_id(&id))));
    }
    let actions = [(&IDEA, Action::Idea), (&DRAFT, Action::Draft), (&MUTE, Action::Mute), (&ASSIST, Action::Assist)];
    for (shortcut, action) in actions {
        let run = shown.get(at).cloned().map(|trend| act.reform(move |()| (action, trend.clone())));
        bound.extend(run.map(|run| Bound { cmd: Cmd::Own(shortcut), run, title: None }));
    }
    bound.extend(may.then(|| Bound { cmd: Cmd::Own(&NEW), run: add.clone(), title: None }));
    bound.extend((may_check && !*checking).then(|| Bound { cmd: Cmd::Own(&CHECK), run: check.clone(), title: None }));
    use_commands(bound);

    let add_button = html! {
        if may {
            <Button id="new-source" look={Look::Go} icon={Icon::Plus} keys={Cmd::Own(&NEW)} onclick={add.reform(|_: MouseEvent| ())}>{ texts.trends.add_source() }</Button>
        } else {
            <p class="muted">{ t.read_only() }</p>
        }
    };
    let cards = |is_rising: bool| {
        let cards = shown.iter().enumerate().filter(|(_, trend)| trend.rising == is_rising).map(|(place, trend)| {
            let (chosen, key) = (chosen.setter(), trend.key.clone());
            let onfocus = Callback::from(move |()| chosen.set(key.clone()));
            html! { <TrendCard key={trend.key.clone()} trend={trend.clone()} current={place == at} act={act.clone()} {onfocus} /> }
        });
        html! { <ul class="card list">{ for cards }</ul> }
    };
    let body = view(&query, html! { <Skeleton rows=5 /> }, |data| {
        if data.sources.is_empty() {
            return html! { <Empty icon={Icon::Trend} title={t.empty()} text={t.empty_text()}>{ add_button.clone() }</Empty> };
        }
        let is_waiting = data.sources.iter().all(|source| source.checked_at.is_none());
        let more = show_all.setter();
        html! {
            <div class="trends">
                <div class="trends-main">
                    if data.sample { <Notice>{ t.sample() }</Notice> }
                    <Section title={t.rising()} note={html! { if rising > 0 { { rising } } }}>
                        if rising > 0 {
                            { cards(true) }
                        } else {
                            <p class="card quiet-card">{ if is_waiting { t.not_checked() } else { t.nothing_rising() } }</p>
                        }
                    </Section>
                    if all.len() > rising {
                        <Section title={t.others()} note={all.len() - rising}>
                            { cards(false) }
                            if shown.len() < all.len() {
                                <Button look={Look::Quiet} onclick={move |_: MouseEvent| more.set(true)}>{ t.more(all.len() - shown.len()) }</Button>
                            }
                        </Section>
                    }
                </div>
                <Side sources={data.sources.clone()} muted={data.muted.clone()} retention_days={data.retention_days} {may} edit={edit.reform(Some)} />
            </div>
        }
    });
    let choices = audiences.iter().map(|one| {
        let (filter, next) = (filter.setter(), Some(one.id).filter(|id| audience != Some(*id)));
        MenuItem::new(one.text.name.clone(), move || filter.set(next)).checked(next.is_none())
    });
    let items = vec![MenuItem::submenu(t.audience(), choices.collect())];
    html! {
        <>
            <Bar title={texts.trends.title()}>
                <FilterMenu {items} />
                if may_check {
                    <Button id="check-trends" icon={Icon::Refresh} keys={Cmd::Own(&CHECK)} busy={*checking} onclick={check.reform(|_: MouseEvent| ())}>{ texts.trends.check_now() }</Button>
                }
                if has_sources { { add_button } }
            </Bar>
            <PlanGate need={Need::Feature(Feature::Trends)} />
            <div class="trends-screen">{ body }</div>
            if let Some((source, start)) = (*editing).clone() {
                <SourceForm {source} {start} audiences={audiences.clone()} onclose={edit.reform(|()| None)} />
            }
        </>
    }
}

fn run(
    action: Action,
    trend: Trend,
    audience: Option<DocumentId>,
    toaster: &Toaster,
    go: &Callback<Route>,
    texts: &'static Texts,
) {
    let (t, toaster, go) = (&texts.trends, toaster.clone(), go.clone());
    match action {
        Action::Mute => toaster.run(MuteTopic { topic: trend.title.clone(), unmute: false }, t.was_muted(&trend.title)),
        Action::Idea => toaster.run(SaveTrendAsIdea { trend: trend.key }, t.idea_saved(&trend.title)),
        Action::Assist => {
            let headlines = trend.examples.iter().map(|example| example.title.as_str());
            let text = std::iter::once(trend.about.as_str()).chain(headlines).collect::<Vec<_>>().join("\n");
            // a hashtag's link is only its timeline
            let link = trend.link.clone().filter(|_| !trend.title.starts_with('#')).unwrap_or_default();
            let source = Source { title: trend.title, text: text.trim().to_owned(), link };
            toaster.run_then(DraftTrend { trend: trend.key, audience, persona: None }, t.drafted(), move |written| {
                if let Some(written) = written {
                    draft_from(DraftFrom { source, ..DraftFrom::default() });
                    go.emit(Route::Post { post: written.post });
                }
            });
        }
        Action::Draft => {
            toaster.run_then(DraftTrend { trend: trend.key, audience, persona: None }, t.drafted(), move |written| {
                if let Some(written) = written {
                    write_in(written.post);
                    go.emit(Route::Post { post: written.post });
                }
            });
        }
    }
}
