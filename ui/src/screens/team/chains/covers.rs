//! To which posts a chain applies.

use domain::network::Network;
pub use ui_state::screens::team::chains::covers::toggle;
use yew::prelude::*;

use super::dialog::Edit;
use super::drawn::Known;
use crate::components::{AccountChip, Avatar, Choices, Dot, Glyph, Icon, Segmented, pick_chip, use_labels};
use crate::frame::context::use_frame;
use crate::i18n::ChainsTexts;
use crate::state::chains::Fault;

const ALL: &str = "all";
const ONLY: &str = "only";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub only: bool,
    pub covers: domain::approval::Covers,
    pub known: Known,
    pub edit: Edit,
    /// It names nothing.
    pub wrong: bool,
}

#[component]
pub fn CoversFields(props: &Props) -> Html {
    let (texts, ..) = use_frame();
    let t = &texts.chains;
    let Props { covers, known, edit, .. } = props;
    let labels = use_labels(covers.labels.iter().cloned());
    let onchange = edit.on(|form, key: AttrValue| form.only = key == ONLY);
    let personas = known.personas.iter().filter(|view| !view.persona.deleted).map(|view| {
        let id = view.persona.id;
        let onclick = edit.press(move |form| toggle(&mut form.covers.personas, id));
        pick_chip(
            covers.personas.contains(&id),
            onclick,
            html! { <Dot color={view.persona.text.color} /> },
            &view.persona.text.name,
        )
    });
    let accounts = known.accounts.iter().filter(|view| !view.account.removed).map(|view| {
        let id = view.account.id;
        let onclick = edit.press(move |form| toggle(&mut form.covers.accounts, id));
        html! { <AccountChip key={id.to_string()} account={view.account.clone()} on={covers.accounts.contains(&id)} {onclick} /> }
    });
    let used = covers.networks.iter().copied().chain(known.accounts.iter().map(|view| view.account.network));
    let networks = used.collect::<std::collections::BTreeSet<Network>>().into_iter().map(|network| {
        let onclick = edit.press(move |form| toggle(&mut form.covers.networks, network));
        pick_chip(
            covers.networks.contains(&network),
            onclick,
            html! { <Avatar name={network.name().to_owned()} {network} /> },
            network.name(),
        )
    });
    let labels = labels.into_iter().map(|label| {
        let (on, name) = (covers.labels.contains(&label), label.clone());
        pick_chip(on, edit.press(move |form| toggle(&mut form.covers.labels, label.clone())), Html::default(), &name)
    });
    let group = |label: &'static str, chips: Vec<Html>| {
        if chips.is_empty() {
            return Html::default();
        }
        html! { <Choices class="chips" {label}>{ for chips }</Choices> }
    };
    html! {
        <div class="stack">
            <div class="field"><span class="label" aria-hidden="true">{ t.covers() }</span>
                <Segmented label={t.covers()} options={vec![(ALL.into(), t.everything().into()), (ONLY.into(), t.covers_only().into())]} value={if props.only { ONLY } else { ALL }} {onchange} />
            </div>
            if props.only {
                <p class="hint">{ t.covers_hint() }</p>
                { group(t.personas(), personas.collect()) }
                { group(t.accounts(), accounts.collect()) }
                { group(t.networks(), networks.collect()) }
                { group(texts.compose.labels(), labels.collect()) }
                if props.wrong { <p class="field-error" role="alert"><Glyph icon={Icon::Warning} />{ t.fault(Fault::CoversNothing) }</p> }
            }
        </div>
    }
}

/// What is wrong with this, if anything is.
pub fn error(wrong: bool, fault: Fault, texts: &ChainsTexts) -> Option<AttrValue> {
    wrong.then(|| texts.fault(fault).into())
}
