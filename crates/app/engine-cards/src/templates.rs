//! The built-in templates, and users' variations of them.

use contract::ApiError;
use contract::image_cards::{
    CardTemplateSaved, CardTemplates, DeleteCardTemplate, FieldKind, FieldView, ListCardTemplates, SaveCardTemplate,
    TemplateView,
};
use contract::program::Saved;
use domain::document::Body as _;
use domain::document::card_template::CardTemplate;
use domain::image_cards::Fields;
use engine_core::dispatch::{Call, handler};
use engine_core::errors::bad_field;

use crate::invalid;

pub(crate) fn built_in(id: &str) -> Result<&'static cards::Template, ApiError> {
    cards::template(id).ok_or_else(|| {
        let ids: Vec<&str> = cards::all_templates().map(|template| template.id).collect();
        bad_field("template", format!("There is no such template. The built-in ones are {}.", ids.join(", ")))
    })
}

pub(crate) fn has_field(template: &cards::Template, id: &str) -> bool {
    template.fields.iter().any(|field| field.id == id)
}

/// Refuses a field that the template wouldn't draw, which is usually a typo.
pub(crate) fn check_fields(template: &cards::Template, fields: &Fields) -> Result<(), ApiError> {
    if fields.keys().all(|id| has_field(template, id)) {
        return Ok(());
    }
    let ids: Vec<&str> = template.fields.iter().map(|field| field.id).collect();
    Err(bad_field("fields", format!("The template {} has only these fields: {}.", template.id, ids.join(", "))))
}

/// By a built-in template's id, or a saved one's name or id. The persona's own comes before a shared one.
pub(crate) async fn find(call: &Call, name: &str) -> Result<CardTemplate, ApiError> {
    let name = name.trim();
    if cards::template(name).is_none() {
        let mut saved = call.documents::<CardTemplate>().await?;
        saved.retain(|saved| is_named(&saved.text, name) || saved.id.to_string() == name);
        if let Some(saved) = saved.into_iter().min_by_key(|saved| saved.text.persona != call.persona()) {
            return Ok(saved.text);
        }
    }
    Ok(CardTemplate { template: built_in(name)?.id.to_owned(), ..CardTemplate::default() })
}

fn is_named(template: &CardTemplate, name: &str) -> bool {
    template.name.to_lowercase() == name.to_lowercase()
}

fn view(template: &cards::Template) -> TemplateView {
    let field = |field: &cards::Field| FieldView {
        id: field.id.to_owned(),
        kind: match field.kind {
            cards::FieldKind::Line => FieldKind::Line,
            cards::FieldKind::Text => FieldKind::Text,
            cards::FieldKind::List => FieldKind::List,
        },
        required: field.required,
        characters: field.max_chars,
    };
    TemplateView { id: template.id.to_owned(), fields: template.fields.iter().map(field).collect() }
}

#[handler]
async fn list_card_templates(call: &Call, command: ListCardTemplates) -> Result<CardTemplates, ApiError> {
    let call = call.for_persona(command.persona.or(call.persona())).await?;
    let several = if command.several_photos { cards::templates_of_several_photos() } else { &[] };
    let built_in = cards::templates().iter().chain(several).map(view).collect();
    Ok(CardTemplates { built_in, saved: call.documents().await? })
}

#[handler]
async fn save_card_template(call: &Call, command: SaveCardTemplate) -> Result<CardTemplateSaved, ApiError> {
    let persona = command.template.persona.or(call.persona());
    let call = call.for_persona(persona).await?;
    let template = CardTemplate { persona, ..command.template }.checked().map_err(invalid)?;
    check_fields(built_in(&template.template)?, &template.fields)?;
    let saved = call.documents::<CardTemplate>().await?;
    let earlier = saved.iter().find(|saved| saved.text.persona == persona && is_named(&saved.text, &template.name));
    let (template, undo) = call.engine.save_document(earlier.map(|earlier| earlier.id), &template, None).await?;
    Ok(CardTemplateSaved { template, undo })
}

#[handler]
async fn delete_card_template(call: &Call, command: DeleteCardTemplate) -> Result<Saved, ApiError> {
    call.engine.delete_document::<CardTemplate>(command.template).await
}
