//! Translates type definitions into JSON Schema 2020-12, following serde's rules for their JSON form.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};
use syn::{Fields, GenericArgument, Item, PathArguments, Type};

use crate::attributes::Attributes;
use crate::source::{Found, ItemPath, Source};

/// The schema of the request type at `path` in the `contract` crate, with the definitions of all types that it uses.
pub fn of_request(source: &mut Source, path: &str, command: &str) -> Value {
    let path: Vec<String> = path.split("::").map(str::to_owned).collect();
    let mut writer = Writer { source, names: BTreeMap::new(), definitions: Map::new() };
    let schema = match writer.source.find(&["contract".to_owned()], &path) {
        Some(Found::Type(module, item)) => writer.definition(&module, &item),
        _ => unknown(&path.join("::")),
    };
    let mut schema = with(schema, "$schema", json!("https://json-schema.org/draft/2020-12/schema"));
    if !writer.definitions.is_empty() {
        schema = with(schema, "$defs", Value::Object(writer.definitions));
    }
    with(schema, "title", json!(command))
}

struct Writer<'a> {
    source: &'a mut Source,
    /// The name of each type under `$defs`.
    names: BTreeMap<ItemPath, String>,
    definitions: Map<String, Value>,
}

impl Writer<'_> {
    fn of_type(&mut self, module: &[String], ty: &Type) -> Value {
        let path = match ty {
            Type::Path(ty) => &ty.path,
            Type::Array(array) => return json!({ "type": "array", "items": self.of_type(module, &array.elem) }),
            Type::Tuple(tuple) => return self.tuple(module, tuple.elems.iter().collect()),
            _ => return unknown("a type without a name"),
        };
        let names: Vec<String> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        let name = names.last().map_or("", String::as_str);
        match self.source.find(module, &names) {
            Some(Found::Type(module, item)) => return self.reference(&module, name, &item),
            Some(Found::Generated(by, _)) if by == "ids" => return json!({ "type": "string", "format": "uuid" }),
            // `sendoff describe` adds the values, which the compiled program knows
            Some(Found::Generated(_, name)) if name == "Network" => {
                return json!({ "type": "string", "x-values": "networks" });
            }
            _ => {}
        }
        let arguments: Vec<Value> = arguments(path).into_iter().map(|ty| self.of_type(module, ty)).collect();
        match (name, arguments.as_slice()) {
            ("Option", [inner]) => json!({ "anyOf": [inner, { "type": "null" }] }),
            ("Box" | "Rc" | "Arc", [inner]) => inner.clone(),
            ("Vec" | "VecDeque" | "BTreeSet" | "HashSet", [inner]) => json!({ "type": "array", "items": inner }),
            ("BTreeMap" | "HashMap", [key, value]) => {
                let is_number = key.get("type").is_some_and(|kind| kind == "integer");
                let key = if is_number {
                    json!({ "type": "string", "pattern": "^-?[0-9]+$", "examples": ["1"] })
                } else {
                    key.clone()
                };
                json!({ "type": "object", "propertyNames": key, "additionalProperties": value })
            }
            _ => primitive(name),
        }
    }

    fn tuple(&mut self, module: &[String], types: Vec<&Type>) -> Value {
        let items: Vec<Value> = types.into_iter().map(|ty| self.of_type(module, ty)).collect();
        match items.len() {
            0 => json!({ "type": "null" }),
            count => json!({ "type": "array", "prefixItems": items, "minItems": count, "maxItems": count }),
        }
    }

    fn reference(&mut self, module: &[String], name: &str, item: &Item) -> Value {
        let path = [module, &[name.to_owned()]].concat();
        if !self.names.contains_key(&path) {
            let is_taken = self.names.values().any(|taken| taken == name);
            let key = if is_taken { path.join(".") } else { name.to_owned() };
            // the name first, for types that contain themselves
            self.names.insert(path.clone(), key.clone());
            let definition = self.definition(module, item);
            self.definitions.insert(key, definition);
        }
        json!({ "$ref": format!("#/$defs/{}", self.names.get(&path).map_or(name, String::as_str)) })
    }

    fn definition(&mut self, module: &[String], item: &Item) -> Value {
        let (ident, attributes) = match item {
            Item::Struct(item) => (&item.ident, Attributes::of(&item.attrs)),
            Item::Enum(item) => (&item.ident, Attributes::of(&item.attrs)),
            Item::Type(alias) => return self.of_type(module, &alias.ty),
            _ => return unknown("an item that is no type"),
        };
        let read_as = attributes.get("from").or(attributes.get("try_from"));
        let schema = match (read_as.and_then(|ty| syn::parse_str::<Type>(ty).ok()), item) {
            (Some(ty), _) => self.inline(module, &ty),
            _ if !attributes.derives_deserialize => self.hand_written(module, &ident.to_string(), &attributes),
            (_, Item::Struct(item)) => self.fields(module, &item.fields, &attributes, attributes.get("rename_all")),
            (_, Item::Enum(item)) => self.variants(module, item, &attributes),
            _ => unknown(&ident.to_string()),
        };
        described(schema, &attributes)
    }

    /// A type with its own `Deserialize`. If that parses a string, "such as `x`" in the doc comment gives the example.
    fn hand_written(&self, module: &[String], name: &str, attributes: &Attributes) -> Value {
        let known = primitive(name);
        if known.get("x-unknown").is_none() || !self.source.reads_string(module, name) {
            return known;
        }
        match attributes.description.split_once("such as `").and_then(|(_, rest)| rest.split_once('`')) {
            Some((example, _)) => json!({ "type": "string", "examples": [example] }),
            None => json!({ "type": "string" }),
        }
    }

    /// A type's own schema instead of a reference to it.
    fn inline(&mut self, module: &[String], ty: &Type) -> Value {
        if let Type::Path(ty) = ty {
            let names: Vec<String> = ty.path.segments.iter().map(|segment| segment.ident.to_string()).collect();
            if let Some(Found::Type(module, item)) = self.source.find(module, &names) {
                return self.definition(&module, &item);
            }
            if let ([name], [inner]) = (names.as_slice(), arguments(&ty.path).as_slice())
                && name == "Box"
            {
                return self.inline(module, inner);
            }
        }
        self.of_type(module, ty)
    }

    fn fields(&mut self, module: &[String], fields: &Fields, container: &Attributes, rule: Option<&str>) -> Value {
        let types: Vec<&Type> = fields.iter().map(|field| &field.ty).collect();
        match (fields, types.as_slice()) {
            (_, [only]) if container.has("transparent") || matches!(fields, Fields::Unnamed(_)) => {
                return self.of_type(module, only);
            }
            (Fields::Unnamed(_) | Fields::Unit, _) => return self.tuple(module, types),
            (Fields::Named(_), _) => {}
        }
        let (mut object, mut flattened) = (json!({ "type": "object", "properties": {} }), Vec::new());
        for field in fields {
            let (attributes, Some(ident)) = (Attributes::of(&field.attrs), &field.ident) else { continue };
            if attributes.has("flatten") {
                flattened.push(self.inline(module, &field.ty));
            } else if !attributes.has("skip") && !attributes.has("skip_deserializing") {
                let is_option = matches!(&field.ty, Type::Path(ty) if ty.path.segments.last().is_some_and(|last| last.ident == "Option"));
                let required = !(is_option || attributes.has("default") || container.has("default"));
                let schema = described(self.of_type(module, &field.ty), &attributes);
                add_property(&mut object, &attributes.wire_name(ident, rule), schema, required);
            }
        }
        if !flattened.is_empty() {
            return with(object, "allOf", flattened.into_iter().map(open).collect());
        }
        if container.has("deny_unknown_fields") { with(object, "additionalProperties", json!(false)) } else { object }
    }

    fn variants(&mut self, module: &[String], item: &syn::ItemEnum, container: &Attributes) -> Value {
        let (mut all, mut plain_names) = (Vec::new(), Vec::new());
        for variant in &item.variants {
            let attributes = Attributes::of(&variant.attrs);
            if attributes.has("skip") || attributes.has("skip_deserializing") {
                continue;
            }
            let name = attributes.wire_name(&variant.ident, container.get("rename_all"));
            let is_unit = matches!(variant.fields, Fields::Unit);
            let rule = attributes.get("rename_all").or(container.get("rename_all_fields"));
            let tag = container.get("tag").filter(|_| !attributes.has("untagged"));
            let content = match (tag, container.get("content"), variant.fields.iter().next()) {
                (Some(_), None, Some(field)) if field.ident.is_none() => self.inline(module, &field.ty),
                _ => self.fields(module, &variant.fields, container, rule),
            };
            let mut schema = json!({ "type": "object", "properties": {} });
            match (tag, container.get("content")) {
                (None, _) if container.has("untagged") || attributes.has("untagged") => schema = content,
                (None, _) if is_unit => {
                    schema = json!({ "const": name });
                    plain_names.extend(attributes.description.is_empty().then(|| name.clone()));
                }
                (None, _) => {
                    add_property(&mut schema, &name, content, true);
                    schema = with(schema, "additionalProperties", json!(false));
                }
                (Some(_), _) if is_unit => {}
                (Some(_), Some(key)) => add_property(&mut schema, key, content, true),
                (Some(_), None) if content.get("properties").is_some() => schema = content,
                (Some(_), None) => schema = with(schema, "allOf", json!([content])),
            }
            if let Some(tag) = tag {
                add_property(&mut schema, tag, json!({ "const": name }), true);
            }
            all.push(described(schema, &attributes));
        }
        match plain_names.len() == all.len() {
            true => json!({ "type": "string", "enum": plain_names }),
            false if container.has("untagged") => json!({ "anyOf": all }),
            false => json!({ "oneOf": all }),
        }
    }
}

