//! The states of one register, as far as its operations distinguish them.
//!
//! A value that no read returned and no `cas` expected is *unseen*. All unseen values are one state, since every
//! operation has the same result with each of them. Where strings are appended, a string that is not a prefix of a seen
//! string can never become one, so all such strings are one state as well. The strings that matter are prefixes of seen
//! strings. Such a state is the index of the prefix among the seen strings in alphabetical order.

use super::history::{Action, Datum, NULL, ValueId};
use indexmap::IndexMap;
use std::sync::Arc;

/// The number of a state. Equal states have equal numbers.
pub(super) type StateId = u32;
/// The first state of a register.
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
    /// The first `length` bytes of each of the seen strings from `low` until before `high`.
    Prefix {
        low: u32,
        high: u32,
        length: u32,
    },
}

/// An [`Action`] with states in place of values. An appended string stays a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Move {
    Read(StateId),
    /// Fits this state and the initial one.
    ReadBlank(StateId),
    Write(StateId),
    Cas {
        old: StateId,
        new: StateId,
        took: bool,
    },
    Append(ValueId),
}

/// The states of one search.
pub(super) struct States {
    values: Arc<Vec<Datum>>,
    states: Vec<State>,
    of_value: IndexMap<ValueId, StateId>,
    /// The seen strings in alphabetical order, where strings are appended.
    texts: Vec<Arc<str>>,
    prefixes: IndexMap<(u32, u32), StateId>,
}

impl States {
    /// Creates the states that `actions` distinguish. Their values are numbers in `values`.
    pub fn new(values: Arc<Vec<Datum>>, actions: impl Iterator<Item = Action> + Clone) -> Self {
        let mut states = States {
            values: values.clone(),
            states: vec![State::Null, State::UnseenText, State::Unseen],
            of_value: IndexMap::from([(NULL, INITIAL)]),
            texts: Vec::new(),
            prefixes: IndexMap::new(),
        };
        let appends = actions.clone().any(|action| matches!(action, Action::Append(_)));
        for action in actions {
            let (Action::Read(seen) | Action::ReadBlank(seen) | Action::Cas { old: seen, .. }) = action else {
                continue;
            };
            match values.get(seen as usize) {
                Some(Datum::Text(text)) if appends => states.texts.push(text.clone()),
                _ => states.see(seen),
            }
        }
        states.texts.sort_unstable();
        states.texts.dedup();
        states
    }

    fn see(&mut self, value: ValueId) {
        let next = self.states.len() as StateId;
        if *self.of_value.entry(value).or_insert(next) == next {
            self.states.push(State::Seen);
        }
    }

    /// Returns the state in which the register holds `value`.
    fn holding(&mut self, value: ValueId) -> StateId {
        if let Some(&state) = self.of_value.get(&value) {
            return state;
        }
        let state = match self.values.get(value as usize) {
            Some(Datum::Text(_)) => self.extend(0, self.texts.len() as u32, 0, value),
            _ => UNSEEN,
        };
        self.of_value.insert(value, state);
        state
    }

    /// Returns the action as a move between states.
    pub fn translate(&mut self, action: Action) -> Move {
        match action {
            Action::Read(value) => Move::Read(self.holding(value)),
            Action::ReadBlank(value) => Move::ReadBlank(self.holding(value)),
            Action::Write(value) => Move::Write(self.holding(value)),
            Action::Cas { old, new, took } => Move::Cas { old: self.holding(old), new: self.holding(new), took },
            Action::Append(piece) => Move::Append(piece),
        }
    }

    /// Returns the state after a move, if the move fits.
    pub fn apply(&mut self, action: Move, state: StateId) -> Option<StateId> {
        match action {
            Move::Read(value) => (value == state).then_some(state),
            Move::ReadBlank(value) => (value == state || state == INITIAL).then_some(state),
            Move::Write(value) => Some(value),
            Move::Cas { old, new, took: true } => (old == state).then_some(new),
            Move::Cas { old, took: false, .. } => (old != state).then_some(state),
            Move::Append(piece) => match self.states[state as usize] {
                State::Null => Some(self.holding(piece)),
                State::UnseenText => Some(UNSEEN_TEXT),
                State::Unseen | State::Seen => None,
                State::Prefix { low, high, length } => Some(self.extend(low, high, length, piece)),
            },
        }
    }

    /// Returns the state of the first `length` bytes of the texts `low..high`, followed by `piece`.
    fn extend(&mut self, low: u32, high: u32, length: u32, piece: ValueId) -> StateId {
        let Some(Datum::Text(piece)) = self.values.get(piece as usize) else { return UNSEEN };
        let candidates = &self.texts[low as usize..high as usize];
        let compare = |text: &Arc<str>| {
            let rest = &text.as_bytes()[length as usize..];
            rest[..rest.len().min(piece.len())].cmp(piece.as_bytes())
        };
        let first = low + candidates.partition_point(|text| compare(text).is_lt()) as u32;
        let end = low + candidates.partition_point(|text| compare(text).is_le()) as u32;
        if first == end {
            return UNSEEN_TEXT;
        }
        let length = length + piece.len() as u32;
        let next = self.states.len() as StateId;
        let state = *self.prefixes.entry((first, length)).or_insert(next);
        if state == next {
            self.states.push(State::Prefix { low: first, high: end, length });
        }
        state
    }

    /// Returns the number of states so far.
    pub fn len(&self) -> usize {
        self.states.len()
    }

    /// Returns whether a string can be appended in `state`.
    pub fn takes_appends(&self, state: StateId) -> bool {
        matches!(self.states[state as usize], State::Null | State::UnseenText | State::Prefix { .. })
    }

    /// Returns whether appends can lead from `state` to `goal`, a seen state.
    pub fn may_grow_into(&self, state: StateId, goal: StateId) -> bool {
        match (self.states[state as usize], self.states[goal as usize]) {
            _ if state == goal => true,
            (State::Null, State::Prefix { .. }) => true,
            (State::Prefix { low, high, length }, State::Prefix { low: index, length: whole, .. }) => {
                length <= whole && (low..high).contains(&index)
            }
            _ => false,
        }
    }
}
