//! The words between the rows. Above each side of the network is a band with its wall, its note and the label of its commit
//! line. A band keeps its height while the commit line moves.

use super::content::{Content, NAMED};
use super::faces;
use super::row::Row;
use super::sizes::{Room, Sizes, WorkPlace};
use crate::geometry::{Point, Rect};
use crate::protocols::logs::{Holders, Line, Look};
use crate::protocols::picture::Picture;
use crate::stage::evidence::Fact;
use crate::stage::words;
use crate::state::sides::SideNote;
use crate::text::{self, LINE};
use consensus_engine::protocol::Problem;

/// The width of one dot of a tally with its gap, as a multiple of the font's size.
const DOT: f64 = 1.3;
/// The most dots of a tally.
const DOTS: usize = 5;
/// The gap between the commit line and its words, px.
const BESIDE: f64 = 10.0;

/// What a note tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NoteKind {
    /// How many nodes of a side take part. Where they are too few, dots count them: how many it has, and how many it needs.
    Side(Option<(usize, usize)>),
    /// The words on a wall.
    Wall,
    /// What is to the left of the commit line.
    Committed,
    /// What the entries to the right of it wait for, and whether their side cannot commit them.
    Waits(bool),
    /// The index of a column, or the word for it.
    Index,
    /// The nodes that a node still reaches.
    Reaches,
    /// What one of two nodes that disagree has committed.
    Said,
}

/// Words with their place. Each line has a bold part and a regular one.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Note {
    pub area: Rect,
    pub lines: Vec<(String, String)>,
    pub kind: NoteKind,
}

/// The line after the last committed entry of a side.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct CommitLine {
    pub area: Rect,
    /// Whether the side can commit nothing.
    pub stands_still: bool,
    /// The number of columns before it.
    #[doc(hidden)]
    pub after: usize,
    /// The side whose label stands at its upper end. A side has further lines below if the faces of a liar commit by themselves.
    #[doc(hidden)]
    pub labelled: Option<usize>,
}

