//! Which process has locked a file.

use std::path::Path;

/// The id of the process, if the system reveals it. Linux does, in `/proc/locks`.
#[cfg(target_os = "linux")]
pub fn of(file: &Path) -> Option<u32> {
    use std::os::linux::fs::MetadataExt;

    let inode = file.metadata().ok()?.st_ino();
    in_locks(&std::fs::read_to_string("/proc/locks").ok()?, inode)
}

/// Other systems reveal it only through a separate program.
#[cfg(not(target_os = "linux"))]
pub fn of(_: &Path) -> Option<u32> {
    None
}

/// Reads lines such as `1: FLOCK  ADVISORY  WRITE 708 08:01:14684170 0 EOF` (proc_locks(5)). A process of
/// another container has the number 0.
#[cfg(target_os = "linux")]
fn in_locks(locks: &str, inode: u64) -> Option<u32> {
    let inode = inode.to_string();
    let holder = locks.lines().find_map(|line| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let [_, _, _, _, process, place, ..] = words[..] else { return None };
        (place.rsplit(':').next() == Some(&*inode)).then(|| process.parse().ok())?
    });
    holder.filter(|process| *process != 0)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn the_process_is_read_from_the_line_of_its_file() {
        let locks = "1: POSIX  ADVISORY  READ 5433 08:01:7864448 128 128\n\
                     2: FLOCK  ADVISORY  WRITE 2001 08:01:7864554 0 EOF\n\
                     2: -> FLOCK  ADVISORY  WRITE 2002 08:01:7864554 0 EOF\n\
                     3: FLOCK  ADVISORY  WRITE 0 08:01:7864560 0 EOF\n";
        assert_eq!(in_locks(locks, 7_864_554), Some(2001));
        assert_eq!(in_locks(locks, 7_864_560), None);
        assert_eq!(in_locks(locks, 7_864), None);
    }
}
