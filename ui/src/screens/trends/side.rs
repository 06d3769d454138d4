//! The column beside the trends: sources and their state, muted topics, and how long history is kept.

use contract::trends::{DeleteTrendSource, MuteTopic, SetTrendRetention, SourceView};
use domain::Key;
use yew::prelude::*;

use super::Editing;
use crate::components::{Field, Glyph, Icon, IconButton, OwnerMenu, Section, Select, TextInput};
use crate::frame::context::use_frame;

const RETENTION_DAYS: [u32; 4] = [30, 90, 180, 365];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub sources: Vec<SourceView>,
    pub muted: Vec<String>,
    pub retention_days: u32,
    /// The user may change sources.
    pub may: bool,
    pub edit: Callback<Editing>,
}

#[component]
pub fn Side(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.trends;
    let typed = use_state_eq(String::new);

    let sources = props.sources.iter().map(|source| {
        let (id, name, text) = (source.id, source.name.clone(), source.text.clone());
        let state = match (source.text.paused, source.checked_at) {
            (true, _) => t.paused().to_owned(),
            (false, Some(at)) => t.as_of(&clock.moment(at)),
            (false, None) => t.never_read().to_owned(),
        };
        let (toaster, deleted) = (toaster.clone(), t.deleted(&name));
        let delete = move |_: MouseEvent| toaster.run(DeleteTrendSource { source: id }, deleted.clone());
        html! {
            <li key={id.to_string()} class="trend-source">
                <div class="row">
                    <div class="grow trend-source-name">
                        <bdi class="cut" title={name.clone()}>{ &name }</bdi>
                        <span class="muted">{ format!("{} · {state}", t.kind(text.kind)) }</span>
                    </div>
                    if props.may {
                        <IconButton icon={Icon::Compose} label={format!("{}: {name}", t.edit_title())} onclick={props.edit.reform(move |_: MouseEvent| (Some(id), text.clone()))} />
                        <IconButton icon={Icon::Trash} label={format!("{}: {name}", texts.frame.delete())} onclick={delete} />
                    }
                </div>
                if props.may { <OwnerMenu items={vec![Key::Document(id)]} owners={source.owners.clone()} /> }
                if let Some(error) = source.error.as_ref().filter(|_| !source.text.paused) {
                    <p class="trend-error">
                        <Glyph icon={Icon::Warning} />
                        <span>{ error }{ source.next_at.map(|at| format!(" {}", t.next_try(&clock.moment(at)))) }</span>
                    </p>
                }
            </li>
        }
    });
    let muted = props.muted.iter().map(|topic| {
        let (toaster, command, said) = (toaster.clone(), MuteTopic { topic: topic.clone(), unmute: true }, t.was_unmuted(topic));
        html! {
            <li key={topic.clone()} class="row">
                <bdi class="grow cut" title={topic.clone()}>{ topic }</bdi>
                <IconButton icon={Icon::Cross} label={format!("{}: {topic}", t.unmute())} onclick={move |_: MouseEvent| toaster.run(command.clone(), said.clone())} />
            </li>
        }
    });
    let mute = {
        let (toaster, typed) = (toaster.clone(), typed.clone());
        Callback::from(move |()| {
            let topic = typed.trim().to_owned();
            if !topic.is_empty() {
                toaster.run(MuteTopic { topic: topic.clone(), unmute: false }, t.was_muted(&topic));
                typed.set(String::new());
            }
        })
    };
    let oninput = {
        let typed = typed.setter();
        Callback::from(move |text: String| typed.set(text))
    };
    let days: std::collections::BTreeSet<u32> = RETENTION_DAYS.into_iter().chain([props.retention_days]).collect();
    let options: Vec<(AttrValue, AttrValue)> =
        days.into_iter().map(|days| (days.to_string().into(), t.days(days).into())).collect();
    let onchange = {
        let toaster = toaster.clone();
        Callback::from(move |days: AttrValue| {
            if let Ok(days) = days.parse() {
                toaster.run_quietly(SetTrendRetention { days });
            }
        })
    };
    html! {
        <aside class="trends-side" aria-label={t.sources()}>
            <Section title={t.sources()}><ul class="card list">{ for sources }</ul></Section>
            <Section title={t.muted()}>
                <div class="card trends-settings">
                    if !props.muted.is_empty() { <ul class="trends-muted">{ for muted }</ul> }
                    <TextInput id="mute-topic" label={t.mute_word()} placeholder={t.mute_word()} value={(*typed).clone()} {oninput} onenter={mute} maxlength={300} />
                </div>
            </Section>
            <Field id="trend-retention" label={t.retention()} hint={t.retention_hint()}>
                <Select id="trend-retention" {options} value={props.retention_days.to_string()} {onchange} />
            </Field>
        </aside>
    }
}
