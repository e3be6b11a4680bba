//! The rows of the stage at one moment. All facts come from the views that the page shows, and the positions of rows, nodes,
//! bands and messages from the stage's layout. Only the columns differ: the stage shortens or hides names to fit a given width,
//! whereas a figure grows until every name is whole, and [`fit`] says what gives way if it grows too wide for print.

mod bands;
mod fit;
mod flights;
mod logs;
mod pictures;
mod role;
pub mod steady;
mod table;

use super::pixels::{self, At};
use super::sheet::Sheet;
use super::symbol::{HALF_CELL, Symbol};
use super::words;
use crate::drawing::{Drawing, Ink, Segment, Stroke, Style};
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::session::Session;
use consensus_stage::perspective::{KnownWorlds, Perspective};
use consensus_stage::protocols::faces::Faces;
use consensus_stage::protocols::logs::{Cell, Logs, Look};
use consensus_stage::protocols::past::Past;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::protocols::work::OpenWork;
use consensus_stage::protocols::{ben_or, paxos};
use consensus_stage::stage::evidence::Evidence;
use consensus_stage::stage::layout::{self, Board, Content, Layout, Room, Row, Sizes};
use consensus_stage::stage::scene::Scene;
use consensus_stage::stage::traffic::{Telling, Traffic};
use consensus_stage::stage::words as stage;
use consensus_stage::state::cluster::{Cluster, Node, Status};
use consensus_stage::state::sides::SideNote;
use consensus_stage::state::violation::BrokenGuarantee;
use consensus_stage::text::BOLD;
use fit::{Fit, Gutter, LEGIBLE_WIDTH};
use role::Role;
use table::{GAP, Link, Table};

/// The least and the greatest width of the stage that is laid out, and the space for messages that it should have.
const STAGE: (f64, f64) = (780.0, 1100.0);
const GUTTER: f64 = 225.0;
/// The same for a narrow gutter, which still holds a timer. The least width is a multiple of the font's size.
const NARROW_STAGE: f64 = 41.0;
const NARROW_GUTTER: f64 = 150.0;
/// The greatest radius of a node.
const NODE: i32 = 18;
/// The size of the stage's font. The low rows of many nodes grow with it, and need a larger one to hold cells with names.
const FONT: f64 = 13.0;
const FONT_OF_MANY: f64 = 16.0;
/// The height of a row, and of one with lines to other rows.
const ROW: f64 = 42.0;
const LINKED_ROW: f64 = 58.0;

/// Draws the rows at the cursor, with space for `columns` entries, as far as `viewer` knows them.
pub fn draw(session: &Session, shown: u64, columns: u64, viewer: Option<NodeId>) -> Sheet {
    with_run(session, shown, viewer, |run| draw_with(run, Fit::loose(columns)))
}

/// Does the same as [`draw`], with as much as is legible in print. If nothing is, it returns the narrowest figure.
pub fn draw_legibly(session: &Session, shown: u64, viewer: Option<NodeId>) -> Sheet {
    with_run(session, shown, viewer, |run| {
        let mut narrowest: Option<Sheet> = None;
        for fit in Fit::all(|columns| run.are_enough(columns)) {
            let sheet = draw_with(run, fit);
            if sheet.width <= LEGIBLE_WIDTH {
                return sheet;
            }
            narrowest = narrowest.filter(|other| other.width <= sheet.width).or(Some(sheet));
        }
        narrowest.unwrap_or_default()
    })
}

/// A run at the moment of a figure, as far as a viewer knows it.
struct Run<'a> {
    session: &'a Session,
    shown: u64,
    perspective: Perspective<'a>,
    cluster: Cluster,
    past: Past,
}

