//! Draws the state of a cluster at one moment, with one row per node.
//!
//! The content and the layout come from the *stage*, the web page's picture of the nodes. Only the columns differ: the
//! stage shortens names to fit its width, whereas a figure grows until every name is complete. [`fit`] says what is
//! dropped if the figure gets too wide for print.
//!
//! The *gutter* is the space for messages to the left of the nodes. A Byzantine node runs as two twins (*faces*), each
//! of which has a row.
//!
//! A [`Picture`] selects the table's content: logs (`Lists`), Paxos ballots (`Attempts`), FloodSet's sets
//! (`Knowledge`), Ben-Or's rounds (`Votes`) or broadcast deliveries (`Orders`). A [`Board`] has the rows' coordinates.

mod bands;
mod fit;
mod flights;
mod logs;
mod pictures;
mod role;
pub(crate) mod series;
mod table;

use super::pixels::{self, At};
use super::sheet::Sheet;
use super::symbol::{HALF_CELL, Symbol};
use super::words;
use crate::drawing::{Drawing, Ink, Segment, Stroke, Style};
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::sorting::CompactSort;
use consensus_stage::evidence::Evidence;
use consensus_stage::layout::{self, Board, Content, Layout, Room, Row, Sizes};
use consensus_stage::scene::Scene;
use consensus_stage::traffic::{FrameState, Traffic};
use consensus_stage::words as stage;
use consensus_views::english;
use consensus_views::perspective::{KnownWorlds, Perspective};
use consensus_views::protocols::logs::overview::Overview;
use consensus_views::protocols::logs::{Cell, EntryStyle, Logs};
use consensus_views::protocols::past::Past;
use consensus_views::protocols::paxos::attempts::COLUMNS_PER_BALLOT;
use consensus_views::protocols::picture::Picture;
use consensus_views::protocols::twins::{TwinStates, side_note};
use consensus_views::protocols::work::OpenWork;
use consensus_views::protocols::{ben_or, paxos};
use consensus_views::state::cluster::{Cluster, Node, Status};
use consensus_views::state::violation::BrokenGuarantee;
use consensus_views::text::BOLD;
use fit::{Fit, Gutter, LEGIBLE_WIDTH};
use role::Role;
use std::rc::Rc;
use table::{GAP, Link, Table};

const MIN_STAGE_WIDTH: f64 = 780.0;
const MAX_STAGE_WIDTH: f64 = 1100.0;
const WIDE_GUTTER: f64 = 225.0;
/// The minimum width of a stage with a narrow gutter, as a multiple of the font size.
const MIN_NARROW_STAGE_EM: f64 = 41.0;
/// Still wide enough for a timer.
const NARROW_GUTTER: f64 = 150.0;
const MAX_NODE_RADIUS: i32 = 18;
const FONT_SIZE: f64 = 13.0;
/// The compact rows of a large cluster scale with the font, and need a larger one to hold cells with names.
const LARGE_CLUSTER_FONT_SIZE: f64 = 16.0;
const ROW_HEIGHT: f64 = 42.0;
/// The height of a row that has lines to other rows.
const LINKED_ROW_HEIGHT: f64 = 58.0;
/// The space for the stripes of older entries, in columns.
const STRIPE_COLUMNS: u64 = 1;
const TABLE_LEFT_MARGIN: i32 = 16;
const TABLE_RIGHT_MARGIN: i32 = 6;

/// Draws the rows at the cursor, with space for `columns` entries, as far as `viewer` knows them.
pub(crate) fn draw(session: &Session, now_us: u64, columns: u64, viewer: Option<NodeId>) -> Sheet {
    with_run(session, now_us, viewer, |run| draw_with(run, Fit::loose(columns)))
}

