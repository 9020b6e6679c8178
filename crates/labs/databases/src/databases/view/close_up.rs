//! The entries of one page, written as their layout has them.

use super::super::file::{Role, Trace};
use super::super::order::{DISHES, Field, Order, WORDS};
use super::super::question::distinct;
use super::super::store::Store;
use super::super::words::clock;
use lab_kit::measure::numbers::counted;

const MENU: [&str; DISHES] = ["ramen", "pizza", "curry", "salad", "sushi", "tacos", "soup", "cake"];

/// The letters of a line.
const LETTERS: usize = 29;

/// A line of a page, and whether the request needs it.
pub type Line = (String, bool);

/// One page of a store.
pub struct CloseUp {
    pub file: usize,
    pub page: u32,
    /// The role of its file. The runs of an LSM tree have none.
    role: Option<Role>,
    entries: Vec<Order>,
}

impl CloseUp {
    /// The page of a trace that explains most: the first with a needed order, and of an index if there is one.
    pub fn choose(
        store: &Store,
        trace: Option<&Trace>,
        is_needed: &dyn Fn(&Order) -> bool,
    ) -> Option<CloseUp> {
        let is_lit = |file, page| trace.is_none_or(|it| it.turn(file, page).is_some());
        let runs = store.lsm.iter().flat_map(|lsm| &lsm.runs).flat_map(|run| run.pages());
        let of_runs = (0..).zip(runs).filter(|(page, _)| is_lit(0, *page));
        let mut lit: Vec<_> = of_runs
            .map(|(page, it)| CloseUp { file: 0, page, role: None, entries: it.to_vec() })
            .collect();
        for (nth, file) in store.files.iter().enumerate() {
            let pages =
                file.pages().into_iter().map(|it| it.number).filter(|page| is_lit(nth, *page));
            lit.extend(pages.map(|page| CloseUp {
                file: nth,
                page,
                role: Some(file.role),
                entries: file.entries(page),
            }));
        }
        let is_useful = |it: &CloseUp| it.entries.iter().any(is_needed);
        let of_index =
            lit.iter().position(|it| it.role.is_some_and(Role::is_index) && is_useful(it));
        let at = of_index.or_else(|| lit.iter().position(is_useful));
        lit.into_iter().nth(at.unwrap_or(0))
    }

    /// Its title: "11 rows".
    pub fn title(&self) -> String {
        let noun = match self.role {
            Some(Role::Rows | Role::Dishes) => "row",
            Some(Role::Sorted(_)) => "document",
            Some(Role::Buckets) => "pair",
            Some(Role::Column(_)) => "value",
            Some(Role::Edges) => "edge",
            Some(Role::Points) => "point",
            Some(Role::Words | Role::ByCustomer | Role::ByTime | Role::ByCustomerAndTime) => "id",
            Some(Role::Tastes) => "vector",
            Some(Role::Numbered) | None => "order",
        };
        counted(self.entries.len() as u64, noun)
    }

    /// Its heading and at most so many lines, among them the first that is needed.
    pub fn lines(
        &self,
        most: usize,
        is_needed: &dyn Fn(&Order) -> bool,
    ) -> (&'static str, Vec<Line>) {
        let each = |write: &dyn Fn(&Order) -> String| {
            self.entries.iter().map(|it| (write(it), is_needed(it))).collect()
        };
        let id = |it: &Order| it[Field::Id];
        let (head, mut lines): (_, Vec<Line>) = match self.role {
            Some(Role::Rows | Role::Numbered) => ("  id customer time  price", each(&row)),
            Some(Role::Dishes) => {
                ("order dish", each(&|it| format!("{:>5} {}", id(it), value(it, Field::Dishes))))
            }
            Some(Role::Buckets) => {
                ("key        value", each(&|it| format!("order:{:<4} [116 bytes]", id(it))))
            }
            Some(Role::Sorted(_)) => {
                let order = self.entries.iter().find(|it| is_needed(it)).or(self.entries.first());
                ("one of them:", order.map(|it| document(it, is_needed(it))).unwrap_or_default())
            }
            Some(Role::Column(field)) => {
                ("in the order of the ids", self.flowing(field, is_needed))
            }
            Some(Role::Words) => ("the orders with one word", self.flowing(Field::Id, is_needed)),
            Some(Role::ByCustomer | Role::ByCustomerAndTime) => {
                ("customer → order ids", self.grouped(Field::Id, " →", is_needed))
            }
            Some(Role::Edges) => {
                ("customer → friends", self.grouped(Field::Friend, " →", is_needed))
            }
            Some(Role::ByTime) => (
                "time  → order id, price",
                each(&|it| {
                    format!("{} → {}, €{}", value(it, Field::Minute), id(it), it[Field::Price])
                }),
            ),
            Some(Role::Points) => (
                "time  price",
                each(&|it| format!("{} €{}", value(it, Field::Minute), it[Field::Price])),
            ),
            Some(Role::Tastes) => {
                ("  id taste", each(&|it| format!("{:>4} ({})", id(it), value(it, Field::Taste))))
            }
            None => ("customer: one cell per order", self.grouped(Field::Id, ":", is_needed)),
        };
        let first =
            lines.iter().position(|it| it.1).unwrap_or(0).min(lines.len().saturating_sub(most));
        lines.drain(..first);
        lines.truncate(most);
        (head, lines)
    }

