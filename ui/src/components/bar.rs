use yew::prelude::*;
use yew_router::prelude::*;

use crate::frame::navigation::Tabs;
use crate::route::Route;

#[derive(Properties, PartialEq)]
pub struct BarProps {
    /// The name of the screen or of what it shows; empty if `lead` says it.
    #[prop_or_default]
    pub title: AttrValue,
    /// Beside the title: a state.
    #[prop_or_default]
    pub beside: Html,
    /// Below the title.
    #[prop_or_default]
    pub sub: Html,
    /// Instead of the title.
    #[prop_or_default]
    pub lead: Html,
    /// Actions on the right.
    #[prop_or_default]
    pub children: Html,
}

/// The header of a screen, with its tabs. The frame draws the pages of Settings.
#[component]
pub fn Bar(props: &BarProps) -> Html {
    let has_sub = props.sub != Html::default();
    let tabs = use_route::<Route>().filter(|route| route.section() != Route::Settings && route.section().has_tabs());
    html! { <>
        <header class={classes!("bar", tabs.map(|_| "with-tabs"))}>
            <div class="bar-lead">
                if props.title.is_empty() {
                    { props.lead.clone() }
                } else {
                    <div class="row">
                        <h1 id="screen-title" tabindex="-1"><bdi>{ props.title.clone() }</bdi></h1>
                        { props.beside.clone() }
                    </div>
                }
                if has_sub {
                    <div class="bar-sub">{ props.sub.clone() }</div>
                }
            </div>
            <div class="bar-actions">{ props.children.clone() }</div>
        </header>
        if let Some(current) = tabs { <Tabs {current} /> }
    </> }
}
