//! The dialog that adds or edits one rule.

use contract::accounts::ListAccounts;
use contract::automations::{
    AutomationSaved, DryRunAutomation, ListAutomationProblems, ListAutomations, SaveAutomation,
};
use contract::personas::ListPersonas;
use domain::automation::{Level, Step, Trigger};
use domain::document::automation::Automation;
use domain::id::DocumentId;
use serde_json::Value;
use yew::platform::spawn_local;
use yew::prelude::*;

use super::choices::Names;
use super::dry_run::DryRunResult;
use super::form::{Form, explain, id_of};
use super::kinds::{CONDITIONS, Family, STEPS, TRIGGERS};
use super::level::level_field;
use super::part::{Part, number, shown};
use super::problems::{Problems, level_for, use_new_queue};
use super::save::save;
use super::sentence::sentence;
use super::targets::Targets;
use crate::backend::{call, use_query};
use crate::components::{Button, Field, FormDialog, Icon, IconButton, Select, Switch, TextInput};
use crate::frame::context::{Undoable, use_frame, use_program};
use crate::frame::team::use_team;
use crate::later::OnDemand;
use crate::screens::assistant::WriterNeeded;

impl Undoable for AutomationSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// `None` adds one.
    pub automation: Option<DocumentId>,
    pub start: Automation,
    pub names: Names,
    pub onclose: Callback<()>,
}

/// A callback that changes the form.
fn change<T: 'static>(form: &UseStateHandle<Form>, edit: impl Fn(&mut Form, T) + 'static) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |input: T| {
        let mut next = (*form).clone();
        edit(&mut next, input);
        form.set(next);
    })
}

pub type Editor = OnDemand<LoadedEditor>;

