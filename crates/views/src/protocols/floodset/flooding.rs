//! Reconstructs from a FloodSet node's recorded states which values it learned, in which round and from whom.
//!
//! In each round of FloodSet, every node sends the set `W` of the values that it knows to all others.

use crate::protocols::past::NodeState;
use consensus_protocols::protocol::{NodeId, Value};
use consensus_simulation::simulation::{Event, EventKind};

/// The variables of a node that are recorded, by their names in the protocol.
pub(crate) const VARIABLES: [&str; 5] = ["proposal", "instance", "round", "W", "decided"];
// Indexes into `VARIABLES`.
const PROPOSAL: usize = 0;
const INSTANCE: usize = 1;
const ROUND: usize = 2;
const KNOWN: usize = 3;
pub(crate) const DECIDED: usize = 4;

/// The value of `Event::aux` that marks a `Start` event as a restart.
const RESTART: u8 = 1;

/// When and from whom a node learned a value.
#[derive(Clone, Copy)]
pub(super) struct Learned {
    pub value: Value,
    /// The node's round; 0 for its own value, and for one that arrived before round 1.
    pub round: u64,
    /// The sender; `None` for its own value.
    pub from: Option<NodeId>,
}

/// The history of one node in its latest instance of the protocol.
#[derive(Clone, Default)]
pub(super) struct Flooding {
    /// The instance number. A node starts a new instance if its set is still empty after the last round.
    pub instance: u64,
    /// The event in which it began each round, from round 1 on.
    pub round_starts: Vec<u32>,
    pub learned: Vec<Learned>,
    pub proposal: Option<Value>,
    pub decided: bool,
    /// Whether it has crashed. It takes no part after a restart.
    pub crashed: bool,
    /// Whether it passes on the values of other nodes, as the correct protocol does.
    pub relays: bool,
}

impl Flooding {
    pub(crate) fn learned(&self, value: Value) -> Option<Learned> {
        self.learned.iter().copied().find(|learned| learned.value == value)
    }

    pub(crate) fn rounds_begun(&self) -> u64 {
        self.round_starts.len() as u64
    }

    /// Returns the number of completed rounds. The latest round is in progress until the node decides.
    pub(crate) fn rounds_ended(&self) -> u64 {
        if self.decided { self.rounds_begun() } else { self.rounds_begun().saturating_sub(1) }
    }

    /// Updates the history with the node's next state, which `event` produced.
    pub(super) fn record(&mut self, state: &NodeState, event: &Event) {
        self.crashed |= event.kind == EventKind::Start && event.aux == RESTART;
        if self.crashed {
            return;
        }
        if state.number(INSTANCE) > self.instance {
            *self = Flooding { instance: state.number(INSTANCE), relays: self.relays, ..Flooding::default() };
        }
        let from = (event.kind == EventKind::Arrive).then_some(event.peer);
        for &value in state.datum(KNOWN).values() {
            if self.learned(value).is_none() {
                self.learned.push(Learned { value, round: self.rounds_begun(), from });
            }
        }
        if state.number(ROUND) > self.rounds_begun() {
            self.round_starts.push(state.event);
        }
        self.proposal = state.datum(PROPOSAL).value();
        self.decided = state.datum(DECIDED).value().is_some();
    }

    /// Returns whether its set has `value` at the end of `round`, or by now if the round is not over.
    pub(crate) fn knows(&self, value: Value, round: u64) -> bool {
        self.learned(value).is_some_and(|learned| learned.round <= round) || self.pending_proposal() == Some(value)
    }

    /// Returns the value that it will add to its set when round 1 begins.
    pub(crate) fn pending_proposal(&self) -> Option<Value> {
        if self.round_starts.is_empty() { self.proposal } else { None }
    }
}
