//! Shrinks a failing random walk by removing steps, crashes and nodes, as long as the same property is violated first.
//!
//! Steps that depend on a removed step are dropped during the replay, so one removal can eliminate a whole exchange of
//! messages.

use super::plan::WalkConfig;
use super::step::{Action, Path, Step};
use super::walker::Walker;
use crate::checker::shrinker::{Pass, Shrinker, halvings};
use consensus_protocols::protocol::NodeId;
use std::cmp::Ordering;
use std::ops::Range;

/// A change that would make a path simpler.
#[derive(Clone, Copy)]
enum Removal {
    Steps,
    /// Removes the crash that interrupts a step.
    Crash,
    /// Removes a node, and renumbers the nodes after it.
    Node,
}

/// What a replay does with a step whose message cannot be delivered.
#[derive(Clone, Copy, PartialEq)]
enum MissingMessage {
    Skip,
    /// Deliver a similar message instead.
    Substitute,
}

/// A failing walk that is being shrunk.
pub(super) struct Shrinking {
    /// The simplest path so far. Its last step violates the property.
    pub path: Path,
    pub property: &'static str,
    /// The number of steps of the original walk.
    pub original_length: usize,
    shrinker: Shrinker<Removal>,
}

/// Returns one round of passes: crashes first, then nodes, then ever smaller ranges of steps.
fn passes(path: &Path) -> impl Iterator<Item = Pass<Removal>> + use<> {
    let removals = halvings((path.steps.len() / 2).max(1)).map(|width| Pass::backward(Removal::Steps, width));
    [Pass::backward(Removal::Crash, 1), Pass::backward(Removal::Node, 1)].into_iter().chain(removals)
}

/// Renumbers the nodes in `step` for a cluster without `removed`. Returns `None` if the step involves that node.
fn without_node(mut step: Step, removed: NodeId) -> Option<Step> {
    let renumber = |node: NodeId| match node.cmp(&removed) {
        Ordering::Less => Some(node),
        Ordering::Equal => None,
        Ordering::Greater => Some(NodeId(node.0 - 1)),
    };
    if let Action::Deliver(name) = &mut step.action {
        name.from = renumber(name.from)?;
    }
    Some(Step { node: renumber(step.node)?, ..step })
}

impl Shrinking {
    pub(super) fn new(path: Path, property: &'static str) -> Shrinking {
        Shrinking { original_length: path.steps.len(), shrinker: Shrinker::new(passes(&path)), path, property }
    }

    /// Tries one edit. Returns its approximate cost in replayed steps, or `None` if no edit is left.
    pub(crate) fn attempt(&mut self, config: &WalkConfig) -> Option<u64> {
        let path = &self.path;
        let count = |edit| if let Removal::Node = edit { path.nodes.into() } else { path.steps.len() };
        let (edit, indices) = self.shrinker.next(count, || passes(path))?;
        let Some(candidate) = self.edited(config, edit, indices) else { return Some(0) };

        // Substituting messages changes the walk more, so try it only if the violation disappears without it.
        let failing_path = self
            .replay(config, &candidate, MissingMessage::Skip)
            .or_else(|| self.replay(config, &candidate, MissingMessage::Substitute));
        if let Some(path) = failing_path {
            self.path = path;
            self.shrinker.accept();
        }
        // The candidate was replayed up to twice.
        Some(2 * candidate.steps.len() as u64)
    }

    /// Returns the path after an edit, or `None` if the edit does not apply to it.
    fn edited(&self, config: &WalkConfig, edit: Removal, indices: Range<usize>) -> Option<Path> {
        let mut path = self.path.clone();
        match edit {
            Removal::Steps => {
                path.steps.drain(indices);
            }
            Removal::Crash => {
                path.steps[indices.start].cut.take()?;
            }
            Removal::Node => {
                path.nodes = config.sizes.iter().copied().find(|nodes| nodes + 1 == path.nodes)?;
                let removed = NodeId(indices.start as u8);
                path.steps = path.steps.into_iter().filter_map(|step| without_node(step, removed)).collect();
            }
        }
        Some(path)
    }

    /// Replays `candidate` up to its first violation, skipping impossible steps. Returns the steps taken if they
    /// violate `self.property`.
    fn replay(&self, config: &WalkConfig, candidate: &Path, on_missing: MissingMessage) -> Option<Path> {
        let mut walker = Walker::start(config, candidate);
        let mut steps = Vec::with_capacity(candidate.steps.len());
        for &step in &candidate.steps {
            if !walker.violations().is_empty() {
                break;
            }
            let mut taken = walker.take(config, step);
            if taken.is_none()
                && on_missing == MissingMessage::Substitute
                && let Action::Deliver(name) = step.action
                && let Some(substitute) = walker.substitute(step.node, name)
            {
                taken = walker.take(config, Step { action: Action::Deliver(substitute), ..step });
            }
            steps.extend(taken);
        }
        let still_fails = walker.violations().iter().any(|violation| violation.name == self.property);
        still_fails.then_some(Path { steps, ..*candidate })
    }
}
