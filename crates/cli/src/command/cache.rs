//! `faultline cache`: how much of a log would a cache answer?

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::num::NonZero;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::Mutex;
use std::thread;

use cache_sim::eviction::Policy;
use cache_sim::trace::{By, Contender, Curves, Format, Log, Point, Reader, Report, Taken};
use clap::Args;
use command_kit::output::{bad_input, print, print_json};
use flate2::bufread::MultiGzDecoder;
use labs_sharding::hash_ring::numbers::{count, things};
use serde_json::{Value, json};

/// So many requests are kept, of 4 bytes each; of a longer log a sample of the objects.
const REQUESTS_MAX: usize = 1 << 26;

/// Replay an access log through caches of several sizes and eviction policies, and print their hit
/// ratios.
///
/// The log can be that of a web server, proxy, load balancer or CDN, as text or as JSON lines. It can
/// also be a table with a header, lines of “time key size”, or only a key on each line. It may be
/// compressed with gzip. Requests that a shared cache would not answer are skipped and counted.
///
/// MIN is Belady's optimal policy: it knows all later requests. No cache that holds as many objects
/// has more hits.
#[derive(Debug, Args)]
pub struct Cache {
    /// The log, or `-` for standard input.
    #[arg(value_name = "TRACE")]
    trace: PathBuf,

    /// Name the log's fields: in their order, as in `time,-,key,size`, or by name or number, as in
    /// `key=asset,size=out`. Roles: key, request, query, host, method, status, size, time. Or give
    /// nginx's `log_format`: its text, or the whole directive.
    #[arg(long, value_name = "FIELDS", allow_hyphen_values = true)]
    format: Option<Format>,

    /// Only these eviction policies: lru, fifo, lfu, s3-fifo, w-tinylfu or min.
    #[arg(long = "policy", value_name = "POLICY,…", value_delimiter = ',')]
    policies: Vec<Contender>,

    /// Only these cache sizes: a number of objects, or of bytes with a unit, as in 64MiB or 2GB.
    #[arg(long = "size", value_name = "SIZE,…", value_delimiter = ',', value_parser = size)]
    sizes: Vec<Size>,

    /// Without --size: choose sizes in bytes instead of objects.
    #[arg(long, conflicts_with = "sizes")]
    bytes: bool,

    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// A cache's size.
#[derive(Clone, Copy, Debug)]
struct Size {
    by: By,
    size: u64,
}

/// One policy's row of points.
type Curve = (Contender, Vec<Point>);

impl Cache {
    /// Reads the log, runs it through every cache, prints the table.
    pub fn run(self) -> anyhow::Result<ExitCode> {
        let by = self.by()?;
        let (log, report, taken) = read(&self.trace, self.format.clone().unwrap_or_default())?;
        if log.requests() == 0 {
            return Err(bad_input(nothing(&report, &taken)));
        }
        let curves = Curves::new(log, by);
        let capacities = match self.sizes.is_empty() {
            true => curves.capacities(),
            false => self.sizes.iter().map(|size| size.size).collect(),
        };
        let whos = if self.policies.is_empty() { &Contender::ALL[..] } else { &self.policies };
        let measured = measure(&curves, whos, &capacities);
        if self.json {
            print_json(&to_json(curves.log(), &report, &taken, by, &measured))?;
        } else {
            eprint!("{}", read_lines(curves.log(), &report, &taken));
            print(&table(by, &capacities, &measured))?;
        }
        Ok(ExitCode::SUCCESS)
    }

    fn by(&self) -> anyhow::Result<By> {
        let Some(first) = self.sizes.first() else {
            return Ok(if self.bytes { By::Bytes } else { By::Objects });
        };
        if self.sizes.iter().any(|size| size.by != first.by) {
            return Err(bad_input(
                "some sizes are in bytes and some are not: give all of one kind",
            ));
        }
        Ok(first.by)
    }
}

/// A number of objects, or with a unit one of bytes.
fn size(text: &str) -> Result<Size, String> {
    Ok(match command_kit::size::parse(text)? {
        command_kit::size::Size::Objects(size) => Size { by: By::Objects, size },
        command_kit::size::Size::Bytes(size) => Size { by: By::Bytes, size },
    })
}

fn read(path: &Path, format: Format) -> anyhow::Result<(Log, Report, Taken)> {
    let bad = |error: io::Error| bad_input(format!("{}: {error}", path.display()));
    let source: Box<dyn Read> = if path == Path::new("-") {
        Box::new(io::stdin().lock())
    } else {
        Box::new(File::open(path).map_err(bad)?)
    };
    let mut source = BufReader::with_capacity(1 << 18, source);
    let is_gzip = source.fill_buf().map_err(bad)?.starts_with(b"\x1f\x8b");
    let mut source: Box<dyn BufRead> = if is_gzip {
        Box::new(BufReader::with_capacity(1 << 18, MultiGzDecoder::new(source)))
    } else {
        Box::new(source)
    };
    let mut reader = Reader::with_format(REQUESTS_MAX, format);
    loop {
        let piece = source.fill_buf().map_err(bad)?;
        if piece.is_empty() {
            return reader.conclude().map_err(|why| bad(io::Error::other(why)));
        }
        reader.feed(piece);
        let length = piece.len();
        source.consume(length);
    }
}

/// Runs every cache, as many at once as there are cores.
fn measure(curves: &Curves, whos: &[Contender], capacities: &[u64]) -> Vec<Curve> {
    let lru = Contender::Policy(Policy::Lru);
    // LRU takes one pass for all sizes; whatever else is a job for each.
    let jobs = whos.iter().enumerate().flat_map(|(row, &who)| {
        let sizes =
            if who == lru { capacities.chunks(capacities.len()) } else { capacities.chunks(1) };
        sizes.map(move |sizes| (row, who, sizes))
    });
    let jobs = Mutex::new(jobs);
    let rows = Mutex::new(whos.iter().map(|&who| (who, Vec::new())).collect::<Vec<Curve>>());
    let next = || jobs.lock().ok()?.next();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while let Some((row, who, sizes)) = next() {
                    curves.measure(who, sizes, |point| {
                        if let Ok(mut rows) = rows.lock() {
                            rows[row].1.push(point);
                        }
                    });
                }
            });
        }
    });
    let mut rows = rows.into_inner().unwrap_or_default();
    for (_, points) in &mut rows {
        let place = |point: &Point| capacities.iter().position(|&size| size == point.capacity);
        points.sort_by_key(place);
    }
    rows
}