impl Run<'_> {
    fn logs(&self, columns: u64, only: Option<u64>) -> Logs {
        // The stage keeps one column free for the next command.
        Logs::of(&self.perspective, &self.cluster, columns + 1, only)
    }

    fn picture(&self, columns: u64) -> Picture {
        Picture::of(&self.perspective, &self.cluster, &self.past, columns)
    }

    /// Returns whether this number of columns hides only committed entries, of those that a figure has by default.
    fn are_enough(&self, columns: u64) -> bool {
        let (all, kept) = (self.logs(fit::COLUMNS[0], None), self.logs(columns, None).columns);
        let committed = &all.columns[..all.lines.iter().map(|line| line.after).max().unwrap_or(0)];
        let is_settled =
            |cell: &Cell| committed.contains(&cell.position) && cell.look >= Look::Unheard && !cell.differs;
        let mut cells = all.lists.iter().flat_map(|list| list.cells.iter().flatten());
        self.picture(columns) == Picture::Lists && cells.all(|cell| kept.contains(&cell.position) || is_settled(cell))
    }
}

fn with_run<T>(session: &Session, shown: u64, viewer: Option<NodeId>, draw: impl FnOnce(&Run<'_>) -> T) -> T {
    let viewer = viewer.filter(|viewer| viewer.0 < session.scenario().nodes);
    let (mut known, mut past) = (KnownWorlds::default(), Past::default());
    past.follow(session);
    let perspective = Perspective::of(session, viewer, &mut known);
    let cluster = Cluster::of(&perspective, shown);
    draw(&Run { session, shown, perspective, cluster, past })
}

/// What the rows show, before it is laid out.
struct Rows {
    problem: Problem,
    cluster: Cluster,
    logs: Logs,
    picture: Picture,
    faces: Option<Faces>,
    table: Table,
    work: Option<OpenWork>,
    evidence: Evidence,
}

impl Rows {
    /// Returns the nodes in the order of the table, in which the second faces come last.
    fn nodes(&self) -> Vec<&Node> {
        let second = self.faces.iter().flat_map(|faces| &faces.second);
        self.cluster.nodes.iter().chain(second.map(|face| &face.node)).collect()
    }

    /// Returns the [`part`] of the node at this index of the table, if some node lies.
    fn part(&self, index: usize) -> Option<String> {
        Some(part(self.faces.as_ref()?, self.nodes()[index].id, usize::from(index >= self.cluster.nodes.len())))
    }

    /// Returns the word for an epoch beside a node. The pictures number the epochs themselves.
    fn epoch_word(&self) -> &'static str {
        if self.picture == Picture::Lists { self.cluster.epoch_word } else { "" }
    }

    /// Returns the role of each node.
    fn roles(&self, many: bool) -> Vec<Role> {
        let role = |(index, node): (usize, &Node)| {
            let node = Node { epoch: self.evidence.epoch_on_disk(node).unwrap_or(node.epoch), ..node.clone() };
            Role::of(&self.cluster, self.problem, &node, self.part(index), self.epoch_word(), many)
        };
        self.nodes().into_iter().enumerate().map(role).collect()
    }
}

