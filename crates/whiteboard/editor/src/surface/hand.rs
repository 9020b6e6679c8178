//! What each gesture does: take, carry, drop, choose, rename and delete.

use super::input::GROUND;
use super::map::{Map, contains};
use super::viewport::Viewport;
use super::{Grip, Mode, Surface};
use crate::board::Board;
use crate::gestures::naming::new_things;
use crate::gestures::{Choices, Held, Target};
use crate::hub::ToEditor;
use crate::viewpoint::Menu;
use design::Kind;
use design::edit::{self, Edit};
use lab_kit::view::drag::Drag;
use std::rc::Rc;
use whiteboard_picture::graph::Thing;
use whiteboard_picture::places::pins;
use widgets::circle::Place;

/// The pixels from an arrow within which it is pressed, and within which it takes a drop.
const REACH: (f64, f64) = (12.0, 22.0);
/// The units by which an arrow key moves a part or the board.
const NUDGE: f64 = 30.0;

pub struct Holding {
    pub held: Held,
    pub grip: Grip,
    /// For each target that means something: what a drop does, or why it cannot.
    pub hints: Vec<(Target, Result<String, String>)>,
    /// In a drag: the pointer's pixel, and the target under it.
    pub over: Option<(Place, Target)>,
    /// The middle of the node from which it was taken.
    pub start: Place,
}

/// A gesture that has several meanings.
pub struct Question {
    pub text: String,
    pub answers: Vec<(String, Result<Edit, String>)>,
    /// The number of answers at the end that are folded away.
    pub rare: usize,
    pub has_due: bool,
    pub endpoint: Option<usize>,
    pub pixel: Place,
    drop: Option<(Held, Target)>,
}

impl Holding {
    pub fn hint(&self, target: &Target) -> Option<&Result<String, String>> {
        self.hints.iter().find(|it| it.0 == *target).map(|it| &it.1)
    }
}

fn hint(choices: &Choices) -> Option<Result<String, String>> {
    let mut possible = choices.possible();
    Some(match (possible.next(), possible.next()) {
        (Some(only), None) => Ok(only.label.clone()),
        (None, _) if choices.endpoint.is_none() => Err(choices.edit(choices.all.first()?).err()?),
        _ => Ok(choices.question.clone()),
    })
}

pub(super) fn selector(hotspot: usize) -> String {
    format!("[data-hotspot='{hotspot}']")
}

impl Surface {
    pub(super) fn put_down(&mut self, tool: Option<Held>, pixel: Place) {
        let (at, scale) = (self.viewport().place(pixel), self.viewport().scale);
        let plus = (0..self.map.hotspots.len())
            .find(|it| self.plus(*it).is_some_and(|plus| contains(plus, at)));
        let hit = || self.map.hit(at, REACH.0 / scale, &|_| true).map(Grip::Hotspot);
        self.down = Some((
            tool.map(Grip::Tool).or(plus.map(Grip::Plus)).or_else(hit).unwrap_or(Grip::Ground),
            pixel,
        ));
        // The field of a name loses the focus, which ends it.
        (self.is_by_key, self.refusal, self.focus) = (false, None, Some(GROUND.into()));
    }

    pub(super) fn drag(&mut self, drag: Drag) {
        let Some((grip, first)) = self.down else { return };
        match drag {
            Drag::Move(_, to) => return self.carry(grip, first, self.size.within(to)),
            Drag::Press => self.press(grip, Some(first)),
            Drag::Drop(_) => match std::mem::take(&mut self.mode) {
                Mode::Holding(ref holding @ Holding { over: Some((pixel, ref target)), .. })
                    if contains(self.room().inset(-8.0, -36.0), pixel) =>
                {
                    let middle = if let Grip::Hotspot(nth) = grip {
                        self.middle(nth)
                    } else {
                        self.viewport().place(pixel)
                    };
                    self.lay_out();
                    self.release(holding, target, middle);
                }
                _ => self.lay_out(),
            },
            _ => self.cancel(),
        }
        self.down = None;
    }

