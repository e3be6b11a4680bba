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
//!    before that read can lead.
//!
//! States that no operation distinguishes are one state (`states.rs`).

use super::history::{Action, Datum};
use super::memo::Memo;
use super::relevance::{ClassesByRange, Relevance, Role};
use super::states::{INITIAL, StateId, States, Transition};
use indexmap::IndexMap;
use std::sync::Arc;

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

/// Open calls with the same action, as (invoked, id) in the order of their invocations.
struct Class {
    action: Transition,
    calls: Vec<(u32, u32)>,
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

/// The number of reads that rule 5 examines.
const READS_AHEAD: usize = 4;
/// The maximum number of calls that rule 5 scans when it looks for reads or for their writes.
const CALLS_AHEAD: usize = 256;
/// The pseudo-class under which the memo counts all interchangeable overwrites.
const OVERWRITE_CLASS: u32 = u32::MAX;
// The amounts of work that count as one step.
const WORDS_PER_STEP: u64 = 8;
const CLASSES_PER_STEP: u64 = 4;

impl RegisterSearch {
    /// Creates a search over `calls`, which must be in invocation order. Their value ids index into `values`.
    pub fn new(calls: &[Call], values: Arc<Vec<Datum>>) -> Self {
        let known = calls.iter().filter(|call| call.returned.is_some() || !matches!(call.action, Action::Read(_)));
        let mut search = RegisterSearch {
            calls: Vec::with_capacity(calls.len()),
            next: Vec::new(),
            previous: Vec::new(),
            classes: Vec::new(),
            ranges: ClassesByRange::default(),
            writers: IndexMap::new(),
            spent_writes: 0,
            states: States::new(values, known.clone().map(|call| call.action)),
            relevance: None,
            memo: Memo::new(),
            key: Vec::new(),
            spent_words: Vec::new(),
            stack: Vec::new(),
            state: INITIAL,
            deepest: 0,
            steps: calls.len() as u64,
        };
        let mut class_of: IndexMap<Transition, u32> = IndexMap::new();
        for &Call { id, invoked, returned, action } in known {
            let action = search.states.translate(action);
            if let Some(returned) = returned {
                search.calls.push(Returned { id, invoked, returned, action });
                continue;
            }
            let class = *class_of.entry(action).or_insert(search.classes.len() as u32);
            if class as usize == search.classes.len() {
                search.classes.push(Class { action, calls: Vec::new(), spent: 0 });
                if let Transition::Write(new) | Transition::Cas { new, .. } = action {
                    search.writers.entry(new).or_default().push(class);
                }
            }
            search.classes[class as usize].calls.push((invoked, id));
        }
        search.relevance = Relevance::new(
            search.states.len(),
            search.calls.iter().map(|call| (call.returned, call.action)),
            search.classes.iter().map(|class| class.action),
        );
        let until = |action| search.relevance.as_ref().map_or(u32::MAX, |relevance| relevance.matters_until(action));
        let spans: Vec<(u32, u32)> =
            search.classes.iter().map(|class| (class.calls[0].0, until(class.action))).collect();
        search.ranges = ClassesByRange::new(&spans, search.calls.iter().map(|call| call.returned).max().unwrap_or(0));
        let sentinel = search.calls.len() as u32;
        search.next =
            (0..=sentinel).map(|call_index| if call_index == sentinel { 0 } else { call_index + 1 }).collect();
        search.previous =
            (0..=sentinel).map(|call_index| if call_index == 0 { sentinel } else { call_index - 1 }).collect();
        search
    }

    /// Searches for about `budget` steps and subtracts the steps taken. A step takes about ten nanoseconds. An
    /// inconclusive search resumes on the next call.
    pub fn run(&mut self, budget: &mut u64) -> SearchResult {
        let mut stack = std::mem::take(&mut self.stack);
        let found = loop {
            if self.first_remaining() == self.sentinel() {
                break SearchResult::Order(self.order(&stack));
            }
            if self.steps + self.memo.steps >= *budget {
                break SearchResult::Inconclusive;
            }
            stack.extend(self.enter(self.state));
            match self.advance(&mut stack) {
                Some(reached) => self.state = reached,
                None => break SearchResult::NotLinearizable { from: self.deepest, hint: self.deepest },
            }
        };
        self.stack = stack;
        *budget = budget.saturating_sub(std::mem::take(&mut self.steps) + std::mem::take(&mut self.memo.steps));
        found
    }

