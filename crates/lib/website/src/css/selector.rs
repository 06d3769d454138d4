//! Selectors, matched within a budget of steps. One that depends on the pointer or that isn't understood matches nothing.

use super::{in_brackets, pieces};
use crate::dom::Dom;

/// In bytes.
const SELECTOR_MAX: usize = 500;
/// Of `:not()`, `:is()` and `:where()`.
const NESTING_MAX: usize = 3;

#[derive(Debug)]
pub(super) struct Budget(pub usize);

impl Budget {
    /// Whether there was enough left.
    pub fn spend(&mut self, steps: usize) -> bool {
        self.0 = self.0.saturating_sub(steps);
        self.0 > 0
    }
}

/// What rules are looked up by, the most selective last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Key<'a> {
    Any,
    Tag(&'a str),
    Class(&'a str),
    Id(&'a str),
}

#[derive(Debug)]
enum Test {
    Tag(String),
    Class(String),
    Id(String),
    /// The operator is the character before `=`.
    Attribute {
        name: String,
        operator: Option<char>,
        value: Option<String>,
    },
    FirstChild,
    LastChild,
    Is(Vec<Selector>),
    Not(Vec<Selector>),
}

#[derive(Debug)]
struct Compound {
    /// How it relates to the compound before it: a space, `>`, `+` or `~`.
    combinator: u8,
    tests: Vec<Test>,
}

#[derive(Debug)]
pub(super) struct Selector {
    compounds: Vec<Compound>,
    pub specificity: u32,
}

impl Selector {
    pub fn list(text: &str) -> Vec<Self> {
        Self::nested(text, 0)
    }

    fn nested(text: &str, depth: usize) -> Vec<Self> {
        pieces(text, b",").filter_map(|(text, _)| Self::parse(text, depth)).collect()
    }

    fn parse(text: &str, depth: usize) -> Option<Self> {
        if text.is_empty() || text.len() > SELECTOR_MAX || depth > NESTING_MAX {
            return None;
        }
        let (mut selector, mut combinator) = (Self { compounds: Vec::new(), specificity: 0 }, b' ');
        for (mut rest, separator) in pieces(text, b" \t\r\n>+~") {
            if !rest.is_empty() {
                let mut tests = Vec::new();
                rest = rest.trim_start_matches('*');
                while !rest.is_empty() {
                    let (test, specificity) = test(&mut rest, depth)?;
                    tests.push(test);
                    selector.specificity += specificity;
                }
                selector.compounds.push(Compound { combinator: std::mem::replace(&mut combinator, b' '), tests });
            }
            if b">+~".contains(&separator) {
                combinator = separator;
            }
        }
        Some(selector)
    }

    /// What a page must have for it to match.
    pub fn needs(&self) -> impl Iterator<Item = Key<'_>> {
        self.compounds.iter().flat_map(|compound| &compound.tests).map(Test::key)
    }

    /// What an element must have for it to match.
    pub fn key(&self) -> Key<'_> {
        self.compounds.last().and_then(|last| last.tests.iter().map(Test::key).max()).unwrap_or(Key::Any)
    }

    pub fn matches(&self, dom: &Dom, at: usize, budget: &mut Budget) -> bool {
        matches(&self.compounds, dom, at, budget)
    }
}

fn matches(compounds: &[Compound], dom: &Dom, at: usize, budget: &mut Budget) -> bool {
    let Some((last, before)) = compounds.split_last() else { return false };
    if !budget.spend(1) || !last.tests.iter().all(|test| test.holds(dom, at, budget)) {
        return false;
    }
    let step =
        |at: &usize| if b" >".contains(&last.combinator) { dom.node(*at).parent } else { dom.node(*at).previous };
    let reach = if b">+".contains(&last.combinator) { 1 } else { budget.0.min(100) };
    before.is_empty() || std::iter::successors(step(&at), step).take(reach).any(|at| matches(before, dom, at, budget))
}

