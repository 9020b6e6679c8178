//! *For real*: the tabs of one browser are workers on one queue.

mod shared;
mod worker;

use super::payment::KEYS;
use super::picture::{self, Activity, Board, Database, Layout, Note, Timer, WorkerCard};
use gloo::timers::callback::Timeout;
use kernel::Span;
use lab_kit::web::real::{PanelContext, Real, screen};
use lab_kit::{Chunk, chunk};
use shared::{News, Shared, TIMEOUT, Tab, WORK};
use wasm_bindgen_futures::spawn_local;
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use widgets::tag::Tag;
use worker::Worker;
use yew::{Component, Context, Html, Properties, html};

/// The panel. It needs no Web Workers.
pub static REAL: Chunk<Real> = chunk!(real_message_queue: Real = Real {
    panel: |context| html!(<Panel context={context.clone()} />),
    style: include_str!("style.css"),
    work: |_, _| {},
});

/// An address with this word starts a worker at once.
const START: &str = "work";
/// The milliseconds between two turns.
const PAUSE: u32 = 200;

const WHAT_IS_REAL: [&str; 4] = [
    "Real: the tabs, their clock, and the queue, which runs the model’s code. The queue is stored in IndexedDB, and \
     changed under a Web Lock.",
    "Simulated: the work is a wait of 5 s, and a producer keeps six payments in the queue. Charge and delete are one \
     write here, so no crash falls between them.",
    "The picture sees a closed tab at once, but the queue only waits for the timeout.",
    "Keep one worker running: the queue starts over when its last worker has gone.",
];

const QUESTION: &str = "Is a message lost when its worker dies in the middle of the work?";

#[derive(PartialEq, Properties)]
struct Props {
    context: PanelContext,
}

enum Role {
    Stopped,
    Starting,
    Running(Worker),
    Refused,
}

struct Panel {
    role: Role,
    shared: Shared,
    next_turn: Option<Timeout>,
}

/// A number is the id of a worker, which may have stopped since.
enum Msg {
    Toggle,
    Started(Option<Worker>),
    Turned(u64, Option<Box<Shared>>),
}

impl Component for Panel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Panel {
        if ctx.props().context.wanted == START {
            ctx.link().send_message(Msg::Toggle);
        }
        Panel { role: Role::Stopped, shared: Shared::new(), next_turn: None }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Toggle if matches!(self.role, Role::Starting) => return false,
            Msg::Toggle if self.id().is_some() => self.stop(Role::Stopped),
            Msg::Toggle => {
                self.role = Role::Starting;
                ctx.link().send_future(async { Msg::Started(Worker::start().await) });
            }
            Msg::Turned(id, _) if Some(id) != self.id() => return false,
            Msg::Started(None) | Msg::Turned(_, None) => self.stop(Role::Refused),
            Msg::Started(Some(worker)) => {
                self.schedule_turn(ctx, worker.id, 0);
                self.role = Role::Running(worker);
            }
            Msg::Turned(id, Some(shared)) => {
                self.shared = *shared;
                self.schedule_turn(ctx, id, PAUSE);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let is_running = self.id().is_some();
        let toggle = tag!(button, class: if is_running { "" } else { "go" })
            .clicked(ctx.link().callback(|_| Msg::Toggle))
            .text(if is_running { "Stop this worker" } else { "Start a worker in this tab" });
        let address = ["#/lab/message-queue?real=", START].concat();
        let is_alone = self.open_tabs() == 1;
        let another = tag!(a, class: "button", href: address, target: "_blank").text(if is_alone {
            "Open a second tab"
        } else {
            "Open another tab"
        });
        let controls = tag!(div)
            .child(tag!(div, class: "row").child(toggle).maybe(is_running.then_some(another)))
            .children(WHAT_IS_REAL.map(|it| tag!(p, class: "soft").text(it)));
        let picture = tag!(div, class: "real-figure")
            .child(self.picture(Canvas::of(ctx.props().context.width)));
        let answer = tag!(p, role: "status").text(self.advice());
        tag!(div, class: "queue-tabs").child(screen(QUESTION, answer, picture, controls)).into()
    }

    fn destroy(&mut self, _: &Context<Self>) {
        self.stop(Role::Stopped);
    }
}

impl Panel {
    fn id(&self) -> Option<u64> {
        if let Role::Running(worker) = &self.role { Some(worker.id) } else { None }
    }