#[component]
pub fn LoadedEditor(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = texts.automations;
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let accounts = use_query(ListAccounts {}).data.unwrap_or_default();
    let form = use_state_eq(|| Form::of(&props.start));
    let tried = use_state_eq(|| false);
    let dry_run = use_state_eq(|| None::<Automation>);
    let picked_level = use_state_eq(|| None::<Level>);
    // the feed that couldn't be read when the rule was to be switched on
    let bad_feed = use_state_eq(|| None::<Trigger>);
    let saving = use_mut_ref(|| false);
    let all = use_query(ListAutomations {}).data;
    let manages = use_team().is_none_or(|team| team.role.may_manage_personas());
    let is_simple = crate::frame::simple_view::use_simple_view().is_some();
    let is_sample = use_program().sample;
    let (onqueue, queue_dialog) = use_new_queue();

    let (head, mut preview) = (&form.head, form.preview());
    let persona = personas.iter().map(|view| &view.persona).find(|persona| Some(persona.id) == head.persona);
    let targets = Targets::new(head, persona, &accounts);
    let offers_persona = manages && preview.writes_drafts();
    let needs_persona = offers_persona && head.persona.is_none();
    let new_persona = targets.new_persona().filter(|_| needs_persona);
    if head.persona.is_none() {
        preview.accounts = new_persona.as_ref().map(|text| text.accounts.clone()).unwrap_or_default();
    }
    let stored = all.iter().flat_map(|all| &all.levels).find(|one| Some(one.persona) == head.persona);
    // a persona's first rule proposes the level that it needs; a level that was chosen, or that other rules use, stays
    let is_used = all
        .iter()
        .flat_map(|all| &all.automations)
        .any(|rule| rule.text.persona == head.persona && rule.text.writes_drafts());
    let proposes = needs_persona || (offers_persona && !is_used && stored.is_some_and(|one| one.is_default));
    let level = picked_level.or(proposes.then(|| level_for(&preview)));
    let shown_level = level.or(stored.map(|one| one.level)).zip(all.as_ref().map(|all| all.policy.cap));
    let onlevel = picked_level.setter().to_callback().reform(Some);
    let problems =
        use_query(ListAutomationProblems { text: Automation { name: String::new(), ..preview.clone() }, level })
            .data
            .unwrap_or_default();
    let checked =
        form.rule(new_persona.is_some()).map(|rule| Automation { accounts: preview.accounts.clone(), ..rule });
    let with_rule = |then: Callback<Automation>| {
        let (checked, tried) = (checked.clone(), tried.setter());
        Callback::from(move |()| match &checked {
            Ok(rule) => then.emit(rule.clone()),
            Err(error) => {
                tried.set(true);
                crate::platform::focus_id(&id_of(&error.field));
            }
        })
    };
    let (automation, onclose) = (props.automation, props.onclose.clone());
    let onsave = {
        let (start, bad_feed, dry_run) = (props.start.clone(), bad_feed.clone(), dry_run.setter());
        with_rule(Callback::from(move |text: Automation| {
            if saving.replace(true) {
                return;
            }
            let starts = text.enabled && !(start.enabled && start.when == text.when) && !is_sample;
            let tries_feed =
                starts && matches!(text.when, Trigger::Feed { .. }) && bad_feed.as_ref() != Some(&text.when);
            let (toaster, onclose, persona) = (toaster.clone(), onclose.clone(), new_persona.clone());
            let (saving, bad_feed, dry_run) = (saving.clone(), bad_feed.setter(), dry_run.clone());
            spawn_local(async move {
                if tries_feed && call(DryRunAutomation { automation, text: Some(text.clone()), level }).await.is_err() {
                    bad_feed.set(Some(text.when.clone()));
                    dry_run.set(Some(text));
                } else {
                    let said = t.saved(&text.name);
                    match save(SaveAutomation { automation, text }, persona, level).await {
                        Ok(saved) => {
                            toaster.done(said, &saved);
                            onclose.emit(());
                        }
                        Err(error) => toaster.fail(&error),
                    }
                }
                saving.replace(false);
            });
        }))
    };
    let onfeed = {
        let (dry_run, rule) = (dry_run.setter(), checked.clone().ok());
        change(&form, move |form, url: String| {
            let when = Trigger::Feed { url, own: form.preview().when.is_own() };
            form.when = serde_json::json!(when);
            dry_run.set(rule.clone().map(|rule| Automation { when, ..rule }));
            crate::platform::focus_id("rule-dry-run");
        })
    };
    let try_it = {
        let dry_run = dry_run.setter();
        with_rule(Callback::from(move |rule| dry_run.set(Some(rule))))
    };
    let error = |field: &str| {
        let wrong = checked.as_ref().err().filter(|_| *tried)?;
        (wrong.field == field || wrong.field.strip_prefix(field).is_some_and(|rest| rest.starts_with('.')))
            .then(|| explain(wrong, texts))
    };
    let list = |name: &'static str,
                family: &'static Family,
                parts: &[Value],
                of: fn(&mut Form) -> &mut Vec<Value>,
                noun: &str| {
        let drawn = parts.iter().enumerate().map(|(at, value)| {
            let (field, label) = (format!("{name}[{at}]"), format!("{noun} {}", at + 1));
            let onchange = change(&form, move |form, next: Value| {
                of(form).get_mut(at).into_iter().for_each(|part| *part = next.clone())
            });
            let actions = html! {
                <>
                    if name == "steps" && at > 0 {
                        <IconButton icon={Icon::Up} label={format!("{}: {label}", t.move_up())}
                            onclick={change(&form, move |form, _: MouseEvent| of(form).swap(at - 1, at))} />
                    }
                    <IconButton icon={Icon::Cross} label={format!("{}: {label}", t.remove())}
                        onclick={change(&form, move |form, _: MouseEvent| drop(of(form).remove(at)))} />
                </>
            };
            Part { id: id_of(&field), value, onchange, names: &props.names, when: &preview.when }.draw(
                family,
                label,
                actions,
                error(&field),
                &clock,
            )
        });
        drawn.collect::<Html>()
    };
    let add = |family: &'static Family, wire: &'static str, of: fn(&mut Form) -> &mut Vec<Value>| {
        let zone = clock.zone_name.clone();
        change(&form, move |form, _: MouseEvent| of(form).push(family.start(wire, &zone)))
    };
    let when = Part {
        id: id_of("when"),
        value: &form.when,
        onchange: change(&form, Form::set_trigger),
        names: &props.names,
        when: &preview.when,
    };
    let none = if offers_persona { t.new_persona() } else { t.no_persona() };
    let no_persona = (AttrValue::from(""), AttrValue::from(none));
    let options =
        personas.iter().map(|view| (view.persona.id.to_string().into(), view.persona.text.name.clone().into()));
    let options: Vec<(AttrValue, AttrValue)> = std::iter::once(no_persona).chain(options).collect();
    let choose = {
        let picked_level = picked_level.setter();
        change(&form, move |form, id: AttrValue| {
            (form.head.persona, form.head.accounts) = (id.parse().ok(), Vec::new());
            picked_level.set(None);
        })
    };
    let cap = |field: &'static str, label: &'static str, value: &Value, of: fn(&mut Form) -> &mut Value| {
        let oninput = change(&form, move |form, text: String| *of(form) = number(&text));
        html! {
            <Field id={id_of(field)} {label} error={error(field).map(AttrValue::from)}>
                <TextInput id={id_of(field)} value={shown(value)} {oninput} />
            </Field>
        }
    };
    let title = if automation.is_some() { t.edit_rule() } else { t.new_rule() };
    html! {
        <>
        <FormDialog {title} save_id="save-rule" changed={*form != Form::of(&props.start) || picked_level.is_some()} {onsave} onclose={props.onclose.clone()}>
            <div class="rule-preview">{ sentence(&preview, &props.names, texts) }</div>
            <div class="rule-fields">
                <Field id="rule-name" label={t.name()} error={error("name").map(AttrValue::from)}>
                    <TextInput id="rule-name" value={head.name.clone()} oninput={change(&form, |form, name: String| form.head.name = name)} autofocus=true />
                </Field>
                <Field id="rule-persona" label={t.persona()} error={error("persona").map(AttrValue::from)}>
                    <Select id="rule-persona" {options} value={head.persona.map(|id| id.to_string()).unwrap_or_default()} onchange={choose} />
                </Field>
            </div>
            <Switch id="rule-enabled" label={t.switch_this_rule_on()} on={head.enabled}
                hint={t.switch_on_hint()}
                onchange={change(&form, |form, on: bool| form.head.enabled = on)} />
            if needs_persona || (preview.writes_drafts() && persona.is_some()) {
                { targets.draw(t, &change(&form, |form, accounts| form.head.accounts = accounts)) }
            }
            if let Some((level, cap)) = shown_level {
                if is_simple {
                    <details><summary class="sm">{ t.promise(level.min(cap)) }</summary>{ level_field(level, level.min(cap), manages, t, &onlevel) }</details>
                } else {
                    { level_field(level, level.min(cap), manages, t, &onlevel) }
                }
            }
            <h3 class="rule-heading">{ t.heading_when() }</h3>
            { when.draw(&TRIGGERS, t.trigger().to_owned(), Html::default(), error("when"), &clock) }
            <h3 class="rule-heading">{ t.heading_if() }</h3>
            { list("conditions", &CONDITIONS, &form.conditions, |form| &mut form.conditions, t.condition()) }
            <div>
                <Button id="rule-conditions" icon={Icon::Plus} disabled={form.conditions.len() >= Automation::CONDITIONS_MAX}
                    onclick={add(&CONDITIONS, "words", |form| &mut form.conditions)}>{ t.add_condition() }</Button>
            </div>
            <h3 class="rule-heading">{ t.heading_then() }</h3>
            { list("steps", &STEPS, &form.steps, |form| &mut form.steps, t.step()) }
            <div>
                <Button id="rule-steps" icon={Icon::Plus} disabled={form.steps.len() >= Automation::STEPS_MAX}
                    onclick={add(&STEPS, "notify", |form| &mut form.steps)}>{ t.add_step() }</Button>
                if let Some(error) = error("steps") { <p class="field-error" role="alert">{ error }</p> }
            </div>
            if preview.steps.iter().any(Step::uses_model) { <WriterNeeded persona={preview.persona} /> }
            if preview.makes_posts() {
                <div class="rule-fields">
                    { cap("caps.per_day", t.daily_cap(), &form.per_day, |form| &mut form.per_day) }
                    { cap("caps.waiting", t.waiting_cap(), &form.waiting, |form| &mut form.waiting) }
                </div>
            }
            <div class="row wrap">
                <Button id="rule-dry-run" icon={Icon::Eye} onclick={try_it.reform(|_: MouseEvent| ())}>{ t.dry_run() }</Button>
                <span class="sm muted">{ t.dry_run_hint() }</span>
            </div>
            if let Some(text) = (*dry_run).clone().filter(|rule| checked.as_ref().is_ok_and(|now| now.version() == rule.version())) {
                <DryRunResult request={DryRunAutomation { automation, text: Some(text), level }} problems={(*problems).clone()} {onfeed}
                    unsaved={bad_feed.as_ref() == Some(&preview.when)} />
            }
            <Problems rule={preview.clone()} problems={(*problems).clone()} {onlevel} {onqueue} />
        </FormDialog>
        { queue_dialog }
        </>
    }
}
