//! Writes the types in rustdoc's JSON as text that is equal for two versions if callers see no difference.

use serde_json::Value;

/// The value at a JSON pointer, or null.
pub fn at<'a>(value: &'a Value, pointer: &str) -> &'a Value {
    value.pointer(pointer).unwrap_or(&Value::Null)
}

pub fn list<'a>(value: &'a Value, pointer: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    at(value, pointer).as_array().into_iter().flatten()
}

pub fn is(value: &Value, pointer: &str) -> bool {
    at(value, pointer) == true
}

pub fn text<'a>(value: &'a Value, pointer: &str) -> &'a str {
    at(value, pointer).as_str().unwrap_or_default()
}

/// The variant and the content of one of rustdoc's enums.
pub fn variant(value: &Value) -> (&str, &Value) {
    match value.as_object().and_then(|object| object.iter().next()) {
        Some((name, content)) => (name, content),
        None => (value.as_str().unwrap_or_default(), &Value::Null),
    }
}

/// `word` if the flag is set.
pub fn flag<'a>(value: &Value, pointer: &str, word: &'a str) -> &'a str {
    if is(value, pointer) { word } else { "" }
}

/// Nothing if there are no parts.
fn joined(before: &str, parts: impl IntoIterator<Item = String>, between: &str, after: &str) -> String {
    let parts = Vec::from_iter(parts).join(between);
    if parts.is_empty() { parts } else { format!("{before}{parts}{after}") }
}

#[derive(Clone, Copy)]
pub struct Writer<'a> {
    /// Names the type or trait with this id.
    pub name: &'a dyn Fn(u64) -> Option<String>,
    /// What `Self` stands for.
    pub own: &'a str,
}

impl Writer<'_> {
    pub fn ty(self, ty: &Value) -> String {
        let (kind, it) = variant(ty);
        let inner = || self.ty(at(it, "/type"));
        match kind {
            "resolved_path" => self.path(it),
            "generic" if it == "Self" => self.own.to_owned(),
            "generic" | "primitive" | "lifetime" => text(it, "").to_owned(),
            "type" => self.ty(it),
            "const" => text(it, "/expr").to_owned(),
            "tuple" => format!("({})", self.types(it, "")),
            "slice" => format!("[{}]", self.ty(it)),
            "array" => format!("[{}; {}]", inner(), text(it, "/len")),
            "borrowed_ref" => {
                let lifetime = joined("", [text(it, "/lifetime").to_owned()], "", " ");
                format!("&{lifetime}{}{}", flag(it, "/is_mutable", "mut "), inner())
            }
            "raw_pointer" => format!("*{}{}", flag(it, "/is_mutable", "mut "), inner()),
            "impl_trait" => format!("impl {}", self.bounds(it, "")),
            "dyn_trait" => {
                let traits = list(it, "/traits").map(|one| self.path(at(one, "/trait")));
                joined("dyn ", traits.chain(at(it, "/lifetime").as_str().map(String::from)), " + ", "")
            }
            "function_pointer" => self.function(it),
            "qualified_path" => {
                let (of, as_trait) = (self.ty(at(it, "/self_type")), self.path(at(it, "/trait")));
                format!("<{of} as {as_trait}>::{}{}", text(it, "/name"), self.arguments(at(it, "/args")))
            }
            // an unknown form still shows a change
            _ => ty.to_string(),
        }
    }

    fn types(self, value: &Value, pointer: &str) -> String {
        joined("", list(value, pointer).map(|ty| self.ty(ty)), ", ", "")
    }

    pub fn path(self, path: &Value) -> String {
        let name = at(path, "/id").as_u64().and_then(self.name).unwrap_or_else(|| text(path, "/path").to_owned());
        name + &self.arguments(at(path, "/args"))
    }

    fn arguments(self, arguments: &Value) -> String {
        let (kind, it) = variant(arguments);
        if kind == "parenthesized" {
            return format!("({}){}", self.types(it, "/inputs"), self.optional(" -> ", at(it, "/output")));
        }
        let constraints = list(it, "/constraints").map(|one| match variant(at(one, "/binding")) {
            ("equality", ty) => format!("{} = {}", text(one, "/name"), self.ty(ty)),
            (_, bounds) => format!("{}: {}", text(one, "/name"), self.bounds(bounds, "")),
        });
        joined("<", list(it, "/args").map(|ty| self.ty(ty)).chain(constraints), ", ", ">")
    }

    pub fn optional(self, before: &str, ty: &Value) -> String {
        if ty.is_null() { String::new() } else { format!("{before}{}", self.ty(ty)) }
    }

    pub fn bounds(self, value: &Value, pointer: &str) -> String {
        let bound = |bound| match variant(bound) {
            ("trait_bound", it) if text(it, "/modifier") == "maybe" => format!("?{}", self.path(at(it, "/trait"))),
            ("trait_bound", it) => self.path(at(it, "/trait")),
            ("outlives", it) => text(it, "").to_owned(),
            _ => bound.to_string(),
        };
        let mut bounds: Vec<_> = list(value, pointer).map(bound).collect();
        bounds.sort();
        bounds.join(" + ")
    }

    /// An item's generic parameters and its `where` clause.
    pub fn generics(self, item: &Value) -> String {
        // an `impl Trait` argument is written where it is used
        let named = list(item, "/generics/params").filter(|one| !is(one, "/kind/type/is_synthetic"));
        let parameters = named.map(|one| {
            let bounds = joined(": ", [self.bounds(one, "/kind/type/bounds")], "", "");
            let outlives = joined(": ", list(one, "/kind/lifetime/outlives").map(Value::to_string), " + ", "");
            let constant = self.optional(": ", at(one, "/kind/const/type"));
            let default = self.optional(" = ", at(one, "/kind/type/default"));
            format!("{}{bounds}{outlives}{constant}{default}", text(one, "/name"))
        });
        let predicates = list(item, "/generics/where_predicates").map(|one| match variant(one) {
            ("bound_predicate", it) => format!("{}: {}", self.ty(at(it, "/type")), self.bounds(it, "/bounds")),
            _ => one.to_string(),
        });
        joined("<", parameters, ", ", ">") + &joined(" where ", predicates, ", ", " ")
    }

    /// Without the parameters' names, which callers don't see.
    pub fn function(self, function: &Value) -> String {
        let inputs = list(function, "/sig/inputs")
            .map(|one| format!("{}{}", if text(one, "/0") == "self" { "self: " } else { "" }, self.ty(at(one, "/1"))));
        format!(
            "{}{}fn{}({}){}",
            flag(function, "/header/is_async", "async "),
            flag(function, "/header/is_unsafe", "unsafe "),
            self.generics(function),
            joined("", inputs, ", ", ""),
            self.optional(" -> ", at(function, "/sig/output")),
        )
    }
}
