//! Plug-ins: those that are installed, those that the catalogues offer, and automation recipes.

mod catalogues;
mod consent;
mod row;
mod setup;

use contract::automations::ImportAutomation;
use contract::plugins::{InstallPlugin, ListPlugins, PluginInstalled, PluginView, Plugins, RecipeView};
use web_sys::HtmlInputElement;
use yew::platform::spawn_local;
use yew::prelude::*;

use self::catalogues::Catalogues;
use self::consent::Consent;
use self::row::Row;
use self::setup::SetupDialog;
pub use self::setup::field;
use crate::backend::{call, use_query};
use crate::components::{Bar, Button, Empty, Icon, Notice, Section, Skeleton, TextInput, view};
use crate::frame::context::use_frame;
use crate::route::{Route, use_go};

/// A little above the engine's limit, which gives the message.
const READ_BYTES: i32 = 9 * 1024 * 1024;

#[component]
pub fn PluginsScreen() -> Html {
    let (texts, _, toaster) = use_frame();
    let (t, list, input) = (texts.catalogue, use_query(ListPlugins {}), use_node_ref());
    let search = use_state_eq(String::new);
    let checking = use_state_eq(|| None::<String>);
    let reviewing = use_state(|| None::<(InstallPlugin, PluginInstalled)>);
    let setting_up = use_state(|| None::<PluginView>);
    // the dialog shows what the package itself says, and installs only that package
    let oninstall = {
        let (checking, reviewing) = (checking.setter(), reviewing.setter());
        Callback::from(move |request: InstallPlugin| {
            let (toaster, checking, reviewing) = (toaster.clone(), checking.clone(), reviewing.clone());
            checking.set(request.plugin.clone());
            spawn_local(async move {
                match call(InstallPlugin { dry_run: true, ..request.clone() }).await {
                    Ok(checked) => reviewing.set(Some((request, checked))),
                    Err(error) => toaster.fail(&error),
                }
                checking.set(None);
            });
        })
    };
    let onchange = {
        let oninstall = oninstall.clone();
        move |event: Event| {
            let input = event.target_unchecked_into::<HtmlInputElement>();
            let file = crate::files::files_of(input.files()).into_iter().next();
            input.set_value("");
            let Some(start) = file.and_then(|file| file.slice_with_i32_and_i32(0, READ_BYTES).ok()) else { return };
            let request = |data: Option<String>| InstallPlugin {
                data: Some(data.unwrap_or_default()),
                ..InstallPlugin::default()
            };
            crate::files::read(&start, Callback::noop(), oninstall.reform(request));
        }
    };
    let pick = {
        let input = input.clone();
        move |_: MouseEvent| input.cast::<HtmlInputElement>().into_iter().for_each(|input| input.click())
    };
    let (review, set_up) = (reviewing.setter().to_callback(), setting_up.setter().to_callback());
    let words = search.trim().to_lowercase();
    let matches = |texts: &[&str]| texts.iter().any(|text| text.to_lowercase().contains(&words));
    let body = view(&list, html! { <Skeleton rows=6 /> }, |list: &Plugins| {
        let rows = |installed: bool| -> Vec<Html> {
            let shown = list.plugins.iter().filter(|it| it.installed == installed);
            let shown = shown.filter(|it| matches(&[&it.name, &it.description, t.kind(it.kind)]));
            let row = |plugin: &PluginView| {
                html! {
                    <Row key={format!("{} {}", plugin.id, plugin.source)} plugin={plugin.clone()}
                        in_organisation={list.in_organisation} may_manage={list.may_manage} busy={checking.as_ref() == Some(&plugin.id)}
                        oninstall={oninstall.clone()} onsetup={set_up.reform(Some)} />
                }
            };
            shown.map(row).collect()
        };
        let recipes = list.recipes.iter().filter(|recipe| matches(&[&recipe.name, &recipe.description]));
        let recipes = recipes.map(|recipe| html! { <Recipe recipe={recipe.clone()} /> }).collect();
        let sections = [(t.installed(), rows(true)), (t.available(), rows(false)), (t.recipes(), recipes)];
        let is_empty = sections.iter().all(|(_, rows)| rows.is_empty());
        let sections = sections.into_iter().filter(|(_, rows)| !rows.is_empty()).map(|(title, rows)| {
            html! { <Section key={title} {title}><ul class="card plugin-list">{ for rows }</ul></Section> }
        });
        html! {
            <>
                if list.in_organisation { <Notice>{ if list.may_manage { t.for_admins() } else { t.for_members() } }</Notice> }
                if is_empty { <Empty icon={Icon::Search} title={t.no_match()} /> }
                { sections.collect::<Html>() }
                <Catalogues catalogues={list.catalogues.clone()} />
            </>
        }
    });
    let for_organisation = list.data.as_ref().is_some_and(|list| list.in_organisation && list.may_manage);
    html! {
        <>
            <Bar title={t.title()}><Button icon={Icon::Folder} onclick={pick}>{ t.install_file() }</Button></Bar>
            <div class="plugins">
                <p class="muted">{ t.explained() }</p>
                <div><TextInput id="plugin-search" kind="search" label={t.search()} placeholder={t.search()} value={(*search).clone()} oninput={search.setter().to_callback()} /></div>
                { body }
            </div>
            <input ref={input} id="plugin-file" type="file" hidden=true {onchange} />
            if let Some((request, checked)) = (*reviewing).clone() {
                <Consent {request} {checked} {for_organisation} onsetup={set_up.reform(Some)} onclose={review.reform(|()| None)} />
            }
            if let Some(plugin) = (*setting_up).clone() { <SetupDialog {plugin} onclose={set_up.reform(|()| None)} /> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct RecipeProps {
    recipe: RecipeView,
}

#[component]
fn Recipe(RecipeProps { recipe }: &RecipeProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let (go, content) = (use_go(), recipe.content.clone());
    let onclick = move |_: MouseEvent| {
        let (go, import) = (go.clone(), ImportAutomation { content: content.clone(), persona: None });
        toaster.run_then(import, texts.automations.imported(), move |saved| {
            if saved.is_some() {
                go.emit(Route::Automations);
            }
        });
    };
    html! {
        <li>
            <div class="plugin-text">
                <b dir="auto">{ &recipe.name }</b>
                <p dir="auto">{ &recipe.description }</p>
                <p class="sm muted">{ texts.catalogue.source(&recipe.source) }</p>
            </div>
            <Button {onclick}>{ texts.catalogue.add_rule() }</Button>
        </li>
    }
}