    fn lay_out(&mut self) {
        self.map =
            Map::new(&self.reading, self.map.diagram.canvas, &pins(&self.reading.model.design));
    }

    pub(super) fn cancel(&mut self) {
        let renamed =
            if let Mode::Renaming(thing) = self.mode { self.node_of(thing) } else { None };
        self.focus = Some(renamed.map_or(GROUND.into(), selector));
        (self.mode, self.down, self.refusal, self.selected, self.search) =
            (Mode::Idle, None, None, None, None);
        self.lay_out();
    }

    /// Takes a thing into the hand, and finds out what each target would do with it.
    pub(super) fn take(&mut self, grip: Grip) {
        let (held, start) = match grip {
            Grip::Tool(held) => (held, Place::new(0.0, 0.0)),
            Grip::Hotspot(nth) | Grip::Plus(nth) => match self.map.hotspots[nth].target {
                Target::Flow(flow) => (Held::Flow(flow), self.middle(nth)),
                Target::Part(part) => (Held::Part(part), self.middle(nth)),
                _ => return,
            },
            Grip::Ground => return,
        };
        let (board, targets) = (self.board(), self.map.hotspots.iter().map(|it| &it.target));
        // A line from a plus leads to a part.
        let targets = targets
            .chain([&Target::Ground])
            .filter(|it| !matches!(grip, Grip::Plus(_)) || matches!(it, Target::Part(_)));
        let hints = targets.filter_map(|it| {
            Some((
                it.clone(),
                hint(&Choices::of(&board, held, it, self.hub.viewpoint.get().endpoint))?,
            ))
        });
        self.mode =
            Mode::Holding(Holding { held, grip, hints: hints.collect(), over: None, start });
        (self.selected, self.focus) =
            (None, Some(if self.is_by_key { ".is-lit > .press" } else { GROUND }.into()));
    }

    fn target_at(&self, holding: &Holding, pixel: Place) -> Target {
        let (at, reach) = (self.viewport().place(pixel), REACH.1 / self.viewport().scale);
        let lit = self.map.hit(at, reach, &|it| holding.hint(it).is_some_and(Result::is_ok));
        let is_new = matches!(holding.grip, Grip::Tool(_));
        let other = || {
            self.map.hit(at, reach / 2.0, &|it| {
                holding.hint(it).is_some() || is_new && !matches!(it, Target::Arrow(_))
            })
        };
        lit.or_else(other).map_or(Target::Ground, |nth| self.map.hotspots[nth].target.clone())
    }

    fn carry(&mut self, grip: Grip, first: Place, pixel: Place) {
        let view = self.viewport();
        if !matches!(self.mode, Mode::Panning(_) | Mode::Holding(Holding { over: Some(_), .. })) {
            self.mode = Mode::Panning(view.place(first));
            self.take(grip);
        }
        let mut mode = std::mem::take(&mut self.mode);
        match &mut mode {
            Mode::Panning(held) => {
                self.viewport = Some(Viewport::showing(*held, pixel, view.scale))
            }
            Mode::Holding(holding) => {
                if let Grip::Hotspot(nth) = grip {
                    let to = holding
                        .start
                        .moved((pixel.x - first.x) / view.scale, (pixel.y - first.y) / view.scale);
                    let node = &self.map.diagram.layout.nodes[nth];
                    let pins = self.map.pins(node.thing, self.map.cell(to, Some(node)));
                    self.viewport = Some(view);
                    self.map.follow(&self.reading, &pins);
                }
                holding.over = Some((pixel, self.target_at(holding, pixel)));
            }
            _ => {}
        }
        self.mode = mode;
    }

