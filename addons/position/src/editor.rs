//! The state of the editor for positions: cluster states that the user enters, such as the Raft logs from an exam.
//!
//! A position can be edited as text or on the board, a grid with one row per node. The editor keeps the two in sync,
//! and holds a separate draft for each kind of position.

use super::board::{self, Row};
use super::choices::{PROMISE_COLUMN, ballot_at, ballot_of_round};
use super::edit::{Edit, Spot};
use super::examples::example;
use crate::{Kind, Mistake, Position, Promised, Reading, Term};

/// The kinds of position, in the order in which the page lists them.
pub const KINDS: [Kind; 3] = [Kind::Raft, Kind::Paxos, Kind::Broadcast];

/// The text entered for one kind of position, and the result of parsing it.
#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    pub text: String,
    /// The last position that parsed successfully.
    pub position: Option<Position>,
    /// The assumptions that the parser made.
    pub assumptions: Vec<String>,
    pub mistake: Option<Mistake>,
    /// The text before each edit on the board. Typing clears this stack.
    undo_stack: Vec<String>,
}

impl Draft {
    /// Returns the possible interpretations of the text if it is ambiguous, and an empty slice otherwise.
    pub fn readings(&self) -> &[Reading] {
        self.mistake.as_ref().map_or(&[], |mistake| &mistake.readings)
    }

    /// Splits the text into the part before the parse error, the offending word, and the rest.
    pub fn around_mistake(&self) -> [&str; 3] {
        let Some(Mistake { line, column, .. }) = &self.mistake else { return [&self.text, "", ""] };
        let line_start: usize = self.text.split_inclusive('\n').take(line.saturating_sub(1)).map(str::len).sum();
        let line_prefix =
            self.text[line_start..].chars().take_while(|character| *character != '\n').take(column.saturating_sub(1));
        let (before, rest) = self.text.split_at(line_start + line_prefix.map(char::len_utf8).sum::<usize>());
        let (word, after) = rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
        [before, word, after]
    }
}

/// The drafts, the active kind of position and the selection on the board.
#[derive(Clone, Debug, PartialEq)]
pub struct Editor {
    drafts: [Draft; 3],
    kind: Kind,
    selection: Option<Spot>,
    /// Why the last edit was rejected.
    edit_error: Option<String>,
    /// Whether the last key typed a term.
    has_typed_term: bool,
}

impl Default for Editor {
    fn default() -> Editor {
        let draft = |kind| {
            let text = example(kind).to_owned();
            Draft {
                position: Position::read(&text).ok(),
                text,
                assumptions: Vec::new(),
                mistake: None,
                undo_stack: Vec::new(),
            }
        };
        Editor { drafts: KINDS.map(draft), kind: Kind::Raft, selection: None, edit_error: None, has_typed_term: false }
    }
}

impl Editor {
    pub fn kind(&self) -> Kind {
        self.kind
    }

    pub fn draft(&self) -> &Draft {
        &self.drafts[self.kind as usize]
    }

    fn draft_mut(&mut self) -> &mut Draft {
        &mut self.drafts[self.kind as usize]
    }

    /// Returns the selected node or cell.
    pub fn spot(&self) -> Option<Spot> {
        self.selection
    }

    /// Returns why the last edit was rejected, if it was.
    pub fn rejection(&self) -> Option<&str> {
        self.edit_error.as_deref()
    }

    /// Returns the position, or `None` if the text does not parse.
    pub fn current(&self) -> Option<&Position> {
        let draft = self.draft();
        if draft.mistake.is_some() { None } else { draft.position.as_ref() }
    }

    /// Returns the text to put in the URL. Uses the standard notation, which names the kind, if the typed text alone
    /// would parse differently.
    pub fn text_for_address(&self) -> String {
        match self.current() {
            Some(position) if Position::read(&self.draft().text).ok().as_ref() != Some(position) => {
                position.to_string()
            }
            _ => self.draft().text.clone(),
        }
    }

    /// Loads a text from a URL. The drafts of the other kinds are kept.
    pub fn open(&mut self, text: &str) {
        if text != self.text_for_address() {
            // The first line of each example is the name of its kind.
            let kind_in_header = || KINDS.into_iter().find(|kind| example(*kind).lines().next() == text.lines().next());
            let parsed_kind = Position::read(text).ok().map(|position| position.kind());
            self.switch(parsed_kind.or_else(kind_in_header).unwrap_or(Kind::Raft));
            self.draft_mut().position = None;
            self.parse(text.to_owned(), None);
        }
        self.select(None);
    }

    pub fn switch(&mut self, kind: Kind) {
        self.kind = kind;
        self.select(None);
    }

    /// Replaces the text with what the user has typed. If it describes another kind of position, switches to that kind.
    pub fn type_text(&mut self, text: String) {
        self.parse(text, Some(self.kind));
    }

    fn parse(&mut self, text: String, expected: Option<Kind>) {
        let (position, assumptions, mistake) = match Reading::of(&text, expected) {
            Ok(reading) => (Some(reading.position), reading.assumptions, None),
            Err(mistake) => (self.draft_mut().position.take(), Vec::new(), Some(mistake)),
        };
        self.switch(position.as_ref().map_or(self.kind, Position::kind));
        *self.draft_mut() = Draft { text, position, assumptions, mistake, undo_stack: Vec::new() };
    }

    /// Replaces an ambiguous text by the standard notation of one of its readings. Undo restores the text.
    pub fn choose_reading(&mut self, reading: &Reading) {
        let ambiguous = self.draft().text.clone();
        self.type_text(reading.position.to_string());
        self.draft_mut().undo_stack.push(ambiguous);
    }

