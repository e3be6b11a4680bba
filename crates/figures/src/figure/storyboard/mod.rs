//! Builds a *storyboard*: two to six panels that show the logs at a run's turning points, as in Figure 8 of the Raft
//! paper.
//!
//! ```text
//! turning_points  finds the candidate moments for a panel: before each fault, epoch and new leader
//! snapshot        reads what each node holds at such a moment
//! selection       keeps the snapshots that show something that their neighbours do not
//! change          says what has happened from one snapshot to the next
//! columns         chooses the columns that all panels share
//! panel           draws one panel
//! grid            arranges the panels, each with its title and its caption
//! ```
//!
//! The caption under a panel is made of [changes](Change), which `tests/integration/narration/claims/storyboard.rs`
//! checks against the engine.

mod change;
mod columns;
pub mod grid;
mod panel;
mod selection;
mod snapshot;
mod turning_points;
mod words;

pub use change::Change;
pub use panel::{Mark, draw_mark};
pub use snapshot::{Entry, Row, Snapshot};
pub use words::{LOST, NEW, letter};

use super::FigureError;
use super::sheet::{self, Sheet};
use columns::Columns;
use consensus_engine::session::Session;
use consensus_simulation::account::open_outage;
use consensus_views::state::run;
use grid::{MIN_PANEL_WIDTH, Tile, width_per_panel};
use snapshot::Reader;

/// The maximum log length that a storyboard supports.
const MAX_ENTRIES: u64 = 1000;
/// The largest cluster for which a storyboard is the default figure.
const MAX_NODES: u8 = 9;

/// One moment of a storyboard.
pub struct Panel {
    pub snapshot: Snapshot,
    /// What has happened since the panel that this one `follows`, in order, and then what is still pending.
    pub changes: Vec<Change>,
    /// The index of the preceding panel. For an alternative ending, that is the panel at which the runs diverge.
    pub(crate) follows: Option<usize>,
}

/// The panels of a run.
pub struct Storyboard {
    pub panels: Vec<Panel>,
}

/// Returns whether a storyboard is the best figure for a run: it has had a fault or a Byzantine node, or it is a log
/// that stalls, and it is not too large.
pub(crate) fn suits(session: &Session) -> bool {
    let world = session.world();
    // Faults that a script injects into a log before the first message are setup, not turning points.
    let is_scripted_log = run::is_log(world) && world.interventions().is_empty();
    let start = if is_scripted_log { world.trace().messages.get(0).map_or(0, |first| first.sent) } else { 0 };
    let has_faults = !world.byzantine_nodes().is_empty()
        || world.account().faults().any(|(event, fault)| event >= start && turning_points::is_shown(&fault));
    let has_outage = open_outage(world, world.now()).is_some();
    let stalls =
        || run::is_log(world) && (has_outage || super::shown_stall(world, &mut session.stall_watch()).is_some());
    world.scenario().nodes <= MAX_NODES && world.max_delivered_index() <= MAX_ENTRIES && (has_faults || stalls())
}

impl Storyboard {
    /// Builds the storyboard from event `from` to the cursor. If given, `other_ending` is a run with the same
    /// beginning, whose end becomes the last panel.
    ///
    /// Fails if a log is too long, or if the two runs do not share a beginning and then diverge.
    pub fn of(session: &Session, from: u32, other_ending: Option<&Session>) -> Result<Storyboard, FigureError> {
        if [Some(session), other_ending]
            .into_iter()
            .flatten()
            .any(|run| run.world().max_delivered_index() > MAX_ENTRIES)
        {
            return Err(FigureError::LogTooLong { max_entries: MAX_ENTRIES });
        }
        let fork = other_ending.map(|other| turning_points::fork(session.world(), other.world(), from)).transpose()?;
        let moments = turning_points::between(session, from, fork);
        let Reader { snapshots, values, .. } = Reader::read(session, moments, Default::default())?;
        let kept = selection::choose(&snapshots, fork);
        let mut panels = Vec::new();
        let mut start = 0;
        for (index, &end) in kept.iter().enumerate() {
            let is_last = index + 1 == kept.len();
            panels.push(Panel {
                snapshot: snapshots[end].clone(),
                changes: change::along(&snapshots[start..=end], is_last, session.world()),
                follows: index.checked_sub(1),
            });
            start = end;
        }
        if let Some((other, fork)) = other_ending.zip(fork) {
            let ending = Reader::read(other, turning_points::between(other, fork, None), values)?.snapshots;
            let follows = panels.iter().position(|panel| panel.snapshot.world.events() == fork);
            let changes = change::along(&ending, true, other.world());
            panels.extend(ending.into_iter().last().map(|snapshot| Panel { snapshot, changes, follows }));
        }
        Ok(Storyboard { panels })
    }

    /// Returns the snapshot against which the entries of `panel` are marked as new or lost.
    fn previous_snapshot(&self, panel: &Panel) -> Option<&Snapshot> {
        panel.follows.map(|index| &self.panels[index].snapshot)
    }

    /// Draws the panels for a page of this width.
    pub(super) fn draw(&self, width_mm: u64) -> Sheet {
        let width = sheet::width_of(width_mm);
        let (per_row, columns) = self.arrange(width);
        let panel_width = width_per_panel(width, per_row);
        let mut sheet = Sheet { width, width_mm: Some(width_mm), when: words::when(self), ..Sheet::default() };
        let tile = |(index, panel): (usize, &Panel)| {
            let (picture, height) = panel::draw(self, index, &columns, panel_width);
            Tile { title: words::title(self, index), picture, height, caption: words::sentence(panel) }
        };
        grid::draw(&mut sheet, self.panels.iter().enumerate().map(tile), per_row);
        sheet.description = (0..self.panels.len()).map(|index| words::description(self, index)).collect();
        sheet.height += panel::draw_legend(&mut sheet.drawing, self, &columns, width, sheet.height);
        sheet.notes = words::notes(self);
        sheet
    }

    /// Returns the number of panels per row, and their log columns. Picks the largest number that omits no column, but
    /// at least two if two fit.
    fn arrange(&self, width: i32) -> (usize, Columns) {
        let count = self.panels.len();
        let layout_for = |per_row: usize| (per_row, Columns::of(self, width_per_panel(width, per_row)));
        // Avoid a last row with a single panel, which wastes space.
        let candidates = (3..=count).rev().filter(|per_row| count == *per_row || count % per_row != 1);
        let mut fitting =
            candidates.filter(|per_row| width_per_panel(width, *per_row) >= MIN_PANEL_WIDTH).map(layout_for);
        let fewest = if width_per_panel(width, 2) >= MIN_PANEL_WIDTH { 2 } else { 1 };
        fitting.find(|(_, columns)| columns.is_complete()).unwrap_or_else(|| layout_for(fewest))
    }

    /// Returns the title for a run that has none.
    pub(super) fn title(&self) -> String {
        words::title_of_run(self)
    }
}