/// Like [`draw`], but picks the most detailed layout that is legible in print, or else the narrowest one.
pub(crate) fn draw_legibly(session: &Session, now_us: u64, viewer: Option<NodeId>) -> Sheet {
    with_run(session, now_us, viewer, |run| {
        let mut narrowest: Option<Sheet> = None;
        for fit in Fit::all(|columns| run.has_enough_columns(columns)) {
            let sheet = draw_with(run, fit);
            if sheet.width <= LEGIBLE_WIDTH {
                return sheet;
            }
            if narrowest.as_ref().is_none_or(|other| sheet.width < other.width) {
                narrowest = Some(sheet);
            }
        }
        narrowest.unwrap_or_default()
    })
}

/// A run at the moment of a figure, as far as a viewer knows it.
struct Run<'a> {
    session: &'a Session,
    /// The simulated time of the figure, µs.
    now_us: u64,
    perspective: Perspective<'a>,
    cluster: Cluster,
    /// The earlier ballots and votes, which the nodes' current state no longer shows.
    past: Past,
}

impl Run<'_> {
    fn logs(&self, columns: u64) -> Logs {
        // The stage keeps one column free for the next command.
        Logs::of(&self.perspective, &self.cluster, columns + 1, None)
    }

    /// Describes the entries outside `columns`.
    fn overview(&self, columns: &[u64]) -> Overview {
        Logs::overview(&self.perspective, &self.cluster, columns, columns.len() as u64 + STRIPE_COLUMNS)
    }

    fn picture(&self, columns: u64) -> Picture {
        let mut picture = Picture::of(&self.perspective, &self.cluster, &self.past, columns);
        // The stage can put a promise above its acceptance, but a figure needs the width for both.
        if let Picture::Attempts(attempts) = &mut picture
            && attempts.count as u64 > (columns.saturating_add(1) / COLUMNS_PER_BALLOT).max(2)
        {
            Rc::make_mut(attempts).detailed = false;
        }
        picture
    }

    /// Returns whether reducing the default number of columns to `columns` hides only committed entries.
    fn has_enough_columns(&self, columns: u64) -> bool {
        let all = self.logs(fit::COLUMNS[0]);
        let kept = self.logs(columns).columns;
        // An entry may be hidden if it lies before a commit line, meets the commit condition (`Unheard` or higher), and
        // is not disputed.
        let committed = &all.columns[..all.lines.iter().map(|line| line.after).max().unwrap_or(0)];
        let may_be_hidden =
            |cell: &Cell| committed.contains(&cell.position) && cell.style >= EntryStyle::Unheard && !cell.differs;
        let mut cells = all.lists.iter().flat_map(|list| list.cells.iter().flatten());
        self.picture(columns) == Picture::Lists
            && cells.all(|cell| kept.contains(&cell.position) || may_be_hidden(cell))
    }
}

fn with_run<T>(session: &Session, now_us: u64, viewer: Option<NodeId>, draw: impl FnOnce(&Run<'_>) -> T) -> T {
    let viewer = viewer.filter(|viewer| viewer.0 < session.scenario().nodes);
    let mut known = KnownWorlds::default();
    let mut past = Past::default();
    past.follow(session);
    let perspective = Perspective::of(session, viewer, &mut known);
    let cluster = Cluster::of(&perspective, now_us);
    draw(&Run { session, now_us, perspective, cluster, past })
}

/// What the rows show, before it is laid out.
struct Rows {
    problem: Problem,
    cluster: Cluster,
    logs: Logs,
    picture: Picture,
    twins: Option<TwinStates>,
    table: Table,
    /// Each node's pending items, such as queued messages, and what it waits for.
    work: Option<OpenWork>,
    /// The facts that are shown beside the nodes, such as terms, timers and leases.
    evidence: Evidence,
}

impl Rows {
    /// Returns the nodes in the order of the table, in which the second twins come last.
    fn nodes(&self) -> Vec<&Node> {
        let second_twins = self.twins.iter().flat_map(|twins| &twins.second);
        self.cluster.nodes.iter().chain(second_twins.map(|twin| &twin.node)).collect()
    }

    /// Returns the [`twin_label`] for this row of the table, or `None` if no node is Byzantine.
    fn twin_label(&self, index: usize) -> Option<String> {
        let twins = self.twins.as_ref()?;
        let is_second_twin = index >= self.cluster.nodes.len();
        Some(twin_label(twins, self.nodes()[index].id, usize::from(is_second_twin)))
    }

    /// Returns the protocol's word for an epoch, such as "term". It is empty unless the rows show logs, because the
    /// other tables have the epochs in their headings.
    fn epoch_word(&self) -> &'static str {
        if self.picture == Picture::Lists { self.cluster.epoch_word } else { "" }
    }

    /// Returns the label beside each node.
    fn roles(&self, is_large_cluster: bool) -> Vec<Role> {
        let role = |(index, node): (usize, &Node)| {
            let node = Node { epoch: self.evidence.epoch_on_disk(node).unwrap_or(node.epoch), ..node.clone() };
            Role::of(&self.cluster, self.problem, &node, self.twin_label(index), self.epoch_word(), is_large_cluster)
        };
        self.nodes().into_iter().enumerate().map(role).collect()
    }
}

