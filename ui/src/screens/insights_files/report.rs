//! The dialog that exports a report and saves its settings as a preset.

use std::rc::Rc;

use contract::reports::{
    DeleteReportPreset, ExportReport, ExportedReport, ListReportPresets, OpenReport, ReportFormat, ReportLayout,
    ReportPresetSaved, SaveReportAs, SaveReportPreset,
};
use domain::document::Body as _;
use domain::document::report_preset::{ReportPeriod, ReportPreset};
use domain::id::DocumentId;
use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

use super::ReportButtonProps;
use super::report_form::{Form, ReportForm};
use super::report_preview::ReportPages;
use crate::backend::{call, use_action, use_query};
use crate::components::{
    Button, Dialog, Field, Icon, IconButton, Look, Notice, NoticeTone, Segmented, Select, TextInput, use_steady,
};
use crate::frame::context::{Undoable, use_frame};
use crate::i18n::problem;
use crate::later::OnDemand;
use crate::platform;
use crate::screens::assistant::{ChatPaste, Purpose, Who, WriterFailure, use_writer};
use crate::state::browser::is_in_browser;

const FORMATS: [(ReportFormat, &str); 3] =
    [(ReportFormat::Pdf, "PDF"), (ReportFormat::Xlsx, "Excel"), (ReportFormat::Csv, "CSV")];

/// Until this day of a month, a report is most likely about the month before.
const LAST_MONTH_UNTIL: i8 = 7;

const LAYOUTS: [(ReportLayout, &str); 2] = [(ReportLayout::TwoPages, "two-pages"), (ReportLayout::Long, "long")];

impl Undoable for ReportPresetSaved {
    fn undo(&self) -> Option<u64> {
        self.undo
    }
}

/// The summary comes from a chat.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Pasting {
    copies_at_once: bool,
}

/// Ctrl+S, wherever the focus is: turning to the preview's last page disables the button that had it.
#[hook]
fn use_save_key(onsave: Option<Callback<()>>) {
    use_effect_with(onsave, |onsave| {
        let listener = onsave.clone().zip(platform::document()).map(|(onsave, document)| {
            let options = EventListenerOptions::enable_prevent_default();
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
                if (key.ctrl_key() || key.meta_key()) && platform::press(key).printed(false).eq_ignore_ascii_case("s") {
                    event.prevent_default();
                    onsave.emit(());
                }
            })
        });
        move || drop(listener)
    });
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub start: ReportButtonProps,
    pub onclose: Callback<()>,
}

pub type ReportDialog = OnDemand<LoadedReportDialog>;

