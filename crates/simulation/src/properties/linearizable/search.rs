//! Searches depth-first for a linearization of the operations on one register.
//!
//! Wing and Gong, *Testing and Verifying Concurrent Objects* (1993): an operation may come next if no remaining
//! operation returned before it was invoked. Lowe, *Testing for Linearizability* (2017): enter no configuration (the
//! linearized operations and the state) twice. Five more rules, which are sound for a register, keep the search small:
//!
//! 1. If a call that only observes (a read, a failed `cas`) may come next and fits the state, it comes next, without an
//!    alternative: in any linearization from here it can be moved to the front.
//! 2. Open calls (unknown outcomes) that do the same are interchangeable, and the earliest is taken first.
//! 3. Of two configurations that differ only in used open calls, the one that has used fewer is enough. Parts that
//!    cannot matter any more are not compared (`relevance.rs`).
//! 4. An open call takes effect only if a call that may come next would observe it.
//! 5. A configuration is abandoned if one of the next reads returned a value to which neither the state nor any call
//!    before that read can lead (`lookahead.rs`).
//!
//! States that no operation distinguishes are one state (`states.rs`).

mod lookahead;
mod setup;

use super::history::Action;
use super::memo::Memo;
use super::relevance::{ClassesByRange, Relevance, Role};
use super::states::{INITIAL, StateId, States, Transition};
use indexmap::IndexMap;

/// One operation on the register.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub id: u32,
    /// The position of the invocation in the history.
    pub invoked: u32,
    /// The position of the response, or `None` if the outcome is unknown.
    pub returned: Option<u32>,
    pub action: Action,
}

/// The result of a search.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum SearchResult {
    /// A linearization, by the calls' ids.
    Order(Vec<u32>),
    /// No linearization exists. The history is linearizable before position `from`, and probably stops being so at
    /// position `hint`.
    NotLinearizable { from: u32, hint: u32 },
    /// The search reached its step limit.
    Inconclusive,
}

/// A call that returned.
#[derive(Clone, Copy)]
struct Returned {
    id: u32,
    invoked: u32,
    returned: u32,
    action: Transition,
}

/// A call whose outcome is unknown.
struct OpenCall {
    id: u32,
    invoked: u32,
}

/// Open calls with the same action, in the order of their invocations.
///
/// A call is *spent* once it is in the linearization. Calls are spent in order (rule 2), so a count identifies them.
struct Class {
    action: Transition,
    calls: Vec<OpenCall>,
    /// How many of the calls have been linearized.
    spent: u32,
}

/// The call to linearize next: an index into the returned calls, or into the classes of open calls.
#[derive(Clone, Copy)]
enum Choice {
    Returned(u32),
    Open(u32),
}

/// The next alternative of a configuration.
#[derive(Clone, Copy)]
enum Cursor {
    /// This call and nothing else (rule 1).
    Only(u32),
    Returned(u32),
    /// An index into the classes that matter at the frame's horizon. After the last class, an overwrite is tried.
    Open(u32),
    Done,
}

/// A configuration on the search stack.
struct Frame {
    state: StateId,
    /// The first return among the remaining calls. A call that was invoked later cannot come next.
    horizon: u32,
    cursor: Cursor,
    taken: Option<Choice>,
}

/// A search that can be suspended and resumed.
pub(super) struct RegisterSearch {
    calls: Vec<Returned>,
    /// A linked list of the remaining returned calls, in the order of their invocations. Both ends are `calls.len()`.
    next: Vec<u32>,
    previous: Vec<u32>,
    classes: Vec<Class>,
    ranges: ClassesByRange,
    /// For each state, the classes that write it.
    writers: IndexMap<StateId, Vec<u32>>,
    /// The number of open writes that have been linearized.
    spent_writes: u32,
    states: States,
    /// `None` if the history has appends, in which case every state and call is relevant.
    relevance: Option<Relevance>,
    memo: Memo,
    /// A reusable buffer for the memo key: the state, followed by the calls that may come next.
    key: Vec<u32>,
    /// A reusable buffer for the `(class, count)` pairs of linearized open calls.
    spent_words: Vec<u32>,
    /// The choices that lead to `state`.
    stack: Vec<Frame>,
    state: StateId,
    deepest: u32,
    steps: u64,
}

