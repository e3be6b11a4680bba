//! The columns that all panels share. Where the logs are too long for a panel, neighbouring positions that look alike in every
//! panel become one column. If that is not enough, the columns that matter least give way to a marked gap.

use super::change::{Change, NAMED};
use super::snapshot::{DECISION, Entry, Snapshot};
use super::{Storyboard, words};
use consensus_stage::english::NO_OP;
use consensus_stage::protocols::picture::Picture;
use consensus_stage::state::run;
use consensus_stage::text::{Font, SMALL, truncated};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::rc::Rc;

/// The font of the cells.
pub const CELL: Font = Font(SMALL.0, true);
/// The width of a node, the least and the greatest width of a cell's text, and the distance of two columns.
pub const NODE: i32 = 26;
const TEXT: (i32, f64) = (13, 62.0);
pub const GAP: i32 = 3;
/// The greatest width of rows whose columns do not merge. More room should not bring more detail.
const UNMERGED: i32 = 340;
/// The width of a gap in place of columns.
const OMITTED: i32 = 9;

/// One or more places in the rows.
#[derive(Clone)]
pub struct Column {
    pub places: RangeInclusive<u64>,
    pub heading: String,
    pub width: i32,
    /// Whether it only marks that its places are left out.
    pub is_gap: bool,
}

/// What stands beside the nodes.
pub struct Columns {
    pub columns: Vec<Column>,
    /// Whether a cell shows the epoch of its entry in place of the name, as in the Raft paper. It does if the logs have several
    /// epochs, and these identify the entries.
    pub shows_epochs: bool,
    /// The epochs of all entries, in ascending order.
    pub epochs: Vec<u64>,
    /// Whether the epoch of some entry stands beside its name.
    pub has_corners: bool,
    /// The width of the nodes' own epochs, and that of the remarks behind the rows. Each is 0 if there are none.
    pub epoch_width: i32,
    pub remark_width: i32,
}

fn snapshots(board: &Storyboard) -> impl Iterator<Item = &Snapshot> {
    board.panels.iter().map(|panel| &panel.snapshot)
}

/// Returns what each node of each panel has at a place.
fn at(board: &Storyboard, place: u64) -> impl Iterator<Item = Option<&Entry>> {
    snapshots(board).flat_map(move |snapshot| snapshot.rows.iter().map(move |row| row.get(&place)))
}

impl Columns {
    /// Returns the columns for panels of this width.
    pub fn of(board: &Storyboard, width: i32) -> Columns {
        let first = &board.panels[0].snapshot;
        let places: BTreeSet<u64> = snapshots(board).flat_map(|own| own.entries().map(|(_, place, _)| place)).collect();
        let epochs: BTreeSet<u64> =
            places.iter().flat_map(|at_| at(board, *at_).flatten()).map(|own| own.epoch).collect();
        let is_told_apart = |place: &u64| {
            let entries: BTreeMap<u64, &Rc<str>> =
                at(board, *place).flatten().map(|own| (own.epoch, &own.name)).collect();
            at(board, *place).flatten().all(|own| *entries[&own.epoch] == own.name)
        };
        let is_log = first.picture == Picture::Lists;
        let shows_epochs =
            first.has_lasting_epochs() && epochs.len() > 1 && !epochs.contains(&0) && places.iter().all(is_told_apart);
        let is_numbered = snapshots(board).any(|own| own.entries().any(|(.., entry)| own.numbers(entry)));
        let has_corners = !shows_epochs && is_numbered && (epochs.len() > 1 || !is_log);
        let newest = snapshots(board).flat_map(|own| own.cluster.nodes.iter().filter_map(|node| own.epoch(node))).max();
        let newest = newest.unwrap_or(0);
        let epoch_width = match words::epoch_heading(first) {
            heading if heading.is_empty() || newest == 0 => 0,
            heading => SMALL.width(heading).max(SMALL.width(&newest.to_string())) + 2 * GAP,
        };
        let remarks = snapshots(board).flat_map(|own| run::nodes(&own.world).map(move |node| words::remark(own, node)));
        let remark_width = remarks.map(|remark| SMALL.width(&remark)).max().unwrap_or(0);
        let mut own = Columns {
            columns: Vec::new(),
            epochs: Vec::from_iter(epochs),
            shows_epochs,
            has_corners,
            epoch_width,
            remark_width,
        };
        own.columns = places.iter().map(|place| own.column(board, *place..=*place)).collect();
        if is_log || matches!(first.picture, Picture::Orders(_)) {
            let named = named(board);
            own.merge(board, &named, width.min(UNMERGED));
            own.omit(board, &named, width);
        }
        own
    }

    /// Returns whether no place is left out.
    pub fn is_whole(&self) -> bool {
        self.columns.iter().all(|column| !column.is_gap)
    }

    pub fn width(&self) -> i32 {
        let cells: i32 = self.columns.iter().map(|column| column.width + GAP).sum();
        NODE + GAP + self.epoch_width + cells + self.remark_width
    }

    /// Returns the text of a cell and that of its corner.
    pub fn texts(&self, snapshot: &Snapshot, entry: &Entry, places: &RangeInclusive<u64>) -> (String, String) {
        let text = match &*entry.name {
            _ if self.shows_epochs => entry.epoch.to_string(),
            _ if places.start() < places.end() => words::SEVERAL.to_owned(),
            "" => NO_OP.to_owned(),
            name => truncated(name, CELL.0.into(), CELL.1, TEXT.1),
        };
        (
            text,
            if self.has_corners && snapshot.numbers(entry) {
                words::corner(snapshot, entry.epoch)
            } else {
                String::new()
            },
        )
    }

