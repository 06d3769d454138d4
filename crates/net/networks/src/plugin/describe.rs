//! A manifest in the domain's terms.

use domain::network::Network;
use domain::network::options::Options;
use domain::network::plugin::{Destination, FieldKind, PluginField, PluginName, Translated};
use plugin_host::sdk::manifest::{self, Kind, Manifest, MediaTransport, Text};

/// `None` unless the plug-in is a destination. Its id stands in for a name that is too long.
pub fn network(manifest: &Manifest) -> Option<Network> {
    let name = PluginName::new(manifest.name.trim()).or_else(|| PluginName::new(&manifest.id));
    name.filter(|_| manifest.kind == Kind::Destination).map(Network::Plugin)
}

pub fn destination(manifest: &Manifest, site: &str) -> Destination {
    let rules = &manifest.destination;
    Destination {
        plugin: manifest.id.clone(),
        site: site.to_owned(),
        max_length: rules.max_length,
        max_images: rules.max_images,
        max_image_bytes: rules.max_image_bytes.try_into().unwrap_or(u32::MAX),
        max_video_bytes: rules.max_video_bytes.try_into().unwrap_or(u32::MAX),
        markdown: rules.markdown,
        threads: rules.threads,
        fetches_media: rules.media == MediaTransport::PublicUrl,
        has_figures: rules.figures,
        fields: manifest.fields.iter().map(field).collect(),
    }
}

pub fn field(field: &manifest::Field) -> PluginField {
    let most = u32::try_from(Options::TEXT_MAX).unwrap_or(u32::MAX);
    PluginField {
        key: field.key.clone(),
        label: translated(&field.label),
        hint: translated(&field.hint),
        kind: match field.kind {
            manifest::FieldKind::Text => FieldKind::Text,
            manifest::FieldKind::Secret => FieldKind::Secret,
            manifest::FieldKind::Flag => FieldKind::Flag,
            manifest::FieldKind::Choice if field.choices.is_empty() => FieldKind::Suggested,
            manifest::FieldKind::Choice => FieldKind::Choice,
        },
        required: field.required,
        max_length: field.max_length.unwrap_or(most).min(most),
        choices: field.choices.iter().map(|choice| (choice.value.clone(), translated(&choice.label))).collect(),
    }
}

fn translated(text: &Text) -> Translated {
    Translated(match text {
        Text::Plain(text) => [(Translated::FALLBACK.to_owned(), text.clone())].into(),
        Text::Translated(texts) => texts.clone(),
    })
}
