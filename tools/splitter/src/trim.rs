//! What the main part and its glue need no more once wasm-bindgen has made them.

use anyhow::{Result, ensure};
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ElementSection, ImportSection, Module, RawSection};
use wasmparser::{ConstExpr, ElementItems, Operator, Parser, Payload};

/// How the names of wasm-bindgen's imports begin. They end in a hash, which no compression makes shorter.
const HASHED: &str = "__wbg_";

/// The main part with short names for its imports, which the glue gets too. The empty places that it has
/// reserved in the table are left out: a table is empty at first anyway.
pub fn trim(wasm: &[u8], glue: &mut String) -> Result<Vec<u8>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                let mut section = ImportSection::new();
                for (nth, import) in imports.into_imports().enumerate() {
                    let import = import?;
                    let name = rename(import.name, nth, glue)?;
                    section.import(
                        import.module,
                        &name,
                        RoundtripReencoder.entity_type(import.ty)?,
                    );
                }
                module.section(&section);
            }
            Payload::ElementSection(elements) => {
                let mut section = ElementSection::new();
                for element in elements {
                    let element = element?;
                    if !is_blank(&element.items) {
                        RoundtripReencoder.parse_element(&mut section, element)?;
                    }
                }
                module.section(&section);
            }
            other => {
                if let Some((id, range)) = other.as_section() {
                    let data = &wasm[range.start as usize..range.end as usize];
                    module.section(&RawSection { id, data });
                }
            }
        }
    }
    Ok(module.finish())
}

fn rename(name: &str, nth: usize, glue: &mut String) -> Result<String> {
    if !name.starts_with(HASHED) {
        return Ok(name.to_owned());
    }
    let key = format!(" {name}:");
    ensure!(
        glue.contains(&key),
        "the glue has no `{name}`: wasm-bindgen writes it in another way now"
    );
    *glue = glue.replace(&key, &format!(" {nth}:"));
    Ok(nth.to_string())
}

fn is_blank(items: &ElementItems<'_>) -> bool {
    let ElementItems::Expressions(_, items) = items else { return false };
    let is_null = |item: ConstExpr<'_>| {
        matches!(item.get_operators_reader().read(), Ok(Operator::RefNull { .. }))
    };
    items.clone().into_iter().all(|item| item.is_ok_and(is_null))
}

#[cfg(test)]
mod tests {
    use wasm_encoder::EntityType;

    use super::*;

    fn importing(names: [&str; 2]) -> Vec<u8> {
        let (mut module, mut imports) = (Module::new(), ImportSection::new());
        for name in names {
            imports.import("glue", name, EntityType::Function(0));
        }
        module.section(&imports);
        module.finish()
    }

    #[test]
    fn program_and_glue_get_the_same_short_names() {
        let wasm = importing(["load", "__wbg_now_4f1b"]);
        let mut glue = "{ load: f, __wbg_now_4f1b: g }".to_owned();
        assert_eq!(trim(&wasm, &mut glue).unwrap(), importing(["load", "1"]));
        assert_eq!(glue, "{ load: f, 1: g }");
        assert!(trim(&wasm, &mut String::new()).is_err());
    }
}
