//! Shrinks a failing walk: removes chunks of steps, single steps, crashes and nodes while the same property fails first.
//!
//! A step that can no longer be taken goes with the step that was removed, so one removal can take a whole exchange of
//! messages with it.

use super::plan::Setting;
use super::step::{Action, Path, Step};
use super::walker::Walker;
use crate::checker::shrinker::{Pass, Shrinker, halvings};
use consensus_protocols::protocol::NodeId;
use std::ops::Range;

/// A change that would make a path simpler.
#[derive(Clone, Copy)]
enum Edit {
    RemoveSteps,
    /// A step runs to its end.
    Uncut,
    /// The cluster lacks a node, and those after it move up.
    DropNode,
}

/// A failing walk that is being shrunk.
pub(super) struct Shrinking {
    /// The simplest path so far. Its last step violates the property.
    pub path: Path,
    pub property: &'static str,
    /// The number of steps of the original walk.
    pub length: usize,
    shrinker: Shrinker<Edit>,
}

fn round(path: &Path) -> impl Iterator<Item = Pass<Edit>> + use<> {
    let removals = halvings((path.steps.len() / 2).max(1)).map(|width| Pass::backward(Edit::RemoveSteps, width));
    [Pass::backward(Edit::Uncut, 1), Pass::backward(Edit::DropNode, 1)].into_iter().chain(removals)
}

impl Shrinking {
    pub fn new(path: Path, property: &'static str) -> Shrinking {
        Shrinking { length: path.steps.len(), shrinker: Shrinker::new(round(&path)), path, property }
    }

    /// Tries one edit. Returns about how many steps that took, or `None` if no edit is left.
    pub fn attempt(&mut self, setting: &Setting) -> Option<u64> {
        let path = &self.path;
        let count = |edit| if let Edit::DropNode = edit { path.nodes.into() } else { path.steps.len() };
        let (edit, indices) = self.shrinker.next(count, || round(path))?;
        let Some(candidate) = self.edited(setting, edit, indices) else { return Some(0) };
        let replay = |substitutes| self.replay(setting, &candidate, substitutes);
        if let Some(path) = replay(false).or_else(|| replay(true)) {
            self.path = path;
            self.shrinker.accept();
        }
        Some(2 * candidate.steps.len() as u64)
    }

    /// Returns the path after an edit, or `None` if the edit does not apply to it.
    fn edited(&self, setting: &Setting, edit: Edit, indices: Range<usize>) -> Option<Path> {
        let mut path = self.path.clone();
        match edit {
            Edit::RemoveSteps => _ = path.steps.drain(indices),
            Edit::Uncut => _ = path.steps[indices.start].cut.take()?,
            Edit::DropNode => {
                path.nodes = setting.sizes.iter().copied().find(|nodes| nodes + 1 == path.nodes)?;
                let dropped = NodeId(indices.start as u8);
                let renamed = |node: NodeId| (node != dropped).then(|| NodeId(node.0 - u8::from(node > dropped)));
                let without = |mut step: Step| {
                    if let Action::Deliver(name) = &mut step.action {
                        name.from = renamed(name.from)?;
                    }
                    Some(Step { node: renamed(step.node)?, ..step })
                };
                path.steps = path.steps.into_iter().filter_map(without).collect();
            }
        }
        Some(path)
    }

    /// Returns the steps of `candidate` that can be taken, up to the first violation, if that violates the property. With
    /// `substitutes`, a similar message stands in for one that cannot arrive.
    fn replay(&self, setting: &Setting, candidate: &Path, substitutes: bool) -> Option<Path> {
        let mut walker = Walker::start(setting, candidate);
        let mut steps = Vec::with_capacity(candidate.steps.len());
        for &step in &candidate.steps {
            if !walker.breaches().is_empty() {
                break;
            }
            steps.extend(walker.take(setting, step).or_else(|| match step.action {
                Action::Deliver(name) if substitutes => {
                    let action = Action::Deliver(walker.substitute(step.node, name)?);
                    walker.take(setting, Step { action, ..step })
                }
                _ => None,
            }));
        }
        walker.breaches().iter().any(|breach| breach.name == self.property).then_some(Path { steps, ..*candidate })
    }
}
