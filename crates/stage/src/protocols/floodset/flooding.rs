//! FloodSet: what one node has learned in which round.

use crate::protocols::past::NodeState;
use consensus_engine::protocol::{NodeId, Value};
use consensus_engine::simulation::{Event, EventKind};

/// The variables of a node that are recorded, by their names in the protocol.
pub const VARIABLES: [&str; 5] = ["proposal", "instance", "round", "W", "decided"];
const PROPOSAL: usize = 0;
const INSTANCE: usize = 1;
const ROUND: usize = 2;
const KNOWN: usize = 3;
pub const DECIDED: usize = 4;

/// How a value came into a node's set.
#[derive(Clone, Copy)]
pub(super) struct Learned {
    pub value: Value,
    /// The node's round; 0 for its own value, and for one that arrived before round 1.
    pub round: u64,
    /// The sender; `None` for its own value.
    pub from: Option<NodeId>,
}

/// One node's last run of the rounds.
#[derive(Clone, Default)]
pub(super) struct Flooding {
    pub instance: u64,
    /// The event in which it began each round, from round 1 on.
    pub rounds: Vec<u32>,
    pub learned: Vec<Learned>,
    pub proposal: Option<Value>,
    pub decided: bool,
    /// Whether it has crashed. It takes no part after a restart.
    pub crashed: bool,
    /// Whether it passes on the values of other nodes, as the correct protocol does.
    pub relays: bool,
}

impl Flooding {
    pub fn learned(&self, value: Value) -> Option<Learned> {
        self.learned.iter().copied().find(|learned| learned.value == value)
    }

    pub fn began(&self) -> u64 {
        self.rounds.len() as u64
    }

    /// Returns the number of rounds that it has ended.
    pub fn ended(&self) -> u64 {
        self.began().saturating_sub(u64::from(!self.decided))
    }

    /// Adds a state of the node, and the event that led to it.
    pub fn read(&mut self, state: &NodeState, event: &Event) {
        self.crashed |= event.kind == EventKind::Start && event.aux == 1;
        if self.crashed {
            return;
        }
        if state.number(INSTANCE) > self.instance {
            *self = Flooding { instance: state.number(INSTANCE), relays: self.relays, ..Flooding::default() };
        }
        let from = (event.kind == EventKind::Arrive).then_some(event.peer);
        for &value in state.datum(KNOWN).values() {
            if self.learned(value).is_none() {
                self.learned.push(Learned { value, round: self.began(), from });
            }
        }
        if state.number(ROUND) > self.began() {
            self.rounds.push(state.event);
        }
        self.proposal = state.datum(PROPOSAL).value();
        self.decided = state.datum(DECIDED).value().is_some();
    }

    /// Returns whether its set has `value` at the end of `round`, or by now if the round is not over.
    pub fn knows(&self, value: Value, round: u64) -> bool {
        self.learned(value).is_some_and(|learned| learned.round <= round) || self.waiting() == Some(value)
    }

    /// Returns the value that it will add to its set when round 1 begins.
    pub fn waiting(&self) -> Option<Value> {
        if self.rounds.is_empty() { self.proposal } else { None }
    }
}
