//! Retention periods. Saving them always shows a dry run first.

use std::collections::BTreeSet;

use contract::privacy::{Expired, PreviewRetention, SetRetention};
use domain::privacy::Retention;
use yew::prelude::*;

use crate::components::{Button, Confirm, Field, Look, Select, Switch};
use crate::frame::context::use_frame;
use crate::i18n::PrivacyTexts;
use crate::screens::team::use_attempt;

const YEAR: u32 = 365;
const PERIODS: [u32; 8] = [30, 90, 180, YEAR, 2 * YEAR, 3 * YEAR, 7 * YEAR, 10 * YEAR];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub stored: Retention,
    pub may: bool,
    /// The workspace belongs to no organisation.
    #[prop_or_default]
    pub personal: bool,
}

/// The usual periods, and the current one: the command line can set any.
fn options(current: Option<u32>, t: &PrivacyTexts) -> Vec<(AttrValue, AttrValue)> {
    let label = |days: u32| match days {
        YEAR => t.one_year().to_owned(),
        _ if days.is_multiple_of(YEAR) => t.years(days / YEAR),
        _ => t.days(days),
    };
    let periods: BTreeSet<u32> = PERIODS.into_iter().chain(current).collect();
    let periods = periods.into_iter().map(|days| (days.to_string().into(), label(days).into()));
    std::iter::once(("ever".into(), t.for_ever().into())).chain(periods).collect()
}

#[component]
pub fn RetentionForm(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = &texts.privacy;
    let edited = use_state_eq(|| None::<Retention>);
    let previewed = use_state_eq(|| None::<(Retention, Expired)>);
    let (previewing, saving) = (use_attempt(), use_attempt());
    let form = edited.unwrap_or(props.stored);
    let edit = {
        let edited = edited.setter();
        Callback::from(move |next: Option<Retention>| edited.set(next))
    };
    let show = {
        let previewed = previewed.setter();
        Callback::from(move |next: Option<(Retention, Expired)>| previewed.set(next))
    };
    let period = |id: &'static str,
                  label: &'static str,
                  days: Option<u32>,
                  with: fn(Retention, Option<u32>) -> Retention| {
        let value = days.map_or_else(|| "ever".to_owned(), |days| days.to_string());
        let onchange = edit.reform(move |key: AttrValue| Some(with(form, key.parse().ok())));
        html! { <Field {id} {label}><Select {id} options={options(days, t)} {value} {onchange} disabled={!props.may} /></Field> }
    };
    let preview = {
        let (previewing, show) = (previewing.clone(), show.clone());
        Callback::from(move |_: MouseEvent| {
            let show = show.clone();
            previewing.run(PreviewRetention { retention: form }, move |expired| show.emit(Some((form, expired))));
        })
    };
    let dialog = previewed.map(|(retention, expired)| {
        let save = {
            let (saving, show, edit) = (saving.clone(), show.clone(), edit.clone());
            Callback::from(move |()| {
                let (toaster, show, edit) = (toaster.clone(), show.clone(), edit.clone());
                saving.run(SetRetention { retention }, move |_| {
                    show.emit(None);
                    edit.emit(None);
                    toaster.say(t.retention_saved());
                });
            })
        };
        let counts = [
            (t.preview_posts(), expired.posts),
            (t.preview_files(), expired.files),
            (t.figures(), expired.figures),
            (texts.inbox.conversations(), expired.conversations),
            (if props.personal { t.personal_preview_entries() } else { t.preview_entries() }, expired.audit_entries),
        ];
        html! {
            <Confirm open=true title={t.preview_title()} yes={t.save()} busy={saving.is_busy()} onyes={save} onclose={show.reform(|()| None)}>
                { saving.notice(texts, None) }
                if expired == Expired::default() {
                    <p>{ t.preview_nothing() }</p>
                } else {
                    <p>{ if props.personal { t.personal_preview_text() } else { t.preview_text() } }</p>
                    <dl class="privacy-counts">{ for counts.into_iter().map(|(label, count)| html! { <><dt>{ label }</dt><dd>{ count }</dd></> }) }</dl>
                }
            </Confirm>
        }
    });
    html! {
        <>
            <div class={classes!((!props.personal).then_some("card"), "stack", "privacy-card")}>
                <div class="privacy-periods">
                    { period("keep-posts", t.posts(), form.posts_days, |form, posts_days| Retention { posts_days, ..form }) }
                    { period("keep-figures", t.figures(), form.figures_days, |form, figures_days| Retention { figures_days, ..form }) }
                    { period("keep-messages", texts.inbox.conversations(), form.messages_days, |form, messages_days| Retention { messages_days, ..form }) }
                    { period("keep-audit", if props.personal { t.personal_audit() } else { t.audit() }, form.audit_days, |form, audit_days| Retention { audit_days, ..form }) }
                </div>
                // a personal workspace shows a hold only so that it can be lifted
                if !props.personal || props.stored.hold {
                    <Switch id="legal-hold" label={t.hold()} hint={if props.personal { t.personal_hold_hint() } else { t.hold_hint() }} on={form.hold} disabled={!props.may} onchange={edit.reform(move |hold: bool| Some(Retention { hold, ..form }))} />
                }
                <div class="row privacy-save">
                    <p class="hint">{ if props.may { t.retention_hint() } else { t.owners_only() } }</p>
                    if props.may {
                        <Button id="preview-retention" look={Look::Go} disabled={form == props.stored} busy={previewing.is_busy()} onclick={preview}>{ t.preview() }</Button>
                    }
                </div>
                { previewing.notice(texts, None) }
            </div>
            { dialog.unwrap_or_default() }
        </>
    }
}
