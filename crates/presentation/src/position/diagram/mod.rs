//! The space–time diagram of some broadcasts: a line for each process, with time running to the right.

mod layout;
mod signs;
mod words;

use consensus_figures::drawing::{Align, Drawing, Form, Ink, Stroke, Style, Text};
use consensus_figures::spacetime::markers::{self, DOWN};
use consensus_position::internal::{Answer, Cell, Diagram, Event, Execution};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::{BOLD, shortened};
use layout::{Layout, MARGIN};
use signs::Sign;
use std::collections::BTreeSet;

/// The colours of the messages. As a thin line, yellow resembles orange, so it comes last.
const COLOURS: [u8; 6] = [0, 1, 2, 4, 5, 3];

/// A diagram that is laid out. It begins at (0, 0), and has no background.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Picture {
    pub drawing: Drawing,
    pub width: f64,
    pub height: f64,
    /// The text alternative.
    pub description: String,
    /// For each row, the place of each event.
    pub places: Vec<Vec<Point>>,
}

/// Draws a diagram, which need not be possible. An answer adds the marks on its cells at fault.
pub fn draw(diagram: &Diagram, answer: Option<&Answer>, clocks: bool) -> Picture {
    let execution = Execution::of(diagram);
    let layout = Layout::of(&execution, clocks);
    // The answer may still be that of the previous edit.
    let exists = |cell: &&Cell| diagram.nodes.get(cell.row).is_some_and(|node| cell.column < node.events.len());
    let at_fault = answer.iter().flat_map(|answer| &answer.at_fault).filter(exists).copied().collect();
    let mut painter =
        Painter { execution: &execution, layout: &layout, at_fault, drawing: Drawing::default(), key: BTreeSet::new() };
    painter.hold_backs();
    painter.lines();
    painter.arrows();
    painter.labels();
    painter.events(if answer.is_some_and(|answer| answer.possible == Some(false)) {
        Sign::Impossible
    } else {
        Sign::Violation
    });
    let Painter { mut drawing, key, at_fault, .. } = painter;
    let end = signs::key(&mut drawing, &key, point(MARGIN, layout.bottom), layout.right);
    Picture {
        drawing,
        width: (end.x.max(layout.right) + MARGIN).ceil(),
        height: (end.y + MARGIN).ceil(),
        description: words::description(&execution, &at_fault, clocks),
        places: layout.places,
    }
}

/// Paints the layers of a diagram, from back to front.
struct Painter<'a> {
    execution: &'a Execution<'a>,
    layout: &'a Layout,
    at_fault: BTreeSet<Cell>,
    drawing: Drawing,
    /// The signs that the key must explain.
    key: BTreeSet<Sign>,
}

impl Painter<'_> {
    fn ink(&self, cell: Cell) -> Ink {
        Ink::of_command(self.execution.message_at(cell).map(|message| COLOURS[message % COLOURS.len()]))
    }

    /// Draws a band from each arrival to its delivery, unless the delivery is the next event.
    fn hold_backs(&mut self) {
        let (execution, layout) = (self.execution, self.layout);
        for row in 0..layout.places.len() {
            let mut ends: Vec<f64> = Vec::new();
            for cell in execution.cells(row) {
                let Some(message) = execution.message_at(cell) else { continue };
                let delivery = execution.delivery(row, message);
                if execution.arrival(row, message) != Some(cell)
                    || delivery.is_some_and(|delivery| delivery.column <= cell.column + 1)
                {
                    continue;
                }
                let from = layout.place(cell);
                let last = delivery.or(execution.crash(row).filter(|crash| crash.column > cell.column));
                let to = last.map_or(layout.right - markers::HEAD, |last| layout.place(last).x);
                // A band within another one is thinner, so that both show.
                let half = (7.0 - 2.5 * ends.iter().filter(|end| **end > from.x).count() as f64).max(2.0);
                let (band, ink) = (Rect::from_edges(from.x, from.y - half, to, from.y + half), self.ink(cell));
                signs::band(&mut self.drawing, band, ink);
                ends.push(to);
                self.key.insert(Sign::HeldBack);
            }
        }
    }

    fn lines(&mut self) {
        let layout = self.layout;
        for (row, node) in self.execution.diagram.nodes.iter().enumerate() {
            let y = layout.y(row);
            let (from, to) = (point(layout.left, y), point(layout.right, y));
            self.drawing.write(Text::new(&shortened(&node.name), point(MARGIN, y), Align::Left, BOLD), Ink::Text);
            let crash = self.execution.crash(row).map(|crash| layout.place(crash));
            self.drawing.line(from, crash.unwrap_or(to), Stroke::solid(Ink::Soft, 1.2));
            match crash {
                Some(crash) => self.drawing.line(crash, to, DOWN),
                None => markers::head(&mut self.drawing, from, to, Ink::Soft, false),
            }
        }
    }

    fn arrows(&mut self) {
        for &(send, arrival) in &self.layout.arrows {
            let (from, to, ink) = (self.layout.place(send), self.layout.place(arrival), self.ink(send));
            // The head stays clear of the event's sign and of its ring.
            let (clear, width) = if self.at_fault.contains(&arrival) { (signs::RING + 1.0, 2.4) } else { (7.0, 1.4) };
            let short = |by: f64| to.towards(from, by / from.distance(to));
            let backwards = to.x <= from.x;
            let stroke = if backwards { Stroke::dashed(ink, width) } else { Stroke::solid(ink, width) };
            self.drawing.line(from, short(clear + markers::HEAD / 2.0), stroke);
            markers::head(&mut self.drawing, from, short(clear), ink, false);
            self.key.extend(backwards.then_some(Sign::Backwards));
        }
    }

    fn labels(&mut self) {
        for text in &self.layout.labels {
            self.drawing.add(Form::Box(text.area, 3.0), Style::filled(Ink::Paper));
            self.drawing.write(text.clone(), if text.bold { Ink::Text } else { Ink::Soft });
        }
    }

    /// Draws the sign of each event, with `mark` around those at fault.
    fn events(&mut self, mark: Sign) {
        for &cell in &self.execution.order {
            let sign = match self.execution.event(cell) {
                Event::Send(_) => Sign::Send,
                Event::Receive(_) => Sign::Receive,
                Event::Deliver(_) => Sign::Deliver,
                Event::Crash => Sign::Crash,
            };
            let ink = self.ink(cell);
            for sign in self.at_fault.contains(&cell).then_some(mark).into_iter().chain([sign]) {
                sign.draw(&mut self.drawing, self.layout.place(cell), ink);
                self.key.insert(sign);
            }
        }
    }
}
