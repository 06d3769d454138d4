//! Works out the style of each element, as a desktop browser would before any script runs.
//!
//! Only the properties that say what is shown and in which colour and font are kept.

mod selector;
mod sheet;

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use url::Url;

use self::selector::{Budget, Key, Selector};
use self::sheet::Rule;
pub(crate) use self::sheet::Sheet;
use crate::dom::Dom;

/// The property that has the image of an element's `::before` or `::after`.
pub(crate) const BACKDROP: &str = "backdrop-image";
/// The steps that matching may take for each node. Rules that are left over aren't applied.
const STEPS_PER_NODE: usize = 400;
const STEPS_MIN: usize = 200_000;
/// Applying a declaration also takes memory.
const STEPS_PER_DECLARATION: usize = 10;
/// The variables that one value may refer to, directly or not.
const VARIABLES_MAX: usize = 12;

#[derive(Debug)]
struct Declaration {
    name: Rc<str>,
    value: String,
    is_important: bool,
}

/// The declarations that win for one element. Nothing is inherited.
#[derive(Debug, Default)]
pub(crate) struct Style(HashMap<Rc<str>, Rc<Declaration>>);

impl Style {
    /// Empty if it isn't set.
    pub fn get(&self, name: &str) -> &str {
        self.0.get(name).map_or("", |declaration| &declaration.value)
    }

    pub fn variables(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(|name| &**name).filter(|name| name.starts_with("--"))
    }

    fn set(&mut self, declaration: &Rc<Declaration>) {
        if declaration.is_important || self.0.get(&declaration.name).is_none_or(|old| !old.is_important) {
            self.0.insert(Rc::clone(&declaration.name), Rc::clone(declaration));
        }
    }
}

/// Of equally specific rules, the one in the later sheet wins.
pub(crate) fn apply(dom: &mut Dom, sheets: &[&Sheet], base: &Url) {
    let keys = |at: usize| {
        let node = dom.node(at);
        [Key::Any, Key::Tag(&node.name), Key::Id(node.get("id"))].into_iter().chain(node.classes().map(Key::Class))
    };
    let used: HashSet<Key<'_>> = dom.elements().flat_map(|(at, _)| keys(at)).collect();
    type Entry<'a> = (usize, &'a Selector, &'a Rule);
    let mut index: HashMap<Key<'_>, Vec<Entry<'_>>> = HashMap::new();
    for (order, rule) in sheets.iter().flat_map(|sheet| &sheet.rules).enumerate() {
        for selector in rule.selectors.iter().filter(|selector| selector.needs().all(|key| used.contains(&key))) {
            index.entry(selector.key()).or_default().push((order, selector, rule));
        }
    }
    let mut budget = Budget(STEPS_MIN + STEPS_PER_NODE * dom.len());
    // a widget may set hundreds of variables, which mustn't use up the steps for what is hidden
    let mut variable_budget = Budget(budget.0);
    let mut styles = Vec::new();
    for (at, node) in dom.elements() {
        let mut matched: Vec<Entry<'_>> = Vec::new();
        for entry in keys(at).filter_map(|key| index.get(&key)).flatten() {
            if !budget.spend(1) {
                break;
            }
            if entry.1.matches(dom, at, &mut budget) && budget.spend(entry.2.declarations.len() * STEPS_PER_DECLARATION)
            {
                matched.push(*entry);
            }
        }
        matched.sort_by_key(|(order, selector, _)| (selector.specificity, *order));
        let mut style = Style::default();
        for (.., rule) in matched {
            rule.declarations.iter().for_each(|one| style.set(one));
            if variable_budget.spend(rule.variables.len() * STEPS_PER_DECLARATION) {
                rule.variables.iter().for_each(|one| style.set(one));
            }
        }
        sheet::inline(node.get("style"), base).iter().for_each(|one| style.set(one));
        styles.push((at, style));
    }
    for (at, style) in styles {
        dom.set_style(at, style);
    }
}

/// An element's own value for a property, with its variables filled in. `None` if it has none, or a variable is missing.
pub(crate) fn value(dom: &Dom, at: usize, name: &str) -> Option<String> {
    filled(dom, at, dom.node(at).style.get(name))
}

/// The value that a text gets from the nearest element that sets one.
pub(crate) fn inherited(dom: &Dom, at: usize, name: &str) -> Option<String> {
    dom.ancestors(at).filter_map(|(at, _)| value(dom, at, name)).find(|value| value != "inherit" && value != "unset")
}

pub(crate) fn filled(dom: &Dom, at: usize, value: &str) -> Option<String> {
    let mut value = Some(value).filter(|value| !value.is_empty())?.to_owned();
    for _ in 0..VARIABLES_MAX {
        let Some((before, rest)) = value.split_once("var(") else { return Some(value) };
        let (inside, after) = in_brackets(rest)?;
        let (name, fallback) = inside.split_once(',').map_or((inside, None), |(name, rest)| (name, Some(rest.trim())));
        let defined = dom.upwards(at).map(|(_, node)| node.style.get(name.trim())).find(|value| !value.is_empty());
        value = [before, defined.or(fallback)?, after].concat();
    }
    None
}

/// Splits the text that follows `(` at its `)`.
pub(crate) fn in_brackets(text: &str) -> Option<(&str, &str)> {
    let mut depth = 1_usize;
    let end = text.find(|c| {
        depth = depth + usize::from(c == '(') - usize::from(c == ')');
        depth == 0
    })?;
    Some((text.get(..end)?, text.get(end + 1..)?))
}

/// Splits a text at the separators that aren't in brackets or quotes. The last piece's separator is 0.
pub(crate) fn pieces<'a>(text: &'a str, separators: &'a [u8]) -> impl Iterator<Item = (&'a str, u8)> {
    let mut rest = Some(text);
    std::iter::from_fn(move || {
        let text = rest.take()?;
        let (mut depth, mut quote, mut is_escaped) = (0_usize, None, false);
        for (at, byte) in text.bytes().enumerate() {
            match byte {
                _ if std::mem::take(&mut is_escaped) => {}
                b'\\' => is_escaped = true,
                _ if quote.is_some() => quote = quote.filter(|quote| *quote != byte && byte != b'\n'),
                b'"' | b'\'' => quote = Some(byte),
                b'(' | b'[' => depth += 1,
                b')' | b']' => depth = depth.saturating_sub(1),
                // a bracket that is never closed spoils only its rule
                _ if (depth == 0 || byte == b'}') && separators.contains(&byte) => {
                    rest = text.get(at + 1..);
                    return Some((text.get(..at)?.trim(), byte));
                }
                _ => {}
            }
        }
        Some((text.trim(), 0))
    })
}

/// What each `url()` of a text contains.
pub(crate) fn urls(css: &str) -> impl Iterator<Item = &str> {
    css.split("url(").skip(1).filter_map(|rest| Some(in_brackets(rest)?.0.trim().trim_matches(['"', '\''])))
}

/// A length in pixels. `em` counts as `rem`.
pub(crate) fn pixels(length: &str) -> Option<f32> {
    let number = length.trim_end_matches(char::is_alphabetic);
    let unit = match length.strip_prefix(number)? {
        "" | "px" => 1.0,
        "em" | "rem" => 16.0,
        "pt" => 4.0 / 3.0,
        _ => return None,
    };
    Some(number.trim().parse::<f32>().ok()? * unit)
}
