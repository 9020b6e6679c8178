//! The menu of a spot. It has the same rows whatever the settings are, so nothing moves under the hand.

use super::layout::Spot;
use super::links;
use crate::architecture::components::{Component, Id};
use crate::architecture::params::{Architecture, Design};
use crate::architecture::state::{State, Status};
use kernel::{Param, Range};
use lab_kit::measure::numbers::{large, rounded};
use web_sys::HtmlSelectElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, TargetCast};

/// The machines of a component that its menu kills and restarts.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Targets {
    kill: Option<Id>,
    restart: Option<Id>,
}

impl Targets {
    /// The machine that is in use dies first.
    pub fn of(state: &State, component: Component) -> Targets {
        let in_use = match component {
            Component::Balancer => state.balancer,
            Component::Database => state.primaries[0],
            Component::Queue => state.queue,
            _ => 0,
        };
        let machines = state.machines(component);
        let first = |status| {
            let mut order = [in_use].into_iter().chain(0..machines.len() as u8);
            let is_so =
                |nth: &u8| machines.get(usize::from(*nth)).is_some_and(|it| it.status == status);
            order.find(is_so).map(|nth| component.at(nth))
        };
        Targets { kill: first(Status::Up), restart: first(Status::Dead) }
    }
}

/// The parameters in the menu of a spot, each with its name there. The first one of a component that may be absent is 0
/// then.
fn params(spot: Spot) -> &'static [(&'static str, &'static str)] {
    match spot {
        Spot::Users => {
            &[("users", "Users"), ("spike", "Spike"), ("retries", "Retries"), ("cure", "Fix")]
        }
        Spot::Component(Component::Cdn) => &[("cdn-hits", "Hit ratio")],
        Spot::Component(Component::Limiter) => &[("limit", "Limit")],
        Spot::Component(Component::Balancer) => &[("balancers", "Instances"), ("policy", "Policy")],
        Spot::Component(Component::Server) => &[
            ("servers", "Instances"),
            ("cores", "Cores"),
            ("autoscale", "Autoscale"),
            ("shape", "Style"),
        ],
        Spot::Component(Component::Cache) => {
            &[("caches", "Instances"), ("memory", "Memory"), ("hits", "Hit ratio")]
        }
        Spot::Component(Component::Database | Component::HotRow) => &[
            ("shards", "Shards"),
            ("replicas", "Replicas"),
            ("replication", "Mode"),
            ("database-cores", "Cores"),
        ],
        Spot::Component(Component::Queue) => {
            &[("queues", "Instances"), ("queued-writes", "Queue the writes")]
        }
        Spot::Component(Component::Worker) => &[("workers", "Instances"), ("job", "Job")],
    }
}

/// The parameter that is 0 while a component is absent.
fn switch(spot: Spot) -> Option<&'static str> {
    match spot {
        Spot::Component(Component::Cdn) => Some("cdn"),
        Spot::Component(Component::Limiter) => Some("limit"),
        Spot::Component(Component::Balancer) => Some("balancers"),
        Spot::Component(Component::Cache) => Some("caches"),
        Spot::Component(Component::Queue | Component::Worker) => Some("queues"),
        _ => None,
    }
}

/// One parameter of a design.
struct Dial<'a> {
    design: &'a Architecture,
    nth: usize,
    param: &'static Param,
    value: i64,
}

