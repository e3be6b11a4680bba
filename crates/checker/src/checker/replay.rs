//! Replays a path from the numbers of its steps.

use super::model::{Model, Path, Steps};

/// Returns the path that begins in the initial state number `choices[0]` and takes the steps with the following
/// numbers, or `None` if the model has no such path.
pub fn replay<M: Model>(model: &M, choices: &[u32]) -> Option<Path<M>> {
    let (first, rest) = choices.split_first()?;
    let start = model.initial().into_iter().nth(*first as usize)?;
    let mut path = Path { start, steps: Vec::with_capacity(rest.len()) };
    for choice in rest {
        let mut chooser = StepChooser { before: *choice, chosen: None };
        model.successors(path.end(), &mut chooser);
        path.steps.push(chooser.chosen?);
    }
    Some(path)
}

/// Skips steps until the chosen one.
struct StepChooser<M: Model> {
    before: u32,
    chosen: Option<(M::Action, M::State)>,
}

impl<M: Model> Steps<M> for StepChooser<M> {
    fn marked(&mut self, action: M::Action, state: M::State, _marks: u64) {
        if self.chosen.is_none() {
            match self.before.checked_sub(1) {
                Some(before) => self.before = before,
                None => self.chosen = Some((action, state)),
            }
        }
    }
}
