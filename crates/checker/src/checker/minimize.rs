//! Removes unnecessary steps from a counterexample.
//!
//! A breadth-first search finds a shortest counterexample, but one from a depth-first search, a search through
//! intermediate goals or a simulated run may contain unnecessary steps. They are removed one by one, from last to
//! first, as long as the rest still violates the property (DSLabs calls this a trace minimiser).

use super::shrinker::{Pass, Shrinker};

/// Removes steps, one at a time, until every remaining step is necessary. `failing_prefix` returns the length of the
/// prefix of a candidate that violates the property, or `None` if the candidate does not violate it.
pub(crate) fn minimize<A: Clone>(steps: &[A], mut failing_prefix: impl FnMut(&[A]) -> Option<usize>) -> Vec<A> {
    // Removal is the only kind of edit, so the edit type is `()`.
    let passes = || [Pass::backward((), 1)];
    let mut kept = steps.to_vec();
    let mut shrinker = Shrinker::new(passes());
    while let Some(((), removed)) = shrinker.next(|()| kept.len(), passes) {
        let mut candidate = kept.clone();
        candidate.drain(removed);
        if let Some(length) = failing_prefix(&candidate) {
            candidate.truncate(length);
            kept = candidate;
            shrinker.accept();
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::minimize;

    #[test]
    fn unneeded_steps_are_removed() {
        let breaks = |steps: &[u8]| {
            let first = steps.iter().position(|step| *step == 3)?;
            steps[first..].iter().position(|step| *step == 7).map(|last| first + last + 1)
        };
        assert_eq!(minimize(&[7, 1, 3, 3, 2, 7, 9], breaks), [3, 7]);
        assert_eq!(minimize(&[3, 7], breaks), [3, 7]);
    }
}
