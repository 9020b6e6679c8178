//! Measures a live run: its time for each virtual second, its steps, and its peak memory on Linux.
//!
//! `cargo run --profile native -p design_sim --example live_cost -- MINUTES [FILE]`

#![allow(
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "it measures a model from outside"
)]

use design_sim::live::Live;
use std::time::{Duration, Instant};

/// Ten components at 5,000 requests a second.
const SHOP: &str = "format = 1
[parts]
lb = { kind = 'load-balancer' }
web = { kind = 'service', machines = 6 }
catalog = { kind = 'service', machines = 4 }
orders = { kind = 'service', machines = 3 }
worker = { kind = 'service', machines = 2 }
hot = { kind = 'cache', machines = 2 }
items = { kind = 'store', replicas = 1, cores = 8 }
db = { kind = 'store', replicas = 1, cores = 8 }
jobs = { kind = 'queue', ordered = false }
mail = { kind = 'outside' }
[data]
item = { keys = 100_000, zipf = 1.0 }
order = { keys = 'new' }
receipt = { keys = 'new' }
[endpoints]
web.browse = ['work 2ms', 'call catalog.get timeout 500ms retries 1']
web.buy = ['work 2ms', 'call orders.place timeout 1s']
catalog.get = ['work 1ms', 'read item from hot else items']
orders.place = ['work 3ms', 'write order to db once', 'send worker.confirm via jobs']
worker.confirm = ['work 2ms', 'write receipt to mail once']
[flows]
browse = { to = 'web.browse', via = 'lb', rate = 4500, reads = 'item' }
buy = { to = 'web.buy', via = 'lb', rate = 500, writes = 'order' }";

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let minutes: u64 = arguments.next().map_or(Ok(10), |it| it.parse())?;
    let mut live =
        Live::new(&arguments.next().map_or(Ok(SHOP.into()), std::fs::read_to_string)?, 1)?;
    live.seek(minutes * 60_000_000_000);
    let (mut steps, mut slow, mut total) = (0, 0, Duration::ZERO);
    while live.has_work() {
        let start = Instant::now();
        live.step();
        let time = start.elapsed();
        (steps, slow, total) = (steps + 1, slow + u32::from(time.as_millis() >= 2), total + time);
    }
    let seconds = live.now() as f64 / 1e9;
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak =
        status.lines().find_map(|line| line.strip_prefix("VmHWM:")).unwrap_or("unknown").trim();
    println!("{seconds} s, {:.1} ms each", total.as_secs_f64() * 1e3 / seconds);
    println!("{steps} steps, {slow} of 2 ms or more; peak memory {peak}");
    live.limit().inspect(|limit| println!("{limit}"));
    Ok(())
}
