//! What stands still on the stage: the rows with their inboxes, the bands between them, and the legend.

use super::bands::{Bands, CommitLine, Note};
use super::commands::{self, ClientBox, StateBox};
use super::content::Content;
use super::faces;
use super::gutter::Gutter;
use super::legend::Legend;
use super::row::Row;
use super::sizes::{self, Room, Sizes};
use super::work::WorkArea;
use crate::geometry::Rect;
use consensus_engine::protocol::NodeId;

/// The height of a message in an open inbox, on a wide and on a compact stage, and how many are seen without scrolling.
const TRAY_LINE: [f64; 2] = [54.0, 92.0];
const TRAY_LINES: f64 = 3.5;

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
    /// The rows of the liars' second faces, each below the row of its first face.
    pub second_faces: Vec<Row>,
    /// The frames around a face and the nodes that hear it.
    pub audiences: Vec<Rect>,
    /// The walls between the sides of the network.
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
    /// The open work of each node, if the protocol shows any.
    pub work: Vec<WorkArea>,
    /// The state of each node that shows one, and the client that is drawn.
    pub states: Vec<StateBox>,
    pub client: Option<ClientBox>,
    /// The list of the open inbox, below its row.
    pub tray: Option<(NodeId, Rect)>,
    /// The sign between two entries that disagree.
    pub unequal: Option<Rect>,
    /// The place of the broken guarantee; `None` puts it below the rows.
    pub aside: Option<Rect>,
    /// The facts that have no room beside their nodes, as sentences below the rows.
    pub footnotes: Vec<String>,
    pub legend: Legend,
    pub gutter: Gutter,
}

impl Board {
    /// Places the rows in their room.
    pub fn of(content: &Content<'_>, whole: Room) -> Board {
        let (state_column, _) = commands::state_column(content, whole);
        let room = Room { width: whole.width - state_column, ..whole };
        let groups = content.groups();
        let count = groups.iter().flatten().map(|node| content.faces_of(*node)).sum::<usize>() as f64;
        let mut bands = Bands::new(content, room);
        let opened = content.opened.filter(|node| content.inboxes.of(*node).next().is_some());
        let tray_height = opened.map_or(0.0, |node| tray_height(content.inboxes.of(node).count(), room));
        let below = sizes::work_below(content, room);
        // The title of the states needs a line above the first row.
        let lead = if state_column > 0.0 { (room.line() - bands.height(0)).max(0.0) } else { 0.0 };
        let fixed = lead + (0..groups.len()).map(|side| bands.height(side)).sum::<f64>() + tray_height + count * below;
        let limits = sizes::row_heights(content, room);
        let sizes = Sizes::of(content, room, ((room.height - fixed) / count).clamp(limits[0], limits[2]).floor());
        let (mut rows, mut work, mut tray, mut y) = (Vec::new(), Vec::new(), None, lead);
        for (side, group) in groups.iter().enumerate() {
            let (top, first) = (y, rows.len());
            y += bands.height(side);
            for node in group {
                for face in 0..content.faces_of(*node) {
                    let row = Row::new(content, room, &sizes, *node, face, y);
                    work.extend(WorkArea::of(content, &row, &sizes, room));
                    rows.push(row);
                    y += sizes.row + below;
                }
                if opened == Some(*node) {
                    tray = Some((*node, Rect::new(0.0, y, room.width.min(900.0 * room.unit()), tray_height - 6.0)));
                    y += tray_height;
                }
            }
            bands.place(side, top, &mut rows[first..], &sizes);
        }
        let (unequal, aside) = bands.place_violation(&rows, &sizes, tray.is_none());
        let audiences = faces::frames(content, &rows, &sizes, room);
        let (rows, second_faces): (Vec<Row>, Vec<Row>) = rows.into_iter().partition(|row| row.face == 0);
        let mut by_node: Vec<&Row> = rows.iter().collect();
        by_node.sort_by_key(|row| row.node);
        let (discs, inboxes): (_, Vec<_>) = by_node.iter().map(|row| (row.disc, &row.inbox)).unzip();
        let mut gutter = Gutter::new(Rect::new(0.0, 0.0, sizes.gutter, y), room.font, discs, &inboxes);
        if let Some(faces) = content.faces {
            gutter.split(second_faces.iter().map(|row| (row.node, row.disc)), faces.audiences);
        }
        let inboxes = content.inboxes;
        if inboxes.expected && !inboxes.told && !inboxes.asked && !sizes.compact && !sizes.many {
            gutter.clear = gutter.clear.min(sizes.gutter - (100.0 * room.unit()).min(0.35 * sizes.gutter));
        }
        gutter.taken.extend(bands.notes.iter().map(|note| note.area).chain(tray.map(|(_, area)| area)));
        gutter.countdowns = rows.iter().filter_map(|row| row.countdown.clone()).collect();
        gutter.taken.extend(gutter.countdowns.iter().map(|countdown| countdown.area));
        let client = ClientBox::of(content, &rows, &bands.notes, &sizes, room);
        gutter.taken.extend(client.iter().flat_map(ClientBox::taken));
        let (states, title) = commands::states(content, &rows, &sizes, whole);
        bands.notes.extend(title);
        gutter.walls = bands.walls.iter().map(|wall| wall.middle().y).collect();
        let legend = Legend::of(content, &rows, whole);
        let footnotes = rows.iter().filter_map(|row| content.evidence?.footnote(row.node, &row.unplaced)).collect();
        Board {
            sizes,
            height: y,
            heights: limits.map(|row| (fixed + count * row).ceil()),
            rows,
            second_faces,
            audiences,
            walls: bands.walls,
            commit_lines: bands.commit_lines,
            notes: bands.notes,
            work,
            states,
            client,
            tray,
            unequal,
            aside,
            footnotes,
            legend,
            gutter,
        }
    }
}

fn tray_height(messages: usize, room: Room) -> f64 {
    let form = usize::from(room.is_compact());
    ((messages as f64).min(TRAY_LINES) * TRAY_LINE[form] * room.unit() + 18.0).round()
}
