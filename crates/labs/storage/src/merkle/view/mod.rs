//! The descent. A small tree is drawn whole. Of a large one, each row zooms into a node of the row above.

pub(super) mod nodes;
mod repair;
mod rise;
mod whole;
mod zoomed;

pub(super) use repair::Repair;

use super::model::{Merkle, State};
use kernel::Frame;
use lab_kit::measure::numbers::{count, things};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Size, label};
use widgets::{tag, tag::Tag};
use yew::Html;

/// The tree of so many keys is drawn whole.
const WHOLE_MAX: u32 = 16;

impl View for Merkle {
    const STYLE: &'static str = include_str!("../style.css");

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&super::real::REAL)
    }

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        picture(frame, scene)
    }
}

/// In a run by hand, it also shows what the latest repair has changed.
fn picture(frame: &Frame<'_, Merkle>, scene: &Scene) -> Html {
    let (lab, canvas) = (frame.model, Canvas::of(scene.width));
    let renewed = renewed(lab, frame.state);
    let state = renewed.as_ref().unwrap_or(frame.state);
    let repair = Repair::of(lab, state, state.overwritten());
    let latest = lab_kit::play::facts(frame).find_map(super::play::change_of);
    let has_flip = latest.is_some_and(|(key, is_flip)| is_flip && state.wanted.contains(&key));
    let drawn = match lab.params.keys {
        ..=WHOLE_MAX => whole::draw(lab, state, repair.as_ref(), canvas, &scene.callbacks.act),
        _ => zoomed::draw(lab, state, canvas),
    };
    let header = header(lab, state, has_flip, canvas);
    canvas.svg(lab.summary(state)).child(tag!(g, class: "merkle").child(header).child(drawn)).into()
}

/// The state with the hashes of the present values, where no repair is under way that has compared older ones.
fn renewed(lab: &Merkle, state: &State) -> Option<State> {
    let is_over = state.sent > 0 || state.descent.differing().is_empty();
    let is_before = state.trees.is_none() && (state.is_dirty || lab.params.by_hand);
    (is_before || is_over && state.is_dirty).then(|| State {
        trees: Some(lab.trees(state).into()),
        descent: Default::default(),
        sent: 0,
        ..state.clone()
    })
}

/// How the repair stands, and what it has cost.
fn header(lab: &Merkle, state: &State, has_flip: bool, canvas: Canvas) -> Tag {
    let ((words, colour), middle) = (headline(lab, state), canvas.width / 2.0);
    let words = if has_flip { words.replace("Repaired", "Flipped bit repaired") } else { words };
    let words =
        label(Place::new(middle, canvas.pick(22.0, 14.0)), words).caption().bold().colour(colour);
    // A large tree on a laptop has these numbers beside it.
    let is_alone = lab.params.keys <= WHOLE_MAX || !canvas.is_wide;
    let hashes = things(state.descent.compared, "hash", "hashes");
    let cost = match state.sent {
        0 => hashes + " compared, no key sent",
        _ if lab.params.by_hand => hashes + " compared, from the root down",
        _ => hashes + " compared, shown as before the repair",
    };
    let cost = label(Place::new(middle, canvas.pick(44.0, 32.0)), cost).colour(Colour::Soft);
    tag!(g)
        .child(words.size(canvas.pick(Size::Large, Size::Normal)).within(canvas.width - 12.0, 1))
        .maybe(is_alone.then(|| cost.size(canvas.pick(Size::Normal, Size::Small))))
}

fn headline(lab: &Merkle, state: &State) -> (String, Colour) {
    let (left, descent) = (state.differing().count() as u32, &state.descent);
    let differ = things(left, "key differs", "keys differ");
    let is_over = state.sent > 0 || descent.differing().is_empty();
    if descent.levels.is_empty() {
        return match left {
            0 => ("The replicas are equal".to_owned(), Colour::Ink),
            _ => (differ + ", and B does not know", Colour::Lost),
        };
    }
    let (sent, needed) = (things(state.sent, "key", "keys"), state.wanted.len() as u32);
    let level = descent.levels.len() - 1;
    let open: u32 =
        descent.differing().iter().map(|node| lab.range(level, *node).len() as u32).sum();
    match state.sent {
        _ if is_over && left > 0 => (differ + " below equal hashes", Colour::Lost),
        0 if is_over => ("The roots are equal: nothing to send".to_owned(), Colour::Ok),
        0 if open == lab.params.keys && level + 1 == lab.shape.levels() => {
            ("No key is ruled out: the tree saves nothing".to_owned(), Colour::Wait)
        }
        0 if level == 0 => ("The roots differ, so some key differs".to_owned(), Colour::Ink),
        0 => {
            (format!("{} of {} keys may differ", count(open), count(lab.params.keys)), Colour::Ink)
        }
        all if all > needed => {
            (format!("A sends {sent} to repair {}", count(needed)), Colour::Wait)
        }
        _ => (format!("Repaired: A sends {sent}"), Colour::Ok),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at_rest(scene: &str) -> String {
        let mut run = lab_kit::testing::entry::<Merkle>().run(scene).unwrap();
        run.advance(kernel::Time::END, 200);
        let frame = kernel::World::<Merkle>::frame(run.machine(), run.playhead().at).unwrap();
        headline(frame.model, frame.state).0
    }

    #[test]
    fn a_write_after_a_repair_shows_the_new_hashes_up_to_the_root() {
        use lab_kit::guide::Go::{Do, Rest};
        let driver = lab_kit::testing::Driver::<Merkle>::NEW;
        let run = driver.play("small", &[Rest, Do("write 11")]);
        let shown = driver.look(&run, renewed).unwrap();
        let [a, b] = &*shown.trees.unwrap();
        assert!(shown.descent.levels.is_empty() && shown.sent == 0);
        assert!(
            (0..5)
                .all(|level| a.hash(level, 11 >> (4 - level)) != b.hash(level, 11 >> (4 - level)))
        );
    }

    #[test]
    fn the_headline_says_how_a_repair_has_ended() {
        assert_eq!(at_rest("million"), "Repaired: A sends 1 key");
        assert_eq!(at_rest("big-leaves"), "A sends 32 keys to repair 1");
        assert_eq!(at_rest("xor"), "2 keys differ below equal hashes");
    }
}