/// What the log held, for standard error.
fn read_lines(log: &Log, report: &Report, taken: &Taken) -> String {
    let requests = things(log.requests(), "request", "requests");
    let objects = things(log.objects(), "object", "objects");
    let mut text = format!("{requests} for {objects}, {} bytes in all\n", count(log.bytes()));
    if log.sampled() > 1 {
        text += &format!("too many to keep: only one object in {} is used\n", log.sampled());
    }
    text + &how_read(report, taken)
}

/// What was taken for what, and what was left out.
fn how_read(report: &Report, taken: &Taken) -> String {
    let mut text = String::new();
    if !taken.said.is_empty() {
        text += &format!("read as {}\n", taken.said);
    }
    if !taken.first.is_empty() {
        text += &format!("first requests: {}\n", taken.first.join(", "));
    }
    if report.other_methods > 0 {
        text += &format!("skipped, neither GET nor HEAD: {}\n", count(report.other_methods));
    }
    if report.other_statuses > 0 {
        let number = count(report.other_statuses);
        text += &format!("skipped, with a status that caches do not store by default: {number}\n");
    }
    if report.broken > 0 {
        text += &format!("unreadable: {}\n", things(report.broken, "line", "lines"));
    }
    for bad in &report.told {
        text += &format!("  line {}: {}\n", count(bad.line), bad.why);
    }
    if report.broken * 2 > report.lines {
        text += "name the fields with --format, as in time,-,key,size or key=asset,size=out\n";
    }
    text
}

/// Why there is nothing to measure.
fn nothing(report: &Report, taken: &Taken) -> String {
    let lines = things(report.lines, "line", "lines");
    let why = how_read(report, taken);
    format!("{lines}, and no request that a cache could answer\n{}", why.trim_end())
}

fn table(by: By, capacities: &[u64], curves: &[Curve]) -> String {
    let unit = if by == By::Objects { "objects" } else { "bytes" };
    let width = capacities.iter().map(|&size| count(size).len()).max().unwrap_or(0).max(unit.len());
    let rows = |text: &mut String, share: fn(&Point) -> f64| {
        *text += &format!("{unit:>width$}");
        for (who, _) in curves {
            *text += &format!("  {:>9}", who.name());
        }
        *text += "\n";
        for (row, &size) in capacities.iter().enumerate() {
            *text += &format!("{:>width$}", count(size));
            for (_, points) in curves {
                *text += &format!("  {:>9.2}", share(&points[row]) * 100.0);
            }
            *text += "\n";
        }
    };
    let mut text = String::from("hits, percent of the requests\n");
    rows(&mut text, |point| point.hits);
    text += "\nhits, percent of the bytes\n";
    rows(&mut text, |point| point.bytes);
    text
}

fn to_json(log: &Log, report: &Report, taken: &Taken, by: By, curves: &[Curve]) -> Value {
    let point = |point: &Point| {
        json!({
            "size": point.capacity,
            "hit_ratio": point.hits,
            "byte_hit_ratio": point.bytes,
        })
    };
    let curve = |(who, points): &Curve| json!({ "policy": who.name(), "points": points.iter().map(point).collect::<Vec<_>>() });
    let broken = report.told.iter();
    let broken = broken.map(|bad| json!({ "line": bad.line, "why": bad.why.to_string() }));
    json!({
        "requests": log.requests(),
        "objects": log.objects(),
        "bytes": log.bytes(),
        "one_object_in": log.sampled(),
        "left_out": { "method": report.other_methods, "status": report.other_statuses },
        "read_as": taken.said,
        "first_requests": taken.first,
        "header_lines": taken.header_lines,
        // Programs rely on this count to hold every line that is no request.
        "broken_lines": report.broken + taken.header_lines,
        "first_broken": broken.collect::<Vec<_>>(),
        "sizes_in": if by == By::Objects { "objects" } else { "bytes" },
        "curves": curves.iter().map(curve).collect::<Vec<_>>(),
    })
}
