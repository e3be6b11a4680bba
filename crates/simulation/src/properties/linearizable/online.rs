//! The search for a linearization of a history that is still growing.
//!
//! Each object keeps one linearization of its operations so far. A response that does not fit it is explained by
//! reordering the end of that linearization: first a few operations, then more, and at last all of them. Only the search
//! over all operations can refute the history. Every search is a [`RegisterSearch`].

use super::DEFAULT_STEPS;
use super::history::{Action as Step, NULL, ValueId};
use super::search::{Call, Found, RegisterSearch};
use super::stale;
use crate::properties::observation::{Action, Operation, Reply};
use crate::properties::reference_machine::{Register, agrees};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::Value;
use std::sync::Arc;

/// The highest number of steps of the search over all operations of an object, for one response.
const RESPONSE_STEPS: u64 = 20_000_000;
/// The highest number of steps of a search over the last operations.
const PARTIAL_STEPS: u64 = 100_000;
/// The steps that it takes to prepare a search, for each operation.
const PREPARATION: u64 = 16;
/// The number of operations that are reordered first, and the factor by which it grows.
const GROWTH: usize = 8;
/// After the search has given up, stale reads are sought whenever the history has grown by this fraction.
const STALE_FRACTION: usize = 64;

/// What a response shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The history of its object is linearizable.
    Explained,
    /// No order explains the response to the operation with this id.
    Refuted(u32),
    /// The search has given up on its object.
    Unsettled,
}

/// The search over all objects: each register, and the length of the log.
#[derive(Clone, Debug, Default)]
pub struct OnlineSearch {
    /// By key, and by whether it is the log.
    objects: PersistentMap<(Option<Value>, bool), Object>,
    /// The position of the last invocation or response.
    position: u32,
    steps: u64,
}

impl OnlineSearch {
    /// The operation `id` begins.
    pub fn invoked(&mut self, id: u32, operation: Operation) {
        self.position += 1;
        let object = self.objects.entry(name(operation), Object::default()).0;
        let member = Member { id, action: operation.action, invoked: self.position, returned: None, index: None };
        object.pending.insert(id, object.members.len());
        if operation.action != Action::Read {
            object.unplaced.insert(object.members.len(), ());
        }
        object.members.push(member);
    }

    /// The operation `id` returns.
    pub fn returned(&mut self, id: u32, operation: Operation, reply: Reply) -> Answer {
        self.position += 1;
        let Some(object) = self.objects.get_mut(&name(operation)) else { return Answer::Explained };
        let member = object.pending.remove(&id);
        // As in a history file, an acknowledgement without a result leaves the outcome open.
        let has_outcome = reply != Reply::Done || matches!(operation.action, Action::Write(_));
        let Some(member) = (if has_outcome { member } else { None }) else { return Answer::Explained };
        object.members[member].returned = Some((self.position, reply));
        if object.next_stale_check.is_none() {
            match object.explain(member, reply, &mut self.steps) {
                Answer::Unsettled => {}
                answer => return answer,
            }
        }
        object.seek_stale_read()
    }
}

fn name(operation: Operation) -> (Option<Value>, bool) {
    (operation.key, matches!(operation.action, Action::Append(_)))
}

/// An operation on an object.
#[derive(Clone, Copy, Debug)]
struct Member {
    id: u32,
    action: Action,
    invoked: u32,
    returned: Option<(u32, Reply)>,
    /// Its index in the linearization.
    index: Option<usize>,
}

/// An operation in the linearization, with the state and the reply that it has there.
#[derive(Clone, Copy, Debug)]
struct Placed {
    member: usize,
    after: Register,
    reply: Reply,
}

#[derive(Clone, Debug, Default)]
struct Object {
    /// In the order of their invocations.
    members: PersistentVec<Member>,
    /// The members without a response, by id.
    pending: PersistentMap<u32, usize>,
    order: PersistentVec<Placed>,
    /// The members outside the linearization, except reads without a response.
    unplaced: PersistentMap<usize>,
    /// Once the search has given up: the number of members at which stale reads are sought again.
    next_stale_check: Option<usize>,
}

impl Object {
    /// Seeks a linearization in which `member` has `reply`, and adds the steps that this takes to `steps`.
    fn explain(&mut self, member: usize, reply: Reply, steps: &mut u64) -> Answer {
        let Member { id, action, index, .. } = self.members[member];
        match index {
            Some(index) if agrees(reply, self.order[index].reply) => return Answer::Explained,
            None if agrees(reply, self.state(self.order.len()).after(action).1) => {
                self.place(member);
                return Answer::Explained;
            }
            Some(_) => {}
            None => drop(self.unplaced.insert(member, ())),
        }
        let mut reordered = GROWTH;
        while *steps < DEFAULT_STEPS {
            let kept = index.unwrap_or(self.order.len()).saturating_sub(reordered);
            let members = self.order.from(kept).map(|placed| placed.member);
            let mut members: Vec<usize> = members.chain(self.unplaced.iter().map(|(member, ())| *member)).collect();
            members.sort_unstable();
            let calls = self.calls(self.state(kept), &members);
            match search(&calls, if kept == 0 { RESPONSE_STEPS } else { PARTIAL_STEPS }, steps) {
                Found::Order(order) => {
                    self.reorder(kept, &order);
                    return Answer::Explained;
                }
                Found::Nothing { .. } if kept == 0 => return Answer::Refuted(id),
                Found::Unsettled if kept == 0 => break,
                Found::Nothing { .. } | Found::Unsettled => reordered *= GROWTH,
            }
        }
        Answer::Unsettled
    }

