//! Several parts as one module. A visit needs hundreds of parts. As modules of their own, each would repeat
//! its imports and its stubs, and a browser would have to compile and link each.

use std::collections::{BTreeMap, HashMap};
use std::convert::Infallible;

use anyhow::{Result, bail, ensure};
use wasm_encoder::reencode::{Error, Reencode, RoundtripReencoder};
use wasm_encoder::{
    CodeSection, ConstExpr, CustomSection, DataSection, ElementSection, Elements, FunctionSection,
    ImportSection, Module, TypeSection,
};
use wasmparser::{
    DataKind, ElementItems, ElementKind, FunctionBody, Operator, Parser, Payload, TypeRef,
};

/// The section that tells the optimiser which instructions it may use.
const FEATURES: &str = "target_features";

/// What the parts hold. All have the types of the whole program, and import at most its memory, its table and
/// its stack pointer. So only functions get other numbers.
#[derive(Default)]
struct Joined<'a> {
    types: TypeSection,
    imports: BTreeMap<(&'a str, &'a str), TypeRef>,
    functions: FunctionSection,
    /// Each function, with the number of the first one of its part.
    bodies: Vec<(u32, FunctionBody<'a>)>,
    /// Functions by their places in the table.
    table: Vec<(i32, Vec<u32>)>,
    /// Bytes by their addresses.
    data: Vec<(i32, Vec<u8>)>,
    features: Option<&'a [u8]>,
}

/// One module that does to memory and table what all these parts do.
pub fn join<'a>(parts: impl IntoIterator<Item = &'a [u8]>) -> Result<Vec<u8>> {
    let mut joined = Joined::default();
    parts.into_iter().try_for_each(|part| joined.add(part))?;
    joined.write()
}

