//! The catalogues that the user added.

use contract::plugins::{AddCatalogue, CatalogueView, RefreshCatalogues, RemoveCatalogue};
use yew::prelude::*;

use crate::backend::use_action;
use crate::components::{Button, Field, FormDialog, Icon, Look, Section, TextInput};
use crate::frame::context::use_frame;
use crate::i18n::use_texts;
use crate::screens::backup::{DialogProps, error_notice};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub catalogues: Vec<CatalogueView>,
}

#[component]
pub fn Catalogues(Props { catalogues }: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let (t, action, adding) = (texts.catalogue, use_action(), use_state_eq(|| false));
    let add = adding.setter().to_callback();
    let refresh = {
        let (action, toaster) = (action.clone(), toaster.clone());
        move |_: MouseEvent| {
            let toaster = toaster.clone();
            action.run(RefreshCatalogues {}, move |list| {
                let updates = list.plugins.iter().filter(|plugin| plugin.update.is_some());
                let names = updates.map(|plugin| plugin.name.as_str()).collect::<Vec<_>>().join(", ");
                toaster.say(if names.is_empty() { t.up_to_date().to_owned() } else { t.updates_for(&names) });
            });
        }
    };
    let rows = catalogues.iter().map(|catalogue| {
        let (toaster, command) = (toaster.clone(), RemoveCatalogue { url: catalogue.url.clone() });
        html! {
            <li key={catalogue.url.clone()}>
                <div class="plugin-text">
                    <b dir="auto">{ &catalogue.name }</b>
                    <p>{ &catalogue.url }</p>
                    <p class="sm muted">{ t.checked_at(&clock.moment(catalogue.read_at)) }</p>
                </div>
                <Button look={Look::Quiet} onclick={move |_: MouseEvent| toaster.run(command.clone(), t.catalogue_removed())}>{ t.remove() }</Button>
            </li>
        }
    });
    html! {
        <Section title={t.catalogues()}>
            <div class="stack">
                <p class="muted">{ t.catalogues_explained() }</p>
                if !catalogues.is_empty() { <ul class="card plugin-list">{ for rows }</ul> }
                { error_notice(&action, texts) }
                <div class="row wrap">
                    <Button id="add-catalogue" icon={Icon::Plus} onclick={add.reform(|_: MouseEvent| true)}>{ t.add_catalogue() }</Button>
                    if !catalogues.is_empty() {
                        <Button icon={Icon::Refresh} busy={action.is_busy()} onclick={refresh}>{ t.check_for_updates() }</Button>
                    }
                </div>
            </div>
            if *adding { <AddDialog onclose={add.reform(|()| false)} /> }
        </Section>
    }
}

#[component]
fn AddDialog(DialogProps { onclose }: &DialogProps) -> Html {
    let (texts, action) = (use_texts(), use_action());
    let (t, url, key) = (texts.catalogue, use_state_eq(String::new), use_state_eq(String::new));
    let onsave = {
        let (action, onclose) = (action.clone(), onclose.clone());
        let command = AddCatalogue { url: (*url).clone(), key: (*key).clone() };
        Callback::from(move |()| {
            let onclose = onclose.clone();
            action.run(command.clone(), move |_| onclose.emit(()));
        })
    };
    let changed = !url.is_empty() || !key.is_empty();
    html! {
        <FormDialog title={t.add_catalogue()} save_id="save-catalogue" {changed} onsave={onsave.clone()} onclose={onclose.clone()}>
            <Field id="catalogue-url" label={t.url()}>
                <TextInput id="catalogue-url" placeholder="https://example.com/plugins" value={(*url).clone()} oninput={url.setter().to_callback()} />
            </Field>
            <Field id="catalogue-key" label={t.public_key()} hint={t.public_key_hint()}>
                <TextInput id="catalogue-key" placeholder="RW…" value={(*key).clone()} oninput={key.setter().to_callback()} onenter={onsave} />
            </Field>
            { error_notice(&action, texts) }
        </FormDialog>
    }
}
