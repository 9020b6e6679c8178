//! How an outage plays, as text and as JSON.

use labs_on_call::CaseReport;
use serde_json::{Value, json};

pub fn text(case: &CaseReport, seeds: usize) -> String {
    let mut text = "\nas an outage to play, the incidents that are mitigated:\n".to_owned();
    for (way, wins, is_fair) in case.ways.iter().chain(&case.blanket_ways) {
        text +=
            &format!("  {wins} of {seeds}  {way}{}\n", if *is_fair { "" } else { "  (NOT FAIR)" });
    }
    text.extend(case.orders.map(|(wins, all)| {
        format!("  {wins} of {all}  all orders of up to three actions, under each seed\n")
    }));
    text.extend(
        case.random
            .map(|(wins, all)| format!("  {wins} of {all}  random plays of three actions\n")),
    );
    format!("{text}\n{}\n", case.link)
}

pub fn json(case: &CaseReport) -> Value {
    let ways = |ways: &[(String, usize, bool)]| {
        Vec::from_iter(
            ways.iter()
                .map(|(way, wins, is_fair)| json!({ "way": way, "wins": wins, "fair": is_fair })),
        )
    };
    let share = |(wins, all): (usize, usize)| json!({ "wins": wins, "shifts": all });
    json!({
        "ways": ways(&case.ways),
        "orders": case.orders.map(share),
        "verbs": { "ways": ways(&case.blanket_ways), "random": case.random.map(share) },
        "link": case.link,
    })
}
