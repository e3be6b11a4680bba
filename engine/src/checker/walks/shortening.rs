//! Shortens a failing walk: removes chunks of steps, single steps, crashes and nodes while the same property fails first.
//!
//! A step that can no longer be taken goes with the step that was removed, so one removal can take a whole exchange of
//! messages with it.

use super::plan::Setting;
use super::step::{Action, Path, Step};
use super::walker::Walker;
use crate::protocol::NodeId;
use std::ops::Range;

/// A change that would make a path simpler.
enum Edit {
    Remove(Range<usize>),
    /// The step at this place runs to its end.
    Uncut(usize),
    /// The cluster lacks this node, and those after it move up.
    DropNode(NodeId),
}

/// A failing walk that is being shortened.
pub(super) struct Shortening {
    /// The simplest path so far. Its last step violates the property.
    pub path: Path,
    pub property: &'static str,
    /// The number of steps of the original walk.
    pub length: usize,
    /// The edits of this pass; the last comes first, so that a removal does not move the places of the others.
    edits: Vec<Edit>,
    /// The number of steps that the next pass removes together; 0 after the pass over single steps.
    chunk: usize,
    /// Whether an edit has succeeded since the largest chunks were tried.
    improved: bool,
}

impl Shortening {
    pub fn new(path: Path, property: &'static str) -> Shortening {
        Shortening { length: path.steps.len(), path, property, edits: Vec::new(), chunk: 0, improved: true }
    }

    /// Tries one edit. Returns about how many steps that took, or `None` if no edit is left.
    pub fn attempt(&mut self, setting: &Setting) -> Option<u64> {
        while self.edits.is_empty() {
            self.plan_pass()?;
        }
        let edit = self.edits.pop()?;
        let Some(candidate) = self.edited(setting, edit) else { return Some(0) };
        let replay = |substitutes| self.replay(setting, &candidate, substitutes);
        if let Some(path) = replay(false).or_else(|| replay(true)) {
            (self.path, self.improved) = (path, true);
        }
        Some(2 * candidate.steps.len() as u64)
    }

    fn plan_pass(&mut self) -> Option<()> {
        let length = self.path.steps.len();
        if self.chunk == 0 {
            std::mem::take(&mut self.improved).then_some(())?;
            self.chunk = (length / 2).max(1);
            self.edits.extend(NodeId::all(self.path.nodes.into()).map(Edit::DropNode));
            self.edits.extend((0..length).map(Edit::Uncut));
        } else {
            self.edits.extend((0..length).step_by(self.chunk).map(|first| Edit::Remove(first..first + self.chunk)));
            self.chunk /= 2;
        }
        Some(())
    }

    /// Returns the path after an edit, or `None` if the edit does not apply to it.
    fn edited(&self, setting: &Setting, edit: Edit) -> Option<Path> {
        let mut path = self.path.clone();
        match edit {
            Edit::Remove(Range { start, end }) => {
                path.steps.get(start)?;
                path.steps.drain(start..end.min(self.path.steps.len()));
            }
            Edit::Uncut(place) => _ = path.steps.get_mut(place)?.cut.take()?,
            Edit::DropNode(dropped) => {
                path.nodes -= 1;
                if dropped.0 > path.nodes || !setting.sizes.contains(&path.nodes) {
                    return None;
                }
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
