//! Designs a card or a carousel, and draws it.

use std::rc::Rc;

use contract::image_cards::{CardRendered, CardTemplates, ListCardTemplates, SaveCardTemplate};
use contract::looks::GetCardDesign;
use domain::account::Account;
use domain::document::card_template::CardTemplate;
use domain::id::{DocumentId, PostId};
use domain::image_cards::{Slide, sizes_for};
use domain::post::Draft;
use ui_state::screens::cards::design::{Change, Design, drawn};
use ui_state::screens::looks::editor::{Edit, Editor};
use yew::prelude::*;

use super::form::Form;
use super::gallery::Gallery;
use super::show_warnings;
use super::slides::SlideBar;
use super::stage::Stage;
use crate::backend::{use_action, use_fresh_query_if, use_query};
use crate::components::{Button, Dialog, Look, Notice, NoticeTone, Skeleton, TextInput, view};
use crate::frame::context::use_frame;
use crate::i18n::use_texts;
use crate::later::OnDemand;
use crate::platform;

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub start: Design,
    /// The card that it changes, instead of adding one.
    #[prop_or_default]
    pub stored: Option<DocumentId>,
    /// It opens with the field for a carousel's text.
    #[prop_or_default]
    pub pasting: bool,
    /// The post that it is for, and its accounts.
    #[prop_or_default]
    pub draft: Rc<Draft>,
    #[prop_or_default]
    pub post: Option<PostId>,
    #[prop_or_default]
    pub accounts: Rc<Vec<Account>>,
    pub ondone: Callback<CardRendered>,
    pub onclose: Callback<()>,
}

pub type CardDialog = OnDemand<LoadedCardDialog>;

#[component]
pub fn LoadedCardDialog(props: &Props) -> Html {
    let texts = use_texts();
    let stored = use_fresh_query_if(props.stored.map(|card| GetCardDesign { card }));
    let start = match &stored.data {
        _ if props.stored.is_none() => Editor::new(props.start.clone()),
        Some(design) => Editor::open(props.start.clone(), design),
        None => {
            let problem = view(&stored, Html::default(), |_| Html::default());
            return html! { <Dialog open={stored.error.is_some()} title={texts.cards.edit_card()} onclose={props.onclose.clone()}>{ problem }</Dialog> };
        }
    };
    html! { <Designer {start} dialog={props.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct DesignerProps {
    start: Editor,
    dialog: Props,
}

#[component]
fn Designer(DesignerProps { start, dialog: props }: &DesignerProps) -> Html {
    let (texts, _, toaster) = use_frame();
    let t = texts.cards;
    let editor = use_reducer(|| start.clone());
    let design = &editor.card;
    let onedit = use_callback(editor.dispatcher(), |edit: Edit, editor| editor.dispatch(edit));
    let onchange = use_callback(onedit.clone(), |change: Change, onedit| onedit.emit(Edit::Card(change)));
    let templates = use_query(ListCardTemplates { persona: design.persona, several_photos: true });
    let all: Rc<CardTemplates> = templates.data.clone().unwrap_or_default();
    let (action, tried) = (use_action(), use_state_eq(|| 0_u32));
    let missing = design.missing(&all.built_in);
    // a card that is finished after the dialog was closed goes only to the library
    let is_open = use_mut_ref(|| true);
    {
        let is_open = is_open.clone();
        use_effect_with((), move |()| move || *is_open.borrow_mut() = false);
    }
    let save = {
        let request = design.request(&all.built_in, sizes_for(&props.draft, &props.accounts, design.slides.len()));
        let request = editor.render(request);
        let (action, tried, missing) = (action.clone(), tried.clone(), missing.clone());
        let (onchange, ondone) = (onchange.clone(), props.ondone.clone());
        Callback::from(move |()| {
            if let Some((slide, _)) = &missing {
                onchange.emit(Change::Select(*slide));
                return tried.set(*tried + 1);
            }
            let (ondone, toaster, is_open) = (ondone.clone(), toaster.clone(), is_open.clone());
            let finish = move |rendered: CardRendered| {
                if *is_open.borrow() {
                    show_warnings(&rendered, texts, &toaster);
                    ondone.emit(rendered);
                }
            };
            action.run(request.clone(), finish);
        })
    };
    let onkeydown = {
        let save = save.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) && !event.default_prevented() {
                event.prevent_default();
                event.stop_propagation();
                save.emit(());
            }
        })
    };
    let wrong = missing.filter(|(slide, _)| *tried > 0 && *slide == design.current).map(|(_, field)| field);
    let body = view(&templates, html! { <Skeleton rows=6 /> }, |_| {
        let editor = (*editor).clone();
        html! {
            <>
                <Gallery editor={editor.clone()} templates={all.clone()} onchange={onchange.clone()} />
                <Form design={design.clone()} templates={all.clone()} wrong={wrong.clone()} refusals={*tried} choose_persona={props.start.persona.is_none()} onchange={onchange.clone()} />
                <div class="stack designer-side">
                    <Stage {editor} templates={all.clone()} draft={props.draft.clone()} post={props.post} accounts={props.accounts.clone()} onedit={onedit.clone()} />
                    <SlideBar design={design.clone()} pasting={props.pasting} draft={props.draft.clone()} accounts={props.accounts.clone()} onchange={onchange.clone()} />
                    if let Some(error) = action.error() { <Notice tone={NoticeTone::Bad}>{ texts.error(error) }</Notice> }
                </div>
            </>
        }
    });
    let Slide { template, fields, .. } = drawn(&design.slide(), &all.built_in);
    let template = CardTemplate { persona: design.persona, name: String::new(), template, style: design.style, fields };
    let label = match (props.stored.is_some(), design.slides.len()) {
        (true, _) => texts.frame.save(),
        (false, 1) => t.add_card(),
        (false, _) => t.add_carousel(),
    };
    let footer = html! {
        <>
            <SaveTemplate {template} />
            <Button look={Look::Quiet} onclick={props.onclose.reform(|_: MouseEvent| ())}>{ texts.frame.cancel() }</Button>
            <Button id="card-save" look={Look::Go} busy={action.is_busy()} disabled={templates.data.is_none()} onclick={save.reform(|_: MouseEvent| ())}>{ label }</Button>
        </>
    };
    let title = if props.stored.is_some() { t.edit_card() } else { t.new_card() };
    html! {
        <Dialog open=true {title} wide=true form=true class="designer-dialog" sticky={editor.differs_from(start)} onclose={props.onclose.clone()} {footer}>
            <div class="designer" {onkeydown}>{ body }</div>
        </Dialog>
    }
}

