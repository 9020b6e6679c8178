//! Scenarios, and properties against a plain list of orders.

mod against_prototype;
mod lesson_claims;

use super::Databases;
use super::file::{File, Role};
use super::metrics::lsm_amplification;
use super::model::Fact;
use super::order::{Field, ORDERS_PER_PAGE, Order};
use super::params::{Compaction, Indexes, Mistake, Settings};
use super::properties::SAME;
use super::question::{Answer, Question, Topic};
use super::reader::{self, Plan};
use super::shop::{Grade, Shop};
use super::store::{Layout, Store};
use super::trees::{B_TREE, LSM_TREE, Trees};
use super::words::error;
use kernel::rng::{below, keyed};
use lab_kit::guide::Go::{Do, InjectFault, Rest};
use lab_kit::testing::{Driver, broken};
use std::collections::BTreeSet;
use std::rc::Rc;

const LAB: Driver<Databases> = Driver::NEW;

fn settings(scene: &str) -> Settings {
    Settings::read(&LAB.recipe(scene).params)
}

fn loaded(settings: &Settings) -> Trees {
    let mut trees = Trees::new(settings);
    while trees.orders.len() < settings.orders.into() {
        let position =
            below(keyed(0, 0, 0, trees.orders.len() as u64), trees.next_count(settings) as u64);
        assert_eq!(trees.batch(settings, position as usize).wrong, None);
    }
    trees
}

/// The answer to a question, written without the code of the lab.
fn oracle(Question { topic, about }: Question, orders: &[Order]) -> Answer {
    use Field::*;
    let numbers = |set: BTreeSet<u16>| Answer::Numbers(set.into_iter().map(u64::from).collect());
    let of = |customer| orders.iter().filter(move |it| it[Customer] == customer);
    let sales = |minutes: std::ops::Range<u16>| {
        Answer::Sum(
            orders
                .iter()
                .filter(|it| minutes.contains(&it[Minute]))
                .map(|it| u32::from(it[Price]))
                .sum(),
        )
    };
    match topic {
        Topic::Order => Answer::Orders(vec![about]),
        Topic::Customer => {
            Answer::Orders(of(about[Customer]).map(|it| it.with(Dishes, 0)).collect())
        }
        Topic::Sum => sales(0..u16::MAX),
        Topic::Hour => {
            let start = about[Minute] - about[Minute] % 60;
            sales(start..start + 60)
        }
        Topic::Friends => numbers(
            of(about[Customer]).flat_map(|it| of(it[Friend])).map(|it| it[Friend]).collect(),
        ),
        Topic::Word => {
            let word = about[Note] / 256;
            numbers(
                orders
                    .iter()
                    .filter(|it| it[Note] / 256 == word || it[Note] % 256 == word)
                    .map(|it| it[Id])
                    .collect(),
            )
        }
        Topic::Similar => {
            let point = |it: &Order| (i32::from(it[Taste] / 256), i32::from(it[Taste] % 256));
            let distance = |it| {
                (point(it).0 - point(&about).0).pow(2) + (point(it).1 - point(&about).1).pow(2)
            };
            let others: BTreeSet<_> =
                orders.iter().filter(|it| **it != about).map(|it| (distance(it), it[Id])).collect();
            numbers(others.into_iter().take(5).map(|it| it.1).collect())
        }
    }
}

#[test]
fn the_law_breaks_exactly_when_an_answer_differs_from_the_oracle() {
    let mut caught = BTreeSet::new();
    for seed in 0..48 {
        let pick = |nth, bound| below(keyed(seed, nth, 0, 0), bound) as u16;
        let settings = Settings {
            orders: 16 + pick(0, 150),
            per_customer: 2 + pick(1, 5).pow(3),
            indexes: Indexes::ALL[usize::from(pick(2, 6))],
            compaction: Compaction::ALL[usize::from(pick(3, 2))],
            memory: 1 + pick(4, 3),
            ratio: 2 + pick(5, 3),
            mistake: Mistake::ALL[seed as usize % 4],
            ..settings("nine-stores")
        };
        let mut shop = Shop::new(&settings);
        for nth in 0..35 {
            shop.write(&settings, pick(10 + nth, 2) as u8);
            let about = shop.orders[shop.orders.len() - 1 - usize::from(pick(50 + nth, 16))];
            let question = Question { topic: Topic::ALL[nth as usize % 7], about };
            let (asked, truth) = (shop.ask(&settings, question), oracle(question, &shop.orders));
            // A vector index owes the answer of an index that was built from all orders without a mistake.
            let sound = Settings { mistake: Mistake::None, ..settings.clone() };
            let is_wrong = asked.replies.iter().any(|it| {
                if it.plan != Plan::Only(Role::Tastes) {
                    return it.answer != truth;
                }
                let mut store = Store::new(&sound, Layout::Vectors);
                shop.orders
                    .iter()
                    .for_each(|order| store.write(&sound, *order, &mut Default::default()));
                it.answer != reader::ask(&sound, &store, &question).answer
            });
            assert_eq!(asked.truth, truth);
            assert_eq!(
                error(&Fact::Asked(Rc::new(asked))).is_some(),
                is_wrong,
                "{settings:?} {question:?}"
            );
            caught.extend(is_wrong.then_some(settings.mistake));
        }
    }
    assert!(caught.iter().eq(&Mistake::ALL[1..]), "{caught:?}");
}

