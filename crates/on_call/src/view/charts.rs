//! Which charts each act shows.

use super::session::Session;
use crate::address::Act;
use design::Kind;
use design_sim::case::{Ending, SECOND, Stop};
use design_sim::gauges::timeline::Quantity;
use design_sim::system::events::Fact;
use kernel::Tone;
use labs_whiteboard::for_on_call::strips::{Line, Row, Strips};

/// The runs of a review, in its order.
const COMPARED: [(&str, Tone); 3] =
    [("you ", Tone::Plain), ("no action ", Tone::Lost), ("operators ", Tone::Lock)];

/// A narrow chart names an action by its key, and a wide one as its button does.
pub fn strips(session: &Session, is_wide: bool) -> Strips {
    let (shift, act) = (&session.shown().shift, session.address.act);
    let (timeline, end) = (&shift.state.gauges.0.timeline, shift.model.plan.last_request);
    let rows = match &session.review {
        Some(review) => review.compared().map(|it| compared(session, it)).unwrap_or_default(),
        None => {
            let own = quantities(session)
                .into_iter()
                .map(|(title, it)| Row::of(&shift.model, title, timeline, it));
            [Row::answers(timeline)].into_iter().chain(own).collect()
        }
    };
    let said = timeline.marks.iter().map(|(at, fact)| (*at, shift.model.fact_words(*fact)));
    let faults = said.filter(|it| {
        it.1.tone != Tone::Ok && shift.model.plan.outages.iter().any(|fault| fault.at == it.0)
    });
    let marks = if act == Act::Prevent {
        faults.map(|(at, it)| (at, it.tone, it.text)).collect()
    } else {
        marks(session, is_wide)
    };
    Strips {
        rows,
        room: if act == Act::Review { 2 } else { 4 },
        marks,
        now: shift.now(),
        last_request: end,
        end,
        has_buttons: act == Act::Stop,
        placeholder: "Simulating…",
    }
}

/// Those of the chosen thing, or else those that the case names.
fn quantities(session: &Session) -> Vec<(String, Quantity)> {
    let model = &session.case().model;
    let (name, all) = match session.chosen {
        None if session.case().charts.is_empty() => {
            ("all", vec![Quantity::Waiting(None), Quantity::P99(None)])
        }
        None => return session.case().charts.clone(),
        Some(Stop::Flow(id)) => (model.flow_name(id), vec![Quantity::P99(Some(id))]),
        Some(Stop::Part(id)) => {
            let (calls, waiting) = (Quantity::Calls(id), Quantity::Waiting(Some(id)));
            (
                model.part_name(id),
                match model.plan.site(id).kind {
                    Kind::Outside | Kind::Blobs => vec![calls],
                    Kind::Cache => vec![calls, Quantity::HitRatio(id), Quantity::Machines(id)],
                    Kind::Queue => vec![calls, waiting],
                    Kind::Gateway => vec![calls, Quantity::Connections(id)],
                    _ if model.plan.site(id).autoscale > 0 => {
                        vec![Quantity::Machines(id), waiting, Quantity::Busy(id)]
                    }
                    _ => vec![calls, waiting, Quantity::Busy(id)],
                },
            )
        }
    };
    all.into_iter().map(|it| (format!("{name}: {}", it.name()), it)).collect()
}

fn compared(session: &Session, endings: &[Ending; 3]) -> Vec<Row> {
    // A run without moves would hide that of no action.
    let has_moves = [!session.address.moves.is_empty(), true, !session.case().operators.is_empty()];
    let runs = endings.iter().zip(COMPARED).zip(has_moves).filter(|it| it.1).map(|it| it.0);
    let row = |(title, quantity)| {
        let lines =
            runs.clone().map(|(it, (name, tone))| Line::of(&it.timeline, quantity, tone, name));
        Row::new(title, lines.collect())
    };
    [(Quantity::Answered.name().to_owned(), Quantity::Answered)]
        .into_iter()
        .chain(quantities(session))
        .take(2)
        .map(row)
        .collect()
}

fn marks(session: &Session, is_wide: bool) -> Vec<(u64, Tone, String)> {
    let case = session.case();
    let name = |action| match is_wide {
        true => case.button(action).to_owned(),
        false => ["you: ", case.action_name(action)].concat(),
    };
    let moves = session.address.moves.iter().map(|it| (it.at, Tone::Plain, name(it.action)));
    let deadline = case
        .deadline()
        .filter(|it| *it <= case.seconds())
        .map(|it| (it, Tone::Lost, "deadline".to_owned()));
    let all =
        [(case.alert, Tone::Wait, "alert".to_owned())].into_iter().chain(moves).chain(deadline);
    // An operator's log has what probes and autoscalers do. The first of each stands for the others.
    let shift = &session.playback.shift;
    let kinds: [fn(&Fact) -> bool; 2] =
        [|it| matches!(it, Fact::Probed(_, false)), |it| matches!(it, Fact::Scaled(..))];
    let logged =
        kinds.into_iter().filter(|_| session.address.act == Act::Stop).filter_map(|is_so| {
            let (at, fact) = shift.state.gauges.0.timeline.marks.iter().find(|it| is_so(&it.1))?;
            Some((*at, Tone::Wait, shift.model.fact_words(*fact).text))
        });
    all.map(|(at, tone, text)| (u64::from(at) * SECOND, tone, text)).chain(logged).collect()
}
