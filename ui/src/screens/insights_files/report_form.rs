//! The fields of a report: what it covers, and how the PDF looks.

use contract::dates::{ListCountries, SetCountry};
use contract::personas::ListPersonas;
use contract::posts::{ImageSize, ImportImage};
use contract::program::Language;
use contract::reports::{GetReportDefaults, ReportLayout};
use domain::document::report_preset::{Paper, ReportPeriod, ReportPreset, Section};
use domain::id::{MediaId, PersonaId};
use jiff::civil::Date;
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::backend::{call_for, use_query, use_query_for};
use crate::components::{
    Button, Choices, DateField, Field, Icon, IconButton, Picture, Select, Switch, TextArea, TextInput, pick_chip,
};
use crate::files::{files_of, read_whole};
use crate::frame::context::use_frame;
use crate::frame::persona::use_persona;
use crate::frame::team::use_team;

#[derive(Debug, Clone, PartialEq)]
pub struct Form {
    pub settings: ReportPreset,
    /// Fixed first and last days, instead of the period of the settings.
    pub days: Option<(Date, Date)>,
    pub layout: ReportLayout,
    /// Until one is chosen, two pages follow the client's country.
    pub paper: Option<Paper>,
    /// Of two pages. Until one is chosen, it is the client's.
    pub language: Option<Language>,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub form: Form,
    pub is_pdf: bool,
    pub onchange: Callback<Form>,
}

fn change<T: 'static>(props: &Props, set: impl Fn(&mut Form, T) + 'static) -> Callback<T> {
    let form = props.form.clone();
    props.onchange.reform(move |value| {
        let mut next = form.clone();
        set(&mut next, value);
        next
    })
}