    fn column(&self, board: &Storyboard, places: RangeInclusive<u64>) -> Column {
        let heading = words::heading(&board.panels[0].snapshot.picture, &places);
        let width = |entry: &Entry| {
            let (text, corner) = self.texts(&board.panels[0].snapshot, entry, &places);
            CELL.width(&text).max(TEXT.0) + SMALL.width(&corner) + if corner.is_empty() { 7 } else { 9 }
        };
        // A word needs some distance from the next one.
        let least = SMALL.width(&heading) + if heading.len() > 2 { GAP } else { 0 };
        let width = at(board, *places.start()).flatten().map(width).fold(least, i32::max);
        Column { places, heading, width, is_gap: false }
    }

    /// Joins columns that look alike, from the left, until the rest fits.
    fn merge(&mut self, board: &Storyboard, named: &BTreeSet<u64>, width: i32) {
        let shows_epochs = self.shows_epochs;
        let epoch = move |entry: &Entry| (shows_epochs || !entry.is_committed()).then_some(entry.epoch);
        let look = |place: u64| at(board, place).map(move |own| own.map(|own| (epoch(own), own.status, own.differs)));
        let mut index = 0;
        // A stretch that has begun to merge does so to its end.
        let is_begun = |column: &Column| column.places.start() < column.places.end();
        while index + 1 < self.columns.len() && (self.width() > width || is_begun(&self.columns[index])) {
            let (first, next) = (*self.columns[index].places.start(), *self.columns[index + 1].places.start());
            let has_name = named.contains(&first) || named.contains(&next);
            let is_adjacent = self.columns[index].places.end() + 1 == next;
            if is_adjacent
                && !has_name
                && look(first).eq(look(next))
                && replaced(board, first).eq(replaced(board, next))
            {
                self.columns.remove(index + 1);
                self.columns[index] = self.column(board, first..=next);
            } else {
                index += 1;
            }
        }
    }

    /// Leaves out columns until the rest fits. Those go first in which no panel's logs end, and of which no sentence speaks.
    fn omit(&mut self, board: &Storyboard, named: &BTreeSet<u64>, width: i32) {
        let own: Vec<Rc<str>> = snapshots(board).flat_map(Snapshot::own_commands).collect();
        let worth = |column: &Column| {
            let (first, last) = (*column.places.start(), *column.places.end());
            let ends = snapshots(board).flat_map(|own| &own.rows).filter(|row| row.keys().next_back() == Some(&last));
            let is_disputed =
                at(board, first).flatten().any(|own| own.differs) || replaced(board, first).any(|own| own);
            let is_named = named.range(column.places.clone()).next().is_some();
            let is_own = at(board, first).flatten().any(|entry| own.contains(&entry.name));
            (is_own, is_disputed, ends.count() + board.panels[0].snapshot.rows.len() * usize::from(is_named), last)
        };
        while self.width() > width {
            let shown = self.columns.iter().enumerate().filter(|(_, column)| !column.is_gap);
            let Some((index, _)) = shown.min_by_key(|(_, column)| worth(column)) else { return };
            let places = self.columns[index].places.clone();
            self.columns[index] = Column { places, heading: String::new(), width: OMITTED, is_gap: true };
            self.columns.dedup_by(|next, column| {
                let are_gaps = next.is_gap && column.is_gap;
                if are_gaps {
                    column.places = *column.places.start()..=*next.places.end();
                }
                are_gaps
            });
        }
    }
}

/// Returns, for each node of each panel, whether it has lost what it had at a place in the panel before.
fn replaced(board: &Storyboard, place: u64) -> impl Iterator<Item = bool> {
    board.panels.iter().flat_map(move |panel| {
        let before = board.before(panel);
        run::nodes(&panel.snapshot.world).map(move |node| {
            let old = before.and_then(|before| before.entry(node, place));
            old.is_some_and(|old| !panel.snapshot.has(node, place, old))
        })
    })
}

/// Returns the places whose entries a sentence names, or a person has sent.
fn named(board: &Storyboard) -> BTreeSet<u64> {
    let mut places = BTreeSet::new();
    for (index, panel) in board.panels.iter().enumerate() {
        let is_last = index + 1 == board.panels.len();
        let own = panel.snapshot.own_commands();
        let mut names: Vec<&Rc<str>> = own.iter().collect();
        for change in &panel.changes {
            match change {
                Change::Lose { entries, .. }
                | Change::Open { entries, .. }
                | Change::Stale { entries, .. }
                | Change::ProposesAgain { entries, .. }
                    if entries.len() == 1 =>
                {
                    places.insert(entries[0].0);
                }
                Change::Equivocation { position, .. } => _ = places.insert(*position),
                Change::Lack { values, .. } if values.len() <= NAMED => names.extend(values),
                _ => {}
            }
        }
        if let Picture::Orders(orders) = &panel.snapshot.picture
            && let Some(inversion) = orders.inversion.as_ref().filter(|_| is_last)
        {
            let is_inverted = |entry: &Entry| inversion.messages.iter().any(|label| label.text == entry.name);
            let inverted = panel
                .snapshot
                .entries()
                .filter(|(node, _, entry)| inversion.nodes.contains(node) && is_inverted(entry));
            places.extend(inverted.map(|(_, place, _)| place));
        }
        let entries =
            panel.snapshot.entries().filter(|(_, place, entry)| *place != DECISION && names.contains(&&entry.name));
        places.extend(entries.map(|(_, place, _)| place));
    }
    places
}
