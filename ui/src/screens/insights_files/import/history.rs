//! Earlier imports, each of which can be undone.

use contract::accounts::ListAccounts;
use contract::metrics_import::{ListMetricsImports, MetricsImport, UndoMetricsImport};
use yew::prelude::*;

use crate::backend::{call, use_action, use_query};
use crate::components::{Button, Confirm};
use crate::frame::context::use_frame;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub onundone: Callback<()>,
}

#[component]
pub fn History(props: &Props) -> Html {
    let (texts, clock, toaster) = use_frame();
    let t = &texts.metrics_import;
    let imports = use_query(ListMetricsImports {});
    let accounts = use_query(ListAccounts {});
    let chosen = use_state_eq(|| None::<MetricsImport>);
    let action = use_action();
    let choose = chosen.setter().to_callback();
    let undo = {
        let (import, action, onundone) =
            (chosen.as_ref().map(|import| import.id), action.clone(), props.onundone.clone());
        Callback::from(move |()| {
            let Some(import) = import else { return };
            let (toaster, onundone) = (toaster.clone(), onundone.clone());
            action.spawn(async move {
                match call(UndoMetricsImport { import }).await {
                    Ok(_) => {
                        toaster.say(t.undone());
                        onundone.emit(());
                    }
                    Err(error) => toaster.fail(&error),
                }
            });
        })
    };
    let Some(imports) = imports.data.as_ref().filter(|imports| !imports.is_empty()) else { return Html::default() };
    let name =
        |import: &MetricsImport| if import.name.is_empty() { t.unnamed().to_owned() } else { import.name.clone() };
    let row = |import: &MetricsImport| {
        let mut known = accounts.data.iter().flat_map(|list| list.iter()).map(|view| &view.account);
        let account = known.find(|account| account.id == import.account);
        let mut details = vec![clock.moment(import.at)];
        details.extend(account.map(|account| format!("{} {}", account.network.name(), account.full_handle())));
        for (kind, count) in
            [(t.posts(), import.posts), (t.days(), import.days), (t.demographics(), import.demographics)]
        {
            let count = count.new + count.changed;
            details.extend((count > 0).then(|| format!("{kind}: {}", crate::i18n::grouped(count))));
        }
        let this = import.clone();
        html! {
            <li class="row" key={import.id.to_string()}>
                <div class="grow files-path">
                    <p><bdi>{ name(import) }</bdi></p>
                    <p class="sm muted">{ details.join(" · ") }</p>
                </div>
                <Button title={AttrValue::from(name(import))} onclick={choose.reform(move |_: MouseEvent| Some(this.clone()))}>{ t.undo() }</Button>
            </li>
        }
    };
    html! {
        <>
            <h3>{ t.history() }</h3>
            <ul class="stack" id="metrics-imports">{ for imports.iter().map(row) }</ul>
            if let Some(import) = &*chosen {
                <Confirm open=true title={t.undo_title()} yes={t.undo_yes()} busy={action.is_busy()} onyes={undo} onclose={choose.reform(|()| None)}>
                    <p class="files-path">{ t.undo_effect(&name(import)) }</p>
                </Confirm>
            }
        </>
    }
}