/// Collects the content of the rows. The returned sheet has their legend and notes, but no drawing yet.
fn read(run: &Run<'_>, columns: u64, is_tight: bool) -> (Sheet, Rows) {
    let Run { session, now_us, .. } = *run;
    let cluster = &run.cluster;
    let world = session.world();
    let viewer = cluster.perspective;
    let protocol = world.scenario().protocol;
    let mut sheet = Sheet {
        when: words::moment(world.events(), now_us) + &viewer.map(words::known_to).unwrap_or_default(),
        broken: if viewer.is_none() { BrokenGuarantee::of(world) } else { None },
        ..Sheet::default()
    };
    if viewer.is_none() {
        sheet.add_byzantine_note(world);
    }

    let logs = run.logs(columns);
    let is_disputed = sheet.broken.as_ref().is_some_and(|broken| broken.disagreement.is_some());
    let picture = run.picture(columns);
    let twins = TwinStates::of(world, cluster, &logs);
    let second_twins = twins.as_ref().map_or(&[][..], |twins| &twins.second);
    // In the table, the second twins follow the nodes.
    let mut table = Table::new(cluster.nodes.len() + second_twins.len());
    table.is_tight = is_tight;
    let lists = logs.lists.iter().chain(second_twins.iter().map(|twin| &twin.list)).cloned().collect();
    let all_logs = Logs { lists, ..logs.clone() };
    match &picture {
        Picture::Lists => {
            logs::fill(&mut table, &mut sheet, &all_logs, &run.overview(&logs.columns), cluster, protocol)
        }
        Picture::Attempts(attempts) => pictures::fill_paxos(&mut table, &mut sheet, attempts),
        Picture::Knowledge(knowledge) => pictures::fill_floodset(&mut table, &mut sheet, knowledge),
        Picture::Votes(votes) => pictures::fill_ben_or(&mut table, &mut sheet, votes),
        Picture::Orders(orders) => {
            let last = logs.columns.last().copied().unwrap_or(0);
            let first = (last + 1).saturating_sub(orders.sequences[0].messages.len() as u64).max(1);
            table.group(words::DELIVERED, "");
            logs::add_stripes(&mut table, &run.overview(&Vec::from_iter(first..=last)), 1..first, protocol.problem);
            pictures::fill_broadcast(&mut table, &mut sheet, orders, cluster);
        }
    }

    // For protocols that are drawn as rounds, the stage shows pending work only as quorum tallies, which a figure does
    // not have.
    let shows_work = matches!(picture, Picture::Lists | Picture::Orders(_));
    let work = if shows_work { OpenWork::of(world, viewer) } else { None };
    if is_disputed {
        // One commit line cannot represent two conflicting logs.
        table.has_commit_lines = false;
    } else if let Some(mut work) = work.clone() {
        let work_of_twins: Vec<_> = second_twins.iter().map(|twin| work.of_twin(twin.node.id, 1).cloned()).collect();
        work.nodes.extend(work_of_twins.into_iter().map(Option::unwrap_or_default));
        pictures::add_pending_work(&mut table, &mut sheet, &work);
    }
    let evidence = Evidence::of(world, cluster, now_us.max(world.now()));
    let problem = run.session.scenario().protocol.problem;
    (sheet, Rows { problem, cluster: cluster.clone(), logs, picture, twins, table, work, evidence })
}

