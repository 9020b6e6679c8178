//! The tables that take long to compute, kept for the next plan. Reruns of a design mostly need the same ones.

use std::cell::RefCell;
use std::rc::Rc;

/// The most tables that a thread keeps, and the most numbers in all of them: 8 MB.
const TABLES_MAX: usize = 32;
const NUMBERS_MAX: usize = 2_000_000;

pub type Numbers = Rc<Vec<u32>>;

/// The thing that a table holds.
#[derive(Clone, Copy, PartialEq)]
pub enum Subject {
    ZipfSums,
    ZipfGuide,
    WarmCache,
}

struct Entry {
    subject: Subject,
    inputs: Vec<u64>,
    numbers: Numbers,
}

thread_local! {
    /// The oldest first.
    static KEPT: RefCell<Vec<Entry>> = const { RefCell::new(Vec::new()) };
}

/// The result of `compute`, which must depend on nothing but the `inputs`.
pub fn recall(subject: Subject, inputs: &[u64], compute: &dyn Fn() -> Vec<u32>) -> Numbers {
    let is_sought = |entry: &&Entry| entry.subject == subject && entry.inputs == inputs;
    if let Some(numbers) =
        KEPT.with_borrow(|kept| Some(kept.iter().find(is_sought)?.numbers.clone()))
    {
        return numbers;
    }
    let numbers = Rc::new(compute());
    KEPT.with_borrow_mut(|kept| {
        kept.push(Entry { subject, inputs: inputs.to_vec(), numbers: numbers.clone() });
        while kept.len() > TABLES_MAX
            || kept.iter().map(|entry| entry.numbers.capacity()).sum::<usize>() > NUMBERS_MAX
        {
            kept.remove(0);
        }
    });
    numbers
}
