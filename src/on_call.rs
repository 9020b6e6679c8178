//! The app's side of the page *On call*: its head, its address, a learner's progress, and the way to the whiteboard.

use crate::place::Place;
use crate::shell::arrival::arrive;
use crate::shell::masthead::titled;
use crate::shell::progress::{self, Progress};
use crate::shell::route::{Route, TASK};
use crate::shell::{browser, styles};
use kernel::link::document::Document;
use lab_kit::guide::Assignment;
use lab_kit::view::lazy::Draw;
use lab_kit::web::browser::session_storage;
use lab_kit::web::library::solution_key;
use lab_kit::{Chunk, chunk, document};
use labs::on_call::{self, Host, SLUG};
use labs::roles::{self, Role};
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use yew::{Callback, Html};

/// Under this key a tab keeps the code of the latest task, and the address that has led to it.
const ORIGIN: &str = "faultline.outage";

/// The page, which comes when it is wanted.
pub static ON_CALL_PAGE: Chunk<Draw<()>> = chunk!(page_on_call: Draw<()> = draw);

fn draw((): ()) -> Html {
    // The app draws a page only when its address has changed.
    thread_local!(static VISITS: Cell<u32> = const { Cell::new(0) });
    let Route::OnCall(address) = Route::read(&browser::fragment()) else { return Html::default() };
    on_call::STYLES.into_iter().for_each(styles::adopt);
    browser::window().scroll_to_with_x_and_y(0.0, 0.0);
    let host = Host {
        masthead: |tools| titled(Some(("On call", route(""))), tools),
        show_address: |address| browser::replace_fragment(&route(address).write()),
        push_address: |address| browser::push_fragment(&route(address).write()),
        link: |address| crate::share::address(&route(address)),
        lab_link: |slug| {
            labs::listed(slug)
                .map(|lab| tag!(a, href: Route::lab(lab.card.slug).write()).text(lab.card.title))
        },
        place: |key, on_leave| Place::of(SLUG, Some(key)).map(|it| it.line(on_leave)),
        is_won: |key| Progress::of(SLUG).has(&[progress::TASK, key].concat()),
        note_won: |key| Progress::of(SLUG).note(&[progress::TASK, key].concat()),
        open_task,
        solution,
        solution_link,
    };
    let address = js_sys::decode_uri_component(&address).map_or(address, String::from);
    on_call::draw(&address, VISITS.replace(VISITS.get() + 1), host)
}

fn route(address: &str) -> Route {
    Route::OnCall(address.to_owned())
}

/// The address of the outage whose task begins with the text of this digest. The tab that played it knows its moves
/// too.
pub fn origin(digest: Option<u64>) -> Option<String> {
    let played = || {
        let kept = session_storage()?.get_item(ORIGIN).ok()??;
        let (code, address) = kept.split_once(' ')?;
        browser::fragment().contains(code).then(|| address.to_owned())
    };
    played()
        .or_else(|| Some(route(&["/", on_call::case_of_task(digest?)?, "?act=3"].concat()).write()))
}

/// Keeps the design that has solved a task, if that is the task of an outage. Both are digests of their texts.
/// The whiteboard has put the solution before it into My designs.
pub fn keep_solution(task: u64, design: u64) {
    if let Some(design) = origin(Some(task)).and(Document::find(design)) {
        browser::store(&solution_key(task), Some(&design.packed));
    }
}

fn solution(task: u64) -> Option<String> {
    let packed = browser::stored(&solution_key(task))?;
    document::unpack(&packed).ok()
}

fn open_task(address: &str, task: &str, solution: Option<&str>, on_failure: Callback<String>) {
    let origin = route(address).write();
    let (task, solution) = (run_of(task), solution.map(run_of).unwrap_or_default());
    spawn_local(async move {
        match task_route(&task, solution).await {
            Ok((code, route)) => {
                if let Some(storage) = session_storage() {
                    _ = storage.set_item(ORIGIN, &format!("{code} {origin}"));
                }
                browser::go_to(&route.write());
            }
            Err(why) => on_failure.emit(format!("The whiteboard could not be opened: {why}.")),
        }
    });
}

fn solution_link(task: &str, solution: &str, on_link: Callback<Result<String, String>>) {
    let (task, solution) = (run_of(task), run_of(solution));
    spawn_local(async move {
        let found = task_route(&task, solution).await;
        on_link.emit(found.map(|(_, route)| crate::share::address(&route)));
    });
}

/// The link to the whiteboard's run of a design.
fn run_of(design: &str) -> String {
    format!("seed=1&design={}", document::pack(design))
}

/// The code of a task, and the route to its solution.
async fn task_route(task: &str, solution: String) -> Result<(String, Route), String> {
    let lab = roles::lab(Role::DesignBoard).ok_or("this site lacks it")?;
    let entry = arrive(lab).await.map_err(|why| why.to_string())?;
    let Assignment { code, .. } = Assignment::set_on_text(entry, entry.run(task)?.recipe())?;
    let route = Route::run(lab.card.slug, solution).guided([TASK, &code].concat());
    Ok((code, route))
}