/// The bands of one board.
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

    /// Returns the height of a line of words.
    fn line(&self) -> f64 {
        (self.room.font * if self.room.unit() > 1.0 { LINE } else { 1.5 }).ceil()
    }

    fn has_commit_lines(&self) -> bool {
        let content = self.content;
        content.problem == Problem::Replication
            && *content.picture == Picture::Lists
            // Without a leader, a log holds only committed commands, and the open work has the line.
            && !(content.work.is_some() && content.cluster.has_no_roles())
            && content.disagreement().is_none()
    }

    /// Returns the note of a side. Notes on what single nodes reach take its place. Below a wall, it keeps out of the gutter
    /// where it can, because the ways of lost messages lead to the wall.
    fn side_note(&self, side: usize, y: f64) -> Option<Note> {
        let (content, font) = (self.content, self.room.font);
        let left = if side > 0 { Sizes::of(content, self.room, 0.0).gutter } else { 0.0 };
        let (cluster, side) = (content.cluster, &content.cluster.sides[side]);
        let torn = side.nodes.iter().any(|node| cluster.nodes[node.index()].reaches.is_some());
        let is_shown = !torn && !content.unrolled && content.disagreement().is_none();
        let note = if is_shown { SideNote::of(cluster, side, content.problem)? } else { return None };
        let (title, rest) = note.label(cluster);
        let line = (if cluster.divided() { format!("{title}:") } else { title }, format!(" {rest}"));
        let words = self.width(&line);
        let tally = note.need.filter(|need| note.have < *need && *need <= DOTS);
        let tally = tally.filter(|need| words + *need as f64 * DOT * font <= self.room.width);
        let width = words + tally.unwrap_or(0) as f64 * DOT * font;
        let kind = NoteKind::Side(tally.map(|need| (note.have, need)));
        let area = Rect::new(left.min(self.room.width - width), y, width, self.line());
        (width <= self.room.width).then(|| Note { area, lines: vec![line], kind })
    }

    fn width(&self, (bold, regular): &(String, String)) -> f64 {
        text::width(bold, self.room.font, true) + text::width(regular, self.room.font, false)
    }

    /// Returns the heights of the parts of a band: the wall, the side's note, the commit line's label, and the columns' heads.
    fn parts(&self, side: usize) -> [f64; 4] {
        let (content, line) = (self.content, self.line());
        let labelled = self.has_commit_lines() && !content.unrolled;
        // The note shares a line with the label if it ends before the label can begin.
        let leftmost =
            Sizes::of(content, self.room, 0.0).list() - text::width(words::CONFIRMED.0, self.room.font, true);
        let own_line =
            self.side_note(side, 0.0).is_some_and(|note| !labelled || note.area.right() + 3.0 * BESIDE > leftmost);
        let named =
            content.cluster.nodes.len() > NAMED && matches!(content.picture, Picture::Lists | Picture::Orders(_));
        let headed =
            side == 0 && !content.unrolled && (named || content.shows_indexes() || self.work_title().is_some());
        [side > 0, own_line, labelled, headed].map(|shown| if shown { line } else { 0.0 })
    }

    /// Returns the title of the open work, if that has a column of its own.
    fn work_title(&self) -> Option<&'static str> {
        let has_column = WorkPlace::of(self.content, self.room) == Some(WorkPlace::End);
        self.content.open_work().filter(|_| has_column).map(|work| work.title)
    }

    pub fn height(&self, side: usize) -> f64 {
        self.parts(side).iter().sum()
    }

    /// Adds a note of one line if it lies on the stage and keeps off the other notes. Returns whether it does.
    fn add(&mut self, x: f64, y: f64, line: (String, String), kind: NoteKind) -> bool {
        let area = Rect::new(x, y, self.width(&line), self.line());
        let spaced = Rect::new(x - 4.0, y, area.width + 8.0, area.height);
        let free =
            x >= 0.0 && area.right() <= self.room.width && !self.notes.iter().any(|note| note.area.meets(spaced));
        self.notes.extend(free.then(|| Note { area, lines: vec![line], kind }));
        free
    }

    /// Places the band that begins at the height `top`, above these rows.
    pub fn place(&mut self, side: usize, top: f64, rows: &mut [Row], sizes: &Sizes) {
        let ([wall, note, label, _], font) = (self.parts(side), self.room.font);
        if side > 0 {
            self.walls.push(Rect::new(0.0, top, self.room.width, wall));
            let x = self.room.width - text::width(words::NO_MESSAGE_PASSES, font, true);
            self.add(x, top, (words::NO_MESSAGE_PASSES.to_owned(), String::new()), NoteKind::Wall);
        }
        self.notes.extend(self.side_note(side, top + wall));
        let y = top + wall + note;
        if self.has_commit_lines()
            && let Some(line) = self.content.logs.lines.get(side)
        {
            for (index, (own, after)) in faces::commit_lines(self.content, rows, line.after).into_iter().enumerate() {
                let x = match after {
                    0 => sizes.list() - sizes.gap / 2.0,
                    after => self.column(after - 1, sizes) + sizes.column + sizes.gap / 2.0,
                };
                let (x, width) = (x.min(self.room.width - 3.0), if line.stands_still { 5.0 } else { 3.0 });
                let top = if index == 0 { y } else { own[0].area.y };
                let area = Rect::new(x - width / 2.0, top, width, own[own.len() - 1].area.bottom() - top);
                let labelled = (index == 0).then_some(side);
                self.commit_lines.push(CommitLine { area, stands_still: line.stands_still, after, labelled });
                if label > 0.0 && index == 0 {
                    let leads = |holders: &&Holders| rows.iter().any(|row| row.node == holders.leader);
                    let holders = self.content.logs.holders.iter().find(leads);
                    self.label_line(&Line { after, ..line.clone() }, holders, Point { x, y }, sizes);
                }
            }
        }
        if let (0, Some(title)) = (side, self.work_title()) {
            let x = self.room.width - sizes.work + BESIDE;
            self.add(x, y + label, (title.to_owned(), String::new()), NoteKind::Index);
        }
        if side == 0 && self.content.shows_indexes() {
            self.number_columns(y + label, sizes);
        }
        for row in rows.iter_mut().filter(|row| row.face == 0 && !self.content.unrolled) {
            self.note_reach(row, sizes);
        }
    }

    /// Returns the left edge of a column.
    fn column(&self, column: usize, sizes: &Sizes) -> f64 {
        let skips = (0..=column).filter(|own| self.content.logs.skips_before(*own)).count();
        sizes.list() + column as f64 * (sizes.column + sizes.gap) + skips as f64 * sizes.skip
    }

    /// Places the words on both sides of a commit line, whose upper end is `at`.
    fn label_line(&mut self, line: &Line, holders: Option<&Holders>, at: Point, sizes: &Sizes) {
        let (committed, extent) = (words::CONFIRMED.0, words::committed_extent(line, self.content.logs));
        let mut left = at.x;
        for rest in [format!(" {extent}"), String::new()] {
            let label = (committed.to_owned(), rest);
            let x = at.x - BESIDE - self.width(&label);
            // The ways of the messages need the gutter.
            let is_clear = x >= sizes.gutter || label.1.is_empty();
            if is_clear && self.add(x, at.y, label, NoteKind::Committed) {
                left = x;
                break;
            }
        }
        let Some((waits, alarm)) = words::waits(line, holders, self.content.logs, self.content.cluster) else { return };
        let (label, kind) = ((waits, String::new()), NoteKind::Waits(alarm));
        let with_retries = (label.0.clone(), words::WITH_RETRIES.to_owned());
        if alarm && self.shows_retries() && self.add(at.x + BESIDE, at.y, with_retries, kind) {
            return;
        }
        if !self.add(at.x + BESIDE, at.y, label.clone(), kind) && alarm {
            // This matters more than the place of the line.
            self.notes.retain(|note| note.area.x != left || note.area.y != at.y);
            self.add(at.x - BESIDE - self.width(&label), at.y, label, kind);
        }
    }

    /// Returns whether a log shows an uncommitted command twice, so that it has more waiting entries than commands.
    fn shows_retries(&self) -> bool {
        self.content.logs.lists.iter().any(|list| {
            let waiting =
                || list.cells.iter().flatten().filter(|cell| cell.look == Look::Waiting && !cell.text.is_empty());
            waiting().any(|cell| waiting().any(|other| other.position < cell.position && other.text == cell.text))
        })
    }

    /// Places the index of each column above it.
    fn number_columns(&mut self, y: f64, sizes: &Sizes) {
        for (column, position) in self.content.logs.columns.iter().enumerate() {
            let label = (String::new(), position.to_string());
            self.add(self.column(column, sizes) + (sizes.column - self.width(&label)) / 2.0, y, label, NoteKind::Index);
        }
        let label = (String::new(), words::INDEX.to_owned());
        if !self.content.logs.columns.is_empty() {
            self.add(sizes.list() - BESIDE - self.width(&label), y, label, NoteKind::Index);
        }
    }

    /// Places the note on the nodes that a node reaches, at the left edge, if its inbox and its timer leave room.
    fn note_reach(&mut self, row: &mut Row, sizes: &Sizes) {
        let (content, font) = (self.content, self.room.font);
        let Some(reached) = content.cluster.nodes[row.node.index()].reaches else { return };
        let taken = row.inbox.area().into_iter().chain(row.countdown.as_ref().map(|countdown| countdown.area));
        let room = (taken.map(|area| area.x).fold(sizes.gutter, f64::min) - BESIDE).min(11.0 * font);
        let Some(lines) = text::wrap(&words::reaches(reached), font, false, room) else { return };
        let (width, height) = (text::widest(&lines, font, false), lines.len() as f64 * LINE * font);
        if height <= row.area.height {
            let area = Rect::new(0.0, row.area.middle().y - height / 2.0, width, height);
            let lines = lines.into_iter().map(|line| (String::new(), line)).collect();
            self.notes.push(Note { area, lines, kind: NoteKind::Reaches });
            row.unplaced.retain(|fact| !matches!(fact, Fact::Reaches(_)));
        }
    }

    /// Places what two nodes that disagree have committed. Returns the places of the sign between them and of the broken
    /// guarantee, which stands beside the rows only where `beside` allows it and all its words fit.
    pub fn place_violation(&mut self, rows: &[Row], sizes: &Sizes, beside: bool) -> (Option<Rect>, Option<Rect>) {
        let (Some(broken), Some(_)) = (self.content.broken, self.content.disagreement()) else { return (None, None) };
        let Room { width, font, .. } = self.room;
        let size = (2.6 * font).min(0.8 * sizes.row);
        let x = sizes.list() + sizes.column + BESIDE;
        let above = rows.iter().find(|row| Some(row.node) == self.content.forking_liar()).unwrap_or(&rows[0]);
        let between = Point { x: x + size / 2.0, y: above.area.bottom() };
        let unequal = Some(Rect::around(between, size, size));
        let unequal = unequal.filter(|area| beside && area.right() <= width && rows.len() > 1 && !sizes.compact);
        let mut right = x + size + BESIDE;
        for row in rows {
            let Some((what, more)) = words::confirmed(broken, row.node) else { continue };
            let mut lines = vec![(what, String::new()), (String::new(), more)];
            lines.retain(|line| self.width(line) > 0.0);
            lines.truncate((sizes.row / (LINE * font)) as usize);
            let height = lines.len() as f64 * LINE * font;
            let widest = lines.iter().map(|line| self.width(line)).fold(0.0, f64::max);
            let area = Rect::new(x + size + BESIDE, row.area.middle().y - height / 2.0, widest, height);
            if area.right() <= width && !self.room.is_compact() {
                right = right.max(area.right());
                self.notes.push(Note { area, lines, kind: NoteKind::Said });
            }
        }
        let (left, height) = (right + 3.0 * BESIDE, rows.len() as f64 * sizes.row);
        let lines =
            |words: &str, size: f64, bold: bool| Some(text::wrap(words, size, bold, width - left)?.len() as f64);
        let needed = || {
            let [title, says, source] = words::broken(broken, self.content.faces);
            let large = 1.35 * font;
            let count = lines(&title, large, true)? + lines(&says, large, false)? + lines(&source, font, false)?;
            Some(count * 1.9 * font)
        };
        let fits = beside && width - left >= 18.0 * font && needed().is_some_and(|needed| needed + font <= height);
        (unequal, fits.then(|| Rect::new(left, rows[0].area.y, width - left, height)))
    }
}
