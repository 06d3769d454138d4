//! The open organisation's brand, at the top of the sidebar.

use contract::plans::{GetBrand, GetSubscription};
use domain::document::brand::Brand;
use domain::plan::{Feature, Need, decide};
use yew::prelude::*;

use super::context::use_frame;
use crate::deferred::use_deferred;
use crate::later::{Later, Part};
use crate::platform::set_property;

/// Blank outside an organisation, and if its plan has no branding.
#[hook]
pub fn use_brand(in_team: bool) -> Brand {
    let (_, clock, _) = use_frame();
    let brand = use_deferred(in_team.then_some(GetBrand {})).data.filter(|brand| in_team && !brand.is_blank());
    let subscription = use_deferred(brand.is_some().then_some(GetSubscription {})).data;
    let plan = decide(subscription.as_deref().and_then(Option::as_ref), clock.now, Need::Feature(Feature::Branding));
    brand.filter(|_| plan.is_ok()).as_deref().cloned().unwrap_or_default()
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub brand: Brand,
    /// Shown if there is no logo. The style sheet draws it, so that it isn't part of the button's name.
    pub letter: String,
}

#[component]
pub fn BrandMark(props: &Props) -> Html {
    let Props { brand, letter } = props;
    let node = use_node_ref();
    use_effect_with((node.clone(), brand.rgb().map(|_| (brand.colour.clone(), brand.ink()))), |(node, paint)| {
        let (ground, ink) = paint.clone().unwrap_or_default();
        if let Some(element) = node.cast() {
            set_property(&element, "background", &ground);
            set_property(&element, "color", ink);
        }
    });
    html! {
        <b ref={node} aria-hidden="true" data-letter={brand.logo.is_none().then(|| letter.clone())}>
            if let Some(media) = brand.logo { <Later wanted=false part={Part::Logo(media)} /> }
        </b>
    }
}
