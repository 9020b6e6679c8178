//! How an outage plays, as text and as JSON.

use labs::on_call::CaseReport;
use serde_json::{Value, json};

pub fn text(case: &CaseReport, seeds: usize) -> String {
    let mut text = "\nas an outage to play, the incidents that are mitigated:\n".to_owned();
    for (way, wins, is_fair) in &case.ways {
        text +=
            &format!("  {wins} of {seeds}  {way}{}\n", if *is_fair { "" } else { "  (NOT FAIR)" });
    }
    text.extend(case.orders.map(|(wins, all)| {
        format!("  {wins} of {all}  all orders of up to three actions, under each seed\n")
    }));
    format!("{text}\n{}\n", case.link)
}

pub fn json(case: &CaseReport) -> Value {
    let ways = case
        .ways
        .iter()
        .map(|(way, wins, is_fair)| json!({ "way": way, "wins": wins, "fair": is_fair }));
    let orders = case.orders.map(|(wins, all)| json!({ "wins": wins, "shifts": all }));
    json!({ "ways": Vec::from_iter(ways), "orders": orders, "link": case.link })
}