    /// A press at a pixel, or by the keyboard.
    pub(super) fn press(&mut self, grip: Grip, pixel: Option<Place>) {
        (self.is_by_key, self.refusal, self.search) = (pixel.is_none(), None, None);
        match (std::mem::take(&mut self.mode), grip) {
            (Mode::Holding(holding), _) if holding.grip == grip => {}
            (Mode::Holding(holding), Grip::Ground | Grip::Hotspot(_) | Grip::Plus(_)) => {
                let (target, at) = match (pixel, grip) {
                    (_, Grip::Plus(nth)) | (None, Grip::Hotspot(nth)) => {
                        (self.map.hotspots[nth].target.clone(), self.middle(nth))
                    }
                    (Some(pixel), _) => {
                        (self.target_at(&holding, pixel), self.viewport().place(pixel))
                    }
                    (None, _) => (Target::Ground, self.viewport().place(self.room().centre())),
                };
                self.release(&holding, &target, at);
            }
            // The first clients have only one place to go.
            (_, Grip::Tool(Held::NewClients)) if self.map.hotspots.is_empty() => {
                self.ask(
                    &Choices::of(&self.board(), Held::NewClients, &Target::Ground, 0),
                    None,
                    self.room().centre(),
                );
            }
            (_, Grip::Tool(_) | Grip::Plus(_)) => self.take(grip),
            (_, Grip::Hotspot(nth))
                if self.selected == Some(nth)
                    && !self.is_by_key
                    && !self.has_left
                    && self.map.hotspots[nth].way.is_none() =>
            {
                self.begin_renaming(nth)
            }
            (_, Grip::Hotspot(nth)) => self.select(nth),
            (_, Grip::Ground) => {
                self.selected = None;
                self.send(ToEditor::Close);
            }
        }
    }

    fn select(&mut self, nth: usize) {
        self.has_left = false;
        (self.selected, self.focus) = (Some(nth), (!self.is_by_key).then(|| selector(nth)));
        match &self.map.hotspots[nth].target {
            Target::Flow(at) => self.open(Menu::Panel(edit::Thing::Flow(*at))),
            Target::Part(at) => self.open(Menu::Panel(edit::Thing::Part(*at))),
            Target::Arrow(arrow) => self.ask(
                &Choices::opening(&self.board(), arrow),
                None,
                self.viewport().pixel(self.middle(nth)),
            ),
            Target::Ground => {}
        }
    }

    fn open(&mut self, menu: Menu) {
        self.send(ToEditor::Open(menu, self.is_by_key));
    }

    fn release(&mut self, holding: &Holding, target: &Target, at: Place) {
        self.search = None;
        if let (Grip::Hotspot(nth), Target::Ground) = (holding.grip, target) {
            return self.move_to(nth, at);
        }
        let choices =
            Choices::of(&self.board(), holding.held, target, self.hub.viewpoint.get().endpoint);
        self.ask(&choices, Some((holding.held, target.clone())), self.viewport().pixel(at));
    }

    fn move_to(&mut self, nth: usize, to: Place) {
        let Some(node) = self.map.diagram.layout.nodes.get(nth) else { return };
        let edit = self.board().edit(&|edit| {
            self.map.pin(&mut edit.design, node.thing, self.map.cell(to, Some(node)))
        });
        (self.viewport, self.focus) = (Some(self.viewport()), Some(selector(nth)));
        self.apply(edit);
    }

    pub(super) fn nudge(&mut self, grip: Grip, right: f64, down: f64) {
        let view = self.viewport();
        match grip {
            Grip::Hotspot(nth) if matches!(self.mode, Mode::Idle) => {
                self.move_to(nth, self.middle(nth).moved(right * NUDGE, down * NUDGE))
            }
            Grip::Ground => {
                self.viewport = Some(Viewport {
                    origin: view.origin.moved(-right * NUDGE, -down * NUDGE),
                    ..view
                })
            }
            _ => {}
        }
    }

    /// Asks on the spot, unless there is nothing to choose.
    fn ask(&mut self, choices: &Choices, drop: Option<(Held, Target)>, pixel: Place) {
        let answers: Vec<_> =
            choices.all.iter().map(|it| (it.label.clone(), choices.edit(it))).collect();
        let possible = Vec::from_iter((0..answers.len()).filter(|it| answers[*it].1.is_ok()));
        self.mode = Mode::Asking(Question {
            text: choices.question.clone(),
            answers,
            rare: choices.rare,
            has_due: choices.has_due,
            endpoint: choices.endpoint,
            pixel,
            drop,
        });
        if possible.len() > 1 || choices.endpoint.is_some() {
            self.focus = Some(".wb-answers > :not([aria-disabled])".into());
        } else {
            self.choose(possible.first().copied().unwrap_or(0));
        }
    }