impl Dial<'_> {
    fn of<'a>(design: &'a Architecture, key: &str) -> Dial<'a> {
        let nth = Design::PARAMS
            .iter()
            .position(|param| param.key == key)
            .expect("a parameter of this lab");
        Dial { design, nth, param: &Design::PARAMS[nth], value: design.values()[nth] }
    }

    /// The text that turns it to a value, if the design can be simulated then.
    fn turn(&self, value: i64) -> Option<String> {
        let mut values = self.design.values().to_vec();
        values[self.nth] = value;
        Architecture::new(&values)
            .ok()
            .map(|_| [self.param.key, "=", &self.param.write(value)].concat())
    }

    /// The values at which its buttons stop, in rising order.
    fn stops(&self) -> Vec<i64> {
        let (design, key, (least, most)) = (self.design, self.param.key, self.param.range.bounds());
        let decades = |steps: &'static [i64]| {
            (0..10).flat_map(move |power| steps.iter().map(move |it| it * 10_i64.pow(power)))
        };
        let round = || (0..10).chain(decades(&[10, 12, 15, 20, 25, 30, 40, 50, 60, 80]));
        let stops: Vec<i64> = match key {
            "cores" | "database-cores" => (0..8).map(|power| 1 << power).collect(),
            "users" | "job" => [0].into_iter().chain(decades(&[1, 2, 5])).collect(),
            "memory" => vec![1, 2, 4, 8, 16, 32, 64, 75, 128, 256, 512, 1_000],
            "hits" | "cdn-hits" => (0..10).map(|it| it * 10).chain([95, 99, 100]).collect(),
            "servers" => round().map(|it| it * i64::from(design.pools())).collect(),
            "autoscale" => {
                let above = decades(&[1, 2, 5]).filter(|it| *it > design.servers.into());
                [0].into_iter().chain(above).collect()
            }
            _ => round().collect(),
        };
        let least = if Spot::all().any(|spot| switch(spot) == Some(key)) { 1 } else { least };
        stops.into_iter().filter(|it| (least..=most).contains(it)).collect()
    }

    /// The texts of a step down and a step up.
    fn steps(&self) -> [Option<String>; 2] {
        let stops = self.stops();
        let (down, up) =
            (stops.iter().rfind(|it| **it < self.value), stops.iter().find(|it| **it > self.value));
        [down, up].map(|stop| self.turn(*stop?))
    }

    fn words(&self) -> String {
        match (self.param.key, self.value, self.param.unit) {
            ("users", users, _) => {
                large(users as f64).replace("million", "M").replace("billion", "B")
            }
            ("autoscale" | "job", 0, _) | ("spike", 1, _) => "none".into(),
            ("autoscale", most, _) => format!("to {most}"),
            (_, value, unit @ ("" | "/s")) => [&rounded(value as f64), unit].concat(),
            (_, value, unit) => [&rounded(value as f64), " ", unit].concat(),
        }
    }
}

/// The text that adds a spot's component, if it is absent. A new rate limiter lets the usual load through.
pub fn addition(design: &Architecture, spot: Spot) -> Option<String> {
    let dial = Some(Dial::of(design, switch(spot)?)).filter(|dial| dial.value == 0)?;
    let least = if spot == Spot::Component(Component::Limiter) { design.rate() * 1.2 } else { 1.0 };
    let stop = dial.stops().into_iter().find(|it| *it as f64 >= least);
    dial.turn(stop.unwrap_or(dial.param.range.bounds().1))
}

pub fn draw(
    design: &Architecture,
    spot: Spot,
    targets: Targets,
    act: &Callback<String>,
    close: &Callback<()>,
) -> Tag {
    let rows = params(spot).iter().map(|(key, name)| row(&Dial::of(design, key), name, act));
    let (turn, close) = (act.clone(), close.clone());
    let once = Callback::from(move |text| {
        close.emit(());
        turn.emit(text);
    });
    let user_actions = match spot {
        Spot::Users if design.is_manual() => vec![
            ("Send a read", design.has_reads().then(|| "read".into())),
            ("Send a write", design.has_writes().then(|| "write".into())),
        ],
        Spot::Users => Vec::new(),
        Spot::Component(_) => vec![
            ("Kill one", targets.kill.map(|id| format!("kill {id:?}"))),
            ("Restart one", targets.restart.map(|id| format!("restart {id:?}"))),
        ],
    };
    let user_actions = user_actions.into_iter().map(|(name, text)| button(name, None, text, &once));
    let remove =
        switch(spot).map(|key| button("Remove", None, Dial::of(design, key).turn(0), &once));
    let (slug, settings) = links::own_lab(design, spot);
    let link = tag!(a, href: format!("#/lab/{slug}?{settings}")).text("Open its lab");
    let price = match spot {
        Spot::Component(component) => Some(design.price(component, design.servers.into())),
        Spot::Users => None,
    };
    let price = price.map(|it| tag!(span, title: "a month").text(["$", &rounded(it)].concat()));
    tag!(div, class: "choices arch-menu")
        .key(spot.name())
        .children(rows)
        .child(tag!(div, class: "deeds").children(user_actions))
        .child(tag!(div, class: "foot").child(link).maybe(price).maybe(remove))
}

