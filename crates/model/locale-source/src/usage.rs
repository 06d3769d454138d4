//! Which variables a message uses, itself or through the messages that it refers to.

use std::collections::{BTreeMap, BTreeSet};

use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement};

/// Deeper references are taken for a cycle.
const DEPTH_MAX: usize = 8;

/// A file's messages by id, and its terms by `-id`.
pub type Patterns<'a> = BTreeMap<String, Pattern<&'a str>>;

#[derive(Debug, Default)]
pub struct Usage {
    /// Printed, or used to select a variant.
    pub used: BTreeSet<String>,
    pub printed: BTreeSet<String>,
    /// Other messages that are part of this one.
    pub included: BTreeSet<String>,
}

impl Usage {
    pub fn of(id: &str, file: &Patterns<'_>) -> Result<Self, String> {
        let mut walk = Walk { file, usage: Self::default(), depth: 0 };
        walk.entry(id).map_err(|problem| format!("`{id}` {problem}"))?;
        Ok(walk.usage)
    }
}

struct Walk<'a> {
    file: &'a Patterns<'a>,
    usage: Usage,
    depth: usize,
}

impl Walk<'_> {
    fn entry(&mut self, id: &str) -> Result<(), String> {
        let pattern = self.file.get(id).ok_or_else(|| format!("refers to `{id}`, which isn't in this file"))?;
        if self.depth > DEPTH_MAX {
            return Err("refers to itself".to_owned());
        }
        self.depth += 1;
        self.pattern(pattern)?;
        self.depth -= 1;
        Ok(())
    }

    fn pattern(&mut self, pattern: &Pattern<&str>) -> Result<(), String> {
        pattern.elements.iter().try_for_each(|element| match element {
            PatternElement::TextElement { .. } => Ok(()),
            PatternElement::Placeable { expression } => self.expression(expression),
        })
    }

    fn expression(&mut self, expression: &Expression<&str>) -> Result<(), String> {
        match expression {
            Expression::Inline(inline) => self.inline(inline, true),
            Expression::Select { selector, variants } => {
                self.inline(selector, false)?;
                variants.iter().try_for_each(|variant| self.pattern(&variant.value))
            }
        }
    }

    fn inline(&mut self, inline: &InlineExpression<&str>, printed: bool) -> Result<(), String> {
        match inline {
            InlineExpression::StringLiteral { .. } | InlineExpression::NumberLiteral { .. } => Ok(()),
            InlineExpression::VariableReference { id } => {
                self.usage.used.insert(id.name.to_owned());
                self.usage.printed.extend(printed.then(|| id.name.to_owned()));
                Ok(())
            }
            InlineExpression::FunctionReference { id, arguments } if id.name == "NUMBER" => {
                arguments.positional.iter().try_for_each(|argument| self.inline(argument, printed))
            }
            InlineExpression::FunctionReference { id, .. } => Err(format!("calls {}, but only NUMBER exists", id.name)),
            InlineExpression::MessageReference { id, .. } => {
                self.usage.included.insert(id.name.to_owned());
                self.entry(id.name)
            }
            // a term doesn't see the message's variables
            InlineExpression::TermReference { id, .. } => {
                Walk { usage: Usage::default(), ..*self }.entry(&format!("-{}", id.name))
            }
            InlineExpression::Placeable { expression } => self.expression(expression),
        }
    }
}
