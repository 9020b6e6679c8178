//! A tree as its picture has it: its pages level by level, and what the last step did to them.

use crate::btree_index::action::Which;
use crate::btree_index::keys::KeyKind;
use crate::btree_index::model::{Fact, IndexPages};
use crate::btree_index::table::{Table, Work};
use crate::btree_index::tree::{Page, PageId, Tree};
use kernel::Frame;
use lab_kit::measure::numbers::counted;
use lab_kit::view::news::{self, Lasts};
use widgets::diagram::Colour;

/// Of so many rows of a step the leaves are marked.
const MARKED: usize = 100;

/// A tree as its picture has it.
pub(super) struct Shown<'a> {
    /// The kind of its keys.
    pub kind: KeyKind,
    /// Its table.
    pub table: &'a Table,
    /// From the root down to the leaves.
    pub levels: Vec<Vec<Node>>,
    /// The key that the last step inserted last.
    pub key: Option<u128>,
    /// The pages on the path to that key, from the root down, each by its place in its level.
    pub path: Vec<usize>,
    /// The leaves that the last step used.
    pub used: Vec<PageId>,
    /// The rows that it used them for.
    pub rows: String,
    /// The pages read from disk: by the last step where that looked rows up, or else in all.
    pub reads: u64,
    /// What the last step's inserts cost.
    pub work: Work,
    /// What the last step did, in a few words.
    pub event: Option<(Colour, String)>,
}

/// A page within its tree.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Node {
    /// The page.
    pub id: PageId,
    /// The first leaf below it, and the one after its last.
    pub leaves: (usize, usize),
    /// The place of its parent in the level above.
    pub parent: usize,
    /// Its place among the children of that parent, from 0 to 1.
    pub rank: f64,
}

