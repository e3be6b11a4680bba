//! Merges the values of a register that no operation can tell apart, so that the linearizability search has fewer
//! states.
//!
//! A value is *seen* if a read returned it or a `cas` expected it. All unseen values are one state, since every
//! operation has the same result on each of them. With appends, the prefixes of seen strings matter too. Each such
//! prefix is a state, represented by the range of sorted seen strings that start with it. No other string can grow into
//! a seen one, so all other strings are one state.
//!
//! For example, if reads return only "ab" and "ac", then "a" is a state of its own, because an append can still turn it
//! into either. "b" and "ax" share one state, because no read can match them whatever is appended.

use super::history::{Action, Datum, NULL, ValueId};
use indexmap::IndexMap;
use indexmap::map::Entry;
use std::sync::Arc;

/// The index of a state. Equal states have equal ids.
pub(super) type StateId = u32;
/// The state of an empty register.
pub(super) const INITIAL: StateId = 0;
const UNSEEN_TEXT: StateId = 1;
/// Any unseen value other than a string.
pub(super) const UNSEEN: StateId = 2;

#[derive(Clone, Copy)]
enum State {
    Null,
    /// An unseen string that cannot become a seen one.
    UnseenText,
    /// Any other unseen value.
    Unseen,
    /// A seen value to which nothing is appended.
    Seen,
    /// The common prefix, `length` bytes long, of the seen strings `texts[low..high]`.
    Prefix {
        low: u32,
        high: u32,
        length: u32,
    },
}

/// An [`Action`] with states in place of values. An appended string stays a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Transition {
    Read(StateId),
    /// A read of the empty string, which matches both this state and the empty register.
    ReadBlank(StateId),
    Write(StateId),
    Cas {
        old: StateId,
        new: StateId,
        swapped: bool,
    },
    Append(ValueId),
}

/// The states of one search.
pub(super) struct States {
    values: Arc<Vec<Datum>>,
    states: Vec<State>,
    by_value: IndexMap<ValueId, StateId>,
    /// The seen strings in sorted order. Empty unless the history has appends.
    texts: Vec<Arc<str>>,
    /// The id of each `State::Prefix`, keyed by `(low, length)`.
    prefixes: IndexMap<(u32, u32), StateId>,
}

impl States {
    /// Creates the states that `actions` distinguish. Their value ids index into `values`.
    pub(super) fn new(values: Arc<Vec<Datum>>, actions: impl Iterator<Item = Action> + Clone) -> Self {
        let mut states = States {
            values: values.clone(),
            states: vec![State::Null, State::UnseenText, State::Unseen],
            by_value: IndexMap::from([(NULL, INITIAL)]),
            texts: Vec::new(),
            prefixes: IndexMap::new(),
        };
        let has_appends = actions.clone().any(|action| matches!(action, Action::Append(_)));
        for action in actions {
            let (Action::Read(seen) | Action::ReadBlank(seen) | Action::Cas { old: seen, .. }) = action else {
                continue;
            };
            match values.get(seen as usize) {
                Some(Datum::Text(text)) if has_appends => states.texts.push(text.clone()),
                _ => states.mark_seen(seen),
            }
        }
        states.texts.sort_unstable();
        states.texts.dedup();
        states
    }

    fn mark_seen(&mut self, value: ValueId) {
        if let Entry::Vacant(entry) = self.by_value.entry(value) {
            entry.insert(self.states.len() as StateId);
            self.states.push(State::Seen);
        }
    }

    /// Returns the state in which the register holds `value`.
    fn state_of(&mut self, value: ValueId) -> StateId {
        if let Some(&state) = self.by_value.get(&value) {
            return state;
        }
        let state = match self.values.get(value as usize) {
            // Append the string to the empty prefix, which all seen strings share.
            Some(Datum::Text(_)) => self.extend(0, self.texts.len() as u32, 0, value),
            _ => UNSEEN,
        };
        self.by_value.insert(value, state);
        state
    }

    /// Converts an action on values into a transition between states.
    pub(crate) fn translate(&mut self, action: Action) -> Transition {
        match action {
            Action::Read(value) => Transition::Read(self.state_of(value)),
            Action::ReadBlank(value) => Transition::ReadBlank(self.state_of(value)),
            Action::Write(value) => Transition::Write(self.state_of(value)),
            Action::Cas { old, new, swapped } => {
                Transition::Cas { old: self.state_of(old), new: self.state_of(new), swapped }
            }
            Action::Append(suffix) => Transition::Append(suffix),
        }
    }

    /// Returns the state after `action`, or `None` if the action is impossible in `state`.
    pub(super) fn apply(&mut self, action: Transition, state: StateId) -> Option<StateId> {
        match action {
            Transition::Read(value) => (value == state).then_some(state),
            Transition::ReadBlank(value) => (value == state || state == INITIAL).then_some(state),
            Transition::Write(value) => Some(value),
            Transition::Cas { old, new, swapped: true } => (old == state).then_some(new),
            Transition::Cas { old, swapped: false, .. } => (old != state).then_some(state),
            Transition::Append(suffix) => match self.states[state as usize] {
                State::Null => Some(self.state_of(suffix)),
                State::UnseenText => Some(UNSEEN_TEXT),
                State::Unseen | State::Seen => None,
                State::Prefix { low, high, length } => Some(self.extend(low, high, length, suffix)),
            },
        }
    }

    /// Returns the state of the first `length` bytes of the texts `low..high`, followed by `suffix`.
    fn extend(&mut self, low: u32, high: u32, length: u32, suffix: ValueId) -> StateId {
        let Some(Datum::Text(suffix)) = self.values.get(suffix as usize) else { return UNSEEN };

        // The texts are sorted, so those that continue with `suffix` form a subrange.
        let candidates = &self.texts[low as usize..high as usize];
        let compare = |text: &Arc<str>| {
            let rest = &text.as_bytes()[length as usize..];
            rest[..rest.len().min(suffix.len())].cmp(suffix.as_bytes())
        };
        let first = low + candidates.partition_point(|text| compare(text).is_lt()) as u32;
        let end = low + candidates.partition_point(|text| compare(text).is_le()) as u32;
        if first == end {
            return UNSEEN_TEXT;
        }
        let length = length + suffix.len() as u32;
        let next = self.states.len() as StateId;
        let state = *self.prefixes.entry((first, length)).or_insert(next);
        if state == next {
            self.states.push(State::Prefix { low: first, high: end, length });
        }
        state
    }

    /// Returns the number of states so far.
    pub(super) fn len(&self) -> usize {
        self.states.len()
    }

    /// Returns whether a string can be appended in `state`.
    pub(crate) fn allows_append(&self, state: StateId) -> bool {
        matches!(self.states[state as usize], State::Null | State::UnseenText | State::Prefix { .. })
    }

    /// Returns whether appends can lead from `state` to `goal`, a seen state.
    pub(crate) fn may_grow_into(&self, state: StateId, goal: StateId) -> bool {
        match (self.states[state as usize], self.states[goal as usize]) {
            _ if state == goal => true,
            (State::Null, State::Prefix { .. }) => true,
            (State::Prefix { low, high, length }, State::Prefix { low: index, length: goal_length, .. }) => {
                length <= goal_length && (low..high).contains(&index)
            }
            _ => false,
        }
    }
}
