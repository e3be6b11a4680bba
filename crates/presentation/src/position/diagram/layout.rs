//! Places the events of a diagram, each as far to the left as its causes and its label allow.

use consensus_figures::drawing::{Align, Text, line_height};
use consensus_figures::spacetime::layout::space::crossing;
use consensus_position::internal::{Cell, Event, Execution};
use consensus_stage::geometry::{Point, Rect, point};
use consensus_stage::text::{BOLD, SMALL, shortened};

/// The empty space around the picture.
pub const MARGIN: f64 = 8.0;
/// The distance of a label from its line. It clears the ring of an event at fault.
const CLEAR: f64 = 13.0;
/// The least distance from an event to the edge of the space that it has on its line.
const REACH: f64 = 20.0;
/// The least horizontal length of an arrow, and what each line that it crosses adds.
const SLANT: f64 = 36.0;
const SLANT_PER_LINE: f64 = 14.0;
/// To keep clear of arrows, an event moves to the right by up to this many steps of this length.
const STEPS: usize = 16;
const STEP: f64 = 7.0;
/// How many steps it is worth to keep an arrow off a sign, which it would seem to come from, and off a label.
const SIGN_COST: usize = 40;
const LABEL_COST: usize = 5;
/// The least length of a process's line.
const SHORTEST: f64 = 290.0;

/// The places of everything but the key. It does not depend on the answer, so a question and its answer look alike.
pub struct Layout {
    /// The ends of the lines.
    pub left: f64,
    pub right: f64,
    pub bottom: f64,
    pub places: Vec<Vec<Point>>,
    /// The send and the arrival of each arrow. A process's own message has none.
    pub arrows: Vec<(Cell, Cell)>,
    pub labels: Vec<Text>,
    /// The distance between two lines.
    lane: f64,
}

/// A place for an event, with its label.
#[derive(Clone)]
struct Spot {
    at: Point,
    label: Vec<Text>,
    /// Whether an arrow ends here. Its label must then stay on the other side, where it hides no arrowhead.
    is_arrival: bool,
}

/// What is placed so far.
#[derive(Default)]
struct Taken {
    spots: Vec<Spot>,
    arrows: Vec<(Point, Point)>,
}

impl Layout {
    pub fn of(execution: &Execution<'_>, clocks: bool) -> Layout {
        let nodes = &execution.diagram.nodes;
        let clock = |cell: Cell| clocks.then(|| execution.clock(cell)).flatten();
        let has_clocks = execution.order.iter().any(|cell| clock(*cell).is_some());
        let lane = 2.0 * (CLEAR + line_height(BOLD) + if has_clocks { line_height(SMALL) } else { 0.0 }) + 14.0;
        let names = nodes.iter().map(|node| BOLD.width(&shortened(&node.name))).max().unwrap_or(0);
        let left = MARGIN + f64::from(names) + 8.0;
        let mut layout = Layout {
            left,
            right: left + SHORTEST,
            bottom: lane * nodes.len() as f64,
            places: vec![Vec::new(); nodes.len()],
            arrows: Vec::new(),
            labels: Vec::new(),
            lane,
        };
        // For each row, where its free part begins.
        let mut free = vec![left; nodes.len()];
        let mut taken = Taken::default();
        for &cell in &execution.order {
            let send = arrow_to(execution, cell);
            layout.arrows.extend(send.map(|send| (send, cell)));
            // In a cycle, a send has no place yet.
            let from = send.and_then(|send| layout.places[send.row].get(send.column).copied());
            let name = execution.message_at(cell).map(|message| shortened(execution.messages[message].name));
            // A send's label stands to its left, where none of its arrows go.
            let align = if matches!(execution.event(cell), Event::Send(_)) { Align::Right } else { Align::Middle };
            let above = Spot::new(point(0.0, layout.y(cell.row)), align, name.as_deref(), clock(cell).as_deref());
            let above = Spot { is_arrival: send.is_some(), ..above };
            let spot = if send.is_some_and(|send| send.row < cell.row) { above.mirrored() } else { above };
            let lines_crossed = send.map_or(0, |send| send.row.abs_diff(cell.row) - 1) as f64;
            let after_send = from.map_or(0.0, |from| from.x + SLANT + SLANT_PER_LINE * lines_crossed);
            let spot = taken.place(&spot.moved(after_send.max(free[cell.row] - spot.extent().0)), from);
            free[cell.row] = spot.extent().1;
            layout.right = layout.right.max(free[cell.row] + REACH);
            layout.places[cell.row].push(spot.at);
        }
        layout.labels = taken.spots.iter().flat_map(|spot| spot.on_clearer_side(&taken.arrows).label).collect();
        layout
    }