/// The pseudo-class under which the memo counts all interchangeable overwrites.
const OVERWRITE_CLASS: u32 = u32::MAX;
/// Building this many words of a memo key counts as one step.
const WORDS_PER_STEP: u64 = 8;

impl RegisterSearch {
    /// Searches for about `budget` steps and subtracts the steps taken. A step takes about ten nanoseconds. An
    /// inconclusive search resumes on the next call.
    pub(super) fn run(&mut self, budget: &mut u64) -> SearchResult {
        let mut stack = std::mem::take(&mut self.stack);
        let found = loop {
            if self.first_remaining() == self.sentinel() {
                break SearchResult::Order(self.order(&stack));
            }
            if self.steps + self.memo.steps >= *budget {
                break SearchResult::Inconclusive;
            }
            if let Some(frame) = self.enter(self.state) {
                stack.push(frame);
            }
            match self.advance(&mut stack) {
                Some(reached) => self.state = reached,
                None => break SearchResult::NotLinearizable { from: self.deepest, hint: self.deepest },
            }
        };
        self.stack = stack;

        *budget = budget.saturating_sub(self.steps + self.memo.steps);
        self.steps = 0;
        self.memo.steps = 0;
        found
    }

    /// Returns the position up to which the search has found a linearization.
    pub(crate) fn deepest(&self) -> u32 {
        self.deepest
    }

    /// Backtracks to the latest configuration with an untried alternative, takes it, and returns the new state.
    fn advance(&mut self, stack: &mut Vec<Frame>) -> Option<StateId> {
        while let Some(mut frame) = stack.pop() {
            if let Some(choice) = frame.taken.take() {
                self.undo(choice);
            }
            if let Some((choice, state)) = self.next_alternative(&mut frame) {
                self.take(choice);
                frame.taken = Some(choice);
                stack.push(frame);
                return Some(state);
            }
        }
        None
    }

    /// Returns the head of the linked list of remaining calls, or the sentinel if the list is empty.
    fn first_remaining(&self) -> u32 {
        self.next[self.sentinel() as usize]
    }

    /// Returns the index that marks both ends of the linked list.
    fn sentinel(&self) -> u32 {
        self.calls.len() as u32
    }

    /// Returns whether `call_index` is a call, not the sentinel, and was invoked before `horizon`.
    fn may_come_next(&self, call_index: u32, horizon: u32) -> bool {
        call_index != self.sentinel() && self.calls[call_index as usize].invoked < horizon
    }

    /// Returns the position of the first return among the remaining calls.
    fn horizon(&self) -> u32 {
        let mut horizon = u32::MAX;
        let mut call_index = self.first_remaining();
        while self.may_come_next(call_index, horizon) {
            horizon = horizon.min(self.calls[call_index as usize].returned);
            call_index = self.next[call_index as usize];
        }
        horizon
    }

    /// Enters a configuration. Returns `None` if it was visited before or leads nowhere.
    fn enter(&mut self, state: StateId) -> Option<Frame> {
        let horizon = self.horizon();
        self.deepest = self.deepest.max(horizon);

        self.key.clear();
        self.key.push(state);
        let mut call_index = self.first_remaining();
        while self.may_come_next(call_index, horizon) {
            self.steps += 1;
            if only_observes(self.calls[call_index as usize].action, state) {
                return Some(Frame { state, horizon, cursor: Cursor::Only(call_index), taken: None });
            }
            self.key.push(call_index);
            call_index = self.next[call_index as usize];
        }

        if self.is_dead_end(state) {
            return None;
        }
        self.build_memo_key(state, horizon);
        self.steps += 1 + self.spent_words.len() as u64 / WORDS_PER_STEP;
        if self.memo.seen(&self.key, &self.spent_words) {
            return None;
        }
        let cursor = Cursor::Returned(self.first_remaining());
        Some(Frame { state, horizon, cursor, taken: None })
    }

