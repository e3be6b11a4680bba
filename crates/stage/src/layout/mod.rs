//! Lays out the stage, the main picture of the nodes, their logs and their messages. The layout is a pure function from
//! the content and the available size to positioned shapes. The page and the exported figures only paint the result.
//!
//! ```text
//!  gutter                     slot   role      list
//!                                               35 committed │        the band above each side
//!    ╭─(?)────────────────── ( n0 )  candidate  ││││││││ [B9]│ [C9]
//!    ╰──▶ [ b ] [ a ]  →     ( n1 )             ││││││││ [B9]│        a row
//! ```
//!
//! Each node has a row. Messages move in the *gutter*, and the *list* is the node's log, with stripes for its older
//! entries. Rows are grouped by their *side* of a network partition, with a *band* of labels above each group.
//!
//! That is the arrangement of exported figures. If the content has the state of the links, as on the page, the nodes
//! move into the gutter and form a ring, with a straight lane for each direction of each link.
//!
//! The [`Board`] holds the static parts, and changes only with the content. The [`Flow`] holds the moving parts, and is
//! computed for each frame. Coordinates are CSS pixels from the top left corner of the rows.

mod arc;
mod bands;
mod board;
mod cards;
mod clients;
mod commands;
mod content;
mod countdown;
mod fixed;
mod flow;
mod gutter;
mod lane_cards;
mod lanes;
mod legend;
mod legend_entry;
mod names;
mod network;
mod parked;
mod paths;
mod pointing;
mod progress;
mod ring;
mod roles;
mod row;
mod row_plan;
mod scale;
mod sizes;
mod tallies;
mod tray;
mod twins;
mod work;

pub use arc::Arc;
pub use bands::{CommitLine, Note, NoteKind};
pub use board::Board;
pub use cards::{Card, CardLabel, Inbox};
pub use clients::ClientBox;
pub use commands::StateBox;
pub use consensus_views::text::{LINE, width as text_width};
pub use content::{Content, NAMED, NameWidths};
pub use countdown::Countdown;
pub use fixed::Arrangement;
pub use flow::{End, Flow, Label, Mark, Timer, Way, WayKind};
pub use gutter::{ClientPath, Gutter};
pub use lanes::Lane;
pub use legend::Legend;
pub use legend_entry::{Entry, Sample};
pub use parked::Parked;
pub use progress::ProgressMarks;
pub use roles::{RoleKind, RoleLine};
pub use row::Row;
pub use scale::{Part, Span};
pub use sizes::{Room, Sizes};
pub use tallies::PlacedTally;
pub use work::WorkArea;

use super::traffic::Traffic;

/// The stage at one moment.
#[derive(Clone, Debug)]
pub struct Layout {
    pub board: Board,
    pub flow: Flow,
}

/// Lays out the rows, the messages, the labels and the legend. `content.inboxes` must be the inboxes of `traffic`.
pub fn layout(content: &Content<'_>, traffic: &Traffic, room: Room) -> Layout {
    let board = Board::of(content, room);
    let flow = Flow::of(&board.gutter, traffic);
    Layout { board, flow }
}