/// Reads the rows. The sheet has their key and their notes, but no drawing yet.
fn read(run: &Run<'_>, columns: u64, is_tight: bool) -> (Sheet, Rows) {
    let (session, shown, cluster) = (run.session, run.shown, &run.cluster);
    let (world, viewer) = (session.world(), cluster.perspective);
    let protocol = world.scenario().protocol;
    let mut sheet = Sheet {
        when: words::moment(world, shown) + &viewer.map(words::known_to).unwrap_or_default(),
        broken: if viewer.is_none() { BrokenGuarantee::of(world) } else { None },
        ..Sheet::default()
    };
    if viewer.is_none() {
        sheet.name_liars(world);
    }
    let mut logs = run.logs(columns, None);
    let disputed = sheet.broken.as_ref().and_then(|broken| broken.disagreement.as_ref()).map(|fork| fork.place);
    if disputed.is_some_and(|position| !logs.columns.contains(&position)) {
        logs = run.logs(columns, disputed);
    }
    let picture = run.picture(columns);
    let faces = Faces::of(world, cluster, &logs);
    let second = faces.as_ref().map_or(&[][..], |faces| &faces.second);
    // In the table, the second faces follow the nodes.
    let mut table = Table::new(cluster.nodes.len() + second.len());
    table.is_tight = is_tight;
    let lists = logs.lists.iter().chain(second.iter().map(|face| &face.list)).cloned().collect();
    let all_logs = Logs { lists, ..logs.clone() };
    match &picture {
        Picture::Lists => logs::fill(&mut table, &mut sheet, &all_logs, cluster, protocol),
        Picture::Attempts(attempts) => pictures::attempts(&mut table, &mut sheet, attempts),
        Picture::Knowledge(knowledge) => pictures::knowledge(&mut table, &mut sheet, knowledge),
        Picture::Votes(votes) => pictures::votes(&mut table, &mut sheet, votes),
        Picture::Orders(orders) => pictures::orders(&mut table, &mut sheet, orders, cluster),
    }
    // Beside a picture of rounds, the stage shows open work only as seats. A figure has no seats.
    let work = OpenWork::of(world, viewer).filter(|_| matches!(picture, Picture::Lists | Picture::Orders(_)));
    if disputed.is_some() {
        // One line cannot stand for two different logs.
        table.has_commit_lines = false;
    } else if let Some(mut work) = work.clone() {
        let of_faces: Vec<_> = second.iter().map(|face| work.of_face(face.node.id, 1).cloned()).collect();
        work.nodes.extend(of_faces.into_iter().map(Option::unwrap_or_default));
        pictures::work(&mut table, &mut sheet, &work);
    }
    let evidence = Evidence::of(world, cluster, shown.max(world.now()));
    let problem = run.session.scenario().protocol.problem;
    (sheet, Rows { problem, cluster: cluster.clone(), logs, picture, faces, table, work, evidence })
}

fn draw_with(run: &Run<'_>, Fit { columns, gutter, is_tight }: Fit) -> Sheet {
    let (session, shown, viewer) = (run.session, run.shown, run.cluster.perspective);
    let (world, protocol) = (session.world(), session.scenario().protocol);
    let (mut sheet, mut rows) = read(run, columns, is_tight);
    let Rows { cluster, logs, picture, faces, table, evidence, .. } = &rows;
    let flights = if viewer.is_none() { flights::of(world) } else { Vec::new() };
    let scene = Scene::paused(session, shown.max(world.now()));
    let draws_flights = !flights.is_empty() && gutter != Gutter::None;
    let traffic = if draws_flights { Traffic::of(&scene, Telling::default()) } else { Traffic::default() };
    let mut content = Content::new(cluster, logs, picture, protocol.problem, traffic.inboxes());
    (content.faces, content.evidence) = (faces.as_ref(), Some(evidence).filter(|_| gutter != Gutter::None));
    let row = if table.links.is_empty() { ROW } else { LINKED_ROW };
    let Layout { board, flow, .. } = lay_out(&content, &traffic, row, gutter);
    // Without messages and timers, their space is cut off.
    let has_gutter = draws_flights || !flow.countdowns.is_empty();
    let cut = if has_gutter { 0 } else { board.rows[0].disc.middle().x as i32 - radius(&board) - 2 };
    let mut roles = rows.roles(board.sizes.many);
    let footnotes = board.rows.iter().filter_map(|row| roles[row.node.index()].add_facts(evidence, row));
    let footnotes = Vec::from_iter(footnotes).join(" ");
    let role_x = board.rows[0].role_area.x as i32 - cut;
    let role_width = roles.iter().map(Role::width).fold(0, i32::max);
    sheet.width = rows.table.arrange((role_x + role_width).max(bands::beside_commit_lines(&board, cut)) + 16) + 6;
    let Rows { cluster, logs, table, work, .. } = &rows;
    table.headings(&mut sheet.drawing, board.rows[0].area.y as i32);
    let rise = bands::rise(&board, table);
    bands::draw(&mut sheet, &board, table, logs, rise, cut);
    for side in &cluster.sides {
        if let Some((title, text)) = SideNote::of(cluster, side, protocol.problem).map(|note| note.label(cluster)) {
            let (nodes, colon) =
                (consensus_stage::english::nodes(side.nodes), if cluster.divided() { ":" } else { "" });
            sheet.description += &format!("{nodes}: {title}{colon} {text}. ");
        }
    }
    let half_cell = HALF_CELL.min(board.sizes.row as i32 / 2 - if table.links.is_empty() { 4 } else { 6 });
    for link in &table.links {
        draw_link(&mut sheet.drawing, link, table, &board, half_cell);
    }
    draw_nodes(&mut sheet, &rows, &roles, &board, cut, role_x, half_cell);
    sheet.notes.extend((!footnotes.is_empty()).then_some(footnotes));
    flights::draw(&mut sheet, world, work.as_ref(), &traffic, &board, &flow);
    if !flights.is_empty() {
        flights::list(&mut sheet, &flights);
    }
    let drawn = std::mem::take(&mut sheet.drawing);
    sheet.drawing.append_group(drawn, pixels::point((0, rise)));
    sheet.height = board.height as i32 + rise;
    sheet
}

