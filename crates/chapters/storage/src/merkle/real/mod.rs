//! *For real*: two files of the reader's own. A worker compares them, so the page stays responsive.

use super::files::{BYTES_MAX, Options, Report, compare_with};
use super::tree::Shape;
use super::view::nodes::Nodes;
use gloo::file::callbacks::{FileReader, read_as_bytes};
use js_sys::Uint8Array;
use lab_kit::measure::numbers::count as number;
use lab_kit::web::real::{Heard, Hire, Hired, PanelContext, Post, Real};
use lab_kit::{Chunk, chunk};
use wasm_bindgen::JsValue;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use widgets::diagram::{Colour, Rect, label};
use widgets::{tag, tag::Tag};
use yew::{Component, Context, Event, Html, Properties, TargetCast, html};

pub static REAL: Chunk<Real> =
    chunk!(real_merkle: Real = Real { panel, style: include_str!("style.css"), work });

fn panel(ground: &PanelContext) -> Html {
    html!(<Panel hire={ground.hire} />)
}

fn pack(value: &impl serde::Serialize) -> JsValue {
    Uint8Array::from(&*postcard::to_allocvec(value).unwrap_or_default()).into()
}

fn work(order: JsValue, post: Post) {
    let bytes = Uint8Array::new(&order).to_vec();
    let order = postcard::from_bytes(&bytes).map_err(|why| why.to_string());
    post(&pack(&order.and_then(|(files, options)| compare_with(files, &options))));
}

#[derive(PartialEq, Properties)]
struct Props {
    hire: Hire,
}

/// A file's name, and its bytes or why there are none.
type Loaded = (String, Result<Vec<u8>, String>);

#[derive(Default)]
struct Panel {
    files: [Option<Loaded>; 2],
    readers: [Option<FileReader>; 2],
    options: Options,
    worker: Option<Hired>,
    outcome: Option<Result<Report, String>>,
}

enum Msg {
    Chosen(usize, web_sys::File),
    Read(usize, Loaded),
    Sample,
    Header,
    Numeric,
    Key(usize),
    Ignore(usize),
    Heard(Heard),
}

impl Component for Panel {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Panel {
        Panel::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Heard(heard) => {
                if let Some(outcome) = self.hear(heard).transpose() {
                    (self.outcome, self.worker) = (Some(outcome), None);
                }
                return true;
            }
            Msg::Chosen(side, file) if file.size() > BYTES_MAX as f64 => {
                let why = tables::Unreadable::TooLarge(BYTES_MAX).to_string();
                (self.files[side], self.readers[side]) = (Some((file.name(), Err(why))), None);
            }
            Msg::Chosen(side, file) => {
                let (link, name) = (ctx.link().clone(), file.name());
                self.readers[side] =
                    Some(read_as_bytes(&gloo::file::File::from(file), move |read| {
                        link.send_message(Msg::Read(
                            side,
                            (name, read.map_err(|why| why.to_string())),
                        ));
                    }));
                self.files[side] = None;
                self.reset_columns();
            }
            Msg::Read(side, file) => self.files[side] = Some(file),
            Msg::Sample => {
                *self = Panel { files: [0, 1].map(|side| Some(sample(side))), ..Panel::default() }
            }
            Msg::Header => {
                self.options.lacks_header ^= true;
                self.reset_columns();
            }
            Msg::Numeric => self.options.is_numeric ^= true,
            Msg::Key(key) => self.options.key = Some(key),
            Msg::Ignore(column) if self.options.ignored.contains(&column) => {
                self.options.ignored.retain(|other| *other != column);
            }
            Msg::Ignore(column) => self.options.ignored.push(column),
        }
        self.worker = None;
        if let Err(why) = self.start(ctx) {
            self.outcome = Some(Err(why));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let inputs = [(0, "Choose file A"), (1, "Choose file B")].map(|(side, label)| {
            let choose = link.batch_callback(move |event: Event| {
                let input = event.target_unchecked_into::<HtmlInputElement>();
                let file = input.files()?.get(0)?;
                // Otherwise the browser ignores a file that was edited and is chosen again.
                input.set_value("");
                Some(Msg::Chosen(side, file))
            });
            let input = tag!(input, "type": "file", class: "unseen").changed(choose);
            tag!(div, class: "row")
                .child(tag!(label, class: "button").child(input).text(label))
                .text(self.files[side].as_ref().map(|it| it.0.clone()))
        });
        let header = tag!(input, "type": "checkbox", role: "switch")
            .checked(!self.options.lacks_header)
            .changed(link.callback(|_| Msg::Header));
        let form = tag!(div, class: "drop-zone")
            .children(inputs)
            .child(tag!(label, class: "row").child(header).text("The first row names the columns"))
            .child(tag!(button).clicked(link.callback(|_| Msg::Sample)).text("Try a sample"))
            .child(tag!(p).text("Files stay on your machine. Each may have 64 MiB, 2,000,000 lines and 1,000 columns."));
        let (class, status) = match &self.outcome {
            _ if self.worker.is_some() => ("", "Comparing…".to_owned()),
            Some(Ok(report)) => ("", headline(report)),
            Some(Err(why)) => ("error", why.clone()),
            None => ("", String::new()),
        };
        let report = self.outcome.iter().flatten().next();
        tag!(div, class: "two-files")
            .child(tag!(p).text(
                "Compare two CSV files with Merkle trees. The order of rows and columns does not matter. \
                 Cells are compared as text, without their padding. You can then compare numbers by value, or ignore columns."))
            .child(form)
            .maybe(report.map(|report| settings(report, &self.options, ctx)))
            .child(tag!(p, role: "status", class: class).text(status))
            .maybe(report.map(details))
            .into()
    }
}