fn draw_with(run: &Run<'_>, Fit { columns, gutter, is_tight }: Fit) -> Sheet {
    let Run { session, now_us, .. } = *run;
    let viewer = run.cluster.perspective;
    let world = session.world();
    let protocol = session.scenario().protocol;
    let (mut sheet, mut rows) = read(run, columns, is_tight);

    // Lay out the nodes and messages as on the stage.
    let Rows { cluster, logs, picture, twins, table, evidence, .. } = &rows;
    let flights = if viewer.is_none() { flights::groups(world) } else { Vec::new() };
    let scene = Scene::paused(session, now_us.max(world.now()));
    let draws_flights = !flights.is_empty() && gutter != Gutter::None;
    let traffic = if draws_flights { Traffic::of(&scene, FrameState::default()) } else { Traffic::default() };
    let mut content = Content::new(cluster, logs, picture, protocol.problem, traffic.inboxes());
    content.twins = twins.as_ref();
    content.evidence = if gutter == Gutter::None { None } else { Some(evidence) };
    let row_height = if table.links.is_empty() { ROW_HEIGHT } else { LINKED_ROW_HEIGHT };
    let Layout { board, flow, .. } = lay_out(&content, &traffic, row_height, gutter);
    // Crop the gutter if it has no messages or timers.
    let has_gutter = draws_flights || !flow.countdowns.is_empty();
    let crop = if has_gutter { 0 } else { board.rows[0].disc.middle().x as i32 - radius(&board) - 2 };

    // Place the table to the right of the nodes' labels.
    let mut roles = rows.roles(board.sizes.many);
    let footnotes = board.rows.iter().filter_map(|row| roles[row.node.index()].add_facts(evidence, row));
    let footnotes = Vec::from_iter(footnotes).join(" ");
    let role_x = board.rows[0].role_area.x as i32 - crop;
    let role_width = roles.iter().map(Role::width).fold(0, i32::max);
    let table_left = (role_x + role_width).max(bands::right_edge_of_notes(&board, crop)) + TABLE_LEFT_MARGIN;
    sheet.width = rows.table.arrange(table_left) + TABLE_RIGHT_MARGIN;

    let Rows { logs, table, work, .. } = &rows;
    table.draw_headings(&mut sheet.drawing, board.rows[0].area.y as i32);
    let rise = bands::rise(&board, table);
    bands::draw(&mut sheet, &board, table, logs, rise, crop);
    describe_sides(&mut sheet, &rows, protocol.problem);
    let half_cell = half_cell_height(board.sizes.row as i32, !table.links.is_empty());
    for link in &table.links {
        draw_link(&mut sheet.drawing, link, table, &board, half_cell);
    }
    draw_nodes(&mut sheet, &rows, &roles, &board, crop, role_x, half_cell);
    if !footnotes.is_empty() {
        sheet.notes.push(footnotes);
    }
    flights::draw(&mut sheet, world, work.as_ref(), &traffic, &board, &flow);
    if !flights.is_empty() {
        flights::list(&mut sheet, &flights);
    }
    let drawn = std::mem::take(&mut sheet.drawing);
    sheet.drawing.append_group(drawn, pixels::point((0, rise)));
    sheet.height = board.height as i32 + rise;
    sheet
}

/// Adds the quorum note of each side of the network to the description for screen readers.
fn describe_sides(sheet: &mut Sheet, rows: &Rows, problem: Problem) {
    let Rows { cluster, twins, .. } = rows;
    for side in &cluster.sides {
        if let Some((title, text)) = side_note(cluster, twins.as_ref(), side, problem).map(|note| note.label(cluster)) {
            let nodes = consensus_views::english::nodes(side.nodes);
            let colon = if cluster.divided() { ":" } else { "" };
            sheet.description += &format!("{nodes}: {title}{colon} {text}. ");
        }
    }
}

