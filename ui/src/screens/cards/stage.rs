//! The large preview in each size that the post needs, and what is wrong with the slide.

use std::rc::Rc;

use contract::image_cards::{CardTemplates, PreviewCard};
use contract::plan_warnings::CheckPostFacts;
use domain::account::Account;
use domain::id::PostId;
use domain::image_cards::{CardSize, Slide, sizes_for_slide};
use domain::post::Draft;
use ui_state::screens::cards::design::{drawn, previewed};
use ui_state::screens::looks::editor::{Edit, Editor};
use ui_state::screens::looks::framing;
use yew::prelude::*;

use super::framing::{PhotoHandle, Zoom};
use super::{choices, use_debounced};
use crate::backend::{use_query, use_query_if};
use crate::components::facts::contradictions;
use crate::components::{Button, Icon, Look, Notice, NoticeTone, Segmented};
use crate::i18n::use_texts;

const DEBOUNCE_MS: u32 = 120;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub editor: Editor,
    pub templates: Rc<CardTemplates>,
    pub draft: Rc<Draft>,
    pub post: Option<PostId>,
    pub accounts: Rc<Vec<Account>>,
    pub onedit: Callback<Edit>,
}

#[component]
pub fn Stage(Props { editor, templates, draft, post, accounts, onedit }: &Props) -> Html {
    let texts = use_texts();
    let t = texts.cards;
    let settled = use_debounced(editor.clone(), DEBOUNCE_MS);
    let design = &settled.card;
    let count = design.slides.len();
    let sizes = design.size.map_or_else(|| sizes_for_slide(draft, accounts, design.current, count), |size| vec![size]);
    let chosen = use_state_eq(|| None::<CardSize>);
    let size = chosen.filter(|size| sizes.contains(size)).or(sizes.first().copied()).unwrap_or_default();
    let slide = previewed(&design.slide(), &templates.built_in, |field| t.example(field));
    let (persona, style, position) = (design.persona, design.style, Some((design.current, count)));
    let points = design.slides.iter().filter_map(Slide::point).collect();
    let preview = use_query(settled.preview(PreviewCard { persona, slide, style, size, side: None, position, points }));
    let text = drawn(&design.slide(), &templates.built_in).statements();
    let checked = persona.filter(|_| !text.is_empty());
    let facts = use_query_if(checked.map(|persona| CheckPostFacts { persona, text, post: *post, day: None })).data;

    let gets_size = |account: &&Account| {
        draft
            .content_for(account.id)
            .is_some_and(|content| CardSize::for_slide(account, &content.options, design.current, count) == size)
    };
    let mut networks: Vec<&str> = accounts.iter().filter(gets_size).map(|account| account.network.name()).collect();
    networks.sort_unstable();
    networks.dedup();
    let mut caption = format!("{} × {}", size.pixels().width, size.pixels().height);
    if design.size.is_none() && !networks.is_empty() {
        caption = format!("{caption} · {}", networks.join(", "));
    }
    let choose = chosen.setter().to_callback().reform(Some);
    let (options, value, onchange) = choices(&sizes, size, |size| t.size_name(size).to_owned(), choose);
    let slide_templates: Vec<&str> = design.slides.iter().map(|slide| slide.template.as_str()).collect();
    let shown = preview.data.as_ref().map(|drawn| &drawn.preview);
    let warnings = shown.iter().flat_map(|card| &card.warnings);

    let is_behind = preview.previous || settled != *editor;
    let next = preview.data.as_ref().map(|drawn| drawn.next.clone());
    let another = next.map(|next| onedit.reform(move |_: MouseEvent| Edit::Design(next.clone())));
    let place = preview.data.as_ref().and_then(|drawn| drawn.photo);
    let own_framing = editor.design().framing;
    let controls = place.zip(editor.card.slide().photo).map(|(place, photo)| {
        let framing = own_framing.unwrap_or_else(|| framing::of(&place));
        let onchange = onedit.reform(move |framing| Edit::Frame(place.layout, framing));
        let is_ahead = is_behind && own_framing.is_some() && framing::differs(&place, framing);
        let handle = html! { <PhotoHandle {photo} {place} {framing} {is_ahead} onchange={onchange.clone()} /> };
        (handle, html! { <Zoom {place} {framing} {onchange} /> })
    });
    let (handle, zoom) = controls.unzip();
    html! {
        <>
            <div class="designer-stage">
                if let Some(shown) = shown {
                    <div class="designer-card">
                        <img id="card-preview" src={shown.image.clone()} alt={shown.alt.clone()} draggable="false" />
                        { handle }
                    </div>
                }
            </div>
            <div class="row wrap">
                <Button id="card-another-design" icon={Icon::Refresh} onclick={another.filter(|_| !is_behind).unwrap_or_default()}>{ texts.looks.another_design() }</Button>
                if let Some(zoom) = zoom {
                    { zoom }
                    <Button id="card-reset-photo" look={Look::Quiet} onclick={onedit.reform(|_: MouseEvent| Edit::ResetFraming)}>{ texts.looks.reset() }</Button>
                    <span class="xs muted">{ texts.looks.move_photo() }</span>
                }
            </div>
            <div class="row wrap">
                if sizes.len() > 1 { <Segmented label={t.preview_size()} {options} {value} {onchange} /> }
                <span class="xs muted num" id="card-size-note">{ caption }</span>
            </div>
            if let Some(error) = &preview.error { <Notice tone={NoticeTone::Bad}>{ texts.error(error) }</Notice> }
            { for warnings.map(|warning| html! { <Notice tone={NoticeTone::Warn}>{ t.warning(warning, &slide_templates) }</Notice> }) }
            if let Some(facts) = facts.filter(|facts| !facts.ok) {
                <Notice tone={NoticeTone::Warn}>{ contradictions(&facts.contradictions, texts) }</Notice>
            }
        </>
    }
}
