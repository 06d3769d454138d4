//! The dialog that adds, edits or deletes a campaign.

use contract::campaigns::{CampaignSaved, DeleteCampaign, GetCampaignResults, ListCampaigns, SaveCampaign};
use contract::personas::ListPersonas;
use domain::Key;
use domain::document::campaign::{Campaign, Goal, GoalMetric};
use domain::document::{Body as _, Typed};
use domain::id::DocumentId;
use domain::people::PersonaColor;
use jiff::civil::Date;
use yew::prelude::*;

use super::results::progress;
use crate::backend::{use_query, use_query_if};
use crate::components::{
    Button, DateField, Field, FormDialog, Icon, Look, OwnerMenu, Select, Swatches, TextArea, TextInput,
};
use crate::frame::context::{Undoable, use_frame};
use crate::frame::persona::use_persona;
use crate::i18n::{Texts, problem};
use crate::later::OnDemand;
use crate::screens::week_plan::{PromotionHint, corrected_sentence};
use crate::state::month::moved;

impl Undoable for CampaignSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// The form's content.
#[derive(Debug, Clone, PartialEq)]
pub struct Editing {
    /// `None` adds one.
    id: Option<DocumentId>,
    text: Campaign,
    /// The goal's number as it was typed.
    target: String,
}

impl Editing {
    pub fn starting(from: Date) -> Self {
        let text = Campaign { from, to: moved(from, 13), color: PersonaColor::Iris, ..Campaign::default() };
        Self { id: None, text, target: String::new() }
    }

    pub fn of(campaign: &Typed<Campaign>) -> Self {
        let target = campaign.text.goal.map(|goal| goal.target.to_string()).unwrap_or_default();
        Self { id: Some(campaign.id), text: campaign.text.clone(), target }
    }

    /// A new campaign's tag follows its name until the tag is edited.
    fn set_name(&mut self, name: String) {
        if self.id.is_none() && self.text.utm_campaign == slug(&self.text.name) {
            self.text.utm_campaign = slug(&name);
        }
        self.text.name = name;
    }

    /// The campaign, or a field and what is wrong with it.
    fn checked(&self, all: &[Typed<Campaign>], texts: &Texts) -> Result<Campaign, (String, String)> {
        let t = &texts.campaigns;
        let target = self.target.replace([',', '.', ' '], "").parse().unwrap_or(0);
        let goal = self.text.goal.map(|goal| Goal { target, ..goal });
        let text = Campaign { goal, ..self.text.clone() }.checked().map_err(|error| {
            let sentence = match error.field.as_str() {
                "to" => t.bad_end().to_owned(),
                "goal" => t.bad_goal().to_owned(),
                _ => problem(error.problem, texts),
            };
            (error.field, sentence)
        })?;
        match all.iter().find(|other| Some(other.id) != self.id && other.text.shares_posts_with(&text)) {
            Some(other) => Err(("label".to_owned(), t.label_taken(&other.text.name))),
            None => Ok(text),
        }
    }
}

fn slug(name: &str) -> String {
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub start: Editing,
    pub onclose: Callback<()>,
}

pub type CampaignForm = OnDemand<LoadedCampaignForm>;

