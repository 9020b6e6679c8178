//! The first steps of *Play*: find an order, and then send a query that no index serves.

use super::file::Role;
use super::model::{ADDED_MAX, Action, Databases, Fact};
use super::order::Field::{Customer, Id};
use super::params::Compare;
use super::question::Topic;
use super::reader::Plan;
use super::shop::{Asked, Grade};
use super::store::Layout;
use super::words;
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Field, Naive, Outcome, Play, Script, Switch, Typed, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("nine-stores"),
    param: "indexes",
    fields: &[Field {
        label: "Order number",
        example: "315",
        typed: Typed::Number,
        buttons: &[
            ("Find order", |id| ask(Topic::Order, id)),
            ("Its customer", |id| ask(Topic::Customer, id)),
        ],
    }],
    switch: Some(Switch {
        param: "compare",
        values: [(Compare::Pair as i64, "Two stores"), (Compare::Stores as i64, "Nine stores")],
    }),
    outcome,
    refusal,
    fault,
    naive: Some(Naive {
        change: "indexes=customer",
        note: "On an SQL store that can look up only an order’s id and its customer.",
    }),
    tested: super::story::TESTED,
    ..Play::NONE
};

fn ask(topic: Topic, id: &str) -> Result<String, String> {
    let text = [topic.name(), ":", id.trim()].concat();
    Action::about(&text).map(|_| text).ok_or("Type an order number from 1 to 9999.".to_owned())
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<Databases>(|_, _| Some(Action::Import));
    }
    script.settle()?;
    script.inject::<Databases>(|_, _| Some(Action::Ask(Topic::Hour)))
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Databases>(machine)?;
    if frame.model.settings.compare == Compare::Trees {
        return Some(
            "The two trees take only batches of writes. Choose “Two stores” to ask for an order."
                .to_owned(),
        );
    }
    let is_full = matches!(action, "write" | "import") && !frame.model.can_write(frame.state);
    is_full.then(|| {
        format!(
            "The stores take {} more at most. Press “Start again”.",
            counted(ADDED_MAX as u64, "order")
        )
    })
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Databases>(machine)?;
    let is_pair = frame.model.settings.compare == Compare::Pair;
    let shown: &[Layout] = if is_pair { &Layout::PAIR } else { Layout::ALL };
    // Only the choice of what the picture shows writes nothing to the log.
    if frame.recent.back().map_or(0, |told| told.step) < frame.step {
        let stores = frame.state.opened.map_or("all nine stores".to_owned(), |it| store(it, shown));
        return Some(Outcome::new(Tone::Plain, &format!("The picture shows {stores}.")));
    }
    let (outcome, title) = match facts(&frame).next()? {
        Fact::Asked(asked) => (answered(asked, shown), words::question(&asked.question)),
        Fact::Written(it) => {
            let id = it.order[Id];
            let [least, most] = extremes(shown, |layout| it.changed[layout as usize].count)
                .map(|(layout, count)| [counted(count, "page"), store(layout, shown)].join(" in "));
            let outcome = match frame.event_queue.is_empty() {
                true => Outcome::new(
                    Tone::Ok,
                    &format!("Order {id} is written. That changed {least}, and {most}."),
                ),
                false => Outcome::pending(&format!(
                    "Order {id} is written. Its customer asks for all their orders."
                )),
            };
            (outcome, format!("New order {id}"))
        }
        Fact::Unknown(id) => {
            let last = frame.state.order_count();
            let text = format!("There is no order {id}. The stores have the orders 1 to {last}.");
            return Some(Outcome::new(Tone::Wait, &text));
        }
        Fact::Batch(_) => return None,
    };
    // Among nine stores, a mark would cover their buttons.
    Some(Outcome { mark: is_pair.then_some(title), ..outcome })
}

/// A store as the picture names it.
fn store(layout: Layout, shown: &[Layout]) -> String {
    match layout {
        Layout::Rows if shown == Layout::PAIR => "the SQL store".to_owned(),
        Layout::KeyValue => "the key-value store".to_owned(),
        _ => ["the store ", layout.title()].concat(),
    }
}

/// The stores with the fewest and the most pages. They are two, also where all counts are equal.
fn extremes(stores: &[Layout], pages: impl Fn(Layout) -> u16) -> [(Layout, u16); 2] {
    let counts = stores.iter().map(|it| (*it, pages(*it)));
    [counts.clone().min_by_key(|it| it.1), counts.max_by_key(|it| it.1)]
        .map(|it| it.expect("a store is shown"))
}