    /// Fills the memo buffers with the relevant parts of the configuration. `key` must already list the calls that may
    /// come next.
    fn build_memo_key(&mut self, state: StateId, horizon: u32) {
        self.key[0] = self.relevance.as_ref().map_or(state, |relevance| relevance.state(state, horizon));
        self.spent_words.clear();

        // Classes whose values still matter are listed one by one. All other spent writes are only counted.
        let mut overwrites = self.spent_writes;
        for &class in self.ranges.at(horizon) {
            let Class { action, spent, .. } = self.classes[class as usize];
            if spent > 0 && self.role_of(action, horizon) == Role::Specific {
                self.spent_words.extend([class, spent]);
                if matches!(action, Transition::Write(_)) {
                    overwrites -= spent;
                }
            }
        }
        if overwrites > 0 && self.needs_overwrites(horizon) {
            self.spent_words.extend([OVERWRITE_CLASS, overwrites]);
        }
    }

    fn role_of(&self, action: Transition, horizon: u32) -> Role {
        self.relevance.as_ref().map_or(Role::Specific, |relevance| relevance.role(action, horizon))
    }

    fn needs_overwrites(&self, horizon: u32) -> bool {
        self.relevance.as_ref().is_some_and(|relevance| relevance.needs_overwrites(horizon))
    }

    /// Returns the next alternative, and the state after it.
    fn next_alternative(&mut self, frame: &mut Frame) -> Option<(Choice, StateId)> {
        loop {
            self.steps += 1;
            match frame.cursor {
                Cursor::Done => return None,
                Cursor::Only(call_index) => {
                    frame.cursor = Cursor::Done;
                    return Some((Choice::Returned(call_index), frame.state));
                }
                Cursor::Returned(call_index) => {
                    if !self.may_come_next(call_index, frame.horizon) {
                        frame.cursor = Cursor::Open(0);
                        continue;
                    }
                    frame.cursor = Cursor::Returned(self.next[call_index as usize]);
                    if let Some(state) = self.states.apply(self.calls[call_index as usize].action, frame.state) {
                        return Some((Choice::Returned(call_index), state));
                    }
                }
                Cursor::Open(index) => {
                    let class = match self.ranges.at(frame.horizon).get(index as usize) {
                        Some(&class) => {
                            frame.cursor = Cursor::Open(index + 1);
                            Some(class).filter(|class| self.has_role(*class, Role::Specific, frame.horizon))
                        }
                        None => {
                            frame.cursor = Cursor::Done;
                            self.find_overwrite(frame.horizon)
                        }
                    };
                    if let Some(class) = class
                        && let Some(state) = self.apply_open(class, frame)
                    {
                        return Some((Choice::Open(class), state));
                    }
                }
            }
        }
    }

    /// Returns whether a call of `class` may come next and has the role `wanted`.
    fn has_role(&self, class: u32, wanted: Role, horizon: u32) -> bool {
        self.is_available(class, horizon) && self.role_of(self.classes[class as usize].action, horizon) == wanted
    }

    /// Returns a class whose only role is to overwrite the state. One is enough, since they are interchangeable.
    fn find_overwrite(&mut self, horizon: u32) -> Option<u32> {
        if !self.needs_overwrites(horizon) {
            return None;
        }
        let invoked = self.classes.partition_point(|class| class.calls[0].invoked < horizon) as u32;
        let class = (0..invoked).find(|class| self.has_role(*class, Role::Overwrite, horizon));
        self.steps += u64::from(class.unwrap_or(invoked));
        class
    }

