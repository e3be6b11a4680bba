//! Lays out the annotations around the nodes' rows: partition walls, commit lines and text notes.
//!
//! The rows are grouped by *side*, a set of nodes that a partition leaves connected. Above each group is a horizontal
//! *band*. It holds the wall that separates the group from the previous one, a note on whether the side has a quorum,
//! the label of its commit line and the column headings. A band keeps its height while the commit line moves.
//!
//! Space is given to labels in the order in which they are added. A label that would overlap an earlier one is
//! shortened or omitted, except that a warning about a stall replaces the "Committed" label.

use super::content::{Content, Folding};
use super::row::Row;
use super::sizes::{Room, Sizes, WorkLocation};
use super::twins;
use crate::geometry::{Point, Rect};
use crate::protocols::logs::{EntryStyle, Holders, Line};
use crate::protocols::picture::Picture;
use crate::stage::evidence::Fact;
use crate::stage::words;
use crate::state::sides::SideNote;
use crate::state::violation::BrokenGuarantee;
use crate::text::{self, LINE};
use consensus_engine::protocol::Problem;

/// The bold part of a commit line's label.
const COMMITTED_LABEL: &str = words::CONFIRMED.0;
/// The height of a band's lines unless the font is enlarged, as a multiple of the font size.
const LOOSE_LINE: f64 = 1.5;
/// The maximum size of the "≠" sign: as a multiple of the font size, and as a fraction of a row's height.
const MAX_SIGN_SIZE: f64 = 2.6;
const MAX_SIGN_SHARE: f64 = 0.8;
/// The width of one dot of a quorum tally ("●●○") including its gap, as a multiple of the font size.
const DOT_WIDTH: f64 = 1.3;
const MAX_DOTS: usize = 5;
/// The gap between a label and the thing that it describes, px.
const LABEL_GAP: f64 = 10.0;
/// The minimum horizontal gap between two notes, px.
const NOTE_GAP: f64 = 4.0;
/// The thickness of a commit line, normally and on a side that cannot commit, px.
const COMMIT_LINE_WIDTH: f64 = 3.0;
const STALLED_COMMIT_LINE_WIDTH: f64 = 5.0;
/// The maximum width of the note on which nodes a node can reach, as a multiple of the font size.
const MAX_REACH_NOTE_WIDTH: f64 = 11.0;
/// The minimum width, the main font size and the line height of a violation's description, as multiples of the font
/// size.
const MIN_VIOLATION_WIDTH: f64 = 18.0;
const VIOLATION_FONT: f64 = 1.35;
const VIOLATION_LINE_HEIGHT: f64 = 1.9;

/// The subject of a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NoteKind {
    /// How many nodes of a side are active. If they are too few, this holds their number and the quorum size, which are
    /// drawn as dots.
    Side(Option<(usize, usize)>),
    /// The label of a partition wall.
    Wall,
    /// The label to the left of the commit line.
    Committed,
    /// What the entries to the right of the commit line wait for. Holds `true` if their side cannot commit them.
    Waits(bool),
    /// A column heading, such as a log index.
    Index,
    /// The nodes that a node still reaches.
    Reaches,
    /// What one of two nodes that disagree has committed.
    Said,
}

/// A positioned piece of text. Each line is a bold part followed by a regular part.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Note {
    pub area: Rect,
    pub lines: Vec<(String, String)>,
    pub kind: NoteKind,
}

/// Returns a line of a [`Note`] that has only a bold part.
fn bold_line(text: impl Into<String>) -> (String, String) {
    (text.into(), String::new())
}

/// Returns a line of a [`Note`] that has only a regular part.
pub(super) fn regular_line(text: impl Into<String>) -> (String, String) {
    (String::new(), text.into())
}

/// The vertical line after the last committed entry of a side.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct CommitLine {
    pub area: Rect,
    /// Whether the side is stalled, so that it cannot commit anything.
    pub stands_still: bool,
    /// The number of columns before it.
    #[doc(hidden)]
    pub after: usize,
    /// The index of the side whose label is at the top of this line. A side has additional, unlabelled lines if the two
    /// copies (twins) of a Byzantine node commit independently.
    #[doc(hidden)]
    pub labelled: Option<usize>,
}

