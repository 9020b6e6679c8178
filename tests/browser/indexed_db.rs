//! The binding of IndexedDB, in a real browser.

use js_sys::{Error, Uint8Array};
use lab_kit::web::indexed_db::{self, Database};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use wasm_bindgen_test::wasm_bindgen_test;

const STORE: &str = "rows";

async fn open(name: &str) -> Database {
    Database::open(name, STORE).await.unwrap()
}

async fn exists(name: &str) -> bool {
    indexed_db::names().await.unwrap().iter().any(|other| other == name)
}

fn row(key: u32, value: &str) -> (JsValue, JsValue) {
    (key.into(), value.into())
}

#[wasm_bindgen_test]
async fn a_second_connection_reads_what_the_first_has_written() {
    let (first, second) = (open("shared").await, open("shared").await);
    first.put([row(2, "old"), row(1, "one")]).await.unwrap();
    first.put([row(2, "new")]).await.unwrap();
    assert_eq!(second.keys().await.unwrap().to_vec(), [JsValue::from(1), JsValue::from(2)]);
    assert_eq!(second.get(2.into()).await.unwrap(), "new");
    assert!(second.get(3.into()).await.unwrap().is_undefined());
}

#[wasm_bindgen_test]
async fn bytes_outlive_their_connection() {
    let bytes = Uint8Array::from([1, 2, 255].as_slice());
    open("bytes").await.put([("key".into(), bytes.into())]).await.unwrap();
    let stored = open("bytes").await.get("key".into()).await.unwrap();
    assert_eq!(stored.dyn_into::<Uint8Array>().unwrap().to_vec(), [1, 2, 255]);
}

#[wasm_bindgen_test]
async fn a_deletion_waits_until_the_connection_is_dropped() {
    let database = open("deleted").await;
    let is_deleted = Rc::new(Cell::new(false));
    let flag = is_deleted.clone();
    spawn_local(async move { flag.set(indexed_db::delete("deleted").await.is_ok()) });
    database.put([row(1, "one")]).await.unwrap();
    assert!(exists("deleted").await && !is_deleted.get());

    drop(database);
    // Deletions of one database end in the order in which they were asked for.
    indexed_db::delete("deleted").await.unwrap();
    assert!(!exists("deleted").await && is_deleted.get());
    assert_eq!(open("deleted").await.keys().await.unwrap().length(), 0);
}

#[wasm_bindgen_test]
async fn a_bad_key_and_a_missing_store_give_the_errors_of_the_specification() {
    let database = open("errors").await;
    let why = database.put([(JsValue::NULL, "value".into())]).await.unwrap_err();
    assert_eq!(why.dyn_into::<Error>().unwrap().name(), "DataError");

    let other = Database::open("errors", "another store").await.unwrap();
    let why = other.keys().await.unwrap_err();
    assert_eq!(why.dyn_into::<Error>().unwrap().name(), "NotFoundError");
}
