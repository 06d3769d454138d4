//! The dialog that shows what a change of plan does, and makes it.

use contract::Code;
use contract::plans::{ChangePlan, GetPlan, PlanPreview};
use domain::plan::{Feature, Level, LimitChange, Payment};
use yew::prelude::*;

use super::money::{money, period};
use super::offers::allowance;
use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Dialog, Glyph, Icon, Look, Notice, NoticeTone};
use crate::frame::context::use_frame;
use crate::i18n::Texts;
use crate::screens::team::Prove;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub preview: PlanPreview,
    pub onclose: Callback<()>,
}

#[component]
pub fn ChangeDialog(props: &Props) -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, preview) = (&texts.plan, &props.preview);
    let action = use_action();
    let checkout = use_state_eq(|| None::<String>);
    let finish = {
        let (toaster, onclose, said) = (toaster.clone(), props.onclose.clone(), t.changed(&preview.plan.terms.name));
        Callback::from(move |()| {
            toaster.say(said.clone());
            onclose.emit(());
        })
    };
    let subscribed = use_query(GetPlan {}).data.is_some_and(|known| {
        let is_chosen = known.billing.plan.as_ref().is_some_and(|plan| plan.terms.id == preview.plan.terms.id);
        is_chosen && known.billing.interval == Some(preview.interval)
    });
    use_effect_with(subscribed && checkout.is_some(), {
        let finish = finish.clone();
        move |paid| {
            if *paid {
                finish.emit(());
            }
        }
    });
    let confirm = {
        let (action, checkout) = (action.clone(), checkout.setter());
        let command = ChangePlan { plan: preview.plan.terms.id.clone(), interval: preview.interval };
        Callback::from(move |()| {
            let checkout = checkout.clone();
            let (command, finish) = (command.clone(), finish.clone());
            action.try_spawn(async move {
                call(command).await.map(|changed| match changed.checkout_url {
                    None => finish.emit(()),
                    url => checkout.set(url),
                })
            });
        })
    };
    let close = props.onclose.reform(|_: MouseEvent| ());
    let go = match preview.payment {
        Payment::Operator => None,
        Payment::Checkout => Some(t.to_checkout()),
        Payment::Trial => Some(t.start_trial()),
        Payment::Nothing | Payment::Cancel | Payment::Prorated => Some(t.change()),
    };
    let footer = html! {
        <>
            <Button look={Look::Quiet} onclick={close}>{ if checkout.is_some() || go.is_none() { t.close() } else { texts.frame.cancel() } }</Button>
            if let Some(url) = &*checkout {
                <Button icon={Icon::Copy} onclick={toaster.copies(url)}>{ t.copy_link() }</Button>
            } else if let Some(go) = go {
                <Button id="change-plan" look={Look::Go} busy={action.is_busy()} onclick={confirm.reform(|_: MouseEvent| ())}>{ go }</Button>
            }
        </>
    };
    let difference = &preview.difference;
    let is_over = difference.limits.iter().any(|change| change.after.level() == Level::Exceeded);
    html! {
        <Dialog open=true wide=true title={t.change_title(&preview.plan.terms.name)} onclose={props.onclose.clone()} {footer}>
            <div class="stack plan-change">
                if action.error().is_some_and(|error| error.code == Code::FactorNeeded) {
                    <Prove again={confirm} />
                } else if let Some(error) = action.error() {
                    <Notice tone={NoticeTone::Bad}>
                        { if error.code == Code::BadRequest { t.refused(&error.message) } else { texts.error(error) } }
                    </Notice>
                }
                if checkout.is_some() {
                    <Notice tone={NoticeTone::Warn}>{ t.waiting() }</Notice>
                } else {
                    { features(t.gained(), Icon::Check, &difference.gained, texts) }
                    { features(t.lost(), Icon::Cross, &difference.lost, texts) }
                    if !difference.limits.is_empty() {
                        <table class="sm">
                            <thead><tr>{ for t.columns().iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr></thead>
                            <tbody>{ for difference.limits.iter().map(|change| row(change, texts)) }</tbody>
                        </table>
                    }
                    if difference.is_downgrade() {
                        <Notice>{ t.nothing_lost() }if is_over { { " " }{ t.over_after() } }</Notice>
                    }
                    <p>{ payment(preview, texts) }</p>
                }
            </div>
        </Dialog>
    }
}

fn features(title: &'static str, icon: Icon, features: &[Feature], texts: &Texts) -> Html {
    let t = &texts.plan;
    let items = features.iter().map(|feature| html! { <li class="row"><Glyph {icon} />{ t.feature(*feature) }</li> });
    html! { if !features.is_empty() { <div><h3 class="sm">{ title }</h3><ul class="plan-features sm">{ for items }</ul></div> } }
}

fn row(LimitChange { after, before }: &LimitChange, texts: &Texts) -> Html {
    let t = &texts.plan;
    html! {
        <tr>
            <th scope="row">{ t.limit(after.limit) }</th>
            <td class="num">{ allowance(after.limit, *before, texts) }</td>
            <td class="num"><b>{ allowance(after.limit, after.allowed, texts) }</b></td>
            <td class={classes!("num", (after.level() == Level::Exceeded).then_some("over"))}>
                { t.figure(after.limit, after.used) }
                if after.level() == Level::Exceeded { { " " }<span class="plan-remark xs">{ t.exceeded() }</span> }
            </td>
        </tr>
    }
}

fn payment(preview: &PlanPreview, texts: &Texts) -> String {
    let t = &texts.plan;
    let price = preview.plan.price.as_ref().map(|price| {
        let total =
            format!("{} {}", money(preview.total, &price.currency, texts), period(preview.interval, false, texts));
        if price.per_seat { t.for_members(&total, preview.quantity) } else { total }
    });
    let price = price.unwrap_or_default();
    match preview.payment {
        Payment::Nothing => t.pay_nothing().to_owned(),
        Payment::Cancel => t.pay_cancel().to_owned(),
        Payment::Trial => t.pay_trial(preview.trial_days),
        Payment::Checkout if preview.trial_days > 0 => t.pay_after_trial(&price, preview.trial_days),
        Payment::Checkout => t.pay_checkout(&price),
        Payment::Prorated => t.pay_prorated(&price),
        Payment::Operator => t.pay_operator(&price),
    }
}
