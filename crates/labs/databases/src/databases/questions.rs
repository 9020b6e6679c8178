//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "same-answer",
        "Can an index or a layout give another answer than a full scan?",
        "Each exact store answers as a full scan does",
    )
    .of("23 orders, up to 3 new ones, and every query about each", "")
    .with_budgets("new orders=3")
    .with_fixes(&[
        Fix::new("Each write also updates the indexes", "mistake=forgotten-index")
            .between("If writes update the indexes", "If a write skips an index"),
        Fix::new("A read of an LSM tree includes the memtable", "mistake=skipped-memtable")
            .between("If reads include the memtable", "If reads skip the memtable"),
        Fix::new("A merged run gets a new Bloom filter", "mistake=stale-filter")
            .between("With a new Bloom filter", "With a stale Bloom filter"),
    ])
    .with_caveat(
        "A vector index is not exact. \
         It is compared only with a scan of the cells that it reads.",
    ),
    CheckQuestion::new(
        "vectors",
        "Can a vector index miss one of the five most similar orders?",
        "The vector index misses a similar order",
    )
    .of("23 orders and up to one new one, in 9 cells", "")
    .with_budgets("new orders=1")
    .with_fixes(&[Fix::new("The search reads all 9 cells, not the nearest 2", "probes=9")
        .between("With all 9 cells probed", "With 2 cells probed")]),
    CheckQuestion::new(
        "costly-index",
        "Can a query by an index read more pages than a full scan?",
        "An index reads more pages than a scan",
    )
    .of("23 orders of two customers", "per-customer=256")
    .with_caveat("It happens when many rows match. A real planner would then choose the scan."),
];

/// A scene whose mix has only the questions that these further values give a weight.
macro_rules! only {
    ($values:literal) => {
        concat!(
            "mix-order=0&mix-customer=0&mix-sum=0&mix-hour=0&mix-friends=0&mix-word=0&\
             mix-similar=0&mix-write=0&",
            $values
        )
    };
}

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "rows-or-columns",
        "Do rows or columns read fewer pages?",
        "With lookups alone, {least at 0} do: {there} pages a request. \
         With 100 sums for 100 lookups, {least at 100} do: {there} pages.",
    )
    .of(
        "256 orders, lookups of one order, and sums of all prices",
        only!("mix-order=100&orders=256&indexes=none&requests=30"),
    )
    .across("sums for every 100 lookups", "mix-sum=0,10,25,50,75,100")
    .showing(
        Quantity::new("Pages read per request", ""),
        &[
            Curve::new("rows", "", Metric("rows_pages")),
            Curve::new("columns", "", Metric("columns_pages")),
        ],
    )
    .with_seeds(30)
    .with_caveat("Pages are not time. Caches and compression are left out."),
    ManyQuestion::new(
        "index",
        "How many pages does an index save as a table grows?",
        "Among 1,024 orders, a scan for one customer reads {a at 1024} pages. \
         With an index, the query reads {b at 1024}.",
    )
    .of(
        "a table of rows, and customers with 8 orders on average",
        only!("mix-customer=10&requests=3"),
    )
    .across("orders in the table", "orders=64,128,256,512,1024")
    .showing(
        Quantity::new("Pages read for the orders of one customer", ""),
        &[
            Curve::new("scan", "indexes=none", Metric("rows_pages")),
            Curve::new("index", "", Metric("rows_pages")),
        ],
    )
    .with_seeds(30)
    .with_caveat(
        "Each write must also update the index. \
         Its inner pages are in memory, and cost nothing.",
    ),
    ManyQuestion::new(
        "probes",
        "How many cells must a vector index read to find the similar orders?",
        "With one cell it finds {a at 1} of them. \
         It needs {where a above 0.95} cells to find over 95 %.",
    )
    .of("256 orders in 36 cells", only!("mix-similar=10&orders=256&cells-per-side=6&requests=8"))
    .across("cells that a search reads", "probes=1,2,3,4,6")
    .showing(
        Quantity::new("Recall: share of the five nearest found", "%").times(0.01),
        &[Curve::new("vector index", "", Metric("found"))],
    )
    .with_seeds(30)
    .with_caveat("These vectors have two numbers. Real ones have hundreds, and need more cells."),
];