fn half_cell_height(row_height: i32, has_links: bool) -> i32 {
    let margin = if has_links { 6 } else { 4 };
    HALF_CELL.min(row_height / 2 - margin)
}

fn radius(board: &Board) -> i32 {
    MAX_NODE_RADIUS.min(board.sizes.node as i32 / 2 - 1)
}

/// Draws and describes each node with its label and its cells. The nodes are shifted left by `crop`.
fn draw_nodes(
    sheet: &mut Sheet,
    content: &Rows,
    roles: &[Role],
    board: &Board,
    crop: i32,
    role_x: i32,
    half_cell: i32,
) {
    let Rows { cluster, table, evidence, .. } = content;
    let nodes = content.nodes();
    let epoch_word = content.epoch_word();
    let second_twins = content.twins.as_ref().map_or(&[][..], |twins| &twins.second);
    let is_large_cluster = board.sizes.many;
    let radius = radius(board);
    let mut rows: Vec<&Row> = board.rows.iter().chain(&board.second_twins).collect();
    rows.compact_sort_by(|one, other| one.area.y.total_cmp(&other.area.y));
    for row in rows {
        let twin = second_twins.iter().position(|twin| row.twin > 0 && twin.node.id == row.node);
        let index = twin.map_or(row.node.index(), |twin| cluster.nodes.len() + twin);
        let node = nodes[index];
        // A proposer is no leader, and keeps the shape that it had in its first phase.
        let is_proposer = node.status == Status::Leads && matches!(content.picture, Picture::Attempts(_));
        let node = &Node { status: if is_proposer { Status::Asks } else { node.status }, ..node.clone() };
        let (x, y) = (row.disc.middle().x as i32 - crop, row.disc.middle().y as i32);
        if row.twin > 0 {
            // Connect the second twin to the first.
            pixels::line(
                &mut sheet.drawing,
                (x, y - board.sizes.row as i32 + radius),
                (x, y - radius),
                Stroke::solid(Ink::Alarm, 6.0),
            );
        }
        draw_node_shape(&mut sheet.drawing, node, (x, y), radius);
        if !is_large_cluster {
            draw_node_name(&mut sheet.drawing, node, (x, y), radius);
        }
        roles[index].draw(&mut sheet.drawing, (role_x, y), node.status);
        for column in &table.columns {
            column.symbols[index].draw(&mut sheet.drawing, (column.x, y), column.width, half_cell);
        }

        let symbols = table.describe(index, describe_symbol);
        let name = if row.twin == 0 { evidence.describe(node, |_| true) } else { stage::node(node, epoch_word) };
        let name = name + &content.twin_label(index).map(|label| format!(", {label}")).unwrap_or_default();
        sheet.description += format!("{name}. {symbols}").trim_end_matches(['.', ' ']);
        sheet.description += ". ";
        // Name the node's cut links, but only once for both twins.
        let unreached: NodeSet = cluster.cuts.iter().filter(|(from, _)| *from == node.id).map(|(_, to)| *to).collect();
        if row.twin == 0 && !unreached.is_empty() {
            sheet.notes.push(format!("{} cannot send to {}.", node.id, english::nodes(unreached)));
        }
    }
}

