//! The look of the proposed persona's cards.

use contract::looks::{GetLook, PreviewLook};
use contract::website::FindWebsiteFonts;
use domain::looks::Look;
use ui_state::screens::website::Item;
use yew::prelude::*;

use super::session::Session;
use crate::backend::use_query_if;
use crate::i18n::use_texts;
use crate::screens::looks::LookPicker;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Session,
}

/// Until the user picks one, it shows the look that `accept_persona` leaves the persona with.
#[component]
pub fn LookSection(Props { session }: &Props) -> Html {
    let t = use_texts().looks;
    let state = session.get();
    let proposal = state.review.as_ref().map(|review| &review.proposal);
    let url = proposal.map(|proposal| proposal.url.clone()).filter(|url| !url.is_empty());
    let site = use_query_if(url.map(|url| FindWebsiteFonts { url }));
    let own = use_query_if(proposal.and_then(|proposal| proposal.persona).map(|persona| GetLook { persona })).data;
    let Some(review) = &state.review else { return Html::default() };
    let proposal = &review.proposal;

    let suggested = site.data.map(|site| site.look).or((!site.fetching).then(Look::default));
    let value = state.look.or(own.map(|look| *look)).or(suggested);
    let image = |url: &String| state.previews.get(url).map(ToString::to_string);
    let mut kept_photos = proposal.photos.iter().enumerate().filter(|(place, _)| review.keeps(Item::Photo(*place)));
    let brand = PreviewLook {
        persona: proposal.persona,
        name: Some(proposal.name.clone()),
        colours: Some(proposal.colours.clone()),
        logo: proposal.logo.as_ref().filter(|_| review.keeps(Item::Logo)).and_then(image),
        photo: kept_photos.find_map(|(_, photo)| image(&photo.url)),
        ..PreviewLook::default()
    };
    html! {
        <section id="website-look" class="card website-section">
            <div><h3>{ t.pick() }</h3><p class="hint">{ t.hint() }</p></div>
            <LookPicker {brand} {value} {suggested} onchange={session.on(|state, look| state.look = Some(look))} />
        </section>
    }
}
