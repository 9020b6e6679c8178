//! The plain threads and processes against the job that the lab runs for real.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../threads.rs"]
mod prototype;

use std::path::Path;

use fastrand::Rng;
use labs_concurrency::threads::job::{Job, Kind, Size};

#[test]
fn any_number_of_threads_or_processes_counts_the_primes_of_the_labs_job() {
    let job = Job { kind: Kind::Primes, size: Size::Small };
    for seed in 0..8 {
        let mut rng = Rng::with_seed(seed);
        let (parts, workers) = (rng.u32(1..12), rng.u32(1..9));
        let results = Vec::from_iter((0..parts).map(|part| job.run(part).result));
        let expected = job.total(&results) as usize;
        let ranges = || prototype::split(job.numbers() / job.parts() * parts, workers);
        let program = Path::new(env!("CARGO_BIN_EXE_threads"));
        assert_eq!(prototype::with_threads(ranges()), expected, "seed {seed}");
        assert_eq!(prototype::with_processes(program, ranges()), expected, "seed {seed}");
    }
}