/// Takes one simple selector from the start of `rest`.
fn test(rest: &mut &str, depth: usize) -> Option<(Test, u32)> {
    const CLASS: u32 = 1 << 8;
    let (first, after) = rest.split_at_checked(1)?;
    if !".#[:".contains(first) {
        return Some((Test::Tag(name(rest)?.to_ascii_lowercase()), 1));
    }
    *rest = after;
    let test = match first {
        "#" => return Some((Test::Id(name(rest)?), CLASS << 8)),
        "." => Test::Class(name(rest)?),
        "[" => {
            let inside;
            (inside, *rest) = rest.split_once(']')?;
            let (name, value) = inside.split_once('=').map_or((inside, None), |(name, value)| (name, Some(value)));
            let operator = name.chars().last().filter(|last| "~|^$*".contains(*last));
            let name = name.trim_end_matches(['~', '|', '^', '$', '*']).trim().to_ascii_lowercase();
            Test::Attribute { name, operator, value: value.map(|value| value.trim().trim_matches(['"', '\'']).into()) }
        }
        _ => match name(rest)?.as_str() {
            "root" => Test::Tag("html".to_owned()),
            "link" | "any-link" => Test::Tag("a".to_owned()),
            "first-child" => Test::FirstChild,
            "last-child" => Test::LastChild,
            function @ ("not" | "is" | "where") => {
                let inside;
                (inside, *rest) = in_brackets(rest.strip_prefix('(')?)?;
                let list = Selector::nested(inside, depth + 1);
                let is_understood = list.len() == pieces(inside, b",").count() || inside.contains(":focus");
                let specificity = list.iter().map(|one| one.specificity).max().unwrap_or(0);
                return match function {
                    "not" => is_understood.then_some((Test::Not(list), specificity)),
                    _ => Some((Test::Is(list), if function == "is" { specificity } else { 0 })),
                };
            }
            _ => return None,
        },
    };
    Some((test, CLASS))
}

/// Takes an identifier from the start of `rest`. Tailwind's have escaped characters, as in `md\:flex`.
fn name(rest: &mut &str) -> Option<String> {
    let (mut name, mut characters) = (String::new(), rest.chars());
    while let Some(next) = characters.next() {
        match next {
            '\\' => name.push(characters.next()?),
            _ if next.is_alphanumeric() || "-_".contains(next) => name.push(next),
            _ => break,
        }
        *rest = characters.as_str();
    }
    (!name.is_empty()).then_some(name)
}

impl Test {
    fn key(&self) -> Key<'_> {
        match self {
            Self::Tag(name) => Key::Tag(name),
            Self::Class(name) => Key::Class(name),
            Self::Id(name) => Key::Id(name),
            _ => Key::Any,
        }
    }

    fn holds(&self, dom: &Dom, at: usize, budget: &mut Budget) -> bool {
        let node = dom.node(at);
        match self {
            Self::Tag(name) => node.name == *name,
            Self::Class(name) => node.get("class").contains(name.as_str()) && node.classes().any(|class| class == name),
            Self::Id(name) => node.get("id") == name,
            Self::Attribute { name, operator, value } => match (node.attribute(name), value.as_deref()) {
                (Some(own), Some(value)) if budget.spend(own.len() / 100) => match operator {
                    None => own == value,
                    Some('~') => own.split_ascii_whitespace().any(|word| word == value),
                    Some('$') => own.ends_with(value),
                    Some('*') => own.contains(value),
                    Some(_) => own.starts_with(value),
                },
                (own, value) => own.is_some() && value.is_none(),
            },
            Self::FirstChild => node.previous.is_none(),
            Self::LastChild => dom.is_last_child(at),
            Self::Is(list) => list.iter().any(|selector| selector.matches(dom, at, budget)),
            Self::Not(list) => !list.iter().any(|selector| selector.matches(dom, at, budget)),
        }
    }
}
