//! Checks linearizability while a run is in progress, one response at a time.
//!
//! Each object (a register or the log) keeps one linearization of its operations so far. If a response contradicts it,
//! a [`RegisterSearch`] tries to reorder a suffix of the linearization: first a few operations, then more, and finally
//! all of them. Only the search over all operations can prove that the history is not linearizable.

use super::history::{Action as RegisterAction, NULL, ValueId};
use super::search::{Call, RegisterSearch, SearchResult};
use super::{DEFAULT_STEPS, stale};
use crate::properties::observation::{Action, Operation, Reply};
use crate::properties::reference_machine::{Register, agrees};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::Value;
use std::sync::Arc;

/// The step limit, per response, of a search over all operations of an object.
const MAX_FULL_SEARCH_STEPS: u64 = 20_000_000;
/// The step limit of a search over a suffix of the linearization.
const MAX_SUFFIX_SEARCH_STEPS: u64 = 100_000;
/// The cost of setting up a search, in steps per operation.
const SETUP_STEPS_PER_CALL: u64 = 16;
/// The number of operations that are reordered first, and the factor by which it grows.
const SUFFIX_GROWTH: usize = 8;
/// After the search has given up, the stale-read check runs whenever a history of n operations has grown by n divided
/// by this number.
const STALE_CHECK_DIVISOR: usize = 64;
/// The id of the synthetic write that sets the initial state of a search.
const INITIAL_WRITE: u32 = u32::MAX;
/// The number of positions reserved for the invocation and the response of that write.
const RESERVED_POSITIONS: u32 = 2;

/// The result of checking a response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Answer {
    /// The history of its object is linearizable.
    Explained,
    /// No order explains the response to the operation with this id.
    Refuted(u32),
    /// The search has given up on its object.
    Unsettled,
}

/// The search over all objects: each register, and the length of the log.
#[derive(Clone, Debug, Default)]
pub(crate) struct OnlineSearch {
    objects: PersistentMap<ObjectKey, Object>,
    /// The sequence number of the latest invocation or response.
    position: u32,
    steps: u64,
}

impl OnlineSearch {
    /// Records the invocation of operation `id`.
    pub(crate) fn invoked(&mut self, id: u32, operation: Operation) {
        self.position += 1;
        let (object, _) = self.objects.entry(object_key(operation), Object::default());
        let member =
            TrackedOperation { id, action: operation.action, invoked: self.position, returned: None, index: None };
        object.pending.insert(id, object.members.len());
        if operation.action != Action::Read {
            object.unlinearized.insert(object.members.len(), ());
        }
        object.members.push(member);
    }

    /// Records the response to operation `id`, and checks that its object is still linearizable.
    pub(crate) fn returned(&mut self, id: u32, operation: Operation, reply: Reply) -> Answer {
        self.position += 1;
        let Some(object) = self.objects.get_mut(&object_key(operation)) else { return Answer::Explained };
        let Some(member) = object.pending.remove(&id) else { return Answer::Explained };
        // As in a history file, an acknowledgement without a result leaves the outcome open.
        let has_outcome = reply != Reply::Done || matches!(operation.action, Action::Write(_));
        if !has_outcome {
            return Answer::Explained;
        }
        object.members[member].returned = Some((self.position, reply));

        let search_gave_up = object.next_stale_check.is_some();
        if !search_gave_up {
            match object.explain(member, reply, &mut self.steps) {
                Answer::Unsettled => {}
                answer => return answer,
            }
        }
        object.check_stale_reads()
    }
}

/// Identifies a register or the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct ObjectKey {
    key: Option<Value>,
    is_log: bool,
}

fn object_key(operation: Operation) -> ObjectKey {
    ObjectKey { key: operation.key, is_log: matches!(operation.action, Action::Append(_)) }
}

/// An operation on an object.
#[derive(Clone, Copy, Debug)]
struct TrackedOperation {
    id: u32,
    action: Action,
    /// The sequence number of its invocation.
    invoked: u32,
    /// The sequence number of its response, and the reply.
    returned: Option<(u32, Reply)>,
    /// Its index in the linearization.
    index: Option<usize>,
}