impl Panel {
    /// Drops the result and the settings that refer to its columns.
    fn reset_columns(&mut self) {
        (self.options.key, self.options.ignored, self.outcome) = Default::default();
    }

    fn loaded(&self) -> Result<Vec<(&str, &[u8])>, String> {
        let files = self.files.iter().flatten();
        files
            .map(|(name, bytes)| {
                Ok((&**name, bytes.as_deref().map_err(|why| format!("{name}: {why}."))?))
            })
            .collect()
    }

    fn start(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        if self.loaded()?.len() == 2 {
            self.worker = Some(ctx.props().hire.worker(ctx.link().callback(Msg::Heard))?);
        }
        Ok(())
    }

    fn hear(&self, heard: Heard) -> Result<Option<Report>, String> {
        let (Some(worker), &[a, b]) = (&self.worker, &*self.loaded()?) else { return Ok(None) };
        match heard {
            Heard::Ready => worker.order(&pack(&([a, b], &self.options))).map(|()| None),
            Heard::Said(said) => postcard::from_bytes(&Uint8Array::new(&said).to_vec())
                .unwrap_or_else(|why| Err(why.to_string()))
                .map(Some),
            Heard::Broke(why) => Err(format!("The comparison failed: {why}")),
        }
    }
}

/// Two stock lists. The second lacks a row, has a new one, and has one other count.
fn sample(side: u32) -> Loaded {
    let row = |id: u32| format!("{id},part {id},{}\n", id * 7 % 90 + side * u32::from(id == 4_711));
    let rows: String = (1 + side..=10_000 + side).map(row).collect();
    (format!("stock-{}.csv", side + 1), Ok(["id,item,count\n", &rows].concat().into()))
}

fn headline(report: &Report) -> String {
    let ([changed, a, b], [twice_a, twice_b]) = (report.counts, report.duplicates);
    if report.counts == [0; 3] {
        return "The roots are equal: all rows agree in the compared columns.".into();
    }
    let [changed, a, b] = [changed, a - twice_a, b - twice_b].map(number);
    let [compared, all] = report.hashes.map(number);
    let duplicates = [(twice_a, "A"), (twice_b, "B")].map(|(count, file)| match count {
        0 => String::new(),
        _ => format!(", {} with a duplicate key in {file}", number(count)),
    });
    format!(
        "Rows: {changed} changed, {a} only in A, {b} only in B{}. Found with {compared} of {all} hashes.",
        duplicates.concat()
    )
}

