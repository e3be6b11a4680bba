//! Rebuilds the states and actions of a path. To save memory, a search stores only the index of each step.

use super::model::{Model, Path, Steps};

/// Replays a path. `choices[0]` is the index of an initial state, and each later element is an index into the
/// successors of the state reached so far. Returns `None` if the model has no such path.
pub(crate) fn replay<M: Model>(model: &M, choices: &[u32]) -> Option<Path<M>> {
    let (first, rest) = choices.split_first()?;
    let start = model.initial().into_iter().nth(*first as usize)?;
    let mut path = Path { start, steps: Vec::with_capacity(rest.len()) };
    for choice in rest {
        let mut chooser = StepChooser { to_skip: *choice, chosen: None };
        model.successors(path.end(), &mut chooser);
        path.steps.push(chooser.chosen?);
    }
    Some(path)
}

/// Skips `to_skip` steps and keeps the next one.
struct StepChooser<M: Model> {
    to_skip: u32,
    chosen: Option<(M::Action, M::State)>,
}

impl<M: Model> Steps<M> for StepChooser<M> {
    fn marked(&mut self, action: M::Action, state: M::State, _marks: u64) {
        if self.chosen.is_none() {
            match self.to_skip.checked_sub(1) {
                Some(to_skip) => self.to_skip = to_skip,
                None => self.chosen = Some((action, state)),
            }
        }
    }
}