    /// Selects `spot`, clamped to the board. `None` clears the selection.
    pub fn select(&mut self, spot: Option<Spot>) {
        let rows = self.current().map(board::rows).unwrap_or_default();
        self.edit_error = None;
        self.selection = None;
        if let Some(spot) = spot
            && !rows.is_empty()
        {
            let row = spot.row.min(rows.len() - 1);
            let Row { squares, has_room, .. } = &rows[row];
            let column_count = squares.len() + usize::from(*has_room);
            self.selection = Some(Spot { row, column: spot.column.map(|column| column.min(column_count - 1)) });
        }
    }

    /// Applies `edit` at the selection, and regenerates the text. Does nothing while the text has a parse error.
    pub fn edit(&mut self, edit: &Edit) {
        let Some(position) = self.current() else { return };
        match edit.apply(position, self.selection.unwrap_or(Spot { row: 0, column: None })) {
            Ok(changed) if changed == *position => {}
            Ok(changed) => {
                let draft = self.draft_mut();
                draft.undo_stack.push(std::mem::replace(&mut draft.text, changed.to_string()));
                draft.position = Some(changed);
                draft.assumptions.clear();
                self.select(match edit {
                    // `select` clamps this to the last row, which is the new one.
                    Edit::AddNode => Some(Spot { row: usize::MAX, column: Some(0) }),
                    Edit::Clear => Some(Spot { row: 0, column: Some(0) }),
                    _ => self.selection,
                });
            }
            Err(error) => self.edit_error = Some(error.to_string()),
        }
    }

    pub fn can_undo(&self) -> bool {
        !self.draft().undo_stack.is_empty()
    }

    /// Reverts the last edit on the board.
    pub fn undo(&mut self) {
        let mut undo_stack = std::mem::take(&mut self.draft_mut().undo_stack);
        if let Some(text) = undo_stack.pop() {
            self.type_text(text);
            self.draft_mut().undo_stack = undo_stack;
        }
    }

    /// Handles a key press on the board. `key` is a `KeyboardEvent.key` value. Returns whether the key was handled.
    ///
    /// Raft logs are typed like text: "1 1 2" enters three terms, advancing after each. In Paxos, a digit sets the
    /// ballot of the selected cell, and the selection stays.
    pub fn press(&mut self, key: &str) -> bool {
        let Some(Spot { row, column }) = self.selection else { return false };
        let follows_term = std::mem::take(&mut self.has_typed_term);
        let left = Spot { row, column: column.and_then(|column| column.checked_sub(1)) };
        let right = Spot { row, column: Some(column.map_or(0, |column| column + 1)) };
        let is_raft = self.kind == Kind::Raft;
        let number = self.selected_number();
        match (key, column) {
            ("ArrowUp", _) => self.select(Some(Spot { row: row.saturating_sub(1), column })),
            ("ArrowDown", _) => self.select(Some(Spot { row: row + 1, column })),
            ("ArrowLeft", _) => self.select(Some(left)),
            ("ArrowRight", _) => self.select(Some(right)),
            ("?", _) => self.edit(&Edit::ToggleUnknown),
            (_, None) => return false,
            // Ignore separators between terms. A space would otherwise activate the button that adds an entry.
            (" " | ",", _) if follows_term => {}
            ("+", _) => self.set_number(number.map_or(1, |number| number.saturating_add(1))),
            ("-", _) => {
                if let Some(number @ 2..) = number {
                    self.set_number(number - 1);
                }
            }
            ("_", _) => self.edit(&Edit::Hole),
            ("Backspace" | "Delete", Some(PROMISE_COLUMN)) if !is_raft => self.edit(&Edit::Promise(Promised::Nothing)),
            ("Backspace" | "Delete", _) if !is_raft => self.edit(&Edit::Accept(None)),
            ("Backspace", Some(1..)) if self.is_past_log() => {
                self.select(Some(left));
                self.edit(&Edit::RemoveEntry);
            }
            ("Backspace" | "Delete", _) => self.edit(&Edit::RemoveEntry),
            _ => {
                let Ok(digit @ 1..=9) = key.parse() else { return false };
                self.set_number(digit);
                if is_raft && self.edit_error.is_none() {
                    self.select(Some(right));
                    self.has_typed_term = true;
                }
            }
        }
        true
    }

    /// Returns whether the empty slot after a log's last entry is selected.
    fn is_past_log(&self) -> bool {
        let (Some(position), Some(Spot { row, column })) = (self.current(), self.selection) else { return false };
        column == Some(board::rows(position)[row].squares.len())
    }

    /// Returns the term or the round in the selected cell.
    fn selected_number(&self) -> Option<u32> {
        let (row, column) = (self.selection?.row, self.selection?.column?);
        match self.current()? {
            Position::Raft(logs) => Some(logs.nodes[row].log.as_ref()?.get(column)?.as_ref()?.term.into()),
            Position::Paxos(acceptors) => Some(ballot_at(acceptors, row, column)?.round),
            Position::Broadcast(_) => None,
        }
    }

    fn set_number(&mut self, number: u32) {
        let edit = match (self.current(), self.selection.and_then(|selection| selection.column)) {
            (Some(Position::Paxos(acceptors)), Some(PROMISE_COLUMN)) => {
                Edit::Promise(Promised::Ballot(ballot_of_round(acceptors, number)))
            }
            (Some(Position::Paxos(acceptors)), _) => Edit::Accept(Some(ballot_of_round(acceptors, number))),
            _ => Edit::Term(number.try_into().unwrap_or(Term::MAX)),
        };
        self.edit(&edit);
    }
}