/// Types whose JSON form does not follow from source in this workspace.
fn primitive(name: &str) -> Value {
    let integer = |minimum: i64, maximum: i64| json!({ "type": "integer", "minimum": minimum, "maximum": maximum });
    let text = |description: &str, example: &str| json!({ "type": "string", "description": description, "examples": [example] });
    match name {
        "bool" => json!({ "type": "boolean" }),
        "String" | "PathBuf" => json!({ "type": "string" }),
        "char" => json!({ "type": "string", "minLength": 1, "maxLength": 1, "examples": [","] }),
        "u8" => integer(0, u8::MAX.into()),
        "u16" => integer(0, u16::MAX.into()),
        "u32" => integer(0, u32::MAX.into()),
        "u64" | "usize" => json!({ "type": "integer", "minimum": 0 }),
        "i8" => integer(i8::MIN.into(), i8::MAX.into()),
        "i16" => integer(i16::MIN.into(), i16::MAX.into()),
        "i32" => integer(i32::MIN.into(), i32::MAX.into()),
        "i64" | "isize" => json!({ "type": "integer" }),
        "f32" | "f64" => json!({ "type": "number" }),
        "Value" | "RawValue" => json!({ "description": "Any JSON value." }),
        "Uuid" => json!({ "type": "string", "format": "uuid" }),
        "Url" => json!({ "type": "string", "format": "uri", "examples": ["https://example.org/"] }),
        "Timestamp" => json!({ "type": "string", "format": "date-time", "examples": ["2036-03-04T08:30:00Z"] }),
        "Date" => json!({ "type": "string", "format": "date", "examples": ["2036-03-04"] }),
        "DateTime" => text("A local date and time, without an offset.", "2036-03-04T09:30:00"),
        "Time" => text("A time of day.", "09:30:00"),
        "MediaId" | "ContentHash" => {
            json!({ "type": "string", "pattern": "^[0-9a-f]{64}$", "examples": ["5e".repeat(32)] })
        }
        "ApiScope" => json!({ "type": "string", "x-values": "scopes" }),
        "WebhookEvent" => json!({ "type": "string", "x-values": "events" }),
        _ => unknown(name),
    }
}