/// An operation in the linearization, with the state and the reply that it has there.
#[derive(Clone, Copy, Debug)]
struct Linearized {
    member: usize,
    after: Register,
    reply: Reply,
}

/// A register or the log. Its *members* are the operations on it.
#[derive(Clone, Debug, Default)]
struct Object {
    /// The operations on this object, in invocation order. The other fields refer to them by index.
    members: PersistentVec<TrackedOperation>,
    /// The members without a response, by id.
    pending: PersistentMap<u32, usize>,
    /// The current linearization.
    order: PersistentVec<Linearized>,
    /// The members outside the linearization, except reads without a response.
    unlinearized: PersistentMap<usize>,
    /// Set once the search has given up: the number of members at which to check for stale reads again.
    next_stale_check: Option<usize>,
}

impl Object {
    /// Searches for a linearization in which `member` returns `reply`, and adds the cost to `steps`.
    fn explain(&mut self, member: usize, reply: Reply, steps: &mut u64) -> Answer {
        let TrackedOperation { action, index, .. } = self.members[member];
        if let Some(index) = index {
            if agrees(reply, self.order[index].reply) {
                return Answer::Explained;
            }
        } else {
            let (_, reply_if_last) = self.state(self.order.len()).after(action);
            if agrees(reply, reply_if_last) {
                self.linearize(member);
                return Answer::Explained;
            }
            self.unlinearized.insert(member, ());
        }
        self.search_suffixes(member, steps)
    }

    /// Reorders ever longer suffixes of the linearization until one explains the response to `member`.
    fn search_suffixes(&mut self, member: usize, steps: &mut u64) -> Answer {
        let TrackedOperation { id, index, .. } = self.members[member];
        let mut reordered = SUFFIX_GROWTH;
        while *steps < DEFAULT_STEPS {
            let kept = index.unwrap_or(self.order.len()).saturating_sub(reordered);
            let is_full_search = kept == 0;
            let max_steps = if is_full_search { MAX_FULL_SEARCH_STEPS } else { MAX_SUFFIX_SEARCH_STEPS };
            let calls = self.calls(self.state(kept), &self.members_outside_prefix(kept));

            match search(&calls, max_steps, steps) {
                SearchResult::Order(order) => {
                    self.reorder(kept, &order);
                    return Answer::Explained;
                }
                SearchResult::NotLinearizable { .. } if is_full_search => return Answer::Refuted(id),
                SearchResult::Inconclusive if is_full_search => break,
                SearchResult::NotLinearizable { .. } | SearchResult::Inconclusive => reordered *= SUFFIX_GROWTH,
            }
        }
        Answer::Unsettled
    }

    /// Returns the members that a search must order if it keeps the first `kept` of the linearization.
    fn members_outside_prefix(&self, kept: usize) -> Vec<usize> {
        let mut members: Vec<usize> = self.order.from(kept).map(|linearized| linearized.member).collect();
        members.extend(self.unlinearized.iter().map(|(member, ())| *member));
        members.sort_unstable();
        members
    }

    /// Looks for a stale read, which is cheap enough to do after the full search has given up.
    fn check_stale_reads(&mut self) -> Answer {
        let count = self.members.len();
        if self.next_stale_check.is_some_and(|next| count < next) {
            return Answer::Unsettled;
        }
        self.next_stale_check = Some(count + count / STALE_CHECK_DIVISOR);
        let calls = self.calls(Register::default(), &Vec::from_iter(0..count));
        stale::find_first(&calls, &[])
            .map_or(Answer::Unsettled, |stale| Answer::Refuted(self.members[stale.reader as usize].id))
    }

    /// Returns the state after the first `length` operations of the linearization.
    fn state(&self, length: usize) -> Register {
        length.checked_sub(1).map_or_else(Register::default, |last| self.order[last].after)
    }

