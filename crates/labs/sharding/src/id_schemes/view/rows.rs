//! The latest requests, each with what became of it in every scheme.

use kernel::{Frame, Span};
use lab_kit::view::news::{self, Lasts};
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Tile, glide};
use widgets::tag;
use widgets::tag::Tag;

use crate::id_schemes::model::{Fact, Given};
use crate::id_schemes::scheme::{SCHEMES, Scheme};
use crate::id_schemes::{IdSchemes, words};

/// For so long a request that failed, or got a duplicate, stays in sight.
const KEPT: Span = Span::secs(2);

/// A request.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// Its number.
    pub request: u32,
    /// The writer that it came to.
    pub writer: u8,
    /// What became of it in each scheme, as far as that is still known.
    pub ends: [Option<End>; SCHEMES],
}

/// What became of a request in one scheme.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum End {
    /// It got an id.
    Given(Given),
    /// It has waited for so long.
    Open(Span),
    /// It got none.
    Failed,
}

/// The colour of a writer.
pub const fn colour(writer: u8) -> Colour {
    Colour::Owner([5, 4, 6, 7][writer as usize % 4])
}

impl Row {
    /// The id that it got in a scheme.
    pub fn given(&self, scheme: Scheme) -> Option<Given> {
        if let Some(End::Given(given)) = self.ends[scheme.place()] { Some(given) } else { None }
    }

    /// Its name and its writer, as far as there is room.
    pub fn badge(&self, rect: Rect) -> Tag {
        self.tile(rect).draw(rect)
    }

    /// The same as a tile.
    pub fn tile(&self, rect: Rect) -> Tile {
        let name = match rect.width >= 70.0 && self.request < 100 {
            true => format!("request {}", self.request),
            false if rect.width >= 70.0 => format!("#{}", self.request),
            false => (self.request % 1_000).to_string(),
        };
        let writer = if rect.width >= 70.0 {
            words::writer(self.writer)
        } else {
            format!("w{}", self.writer + 1)
        };
        Tile::new(name).note(writer).colour(colour(self.writer)).fill(Fill::Outline)
    }
}

/// Whether an id was given twice, as the first or as the second.
pub fn is_duplicate(rows: &[Row], given: &Given) -> bool {
    let mut others = rows.iter().filter_map(|row| row.given(given.scheme));
    others.any(|other| other.is_again && other.id == given.id)
}

/// Rows one below the other in so many slots. Each is drawn around its own origin, and glides.
pub fn stack(
    (rows, count): (&[Row], usize),
    area: Rect,
    gap: f64,
    draw: &dyn Fn(&Row, Rect) -> Tag,
) -> Tag {
    let one = |(nth, row): (usize, &Row)| {
        let slot = area.row(nth, count, gap);
        let own = Rect { x: 0.0, y: 0.0, ..slot };
        glide(Place::new(slot.x, slot.y)).key(u64::from(row.request)).child(draw(row, own))
    };
    tag!(g).children(rows.iter().enumerate().map(one))
}

/// The slots that no request has taken yet.
pub fn vacant((rows, count): (&[Row], usize), area: Rect, gap: f64) -> Tag {
    tag!(g).children((rows.len()..count).map(|nth| area.row(nth, count, gap).draw("vacant", 4.0)))
}

/// So many requests in their order: the latest, and before them those of a recent failure or duplicate.
pub fn latest(frame: &Frame<'_, IdSchemes>, count: usize) -> Vec<Row> {
    let mut requests = troubled(frame);
    for request in (1..=frame.state.asked).rev() {
        if requests.len() >= count {
            break;
        }
        if !requests.contains(&request.into()) {
            requests.push(request.into());
        }
    }
    kernel::order::numbers(&mut requests);
    requests.into_iter().map(|request| row(frame, request as u32)).collect()
}

fn troubled(frame: &Frame<'_, IdSchemes>) -> Vec<u64> {
    let first = |again: Given| {
        frame.recent.iter().find_map(|told| match told.fact {
            Fact::Given(it) if (it.scheme, it.id) == (again.scheme, again.id) => Some(it.request),
            _ => None,
        })
    };
    let requests = news::headline(frame, Lasts::For(KEPT), |told| match told.fact {
        Fact::Failed { request, .. } => Some([Some(request), None]),
        Fact::Given(it) if it.is_again => {
            Some([Some(it.request), first(it).filter(|first| *first != it.request)])
        }
        _ => None,
    });
    requests.into_iter().flatten().flatten().map(u64::from).collect()
}

fn row(frame: &Frame<'_, IdSchemes>, request: u32) -> Row {
    let mut row = Row { request, writer: 0, ends: [None; SCHEMES] };
    let mut note =
        |scheme: Scheme, writer, end| (row.writer, row.ends[scheme.place()]) = (writer, Some(end));
    for told in frame.recent {
        match told.fact {
            Fact::Given(it) if it.request == request => note(it.scheme, it.writer, End::Given(it)),
            Fact::Failed { scheme, request: of, writer } if of == request => {
                note(scheme, writer, End::Failed)
            }
            _ => {}
        }
    }
    for scheme in Scheme::ALL {
        if let Some(open) = frame.state.lacking(request, scheme) {
            note(scheme, open.writer, End::Open(frame.now.since(open.since)));
        }
    }
    row
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::{Machine, Recipe, Time, World};
    use lab_kit::Lab;

    #[test]
    fn a_duplicate_stays_in_sight_with_the_id_that_it_repeats() {
        let value =
            |param: &kernel::Param| if param.key == "random-bits" { 2 } else { param.default };
        let params: Vec<i64> = IdSchemes::SPEC.params.iter().map(value).collect();
        let model = IdSchemes::build(&params, None).unwrap();
        let mut world = World::new(model, 3, Recipe::default().fault_rates);
        while world.state().score(Scheme::Random).again == 0 {
            world.advance(Time::END, 1, None);
        }
        let frame = World::<IdSchemes>::frame(&world, world.now()).unwrap();
        let rows = latest(&frame, 3);
        assert!(rows.is_sorted_by_key(|row| row.request));
        assert_eq!(rows.last().unwrap().request, frame.state.asked);
        let ids = rows.iter().filter_map(|row| row.given(Scheme::Random));
        assert_eq!(ids.filter(|given| is_duplicate(&rows, given)).count(), 2);
    }
}