/// The controls for the key, for numbers and for ignored columns.
fn settings(report: &Report, options: &Options, ctx: &Context<Panel>) -> Tag {
    let option =
        |(at, name): (usize, &String)| tag!(option, selected: at == report.key).text(name.clone());
    let key = tag!(select).children(report.columns.iter().enumerate().map(option)).changed(
        ctx.link().callback(|event: Event| {
            Msg::Key(event.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize)
        }),
    );
    let numeric = tag!(input, "type": "checkbox", role: "switch")
        .checked(options.is_numeric)
        .changed(ctx.link().callback(|_| Msg::Numeric));
    let column = |(at, name): (usize, &String)| {
        let input = tag!(input, "type": "checkbox", disabled: at == report.key)
            .checked(at != report.key && options.ignored.contains(&at))
            .changed(ctx.link().callback(move |_| Msg::Ignore(at)));
        tag!(label).child(input).text(name.clone())
    };
    let ignored = tag!(div, class: "ignored", role: "group", "aria-label": "Ignore columns")
        .child(tag!(span).text("Ignore columns"))
        .children(report.columns.iter().enumerate().map(column));
    tag!(div, class: "found")
        .child(tag!(label, class: "row").text("Match rows by").child(key))
        .child(
            tag!(label, class: "row").child(numeric).text("Compare numbers by value: 2.0 equals 2"),
        )
        .child(ignored)
}

/// The top of the trees, with the number of rows that differ below each node.
fn tree(report: &Report) -> Tag {
    let shape = Shape { depth: report.below.len().max(2).ilog2(), stride: 1 };
    let room = Rect::new(4.0, 4.0, 332.0, 162.0);
    let rows = |(nth, rows): (usize, &u32)| {
        let at = room.column(nth, report.below.len(), 0.0).at(0.5, 1.0);
        // Long numbers take turns on two lines, and the longest are left to the table.
        let down = if *rows > 99 && nth % 2 == 1 { 26.0 } else { 13.0 };
        let text = if *rows > 999 { "1k+".to_owned() } else { rows.to_string() };
        (*rows > 0).then(|| label(at.moved(0.0, down), text).note().bold().colour(Colour::Lost))
    };
    let levels = (report.hashes[1] + 1).ilog2();
    let caption = format!(
        "The top {} of the tree’s {levels} levels. The numbers count the rows that differ below each node.",
        shape.levels()
    );
    let picture = tag!(svg, class: "picture merkle", role: "img", "aria-label": "The tree of hashes", viewBox: "0 0 340 200")
        .child(Nodes { shape, levels: &report.top, trees: None }.tree(room, 20.0))
        .children(report.below.iter().enumerate().filter_map(rows));
    tag!(figure).child(picture).child(tag!(figcaption).text(caption))
}

fn details(report: &Report) -> Tag {
    let row =
        |cells: &[String; 3]| tag!(tr).children(cells.clone().map(|cell| tag!(td).text(cell)));
    let [listed, all] = [report.listed.len() as u32, report.counts.iter().sum()].map(number);
    let table = tag!(table)
        .child(tag!(caption).text(format!("Differences listed: {listed} of {all}")))
        .child(
            tag!(thead)
                .child(tag!(tr).children(["Key", "File A", "File B"].map(|it| tag!(th).text(it)))),
        )
        .child(tag!(tbody).children(report.listed.iter().map(row)));
    let table = tag!(div, role: "region", tabindex: "0", "aria-label": "Differences").child(table);
    tag!(div, class: "found")
        .child(tree(report))
        .child(tag!(ul).children(report.notes.iter().map(|note| tag!(li).text(note.clone()))))
        .maybe((!report.listed.is_empty()).then_some(table))
}
