//! The filters of every screen: one button, and a removable chip for each active filter.

use yew::prelude::*;

use super::{Button, Glyph, Icon, Look, Menu, MenuItem};
use crate::i18n::use_texts;
use crate::platform;

const BUTTON: &str = "filter";

#[derive(Properties, PartialEq)]
pub struct FilterMenuProps {
    /// Checkable items that toggle a filter, and submenus of them. Empty submenus are left out.
    pub items: Vec<MenuItem>,
    /// Set while anything filters, which may be a search or a value that is no longer offered.
    #[prop_or_default]
    pub onclear: Option<Callback<()>>,
}

#[component]
pub fn FilterMenu(props: &FilterMenuProps) -> Html {
    let texts = use_texts();
    let t = &texts.switcher;
    let items: Vec<MenuItem> =
        props.items.iter().filter(|item| item.checked.is_some() || !item.items.is_empty()).cloned().collect();
    // what was pressed disappears
    let removing = |run: &Callback<()>| run.reform(|_: MouseEvent| platform::focus_id(BUTTON));
    let choices = props.items.iter().flat_map(|item| std::iter::once(item).chain(&item.items));
    let chips = choices.filter(|item| item.checked == Some(true)).map(|item| html! {
        <button type="button" class="chip on filter-chip" aria-label={t.remove_filter(&item.text)} title={t.remove_filter(&item.text)} onclick={removing(&item.run)}>
            { item.mark.clone() }<bdi class="cut">{ item.text.clone() }</bdi><Glyph icon={Icon::Cross} />
        </button>
    });
    html! {
        <>
            if !items.is_empty() {
                <Menu id={BUTTON} label={t.filter()} trigger={html! { <><Glyph icon={Icon::Filter} />{ t.filter() }</> }} {items} />
            }
            <>{ for chips }</>
            if let Some(onclear) = &props.onclear {
                <Button id="clear-filters" look={Look::Quiet} title={texts.insights.clear_filters()} onclick={removing(onclear)}>{ texts.calendar.clear() }</Button>
            }
        </>
    }
}
