//! Lays out the annotations around the nodes' rows: partition walls, commit lines and text notes.
//!
//! The rows are grouped by *side*, a set of nodes that a partition leaves connected. Above each group is a horizontal
//! *band*. It holds the wall that separates the group from the previous one, and one line of labels, which begins with
//! how much is committed. With more detail, a note on the side's quorum and the column headings get lines of their own.
//!
//! Space is given to labels in the order in which they are added. A label that would overlap an earlier one is
//! shortened or omitted.

use super::content::{Content, Folding};
use super::row::Row;
use super::scale::{self, Part, Span};
use super::sizes::{Room, Sizes, WorkLocation};
use super::twins;
use crate::detail::Topic;
use crate::evidence::Fact;
use crate::words::{self, LineState};
use consensus_protocols::protocol::Problem;
use consensus_views::geometry::{Point, Rect};
use consensus_views::protocols::logs::Holders;
use consensus_views::protocols::twins::side_note;
use consensus_views::text::{self, LINE};

/// The height of a band's lines unless the font is enlarged, as a multiple of the font size.
const LOOSE_LINE: f64 = 1.5;
/// The height of a wall without a label, px.
const BARE_WALL_HEIGHT: f64 = 7.0;
/// The width of one dot of a quorum tally ("●●○") including its gap, as a multiple of the font size.
const DOT_WIDTH: f64 = 1.3;
const MAX_DOTS: usize = 5;
/// The gap between a label and the thing that it describes, px.
const LABEL_GAP: f64 = 8.0;
/// The minimum horizontal gap between two notes, px.
const NOTE_GAP: f64 = 4.0;
/// The thickness of a commit line, normally and on a side that cannot commit, px.
const COMMIT_LINE_WIDTH: f64 = 3.0;
const STALLED_COMMIT_LINE_WIDTH: f64 = 5.0;
/// The maximum width of the note on which nodes a node can reach, as a multiple of the font size.
const MAX_REACH_NOTE_WIDTH: f64 = 11.0;

/// The subject of a note.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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
    /// The number of late messages.
    Late,
    /// What is wrong with all links.
    Network,
}

/// A positioned piece of text. Each line is a bold part followed by a regular part.
#[derive(Clone, Debug, PartialEq)]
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
pub struct CommitLine {
    pub area: Rect,
    /// Whether the side is stalled, so that it cannot commit anything.
    pub stands_still: bool,
    /// The number of columns before it.
    pub after: usize,
    /// The index of the side whose label is at the top of this line. A side has additional, unlabelled lines if the two
    /// copies (twins) of a Byzantine node commit independently.
    pub labelled: Option<usize>,
}

impl CommitLine {
    /// Returns an unlabelled line after `index`, on the side with this number.
    pub(super) fn new(content: &Content<'_>, side: usize, index: u64, area: Rect) -> CommitLine {
        let stands_still = content.logs.lines.get(side).is_some_and(|line| line.stands_still);
        let after = content.logs.columns.partition_point(|column| *column <= index);
        CommitLine { area, stands_still, after, labelled: None }
    }
}

/// The heights of a band's parts, from top to bottom. An absent part has the height 0.
struct BandHeights {
    wall: f64,
    side_note: f64,
    labels: f64,
    headings: f64,
}

/// Collects the walls, commit lines and notes of all bands.
pub(super) struct Bands<'a> {
    content: &'a Content<'a>,
    room: Room,
    /// The extent of each tile and each segment of stripes.
    pub spans: Vec<Span>,
    /// The "≠" sign above the first conflict.
    pub unequal: Option<Rect>,
    pub walls: Vec<Rect>,
    pub commit_lines: Vec<CommitLine>,
    pub notes: Vec<Note>,
}

