//! The library of this browser, and the design of it that this tab has open.

use super::{Failure, Library, Store};
use lab_kit::web::browser::{local_storage, session_storage};

pub const LIBRARY: Library<'static> = Library(&Local);

/// After a reload, it tells the open design from a duplicate with the same text.
const OPEN: &str = "faultline.whiteboard.open";

pub fn open_id() -> Option<u64> {
    session_storage()?.get_item(OPEN).ok()??.parse().ok()
}

pub fn set_open_id(id: Option<u64>) {
    let id = id.map(|id| id.to_string()).unwrap_or_default();
    let _ = session_storage().map(|storage| storage.set_item(OPEN, &id));
}

struct Local;

impl Store for Local {
    fn keys(&self) -> Vec<String> {
        let Some(storage) = local_storage() else { return Vec::new() };
        (0..).map_while(|nth| storage.key(nth).ok()?).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        local_storage()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, value: &str) -> Result<(), Failure> {
        let storage = local_storage().ok_or("this browser blocks storage for the site")?;
        storage.set_item(key, value).map_err(|_| "this browser’s storage is full")
    }

    fn remove(&self, key: &str) {
        let _ = local_storage().map(|storage| storage.remove_item(key));
    }

    fn now_ms(&self) -> u64 {
        js_sys::Date::now() as u64
    }
}
