//! The design of the selected visits.

mod data;
mod guesses;
mod lookups;
mod shape;
mod steps;
mod times;

pub use guesses::EVENTS_A_SECOND;
pub use times::percentile;

use crate::components::Node;
use crate::conventions::{products, stacks};
use crate::naming::Namespace;
use crate::notes::{Heading, Notes};
use crate::select::{Requests, Selection};
use crate::span::Role;
use crate::visits::{System, Target, Use};
use data::Contents;
use design::{Address, Component, Design, Endpoint, Flow, Kind, Run, Setting};
use lookups::Lookup;
use shape::{Shape, Slot};
use times::time;

struct Fit<'a> {
    system: &'a System,
    selection: &'a Selection,
    /// One for each endpoint, as are the addresses.
    shapes: Vec<Shape>,
    addresses: Vec<Address>,
    lookups: Vec<Lookup>,
    contents: Contents<'a>,
    network: f64,
}

/// Its components and flows are those of the selection, in their order.
pub fn design(selection: &mut Selection, system: &System, notes: &mut Notes) -> Design {
    let holders: Vec<Node> = selection.nodes.iter().copied().filter(|it| holds_data(*it)).collect();
    let mut contents = Contents::new(&holders, &system.components);
    let lookups = lookups::fold(selection, system, &mut contents, notes);
    let (selection, shapes) = (&*selection, selection.groups.iter().map(Shape::of).collect());
    let mut fit =
        Fit { system, selection, shapes, addresses: Vec::new(), lookups, contents, network: 0.0 };
    (fit.addresses, fit.network) = (fit.addresses(), fit.round_trip(&holders));
    let endpoint = |(at, address): (usize, &Address)| Endpoint {
        address: address.clone(),
        stages: fit.stages(at, notes),
    };
    let mut design = Design {
        endpoints: fit.addresses.iter().enumerate().map(endpoint).collect(),
        components: selection.nodes.iter().map(|node| fit.component(*node, notes)).collect(),
        flows: fit.flows(),
        run: Run { network: time(fit.network), ..Run::default() },
        ..Design::default()
    };
    design.data = fit
        .contents
        .data_sets()
        .filter(|data| design.steps().any(|it| it.verb.data() == Some(&data.name)))
        .collect();
    fit.guess(&mut design, notes);
    design
}

fn holds_data(node: Node) -> bool {
    !matches!(node.kind(), Kind::Service | Kind::Queue)
}

impl Fit<'_> {
    fn position(&self, node: Node) -> usize {
        self.selection.nodes.iter().position(|it| *it == node).expect("each node is selected")
    }

    fn name(&self, node: Node) -> String {
        self.system.components.name(node).to_owned()
    }

    fn service(&self, endpoint: usize) -> Node {
        self.selection.groups[endpoint].operation.service
    }

    fn slots(&self) -> impl Iterator<Item = &Slot> {
        self.shapes.iter().flat_map(Shape::slots)
    }

    fn is_written(&self, node: Node) -> bool {
        self.slots().any(|it| it.target == Target::Data(Use::Write, node))
    }

    /// The mean time of a call to a component, with the network. For a cache with lookups it is theirs, because only
    /// its other steps can have a time of their own.
    fn call_time(&self, node: Node) -> f64 {
        let mut calls: Vec<(f64, f64)> = self
            .lookups
            .iter()
            .filter(|it| it.cache == node)
            .map(|it| (it.reads, it.read_time))
            .collect();
        if calls.is_empty() {
            calls.extend(
                self.lookups
                    .iter()
                    .filter(|it| it.home == node)
                    .map(|it| (it.misses, it.miss_times.mean)),
            );
            calls.extend(
                self.slots()
                    .filter(|it| it.target.holder() == Some(node))
                    .map(|it| (it.usage.calls, it.times.mean)),
            );
        }
        (calls.iter().map(|it| it.0 * it.1).sum::<f64>() / calls.iter().map(|it| it.0).sum::<f64>())
            .clamp(1.0, 60e6)
    }

    fn addresses(&self) -> Vec<Address> {
        let mut namespaces = vec![Namespace::default(); self.selection.nodes.len()];
        let address = |at: usize| {
            let operation = self.selection.groups[at].operation;
            let text = self
                .selection
                .flows
                .get(at)
                .map_or(self.system.names.text(operation.name), |it| &it.name);
            Address {
                service: self.name(operation.service),
                name: namespaces[self.position(operation.service)].add(text, "request"),
            }
        };
        (0..self.shapes.len()).map(address).collect()
    }

    /// The usual round trip, unless calls are too fast for it. It is taken out of the callee's time.
    fn round_trip(&self, holders: &[Node]) -> f64 {
        // A consumer that is not traced has no time.
        let (roots, others) = self.shapes.split_at(self.selection.flows.len());
        let busy = roots.iter().chain(others.iter().filter(|it| it.duration > 0.0));
        let of_endpoints = busy.map(|it| (it.work.mean / 2.0).max(it.duration / 200.0));
        let limits = holders.iter().map(|it| self.call_time(*it) / 2.0).chain(of_endpoints);
        limits.fold(Run::default().network.as_micros() as f64, f64::min).floor()
    }

    fn component(&self, node: Node, notes: &mut Notes) -> Component {
        let traced = &self.system.components.all[node.index()];
        let (name, span) = (&traced.name, &self.system.spans[traced.span]);
        let label = self.system.names.text(traced.label);
        let mut component = products::in_design(label, node.kind())
            .map_or_else(|| Component::new(name, node.kind()), |product| product.component(name));
        // Programs that read an imported file know only the kinds.
        component.product = None;
        component.is_guess = component.kind != Kind::Outside;
        if component.kind == Kind::Service && matches!(span.role, Role::Server | Role::Consumer) {
            let own = self.system.spans.iter().filter(|other| other.service == span.service);
            stacks::recognise(&mut component, own, &self.system.names);
        }
        if component.kind == Kind::Queue {
            component.set(Setting::Ordered, products::is_log(label).into());
        }
        if holds_data(node) {
            component.set(Setting::Work, time(self.call_time(node) - self.network).as_micros());
        }
        if component.kind == Kind::Blobs {
            component.set(Setting::Put, component.get(Setting::Work));
        }
        if let Some(entries) = self.contents.entries(node, self.is_written(node)) {
            component.set(Setting::Entries, entries);
        }
        let guess = match component.kind {
            _ if traced.node != node || !holds_data(node) => return component,
            Kind::Outside => format!(
                "“{name}” has calls without a server span. It is a third-party API, which is never overloaded."
            ),
            Kind::Blobs => format!(
                "“{name}” is object storage. The size of its objects is a guess, and its times include their transfer."
            ),
            kind if span.peer.is_guess => {
                format!("“{name}” is a {}, by a name alone.", kind.name())
            }
            _ if span.peer.host == 0 => format!(
                "“{name}” has no address. It may be several servers, or the same as another component."
            ),
            _ => return component,
        };
        notes.add(Heading::Guessed, guess, Some(span));
        component
    }

    /// The flows, at one request a second in all.
    fn flows(&self) -> Vec<Flow> {
        let flow = |(requests, address): (&Requests, &Address)| {
            let flow = Flow::new(
                &requests.name,
                requests.times.len() as f64 / self.selection.requests() as f64,
            );
            let timeout = flow.timeout.max(time(20.0 * requests.mean()));
            Flow { to: Some(address.clone()), timeout, is_guess: true, ..flow }
        };
        self.selection.flows.iter().zip(&self.addresses).map(flow).collect()
    }
}