/// Lays out a stage whose rows are as close to `row_height` as possible.
fn lay_out(content: &Content<'_>, traffic: &Traffic, row_height: f64, wanted: Gutter) -> Layout {
    let Sizes { many: is_large_cluster, gutter, .. } =
        Board::of(content, Room::new(MIN_STAGE_WIDTH, 0.0, FONT_SIZE)).sizes;
    let font = if is_large_cluster { LARGE_CLUSTER_FONT_SIZE } else { FONT_SIZE };
    let (min_width, gutter_width) = if wanted == Gutter::Wide {
        (MIN_STAGE_WIDTH, WIDE_GUTTER)
    } else {
        (MIN_NARROW_STAGE_EM * font, NARROW_GUTTER)
    };
    // The gutter grows with the stage, so scale the stage until the gutter has the desired width.
    let width = (MIN_STAGE_WIDTH * gutter_width / gutter).clamp(min_width, MAX_STAGE_WIDTH);

    // Measure the stage at its minimum height, and then add the height that each row lacks.
    let room = |height: f64| Room::new(width, height, font);
    let smallest = Board::of(content, room(0.0));
    let rows = (smallest.rows.len() + smallest.second_twins.len()) as f64;
    layout::layout(content, traffic, room(smallest.height + (row_height - smallest.sizes.row) * rows))
}

/// Says which twin of a Byzantine node a row shows, or which twin an honest node receives messages from.
fn twin_label(twins: &TwinStates, node: NodeId, twin: usize) -> String {
    twins.second_of(node).map_or_else(|| stage::hears(twins.heard_by(node), false), |_| stage::twin(twin))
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
pub(super) fn draw_node_shape(drawing: &mut Drawing, node: &Node, at: At, radius: i32) {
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
}

fn draw_node_name(drawing: &mut Drawing, node: &Node, at: At, radius: i32) {
    if node.status == Status::Crashed {
        // Cover the middle of the cross, to keep the name legible.
        pixels::circle(drawing, at, radius - 5, Style::filled(Ink::Paper));
    }
    pixels::centred(drawing, at, &node.id.to_string(), BOLD, name_ink(node.status));
}

fn draw_link(drawing: &mut Drawing, link: &Link, table: &Table, board: &Board, half_cell: i32) {
    let cell_centre = |(node, column): (NodeId, usize)| {
        let y = board.rows.iter().find(|row| row.node == node).map_or(0.0, |row| row.area.middle().y);
        (table.columns[column].x + table.columns[column].width / 2, y as i32)
    };
    let ((x0, y0), (x1, y1)) = (cell_centre(link.from), cell_centre(link.to));
    let direction = (y1 - y0).signum();
    let (y0, y1) = (y0 + direction * half_cell, y1 - direction * half_cell);
    if link.colour.is_some() {
        return pixels::line(drawing, (x0, y0), (x1, y1), Stroke::solid(Ink::of_command(link.colour), 1.6));
    }
    // Route the arrow around the cells: between the rows, and to the left of its target's column group.
    let (_, target_column) = link.to;
    let group = table.columns[..=target_column].iter().rev().find(|column| column.group.is_some());
    let gap_x = group.map_or(x1, |column| column.x - GAP);
    let turn = direction * (board.sizes.row as i32 / 2 - half_cell);
    let segments = [
        Segment::VerticalBy(turn.into()),
        Segment::HorizontalTo(gap_x.into()),
        Segment::VerticalTo((y1 - turn).into()),
        Segment::HorizontalTo(x1.into()),
        Segment::VerticalTo(y1.into()),
    ];
    pixels::path(drawing, (x0, y0), &segments, Stroke::solid(Ink::Text, 1.6));
    pixels::head(drawing, (x1, y1 - turn), (x1, y1), Ink::Text);
}

/// Returns the text that a screen reader gets for a symbol.
fn describe_symbol(symbol: &Symbol) -> String {
    match symbol {
        Symbol::Cell(cell) if cell.description.is_empty() => cell.text.clone(),
        Symbol::Cell(cell) => format!("{} ({})", cell.text, cell.description),
        Symbol::Words(text) | Symbol::Yes(text) => text.clone(),
        Symbol::Stripes(stripes) => stripes.description(),
        Symbol::Lines(lines) => lines.join(" "),
        Symbol::No => paxos::words::TOO_LATE.to_owned(),
        Symbol::Coin(result) => format!("{}: {result}", ben_or::words::COIN),
        _ => String::new(),
    }
}
