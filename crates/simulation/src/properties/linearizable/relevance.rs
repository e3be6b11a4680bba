//! The parts of a configuration that can still matter at a given point of the search.
//!
//! Once the last operation that distinguishes a value from others has its place, it does not matter any more whether
//! the register holds this value, or whether an open write of it was used. Without this rule, every open call that had
//! to be used would double the configurations for the rest of the history.

use super::states::{INITIAL, Move, StateId, UNSEEN};

/// The use that an open call can still have.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Use {
    /// It leads to a value that may still be seen, or it is the only call that leads away from one.
    Itself,
    /// It only leads away from the present value, like any other such call.
    Escape,
    /// None.
    Nothing,
}

/// By state: the position in which the last call returned that distinguishes it from others. All calls that returned before
/// the horizon of the search have their place.
pub(super) struct Relevance {
    last_seen: Vec<u32>,
    /// By state: the position of the last `cas` that failed because the register did not hold this value.
    last_refused: Vec<u32>,
    last_refused_any: u32,
}

impl Relevance {
    /// Computes the relevance of `states` states from the calls that returned (with their positions) and the open ones.
    /// Returns `None` if strings are appended.
    pub fn new(
        states: usize,
        returned: impl Iterator<Item = (u32, Move)>,
        open: impl Iterator<Item = Move> + Clone,
    ) -> Option<Self> {
        let mut relevance =
            Relevance { last_seen: vec![0; states], last_refused: vec![0; states], last_refused_any: 0 };
        for (position, action) in returned {
            match action {
                Move::Read(seen) | Move::Cas { old: seen, took: true, .. } => {
                    raise(&mut relevance.last_seen, seen, position)
                }
                Move::ReadBlank(seen) => {
                    raise(&mut relevance.last_seen, seen, position);
                    raise(&mut relevance.last_seen, INITIAL, position);
                }
                Move::Cas { old, took: false, .. } => {
                    raise(&mut relevance.last_seen, old, position);
                    raise(&mut relevance.last_refused, old, position);
                    relevance.last_refused_any = relevance.last_refused_any.max(position);
                }
                Move::Write(_) => {}
                Move::Append(_) => return None,
            }
        }
        if open.clone().any(|action| matches!(action, Move::Append(_))) {
            return None;
        }
        relevance.follow(open);
        Some(relevance)
    }

    /// Passes the positions on along open `cas` calls, the latest first: an old value matters as long as the new one does.
    fn follow(&mut self, open: impl Iterator<Item = Move>) {
        let mut steps: Vec<(StateId, StateId)> = open
            .filter_map(|action| match action {
                Move::Cas { old, new, .. } => Some((new, old)),
                Move::Read(_) | Move::ReadBlank(_) | Move::Write(_) | Move::Append(_) => None,
            })
            .collect();
        steps.sort();
        let mut by_position: Vec<(u32, StateId)> = self.last_seen.iter().copied().zip(0..).collect();
        by_position.sort();
        let mut reached = vec![false; self.last_seen.len()];
        let mut ahead = Vec::new();
        for (_, from) in by_position.into_iter().rev() {
            ahead.push(from);
            while let Some(state) = ahead.pop() {
                if std::mem::replace(&mut reached[state as usize], true) {
                    continue;
                }
                self.last_seen[state as usize] = self.last_seen[from as usize];
                let first = steps.partition_point(|(new, _)| *new < state);
                ahead.extend(steps[first..].iter().take_while(|(new, _)| *new == state).map(|(_, old)| *old));
            }
        }
    }

    /// Returns `state`, or [`UNSEEN`] if no call from `horizon` on distinguishes the two.
    pub fn state(&self, state: StateId, horizon: u32) -> StateId {
        if self.last_seen[state as usize] < horizon { UNSEEN } else { state }
    }

    /// Returns the last horizon at which an open call has the use [`Use::Itself`].
    pub fn matters_until(&self, action: Move) -> u32 {
        match action {
            Move::Write(new) => self.last_seen[new as usize],
            Move::Cas { old, new, .. } => self.last_seen[new as usize].max(self.last_refused[old as usize]),
            Move::Read(_) | Move::ReadBlank(_) => 0,
            Move::Append(_) => u32::MAX,
        }
    }

    /// Returns whether an open write can still serve as an escape.
    pub fn needs_escapes(&self, horizon: u32) -> bool {
        self.last_refused_any >= horizon
    }

    /// Returns the use that an open call can still have.
    pub fn of(&self, action: Move, horizon: u32) -> Use {
        match action {
            _ if self.matters_until(action) >= horizon => Use::Itself,
            Move::Write(_) if self.needs_escapes(horizon) => Use::Escape,
            _ => Use::Nothing,
        }
    }
}

/// For each range of the history, the classes of open calls that matter somewhere in it. Without this index, each step
/// would examine every open call so far.
#[derive(Default)]
pub(super) struct ClassesByRange {
    length: u32,
    classes: Vec<Vec<u32>>,
}

impl ClassesByRange {
    /// The shortest range, in positions.
    const SHORTEST: u32 = 128;
    /// The highest number of entries in the index.
    const ENTRIES: usize = 4 << 20;

    /// Indexes classes by the first and the last position at which each matters. No horizon is beyond `end`.
    pub fn new(spans: &[(u32, u32)], end: u32) -> Self {
        let most = (Self::ENTRIES / spans.len().max(1)).max(1) as u32;
        // Other registers can fill the positions between the calls of this one.
        let length = (end / most.min(spans.len().max(1) as u32) + 1).max(Self::SHORTEST);
        let mut classes = vec![Vec::new(); (end / length) as usize + 1];
        for (class, &(first, last)) in (0..).zip(spans) {
            (first / length..=last.min(end) / length).for_each(|range| classes[range as usize].push(class));
        }
        ClassesByRange { length, classes }
    }

    /// Returns the classes that can matter at `horizon`, in ascending order.
    pub fn at(&self, horizon: u32) -> &[u32] {
        &self.classes[(horizon / self.length) as usize]
    }
}

fn raise(positions: &mut [u32], state: StateId, position: u32) {
    let last = &mut positions[state as usize];
    *last = position.max(*last);
}