fn radius(board: &Board) -> i32 {
    NODE.min(board.sizes.node as i32 / 2 - 1)
}

/// Draws and describes each node with its role and its symbols. The nodes stand further left by `cut`.
fn draw_nodes(sheet: &mut Sheet, all: &Rows, roles: &[Role], board: &Board, cut: i32, role_x: i32, half_cell: i32) {
    let (Rows { cluster, table, evidence, .. }, nodes, epoch_word) = (all, all.nodes(), all.epoch_word());
    let second = all.faces.as_ref().map_or(&[][..], |faces| &faces.second);
    let radius = radius(board);
    let mut rows: Vec<&Row> = board.rows.iter().chain(&board.second_faces).collect();
    rows.sort_by(|one, other| one.area.y.total_cmp(&other.area.y));
    for row in rows {
        let own = second.iter().position(|face| row.face > 0 && face.node.id == row.node);
        let index = own.map_or(row.node.index(), |own| cluster.nodes.len() + own);
        let node = nodes[index];
        let (x, y) = (row.disc.middle().x as i32 - cut, row.disc.middle().y as i32);
        if row.face > 0 {
            pixels::line(
                &mut sheet.drawing,
                (x, y - board.sizes.row as i32 + radius),
                (x, y - radius),
                Stroke::solid(Ink::Alarm, 6.0),
            );
        }
        draw_node(&mut sheet.drawing, node, (x, y), radius, !board.sizes.many);
        roles[index].draw(&mut sheet.drawing, (role_x, y), node.status);
        for column in &table.columns {
            column.symbols[index].draw(&mut sheet.drawing, (column.x, y), column.width, half_cell);
        }
        let (symbols, part) = (table.describe(index, &spoken), all.part(index));
        let name = if row.face == 0 { evidence.describe(node, |_| true) } else { stage::node(node, epoch_word) };
        let name = name + &part.map(|part| format!(", {part}")).unwrap_or_default();
        sheet.description += format!("{name}. {symbols}").trim_end_matches(['.', ' ']);
        sheet.description += ". ";
        if let (0, Some(reached)) = (row.face, node.reaches) {
            sheet.notes.push(format!("{} {}.", node.id, stage::reaches(reached)));
        }
    }
}

/// Lays out a stage whose rows are `row` high, as far as they can be.
fn lay_out(content: &Content<'_>, traffic: &Traffic, row: f64, wanted: Gutter) -> Layout {
    let Sizes { many, gutter, .. } = Board::of(content, Room::new(STAGE.0, 0.0, FONT)).sizes;
    let font = if many { FONT_OF_MANY } else { FONT };
    let (least, wanted) = if wanted == Gutter::Wide { (STAGE.0, GUTTER) } else { (NARROW_STAGE * font, NARROW_GUTTER) };
    let width = (STAGE.0 * wanted / gutter).clamp(least, STAGE.1);
    let room = |height: f64| Room::new(width, height, font);
    let lowest = Board::of(content, room(0.0));
    let rows = (lowest.rows.len() + lowest.second_faces.len()) as f64;
    layout::layout(content, traffic, room(lowest.height + (row - lowest.sizes.row) * rows))
}