fn answered(asked: &Asked, shown: &[Layout]) -> Outcome {
    let (about, topic) = (asked.question.about, asked.question.topic);
    let truth = words::answer(topic, &asked.truth);
    let found = match topic {
        Topic::Order if asked.wrong().next().is_some() => format!("Order {} exists", about[Id]),
        Topic::Order => format!("Order {} is found", about[Id]),
        Topic::Customer => {
            format!("Order {} is from customer {}, who has {truth}", about[Id], about[Customer])
        }
        _ => format!("{}: {truth}", words::question(&asked.question)),
    };
    let mut stores = shown.iter().chain(Layout::ALL).copied();
    if let Some(wrong) = stores.find(|it| asked.grade(*it) == Grade::Wrong) {
        let reply = asked.reply(wrong);
        let cause = match reply.plan {
            Plan::Only(_) | Plan::Through(_) => "a write has skipped its index",
            _ => "its read skips some orders",
        };
        let given = Some(words::answer(topic, &reply.answer)).filter(|it| *it != truth);
        let given = given.unwrap_or("wrongly".to_owned());
        return Outcome::new(
            Tone::Lost,
            &format!("{found}. But {} answers {given}: {cause}.", store(wrong, shown)),
        );
    }
    if topic == Topic::Hour {
        let reply = asked.reply(Layout::Rows);
        let (pages, rows) = (counted(reply.trace.count, "page"), store(Layout::Rows, shown));
        let (tone, how) = match reply.plan {
            Plan::Scan => (Tone::Lost, "its whole table. This full scan grows with every order"),
            Plan::Only(Role::ByCustomerAndTime) => {
                (Tone::Lost, "its whole index. That scan still grows with every order")
            }
            _ => (Tone::Ok, "only that hour’s part of its time index"),
        };
        return Outcome::new(
            tone,
            &format!("{found}. For that one hour, {rows} read {pages}: {how}."),
        );
    }
    let [least, most] = extremes(shown, |it| asked.reply(it).trace.count).map(|(layout, count)| {
        let plan = words::plan(asked.reply(layout).plan);
        format!("{} in {} ({plan})", counted(count, "page"), store(layout, shown))
    });
    Outcome::new(Tone::Ok, &format!("{found}. The query read {least}, and {most}."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{pressed, sentence};
    use lab_kit::testing::entry;

    fn after(presses: &[&str]) -> String {
        sentence::<Databases>("by-hand", presses)
    }

    #[test]
    fn the_key_value_store_wins_by_key_and_scans_for_a_customer() {
        assert_eq!(
            after(&["order:315"]),
            "Order 315 is found. The query read 1 page in the key-value store (a lookup by key), \
             and 2 pages in the SQL store (a join of two tables)."
        );
        let customer = after(&["customer:315"]);
        assert!(customer.ends_with("99 pages in the key-value store (a full scan)."), "{customer}");
    }

    #[test]
    fn an_order_is_found_only_after_it_is_written() {
        assert_eq!(
            after(&["order:513"]),
            "There is no order 513. The stores have the orders 1 to 512."
        );
        assert!(after(&["write", "order:513"]).starts_with("Order 513 is found."));
    }

    #[test]
    fn opening_a_store_has_its_own_sentence() {
        let text = sentence::<Databases>("by-hand&compare=stores", &["order:315", "open-all"]);
        assert_eq!(text, "The picture shows all nine stores.");
    }

    #[test]
    fn an_index_that_begins_with_the_customer_finds_a_customer_but_no_hour() {
        let after = |press| sentence::<Databases>("by-hand&indexes=customer-then-time", &[press]);
        assert!(after("customer:315").contains("in the SQL store (index, then orders)"));
        assert!(after("break").contains("its whole index"));
    }

    #[test]
    fn an_import_makes_the_index_miss_an_order() {
        assert_eq!(
            after(&["order:315", "import"]),
            "Order 513 is from customer 3, who has 6 orders. \
             But the SQL store answers 5 orders: a write has skipped its index."
        );
    }

    #[test]
    fn only_the_store_with_an_index_misses_an_imported_order() {
        let (run, _) = pressed(entry::<Databases>(), "by-hand", &["import"]);
        let latest = &frame::<Databases>(run.machine()).unwrap().state.latest.0;
        let Some(Fact::Asked(asked)) = latest else { panic!("{latest:?}") };
        assert_eq!(Layout::PAIR.map(|it| asked.missing(it)), [vec![513], vec![]]);
    }
}
