//! *For real*, in *Play*: what real runs of three designs measured, and the command that runs the present design.

use gloo::timers::callback::Interval;
use kernel::decimal::fixed;
use lab_kit::web::clipboard::copy;
use lab_kit::web::real::{Real, noted, screen};
use lab_kit::web::recorded::{recorded, steps};
use wasm_bindgen_futures::spawn_local;
use widgets::diagram::{Bar, Canvas, Colour, Rect, Size, bar_chart, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The time between two looks at the address. The page replaces it without an event.
const LOOK_MS: u32 = 250;

const QUESTION: &str = "Is a design as slow on real processes as the model says?";
const HOW: &str = "Run this. It starts the present design as processes: a CDN and load balancer, servers, caches and \
    SQLite databases. It sends them requests for 30 s, and kills the machines that die here.";
const OUTCOME: &str = "It prints latency, utilisation and bottleneck, both measured and modelled. Nothing stays running.";
const SOURCE: &str = "faultline up, 30 s for each design, a debug build on two idle cores of an AMD EPYC. From \
    docs/measurements.md.";
const NOTE: &str = "Mean latency. Processes, sockets and queues are real. Work is a timed wait, and a large design is \
    scaled down. On a busy computer the real run is much slower.";

/// A design that was run, with its mean latency in milliseconds.
struct Measured {
    name: &'static str,
    real_ms: f64,
    model_ms: f64,
    bottleneck: &'static str,
}

const MEASURED: [Measured; 3] = [
    Measured { name: "Ten million users", real_ms: 112.4, model_ms: 112.5, bottleneck: "servers" },
    Measured {
        name: "12 million users, with a CDN",
        real_ms: 77.6,
        model_ms: 79.0,
        bottleneck: "database",
    },
    Measured {
        name: "7 million users, a server dies",
        real_ms: 78.3,
        model_ms: 76.7,
        bottleneck: "servers",
    },
];

pub const REAL: Real = Real::in_terminal(|context| {
    if context.is_shown {
        html! { <Panel width={context.width} /> }
    } else {
        Html::default()
    }
});

#[derive(PartialEq, Properties)]
struct Props {
    width: u32,
}

#[function_component]
fn Panel(props: &Props) -> Html {
    let command = use_state_eq(present_command);
    let copied = use_state(|| None::<(String, bool)>);
    let follow = command.setter();
    use_effect_with((), move |()| {
        let looks = Interval::new(LOOK_MS, move || follow.set(present_command()));
        move || drop(looks)
    });
    let status = match &*copied {
        Some((text, true)) if *text == *command => "The command is copied.",
        Some((_, false)) => "This page may not use the clipboard. Select the command instead.",
        _ => "",
    };
    let press = move |_| {
        let (text, copied) = (present_command(), copied.setter());
        spawn_local(async move {
            let is_done = copy(&text).await;
            copied.set(Some((text, is_done)));
        });
    };
    let controls = steps(HOW, (*command).clone())
        .child(
            tag!(button, type: "button", class: "small").on_click(press).text("Copy the command"),
        )
        .child(tag!(p).text(OUTCOME))
        .child(tag!(p, role: "status").text(status));
    let picture = recorded(SOURCE, noted(latencies(Canvas::of(props.width)).into(), NOTE));
    screen(QUESTION, tag!(p).text(answer()), picture, controls).into()
}

fn answer() -> String {
    let gap = MEASURED.iter().map(|it| (it.real_ms / it.model_ms - 1.0).abs()).fold(0.0, f64::max);
    let gap = fixed(100.0 * gap, 1);
    [
        "Nearly. In three designs, the real mean latency differed from the model’s by at most ",
        &gap,
        " %.",
    ]
    .concat()
}

/// Two bars for each design, all on one scale.
fn latencies(canvas: Canvas) -> Tag {
    let longest = MEASURED.iter().map(|it| it.real_ms.max(it.model_ms)).fold(1.0, f64::max);
    let bar = |name: &str, ms: f64, colour| Bar {
        name: name.to_owned(),
        part: ms / longest,
        value: fixed(ms, 1) + " ms",
        colour,
    };
    let design = |(nth, it): (usize, &Measured)| {
        let row = canvas.rect().inset(canvas.pick(32.0, 10.0), canvas.pick(40.0, 20.0)).row(
            nth,
            MEASURED.len(),
            20.0,
        );
        let bars =
            [bar("real", it.real_ms, Colour::Owner(0)), bar("model", it.model_ms, Colour::Soft)];
        let bottleneck = ["bottleneck in both: the ", it.bottleneck].concat();
        tag!(g)
            .child(
                label(row.at(0.0, 0.05), it.name)
                    .size(canvas.pick(Size::Large, Size::Normal))
                    .start()
                    .bold(),
            )
            .child(label(row.at(0.0, 0.05).moved(0.0, 20.0), bottleneck).start().note())
            .child(bar_chart(Rect { y: row.y + 42.0, height: 60.0, ..row }, &bars))
    };
    let summary = "The mean latency of three designs, real and modelled".to_owned();
    canvas.svg(summary).children(MEASURED.iter().enumerate().map(design))
}

fn present_command() -> String {
    command(&web_sys::window().and_then(|it| it.location().hash().ok()).unwrap_or_default())
}

/// The command for an address, without the playhead and the page's own keys. No quote of the address reaches the shell.
fn command(fragment: &str) -> String {
    let query = fragment.split_once('?').map_or("", |(_, query)| query);
    let is_of_design = |pair: &&str| {
        !kernel::link::is_of_page(pair) && !pair.starts_with("at=") && !pair.starts_with("fp=")
    };
    let pairs: Vec<&str> = query.split('&').filter(is_of_design).collect();
    ["faultline up '#/lab/architecture?", &pairs.join("&").replace('\'', "%27"), "'"].concat()
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_figures_are_those_of_the_measurements() {
        let measurements = include_str!("../../../../../docs/measurements.md");
        for it in super::MEASURED {
            let cells =
                format!("| {:.1} ms | {:.1} ms | {} |", it.real_ms, it.model_ms, it.bottleneck);
            assert!(measurements.contains(&cells), "{cells}");
        }
        assert!(super::answer().ends_with("at most 2.1 %."));
    }

    #[test]
    fn the_command_has_the_design_in_one_pair_of_quotes() {
        assert_eq!(
            super::command("#/lab/architecture?servers=4&at=5.100000&fp=60b3&tab=real&x='y"),
            "faultline up '#/lab/architecture?servers=4&x=%27y'"
        );
    }
}
