//! What `ulimit -v` and `ulimit -d` leave to a search. An allocation beyond them aborts the program. They count
//! reserved memory, which is more than the resident memory that a search watches.

use std::sync::LazyLock;

use sysinfo::System;

use super::means::own_process;

/// What a further thread reserves: a stack of 8 MiB, and an arena of glibc's `malloc`. An arena grows by 64 MiB, and
/// reserves twice that while it does.
const THREAD: u64 = (8 + 128) << 20;

/// It is read before the first search, because later searches reuse the memory that the earlier ones have freed.
pub(super) static ALLOWED: LazyLock<Allowed> = LazyLock::new(Allowed::read);

/// The bytes that the process holds, and how many more it may reserve.
pub(super) struct Allowed {
    resident: u64,
    room: u64,
}

impl Allowed {
    fn read() -> Allowed {
        let mut system = System::new().ok();
        let process = system.as_mut().and_then(own_process);
        let (resident, reserved) = process.map_or((0, 0), |it| (it.memory(), it.virtual_memory()));
        let [address_space, data] = soft_limits();
        let room = address_space.saturating_sub(reserved).min(data.saturating_sub(resident));
        Allowed { resident, room }
    }

    /// The most threads. They get at most a quarter of the room.
    pub(super) fn threads(&self) -> usize {
        usize::try_from(1 + self.room / 4 / THREAD).unwrap_or(usize::MAX)
    }

    /// The most resident memory beside so many threads. A list that grows reserves up to twice what it fills.
    pub(super) fn memory(&self, threads: usize) -> u64 {
        self.resident + self.room.saturating_sub((threads as u64 - 1) * THREAD) / 2
    }
}

#[cfg(unix)]
fn soft_limits() -> [u64; 2] {
    [rlimit::Resource::AS, rlimit::Resource::DATA].map(|limit| limit.get_soft().unwrap_or(u64::MAX))
}

#[cfg(not(unix))]
fn soft_limits() -> [u64; 2] {
    [u64::MAX; 2]
}