    /// Appends `member` to the linearization.
    fn linearize(&mut self, member: usize) {
        let (after, reply) = self.state(self.order.len()).after(self.members[member].action);
        self.members[member].index = Some(self.order.len());
        self.order.push(Linearized { member, after, reply });
        self.unlinearized.remove(&member);
    }

    /// Replaces all but the first `kept` operations of the linearization.
    fn reorder(&mut self, kept: usize, order: &[u32]) {
        for index in kept..self.order.len() {
            let member = self.order[index].member;
            self.members[member].index = None;
            self.unlinearized.insert(member, ());
        }
        self.order.truncate(kept);
        order.iter().filter(|id| **id != INITIAL_WRITE).for_each(|member| self.linearize(*member as usize));
    }

    /// Converts `members` into the input of a search that begins in the state `start`.
    ///
    /// The log is a register that holds its length, and the n-th append swaps n − 1 for n. Appends without a response
    /// are interchangeable, so the earliest ones get the lengths that no client has received.
    fn calls(&self, start: Register, members: &[usize]) -> Vec<Call> {
        let mut unused_lengths = self.unused_lengths(start.length, members);
        let initial = if start.length > 0 { start.length as ValueId } else { value_id(start.value) };
        let mut calls = Vec::with_capacity(members.len() + 1);
        if initial != NULL {
            calls.push(Call {
                id: INITIAL_WRITE,
                invoked: 1,
                returned: Some(2),
                action: RegisterAction::Write(initial),
            });
        }

        for &index in members {
            let TrackedOperation { action, invoked, returned, .. } = self.members[index];
            let action = match (action, returned.map(|(_, reply)| reply)) {
                (Action::Read, Some(Reply::Read(seen))) => RegisterAction::Read(value_id(seen)),
                (Action::Read, _) => continue,
                (Action::Write(value), _) => RegisterAction::Write(value_id(Some(value))),
                (Action::Cas(old, new), reply) => RegisterAction::Cas {
                    old: value_id(old),
                    new: value_id(Some(new)),
                    swapped: reply != Some(Reply::Swapped(false)),
                },
                (Action::Append(_), Some(Reply::Length(length))) => append_as_cas(length),
                (Action::Append(_), _) => match unused_lengths.next() {
                    Some(length) => append_as_cas(length),
                    None => continue,
                },
            };
            calls.push(Call {
                id: index as u32,
                invoked: invoked + RESERVED_POSITIONS,
                returned: returned.map(|(position, _)| position + RESERVED_POSITIONS),
                action,
            });
        }
        calls
    }

    /// Returns the gaps above `start_length` among the log lengths that the appends in `members` have returned.
    fn unused_lengths(&self, start_length: u64, members: &[usize]) -> impl Iterator<Item = u64> {
        let lengths = members.iter().filter_map(|member| match self.members[*member].returned {
            Some((_, Reply::Length(length))) => Some(length),
            _ => None,
        });
        let mut lengths: Vec<u64> = lengths.collect();
        lengths.sort_unstable();
        let longest = lengths.last().copied().unwrap_or(0);
        (start_length + 1..longest).filter(move |length| lengths.binary_search(length).is_err())
    }
}

/// Models the append that makes the log `length` entries long.
fn append_as_cas(length: u64) -> RegisterAction {
    RegisterAction::Cas { old: (length as u32).wrapping_sub(1), new: length as u32, swapped: true }
}

/// Numbers the values from 1, because 0 is [`NULL`].
fn value_id(value: Option<Value>) -> ValueId {
    value.map_or(NULL, |value| value.0.saturating_add(1))
}

/// Searches for at most `max_steps` steps, and adds the steps taken to `steps`.
fn search(calls: &[Call], max_steps: u64, steps: &mut u64) -> SearchResult {
    *steps += SETUP_STEPS_PER_CALL * calls.len() as u64;
    if let Some(stale) = stale::find_first(calls, &[]) {
        return SearchResult::NotLinearizable { from: 0, hint: stale.returned };
    }
    let mut steps_left = max_steps;
    let found = RegisterSearch::new(calls, Arc::default()).run(&mut steps_left);
    *steps += max_steps - steps_left;
    found
}
