//! Where the rows and columns of one protocol stand.

use super::super::packet::Protocol;
use super::super::params::{Example, Transport};
use super::super::transfer::Transfer;
use super::{Own, colour, news};
use kernel::Frame;
use std::ops::RangeInclusive;
use widgets::diagram::{Canvas, Rect, Size, Tile, label};

/// The rows of one protocol.
pub struct Panel<'a> {
    pub frame: &'a Frame<'a, Transport>,
    pub transfer: &'a Transfer,
    pub canvas: Canvas,
    pub protocol: Protocol,
    pub own: Option<&'a Own<'a>>,
    /// The parts that have a column.
    pub shown: RangeInclusive<u32>,
    pub network: Rect,
    pub area: Rect,
    /// The client's row, with the room for the handshake before its columns.
    pub top_row: Rect,
    pub client: Rect,
    pub buffer: Rect,
    pub read: Rect,
}

impl<'a> Panel<'a> {
    pub fn new(
        frame: &'a Frame<'a, Transport>,
        transfer: &'a Transfer,
        canvas: Canvas,
        protocol: Protocol,
        area: Rect,
        own: Option<&'a Own<'a>>,
    ) -> Panel<'a> {
        let (lab, is_tcp) = (frame.model, protocol == Protocol::Tcp);
        let count = lab.packets.min(match lab.example {
            Example::Game if lab.packets < 100 => 12,
            _ => 7,
        });
        let reader = &transfer.readers[protocol as usize];
        let focus =
            if is_tcp { reader.count.min(transfer.sender.acknowledged) } else { reader.newest };
        let behind = if is_tcp { 1 } else { count / 2 };
        let first = focus.saturating_sub(behind).min(lab.packets - count) + 1;
        // Before the user's words, the handshake stays in sight.
        let lead = if own.is_some() { canvas.pick(140.0, 18.0) } else { 0.0 };
        let (gutter, is_alone) =
            (canvas.pick(92.0, 50.0) + lead, area.height > 0.9 * canvas.height);
        let height = canvas.pick(32.0, 25.0) * if is_alone { 1.35 } else { 1.0 };
        let row = |y| Rect::new(area.x + gutter, y, area.width - gutter - 4.0, height);
        let client =
            row(area.y + if is_tcp { 72.0 } else { 36.0 } + if is_alone { 14.0 } else { 0.0 });
        let read = row(area.bottom() - height - 4.0);
        let buffer = row(read.y - height - 10.0);
        let (top, bottom) = (client.bottom() + 6.0, if is_tcp { buffer.y } else { read.y } - 6.0);
        let network = Rect { height: bottom - top, ..row(top) };
        Panel {
            frame,
            transfer,
            canvas,
            protocol,
            own,
            shown: first..=first + count - 1,
            network,
            area,
            top_row: Rect { x: client.x - lead, width: client.width + lead, ..client },
            client,
            buffer,
            read,
        }
    }

    /// The column of a part within a row.
    pub fn cell(&self, row: Rect, part: u32) -> Rect {
        let (first, last) = (*self.shown.start(), *self.shown.end());
        let count = (last - first + 1).max(3) as usize;
        let gap = self.canvas.pick(8.0, 2.0);
        match self.own {
            Some(own) => own.cell(row, part, gap),
            None => row.column((part - first) as usize, count, gap),
        }
    }

    /// A part as a tile.
    pub fn tile(&self, part: u32) -> Tile {
        let size = self.canvas.pick(Size::Large, Size::Normal);
        let mut content = news::content(self, part);
        if let Some(own) = self.own {
            let cell = self.cell(self.client, part);
            content = label(cell.centre(), content)
                .size(Size::Small)
                .bold()
                .abbreviated(&own.words, cell.width - 4.0);
        }
        Tile::new(content).size(size).colour(colour(self.protocol))
    }

    /// The size of a name.
    pub fn small(&self) -> Size {
        self.canvas.pick(Size::Normal, Size::Small)
    }
}
