//! The loop that shrinks a failing case: the steps of a counterexample, a walk, a script, or the moves of a run.
//!
//! The loop only says which edit comes next. Its caller applies the edit and runs the candidate, and so can work in slices.
//! Rounds of passes follow each other until a whole round has had no success.

use std::collections::VecDeque;
use std::ops::Range;

/// Tries one kind of edit on `width` indices at a time, from every `stride`-th index.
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
    pub fn backward(edit: E, width: usize) -> Self {
        Pass { edit, width, stride: width, backward: true }
    }
}

/// Returns `width`, half of it, and so on down to 1.
pub fn halvings(width: usize) -> impl Iterator<Item = usize> {
    std::iter::successors(Some(width), |width| Some(width / 2)).take_while(|width| *width > 0)
}

/// The position of the loop.
#[derive(Clone, Debug)]
pub struct Shrinker<E> {
    /// The rest of the round, beginning with the present pass.
    passes: VecDeque<Pass<E>>,
    /// The border between the indices that the pass has tried and the others; `None` before its first edit.
    border: Option<usize>,
    improved: bool,
}

impl<E: Copy> Shrinker<E> {
    /// Begins with the passes of the first round.
    pub fn new(passes: impl IntoIterator<Item = Pass<E>>) -> Self {
        Shrinker { passes: passes.into_iter().collect(), border: None, improved: false }
    }

    /// Returns the next edit and its indices, or `None` if the case is as small as it gets. `count_of` counts the indices that the
    /// smallest case so far has for an edit, and `next_round` lists the passes of another round.
    pub fn next<R: IntoIterator<Item = Pass<E>>>(
        &mut self,
        count_of: impl Fn(E) -> usize,
        next_round: impl Fn() -> R,
    ) -> Option<(E, Range<usize>)> {
        loop {
            if self.passes.is_empty() && self.improved {
                *self = Shrinker::new(next_round());
            }
            let Pass { edit, width, stride, backward } = *self.passes.front()?;
            let count = count_of(edit);
            let start = if backward {
                self.border.unwrap_or(count).min(count).checked_sub(1).map(|last| last - last % stride)
            } else {
                Some(self.border.unwrap_or(0)).filter(|start| *start < count)
            };
            self.border = start.map(|start| if backward { start } else { start + stride });
            match start {
                Some(start) => return Some((edit, start..count.min(start + width))),
                None => self.passes.pop_front(),
            };
        }
    }

    /// Records that the case still fails after the last edit, so that the caller keeps the edit.
    pub fn accept(&mut self) {
        self.improved = true;
        if let (Some(Pass { stride, backward: false, .. }), Some(border)) = (self.passes.front(), &mut self.border) {
            *border = border.saturating_sub(*stride);
        }
    }
}
