//! What the picture needs of a frame. It outlives the frame, so that a paused picture can show another flow.

use super::messages::{self, Message};
use crate::graph::Thing;
use crate::headline::Headline;
use crate::hops::Failovers;
use crate::layout::Node;
use crate::rows;
use crate::symptoms::Moment;
use design::Factor;
use design_sim::causes::{self, RootCause};
use design_sim::engine::State;
use design_sim::gauges::snapshot::{Snapshot, Status};
use design_sim::gauges::{Gauges, Tally};
use design_sim::model::Simulated;
use design_sim::plan::{ComponentId, MachineId, OpId, Plan, RegionId};
use design_sim::simulation::Simulation;
use design_sim::system::controls::Duty;
use design_sim::system::trace::Trace;
use kernel::{Frame, Tone};
use std::rc::Rc;
use widgets::diagram::Colour;

/// The longest interval of the charts that the diagram follows, in nanoseconds. With a longer one it would lag.
const FOLLOWED_MAX: u64 = 3_000_000_000;

/// What stands below the diagram.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// The blamed requests, or else a slow one.
    Run,
    /// Nothing.
    Diagram,
    /// A usual request.
    Request,
    /// Nothing, and the diagram says what each thing is, without the figures of a run.
    Design,
    /// Nothing, and the diagram says only which machines serve. The reader is to find the cause.
    Symptoms,
    /// Nothing, and the diagram has the present of a run without an end.
    Live,
}

/// The machines that one shape stands for: those of a component, or those in one of its regions.
pub struct Group {
    pub component: ComponentId,
    pub region: Option<RegionId>,
    pub machines: Vec<Status>,
}

pub struct Reading {
    pub model: Simulation,
    pub topic: Topic,
    /// Whether the design is yet to be sized.
    pub is_structure: bool,
    /// The name of each component that no size helps, with its limit.
    pub limits: Vec<(String, String)>,
    pub summary: String,
    pub headline: Headline,
    pub gauges: Rc<Gauges>,
    pub seconds: f64,
    /// The multiple of the plan's rates that the clients send.
    pub load: f64,
    pub is_over: bool,
    pub failovers: Failovers,
    pub snapshot: Snapshot,
    /// The instant of the snapshot, if that is the worst moment of a run that has ended.
    pub peak_at: Option<u64>,
    /// The instant of the state.
    pub now: u64,
    /// With manual traffic, all requests and what is on its way.
    pub traces: Vec<Rc<Trace>>,
    pub messages: Vec<Message>,
}

impl Reading {
    pub fn of(frame: &Frame<'_, impl Simulated>, topic: Topic) -> Reading {
        let (model, state) = (frame.model.simulation(), frame.state);
        let headline = Headline::of(model, state, frame.recent.back().map(|told| told.fact));
        Reading {
            topic,
            summary: causes::summary(model, state),
            traces: if model.plan.is_manual {
                rows::manual_traces(model, state)
            } else {
                Vec::new()
            },
            messages: messages::under_way(frame),
            ..Reading::of_state(model, state, headline, frame.now.as_micros() as f64 / 1e6)
        }
    }

    /// The diagram of a design without a run.
    pub fn at_rest(model: Simulation) -> Reading {
        let state = State::new(&model.plan, 1);
        let headline = Headline::at_rest(&model);
        Reading { topic: Topic::Design, ..Reading::of_state(&model, &state, headline, 0.0) }
    }

    /// The diagram of a run under load.
    pub fn of_state(
        model: &Simulation,
        state: &State,
        headline: Headline,
        seconds: f64,
    ) -> Reading {
        let (plan, system) = (&*model.plan, &state.system);
        let (failovers, mut gauges) = (Failovers::of(plan, system), state.gauges.0.clone());
        let peak = headline.peak(state).filter(|_| failovers == Failovers::NONE);
        if let Some(peak) = peak {
            let gauges = Rc::make_mut(&mut gauges);
            (gauges.reading, gauges.bottleneck) = (peak.reading.clone(), Some(peak.bottleneck));
        } else if (gauges.reading.length + 1..=FOLLOWED_MAX)
            .contains(&gauges.timeline.latest.length)
        {
            // The diagram shows the same figures as the charts.
            Rc::make_mut(&mut gauges).reading = Tally::clone(&gauges.timeline.latest);
        }
        Reading {
            model: model.clone(),
            topic: Topic::Diagram,
            is_structure: false,
            limits: Vec::new(),
            summary: headline.text.clone(),
            headline,
            gauges,
            seconds,
            load: 1.0,
            is_over: state.is_over(),
            failovers,
            snapshot: peak.map_or_else(|| Snapshot::of(plan, system), |it| it.snapshot.clone()),
            peak_at: peak.map(|it| it.at),
            now: state.calendar.as_ref().map_or(0, |calendar| calendar.now),
            traces: Vec::new(),
            messages: Vec::new(),
        }
    }