/// The heights of a band's parts, from top to bottom. An absent part has the height 0.
struct BandHeights {
    wall: f64,
    side_note: f64,
    commit_label: f64,
    headings: f64,
}

/// Collects the walls, commit lines and notes of all bands.
pub(super) struct Bands<'a> {
    content: &'a Content<'a>,
    room: Room,
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
}

impl<'a> Bands<'a> {
    pub fn new(content: &'a Content<'a>, room: Room) -> Bands<'a> {
        Bands { content, room, walls: Vec::new(), commit_lines: Vec::new(), notes: Vec::new() }
    }

    fn line_height(&self) -> f64 {
        let spacing = if self.room.scale() > 1.0 || self.content.fits_window { LINE } else { LOOSE_LINE };
        (self.room.font * spacing).ceil()
    }

    fn has_commit_lines(&self) -> bool {
        let content = self.content;
        let shows_logs = content.problem == Problem::Replication && content.shows_logs();
        // A leaderless log holds only committed commands. The edge of its pending work serves as the commit line.
        let is_leaderless = content.work.is_some() && content.cluster.has_no_roles();
        shows_logs && !is_leaderless && content.disagreement().is_none()
    }

    /// Returns the note on a side's size and quorum, or `None` if it is not needed or does not fit.
    fn side_note(&self, side_index: usize, y: f64) -> Option<Note> {
        let content = self.content;
        let cluster = content.cluster;
        let side = &cluster.sides[side_index];
        if content.folding >= Folding::SideNotes {
            return None;
        }
        // If individual links are cut, each node gets a note on what it can reach instead.
        let has_cut_links = side.nodes.iter().any(|node| cluster.nodes[node.index()].reaches.is_some());
        if has_cut_links || content.shows_spacetime_diagram() || content.disagreement().is_some() {
            return None;
        }
        let note = SideNote::of(cluster, side, content.problem)?;
        let (title, rest) = note.label(cluster);
        let title = if cluster.divided() { format!("{title}:") } else { title };
        let line = (title, format!(" {rest}"));

        // Draw the quorum as dots if the side lacks a quorum, and the dots fit.
        let text_width = self.width(&line);
        let width_with = |dots: usize| text_width + dots as f64 * DOT_WIDTH * self.room.font;
        let dots =
            note.need.filter(|&need| note.have < need && need <= MAX_DOTS && width_with(need) <= self.room.width);
        let width = width_with(dots.unwrap_or(0));
        let kind = NoteKind::Side(dots.map(|need| (note.have, need)));
        // The paths of lost messages end at the wall, so a note below a wall avoids the message gutter if it can.
        let left = if side_index > 0 { Sizes::of(content, self.room, 0.0).gutter } else { 0.0 };
        let area = Rect::new(left.min(self.room.width - width), y, width, self.line_height());
        if width <= self.room.width { Some(Note { area, lines: vec![line], kind }) } else { None }
    }

    fn width(&self, (bold, regular): &(String, String)) -> f64 {
        text::bold(self.room.font).width(bold) + text::regular(self.room.font).width(regular)
    }

    fn part_heights(&self, side: usize) -> BandHeights {
        let content = self.content;
        let has_diagram = content.shows_spacetime_diagram();
        let has_label = self.has_commit_lines() && !has_diagram && content.folding < Folding::CommitLabels;
        // The side's note shares a line with the commit label if it ends before the label's leftmost possible start.
        // It rather displaces that label than moves the rows of an undivided cluster that must fit the window.
        let is_steady = content.fits_window && !content.cluster.divided();
        let min_label_x =
            || Sizes::of(content, self.room, 0.0).list() - text::bold(self.room.font).width(COMMITTED_LABEL);
        let shares_line =
            |note: &Note| has_label && (is_steady || note.area.right() + 3.0 * LABEL_GAP <= min_label_x());
        let note_needs_line = self.side_note(side, 0.0).is_some_and(|note| !shares_line(&note));
        // In a large cluster, the commands are named above their columns instead of in their cells.
        let has_names = content.is_large_cluster() && matches!(content.picture, Picture::Lists | Picture::Orders(_));
        let has_headings = content.numbers_columns() || (self.work_title().is_some() && !has_names);
        let is_top = side == 0 && !has_diagram;
        let line_if = |is_shown: bool| if is_shown { self.line_height() } else { 0.0 };
        BandHeights {
            wall: line_if(side > 0),
            side_note: line_if(note_needs_line),
            commit_label: line_if(has_label),
            headings: line_if(is_top && has_headings) + line_if(is_top && has_names),
        }
    }

    /// Returns the heading for the nodes' pending work, if that has a column of its own.
    fn work_title(&self) -> Option<&'static str> {
        if WorkLocation::of(self.content, self.room) != Some(WorkLocation::End) {
            return None;
        }
        self.content.open_work().map(|work| work.title)
    }

    /// Returns the height of the band above a side.
    pub fn height(&self, side: usize) -> f64 {
        let BandHeights { wall, side_note, commit_label, headings } = self.part_heights(side);
        wall + side_note + commit_label + headings
    }

    /// Adds a one-line note if it is within bounds and overlaps no other note. Returns whether it was added.
    fn try_add(&mut self, x: f64, y: f64, line: (String, String), kind: NoteKind) -> bool {
        let area = Rect::new(x, y, self.width(&line), self.line_height());
        let padded = area.widened(NOTE_GAP);
        let fits =
            x >= 0.0 && area.right() <= self.room.width && !self.notes.iter().any(|note| note.area.meets(padded));
        if fits {
            self.notes.push(Note { area, lines: vec![line], kind });
        }
        fits
    }

    /// Lays out the band of a side, starting at the y coordinate `top`. `rows` are the rows of that side.
    pub fn place(&mut self, side: usize, top: f64, rows: &mut [Row], sizes: &Sizes) {
        let heights = self.part_heights(side);
        if side > 0 {
            self.walls.push(Rect::new(0.0, top, self.room.width, heights.wall));
            let explained = (words::NO_MESSAGE_PASSES.to_owned(), words::EXCEPT_FOR_CLIENTS.to_owned());
            let has_space = sizes.list() + self.width(&explained) <= self.room.width;
            let label = if sizes.clients > 0.0 && has_space { explained } else { bold_line(words::NO_MESSAGE_PASSES) };
            self.try_add(self.room.width - self.width(&label), top, label, NoteKind::Wall);
        }
        self.notes.extend(self.side_note(side, top + heights.wall));
        let label_y = top + heights.wall + heights.side_note;
        if self.has_commit_lines() {
            self.place_commit_lines(side, label_y, heights.commit_label > 0.0, rows, sizes);
        }
        let headings_y = label_y + heights.commit_label;
        if side == 0
            && let Some(title) = self.work_title()
        {
            let x = self.room.width - sizes.work + LABEL_GAP;
            self.try_add(x, headings_y, bold_line(title), NoteKind::Index);
        }
        if side == 0 && self.content.numbers_columns() {
            self.number_columns(headings_y, sizes);
        }
        if !self.content.shows_spacetime_diagram() {
            // A Byzantine node has two rows (faces 0 and 1), and only the first gets the note.
            for row in rows.iter_mut().filter(|row| row.face == 0) {
                self.place_reach_note(row, sizes);
            }
        }
    }

    /// Adds the commit lines of a side. The first one extends up to `label_y`, and carries the label.
    fn place_commit_lines(&mut self, side: usize, label_y: f64, has_label: bool, rows: &[Row], sizes: &Sizes) {
        let content = self.content;
        let Some(line) = content.logs.lines.get(side) else { return };
        let width = if line.stands_still { STALLED_COMMIT_LINE_WIDTH } else { COMMIT_LINE_WIDTH };
        for (index, (group, after)) in twins::commit_lines(content, rows, line.after).into_iter().enumerate() {
            let is_first = index == 0;
            let x = match after {
                0 => sizes.list() - sizes.gap / 2.0,
                after => self.column_x(after - 1, sizes) + sizes.column + sizes.gap / 2.0,
            };
            let x = x.min(self.room.width - COMMIT_LINE_WIDTH);
            let top = if is_first { label_y } else { group[0].area.y };
            let area = Rect::new(x - width / 2.0, top, width, group[group.len() - 1].area.bottom() - top);
            let labelled = is_first.then_some(side);
            self.commit_lines.push(CommitLine { area, stands_still: line.stands_still, after, labelled });
            if has_label && is_first {
                // `Holders` counts the replicas of the entry that a leader needs for its next commit.
                let is_led_from_side = |holders: &&Holders| rows.iter().any(|row| row.node == holders.leader);
                let holders = content.logs.holders.iter().find(is_led_from_side);
                self.label_line(&Line { after, ..line.clone() }, holders, Point { x, y: label_y }, sizes);
            }
        }
    }

    /// Returns the left edge of a column.
    fn column_x(&self, column: usize, sizes: &Sizes) -> f64 {
        let skips = (0..=column).filter(|index| self.content.logs.skips_before(*index)).count();
        sizes.list() + column as f64 * (sizes.column + sizes.gap) + skips as f64 * sizes.skip
    }

    /// Adds the "Committed" label to the left of a commit line whose upper end is `at`. Returns the label's left edge,
    /// or `None` if it does not fit.
    fn label_committed(&mut self, line: &Line, at: Point, sizes: &Sizes) -> Option<f64> {
        let extent = words::committed_extent(line, self.content.logs);
        let full_label = (COMMITTED_LABEL.to_owned(), format!(" {extent}"));
        let x = at.x - LABEL_GAP - self.width(&full_label);
        if x >= sizes.gutter && self.try_add(x, at.y, full_label, NoteKind::Committed) {
            return Some(x);
        }

        // Only the short label may extend into the gutter, which the message paths need.
        let short_label = bold_line(COMMITTED_LABEL);
        let x = at.x - LABEL_GAP - self.width(&short_label);
        self.try_add(x, at.y, short_label, NoteKind::Committed).then_some(x)
    }

    /// Adds the labels to the left and right of a commit line whose upper end is `at`.
    fn label_line(&mut self, line: &Line, holders: Option<&Holders>, at: Point, sizes: &Sizes) {
        let committed_x = self.label_committed(line, at, sizes).unwrap_or(at.x);
        let Content { logs, cluster, .. } = *self.content;
        let Some((reason, is_stalled)) = words::uncommitted_label(line, holders, logs, cluster) else { return };
        let kind = NoteKind::Waits(is_stalled);

        let detail = match line.confirmed_elsewhere {
            0 => self.shows_retries().then(|| words::WITH_RETRIES.to_owned()),
            count => Some(words::committed_elsewhere(count)),
        };
        if is_stalled
            && let Some(detail) = detail
            && self.try_add(at.x + LABEL_GAP, at.y, (reason.clone(), detail), kind)
        {
            return;
        }

        let label = bold_line(reason);
        let is_added = self.try_add(at.x + LABEL_GAP, at.y, label.clone(), kind);
        if is_stalled && !is_added {
            // A stall matters more than the "Committed" label, so the warning replaces that label on the left.
            self.notes.retain(|note| note.area.x != committed_x || note.area.y != at.y);
            self.try_add(at.x - LABEL_GAP - self.width(&label), at.y, label, kind);
        }
    }

    /// Returns whether a log shows an uncommitted command twice, so that it has more waiting entries than commands.
    fn shows_retries(&self) -> bool {
        self.content.logs.lists.iter().any(|list| {
            let waiting =
                || list.cells.iter().flatten().filter(|cell| cell.look == EntryStyle::Waiting && !cell.text.is_empty());
            waiting().any(|cell| waiting().any(|other| other.position < cell.position && other.text == cell.text))
        })
    }

    /// Places the index of each column above it.
    fn number_columns(&mut self, y: f64, sizes: &Sizes) {
        for (column, position) in self.content.logs.columns.iter().enumerate() {
            let label = regular_line(position.to_string());
            self.try_add(
                self.column_x(column, sizes) + (sizes.column - self.width(&label)) / 2.0,
                y,
                label,
                NoteKind::Index,
            );
        }
        let label = regular_line(self.content.labels.map_or(words::INDEX, |labels| labels.index_word));
        if !self.content.logs.columns.is_empty() {
            self.try_add(sizes.list() - LABEL_GAP - self.width(&label), y, label, NoteKind::Index);
        }
    }

    /// Adds the note on which nodes a node can reach, at the left edge, if its inbox and its timer leave enough space.
    fn place_reach_note(&mut self, row: &mut Row, sizes: &Sizes) {
        let font = self.room.font;
        let Some(reached) = self.content.cluster.nodes[row.node.index()].reaches else { return };
        let occupied = row.inbox.area().into_iter().chain(row.countdown.as_ref().map(|countdown| countdown.area));
        let free_width = occupied.map(|area| area.x).fold(sizes.gutter, f64::min);
        let max_width = (free_width - sizes.clients - LABEL_GAP).min(MAX_REACH_NOTE_WIDTH * font);
        let Some(lines) = text::regular(font).wrap(&words::reaches(reached), max_width) else { return };
        let (width, height) = (text::regular(font).widest(&lines), lines.len() as f64 * LINE * font);
        if height <= row.area.height {
            let area = Rect::new(sizes.clients, row.area.middle().y - height / 2.0, width, height);
            let lines = lines.into_iter().map(regular_line).collect();
            self.notes.push(Note { area, lines, kind: NoteKind::Reaches });
            row.unplaced.retain(|fact| !matches!(fact, Fact::Reaches(_)));
        }
    }

    /// Adds notes on what two disagreeing nodes have committed. Returns the areas of the "≠" sign between them and of
    /// the violation's description. Each is `None` unless `allow_beside` is set and it fits beside the rows.
    pub fn place_violation(&mut self, rows: &[Row], sizes: &Sizes, allow_beside: bool) -> (Option<Rect>, Option<Rect>) {
        let (Some(broken), Some(_)) = (self.content.broken, self.content.disagreement()) else { return (None, None) };
        let Room { width, font, .. } = self.room;
        let sign_size = (MAX_SIGN_SIZE * font).min(MAX_SIGN_SHARE * sizes.row);
        let x = sizes.list() + sizes.column + LABEL_GAP;
        // The sign goes below the Byzantine node that caused the conflict, or else between the first two rows.
        let above = rows.iter().find(|row| Some(row.node) == self.content.forking_node()).unwrap_or(&rows[0]);
        let between = Point { x: x + sign_size / 2.0, y: above.area.bottom() };
        let sign_area = Rect::around(between, sign_size, sign_size);
        let sign_fits = allow_beside && sign_area.right() <= width && rows.len() > 1 && !sizes.compact;

        let right = self.place_conflict_notes(broken, rows, sizes, x + sign_size + LABEL_GAP);
        let left = right + 3.0 * LABEL_GAP;
        let height = rows.len() as f64 * sizes.row;
        let description_fits = allow_beside
            && width - left >= MIN_VIOLATION_WIDTH * font
            && self.violation_height(broken, width - left).is_some_and(|needed| needed + font <= height);
        let description_area = description_fits.then(|| Rect::new(left, rows[0].area.y, width - left, height));
        (sign_fits.then_some(sign_area), description_area)
    }

    /// Adds a note at `left` on what each disagreeing node has committed. Returns the right edge of these notes.
    fn place_conflict_notes(&mut self, broken: &BrokenGuarantee, rows: &[Row], sizes: &Sizes, left: f64) -> f64 {
        let Room { width, font, .. } = self.room;
        let mut right = left;
        for row in rows {
            let Some((committed, detail)) = words::confirmed(broken, row.node) else { continue };
            let mut lines = vec![bold_line(committed), regular_line(detail)];
            lines.retain(|line| self.width(line) > 0.0);
            lines.truncate((sizes.row / (LINE * font)) as usize);
            let height = lines.len() as f64 * LINE * font;
            let widest = lines.iter().map(|line| self.width(line)).fold(0.0, f64::max);
            let area = Rect::new(left, row.area.middle().y - height / 2.0, widest, height);
            if area.right() <= width && !self.room.is_compact() {
                right = right.max(area.right());
                self.notes.push(Note { area, lines, kind: NoteKind::Said });
            }
        }
        right
    }

    /// Returns the height of a violation's description when wrapped to `width`, or `None` if a word is too wide.
    fn violation_height(&self, broken: &BrokenGuarantee, width: f64) -> Option<f64> {
        let font = self.room.font;
        let large_font = VIOLATION_FONT * font;
        let [title, statement, source] = words::broken(broken, self.content.faces);
        let line_count = text::bold(large_font).wrap(&title, width)?.len()
            + text::regular(large_font).wrap(&statement, width)?.len()
            + text::regular(font).wrap(&source, width)?.len();
        Some(line_count as f64 * VIOLATION_LINE_HEIGHT * font)
    }
}