impl<'a> Bands<'a> {
    pub(super) fn new(content: &'a Content<'a>, room: Room) -> Bands<'a> {
        Bands {
            content,
            room,
            spans: Vec::new(),
            unequal: None,
            walls: Vec::new(),
            commit_lines: Vec::new(),
            notes: Vec::new(),
        }
    }

    fn line_height(&self) -> f64 {
        let is_tight = self.room.scale() > 1.0 || self.content.fits_window || self.content.shows_network();
        let spacing = if is_tight { LINE } else { LOOSE_LINE };
        (self.room.font * spacing).ceil()
    }

    fn has_commit_lines(&self) -> bool {
        let content = self.content;
        content.problem == Problem::Replication && content.shows_logs()
    }

    /// Returns the note on a side's size and quorum, or `None` if it is not needed or does not fit.
    fn side_note(&self, side_index: usize, y: f64) -> Option<Note> {
        let content = self.content;
        let cluster = content.cluster;
        let side = &cluster.sides[side_index];
        // The label of a commit line already says whether its side is stuck.
        if self.has_commit_lines() && !content.detail.shows(Topic::Quorums) {
            return None;
        }
        // If individual links are cut, each node gets a note on what it can reach instead.
        let has_cut_links = side.nodes.iter().any(|node| cluster.nodes[node.index()].reaches.is_some());
        if has_cut_links || content.shows_spacetime_diagram() {
            return None;
        }
        let note = side_note(cluster, content.twins, side, content.problem)?;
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
        let shares_line_with_labels = content.shows_network() && self.has_commit_lines();
        let avoids_gutter = side_index > 0 && !self.room.is_compact() && !shares_line_with_labels;
        let left = if avoids_gutter { Sizes::of(content, self.room, 0.0).gutter } else { 0.0 };
        let area = Rect::new(left.min(self.room.width - width), y, width, self.line_height());
        if width <= self.room.width { Some(Note { area, lines: vec![line], kind }) } else { None }
    }

    fn width(&self, (bold, regular): &(String, String)) -> f64 {
        text::bold(self.room.font).width(bold) + text::regular(self.room.font).width(regular)
    }

    fn part_heights(&self, side: usize) -> BandHeights {
        let content = self.content;
        if content.shows_network() {
            return self.constant_heights(side);
        }
        let shows_everything = content.detail.shows_everything();
        let has_diagram = content.shows_spacetime_diagram();
        let is_top = side == 0 && !has_diagram;
        let has_space = !has_diagram && (side == 0 || content.folding < Folding::SideLabels);
        let has_note = has_space && self.side_note(side, 0.0).is_some();
        let has_labels =
            has_space && (self.has_commit_lines() || (is_top && content.overview.is_some() && content.shows_entries()));
        // In a large cluster, the commands are named above their columns instead of in their cells.
        let has_names = content.is_large_cluster() && content.shows_entries();
        // A wide stage keeps the line for the indexes, so that the rows stay where they are when the indexes appear.
        let keeps_index_line = content.can_number_columns() && !self.room.is_compact() && !has_names;
        let has_headings = self.numbers_columns() || keeps_index_line || (self.work_title().is_some() && !has_names);
        let line_if = |is_shown: bool| if is_shown { self.line_height() } else { 0.0 };
        BandHeights {
            wall: if side > 0 && !shows_everything { BARE_WALL_HEIGHT } else { line_if(side > 0) },
            side_note: line_if(has_note && (shows_everything || !has_labels)),
            labels: line_if(has_labels),
            headings: line_if(is_top && has_headings) + line_if(is_top && has_names),
        }
    }

    /// Returns the heights of a band beside a ring. They do not depend on its labels, so that these move no node.
    fn constant_heights(&self, side: usize) -> BandHeights {
        let content = self.content;
        let line = self.line_height();
        let label_line = if content.detail.is_lane() { 0.0 } else { line };
        if side > 0 {
            let labels = if content.folding < Folding::SideLabels { label_line } else { 0.0 };
            return BandHeights { wall: BARE_WALL_HEIGHT, side_note: 0.0, labels, headings: 0.0 };
        }
        let has_names = content.is_large_cluster() && content.shows_entries();
        let heading_lines = u8::from(self.has_commit_lines()) + u8::from(has_names);
        BandHeights { wall: 0.0, side_note: 0.0, labels: label_line, headings: f64::from(heading_lines) * label_line }
    }

    fn numbers_columns(&self) -> bool {
        let content = self.content;
        if content.shows_network() {
            // The line that names the messages gives their indexes. A compact stage has no such line.
            let names_indexes = content.detail.shows(Topic::MessageNames) && !self.room.is_compact();
            let is_wanted = names_indexes || content.detail.shows(Topic::Indexes) || content.has_tall_entries();
            return is_wanted && content.can_number_columns() && self.has_commit_lines();
        }
        let lacks_height = content.fits_window && self.room.is_compact();
        let is_wanted = content.detail.shows(Topic::Indexes) || content.has_tall_entries();
        content.can_number_columns() && is_wanted && !lacks_height
    }

    /// Returns the heading for the nodes' pending work, if that has a column of its own.
    fn work_title(&self) -> Option<&'static str> {
        if WorkLocation::of(self.content, self.room) != Some(WorkLocation::End) {
            return None;
        }
        self.content.open_work().map(|work| work.title)
    }

    /// Returns the height of the band above a side.
    pub(super) fn height(&self, side: usize) -> f64 {
        let BandHeights { wall, side_note, labels, headings } = self.part_heights(side);
        wall + side_note + labels + headings
    }

    /// Adds a one-line note if it is within bounds and overlaps no other note. Returns whether it was added.
    fn try_add(&mut self, x: f64, y: f64, line: (String, String), kind: NoteKind) -> bool {
        let area = Rect::new(x, y, self.width(&line), self.line_height());
        self.try_add_note(Note { area, lines: vec![line], kind })
    }

    fn try_add_note(&mut self, note: Note) -> bool {
        let padded = note.area.widened(NOTE_GAP);
        let mut occupied = self.notes.iter().map(|other| other.area).chain(self.unequal);
        let crosses_line = self.commit_lines.iter().any(|line| line.area.meets(note.area));
        let is_inside = note.area.x >= 0.0 && note.area.right() <= self.room.width;
        let fits = is_inside && !crosses_line && !occupied.any(|other| other.meets(padded));
        if fits {
            self.notes.push(note);
        }
        fits
    }

    /// Lays out the band of a side, starting at the y coordinate `top`. `rows` are the rows of that side.
    pub(crate) fn place(&mut self, side: usize, top: f64, rows: &mut [Row], sizes: &Sizes) {
        let content = self.content;
        let heights = self.part_heights(side);
        if side > 0 {
            self.walls.push(Rect::new(0.0, top, self.room.width, heights.wall));
        }
        if side > 0 && content.detail.shows_everything() && !content.shows_network() {
            let explained = (words::NO_MESSAGE_PASSES.to_owned(), words::EXCEPT_FOR_CLIENTS.to_owned());
            let has_space = sizes.list() + self.width(&explained) <= self.room.width;
            let label = if sizes.clients > 0.0 && has_space { explained } else { bold_line(words::NO_MESSAGE_PASSES) };
            self.try_add(self.room.width - self.width(&label), top, label, NoteKind::Wall);
        }
        let note_y = top + heights.wall;
        let mut labels_y = note_y + heights.side_note;
        let headings_y = if heights.headings > 0.0 { labels_y + heights.labels } else { labels_y };
        let title = if side == 0 { self.work_title() } else { None };
        let numbers_columns = side == 0 && self.numbers_columns();
        if title.is_none() && !numbers_columns && !content.is_large_cluster() && !content.shows_network() {
            labels_y += heights.headings;
        }

        let has_labels = heights.labels > 0.0;
        if side == 0 && has_labels {
            self.place_unequal_sign(labels_y);
        }
        if self.has_commit_lines() {
            self.place_commit_lines(side, labels_y, has_labels, rows, sizes);
        }
        if side == 0 && has_labels && content.problem == Problem::Broadcast && content.detail.shows(Topic::Deliveries) {
            self.count_deliveries(labels_y);
        }
        if side == 0 && has_labels && content.shows_network() {
            self.describe_links(labels_y, headings_y);
        }
        if heights.side_note > 0.0 || has_labels {
            let y = if heights.side_note > 0.0 { note_y } else { labels_y };
            if let Some(note) = self.side_note(side, y) {
                // In a short log, the label of the commit line is at the left edge, so the note moves to the right one.
                let right = Rect { x: self.room.width - note.area.width, ..note.area };
                let mut areas = vec![note.area, right];
                if side == 0 && content.shows_network() {
                    areas.push(Rect { y: headings_y, ..note.area });
                } else if let Some(ring) = content.ring.filter(|_| !self.room.is_compact()) {
                    // The arrows of lost messages run through the ring up to the wall, so the note stays beside it.
                    let labels = self.notes.iter().filter(|other| other.area.y == y);
                    let edges = std::iter::once(ring.right).chain(labels.map(|label| label.area.right()));
                    areas = edges.map(|x| Rect { x: x + LABEL_GAP, ..note.area }).chain([right]).collect();
                }
                let _ = areas.into_iter().any(|area| self.try_add_note(Note { area, ..note.clone() }));
            }
        }
        if side > 0 && has_labels && content.detail.shows_everything() && content.shows_network() {
            let label = bold_line(words::NO_MESSAGE_PASSES);
            self.try_add(self.room.width - self.width(&label), labels_y, label, NoteKind::Wall);
        }
        if let Some(title) = title {
            self.try_add(self.room.width - sizes.work + LABEL_GAP, headings_y, bold_line(title), NoteKind::Index);
        }
        if numbers_columns {
            self.number_columns(headings_y, sizes);
        } else if side == 0 && has_labels {
            self.label_bands(labels_y);
        }
        if let Some(x) = content.ring.and_then(|ring| ring.senders) {
            self.name_senders(x, rows);
        }
        if !content.shows_spacetime_diagram() && !content.shows_network() {
            // A Byzantine node has two rows (faces 0 and 1), and only the first gets the note.
            for row in rows.iter_mut().filter(|row| row.twin == 0) {
                self.place_reach_note(row, sizes);
            }
            if side == 0 {
                self.count_late_messages(rows, sizes);
            }
        }
    }

    /// Adds the commit lines of a side. The first one extends up to `labels_y`, and carries the label.
    fn place_commit_lines(&mut self, side: usize, labels_y: f64, has_label: bool, rows: &[Row], sizes: &Sizes) {
        let content = self.content;
        let committed = content.committed_on(side);
        for (number, (group, index)) in twins::commit_lines(content, rows, committed).into_iter().enumerate() {
            let is_first = number == 0;
            let mut line = CommitLine::new(content, side, index, Rect::default());
            let width = if line.stands_still { STALLED_COMMIT_LINE_WIDTH } else { COMMIT_LINE_WIDTH };
            let x = scale::boundary_after(&self.spans, index, sizes).min(self.room.width - COMMIT_LINE_WIDTH);
            let top = if is_first { labels_y } else { group[0].area.y };
            line.area = Rect::new(x - width / 2.0, top, width, group[group.len() - 1].area.bottom() - top);
            self.commit_lines.push(CommitLine { labelled: is_first.then_some(side), ..line });
            if has_label && is_first {
                self.label_commit_line(side, index == committed, Point { x, y: labels_y }, rows);
            }
        }
    }

    /// Adds the labels to the left and right of a commit line whose upper end is `at`. `is_of_side` is false if the line
    /// belongs to a twin that has committed less than its side.
    fn label_commit_line(&mut self, side: usize, is_of_side: bool, at: Point, rows: &[Row]) {
        let content = self.content;
        let Some(line) = content.logs.lines.get(side) else { return };
        let point = if is_of_side { content.overview.and_then(|all| all.commit_points.get(side)) } else { None };
        let state = match point.zip(content.conflict()) {
            Some((point, conflict)) if point.index + 1 == conflict => LineState::Diverged,
            _ if line.stands_still && content.cluster.divided() => LineState::CutOff,
            _ => LineState::Advancing,
        };
        let labels = words::commit_labels(point.and_then(|point| point.commands), state);
        // Above indexes, a bare number would read as one. It is lower if the log has no-ops.
        let skipped = if self.room.is_compact() && !self.numbers_columns() { labels.len() - 1 } else { 0 };
        for label in labels.into_iter().skip(skipped).map(bold_line) {
            if self.try_add(at.x - LABEL_GAP - self.width(&label), at.y, label, NoteKind::Committed) {
                break;
            }
        }

        // `Holders` counts the replicas of the entry that a leader needs for its next commit.
        let is_led_from_side = |holders: &&Holders| rows.iter().any(|row| row.node == holders.leader);
        let holders = content.logs.holders.iter().find(is_led_from_side);
        if content.detail.shows(Topic::Work)
            && let Some((reason, is_stalled)) = words::uncommitted_label(line, holders, content.logs, content.cluster)
        {
            self.try_add(at.x + LABEL_GAP, at.y, bold_line(reason), NoteKind::Waits(is_stalled));
        }
    }

    /// Adds the length of the longest sequence of a broadcast above its end.
    fn count_deliveries(&mut self, y: f64) {
        let Some(&Span { last, left, width, .. }) = self.spans.last() else { return };
        let label = bold_line(words::delivered(last, self.unequal.is_none()));
        let after_sign = self.unequal.map_or(0.0, |sign| sign.right() + LABEL_GAP);
        let before_sign = self.unequal.map_or(0.0, |sign| sign.x - LABEL_GAP - self.width(&label));
        for x in [left + width - self.width(&label), after_sign, before_sign] {
            if self.try_add(x, y, label.clone(), NoteKind::Committed) {
                break;
            }
        }
    }

    fn place_unequal_sign(&mut self, y: f64) {
        let conflict = self.spans.iter().find(|span| Some(span.first) == self.content.conflict());
        let size = self.line_height();
        self.unequal = conflict.map(|span| Rect::new(span.left + (span.width - size) / 2.0, y, size, size));
    }

    /// Says once above the ring what is wrong with all links, in the first of two lines that has space.
    fn describe_links(&mut self, first_y: f64, second_y: f64) {
        let content = self.content;
        let Some((ring, links)) = content.ring.zip(content.links) else { return };
        let mut captions = links.captions();
        if content.detail.shows_everything() && content.inboxes.late > 0 {
            let [_, count] = words::late_messages(content.inboxes.late);
            captions.insert(0, captions.first().map_or(count.clone(), |caption| format!("{caption}: {count}")));
        }
        let max_width = Sizes::of(content, self.room, 0.0).list();
        for label in captions.into_iter().map(bold_line) {
            let width = self.width(&label);
            let x = ((ring.left + ring.right - width) / 2.0).max(0.0);
            let mut try_at = |y| self.try_add(x, y, label.clone(), NoteKind::Network);
            if x + width <= max_width && (try_at(first_y) || try_at(second_y)) {
                break;
            }
        }
    }

    /// Names each sender's dot, which is at `x`, beside a column of nodes.
    fn name_senders(&mut self, x: f64, rows: &[Row]) {
        for row in rows {
            let label = regular_line(row.node.to_string());
            let height = self.line_height().min(row.area.height);
            let width = self.width(&label);
            let area = Rect::new((x - NOTE_GAP - width).max(0.0), row.disc.middle().y - height / 2.0, width, height);
            if rows.iter().filter_map(|row| row.inbox.area()).all(|inbox| !inbox.meets(area)) {
                self.notes.push(Note { area, lines: vec![label], kind: NoteKind::Index });
            }
        }
    }

    /// Adds the number of late messages to the top left corner, unless the first row needs that space.
    fn count_late_messages(&mut self, rows: &[Row], sizes: &Sizes) {
        let count = self.content.inboxes.late;
        if count == 0 || !self.content.detail.shows(Topic::LateMessages) {
            return;
        }
        let taken = rows[0].inbox.area().into_iter().chain(rows[0].countdown.as_ref().map(|countdown| countdown.area));
        let taken: Vec<Rect> = taken.chain([rows[0].disc]).collect();
        for label in words::late_messages(count).map(regular_line) {
            let area = Rect::new(0.0, 0.0, self.width(&label), self.line_height());
            let fits = area.right() <= sizes.list() && !taken.iter().any(|other| other.meets(area));
            if fits && self.try_add(0.0, 0.0, label, NoteKind::Late) {
                break;
            }
        }
    }

    /// Places the range of indexes above each band.
    fn label_bands(&mut self, y: f64) {
        let segments = self.content.overview.map_or(&[][..], |overview| &overview.segments);
        for span in self.spans.clone() {
            if matches!(span.part, Part::Segment(number) if segments[number].is_band) {
                let label = regular_line(format!("{}–{}", span.first, span.last));
                // A label that is wider than its band ends with it. The first band also has the space before it.
                let width = self.width(&label);
                let x = span.left.min(span.left + span.width - width);
                if !self.try_add(x, y, label.clone(), NoteKind::Index) && span.first == 1 {
                    self.try_add(span.left - width, y, label, NoteKind::Index);
                }
            }
        }
    }

    /// Places the index of each column above it, and the first index of the stripes.
    fn number_columns(&mut self, y: f64, sizes: &Sizes) {
        let (tiles, segments): (Vec<Span>, Vec<Span>) =
            self.spans.iter().partition(|span| matches!(span.part, Part::Tile(_)));
        for tile in &tiles {
            let label = regular_line(tile.first.to_string());
            self.try_add(tile.left + (tile.width - self.width(&label)) / 2.0, y, label, NoteKind::Index);
        }
        self.label_bands(y);
        for segment in segments {
            let label = regular_line(segment.first.to_string());
            if self.width(&label) <= segment.width {
                self.try_add(segment.left, y, label, NoteKind::Index);
            }
        }
        let label = regular_line(self.content.labels.map_or(words::INDEX, |labels| labels.index_word));
        if !tiles.is_empty() {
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
}