    /// The sums behind a mean: those of the whole run, or the latest where the load may change at any time.
    pub fn sums(&self) -> &Tally {
        if self.topic == Topic::Live { &self.gauges.reading } else { &self.gauges.total }
    }

    pub fn moment(&self) -> Moment<'_> {
        Moment {
            plan: &self.model.plan,
            gauges: &self.gauges,
            snapshot: &self.snapshot,
            now: self.peak_at.unwrap_or(self.now),
        }
    }

    /// The machines of a node. Clients have none.
    pub fn machines(&self, node: &Node) -> Vec<Status> {
        if let Thing::Component(component) = node.thing {
            self.group(component, node).machines
        } else {
            Vec::new()
        }
    }

    pub fn is_dead(&self, region: RegionId) -> bool {
        self.snapshot.dead_regions >> region & 1 == 1
    }

    pub fn root_cause(&self) -> Option<&RootCause> {
        self.headline.root_cause.as_ref()
    }

    pub fn colour(&self, component: ComponentId) -> Colour {
        super::colour(&self.model.design, self.model.component_name(component))
    }

    pub fn group(&self, component: ComponentId, node: &Node) -> Group {
        let (plan, region) = (&self.model.plan, node.region);
        let is_here = |id: &MachineId| region.is_none_or(|it| it == plan.region(*id));
        let machines = plan.site(component).machines.clone().filter(is_here);
        Group {
            component,
            region,
            machines: machines
                .map(|id| self.snapshot.machines[usize::from(id)])
                .filter(|it| it.duty != Duty::Spare)
                .collect(),
        }
    }

    pub fn is_cut_off(&self, region: RegionId) -> bool {
        self.snapshot.cut_off >> region & 1 == 1
    }

    /// The region that got a request's latest call of an op.
    pub fn region_of(&self, trace: &Trace, op: OpId) -> Option<RegionId> {
        Some(self.model.plan.region(trace.bars.iter().rfind(|bar| bar.op == op)?.machine?))
    }

    /// Whether the blamed call can have gone to a band.
    pub fn is_suspect(&self, region: Option<RegionId>) -> bool {
        let blamed = self.root_cause().and_then(|it| self.region_of(it.traces.last()?, it.op?));
        blamed.zip(region).is_none_or(|(blamed, region)| blamed == region)
    }

    /// The share of the bandwidth that a group's fullest link uses, if bytes have passed any.
    pub fn link_busy(&self, group: &Group) -> Option<f64> {
        let ids = group.machines.iter().map(|it| it.id);
        let used = ids.filter(|id| self.gauges.total.bytes[usize::from(*id)] > 0);
        used.map(|id| self.gauges.reading.link_busy(&self.model.plan, id).min(1.0)).reduce(f64::max)
    }

    /// Whether a group is the overloaded component, or a region of that component in which work piles up.
    pub fn is_overloaded(&self, group: &Group) -> bool {
        self.headline.tone != Tone::Ok
            && self
                .gauges
                .bottleneck
                .is_some_and(|it| it.component == group.component && it.is_overloaded())
            && (group.is_whole(&self.model.plan)
                || group.sum(|it| it.waiting) > 0
                || self.link_busy(group) > Some(0.9))
    }
}

impl Group {
    pub fn sum(&self, figure: fn(&Status) -> u64) -> u64 {
        self.machines.iter().map(figure).sum()
    }

    /// Whether it has all machines of its component.
    pub fn is_whole(&self, plan: &Plan) -> bool {
        self.region.is_none_or(|region| {
            plan.site(self.component).machines.clone().all(|id| plan.region(id) == region)
        })
    }

    pub fn slowdown(&self) -> Option<Factor> {
        self.machines.iter().find_map(|it| it.slowdown)
    }
}
