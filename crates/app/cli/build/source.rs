//! Finds the definition of a type by following modules and `use` declarations through the workspace's source.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use syn::{Item, UseTree};

/// Glob imports can form cycles.
const DEPTH_MAX: u32 = 12;

/// A crate's name, then the names below it.
pub type ItemPath = Vec<String>;

/// What a path leads to.
pub enum Found {
    Module(ItemPath),
    /// A struct, an enum or a type alias, with the module that defines it.
    Type(ItemPath, Box<Item>),
    /// A type that a macro call defines: the macro's name and the type's.
    Generated(String, String),
}

pub struct Source {
    crates: PathBuf,
    modules: BTreeMap<ItemPath, Option<Rc<Vec<Item>>>>,
}

/// Reads a file, and has cargo run this script again when it changes.
pub fn read(path: &Path) -> Option<String> {
    let text = std::fs::read_to_string(path).ok()?;
    println!("cargo:rerun-if-changed={}", path.display());
    Some(text)
}

impl Source {
    pub fn new(crates: &Path) -> Self {
        Self { crates: crates.to_owned(), modules: BTreeMap::new() }
    }

    /// Resolves a path as it is written in `module`. Types of other projects are not found.
    pub fn find(&mut self, module: &[String], path: &[String]) -> Option<Found> {
        self.resolve(module, path, 0)
    }

    fn resolve(&mut self, module: &[String], path: &[String], depth: u32) -> Option<Found> {
        let (first, rest) = path.split_first()?;
        let mut found = match first.as_str() {
            "crate" => Found::Module(module.get(..1)?.to_vec()),
            "self" => Found::Module(module.to_vec()),
            name => match self.member(module, name, depth) {
                Some(found) => found,
                None => self.items(std::slice::from_ref(first)).map(|_| Found::Module(vec![first.clone()]))?,
            },
        };
        for name in rest {
            let Found::Module(module) = found else { return None };
            found = self.member(&module, name, depth)?;
        }
        Some(found)
    }

    fn member(&mut self, module: &[String], name: &str, depth: u32) -> Option<Found> {
        if name == "super" {
            return Some(Found::Module(module.split_last()?.1.to_vec()));
        }
        let items = self.items(module).filter(|_| depth < DEPTH_MAX)?;
        let mut imports = Vec::new();
        for item in items.iter() {
            match item {
                Item::Struct(syn::ItemStruct { ident, .. })
                | Item::Enum(syn::ItemEnum { ident, .. })
                | Item::Type(syn::ItemType { ident, .. })
                    if ident == name =>
                {
                    return Some(Found::Type(module.to_vec(), Box::new(item.clone())));
                }
                Item::Use(import) => flatten(&import.tree, Vec::new(), &mut imports),
                _ => {}
            }
        }
        // by its file, because a macro may declare it
        let child = [module, &[name.to_owned()]].concat();
        if name.starts_with(char::is_lowercase) && self.items(&child).is_some() {
            return Some(Found::Module(child));
        }
        if let Some((_, path)) = imports.iter().find(|(imported, _)| imported == name) {
            return self.resolve(module, path, depth + 1);
        }
        if let Some(called) = items.iter().find_map(|item| generator(item, name)) {
            return Some(Found::Generated(called, name.to_owned()));
        }
        // only types: a module that is looked for here is the start of a glob import's own path
        let globs = imports.iter().filter(|(imported, _)| imported == "*" && name.starts_with(char::is_uppercase));
        globs.into_iter().find_map(|(_, path)| match self.resolve(module, path, depth + 1)? {
            Found::Module(from) => self.member(&from, name, depth + 1),
            _ => None,
        })
    }

    /// Whether a type's hand-written `Deserialize` reads a string.
    pub fn reads_string(&self, module: &[String], name: &str) -> bool {
        let text = self.text(module).unwrap_or_default();
        let start = format!("Deserialize<'de> for {name} {{");
        let body = text.split_once(start.as_str()).and_then(|(_, rest)| rest.split("\n}").next());
        body.is_some_and(|body| body.contains("String::deserialize"))
    }

    fn text(&self, module: &[String]) -> Option<String> {
        let (name, below) = module.split_first()?;
        let path = below.iter().fold(self.crates.join(name).join("src"), |path, name| path.join(name));
        let files = [path.join("lib.rs"), path.with_extension("rs"), path.join("mod.rs")];
        files.iter().find_map(|file| read(file))
    }

    fn items(&mut self, module: &[String]) -> Option<Rc<Vec<Item>>> {
        if let Some(known) = self.modules.get(module) {
            return known.clone();
        }
        let items = self.text(module).and_then(|text| syn::parse_file(&text).ok()).map(|file| Rc::new(file.items));
        self.modules.insert(module.to_vec(), items.clone());
        items
    }
}

/// The name of the macro, if this item calls one that defines the type: the call or the macro's own body names it.
fn generator(item: &Item, name: &str) -> Option<String> {
    let Item::Macro(item) = item else { return None };
    let words: Vec<String> = item.mac.tokens.to_string().split([' ', '\n', ',']).map(str::to_owned).collect();
    match &item.ident {
        Some(defined) => {
            let declares =
                |pair: &[String]| matches!(pair, [kind, word] if word == name && (kind == "enum" || kind == "struct"));
            words.windows(2).any(declares).then(|| defined.to_string())
        }
        None => {
            let called = item.mac.path.segments.last()?.ident.to_string();
            (called == "ids" && words.iter().any(|word| word == name)).then_some(called)
        }
    }
}

/// Lists what a `use` declaration imports, as pairs of name and path. A glob has the name `*`.
fn flatten(tree: &UseTree, mut path: ItemPath, imports: &mut Vec<(String, ItemPath)>) {
    match tree {
        UseTree::Path(tree) => {
            path.push(tree.ident.to_string());
            flatten(&tree.tree, path, imports);
        }
        UseTree::Name(syn::UseName { ident }) => {
            path.extend((ident != "self").then(|| ident.to_string()));
            imports.push((path.last().cloned().unwrap_or_default(), path));
        }
        UseTree::Rename(tree) => {
            path.push(tree.ident.to_string());
            imports.push((tree.rename.to_string(), path));
        }
        UseTree::Glob(_) => imports.push(("*".to_owned(), path)),
        UseTree::Group(group) => group.items.iter().for_each(|tree| flatten(tree, path.clone(), imports)),
    }
}