    /// Seeks a read that no order explains, as far as that shows without a search.
    fn seek_stale_read(&mut self) -> Answer {
        let count = self.members.len();
        if self.next_stale_check.is_some_and(|next| count < next) {
            return Answer::Unsettled;
        }
        self.next_stale_check = Some(count + count / STALE_FRACTION);
        let calls = self.calls(Register::default(), &Vec::from_iter(0..count));
        stale::first(&calls, &[])
            .map_or(Answer::Unsettled, |stale| Answer::Refuted(self.members[stale.reader as usize].id))
    }

    /// Returns the state after the first `length` operations of the linearization.
    fn state(&self, length: usize) -> Register {
        length.checked_sub(1).map_or_else(Register::default, |last| self.order[last].after)
    }

    /// Appends `member` to the linearization.
    fn place(&mut self, member: usize) {
        let (after, reply) = self.state(self.order.len()).after(self.members[member].action);
        self.members[member].index = Some(self.order.len());
        self.order.push(Placed { member, after, reply });
        self.unplaced.remove(&member);
    }

    /// Replaces all but the first `kept` operations of the linearization.
    fn reorder(&mut self, kept: usize, order: &[u32]) {
        for index in kept..self.order.len() {
            let member = self.order[index].member;
            self.members[member].index = None;
            self.unplaced.insert(member, ());
        }
        self.order.truncate(kept);
        order.iter().filter(|id| **id != START).for_each(|member| self.place(*member as usize));
    }

    /// Returns the calls of `members`, which follow the state `start`.
    ///
    /// The log is a register that holds its length, and the n-th append swaps n − 1 for n. Appends without a response are
    /// interchangeable, so the earliest ones get the lengths that no client has received.
    fn calls(&self, start: Register, members: &[usize]) -> Vec<Call> {
        let lengths = members.iter().filter_map(|member| match self.members[*member].returned {
            Some((_, Reply::Length(length))) => Some(length),
            _ => None,
        });
        let mut lengths: Vec<u64> = lengths.collect();
        lengths.sort_unstable();
        let longest = lengths.last().copied().unwrap_or(0);
        let mut free = (start.length + 1..longest).filter(|length| lengths.binary_search(length).is_err());
        let append = |length: u64| Step::Cas { old: (length as u32).wrapping_sub(1), new: length as u32, took: true };
        let first = if start.length > 0 { start.length as ValueId } else { number(start.value) };
        let mut calls = Vec::with_capacity(members.len() + 1);
        if first != NULL {
            calls.push(Call { id: START, invoked: 1, returned: Some(2), action: Step::Write(first) });
        }
        for &index in members {
            let Member { action, invoked, returned, .. } = self.members[index];
            let action = match (action, returned.map(|(_, reply)| reply)) {
                (Action::Read, Some(Reply::Read(seen))) => Step::Read(number(seen)),
                (Action::Read, _) => continue,
                (Action::Write(value), _) => Step::Write(number(Some(value))),
                (Action::Cas(old, new), reply) => {
                    Step::Cas { old: number(old), new: number(Some(new)), took: reply != Some(Reply::Swapped(false)) }
                }
                (Action::Append(_), Some(Reply::Length(length))) => append(length),
                (Action::Append(_), _) => match free.next() {
                    Some(length) => append(length),
                    None => continue,
                },
            };
            // The first two positions belong to the write of the first state.
            calls.push(Call {
                id: index as u32,
                invoked: invoked + 2,
                returned: returned.map(|(at, _)| at + 2),
                action,
            });
        }
        calls
    }
}

/// The id of the write that sets the first state of a search.
const START: u32 = u32::MAX;

fn number(value: Option<Value>) -> ValueId {
    value.map_or(NULL, |value| value.0.saturating_add(1))
}

/// Searches for at most `most` steps, and adds those that it takes to `steps`.
fn search(calls: &[Call], most: u64, steps: &mut u64) -> Found {
    *steps += PREPARATION * calls.len() as u64;
    if let Some(stale) = stale::first(calls, &[]) {
        return Found::Nothing { from: 0, hint: stale.returned };
    }
    let mut left = most;
    let found = RegisterSearch::new(calls, Arc::default()).run(&mut left);
    *steps += most - left;
    found
}
