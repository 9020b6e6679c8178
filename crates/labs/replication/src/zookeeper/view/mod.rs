//! ZooKeeper at the top, with the line of nodes and the sessions. Each broker stands below its session.

mod brokers;
mod joining;
mod keeper;
pub(super) mod observed;

use super::messages::KEEPER;
use super::model::Coordination;
use kernel::{Frame, Tone};
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Shown, draw, signs};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, Size};
use widgets::{legend::Sign, tag, way::Way};
use yew::Html;

impl View for Coordination {
    const SIGNS: &'static [Sign] = &[signs::TIMER];
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("Broker 1", colour_of(1)),
        ("broker 1", colour_of(1)),
        ("Broker 2", colour_of(2)),
        ("broker 2", colour_of(2)),
        ("Broker 3", colour_of(3)),
        ("broker 3", colour_of(3)),
    ];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let Frame { model, state, .. } = *frame;
        if let Some(added) = state.joining.get() {
            return joining::stage(added, frame, scene);
        }
        let detail = match topic {
            "line" => Detail::Line,
            "watches" => Detail::Watches,
            "sessions" => Detail::Sessions,
            "epochs" => Detail::Epochs,
            _ => Detail::All,
        };
        let layout = Layout::of(Canvas::of(scene.width), model.brokers, detail);
        let mut shown = Shown::of(frame);
        shown.nodes[usize::from(KEEPER)].status.1 = "the tree of names".to_owned();
        for message in &mut shown.messages {
            plain_numbers(&mut message.text);
            message.is_quiet =
                detail < Detail::All && matches!(&*message.text, "members" | "set leaders");
            if detail < Detail::Epochs && message.text.starts_with("epoch") {
                message.text = "command".to_owned();
            }
        }
        shown.timers.retain(|_| detail == Detail::All);
        let old = brokers::old_commands(frame);
        let mut picture = tag!(g).child(keeper::draw(frame, &layout));
        for broker in 1..=model.brokers {
            let status = brokers::status(state, broker, &old);
            picture = picture.child(brokers::draw(frame, &layout, broker, &status));
            shown.nodes[usize::from(broker)].status = (Tone::Plain, status.long);
        }
        let picture = picture
            .child(brokers::commands(frame, &layout, &old))
            .child(brokers::fates(&layout, &old));
        draw::over(picture, shown, layout.places(), model.summary(state), &scene.callbacks)
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&super::real::REAL)
    }
}

/// The name n-1 would read as a subtraction.
fn plain_numbers(text: &mut String) {
    if let Some(rest) = text.strip_prefix("n-") {
        *text = ["#", rest].concat();
    }
}

/// Brokers leave green, amber and red to what becomes of them.
const fn colour_of(broker: u8) -> Colour {
    Colour::Owner([0, 2, 5, 4, 7, 6][(broker as usize + 5) % 6])
}

/// The first of some texts that has room in bold letters of a size.
fn fitting<'a>(texts: &[&'a str], size: Size, width: f64) -> &'a str {
    size.fitting(texts, width).unwrap_or_default()
}

/// How much is drawn. The story adds one thing after the other.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Detail {
    Line,
    Watches,
    Sessions,
    Epochs,
    /// With log partitions, and the paths of the tree.
    All,
}

/// Bands from top to bottom, with a column for each broker.
struct Layout {
    canvas: Canvas,
    detail: Detail,
    count: u8,
    keeper: Rect,
    line: Rect,
    sessions: Rect,
    brokers: Rect,
}

impl Layout {
    fn of(canvas: Canvas, count: u8, detail: Detail) -> Layout {
        let (x, width) = canvas.pick((104.0, 572.0), (12.0, 316.0));
        let band = |wide: (f64, f64), narrow| {
            let (y, height) = canvas.pick(wide, narrow);
            Rect::new(x, y, width, height)
        };
        let foot = if detail >= Detail::Epochs { 20.0 } else { 0.0 };
        Layout {
            canvas,
            detail,
            count,
            keeper: canvas
                .pick(Rect::new(12.0, 10.0, 676.0, 238.0), Rect::new(4.0, 4.0, 332.0, 186.0)),
            line: band((92.0, 60.0), (66.0, 44.0)),
            sessions: band((190.0, 46.0), (144.0, 38.0)),
            brokers: band((312.0, 104.0 + foot), (242.0, 80.0 + foot)),
        }
    }

    /// One of so many places in a band.
    fn slot(&self, band: Rect, nth: usize, count: usize) -> Rect {
        let column = band.column(nth, count, self.canvas.pick(8.0, 3.0));
        Rect::around(column.centre(), column.width.min(self.canvas.pick(148.0, 100.0)), band.height)
    }

    fn column(&self, band: Rect, broker: u8) -> Rect {
        self.slot(band, usize::from(broker) - 1, self.count.into())
    }

    /// The connection from a broker up to ZooKeeper.
    fn connection(&self, broker: u8) -> Way {
        let top = self.column(self.brokers, broker).at(0.5, 0.0);
        Way::straight(top, Place::new(top.x, self.keeper.bottom()))
    }

    /// The way of a command: a bow below the brokers.
    fn link(&self, from: u8, to: u8) -> Way {
        let far = f64::from(from.abs_diff(to)) / f64::from(self.count - 1);
        let bow = (0.0, (self.canvas.height - 26.0 - self.brokers.bottom()) * (0.35 + 0.8 * far));
        let end = |own: u8, other: u8| {
            let lean = (1.0 - far) * if other > own { 0.3 } else { -0.3 };
            self.column(self.brokers, own).at(0.5 + lean, 1.0).moved(0.0, 4.0)
        };
        Way::bent(end(from, to), bow, end(to, from), bow)
    }

    fn places(&self) -> Places {
        let Canvas { width, height, is_wide, .. } = self.canvas;
        let brokers = (1..=self.count).map(|broker| self.column(self.brokers, broker));
        let sheets = [self.keeper].into_iter().chain(brokers).collect();
        let mut places = Places::new((width, height), is_wide, sheets);
        for broker in 1..=self.count {
            places.routes.push((broker, KEEPER, self.connection(broker)));
            places
                .routes
                .extend((1..broker).map(|other| (other, broker, self.link(other, broker))));
        }
        places
    }
}
