//! Which process has locked a file.

use std::path::Path;

/// The id of the process, if the system reveals it. Linux does, for the user's own processes.
///
/// `/proc/locks` names no process for redb's locks, which belong to an open file. So the open files are searched.
#[cfg(target_os = "linux")]
pub fn of(file: &Path) -> Option<u32> {
    use std::fs;
    use std::os::linux::fs::MetadataExt;

    let inode = file.metadata().ok()?.st_ino();
    fs::read_dir("/proc").ok()?.flatten().find_map(|process| {
        let id = process.file_name().to_str()?.parse().ok()?;
        let open_files = fs::read_dir(process.path().join("fdinfo")).ok()?.flatten();
        let mut infos = open_files.filter_map(|file| fs::read_to_string(file.path()).ok());
        infos.any(|info| has_lock(&info, inode)).then_some(id)
    })
}

/// Other systems reveal it only through a separate program.
#[cfg(not(target_os = "linux"))]
pub fn of(_: &Path) -> Option<u32> {
    None
}

/// Reads lines such as `lock: 1: OFDLCK ADVISORY WRITE -1 08:01:14684170 0 EOF` (proc_pid_fdinfo(5)).
#[cfg(target_os = "linux")]
fn has_lock(info: &str, inode: u64) -> bool {
    let locks = info.lines().filter_map(|line| line.strip_prefix("lock:"));
    let mut places = locks.filter_map(|lock| lock.split_whitespace().nth(5)?.rsplit_once(':'));
    places.any(|(_, locked)| locked.parse() == Ok(inode))
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn a_file_that_is_only_open_has_no_holder() {
        let file = tempfile::NamedTempFile::new().unwrap();
        assert_eq!(of(file.path()), None);
        file.as_file().lock().unwrap();
        assert_eq!(of(file.path()), Some(std::process::id()));
    }
}