impl<'a> Joined<'a> {
    fn add(&mut self, part: &'a [u8]) -> Result<()> {
        let first = self.functions.len();
        for payload in Parser::new(0).parse_all(part) {
            match payload? {
                Payload::TypeSection(types) if self.types.is_empty() => {
                    RoundtripReencoder.parse_type_section(&mut self.types, types)?;
                }
                Payload::TypeSection(types) => {
                    ensure!(types.count() == self.types.len(), "two parts have different types");
                }
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        let import = import?;
                        ensure!(
                            !matches!(import.ty, TypeRef::Func(_)),
                            "a part imports a function"
                        );
                        self.imports.insert((import.module, import.name), import.ty);
                    }
                }
                Payload::FunctionSection(types) => {
                    RoundtripReencoder.parse_function_section(&mut self.functions, types)?;
                }
                Payload::ElementSection(elements) => {
                    for element in elements {
                        let element = element?;
                        let (
                            ElementKind::Active { offset_expr, .. },
                            ElementItems::Functions(items),
                        ) = (element.kind, element.items)
                        else {
                            bail!("a part has functions without a place in the table");
                        };
                        let items = items.into_iter().map(|item| Ok(first + item?));
                        self.table.push((constant(&offset_expr)?, items.collect::<Result<_>>()?));
                    }
                }
                Payload::CodeSectionEntry(body) => self.bodies.push((first, body)),
                Payload::DataSection(segments) => {
                    for segment in segments {
                        let segment = segment?;
                        match segment.kind {
                            _ if segment.data.is_empty() => {}
                            DataKind::Active { offset_expr, .. } => {
                                self.data.push((constant(&offset_expr)?, segment.data.to_vec()));
                            }
                            DataKind::Passive => bail!("a part has data without an address"),
                        }
                    }
                }
                Payload::CustomSection(section) if section.name() == FEATURES => {
                    self.features = Some(section.data());
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn write(self) -> Result<Vec<u8>> {
        let mut imports = ImportSection::new();
        for ((module, name), kind) in &self.imports {
            imports.import(module, name, RoundtripReencoder.entity_type(*kind)?);
        }
        let code = self.code()?;
        let mut elements = ElementSection::new();
        for (at, items) in runs(self.table) {
            elements.active(None, &ConstExpr::i32_const(at), Elements::Functions(items.into()));
        }
        let mut data = DataSection::new();
        for (at, bytes) in runs(self.data) {
            data.active(0, &ConstExpr::i32_const(at), bytes);
        }
        let mut module = Module::new();
        module.section(&self.types).section(&imports).section(&self.functions);
        module.section(&elements).section(&code).section(&data);
        if let Some(features) = self.features {
            module.section(&CustomSection { name: FEATURES.into(), data: features.into() });
        }
        Ok(module.finish())
    }

    /// A part calls another through the table. Where both are in this module, the call becomes direct.
    fn code(&self) -> Result<CodeSection> {
        let places = self.table.iter().flat_map(|(at, items)| (*at..).zip(items.iter().copied()));
        let here: HashMap<i32, u32> = places.collect();
        let mut code = CodeSection::new();
        for (first, body) in &self.bodies {
            let mut shift = Shift(*first);
            let mut function = shift.new_function_with_parsed_locals(body)?;
            let mut operators = body.get_operators_reader()?.into_iter().peekable();
            while let Some(operator) = operators.next().transpose()? {
                if let Operator::I32Const { value } = operator
                    && matches!(operators.peek(), Some(Ok(Operator::CallIndirect { .. })))
                    && let Some(callee) = here.get(&value)
                {
                    operators.next();
                    function.instructions().call(*callee);
                } else {
                    function.instruction(&shift.instruction(operator)?);
                }
            }
            code.function(&function);
        }
        Ok(code)
    }
}

/// Raises the number of every function by so much.
struct Shift(u32);

impl Reencode for Shift {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Result<u32, Error> {
        Ok(self.0 + function)
    }
}

fn constant(expression: &wasmparser::ConstExpr<'_>) -> Result<i32> {
    match expression.get_operators_reader().read()? {
        Operator::I32Const { value } => Ok(value),
        _ => bail!("a part has an address that is no number"),
    }
}

/// Pieces by their places. One that begins where another ends is added to it.
fn runs<T>(mut pieces: Vec<(i32, Vec<T>)>) -> Vec<(i32, Vec<T>)> {
    pieces.sort_by_key(|(at, _)| *at);
    let mut runs: Vec<(i32, Vec<T>)> = Vec::new();
    for (at, items) in pieces {
        match runs.last_mut() {
            Some((start, run)) if *start + run.len() as i32 == at => run.extend(items),
            _ => runs.push((at, items)),
        }
    }
    runs
}

#[cfg(test)]
mod tests {
    use wasm_encoder::{Function, RefType, TableType};

    use super::*;

    /// A function at one place of the table, which calls itself and then another place.
    fn part(place: i32, calls: i32) -> Vec<u8> {
        let (mut types, mut function) = (TypeSection::new(), Function::new([]));
        types.ty().function([], []);
        function.instructions().call(0).i32_const(calls).call_indirect(0, 0).end();
        let element_type = RefType::FUNCREF;
        let table =
            TableType { element_type, table64: false, minimum: 9, maximum: None, shared: false };
        let items = Elements::Functions(vec![0].into());
        let mut module = Module::new();
        module
            .section(&types)
            .section(ImportSection::new().import("main", "table", table))
            .section(FunctionSection::new().function(0))
            .section(ElementSection::new().active(None, &ConstExpr::i32_const(place), items))
            .section(CodeSection::new().function(&function));
        module.finish()
    }

    #[test]
    fn calls_within_a_module_are_direct_and_others_go_through_the_table() {
        let wasm = join([&*part(4, 3), &*part(3, 8)]).unwrap();
        wasmparser::validate(&wasm).unwrap();
        let mut read = Joined::default();
        read.add(&wasm).unwrap();
        assert_eq!(read.table, [(3, vec![1, 0])]);
        let start = |nth: usize| -> Vec<_> {
            read.bodies[nth]
                .1
                .get_operators_reader()
                .unwrap()
                .into_iter()
                .flatten()
                .take(2)
                .collect()
        };
        let call = |function_index| Operator::Call { function_index };
        assert_eq!(start(0), [call(0), call(1)]);
        assert_eq!(start(1), [call(1), Operator::I32Const { value: 8 }]);
    }

    #[test]
    fn a_gap_between_pieces_stays_since_another_part_may_own_it() {
        let pieces = vec![(4, vec!['d']), (0, vec!['a', 'b']), (2, vec!['c'])];
        assert_eq!(runs(pieces), [(0, vec!['a', 'b', 'c']), (4, vec!['d'])]);
    }
}
