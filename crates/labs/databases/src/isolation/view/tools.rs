//! Below the picture: the editor, and all orders of the program at each level.

use super::editor::Editor;
use crate::isolation::advice::advice;
use crate::isolation::examples::Example;
use crate::isolation::model::Isolation;
use crate::isolation::orders::{self, Counts};
use crate::isolation::params::{Order, PARAMS, SETTINGS, Settings};
use crate::isolation::rules::{Engine, Level, Rules};
use kernel::{Param, Recipe, Run, World, link};
use lab_kit::Lab;
use lab_kit::check::words::whole;
use lab_kit::view::Scene;
use std::rc::Rc;
use widgets::tag;
use yew::{Callback, Html, Properties, component, html};

/// Draws them, by code that is loaded after the picture.
pub fn draw(lab: &Isolation, scene: &Scene) -> Html {
    type Given = (Isolation, Callback<String>);
    lab_kit::apart!(
        page_tools_isolation,
        (lab.clone(), scene.callbacks.act.clone()),
        |(lab, act): Given| {
            let editor = match lab.settings.program {
                Example::Own => {
                    html!(<Editor values={Rc::<[i64]>::from(&lab.params[SETTINGS..])} {act} />)
                }
                _ => {
                    let own = tag!(button).on_click(move |_| act.emit("program=own".to_owned()));
                    tag!(div).child(own.text("Write your own transactions")).into()
                }
            };
            tag!(div, class: "isolation-tools").child(editor).child(html!(<Orders {lab} />)).into()
        }
    )
}

#[derive(PartialEq, Properties)]
struct Props {
    lab: Isolation,
}

fn rules(lab: &Isolation, level: Level) -> Rules {
    let Settings { engine, mistake, .. } = lab.settings;
    Rules::of(engine, level, mistake)
}

/// The address of the end of a wrong round at a level.
fn wrong_round(lab: &Isolation, level: Level) -> Option<String> {
    let slug = Isolation::SPEC.card.slug;
    let entry = crate::LABS.iter().find(|it| it.card.slug == slug)?.here()?;
    let value = |(param, value): (&Param, &i64)| match param.key {
        "level" => level as i64,
        "order" => Order::Worst as i64,
        "by-hand" => 0,
        _ => *value,
    };
    let params = PARAMS.iter().zip(lab.params.iter()).map(value).collect();
    let mut run = entry.start(Recipe { params, ..Recipe::default() }).ok()?;
    let is_over = |run: &Run| {
        World::<Isolation>::frame(run.machine(), run.playhead().at)
            .is_none_or(|it| it.state.round.is_over())
    };
    while !is_over(&run) && run.step() {}
    Some(format!("#/lab/{slug}?{}", link::write(PARAMS, &run)))
}

#[component]
fn Orders(Props { lab }: &Props) -> Html {
    let counts = Level::COMPARED.map(|level| orders::count(&lab.program, rules(lab, level)));
    let row = |(level, counts): (&Level, &Counts)| {
        let link = || {
            let name = format!("Show a wrong order at {}", level.words());
            tag!(a, href: wrong_round(lab, *level), "aria-label": name).text("Show")
        };
        let wrong = if counts.wrong > 0 { "c-lost" } else { "c-ok" };
        let others = [counts.refused, counts.deadlocked, counts.waited];
        tag!(tr)
            .child(tag!(th, scope: "row").text(level.words()))
            .child(tag!(td, class: wrong).text(whole(counts.wrong)))
            .children(others.map(|count| tag!(td).text(whole(count))))
            .child(tag!(td).maybe((counts.wrong > 0).then(link)))
    };
    let heads = ["level", "wrong", "aborted", "deadlock", "waits"]
        .map(|it| tag!(th, scope: "col").text(it));
    let table = tag!(table)
        .child(tag!(thead).child(tag!(tr).children(heads).child(tag!(td))))
        .child(tag!(tbody).children(Level::COMPARED.iter().zip(&counts).map(row)));
    let note = note(lab.settings.engine, &counts[3]);
    tag!(section, "aria-labelledby": "all-orders")
        .child(
            tag!(h2, id: "all-orders")
                .text(format!("All {} orders of the statements", whole(counts[0].all))),
        )
        .child(tag!(p, role: "status").text(advice(lab.settings.engine, &counts)))
        .child(table)
        .child(tag!(p, class: "soft").text(note))
        .into()
}

/// The words below the table, with what is special about the counts under snapshot isolation.
fn note(engine: Engine, snapshot: &Counts) -> String {
    let mut note = format!(
        "Each number counts orders, with the engine “{}”. An order is wrong if no serial order gives \
         its results. A deadlock ends with an abort.",
        engine.name()
    );
    if snapshot.wrong_in_real_time > snapshot.wrong {
        note += &format!(
            " At snapshot, {} orders are wrong if real time counts: a transaction that ended before \
             another began must then come first.",
            whole(snapshot.wrong_in_real_time)
        );
    }
    if engine == Engine::Innodb {
        note += " Only MariaDB has the level “snapshot”, as innodb_snapshot_isolation.";
    }
    note
}
