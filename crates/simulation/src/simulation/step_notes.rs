//! What a step has done and the trace does not keep.

use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::{Command, Contents, Effect, Fields};

/// The notes of the last [reporting](super::World::step_reporting) step.
#[derive(Clone, Default)]
pub(crate) struct StepNotes {
    /// The rules that the handler has reported. It is `None` outside a reporting step.
    pub(super) applied: Option<Vec<AppliedRule>>,
    /// The effects that the handler has asked for.
    pub effects: Vec<Effect>,
    /// The ids and contents of the [sent messages](super::World::sent_contents).
    pub(super) sent_contents: Vec<(u32, Contents)>,
    /// For each of these messages: the event of its handler, its fields and its face.
    pub sent: Vec<(u32, Fields, u8)>,
    /// For each write that has become durable, the event of its handler.
    pub durable: Vec<u32>,
    /// The command that a client has sent.
    pub request: Option<Command>,
    /// The commands whose clients have got their answers.
    pub answered: Vec<Command>,
}

impl StepNotes {
    /// Forgets the last step, and starts to take notes.
    pub(super) fn start(&mut self) {
        let mut sent_contents = std::mem::take(&mut self.sent_contents);
        sent_contents.clear();
        *self = StepNotes { applied: Some(Vec::new()), sent_contents, ..StepNotes::default() };
    }

    /// Stops taking notes, and returns the rules that were reported.
    pub(super) fn finish(&mut self) -> Option<Vec<AppliedRule>> {
        self.applied.take()
    }

    /// Returns whether a reporting step is under way.
    pub(super) fn is_active(&self) -> bool {
        self.applied.is_some()
    }

    pub(super) fn note_durable(&mut self, handler: u32) {
        if self.is_active() {
            self.durable.push(handler);
        }
    }

    pub(super) fn note_answered(&mut self, command: Command) {
        if self.is_active() {
            self.answered.push(command);
        }
    }
}
