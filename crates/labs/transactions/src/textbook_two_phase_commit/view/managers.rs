//! The transaction manager with what it has received, and the resource managers.

use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, Tile, icon, label};
use widgets::tag;
use widgets::tag::Tag;

use super::super::spec::{Action, Layout as _, Message, Rm, RmState};
use super::super::words;
use super::button::button;
use super::{Picture, look};

/// The height of a button.
const BUTTON: f64 = 24.0;

/// The transaction manager: its rule, what it knows, and what it may decide.
pub fn transaction_manager(picture: &Picture<'_>) -> Tag {
    let (layout, spec) = (&picture.layout, picture.frame.model.spec);
    let (head, canvas) = (layout.head, layout.canvas);
    let (why, tone) = reason(picture);
    let colour = if picture.decision().is_some() { tone } else { Colour::Ink };
    let fill = if picture.decision().is_some() { Fill::Solid } else { Fill::Tint };
    let at = head.at(0.0, 0.0).moved(canvas.pick(38.0, 22.0), canvas.pick(38.0, 22.0));
    let name = at.moved(canvas.pick(36.0, 20.0), canvas.pick(-11.0, 0.0));
    let why = label(canvas.pick(name.moved(0.0, 23.0), head.at(0.0, 0.0).moved(8.0, 56.0)), why);
    let width = canvas.pick(84.0, 60.0);
    let decide = |action, words: &str, nth: f64| {
        let rect = Rect::new(
            head.right() - canvas.pick(8.0, 0.0) - (width + 5.0) * nth,
            name.y - BUTTON / 2.0,
            width,
            BUTTON,
        );
        button(picture, action, words.to_owned(), rect)
    };
    tag!(g, class: "transaction-manager")
        .child(head.draw(Fill::Outline.class(colour), 12.0))
        .child(icon(Icon::Server, at, canvas.pick(48.0, 28.0)).colour(colour).fill(fill))
        .child(
            label(name, "Transaction manager")
                .size(canvas.pick(Size::Large, Size::Normal))
                .bold()
                .start(),
        )
        .child(why.size(canvas.pick(Size::Normal, Size::Small)).start().bold().colour(tone))
        .maybe(decide(Action::TmCommit, "Commit", 2.0))
        .maybe(decide(Action::TmAbort, "Abort", 1.0))
        .maybe(layout.heading(layout.received + 8.0, "Received", "tmPrepared"))
        .children(spec.everybody().map(|rm| received(picture, rm)))
}

/// What the transaction manager may do or has done, and why.
fn reason(picture: &Picture<'_>) -> (String, Colour) {
    let (spec, state) = (picture.frame.model.spec, picture.frame.state);
    let heard = spec.everybody().filter(|rm| state.tm_prepared(*rm)).count();
    let has_all = heard == usize::from(spec.managers);
    let (words, colour) = match picture.decision() {
        Some(RmState::Committed) if has_all => ("Decided to commit:", Colour::Ok),
        Some(RmState::Committed) => ("Committed too early: only", Colour::Lost),
        Some(_) => ("Decided to abort:", Colour::Lost),
        None if has_all => ("May commit:", Colour::Ink),
        None if spec.is_guarded => ("So far:", Colour::Soft),
        None => ("Does not wait for all:", Colour::Soft),
    };
    (format!("{words} {heard} of {} votes received", spec.managers), colour)
}

/// The place for the vote of a resource manager: empty, a button, or filled.
fn received(picture: &Picture<'_>, rm: Rm) -> Tag {
    let layout = &picture.layout;
    let rect = layout.tile(Some(rm), layout.received, layout.canvas.pick(32.0, 26.0));
    let tile = match picture.frame.state.tm_prepared(rm) {
        true => Tile::new(layout.fitting(&["✓ prepared", "✓"])).colour(Colour::Wait),
        false => {
            Tile::new(layout.fitting(&["no vote", "–"])).colour(Colour::Soft).fill(Fill::Dashed)
        }
    };
    let receive = button(
        picture,
        Action::TmRcvPrepared(rm),
        layout.fitting(&["Receive vote", "Receive", "Get"]),
        rect,
    );
    tag!(g).maybe(receive.is_none().then(|| tile.draw(rect))).maybe(receive)
}

/// A resource manager: its state, and the steps that it may take.
pub fn resource_manager(picture: &Picture<'_>, rm: Rm) -> Tag {
    let (layout, state) = (&picture.layout, picture.frame.state.rm(rm));
    let (at, (colour, sign)) = (Place::new(layout.x(Some(rm)), layout.foot), look(state));
    let fill = if matches!(state, RmState::Committed | RmState::Aborted) {
        Fill::Solid
    } else {
        Fill::Tint
    };
    let number: &str = &(rm + 1).to_string();
    let name = layout.fitting(&[&["Manager ", number].concat(), number]);
    let plain = words::of_rm(state);
    let words = match state {
        RmState::Working => layout.fitting(&[plain, sign]),
        _ if picture.aborted_alone(rm) => {
            layout.fitting(&["✕ aborted by itself", "aborted alone", plain, sign])
        }
        _ => layout.fitting(&[&[sign, " ", plain].concat(), plain, sign]),
    };
    let (below, line) = (layout.side / 2.0 + 13.0, layout.size().line());
    let status = label(at.moved(0.0, below + line), words).bold().colour(colour);
    let large = status.clone().size(layout.size());
    let status = if large.width() <= layout.column { large } else { status.size(Size::Small) };
    tag!(g, class: "manager")
        .maybe(layout.heading(layout.foot, "Resource managers", "rmState").filter(|_| rm == 0))
        .child(icon(Icon::Database, at, layout.side).colour(colour).fill(fill))
        .child(
            label(at.moved(0.0, below + 2.0), name)
                .size(layout.canvas.pick(Size::Normal, Size::Small)),
        )
        .child(status)
        .child(steps(picture, rm, at.y + below + line + 12.0))
}

/// The buttons of a resource manager, from a y on. The first place is for the decision, once there is one.
fn steps(picture: &Picture<'_>, rm: Rm, top: f64) -> Tag {
    let layout = &picture.layout;
    let step = |action, words: &[&str], nth: u8| {
        let rect = layout.tile(Some(rm), top + (BUTTON + 1.0) * (f64::from(nth) + 0.5), BUTTON);
        button(picture, action, layout.fitting(words), rect)
    };
    let own = u8::from(picture.decision().is_some());
    // A transaction manager that revokes its commit has sent both decisions.
    let second = u8::from(picture.frame.state.sent(Message::Commit));
    tag!(g)
        .maybe(step(Action::RmRcvCommitMsg(rm), &["Receive commit", "Receive", "Get"], 0))
        .maybe(step(Action::RmRcvAbortMsg(rm), &["Receive abort", "Receive", "Get"], second))
        .maybe(step(Action::RmPrepare(rm), &["Prepare", "Prep"], own))
        .maybe(step(Action::RmChooseToAbort(rm), &["Abort"], own + 1))
}
