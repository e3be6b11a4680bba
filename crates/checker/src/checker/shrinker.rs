//! Schedules the edits that shrink a failing test case, such as a counterexample, a random walk or a script.
//!
//! The shrinker only chooses the next edit. The caller applies it and runs the candidate, and can therefore pause
//! between attempts. A *pass* tries one kind of edit across the whole case, and a *round* is a list of passes. Rounds
//! repeat until one has no successful edit.

use std::collections::VecDeque;
use std::ops::Range;

/// Tries one kind of edit on ranges of `width` indices, which start at multiples of `stride`.
#[derive(Clone, Copy, Debug)]
pub struct Pass<E> {
    pub edit: E,
    pub width: usize,
    pub stride: usize,
    /// A backward pass tries each index once. A forward pass tries an index again after a success.
    pub backward: bool,
}

impl<E> Pass<E> {
    /// Returns a forward pass over ranges that do not overlap.
    pub fn forward(edit: E, width: usize) -> Self {
        Pass { edit, width, stride: width, backward: false }
    }

    /// Returns a backward pass over ranges that do not overlap.
    pub(crate) fn backward(edit: E, width: usize) -> Self {
        Pass { edit, width, stride: width, backward: true }
    }
}

/// Returns `width`, half of it, and so on down to 1.
pub fn halvings(width: usize) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(width), |width| Some(width / 2)).take_while(|width| *width > 0)
}

/// An iterator-like source of edits. `E` is the caller's type for the kinds of edit.
#[derive(Clone, Debug)]
pub struct Shrinker<E> {
    /// The remaining passes of this round, starting with the current one.
    passes: VecDeque<Pass<E>>,
    /// The boundary between tried and untried indices in the current pass; `None` before its first edit.
    cursor: Option<usize>,
    /// Whether an edit has been accepted in this round.
    improved: bool,
}

impl<E: Copy> Shrinker<E> {
    /// Creates a shrinker whose first round consists of `passes`.
    pub fn new(passes: impl IntoIterator<Item = Pass<E>>) -> Self {
        Shrinker { passes: passes.into_iter().collect(), cursor: None, improved: false }
    }

    /// Returns the next edit and the indices to apply it to, or `None` when shrinking is finished. `count_of` returns
    /// how many items of the current case an edit can apply to, and `next_round` returns the passes of a new round.
    pub fn next<R: IntoIterator<Item = Pass<E>>>(
        &mut self,
        count_of: impl Fn(E) -> usize,
        next_round: impl Fn() -> R,
    ) -> Option<(E, Range<usize>)> {
        loop {
            if self.passes.is_empty() && self.improved {
                *self = Shrinker::new(next_round());
            }
            let pass = *self.passes.front()?;
            let count = count_of(pass.edit);
            if let Some(start) = self.advance_cursor(pass, count) {
                let end = count.min(start + pass.width);
                return Some((pass.edit, start..end));
            }
            self.passes.pop_front();
            self.cursor = None;
        }
    }

    /// Returns the start of the next range of `pass` among `count` items, or `None` if the pass is complete.
    fn advance_cursor(&mut self, pass: Pass<E>, count: usize) -> Option<usize> {
        if pass.backward {
            let untried_count = self.cursor.unwrap_or(count).min(count);
            let last_untried = untried_count.checked_sub(1)?;
            let start = last_untried - last_untried % pass.stride;
            self.cursor = Some(start);
            return Some(start);
        }

        let start = self.cursor.unwrap_or(0);
        if start >= count {
            return None;
        }
        self.cursor = Some(start + pass.stride);
        Some(start)
    }

    /// Records that the caller has kept the last edit, because the case still fails.
    pub fn accept(&mut self) {
        self.improved = true;
        // A forward pass retries the same range, because later items may have moved into it.
        if let (Some(Pass { stride, backward: false, .. }), Some(cursor)) = (self.passes.front(), &mut self.cursor) {
            *cursor = cursor.saturating_sub(*stride);
        }
    }
}
