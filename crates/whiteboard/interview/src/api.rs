//! Step 3: the candidate picks the entities, and then what each call reads and writes.

use super::form::{Form, mark, note, side};
use design_interview::api::{Access, Use, on_board, promise};
use design_interview::attempt::Step;
use design_interview::problem::{Call, Entity};
use widgets::tag;
use widgets::tag::Tag;

pub fn draw(form: Form<'_>) -> Tag {
    let (problem, choices) = (form.problem, &form.attempt.api);
    // The order of the file might give the answer away.
    let mut entities: Vec<_> = problem.entities.iter().collect();
    entities.sort_unstable_by_key(|entity| &entity.name);
    let calls = choices.are_entities_checked.then(|| {
        tag!(div, id: "mock-calls", tabindex: "-1")
            .child(tag!(h2).text("What does each call read and write?"))
            .children(problem.calls.iter().map(|call| call_row(form, call)))
    });
    let work = tag!(div)
        .child(
            tag!(h2, id: "mock-entities", tabindex: "-1")
                .text("Which entities does the system need?"),
        )
        .child(
            tag!(ul, class: "mock-entities")
                .children(entities.into_iter().map(|entity| entity_card(form, entity))),
        )
        .maybe(calls);
    form.layout(
        "Name the entities and the API",
        "An entity is a kind of record. Press all that apply. Your first answer counts.",
    )
    .maybe((!choices.are_entities_checked).then(|| features(form)))
    .child(work)
    .maybe(choices.are_entities_checked.then(|| board_contents(form)))
    .child(tag!(div, class: "mock-foot").child(next_button(form)))
}

/// Checks the choices, or leads to the first call that has none.
fn next_button(form: Form<'_>) -> Tag {
    let choices = &form.attempt.api;
    let is_open = |call: &&Call| choices.uses.iter().all(|Use(flow, ..)| *flow != call.flow);
    if !choices.are_entities_checked {
        let check = form.edit_and_focus(Some("#mock-entities".to_owned()), |attempt, _| {
            attempt.api.are_entities_checked = true
        });
        tag!(button, class: "mock-next go", disabled: choices.entities.is_empty())
            .clicked(check)
            .text("Check the entities")
    } else if choices.are_calls_checked {
        form.next(Step::Design, true)
    } else if let Some(call) = form.problem.calls.iter().find(is_open) {
        let show = form.edit_and_focus(Some(format!("#mock-call-{} button", call.flow)), |_, _| ());
        tag!(button, class: "mock-next").clicked(show).text(["Next: ", &call.signature].concat())
    } else {
        let check = form.edit_and_focus(Some("#mock-calls".to_owned()), |attempt, _| {
            attempt.api.are_calls_checked = true
        });
        tag!(button, class: "mock-next go").clicked(check).text("Check the calls")
    }
}

fn toggle<T: PartialEq>(chosen: &mut Vec<T>, choice: T) {
    match chosen.iter().position(|other| *other == choice) {
        Some(position) => drop(chosen.remove(position)),
        None => chosen.push(choice),
    }
}

fn choice(is_chosen: bool, is_final: bool) -> Tag {
    tag!(button, class: "mock-choice", "aria-pressed": is_chosen.to_string(), disabled: is_final)
}

fn entity_card(form: Form<'_>, entity: &Entity) -> Tag {
    let (choices, key) = (&form.attempt.api, entity.key.clone());
    let button = choice(choices.entities.contains(&key), choices.are_entities_checked)
        .clicked(form.edit(move |attempt, _| toggle(&mut attempt.api.entities, key)))
        .child(tag!(b).text(entity.name.clone()))
        .child(tag!(span, class: "mock-note").text(entity.fields.clone()));
    let verdict = match (entity.is_optional, entity.data.is_empty()) {
        (true, _) => "Fine either way. ",
        (false, true) => "Not needed. ",
        (false, false) if !choices.is_right(entity) => "Missing. ",
        (false, false) => "Needed. ",
    };
    let reason = || {
        tag!(p)
            .child(mark(choices.is_right(entity)))
            .child(tag!(b).text(verdict))
            .text(entity.why.clone())
    };
    tag!(li).child(button).maybe(choices.are_entities_checked.then(reason))
}

fn call_row(form: Form<'_>, call: &Call) -> Tag {
    let choices = &form.attempt.api;
    let group = |access: Access| {
        let buttons = on_board(form.problem).map(|entity| {
            let used = Use(call.flow.clone(), access, entity.key.clone());
            choice(choices.uses.contains(&used), choices.are_calls_checked)
                .clicked(form.edit(move |attempt, _| toggle(&mut attempt.api.uses, used)))
                .text(entity.name.clone())
        });
        tag!(div, role: "group", "aria-label": [&call.signature, " ", access.verb()].concat())
            .child(tag!(span, class: "mock-note").text(access.verb()))
            .child(tag!(div, class: "row").children(buttons))
    };
    let verdict = choices.are_calls_checked.then(|| {
        let corrections = choices.corrections(form.problem, call).join(" ");
        let is_right = corrections.is_empty();
        tag!(p).child(mark(is_right)).text(if is_right {
            "That works.".to_owned()
        } else {
            corrections
        })
    });
    tag!(div, class: "mock-line", id: format!("mock-call-{}", call.flow))
        .child(
            tag!(p)
                .child(tag!(code).text(call.signature.clone()))
                .text(" ")
                .child(tag!(span, class: "mock-note").text(call.does.clone())),
        )
        .child(tag!(div, class: "mock-uses").children(Access::ALL.map(group)))
        .maybe(verdict)
}

fn features(form: Form<'_>) -> Tag {
    let calls = form.problem.calls.iter().map(|call| tag!(li).text(call.does.clone()));
    side("What the system does").child(tag!(ul, class: "mock-notes").children(calls))
}

/// The names that the checked entities and calls have on the board.
fn board_contents(Form { problem, attempt, .. }: Form<'_>) -> Tag {
    let row = |from: &str, kind, name: String| {
        tag!(li).text([from, " → ", kind].concat()).child(tag!(code).text(name))
    };
    let data = on_board(problem);
    let flows =
        problem.calls.iter().zip(&problem.design.flows).filter(|_| attempt.api.are_calls_checked);
    let rows = tag!(ul, class: "mock-notes")
        .children(data.map(|entity| row(&entity.name, "data ", entity.data.join(", "))))
        .children(flows.map(|(call, flow)| {
            row(&call.signature, "flow ", flow.name.clone()).child(note(promise(flow)))
        }));
    side("On your board")
        .child(note("The corrected entities become its data, and the calls its flows."))
        .child(rows)
}