/// Returns which face of a liar a row shows, or which face its node hears.
fn part(faces: &Faces, node: NodeId, face: usize) -> String {
    faces.second_of(node).map_or_else(|| stage::hears(faces.heard_by(node), false), |_| stage::face(face))
}

/// Returns the colour of the name on a node.
pub(super) fn name_ink(status: Status) -> Ink {
    match status {
        Status::Leads | Status::Asks | Status::Recovers => Ink::Paper,
        Status::Follows | Status::Paused => Ink::Text,
        Status::Crashed | Status::NotStarted => Ink::Soft,
    }
}

/// Draws a node in the shape that it has on the stage. A crashed node is also crossed out, to stand out in grey print.
pub(super) fn draw_node(drawing: &mut Drawing, node: &Node, at: At, radius: i32, named: bool) {
    match node.status {
        Status::Leads => pixels::hexagon(drawing, at, radius + 2, Style::filled(Ink::Text)),
        Status::Follows => pixels::circle(drawing, at, radius, Style::hollow(Ink::Text, 2.0)),
        Status::Asks | Status::Recovers => pixels::circle(drawing, at, radius + 1, Style::filled(Ink::Soft)),
        Status::Paused => {
            pixels::circle(drawing, at, radius + 1, Style::hollow(Ink::Text, 1.0));
            pixels::circle(drawing, at, radius - 1, Style::hollow(Ink::Text, 1.0));
        }
        Status::Crashed | Status::NotStarted => {
            pixels::circle(drawing, at, radius, Style::outlined(Stroke::dashed(Ink::Soft, 1.4)));
        }
    }
    if node.status == Status::Crashed {
        pixels::cross(drawing, at, radius - 2, Stroke::solid(Ink::Alarm, 2.0));
    }
    if named {
        if node.status == Status::Crashed {
            pixels::circle(drawing, at, radius - 5, Style::filled(Ink::Paper));
        }
        pixels::centred(drawing, at, &node.id.to_string(), BOLD, name_ink(node.status));
    }
}

fn draw_link(drawing: &mut Drawing, link: &Link, table: &Table, board: &Board, half_cell: i32) {
    let middle = |(node, column): (NodeId, usize)| {
        let y = board.rows.iter().find(|row| row.node == node).map_or(0.0, |row| row.area.middle().y);
        (table.columns[column].x + table.columns[column].width / 2, y as i32)
    };
    let ((x0, y0), (x1, y1)) = (middle(link.from), middle(link.to));
    let down = (y1 - y0).signum();
    let (y0, y1) = (y0 + down * half_cell, y1 - down * half_cell);
    if link.colour.is_some() {
        return pixels::line(drawing, (x0, y0), (x1, y1), Stroke::solid(Ink::of_command(link.colour), 1.6));
    }
    // The arrow keeps to the gaps: between the rows, and before the group of its end.
    let group = table.columns[..=link.to.1].iter().rev().find(|column| column.group.is_some());
    let (gap, turn) = (group.map_or(x1, |column| column.x - GAP), down * (board.sizes.row as i32 / 2 - half_cell));
    let segments = [
        Segment::VerticalBy(turn.into()),
        Segment::HorizontalTo(gap.into()),
        Segment::VerticalTo((y1 - turn).into()),
        Segment::HorizontalTo(x1.into()),
        Segment::VerticalTo(y1.into()),
    ];
    pixels::path(drawing, (x0, y0), &segments, Stroke::solid(Ink::Text, 1.6));
    pixels::head(drawing, (x1, y1 - turn), (x1, y1), Ink::Text);
}

/// Returns a symbol in words.
fn spoken(symbol: &Symbol) -> String {
    match symbol {
        Symbol::Cell(cell) if cell.description.is_empty() => cell.text.clone(),
        Symbol::Cell(cell) => format!("{} ({})", cell.text, cell.description),
        Symbol::Words(words) | Symbol::Yes(words) => words.clone(),
        Symbol::Lines(lines) => lines.join(" "),
        Symbol::No => paxos::words::TOO_LATE.to_owned(),
        Symbol::Coin(result) => format!("{}: {result}", ben_or::words::COIN),
        _ => String::new(),
    }
}
