//! The state of the *workbench*, the screen on which a visitor writes a protocol in JavaScript and tests it.
//!
//! The editor holds either the visitor's own *draft*, or a read-only *guest* program that someone has shared.

use super::editor::Editor;
use super::summary::Summary;
use super::task::Task;
use std::rc::Rc;

/// The open task, the code in the editor, and its test results.
#[derive(Clone)]
pub(crate) struct Workbench {
    pub editor: Editor,
    pub task: Rc<Task>,
    /// The current text of the editor.
    pub code: String,
    /// The link or scenario file that contains the guest program. `None` while the editor holds the draft.
    pub guest: Option<String>,
    /// Whether the code may run. A guest program needs the visitor's consent first.
    pub permitted: bool,
    pub summary: Summary,
    /// The status line below the editor, or `None` for the default text.
    pub note: Option<Note>,
    /// The guest programs that the visitor has agreed to run. They are forgotten on reload.
    pub(super) approved_programs: Vec<String>,
    pub(super) document: Option<Document>,
    pub(super) tests: TestState,
}

/// Identifies the document that is open in the editor.
#[derive(Clone, PartialEq)]
pub(super) struct Document {
    pub task_key: String,
    pub read_only: bool,
}

/// Whether code that is loaded into the editor may run without asking.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Trust {
    Trusted,
    /// The code runs at once only if the visitor has run or approved it before.
    Untrusted,
}

/// A status line below the editor.
#[derive(Clone)]
pub(crate) enum Note {
    Text(String),
    /// The draft has just been replaced. Holds the previous code, so that the visitor can restore it.
    Replaced(String),
}

impl Workbench {
    pub(super) fn new(editor: Editor) -> Workbench {
        Workbench {
            editor,
            task: Rc::default(),
            code: String::new(),
            guest: None,
            permitted: false,
            summary: Summary::default(),
            note: None,
            approved_programs: Vec::new(),
            document: None,
            tests: TestState::default(),
        }
    }

    /// Returns whether the visitor has agreed to run exactly this code.
    pub(super) fn has_consent_for(&self, code: &str) -> bool {
        self.approved_programs.iter().any(|approved| approved == code)
    }

    /// Returns whether the editor holds `code`, ignoring line endings, which the editor normalizes.
    pub(crate) fn shows(&self, code: &str) -> bool {
        code.replace("\r\n", "\n").replace('\r', "\n") == self.code
    }
}

/// The state of testing for the program in the editor.
#[derive(Clone, Default)]
pub(crate) struct TestState {
    /// Incremented to cancel the running test, which stops as soon as it sees a different value.
    pub(super) generation: u32,
    /// Whether the Run button reuses the nodes, network and faults of the current run.
    pub(super) reuse_scenario: bool,
    /// Whether a failure has been reported since the code was loaded, so that it is reported only once.
    pub(super) failure_reported: bool,
    /// The link to a guest program's last failing run. For a draft, that link is in the browser's storage.
    pub(super) failing: Option<String>,
}

impl TestState {
    /// Returns the initial state for another program. It keeps the generation, so cancelled tests stay cancelled.
    pub(crate) fn fresh(&self) -> TestState {
        TestState { generation: self.generation, ..TestState::default() }
    }
}
