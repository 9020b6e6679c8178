//! The panel's settings and buttons.

use super::panel::PanelAction;
use super::plan::Plan;
use super::run::{Phase, Run};
use crate::cluster::{Action, Node, Power, Protocol};
use kernel::Model;
use web_sys::HtmlSelectElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const SERVICES: [u32; 4] = [2, 3, 4, 5];
const PRESUMED: [u32; 3] = [0, 1, 2];
const MISTAKES: [u32; 6] = [0, 1, 2, 3, 4, 5];
/// How long a message may take, in milliseconds.
pub const LATENCIES_MS: [u32; 5] = [0, 20, 100, 400, 1_500];
const ORDERS_MS: [u32; 4] = [0, 2_000, 1_000, 300];
const LOSSES: [u32; 4] = [0, 20, 100, 300];
const CRASHES_MS: [u32; 4] = [0, 4_000, 2_000, 1_000];

/// Draws the buttons.
pub fn buttons(run: Option<&Run>, is_busy: bool, on: &Callback<PanelAction>) -> Tag {
    tag!(div)
        .child(main_buttons(run, is_busy, on))
        .child(tag!(div).maybe(run.map(|run| action_buttons(run, on))))
}

/// Draws the settings.
pub fn settings(plan: Plan, run: Option<&Run>, is_busy: bool, on: &Callback<PanelAction>) -> Tag {
    let is_fixed = run.is_some() || is_busy;
    let menus = Menus { plan, on };
    tag!(div, class: "row")
        .child(menus.select(
            "Participants",
            &SERVICES,
            plan.services,
            is_fixed,
            |n| n.to_string(),
            |plan, n| {
                plan.services = n;
            },
        ))
        .child(menus.select(
            "Latency",
            &LATENCIES_MS,
            plan.latency_ms,
            is_fixed,
            latency,
            |plan, n| {
                plan.latency_ms = n;
            },
        ))
        .child(menus.select("Presume", &PRESUMED, plan.presume, is_fixed, presumed, |plan, n| {
            plan.presume = n;
        }))
        .child(menus.select("Mistake", &MISTAKES, plan.mistake, is_fixed, mistake, |plan, n| {
            plan.mistake = n;
        }))
        .child(menus.select(
            "An order every",
            &ORDERS_MS,
            plan.order_ms,
            false,
            order_interval,
            |plan, n| {
                plan.order_ms = n;
            },
        ))
        .child(menus.select("Messages lost", &LOSSES, plan.loss, false, percent, |plan, n| {
            plan.loss = n;
        }))
        .child(menus.select(
            "Crash a server every",
            &CRASHES_MS,
            plan.crash_ms,
            false,
            crash_interval,
            |plan, n| {
                plan.crash_ms = n;
            },
        ))
}

/// The buttons that start, stop and continue a run.
fn main_buttons(run: Option<&Run>, is_busy: bool, on: &Callback<PanelAction>) -> Tag {
    let button =
        |class: &'static str, label: &'static str, action: PanelAction, is_disabled: bool| {
            tag!(button, class: class, disabled: is_disabled)
                .key(label)
                .clicked(on.reform(move |_| action.clone()))
                .text(label)
        };
    let buttons = match run.map(|run| run.phase) {
        None => vec![button("go", "Start the servers", PanelAction::Start, is_busy)],
        Some(Phase::Running) => {
            vec![button("go", "Stop and check the properties", PanelAction::Finish, false)]
        }
        Some(Phase::Settling(_)) => {
            vec![button("go", "Stop and check the properties", PanelAction::Finish, true)]
        }
        Some(Phase::AtRest | Phase::TimedOut) => {
            vec![button("go", "Continue", PanelAction::Resume, false)]
        }
    };
    let remove =
        run.map(|_| button("", "End the run, delete the files", PanelAction::Remove, false));
    tag!(div, class: "row").children(buttons).maybe(remove)
}

/// The buttons that place orders, and crash or restart servers.
fn action_buttons(run: &Run, on: &Callback<PanelAction>) -> Tag {
    let is_going = run.phase == Phase::Running;
    let act = |label: String, text: String, is_disabled: bool| {
        let action = PanelAction::Act(text);
        tag!(button, disabled: is_disabled)
            .key(label.clone())
            .clicked(on.reform(move |_| action.clone()))
            .text(label)
    };
    let protocol = &run.cluster.protocol;
    let mut orders = Vec::new();
    protocol.commands(&mut |node, command| {
        let label = protocol.name_work_order(node, &command);
        orders.push(act(
            label,
            run.cluster.write_action(&Action::Command(node, command)),
            !is_going,
        ));
    });
    let servers = (0 as Node..).zip(&run.servers).map(|(node, server)| {
        let name = protocol.name(node);
        match (server.power, server.is_starting) {
            (Power::Down, false) => {
                let text = run.cluster.write_action(&Action::Restart(node));
                act(["Restart ", name].concat(), text, !is_going)
            }
            (_, is_starting) => {
                let text = run.cluster.write_action(&Action::Crash(node));
                act(["Crash ", name].concat(), text, !is_going || is_starting)
            }
        }
    });
    let pressed = if run.crashes_in_doubt { "true" } else { "false" };
    let crash_in_doubt = tag!(button, disabled: !is_going, "aria-pressed": pressed)
        .clicked(on.reform(|_| PanelAction::CrashInDoubt))
        .text("Crash Coordinator when all are in doubt");
    tag!(div, class: "row commit-deeds")
        .child(tag!(div, class: "row").children(orders))
        .child(tag!(div, class: "row").children(servers))
        .child(crash_in_doubt)
}

/// Builds the settings' menus, and sends each changed plan to the panel.
struct Menus<'a> {
    plan: Plan,
    on: &'a Callback<PanelAction>,
}

impl Menus<'_> {
    fn select(
        &self,
        label: &'static str,
        options: &'static [u32],
        chosen: u32,
        is_disabled: bool,
        label_of: fn(u32) -> String,
        set: fn(&mut Plan, u32),
    ) -> Tag {
        let plan = self.plan;
        let on_change = self.on.reform(move |event: Event| {
            let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let index = usize::try_from(index).unwrap_or(0);
            let mut plan = plan;
            set(&mut plan, options[index % options.len()]);
            PanelAction::Set(plan)
        });
        let options = options.iter().map(|option| {
            tag!(option, selected: *option == chosen).key(*option).text(label_of(*option))
        });
        tag!(label, class: "commit-choice")
            .child(tag!(span).text(label))
            .child(tag!(select, disabled: is_disabled).changed(on_change).children(options))
    }
}

fn latency(ms: u32) -> String {
    [&ms.to_string(), " ms"].concat()
}

fn order_interval(ms: u32) -> String {
    if ms == 0 { "by hand".to_owned() } else { seconds(ms) }
}

fn crash_interval(ms: u32) -> String {
    if ms == 0 { "never".to_owned() } else { seconds(ms) }
}

fn seconds(ms: u32) -> String {
    if ms < 1_000 {
        [&ms.to_string(), " ms"].concat()
    } else {
        [&(ms / 1_000).to_string(), " s"].concat()
    }
}

fn percent(per_thousand: u32) -> String {
    if per_thousand == 0 {
        "none".to_owned()
    } else {
        [&(per_thousand / 10).to_string(), " %"].concat()
    }
}

fn presumed(at: u32) -> String {
    super::plan::choice("presume", at).to_owned()
}

fn mistake(at: u32) -> String {
    let param = crate::two_phase_commit::rules::PARAMS.iter().find(|param| param.key == "mistake");
    param.map(|param| param.in_words(at.into())).unwrap_or_default()
}
