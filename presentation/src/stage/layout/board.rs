//! What stands still on the stage: the rows with their inboxes, the bands between them, and the legend.

use super::bands::{Bands, CommitLine, Note};
use super::cards::Inbox;
use super::flow::BEAT_MARGIN;
use super::legend::{Entry, Legend};
use super::roles::{self, RoleLine};
use super::sizes::{self, Room, Sizes};
use crate::geometry::{Point, Rect};
use crate::protocols::picture::Picture;
use crate::stage::cluster::Cluster;
use crate::stage::inboxes::Inboxes;
use crate::stage::logs::{Cell, Logs};
use crate::stage::violation::{BrokenGuarantee, Disagreement};
use crate::text;
use consensus_engine::protocol::{NodeId, Problem};

/// The greatest width of a name, as a multiple of its font's size. Longer ones are cut off.
const LONGEST_NAME: f64 = 12.0;
/// The height of a message in an open inbox, on a wide and on a compact stage, and how many are seen without scrolling.
const TRAY_LINE: [f64; 2] = [54.0, 92.0];
const TRAY_LINES: [f64; 2] = [3.5, 2.4];

/// What the stage shows.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Content<'a> {
    pub cluster: &'a Cluster,
    pub logs: &'a Logs,
    pub picture: &'a Picture,
    pub problem: Problem,
    pub inboxes: &'a Inboxes,
    /// The broken guarantee that is shown with the lists.
    pub broken: Option<&'a BrokenGuarantee>,
    /// The node whose inbox is open.
    pub opened: Option<NodeId>,
    /// The nodes that the learner bets on, in this order.
    pub bets: &'a [NodeId],
    /// Whether the algorithm is open, so that entries show their index and term.
    pub numbered: bool,
    /// Whether the history takes the place of the messages.
    pub unrolled: bool,
    /// The width of a name that was shown a moment ago; see [`Content::name_width`].
    pub earlier_name: f64,
    /// The entries of the legend that were shown a moment ago, and stay.
    pub earlier_entries: &'a [Entry],
}

impl<'a> Content<'a> {
    pub fn new(
        cluster: &'a Cluster,
        logs: &'a Logs,
        picture: &'a Picture,
        problem: Problem,
        inboxes: &'a Inboxes,
    ) -> Content<'a> {
        Content {
            cluster,
            logs,
            picture,
            problem,
            inboxes,
            broken: None,
            opened: None,
            bets: &[],
            numbered: false,
            unrolled: false,
            earlier_name: 0.0,
            earlier_entries: &[],
        }
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &'a Cell> + use<'a> {
        let lists = if *self.picture == Picture::Lists { &self.logs.lists[..] } else { &[] };
        lists.iter().flat_map(|list| list.cells.iter().flatten())
    }

    pub(super) fn disagreement(&self) -> Option<&'a Disagreement> {
        self.broken?.disagreement.as_ref().filter(|_| *self.picture == Picture::Lists)
    }

    /// Returns whether each entry shows the term in which it was written, and each column its index.
    pub fn shows_terms(&self) -> bool {
        let has_terms = *self.picture == Picture::Lists && !self.cluster.epoch_word.is_empty();
        let has_room = self.cluster.nodes.len() <= sizes::NAMED && self.disagreement().is_none() && !self.unrolled;
        has_terms && has_room && (self.numbered || self.cluster.manual || self.cells().any(|cell| cell.numbered))
    }

    /// Returns the names in the columns.
    pub fn names(&self) -> Vec<&'a str> {
        let mut names: Vec<&str> = match self.picture {
            Picture::Orders(orders) => {
                orders.sequences.iter().flat_map(|it| it.messages.iter().flatten()).map(|it| &*it.text).collect()
            }
            _ => self.cells().map(|cell| &*cell.text).filter(|name| !name.is_empty()).collect(),
        };
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the width of the widest name, as a multiple of its font's size. A name of several words has two lines, unless
    /// a term takes one of them.
    pub fn name_width(&self) -> f64 {
        let one_line = self.shows_terms();
        let width = |line: &str| text::width(line, 100.0, true) / 100.0;
        let needed = |name: &str| {
            let breaks = name.match_indices(' ').filter(|_| !one_line);
            breaks.map(|(at, _)| width(&name[..at]).max(width(&name[at + 1..]))).fold(width(name), f64::min)
        };
        self.names().into_iter().map(needed).fold(self.earlier_name, f64::max).min(LONGEST_NAME)
    }

    /// Returns the nodes of each group of rows. Two nodes that disagree stand together, above all others.
    fn groups(&self) -> Vec<Vec<NodeId>> {
        let Some(found) = self.disagreement() else {
            return self.cluster.sides.iter().map(|side| side.nodes.iter().collect()).collect();
        };
        let mut nodes: Vec<NodeId> = self.cluster.rows().collect();
        nodes.sort_by_key(|node| found.sides.iter().all(|(own, _)| own != node));
        vec![nodes]
    }
}

