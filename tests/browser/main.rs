//! The tests that `wasm-pack test` runs in a real browser. They are one program, because each is linked, bound and
//! loaded by itself.
#![cfg(target_arch = "wasm32")]

mod indexed_db;
mod page;

wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
