//! Joins parts of the split interface into one WASM module.
//!
//! A part defines only functions, table entries and data. It imports the first file's memory, table and stack pointer, and
//! calls the other parts through that table.

use std::convert::Infallible;
use std::mem::discriminant;

use anyhow::{Result, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, DataCountSection, DataSection, ElementSection, FunctionSection, ImportSection, Module, TypeSection,
};
use wasmparser::{Import, Parser, Payload, TypeRef};

/// What the earlier parts have defined.
struct Offsets {
    functions: u32,
    elements: u32,
    data: u32,
}

impl Reencode for Offsets {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.functions + function)
    }

    fn element_index(&mut self, element: u32) -> Result<u32, Error> {
        Ok(self.elements + element)
    }

    fn data_index(&mut self, data: u32) -> Result<u32, Error> {
        Ok(self.data + data)
    }
}

#[derive(Default)]
struct Merged<'a> {
    /// Every part repeats all of the program's.
    types: TypeSection,
    imports: Vec<Import<'a>>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
}

impl<'a> Merged<'a> {
    fn add(&mut self, part: &'a [u8]) -> Result<()> {
        let mut offsets =
            Offsets { functions: self.functions.len(), elements: self.elements.len(), data: self.data.len() };
        for payload in Parser::new(0).parse_all(part) {
            match payload? {
                Payload::TypeSection(section) => {
                    let mut types = TypeSection::new();
                    offsets.parse_type_section(&mut types, section)?;
                    ensure!(
                        self.types.is_empty() || encoded(&self.types) == encoded(&types),
                        "the parts' types differ"
                    );
                    self.types = types;
                }
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        self.import(import?)?;
                    }
                }
                Payload::FunctionSection(section) => offsets.parse_function_section(&mut self.functions, section)?,
                Payload::ElementSection(section) => offsets.parse_element_section(&mut self.elements, section)?,
                Payload::CodeSectionEntry(body) => offsets.parse_function_body(&mut self.code, body)?,
                Payload::DataSection(section) => offsets.parse_data_section(&mut self.data, section)?,
                Payload::ExportSection(section) if section.count() == 0 => {}
                Payload::Version { .. }
                | Payload::DataCountSection { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("a part has an unexpected section: {other:?}"),
            }
        }
        Ok(())
    }

    /// With at most one of each kind, every import keeps the index 0.
    fn import(&mut self, import: Import<'a>) -> Result<()> {
        let name = import.name;
        ensure!(
            matches!(import.ty, TypeRef::Memory(_) | TypeRef::Table(_) | TypeRef::Global(_)),
            "a part imports {name}"
        );
        match self.imports.iter().find(|known| discriminant(&known.ty) == discriminant(&import.ty)) {
            Some(known) => ensure!(*known == import, "the parts import both {} and {name}", known.name),
            None => self.imports.push(import),
        }
        Ok(())
    }

    fn finish(self) -> Result<Vec<u8>> {
        let mut imports = ImportSection::new();
        for import in self.imports {
            imports.import(import.module, import.name, wasm_encoder::EntityType::try_from(import.ty)?);
        }
        let mut module = Module::new();
        module.section(&self.types).section(&imports).section(&self.functions).section(&self.elements);
        module.section(&DataCountSection { count: self.data.len() }).section(&self.code).section(&self.data);
        Ok(module.finish())
    }
}

fn encoded(types: &TypeSection) -> Vec<u8> {
    let mut bytes = Vec::new();
    wasm_encoder::Encode::encode(types, &mut bytes);
    bytes
}

/// A module whose instantiation does what those of all the parts do. It has no function names.
pub fn merge(parts: &[Vec<u8>]) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    for part in parts {
        merged.add(part)?;
    }
    merged.finish()
}

#[cfg(test)]
mod tests {
    use std::borrow::Cow;

    use wasm_encoder::{ConstExpr, Elements, Function, RefType, TableType};
    use wasmparser::{ElementItems, Operator};

    use super::*;

    /// Its second function calls its first, and goes into the table.
    fn part(table: &str, slot: i32) -> Vec<u8> {
        let mut part = Merged::default();
        part.types.ty().function([], []);
        part.functions.function(0).function(0);
        let mut called = Function::new([]);
        called.instructions().end();
        let mut caller = Function::new([]);
        caller.instructions().call(0).end();
        part.code.function(&called).function(&caller);
        part.elements.active(None, &ConstExpr::i32_const(slot), Elements::Functions(Cow::Borrowed(&[1])));
        let mut imports = ImportSection::new();
        let ty = TableType { element_type: RefType::FUNCREF, table64: false, minimum: 9, maximum: None, shared: false };
        imports.import("first", table, ty);
        let mut module = Module::new();
        module.section(&part.types).section(&imports).section(&part.functions);
        module.section(&part.elements).section(&part.code);
        module.finish()
    }

    #[test]
    fn calls_and_table_entries_keep_their_own_functions() {
        let merged = merge(&[part("table", 3), part("table", 7)]).unwrap();
        wasmparser::validate(&merged).unwrap();
        let mut called = Vec::new();
        let mut entries = Vec::new();
        for payload in Parser::new(0).parse_all(&merged) {
            match payload.unwrap() {
                Payload::CodeSectionEntry(body) => {
                    if let Operator::Call { function_index } = body.get_operators_reader().unwrap().read().unwrap() {
                        called.push(function_index);
                    }
                }
                Payload::ElementSection(section) => {
                    for element in section {
                        if let ElementItems::Functions(functions) = element.unwrap().items {
                            entries.extend(functions.into_iter().map(Result::unwrap));
                        }
                    }
                }
                _ => {}
            }
        }
        assert_eq!(called, [0, 2]);
        assert_eq!(entries, [1, 3]);
    }

    #[test]
    fn a_second_table_is_refused() {
        let error = merge(&[part("table", 3), part("other", 7)]).unwrap_err();
        assert_eq!(error.to_string(), "the parts import both table and other");
    }
}