/// The row of a node.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Row {
    pub node: NodeId,
    pub area: Rect,
    /// The place of the node itself.
    pub disc: Rect,
    /// What the node does, and the room for these words.
    pub role: Vec<RoleLine>,
    pub role_area: Rect,
    pub inbox: Inbox,
}

/// The room to the left of the nodes, as far as moving messages need to know it.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Gutter {
    /// All that a sign or a label may use.
    pub area: Rect,
    pub font: f64,
    /// The place of each node, by its number.
    pub(crate) discs: Vec<Rect>,
    /// By node: where a way to it ends: at the node, or at the inbox in front of it.
    pub(crate) tails: Vec<f64>,
    /// The edge to the left of which the ways turn.
    pub(crate) clear: f64,
    /// The right edge of the inboxes that stand away from their nodes.
    pub(crate) stepped_back: f64,
    /// The cards and notes that signs and labels keep off.
    pub(crate) taken: Vec<Rect>,
    /// The heights of the walls between the sides of the network.
    pub(crate) walls: Vec<f64>,
}

impl Gutter {
    /// Returns the gutter beside nodes with these inboxes, both by node.
    pub(crate) fn new(area: Rect, font: f64, discs: Vec<Rect>, inboxes: &[&Inbox]) -> Gutter {
        let tail = |(disc, inbox): (&Rect, &&Inbox)| {
            inbox.area().filter(|own| own.right() + 1.0 >= area.right()).map_or(disc.x, |own| own.x)
        };
        let tails: Vec<f64> = discs.iter().zip(inboxes).map(tail).collect();
        let clear = tails.iter().copied().fold(area.right(), f64::min);
        let taken: Vec<Rect> = inboxes.iter().filter_map(|inbox| inbox.area()).collect();
        let stepped_back = taken.iter().map(|own| own.right()).filter(|x| x + 1.0 < area.right()).fold(0.0, f64::max);
        Gutter { area, font, discs, tails, clear, stepped_back, taken, walls: Vec::new() }
    }
}

/// The places of all that stands still.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Board {
    pub sizes: Sizes,
    /// The height that the rows take. It exceeds their room if they cannot be lower, and the page then scrolls.
    pub height: f64,
    /// The heights that the rows can take: the least one, one that looks good where the height is free, and the greatest one.
    pub heights: [f64; 3],
    /// From top to bottom.
    pub rows: Vec<Row>,
    /// The walls between the sides of the network.
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
    /// The list of the open inbox, below its row.
    pub tray: Option<(NodeId, Rect)>,
    /// The sign between two entries that disagree.
    pub unequal: Option<Rect>,
    /// The place of the broken guarantee; `None` puts it below the rows.
    pub aside: Option<Rect>,
    pub legend: Legend,
    pub gutter: Gutter,
}

