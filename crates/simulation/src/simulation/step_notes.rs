//! Collects details of one simulation step that are too costly to keep for a whole run. The `Tracer` reads them to
//! annotate each event.

use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::{Command, Contents, Effect, Fields};

/// What the tracer needs to know about a sent message, besides its contents.
#[derive(Clone)]
pub(crate) struct SendDetails {
    /// The event whose handler sent the message.
    pub handler: u32,
    pub fields: Fields,
    /// Which of a Byzantine sender's two copies of the protocol sent it, 0 or 1.
    pub twin: u8,
}

/// The details of the last call of [`World::step_reporting`](super::World::step_reporting).
#[derive(Clone, Default)]
pub(crate) struct StepNotes {
    /// The pseudocode rules that the handler applied, or `None` while nothing is being collected.
    pub(super) applied: Option<Vec<AppliedRule>>,
    /// The effects that the handler has asked for.
    pub effects: Vec<Effect>,
    /// The ids and contents of the [sent messages](super::World::sent_contents).
    pub(super) sent_contents: Vec<(u32, Contents)>,
    /// The details of each message in `sent_contents`.
    pub sent: Vec<SendDetails>,
    /// For each write that became durable, the event whose handler requested it.
    pub durable: Vec<u32>,
    /// The command that a client has sent.
    pub request: Option<Command>,
    /// The commands whose clients received a reply.
    pub answered: Vec<Command>,
}

impl StepNotes {
    /// Clears the previous step's details and starts collecting.
    pub(super) fn start(&mut self) {
        let mut sent_contents = std::mem::take(&mut self.sent_contents);
        sent_contents.clear();
        *self = StepNotes { applied: Some(Vec::new()), sent_contents, ..StepNotes::default() };
    }

    /// Stops collecting, and returns the rules that the handler applied.
    pub(super) fn finish(&mut self) -> Option<Vec<AppliedRule>> {
        self.applied.take()
    }

    /// Returns whether details are being collected.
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
