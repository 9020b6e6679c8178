//! The app's side of the board: its head, its address, and its pictures as files.

use crate::share::{self, Told};
use crate::shell::design_page::{lab, with_workers};
use crate::shell::route::Route;
use crate::shell::theme::ThemeSwitch;
use crate::shell::{browser, masthead, styles};
use lab_kit::view::lazy::Draw;
use lab_kit::{Chunk, chunk};
use std::cell::Cell;
use whiteboard_board::{Host, Props};
use yew::{Callback, Html, html};

pub static BOARD_PAGE: Chunk<Draw<()>> = chunk!(page_own_design: Draw<()> = draw);

const HOST: Host = Host {
    masthead: |title| masthead::named(Some(title)),
    theme_switch: || html!(<ThemeSwitch />),
    adopt_style: styles::adopt,
    prefers_stillness: browser::is_motion_reduced,
    replace_address: |query| browser::replace_fragment(&Route::Board(query).write()),
    push_address: |query| browser::push_fragment(&Route::Board(query).write()),
    link: |query| share::address(&Route::Board(query)),
    open_lab: |link| browser::go_to(&Route::run(lab(), link).write()),
    compare: |left, right| {
        browser::go_to(
            &Route::Compare { slug: lab().to_owned(), left, right, many: String::new() }.write(),
        );
    },
    save_picture,
};

fn draw((): ()) -> Html {
    // The app draws a page only when its address has changed.
    thread_local!(static VISITS: Cell<u32> = const { Cell::new(0) });
    let Route::Board(query) = Route::read(&browser::fragment()) else { return Html::default() };
    with_workers(whiteboard_board::draw(Props {
        query,
        visit: VISITS.replace(VISITS.get() + 1),
        host: HOST,
    }))
}

fn save_picture(name: String, on_failure: Callback<String>) {
    const CANVAS: &str = "#main .wb-board";
    let on_told = Callback::from(move |told| {
        if let Told::Failed(why) = told {
            on_failure.emit(why);
        }
    });
    if name.ends_with(".png") {
        share::save_png(CANVAS, name, on_told);
    } else {
        on_told.emit(share::save_svg(CANVAS, &name));
    }
}
