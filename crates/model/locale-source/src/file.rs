//! The messages that an English file declares, and the check of a translation against them.

use std::collections::BTreeSet;

use fluent_syntax::ast::Entry;

use crate::usage::{Patterns, Usage};

#[derive(Debug)]
pub struct Message {
    pub id: String,
    /// In the order of the comment above the message, which is the order of the arguments in Rust.
    pub variables: Vec<Variable>,
    /// Another message includes it, so no code has to use it.
    pub is_included: bool,
    printed: BTreeSet<String>,
}

/// Declared in a comment: `# $name (String), $count (Number, optional)`.
#[derive(Debug)]
pub struct Variable {
    pub name: String,
    pub kind: Kind,
    /// A language may leave it out.
    optional: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    String,
    Number,
    /// A number that is printed without thousands separators, such as a year or a port.
    Digits,
    /// Selects `[true]` or `[false]`.
    Boolean,
}

struct File<'a> {
    patterns: Patterns<'a>,
    /// Each message's id and comment.
    messages: Vec<(&'a str, Vec<&'a str>)>,
}

/// Reads an English file. What is wrong with it is added to `problems`.
pub fn read_english(source: &str, problems: &mut Vec<String>) -> Vec<Message> {
    let file = parse(source, problems);
    let mut included = BTreeSet::new();
    let mut messages = Vec::new();
    for (id, comment) in &file.messages {
        let usage = Usage::of(id, &file.patterns).map_err(|problem| problems.push(problem)).unwrap_or_default();
        let declarations = comment.iter().filter(|line| line.starts_with('$')).flat_map(|line| line.split('$'));
        let variables = declarations.filter_map(variable).collect();
        let message = Message { id: (*id).to_owned(), variables, is_included: false, printed: usage.printed.clone() };
        message.compare(&usage, problems);
        included.extend(usage.included);
        messages.push(message);
    }
    for message in &mut messages {
        message.is_included = included.contains(&message.id);
    }
    messages
}

/// Returns the ids that a translation lacks. What is wrong with the rest is added to `problems`.
pub fn check_translation<'a>(english: &'a [Message], source: &str, problems: &mut Vec<String>) -> Vec<&'a str> {
    let file = parse(source, problems);
    for (id, _) in &file.messages {
        match (english.iter().find(|message| message.id == *id), Usage::of(id, &file.patterns)) {
            (None, _) => problems.push(format!("`{id}` isn't in the English file")),
            (_, Err(problem)) => problems.push(problem),
            (Some(message), Ok(usage)) => message.compare(&usage, problems),
        }
    }
    english.iter().map(|message| message.id.as_str()).filter(|id| !file.patterns.contains_key(*id)).collect()
}

impl Message {
    fn compare(&self, usage: &Usage, problems: &mut Vec<String>) {
        let id = &self.id;
        for name in usage.used.iter().filter(|name| self.variables.iter().all(|variable| variable.name != **name)) {
            problems.push(format!("`{id}` uses ${name}, which the comment above the English message doesn't declare"));
        }
        for Variable { name, .. } in self.variables.iter().filter(|variable| !variable.optional) {
            let present = if self.printed.contains(name) { &usage.printed } else { &usage.used };
            if !present.contains(name) {
                problems.push(format!("`{id}` lacks {{ ${name} }}"));
            }
        }
    }
}

fn variable(declaration: &str) -> Option<Variable> {
    let (name, kind) = declaration.split_once(')')?.0.split_once(" (")?;
    let optional = kind.strip_suffix(", optional");
    let kind = match optional.unwrap_or(kind) {
        "String" => Kind::String,
        "Number" => Kind::Number,
        "Digits" => Kind::Digits,
        "Boolean" => Kind::Boolean,
        _ => return None,
    };
    Some(Variable { name: name.to_owned(), kind, optional: optional.is_some() })
}

fn parse<'a>(source: &'a str, problems: &mut Vec<String>) -> File<'a> {
    let source = source.trim_start_matches('\u{feff}');
    let resource = fluent_syntax::parser::parse(source).unwrap_or_else(|(resource, errors)| {
        for error in errors {
            let start = error.slice.as_ref().unwrap_or(&error.pos).start;
            let line = source.bytes().take(start).filter(|byte| *byte == b'\n').count() + 1;
            problems.push(format!("line {line}: {error}"));
        }
        resource
    });
    let mut file = File { patterns: Patterns::new(), messages: Vec::new() };
    for entry in resource.body {
        let (id, pattern) = match entry {
            Entry::Term(term) => (format!("-{}", term.id.name), term.value),
            Entry::Message(message) => {
                let Some(value) = message.value.filter(|_| message.attributes.is_empty()) else {
                    problems.push(format!("`{}` has attributes, which Sendoff doesn't read", message.id.name));
                    continue;
                };
                file.messages
                    .push((message.id.name, message.comment.map(|comment| comment.content).unwrap_or_default()));
                (message.id.name.to_owned(), value)
            }
            _ => continue,
        };
        if file.patterns.insert(id.clone(), pattern).is_some() {
            problems.push(format!("`{id}` is defined twice"));
        }
    }
    file
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str =
        "title = Trash\n# Above the list.\n# $name (String), $count (Number)\nmoved = { $count } by { $name }\n";

    fn check(translation: &str) -> (Vec<String>, Vec<String>) {
        let mut problems = Vec::new();
        let english = read_english(ENGLISH, &mut problems);
        let missing = check_translation(&english, translation, &mut problems);
        (missing.into_iter().map(str::to_owned).collect(), problems)
    }

    #[test]
    fn arguments_follow_the_comment_and_not_the_wording() {
        let messages = read_english(ENGLISH, &mut Vec::new());
        let variables: Vec<_> = messages[1].variables.iter().map(|it| (it.name.as_str(), it.kind)).collect();
        assert_eq!(variables, [("name", Kind::String), ("count", Kind::Number)]);
    }

    #[test]
    fn a_file_saved_on_windows_is_read_and_its_missing_messages_are_listed() {
        assert_eq!(check("\u{feff}title = Corbeille\r\n"), (vec!["moved".to_owned()], vec![]));
    }

    #[test]
    fn each_mistake_in_a_translation_is_named() {
        for (translation, expected) in [
            ("moved = { $count }", "lacks { $name }"),
            ("moved = { $count ->\n *[other] { $name }\n}", "lacks { $count }"),
            ("title = { $name }", "uses $name"),
            ("titel = a", "isn't in the English file"),
            ("title = a\ntitle = b", "defined twice"),
            ("title = { -brand }", "refers to `-brand`"),
            ("title = { title }", "refers to itself"),
            ("title = { DATE() }", "only NUMBER"),
            ("\n\ntitle = { a", "line 3"),
        ] {
            let problems = check(translation).1;
            assert!(matches!(&problems[..], [only] if only.contains(expected)), "{translation}: {problems:?}");
        }
    }
}
