//! Indexing and ranked queries beside SQLite's FTS5, in one run: `faultline` is ours.
//!
//! Both get 5,000 and 50,000 texts of 20 to 180 words, drawn from 100,000 words by Zipf's law. Both keep positions
//! and lengths but no text, end with one segment, and return the ten best hits by the same formula. The group
//! “count” ranks nothing: most of FTS5's time for a ranked query goes into scoring and ordering. `faultline merged`
//! flushes every 2,500 texts, and then merges. All words are ASCII and unstemmed, and no text is deleted.
//!
//! FTS5 is at its best: in memory, contentless, with its fastest tokenizer, a write buffer that holds everything, one
//! transaction and prepared statements. It can order by `rank` or by `bm25()`, and both are measured. Its time
//! includes SQLite's virtual machine and pages, which also give it transactions and files. Ours has neither.

use std::hint::black_box;
use std::time::Duration;

use criterion::{
    BenchmarkId, Criterion, SamplingMode, Throughput, criterion_group, criterion_main,
};
use kernel::rng;
use rusqlite::{Connection, Statement};
use text_index::{Buffer, DocId, Form, Formula, Query, Ranking, Search, Segment, Unicode};

const SIZES: [usize; 2] = [5_000, 50_000];
const FLUSH: usize = 2_500;
const WORDS: usize = 100_000;
const ANALYZER: Unicode = Unicode(Form::LowerCase);

/// The word of a rank. Common words are short.
fn word(rank: usize) -> String {
    let (mut word, mut rest) = (String::new(), rank + 1);
    while rest > 0 {
        word.extend([b"bdfghklmnprst"[rest % 13], b"aeiou"[rest / 13 % 5]].map(char::from));
        rest /= 65;
    }
    word
}

fn texts(count: usize) -> Vec<String> {
    let sum = |sum: &mut f64, rank: usize| {
        *sum += 1.0 / rank as f64;
        Some(*sum)
    };
    let sums: Vec<f64> = (1..=WORDS).scan(0.0, sum).collect();
    let text = |text: u64| {
        let drawn = |nth| rng::keyed(1, 0, text, nth) as f64 / u64::MAX as f64 * sums[WORDS - 1];
        let words = (0..20 + rng::keyed(1, 1, text, 0) % 161).map(drawn);
        words.map(|drawn| word(sums.partition_point(|sum| *sum < drawn)) + " ").collect()
    };
    (0..count as u64).map(text).collect()
}

fn our_index(texts: &[String]) -> Segment {
    let mut buffer = Buffer::default();
    (0..).zip(texts).for_each(|(id, text)| buffer.add(id, text, &ANALYZER));
    buffer.flush()
}

fn our_merged_index(texts: &[String]) -> Segment {
    let segment = |(first, texts): (DocId, &[String])| {
        let mut buffer = Buffer::default();
        (first..).zip(texts).for_each(|(id, text)| buffer.add(id, text, &ANALYZER));
        buffer.flush()
    };
    let segments: Vec<_> = (0..).step_by(FLUSH).zip(texts.chunks(FLUSH)).map(segment).collect();
    Segment::merge(&segments)
}

fn their_index(texts: &[String]) -> rusqlite::Result<Connection> {
    let sqlite = Connection::open_in_memory()?;
    sqlite.execute_batch(
        "PRAGMA journal_mode = OFF;
         CREATE VIRTUAL TABLE texts USING fts5(body, content = '', tokenize = 'ascii');
         INSERT INTO texts(texts, rank) VALUES ('hashsize', 268435456);
         BEGIN",
    )?;
    let mut insert = sqlite.prepare("INSERT INTO texts(rowid, body) VALUES (?, ?)")?;
    for row in (0..).zip(texts) {
        insert.execute::<(DocId, _)>(row)?;
    }
    drop(insert);
    sqlite.execute_batch("INSERT INTO texts(texts) VALUES ('optimize'); COMMIT")?;
    Ok(sqlite)
}

fn our_hits(segments: &[Segment], query: &str) -> Vec<DocId> {
    let query = Query::parse(query, &ANALYZER).expect("the query is valid");
    let results = Search::new(segments, &query, Ranking::new(Formula::Fts5)).top(10);
    results.hits.iter().map(|hit| hit.doc).collect()
}