impl Board {
    /// Places the rows in their room.
    pub fn of(content: &Content<'_>, room: Room) -> Board {
        let (groups, nodes) = (content.groups(), content.cluster.nodes.len() as f64);
        let mut bands = Bands::new(content, room);
        let opened = content.opened.filter(|node| content.inboxes.of(*node).next().is_some());
        let tray_height = opened.map_or(0.0, |node| tray_height(content.inboxes.of(node).count(), room));
        let fixed = (0..groups.len()).map(|side| bands.height(side)).sum::<f64>() + tray_height;
        let limits = sizes::row_heights(content, room);
        let sizes = Sizes::of(content, room, ((room.height - fixed) / nodes).clamp(limits[0], limits[2]).floor());
        let (mut rows, mut tray, mut y) = (Vec::new(), None, 0.0);
        for (side, group) in groups.iter().enumerate() {
            let (top, first) = (y, rows.len());
            y += bands.height(side);
            for node in group {
                rows.push(Row::new(content, room, &sizes, *node, y));
                y += sizes.row;
                if opened == Some(*node) {
                    tray = Some((*node, Rect::new(0.0, y, room.width.min(900.0 * room.unit()), tray_height - 6.0)));
                    y += tray_height;
                }
            }
            bands.place(side, top, &rows[first..], &sizes);
        }
        let (unequal, aside) = bands.place_violation(&rows, &sizes, tray.is_none());
        let mut by_node: Vec<&Row> = rows.iter().collect();
        by_node.sort_by_key(|row| row.node);
        let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (row.disc, &row.inbox)).unzip();
        let mut gutter = Gutter::new(Rect::new(0.0, 0.0, sizes.gutter, y), room.font, discs, &inboxes);
        if content.inboxes.expected && !content.inboxes.told && !content.inboxes.asked && !sizes.compact && !sizes.many
        {
            gutter.clear = gutter.clear.min(sizes.gutter - (100.0 * room.unit()).min(0.35 * sizes.gutter));
        }
        gutter.taken.extend(bands.notes.iter().map(|note| note.area).chain(tray.map(|(_, area)| area)));
        gutter.walls = bands.walls.iter().map(|wall| wall.middle().y).collect();
        let legend = Legend::of(content, &rows, room);
        Board {
            sizes,
            height: y,
            heights: limits.map(|row| (fixed + nodes * row).ceil()),
            rows,
            walls: bands.walls,
            commit_lines: bands.commit_lines,
            notes: bands.notes,
            tray,
            unequal,
            aside,
            legend,
            gutter,
        }
    }
}

fn tray_height(messages: usize, room: Room) -> f64 {
    let form = usize::from(sizes::is_compact(room));
    ((messages as f64).min(TRAY_LINES[form]) * TRAY_LINE[form] * room.unit() + 18.0).round()
}

impl Row {
    fn new(content: &Content<'_>, room: Room, sizes: &Sizes, node: NodeId, y: f64) -> Row {
        let area = Rect::new(0.0, y, room.width, sizes.row);
        let disc =
            Rect::around(Point { x: sizes.gutter + sizes.slot / 2.0, y: area.middle().y }, sizes.node, sizes.node);
        let role_area = match sizes.compact {
            true => {
                let top = y + (sizes.row - sizes.head - sizes.cell) / 2.0;
                Rect::new(sizes.list(), top, room.width - sizes.list(), sizes.head)
            }
            false => Rect::new(sizes.gutter + sizes.slot + 10.0, y, sizes.role - 12.0, sizes.row),
        };
        let (gutter, unit) = (sizes.gutter, room.unit());
        let (x, width) = match (content.inboxes.told, content.inboxes.stand_back()) {
            (false, false) => (0.0, gutter),
            // The buttons stay at their node, and leave a part of the gutter to the beat.
            (true, false) => {
                let width = (0.6 * gutter).max(gutter.min(180.0 * unit));
                (gutter - width, width)
            }
            (true, true) => (0.0, (BEAT_MARGIN * gutter).max(52.0 * unit).min(gutter)),
            // A question may be about the messages that wait.
            (false, true) => (0.0, 0.68 * gutter),
        };
        let inbox = Inbox::of(content.inboxes, node, Rect::new(x, y, width, sizes.row), sizes.card);
        Row { node, area, disc, role: roles::lines(content, node, role_area, room.font, sizes), role_area, inbox }
    }
}