impl<'a> Shown<'a> {
    /// Reads the tree of a kind of key from a frame.
    pub fn of(frame: &Frame<'a, IndexPages>, kind: KeyKind) -> Shown<'a> {
        let Frame { model, state, .. } = *frame;
        let table = &state.tables[kind as usize];
        let (levels, path, used) = (levels(&table.tree), Vec::new(), Vec::new());
        let work = Work::default();
        let mut shown = Shown {
            kind,
            table,
            levels,
            key: None,
            path,
            used,
            rows: String::new(),
            reads: table.pool.traffic().read,
            work,
            event: None,
        };
        let key = |row: u32| model.key(state, kind, row);
        let leaf = |row: u32| table.tree.leaf_of(key(row));
        for told in news::facts(frame, Lasts::Steps(1)) {
            match &told.fact {
                Fact::Inserted(of, rows, work) if *of == kind => {
                    shown.used = rows.iter().rev().take(MARKED).map(|row| leaf(*row)).collect();
                    (shown.key, shown.work) = (rows.last().map(|row| key(*row)), *work);
                    shown.event = inserted(work);
                    shown.rows = if rows.len() == 1 { "new row" } else { "new rows" }.to_owned();
                }
                Fact::LookedUp(of, which, [found, _], work) if *of == kind => {
                    if *which == Which::Recent && state.waiting.is_empty() {
                        shown.used = (0..state.rows()).rev().take(MARKED).map(leaf).collect();
                        shown.rows = format!("{found} newest rows");
                    }
                    let colour = if work.read > found / 4 { Colour::Lost } else { Colour::Ok };
                    let words = format!("for {found} lookups");
                    shown.reads = work.read.into();
                    shown.event = Some((colour, words));
                }
                Fact::Rebuilt(of, before, _) if *of == kind => {
                    shown.event =
                        Some((Colour::Ok, ["rebuilt from ", &counted(*before, "page")].concat()));
                }
                _ => {}
            }
        }
        shown.path = shown
            .used
            .first()
            .filter(|_| shown.key.is_some())
            .map_or_else(Vec::new, |leaf| path_to(&shown.levels, *leaf));
        shown
    }

    /// The leaves, from left to right.
    pub fn leaves(&self) -> &[Node] {
        self.levels.last().map_or(&[], Vec::as_slice)
    }

    /// A key in a few digits: those that its order depends on.
    pub fn short(&self, key: u128) -> String {
        match self.kind {
            KeyKind::Auto => key.to_string(),
            KeyKind::UuidV4 => format!("{:03x}", key >> 116),
            KeyKind::UuidV7 => format!("{:04x}", key >> 80 & 0xffff),
            KeyKind::Snowflake => format!("{:04x}", key >> 22 & 0xffff),
        }
    }
}

fn inserted(work: &Work) -> Option<(Colour, String)> {
    Some(match *work {
        Work { read: read @ 1.., .. } => (Colour::Lost, counted(read, "page") + " read from disk"),
        Work { inner_splits: 1, .. } => (Colour::Lost, "a full page is split in two".to_owned()),
        Work { inner_splits: 2.., .. } => (Colour::Lost, "full pages are split in two".to_owned()),
        Work { edge_splits: 1.., .. } => (Colour::Ok, "a new page at the end".to_owned()),
        _ => return None,
    })
}

/// The pages of each level, each with the leaves below it and with its parent.
fn levels(tree: &Tree) -> Vec<Vec<Node>> {
    let node = |(nth, id)| Node { id, leaves: (nth, nth + 1), parent: 0, rank: 0.5 };
    let level = |ids: Vec<PageId>| ids.into_iter().enumerate().map(node).collect();
    let mut levels: Vec<Vec<Node>> = tree.levels().into_iter().map(level).collect();
    for depth in (1..levels.len()).rev() {
        let (above, below) = levels.split_at_mut(depth);
        let mut children = below[0].iter_mut();
        for (place, parent) in above[depth - 1].iter_mut().enumerate() {
            let count = tree.page(parent.id).map_or(0, |page: &Page| page.keys().len()) + 1;
            for (nth, child) in children.by_ref().take(count).enumerate() {
                child.parent = place;
                child.rank = if count == 1 { 0.5 } else { nth as f64 / (count - 1) as f64 };
                let first = if nth == 0 { child.leaves.0 } else { parent.leaves.0 };
                parent.leaves = (first, child.leaves.1);
            }
        }
    }
    levels
}

fn path_to(levels: &[Vec<Node>], leaf: PageId) -> Vec<usize> {
    let place = levels.last().and_then(|leaves| leaves.iter().position(|node| node.id == leaf));
    let mut place = place.unwrap_or(0);
    let mut path = vec![0; levels.len()];
    for (step, level) in path.iter_mut().zip(levels).rev() {
        (*step, place) = (place, level[place].parent);
    }
    path
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::{Machine, Recipe, Time, World};
    use lab_kit::Lab;

    #[test]
    fn the_path_leads_from_the_root_to_the_newest_key_through_pages_above_it() {
        let params: Vec<i64> = IndexPages::SPEC.params.iter().map(|param| param.default).collect();
        let model = IndexPages::build(&params, None).unwrap();
        let mut world = World::new(model, 7, Recipe::default().fault_rates);
        world.advance(Time::END, 200, None);
        let frame = World::<IndexPages>::frame(&world, world.now()).unwrap();
        for shown in KeyKind::ALL.map(|kind| Shown::of(&frame, kind)) {
            assert_eq!(shown.levels[0][0].leaves, (0, shown.leaves().len()));
            assert_eq!(shown.path.len(), 3);
            let leaf = shown.path[2];
            for (level, place) in shown.levels.iter().zip(&shown.path) {
                let (first, end) = level[*place].leaves;
                assert!((first..end).contains(&leaf));
            }
            let page = shown.table.tree.page(shown.leaves()[leaf].id).unwrap();
            assert!(page.keys().contains(&shown.key.unwrap()));
        }
    }
}
