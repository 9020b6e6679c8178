//! Where the pages stand. A leaf is a column of keys, so that a phone has room for many leaves.

use super::words::Request;
use super::{PAGE_KEYS, State};
use crate::btree_index::tree::PageId;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Rect};

/// The width in which a key can be read.
pub(super) const KEY_WIDTH: f64 = 29.0;
/// The width of a leaf that has no room for its keys.
const FOLDED_WIDTH: f64 = 6.0;

/// A page at its place.
#[derive(Clone, Copy, Default)]
pub(super) struct Sheet {
    pub rect: Rect,
    /// The keys that it has room for. A folded page has none.
    pub slots: usize,
    pub is_leaf: bool,
    /// The left and the right edge of the leaves below it.
    pub span: (f64, f64),
}

impl Sheet {
    /// The place of a key. That after the last lies outside the page.
    pub fn cell(&self, nth: usize) -> Rect {
        if self.is_leaf {
            self.rect.row(nth, self.slots, 0.0)
        } else {
            self.rect.column(nth, self.slots, 0.0)
        }
    }

    /// Where the pointer to a child begins: between the two keys that bound it.
    pub fn pointer(&self, nth: usize) -> Place {
        self.rect.at(if self.slots == 0 { 0.5 } else { nth as f64 / self.slots as f64 }, 1.0)
    }
}

/// The sheet of each page, by its number. Leaves far from the latest request are folded where room is short.
pub(super) fn sheets(state: &State, canvas: Canvas) -> Vec<Sheet> {
    let levels = state.tree.levels();
    let mut sheets = vec![Sheet::default(); state.tree.pages() as usize];
    let Some((leaves, inner)) = levels.split_last() else { return sheets };
    let room = canvas.pick(Rect::new(58.0, 92.0, 620.0, 204.0), Rect::new(3.0, 66.0, 334.0, 162.0));
    let (high, pitch) = canvas.pick((36.0, 150.0_f64), (28.0, 120.0));
    let pitch = pitch.min(room.height / inner.len().max(1) as f64);
    let top = |rise: usize| room.bottom() - pitch * rise as f64;

    let spare = room.width - FOLDED_WIDTH * leaves.len() as f64;
    let open = leaves.len().min((spare / (KEY_WIDTH - FOLDED_WIDTH)) as usize);
    let place = |key| leaves.iter().position(|id| *id == state.tree.leaf_of(key)).unwrap_or(0);
    let [from, to] = match state.trip.as_ref().map(|trip| trip.request) {
        Some(Request::Scan(from, to)) => [from, to],
        request => [request.map_or(0, Request::key); 2],
    }
    .map(place);
    let first = (from + to).div_ceil(2).saturating_sub(open / 2).min(from).min(leaves.len() - open);
    let (step, mut left) = (spare / open as f64 + FOLDED_WIDTH, room.x);
    for (nth, id) in leaves.iter().enumerate() {
        let (step, width, slots) = match (first..first + open).contains(&nth) {
            true => (step, (step * 0.66).clamp(KEY_WIDTH - 2.0, 92.0), PAGE_KEYS),
            false => (FOLDED_WIDTH, FOLDED_WIDTH - 3.0, 0),
        };
        let rect = Rect::new(left + (step - width) / 2.0, top(0), width, high * PAGE_KEYS as f64);
        sheets[*id as usize] = Sheet { rect, slots, is_leaf: true, span: (left, left + step) };
        left += step;
    }

    let cell = (step * 0.8).clamp(KEY_WIDTH - 2.0, canvas.pick(54.0, 44.0));
    for (rise, level) in inner.iter().rev().enumerate() {
        for id in level {
            let span = |child: Option<&PageId>| child.map(|it| sheets[*it as usize].span);
            let (children, keys) = (state.children_of(*id), state.keys_of(*id).len());
            let Some(((left, _), (_, right))) = span(children.first()).zip(span(children.last()))
            else {
                continue;
            };
            let fits = |slots: &usize| *slots as f64 * cell + 4.0 <= right - left;
            let slots = [PAGE_KEYS, keys].into_iter().find(fits).unwrap_or(0);
            let width = if slots == 0 { right - left - 4.0 } else { slots as f64 * cell };
            let rect = Rect::new((left + right - width) / 2.0, top(rise + 1), width, high);
            sheets[*id as usize] = Sheet { rect, slots, is_leaf: false, span: (left, right) };
        }
    }
    sheets
}