#[derive(Properties, PartialEq)]
struct SaveTemplateProps {
    template: CardTemplate,
}

#[component]
fn SaveTemplate(props: &SaveTemplateProps) -> Html {
    let texts = use_texts();
    let (name, action) = (use_state_eq(|| None::<String>), use_action());
    let set_name = name.setter().to_callback();
    let save = {
        let template = CardTemplate { name: (*name).clone().unwrap_or_default(), ..props.template.clone() };
        let (action, set_name) = (action.clone(), set_name.clone());
        Callback::from(move |()| {
            let set_name = set_name.clone();
            let close = move || {
                set_name.emit(None);
                platform::focus_when_drawn("card-save-template");
            };
            if template.name.trim().is_empty() {
                close();
            } else {
                action.run(SaveCardTemplate { template: template.clone() }, move |_| close());
            }
        })
    };
    html! {
        <div class="row grow designer-save">
            if let Some(name) = (*name).clone() {
                <TextInput id="card-template-name" label={texts.cards.template_name()} placeholder={texts.cards.template_name()} value={name} autofocus=true
                    maxlength={u32::try_from(CardTemplate::NAME_MAX).ok()} oninput={set_name.reform(Some)} onenter={save.clone()} />
                <Button id="card-template-confirm" busy={action.is_busy()} onclick={save.reform(|_: MouseEvent| ())}>{ texts.cards.save_template() }</Button>
                if let Some(error) = action.error() { <span class="field-error" role="alert">{ texts.error(error) }</span> }
            } else {
                <Button id="card-save-template" look={Look::Quiet} onclick={set_name.reform(|_: MouseEvent| Some(String::new()))}>{ texts.cards.save_as_template() }</Button>
            }
        </div>
    }
}