    pub(super) fn ask_again(&mut self, endpoint: usize) {
        if let Mode::Asking(Question { drop: Some((held, target)), pixel, .. }) =
            std::mem::take(&mut self.mode)
        {
            self.ask(
                &Choices::of(&self.board(), held, &target, endpoint),
                Some((held, target)),
                pixel,
            );
        }
    }

    pub(super) fn choose(&mut self, nth: usize) {
        let Mode::Asking(Question { answers, drop, pixel, .. }) = std::mem::take(&mut self.mode)
        else {
            return;
        };
        let board = self.board();
        let nothing =
            || Err("It has no use there. While you hold it, its places light up.".to_owned());
        let mut edit = answers.into_iter().nth(nth).map_or_else(nothing, |it| it.1);
        let opened =
            edit.as_ref().ok().filter(|it| it.design == *board.design).and_then(|it| it.place);
        self.focus = self.selected.filter(|_| !self.is_by_key).map(selector);
        match opened {
            Some(edit::Place::Step(spot)) => return self.open(Menu::Step(spot)),
            Some(edit::Place::Panel(thing)) => return self.open(Menu::Panel(thing)),
            _ => (self.selected, self.focus) = (None, Some(GROUND.into())),
        }
        self.unnamed =
            edit.as_ref().map(|made| new_things(&board.design, &made.design)).unwrap_or_default();
        // A task has named its third-party APIs.
        if board.task.is_some()
            && drop.as_ref().is_some_and(|(held, _)| held.kind() == Some(Kind::Outside))
        {
            self.unnamed.clear();
        }
        // On a phone, the keyboard would cover the hint for a sketch's next step.
        let asks_names = self.map.diagram.canvas.is_wide || !self.is_bare();
        self.is_naming = asks_names && !self.unnamed.is_empty();
        let new = match drop.filter(|it| it.1 == Target::Ground && !self.is_by_key) {
            // Several new things are laid out together.
            _ if self
                .unnamed
                .iter()
                .filter(|thing| matches!(thing, edit::Thing::Part(_) | edit::Thing::Flow(_)))
                .count()
                > 1 =>
            {
                None
            }
            Some((held, _)) if held.kind().is_some() => {
                Some(Thing::Part(board.design.parts.len() as u8))
            }
            Some(_) if !self.map.hotspots.is_empty() => {
                Some(Thing::Client(board.design.flows.len() as u8))
            }
            _ => None,
        };
        if let (Some(new), Ok(made)) = (new, edit.clone()) {
            self.viewport = Some(self.viewport());
            edit = Board { design: Rc::new(made.design), ..board }.edit(&|edit| {
                self.map.put_new(&mut edit.design, new, self.viewport().place(pixel));
                edit.place = made.place;
            });
        } else if let Ok(made) = edit.clone()
            && made.design.parts.len() < board.design.parts.len()
        {
            // A new layout would scatter the parts that have lost their callers.
            self.viewport = Some(self.viewport());
            edit = Board { design: Rc::new(made.design), ..board.clone() }.edit(&|edit| {
                edit.design.places = self.map.places(&board.design);
                edit.place = made.place;
            });
        }
        self.apply(edit);
    }

    pub(super) fn apply(&mut self, edit: Result<Edit, String>) {
        self.refusal = None;
        match edit {
            Ok(edit) => self.send(ToEditor::Apply(Rc::new(edit))),
            Err(why) => self.refusal = Some(why),
        }
    }

    pub(super) fn delete(&mut self, nth: usize) {
        let choices = Choices::removal(&self.board(), &self.map.hotspots[nth].target);
        self.ask(&choices, None, self.viewport().pixel(self.middle(nth)));
    }
}
