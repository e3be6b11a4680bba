//! The state of the workbench.

use super::editor::Editor;
use super::summary::Summary;
use super::task::Task;
use std::rc::Rc;

/// The code and its tests.
#[derive(Clone)]
pub struct Workbench {
    pub editor: Editor,
    pub task: Rc<Task>,
    /// What the editor holds.
    pub code: String,
    /// The link or the scenario file whose program the editor shows. It can be read and copied, but not edited.
    pub guest: Option<String>,
    /// Whether the code may run. That of a link waits for consent.
    pub permitted: bool,
    pub summary: Summary,
    /// The line below the editor, if it is not the usual one.
    pub note: Option<Note>,
    /// The programs of links that the visitor has agreed to run. A reload forgets them.
    pub(super) agreed: Vec<String>,
    /// The draft as this tab last read or wrote it.
    pub(super) known: Option<String>,
    /// The key of the exercise whose code the editor holds, and whether it is read-only.
    pub(super) document: Option<(String, bool)>,
    pub(super) tests: Tests,
}

/// A line below the editor.
#[derive(Clone)]
pub enum Note {
    Text(String),
    /// This draft has just been replaced.
    Replaced(String),
}

impl Workbench {
    /// Returns whether the editor holds this code. It has only one kind of line break.
    pub fn shows(&self, code: &str) -> bool {
        code.replace("\r\n", "\n").replace('\r', "\n") == self.code
    }
}

/// What the tests of one program or draft have shown so far.
#[derive(Clone, Default)]
pub struct Tests {
    /// Counts what was begun. A trial ends as soon as it is not the newest.
    pub(super) begun: u32,
    /// Whether the next *Run* repeats the nodes, network and faults on the stage.
    pub(super) repeats: bool,
    /// Whether the head has told a failure since the code was loaded. A failure is told once.
    pub(super) told: bool,
    /// The link to the last failing run of a link's program. That of a draft is stored.
    pub(super) failing: Option<String>,
}

impl Tests {
    /// Returns the tests of another program.
    pub fn fresh(&self) -> Tests {
        Tests { begun: self.begun, ..Tests::default() }
    }
}