#[component]
pub fn ReportForm(props: &Props) -> Html {
    let (texts, clock, _) = use_frame();
    let t = &texts.reports;
    let Form { settings, days, layout, paper, language } = &props.form;
    let is_long = *layout == ReportLayout::Long;
    let chosen = use_persona();
    let persona = settings.persona.or(chosen);
    let defaults = use_query_for(persona, GetReportDefaults {}).data.unwrap_or_default();
    let personas = use_query(ListPersonas {}).data.unwrap_or_default();
    let personas =
        personas.iter().map(|view| (view.persona.id.to_string().into(), view.persona.text.name.clone().into()));
    let personas: Vec<(AttrValue, AttrValue)> =
        std::iter::once(("".into(), t.all_accounts().into())).chain(personas).collect();
    let periods = ReportPeriod::ALL
        .into_iter()
        .enumerate()
        .map(|(at, period)| (at.to_string().into(), t.period_name(period).into()));
    let periods: Vec<(AttrValue, AttrValue)> = periods.chain([("".into(), t.custom().into())]).collect();
    let period = ReportPeriod::ALL.into_iter().position(|period| days.is_none() && period == settings.period);
    let today = clock.today();
    let on_period = change(props, move |form, key: AttrValue| {
        match key.parse().ok().and_then(|at: usize| ReportPeriod::ALL.get(at)) {
            Some(period) => (form.settings.period, form.days) = (*period, None),
            None => form.days = Some(form.settings.period.days(today)),
        }
    });
    let day = |id: &'static str, label: &'static str, value: Date, set: fn(&mut (Date, Date), Date)| {
        let onchange = change(props, move |form, typed: String| {
            if let Some((days, day)) = form.days.as_mut().zip(typed.parse().ok()) {
                set(days, day);
            }
        });
        html! { <Field {id} {label}><DateField {id} past=true value={value.to_string()} {onchange} /></Field> }
    };
    let sections = Section::ALL.into_iter().map(|section| {
        let on = settings.has(section);
        let toggle = change(props, move |form, _: MouseEvent| {
            form.settings.without.retain(|other| *other != section);
            form.settings.without.extend(on.then_some(section));
        });
        pick_chip(on, toggle, Html::default(), t.section(section))
    });
    let mut papers: Vec<(AttrValue, AttrValue)> =
        vec![("a4".into(), "A4".into()), ("letter".into(), "US Letter".into())];
    if !is_long {
        papers.insert(0, ("".into(), t.paper_automatic().into()));
    }
    let paper = match paper.or(is_long.then_some(settings.paper)) {
        Some(Paper::A4) => "a4",
        Some(Paper::Letter) => "letter",
        None => "",
    };
    let on_paper = change(props, |form, key: AttrValue| {
        form.paper = (!key.is_empty()).then_some(if key == "letter" { Paper::Letter } else { Paper::A4 });
        form.settings.paper = form.paper.unwrap_or_default();
    });
    let languages: Vec<(AttrValue, AttrValue)> =
        Language::offered().map(|one| (one.code().into(), one.name().into())).collect();
    let language = language.unwrap_or(defaults.language);
    // the field takes no empty value, and the defaults arrive later
    let color = [&settings.color, &defaults.color].into_iter().find(|color| !color.is_empty());
    let color = color.map_or("#000000", String::as_str).to_owned();
    html! {
        <>
            <div class="files-columns">
                <Field id="report-persona" label={t.persona()}>
                    <Select id="report-persona" options={personas} disabled={chosen.is_some()} value={persona.map(|id| id.to_string()).unwrap_or_default()}
                        onchange={change(props, |form, key: AttrValue| form.settings.persona = key.parse().ok())} />
                </Field>
                <Field id="report-period" label={t.period()}>
                    <Select id="report-period" options={periods} value={period.map(|at| at.to_string()).unwrap_or_default()} onchange={on_period} />
                </Field>
                if let Some((from, to)) = *days {
                    { day("report-from", t.from(), from, |days, day| *days = (day, days.1.max(day))) }
                    { day("report-to", t.to(), to, |days, day| *days = (days.0.min(day), day)) }
                }
            </div>
            if props.is_pdf {
                <div class="files-columns">
                    <Field id="report-title" label={if is_long { t.report_title() } else { t.sentence() }}>
                        <TextInput id="report-title" value={settings.title.clone()} placeholder={if is_long { t.default_title() } else { t.default_sentence() }} maxlength={80_u32}
                            oninput={change(props, |form, title: String| form.settings.title = title)} />
                    </Field>
                    <div class="row files-look">
                        <Field id="report-color" label={t.color()}>
                            <input id="report-color" class="input files-color" type="color"
                                value={color}
                                onchange={change(props, |form, event: Event| form.settings.color = event.target_unchecked_into::<HtmlInputElement>().value())} />
                        </Field>
                        <Logo {persona} logo={settings.logo} brand={defaults.logo} onchange={change(props, |form, logo: Option<MediaId>| form.settings.logo = logo)} />
                        <Field id="report-paper" label={t.paper()}>
                            <Select id="report-paper" options={papers} value={paper} onchange={on_paper} />
                        </Field>
                    </div>
                </div>
                if !is_long {
                    <div class="files-columns">
                        <Field id="report-language" label={texts.client_review.file_language()}>
                            <Select id="report-language" options={languages} value={language.code()}
                                onchange={change(props, |form, key: AttrValue| form.language = Language::from_tag(&key))} />
                        </Field>
                        if let Some(country) = defaults.country.clone() { <Country {persona} {country} /> }
                    </div>
                }
                if is_long { <Choices class="field" label={t.sections()}><div class="row wrap">{ for sections }</div></Choices> }
                <Field id="report-note" label={t.note()} optional=true>
                    <TextArea id="report-note" rows={2} value={settings.note.clone()} oninput={change(props, |form, note: String| form.settings.note = note)} />
                </Field>
                if is_long {
                    <Switch id="report-summary" label={t.summary()} hint={t.summary_hint()} on={settings.summary}
                        onchange={change(props, |form, on: bool| form.settings.summary = on)} />
                }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct CountryProps {
    persona: Option<PersonaId>,
    /// A country's or a region's code. Empty if it is unknown.
    country: String,
}

/// The business's own setting, which may be only a guess from the user's time zone.
#[component]
fn Country(props: &CountryProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let disabled = use_team().is_some_and(|team| !team.role.may_manage_personas());
    let countries = use_query(ListCountries::default()).data.unwrap_or_default();
    let value = props.country.split('-').next().unwrap_or_default().to_owned();
    let unknown = value.is_empty().then(|| ("".into(), texts.dates.choose_country().into()));
    let known = countries.iter().map(|(code, name)| (code.clone().into(), name.clone().into()));
    let options: Vec<(AttrValue, AttrValue)> = unknown.into_iter().chain(known).collect();
    let persona = props.persona;
    let onchange =
        Callback::from(move |code: AttrValue| toaster.run_quietly(SetCountry { persona, country: code.to_string() }));
    html! {
        <Field id="report-country" label={texts.dates.country()} hint={texts.reports.country_hint()}>
            <Select id="report-country" {options} {value} {disabled} {onchange} />
        </Field>
    }
}

#[derive(Properties, PartialEq)]
struct LogoProps {
    persona: Option<PersonaId>,
    logo: Option<MediaId>,
    /// The persona's or the organisation's, which is used until the report has its own.
    brand: Option<MediaId>,
    onchange: Callback<Option<MediaId>>,
}

#[component]
fn Logo(props: &LogoProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.reports;
    let input = use_node_ref();
    let onchange = {
        let (onchange, persona) = (props.onchange.clone(), props.persona);
        Callback::from(move |event: Event| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            let Some(file) = files_of(input.files()).into_iter().next() else { return };
            input.set_value("");
            let (onchange, toaster) = (onchange.clone(), toaster.clone());
            spawn_local(async move {
                let Some(data) = read_whole(&file, Callback::noop()).await else {
                    return toaster.complain(texts.import.unreadable());
                };
                match call_for(persona, ImportImage { name: file.name(), data }).await {
                    Ok(image) => onchange.emit(Some(image.media.id)),
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let choose = {
        let input = input.clone();
        Callback::from(move |_: MouseEvent| input.cast::<HtmlInputElement>().iter().for_each(|input| input.click()))
    };
    html! {
        <Choices class="field" label={t.logo()}>
            <input ref={input} id="report-logo" type="file" class="hidden" accept="image/png,image/jpeg,image/webp" tabindex="-1" aria-hidden="true" {onchange} />
            if let Some(media) = props.logo {
                <div class="row">
                    <span class="files-logo"><Picture {media} alt={t.logo()} size={ImageSize::Thumb} /></span>
                    <IconButton icon={Icon::Cross} label={t.remove_logo()} onclick={props.onchange.reform(|_: MouseEvent| None)} />
                </div>
            } else {
                if let Some(media) = props.brand {
                    <div class="row">
                        <span class="files-logo"><Picture {media} alt={t.logo()} size={ImageSize::Thumb} /></span>
                        <IconButton icon={Icon::Image} label={t.choose_logo()} onclick={choose} />
                    </div>
                } else {
                    <Button icon={Icon::Image} onclick={choose}>{ t.choose_logo() }</Button>
                }
            }
        </Choices>
    }
}
