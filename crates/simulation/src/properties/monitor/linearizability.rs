//! Checks during a run that the replies to clients are linearizable (Herlihy and Wing 1990).
//!
//! The fast path uses the log as a *witness*: a candidate linearization in which each operation takes effect at its
//! first log position. The witness is valid as long as:
//!
//! - every acknowledged operation is in the log,
//! - every reply equals that of a reference state machine at that position, and
//! - every operation comes after the highest position that had been acknowledged when it was invoked.
//!
//! A read that a leader answers without the log takes effect at the first position, from that highest acknowledged one
//! onwards, at which its register held the returned value.
//!
//! An invalid witness does not prove a violation: nodes that disagree about the log may still have given consistent
//! replies. The monitor then switches to an exact search of the client history ([`OnlineSearch`]). If that search gives
//! up, the property is inconclusive.

use super::findings::Findings;
use crate::properties::linearizable::online::{Answer, OnlineSearch};
use crate::properties::name::Name;
use crate::properties::observation::{Action, Operation, Reply};
use crate::properties::reference_machine::{ReferenceMachine, agrees};
use crate::properties::run_history::operations::OperationRecord;
use crate::properties::sentence::{Part, Sentence, say};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::ClientId;
use std::sync::Arc;

/// One line of the clients' history.
#[derive(Clone, Copy, Debug)]
enum ClientEvent {
    Invoked { id: u32, operation: Operation },
    Returned { id: u32, client: ClientId, operation: Operation, reply: Reply },
}

/// The clients' history and its witness.
#[derive(Clone, Debug, Default)]
pub(crate) struct LinearizabilityMonitor {
    history: PersistentVec<ClientEvent>,
    machine: ReferenceMachine,
    /// The highest position of an acknowledged operation.
    max_acknowledged: u64,
    /// The search, once the witness has failed.
    search: Option<Arc<OnlineSearch>>,
}

impl LinearizabilityMonitor {
    /// Records the invocation of operation `id`.
    pub(crate) fn invoked(&mut self, record: &mut OperationRecord, id: u32, operation: Operation) {
        if record.operation.is_some() {
            return;
        }
        record.operation = Some(operation);
        record.acknowledged_before = self.max_acknowledged;
        self.history.push(ClientEvent::Invoked { id, operation });
        if let Some(search) = &mut self.search {
            Arc::make_mut(search).invoked(id, operation);
        }
    }

    /// Applies an operation that has just received its log position to the reference state machine.
    pub(crate) fn ordered(&mut self, findings: &mut Findings, record: &mut OperationRecord) {
        let Some(operation) = record.operation else { return };
        record.reply = Some(self.machine.apply(record.position, operation));
        if record.position <= record.acknowledged_before && self.search.is_none() {
            self.start_search(findings);
        }
    }

    /// Records and checks the reply to operation `id`.
    pub(crate) fn returned(&mut self, findings: &mut Findings, record: &OperationRecord, id: u32, reply: Reply) {
        let Some(operation) = record.operation else { return };
        self.history.push(ClientEvent::Returned { id, client: record.client, operation, reply });
        if let Some(search) = &mut self.search {
            let answer = Arc::make_mut(search).returned(id, operation, reply);
            self.report_answer(findings, answer);
        } else if let Some(position) = self.witness_position(record, operation, reply) {
            self.max_acknowledged = self.max_acknowledged.max(position);
        } else {
            self.start_search(findings);
        }
    }

    /// Returns the position of the log that explains the reply, if there is one.
    fn witness_position(&self, record: &OperationRecord, operation: Operation, reply: Reply) -> Option<u64> {
        match (operation.action, reply) {
            _ if record.reply.is_some_and(|expected| agrees(reply, expected)) => Some(record.position),
            (Action::Read, Reply::Read(seen)) => {
                self.machine.first_position_holding(operation.key, seen, record.acknowledged_before)
            }
            _ => None,
        }
    }

    /// Switches from the witness to the exact search, and replays the history so far into it.
    fn start_search(&mut self, findings: &mut Findings) {
        let mut search = OnlineSearch::default();
        for event in self.history.iter() {
            match *event {
                ClientEvent::Invoked { id, operation } => search.invoked(id, operation),
                ClientEvent::Returned { id, operation, reply, .. } => {
                    self.report_answer(findings, search.returned(id, operation, reply));
                }
            }
        }
        self.search = Some(Arc::new(search));
    }

    /// Passes an answer of the search on to the findings.
    fn report_answer(&self, findings: &mut Findings, answer: Answer) {
        match answer {
            Answer::Explained => {}
            Answer::Unsettled => {
                let why = say!(
                    "the search for an order of the operations reached its bound at {}, so the history may or may not be \
                     linearizable",
                    Part::Time(findings.now.at)
                );
                findings.give_up(Name::Linearizability, why);
            }
            Answer::Refuted(refuted_id) => {
                let why = self.history.iter().rev().find_map(|event| match *event {
                    ClientEvent::Returned { id, client, operation, reply } if id == refuted_id => {
                        Some(describe_violation(client, operation, reply))
                    }
                    _ => None,
                });
                findings.report(Name::Linearizability, why.expect("a refuted operation has returned"));
            }
        }
    }
}

/// Describes a reply that cannot be linearized: "client 2 read b (key k), which no order of the operations explains".
fn describe_violation(client: ClientId, operation: Operation, reply: Reply) -> Sentence {
    let client = Part::Client(client);
    let value = |value| Part::Value(Some(value));
    let description = match (operation.action, reply) {
        (Action::Read, Reply::Read(seen)) => say!("{} read {}", client, Part::Value(seen)),
        (Action::Read, _) => say!("{} read", client),
        (Action::Write(new), _) => say!("{} wrote {}", client, value(new)),
        (Action::Append(new), Reply::Length(length)) => {
            say!("{} appended {} as number {}", client, value(new), length)
        }
        (Action::Append(new), _) => say!("{} appended {}", client, value(new)),
        (Action::Cas(old, new), Reply::Swapped(false)) => {
            say!("{} failed to swap {} for {}", client, Part::Value(old), value(new))
        }
        (Action::Cas(old, new), _) => say!("{} swapped {} for {}", client, Part::Value(old), value(new)),
    };
    let description = operation.key.map_or(description.clone(), |key| description.then(&say!(" (key {})", value(key))));
    description.then(&say!(", which no order of the operations explains"))
}