#[component]
pub fn LoadedCampaignForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, campaign) = (&texts.campaigns, props.start.id);
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let only = if let [only] = personas.as_slice() { Some(only.persona.id) } else { None };
    let mut start = props.start.clone();
    start.text.persona = start.text.persona.or(use_persona().or(only).filter(|_| start.id.is_none()));
    let form = use_state_eq(|| start.clone());
    let tried = use_state_eq(|| false);
    let all = use_query(ListCampaigns {}).data.unwrap_or_default();
    let results = use_query_if(campaign.map(|campaign| GetCampaignResults { campaign })).data;
    let stored = all.iter().find(|stored| Some(stored.id) == campaign);
    let assignable = stored.filter(|stored| stored.text.persona.is_none() && form.text.persona.is_none());
    let checked = form.checked(&all, texts);
    let wrong = checked.clone().err().filter(|_| *tried);
    let error = |field: &str| wrong.clone().filter(|(own, _)| own == field).map(|(_, text)| AttrValue::from(text));
    let delete = campaign.map(|campaign| {
        let (toaster, said) = (toaster.clone(), t.deleted(&props.start.text.name));
        props.onclose.reform(move |_: MouseEvent| toaster.run(DeleteCampaign { campaign }, said.clone()))
    });
    let (onclose, base) = (props.onclose.clone(), campaign.map(|_| props.start.text.clone()));
    let onsave = Callback::from(move |()| match checked.clone() {
        Ok(text) => {
            let (said, onclose) = (t.saved(&text.name), onclose.clone());
            let say = move |saved: &CampaignSaved| match saved.stopped.is_empty() && saved.removed.is_empty() {
                true => said,
                false => corrected_sentence(&saved.stopped, &saved.removed, texts),
            };
            toaster.settle(SaveCampaign { campaign, text, base: base.clone() }, say, move |saved| {
                if saved.is_some() {
                    onclose.emit(());
                }
            });
        }
        Err((field, _)) => {
            tried.set(true);
            crate::platform::focus_id(&format!("campaign-{field}"));
        }
    });
    let on_metric = write(&form, |form, key: AttrValue| {
        let metric = GoalMetric::ALL.into_iter().find(|metric| key == metric.wire());
        form.text.goal = metric.map(|metric| Goal { metric, target: 0 });
    });
    let mut metrics: Vec<(AttrValue, AttrValue)> = vec![("".into(), t.no_goal().into())];
    metrics.extend(GoalMetric::ALL.map(|metric| (AttrValue::from(metric.wire()), AttrValue::from(t.metric(metric)))));
    let mut speakers: Vec<(AttrValue, AttrValue)> = vec![("".into(), texts.frame.no_persona().into())];
    for view in personas.iter() {
        speakers.push((view.persona.id.to_string().into(), view.persona.text.name.clone().into()));
    }
    let day = |day: Date| if day == Date::default() { String::new() } else { day.to_string() };
    let (text, title) = (&form.text, if campaign.is_some() { t.edit() } else { t.add() });
    html! {
        <FormDialog {title} save_id="save-campaign" changed={*form != start} {onsave} onclose={props.onclose.clone()}>
            if let Some(results) = results { { progress(&results, texts) } }
            if campaign.is_none() { <PromotionHint persona={text.persona} onleave={props.onclose.clone()} /> }
            <div class="campaign-fields">
                <Field id="campaign-name" label={t.name()} error={error("name")}>
                    <TextInput id="campaign-name" value={text.name.clone()} oninput={write(&form, Editing::set_name)} autofocus=true wrong={error("name").is_some()} />
                </Field>
                <Field id="campaign-from" label={t.starts()} error={error("from")}>
                    <DateField id="campaign-from" value={day(text.from)} onchange={write(&form, |form, day: String| form.text.from = day.parse().unwrap_or_default())} />
                </Field>
                <Field id="campaign-to" label={t.ends()} error={error("to")}>
                    <DateField id="campaign-to" value={day(text.to)} onchange={write(&form, |form, day: String| form.text.to = day.parse().unwrap_or_default())} />
                </Field>
            </div>
            <Field id="campaign-brief" label={t.brief()} hint={t.brief_hint()} error={error("brief")}>
                <TextArea id="campaign-brief" rows={3} value={text.brief.clone()} oninput={write(&form, |form, brief: String| form.text.brief = brief)} />
            </Field>
            <div class="campaign-fields">
                <Field id="campaign-metric" label={t.goal()}>
                    <Select id="campaign-metric" options={metrics} value={text.goal.map_or("", |goal| goal.metric.wire())} onchange={on_metric} />
                </Field>
                <Field id="campaign-goal" label={t.target()} error={error("goal")}>
                    <TextInput id="campaign-goal" value={form.target.clone()} oninput={write(&form, |form, target: String| form.target = target)} disabled={text.goal.is_none()} wrong={error("goal").is_some()} />
                </Field>
                if !personas.is_empty() {
                    <Field id="campaign-persona" label={texts.compose.persona()}>
                        <Select id="campaign-persona" options={speakers} value={text.persona.map(|id| id.to_string()).unwrap_or_default()} onchange={write(&form, |form, key: AttrValue| form.text.persona = key.parse().ok())} />
                    </Field>
                }
            </div>
            if let Some(stored) = assignable {
                <OwnerMenu labelled=true items={vec![Key::Document(stored.id)]} owners={stored.owners.clone()} />
            }
            <div class="campaign-fields">
                <Field id="campaign-label" label={t.label()} hint={t.label_hint()} error={error("label")}>
                    <TextInput id="campaign-label" value={text.label.clone()} placeholder={text.name.clone()} oninput={write(&form, |form, label: String| form.text.label = label)} wrong={error("label").is_some()} />
                </Field>
                <Field id="campaign-utm_campaign" label={t.utm()} hint={t.utm_hint()} error={error("utm_campaign")}>
                    <TextInput id="campaign-utm_campaign" value={text.utm_campaign.clone()} oninput={write(&form, |form, tag: String| form.text.utm_campaign = tag)} />
                </Field>
            </div>
            <div class="campaign-line">
                <Swatches value={text.color} onchange={write(&form, |form, color: PersonaColor| form.text.color = color)} />
                if let Some(onclick) = delete {
                    <Button id="delete-campaign" look={Look::Quiet} icon={Icon::Trash} {onclick}>{ t.delete() }</Button>
                }
            </div>
        </FormDialog>
    }
}

fn write<T: 'static>(form: &UseStateHandle<Editing>, set: fn(&mut Editing, T)) -> Callback<T> {
    let form = form.clone();
    Callback::from(move |value| {
        let mut next = (*form).clone();
        set(&mut next, value);
        form.set(next);
    })
}