#[test]
fn each_order_of_an_answer_is_on_a_counted_page() {
    let settings = settings("nine-stores");
    let shop = Shop::new(&settings);
    for &topic in Topic::ALL {
        let asked = shop.ask(&settings, Question { topic, about: shop.orders[300] });
        for &layout in Layout::ALL.iter().filter(|it| asked.grade(**it) == Grade::Right) {
            let (store, trace) = (&shop.stores[layout as usize], &asked.reply(layout).trace);
            let runs = store.lsm.iter().flat_map(|lsm| &lsm.runs).flat_map(|run| run.pages());
            let mut pages: Vec<_> =
                (0..).zip(runs).map(|(page, entries)| (0, page, entries.to_vec())).collect();
            for (nth, file) in store.files.iter().enumerate() {
                pages.extend(
                    file.pages().iter().map(|page| (nth, page.number, file.entries(page.number))),
                );
            }
            pages.retain(|(file, page, _)| trace.turn(*file, *page).is_some());
            assert_eq!(pages.len(), usize::from(trace.count));
            let seen: BTreeSet<_> =
                pages.iter().flat_map(|it| &it.2).map(|it| it[Field::Id]).collect();
            let matches = asked.question.matches(&shop.orders);
            assert!(matches.iter().all(|it| seen.contains(&it[Field::Id])), "{layout:?} {topic:?}");
        }
    }
}

#[test]
fn whole_orders_take_the_same_room_in_every_store() {
    for role in [Role::Sorted(Field::Id), Role::Buckets, Role::Numbered] {
        assert_eq!(File::new(role).capacity, ORDERS_PER_PAGE);
    }
}

#[test]
fn a_vector_index_that_reads_all_cells_is_exact() {
    let recall = |scene| Databases::new(settings(scene)).ranking().recall;
    assert_eq!(recall("orders=200&probes=9"), 1.0);
    assert!(recall("orders=200&probes=1") < 0.9);
}

#[test]
fn the_mix_decides_the_ranking() {
    use Layout::*;
    for (scene, first) in [
        ("nine-stores", [Documents, Rows]),
        ("shop", [Documents, Rows]),
        ("shop&indexes=none", [Columns, Graph]),
        ("reports", [Columns, TimeSeries]),
        ("feed", [WideColumns, Documents]),
    ] {
        let lab = Databases::new(settings(scene));
        assert_eq!([0, 1].map(|rank| lab.ranking().stores[rank].layout), first, "{scene}");
    }
}

#[test]
fn the_ranking_is_fair_to_equal_stores_and_to_a_large_memory() {
    let rank = |scene: &str, layout| {
        let lab = Databases::new(settings(scene));
        lab.ranking().rank(&lab.settings, layout)
    };
    for scene in ["reports&memory=65", "reports&orders=63", "shop&memory=128"] {
        assert!(rank(scene, Layout::WideColumns) > 3, "{scene}");
    }
    let ids = "reports&mix-sum=0&mix-hour=0&mix-write=0";
    for layout in [Layout::KeyValue, Layout::Documents, Layout::TimeSeries] {
        assert_eq!(rank(ids, layout), 1, "{layout:?}");
    }
    assert!(rank("feed", Layout::Rows) < rank("feed&indexes=all", Layout::Rows));
}

#[test]
fn write_amplification_equals_its_closed_form() {
    for &compaction in Compaction::ALL {
        for (ratio, memtables) in
            [2, 3, 4, 10].into_iter().flat_map(|it| [2, 7, 16, 27, 41].map(|count| (it, count)))
        {
            let settings = Settings {
                compaction,
                ratio,
                memory: 1,
                orders: 8 * memtables,
                ..settings("two-trees")
            };
            let measured = loaded(&settings).amplification(LSM_TREE);
            assert_eq!(Some(measured), lsm_amplification(&settings));
            let (levels, divisor) =
                (memtables.ilog(ratio), if compaction == Compaction::Leveled { 2 } else { ratio });
            if ratio.pow(levels) == memtables {
                let short = 1.0 + f64::from(levels) * f64::from(ratio - 1) / f64::from(divisor);
                assert!((measured - short).abs() < 1e-9, "{settings:?}");
            }
        }
    }
}

#[test]
fn a_b_tree_writes_little_with_ascending_keys_or_enough_memory() {
    let written = |scene| loaded(&settings(scene)).stores[B_TREE].pages_written();
    assert_eq!(
        ["two-trees", "two-trees&memory=256", "ascending-keys&memory=2"].map(written),
        [505, 98, 72]
    );
}

#[test]
fn bloom_filters_and_leveled_compaction_save_reads() {
    let pages = |scene| loaded(&settings(scene)).pages_per_read(LSM_TREE);
    assert!(pages("two-trees") < pages("two-trees&compaction=tiered"));
    assert!(
        pages("two-trees&compaction=tiered") < pages("two-trees&compaction=tiered&filters=off")
    );
}

#[test]
fn an_import_past_the_indexes_breaks_the_law_and_a_write_does_not() {
    assert_eq!(broken(&LAB.play("requests=0", &[InjectFault, Rest])), [SAME]);
    assert!(broken(&LAB.play("requests=0", &[Do("write"), Do("ask-customer")])).is_empty());
    LAB.assert_inputs_in_time();
}
