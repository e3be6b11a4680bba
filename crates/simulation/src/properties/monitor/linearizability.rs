//! Linearizability of what clients observed (Herlihy and Wing 1990), with the order of the log as its witness.
//!
//! The log suggests a linearization: every operation takes effect at its first position. It is one if each acknowledged
//! operation has a position, each reply is that of a reference state machine there, and no operation stands before one
//! that was acknowledged before it began. The last condition is one comparison with the highest acknowledged position
//! at its beginning. A read that a leader answers without the log takes effect after the first position from there on at
//! which its register held the value. As long as all this holds, the history is linearizable.
//!
//! A witness that fails proves nothing yet: nodes that disagree about the log may still have given their clients
//! answers that fit together. From then on the history itself is searched ([`OnlineSearch`]), so that `violated` is
//! exact. If that search gives up, the property is inconclusive.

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
pub struct LinearizabilityMonitor {
    history: PersistentVec<ClientEvent>,
    machine: ReferenceMachine,
    /// The highest position of an acknowledged operation.
    acknowledged: u64,
    /// The search, once the witness has failed.
    search: Option<Arc<OnlineSearch>>,
}

impl LinearizabilityMonitor {
    /// The operation `id` begins.
    pub fn invoked(&mut self, record: &mut OperationRecord, id: u32, operation: Operation) {
        if record.operation.is_some() {
            return;
        }
        record.operation = Some(operation);
        record.floor = self.acknowledged;
        self.history.push(ClientEvent::Invoked { id, operation });
        if let Some(search) = &mut self.search {
            Arc::make_mut(search).invoked(id, operation);
        }
    }

    /// The operation gets its position in the order.
    pub fn ordered(&mut self, findings: &mut Findings, record: &mut OperationRecord) {
        let Some(operation) = record.operation else { return };
        record.reply = Some(self.machine.apply(record.position, operation));
        if record.position <= record.floor && self.search.is_none() {
            self.start_search(findings);
        }
    }

    /// The client receives the reply to the operation `id`.
    pub fn returned(&mut self, findings: &mut Findings, record: &OperationRecord, id: u32, reply: Reply) {
        let Some(operation) = record.operation else { return };
        self.history.push(ClientEvent::Returned { id, client: record.client, operation, reply });
        if let Some(search) = &mut self.search {
            let answer = Arc::make_mut(search).returned(id, operation, reply);
            self.record(findings, answer);
        } else if let Some(position) = self.witnessed(record, operation, reply) {
            self.acknowledged = self.acknowledged.max(position);
        } else {
            self.start_search(findings);
        }
    }

    /// Returns the position of the log that explains the reply, if there is one.
    fn witnessed(&self, record: &OperationRecord, operation: Operation, reply: Reply) -> Option<u64> {
        match (operation.action, reply) {
            _ if record.reply.is_some_and(|expected| agrees(reply, expected)) => Some(record.position),
            (Action::Read, Reply::Read(seen)) => self.machine.held(operation.key, seen, record.floor),
            _ => None,
        }
    }

    /// Searches the history so far, as the witness has failed.
    fn start_search(&mut self, findings: &mut Findings) {
        let mut search = OnlineSearch::default();
        for event in self.history.iter() {
            match *event {
                ClientEvent::Invoked { id, operation } => search.invoked(id, operation),
                ClientEvent::Returned { id, operation, reply, .. } => {
                    self.record(findings, search.returned(id, operation, reply));
                }
            }
        }
        self.search = Some(Arc::new(search));
    }

    /// Passes an answer of the search on to the findings.
    fn record(&self, findings: &mut Findings, answer: Answer) {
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
            Answer::Refuted(culprit) => {
                let why = self.history.iter().rev().find_map(|event| match *event {
                    ClientEvent::Returned { id, client, operation, reply } if id == culprit => {
                        Some(refuted(client, operation, reply))
                    }
                    _ => None,
                });
                findings.report(Name::Linearizability, why.expect("a refuted operation has returned"));
            }
        }
    }
}

/// "client 2 read b from k, which no order of the operations explains".
fn refuted(client: ClientId, operation: Operation, reply: Reply) -> Sentence {
    let client = Part::Client(client);
    let value = |value| Part::Value(Some(value));
    let what = match (operation.action, reply) {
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
    let what = operation.key.map_or(what.clone(), |key| what.then(&say!(" (key {})", value(key))));
    what.then(&say!(", which no order of the operations explains"))
}
