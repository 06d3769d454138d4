//! The `card` argument of `create_draft`. A team server draws no cards, so it isn't part of the shared schema.

use contract::ApiError;
use contract::image_cards::{ListCardTemplates, RenderCard};
use domain::image_cards::{Fields, Slide};
use engine_assistant::ai::bad_request;
use engine_core::dispatch::Call;
use serde_json::{Value, json};

pub(crate) fn schema() -> Value {
    let text = json!({ "type": "string" });
    json!({
        "type": "object",
        "description": "Only if the user asks for an image: a branded card with these words",
        "properties": {
            "template": { "type": "string", "enum": ["statement", "quote", "list", "figure", "event", "offer"] },
            "headline": text,
            "author": text,
            "items": { "type": "string", "description": "One on each line" },
            "figure": text,
            "date": text,
            "place": text,
            "price": text,
        },
    })
}

/// Removes the argument and checks it, before anything is stored.
pub(crate) async fn take(call: &Call, arguments: &mut Value) -> Result<Option<Slide>, ApiError> {
    let card = arguments.as_object_mut().and_then(|arguments| arguments.remove("card"));
    let mut fields = agent_tools::parse::<Option<Fields>>(card.unwrap_or_default())?.unwrap_or_default();
    fields.retain(|_, text| !text.trim().is_empty());
    let template = fields.remove("template").unwrap_or_else(|| "statement".to_owned());
    if fields.is_empty() {
        return Ok(None);
    }
    let templates = call.run(ListCardTemplates::default()).await?.built_in;
    let known = templates.iter().find(|known| known.id == template);
    let known = &known.ok_or_else(|| bad_request("There is no such card template. Use statement."))?.fields;
    let is_complete = known.iter().all(|field| !field.required || fields.contains_key(&field.id));
    if !is_complete || fields.keys().any(|id| known.iter().all(|field| field.id != *id)) {
        let ids = |required: bool| {
            Vec::from_iter(known.iter().filter(|field| field.required == required).map(|field| field.id.as_str()))
                .join(", ")
        };
        return Err(bad_request(&format!("A {template} card needs {}, and may have only {}.", ids(true), ids(false))));
    }
    let slide = Slide { template, fields, ..Slide::default() };
    Ok(Some(slide.checked().map_err(|error| domain::Reject::Field { error })?))
}

pub(crate) fn request(slide: Slide) -> RenderCard {
    RenderCard { slides: vec![slide], ..RenderCard::default() }
}