    /// Returns the position up to which the search has found a linearization.
    pub fn deepest(&self) -> u32 {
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

    /// Enters a configuration. Returns `None` if it was visited before or leads nowhere.
    fn enter(&mut self, state: StateId) -> Option<Frame> {
        let mut horizon = u32::MAX;
        let mut call_index = self.first_remaining();
        while call_index != self.sentinel() && self.calls[call_index as usize].invoked < horizon {
            horizon = horizon.min(self.calls[call_index as usize].returned);
            call_index = self.next[call_index as usize];
        }
        self.deepest = self.deepest.max(horizon);
        self.key.clear();
        self.key.push(state);
        let mut call_index = self.first_remaining();
        while call_index != self.sentinel() && self.calls[call_index as usize].invoked < horizon {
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
        let mut overwrites = self.spent_writes;
        for &class in self.ranges.at(horizon) {
            let Class { action, spent, .. } = self.classes[class as usize];
            if spent > 0 && self.role_of(action, horizon) == Role::Specific {
                self.spent_words.extend([class, spent]);
                overwrites -= if matches!(action, Transition::Write(_)) { spent } else { 0 };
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
                    if call_index == self.sentinel() || self.calls[call_index as usize].invoked >= frame.horizon {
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
        self.is_available(class, 0, horizon) && self.role_of(self.classes[class as usize].action, horizon) == wanted
    }

    /// Returns a class whose only role is to overwrite the state. One is enough, since they are interchangeable.
    fn find_overwrite(&mut self, horizon: u32) -> Option<u32> {
        if !self.needs_overwrites(horizon) {
            return None;
        }
        let invoked = self.classes.partition_point(|class| class.calls[0].0 < horizon) as u32;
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
        while call_index != self.sentinel() && self.calls[call_index as usize].invoked < frame.horizon {
            self.steps += 1;
            if observes(self.calls[call_index as usize].action, state, &self.states) {
                return Some(state);
            }
            call_index = self.next[call_index as usize];
        }
        let others = self.ranges.at(frame.horizon);
        self.steps += others.len() as u64;
        let is_observed = others.iter().any(|&other| {
            self.is_available(other, u32::from(other == class), frame.horizon)
                && observes(self.classes[other as usize].action, state, &self.states)
        });
        is_observed.then_some(state)
    }

    /// Returns whether `class` still has a call invoked before `horizon` after `skip` more of its calls are spent.
    fn is_available(&self, class: u32, skip: u32, horizon: u32) -> bool {
        let class = &self.classes[class as usize];
        class.calls.get((class.spent + skip) as usize).is_some_and(|&(invoked, _)| invoked < horizon)
    }

    /// Returns whether rule 5 excludes `state`.
    fn is_dead_end(&mut self, state: StateId) -> bool {
        let mut reads = 0;
        let mut call_index = self.first_remaining();
        for _ in 0..CALLS_AHEAD {
            if call_index == self.sentinel() || reads == READS_AHEAD {
                break;
            }
            let Returned { returned, action, .. } = self.calls[call_index as usize];
            if let Transition::Read(goal)
            | Transition::ReadBlank(goal)
            | Transition::Cas { old: goal, swapped: true, .. } = action
            {
                reads += 1;
                let mut reaches =
                    |goal| self.states.may_grow_into(state, goal) || self.may_be_written(goal, call_index, returned);
                if !(reaches(goal) || matches!(action, Transition::ReadBlank(_)) && reaches(INITIAL)) {
                    return true;
                }
            }
            call_index = self.next[call_index as usize];
        }
        self.steps += 1;
        false
    }

    /// Returns whether a remaining call other than `reader`, invoked before position `until`, may write a value that
    /// can lead to `goal`. It returns `true` if there are too many calls to examine.
    fn may_be_written(&mut self, goal: StateId, reader: u32, until: u32) -> bool {
        let leads_to_goal = |states: &States, action| match action {
            Transition::Write(new) | Transition::Cas { new, swapped: true, .. } => states.may_grow_into(new, goal),
            Transition::Read(_)
            | Transition::ReadBlank(_)
            | Transition::Append(_)
            | Transition::Cas { swapped: false, .. } => false,
        };
        let mut call_index = self.first_remaining();
        for passed in 0.. {
            if call_index == self.sentinel() || self.calls[call_index as usize].invoked > until {
                break;
            }
            self.steps += 1;
            if passed == CALLS_AHEAD
                || call_index != reader && leads_to_goal(&self.states, self.calls[call_index as usize].action)
            {
                return true;
            }
            call_index = self.next[call_index as usize];
        }
        if self.relevance.is_some() {
            return self.writers.get(&goal).into_iter().flatten().any(|class| self.is_available(*class, 0, until));
        }
        self.steps += self.classes.len() as u64 / CLASSES_PER_STEP;
        (0..self.classes.len() as u32).any(|class| {
            leads_to_goal(&self.states, self.classes[class as usize].action) && self.is_available(class, 0, until)
        })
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

    fn order(&self, stack: &[Frame]) -> Vec<u32> {
        let mut taken: Vec<usize> = vec![0; self.classes.len()];
        let ids = stack.iter().filter_map(|frame| frame.taken).map(|choice| match choice {
            Choice::Returned(call_index) => self.calls[call_index as usize].id,
            Choice::Open(class) => {
                let number = &mut taken[class as usize];
                *number += 1;
                self.classes[class as usize].calls[*number - 1].1
            }
        });
        ids.collect()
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