fn row(dial: &Dial<'_>, name: &'static str, act: &Callback<String>) -> Tag {
    let row = |control: Tag| tag!(label, class: "row").child(tag!(span).text(name)).child(control);
    match dial.param.range {
        Range::Switch => {
            let (act, turn) = (act.clone(), dial.turn(1 - dial.value));
            let input = tag!(input, "type": "checkbox", role: "switch").checked(dial.value != 0);
            row(input.on_change(move |_| turn.iter().for_each(|turn| act.emit(turn.clone()))))
        }
        Range::Choice(names) => {
            let option = |value: i64| {
                let (turn, is_chosen) = (dial.turn(value), value == dial.value);
                // Once a hand has chosen, a browser heeds `selected` on new options alone.
                tag!(option, disabled: turn.is_none(), value: turn, selected: is_chosen)
                    .key(value * 2 + i64::from(is_chosen))
                    .text(dial.param.in_words(value))
            };
            let chosen = act.reform(|event: yew::Event| {
                event.target_unchecked_into::<HtmlSelectElement>().value()
            });
            row(tag!(select).children((0..names.len() as i64).map(option)).changed(chosen))
        }
        Range::Linear(..) | Range::Log(..) => {
            let [down, up] = dial.steps();
            tag!(div, class: "row", role: "group", "aria-label": name)
                .child(tag!(span).text(name))
                .child(button("−", Some([name, ": less"].concat()), down, act))
                .child(tag!(output).text(dial.words()))
                .child(button("+", Some([name, ": more"].concat()), up, act))
        }
    }
}

/// A button that sends a text. Without one it does nothing, but keeps the keyboard.
fn button(
    face: &'static str,
    name: Option<String>,
    text: Option<String>,
    act: &Callback<String>,
) -> Tag {
    let act = act.clone();
    tag!(button, class: "small", "aria-label": name, "aria-disabled": text.is_none().then_some("true"))
        .on_click(move |_| text.iter().for_each(|text| act.emit(text.clone())))
        .text(face)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::testing::Driver;

    const LAB: Driver<Architecture> = Driver::NEW;

    fn design(scene: &str) -> Architecture {
        Architecture::new(&LAB.recipe(scene).params).unwrap()
    }

    fn steps(scene: &str, key: &str) -> [String; 2] {
        Dial::of(&design(scene), key).steps().map(Option::unwrap_or_default)
    }

    #[test]
    fn a_step_goes_to_the_next_round_value() {
        assert_eq!(steps("servers=32", "servers"), ["servers=30", "servers=40"]);
        assert_eq!(steps("microservices", "servers"), ["servers=5", "servers=15"]);
        assert_eq!(steps("cores=4", "cores"), ["cores=2", "cores=8"]);
        assert_eq!(steps("servers=12", "autoscale"), ["", "autoscale=20"]);
    }

    #[test]
    fn no_step_removes_a_component_or_leads_to_a_design_that_is_refused() {
        assert_eq!(steps("caches=1", "caches"), ["", "caches=2"]);
        assert_eq!(steps("users=1000000000", "users"), ["users=500000000", ""]);
        assert_eq!(Dial::of(&design("servers=3"), "shape").turn(1), None);
    }

    #[test]
    fn each_absent_component_can_be_added() {
        let bare = design("balancers=0&caches=0");
        let additions: Vec<_> = Spot::all().filter_map(|spot| addition(&bare, spot)).collect();
        assert_eq!(
            additions,
            ["cdn=on", "limit=1000", "balancers=1", "caches=1", "queues=1", "queues=1"]
        );
    }

    #[test]
    fn each_row_is_a_param() {
        let keys = Spot::all().flat_map(params).map(|(key, _)| *key);
        let unknown: Vec<_> =
            keys.filter(|key| Design::PARAMS.iter().all(|it| it.key != *key)).collect();
        assert_eq!(unknown, [""; 0]);
    }
}
