//! The dialog that adds or edits one source.

use std::rc::Rc;

use contract::audiences::Audiences;
use contract::plugins::{ListPlugins, PluginKind};
use contract::trends::{SaveTrendSource, TrendSourceSaved};
use domain::document::Body as _;
use domain::document::trend_source::{SourceKind, TrendSource};
use domain::id::DocumentId;
use yew::prelude::*;

use crate::backend::use_query;
use crate::components::{Choices, Field, FormDialog, Select, Switch, TextInput, pick_chip};
use crate::frame::context::{Undoable, use_frame};
use crate::i18n::problem;

impl Undoable for TrendSourceSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// `None` adds one.
    pub source: Option<DocumentId>,
    pub start: TrendSource,
    pub audiences: Rc<Audiences>,
    pub onclose: Callback<()>,
}

#[component]
pub fn SourceForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.trends;
    let form = use_state_eq(|| props.start.clone());
    let tried = use_state_eq(|| false);
    let onsave = {
        let (form, tried, onclose) = (form.clone(), tried.setter(), props.onclose.clone());
        let (source, base) = (props.source, props.source.map(|_| props.start.clone()));
        Callback::from(move |()| match (*form).clone().checked() {
            Ok(text) => {
                let (said, onclose) = (t.saved(&text.title()), onclose.clone());
                toaster.run_then(SaveTrendSource { source, text, base: base.clone() }, said, move |saved| {
                    if saved.is_some() {
                        onclose.emit(());
                    }
                });
            }
            Err(error) => {
                tried.set(true);
                crate::platform::focus_id(&format!("source-{}", error.field));
            }
        })
    };
    let wrong = (*form).clone().checked().err().filter(|_| *tried);
    let input =
        |name: &str, [label, hint, example]: [&'static str; 3], value: &str, set: fn(&mut TrendSource, String)| {
            let id = AttrValue::from(format!("source-{name}"));
            let error = wrong.as_ref().filter(|wrong| wrong.field == name);
            let error = error.map(|wrong| AttrValue::from(problem(wrong.problem, texts)));
            let form = form.clone();
            let oninput = Callback::from(move |text: String| {
                let mut next = (*form).clone();
                set(&mut next, text);
                form.set(next);
            });
            let is_wrong = error.is_some();
            html! {
                <Field id={id.clone()} {label} {hint} {error}>
                    <TextInput {id} value={value.to_owned()} {oninput} placeholder={example} wrong={is_wrong} />
                </Field>
            }
        };
    let plugins = use_query(ListPlugins {}).data.unwrap_or_default();
    let mut kinds: Vec<(AttrValue, AttrValue)> =
        SourceKind::ALL.iter().map(|kind| ((*kind as u8).to_string().into(), t.kind(*kind).into())).collect();
    // a plug-in's key is its id, which is never a number
    kinds.extend(plugins.installed(PluginKind::TrendSource).map(|it| (it.id.clone().into(), it.name.clone().into())));
    let chosen = if form.kind == SourceKind::Plugin { form.url.clone() } else { (form.kind as u8).to_string() };
    if kinds.iter().all(|(key, _)| key.as_str() != chosen) {
        kinds.push((chosen.clone().into(), chosen.clone().into()));
    }
    let onkind = {
        let (form, tried) = (form.clone(), tried.setter());
        Callback::from(move |key: AttrValue| {
            let kind = SourceKind::ALL.into_iter().find(|kind| (*kind as u8).to_string() == key.as_str());
            let is_mastodon = |kind| matches!(kind, SourceKind::Mastodon | SourceKind::Hashtag);
            let (kind, url) = match kind {
                Some(kind) if is_mastodon(kind) && is_mastodon(form.kind) => (kind, form.url.clone()),
                Some(kind) => (kind, String::new()),
                None => (SourceKind::Plugin, key.to_string()),
            };
            form.set(TrendSource { kind, url, ..(*form).clone() });
            tried.set(false);
        })
    };
    let onpause = {
        let form = form.clone();
        Callback::from(move |paused: bool| form.set(TrendSource { paused, ..(*form).clone() }))
    };
    let audiences = props.audiences.iter().map(|audience| {
        let (id, on, form) = (audience.id, form.audiences.contains(&audience.id), form.clone());
        let toggle = Callback::from(move |_: MouseEvent| {
            let others = form.audiences.iter().copied().filter(|other| *other != id);
            form.set(TrendSource { audiences: others.chain((!on).then_some(id)).collect(), ..(*form).clone() });
        });
        pick_chip(on, toggle, Html::default(), &audience.text.name)
    });
    let kind = form.kind;
    let url = match (kind, kind.default_url()) {
        (SourceKind::Feed, _) => [t.feed_url(), "", "https://example.com/feed.xml"],
        (_, None) => [t.server(), "", "mastodon.social"],
        (_, Some(public)) => [t.api_url(), t.api_url_hint(), public],
    };
    let url = input("url", url, &form.url, |form, text| form.url = text);
    let query = match kind {
        SourceKind::Hashtag => Some([t.hashtag(), "", "#sourdough"]),
        SourceKind::HackerNews => Some([t.search(), "", ""]),
        SourceKind::Wikipedia => Some([t.article(), t.article_hint(), ""]),
        _ => None,
    };
    let title = if props.source.is_some() { t.edit_title() } else { t.new_title() };
    html! {
        <FormDialog {title} save_id="save-source" changed={*form != props.start} {onsave} onclose={props.onclose.clone()}>
            <Field id="source-kind" label={t.kind_label()} hint={t.kind_hint(kind)}>
                <Select id="source-kind" options={kinds} value={chosen} onchange={onkind} />
            </Field>
            if let Some(query) = query {
                { input("query", query, &form.query, |form, text| form.query = text) }
            }
            if kind == SourceKind::Wikipedia {
                { input("language", [t.edition(), "", "en"], &form.language, |form, text| form.language = text) }
                { input("contact", [t.contact(), t.contact_hint(), ""], &form.contact, |form, text| form.contact = text) }
            }
            if kind == SourceKind::Plugin {
                { input("language", [texts.catalogue.trend_language(), "", "en-gb"], &form.language, |form, text| form.language = text) }
            } else {
                { url }
            }
            if !props.audiences.is_empty() {
                <Choices class="field" label={t.for_audiences()}><div class="row wrap">{ for audiences }</div></Choices>
            }
            if props.source.is_some() {
                <Switch id="source-paused" label={t.paused()} on={form.paused} onchange={onpause} />
            }
            <p class="sm muted">{ t.privacy() }</p>
        </FormDialog>
    }
}
