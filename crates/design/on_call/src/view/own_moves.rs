//! The incidents that were played in this browser. Their addresses look like anyone's link, but their wins count.

use crate::address::Address;
use kernel::Fingerprint;
use lab_kit::web::browser::local_storage;

/// Its value has a digest of case, seed and moves for each move that was made, the latest first.
const KEY: &str = "faultline.outage.moves";
const KEPT_MAX: usize = 500;

fn digest(address: &Address) -> String {
    let moves = address.case.write_moves(&address.moves);
    format!("{:x}", Fingerprint::of(&(address.task(), moves)))
}

fn stored() -> String {
    local_storage().and_then(|storage| storage.get_item(KEY).ok()?).unwrap_or_default()
}

pub fn contains(address: &Address) -> bool {
    let digest = digest(address);
    stored().split(' ').any(|own| own == digest)
}

pub fn add(address: &Address) {
    let (digest, stored) = (digest(address), stored());
    let all = [&*digest].into_iter().chain(stored.split_whitespace()).take(KEPT_MAX);
    _ = local_storage().map(|storage| storage.set_item(KEY, &Vec::from_iter(all).join(" ")));
}