    /// The values of a field, as many in a line as fit.
    fn flowing(&self, field: Field, is_needed: &dyn Fn(&Order) -> bool) -> Vec<Line> {
        let gap = if field.bytes() > Field::Id.bytes() { " | " } else { " " };
        flow(self.entries.iter().map(|it| (value(it, field), is_needed(it))), gap, "")
    }

    /// The lines of each customer, with the values of a field in that customer's entries.
    fn grouped(&self, field: Field, sign: &str, is_needed: &dyn Fn(&Order) -> bool) -> Vec<Line> {
        let lines = |customer: u64| {
            let own: Vec<_> = self
                .entries
                .iter()
                .copied()
                .filter(|it| u64::from(it[Field::Customer]) == customer)
                .collect();
            let values = distinct(&own, field).into_iter().map(|it| it.to_string());
            let words = [format!("{customer:>3}{sign}")].into_iter().chain(values);
            let is_needed = own.iter().any(is_needed);
            flow(words.map(|word| (word, is_needed)), " ", "      ")
        };
        distinct(&self.entries, Field::Customer).into_iter().flat_map(lines).collect()
    }
}

/// Words in lines, with a gap between them, and an indent before each further line.
fn flow(words: impl Iterator<Item = Line>, gap: &str, indent: &str) -> Vec<Line> {
    let mut lines: Vec<Line> = Vec::new();
    for (word, is_needed) in words {
        match lines.last_mut() {
            Some(line) if line.0.len() + gap.len() + word.len() <= LETTERS => {
                *line = ([&line.0, gap, &word].concat(), line.1 || is_needed);
            }
            Some(_) => lines.push(([indent, &word].concat(), is_needed)),
            None => lines.push((word, is_needed)),
        }
    }
    lines
}

/// A field of an order in words.
pub fn value(order: &Order, field: Field) -> String {
    let named = |names: &[&str]| {
        let halves = order.pair(field).into_iter().filter(|it| *it > 0);
        halves.map(|it| names[usize::from(it) - 1]).collect::<Vec<_>>().join(", ")
    };
    match field {
        Field::Minute => clock(order[field]),
        Field::Dishes => named(&MENU),
        Field::Note => named(&WORDS),
        Field::Taste => order.pair(field).map(|it| it.to_string()).join(", "),
        _ => order[field].to_string(),
    }
}

fn row(order: &Order) -> String {
    let [id, customer, time, price] =
        [Field::Id, Field::Customer, Field::Minute, Field::Price].map(|it| value(order, it));
    format!("{id:>4} {customer:>8} {time} {price:>5}")
}

fn document(order: &Order, is_needed: bool) -> Vec<Line> {
    let [id, customer, friend, time, price, dishes, note, taste] =
        Field::ALL.map(|it| value(order, it));
    let lines = [
        format!("{{ id: {id}, customer: {customer},"),
        format!("  dishes: [{dishes}],"),
        format!("  price: {price}, time: {time},"),
        format!("  note: \"{note}\","),
        format!("  friend: {friend},"),
        format!("  taste: [{taste}] }}"),
    ];
    lines.map(|line| (line, is_needed)).to_vec()
}
