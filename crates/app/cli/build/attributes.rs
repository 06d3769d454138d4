//! The doc comment and the serde attributes of a type, a variant or a field.

use std::collections::BTreeMap;

use syn::punctuated::Punctuated;
use syn::{Attribute, Expr, ExprLit, Lit, Meta, Token};

#[derive(Default)]
pub struct Attributes {
    pub description: String,
    /// Whether the JSON form follows from the definition. It does not if `Deserialize` is written by hand.
    pub derives_deserialize: bool,
    serde: BTreeMap<String, String>,
}

impl Attributes {
    pub fn of(attributes: &[Attribute]) -> Self {
        let mut found = Self::default();
        let mut lines = Vec::new();
        for attribute in attributes {
            let list =
                || attribute.parse_args_with(Punctuated::<Meta, Token![,]>::parse_terminated).unwrap_or_default();
            match name(&attribute.meta).as_str() {
                "doc" => lines.push(text(&attribute.meta).trim().to_owned()),
                "derive" => found.derives_deserialize |= list().iter().any(|meta| name(meta) == "Deserialize"),
                "serde" => found.serde.extend(list().iter().map(|meta| (name(meta), text(meta)))),
                _ => {}
            }
        }
        lines.retain(|line| !line.is_empty());
        found.description = without_links(&lines.join(" "));
        found
    }

    pub fn has(&self, key: &str) -> bool {
        self.serde.contains_key(key)
    }

    pub fn get(&self, key: &str) -> Option<&str> {
        self.serde.get(key).map(String::as_str)
    }

    /// The name in JSON of a field or variant with these attributes, under its container's `rename_all` rule.
    pub fn wire_name(&self, ident: &syn::Ident, rule: Option<&str>) -> String {
        if let Some(renamed) = self.get("rename") {
            return renamed.to_owned();
        }
        let name = ident.to_string().trim_start_matches("r#").to_owned();
        let mut snake = String::new();
        for letter in name.chars() {
            snake.extend((letter.is_uppercase() && !snake.is_empty()).then_some('_'));
            snake.push(letter.to_ascii_lowercase());
        }
        match rule {
            Some("snake_case") => snake,
            Some("kebab-case") => snake.replace('_', "-"),
            Some("SCREAMING_SNAKE_CASE") => snake.to_uppercase(),
            Some("lowercase") => name.to_lowercase(),
            Some("UPPERCASE") => name.to_uppercase(),
            _ => name,
        }
    }
}

fn name(meta: &Meta) -> String {
    meta.path().segments.last().map(|segment| segment.ident.to_string()).unwrap_or_default()
}

fn text(meta: &Meta) -> String {
    match meta {
        Meta::NameValue(syn::MetaNameValue { value: Expr::Lit(ExprLit { lit: Lit::Str(text), .. }), .. }) => {
            text.value()
        }
        _ => String::new(),
    }
}

/// Turns rustdoc links into their text.
fn without_links(text: &str) -> String {
    let (mut plain, mut rest) = (String::new(), text);
    while let Some((before, link)) = rest.split_once("[`") {
        let Some((label, after)) = link.split_once("`]") else { break };
        plain.extend([before, "`", label, "`"]);
        rest = after.strip_prefix('(').and_then(|target| target.split_once(')')).map_or(after, |(_, after)| after);
    }
    plain + rest
}
