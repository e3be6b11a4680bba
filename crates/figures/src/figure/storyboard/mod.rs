//! A storyboard: a run as two to six panels of logs at its turning points, as in Figure 8 of the Raft paper.
//!
//! ```text
//! turns      finds the moments at which a panel could stand: before each fault, epoch and new leader
//! snapshot   reads what each node holds at such a moment
//! selection  keeps the snapshots that show something that their neighbours do not
//! change     says what has happened from one snapshot to the next
//! columns    chooses the columns that all panels share
//! panel      draws one panel
//! grid       sets the panels side by side, each with its title and its sentence
//! ```
//!
//! The sentence under a panel is made of [changes](Change), which `crates/stage/tests/claims/storyboard.rs`
//! checks against the engine.

mod change;
mod columns;
#[doc(hidden)]
pub mod grid;
mod panel;
mod selection;
mod snapshot;
mod turns;
mod words;

pub use change::Change;
#[doc(hidden)]
pub use panel::{Mark, draw_mark};
pub use snapshot::{Entry, Row, Snapshot};
#[doc(hidden)]
pub use words::{LOST, NEW, letter};

use super::sheet::{self, Sheet};
use columns::Columns;
use consensus_engine::session::Session;
use consensus_engine::simulation::World;
use consensus_stage::state::run;
use grid::{NARROWEST, Tile, share};
use snapshot::Reader;

/// The most entries of a log that a storyboard reads.
const MOST_ENTRIES: u64 = 1000;
/// The most nodes for which it is the default figure.
const MOST_NODES: u8 = 9;

/// One moment of a storyboard.
#[non_exhaustive]
pub struct Panel {
    pub snapshot: Snapshot,
    /// What has led to it since the panel that it `follows`, in order, and then what is still open.
    pub changes: Vec<Change>,
    /// The index of that panel. It is the one before, unless this is another ending.
    pub follows: Option<usize>,
}

/// The panels of a run.
#[non_exhaustive]
pub struct Storyboard {
    pub panels: Vec<Panel>,
}

/// Returns whether a storyboard is the best figure of a run: it has had a fault or a liar, and is not too large.
pub fn suits(world: &World) -> bool {
    // What a script does to a log before its first message is the setting, and no turning point.
    let is_scripted_log = run::is_log(world) && world.interventions().is_empty();
    let start = world.trace().messages.get(0).filter(|_| is_scripted_log).map_or(0, |first| first.sent);
    let has_faults =
        !world.lying().is_empty() || run::faults(world).any(|(event, fault)| event >= start && turns::is_shown(&fault));
    has_faults && world.scenario().nodes <= MOST_NODES && world.frontier() <= MOST_ENTRIES
}

impl Storyboard {
    /// Tells the run from event `from` to the cursor. The last panel shows the end of `otherwise`, which is a run with the same
    /// beginning. An error is one sentence.
    pub fn of(session: &Session, from: u32, otherwise: Option<&Session>) -> Result<Storyboard, String> {
        if [Some(session), otherwise].into_iter().flatten().any(|run| run.world().frontier() > MOST_ENTRIES) {
            return Err(words::too_long(MOST_ENTRIES));
        }
        let fork = otherwise.map(|other| turns::fork(session.world(), other.world(), from)).transpose()?;
        let mut reader = Reader::default();
        let snapshots = reader.read(session, &turns::between(session, from, fork));
        let kept = selection::choose(&snapshots, fork);
        let starts = [0].into_iter().chain(kept.iter().copied());
        let panel = |(index, (start, end)): (usize, (usize, &usize))| Panel {
            snapshot: snapshots[*end].clone(),
            changes: change::along(&snapshots[start..=*end], index + 1 == kept.len(), session.world()),
            follows: index.checked_sub(1),
        };
        let mut panels: Vec<Panel> = starts.zip(&kept).enumerate().map(panel).collect();
        if let Some((other, fork)) = otherwise.zip(fork) {
            let ending = reader.read(other, &turns::between(other, fork, None));
            let follows = panels.iter().position(|panel| panel.snapshot.world.events() == fork);
            let changes = change::along(&ending, true, other.world());
            panels.extend(ending.into_iter().last().map(|snapshot| Panel { snapshot, changes, follows }));
        }
        Ok(Storyboard { panels })
    }

    /// Returns the panel with which the marks of `panel` compare it.
    fn before(&self, panel: &Panel) -> Option<&Snapshot> {
        panel.follows.map(|index| &self.panels[index].snapshot)
    }

    /// Draws the panels for a page of this width.
    pub(super) fn draw(&self, width_mm: u64) -> Sheet {
        let width = sheet::width_of(width_mm);
        let (across, columns) = self.arrange(width);
        let panel_width = share(width, across);
        let mut sheet = Sheet { width, width_mm: Some(width_mm), when: words::when(self), ..Sheet::default() };
        let tile = |(index, panel): (usize, &Panel)| {
            let (picture, height) = panel::draw(self, index, &columns, panel_width);
            Tile { title: words::title(self, index), picture, height, sentence: words::sentence(panel) }
        };
        grid::draw(&mut sheet, self.panels.iter().enumerate().map(tile), across);
        sheet.description = (0..self.panels.len()).map(|index| words::description(self, index)).collect();
        sheet.height += panel::key(&mut sheet.drawing, self, &columns, (width, sheet.height));
        sheet.notes = words::notes(self);
        sheet
    }

    /// Returns how many panels stand side by side, and their columns. It is as many as leave no column out, but two if they can.
    fn arrange(&self, width: i32) -> (usize, Columns) {
        let count = self.panels.len();
        let with = |across: usize| (across, Columns::of(self, share(width, across)));
        // A last line with a single panel wastes its width.
        let even = (3..=count).rev().filter(|across| count == *across || count % across != 1);
        let mut fitting = even.filter(|across| share(width, *across) >= NARROWEST).map(with);
        let fewest = if share(width, 2) >= NARROWEST { 2 } else { 1 };
        fitting.find(|(_, columns)| columns.is_whole()).unwrap_or_else(|| with(fewest))
    }

    /// Returns the title for a run that has none.
    pub(super) fn title(&self) -> String {
        words::title_of_run(self)
    }
}
