//! Removes unnecessary steps from a counterexample.
//!
//! A breadth-first search finds a shortest counterexample first. One that was found depth first, by stages or in a run
//! may have unnecessary steps. They are removed one by one, from the last to the first, as long as the rest still
//! violates the property (DSLabs calls this a trace minimiser).

use super::shrinker::{Pass, Shrinker};

/// Removes steps, one at a time, until every remaining step is necessary. `breaks` returns how many of the first steps
/// of a candidate are enough to violate the property, or `None` if it does not violate it.
pub fn minimize<A: Clone>(steps: &[A], mut breaks: impl FnMut(&[A]) -> Option<usize>) -> Vec<A> {
    let round = || [Pass::backward((), 1)];
    let (mut kept, mut shrinker) = (steps.to_vec(), Shrinker::new(round()));
    while let Some(((), removed)) = shrinker.next(|()| kept.len(), round) {
        let mut candidate = kept.clone();
        candidate.drain(removed);
        if let Some(length) = breaks(&candidate) {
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