#[component]
pub fn LoadedReportDialog(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.reports;
    let presets = use_query(ListReportPresets {}).data.unwrap_or_default();
    let ReportButtonProps { persona, from, to } = props.start;
    let period = match ReportPeriod::ALL.into_iter().find(|period| period.days(clock.today()) == (from, to)) {
        Some(ReportPeriod::Last30Days | ReportPeriod::ThisMonth) if clock.today().day() <= LAST_MONTH_UNTIL => {
            Some(ReportPeriod::LastMonth)
        }
        shown => shown,
    };
    let settings = ReportPreset { persona, period: period.unwrap_or_default(), ..ReportPreset::default() };
    let days = period.is_none().then_some((from, to));
    let blank = Form { settings, days, layout: ReportLayout::TwoPages, paper: None, language: None };
    let form = use_state_eq(|| blank.clone());
    let chosen = use_state_eq(|| None::<DocumentId>);
    let format = use_state_eq(ReportFormat::default);
    let (action, tried) = (use_action(), use_state_eq(|| false));
    let done = use_state_eq(|| None::<Rc<ExportedReport>>);
    let writer = use_writer(Purpose::Text, form.settings.persona);
    let pasting = use_state_eq(|| None::<Pasting>);
    let preset = presets.iter().find(|preset| Some(preset.id) == *chosen);

    let on_preset = {
        let (presets, form, chosen, blank) = (presets.clone(), form.setter(), chosen.setter(), blank.clone());
        Callback::from(move |key: AttrValue| {
            let preset = presets.iter().find(|preset| key.parse().ok() == Some(preset.id));
            chosen.set(preset.map(|preset| preset.id));
            let saved = preset.map(|preset| preset.text.clone());
            let saved = saved.map(|settings| Form { settings, days: None, layout: ReportLayout::Long, ..blank });
            form.set(saved.unwrap_or_else(|| blank.clone()));
        })
    };
    let save = {
        let (form, chosen, tried, toaster) = (form.clone(), chosen.setter(), tried.setter(), toaster.clone());
        let (preset, base) = preset.map(|preset| (preset.id, preset.text.clone())).unzip();
        Callback::from(move |_: MouseEvent| match form.settings.clone().checked() {
            Ok(text) => {
                let (said, chosen) = (t.saved(&text.name), chosen.clone());
                toaster.run_then(SaveReportPreset { preset, text, base: base.clone() }, said, move |saved| {
                    if let Some(saved) = saved {
                        chosen.set(Some(saved.preset.id));
                    }
                });
            }
            Err(error) => {
                tried.set(true);
                platform::focus_id(&format!("report-{}", error.field));
            }
        })
    };
    let delete = preset.map(|preset| {
        let (toaster, preset, said) = (toaster.clone(), preset.id, t.deleted(&preset.text.name));
        Callback::from(move |_: MouseEvent| toaster.run(DeleteReportPreset { preset }, said.clone()))
    });
    let (from, to) = form.days.unzip();
    let is_pdf = *format == ReportFormat::Pdf;
    let is_two_pages = is_pdf && form.layout == ReportLayout::TwoPages;
    let request = ExportReport {
        format: *format,
        layout: if is_pdf { form.layout } else { ReportLayout::Long },
        paper: form.paper,
        language: form.language.filter(|_| is_two_pages),
        settings: Some(form.settings.clone()),
        from,
        to,
        ..ExportReport::default()
    };
    let paste = pasting.setter().to_callback();
    let show = {
        let paste = paste.clone();
        done.setter().to_callback().reform(move |report: Rc<ExportedReport>| {
            paste.emit(None);
            platform::focus_when_drawn(if is_in_browser() { "report-done" } else { "report-open" });
            Some(report)
        })
    };
    let export = {
        let action = action.clone();
        let show = show.clone();
        let toaster = toaster.clone();
        let request = request.clone();
        Callback::from(move |()| {
            if action.is_busy() {
                return;
            }
            let show = show.clone();
            let toaster = toaster.clone();
            let request = request.clone();
            action.spawn(async move {
                match call(request).await {
                    Ok(report) => show.emit(Rc::new(report)),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let go = if form.settings.summary && is_pdf && !is_two_pages {
        let export = export.clone();
        let paste = paste.clone();
        let begin = Callback::from(move |who| match who {
            Who::Paste => paste.emit(Some(Pasting { copies_at_once: false })),
            Who::Connected(_) | Who::Nobody => export.emit(()),
        });
        let writer = writer.clone();
        Callback::from(move |()| writer.with(begin.clone()))
    } else {
        export.clone()
    };
    let go = use_steady(go);
    use_save_key((pasting.is_none() && done.is_none()).then(|| go.clone()));
    let close = props.onclose.reform(|_: MouseEvent| ());

    if let Some(Pasting { copies_at_once }) = *pasting {
        let footer =
            html! { <Button look={Look::Quiet} onclick={paste.reform(|_: MouseEvent| None)}>{ t.back() }</Button> };
        return html! {
            <Dialog open=true title={t.title()} wide=true sticky=true onclose={props.onclose.clone()} {footer}>
                <p>{ t.summary_paste() }</p>
                <ChatPaste<ExportReport> request={Rc::new(request)} ondone={show} {copies_at_once} />
            </Dialog>
        };
    }

    if let Some(report) = &*done {
        let (path, done) = (report.path.clone(), done.setter());
        let save_as = {
            let (path, toaster, action) = (path.clone(), toaster.clone(), action.clone());
            Callback::from(move |_: MouseEvent| {
                let (path, toaster) = (path.clone(), toaster.clone());
                action.spawn(async move {
                    match call(SaveReportAs { path }).await {
                        Ok(Some(copy)) => toaster.say(t.saved_as(&copy)),
                        Ok(None) => {}
                        Err(error) => toaster.fail(&error),
                    }
                });
            })
        };
        let footer = html! {
            <>
                <Button look={Look::Quiet} onclick={Callback::from(move |_: MouseEvent| done.set(None))}>{ t.back() }</Button>
                if is_in_browser() {
                    <Button id="report-done" look={Look::Go} onclick={close}>{ texts.frame.done() }</Button>
                } else {
                    <Button onclick={close}>{ texts.frame.done() }</Button>
                    <Button id="report-save-as" icon={Icon::Download} busy={action.is_busy()} onclick={save_as}>{ t.save_as() }</Button>
                    <Button id="report-open" look={Look::Go} icon={Icon::Link}
                        onclick={Callback::from(move |_: MouseEvent| toaster.run_quietly(OpenReport { path: path.clone() }))}>{ t.open() }</Button>
                }
            </>
        };
        return html! {
            <Dialog open=true title={t.title()} wide=true onclose={props.onclose.clone()} {footer}>
                <div class="stack" role="status">
                    <p>{ t.ready() }</p>
                    <p id="report-path" class="sm files-path">{ &report.path }</p>
                    { for report.warnings.iter().map(|warning| html! { <Notice tone={NoticeTone::Warn}><p>{ warning }</p></Notice> }) }
                </div>
                if let Some(error) = report.summary_error.clone() {
                    <WriterFailure {error} persona={form.settings.persona} onretry={export} oncopy={paste.reform(|()| Some(Pasting { copies_at_once: true }))} />
                }
            </Dialog>
        };
    }

    let saved = presets.iter().map(|preset| (preset.id.to_string().into(), preset.text.name.clone().into()));
    let options: Vec<(AttrValue, AttrValue)> =
        std::iter::once(("".into(), t.no_preset().into())).chain(saved).collect();
    let formats: Vec<(AttrValue, AttrValue)> = FORMATS.map(|(_, name)| (name.into(), name.into())).into();
    let format_name = FORMATS.into_iter().find(|(one, _)| *one == *format).map_or("", |(_, name)| name);
    let on_format = {
        let format = format.setter();
        Callback::from(move |key: AttrValue| {
            FORMATS.into_iter().filter(|(_, name)| *name == key).for_each(|(one, _)| format.set(one))
        })
    };
    let on_form = {
        let form = form.setter();
        Callback::from(move |next: Form| form.set(next))
    };
    let layouts: Vec<(AttrValue, AttrValue)> =
        LAYOUTS.map(|(layout, key)| (key.into(), t.layout_name(layout).into())).into();
    let layout_key = LAYOUTS.into_iter().find(|(one, _)| *one == form.layout).map_or("", |(_, key)| key);
    let on_layout = {
        let form = (*form).clone();
        on_form.reform(move |chosen: AttrValue| {
            let layout = LAYOUTS.into_iter().find(|(_, key)| *key == chosen).map_or(form.layout, |(one, _)| one);
            Form { layout, ..form.clone() }
        })
    };
    let on_name = {
        let form = (*form).clone();
        on_form.reform(move |name| Form { settings: ReportPreset { name, ..form.settings.clone() }, ..form.clone() })
    };
    let is_edited = *form != Form { layout: form.layout, ..blank };
    let wrong = form.settings.clone().checked().err().filter(|wrong| *tried && wrong.field == "name");
    let error = wrong.map(|wrong| AttrValue::from(problem(wrong.problem, texts)));
    let footer = html! {
        <>
            <Button onclick={close}>{ texts.frame.cancel() }</Button>
            <Button id="report-go" look={Look::Go} icon={Icon::Download} busy={action.is_busy()} onclick={go.reform(|_: MouseEvent| ())}>{ t.go(format_name) }</Button>
        </>
    };
    html! {
        <Dialog open=true title={t.title()} class="report-dialog" sticky={action.is_busy() || is_edited} onclose={props.onclose.clone()} {footer}>
            <div class="report-layout">
                <div class="stack">
                    <div class="files-columns">
                        <Field id="report-preset" label={t.preset()}>
                            <Select id="report-preset" {options} value={preset.map(|preset| preset.id.to_string()).unwrap_or_default()} onchange={on_preset} />
                        </Field>
                        <div class="field">
                            <span class="label">{ t.format() }</span>
                            <Segmented label={t.format()} options={formats} value={format_name} onchange={on_format} />
                        </div>
                    </div>
                    if is_pdf {
                        <div class="field">
                            <span class="label">{ t.layout() }</span>
                            <Segmented label={t.layout()} options={layouts} value={layout_key} onchange={on_layout} />
                        </div>
                    }
                    <ReportForm form={(*form).clone()} {is_pdf} onchange={on_form} />
                    if !is_two_pages {
                        <Field id="report-name" label={t.name()} hint={if form.days.is_some() { t.fixed_days() } else { "" }} error={error.clone()}>
                            <div class="row">
                                <TextInput id="report-name" class="grow" value={form.settings.name.clone()} oninput={on_name} placeholder={t.name_example()} wrong={error.is_some()} />
                                <Button id="report-save" disabled={form.days.is_some()} onclick={save}>{ t.save() }</Button>
                                if let Some(onclick) = delete { <IconButton icon={Icon::Trash} label={t.delete()} {onclick} /> }
                            </div>
                        </Field>
                    }
                </div>
                if is_pdf { <ReportPages form={(*form).clone()} /> }
            </div>
            { writer.dialog }
        </Dialog>
    }
}
