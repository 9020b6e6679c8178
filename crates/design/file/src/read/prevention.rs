//! The table `prevent`: how the third act of a case differs from its design.

use super::syntax::{self, Entry};
use super::toml_text::entry_lines;
use super::{Reader, find, normalized};
use crate::mistake::{Mistake, Place};
use crate::schema::{Design, Prevention, Run};

const KEYS: [&str; 7] = ["seconds", "faults", "goals", "parts", "data", "endpoints", "flows"];

/// The name of the design's table that a key changes.
fn changed_table(key: &str) -> Option<&'static str> {
    KEYS[3..].iter().copied().find(|table| *table == key)
}

impl<'a> Reader<'a> {
    /// Names are not checked here, so that a design stays valid while it is edited.
    pub(super) fn prevention(&mut self, table: Entry<'a>) -> Result<(), Mistake> {
        let (mut own, mut tables) = (Reader::default(), Vec::new());
        for field in own.mistakes.fields(Place::Top, table, "key", &KEYS) {
            match changed_table(field.key) {
                Some(name) => tables.push((name, entry_lines(field)?)),
                None => own.run_field(field)?,
            }
        }
        self.mistakes.adopt(own.mistakes);
        let prevention = Prevention { run: own.design.run, tables };
        self.design.prevention = (prevention != Prevention::default()).then_some(prevention);
        Ok(())
    }
}

impl Design {
    /// This design with some lines laid over it, which have the keys of the table `prevent`. Only they give its run a
    /// length, faults and SLOs.
    pub fn overlaid(&self, lines: &str) -> Result<Design, Mistake> {
        let text = [&self.text(), "\n[prevent]\n", lines].concat();
        Design::read(&text)?.read_prevention(&text)
    }

    /// The valid design that results from laying the table `prevent` over this one. `text` is this design's file.
    pub fn read_prevention(&self, text: &str) -> Result<Design, Mistake> {
        let text = normalized(text);
        let root = syntax::parse(&text)?;
        let root = Entry::root(&text, &root);
        let Some(table) = find(root, "prevent")? else { return Ok(self.clone()) };
        let Run { network, regions, distance, .. } = self.run.clone();
        let design = Design {
            components: Vec::new(),
            data: Vec::new(),
            endpoints: Vec::new(),
            flows: Vec::new(),
            run: Run { network, regions, distance, ..Run::default() },
            case: Vec::new(),
            prevention: None,
            ..self.clone()
        };
        let mut reader = Reader { design, ..Reader::default() };
        for key in KEYS {
            let given = find(root, key)?.filter(|_| changed_table(key).is_some());
            let Some(mut field) =
                given.into_iter().chain(find(table, key)?).reduce(Entry::overlaid)
            else {
                continue;
            };
            field.key = key;
            match changed_table(key) {
                Some(_) => reader.top_field(field)?,
                None => {
                    reader.mistakes.mark(Place::Run, key, field);
                    reader.run_field(field)?;
                }
            }
        }
        reader.finish(&text).map_err(|mut mistakes| mistakes.swap_remove(0))
    }
}