    /// Returns the height of a row's line.
    pub fn y(&self, row: usize) -> f64 {
        self.lane * (row as f64 + 0.5)
    }

    pub fn place(&self, cell: Cell) -> Point {
        self.places[cell.row][cell.column]
    }
}

/// Returns the send from which an arrow leads to an event. Each receive has one, and a delivery has one if nothing is received.
fn arrow_to(execution: &Execution<'_>, cell: Cell) -> Option<Cell> {
    let message = execution.message_at(cell)?;
    let is_receive = |cell: Cell| matches!(execution.event(cell), Event::Receive(_));
    let arrives = is_receive(cell) || execution.arrival(cell.row, message) == Some(cell);
    execution.messages[message].send.filter(|send| arrives && send.row != cell.row)
}

impl Taken {
    /// Takes the best spot at `earliest` or to its right. The arrow to it begins at `from`.
    fn place(&mut self, earliest: &Spot, from: Option<Point>) -> Spot {
        let left = earliest.extent().0;
        let arrows = Vec::from_iter(self.arrows.iter().copied().filter(|(_, to)| to.x > left));
        let in_the_way = Vec::from_iter(self.spots.iter().filter(|other| {
            let is_between = |from: Point| (other.at.y - from.y) * (other.at.y - earliest.at.y) <= 0.0;
            from.is_some_and(|from| from != other.at && is_between(from) && other.extent().1 > from.x)
        }));
        let (mut best, mut least) = (earliest.clone(), usize::MAX);
        for step in 0..=STEPS {
            if least <= step {
                break;
            }
            let spot = earliest.moved(STEP * step as f64).on_clearer_side(&arrows);
            let own = from.map(|from| (from, spot.at));
            let cost =
                step + spot.cost(&arrows) + in_the_way.iter().map(|other| other.cost(own.as_slice())).sum::<usize>();
            if cost < least {
                (best, least) = (spot, cost);
            }
        }
        self.arrows.extend(from.map(|from| (from, best.at)));
        self.spots.push(best.clone());
        best
    }
}

impl Spot {
    /// Returns a spot with its label above it.
    fn new(at: Point, align: Align, name: Option<&str>, clock: Option<&str>) -> Spot {
        let x = if align == Align::Right { at.x - 2.0 } else { at.x };
        let line = |words, font, distance: f64| {
            Text::new(words, point(x, at.y - distance - line_height(font) / 2.0), align, font)
        };
        let name = name.map(|name| line(name, BOLD, CLEAR));
        let clock = clock.map(|clock| line(clock, SMALL, CLEAR + line_height(BOLD)));
        Spot { at, label: name.into_iter().chain(clock).collect(), is_arrival: false }
    }

    /// Returns it further to the right.
    fn moved(&self, by: f64) -> Spot {
        let mut spot = self.clone();
        spot.at.x += by;
        spot.label.iter_mut().for_each(|text| text.area.x += by);
        spot
    }

    /// Returns it with its label on the other side of the line.
    fn mirrored(&self) -> Spot {
        let mut spot = self.clone();
        spot.label.iter_mut().for_each(|text| text.area.y = 2.0 * self.at.y - text.area.bottom());
        spot
    }

    /// Returns it with its label on the side where it hides fewer arrows, if it has the choice.
    fn on_clearer_side(&self, arrows: &[(Point, Point)]) -> Spot {
        if self.is_arrival {
            return self.clone();
        }
        std::cmp::min_by_key(self.clone(), self.mirrored(), |spot| spot.cost(arrows))
    }

    /// Returns the ends of the part of the line that it takes.
    fn extent(&self) -> (f64, f64) {
        let labels = self.label.iter().map(|text| text.area.widened(4.0));
        labels.fold((self.at.x - REACH, self.at.x + REACH), |(left, right), area| {
            (left.min(area.x), right.max(area.right()))
        })
    }

    /// Returns the cost of the arrows that pass through its sign or its label.
    fn cost(&self, arrows: &[(Point, Point)]) -> usize {
        let labels = self.label.iter().map(|text| crossing(arrows, text.area.widened(1.0)));
        SIGN_COST * crossing(arrows, Rect::around(self.at, 16.0, 12.0)) + LABEL_COST * labels.sum::<usize>()
    }
}
