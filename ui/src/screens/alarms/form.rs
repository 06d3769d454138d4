//! The dialog for a channel or the heartbeat URL.

use std::collections::BTreeMap;

use contract::alarms::{AlarmChannel, SetAlarms};
use contract::vault::Secret;
use yew::prelude::*;

use super::error_notice;
use crate::backend::use_action;
use crate::components::{Button, Dialog, Field, Look, Segmented, TextInput};
use crate::i18n::{AlarmsTexts, use_texts};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Form {
    Ntfy,
    Telegram,
    Webhook,
    Email,
    Heartbeat,
}

/// By form and field name.
type Typed = BTreeMap<(Form, &'static str), String>;

impl Form {
    /// The name in the request, the label, the hint, and whether it is optional.
    fn fields(self, t: AlarmsTexts) -> Vec<(&'static str, &'static str, &'static str, bool)> {
        match self {
            Self::Ntfy => vec![("url", t.topic(), t.topic_hint(), false), ("token", t.access_token(), "", true)],
            Self::Telegram => {
                vec![("token", t.bot_token(), t.bot_token_hint(), false), ("chat", t.chat(), t.chat_hint(), false)]
            }
            Self::Webhook => vec![("url", t.webhook_url(), t.webhook_hint(), false)],
            Self::Email => vec![
                ("to", t.recipient(), "", false),
                ("server", t.server(), t.server_hint(), false),
                ("user", t.user(), "", false),
                ("password", t.password(), t.password_hint(), false),
                ("from", t.sender(), "", true),
            ],
            Self::Heartbeat => vec![("url", t.heartbeat_url(), t.heartbeat_url_hint(), false)],
        }
    }

    fn request(self, typed: &Typed) -> SetAlarms {
        let text = |name: &'static str| typed.get(&(self, name)).cloned().unwrap_or_default();
        let secret = |name: &'static str| Secret(text(name));
        let channel = match self {
            Self::Ntfy => AlarmChannel::Ntfy { url: secret("url"), token: Some(secret("token")) },
            Self::Telegram => AlarmChannel::Telegram { token: secret("token"), chat: text("chat") },
            Self::Webhook => AlarmChannel::Webhook { url: secret("url") },
            Self::Email => AlarmChannel::Email {
                server: text("server"),
                user: Some(text("user")),
                password: Some(secret("password")),
                from: Some(text("from")),
                to: text("to"),
            },
            Self::Heartbeat => return SetAlarms { heartbeat_url: Some(secret("url")), ..SetAlarms::default() },
        };
        SetAlarms { channel: Some(channel), ..SetAlarms::default() }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// What it shows first.
    pub form: Form,
    pub onclose: Callback<()>,
}

#[component]
pub fn AlarmsDialog(props: &Props) -> Html {
    let (texts, action) = (use_texts(), use_action());
    let first = props.form;
    let (chosen, submitted) = (use_state_eq(move || first), use_state_eq(move || first));
    let typed = use_state_eq(Typed::new);
    let (t, form) = (texts.alarms, *chosen);
    let save = {
        let (action, submitted, onclose) = (action.clone(), submitted.setter(), props.onclose.clone());
        let request = form.request(&typed);
        Callback::from(move |()| {
            let onclose = onclose.clone();
            submitted.set(form);
            action.run(request.clone(), move |_| onclose.emit(()));
        })
    };
    let error = action.error().filter(|_| *submitted == form);
    let fields = form.fields(t).into_iter().enumerate().map(|(at, (name, label, hint, optional))| {
        let (id, value) = (format!("alarms-{name}"), typed.get(&(form, name)).cloned().unwrap_or_default());
        let typed = typed.clone();
        let oninput = Callback::from(move |text: String| {
            let mut next = (*typed).clone();
            next.insert((form, name), text);
            typed.set(next);
        });
        let error = error.filter(|error| error.path.as_ref().is_some_and(|path| path.ends_with(name)));
        let (wrong, error) = (error.is_some(), error.map(|error| AttrValue::from(error.message.clone())));
        let kind = if matches!(name, "token" | "password") { "password" } else { "text" };
        html! {
            <Field id={id.clone()} {label} {hint} {optional} {error}>
                <TextInput {id} {kind} {value} {oninput} {wrong} autofocus={at == 0 && form == first} onenter={save.clone()} />
            </Field>
        }
    });
    let channels =
        [(Form::Ntfy, "ntfy"), (Form::Telegram, "Telegram"), (Form::Webhook, "Webhook"), (Form::Email, t.email())];
    let options = channels.map(|(_, name)| (AttrValue::from(name), AttrValue::from(name))).to_vec();
    let value = channels.iter().find(|(one, _)| *one == form).map(|(_, name)| *name);
    let onchange = chosen.setter().to_callback().reform(move |picked: AttrValue| {
        channels.iter().find(|(_, name)| picked == *name).map_or(form, |(one, _)| *one)
    });
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="alarms-save" look={Look::Go} busy={action.is_busy()} onclick={save.reform(|_: MouseEvent| ())}>{ texts.frame.save() }</Button>
        </>
    };
    let title = if form == Form::Heartbeat { t.add_heartbeat() } else { t.set_up() };
    html! {
        <Dialog open=true {title} sticky={!typed.is_empty()} onclose={props.onclose.clone()} {footer}>
            <div class="stack">
                if let Some(value) = value { <div><Segmented label={t.send_by()} {options} {value} {onchange} /></div> }
                { for fields }
                if error.is_some_and(|error| error.path.is_none()) { { error_notice(&action, texts) } }
            </div>
        </Dialog>
    }
}