    /// Returns the state after an open call of `class`, if it changes the state and is observed (rule 4).
    fn apply_open(&mut self, class: u32, frame: &Frame) -> Option<StateId> {
        let state = self
            .states
            .apply(self.classes[class as usize].action, frame.state)
            .filter(|&state| state != frame.state)?;
        let mut call_index = self.first_remaining();
        while self.may_come_next(call_index, frame.horizon) {
            self.steps += 1;
            if observes(self.calls[call_index as usize].action, state, &self.states) {
                return Some(state);
            }
            call_index = self.next[call_index as usize];
        }
        let others = self.ranges.at(frame.horizon);
        self.steps += others.len() as u64;
        let is_observed = others.iter().any(|&other| {
            // A call cannot observe itself, so its own class needs a second call.
            let calls_needed = if other == class { 2 } else { 1 };
            self.has_unspent_calls(other, calls_needed, frame.horizon)
                && observes(self.classes[other as usize].action, state, &self.states)
        });
        is_observed.then_some(state)
    }

    /// Returns whether `class` has an unspent call that was invoked before `horizon`.
    fn is_available(&self, class: u32, horizon: u32) -> bool {
        self.has_unspent_calls(class, 1, horizon)
    }

    /// Returns whether `class` has at least `count` unspent calls that were invoked before `horizon`.
    fn has_unspent_calls(&self, class: u32, count: u32, horizon: u32) -> bool {
        let class = &self.classes[class as usize];
        let last_needed = class.spent + count - 1;
        class.calls.get(last_needed as usize).is_some_and(|call| call.invoked < horizon)
    }

    fn take(&mut self, choice: Choice) {
        match choice {
            Choice::Returned(call_index) => {
                let (before, after) = (self.previous[call_index as usize], self.next[call_index as usize]);
                self.next[before as usize] = after;
                self.previous[after as usize] = before;
            }
            Choice::Open(class) => {
                self.classes[class as usize].spent += 1;
                self.spent_writes += u32::from(matches!(self.classes[class as usize].action, Transition::Write(_)));
            }
        }
    }

    fn undo(&mut self, choice: Choice) {
        match choice {
            Choice::Returned(call_index) => {
                let (before, after) = (self.previous[call_index as usize], self.next[call_index as usize]);
                self.next[before as usize] = call_index;
                self.previous[after as usize] = call_index;
            }
            Choice::Open(class) => {
                self.classes[class as usize].spent -= 1;
                self.spent_writes -= u32::from(matches!(self.classes[class as usize].action, Transition::Write(_)));
            }
        }
    }

    /// Returns the ids of the calls that the choices on `stack` have linearized.
    fn order(&self, stack: &[Frame]) -> Vec<u32> {
        let mut next_in_class: Vec<usize> = vec![0; self.classes.len()];
        let mut ids = Vec::new();
        for choice in stack.iter().filter_map(|frame| frame.taken) {
            match choice {
                Choice::Returned(call_index) => ids.push(self.calls[call_index as usize].id),
                Choice::Open(class) => {
                    let next = &mut next_in_class[class as usize];
                    ids.push(self.classes[class as usize].calls[*next].id);
                    *next += 1;
                }
            }
        }
        ids
    }
}

/// Returns whether `action` is possible in `state` and never changes the register. A write of the current value does
/// not qualify, because elsewhere in the order it could restore that value.
fn only_observes(action: Transition, state: StateId) -> bool {
    match action {
        Transition::Read(value) => value == state,
        Transition::ReadBlank(value) => value == state || state == INITIAL,
        Transition::Cas { old, new, swapped: true } => old == state && new == state,
        Transition::Cas { old, swapped: false, .. } => old != state,
        Transition::Write(_) | Transition::Append(_) => false,
    }
}

/// Returns whether `action` is possible in `state` and depends on that state.
fn observes(action: Transition, state: StateId, states: &States) -> bool {
    match action {
        Transition::Read(value) => value == state,
        Transition::ReadBlank(value) => value == state || state == INITIAL,
        Transition::Write(_) => false,
        Transition::Cas { old, swapped, .. } => (old == state) == swapped,
        Transition::Append(_) => states.allows_append(state),
    }
}