    fn open_tabs(&self) -> usize {
        self.shared.tabs.iter().filter(|tab| !tab.is_gone).count()
    }

    fn schedule_turn(&mut self, ctx: &Context<Self>, id: u64, pause: u32) {
        let link = ctx.link().clone();
        let turn = async move { Msg::Turned(id, worker::turn(id).await.map(Box::new)) };
        self.next_turn = Some(Timeout::new(pause, move || link.send_future(turn)));
    }

    fn stop(&mut self, role: Role) {
        (self.shared, self.next_turn) = (Shared::new(), None);
        if let Role::Running(worker) = std::mem::replace(&mut self.role, role) {
            spawn_local(async move { _ = worker.stop().await });
        }
    }

    /// What has happened, and what to do next.
    fn advice(&self) -> String {
        let has_seat = self.shared.tabs.iter().any(|tab| Some(tab.id) == self.id());
        let advice = match (&self.role, self.shared.news, self.open_tabs()) {
            (Role::Refused, ..) => {
                "The browser gives this page no Web Locks or no IndexedDB. They need HTTPS or localhost, and site data \
                 must be allowed."
            }
            (Role::Stopped, ..) => {
                "Two tabs of your browser can be two workers on one queue. Start the first here."
            }
            (.., 0) => "This tab joins the queue.",
            _ if !has_seat => "Six tabs are working already. This tab only watches.",
            (_, Some(news), _) => return ["Latest: ", &words(news).0, "."].concat(),
            (.., 1) => "This tab is the only worker. Open a second tab.",
            _ => "Close one tab in the middle of its work, and watch its message in the other.",
        };
        advice.to_owned()
    }

    fn picture(&self, canvas: Canvas) -> Tag {
        let (shared, now) = (&self.shared, worker::now());
        let timer = |&(message, end): &(_, u64)| {
            let left = end.saturating_sub(now);
            Timer {
                message,
                left: Span::millis(left),
                part: left as f64 / TIMEOUT as f64,
                is_backoff: false,
            }
        };
        let desk = |tab: &Tab| WorkerCard {
            name: format!(
                "tab {}{}",
                tab.number,
                if Some(tab.id) == self.id() { ": this tab" } else { "" }
            ),
            activity: match tab.job {
                _ if tab.is_gone => Activity::Down("gone", None),
                Some((receipt, since)) => {
                    Activity::Working(receipt, now.saturating_sub(since) as f64 / WORK as f64)
                }
                None => Activity::Idle,
            },
        };
        let ink = |text: String| (text, Colour::Ink);
        let board = Board {
            headline: shared.news.map(words).unwrap_or_default(),
            queue: &shared.queue,
            lanes: KEYS.iter().map(|key| (format!("key {key}"), Note::default())).collect(),
            moves: Vec::new(),
            headings: [
                ink(format!("Queue: timeout {} s", TIMEOUT / 1_000)),
                ink(format!("Work: {} s", WORK / 1_000)),
            ],
            timers: shared.timers.iter().map(timer).collect(),
            unsent: None,
            next: None,
            workers: shared.tabs.iter().map(desk).collect(),
            database: Some(Database {
                ledger: &shared.ledger,
                keys: KEYS.len() as u8,
                shows_ids: true,
                has_dead_letters: shared.ledger.dead > 0,
            }),
        };
        let summary = format!("A queue that tabs share. Working tabs: {}.", self.open_tabs());
        canvas.svg(summary).child(picture::draw(&board, &Layout::new(canvas)))
    }
}

fn words(news: News) -> Note {
    match news {
        News::Abandoned { tab, message } => {
            (format!("tab {tab} is gone, and {message} stays hidden"), Colour::Lost)
        }
        News::Visible { message } => {
            (format!("the timeout ends: {message} is visible again"), Colour::Wait)
        }
        News::Returned { tab, message } => {
            (format!("{message} is delivered again, to tab {tab}"), Colour::Wait)
        }
        News::Recovered { tab, message } => {
            (format!("{message} came back, and tab {tab} has charged it"), Colour::Ok)
        }
        News::Ignored { tab, message } => {
            (format!("tab {tab} was too slow, and its {message} is ignored"), Colour::Ok)
        }
        News::Dead { message } => {
            (format!("{message} moves to the dead-letter queue"), Colour::Lost)
        }
    }
}
