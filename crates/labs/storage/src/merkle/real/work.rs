//! The worker's side. It reads the files itself, so the page holds no copy of them.

use crate::merkle::file::{self, BYTES_MAX};
use crate::merkle::files::{Options, Report, compare_tables};
use js_sys::{Array, Uint8Array};
use lab_kit::web::file::{Decode, decoder};
use lab_kit::web::real::Post;
use lab_kit::web::table::{Chosen, Shown};
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::File;

/// What the user has chosen for each file, and for the comparison; and whether the files are the sample.
pub type Settings = ([Chosen; 2], Options, bool);
/// The preview of each file that holds text, and the report or why there is none.
pub type Reply = ([Option<Shown>; 2], Result<Report, String>);

pub fn pack(value: &impl Serialize) -> JsValue {
    Uint8Array::from(&*postcard::to_vec(value).unwrap_or_default()).into()
}

pub fn unpack<T: DeserializeOwned>(value: &JsValue) -> Result<T, String> {
    postcard::from_bytes(&Uint8Array::new(value).to_vec()).map_err(|why| why.to_string())
}

/// The order is file A, file B and the [`Settings`].
pub fn work(order: JsValue, post: Post) {
    spawn_local(async move {
        let reply =
            run(order.unchecked_into()).await.unwrap_or_else(|why| ([None, None], Err(why)));
        post(&pack(&reply));
    });
}

async fn run(order: Array) -> Result<Reply, String> {
    let (chosen, options, is_sample): Settings = unpack(&order.get(2))?;
    let files = [0, 1].map(|side| order.get(side).unchecked_into::<File>());
    let names = files.each_ref().map(File::name);
    // File A is within the limits before file B takes memory.
    let a = read(&files[0]).await?;
    let decode: Decode = match is_sample {
        true => |_, bytes, _| Ok(str::from_utf8(bytes).expect("the sample is text").into()),
        false => decoder().await?,
    };
    let a = file::text(&names[0], decode(&names[0], &a, BYTES_MAX))?;
    let b = read(&files[1]).await?;
    let texts = [a, file::text(&names[1], decode(&names[1], &b, BYTES_MAX))?];
    let [a, b] = file::both(&texts, &chosen.each_ref().map(Chosen::choice));
    let tables = [(&*names[0], a), (&*names[1], b)];
    let shown = tables.each_ref().map(|(_, table)| {
        // The key has controls of its own.
        let preview = tables::Preview { taken: Vec::new(), ..table.preview() };
        (!preview.names.is_empty()).then(|| preview.into())
    });
    Ok((shown, compare_tables(tables, &options)))
}

async fn read(file: &File) -> Result<Vec<u8>, String> {
    lab_kit::web::file::read(file, BYTES_MAX)
        .await
        .map_err(|why| format!("{}: {why}.", file.name()))
}
