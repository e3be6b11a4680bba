//! The search for a linearization of one register.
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
use super::relevance::{ClassesByRange, Relevance, Use};
use super::states::{INITIAL, Move, StateId, States};
use indexmap::IndexMap;
use std::sync::Arc;

/// One operation on the register.
#[derive(Clone, Copy, Debug)]
pub(super) struct Call {
    pub id: u32,
    pub invoked: u32,
    /// `None`: open.
    pub returned: Option<u32>,
    pub action: Action,
}

/// The result of a search.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// A linearization, by the calls' ids.
    Order(Vec<u32>),
    /// There is none. Everything that returned before position `from` can be linearized. Everything up to `hint`
    /// probably cannot.
    Nothing { from: u32, hint: u32 },
    /// The steps were not enough.
    Unsettled,
}

/// A call that returned.
#[derive(Clone, Copy)]
struct Returned {
    id: u32,
    invoked: u32,
    returned: u32,
    action: Move,
}

/// Open calls with the same action, as (invoked, id) in the order of their invocations.
struct Class {
    action: Move,
    calls: Vec<(u32, u32)>,
    spent: u32,
}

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
    /// A place among the classes of the present range. An escape follows the last one.
    Open(u32),
    Done,
}

struct Frame {
    state: StateId,
    /// The first return among the remaining calls. A call that was invoked later cannot come next.
    horizon: u32,
    cursor: Cursor,
    taken: Option<Choice>,
}

pub(super) struct RegisterSearch {
    calls: Vec<Returned>,
    /// A linked list of the remaining returned calls, in the order of their invocations. Both ends are `calls.len()`.
    next: Vec<u32>,
    previous: Vec<u32>,
    classes: Vec<Class>,
    ranges: ClassesByRange,
    /// By state: the classes that write it.
    writers: IndexMap<StateId, Vec<u32>>,
    /// The number of open writes that are spent.
    spent_writes: u32,
    states: States,
    /// `None` where strings are appended: there everything matters.
    relevance: Option<Relevance>,
    memo: Memo,
    key: Vec<u32>,
    spent_words: Vec<u32>,
    /// The choices that lead to `state`.
    stack: Vec<Frame>,
    state: StateId,
    deepest: u32,
    steps: u64,
}

/// The number of reads that rule 5 examines, and the number of calls that it passes on the way to each.
const READS_AHEAD: usize = 4;
const CALLS_AHEAD: usize = 256;