fn unknown(name: &str) -> Value {
    json!({ "x-unknown": name })
}

fn arguments(path: &syn::Path) -> Vec<&Type> {
    let Some(PathArguments::AngleBracketed(list)) = path.segments.last().map(|last| &last.arguments) else {
        return Vec::new();
    };
    list.args
        .iter()
        .filter_map(|argument| if let GenericArgument::Type(ty) = argument { Some(ty) } else { None })
        .collect()
}

fn with(mut schema: Value, key: &str, value: Value) -> Value {
    if let Some(schema) = schema.as_object_mut() {
        schema.insert(key.to_owned(), value);
    }
    schema
}

/// A flattened struct shares its object with other fields.
fn open(mut schema: Value) -> Value {
    if let Some(schema) = schema.as_object_mut() {
        schema.remove("additionalProperties");
    }
    schema
}

fn described(schema: Value, attributes: &Attributes) -> Value {
    if attributes.description.is_empty() { schema } else { with(schema, "description", json!(attributes.description)) }
}

fn add_property(object: &mut Value, name: &str, schema: Value, required: bool) {
    let Some(object) = object.as_object_mut() else { return };
    if let Some(Value::Object(properties)) = object.get_mut("properties") {
        properties.insert(name.to_owned(), schema);
    }
    if required && let Value::Array(names) = object.entry("required").or_insert_with(|| json!([])) {
        names.push(json!(name));
    }
}