fn their_hits(select: &mut Statement<'_>, query: &str) -> Vec<DocId> {
    let rows = select.query_map([query], |row| row.get(0)).expect("the query is valid");
    rows.map(|id| id.expect("an id is a number")).collect()
}

fn indexing(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("text index: build");
    group.sampling_mode(SamplingMode::Flat);
    for size in SIZES {
        let texts = texts(size);
        group.throughput(Throughput::Elements(size as u64));
        group.bench_function(BenchmarkId::new("faultline", size), |bench| {
            bench.iter(|| our_index(black_box(&texts)));
        });
        group.bench_function(BenchmarkId::new("faultline merged", size), |bench| {
            bench.iter(|| our_merged_index(black_box(&texts)));
        });
        group.bench_function(BenchmarkId::new("fts5", size), |bench| {
            bench.iter(|| their_index(black_box(&texts)).expect("SQLite has FTS5"));
        });
    }
    group.finish();
}

fn print_bytes(size: usize, ours: &Segment, theirs: &Connection) {
    let used = "SELECT (page_count - freelist_count) * page_size
                FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
    let theirs: u32 = theirs.query_row(used, [], |row| row.get(0)).expect("SQLite counts pages");
    for (function, bytes) in [("faultline", ours.bytes()), ("fts5", theirs as usize)] {
        println!(
            r#"{{"group": "text index: size", "function": "{function}", "value": "{size}", "bytes": {bytes}}}"#
        );
    }
}

/// Counts the texts with a common word, without ranking them.
fn count(criterion: &mut Criterion, size: usize, ours: &[Segment], theirs: &Connection) {
    let (word, mut group) = (word(10), criterion.benchmark_group("text index: count"));
    let our_count = || {
        let query = Query::parse(black_box(&word), &ANALYZER).expect("the query is valid");
        Search::new(ours, &query, Ranking::new(Formula::Count)).top(0).total
    };
    let mut select = theirs.prepare("SELECT count(*) FROM texts(?)").expect("it is valid");
    let mut their_count =
        || select.query_row([&word], |row| row.get::<_, u32>(0)).expect("the query is valid");
    assert_eq!(our_count(), their_count());
    group.bench_function(BenchmarkId::new("faultline", size), |bench| bench.iter(our_count));
    group.bench_function(BenchmarkId::new("fts5", size), |bench| bench.iter(&mut their_count));
    group.finish();
}

fn queries(criterion: &mut Criterion) {
    let queries = [
        ("rare word", word(5_000)),
        ("common word", word(10)),
        ("AND", format!("{} AND {}", word(10), word(200))),
        ("OR", format!("{} OR {}", word(50), word(200))),
        ("phrase", format!("\"{} {}\"", word(3), word(10))),
    ];
    for size in SIZES {
        let texts = texts(size);
        let (ours, theirs) = ([our_index(&texts)], their_index(&texts).expect("SQLite has FTS5"));
        theirs.execute_batch("BEGIN").expect("one transaction serves all queries");
        print_bytes(size, &ours[0], &theirs);
        count(criterion, size, &ours, &theirs);
        for (name, query) in &queries {
            let mut group = criterion.benchmark_group(format!("text index: {name}"));
            group.bench_function(BenchmarkId::new("faultline", size), |bench| {
                bench.iter(|| our_hits(&ours, black_box(query)));
            });
            for (peer, order) in [("fts5 by rank", "rank"), ("fts5 by bm25", "bm25(texts)")] {
                let sql = format!("SELECT rowid FROM texts(?) ORDER BY {order} LIMIT 10");
                let mut select = theirs.prepare(&sql).expect("the statement is valid");
                assert_eq!(their_hits(&mut select, query), our_hits(&ours, query), "{name}");
                group.bench_function(BenchmarkId::new(peer, size), |bench| {
                    bench.iter(|| their_hits(&mut select, black_box(query)));
                });
            }
            group.finish();
        }
    }
}

criterion_group! {
    name = benches;
    config = Criterion::default()
        .sample_size(10)
        .warm_up_time(Duration::from_millis(200))
        .measurement_time(Duration::from_millis(800));
    targets = indexing, queries
}
criterion_main!(benches);