impl RegisterSearch {
    /// Creates a search over `calls`, in the order of their invocations. Their values are numbers in `values`.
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
        let mut class_of: IndexMap<Move, u32> = IndexMap::new();
        for &Call { id, invoked, returned, action } in known {
            let action = search.states.translate(action);
            if let Some(returned) = returned {
                search.calls.push(Returned { id, invoked, returned, action });
                continue;
            }
            let class = *class_of.entry(action).or_insert(search.classes.len() as u32);
            if class as usize == search.classes.len() {
                search.classes.push(Class { action, calls: Vec::new(), spent: 0 });
                if let Move::Write(new) | Move::Cas { new, .. } = action {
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
        let end = search.calls.len() as u32;
        search.next = (0..=end).map(|node| if node == end { 0 } else { node + 1 }).collect();
        search.previous = (0..=end).map(|node| if node == 0 { end } else { node - 1 }).collect();
        search
    }

    /// Searches for about `budget` steps and subtracts them from it. A step takes about ten nanoseconds. A search that is
    /// not settled goes on at the next call.
    pub fn run(&mut self, budget: &mut u64) -> Found {
        let mut stack = std::mem::take(&mut self.stack);
        let found = loop {
            if self.next[self.end() as usize] == self.end() {
                break Found::Order(self.order(&stack));
            }
            if self.steps + self.memo.steps >= *budget {
                break Found::Unsettled;
            }
            stack.extend(self.enter(self.state));
            match self.advance(&mut stack) {
                Some(reached) => self.state = reached,
                None => break Found::Nothing { from: self.deepest, hint: self.deepest },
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

    /// Undoes steps back to the last configuration that has another alternative, and takes it.
    fn advance(&mut self, stack: &mut Vec<Frame>) -> Option<StateId> {
        while let Some(mut frame) = stack.pop() {
            if let Some(choice) = frame.taken.take() {
                self.undo(choice);
            }
            if let Some((choice, state)) = self.alternative(&mut frame) {
                self.take(choice);
                frame.taken = Some(choice);
                stack.push(frame);
                return Some(state);
            }
        }
        None
    }

    fn end(&self) -> u32 {
        self.calls.len() as u32
    }

    /// Enters a configuration. Returns `None` if it was visited before or leads nowhere.
    fn enter(&mut self, state: StateId) -> Option<Frame> {
        let mut horizon = u32::MAX;
        let mut node = self.next[self.end() as usize];
        while node != self.end() && self.calls[node as usize].invoked < horizon {
            horizon = horizon.min(self.calls[node as usize].returned);
            node = self.next[node as usize];
        }
        self.deepest = self.deepest.max(horizon);
        self.key.clear();
        self.key.push(state);
        let mut node = self.next[self.end() as usize];
        while node != self.end() && self.calls[node as usize].invoked < horizon {
            self.steps += 1;
            if keeps(self.calls[node as usize].action, state) {
                return Some(Frame { state, horizon, cursor: Cursor::Only(node), taken: None });
            }
            self.key.push(node);
            node = self.next[node as usize];
        }
        if self.is_doomed(state) {
            return None;
        }
        self.note_what_matters(state, horizon);
        self.steps += 1 + self.spent_words.len() as u64 / 8;
        if self.memo.seen(&self.key, &self.spent_words) {
            return None;
        }
        let cursor = Cursor::Returned(self.next[self.end() as usize]);
        Some(Frame { state, horizon, cursor, taken: None })
    }

    /// Writes the relevant parts of the configuration to `key`, which has the calls that may come next already, and to
    /// `spent_words`.
    fn note_what_matters(&mut self, state: StateId, horizon: u32) {
        self.key[0] = self.relevance.as_ref().map_or(state, |relevance| relevance.state(state, horizon));
        self.spent_words.clear();
        let mut escapes = self.spent_writes;
        for &class in self.ranges.at(horizon) {
            let Class { action, spent, .. } = self.classes[class as usize];
            if spent > 0 && self.use_of(action, horizon) == Use::Itself {
                self.spent_words.extend([class, spent]);
                escapes -= if matches!(action, Move::Write(_)) { spent } else { 0 };
            }
        }
        if escapes > 0 && self.needs_escapes(horizon) {
            self.spent_words.extend([u32::MAX, escapes]);
        }
    }

    fn use_of(&self, action: Move, horizon: u32) -> Use {
        self.relevance.as_ref().map_or(Use::Itself, |relevance| relevance.of(action, horizon))
    }

    fn needs_escapes(&self, horizon: u32) -> bool {
        self.relevance.as_ref().is_some_and(|relevance| relevance.needs_escapes(horizon))
    }

    /// Returns the next alternative, and the state after it.
    fn alternative(&mut self, frame: &mut Frame) -> Option<(Choice, StateId)> {
        loop {
            self.steps += 1;
            match frame.cursor {
                Cursor::Done => return None,
                Cursor::Only(node) => {
                    frame.cursor = Cursor::Done;
                    return Some((Choice::Returned(node), frame.state));
                }
                Cursor::Returned(node) => {
                    if node == self.end() || self.calls[node as usize].invoked >= frame.horizon {
                        frame.cursor = Cursor::Open(0);
                        continue;
                    }
                    frame.cursor = Cursor::Returned(self.next[node as usize]);
                    if let Some(state) = self.states.apply(self.calls[node as usize].action, frame.state) {
                        return Some((Choice::Returned(node), state));
                    }
                }
                Cursor::Open(index) => {
                    let class = match self.ranges.at(frame.horizon).get(index as usize) {
                        Some(&class) => {
                            frame.cursor = Cursor::Open(index + 1);
                            Some(class).filter(|class| self.has_use(*class, Use::Itself, frame.horizon))
                        }
                        None => {
                            frame.cursor = Cursor::Done;
                            self.escape(frame.horizon)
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

    /// Returns whether a call of `class` may come next and has this use.
    fn has_use(&self, class: u32, wanted: Use, horizon: u32) -> bool {
        self.is_available(class, 0, horizon) && self.use_of(self.classes[class as usize].action, horizon) == wanted
    }

    /// Returns one class that only leads away from the state. Any other would do the same.
    fn escape(&mut self, horizon: u32) -> Option<u32> {
        if !self.needs_escapes(horizon) {
            return None;
        }
        let invoked = self.classes.partition_point(|class| class.calls[0].0 < horizon) as u32;
        let class = (0..invoked).find(|class| self.has_use(*class, Use::Escape, horizon));
        self.steps += u64::from(class.unwrap_or(invoked));
        class
    }

    /// Returns the state after an open call of `class`, if it changes the state and is observed (rule 4).
    fn apply_open(&mut self, class: u32, frame: &Frame) -> Option<StateId> {
        let state = self
            .states
            .apply(self.classes[class as usize].action, frame.state)
            .filter(|&state| state != frame.state)?;
        let mut node = self.next[self.end() as usize];
        while node != self.end() && self.calls[node as usize].invoked < frame.horizon {
            self.steps += 1;
            if sees(self.calls[node as usize].action, state, &self.states) {
                return Some(state);
            }
            node = self.next[node as usize];
        }
        let others = self.ranges.at(frame.horizon);
        self.steps += others.len() as u64;
        let next = others.iter().any(|&other| {
            self.is_available(other, u32::from(other == class), frame.horizon)
                && sees(self.classes[other as usize].action, state, &self.states)
        });
        next.then_some(state)
    }

    /// Returns whether `class` has another call that was invoked before `horizon`, after `more` further calls.
    fn is_available(&self, class: u32, more: u32, horizon: u32) -> bool {
        let class = &self.classes[class as usize];
        class.calls.get((class.spent + more) as usize).is_some_and(|&(invoked, _)| invoked < horizon)
    }

    /// Returns whether rule 5 excludes `state`.
    fn is_doomed(&mut self, state: StateId) -> bool {
        let mut reads = 0;
        let mut node = self.next[self.end() as usize];
        for _ in 0..CALLS_AHEAD {
            if node == self.end() || reads == READS_AHEAD {
                break;
            }
            let Returned { returned, action, .. } = self.calls[node as usize];
            if let Move::Read(goal) | Move::ReadBlank(goal) | Move::Cas { old: goal, took: true, .. } = action {
                reads += 1;
                let mut reaches =
                    |goal| self.states.may_grow_into(state, goal) || self.may_be_replaced(goal, node, returned);
                if !(reaches(goal) || matches!(action, Move::ReadBlank(_)) && reaches(INITIAL)) {
                    return true;
                }
            }
            node = self.next[node as usize];
        }
        self.steps += 1;
        false
    }

    /// Returns whether a remaining call other than `reader`, invoked before position `until`, may write a value that can
    /// lead to `goal`. It returns `true` if there are too many calls to examine.
    fn may_be_replaced(&mut self, goal: StateId, reader: u32, until: u32) -> bool {
        let leads = |states: &States, action| match action {
            Move::Write(new) | Move::Cas { new, took: true, .. } => states.may_grow_into(new, goal),
            Move::Read(_) | Move::ReadBlank(_) | Move::Append(_) | Move::Cas { took: false, .. } => false,
        };
        let mut node = self.next[self.end() as usize];
        for passed in 0.. {
            if node == self.end() || self.calls[node as usize].invoked > until {
                break;
            }
            self.steps += 1;
            if passed == CALLS_AHEAD || node != reader && leads(&self.states, self.calls[node as usize].action) {
                return true;
            }
            node = self.next[node as usize];
        }
        if self.relevance.is_some() {
            return self.writers.get(&goal).into_iter().flatten().any(|class| self.is_available(*class, 0, until));
        }
        self.steps += self.classes.len() as u64 / 4;
        (0..self.classes.len() as u32)
            .any(|class| leads(&self.states, self.classes[class as usize].action) && self.is_available(class, 0, until))
    }

    fn take(&mut self, choice: Choice) {
        match choice {
            Choice::Returned(node) => {
                let (before, after) = (self.previous[node as usize], self.next[node as usize]);
                self.next[before as usize] = after;
                self.previous[after as usize] = before;
            }
            Choice::Open(class) => {
                self.classes[class as usize].spent += 1;
                self.spent_writes += u32::from(matches!(self.classes[class as usize].action, Move::Write(_)));
            }
        }
    }

    fn undo(&mut self, choice: Choice) {
        match choice {
            Choice::Returned(node) => {
                let (before, after) = (self.previous[node as usize], self.next[node as usize]);
                self.next[before as usize] = node;
                self.previous[after as usize] = node;
            }
            Choice::Open(class) => {
                self.classes[class as usize].spent -= 1;
                self.spent_writes -= u32::from(matches!(self.classes[class as usize].action, Move::Write(_)));
            }
        }
    }

    fn order(&self, stack: &[Frame]) -> Vec<u32> {
        let mut taken: Vec<usize> = vec![0; self.classes.len()];
        let ids = stack.iter().filter_map(|frame| frame.taken).map(|choice| match choice {
            Choice::Returned(node) => self.calls[node as usize].id,
            Choice::Open(class) => {
                let number = &mut taken[class as usize];
                *number += 1;
                self.classes[class as usize].calls[*number - 1].1
            }
        });
        ids.collect()
    }
}

/// Returns whether `action` fits `state` and never changes a state that it fits. (A write of the present value may
/// change it: in another place it restores the value.)
fn keeps(action: Move, state: StateId) -> bool {
    match action {
        Move::Read(value) => value == state,
        Move::ReadBlank(value) => value == state || state == INITIAL,
        Move::Cas { old, new, took: true } => old == state && new == state,
        Move::Cas { old, took: false, .. } => old != state,
        Move::Write(_) | Move::Append(_) => false,
    }
}

/// Returns whether `action` fits `state` and distinguishes it from others.
fn sees(action: Move, state: StateId, states: &States) -> bool {
    match action {
        Move::Read(value) => value == state,
        Move::ReadBlank(value) => value == state || state == INITIAL,
        Move::Write(_) => false,
        Move::Cas { old, took, .. } => (old == state) == took,
        Move::Append(_) => states.takes_appends(state),
    }
}
